// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArray>

#include <map>
#include <optional>

namespace dlo::practice {

struct Queue;

/*! Each queue's operations per minute, as GET /api/v1/analytics/queue-ops reports them. Queen publishes its counters
    once a minute. Here they are visible at once, except between withhold() and publish(). Times are in microseconds. */
class QueueMetrics
{
public:
    struct Counters
    {
        qint64 pushRequests = 0;
        qint64 pushMessages = 0; //!< without duplicates and replays
        qint64 popMessages = 0;
        qint64 popEmpty = 0;
        qint64 ackRequests = 0;
        qint64 ackSuccess = 0;
        qint64 ackFailed = 0; //!< every status but "completed", whether or not a dead letter was filed
        qint64 transactions = 0;
        qint64 partitionsCreated = 0;
        qint64 sumLagMs = 0; //!< the ages of the popped messages
        qint64 maxLagMs = 0;

        Counters &operator+=(const Counters &other);
    };
    //! By the start of the minute, then by the queue's name.
    using Series = std::map<std::pair<qint64, QByteArray>, Counters>;

    static constexpr qint64 minuteUs = 60'000'000;

    //! A filtered group counts for the queue that it filters.
    void add(const Queue &queue, qint64 us, const Counters &counters);
    void forget(const Queue &queue);
    void backdate(const Queue &queue, qint64 byUs);
    [[nodiscard]] const Series &published() const { return m_published; }

    void withhold(qint64 us);
    //! What was withheld goes into the minute of \a us.
    void publish(qint64 us);
    [[nodiscard]] qint64 publishedUntil(qint64 us) const { return m_withheldSince.value_or(us); }

private:
    Series m_published;
    std::map<QByteArray, Counters> m_withheld;
    std::optional<qint64> m_withheldSince;
};

} // namespace dlo::practice
