// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/letterindex.h"

#include <algorithm>

namespace dlo::practice {

DeadLetter &LetterIndex::add(DeadLetter letter)
{
    letter.serial = ++m_serial;
    ++m_ever;
    m_bodyBytes += letter.payload.size();
    m_storedBytes += letter.storedBytes();
    auto owned = std::make_unique<DeadLetter>(std::move(letter));
    DeadLetter &added = *owned;
    Slot slot{added.failedUs, added.serial, added.partition->queue, qHash(added.group), std::move(owned)};
    if (m_slots.empty() || before(m_slots.back(), slot))
        m_slots.push_back(std::move(slot));
    else
        m_slots.insert(std::ranges::upper_bound(m_slots, slot, before), std::move(slot));
    m_byRow.insert(added.rowId, &added);
    Partition &partition = *added.partition;
    partition.dead[added.transactionId].push_back(&added);
    ++partition.deadEver;
    ++partition.deadNow;
    ++partition.queue->deadNow;
    return added;
}

void LetterIndex::remove(DeadLetter *letter)
{
    Partition &partition = *letter->partition;
    const auto rows = partition.dead.find(letter->transactionId);
    std::erase(rows.value(), letter);
    if (rows.value().empty())
        partition.dead.erase(rows);
    m_bodyBytes -= letter->payload.size();
    m_storedBytes -= letter->storedBytes();
    --partition.deadNow;
    --partition.queue->deadNow;
    m_byRow.remove(letter->rowId);
    const Slot wanted{letter->failedUs, letter->serial, nullptr, 0, nullptr};
    const auto slot = std::ranges::lower_bound(m_slots, wanted, before);
    slot->letter.reset();
    ++m_gaps;
    if (m_gaps > 64 && m_gaps > m_slots.size() / 2)
        compact();
}

qint64 LetterIndex::countIn(const Partition &partition) const
{
    qint64 count = partition.deadNow;
    if (!m_mergesFilteredGroups)
        return count;
    for (const auto &[group, hidden] : partition.queue->filteredGroups) {
        if (const Partition *linked = hidden->byName.value(partition.name, nullptr))
            count += linked->deadNow;
    }
    return count;
}

void LetterIndex::compact()
{
    std::erase_if(m_slots, [](const Slot &slot) { return !slot.letter; });
    m_gaps = 0;
}

template <typename Visit>
void LetterIndex::forEach(const Filter &filter, Visit visit) const
{
    const Queue *queue = nullptr; // names are unique, so after the first match the pointer is enough
    const std::size_t hash = filter.group ? qHash(*filter.group) : 0;
    for (auto slot = m_slots.rbegin(); slot != m_slots.rend(); ++slot) {
        if (!slot->letter)
            continue;
        const Queue *listed = &listedUnder(*slot->queue);
        if (filter.queue && queue == nullptr && (listed->name == *filter.queue || slot->queue->name == *filter.queue))
            queue = listed->name == *filter.queue ? listed : slot->queue;
        if ((filter.queue && queue != listed && queue != slot->queue)
            || (!filter.without.isEmpty() && filter.without.contains(listed->name)))
            continue;
        if (filter.group && (slot->groupHash != hash || slot->letter->group != *filter.group))
            continue;
        if (!visit(slot->letter.get()))
            return;
    }
}

std::vector<DeadLetter *> LetterIndex::list(const Filter &filter, qint64 offset, qint64 limit) const
{
    std::vector<DeadLetter *> rows;
    if (limit == 0)
        return rows;
    if (!filter.queue && !filter.group && filter.without.isEmpty() && m_gaps == 0) {
        // A page far down the list of all costs as little as the first.
        const qint64 size = std::ssize(m_slots);
        const qint64 first = std::clamp<qint64>(offset, 0, size);
        const qint64 end = limit < 0 ? size : std::min(size, first + limit);
        rows.reserve(std::size_t(end - first));
        for (qint64 row = first; row < end; ++row)
            rows.push_back(m_slots[std::size_t(size - 1 - row)].letter.get());
        return rows;
    }
    forEach(filter, [&rows, &offset, limit](DeadLetter *letter) {
        if (offset > 0) {
            --offset;
            return true;
        }
        rows.push_back(letter);
        return limit < 0 || std::ssize(rows) < limit;
    });
    return rows;
}

int LetterIndex::count(const Filter &filter) const
{
    if (!filter.queue && !filter.group && filter.without.isEmpty())
        return size();
    int count = 0;
    forEach(filter, [&count](const DeadLetter *) {
        ++count;
        return true;
    });
    return count;
}

} // namespace dlo::practice
