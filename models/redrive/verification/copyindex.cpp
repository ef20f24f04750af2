// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/verification/copyindex.h"
#include "journal/journal.h"

#include <algorithm>
#include <utility>
#include <vector>

namespace dlo {

namespace {

//! Dead letters of several groups are one message.
size_t messageOf(const DeadLetter &letter)
{
    return letter.transactionId.isEmpty() && letter.messageId.isEmpty()
        ? qHash(letter.key())
        : qHashMulti(0, letter.address.queue, letter.address.partitionId, letter.transactionId, letter.messageId);
}

} // namespace

CopyIndex::Copy CopyIndex::Copy::of(const JournalEntry &entry, const BrokerClock &clock)
{
    const EpochMs at = clock.fromLocal(entry.at);
    // Whatever the clocks say, it was sent after its original had failed. failedAfter() adds the tolerance again.
    const EpochMs latest = at - repeatmatch::clockTolerance - 1;
    const EpochMs uncertainty = latest - std::clamp(entry.letter.failedAt, latest - clock.uncertainty(), latest);
    return {.id = entry.id,
            .at = at,
            .queue = repeatmatch::destinationOf(entry),
            .transactionId = entry.newTransactionId,
            .messageId = entry.newMessageId,
            .from = entry.letter,
            .content = entry.contentHash,
            .uncertainty = uncertainty};
}

QString CopyIndex::sourceIdOf(const DeadLetter &letter)
{
    const MessageOrigin origin = letter.isLogRecord() ? letter.origin() : MessageOrigin();
    return origin.position.isEmpty() ? letter.messageId
                                     : QStringLiteral("%1@%2:%3").arg(origin.queue, origin.partition, origin.position);
}

bool CopyIndex::hasNoId(const Copy &sent)
{
    return sent.transactionId.isEmpty() && sent.messageId.isEmpty() && !sent.content.isEmpty();
}

void CopyIndex::add(const Copy &sent)
{
    if (m_sent.contains(sent.id))
        return;
    if (!sent.transactionId.isEmpty())
        m_byTransaction.insert(sent.transactionId, sent.id);
    if (!sent.messageId.isEmpty())
        m_byMessage.insert(sent.messageId, sent.id);
    if (hasNoId(sent)) {
        m_byContent[{sent.queue, sent.content}].sent.insert(sent.id);
        ++m_withoutId[sent.queue];
    }
    m_earliest.insert(sent.queue, std::min(m_earliest.value(sent.queue, sent.at), sent.at));
    m_sent.insert(sent.id, sent);
}

void CopyIndex::remove(qint64 id)
{
    const auto found = m_sent.constFind(id);
    if (found == m_sent.cend())
        return;
    m_byTransaction.remove(found->transactionId, id);
    m_byMessage.remove(found->messageId, id);
    if (hasNoId(*found)) {
        const auto equal = m_byContent.find({found->queue, found->content});
        equal->sent.remove(id);
        if (equal->sent.isEmpty())
            m_byContent.erase(equal);
        --m_withoutId[found->queue];
    }
    m_sent.erase(found);
}

std::optional<EpochMs> CopyIndex::earliest(const QString &queue) const
{
    const auto found = m_earliest.constFind(queue);
    return found == m_earliest.cend() ? std::nullopt : std::optional(*found);
}

bool CopyIndex::mayBe(const Copy &sent, const DeadLetter &letter)
{
    // In a dead-letter queue that does not tell where a letter died, its message id or our redrive id has to do.
    const bool hasMessageId = !sent.messageId.isEmpty() && sent.messageId == letter.messageId;
    const bool hasRedriveId = !sent.transactionId.isEmpty() && sent.transactionId == letter.transactionId
        && sent.transactionId != sent.from.transactionId;
    const bool byIdAlone
        = letter.sourceQueue.isEmpty() && letter.address.group.isEmpty() && (hasMessageId || hasRedriveId);
    // A copy that has kept its transaction ID shares it with the original, which another group may still fail.
    const bool hasKeptId = !letter.address.group.isEmpty() && sent.transactionId == sent.from.transactionId;
    if (hasKeptId && !sent.messageId.isEmpty() && !letter.messageId.isEmpty()
        && (hasMessageId || letter.address.group != sent.from.group))
        return hasMessageId;
    const EpochMs failedAt = letter.failedAt.value_or(0);
    const bool hasNewId = hasRedriveId || (hasMessageId && letter.messageId == letter.rowId);
    const bool followsOriginal = hasNewId && failedAt >= sent.from.failedAt
        && (!sent.previousFailureAt || !repeatmatch::failedAfter(*sent.previousFailureAt, failedAt));
    // A queue that reads another gets its copies through that one.
    const bool isBackInOrigin
        = hasRedriveId && !letter.address.group.isEmpty() && letter.address.queue == sent.from.queue;
    return (byIdAlone || isBackInOrigin || sent.queue == letter.home().queue) && sent.from != letter.key()
        && (letter.isLogRecord() || followsOriginal || repeatmatch::failedAfter(failedAt, sent.at));
}

const CopyIndex::Copy *CopyIndex::last(const QMultiHash<QString, qint64> &ids, const QString &id,
                                       const DeadLetter &letter) const
{
    const Copy *last = nullptr;
    if (id.isEmpty())
        return last;
    // The last one that was sent before the failure or, if the clocks show none, the first.
    const auto rank = [&letter](const Copy &sent) {
        const bool isBefore = letter.isLogRecord() || repeatmatch::failedAfter(letter.failedAt.value_or(0), sent.at);
        return std::pair(isBefore, isBefore ? sent.at : -sent.at);
    };
    const auto [first, end] = ids.equal_range(id);
    for (auto it = first; it != end; ++it) {
        const auto sent = m_sent.constFind(*it);
        if (mayBe(*sent, letter) && (last == nullptr || rank(*last) < rank(*sent)))
            last = &*sent;
    }
    return last;
}

std::optional<CopyIndex::Found> CopyIndex::find(const DeadLetter &letter) const
{
    if (const Copy *sent = last(m_byTransaction, letter.transactionId, letter))
        return Found{.id = sent->id, .by = MatchedBy::TransactionId};
    if (const Copy *sent = last(m_byMessage, sourceIdOf(letter), letter))
        return Found{.id = sent->id, .by = MatchedBy::MessageId};
    return std::nullopt;
}

std::optional<qint64> CopyIndex::findByRedriveId(const QString &id) const
{
    const auto found = m_byTransaction.constFind(id);
    return found == m_byTransaction.cend() ? std::nullopt : std::optional(*found);
}

bool CopyIndex::needsContent(const DeadLetter &letter) const
{
    return m_withoutId.value(letter.home().queue) > 0 && letter.payload.isPresent() && letter.failedAt
        && *letter.failedAt >= earliest(letter.home().queue).value_or(0);
}

std::optional<CopyIndex::Found> CopyIndex::findByContent(const DeadLetter &letter, const QByteArray &content)
{
    const auto equal = m_byContent.find({letter.home().queue, content});
    if (equal == m_byContent.end() || equal->sent.size() != 1)
        return std::nullopt;
    const Copy &sent = *m_sent.constFind(*equal->sent.cbegin());
    // The dead letter that was sent, and those of other groups for the same message, are no copy of it.
    const bool isOriginal = sent.from == letter.key()
        || (sent.from.partitionId == letter.address.partitionId && sent.from.transactionId == letter.transactionId
            && !letter.transactionId.isEmpty());
    if (isOriginal || !letter.failedAt || *letter.failedAt < sent.at)
        return std::nullopt;
    equal->seen.insert(messageOf(letter));
    return equal->seen.size() == 1 ? std::optional(Found{.id = sent.id, .by = MatchedBy::Content}) : std::nullopt;
}

} // namespace dlo
