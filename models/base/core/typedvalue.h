// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/secret.h"

#include <QStringList>

#include <expected>
#include <optional>

//! Reads values as people type and paste them, for the window and the commands alike. Pure. Times: typedtime.h.
namespace dlo::typedvalue {

//! Zero-width characters, direction marks, the soft hyphen and the byte order mark.
[[nodiscard]] bool isInvisible(QChar c);
//! Without white space and invisible characters at either end.
[[nodiscard]] QStringView trimmed(QStringView text);
//! trimmed(), and without enclosing quotes (typographic too) or <brackets>. What is inside stays, as a path needs.
[[nodiscard]] QString unquoted(QStringView text);
//! unquoted(), and without any invisible character.
[[nodiscard]] QString unwrapped(QStringView text);

/*! The one of \a known that \a text names. An exact match wins, because a real name may have spaces or quotes; else
   the only one that differs in those alone. Otherwise \a text itself. */
[[nodiscard]] QString nameAmong(const QString &text, const QStringList &known);
//! The number of a run or an entry: "12" or "#12".
[[nodiscard]] std::optional<qint64> serial(QStringView text);
//! A whole number from 0: "5000", or grouped in threes: "5,000", "5.000", "5 000", "5_000".
[[nodiscard]] std::optional<qint64> count(QStringView text);
//! "0.5", ".5", "0,5", "1,200.50", "1.200,50", "1e3". "1.000" is 1. "1,000" is refused: it is 1 or 1000 by language.
[[nodiscard]] std::optional<double> number(QStringView text);
//! number() in front of a unit, where the window may have grouped it: "1,000" and "1.000" follow the default locale.
[[nodiscard]] std::optional<double> quantity(QStringView text);

struct Size
{
    qint64 bytes = 0;
    qint64 precision = 1; //!< bytes that the last digit stands for: a size printed as "1.5 kB" is within half of it
    bool operator==(const Size &) const = default;
};
//! "512", "1,023 bytes", "1.5 kB", "1,5 MiB", "2m". Every unit is a power of 1024, as the window prints them.
[[nodiscard]] std::optional<Size> size(QStringView text);

//! A character that cannot be sent in a header. It is never one that a valid token has, so naming it reveals nothing.
struct TokenFault
{
    char32_t character = 0;
    qsizetype position = 0; //!< from 1, in the token without its wrapping
    [[nodiscard]] QString codePoint() const; //!< "U+2026"
};
//! A token or an API key, unwrapped() and without "Bearer " or "Authorization: Bearer ". It may be empty.
[[nodiscard]] std::expected<Secret, TokenFault> token(QStringView text);
//! Only trailing line breaks are removed: spaces and quotes may be part of a password.
[[nodiscard]] Secret password(QByteArray bytes);
//! The hex digits of a key of \a length bytes, from hex with "0x" and separators, or base64 of the bytes or the digits.
[[nodiscard]] std::optional<Secret> key(QStringView text, qsizetype length);

} // namespace dlo::typedvalue
