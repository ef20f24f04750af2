// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArray>
#include <QByteArrayView>
#include <QtEndian>

#include <bit>
#include <cstdint>

//! Reading JSON strings (RFC 8259, section 7). Pure functions, any thread.
namespace dlo::jsonstring {

//! What becomes of an escape of half a surrogate pair ("\ud800"), which is legal JSON but has no UTF-8 form.
enum class LoneSurrogate : std::uint8_t
{
    Replace, //!< U+FFFD: for display and search, never for sending
    Keep //!< the three bytes it would have as a character (WTF-8), so that different strings stay different
};

//! One escape sequence, or the two of a surrogate pair.
struct Escape
{
    char32_t code = 0;
    int size = 0; //!< bytes; 0: not a valid escape

    [[nodiscard]] bool isLoneSurrogate() const { return code >= 0xd800 && code <= 0xdfff; }
    [[nodiscard]] char32_t character(LoneSurrogate policy) const
    {
        return policy == LoneSurrogate::Replace && isLoneSurrogate() ? U'\ufffd' : code;
    }
};

//! The escape at the start of \a text, which begins with a backslash.
[[nodiscard]] Escape readEscape(QByteArrayView text);

//! \a token without its quotes.
[[nodiscard]] inline QByteArrayView content(QByteArrayView token)
{
    return token.sliced(1, token.size() - 2);
}

//! Calls plain(QByteArrayView) for each non-empty span between escapes and escaped(Escape) for each escape. A backslash
//! that starts no valid escape is plain text.
template <typename Plain, typename Escaped>
void forEachPart(QByteArrayView text, Plain plain, Escaped escaped)
{
    qsizetype from = 0;
    for (auto at = text.indexOf('\\'); at >= 0;) {
        const auto escape = readEscape(text.sliced(at));
        if (escape.size > 0) {
            if (at > from)
                plain(text.sliced(from, at - from));
            escaped(escape);
            from = at + escape.size;
        }
        at = text.indexOf('\\', escape.size > 0 ? from : at + 1);
    }
    if (from < text.size())
        plain(text.sliced(from));
}

//! \a text, which may be any bytes, with its escapes replaced by UTF-8.
[[nodiscard]] QByteArray resolveEscapes(QByteArrayView text, LoneSurrogate policy);

//! The value of a string token, given with its quotes, as UTF-8.
[[nodiscard]] inline QByteArray unescape(QByteArrayView token, LoneSurrogate policy)
{
    return resolveEscapes(content(token), policy);
}

//! Offset of the first lone surrogate escape in valid JSON, from \a from on, which is not inside an escape; -1: none.
[[nodiscard]] qsizetype firstLoneSurrogate(QByteArrayView json, qsizetype from = 0);
//! Offset of the first lone surrogate in text unescaped with LoneSurrogate::Keep; -1: none.
[[nodiscard]] qsizetype firstKeptSurrogate(QByteArrayView text);

enum class PlainBytes : std::uint8_t
{
    Ascii,
    Any
};

//! The first quote, backslash or control character from \a at on (with Ascii also a byte above 0x7f), or \a end. Tests
//! eight bytes at a time.
template <PlainBytes plain>
[[nodiscard]] inline const char *skipPlain(const char *at, const char *end)
{
    constexpr quint64 ones = 0x0101010101010101ULL;
    for (; end - at >= 8; at += 8) {
        const auto word = qFromLittleEndian<quint64>(at);
        const quint64 marks = (word - ones * 0x20) | ((word ^ (ones * '"')) - ones) | ((word ^ (ones * '\\')) - ones);
        // A borrow sets false marks, but only above a true one.
        if (const quint64 found = (plain == PlainBytes::Ascii ? marks | word : marks & ~word) & (ones * 0x80))
            return at + std::countr_zero(found) / 8;
    }
    while (at != end && uchar(*at) >= 0x20 && *at != '"' && *at != '\\'
           && (plain == PlainBytes::Any || uchar(*at) < 0x80))
        ++at;
    return at;
}

} // namespace dlo::jsonstring
