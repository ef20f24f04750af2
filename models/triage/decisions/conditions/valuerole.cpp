// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/decisions/conditions/valuerole.h"

#include "payload/fields/headerfield.h"
#include "payload/fields/plainwords.h"
#include "payload/fields/pointerpattern.h"
#include "triage/decisions/conditions/messagevalues.h"
#include "messages/diagnosis/fieldrole.h"
#include "messages/diagnosis/valueform.h"

#include <QRegularExpression>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::valuerole {

namespace {

using ValueFormat = Violation::Format;

//! As fieldrole expects it.
QString pointerOf(const QString &field)
{
    if (field == MessageValues::header + routingKeyField)
        return u"/topic"_s;
    return field.startsWith(u'/') ? field : QString(u'/' + field.section(u':', 1));
}

bool hasOneOf(const QString &field, std::initializer_list<QLatin1StringView> words)
{
    const QStringList own = fieldrole::wordsOf(pointerpattern::nameOf(pointerOf(field)));
    return std::ranges::any_of(words, [&own](QLatin1StringView word) { return own.contains(word); });
}

bool hasDate(const QString &text)
{
    static const QRegularExpression date(uR"((?<!\d)20\d\d-?(?:0[1-9]|1[0-2])-?[0-3]\d(?!\d))"_s);
    return text.contains(date);
}

bool isIdOrTime(const QString &pointer, QByteArrayView json, const QString &text)
{
    const ValueFormat format = valueform::formatOf(json);
    if (format == ValueFormat::EpochSeconds || format == ValueFormat::EpochMilliseconds)
        return !fieldrole::isMoney(pointer);
    if (format != ValueFormat::Any)
        return format != ValueFormat::Email && format != ValueFormat::Uri;
    if (json.startsWith('"') && hasDate(text)) // as in the name of a daily file
        return true;
    static const QRegularExpression random(uR"((?=\d*[a-f])[\da-f]{16})"_s);
    constexpr qsizetype fewestOfTime = 6;
    const qsizetype digits = std::ranges::count_if(text, [](QChar c) { return c.isDigit(); });
    return text.contains(random) || (digits >= fewestOfTime && fieldrole::isTime(pointer))
        || (fieldrole::isIdentifier(pointer) && !fieldrole::isCategory(pointer, {})
            && (digits > 0 || fieldrole::isIndividual({}, json)));
}

} // namespace

// A tenant, even by its ID, is shared by many messages, and often is what makes them junk.
bool namesTenant(const QString &field)
{
    return hasOneOf(field, {"tenant"_L1, "org"_L1, "organisation"_L1, "organization"_L1, "workspace"_L1});
}

bool namesKind(const QString &field)
{
    const QString pointer = pointerOf(field);
    return fieldrole::isVersion(pointer) || fieldrole::isEventType(pointer) || namesTenant(field)
        || hasOneOf(field, {"currency"_L1});
}

bool isLasting(const QString &field, QByteArrayView json)
{
    const ValueFormat format = valueform::formatOf(json);
    const bool isTime = format == ValueFormat::EpochSeconds || format == ValueFormat::EpochMilliseconds
        || hasDate(textOfValue(json)) || fieldrole::isTime(pointerOf(field));
    return !isTime
        && !hasOneOf(field,
                     {"trace"_L1, "traceparent"_L1, "span"_L1, "correlation"_L1, "causation"_L1, "request"_L1,
                      "session"_L1, "batch"_L1, "run"_L1, "import"_L1, "root"_L1, "parent"_L1, "reply"_L1});
}

Condition::Role of(const QString &field, QByteArrayView json)
{
    using enum Condition::Role;
    const QString pointer = pointerOf(field);
    if (valueform::isPlaceholder(json) || namesKind(field))
        return Kind;
    constexpr qsizetype examined = 200;
    const QString text = textOfValue(json).left(examined);
    if (isIdOrTime(pointer, json, text))
        return Unique;
    static const QRegularExpression number(uR"(\A-?\d[\d.,eE+-]*\z)"_s);
    const bool isCategory = fieldrole::isCategory(pointer, {});
    if (text.contains(number))
        return isCategory ? Kind : Incidental;
    // A job's name is a word too, but is not written as that of a person or a town is.
    static const QRegularExpression properName(uR"(\A\p{Lu}\p{Ll}+\z)"_s);
    const bool isFreeText
        = text.contains(u' ') || (text.contains(properName) && fieldrole::isIndividual(pointer, json));
    return fieldrole::isIndividual({}, json) || (isFreeText && !isCategory) ? Incidental : Kind;
}

QString formOf(QByteArrayView json)
{
    if (valueform::isPlaceholder(json))
        return u"empty"_s;
    const Violation::Type type = valueform::typeOf(json);
    if (valueform::isNumeric(type))
        return json.startsWith('-') ? u"negative"_s : u"number"_s;
    return type == Violation::Type::Boolean ? u"boolean"_s : u"text"_s;
}

QString exactFormOf(QByteArrayView json)
{
    const Violation::Type type = valueform::typeOf(json);
    if (valueform::isNumeric(type)) {
        const ValueFormat format = valueform::formatOf(json);
        const QString whole = format == ValueFormat::Any ? u"9"_s
            : format == ValueFormat::EpochSeconds        ? u"9999999999"_s
                                                         : u"9999999999999"_s;
        return type == Violation::Type::Integer ? whole : QString(whole + u".9"_s);
    }
    if (type != Violation::Type::String)
        return type == Violation::Type::Null ? u"null"_s : formOf(json);
    static const QRegularExpression numeric(uR"(\A(?=.*\d)[\d\s.,:/+TZ%\p{Sc}-]{1,40}\z)"_s);
    static const QRegularExpression digits(uR"(\d+)"_s);
    QString text = textOfValue(json);
    return u'"' + (text.contains(numeric) ? text.replace(digits, u"9"_s) : u"abc"_s) + u'"';
}

} // namespace dlo::valuerole
