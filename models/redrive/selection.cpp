// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/selection.h"

#include "brokers/messageidentity.h"

#include <QRandomGenerator>

namespace dlo {

Selection::Selection(const FrozenLetters &letters)
    : m_seed(size_t(QRandomGenerator::global()->generate64()))
{
    m_rows.reserve(qsizetype(letters.size()));
    for (const DeadLetter &letter : letters) {
        const LetterKey key = letter.key();
        if (contains(key))
            continue;
        m_rows.insert(qHash(key, m_seed));
        if (!letter.payload.isPresent() && letter.protection != Protection::Plain)
            m_withoutPayload.insert(qHash(key, m_seed));
        if (!letter.headers.empty())
            m_withHeaders.insert(qHash(key, m_seed));
        if (const auto address = addressOf(key)) {
            const size_t hash = qHash(*address, m_seed);
            m_addresses.insert(hash, m_addresses.contains(hash));
        }
    }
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
