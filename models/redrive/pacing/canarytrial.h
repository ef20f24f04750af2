// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "journal/redriveresult.h"
#include "redrive/pacing/canarywatch.h"
#include "redrive/redriveclock.h"
#include "redrive/redriveplan.h"

#include <QCoroTask>

#include <optional>
#include <vector>

namespace dlo {

//! The check of a canary, which unlike a later step must have held. GUI thread; one call at a time.
class CanaryTrial
{
public:
    using Time = RedriveClock::Time;
    CanaryTrial(Canary canary, CanaryWatch watch);

    //! Before the first message is sent.
    QCoro::Task<> prepare(QPointer<Broker> broker, std::shared_ptr<const RedrivePlan> plan, qint64 run);
    [[nodiscard]] qsizetype size() const { return m_canary.letters; }
    void noteSent(const Verdict &verdict, const DeadLetter &letter) { m_sent.push_back({verdict, letter}); }
    void beginWait(Time now) { m_sentAt = m_checkedAt = now; }

    [[nodiscard]] Time nextCheck(Time now) const;
    //! How many have failed again. Empty: it is too early to tell.
    QCoro::Task<Result<std::optional<int>>> check(QPointer<Broker> broker, Time now);
    //! Of the latest check. Empty before the first, and after an error.
    [[nodiscard]] const std::optional<Verification> &status() const { return m_status; }

private:
    [[nodiscard]] Time limit() const;
    void extendLimit(const Verification &status, Time now);

    Canary m_canary;
    CanaryWatch m_watch;
    std::vector<CanaryWatch::Sent> m_sent;
    Time m_sentAt{0};
    Time m_checkedAt{0}; //!< when the latest check began
    Time m_estimatedEnd{0};
    std::optional<Verification> m_status;
    std::optional<Error> m_outage; //!< during the wait
    bool m_isVolatile = false; //!< FailureFinder::isVolatile()
    std::optional<Time> m_nextSearch; //!< set by each search
};

} // namespace dlo
