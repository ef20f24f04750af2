// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/values.h"

#include <QHashFunctions>
#include <QStringList>
#include <QUrl>

namespace dlo {

namespace {

QString encoded(const QString &member)
{
    const bool isPlain
        = std::ranges::all_of(member, [](QChar c) { return c == u'-' || (c.unicode() < 128 && c.isLetterOrNumber()); });
    return isPlain ? member : QString::fromLatin1(QUrl::toPercentEncoding(member));
}

} // namespace

QString LetterKey::toString() const
{
    return QStringList{encoded(rowId),         encoded(queue), encoded(partitionId),
                       encoded(transactionId), encoded(group), QString::number(failedAt)}
        .join(u'/');
}

size_t qHash(const LetterKey &key, size_t seed) noexcept
{
    return qHashMulti(seed, key.rowId, key.queue, key.partitionId, key.transactionId, key.group, key.failedAt);
}

QString DeadLetter::name() const
{
    if (address.group.isEmpty() && !messageId.isEmpty())
        return messageId;
    return transactionId.isEmpty() ? rowId : transactionId;
}

LetterKey DeadLetter::key() const
{
    return {.rowId = rowId,
            .queue = address.queue,
            .partitionId = address.partitionId,
            .transactionId = transactionId,
            .group = address.group,
            .failedAt = failedAt.value_or(0)};
}

Destination DeadLetter::home() const
{
    return {sourceQueue.isEmpty() ? address.queue : sourceQueue, address.partition.value_or(QString())};
}

MessageOrigin DeadLetter::origin() const
{
    Destination from = home();
    return {std::move(from.queue), std::move(from.partition), sequence, failedGroup()};
}

bool DeadLetter::isLogRecord() const
{
    const qsizetype size = address.partitionId.size();
    return size > 0 && messageId.size() > size && messageId[size] == u':' && messageId.startsWith(address.partitionId);
}

bool hasPassed(const ConsumerGroup &group, const DeadLetter &letter)
{
    const QString &partition = letter.address.partitionId;
    return group.queue == letter.address.queue && letter.isLogRecord()
        && QStringView(letter.messageId).mid(partition.size() + 1).toLongLong()
        < group.committed.value(partition.toInt());
}

bool LetterQuery::matches(const DeadLetter &letter) const
{
    return (!queue || *queue == letter.address.queue) && (!group || *group == letter.failedGroup())
        && range.contains(letter.handling.state,
                          letter.failureTime() || range.until ? letter.failureTime() : letter.failedAt);
}

} // namespace dlo
