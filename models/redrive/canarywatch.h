// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "journal/verdict.h"
#include "redrive/copymatcher.h"

#include <QPointer>

namespace dlo {

class Journal;

//! Looks for a run's canary messages in every queue that they can fail into. GUI thread; keep it alive during a call.
class CanaryWatch
{
public:
    using Route = std::pair<QString, QString>; //!< from a DLQ to a destination

    struct Sent
    {
        Verdict verdict = {};
        DeadLetter original = {};
        EpochMs at = 0;
    };

    //! \a brokerKey: JournalEntry::broker.
    CanaryWatch(Journal &journal, QString brokerKey);

    //! Before anything is sent: notes what those queues contain, so that countFailedAgain() knows what has arrived
    //! since.
    QCoro::Task<> takeBaseline(QPointer<Broker> broker, QSet<Route> routes);

    //! By destination: the consumer groups whose dead letters the run sends. Each must consume the canary.
    using FailedGroups = QHash<QString, QSet<QString>>;
    void setFailedGroups(FailedGroups groups) { m_failedGroups = std::move(groups); }
    //! What the run sent before it was resumed is no older than this, and counts too.
    void setPlannedAt(EpochMs at) { m_plannedAt = at; }

    /*! Records the repeat failures in the journal. Returns 0 only with evidence. Otherwise the error is the broker's,
     * or one of "no-transaction-id", "list-too-long", "no-dead-letter-queue", "not-seen", "not-attributed",
     * "in-retry-queue", "not-consumed" and "not-connected". */
    QCoro::Task<Result<int>> countFailedAgain(QPointer<Broker> broker, std::vector<Sent> sent);

private:
    struct Search;
    using Contents = QHash<size_t, qsizetype>; //!< how many messages there are, by a hash

    QCoro::Task<Result<void>> awaitConsumption(QPointer<Broker> broker, QSet<Route> routes, std::vector<Sent> sent);
    QCoro::Task<QString> searchOtherLogs(QPointer<Broker> broker, std::shared_ptr<Search> search,
                                         std::vector<Queue> others, std::vector<Sent> sent);
    QCoro::Task<Result<void>> loadSent(std::shared_ptr<Search> search, std::vector<Sent> sent);

    QPointer<Journal> m_journal;
    QString m_brokerKey;
    EpochMs m_beganAt;
    EpochMs m_plannedAt = 0;
    FailedGroups m_failedGroups;
    QHash<QString, qint64> m_depths; //!< before anything was sent
    QHash<QString, Contents> m_baselines; //!< of the queues that were read completely
};

} // namespace dlo
