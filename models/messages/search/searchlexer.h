// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/search/searcherror.h"
#include "messages/search/searchfield.h"

#include <QString>
#include <QStringView>

#include <cstdint>
#include <expected>
#include <optional>

namespace dlo {

//! Takes a search line apart, a piece at a time. What a piece means depends on what is before it, so its reader asks
//! for the one that may stand there.
class SearchLexer
{
public:
    explicit SearchLexer(QStringView line)
        : m_line(line)
    { }

    //! One piece of the line; a quoted text without its quotes and escapes.
    struct Piece
    {
        QString text = {};
        bool quoted = false;
        qsizetype offset = 0;
        qsizetype size = 0; //!< as it stands in the line
    };
    template <typename T>
    using Read = std::expected<T, SearchError>;

    [[nodiscard]] bool atEnd(); //!< but for white space
    [[nodiscard]] qsizetype offset() const { return m_at; }
    void seek(qsizetype offset) { m_at = offset; }
    [[nodiscard]] bool take(QStringView text); //!< if that comes next
    [[nodiscard]] bool takeWord(QStringView word); //!< in any case, and as a word of its own
    [[nodiscard]] bool isNext(char16_t character);

    [[nodiscard]] bool takeAdjacent(QStringView text); //!< only if no white space comes first
    [[nodiscard]] bool atBreak() const { return isBreak(m_at); } //!< white space or the end is next
    [[nodiscard]] bool atQuote();
    [[nodiscard]] bool atJson(); //!< a JSON Pointer or a JSONPath is next, and not a word such as "$100"
    [[nodiscard]] bool takeAnd() { return takeWord(u"and") || take(u"&&"); }
    [[nodiscard]] bool takeOr() { return takeWord(u"or") || take(u"||"); }
    //! "-" or "!" directly before a term. "-1" and "--force" are words.
    [[nodiscard]] bool takeMinus();
    [[nodiscard]] SearchSign sign(); //!< None if no comparison is next

    enum class Comma : std::uint8_t
    {
        IsText,
        Ends
    };
    //! A quoted text, or what there is up to white space, a bracket, "&&" or "||". An empty one is a MissingValue.
    [[nodiscard]] Read<Piece> value(Comma comma = Comma::IsText);
    //! "retries" in "retries>=3", "customer.id" in "customer.id = 17". Nothing is taken unless a sign follows.
    [[nodiscard]] std::optional<Piece> comparedName();
    enum class Line : std::uint8_t
    {
        Complete,
        BeingTyped
    };
    //! "name:" with nothing between; the name. Nothing is taken unless it is that of a field.

    [[nodiscard]] std::optional<Piece> fieldName(Line line = Line::Complete);
    //! A JSON Pointer: up to white space, a bracket that closes, or "=", "!=", "<", ">", or "~" without 0 or 1 behind.
    [[nodiscard]] Piece pointer();
    //! A JSONPath: the same, but for what is in its own brackets and quotes.
    [[nodiscard]] Piece path();

    //! In the quotes and with the escapes that value() reads.
    [[nodiscard]] static QString inQuotes(const QString &text);
    [[nodiscard]] static QString inSingleQuotes(const QString &text); //!< the result has no double quote
    //! The text of a value that is still being typed, so that its quote may be open.
    [[nodiscard]] static QString unfinished(QStringView piece);
    [[nodiscard]] static QStringView spelling(SearchSign sign);

private:
    void skipSpace();
    [[nodiscard]] QChar at(qsizetype place) const { return place < m_line.size() ? m_line[place] : QChar(); }
    [[nodiscard]] bool isOperator(qsizetype place) const;
    [[nodiscard]] bool isBreak(qsizetype place) const;
    [[nodiscard]] bool endsWord(qsizetype place) const;
    [[nodiscard]] bool readQuoted(Piece &piece); //!< false: not closed

    QStringView m_line;
    qsizetype m_at = 0;
};

} // namespace dlo
