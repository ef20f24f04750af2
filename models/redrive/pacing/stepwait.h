// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/consumerprogress.h"
#include "redrive/pacing/pacerule.h"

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
    //! A brief wait does not outwait late counts. It ends once no more than the latest step seems to be open.
    struct Brief
    {
        Time begunAt{0}; //!< of that step
        qint64 sent = 0;
        Time commitLag{0}; //!< if the consumers report their progress only this often; the backlog then shows nothing
    };
    struct Terms
    {
        Time sentAt{0};
        qint64 tolerance = 0; //!< messages that may still be open, so that one slow failure holds up nothing
        Time retryTime{0}; //!< the user's, or the one that the dead letters show
        bool awaitsRetryTime = false;
        std::optional<Brief> brief = std::nullopt;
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
    [[nodiscard]] PaceRule::Evidence evidence(Time now) const; //!< once it has passed

    //! A copy may have failed. True if that has made a brief wait a full one.
    bool noteDoubt();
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

    [[nodiscard]] Time earliestEnd() const;

    Terms m_terms;
    Time m_minimum{0}; //!< of a full wait
    bool m_isInDoubt = false;
    std::optional<Time> m_latestEnd;
    Time m_advancedAt{0};
    std::map<QString, Destination> m_destinations;
};

} // namespace dlo
