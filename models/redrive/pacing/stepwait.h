// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/consumerprogress.h"
#include "redrive/redriveclock.h"

#include <map>

namespace dlo {

//! Decides from successive backlogs when the consumers have taken one step of a paced run. Pure.
class StepWait
{
public:
    using Time = RedriveClock::Time;
    //! The wait after each step, where the consumers cannot be observed.
    static constexpr std::chrono::seconds blindWait{5};

    enum class State : std::uint8_t
    {
        Waiting,
        Passed,
        Stalled,
    };
    struct Terms
    {
        Time sentAt{0};
        qint64 tolerance = 0; //!< messages that may still be open, so that one slow failure holds up nothing
        Time retryTime{0}; //!< the user's, or the one that the dead letters show
        bool awaitsRetryTime = false;
    };

    StepWait() = default;
    explicit StepWait(const Terms &terms);

    //! \a usual: the messages in \a queue before the run.
    void noteBacklog(const QString &queue, const ConsumerBacklog &backlog, qint64 usual, Time now);
    [[nodiscard]] State state(Time now) const;
    [[nodiscard]] qint64 remaining() const;
    [[nodiscard]] bool hasNoConsumer() const;
    [[nodiscard]] Time sentAt() const { return m_terms.sentAt; }
    [[nodiscard]] Time nextLook(Time now) const;

    //! Waits a little longer for the last messages too. False if there are none, or that was done before.
    bool awaitLast(Time now);
    void resume(Time now) { m_advancedAt = now; }

private:
    struct Destination
    {
        bool isMeasured = false; //!< by counts that include the step
        qint64 ahead = 0; //!< at that time
        qint64 consumed = 0; //!< since then, at least
        ConsumerBacklog latest = {};
        qint64 remaining = 0;
        qint64 lowest = 0; //!< depth
        std::optional<Time> loweredAt = std::nullopt; //!< to less than the usual depth
    };

    Terms m_terms;
    Time m_earliestEnd{0};
    std::optional<Time> m_latestEnd;
    Time m_advancedAt{0};
    std::map<QString, Destination> m_destinations;
};

} // namespace dlo
