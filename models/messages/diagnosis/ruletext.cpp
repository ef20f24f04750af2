// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/ruletext.h"

#include "messages/diagnosis/cause/foldederror.h"

#include <QCoreApplication>
#include <QCryptographicHash>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::ruletext {

namespace {

QString inLanguage(const char *text, Language language)
{
    return language == Language::User ? QCoreApplication::translate("dlo::RuleText", text) : QString::fromLatin1(text);
}

const char *wordsOfType(Violation::Type type)
{
    using enum Violation::Type;
    switch (type) {
    case Null:
        return QT_TRANSLATE_NOOP("dlo::RuleText", "null");
    case Boolean:
        return QT_TRANSLATE_NOOP("dlo::RuleText", "boolean");
    case Integer:
        return QT_TRANSLATE_NOOP("dlo::RuleText", "integer");
    case Number:
        return QT_TRANSLATE_NOOP("dlo::RuleText", "number");
    case String:
        return QT_TRANSLATE_NOOP("dlo::RuleText", "string");
    case Array:
        return QT_TRANSLATE_NOOP("dlo::RuleText", "array");
    case Object:
        return QT_TRANSLATE_NOOP("dlo::RuleText", "object");
    case Any:
        break;
    }
    return QT_TRANSLATE_NOOP("dlo::RuleText", "another type");
}

const char *wordsOfFormat(Violation::Format format)
{
    using enum Violation::Format;
    switch (format) {
    case DateTime:
        return QT_TRANSLATE_NOOP("dlo::RuleText", "not an ISO 8601 time");
    case LocalDateTime:
        return QT_TRANSLATE_NOOP("dlo::RuleText", "not an ISO 8601 local time");
    case Date:
        return QT_TRANSLATE_NOOP("dlo::RuleText", "not an ISO 8601 date");
    case Time:
        return QT_TRANSLATE_NOOP("dlo::RuleText", "not a time of day");
    case EpochSeconds:
        return QT_TRANSLATE_NOOP("dlo::RuleText", "not a Unix time in seconds");
    case EpochMilliseconds:
        return QT_TRANSLATE_NOOP("dlo::RuleText", "not a Unix time in milliseconds");
    case Uuid:
        return QT_TRANSLATE_NOOP("dlo::RuleText", "not a UUID");
    case Email:
        return QT_TRANSLATE_NOOP("dlo::RuleText", "not an e-mail address");
    case Uri:
        return QT_TRANSLATE_NOOP("dlo::RuleText", "not a URI");
    case Any:
        break;
    }
    return QT_TRANSLATE_NOOP("dlo::RuleText", "wrong format");
}

const char *wordsOfRule(const Violation &violation)
{
    using enum Violation::Rule;
    switch (violation.rule) {
    case Format:
        return wordsOfFormat(violation.format);
    case Type:
        return QT_TRANSLATE_NOOP("dlo::RuleText", "expected %1");
    case Missing:
        return QT_TRANSLATE_NOOP("dlo::RuleText", "missing");
    case Unknown:
        return QT_TRANSLATE_NOOP("dlo::RuleText", "unknown field");
    case NotAllowed:
        return QT_TRANSLATE_NOOP("dlo::RuleText", "not an allowed value");
    case Pattern:
        return QT_TRANSLATE_NOOP("dlo::RuleText", "does not match the pattern");
    case TooLong:
        return QT_TRANSLATE_NOOP("dlo::RuleText", "too long");
    case TooShort:
        return QT_TRANSLATE_NOOP("dlo::RuleText", "too short");
    case TooLarge:
        return QT_TRANSLATE_NOOP("dlo::RuleText", "too large");
    case TooSmall:
        return QT_TRANSLATE_NOOP("dlo::RuleText", "too small");
    case Empty:
        return QT_TRANSLATE_NOOP("dlo::RuleText", "must not be empty");
    case NulCharacter:
        return QT_TRANSLATE_NOOP("dlo::RuleText", "contains a NUL character");
    case WhiteSpace:
        return QT_TRANSLATE_NOOP("dlo::RuleText", "leading or trailing white space");
    case Syntax:
    case Invalid:
        break;
    }
    return QT_TRANSLATE_NOOP("dlo::RuleText", "not valid");
}

const char *wordsOfDefect(JsonDefect defect)
{
    using enum JsonDefect;
    switch (defect) {
    case ByteOrderMark:
        return QT_TRANSLATE_NOOP("dlo::RuleText", "byte order mark");
    case NonFiniteNumber:
        return QT_TRANSLATE_NOOP("dlo::RuleText", "NaN, Infinity or undefined");
    case PythonLiteral:
        return QT_TRANSLATE_NOOP("dlo::RuleText", "single quotes or Python literals");
    case ControlCharacter:
        return QT_TRANSLATE_NOOP("dlo::RuleText", "line break or control character in a string");
    case TrailingComma:
        return QT_TRANSLATE_NOOP("dlo::RuleText", "trailing comma");
    case Comment:
        return QT_TRANSLATE_NOOP("dlo::RuleText", "comment");
    case UnquotedName:
        return QT_TRANSLATE_NOOP("dlo::RuleText", "unquoted name");
    case BadEscape:
        return QT_TRANSLATE_NOOP("dlo::RuleText", "invalid escape");
    case Padding:
        break;
    }
    return QT_TRANSLATE_NOOP("dlo::RuleText", "trailing NUL bytes");
}

QString ruleInWords(const Violation &violation, Language language)
{
    using enum Violation::Type;
    if (violation.rule == Violation::Rule::Invalid && !violation.detail.isEmpty())
        return foldedError(violation.detail);
    QString words = inLanguage(wordsOfRule(violation), language);
    if (violation.rule != Violation::Rule::Type)
        return words;
    const QString expected = inLanguage(wordsOfType(violation.expected), language);
    const auto actual = violation.actual == Integer ? Number : violation.actual; // 5 and 5.5 are one fault
    if (actual == Any || actual == violation.expected)
        return words.arg(expected);
    return inLanguage(QT_TRANSLATE_NOOP("dlo::RuleText", "expected %1, got %2"), language)
        .arg(expected, inLanguage(wordsOfType(actual), language));
}

//! An index or the key of a map, unlike "line1", "sha256" and "iso3166".
bool isVaryingName(const QString &name)
{
    const auto digits = std::ranges::count_if(name, [](QChar c) { return c.isDigit(); });
    if (digits == 0)
        return name.indexOf(u'@') > 0 && name.contains(u'.');
    return digits == name.size() || digits > 4 || name.contains(u'@') || (digits > 2 && name.contains(u'-'));
}

} // namespace

QString fieldOf(const QStringList &path)
{
    constexpr qsizetype longestName = 80;
    QString field;
    for (const QString &name : path)
        field += u'/'
            + (isVaryingName(name) || name.size() > longestName
                   ? u"*"_s
                   : name.simplified().replace(u'~', u"~0"_s).replace(u'/', u"~1"_s));
    return field;
}

QString of(const QString &field, const Violation &violation, Language language)
{
    return (field.isEmpty() ? inLanguage(QT_TRANSLATE_NOOP("dlo::RuleText", "Payload"), language) : field) + u": "_s
        + ruleInWords(violation, language);
}

QString of(const jsonmend::Inspection &syntax, Language language)
{
    using enum jsonmend::Inspection::Verdict;
    if (syntax.verdict == Valid)
        return {};
    const char *reason = QT_TRANSLATE_NOOP("dlo::RuleText", "syntax error");
    if (syntax.verdict == Truncated)
        reason = QT_TRANSLATE_NOOP("dlo::RuleText", "cut off");
    else if (syntax.verdict == OtherFormat)
        reason = QT_TRANSLATE_NOOP("dlo::RuleText", "empty or another format");
    else if (syntax.verdict == Mendable && !syntax.defects.empty())
        reason = wordsOfDefect(syntax.defects.front());
    return inLanguage(QT_TRANSLATE_NOOP("dlo::RuleText", "Invalid JSON: %1"), language)
        .arg(inLanguage(reason, language));
}

QString joined(QStringList rules)
{
    constexpr qsizetype longestCause = 280;
    rules.sort();
    rules.removeDuplicates();
    QString all = rules.join(u"; ");
    if (all.size() <= longestCause)
        return all;
    // The digest keeps causes apart that differ only in what is cut off.
    const QByteArray digest = QCryptographicHash::hash(all.toUtf8(), QCryptographicHash::Sha256).toHex().first(8);
    all.truncate(longestCause - (all[longestCause].isLowSurrogate() ? 1 : 0));
    return all + u"… #"_s + QString::fromLatin1(digest);
}

} // namespace dlo::ruletext
