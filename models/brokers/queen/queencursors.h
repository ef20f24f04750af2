// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/queen/queengeneration.h"
#include "brokers/values.h"
#include "base/core/result.h"

#include <QHash>

// The responses that show how far consumer groups are, and what a queue still stores. Pure; any thread.
namespace dlo::queen {

//! A consumer group in one partition.
struct Cursor
{
    //! A seek leaves it unchanged. It includes what conflation skips, and may include what has expired.
    std::optional<qint64> consumed = 0;
    qint64 lag = 0; //!< with leased messages, without expired ones
    EpochMs ageMs = 0; //!< of the oldest of those, in whole seconds; also 0 if unknown
    bool isLeased = false;

    //! What the counter will be once the lag is consumed.
    [[nodiscard]] qint64 end() const { return consumed.value_or(0) + lag; }
};
using Cursors = QHash<QString, Cursor>; //!< by partition; only those that the group has read

//! Reads the partitions of \a queue from GET /api/v1/consumer-groups/{group}.
[[nodiscard]] Result<Cursors> readCursors(const QByteArray &body, const QString &queue, Generation generation);

struct QueueStorage
{
    QHash<QString, QString> partitionIds = {}; //!< by name
    QHash<QString, qint64> messages = {}; //!< consumed or not, by partition. Empty on 0.15, whose counts are late
    //! After which a waiting message can expire; 0: never. This and the delay are reported from 1.6.
    std::optional<qint64> lifetimeSeconds = std::nullopt;
    EpochMs delayMs = 0;
};

//! Reads GET /api/v1/resources/queues/{queue}, or the options from Paths::queueSummary().
[[nodiscard]] Result<QueueStorage> readStorage(const QByteArray &body, Generation generation);

//! Reads GET /api/v1/analytics/retention of 1.x: whether only consumed messages, if any, were deleted.
[[nodiscard]] Result<bool> readNoneExpired(const QByteArray &body, Generation generation);

//! A queue is in one sub-cluster, so a partial response that has some of its cursors has them all.
[[nodiscard]] inline bool hasCursors(const Cursors &cursors)
{
    return !cursors.isEmpty();
}

} // namespace dlo::queen
