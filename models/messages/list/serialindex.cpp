// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/list/serialindex.h"

#include <algorithm>
#include <bit>
#include <utility>

namespace dlo {

void SerialIndex::Part::put(Slot slot)
{
    size_t at = home(slot.hash);
    while (slots[at].value != empty)
        at = after(at);
    slots[at] = slot;
    ++used;
}

void SerialIndex::Part::makeRoom()
{
    const auto old = std::exchange(slots, {});
    const auto live = size_t(std::ranges::count_if(old, [](const Slot &slot) { return slot.value > removed; }));
    slots.resize(std::max<size_t>(8, std::bit_ceil((live + 1) * 3 / 2)));
    used = 0;
    for (const Slot &slot : old) {
        if (slot.value > removed)
            put(slot);
    }
}

void SerialIndex::insert(quint32 hash, quint64 serial)
{
    Part &part = m_parts[hash % parts];
    // Searching ends at an empty slot. The parts fill evenly, so each has its own threshold: otherwise they would all
    // grow within a few pages.
    const size_t fullPercent = 70 + hash % 16;
    if ((part.used + 1) * 100 > part.slots.size() * fullPercent)
        part.makeRoom();
    part.put({.hash = hash, .value = quint32(serial) + firstValue});
}

void SerialIndex::remove(quint32 hash, quint64 serial)
{
    Part &part = m_parts[hash % parts];
    if (part.slots.empty())
        return;
    for (size_t at = part.home(hash); part.slots[at].value != empty; at = part.after(at)) {
        Slot &slot = part.slots[at];
        if (slot.hash == hash && slot.value == quint32(serial) + firstValue) {
            slot.value = removed;
            return;
        }
    }
}

void SerialIndex::clear()
{
    m_parts = {};
}

} // namespace dlo
