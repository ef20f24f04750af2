// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/sourceorder.h"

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

void OvertakeCheck::add(const DeadLetter &letter, bool isSent, std::optional<RedriveLanes::Row> row)
{
    const bool isOrdered = m_order == RedriveLanes::Order::OfQueue || m_order == RedriveLanes::Order::OfLog
        || !letter.address.group.isEmpty() || (!letter.sequence.isEmpty() && !letter.origin().partition.isEmpty());
    if (m_isOvertaken == Overtaking::Yes || !isOrdered || !letter.handling.isOpen())
        return;
    if (!letter.address.group.isEmpty() || letter.isLogRecord()) {
        AllGroups &all = m_partitions[RedriveLanes::partitionOf(letter)];
        all.names.insert(letter.failedGroup());
        all.hasPositions &= !letter.sequence.isEmpty() || (letter.enqueuedAt && !letter.isLogRecord());
        const auto message = letter.sequence.isEmpty()
            ? std::pair(letter.enqueuedAt.value_or(0), QString(letter.messageId + letter.transactionId))
            : std::pair(letter.sequence.toLongLong(), QString());
        if (isSent)
            all.left.erase(*all.sent.insert(all.sent.end(), message));
        else if (!all.sent.contains(message))
            all.left.insert(message);
    }
    auto &byRedrives = m_lanes[{RedriveLanes::partitionOf(letter), letter.sourceQueue, letter.failedGroup()}];
    Lane &lane = byRedrives[knownRedrives(letter)];
    auto position = sourcePositionOf(letter, row.value_or(m_rows++), m_order);
    if (m_order == RedriveLanes::Order::OfLog && !letter.sequence.isEmpty()) // duplicates are one message
        position = {letter.sequence.size(), letter.sequence, {}, {}, {}, {}, {}, 0};
    if (isSent && (!lane.newestSent || position > *lane.newestSent))
        lane.newestSent = std::move(position);
    else if (!isSent && (!lane.oldestLeft || position < *lane.oldestLeft))
        lane.oldestLeft = std::move(position);
    // A record that failed before another was produced is the older one, even if its topic was recreated since.
    auto time = m_order == RedriveLanes::Order::OfQueue ? letter.enqueuedAt : std::nullopt;
    if (m_order == RedriveLanes::Order::OfLog && letter.enqueuedAt && letter.failureTime() > letter.enqueuedAt)
        time = isSent ? letter.enqueuedAt : letter.failureTime();
    if (time && isSent)
        lane.latestSent = std::max(lane.latestSent, *time);
    else if (time)
        lane.earliestLeft = std::min(lane.earliestLeft, *time);
    for (const auto &[redrives, other] : byRedrives) {
        if (&other != &lane && (isSent ? other.oldestLeft : other.newestSent))
            m_isOvertaken = Overtaking::AfterRedrive;
    }
    if ((lane.oldestLeft && lane.newestSent && *lane.oldestLeft < *lane.newestSent)
        || lane.earliestLeft < lane.latestSent)
        m_isOvertaken = Overtaking::Yes;
}

Overtaking OvertakeCheck::isOvertaken() const
{
    Overtaking worst = m_isOvertaken;
    for (const auto &[partition, all] : m_partitions) {
        if (all.names.size() < 2 || all.left.empty() || all.sent.empty())
            continue;
        if (!all.hasPositions)
            worst = std::max(worst, Overtaking::Unchecked);
        else if (*all.left.begin() < *all.sent.rbegin())
            return Overtaking::Yes;
    }
    return worst;
}

Effect warningFor(Overtaking found)
{
    if (found == Overtaking::Unchecked)
        return Effect::OrderUnchecked;
    return found == Overtaking::Yes ? Effect::Overtakes : Effect::OrderAfterRedrive;
}

} // namespace dlo
