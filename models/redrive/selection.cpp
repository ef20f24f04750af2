// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/selection.h"

#include "brokers/messageidentity.h"

#include <QRandomGenerator>

namespace dlo {

Selection::Selection(const PlannedLetters &letters)
    : Selection(letters.derived(0, [&letters] { return of(letters); }))
{ }

Selection Selection::of(const PlannedLetters &letters)
{
    Selection made;
    made.m_seed = size_t(QRandomGenerator::global()->generate64());
    made.m_rows.reserve(qsizetype(letters.size()));
    made.m_addresses.reserve(qsizetype(letters.size()));
    for (const DeadLetter &letter : letters) {
        const LetterKey key = letter.key();
        const size_t hash = qHash(key, made.m_seed);
        if (made.m_rows.contains(hash))
            continue;
        made.m_rows.insert(hash);
        if (!letter.payload.isPresent() && letter.protection != Protection::Plain)
            made.m_withoutPayload.insert(hash);
        if (!letter.headers.empty())
            made.m_withHeaders.insert(hash);
        if (const auto address = addressOf(key)) {
            const size_t addressHash = qHash(*address, made.m_seed);
            made.m_addresses.insert(addressHash, made.m_addresses.contains(addressHash));
        }
    }
    return made;
}

bool Selection::needs(const DeadLetter &row) const
{
    const LetterKey key = row.key();
    const size_t hash = qHash(key, m_seed);
    const bool isSelected = m_rows.contains(hash);
    const bool lacksHeaders = !row.headers.empty() && !m_withHeaders.contains(hash);
    if (isSelected && (m_withoutPayload.contains(hash) || lacksHeaders || row.bodyNotKept))
        return true;
    const auto address = addressOf(key);
    const auto found = address ? m_addresses.constFind(qHash(*address, m_seed)) : m_addresses.cend();
    return found != m_addresses.cend() && (*found || !isSelected);
}

} // namespace dlo
