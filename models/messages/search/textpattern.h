// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/needle.h"

#include <QByteArray>
#include <QByteArrayView>
#include <QRegularExpression>
#include <QString>

#include <atomic>
#include <cstdint>
#include <memory>

namespace dlo {

/*! A text that is looked for: in a name, or in bytes that are UTF-8 as far as they are. Letters are also found in their
   other case, accents composed or decomposed, and zero-width characters are skipped. Immutable once made; any thread.
 */
class TextPattern
{
public:
    enum class Kind : std::uint8_t
    {
        Contains,
        Exact, //!< the whole text, character by character
        Whole, //!< the whole text, in which "*" stands for any characters
        Expression //!< PCRE2, with a limit of steps, so that none takes longer than about ten milliseconds a text
    };
    TextPattern(const QString &text, Kind kind);

    //! Without what copying adds to a text: invisible characters, typographic quotes, no-break spaces, decomposed
    //! accents.
    [[nodiscard]] static QString plainForm(const QString &text);

    [[nodiscard]] const QString &text() const { return m_text; }
    [[nodiscard]] Kind kind() const { return m_kind; }
    //! The first match in \a text, for display. Null if it has none, or only in another spelling.
    [[nodiscard]] QStringView firstIn(QStringView text) const;

    //! Of an Expression.
    [[nodiscard]] bool isValid() const { return m_kind == Kind::Contains || m_expression.isValid(); }
    [[nodiscard]] QString reason() const { return m_expression.errorString(); }
    [[nodiscard]] qsizetype reasonOffset() const; //!< in the text

    [[nodiscard]] bool matches(const QString &text) const;
    //! In the bytes as they are, and in what they mean as JSON where that is otherwise: "caf\u00e9" has "café".
    [[nodiscard]] bool matches(QByteArrayView bytes) const;

private:
    [[nodiscard]] bool isIn(QByteArrayView bytes) const;
    [[nodiscard]] bool isIn(const QString &text) const;
    [[nodiscard]] bool isInCleaned(QStringView text) const;

    Kind m_kind;
    QString m_text;
    bool m_ascii;
    bool m_plain; //!< nothing in it can be written as a short escape of JSON
    Needle m_needle; //!< UTF-8; in any case when it is ASCII
    QRegularExpression m_expression;
    std::shared_ptr<const TextPattern> m_plainForm; //!< null if the text is in that form already
};

//! The characters that the escapes in a JSON text mean, with everything between them as it is: for searching only.
[[nodiscard]] QByteArray withoutJsonEscapes(QByteArrayView bytes);

} // namespace dlo
