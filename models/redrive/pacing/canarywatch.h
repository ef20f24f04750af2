// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/verdict.h"
#include "redrive/verification/verifier.h"

namespace dlo {

//! Verifies the canary messages of a run. GUI thread; one call at a time, and keep it alive during a call.
class CanaryWatch
{
public:
    using Route = failurequeues::Route;

    struct Sent
    {
        Verdict verdict = {};
        DeadLetter original = {};
    };

    //! \a brokerKey: JournalEntry::broker.
    CanaryWatch(Journal &journal, QString brokerKey);

    //! Before anything is sent: notes what the DLQs contain, so that check() knows what has arrived since.
    QCoro::Task<> takeBaseline(QPointer<Broker> broker, QSet<Route> routes);

    //! By destination: the consumer groups whose dead letters the run sends. Each must consume the canary.
    using FailedGroups = QHash<QString, QSet<QString>>;
    void setFailedGroups(FailedGroups groups) { m_failedGroups = std::move(groups); }
    //! What \a run sent before it was resumed is no older than \a plannedAt, and counts too.
    void setRun(qint64 run, EpochMs plannedAt);

    //! How far the consumers are; Reason::None if they have passed. \a sent must be the same in each call.
    QCoro::Task<Result<Verification>> progress(QPointer<Broker> broker, std::vector<Sent> sent);
    //! Also searches the DLQs. Verification::failedAgain leaves out what had been reported before a resume.
    QCoro::Task<Result<Verification>> check(QPointer<Broker> broker, std::vector<Sent> sent);

    //! The error of a run that pauses because of \a verification.
    [[nodiscard]] static Error errorOf(const Verification &verification);

private:
    QCoro::Task<Result<void>> load(QPointer<Broker> broker, std::vector<Sent> sent);

    Verifier m_verifier;
    qint64 m_run = 0;
    EpochMs m_beganAt;
    EpochMs m_plannedAt = 0;
    FailedGroups m_failedGroups;
    std::optional<qsizetype> m_failedBeforeLoading; //!< found by a window; empty: not loaded yet
};

} // namespace dlo
