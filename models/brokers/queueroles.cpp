// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queueroles.h"

#include <algorithm>

namespace dlo {

bool isLiveQueue(const Capabilities &can, const std::vector<Queue> &queues, const QString &name)
{
    const auto queue = std::ranges::find(queues, name, &Queue::name);
    return can.deadLetterQueues && (queue == queues.end() || queue->sources.isEmpty());
}

std::optional<QString> deadLetterQueueOf(const Capabilities &can, const std::vector<Queue> &queues, const QString &name)
{
    if (!can.deadLetterQueues)
        return name;
    const auto queue = std::ranges::find(queues, name, &Queue::name);
    return queue != queues.end() && queue->policy ? std::optional(queue->policy->deadLetterQueue) : std::nullopt;
}

QString soleSourceOf(const std::vector<Queue> &queues, const QString &name)
{
    const auto found = std::ranges::find(queues, name, &Queue::name);
    return found != queues.end() && found->sources.size() == 1 ? found->sources.first() : QString();
}

} // namespace dlo
