// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/verification/copycontents.h"

#include <algorithm>

namespace dlo {

namespace {

//! The words of a text, whatever its white space, escaping and order of members.
struct PayloadWords
{
    std::vector<size_t> exact; //!< a word after a colon is hashed together with the one before it
    QSet<size_t> all; //!< those, and each word alone
    QSet<QByteArray> memberNames;

    void add(QByteArrayView text);
    void addBase64(QByteArrayView text);
};

bool isWordByte(char byte)
{
    return (byte >= '0' && byte <= '9') || (byte >= 'a' && byte <= 'z') || (byte >= 'A' && byte <= 'Z');
}

void PayloadWords::add(QByteArrayView text)
{
    constexpr qsizetype longest = 1 << 18;
    text = text.left(longest);
    QByteArrayView previous;
    for (const char *at = text.begin(); at != text.end();) {
        const char *begin = std::find_if(at, text.end(), isWordByte);
        const QByteArrayView gap(at, begin);
        at = std::find_if_not(begin, text.end(), isWordByte);
        const QByteArrayView word(begin, at);
        if (gap.startsWith('"') && gap.contains(':'))
            memberNames.insert(previous.toByteArray().toLower());
        // Serialisers differ in whether they escape a character, so the word that follows one is left out.
        if (word.isEmpty() || gap.endsWith('\\') || (!gap.isEmpty() && uchar(gap.back()) > 0x7f))
            continue;
        exact.push_back(gap.contains(':') ? qHashMulti(0, previous, word) : qHash(word));
        all << exact.back() << qHash(word);
        previous = word;
    }
}

void PayloadWords::addBase64(QByteArrayView text)
{
    constexpr qsizetype shortest = 8;
    const auto isDigit = [](char byte) { return isWordByte(byte) || QByteArrayView("+/-_").contains(byte); };
    for (const char *at = text.begin(); at != text.end();) {
        const char *begin = std::find_if(at, text.end(), isDigit);
        at = std::find_if_not(begin, text.end(), isDigit);
        if (at - begin >= shortest) {
            PayloadWords decoded;
            decoded.add(QByteArray::fromBase64(QByteArray(begin, at - begin).replace('-', '+').replace('_', '/')));
            all.unite(decoded.all);
        }
    }
}

PayloadWords wordsOfDeadLetter(QByteArrayView payload)
{
    PayloadWords words;
    words.add(payload);
    words.addBase64(payload);
    return words;
}

constexpr qsizetype smallestWrapper = 8; // bytes

} // namespace

void CopyContents::add(const CopyMatcher::ProducerIds &ids, const QByteArray &hash, const QByteArray &payload)
{
    m_hashes.insert(hash);
    m_keys.insert(qHash(ids.key));
    m_tasks.insert(qHash(ids.task));
    m_haveKeys = m_haveKeys && !ids.key.isEmpty();
    m_haveTasks = m_haveTasks && !ids.task.isEmpty();
    if (std::ssize(m_payloads) >= mostPayloads)
        return;
    constexpr size_t mostWords = 500;
    PayloadWords words;
    words.add(payload);
    m_memberNames.unite(words.memberNames);
    words.exact.resize(std::min(words.exact.size(), mostWords));
    if (!words.exact.empty())
        m_payloads.push_back({payload.size(), std::move(words.exact)});
}

bool CopyContents::hasWordsIn(const QSet<size_t> &words, qsizetype largestSize) const
{
    return std::ranges::any_of(m_payloads, [&](const Payload &copy) {
        return copy.size <= largestSize
            && std::ranges::all_of(copy.words, [&](size_t word) { return words.contains(word); });
    });
}

bool CopyContents::isIn(QByteArrayView payload, const QByteArray &hash) const
{
    return m_hashes.contains(hash) || hasWordsIn(wordsOfDeadLetter(payload).all, payload.size() - smallestWrapper);
}

bool CopyContents::isOtherMessage(const CopyMatcher::ProducerIds &ids, QByteArrayView payload,
                                  const QByteArray &hash) const
{
    if (m_hashes.isEmpty() || m_hashes.contains(hash))
        return false;
    if (m_haveTasks && !ids.task.isEmpty())
        return !m_tasks.contains(qHash(ids.task));
    if (!ids.key.isEmpty() && m_keys.contains(qHash(ids.key)))
        return false;
    if (m_haveKeys && !ids.key.isEmpty())
        return !isIn(payload, hash);

    // Without keys, it must be of the same kind as the copies: that shows that its writer keeps payloads as they are.
    const PayloadWords words = wordsOfDeadLetter(payload);
    const auto isCounter = [](const QByteArray &name) { return name.contains("attempt") || name.contains("retr"); };
    const auto shared = std::ranges::count_if(words.memberNames,
                                              [this](const QByteArray &name) { return m_memberNames.contains(name); });
    return shared > 0 && shared * 2 >= words.memberNames.size() && std::ranges::none_of(words.memberNames, isCounter)
        && !hasWordsIn(words.all, std::numeric_limits<qsizetype>::max());
}

} // namespace dlo
