// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/frozenletters.h"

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

struct FrozenLetters::Cache
{
    size_t letters = 0;
    std::unique_ptr<std::mutex> mutex = std::make_unique<std::mutex>(); //!< of the map, not of its values
    mutable std::map<CacheKey, std::pair<std::once_flag, Cached>> values = {};

    [[nodiscard]] size_t size() const { return letters; } //!< for sharedList()
};

FrozenLetters::FrozenLetters(std::vector<DeadLetter> letters)
{
    setSize(letters.size());
    const auto all = sharedList(std::move(letters));
    m_letterAt = [all](size_t at) { return (*all)[at]; };
    m_keyAt = [all](size_t at) { return (*all)[at].key(); };
    m_anyKey = empty() ? LetterKey() : key(0);
}

FrozenLetters FrozenLetters::of(const LetterList &letters)
{
    FrozenLetters frozen;
    frozen.setSize(letters.size());
    const auto listed = std::make_shared<InListedOrder>(letters);
    frozen.m_letterAt = [listed](size_t at) { return listed->at(at).letter(); };
    frozen.m_keyAt = [listed](size_t at) { return listed->at(at).key(); };
    frozen.m_anyKey = letters.empty() ? LetterKey() : letters.front().key();
    return frozen;
}

FrozenLetters FrozenLetters::only(std::vector<quint32> rows) const
{
    FrozenLetters some;
    some.setSize(rows.size());
    const auto shared = sharedList(std::move(rows));
    some.m_letterAt = [letterAt = m_letterAt, shared](size_t at) { return letterAt((*shared)[at]); };
    some.m_keyAt = [keyAt = m_keyAt, shared](size_t at) { return keyAt((*shared)[at]); };
    some.m_anyKey = some.empty() ? LetterKey() : some.key(0);
    return some;
}

void FrozenLetters::setSize(size_t size)
{
    m_size = size;
    m_cache = size > fewLetters ? sharedList(Cache{size}) : nullptr;
}

FrozenLetters::Cached FrozenLetters::cached(CacheKey key, const std::function<Cached()> &make) const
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
