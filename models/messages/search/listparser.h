// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/search/searchlexer.h"
#include "messages/search/searchnode.h"

namespace dlo {

//! Reads one term of a filter if it is a list: "/id in (a, b)", "/id = a,b", "payload:a,b" or "a,b".
class ListParser
{
public:
    using Read = std::optional<std::expected<SearchNode, SearchError>>; //!< nothing if the term is not a list

    ListParser(QStringView line, qsizetype from);

    //! \a followsWord: the term may be a part of a pasted sentence.
    [[nodiscard]] Read readTerm(bool followsWord);
    //! Reads the rest of the line as a ValueList.
    [[nodiscard]] Read readPasted();
    [[nodiscard]] qsizetype end() const { return m_lexer.offset(); }
    [[nodiscard]] bool isObvious() const { return m_isObvious; }

private:
    [[nodiscard]] Read readAfterPath();
    [[nodiscard]] Read readAfterField(SearchField field, const QString &prefix);
    [[nodiscard]] Read readAfterName(bool followsWord);
    [[nodiscard]] Read readBracketed();
    [[nodiscard]] Read readCommas(bool allowsSpaces);
    [[nodiscard]] bool takeIn();
    [[nodiscard]] bool isCommaList(const QString &text) const;
    [[nodiscard]] SearchNode finish(const ValueSet::Pointer &values, SearchSpan span, QStringView literal = {});

    QStringView m_line;
    SearchLexer m_lexer;
    qsizetype m_from;
    ListScope m_scope;
    std::optional<SearchField> m_nameField; //!< Queue or Group
    bool m_isNegated = false;
    bool m_mayBeProse = false;
    bool m_isObvious = true;
};

//! The lists under \a root, which may be null, from left to right.
[[nodiscard]] std::vector<const SearchNode *> listsIn(const SearchNode *root);

} // namespace dlo
