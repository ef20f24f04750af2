// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/search/valuelist.h"

#include "payload/fields/plainwords.h"
#include "base/core/typedvalue.h"
#include "base/json/jsonindex.h"
#include "messages/search/fieldproposal.h"
#include "messages/search/searchlexer.h"
#include "messages/search/valueset.h"
#include "messages/search/valuetable.h"

#include <QRegularExpression>
#include <QSet>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! Turns the enumeration "8812, 8813 and 8814." into "8812, 8813, 8814".
QString withoutConjunction(QString text)
{
    static const QRegularExpression ending(uR"((, [#\w-]*\d),? (?:and|und|&) ([#\w][\w-]*\d)\.?\s*\z)"_s);
    static const QRegularExpression fullStop(uR"((, [#\w-]*\d)\.\s*\z)"_s);
    QString end = text.right(200);
    text.chop(end.size());
    return text + end.replace(ending, u"\\1, \\2"_s).replace(fullStop, u"\\1"_s);
}

//! Removes a Markdown code fence, and the comments of a JSON array.
QString withoutAnnotations(QString text)
{
    static const QRegularExpression fence(uR"(\A\s*```[\w-]* *\n|\n *```\s*\z)"_s);
    static const QRegularExpression commented(uR"((?s)\A(?:\s|//[^\n]*+|/\*.*?\*/)*+\[)"_s);
    static const QRegularExpression comment(
        uR"re((?s)("(?:[^"\\\n]|\\.)*+"|'[^'\n]*+')|(?<![\w:])//[^\n]*+|/\*.*?\*/)re"_s);
    if (text.contains("```"_L1))
        text.remove(fence);
    if ((text.contains("//"_L1) || text.contains("/*"_L1)) && text.contains(commented))
        text.replace(comment, u"\\1"_s);
    return text;
}

QString withPlainSpacing(QString text)
{
    text.removeIf([](QChar c) { return c == u'\x1a' || (c.unicode() >= 0x80 && typedvalue::isInvisible(c)); });
    text.replace(u"\r\n"_s, u"\n"_s);
    for (QChar &c : text) {
        if (c == u'\r' || c == u'\v' || c == QChar::LineSeparator || c == QChar::ParagraphSeparator)
            c = u'\n';
        else if (c.unicode() >= 0x80 && c.isSpace())
            c = u' ';
    }
    return text;
}

std::optional<QStringList> jsonArrayValues(const QString &text)
{
    if (!QStringView(text).trimmed().startsWith(u'['))
        return std::nullopt;
    const auto json = JsonIndex::of(text.toUtf8());
    if (!json || json->depth() != 1)
        return std::nullopt;
    QStringList values;
    for (const JsonIndex::Token value : json->values(0)) {
        if (!json->isNull(value))
            values.append(textOfValue(json->token(value)));
    }
    return values;
}

//! Turns "IN ('a', 'b')" into one row, and "Order IDs: a, b" into a header and a row.
QString asRows(const QString &text)
{
    static const QRegularExpression opening(uR"((?i)\A\s*(?:in\s*)?[(\[](?![ x]\]))"_s);
    static const QRegularExpression label(uR"(\A\s*(\p{L}[\p{L} _-]{1,40}): +(?=[^\s,]+,))"_s);
    const QString start = text.left(200);
    if (const auto name = label.match(start); name.hasMatch() && !isField(name.capturedView(1))
        && (isIdentifierName(name.captured(1)) || name.capturedView(1).endsWith(u's')))
        return name.captured(1) + u":\n"_s + text.sliced(name.capturedEnd());
    const auto bracket = opening.match(start);
    if (!bracket.hasMatch())
        return text;
    QString inner = text.sliced(bracket.capturedEnd()).trimmed();
    if (inner.endsWith(u';'))
        inner.chop(1);
    if (inner.endsWith(u')') || inner.endsWith(u']'))
        inner.chop(1);
    return inner.replace(u'\n', u',').replace(u'\t', u' ');
}

bool startsWithFilterSyntax(const QString &text)
{
    SearchLexer lexer(text);
    if (lexer.atJson() || lexer.isNext(u'~') || lexer.takeMinus() || lexer.takeAnd() || lexer.takeOr()
        || lexer.takeWord(u"not") || (lexer.fieldName() && !lexer.atEnd()))
        return true;
    return lexer.comparedName() && !text.endsWith(u'=') && !text.startsWith(u"sep=");
}

//! Whether \a lines have a condition, a JSON object or a stack frame, which a table's other columns could hide.
bool hasForeignSyntax(const QStringList &lines)
{
    static const QRegularExpression foreign(
        uR"(\A\s*(?:\[?\s*\{|<|at \S+ ?\(|File ".*", line |Traceback )|\A[^,;\t]*\S\s+(?i:in)\s*\(|\A[^,;\t]* [/$]\S+ ?!?=)"_s);
    static const QRegularExpression path(uR"(\A[/$][\w./\[\]*-]+\z)"_s);
    const bool hasPathHeader = lines.size() > 2 && lines.front().contains(path);
    return std::ranges::any_of(lines.mid(hasPathHeader ? 1 : 0), [](const QString &line) {
        return line.contains(foreign) || startsWithFilterSyntax(line);
    });
}

//! Whether a condition follows the values. It must not be taken for a part of the last one.
bool endsWithCondition(QStringView text)
{
    static const QRegularExpression condition(
        uR"re((?i)\s[-!(]?(?:(\p{L}+):\S|[/$]\S+ ?[=<>~!])|\n(?:and|or|not)\s)re"_s);
    static const QRegularExpression wordsAfterValue(uR"(,\s*[^\s,]+ +[^\s,)\]])"_s);
    const QString end = withoutConjunction(text.right(1000).trimmed().toString());
    const QString lastLine = end.mid(end.lastIndexOf(u'\n'));
    for (const auto &match : condition.globalMatch(lastLine)) {
        if (!match.hasCaptured(1) || searchFieldOf(match.capturedView(1)))
            return true;
    }
    return !end.contains(u'\n') && !end.contains(u'\r') && end.contains(wordsAfterValue);
}

class ValueCollector
{
public:
    std::expected<void, SearchError> add(const QStringList &values)
    {
        for (const QString &value : values) {
            if (value.isEmpty() || value == list.header)
                continue;
            if (ValueSet::isRounded(value))
                return std::unexpected(SearchError{.code = SearchError::Code::RoundedValue, .reason = value});
            m_keys.insert(QByteArrayView(ValueSet::keyOf(value.toUtf8())).toByteArray());
            if (m_keys.size() > ValueList::maxValues)
                return std::unexpected(SearchError{.code = SearchError::Code::TooManyValues});
            if (m_keys.size() > list.values.size())
                list.values.append(value);
            else
                ++list.repeats;
        }
        return {};
    }

    ValueList list;

private:
    QSet<QByteArray> m_keys;
};

//! The start of \a text, without a value that is cut in half.
QString listSample(QStringView text)
{
    constexpr qsizetype sampleSize = 2000;
    QString sample = withoutAnnotations(withPlainSpacing(text.left(sampleSize).toString()));
    if (text.size() <= sampleSize)
        return sample;
    if (sample.count(u'"') % 2 != 0)
        sample.truncate(sample.lastIndexOf(u'"'));
    for (const QChar separator : QStringView(u"\n\t;, ")) {
        if (const qsizetype end = sample.lastIndexOf(separator); end > sample.size() / 2)
            return sample.first(end);
    }
    return sample;
}

} // namespace

bool ValueList::isList(QStringView text)
{
    static const QRegularExpression separator(uR"([\n\t,;]|\A(?:\S++ ++){2})"_s);
    static const QRegularExpression number(
        uR"(\A(?:[\d.]+,\d\d?|\d\d?(?:,\d{3})+|\d+(?:,\d{3})+\.\d+|\d{3}(?:,000)+)\z)"_s);
    static const QRegularExpression word(uR"(\A\p{L}[\p{L}_.-]*\z)"_s);
    const QString sample = listSample(text);
    const QString trimmed = sample.trimmed();
    const QStringList lines = trimmed.split(u'\n', Qt::SkipEmptyParts);
    if (!trimmed.contains(separator) || trimmed.contains(number) || hasForeignSyntax(lines) || endsWithCondition(text))
        return false;
    const auto list = parse(sample);
    if (!list)
        return list.error().code == SearchError::Code::RoundedValue
            && (lines.size() > 1 || !trimmed.section(u',', 0, 0).contains(u' '));
    const QStringList &values = list->values;
    const bool hasHeader = lines.size() > 1 && !list->header.isEmpty();
    if ((values.size() + list->repeats < 2 && !hasHeader) || std::ranges::any_of(values, startsWithFilterSyntax))
        return false;
    const qsizetype ids = std::ranges::count_if(values, ValueTable::looksLikeId);
    const bool areAllWords = ids + values.filter(word).size() == values.size();
    // A column may have a few other cells, such as "n/a" or a heading that was not recognised.
    if (ids * 2 > values.size())
        return areAllWords || lines.size() > 1;
    if (hasHeader)
        return values.size() > 1;
    if (lines.size() > 1)
        return areAllWords && values.size() > 2 && (!trimmed.contains(u", ") || values.size() > lines.size());
    const bool isBracketed = trimmed.contains(u"('") || trimmed.startsWith(u'[');
    return areAllWords && (values.size() > 2 || (trimmed.contains(u',') && (isBracketed || !trimmed.contains(u' '))));
}

std::expected<ValueList, SearchError> ValueList::parse(const QString &text, const QString &field)
{
    static const QRegularExpression object(uR"(\A\s*\[?\s*\{\s*")"_s);
    if (text.size() > maxText)
        return std::unexpected(SearchError{.code = SearchError::Code::TooManyValues});
    const QString plain = withoutAnnotations(withPlainSpacing(text));
    if (plain.left(200).contains(object))
        return std::unexpected(SearchError{.code = SearchError::Code::BadList});
    ValueCollector collector;
    std::expected<void, SearchError> added;
    if (const auto values = jsonArrayValues(plain)) {
        added = collector.add(*values);
    } else {
        ValueTable table(asRows(withoutConjunction(plain)), field);
        collector.list.header = table.header();
        while (added && !table.atEnd())
            added = table.next().and_then([&collector](const QStringList &row) { return collector.add(row); });
    }
    if (!added)
        return std::unexpected(added.error());
    if (collector.list.values.isEmpty())
        return std::unexpected(SearchError{.code = SearchError::Code::NoValues});
    return std::move(collector.list);
}

std::expected<QString, FileFault> ValueList::readText(const QString &file)
{
    return userfile::read(file, {.limit = maxText, .source = userfile::Source::Any, .isFromSpreadsheet = true})
        .transform([](const QByteArray &text) { return QString::fromUtf8(text); });
}

} // namespace dlo
