// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "journal/redriveresult.h"
#include "redrive/redriveclock.h"
#include "redrive/redriveplan.h"
#include "redrive/canarywatch.h"

#include <QCoroTask>

#include <optional>
#include <vector>
#include <QTimer>

namespace dlo {

//! The canary of a run: sends the first letters, waits, and checks whether any failed again. GUI thread.
class CanaryTrial : public std::enable_shared_from_this<CanaryTrial>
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
    QCoro::Task<> prepare(QPointer<Broker> broker, std::shared_ptr<const RedrivePlan> plan);

    [[nodiscard]] Phase phase() const { return m_phase; }
    [[nodiscard]] Time due() const { return m_due; } //!< the end of the wait
    [[nodiscard]] int died() const { return m_died; }
    [[nodiscard]] bool allowsAnother(qsizetype underWay) const;
    void noteEnded(const RedriveRow &row, const DeadLetter &letter); //!< while Sending
    //! While Sending with nothing under way. Begins the wait if enough were sent. False: as many failed instead, and
    //! the trial starts again.
    [[nodiscard]] bool review(Time now);

    //! How many have failed again, by Canary::look or else by CanaryWatch.
    QCoro::Task<Result<int>> check(Broker *broker);
    //! The response to check() is no longer awaited.
    void interrupt() { m_phase = m_phase == Phase::Checking ? Phase::Waiting : m_phase; }
    void finish(int died);

private:
    QCoro::Task<> lookForOutage(QPointer<Broker> broker);

    Canary m_canary;
    Phase m_phase;
    CanaryWatch m_watch;
    std::vector<CanaryWatch::Sent> m_sent;
    int m_failed = 0;
    int m_died = 0;
    Time m_due{0};
    std::unique_ptr<QTimer> m_outagePoll;
    std::optional<Error> m_outage; //!< during the wait
};

} // namespace dlo
