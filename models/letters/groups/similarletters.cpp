// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "diagnosis/cause.h"
#include "letters/groups/similarletters.h"

namespace dlo {

LetterList similarLetters(const EntryList &all, const DeadLetter &letter, const MessageDecoder &decoder)
{
    const LetterEntry own = LetterEntry::of(letter);
    const QString &cause = signaturesOf(own, decoder).current;
    std::vector<quint32> rows;
    for (size_t row = 0; row < all.size(); ++row) {
        const LetterEntry &entry = all[row];
        if (entry.queue() != own.queue() || entry.group() != own.group()
            || signaturesOf(entry, decoder).current != cause)
            continue;
        if (entry.keyHash() != own.keyHash() || entry.key() != own.key())
            rows.push_back(quint32(row));
    }
    return {all, std::move(rows)};
}

} // namespace dlo
