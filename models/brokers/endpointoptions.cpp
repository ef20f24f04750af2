// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/endpointoptions.h"

#include "core/errorcode.h"

using namespace Qt::StringLiterals;

namespace dlo {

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
    if (lines.isEmpty())
        options.remove(deadLetterQueuesOption);
    else
        options.insert(deadLetterQueuesOption, lines.join(u'\n'));
}

QStringList liveQueues(const QMap<QString, QString> &options)
{
    return options.value(liveQueuesOption).split(u'\n', Qt::SkipEmptyParts);
}

void setLiveQueues(QMap<QString, QString> &options, const QStringList &queues)
{
    if (queues.isEmpty())
        options.remove(liveQueuesOption);
    else
        options.insert(liveQueuesOption, queues.join(u'\n'));
}

void setEnteredQueues(QMap<QString, QString> &options, const QStringList &queues)
{
    if (queues.isEmpty())
        options.remove(queuesOption);
    else
        options.insert(queuesOption, queues.join(u' '));
}

QStringList enteredQueues(const QMap<QString, QString> &options)
{
    auto queues = options.value(queuesOption).replace(u',', u' ').simplified().split(u' ', Qt::SkipEmptyParts);
    queues.removeDuplicates();
    return queues;
}

Error otherAccountError(const QString &bound, const QString &actual)
{
    return {.kind = ErrorKind::Rejected,
            .code = ErrorCode::OtherAccount,
            .serverText = bound + u'\n' + actual,
            .component = Component::Program};
}

Error unknownAccountError(const QString &bound)
{
    return {.kind = ErrorKind::Rejected,
            .code = ErrorCode::AccountUnknown,
            .serverText = bound,
            .component = Component::Program};
}

bool isIdentityError(const Error &error)
{
    return error.code == ErrorCode::OtherAccount || error.code == ErrorCode::AccountUnknown
        || error.code == ErrorCode::OtherCluster || error.code == ErrorCode::KafkaOtherCluster;
}

} // namespace dlo
