// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/list/entrylist.h"

#include <initializer_list>

namespace dlo {

/*! Some letters of a store, in an order, as they were at one moment: what is selected, or shown. Four bytes a letter,
 * and a copy costs nothing. Immutable; any thread. */
class LetterList
{
public:
    using Iterator = IndexIterator<LetterList, const LetterEntry &>;

    LetterList() = default;
    LetterList(std::vector<LetterEntry> entries); // NOLINT(google-explicit-constructor): a list is a list
    LetterList(std::initializer_list<LetterEntry> entries)
        : LetterList(std::vector(entries))
    { }
    //! Those at \a rows, which are in range. Many of them keep \a all alive.
    LetterList(const EntryList &all, std::vector<quint32> rows);

    //! Sorted by LetterEntry::listPosition(), which undoes the table's sort. For many letters, call it on a worker.
    [[nodiscard]] LetterList inBrokerOrder() const;

    [[nodiscard]] size_t size() const { return m_size; }
    [[nodiscard]] bool empty() const { return m_size == 0; }
    [[nodiscard]] const LetterEntry &operator[](size_t at) const { return (*m_all)[m_rows ? (*m_rows)[at] : at]; }
    [[nodiscard]] const LetterEntry &front() const { return (*this)[0]; }
    [[nodiscard]] Iterator begin() const { return {this, 0}; }
    [[nodiscard]] Iterator end() const { return {this, std::ptrdiff_t(m_size)}; }

private:
    size_t m_size = 0;
    std::shared_ptr<const EntryList> m_all;
    std::shared_ptr<const std::vector<quint32>> m_rows; //!< null: all, as they are
};

} // namespace dlo
