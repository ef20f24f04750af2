// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/sentletters.h"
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

SentLetters::Sent SentLetters::Sent::of(const JournalEntry &entry)
{
    return {.id = entry.id,
            .at = entry.at,
            .queue = kinship::queueOf(entry),
            .transactionId = entry.newTransactionId,
            .messageId = entry.newMessageId,
            .from = entry.letter,
            .content = entry.contentHash};
}

QString SentLetters::sourceIdOf(const DeadLetter &letter)
{
    const MessageOrigin origin = letter.isLogRecord() ? letter.origin() : MessageOrigin();
    return origin.position.isEmpty() ? letter.messageId
                                     : QStringLiteral("%1@%2:%3").arg(origin.queue, origin.partition, origin.position);
}

bool SentLetters::isUntold(const Sent &sent)
{
    return sent.transactionId.isEmpty() && sent.messageId.isEmpty() && !sent.content.isEmpty();
}

void SentLetters::add(const Sent &sent)
{
    if (m_sent.contains(sent.id))
        return;
    if (!sent.transactionId.isEmpty())
        m_byTransaction.insert(sent.transactionId, sent.id);
    if (!sent.messageId.isEmpty())
        m_byMessage.insert(sent.messageId, sent.id);
    if (isUntold(sent)) {
        m_byContent[{sent.queue, sent.content}].sent.insert(sent.id);
        ++m_untold[sent.queue];
    }
    noteEarliest(sent);
    m_sent.insert(sent.id, sent);
}

void SentLetters::noteEarliest(const Sent &sent)
{
    m_earliest.insert(sent.queue, std::min(m_earliest.value(sent.queue, sent.at), sent.at));
}

void SentLetters::remove(qint64 id)
{
    const auto found = m_sent.constFind(id);
    if (found == m_sent.cend())
        return;
    m_byTransaction.remove(found->transactionId, id);
    m_byMessage.remove(found->messageId, id);
    if (isUntold(*found)) {
        const auto alike = m_byContent.find({found->queue, found->content});
        alike->sent.remove(id);
        if (alike->sent.isEmpty())
            m_byContent.erase(alike);
        --m_untold[found->queue];
    }
    m_sent.erase(found);
}

void SentLetters::removeBefore(EpochMs at)
{
    m_earliest.clear();
    for (const qint64 id : m_sent.keys()) {
        if (const Sent &sent = *m_sent.constFind(id); sent.at < at)
            remove(id);
        else
            noteEarliest(sent);
    }
}

std::optional<EpochMs> SentLetters::earliest(const QString &queue) const
{
    const auto found = m_earliest.constFind(queue);
    return found == m_earliest.cend() ? std::nullopt : std::optional(*found);
}

bool SentLetters::mayBe(const Sent &sent, const DeadLetter &letter)
{
    // In a dead-letter queue that does not tell where a letter died, its message id or our redrive id has to do.
    const bool hasMessageId = !sent.messageId.isEmpty() && sent.messageId == letter.messageId;
    const bool hasRedriveId = !sent.transactionId.isEmpty() && sent.transactionId == letter.transactionId
        && sent.transactionId != sent.from.transactionId;
    const bool byIdAlone
        = letter.sourceQueue.isEmpty() && letter.address.group.isEmpty() && (hasMessageId || hasRedriveId);
    return (byIdAlone || sent.queue == letter.home().queue) && sent.from != letter.key()
        && (letter.isLogRecord() || kinship::failedAfter(letter.failedAt.value_or(0), sent.at));
}

const SentLetters::Sent *SentLetters::last(const QMultiHash<QString, qint64> &ids, const QString &id,
                                           const DeadLetter &letter) const
{
    const Sent *last = nullptr;
    if (id.isEmpty())
        return last;
    const auto [first, end] = ids.equal_range(id);
    for (auto it = first; it != end; ++it) {
        const auto sent = m_sent.constFind(*it);
        if (mayBe(*sent, letter) && (last == nullptr || last->at < sent->at))
            last = &*sent;
    }
    return last;
}

std::optional<SentLetters::Found> SentLetters::find(const DeadLetter &letter) const
{
    if (const Sent *sent = last(m_byTransaction, letter.transactionId, letter))
        return Found{.id = sent->id, .by = MatchedBy::TransactionId};
    if (const Sent *sent = last(m_byMessage, sourceIdOf(letter), letter))
        return Found{.id = sent->id, .by = MatchedBy::MessageId};
    return std::nullopt;
}

bool SentLetters::needsContent(const DeadLetter &letter) const
{
    return m_untold.value(letter.home().queue) > 0 && letter.payload.isPresent() && letter.failedAt
        && *letter.failedAt >= earliest(letter.home().queue).value_or(0);
}

std::optional<SentLetters::Found> SentLetters::findByContent(const DeadLetter &letter, const QByteArray &content)
{
    const auto alike = m_byContent.find({letter.home().queue, content});
    if (alike == m_byContent.end() || alike->sent.size() != 1)
        return std::nullopt;
    const Sent &sent = *m_sent.constFind(*alike->sent.cbegin());
    // The dead letter that was sent, and those of other groups for the same message, are no copy of it.
    const bool isOriginal = sent.from == letter.key()
        || (sent.from.partitionId == letter.address.partitionId && sent.from.transactionId == letter.transactionId
            && !letter.transactionId.isEmpty());
    if (isOriginal || !letter.failedAt || *letter.failedAt < sent.at)
        return std::nullopt;
    alike->seen.insert(messageOf(letter));
    return alike->seen.size() == 1 ? std::optional(Found{.id = sent.id, .by = MatchedBy::Content}) : std::nullopt;
}

} // namespace dlo
