// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/consumerprogress.h"
#include "brokers/progress/destinationcopies.h"
#include "brokers/rabbitmq/progressstate.h"
#include "brokers/rabbitmq/topology.h"

// Whether a copy may be waiting in a delay queue. Such queues are live and are never read, so a message is suspected of
// being a copy only by the time of its arrival. Pure; any thread.
namespace dlo::rabbitmq::delayqueues {

//! What the destination shows about the time since the last sample.
struct Exposure
{
    bool mayHaveFailed = false; //!< a consumer may have held a copy
    bool mayBeCountedNow = false; //!< that was so recently that a counter may show it only now
    bool mayHaveReturned = false; //!< there were further deliveries
    bool mayBeRejected = false; //!< into a delay queue, which no counter shows
};

//! The names of those \a queues from which a message can get to \a destination, also through each other.
[[nodiscard]] QSet<QString> leadingTo(const QString &destination, const std::vector<QueueFacts> &queues,
                                      const Topology &topology);

void observe(DelayQueueStates &states, const ProgressSample &sample, Exposure exposure);

//! InRetryQueue while a suspected message holds up \a copies, which first left their destination at \a leftAt.
[[nodiscard]] std::optional<ConsumerProgress> waitOf(const DelayQueueStates &states, const ProgressSample &sample,
                                                     const DestinationCopies &copies, EpochMs leftAt);

//! For how long the steady traffic of \a queues can hold up \a copies.
[[nodiscard]] EpochMs longestWait(const std::vector<DelayQueueSample> &queues, const DestinationCopies &copies);

} // namespace dlo::rabbitmq::delayqueues
