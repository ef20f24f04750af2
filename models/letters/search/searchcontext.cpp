// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "letters/search/searchcontext.h"

#include "letters/search/searchlexer.h"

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
            if (m_lexer.take(u"(") || m_lexer.take(u")"))
                continue;
            if (step())
                return m_found;
        }
    }

private:
    //! True when the cursor is in what was walked over.
    bool step()
    {
        if (m_lexer.isNext(u'/') || m_lexer.isNext(u'$'))
            return json();
        const qsizetype from = m_lexer.offset();
        if (const auto name = m_lexer.fieldName(isField)) {
            if (m_cursor <= name->offset + name->size)
                return found(Kind::Term, name->offset, name->size);
            return value(from, *searchFieldOf(name->text));
        }
        if (m_lexer.take(u"~"))
            return word(Kind::Nothing);
        const bool quoted = m_lexer.isNext(u'"');
        return word(quoted ? Kind::Nothing : Kind::Term);
    }

    bool json()
    {
        const bool path = m_lexer.isNext(u'$');
        const auto piece = path ? m_lexer.path() : m_lexer.pointer();
        if (m_cursor <= piece.offset + piece.size)
            return found(path ? Kind::Path : Kind::Pointer, piece.offset, piece.size);
        for (const QStringView sign : {u"!=", u"<=", u">=", u"==", u"=", u"<", u">", u"~"}) {
            if (m_lexer.take(sign)) {
                if (m_cursor < m_lexer.offset())
                    return found(Kind::Nothing, m_cursor, 0);
                return m_lexer.atEnd() ? found(Kind::Nothing, m_cursor, 0) : word(Kind::Nothing);
            }
        }
        return false; // nothing is compared: the next term begins behind it
    }

    bool value(qsizetype termFrom, SearchField field)
    {
        if (m_lexer.offset() < m_line.size() && m_line[m_lexer.offset()] == u'~' && m_lexer.take(u"~"))
            return word(Kind::Nothing);
        const qsizetype from = m_lexer.offset();
        if (from == m_line.size() || m_line[from].isSpace() || m_line[from] == u'(' || m_line[from] == u')')
            return m_cursor == from && found(Kind::Value, from, 0, field, termFrom);
        return word(Kind::Value, field, termFrom);
    }

    //! A quoted text that is not closed goes on to the end of the line.
    bool word(Kind kind, SearchField field = SearchField::Anywhere, qsizetype termFrom = 0)
    {
        const qsizetype from = m_lexer.offset();
        const auto piece = m_lexer.value();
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
                   .typed = typed(m_line.sliced(from, std::max<qsizetype>(0, m_cursor - from))),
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

    static QString typed(QStringView piece)
    {
        if (!piece.startsWith(u'"'))
            return piece.toString();
        QString text;
        for (qsizetype i = 1; i < piece.size(); ++i) {
            const QChar next = i + 1 < piece.size() ? piece[i + 1] : QChar();
            if (piece[i] == u'"')
                break;
            if (piece[i] == u'\\' && (next == u'"' || next == u'\\'))
                ++i;
            text.append(piece[i]);
        }
        return text;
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
    const bool plain = !value.isEmpty() && value.front() != u'"' && value.front() != u'~'
        && std::ranges::none_of(value, [](QChar c) { return c.isSpace() || c == u'(' || c == u')'; });
    if (plain)
        return value;
    QString quoted = value;
    quoted.replace(u'\\', QStringLiteral("\\\\")).replace(u'"', QStringLiteral("\\\""));
    return u'"' + quoted + u'"';
}

} // namespace dlo
