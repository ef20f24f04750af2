// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/blocks/letterblock.h"

#include <memory>
#include <utility>
#include <vector>

namespace dlo {

/*! One dead letter that does not change any more: a place in a LetterBlock, which it keeps alive. A cheap value for
   lists of a million; any thread. What is asked often is told from the block, letter() makes the whole anew. */
class LetterEntry
{
public:
    LetterEntry() = default; //!< of no letter
    LetterEntry(std::shared_ptr<const LetterBlock> block, quint32 at)
        : m_block(std::move(block))
        , m_at(at)
    { }
    //! In a block of its own.
    [[nodiscard]] static LetterEntry of(DeadLetter letter)
    {
        std::vector<DeadLetter> one;
        one.push_back(std::move(letter));
        return {LetterBlock::pack(std::move(one)).front(), 0};
    }
    //! Of all \a letters, in their order.
    [[nodiscard]] static std::vector<LetterEntry> ofAll(std::vector<DeadLetter> letters, SpillFile *spill = nullptr)
    {
        std::vector<LetterEntry> entries;
        entries.reserve(letters.size());
        for (const auto &block : LetterBlock::pack(std::move(letters), spill)) {
            for (quint32 at = 0; at < block->size(); ++at)
                entries.emplace_back(block, at);
        }
        return entries;
    }

    explicit operator bool() const { return m_block != nullptr; }
    //! The same letter of the same block; equal letters that were packed twice are not the same.
    bool operator==(const LetterEntry &other) const { return m_block == other.m_block && m_at == other.m_at; }

    //! Where the broker listed it, from 1, however the table is sorted. 0: it is from no list of the broker.
    [[nodiscard]] quint32 listPosition() const { return m_listPosition; }
    [[nodiscard]] LetterEntry withListPosition(quint32 position) const
    {
        LetterEntry entry = *this;
        entry.m_listPosition = position;
        return entry;
    }

    [[nodiscard]] DeadLetter letter() const { return m_block->letter(m_at); }
    [[nodiscard]] LetterKey key() const { return m_block->key(m_at); }
    //! Lives as long as the block, as do group() and partitionId().
    [[nodiscard]] const QString &sourceQueue() const { return m_block->sourceQueue(m_at); }
    //! The queue that it failed in, as far as that is known.
    [[nodiscard]] const QString &failedQueue() const { return sourceQueue().isEmpty() ? queue() : sourceQueue(); }
    [[nodiscard]] const QString &queue() const { return m_block->queue(m_at); }
    [[nodiscard]] const QString &group() const { return m_block->group(m_at); }
    [[nodiscard]] const QString &failedGroup() const { return m_block->failedGroup(m_at); }
    [[nodiscard]] const QString &partitionId() const { return m_block->partitionId(m_at); }
    [[nodiscard]] std::optional<QString> partition() const { return m_block->partition(m_at); }
    [[nodiscard]] QString rowId() const { return m_block->rowId(m_at); }
    [[nodiscard]] QString messageId() const { return m_block->messageId(m_at); }
    [[nodiscard]] QString transactionId() const { return m_block->transactionId(m_at); }
    [[nodiscard]] QString traceId() const { return m_block->traceId(m_at); }
    [[nodiscard]] QString error() const { return m_block->error(m_at); }
    [[nodiscard]] const QString &exceptionType() const { return m_block->exceptionType(m_at); }
    [[nodiscard]] std::optional<EpochMs> failedAt() const { return m_block->failedAt(m_at); }
    [[nodiscard]] std::optional<EpochMs> failureTime() const { return m_block->failureTime(m_at); }
    //! What age alerts measure from: the failure time, or else the send time.
    [[nodiscard]] std::optional<EpochMs> ageFrom() const { return failureTime() ? failureTime() : enqueuedAt(); }
    [[nodiscard]] std::optional<EpochMs> enqueuedAt() const { return m_block->enqueuedAt(m_at); }
    [[nodiscard]] std::optional<EpochMs> expiresAt() const { return m_block->expiresAt(m_at); }
    [[nodiscard]] std::optional<int> retries() const { return m_block->retries(m_at); }
    [[nodiscard]] Protection protection() const { return m_block->protection(m_at); }
    [[nodiscard]] const Handling &handling() const { return m_block->handling(m_at); }
    //! expiresAt() of an open letter: nobody needs a warning about a handled one.
    [[nodiscard]] std::optional<EpochMs> deadline() const { return handling().isOpen() ? expiresAt() : std::nullopt; }
    //! The values live as long as the block.
    [[nodiscard]] std::vector<Header> headers() const { return m_block->headers(m_at); }
    //! Nothing when the broker told no payload; lives as long as the block.
    [[nodiscard]] std::optional<QByteArrayView> payload() const { return m_block->payload(m_at); }
    [[nodiscard]] quint32 keyHash() const { return m_block->keyHash(m_at); }
    [[nodiscard]] quint32 messageHash() const { return m_block->messageHash(m_at); }
    [[nodiscard]] const LetterBlock &block() const { return *m_block; }
    [[nodiscard]] quint32 at() const { return m_at; } //!< in the block

private:
    std::shared_ptr<const LetterBlock> m_block;
    quint32 m_at = 0;
    quint32 m_listPosition = 0;
};

} // namespace dlo
