// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/needle.h"

#include "base/core/byteblock.h"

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

bool Needle::isIn(QByteArrayView bytes) const
{
    if (m_text.isEmpty())
        return true;
    const auto marks = [data = bytes.data(), one = m_first, other = m_second](qsizetype at) {
        return ((byteblock::at(data + at + one.at) | one.mask) == one.byte)
            & ((byteblock::at(data + at + other.at) | other.mask) == other.byte);
    };
    return byteblock::anyPlace(bytes.size() - m_text.size() + 1, marks,
                               [&](qsizetype at) { return isAt(bytes.data() + at); });
}

bool Needle::isIn(QStringView text) const
{
    if (m_text.isEmpty())
        return true;
    const auto isSame = [this](char wanted, QChar there) {
        const char16_t c = there.unicode();
        if (c < 0x80)
            return wanted == (m_folds ? asciiLower(char(c)) : char(c));
        return m_hasFoldedFromAfar && ((wanted == 'k' && c == 0x212A) || (wanted == 's' && c == 0x17F));
    };
    // A character beyond one byte passes the probes, because it may fold to ASCII.
    using Units = char16_t __attribute__((vector_size(2 * byteblock::size)));
    const auto passes = [text](qsizetype at, const Probe &probe) {
        Units units;
        std::memcpy(&units, text.data() + at + probe.at, sizeof units);
        return ((__builtin_convertvector(units, byteblock::Bytes) | probe.mask) == probe.byte)
            | (__builtin_convertvector(units >> 8, byteblock::Bytes) != 0);
    };
    return byteblock::anyPlace(
        text.size() - m_text.size() + 1, [&](qsizetype at) { return passes(at, m_first) & passes(at, m_second); },
        [&](qsizetype at) { return std::equal(m_text.begin(), m_text.end(), text.begin() + at, isSame); });
}

} // namespace dlo
