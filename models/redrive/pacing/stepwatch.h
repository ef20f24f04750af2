// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/progressreader.h"
#include "journal/journal.h"
#include "redrive/pacing/dlqarrivals.h"
#include "redrive/pacing/failedcopies.h"
#include "redrive/pacing/pacerule.h"
#include "redrive/pacing/stepwait.h"

namespace dlo {

//! Asks the broker what has become of the steps of a paced run. GUI thread; one call at a time.
class StepWatch
{
public:
    using Time = RedriveClock::Time;

    //! \a brokerKey: JournalEntry::broker.
    StepWatch(Journal &journal, QString brokerKey);

    //! Before the first step. False: everything goes into DLQs, so there is no consumer to watch.
    QCoro::Task<bool> begin(QPointer<Broker> broker, std::shared_ptr<const RedrivePlan> plan, qint64 run);
    void beginStep() { m_step.clear(); } //!< not after a brief wait, which leaves its step to the next
    //! Whether look() also searches for failures that are too few to exceed the limit.
    void setFindsAll(bool findsAll) { m_findsAll = findsAll; }
    void noteSent(const JournalEntry &entry, const Verdict &verdict, const DeadLetter &original);
    [[nodiscard]] Time retryTime() const { return m_retryTime; } //!< the longest, as set or shown

    //! Tells \a wait about the consumers and, once they have taken the step, \a rule about the copies that returned.
    QCoro::Task<Result<StepWait::State>> look(QPointer<Broker> broker, StepWait *wait, PaceRule *rule, Time now);

    [[nodiscard]] DlqArrivals &arrivals() { return m_arrivals; }
    [[nodiscard]] FailedCopies &failedCopies() { return m_failedCopies; }

private:
    QCoro::Task<ConsumerBacklog> backlogOf(QPointer<Broker> broker, const DestinationCopies *copies);
    //! False while the evidence is not there. Fails if the broker may have left out more than \a allowance.
    QCoro::Task<Result<bool>> areFailuresFiled(qint64 allowance);
    QCoro::Task<Result<void>> search(QPointer<Broker> broker, PaceRule::Step since,
                                     const std::vector<DeadLetter> *arrived);
    QCoro::Task<Result<void>> countReturned(PaceRule *rule, const std::vector<DeadLetter> *arrived);

    QPointer<Journal> m_journal;
    QString m_brokerKey;
    qint64 m_run = 0;
    bool m_findsAll = false;
    qint64 m_unread = 0; //!< of the DLQs' growth, at the latest count
    Time m_retryTime{0};
    QPointer<Broker> m_broker; //!< of m_reader
    std::shared_ptr<ProgressReader> m_reader;
    QHash<QString, qint64> m_usualBacklogs; //!< of the destinations that have consumers to watch
    std::map<QString, DestinationCopies> m_step;
    std::map<QString, DestinationCopies> m_sent; //!< since the start, or since a pause for unfiled failures
    DlqArrivals m_arrivals;
    FailedCopies m_failedCopies;
};

} // namespace dlo
