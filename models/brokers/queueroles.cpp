// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queueroles.h"

#include <algorithm>
#include <utility>
#include <QRegularExpression>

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

QStringList repeatFailureQueuesOf(const Capabilities &can, const std::vector<Queue> &queues, const QString &origin,
                                  const QString &destination)
{
    if (!can.deadLetterQueues)
        return {destination};
    static const QRegularExpression suffix(QStringLiteral("[-._][A-Za-z]+$"));
    QStringList path{destination};
    if (const auto byPolicy = deadLetterQueueOf(can, queues, destination))
        path.append(*byPolicy);
    for (qsizetype at = 0; at < path.size(); ++at) {
        for (const Queue &queue : queues) {
            const bool isFed = queue.sources.contains(path[at]) || queue.defaultDestination == path[at]
                || (queue.errorQueue && queue.name.left(queue.name.indexOf(suffix)) == path[at]);
            if (isFed && queue.retriesTo.isEmpty() && !path.contains(queue.name))
                path.append(queue.name);
        }
    }
    // Consumers fill a DLQ without sources themselves, so the broker cannot name a better one.
    const auto from = std::ranges::find(queues, origin, &Queue::name);
    if (!origin.isEmpty() && path.indexOf(origin, 1) < 0
        && (from == queues.end() ? path.size() == 1 : from->sources.isEmpty()))
        path.append(origin);
    static const QStringList sharedErrorQueues{QStringLiteral("error"), QStringLiteral("EasyNetQ_Default_Error_Queue")};
    for (const Queue &queue : queues) {
        if (path.size() > 1 && queue.errorQueue && sharedErrorQueues.contains(queue.name) && !path.contains(queue.name))
            path.append(queue.name);
    }
    return path.mid(1);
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

qint64 unreadPartitions(const Capabilities &can, const std::vector<Queue> &queues, const ConsumerGroup &group)
{
    if (!can.lettersHaveGroups() || !group.members)
        return group.unreadPartitions;
    const auto queue = std::ranges::find(queues, group.queue, &Queue::name);
    return queue == queues.end() ? 0
                                 : std::max<qint64>(0, queue->partitions.value_or(0) - *group.members); // its cursors
}

bool isKnownLiveQueue(const Capabilities &can, const std::vector<Queue> &queues, const QString &name)
{
    return std::ranges::contains(queues, name, &Queue::name) && isLiveQueue(can, queues, name);
}

} // namespace dlo
