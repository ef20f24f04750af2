// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/blockageprobe.h"
#include "brokers/queen/queengeneration.h"

#include <QHash>

// The responses that describe lagging partitions. Times are by the broker's clock. Pure; any thread.
namespace dlo::queen {

struct LaggingPartition
{
    Blockage place = {};
    EpochMs createdAt = 0; //!< of the first waiting message
    EpochMs ageMs = 0; //!< of that message, in whole seconds
    QString lease = {}; //!< new for each delivery. An acknowledgement clears it, but expiry does not
    bool isAloneInPartition = true; //!< no other group lags there
    bool isAloneInQueue = true;
    EpochMs zoneOffset = 0; //!< of createdAt; the time in a lease is in UTC

    //! Empty unless the lease is a version 7 UUID, which begins with its time.
    [[nodiscard]] std::optional<EpochMs> leasedAt() const;
};

//! Reads GET /api/v1/consumer-groups/lagging. Keeps 5,000 rows: leased partitions first, then those of small queues.
[[nodiscard]] Result<std::vector<LaggingPartition>> readLagging(const QByteArray &body, Generation generation);

//! Over all groups.
struct PartitionActivity
{
    std::optional<EpochMs> deliveredAt = std::nullopt;
    std::optional<qint64> consumed = std::nullopt;
    std::optional<qint64> messages = std::nullopt;
};
struct QueueActivity
{
    EpochMs leaseMs = 0;
    QHash<QString, PartitionActivity> partitions = {};
};

//! Reads GET /api/v1/status/queues/{queue}.
[[nodiscard]] Result<QueueActivity> readActivity(const QByteArray &body, Generation generation);

/*! Picks the first waiting message after \a skip others from a page of GET /api/v1/messages, which lists the newest
    first. The page would begin with that message, but up to \a pushed newer ones may have shifted it.
    \a createdAt is the time of the message at the cursor. */
[[nodiscard]] Result<BlockingMessage> readFirstWaiting(const QByteArray &body, Generation generation, EpochMs createdAt,
                                                       qint64 pushed, qint64 skip = 0);

} // namespace dlo::queen
