// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/cause.h"
#include "messages/groups/similarletters.h"

namespace dlo {

LetterList similarLetters(const EntryList &all, const DeadLetter &letter, const MessageDecoder &decoder,
                          Similarity similarity)
{
    const LetterEntry own = LetterEntry::of(letter);
    const FailureCause &cause = failureCauseOf(own, decoder);
    const auto isSimilar = [&](const FailureCause &other) {
        return other.key == cause.key
            || (similarity == Similarity::AnyEventType && differsOnlyInEventType(cause, other));
    };
    std::vector<quint32> rows;
    for (size_t row = 0; row < all.size(); ++row) {
        const LetterEntry &entry = all[row];
        if (entry.queue() != own.queue() || entry.group() != own.group() || !isSimilar(failureCauseOf(entry, decoder)))
            continue;
        if (entry.keyHash() != own.keyHash() || entry.key() != own.key())
            rows.push_back(quint32(row));
    }
    return {all, std::move(rows)};
}

} // namespace dlo
