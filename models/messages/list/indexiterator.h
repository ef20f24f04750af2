// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <compare>
#include <iterator>
#include <type_traits>
#include <utility>

namespace dlo {

//! Goes through a list that has nothing but an operator[], which gives \a Reference. The list lives longer.
template <typename List, typename Reference>
class IndexIterator
{
public:
    using iterator_category = std::random_access_iterator_tag;
    using iterator_concept = std::random_access_iterator_tag;
    using value_type = std::remove_cvref_t<Reference>;
    using difference_type = std::ptrdiff_t;
    using pointer = const value_type *;
    using reference = Reference;

    IndexIterator() = default;
    IndexIterator(const List *list, difference_type at)
        : m_list(list)
        , m_at(at)
    { }

    reference operator*() const { return (*m_list)[size_t(m_at)]; }
    pointer operator->() const { return &**this; }
    reference operator[](difference_type steps) const { return *(*this + steps); }
    IndexIterator &operator+=(difference_type steps)
    {
        m_at += steps;
        return *this;
    }
    IndexIterator &operator-=(difference_type steps) { return *this += -steps; }
    IndexIterator &operator++() { return *this += 1; }
    IndexIterator &operator--() { return *this += -1; }
    IndexIterator operator++(int) { return std::exchange(*this, *this + 1); }
    IndexIterator operator--(int) { return std::exchange(*this, *this - 1); }
    friend IndexIterator operator+(IndexIterator from, difference_type steps) { return from += steps; }
    friend IndexIterator operator+(difference_type steps, IndexIterator from) { return from += steps; }
    friend IndexIterator operator-(IndexIterator from, difference_type steps) { return from -= steps; }
    friend difference_type operator-(const IndexIterator &a, const IndexIterator &b) { return a.m_at - b.m_at; }
    friend bool operator==(const IndexIterator &a, const IndexIterator &b) { return a.m_at == b.m_at; }
    friend auto operator<=>(const IndexIterator &a, const IndexIterator &b) { return a.m_at <=> b.m_at; }

private:
    const List *m_list = nullptr;
    difference_type m_at = 0;
};

} // namespace dlo
