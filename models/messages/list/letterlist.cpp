// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/list/letterlist.h"

#include "messages/list/manyletters.h"

#include <algorithm>

namespace dlo {

LetterList::LetterList(std::vector<LetterEntry> entries)
    : m_size(entries.size())
    , m_all(sharedList(EntryList(std::move(entries))))
{ }

LetterList::LetterList(const EntryList &all, std::vector<quint32> rows)
    : m_size(rows.size())
{
    if (m_size > fewLetters) {
        m_all = sharedList(all);
        m_rows = std::make_shared<const std::vector<quint32>>(std::move(rows));
        return;
    }
    EntryList few; // two letters must not keep a million in memory
    for (const quint32 row : rows)
        few.push_back(all[row]);
    m_all = sharedList(std::move(few));
}

LetterList LetterList::inBrokerOrder() const
{
    std::vector<quint32> rows(m_size);
    for (quint32 at = 0; at < m_size; ++at)
        rows[at] = m_rows ? (*m_rows)[at] : at;
    const auto position = [this](quint32 row) { return (*m_all)[row].listPosition(); };
    std::ranges::sort(rows); // which is almost always the broker's order, and reads no entry
    if (!std::ranges::is_sorted(rows, {}, position))
        std::ranges::stable_sort(rows, {}, position);
    LetterList sorted = *this;
    sorted.m_rows = std::make_shared<const std::vector<quint32>>(std::move(rows));
    return sorted;
}

} // namespace dlo
