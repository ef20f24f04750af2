// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "letters/groups/similarletters.h"

#include "letters/groups/groupreader.h"

namespace dlo {

LetterList similarLetters(const EntryList &all, const DeadLetter &letter)
{
    // The reader that groups by failure cause, so that the two agree. It folds each distinct error text only once.
    GroupReader causes({.kind = GroupBy::Kind::Signature});
    const LetterEntry own = LetterEntry::of(letter);
    const quint32 cause = causes.numberOf(own);
    std::vector<quint32> rows;
    for (size_t row = 0; row < all.size(); ++row) {
        const LetterEntry &entry = all[row];
        if (entry.queue() != own.queue() || entry.group() != own.group() || causes.numberOf(entry) != cause)
            continue;
        if (entry.keyHash() != own.keyHash() || entry.key() != own.key())
            rows.push_back(quint32(row));
    }
    return {all, std::move(rows)};
}

} // namespace dlo
