// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/capabilities.h"
#include "verification/destinationcopies.h"
#include "verification/verification.h"

#include <expected>

// Whether the consumers of a queue have passed the copies in it. Reason::None means that they have. Pure, any thread.
namespace dlo::consumerprogress {

//! What earlier samples of one destination have shown.
struct History
{
    std::optional<EpochMs> passedAt = std::nullopt;
    bool isEstimated = false;

    // For byCounts():
    EpochMs measuredAt = 0; //!< when the backlog was measured; 0: not yet
    qint64 backlog = 0;
    qint64 inFlight = 0; //!< of that backlog
    qint64 ahead = 0; //!< what is left of it
    EpochMs reachedAt = 0; //!< when nothing was left; 0: not yet
    EpochMs sampledAt = 0;
    qint64 depth = 0;
    std::optional<qint64> acknowledged = std::nullopt;
    qint64 inFlightMs = 0; //!< summed over the messages, and not yet counted as consumption
    EpochMs emptySince = 0; //!< 0: it was not empty
    bool hasConsumed = false; //!< since measuredAt, and later since reachedAt
    bool hadLongRetries = false;
    bool hadNoneInFlight = false; //!< after reachedAt

    //! For byPartitions(), by group and partition: PartitionLag::consumed once it has passed. Not stored.
    QHash<std::pair<QString, QString>, qint64> targets = {};
};

//! The groups that failed the originals or, if those are not known, all that read the queue. The error is
//! Reason::NoGroup.
[[nodiscard]] std::expected<std::vector<ConsumerGroup>, Verification> requiredGroups(const DestinationCopies &copies,
                                                                                     std::vector<ConsumerGroup> groups);
//! On a log, by the committed offsets.
[[nodiscard]] Verification byOffsets(const DestinationCopies &copies, const ConsumerGroup &group);
//! By the number and age of the group's unconsumed messages, in all partitions that it has read so far.
[[nodiscard]] Verification byLag(const DestinationCopies &copies, const ConsumerGroup &group, EpochMs now);
//! The same for the partitions of the copies alone.
[[nodiscard]] Verification byPartitions(const DestinationCopies &copies, const QString &group,
                                        const std::vector<PartitionLag> &lags, EpochMs now, History &history);

//! Whether the broker counts all messages of \a queue.
[[nodiscard]] bool hasCounts(const Queue &queue);
//! It has ready messages, and no consumer as far as the broker shows.
[[nodiscard]] bool isIdle(const Queue &queue);

struct Sample
{
    Queue destination = {};
    std::vector<Queue> retryQueues = {};
    EpochMs at = 0; //!< when the request began
};
/*! On a queue without offsets. An empty queue is an observation. Otherwise it is an estimate: the backlog that was
 * ahead of the copies has been consumed, and a copy that fails has had the time to reach the DLQ. */
[[nodiscard]] Verification byCounts(const DestinationCopies &copies, const Capabilities &can, const Sample &sample,
                                    History &history);

} // namespace dlo::consumerprogress
