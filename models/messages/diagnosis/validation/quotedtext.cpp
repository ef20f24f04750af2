// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/validation/quotedtext.h"

#include "base/json/jsonpointer.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo::validation {

qsizetype quotationEnd(QStringView text, qsizetype at)
{
    if (!isQuote(text[at]) || (at > 0 && !QStringView(u" \t\n([{=:,|`").contains(text[at - 1])))
        return at;
    for (qsizetype end = at + 1; end < text.size(); ++end) {
        if (text[end] == u'\\')
            ++end;
        else if (text[end] == text[at] && (end + 1 == text.size() || !text[end + 1].isLetterOrNumber()))
            return end + 1; // Java and .NET do not escape the apostrophe in 'didn't'
    }
    return -1;
}

qsizetype QuoteSkipper::next(qsizetype at)
{
    if (!isQuote(m_text[at]) || m_unclosed.contains(m_text[at]))
        return at + 1;
    const qsizetype end = quotationEnd(m_text, at);
    if (end < 0)
        m_unclosed += m_text[at];
    return std::max(at + 1, end);
}

QString unescaped(QStringView text)
{
    QString result;
    for (qsizetype at = text.indexOf(u'\\'); at >= 0 && at + 1 < text.size(); at = text.indexOf(u'\\')) {
        result += text.first(at);
        const QChar letter = text[at + 1];
        text = text.sliced(at + 2);
        const QStringView digits = text.left(letter == u'u' ? 4 : letter == u'x' ? 2 : 0);
        bool isCode = false;
        const char16_t code = digits.toUShort(&isCode, 16);
        if (isCode) {
            result += code;
            text = text.sliced(digits.size());
        } else if (const qsizetype known = QStringView(u"nrt0\\/'\"").indexOf(letter); known >= 0) {
            result += u"\n\r\t\0\\/'\""[known];
        } else {
            result.append(u'\\').append(letter);
        }
    }
    return result.append(text);
}

QString unquoted(QStringView literal)
{
    if (literal.isEmpty() || (!isQuote(literal.front()) && literal.front() != u'`'))
        return literal.toString();
    const QStringView rest = literal.sliced(1);
    return unescaped(rest.endsWith(literal.front()) ? rest.chopped(1) : rest);
}

QStringList listItems(QStringView list)
{
    static const QRegularExpression item(
        uR"(\G[\s,|]*+(?:(?:or|and) )?("(?:[^"\\]|\\.)*+"|'(?:[^'\\]|\\.)*+'|`[^`]*+`|(?:(?! or )[^,|])++))"_s);
    if (list.size() >= 2 && QStringView(u"[({").contains(list.front()))
        list = list.sliced(1).chopped(1);
    QStringList items;
    for (const auto &match : item.globalMatchView(list))
        items += unquoted(match.capturedView(1).trimmed());
    return items;
}

QStringList pathSegments(QStringView path)
{
    static const QRegularExpression chained(uR"~(\[(?|"([^"]*+)"|(\d++))\])~"_s);
    static const QRegularExpression dotted(uR"~((?|\['([^']*+)'\]|\["([^"]*+)"\]|`([^`]*+)`|([^.\[\]]++)))~"_s);
    if (path.startsWith(u'#') || path == u"$" || path.startsWith(u"$.") || path.startsWith(u"$["))
        path = path.sliced(1);
    if (path == u"/" || path == u"(root)" || path == u"__root__")
        return {};
    if (const auto pointer = jsonpointer::parse(path))
        return {pointer->begin(), pointer->end()};
    if (path.contains(u" -> "))
        return path.toString().split(u" -> "_s);
    QStringList segments;
    for (const auto &match : (path.contains(u"]->") ? chained : dotted).globalMatchView(path))
        segments += match.captured(1);
    return segments;
}

} // namespace dlo::validation
