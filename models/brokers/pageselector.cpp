// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/pageselector.h"

namespace dlo {

void PageSelector::Selected::add(DeadLetter letter, qint64 position)
{
    bytes += LetterBlock::contentSize(letter);
    positions.push_back(quint32(position));
    letters.push_back(std::move(letter));
}

void PageSelector::Selected::pack()
{
    entries = LetterEntry::ofAll(std::exchange(letters, {}));
    for (size_t index = 0; index < entries.size(); ++index)
        entries[index] = entries[index].withListPosition(positions[index]);
}

PageSelector::PageSelector(LetterQuery query, DlqScan::Filter filter)
    : m_query(std::move(query))
{
    if (!filter)
        return;
    m_filter = std::make_shared<const LetterPredicate>(
        [filter = std::move(filter), untested = m_untested](const LetterEntry &entry) {
            const DlqScan::Match match = filter(entry);
            if (match == DlqScan::Match::Untested)
                ++*untested;
            return match == DlqScan::Match::Yes;
        });
}

bool PageSelector::isEndless() const
{
    constexpr int maxStalePages = 100;
    return m_stalePages > maxStalePages;
}

bool PageSelector::isNew(const LetterKey &key)
{
    constexpr size_t generationSize = 4096;
    if (!m_filter)
        return m_selected.insert(key);
    if (m_recent.size() >= generationSize)
        m_older = std::exchange(m_recent, {});
    return m_recent.insert(key) && !m_older.contains(key);
}

void PageSelector::addMatches(Selected &selected, const std::vector<LetterEntry> &entries)
{
    for (const LetterEntry &entry : entries) {
        ++m_read;
        if ((*m_filter)(entry) && m_selected.insert(entry.key()))
            selected.add(entry.letter(), entry.listPosition() > 0 ? entry.listPosition() : m_read);
    }
}

PageSelector::Selected PageSelector::select(LetterPage &page)
{
    const qint64 unreadableBefore = unreadable();
    m_unreadable += QSet<LetterKey>(page.unreadable.begin(), page.unreadable.end());
    m_read += page.filteredOut;
    bool hasProgress = page.isProvisional || page.filteredOut > 0 || unreadable() > unreadableBefore;
    Selected selected;
    // Packed pages never overlap, and their columns suffice to check a query without a group or a time range.
    if (page.packed && m_filter && !m_query.group && !m_query.range.since && !m_query.range.until) {
        std::erase_if(*page.packed, [this](const LetterEntry &entry) {
            return (m_query.queue && *m_query.queue != entry.queue())
                || !m_query.range.contains(entry.handling().state, entry.failureTime());
        });
        hasProgress |= !page.packed->empty() && m_pageEnds.insert(page.packed->back().key());
        addMatches(selected, std::exchange(*page.packed, {}));
    } else {
        unpack(page);
        auto letters = std::exchange(page.letters, {});
        std::erase_if(letters,
                      [this](const DeadLetter &letter) { return !m_query.matches(letter) || !isNew(letter.key()); });
        hasProgress |= !letters.empty() && m_pageEnds.insert(letters.back().key());
        if (m_filter) {
            addMatches(selected, LetterEntry::ofAll(std::move(letters)));
        } else {
            selected.letters.reserve(letters.size());
            for (DeadLetter &letter : letters)
                selected.add(std::move(letter), ++m_read);
        }
    }
    m_stalePages = hasProgress ? 0 : m_stalePages + 1;
    return selected;
}

} // namespace dlo
