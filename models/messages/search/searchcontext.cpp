// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/search/searchcontext.h"

#include "messages/search/searchlexer.h"

#include <algorithm>

namespace dlo {

namespace {

using Kind = SearchContext::Kind;

bool isLetters(QStringView text)
{
    return std::ranges::all_of(text, [](QChar c) { return c.isLetter(); });
}

//! Walks over the pieces of a line as SearchParser does, but to the one that the cursor is in, and past faults.
class Walk
{
public:
    Walk(QStringView line, qsizetype cursor)
        : m_line(line)
        , m_cursor(cursor)
        , m_lexer(line)
    { }

    SearchContext find()
    {
        for (;;) {
            if (m_lexer.atEnd() || m_lexer.offset() > m_cursor)
                return here();
            if (m_lexer.take(u"(") || m_lexer.take(u")") || m_lexer.take(u"&&") || m_lexer.take(u"||")
                || m_lexer.takeMinus())
                continue;
            if (step())
                return m_found;
        }
    }

private:
    //! True when the cursor is in what was walked over.
    bool step()
    {
        if (m_lexer.atJson())
            return json();
        const qsizetype from = m_lexer.offset();
        if (const auto name = m_lexer.fieldName(SearchLexer::Line::BeingTyped)) {
            if (m_cursor <= name->offset + name->size)
                return found(Kind::Term, name->offset, name->size);
            return value(from, *searchFieldOf(name->text));
        }
        SearchLexer ahead = m_lexer;
        if (const auto name = ahead.comparedName(); name && isField(name->text)) {
            const SearchSign sign = ahead.sign();
            if (m_cursor < ahead.offset())
                return found(Kind::Nothing, m_cursor, 0);
            m_lexer = ahead;
            return sign == SearchSign::Equal ? value(from, *searchFieldOf(name->text)) : comparedValue();
        }
        if (m_lexer.take(u"~"))
            return word(Kind::Nothing);
        return word(m_lexer.atQuote() ? Kind::Nothing : Kind::Term);
    }

    bool json()
    {
        const bool path = m_lexer.isNext(u'$');
        const auto piece = path ? m_lexer.path() : m_lexer.pointer();
        if (m_cursor <= piece.offset + piece.size)
            return found(path ? Kind::Path : Kind::Pointer, piece.offset, piece.size);
        // Without a sign the next term begins behind the path.
        return m_lexer.sign() != SearchSign::None && comparedValue();
    }

    bool comparedValue()
    {
        if (m_cursor < m_lexer.offset() || m_lexer.atEnd())
            return found(Kind::Nothing, m_cursor, 0);
        return word(Kind::Nothing);
    }

    bool value(qsizetype termFrom, SearchField field)
    {
        do {
            if (m_lexer.atEnd() || m_lexer.offset() > m_cursor)
                return found(Kind::Value, m_cursor, 0, field, termFrom);
            if (m_lexer.takeAdjacent(u"~"))
                return word(Kind::Nothing);
            if (m_lexer.isNext(u'(') || m_lexer.isNext(u')'))
                return m_cursor == m_lexer.offset() && found(Kind::Value, m_cursor, 0, field, termFrom);
            if (word(Kind::Value, field, termFrom))
                return true;
        } while (isListField(field) && m_lexer.takeAdjacent(u","));
        return false;
    }

    //! A quoted text that is not closed goes on to the end of the line.
    bool word(Kind kind, SearchField field = SearchField::Anywhere, qsizetype termFrom = 0)
    {
        const qsizetype from = m_lexer.offset();
        const auto piece = m_lexer.value(isListField(field) ? SearchLexer::Comma::Ends : SearchLexer::Comma::IsText);
        if (!piece && piece.error().code != SearchError::Code::UnclosedQuote)
            return m_cursor == from && found(Kind::Nothing, from, 0);
        const qsizetype to = piece ? piece->offset + piece->size : m_line.size();
        return m_cursor <= to && found(kind, from, to - from, field, termFrom);
    }

    bool found(Kind kind, qsizetype from, qsizetype size, SearchField field = SearchField::Anywhere,
               qsizetype termFrom = 0)
    {
        m_found = {.kind = kind,
                   .field = field,
                   .typed = SearchLexer::unfinished(m_line.sliced(from, std::max<qsizetype>(0, m_cursor - from))),
                   .from = from,
                   .size = size,
                   .termFrom = kind == Kind::Value ? termFrom : from};
        if (kind == Kind::Term && !isLetters(m_found.typed))
            m_found.kind = Kind::Nothing; // no field has such a name
        return true;
    }

    SearchContext here()
    {
        found(Kind::Term, m_cursor, 0);
        return m_found;
    }

    QStringView m_line;
    qsizetype m_cursor;
    SearchLexer m_lexer;
    SearchContext m_found;
};

} // namespace

SearchContext SearchContext::at(QStringView line, qsizetype cursor)
{
    return Walk(line, std::clamp<qsizetype>(cursor, 0, line.size())).find();
}

QString SearchContext::written(const QString &value)
{
    const auto piece = SearchLexer(value).value(SearchLexer::Comma::Ends);
    const bool plain
        = piece && !piece->quoted && piece->text == value && !QStringView(u"~=<>!").contains(value.front());
    return plain ? value : SearchLexer::inQuotes(value);
}

} // namespace dlo
