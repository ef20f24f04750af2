// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/list/migration/filtermigration.h"

#include "messages/groups/searchline.h"
#include "messages/search/jsonliteral.h"
#include "messages/search/lettersearch.h"
#include "messages/search/listparser.h"
#include "messages/search/searchlexer.h"
#include "messages/search/searchmemory.h"
#include "messages/search/textpattern.h"

#include <QRegularExpression>
#include <QSettings>

#include <cmath>
#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! One token of the old syntax. It must not follow later changes of SearchLexer or of the field names.
const QRegularExpression &legacyToken()
{
    static const QRegularExpression token(
        uR"re(
        \s*+ (?:
            (?<operator> [()] | (?:and|or|not) (?=[\s()]|\z) )
          | (?<place> / (?: [^\s)=<>!~] | !(?!=) | ~[01] )*+ | \$ (?: [^\s)=<>!~\[] | !(?!=) | (?&brackets) )*+ )
            (?: \s*+ (?<sign> [!<>=]= | [=<>~] ) \s*+ (?<compared> (?&value) ) )?
          | (?: (?<field> error|queue|group|partition|failed|retries|size|id|payload|signature|enqueued|trace|expires )
                : )?+
            (?<tilde> ~ )?+ (?<value> " (?: \\["\\] | [^"] )*+ " | [^\s()"] [^\s()]*+ )
        )
        (?(DEFINE) (?<brackets> \[ (?: " (?:\\.|[^"])*+ " | ' (?:\\.|[^'])*+ ' | (?&brackets) | [^\]] )*+ \] ) )
    )re"_s,
        QRegularExpression::ExtendedPatternSyntaxOption | QRegularExpression::CaseInsensitiveOption
            | QRegularExpression::UseUnicodePropertiesOption | QRegularExpression::DotMatchesEverythingOption);
    return token;
}

QString legacyText(const QString &value)
{
    return value.startsWith(u'"') ? SearchLexer::unfinished(value) : value;
}

//! Does today's matching accept other spellings of \a text too?
bool hasOtherForms(const QString &text)
{
    return jsonliteral::stringsOf(text).size() > 1;
}

QString inBytes(const QString &sizes)
{
    static const QRegularExpression size(uR"((?:\.\.)?\K([0-9]*\.[0-9]+|[0-9]+)(?:\.(?!\.))?\s*(?:([kmg])(i)?)?b?)"_s,
                                         QRegularExpression::CaseInsensitiveOption);
    QString result;
    qsizetype done = 0;
    for (const auto &match : size.globalMatch(sizes)) {
        const auto power = match.hasCaptured(2) ? u"kmg"_s.indexOf(match.captured(2), 0, Qt::CaseInsensitive) + 1 : 0;
        const double bytes = match.captured(1).toDouble() * std::pow(match.hasCaptured(3) ? 1024 : 1000, power);
        result += sizes.sliced(done, match.capturedStart() - done) + QString::number(std::llround(bytes));
        done = match.capturedEnd();
    }
    return result + sizes.sliced(done);
}

QString legacyJsonTerm(const QRegularExpressionMatch &token)
{
    QString place = token.captured("place");
    if (const auto segments = pointerpath::parse(place.toUtf8()); place.startsWith(u'/') && segments)
        place = searchline::placeOf(*segments);
    if (!token.hasCaptured("sign"))
        return place;
    QString sign = token.captured("sign");
    const QString value = token.captured("compared");
    const bool isToken = sign != u"~" && jsonliteral::isToken(value);
    if (sign == u"!=")
        sign = u"!=="_s;
    else if (sign.startsWith(u'=') && (isToken || hasOtherForms(legacyText(value))))
        sign = u"==="_s;
    return place + u' ' + sign + u' ' + (isToken ? value : SearchLexer::inQuotes(legacyText(value)));
}

QString legacyTextTerm(const QRegularExpressionMatch &token)
{
    const SearchField field = searchFieldOf(token.capturedView("field")).value_or(SearchField::Anywhere);
    const QString prefix = field == SearchField::Anywhere ? QString() : token.captured("field") + u':';
    const QString text = legacyText(token.captured("value"));
    if (token.hasCaptured("tilde"))
        return prefix + u'~' + SearchLexer::inQuotes(text);
    if (isNumberField(field) || isTimeField(field))
        return prefix + (field == SearchField::Size ? inBytes(text) : text).simplified().remove(u' ');
    if (isNameField(field) && !hasOtherForms(text))
        return prefix + SearchLexer::inQuotes(text);
    // Only a regular expression matches code point by code point, without skipping zero-width characters.
    QString expression = searchline::literally(text);
    if (isNameField(field))
        expression = u"(?s)\\A"_s + expression.replace(u"\\*"_s, u".*"_s) + u"\\z"_s;
    return prefix + u'~' + SearchLexer::inQuotes(expression);
}

//! \a line with quotes around each word of a list without brackets, so that its commas are text.
QString withLiteralCommas(const QString &line)
{
    static const QRegularExpression word(uR"((?<!\S)([^\s"'()\\]+)(?!\S))"_s);
    if (line.size() > LetterSearch::maxText)
        return line;
    const auto search = LetterSearch::read(line, QDateTime::currentDateTime());
    const auto lists = listsIn(search ? search->root() : nullptr);
    QString result = line;
    for (const SearchNode *node : lists | std::views::reverse) {
        const auto [offset, size] = node->valuesSpan;
        if (offset + size == node->termSpan.offset + node->termSpan.size)
            result.replace(offset, size, line.sliced(offset, size).replace(word, u"\"\\1\""_s));
    }
    return result;
}

} // namespace

QString fromLegacySearch(const QString &line)
{
    if (line.size() > LetterSearch::maxText)
        return line;
    QString rewritten;
    bool followsLonePath = false;
    for (qsizetype at = 0; !QStringView(line).sliced(at).trimmed().isEmpty();) {
        const auto token = legacyToken().match(line, at, QRegularExpression::NormalMatch,
                                               QRegularExpression::AnchorAtOffsetMatchOption);
        if (!token.hasMatch())
            return line; // it was an error, so it has no meaning to keep
        const QString text = token.hasCaptured("operator") ? token.captured("operator")
            : token.hasCaptured("place")                   ? legacyJsonTerm(token)
                                                           : legacyTextTerm(token);
        if (!rewritten.isEmpty() && !rewritten.endsWith(u'(') && text != u")")
            rewritten += u' ';
        // Directly after a path, "~" would be read as its comparison.
        rewritten += followsLonePath && text.startsWith(u'~') ? u"and "_s + text : text;
        followsLonePath = token.hasCaptured("place") && !token.hasCaptured("sign");
        at = token.capturedEnd();
    }
    const QDateTime now = QDateTime::currentDateTime();
    const auto before = LetterSearch::read(line, now);
    const auto after = LetterSearch::read(rewritten, now);
    return before && after && before->spelledOut() == after->spelledOut() ? line : rewritten;
}

void migrateFilters(QSettings &settings)
{
    if (settings.contains("search/lines")) {
        QStringList lines = settings.value("search/lines").toStringList().mid(0, SearchMemory::mostLines + 1);
        std::ranges::transform(lines, lines.begin(), fromLegacySearch);
        settings.setValue("search/recent", lines + settings.value("search/recent").toStringList());
        settings.remove("search/lines");
    }
    const int count = std::min(settings.value("search/named/size").toInt(), int(SearchMemory::mostNamed));
    for (int number = 1; number <= count; ++number) {
        settings.beginGroup(u"search/named/%1"_s.arg(number));
        const int syntax = settings.value("syntax", 1).toInt();
        const QString line = settings.value("line").toString();
        // Within syntax 2, "commaLists" marks the filters in which "a,b" is a list already.
        if (syntax < SearchMemory::syntax && !settings.contains("commaLists")) {
            settings.setValue("line", syntax == 1 ? fromLegacySearch(line) : withLiteralCommas(line));
            settings.setValue("syntax", SearchMemory::syntax);
        }
        settings.endGroup();
    }
}

} // namespace dlo
