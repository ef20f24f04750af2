// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/endpointoptions.h"

#include "brokers/adaptererrors.h"
#include "brokers/retrytime.h"
#include "base/core/errorcode.h"

using namespace Qt::StringLiterals;

namespace dlo {

void setListOption(QMap<QString, QString> &options, const QString &key, const QStringList &items, QChar separator)
{
    if (items.isEmpty())
        options.remove(key);
    else
        options.insert(key, items.join(separator));
}

DeadLetterMarks deadLetterMarks(const QMap<QString, QString> &options)
{
    DeadLetterMarks marks;
    for (const QString &line : options.value(deadLetterQueuesOption).split(u'\n')) {
        const QString queue = line.section(u'\t', 0, 0).trimmed();
        const QString destination = line.section(u'\t', 1, 1).trimmed();
        // The file may have been edited by hand, and a redrive into the DLQ itself would loop.
        if (!queue.isEmpty())
            marks.insert(queue, destination == queue ? QString() : destination);
    }
    return marks;
}

void setDeadLetterMarks(QMap<QString, QString> &options, const DeadLetterMarks &marks)
{
    QStringList lines;
    for (const auto &[queue, destination] : marks.asKeyValueRange())
        lines += destination.isEmpty() ? queue : queue + u'\t' + destination;
    setListOption(options, deadLetterQueuesOption, lines, u'\n');
}

QStringList liveQueues(const QMap<QString, QString> &options)
{
    return options.value(liveQueuesOption).split(u'\n', Qt::SkipEmptyParts);
}

void setLiveQueues(QMap<QString, QString> &options, const QStringList &queues)
{
    setListOption(options, liveQueuesOption, queues, u'\n');
}

RetryTimes retryTimes(const QMap<QString, QString> &options)
{
    RetryTimes times;
    for (const QString &line : options.value(retryTimesOption).split(u'\n')) {
        const QString queue = line.section(u'\t', 0, -2);
        if (const auto time = retrytime::parse(line.section(u'\t', -1)); time && line.indexOf(u'\t') > 0)
            times.insert(queue, *time);
    }
    return times;
}

void setRetryTimes(QMap<QString, QString> &options, const RetryTimes &times)
{
    QStringList lines;
    for (const auto &[queue, time] : times.asKeyValueRange())
        lines += queue + u'\t' + QString::number(time.count());
    setListOption(options, retryTimesOption, lines, u'\n');
}

std::optional<qint64> retryTimeMsOf(const RetryTimes &times, const QString &queue)
{
    const auto found = times.find(times.contains(queue) ? queue : QString(retrytime::otherQueues));
    if (found == times.end())
        return std::nullopt;
    return std::chrono::milliseconds(*found).count();
}

void setEnteredQueues(QMap<QString, QString> &options, const QStringList &queues)
{
    setListOption(options, queuesOption, queues, u' ');
}

QStringList enteredQueues(const QMap<QString, QString> &options)
{
    auto queues = options.value(queuesOption).replace(u',', u' ').simplified().split(u' ', Qt::SkipEmptyParts);
    queues.removeDuplicates();
    return queues;
}

Error otherAccountError(const QString &bound, const QString &actual)
{
    return adapter::rejected(ErrorCode::OtherAccount, bound + u'\n' + actual);
}

Error unknownAccountError(const QString &bound)
{
    return adapter::rejected(ErrorCode::AccountUnknown, bound);
}

bool isIdentityError(const Error &error)
{
    return error.code == ErrorCode::OtherAccount || error.code == ErrorCode::AccountUnknown
        || error.code == ErrorCode::OtherCluster || error.code == ErrorCode::KafkaOtherCluster;
}

} // namespace dlo
