// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/sourceorder.h"

#include "brokers/headerrules.h"

#include <algorithm>

namespace dlo {

namespace {

//! Queen's ids are UUIDs of version 7, which sort by time. Empty for any other id.
QString timeOrdered(const QString &id)
{
    constexpr qsizetype length = 36;
    constexpr qsizetype versionAt = 14;
    return id.size() == length && id[versionAt] == u'7' && id[versionAt - 1] == u'-' ? id : QString();
}

struct OrderColumns
{
    QString sequence, partitionId, messageId, rowId;
    std::optional<EpochMs> enqueuedAt, failedAt;
};

/*! A sequence is a decimal number of any length. Messages that were sent or failed in one batch have equal times: then
    their IDs decide, and at last their place in a list that begins with the newest. */
SourcePosition positionFrom(const OrderColumns &letter, RedriveLanes::Row row, RedriveLanes::Order order)
{
    using enum RedriveLanes::Order;
    constexpr qsizetype millisecondDigits = 13;
    if (order == OfQueue)
        return {0, {}, {}, {}, {}, {}, {}, row};
    if (order == OfLog) {
        const QString &partition = letter.partitionId;
        return {letter.sequence.size(),
                letter.sequence,
                {},
                partition,
                {},
                {},
                {},
                QStringView(letter.messageId).mid(partition.size() + 1).toLongLong()};
    }
    const QString message = timeOrdered(letter.messageId);
    const auto failedAt = order == ByReceipt ? std::nullopt : letter.failedAt; // brokers-http.md 1.4
    return {letter.sequence.size(),
            letter.sequence,
            letter.enqueuedAt,
            message.left(millisecondDigits),
            failedAt,
            message,
            timeOrdered(letter.rowId),
            failedAt ? -qint64(row) : qint64(row)};
}

} // namespace

SourcePosition sourcePositionOf(const DeadLetter &of, RedriveLanes::Row row, RedriveLanes::Order order)
{
    return positionFrom({of.sequence, of.address.partitionId, of.messageId, of.rowId, of.enqueuedAt, of.failedAt}, row,
                        order);
}

SourcePosition sourcePositionOf(const LetterEntry &of, RedriveLanes::Row row, RedriveLanes::Order order)
{
    return positionFrom(
        {of.block().sequence(of.at()), of.partitionId(), of.messageId(), of.rowId(), of.enqueuedAt(), of.failedAt()},
        row, order);
}

int knownRedrives(const DeadLetter &letter)
{
    const bool isCopy = letter.transactionId.startsWith(u"fix-") || letter.transactionId.startsWith(u"dlq:");
    return std::max(letter.redrives, isCopy ? 1 : 0);
}

bool OffsetReuseCheck::add(const DeadLetter &letter, QByteArrayView payload)
{
    if (!letter.isLogRecord() || letter.sequence.isEmpty())
        return false;
    const auto failedAt = letter.failureTime();
    constexpr qsizetype quickToHash = 65'536;
    const Record record{letter.sequence, qHash(payload.left(quickToHash)), std::min(letter.enqueuedAt, failedAt)};
    const Record last = std::exchange(m_last[{RedriveLanes::partitionOf(letter), letter.failedGroup()}], record);
    return (last.offset == record.offset && last.payload != record.payload) || (failedAt && failedAt < last.producedAt);
}

std::optional<size_t> orderKeyOf(const DeadLetter &letter)
{
    const Address &at = letter.address;
    if (letter.isLogRecord()) {
        const auto key = std::ranges::find(letter.headers, recordKeyRow, &Header::name);
        return key != letter.headers.end() && key->value
            ? std::optional(qHashMulti(0, letter.home().queue, *key->value))
            : std::nullopt;
    }
    const bool isFifoGroup = at.group.isEmpty() && !letter.sequence.isEmpty() && !letter.origin().partition.isEmpty();
    const bool isNamedPartition = !at.partitionId.isEmpty() && at.partition != unnamedPartition;
    return isFifoGroup || isNamedPartition ? std::optional(qHash(RedriveLanes::partitionOf(letter))) : std::nullopt;
}

} // namespace dlo
