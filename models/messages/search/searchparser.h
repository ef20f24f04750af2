// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/search/searchlexer.h"
#include "messages/search/searchnode.h"

#include <QDateTime>

namespace dlo {

//! Reads a search line: "or" binds less than "and", which may be left out, and that less than "not".
class SearchParser
{
public:
    SearchParser(QStringView line, QDateTime now)
        : m_line(line)
        , m_lexer(line)
        , m_now(std::move(now))
    { }
    using Read = std::expected<SearchNode, SearchError>;
    [[nodiscard]] Read read();
    //! After read(): is there no sign that the line was meant otherwise?
    [[nodiscard]] bool isObvious() const;
    //! After read(): does the line exceed LetterSearch::maxText even without its lists?
    [[nodiscard]] bool isTooLong() const;
    //! Instead of read(): the length of the terms at the start that choose a queue, group, partition, number or time.
    [[nodiscard]] qsizetype scopeLength();

private:
    using Piece = SearchLexer::Piece;
    using Code = SearchError::Code;
    //! What stands directly before a term, with no "and" in between.
    enum class Previous : std::uint8_t
    {
        Complete,
        Word, //!< what follows may be more of a pasted text
        OpenValue, //!< a word that follows may have been meant as a part of it
    };
    [[nodiscard]] Read either();
    [[nodiscard]] Read all();
    [[nodiscard]] Read negated();
    [[nodiscard]] Read bracketed();
    [[nodiscard]] Read term();
    [[nodiscard]] Read wordTerm();
    [[nodiscard]] std::optional<SearchError> unknownField() const;
    [[nodiscard]] Read fieldTerm(const Piece &name, bool hasColon);
    [[nodiscard]] Read listTerm(SearchField field);
    [[nodiscard]] Read measureTerm(SearchField field, SearchSign sign, qsizetype from);
    [[nodiscard]] std::optional<SearchNode> measured(SearchField field, const QString &text) const;
    [[nodiscard]] std::unexpected<SearchError> badMeasure(SearchField field, const Piece &piece) const;
    [[nodiscard]] Read textTerm(SearchField field, TextPattern::Kind kind);
    [[nodiscard]] Read jsonTerm();
    [[nodiscard]] Read jsonComparison(FieldPath at, SearchSign sign, const QString &spelled);
    [[nodiscard]] std::expected<FieldPath, SearchError> place();
    [[nodiscard]] bool findValue();
    [[nodiscard]] QString replaced(const Piece &piece, const QString &text) const;
    [[nodiscard]] bool atTermEnd();
    [[nodiscard]] static std::unexpected<SearchError> fail(Code code, const Piece &piece);
    [[nodiscard]] std::unexpected<SearchError> failHere(Code code);

    QStringView m_line;
    SearchLexer m_lexer;
    QDateTime m_now;
    qsizetype m_listLength = 0;
    int m_depth = 0;
    int m_negations = 0; //!< around the term being read
    Previous m_previous = Previous::Complete;
    bool m_hasWord = false; //!< without quotes or a field
    bool m_hasOperator = false; //!< "or" or "not"
    bool m_hasLonePointer = false; //!< which may be a URL or a file name
    bool m_isDoubtful = false;
};

} // namespace dlo
