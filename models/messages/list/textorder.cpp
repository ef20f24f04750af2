// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/list/textorder.h"

#include <QtEndian>

#include <algorithm>
#include <thread>
#include <utility>

namespace dlo {

namespace {

constexpr size_t keyBytes = sizeof(quint64);
constexpr size_t longest
    = TextOrder::keyLength - 1; //!< bytes that are folded of a text; all are filled up to whole keys
constexpr size_t few = 16; //!< rows that are compared with each other at once
constexpr size_t many = 50'000; //!< rows for which another thread is worth it
constexpr char endOfText = 0;
constexpr char beyondAscii = char(0xff);

//! One byte, which grows with the folded character.
char byteOf(char16_t unit)
{
    if (unit == 0x212A) // the only two that fold to ASCII from afar
        unit = u'k';
    else if (unit == 0x17F)
        unit = u's';
    if (unit >= 0x80)
        return beyondAscii;
    return char((unit >= u'A' && unit <= u'Z' ? unit - u'A' + u'a' : unit) + 1);
}

//! Behind a character that is not ASCII nothing is told any more: what comes then must not decide before it.
void appendFolded(std::vector<char> &bytes, const QString &text)
{
    const size_t begin = bytes.size();
    const auto length = std::min<qsizetype>(text.size(), longest);
    bytes.resize(begin + size_t(length));
    const auto first = bytes.begin() + std::ptrdiff_t(begin);
    std::transform(text.begin(), text.begin() + length, first, [](QChar unit) { return byteOf(unit.unicode()); });
    if (const auto beyond = std::find(first, bytes.end(), beyondAscii); beyond != bytes.end())
        bytes.erase(beyond + 1, bytes.end());
    if (text.size() > qsizetype(longest) && bytes.back() != beyondAscii)
        bytes.push_back(beyondAscii); // what comes then is not told either
    else if (bytes.size() == begin || bytes.back() != beyondAscii)
        bytes.push_back(endOfText);
    bytes.resize(begin + (bytes.size() - begin + keyBytes - 1) / keyBytes * keyBytes, endOfText);
}

quint64 keyAt(const std::vector<char> &bytes, size_t at)
{
    return qFromBigEndian<quint64>(bytes.data() + at);
}

//! Where the texts are told to their end, or as far as they are.
bool isLast(quint64 key)
{
    const auto lastByte = char(key & 0xff);
    return lastByte == endOfText || lastByte == beyondAscii;
}

} // namespace

int TextOrder::compare(const QString &a, const QString &b)
{
    const int folded = a.compare(b, Qt::CaseInsensitive);
    return folded != 0 ? folded : a.compare(b);
}

void TextOrder::sort(std::span<quint32> rows)
{
    const size_t half = rows.size() > many ? rows.size() / 2 : 0;
    std::vector<char> firstBytes;
    std::vector<char> bytes;
    std::vector<Item> first;
    std::vector<Item> items;
    {
        std::jthread beside;
        if (half > 0) {
            beside = std::jthread([&] {
                first = folded(rows.first(half), firstBytes);
                sortFrom(first, firstBytes, 0);
            });
        }
        items = folded(rows.subspan(half), bytes);
        sortFrom(items, bytes, 0);
    }
    if (m_cancelled)
        return;
    auto one = first.cbegin();
    auto other = items.cbegin();
    for (quint32 &row : rows) {
        const bool takesOther
            = one == first.cend() || (other != items.cend() && isBefore(*other, bytes, *one, firstBytes));
        row = (takesOther ? other++ : one++)->row;
    }
}

std::vector<TextOrder::Item> TextOrder::folded(std::span<const quint32> rows, std::vector<char> &bytes) const
{
    std::vector<Item> items;
    items.reserve(rows.size());
    for (const quint32 row : rows) {
        if (m_cancelled)
            break;
        items.push_back({.row = row, .text = quint32(bytes.size() / keyBytes)});
        appendFolded(bytes, m_textOf(row));
    }
    return items;
}

bool TextOrder::isBefore(const Item &a, const std::vector<char> &aBytes, const Item &b,
                         const std::vector<char> &bBytes) const
{
    for (size_t at = 0;; at += keyBytes) {
        const quint64 one = keyAt(aBytes, a.text * keyBytes + at);
        const quint64 other = keyAt(bBytes, b.text * keyBytes + at);
        if (one != other)
            return m_ascending ? one < other : one > other;
        if (isLast(one))
            break;
    }
    const int order = m_compare ? m_compare(a.row, b.row) : compare(m_textOf(a.row), m_textOf(b.row));
    return m_ascending ? order < 0 : order > 0;
}

void TextOrder::sortFrom(Items items, const std::vector<char> &bytes, size_t from) const
{
    if (items.size() <= few) {
        std::ranges::stable_sort(items, [&](const Item &a, const Item &b) { return isBefore(a, bytes, b, bytes); });
        return;
    }
    // Errors mostly begin with the same words.
    const quint64 firstKey = keyAt(bytes, items.front().text * keyBytes + from);
    if (std::ranges::all_of(items,
                            [&](const Item &item) { return keyAt(bytes, item.text * keyBytes + from) == firstKey; }))
        return isLast(firstKey) ? sortWhole(items) : sortFrom(items, bytes, from + keyBytes);
    using Keyed = std::pair<quint64, Item>;
    std::vector<Keyed> keyed;
    keyed.reserve(items.size());
    for (const Item &item : items)
        keyed.emplace_back(keyAt(bytes, item.text * keyBytes + from), item);
    if (m_cancelled)
        return;
    if (m_ascending)
        std::ranges::stable_sort(keyed, std::less<>(), &Keyed::first);
    else
        std::ranges::stable_sort(keyed, std::greater<>(), &Keyed::first);
    std::ranges::transform(keyed, items.begin(), &Keyed::second);
    for (size_t first = 0; first < keyed.size() && !m_cancelled;) {
        const quint64 key = keyed[first].first;
        size_t last = first + 1;
        while (last < keyed.size() && keyed[last].first == key)
            ++last;
        const auto same = items.subspan(first, last - first);
        if (isLast(key))
            sortWhole(same);
        else if (same.size() > 1)
            sortFrom(same, bytes, from + keyBytes);
        first = last;
    }
}

void TextOrder::sortWhole(Items items) const
{
    if (items.size() < 2 || m_cancelled)
        return;
    if (m_compare) {
        std::ranges::stable_sort(
            items, [this](quint32 a, quint32 b) { return m_ascending ? m_compare(a, b) < 0 : m_compare(a, b) > 0; },
            &Item::row);
        return;
    }
    using Texts = std::vector<std::pair<QString, Item>>;
    Texts texts;
    texts.reserve(items.size());
    for (const Item &item : items)
        texts.emplace_back(m_textOf(item.row), item);
    const QString &first = texts.front().first;
    if (std::ranges::all_of(texts, [&first](const auto &each) { return each.first == first; }))
        return;
    std::ranges::stable_sort(texts, [this](const auto &a, const auto &b) {
        const int order = compare(a.first, b.first);
        return m_ascending ? order < 0 : order > 0;
    });
    std::ranges::transform(texts, items.begin(), &Texts::value_type::second);
}

} // namespace dlo
