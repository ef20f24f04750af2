// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/cause/databasemessage.h"

#include "messages/diagnosis/cause/statement.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr char16_t removedSql = u'\uFFFC';

//! Where quoted SQL, its parameters or a row begin. The group that has matched tells where they end.
const QRegularExpression &sqlOpening()
{
    static const QRegularExpression opening(
        uR"re((?(DEFINE)(?<name>[\w."`\[\]$\\]++)(?<verb>\s*+(?:/\*|\(?(?:insert|update|delete|select|merge|replace|upsert|with|call|exec)\b)))re"
        uR"re((?<test>\s++where\s[\s(]*+(?&name)\s*+(?:[=<>!]|(?:in|is|like|not|between)\b))))re"
        uR"re((?:(?<bracket>\[(?:SQL: |parameters: |(?<=SQL \[|grammar \[|\] \[)(?=(?&verb)))))re"
        uR"re(|Batch entry \d++ \K(?<batch>(?=(?&verb))))re"
        uR"re(|(?<rest>\((?:Connection: [^()]{1,200}?, )?SQL: (?=(?&verb))))re"
        uR"re(|(?<line>Failing row contains \(|(?-i:\bLINE) \d++: |\bnear '(?=.*' at line \d)))re"
        uR"re(|\b(?:(?:insert|replace|merge|upsert)(?:\s++(?!into)\w++){0,2}\s++into\s++(?&name)(?:\s++as\s++(?&name))?\s*+)re"
        uR"re((?:\([^()]*+\)\s*+)?(?:values\s*+\(|select\s|output\s|set\s++(?&name)\s*+=|default values|(?:\w++\s++)?using\s))re"
        uR"re(|update\s++(?&name)(?:\s++(?!set)\w++){0,2}\s++set\s++(?&name)\s*+=)re"
        uR"re(|delete\s++from\s++(?&name)(?:\s++(?!where)\w++){0,2}(?&test))re"
        uR"re(|select\s[^;:]{1,2000}?\sfrom\s++(?&name)(?:\s++as)?(?:\s++(?!where|inner|left|join)(?&name))?)re"
        uR"re((?:(?&test)|\s++(?:(?:inner|left|outer)\s++)*+join\s))))re"_s,
        QRegularExpression::CaseInsensitiveOption);
    return opening;
}

//! The first place from \a at on where \a ends matches, outside SQL's string literals and brackets. Else -1.
qsizetype topLevelMatch(QStringView text, qsizetype at, const QRegularExpression &ends, bool hasLiterals)
{
    int depth = 0;
    bool isInLiteral = false;
    for (; at < text.size(); ++at) {
        const QChar c = text[at];
        if (isInLiteral) {
            // MySQL escapes a quote, and elsewhere a literal may end with a backslash.
            const QStringView next = text.mid(at, 3);
            at += next.startsWith(u"\\'") && !next.endsWith(u',') && !next.endsWith(u')') ? 1 : 0;
            isInLiteral = c != u'\'';
            continue;
        }
        if (depth <= 0 && !c.isLetterOrNumber()
            && ends.matchView(text, at, QRegularExpression::NormalMatch,
                              QRegularExpression::AnchorAtOffsetMatchOption
                                  | QRegularExpression::DontCheckSubjectStringMatchOption)
                   .hasMatch())
            return at;
        isInLiteral = hasLiterals && c == u'\'';
        depth += c == u'(' || c == u'[' ? 1 : c == u')' || c == u']' ? -1 : 0;
    }
    return -1;
}

//! The error may have been cut off inside the SQL, and not every library escapes the values that it fills in.
qsizetype endOfSql(const QString &text, const QRegularExpressionMatch &opening)
{
    static const QRegularExpression bracket(uR"(\])"_s);
    static const QRegularExpression closingQuote(uR"(\G.*?(?<!\\)['"`](?=:\s| with params|,\s++\w++: |,?\s*+\z))"_s,
                                                 QRegularExpression::DotMatchesEverythingOption);
    static const QRegularExpression message(
        uR"re((?(DEFINE)(?<name>[\w."`]++))\]|: |, Error Msg)re"
        // Knex's dash is a minus sign only if SQL goes on after the operand: "insert or update on table" does not.
        uR"re(| - (?=[\p{L}"])(?!interval '|case when |(?&name)(?:\(|,\s*+(?&name)\s*+(?:[=,(]|from\b|as\b)|\s++(?:[-+*/%=<>|])re"
        uR"re(|(?:where|returning|order by|limit(?= [\d$?]))\b|(?:from|as) (?&name)(?:,|\z| (?:-|where|from|as|(?:\w++ )?join)))re"
        uR"re(|(?:and|or) \(*+(?&name)\s*+(?:[=<>!]|(?:not )?(?:in \(|like |between )|is (?:not )?null)))))re"
        uR"(|\n(?![\s(),]|(?:values|set|where|from|and|or|on|do|select|returning|(?:\w++ )?join|\w++ by|limit)\b))"_s,
        QRegularExpression::CaseInsensitiveOption);
    const auto orEnd = [&text](qsizetype at) { return at < 0 ? text.size() : at; };
    const qsizetype start = opening.capturedStart();
    if (opening.hasCaptured(u"rest"))
        return text.size();
    if (opening.hasCaptured(u"line"))
        return orEnd(text.indexOf(u'\n', start));
    if (opening.hasCaptured(u"batch"))
        return orEnd(text.indexOf(u" was aborted", start));
    const bool isBracketed = opening.hasCaptured(u"bracket");
    if (!isBracketed && start > 0 && QStringView(u"'\"`").contains(text[start - 1])) {
        if (const auto quoted = closingQuote.match(text, start); quoted.hasMatch())
            return quoted.capturedEnd() - 1;
    }
    if (!isBracketed)
        return orEnd(topLevelMatch(text, start, message, true));
    qsizetype end = topLevelMatch(text, opening.capturedEnd(), bracket, true);
    if (end < 0)
        end = topLevelMatch(text, opening.capturedEnd(), bracket, false);
    return end < 0 ? text.size() : end + 1;
}

//! From the database's own words on. Empty if the text has only those of a driver.
QString withoutWrappers(QString text)
{
    static const QString lead = uR"((?:Callback;(?: uncategorized SQLException for| bad SQL grammar)?|Batch entry \d++)"
                                uR"(|was aborted|could not (?:execute|prepare) [\w ]++(?=\[)|exception executing SQL)"
                                uR"(|### Error \w++ database\.\s++Cause:|Sql = \x{FFFC}.*?Error Msg =|while executing)"
                                uR"(|with params \[.*?\]:(?=\s++SQLSTATE)|SQL(?= \x{FFFC};)))"_s;
    static const QRegularExpression wrappers(
        uR"(\A(?:[^\x{FFFC}]*?%1(?:%1|[\s;:.\['\x{FFFC}]|SQL state \[\w*+\]|error code \[\d++\]|nested exception is)"
        uR"(|Call getNextException[a-z ]++|(?:\w++\.)++\w*(?:Exception|Error)\b)*+)"
        uR"(|(?:[\w.]*(?:[Ee]rror|Exception): )?\x{FFFC}(?: -|:)?))"_s.arg(lead),
        QRegularExpression::DotMatchesEverythingOption);
    return text.remove(wrappers);
}

//! Without what follows it, and without the values that it repeats.
QString coreOfMessage(QString text)
{
    static const QRegularExpression details(
        uR"((?:\]? ?\[?\x{FFFC}(?!['"`]?:? +\S*\w:| at line)|\s(?:Detail|DETAIL|Hint|HINT|Where|CONTEXT|Position|parameters):)"
        uR"(|Call getNextException|###|; nested exception|; SQL statement:|The duplicate key value is|Truncated value:).*)"_s,
        QRegularExpression::DotMatchesEverythingOption);
    static const QRegularExpression value(uR"re((?<=: )"[^\n]*"(?=\s*+(?:\n|\z))|\x{FFFC})re"_s);
    static const QRegularExpression leftover(uR"((?:[\s:;,.(\[]|\bSQL\b|\bsql: ['"`]?|while compiling)++\z)"_s);
    return statementOf(withoutRowValues(text.remove(details)).replace(value, u"<*>"_s)).remove(leftover);
}

//! Prisma prints the source code or the arguments of a call, and then its message.
std::optional<DatabaseMessage> ofPrismaCall(const QString &exception)
{
    static const QRegularExpression call(
        uR"(Invalid `[^`\n]++` invocation(?: in\n.*\n→[^\n]*+(?:\n[^\n]*+(?<=[{}\[\],:)~"']))*|:\s++\{\n.*\n\})\s++(\S[^\n]*+))"_s,
        QRegularExpression::DotMatchesEverythingOption);
    const QString message = exception.contains(u"` invocation") ? call.match(exception).captured(1) : QString();
    if (message.isEmpty())
        return std::nullopt;
    return DatabaseMessage{statementOf(message) + DatabaseMessage::marker, message};
}

} // namespace

std::optional<DatabaseMessage> DatabaseMessage::of(const QString &exception)
{
    constexpr qsizetype longestRead = 200'000;
    constexpr qsizetype longestRest = 8000;
    static const QRegularExpression data(uR"((?i)\s*+(?:\b(?:values|set|where)\b|(?<!count)\().*)"_s,
                                         QRegularExpression::DotMatchesEverythingOption);
    QString text = exception.left(longestRead);
    if (!text.isValidUtf16())
        text = QString::fromUtf8(text.toUtf8());
    if (auto prisma = ofPrismaCall(text))
        return prisma;
    QString rest;
    QString firstSql;
    qsizetype at = 0;
    while (rest.size() < longestRest) {
        const auto opening = sqlOpening().match(text, at);
        if (!opening.hasMatch())
            break;
        rest += text.sliced(at, opening.capturedStart() - at) + removedSql;
        at = endOfSql(text, opening);
        if (firstSql.isNull())
            firstSql = text.first(at).sliced(opening.capturedStart());
    }
    if (rest.isEmpty())
        return std::nullopt;
    rest += text.mid(at, longestRest);
    if (statementOf(rest) == statementOf(text))
        return std::nullopt;
    QString statement = coreOfMessage(withoutWrappers(rest));
    if (statement.isEmpty()) // all that is known is which statement failed
        statement = statementOf(QString(rest.first(rest.indexOf(removedSql)) + firstSql.remove(data)).simplified());
    // Two constraints are two causes, even where the end of the SQL was not recognised.
    if (const QStringView name = constraintIn(statement).isEmpty() ? constraintIn(text) : QStringView();
        !statement.contains(name))
        statement += u" constraint \"%1\""_s.arg(name);
    return DatabaseMessage{statement + marker, rest};
}

QString withoutRowValues(QString message)
{
    static const QRegularExpression values(
        uR"re((?<=entry |value: )'\K.*(?=' for (?:key|column))|duplicate key value is \(\K.*(?=\)))re"
        uR"re(|\bKey \(.*?\)=\(\K.*?(?=\) (?:already exists|is not present|is still referenced)))re"_s);
    return message.replace(values, u"<*>"_s);
}

QStringView constraintIn(QStringView statement)
{
    static const QRegularExpression name(
        uR"((?:(?<!conflict on )\bconstraint:?|\bunique index|Duplicate entry .* for key) \\?["'`(\[]([\p{L}\w$#.-]++)\\?["'`)\]])"_s,
        QRegularExpression::CaseInsensitiveOption);
    const auto match = name.matchView(statement);
    return match.hasMatch() ? statement.sliced(match.capturedStart(1), match.capturedLength(1)) : QStringView();
}

} // namespace dlo
