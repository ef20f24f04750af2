// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/rabbitmq/topology.h"

// Which way a message takes to its queue, and whether it fits. Pure; any thread. Previews and runs both use this.
namespace dlo::rabbitmq {

//! max_message_size, unless the server sets another. No API reports it.
inline constexpr qsizetype defaultMaxBodyBytes = qsizetype(16) * 1024 * 1024;

struct PublishRoute
{
    QString exchange = {};
    QString routingKey = {};
    std::optional<QString> bcc = std::nullopt; //!< a second routing key, which consumers do not see

    bool operator==(const PublishRoute &) const = default;
};

//! Routes other than the default exchange that reach \a queue and no other. Those with \a firstKey come first.
[[nodiscard]] std::vector<PublishRoute> exclusiveRoutes(const Topology &topology, const QString &queue,
                                                        const std::optional<QString> &firstKey);

//! Ready messages and their body bytes, which is what length limits count.
struct QueueFill
{
    qint64 messages = 0;
    qint64 bytes = 0;

    bool operator==(const QueueFill &) const = default;
};

//! Our own messages that the server's statistics may not include yet.
struct RecentSends
{
    QueueFill total = {};
    qint64 largest = 0;
};

[[nodiscard]] bool hasLengthLimit(const QueueFacts &queue);
//! One message too many makes the queue drop its oldest, or dead-letter the new one: a confirm does not prevent harm.
[[nodiscard]] bool overflowDoesHarm(const QueueFacts &queue);
[[nodiscard]] bool fitsInto(const QueueFacts &queue, QueueFill fill, qint64 bodyBytes);
/*! \a ready: the exact count, if known. Bytes are only in the statistics, so messages that arrived since then count as
    the average or as \a bodyBytes, whichever is more. Our own may count twice, unless the queue has no consumer and
    QueueFacts::readyMeasured is known. Empty: there is no count at all. */
[[nodiscard]] std::optional<QueueFill> estimateFill(const QueueFacts &queue, std::optional<qint64> ready,
                                                    const RecentSends &recent, qint64 bodyBytes);

} // namespace dlo::rabbitmq
