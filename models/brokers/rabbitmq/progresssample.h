// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/rabbitmq/managementvalues.h"

namespace dlo::rabbitmq {

//! The server collects counters, and a quorum queue reports its depth, every 5 s, whatever collect_statistics_interval
//! is.
inline constexpr EpochMs reportLagMs = 6'000;
//! Counters that have not moved for so long are not merely late.
inline constexpr EpochMs settledMs = 2 * reportLagMs;
//! How long a copy is assumed to take to fail, where it cannot be told from other messages.
inline constexpr EpochMs assumedRetryTimeMs = 120'000;

//! A queue in which a failed copy may wait for its next attempt.
struct DelayQueueSample
{
    QString name = {};
    qint64 depth = 0;
    std::optional<qint64> published = std::nullopt; //!< up to reportLagMs old
    std::optional<EpochMs> delayMs = std::nullopt;
    bool isShared = false; //!< it may serve other destinations
};

//! One look at the destination of a redrive.
struct ProgressSample
{
    EpochMs at = 0;
    QueueType type = QueueType::Classic;
    qint64 ready = 0;
    std::optional<qint64> unacknowledged = std::nullopt; //!< unknown without the management API
    qint64 reportedReady = 0; //!< by the statistics, which are at least as old as the counters
    bool hasConsumer = false;
    std::optional<MessageCounters> counters = std::nullopt; //!< up to reportLagMs old; empty: the server keeps none
    bool hasPriorities = false;
    bool discards = false; //!< it has a TTL or drops its head, and no dead-letter exchange
    bool rejectsIntoDelayQueue = false;
    std::vector<DelayQueueSample> delayQueues = {};

    [[nodiscard]] qint64 depth() const { return ready + unacknowledged.value_or(0); }
    [[nodiscard]] EpochMs depthLagMs() const { return type == QueueType::Classic ? 0 : reportLagMs; }
    [[nodiscard]] bool isUnattended() const { return ready > 0 && ready == depth() && !hasConsumer; }
};

} // namespace dlo::rabbitmq
