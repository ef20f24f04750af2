// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "letters/letterlist.h"

#include <functional>

namespace dlo {

/*! The letters of a plan: out of a list, where they stay packed, or out of a file. A copy costs nothing; each letter is
 * made when it is asked for, so that going through more than fewLetters is for a worker. Immutable; any thread. */
class FrozenLetters
{
public:
    using Iterator = IndexIterator<FrozenLetters, DeadLetter>;

    FrozenLetters() = default;
    FrozenLetters(std::vector<DeadLetter> letters); // NOLINT(google-explicit-constructor): a list is a list
    FrozenLetters(std::initializer_list<DeadLetter> letters)
        : FrozenLetters(std::vector(letters))
    { }
    [[nodiscard]] static FrozenLetters of(const LetterList &letters);

    //! Those at \a rows, which are in range.
    [[nodiscard]] FrozenLetters only(std::vector<quint32> rows) const;

    [[nodiscard]] size_t size() const { return m_size; }
    [[nodiscard]] bool empty() const { return m_size == 0; }
    [[nodiscard]] DeadLetter operator[](size_t at) const { return m_letterAt(at); }
    [[nodiscard]] DeadLetter front() const { return (*this)[0]; }
    [[nodiscard]] DeadLetter back() const { return (*this)[m_size - 1]; }
    [[nodiscard]] Iterator begin() const { return {this, 0}; }
    [[nodiscard]] Iterator end() const { return {this, std::ptrdiff_t(m_size)}; }

private:
    size_t m_size = 0;
    std::function<DeadLetter(size_t)> m_letterAt;
};

} // namespace dlo
