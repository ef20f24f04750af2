// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QStringList>

//! String literals in error texts, as JSON, Python, JavaScript, Go and Rust print them. Pure functions.
namespace dlo::validation {

[[nodiscard]] constexpr bool isQuote(QChar character)
{
    return character == u'"' || character == u'\'';
}

//! The offset after the quotation that opens at \a at; \a at if none opens there, and -1 if it is never closed.
[[nodiscard]] qsizetype quotationEnd(QStringView text, qsizetype at);

//! Steps through a text from left to right in linear time, however many quotes are never closed.
class QuoteSkipper
{
public:
    explicit QuoteSkipper(QStringView text)
        : m_text(text)
    { }
    //! The offset after the character or the whole quotation at \a at.
    [[nodiscard]] qsizetype next(qsizetype at);

private:
    QStringView m_text;
    QString m_unclosed;
};

[[nodiscard]] QString unescaped(QStringView text);
//! Text without quotes is returned as it is. The closing quote may be missing.
[[nodiscard]] QString unquoted(QStringView literal);
//! The items of a list such as [A, B], 'a' | 'b' or `a`, `b` or `c`.
[[nodiscard]] QStringList listItems(QStringView list);
//! The segments of a path such as /a/0, #/a/0, $.a[0], a.0, a -> 0, ['a'][0] or Order["a"]->List[0].
[[nodiscard]] QStringList pathSegments(QStringView path);

} // namespace dlo::validation
