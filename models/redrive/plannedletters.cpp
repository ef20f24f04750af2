// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/plannedletters.h"

#include "base/core/memostore.h"
#include "messages/list/manyletters.h"

#include <map>
#include <mutex>

namespace dlo {

namespace {

//! A list by its list positions, sorted by the first thread that reads it.
class InListedOrder
{
public:
    explicit InListedOrder(LetterList letters)
        : m_letters(std::move(letters))
    { }

    [[nodiscard]] const LetterEntry &at(size_t index)
    {
        std::call_once(m_sorted, [this] { m_letters = m_letters.inBrokerOrder(); });
        return m_letters[index];
    }

private:
    LetterList m_letters;
    std::once_flag m_sorted;
};

struct MemosOfLetters
{
    size_t letters = 0;
    std::unique_ptr<MemoStore> store = std::make_unique<MemoStore>();

    [[nodiscard]] size_t size() const { return letters; } //!< for sharedList()
};

} // namespace

struct PlannedLetters::Cache
{
    size_t letters = 0;
    std::unique_ptr<std::mutex> mutex = std::make_unique<std::mutex>(); //!< of the map, not of its values
    mutable std::map<CacheKey, std::pair<std::once_flag, Cached>> values = {};

    [[nodiscard]] size_t size() const { return letters; } //!< for sharedList()
};

PlannedLetters::PlannedLetters(std::vector<DeadLetter> letters)
{
    setSize(letters.size());
    m_storedAt = [all = sharedList(std::move(letters))](size_t at) { return &(*all)[at]; };
    m_anyKey = empty() ? LetterKey() : key(0);
}

PlannedLetters PlannedLetters::of(const LetterList &letters)
{
    PlannedLetters planned;
    planned.setSize(letters.size());
    planned.m_isFromList = true;
    const auto listed = std::make_shared<InListedOrder>(letters);
    planned.m_storedAt = [listed](size_t at) { return &listed->at(at); };
    planned.m_anyKey = letters.empty() ? LetterKey() : letters.front().key();
    return planned;
}

PlannedLetters PlannedLetters::found(const LetterList &letters, EpochMs readAt, std::shared_ptr<const EntryList> all)
{
    PlannedLetters planned;
    planned.setSize(letters.size());
    planned.m_foundAt = readAt;
    planned.m_foundIn = std::move(all);
    planned.m_storedAt = [letters](size_t at) { return &letters[at]; };
    planned.m_anyKey = letters.empty() ? LetterKey() : letters.front().key();
    return planned;
}

LetterEntry PlannedLetters::entry(size_t at) const
{
    return visit(at, []<typename Stored>(const Stored &stored) {
        if constexpr (std::is_same_v<Stored, LetterEntry>)
            return stored;
        else
            return LetterEntry::of(stored);
    });
}

MessageMemo::Place PlannedLetters::memoOf(size_t at) const
{
    return {m_memos, visit(at, [](const auto &stored) -> const void * { return &stored; })};
}

PlannedLetters PlannedLetters::without(const QSet<quint32> &rows) const
{
    std::vector<quint32> rest;
    for (quint32 row = 0; row < size(); ++row) {
        if (!rows.contains(row))
            rest.push_back(row);
    }
    return only(std::move(rest));
}

PlannedLetters PlannedLetters::withReplaced(QHash<quint32, DeadLetter> byRow) const
{
    PlannedLetters changed = *this;
    changed.setSize(size());
    const auto shared = std::make_shared<const QHash<quint32, DeadLetter>>(std::move(byRow));
    changed.m_storedAt = [storedAt = m_storedAt, shared](size_t at) {
        const auto found = shared->constFind(quint32(at));
        return found == shared->cend() ? storedAt(at) : &*found;
    };
    return changed;
}

PlannedLetters PlannedLetters::resumed(std::vector<DeadLetter> letters, QSet<LetterKey> sent)
{
    PlannedLetters rest(std::move(letters));
    rest.m_isResumed = !sent.isEmpty();
    rest.m_sentEarlier = std::move(sent);
    return rest;
}

PlannedLetters PlannedLetters::withSentEarlier(const QSet<LetterKey> &more) const
{
    PlannedLetters same = *this;
    same.m_sentEarlier += more;
    return same;
}

PlannedLetters PlannedLetters::only(std::vector<quint32> rows) const
{
    PlannedLetters some = *this;
    some.setSize(rows.size());
    const auto shared = sharedList(std::move(rows));
    some.m_storedAt = [storedAt = m_storedAt, shared](size_t at) { return storedAt((*shared)[at]); };
    some.m_anyKey = some.empty() ? LetterKey() : some.key(0);
    return some;
}

template <typename OfEntry, typename OfLetter>
auto PlannedLetters::column(size_t at, OfEntry ofEntry, OfLetter ofLetter) const
{
    const auto stored = m_storedAt(at);
    if (const auto *entry = std::get_if<const LetterEntry *>(&stored))
        return std::invoke(ofEntry, (*entry)->block(), (*entry)->at());
    return std::invoke(ofLetter, *std::get<const DeadLetter *>(stored));
}

DeadLetter PlannedLetters::operator[](size_t at) const
{
    return column(at, &LetterBlock::letter, std::identity());
}

LetterKey PlannedLetters::key(size_t at) const
{
    return column(at, &LetterBlock::key, &DeadLetter::key);
}

quint32 PlannedLetters::keyHash(size_t at) const
{
    return column(at, &LetterBlock::keyHash, [](const auto &letter) { return LetterBlock::hashOf(letter.key()); });
}

quint32 PlannedLetters::messageHash(size_t at) const
{
    return column(at, &LetterBlock::messageHash,
                  [](const auto &letter) { return LetterBlock::messageHashOf(letter.key()); });
}

QString PlannedLetters::messageId(size_t at) const
{
    return column(at, &LetterBlock::messageId, &DeadLetter::messageId);
}

QString PlannedLetters::sequence(size_t at) const
{
    return column(at, &LetterBlock::sequence, &DeadLetter::sequence);
}

PlannedLetters::Columns PlannedLetters::Columns::of(const DeadLetter &letter)
{
    const Address &at = letter.address;
    return {at.queue,
            letter.sourceQueue,
            at.group,
            at.partitionId,
            at.partition.value_or(QString()),
            letter.failureTime(),
            letter.payload.size(),
            !letter.sequence.isEmpty(),
            letter.isLogRecord()};
}

PlannedLetters::Columns PlannedLetters::Columns::of(const LetterEntry &entry)
{
    return {entry.queue(),
            entry.sourceQueue(),
            entry.group(),
            entry.partitionId(),
            entry.partition().value_or(QString()),
            entry.failureTime(),
            entry.payload().value_or(QByteArrayView()).size(),
            entry.block().hasSequence(entry.at()),
            entry.block().isLogRecord(entry.at())};
}

void PlannedLetters::setSize(size_t size)
{
    m_size = size;
    m_cache = size > fewLetters ? sharedList(Cache{size}) : nullptr;
    if (!m_memos) {
        const auto owner = sharedList(MemosOfLetters{size});
        m_memos = {owner, owner->store.get()};
    }
}

PlannedLetters::Cached PlannedLetters::cached(CacheKey key, const std::function<Cached()> &make) const
{
    if (!m_cache)
        return make();
    std::unique_lock lock(*m_cache->mutex);
    auto &entry = m_cache->values[key];
    lock.unlock();
    std::call_once(entry.first, [&] { entry.second = make(); });
    return entry.second;
}

} // namespace dlo
