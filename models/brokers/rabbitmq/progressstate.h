// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/rabbitmq/progresssample.h"

#include <QJsonObject>

// What the journal keeps between the checks of a redrive. A time of 0 means "not yet".
namespace dlo::rabbitmq {

struct DelayQueueState
{
    qint64 depth = 0; //!< at the last sample
    qint64 published = 0; //!< the value of the counter once it shows all known arrivals
    qint64 arrivals = 0;
    qint64 unrelatedArrivals = 0;
    EpochMs arrivedAt = 0; //!< when the last arrival was seen
    EpochMs suspectedAt = 0; //!< the same, of one that may be a copy and may still be there
    bool wasSuspected = false;
};
using DelayQueueStates = QMap<QString, DelayQueueState>;

//! The destination before the first copy was sent.
struct ProgressBaseline
{
    bool isKnown = false;
    qint64 ready = 0; //!< at least, when the counters were collected
    qint64 unacknowledged = 0;
    bool hasConsumer = false;
    MessageCounters counters = {};
    DelayQueueStates delayQueues = {};

    [[nodiscard]] static ProgressBaseline of(const ProgressSample &sample);
    [[nodiscard]] static ProgressBaseline fromJson(const QJsonObject &json);
    [[nodiscard]] QJsonObject toJson() const;
};

//! One trip of the copies through the destination. A retry starts another.
struct TripState
{
    EpochMs startedAt = 0;
    EpochMs measuredAt = 0; //!< of \c backlog and \c prefetched
    qint64 backlog = 0;
    qint64 prefetched = 0;
    qint64 ahead = 0;
    qint64 lowestDepth = 0;
    EpochMs advancedAt = 0; //!< when \c ahead last fell
    EpochMs endedAt = 0;
    bool wasEmpty = false; //!< so its end was observed
};

struct ProgressState
{
    EpochMs sampledAt = 0;
    qint64 depth = 0;
    MessageCounters counters = {};
    EpochMs changedAt = 0; //!< the depth or a counter
    EpochMs activeAt = 0; //!< when the queue last had messages, or had delivered more than the copies
    EpochMs redeliveredAt = 0;
    bool wasReset = false; //!< the counters, since the baseline
    bool wasAttended = false; //!< the queue had a consumer while the copies were there
    bool isLongAgo = false; //!< at the first check, the copies had evidently left long before

    TripState trip = {};
    EpochMs leftAt = 0; //!< the end of the first trip
    bool mayReturn = false; //!< a copy was possibly elsewhere during this trip
    DelayQueueStates delayQueues = {};

    bool isAccountedFor = false; //!< the deliveries have matched the arrivals
    bool hasLoss = false;
    bool isEstimated = false;
    bool hasPassed = false;

    [[nodiscard]] static ProgressState fromJson(const QJsonObject &json);
    [[nodiscard]] QJsonObject toJson() const;
};

} // namespace dlo::rabbitmq
