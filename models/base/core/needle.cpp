// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/needle.h"

#include <algorithm>
#include <string_view>

namespace dlo {

namespace {

bool isLetter(char c)
{
    return asciiLower(c) >= 'a' && asciiLower(c) <= 'z';
}

//! How rare a byte is in payloads: the rarest are what is compared first.
int commonness(char c)
{
    constexpr std::string_view common = "\"e,: ato0nris1d23lcu_4m5-6789p";
    const auto at = common.find(c);
    return at == std::string_view::npos ? 0 : int(common.size() - at);
}

} // namespace

Needle::Needle(QByteArrayView text, Case matching)
    : m_text(matching == Case::Ascii ? text.toByteArray().toLower() : text.toByteArray())
    , m_folds(matching == Case::Ascii)
{
    m_hasFoldedFromAfar = m_folds && (m_text.contains('k') || m_text.contains('s'));
    if (m_text.isEmpty())
        return;
    const auto rarest = std::ranges::min_element(m_text, {}, commonness) - m_text.begin();
    qsizetype next = rarest == 0 ? m_text.size() - 1 : 0;
    for (qsizetype at = 0; at < m_text.size(); ++at) {
        if (at != rarest && commonness(m_text[at]) < commonness(m_text[next]))
            next = at;
    }
    m_first = probe(rarest);
    m_second = probe(next);
}

Needle::Probe Needle::probe(qsizetype at) const
{
    const char byte = m_text[at];
    // Bit 5 is what tells the cases of an ASCII letter apart, and with it set nothing else becomes a small letter.
    const bool either = m_folds && isLetter(byte);
    return {.at = at, .byte = static_cast<unsigned char>(byte), .mask = static_cast<unsigned char>(either ? 0x20 : 0)};
}

bool Needle::isAt(const char *place) const
{
    if (!m_folds)
        return std::equal(m_text.begin(), m_text.end(), place);
    return std::equal(m_text.begin(), m_text.end(), place,
                      [](char wanted, char there) { return wanted == asciiLower(there); });
}

bool Needle::isBetween(QByteArrayView bytes, qsizetype from, qsizetype to) const
{
    for (qsizetype at = from; at < to; ++at) {
        const auto there = static_cast<unsigned char>(bytes[at + m_first.at]);
        if ((there | m_first.mask) == m_first.byte && isAt(bytes.data() + at))
            return true;
    }
    return false;
}

bool Needle::isIn(QByteArrayView bytes) const
{
    if (m_text.isEmpty())
        return true;
    const qsizetype places = bytes.size() - m_text.size() + 1;
    if (places <= 0)
        return false;
    const auto *first = reinterpret_cast<const unsigned char *>(bytes.data()) + m_first.at;
    const auto *second = reinterpret_cast<const unsigned char *>(bytes.data()) + m_second.at;
    const Probe one = m_first;
    const Probe other = m_second;
    constexpr qsizetype block = 64; // without a way out in it, so that a compiler takes many bytes at once
    if (places < block)
        return isBetween(bytes, 0, places);
    for (qsizetype next = 0; next < places; next += block) {
        const qsizetype at = std::min(next, places - block); // the last block overlaps
        unsigned char any = 0;
        for (qsizetype i = at; i < at + block; ++i) {
            any |= static_cast<unsigned char>(static_cast<unsigned char>((first[i] | one.mask) == one.byte)
                                              & static_cast<unsigned char>((second[i] | other.mask) == other.byte));
        }
        if (any != 0 && isBetween(bytes, at, at + block))
            return true;
    }
    return false;
}

bool Needle::isIn(QStringView text) const
{
    const qsizetype places = text.size() - m_text.size() + 1;
    const auto folded = [this](char16_t c) -> char16_t {
        if (!m_folds)
            return c;
        if (c >= u'A' && c <= u'Z')
            return char16_t(c - u'A' + u'a');
        return c < 0x80 || !m_hasFoldedFromAfar ? c : c == 0x212A ? u'k' : c == 0x17F ? u's' : c;
    };
    for (qsizetype at = 0; at < places; ++at) {
        qsizetype same = 0;
        while (same < m_text.size() && folded(text[at + same].unicode()) == char16_t(uchar(m_text[same])))
            ++same;
        if (same == m_text.size())
            return true;
    }
    return false;
}

} // namespace dlo
