// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "core/turns.h"
#include "journal/redriveresult.h"
#include "redrive/redriveclock.h"
#include "redrive/redriveplan.h"
#include "redrive/canarywatch.h"

#include <QCoroTask>

#include <optional>
#include <vector>

namespace dlo {

//! The canary of a run: sends the first messages, and waits until it is known whether they have held. GUI thread.
class CanaryTrial
{
public:
    using Time = RedriveClock::Time;
    enum class Phase : std::uint8_t
    {
        Sending,
        Waiting,
        Checking,
        Over, //!< also of a run without a canary
    };
    CanaryTrial(const std::optional<Canary> &canary, CanaryWatch watch);

    //! Before the first message is sent.
    QCoro::Task<> prepare(QPointer<Broker> broker, std::shared_ptr<const RedrivePlan> plan, qint64 run);

    [[nodiscard]] Phase phase() const { return m_phase; }
    [[nodiscard]] Time due() const { return m_due; } //!< of the next check()
    [[nodiscard]] int died() const { return m_died; }
    //! Of the latest check. Empty before the first, after an error and with Canary::look.
    [[nodiscard]] const std::optional<Verification> &status() const { return m_status; }
    [[nodiscard]] bool allowsAnother(qsizetype underWay) const;
    void noteEnded(const RedriveRow &row, const DeadLetter &letter); //!< while Sending
    //! While Sending with nothing under way. Begins the wait if enough were sent. False: as many failed instead, and
    //! the trial starts again.
    [[nodiscard]] bool review(Time now);

    //! How many have failed again, by Canary::look or else by CanaryWatch. Empty: it is too early to tell.
    QCoro::Task<Result<std::optional<int>>> check(QPointer<Broker> broker, Time now);
    void keepWaiting(Time now);
    //! The response to check() is no longer awaited.
    void interrupt() { m_phase = m_phase == Phase::Checking ? Phase::Waiting : m_phase; }
    void finish(int died);

private:
    QCoro::Task<Result<std::optional<int>>> verify(QPointer<Broker> broker, Time now);
    [[nodiscard]] Time limit() const;
    void extendLimit(const Verification &status, Time now);

    Canary m_canary;
    Phase m_phase;
    CanaryWatch m_watch;
    std::vector<CanaryWatch::Sent> m_sent;
    int m_failed = 0;
    int m_died = 0;
    Time m_due{0};
    Time m_sentAt{0};
    Time m_checkedAt{0}; //!< when the latest check began
    Time m_estimatedEnd{0};
    std::optional<Verification> m_status;
    std::optional<Error> m_outage; //!< during the wait
    bool m_isVolatile = false; //!< FailureFinder::isVolatile()
    std::optional<Time> m_nextSearch; //!< set by each search
    std::shared_ptr<Turns> m_turns = std::make_shared<Turns>(); //!< an interrupted check may still be running
};

} // namespace dlo
