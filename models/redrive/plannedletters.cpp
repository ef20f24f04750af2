// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/plannedletters.h"

#include "letters/manyletters.h"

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
    const auto all = sharedList(std::move(letters));
    m_letterAt = [all](size_t at) { return (*all)[at]; };
    m_keyAt = [all](size_t at) { return (*all)[at].key(); };
    m_columnsAt = [all](size_t at) -> Columns {
        const DeadLetter &letter = (*all)[at];
        const LetterKey key = letter.key();
        return {letter.address.queue,
                letter.sourceQueue,
                letter.address.group,
                letter.address.partitionId,
                letter.address.partition.value_or(QString()),
                letter.failureTime(),
                letter.payload.size(),
                LetterBlock::hashOf(key),
                LetterBlock::messageHashOf(key)};
    };
    m_anyKey = empty() ? LetterKey() : key(0);
}

PlannedLetters PlannedLetters::of(const LetterList &letters)
{
    PlannedLetters planned;
    planned.setSize(letters.size());
    planned.m_isFromList = true;
    const auto listed = std::make_shared<InListedOrder>(letters);
    planned.m_letterAt = [listed](size_t at) { return listed->at(at).letter(); };
    planned.m_keyAt = [listed](size_t at) { return listed->at(at).key(); };
    planned.m_columnsAt = [listed](size_t at) -> Columns {
        const LetterEntry &entry = listed->at(at);
        return {entry.queue(),
                entry.sourceQueue(),
                entry.group(),
                entry.partitionId(),
                entry.partition().value_or(QString()),
                entry.failureTime(),
                entry.payload().value_or(QByteArrayView()).size(),
                entry.keyHash(),
                entry.messageHash()};
    };
    planned.m_anyKey = letters.empty() ? LetterKey() : letters.front().key();
    return planned;
}

PlannedLetters PlannedLetters::only(std::vector<quint32> rows) const
{
    PlannedLetters some;
    some.setSize(rows.size());
    some.m_isFromList = m_isFromList;
    const auto shared = sharedList(std::move(rows));
    some.m_letterAt = [letterAt = m_letterAt, shared](size_t at) { return letterAt((*shared)[at]); };
    some.m_keyAt = [keyAt = m_keyAt, shared](size_t at) { return keyAt((*shared)[at]); };
    some.m_columnsAt = [columnsAt = m_columnsAt, shared](size_t at) { return columnsAt((*shared)[at]); };
    some.m_anyKey = some.empty() ? LetterKey() : some.key(0);
    return some;
}

void PlannedLetters::setSize(size_t size)
{
    m_size = size;
    m_cache = size > fewLetters ? sharedList(Cache{size}) : nullptr;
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
