// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/letterpages.h"

#include <QRandomGenerator>

#include <vector>

namespace dlo {

namespace {

//! A broker that goes on and on without a new letter is broken: its pages would never end.
constexpr int mostPagesWithoutNews = 100;

std::pair<size_t, size_t> keyDigest(const LetterKey &key)
{
    static const auto seed = size_t(QRandomGenerator::system()->generate64()); // so that nobody can make keys collide
    return {qHash(key, seed), qHash(key, ~seed)};
}

} // namespace

bool KeySet::insert(const LetterKey &key)
{
    const auto digest = keyDigest(key);
    auto &part = m_parts[digest.second % m_parts.size()];
    const auto before = part.size();
    part.insert(digest);
    m_size += size_t(part.size() - before);
    return part.size() > before;
}

bool KeySet::contains(const LetterKey &key) const
{
    const auto digest = keyDigest(key);
    return m_parts[digest.second % m_parts.size()].contains(digest);
}

bool LetterPages::take(LetterPage &page)
{
    // Rows that brokers send although nobody asked for them, and rows seen before, go.
    std::erase_if(page.letters, [this](const DeadLetter &letter) {
        return !m_query.matches(letter) || !m_seen.insert(letter.key());
    });
    m_read += std::ssize(page.letters);
    const auto unreadableBefore = m_unreadable.size();
    m_unreadable += QSet<LetterKey>(page.unreadable.begin(), page.unreadable.end());
    const bool news = !page.letters.empty() || m_unreadable.size() > unreadableBefore;
    m_withoutNews = news ? 0 : m_withoutNews + 1;
    return m_withoutNews <= mostPagesWithoutNews;
}

} // namespace dlo
