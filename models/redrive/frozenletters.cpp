// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/frozenletters.h"

#include "letters/manyletters.h"

namespace dlo {

FrozenLetters::FrozenLetters(std::vector<DeadLetter> letters)
    : m_size(letters.size())
    , m_letterAt([all = sharedList(std::move(letters))](size_t at) { return (*all)[at]; })
{ }

FrozenLetters FrozenLetters::of(const LetterList &letters)
{
    FrozenLetters frozen;
    frozen.m_size = letters.size();
    frozen.m_letterAt = [letters](size_t at) { return letters[at].letter(); };
    return frozen;
}

FrozenLetters FrozenLetters::only(std::vector<quint32> rows) const
{
    FrozenLetters some;
    some.m_size = rows.size();
    some.m_letterAt = [all = *this, rows = sharedList(std::move(rows))](size_t at) { return all[(*rows)[at]]; };
    return some;
}

} // namespace dlo
