// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/jsonread.h"
#include "brokers/queen/queenlink.h"
#include "brokers/queen/queenlists.h"

#include <QDeadlineTimer>

namespace dlo::queen {

/*! Finds the queues whose ordinary messages are failures: a stream's poison queue, a dead-letter topic of the Kafka
    port, or a queue that consumers push their failures to. Queen counts no dead letters in them, which must not be
    taken for an empty DLQ. Lives as long as its link; the only error is Cancelled. GUI thread. */
class FailureLogs
{
public:
    //! The user has said that \a liveQueues hold no failures.
    FailureLogs(QueenLink *link, const QStringList *liveQueues)
        : m_link(link)
        , m_liveQueues(liveQueues)
    { }

    [[nodiscard]] static bool isNamedLikeOne(const QString &queue);

    //! Makes the depth of each such queue unknown. Reads one message of a few queues; only of \a wanted, if any.
    QCoro::Task<Result<void>> examine(QueueRows *rows, QStringList wanted);
    //! By queue: the error that explains it.
    [[nodiscard]] const QMap<QString, Error> &found() const { return m_found; }

private:
    struct Sample
    {
        bool isFailure = false;
        QDeadlineTimer expiry{0};
    };

    [[nodiscard]] bool hasWaitingMessages(const Queue &queue) const;
    QCoro::Task<Result<void>> sample(QStringList queues);

    QueenLink *m_link;
    const QStringList *m_liveQueues;
    QHash<QString, Sample> m_samples;
    QMap<QString, Error> m_found;
};

} // namespace dlo::queen
