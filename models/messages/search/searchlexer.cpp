// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/search/searchlexer.h"

#include "base/core/typedvalue.h"

#include <algorithm>
#include <array>
#include <tuple>

namespace dlo {

namespace {

//! The marks that close a quote opened by \a c; empty if it opens none. Languages disagree on which mark opens.
QStringView closingMarks(QChar c)
{
    for (const QStringView family : {QStringView(u"\""), QStringView(u"”“„«»"), QStringView(u"'’‘‚")}) {
        if (family.contains(c))
            return family;
    }
    return {};
}

//! In single quotes, for shells that cannot pass a double quote. A regular expression reads it the same way.
constexpr QStringView escapedDoubleQuote = u"\\x{22}";

struct SignSpelling
{
    QStringView text;
    SearchSign sign;
};
//! Longer spellings come first; the last of each sign is its standard one.
constexpr std::array signSpellings{
    SignSpelling{u"===", SearchSign::Same},          SignSpelling{u"!==", SearchSign::NotSame},
    SignSpelling{u"<>", SearchSign::NotEqual},       SignSpelling{u"!=", SearchSign::NotEqual},
    SignSpelling{u"=<", SearchSign::LessOrEqual},    SignSpelling{u"<=", SearchSign::LessOrEqual},
    SignSpelling{u"=>", SearchSign::GreaterOrEqual}, SignSpelling{u">=", SearchSign::GreaterOrEqual},
    SignSpelling{u"=~", SearchSign::Like},           SignSpelling{u"==", SearchSign::Equal},
    SignSpelling{u"=", SearchSign::Equal},           SignSpelling{u"<", SearchSign::Less},
    SignSpelling{u">", SearchSign::Greater},         SignSpelling{u"~", SearchSign::Like}};

} // namespace

void SearchLexer::skipSpace()
{
    while (m_at < m_line.size() && (m_line[m_at].isSpace() || typedvalue::isInvisible(m_line[m_at])))
        ++m_at;
}

//! Invisible characters at the end of a word are left over from copying it.
bool SearchLexer::isBreak(qsizetype place) const
{
    constexpr qsizetype mostInvisible = 8;
    const qsizetype limit = place + mostInvisible;
    while (place < limit && typedvalue::isInvisible(at(place)))
        ++place;
    return place >= m_line.size() || m_line[place].isSpace();
}

bool SearchLexer::endsWord(qsizetype place) const
{
    const QChar c = at(place);
    return isBreak(place) || c == u')' || ((c == u'&' || c == u'|') && at(place + 1) == c);
}

bool SearchLexer::atEnd()
{
    skipSpace();
    return m_at == m_line.size();
}

bool SearchLexer::isNext(char16_t character)
{
    skipSpace();
    return at(m_at) == character;
}

bool SearchLexer::take(QStringView text)
{
    skipSpace();
    return takeAdjacent(text);
}

bool SearchLexer::takeAdjacent(QStringView text)
{
    if (!m_line.sliced(m_at).startsWith(text))
        return false;
    m_at += text.size();
    return true;
}

bool SearchLexer::takeWord(QStringView word)
{
    skipSpace();
    const QStringView rest = m_line.sliced(m_at);
    const QChar after = at(m_at + word.size());
    const bool ends = isBreak(m_at + word.size()) || after == u'(' || after == u')';
    if (!rest.startsWith(word, Qt::CaseInsensitive) || !ends)
        return false;
    m_at += word.size();
    return true;
}

bool SearchLexer::atQuote()
{
    skipSpace();
    return !closingMarks(at(m_at)).isEmpty();
}

bool SearchLexer::atJson()
{
    skipSpace();
    const QChar next = at(m_at + 1);
    const bool continuesPath
        = next == u'.' || next == u'[' || next == u'~' || endsWord(m_at + 1) || isOperator(m_at + 1);
    return at(m_at) == u'/' || (at(m_at) == u'$' && continuesPath);
}

bool SearchLexer::takeMinus()
{
    skipSpace();
    const QChar next = at(m_at + 1);
    const bool beginsTerm = next.isLetter() || QStringView(u"(/$~").contains(next) || !closingMarks(next).isEmpty();
    return beginsTerm && (takeAdjacent(u"-") || takeAdjacent(u"!"));
}

SearchSign SearchLexer::sign()
{
    for (const auto &[text, meant] : signSpellings) {
        if (take(text))
            return meant;
    }
    return SearchSign::None;
}

bool SearchLexer::readQuoted(Piece &piece)
{
    const QStringView closing = closingMarks(at(m_at));
    const bool isSingle = closing.startsWith(u'\'');
    for (++m_at; m_at < m_line.size(); ++m_at) {
        const QChar next = at(m_at + 1);
        const bool isApostrophe = isSingle && next.isLetterOrNumber();
        if (closing.contains(m_line[m_at]) && !isApostrophe) {
            ++m_at;
            return true;
        }
        if (isSingle && m_line.sliced(m_at).startsWith(escapedDoubleQuote)) {
            piece.text.append(u'"');
            m_at += escapedDoubleQuote.size() - 1;
            continue;
        }
        if (m_line[m_at] == u'\\' && (closing.contains(next) || next == u'\\'))
            ++m_at;
        piece.text.append(m_line[m_at]);
    }
    return false;
}

SearchLexer::Read<SearchLexer::Piece> SearchLexer::value(Comma comma)
{
    const qsizetype from = m_at;
    if (const QStringView closing = closingMarks(at(m_at)); !closing.isEmpty()) {
        Piece piece{.quoted = true, .offset = from};
        const bool closed = readQuoted(piece);
        piece.size = m_at - from;
        if (closed)
            return piece;
        return std::unexpected(SearchError{.code = SearchError::Code::UnclosedQuote,
                                           .offset = from,
                                           .size = piece.size,
                                           .corrected = m_line.toString() + closing.front()});
    }
    while (!endsWord(m_at) && m_line[m_at] != u'(' && (comma == Comma::IsText || m_line[m_at] != u','))
        ++m_at;
    if (m_at == from)
        return std::unexpected(SearchError{.code = SearchError::Code::MissingValue, .offset = from});
    return Piece{.text = m_line.sliced(from, m_at - from).toString(), .offset = from, .size = m_at - from};
}

std::optional<SearchLexer::Piece> SearchLexer::comparedName()
{
    skipSpace();
    if (!at(m_at).isLetter() && at(m_at) != u'_')
        return std::nullopt;
    SearchLexer ahead = *this;
    while (at(ahead.m_at).isLetterOrNumber() || QStringView(u"_.-[*]").contains(at(ahead.m_at)))
        ++ahead.m_at;
    const qsizetype size = ahead.m_at - m_at;
    if (ahead.sign() == SearchSign::None)
        return std::nullopt;
    Piece piece{.text = m_line.sliced(m_at, size).toString(), .offset = m_at, .size = size};
    m_at += size;
    return piece;
}

std::optional<SearchLexer::Piece> SearchLexer::fieldName(Line line)
{
    skipSpace();
    qsizetype to = m_at;
    while (at(to).isLetter())
        ++to;
    const QStringView name = m_line.sliced(m_at, to - m_at);
    const bool hasValue = line == Line::BeingTyped || (to + 1 < m_line.size() && !at(to + 1).isSpace());
    if (at(to) != u':' || !(hasValue ? searchFieldOf(name).has_value() : isField(name)))
        return std::nullopt;
    Piece piece{.text = name.toString(), .offset = m_at, .size = name.size()};
    m_at = to + 1;
    return piece;
}

bool SearchLexer::isOperator(qsizetype place) const
{
    const QChar c = at(place);
    const QChar next = at(place + 1);
    return c == u'=' || c == u'<' || c == u'>' || (c == u'!' && next == u'=')
        || (c == u'~' && next != u'0' && next != u'1');
}

SearchLexer::Piece SearchLexer::pointer()
{
    const qsizetype from = m_at;
    while (!endsWord(m_at) && !isOperator(m_at))
        ++m_at;
    return {.text = m_line.sliced(from, m_at - from).toString(), .offset = from, .size = m_at - from};
}

SearchLexer::Piece SearchLexer::path()
{
    const qsizetype from = m_at;
    int open = 0;
    QChar quote;
    for (; m_at < m_line.size(); ++m_at) {
        const QChar c = m_line[m_at];
        if (!quote.isNull()) {
            if (c == u'\\')
                ++m_at;
            else if (c == quote)
                quote = QChar();
        } else if (open > 0 && (c == u'"' || c == u'\'')) {
            quote = c;
        } else if (c == u'[') {
            ++open;
        } else if (c == u']') {
            --open;
        } else if (open <= 0 && (endsWord(m_at) || isOperator(m_at) || c == u'~')) {
            break;
        }
    }
    m_at = qMin(m_at, m_line.size());
    return {.text = m_line.sliced(from, m_at - from).toString(), .offset = from, .size = m_at - from};
}

QString SearchLexer::inQuotes(const QString &text)
{
    QString result(u'"');
    result.reserve(text.size() + 2);
    for (qsizetype i = 0; i < text.size(); ++i) {
        const QChar next = i + 1 < text.size() ? text[i + 1] : QChar(u'"');
        const bool readsAsEscape = text[i] == u'\\' && (next == u'\\' || next == u'"');
        if (text[i] == u'"' || readsAsEscape)
            result += u'\\';
        result += text[i];
    }
    return result + u'"';
}

QString SearchLexer::inSingleQuotes(const QString &text)
{
    QString result(u'\'');
    for (const QChar c : text) {
        if (c == u'\\' || closingMarks(u'\'').contains(c))
            result += u'\\';
        result += c == u'"' ? escapedDoubleQuote : QStringView(&c, 1);
    }
    return result + u'\'';
}

QString SearchLexer::unfinished(QStringView piece)
{
    if (piece.isEmpty() || closingMarks(piece.front()).isEmpty())
        return piece.toString();
    Piece read;
    std::ignore = SearchLexer(piece).readQuoted(read);
    return read.text;
}

QStringView SearchLexer::spelling(SearchSign sign)
{
    const auto found = std::ranges::find(signSpellings.rbegin(), signSpellings.rend(), sign, &SignSpelling::sign);
    return found == signSpellings.rend() ? QStringView() : found->text;
}

} // namespace dlo
