// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QtTypes>

#include <array>
#include <vector>

namespace dlo {

/*! Serial numbers by a hash, several for one hash too: about 14 bytes for each of a million. In parts that grow one by
   one, so that no insertion takes long. Plain C++. */
class SerialIndex
{
public:
    static constexpr quint64 most = 0xffff'fffd; //!< the largest serial number

    void insert(quint32 hash, quint64 serial);
    void remove(quint32 hash, quint64 serial);
    void clear();

    //! Calls \a visit(serial) for each of \a hash until it says true; whether it did.
    template <typename Visit>
    bool find(quint32 hash, Visit visit) const
    {
        const Part &part = m_parts[hash % parts];
        if (part.slots.empty())
            return false;
        for (size_t at = part.home(hash); part.slots[at].value != empty; at = part.after(at)) {
            const Slot &slot = part.slots[at];
            if (slot.hash == hash && slot.value != removed && visit(quint64(slot.value - firstValue)))
                return true;
        }
        return false;
    }

private:
    static constexpr size_t parts = 256;
    static constexpr quint32 empty = 0;
    static constexpr quint32 removed = 1;
    static constexpr quint32 firstValue = 2;
    struct Slot
    {
        quint32 hash = 0;
        quint32 value = empty; //!< serial + firstValue
    };
    //! Open addressing in a power of two of slots.
    struct Part
    {
        std::vector<Slot> slots;
        size_t used = 0; //!< also by what was removed

        [[nodiscard]] size_t home(quint32 hash) const { return (hash / parts) & (slots.size() - 1); }
        [[nodiscard]] size_t after(size_t at) const { return (at + 1) & (slots.size() - 1); }
        void put(Slot slot);
        void makeRoom();
    };
    std::array<Part, parts> m_parts;
};

} // namespace dlo
