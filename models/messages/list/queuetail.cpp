// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/list/queuetail.h"

#include <algorithm>
#include <functional>
#include <numeric>

namespace dlo {

namespace {

//! LetterEntry::keyHash() has only 32 bits, which collide in a long list.
quint64 tailHashOf(const LetterEntry &letter)
{
    return qHash(letter.key());
}

} // namespace

QueueTail::QueueTail(const EntryList &letters, qsizetype count)
{
    std::vector<quint32> rows(letters.size());
    std::iota(rows.begin(), rows.end(), 0U);
    const auto end = rows.begin() + std::clamp<qsizetype>(count, 0, std::ssize(rows));
    std::ranges::nth_element(rows, end, std::greater(), [&](quint32 row) { return letters[row].listPosition(); });
    std::vector<quint64> hashes(size_t(end - rows.begin()));
    std::transform(rows.begin(), end, hashes.begin(), [&](quint32 row) { return tailHashOf(letters[row]); });
    std::ranges::sort(hashes);
    m_hashes = std::make_shared<const std::vector<quint64>>(std::move(hashes));
}

bool QueueTail::contains(const LetterEntry &letter) const
{
    return std::ranges::binary_search(*m_hashes, tailHashOf(letter));
}

} // namespace dlo
