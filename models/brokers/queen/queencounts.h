// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/queen/queendlqcounter.h"
#include "brokers/queen/queenencryption.h"
#include "brokers/queen/queenlink.h"
#include "brokers/queen/queenlists.h"
#include "brokers/queen/queenfailurelogs.h"

#include <QDeadlineTimer>
#include <QSet>

#include <vector>

// The request sequences behind the Broker calls that list and count. Each ends with Cancelled when its link is closed.
namespace dlo::queen {

//! GET /api/v1/resources/queues, without the dead letters of hidden queues. The list may be partial.
QCoro::Task<Result<QueueRows>> listQueues(QueenLink *link);
QCoro::Task<Result<std::vector<ConsumerGroup>>> fetchGroups(QueenLink *link);

//! The queues and their depths. Lives as long as its link. GUI thread.
class QueenCatalogue
{
public:
    //! Records in \a encryption the settings that a list tells. \a liveQueues: Broker::liveQueues().
    QueenCatalogue(QueenLink *link, QueueEncryption *encryption, const QStringList *liveQueues);

    //! With \a wanted, only those are examined for FailureLogs.
    QCoro::Task<Result<std::vector<Queue>>> queues(QStringList wanted = {});
    //! While the list is partial, any name may be a queue. It is then returned without counts.
    QCoro::Task<Result<std::vector<Queue>>> queuesNamed(QStringList names);
    //! The queues that did not answer, and the FailureLogs.
    [[nodiscard]] QMap<QString, Error> lookupErrors() const;
    //! Fails for one of the FailureLogs, whose list of dead letters would be misleadingly empty.
    QCoro::Task<Result<void>> checkListable(QString queue);
    QCoro::Task<Result<std::vector<DepthReading>>> depth();

    //! As listQueues().
    QCoro::Task<Result<QueueRows>> list();
    //! The same, but reuses a list from the last few seconds.
    QCoro::Task<Result<QueueRows>> recentList();
    //! By the last list, however old.
    [[nodiscard]] bool isFiltered(const Address &address) const;
    //! QueueRows::dropsFailures of 2.x, if a list from the last few seconds tells it.
    [[nodiscard]] std::optional<bool> dropsFailures(const QString &queue) const;
    [[nodiscard]] DlqCounter &counter() { return m_counter; }

private:
    QCoro::Task<Result<std::vector<DepthReading>>> raftDepth();
    void addUnanswered(QueueRows &rows);

    QueenLink *m_link;
    QueueEncryption *m_encryption;
    DlqCounter m_counter;
    FailureLogs m_failureLogs;
    QSet<QString> m_unanswered;
    QueueRows m_listed;
    QDeadlineTimer m_listExpiry{0};
};

} // namespace dlo::queen
