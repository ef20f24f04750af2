// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queueroles.h"

#include <algorithm>
#include <utility>

namespace dlo {

void applyDeadLetterMarks(std::vector<Queue> &queues, const DeadLetterMarks &marks)
{
    for (Queue &queue : queues) {
        auto mark = marks.constFind(queue.name);
        if (mark == marks.cend())
            mark = marks.constFind(queue.id);
        const bool wasDeadLetterQueue = queue.isDeadLetterQueue();
        queue.marked = mark != marks.cend();
        queue.defaultDestination = queue.marked ? *mark : QString();
        if (!queue.defaultDestination.isEmpty()) {
            if (const auto byId = std::ranges::find(queues, *mark, &Queue::id); byId != queues.end())
                queue.defaultDestination = byId->name;
        }
        if (queue.marked && !queue.deadLetters)
            queue.deadLetters = std::exchange(queue.pending, std::nullopt);
        else if (wasDeadLetterQueue && !queue.isDeadLetterQueue())
            queue.pending = std::exchange(queue.deadLetters, std::nullopt);
    }
}

bool isLiveQueue(const Capabilities &can, const std::vector<Queue> &queues, const QString &name)
{
    const auto queue = std::ranges::find(queues, name, &Queue::name);
    return can.deadLetterQueues && (queue == queues.end() || !queue->isDeadLetterQueue());
}

std::optional<QString> deadLetterQueueOf(const Capabilities &can, const std::vector<Queue> &queues, const QString &name)
{
    if (!can.deadLetterQueues)
        return name;
    const auto queue = std::ranges::find(queues, name, &Queue::name);
    return queue != queues.end() && queue->policy ? std::optional(queue->policy->deadLetterQueue) : std::nullopt;
}

std::optional<QString> repeatFailureQueueOf(const Capabilities &can, const std::vector<Queue> &queues,
                                            const QString &origin, const QString &destination)
{
    if (!can.deadLetterQueues)
        return destination;
    const auto isFed = [&destination](const Queue &queue) {
        return queue.retriesTo.isEmpty()
            && (queue.sources.contains(destination) || queue.defaultDestination == destination);
    };
    const auto from = std::ranges::find(queues, origin, &Queue::name);
    if (from != queues.end() && isFed(*from))
        return origin;
    if (const auto other = std::ranges::find_if(queues, isFed); other != queues.end())
        return other->name;
    // Consumers fill a DLQ without sources themselves, so the broker cannot name a better one.
    const bool hasSources = from != queues.end() && !from->sources.isEmpty();
    return hasSources || origin.isEmpty() ? std::nullopt : std::optional(origin);
}

QString soleSourceOf(const std::vector<Queue> &queues, const QString &name)
{
    const auto found = std::ranges::find(queues, name, &Queue::name);
    return found != queues.end() && found->sources.size() == 1 ? found->sources.first() : QString();
}

QString defaultDestinationOf(const std::vector<Queue> &queues, const QString &name)
{
    const auto found = std::ranges::find(queues, name, &Queue::name);
    return found == queues.end() ? QString() : found->defaultDestination;
}

bool isKnownLiveQueue(const Capabilities &can, const std::vector<Queue> &queues, const QString &name)
{
    return std::ranges::contains(queues, name, &Queue::name) && isLiveQueue(can, queues, name);
}

} // namespace dlo
