// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/publishrules.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::rabbitmq {

std::vector<PublishRoute> exclusiveRoutes(const Topology &topology, const QString &queue,
                                          const std::optional<QString> &firstKey)
{
    std::vector<PublishRoute> routes;
    const Route only{.queues = {queue}};
    const auto consider = [&](const QString &name, const QString &key) {
        const ExchangeFacts *exchange = topology.exchange(name);
        const PublishRoute route{name, key};
        if (name.isEmpty() || !exchange || exchange->internal || key.contains(u'*') || key.contains(u'#')
            || std::ranges::contains(routes, route))
            return;
        // Whatever its headers, the message must reach this queue, and cannot reach another.
        if (exchange->type != "headers"_L1 && topology.route(name, key) == only
            && topology.possibleRoute(name, key) == only)
            routes.push_back(route);
    };
    const auto bindings = topology.bindingsTo(queue);
    if (firstKey) {
        for (const Binding &binding : bindings)
            consider(binding.source, *firstKey);
    }
    for (const Binding &binding : bindings)
        consider(binding.source, binding.routingKey);
    return routes;
}

bool hasLengthLimit(const QueueFacts &queue)
{
    return queue.type != QueueType::Stream && (queue.maxLength || queue.maxLengthBytes);
}

bool overflowDoesHarm(const QueueFacts &queue)
{
    return hasLengthLimit(queue) && queue.overflow != Overflow::RejectPublish;
}

bool fitsInto(const QueueFacts &queue, QueueFill fill, qint64 bodyBytes)
{
    return (!queue.maxLength || fill.messages < *queue.maxLength)
        && (!queue.maxLengthBytes || fill.bytes + bodyBytes <= *queue.maxLengthBytes);
}

std::optional<QueueFill> estimateFill(const QueueFacts &queue, std::optional<qint64> ready, const RecentSends &recent,
                                      qint64 bodyBytes)
{
    if (!ready && !queue.ready)
        return std::nullopt;
    const qint64 messages = ready.value_or(queue.ready.value_or(0) + recent.total.messages);
    if (messages == 0)
        return QueueFill{};
    const qint64 measuredBytes = queue.readyBytes.value_or(0);
    // queue.ready may be older or newer than the bytes, so it is only a guess at what they cover.
    const qint64 measured = std::min(queue.readyMeasured.value_or(queue.ready.value_or(0)), measuredBytes);
    const qint64 average = measured > 0 ? (measuredBytes + measured - 1) / measured : 0;
    const qint64 typical = std::max(bodyBytes, average);
    const qint64 own = std::min(recent.total.bytes, messages * recent.largest);
    const qint64 others = std::max<qint64>(0, messages - measured - recent.total.messages);
    const qint64 bytes = measuredBytes + own + (others * typical);
    if (!queue.readyMeasured || queue.consumers != 0 || messages < measured)
        return QueueFill{messages, bytes};
    // Nothing has left the queue, so the count shows how many of our own messages the bytes lack.
    const qint64 most = measuredBytes + ((messages - measured) * std::max(typical, recent.largest));
    return QueueFill{messages, std::min(bytes, std::max(most, messages * recent.largest))};
}

} // namespace dlo::rabbitmq
