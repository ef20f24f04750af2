// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <QHash>
#include <QString>
#include <QStringList>

#include <chrono>
#include <optional>

namespace dlo {

/*! When to scan which queue for repeat failures, and how far back. "now" is from a monotonic clock.

A scan is due when a queue is first tracked, shortly after each send, when its depth may have risen, and periodically
for an hour while its depth is unknown; but at most once in \a pace. */
class ScanSchedule
{
public:
    using Time = std::chrono::milliseconds;

    //! \a pace: of one queue, from the beginning of a scan; \a settling: consumers try what was sent several times
    //! before they give up on it.
    ScanSchedule(Time pace, Time settling)
        : m_interval(pace)
        , m_settling(settling)
    { }

    //! Something was sent \a at (by the wall clock). \a isNews: just now, and not before this was begun.
    void noteSent(const QString &queue, EpochMs at, bool isNews, Time now);
    //! As it was sampled; nothing: unknown.
    void noteDepth(const QString &queue, std::optional<qint64> depth, Time now);

    struct Scan
    {
        QString queue = {};
        EpochMs since = 0; //!< letters that failed before this need not be read, by clocks that are the same
    };
    //! What is due, longest first; it counts as begun then.
    [[nodiscard]] std::optional<Scan> begin(Time now);
    //! When there is something to begin; nothing: not unless more is noted.
    [[nodiscard]] std::optional<Time> nextAt() const;
    //! It was read as far as it was wanted, or as far as is allowed; \a newest: when the newest letter of it failed.
    void done(const QString &queue, std::optional<EpochMs> newest);
    //! It could not be read: wanted still, by the same pace.
    void failed(const QString &queue);
    void forget(const QString &queue) { m_queues.remove(queue); } //!< nothing that was sent to it is followed any more
    [[nodiscard]] QStringList queues() const { return m_queues.keys(); }

    static constexpr Time unknownPace = std::chrono::minutes(5);
    static constexpr Time unknownFor = std::chrono::hours(1);

private:
    struct State
    {
        EpochMs since = 0;
        std::optional<Time> dueAt = std::nullopt; //!< wanted
        std::optional<Time> begunAt = std::nullopt;
        std::optional<Time> sentAt = std::nullopt; //!< last, as far as it was news
        std::optional<qint64> depth = std::nullopt; //!< the last that was told
        bool isUnknown = false; //!< it is unknown now
        bool sentMeanwhile = false; //!< while it is scanned
    };
    void want(State &state, Time at) const;

    Time m_interval;
    Time m_settling;
    QHash<QString, State> m_queues;
};

} // namespace dlo
