// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/brokeridentity.h"
#include "brokers/queen/queengeneration.h"
#include "brokers/values.h"
#include "base/core/result.h"

#include <QHash>

#include <chrono>
#include <optional>
#include <vector>

namespace dlo::queen {

//! One answer that lists queues.
struct QueueRows
{
    std::vector<Queue> queues = {};
    //! Rows in the answer, with those that do not tell a name and are not among \c queues.
    qint64 rows = 0;
    QHash<QString, QStringList> filteredGroups = {}; //!< by queue, if they have hidden queues
    QHash<QString, bool> dropsFailures = {}; //!< of the queues whose options are listed
    QHash<QString, qint64> unread = {}; //!< by queue: the messages that no consumer reads, where that is told
    QStringList kafkaTopics = {};
    QStringList repartitioning = {}; //!< the reading queues whose partitions are not those of their sources
    bool isPartial = false; //!< the queues of a sub-cluster are missing

    //! \a queue, then the hidden queues of its filtered groups, or only that of \a group.
    [[nodiscard]] QStringList withHidden(const QString &queue,
                                         const std::optional<QString> &group = std::nullopt) const;
};
/*! Reads GET /api/v1/resources/queues and /api/v1/status/queues (queen-http.md 6.1). Dead letters are only taken from
   the Rust brokers: what the C++ broker says there never falls (observed, "Counters"). A member that is not of the type
   expected, and a negative count, is unknown. Error Malformed ("wrong-member") when the list as such is not one. */
[[nodiscard]] Result<QueueRows> readQueues(const QByteArray &body, Generation generation);

//! Queen has no cluster ID, so the IDs in GET /api/v1/resources/queues identify it, those of the oldest queues first.
[[nodiscard]] Result<BrokerIdentity> readIdentity(const QByteArray &body);

//! Reads GET /api/v1/consumer-groups (6.3). Without a group the C++ broker answers with an empty body (observed, A).
//! Rows without a name and our temporary groups are left out; otherwise as readQueues().
[[nodiscard]] Result<std::vector<ConsumerGroup>> readGroups(const QByteArray &body, Generation generation);

/*! Reads "dedupWindowSeconds" of GET /api/v1/resources/queues/:queue or /status/queues/:queue (queen-http.md 6.1: since
   1.6 with all option keys; 7.1: default 3600, 0 is off). Empty when it is not told, not a count, or of another queue.
 */
[[nodiscard]] std::optional<std::chrono::seconds> readDedupWindow(const QByteArray &body, const QString &queue);

//! Reads "options.encryptionEnabled" of the same response. Empty when it is missing, of another queue, or
//! of a queue that reads others.
[[nodiscard]] std::optional<bool> readEncryption(const QByteArray &body, const QString &queue);

//! Reads GET /api/v1/status/queues/:queue: whether the queue's options discard a message that fails.
[[nodiscard]] Result<bool> readDropsFailures(const QByteArray &body, Generation generation);

//! Reads the same response of the Rust brokers, whose count of dead letters is current.
[[nodiscard]] Result<qint64> readLiveDepth(const QByteArray &body, Generation generation);

//! What an exposition of Prometheus says of dead letters.
struct DepthExposition
{
    QHash<QString, qint64> queues = {};
    //! The series adds up, so that a queue that is not in it has none.
    bool complete = false;
};
//! Reads GET /metrics/prometheus (queen-http.md 6.4); tolerant of lines it does not know.
[[nodiscard]] DepthExposition readExposition(QByteArrayView text);

} // namespace dlo::queen
