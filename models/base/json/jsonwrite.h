// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QByteArray>
#include <QString>

#include <cstdint>

//! Writing JSON strings. Only what must be escaped is. Pure functions, any thread.
namespace dlo::jsonwrite {

//! Which control characters get a two-character escape; the others are written as \\u00XX.
enum class ShortEscapes : std::uint8_t
{
    None,
    WhiteSpace, //!< \\n, \\r and \\t
    All //!< also \\b and \\f
};

//! Appends \a text as the content of a string, without quotes. Bytes above 0x7f are copied unchecked.
void appendEscaped(QByteArray &out, QByteArrayView text, ShortEscapes escapes = ShortEscapes::None);
//! Appends \a text (valid UTF-8) as a JSON string with its quotes.
void appendString(QByteArray &out, QByteArrayView text, ShortEscapes escapes = ShortEscapes::None);
//! The same; half a surrogate pair, which UTF-8 cannot hold, is written as U+FFFD.
void appendString(QByteArray &out, const QString &text);
//! Appends "name":, with a comma before it unless it is the first member of its object.
void appendName(QByteArray &out, QByteArrayView name);
//! Appends "name":"text" in the same way.
void appendMember(QByteArray &out, QByteArrayView name, const QString &text);
//! The \\uXXXX escapes of all of \a text.
[[nodiscard]] QByteArray unicodeEscapes(QStringView text);

} // namespace dlo::jsonwrite
