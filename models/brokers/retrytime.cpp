// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/retrytime.h"

#include "base/core/typedtime.h"

#include <algorithm>

namespace dlo::retrytime {

std::optional<std::chrono::seconds> parse(const QString &text)
{
    const auto time = typedvalue::duration(text, std::chrono::seconds(1));
    if (!time || time->count() < 0 || *time > longest)
        return std::nullopt;
    return std::chrono::ceil<std::chrono::seconds>(*time);
}

QString toText(std::chrono::seconds time)
{
    const std::chrono::hh_mm_ss split(time);
    QStringList parts;
    if (split.hours().count() > 0)
        parts += QString::number(split.hours().count()) + u'h';
    if (split.minutes().count() > 0)
        parts += QString::number(split.minutes().count()) + u'm';
    if (split.seconds().count() > 0 || parts.isEmpty())
        parts += QString::number(split.seconds().count()) + u's';
    return parts.join(u' ');
}

void set(QMap<QString, QString> &options, const QString &queue, std::optional<std::chrono::seconds> time)
{
    RetryTimes times = retryTimes(options);
    if (time)
        times.insert(queue, *time);
    else
        times.remove(queue);
    setRetryTimes(options, times);
}

QStringList queuesMeantBy(const QString &name, const std::vector<Queue> &queues, const QStringList &live)
{
    const auto queue = std::ranges::find(queues, name, &Queue::name);
    if (queue == queues.end() || live.contains(name))
        return {name};
    if (!queue->retriesTo.isEmpty())
        return queue->retriesTo;
    if (!queue->isDeadLetterQueue())
        return {name};
    QStringList meant{queue->defaultDestination};
    for (const QString &each : queue->sources) {
        const auto source = std::ranges::find(queues, each, &Queue::name);
        meant += source == queues.end() || source->retriesTo.isEmpty() ? QStringList(each) : source->retriesTo;
    }
    meant.removeAll(QString());
    meant.removeDuplicates();
    return meant;
}

} // namespace dlo::retrytime
