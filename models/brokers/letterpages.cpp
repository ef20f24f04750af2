// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/letterpages.h"

#include <QRandomGenerator>

#include <vector>

namespace dlo {

namespace {

//! A broker that goes on and on without a new letter is broken: its pages would never end.
constexpr int mostPagesWithoutNews = 100;

} // namespace

LetterPages::Digest LetterPages::digestOf(const LetterKey &key)
{
    static const quint64 seed = QRandomGenerator::system()->generate64(); // nobody can choose keys that look the same
    return {.first = quint64(qHash(key, size_t(seed))), .second = quint64(qHash(key, size_t(~seed)))};
}

bool LetterPages::take(LetterPage &page)
{
    // Rows that brokers send although nobody asked for them, and rows seen before, go.
    std::erase_if(page.letters, [this](const DeadLetter &letter) {
        if (!m_query.matches(letter)) {
            return true;
        }
        const Digest digest = digestOf(letter.key());
        auto &seen = m_seen[digest.second % m_seen.size()];
        const auto before = seen.size();
        seen.insert(digest);
        return seen.size() == before;
    });
    m_read += std::ssize(page.letters);
    const auto unreadableBefore = m_unreadable.size();
    m_unreadable += QSet<LetterKey>(page.unreadable.begin(), page.unreadable.end());
    const bool news = !page.letters.empty() || m_unreadable.size() > unreadableBefore;
    m_withoutNews = news ? 0 : m_withoutNews + 1;
    return m_withoutNews <= mostPagesWithoutNews;
}

} // namespace dlo
