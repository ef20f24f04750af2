// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/rabbitmq/topology.h"

namespace dlo::rabbitmq {

/*! The queues with their roles, in the order of \a facts and without the user's marks. Where the topology allows two
    readings, a queue is not taken for a DLQ: the user can mark it, whereas a live queue must not lose its guards.
    Pure, any thread. */
[[nodiscard]] std::vector<Queue> discoverQueues(const std::vector<QueueFacts> &facts, const Topology &topology);

//! A name that MassTransit, NServiceBus, Rebus, EasyNetQ, Sneakers or Spring Cloud Stream gives its error queue.
[[nodiscard]] bool isErrorQueueName(const QString &name);

} // namespace dlo::rabbitmq
