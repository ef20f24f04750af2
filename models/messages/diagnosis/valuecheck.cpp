// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/valuecheck.h"

#include "messages/diagnosis/validation/typenames.h"
#include "base/json/jsonstring.h"
#include "messages/diagnosis/valueform.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo::valuecheck {

namespace {

struct CheckedValue
{
    Violation::Type type; //!< never Integer
    QString text;
};

Violation::Type checkedType(const JsonIndex &document, JsonIndex::Token value)
{
    const Violation::Type type = valueform::typeOf(document.token(value));
    return type == Violation::Type::Integer ? Violation::Type::Number : type;
}

Fit likelyIf(bool isBroken, Fit otherwise = Fit::No)
{
    return isBroken ? Fit::Likely : otherwise;
}

bool isRejectedValue(const QString &rejected, const CheckedValue &value)
{
    if (value.text == rejected || value.text.trimmed() == rejected)
        return true;
    if (value.type == Violation::Type::Number) // 305.50 is printed as 305.5
        return rejected.contains(u'.') && rejected.toDouble() != 0 && rejected.toDouble() == value.text.toDouble();
    const qsizetype gap = rejected.indexOf(u"..."); // long values are abbreviated
    return gap > 0 && value.text.startsWith(rejected.first(gap)) && value.text.endsWith(rejected.sliced(gap + 3));
}

Fit fitOfType(const Violation &violation, const CheckedValue &value)
{
    using enum Violation::Type;
    static const QRegularExpression numeric(uR"(\A\s*+-?\d[\d.,]*+\s*+\z)"_s);
    if (violation.expected == Integer && value.type == Number) {
        bool isSmall = false;
        std::ignore = value.text.toInt(&isSmall);
        return isSmall ? Fit::No : likelyIf(value.text.contains(u'.') && violation.actual != Any, Fit::Possible);
    }
    if (violation.expected == value.type)
        return Fit::No;
    if (value.type != String)
        return likelyIf(violation.actual != Any, Fit::Possible);
    const auto isNumeric = [&text = value.text] {
        const auto isDigit = [](QChar c) { return c >= u'0' && c <= u'9'; };
        return (!text.isEmpty() && std::ranges::all_of(text, isDigit)) || text.contains(numeric);
    };
    const bool isQuoted = ((violation.expected == Integer || violation.expected == Number) && isNumeric())
        || (violation.expected == Object && value.text.startsWith(u'{'))
        || (violation.expected == Array && value.text.startsWith(u'['))
        || (violation.expected == Boolean && (value.text == u"true" || value.text == u"false"));
    return likelyIf(isQuoted, Fit::Possible);
}

Fit fitOfFormat(const Violation &violation, const CheckedValue &value)
{
    using enum Violation::Format;
    static const QRegularExpression iso(
        uR"(\A\d{4}-(?:0\d|1[0-2])-[0-3]\d(T\d\d:\d\d:\d\d(?:\.\d++)?(Z|[+-]\d\d:\d\d)?)?\z)"_s);
    static const QRegularExpression date(uR"(\A\s*+\d{1,4}([-/.])\d\d?\1\d{2,4}(?![\d.]))"_s);
    static const QRegularExpression milliseconds(uR"(\A[12]\d{12}\z)"_s);
    static const QRegularExpression uuid(uR"(\A[[:xdigit:]]{8}(?:-[[:xdigit:]]{4}){3}-[[:xdigit:]]{12}\z)"_s);
    static const QRegularExpression email(uR"(\A[^\s@]++@[\w-]++(?:\.[\w-]++)++\z)"_s);
    if (violation.format == EpochSeconds)
        return likelyIf(value.text.contains(milliseconds), Fit::Possible);
    if (violation.format == Uuid || violation.format == Email) {
        const QRegularExpression &valid = violation.format == Uuid ? uuid : email;
        return value.text.contains(valid) ? Fit::No : likelyIf(value.text.trimmed().contains(valid), Fit::Possible);
    }
    const bool isEither = violation.detail == validation::anyDateOrTime;
    if (!isEither && violation.format != DateTime && violation.format != LocalDateTime && violation.format != Date)
        return Fit::Possible;
    const auto match = iso.match(value.text);
    if (!match.hasMatch())
        return likelyIf(value.text.contains(date), Fit::Possible);
    const auto format = match.hasCaptured(2) ? DateTime : match.hasCaptured(1) ? LocalDateTime : Date;
    // With a position, the parser has shown that it wants another of the three.
    return format == violation.format || (isEither && violation.line == 0) ? Fit::No : Fit::Possible;
}

Fit fitOfLimit(const Violation &violation, const CheckedValue &value)
{
    using enum Violation::Rule;
    const double limit = violation.limit.toDouble();
    if (violation.limit.isEmpty() || value.type == Violation::Type::Array)
        return Fit::Possible;
    if (violation.rule == TooLarge || violation.rule == TooSmall) {
        const double number = value.text.toDouble();
        return likelyIf(value.type == Violation::Type::Number
                        && (violation.rule == TooLarge ? number >= limit : number <= limit));
    }
    if (value.type != Violation::Type::String)
        return Fit::No;
    const auto length = double(value.text.toUcs4().size());
    if (violation.rule == TooShort)
        return likelyIf(length < limit);
    return likelyIf(length > limit, double(value.text.toUtf8().size()) > limit ? Fit::Possible : Fit::No);
}

} // namespace

QString textOf(const JsonIndex &document, JsonIndex::Token token)
{
    if (!document.isString(token))
        return QString::fromUtf8(document.token(token));
    return QString::fromUtf8(jsonstring::unescape(document.token(token), jsonstring::LoneSurrogate::Replace));
}

Fit fitOf(const Violation &violation, const JsonIndex &document, JsonIndex::Token value)
{
    using enum Violation::Rule;
    const CheckedValue checked{checkedType(document, value), textOf(document, value)};
    const bool hasType = violation.actual == Violation::Type::Any || violation.actual == checked.type
        || (violation.actual == Violation::Type::Integer && checked.type == Violation::Type::Number);
    if (violation.value) {
        if (!isRejectedValue(*violation.value, checked))
            return Fit::No;
        return hasType ? Fit::Exact : Fit::Likely; // the consumer may have turned it into text first
    }
    if (!hasType)
        return Fit::No;
    switch (violation.rule) {
    case Type:
        return fitOfType(violation, checked);
    case Format:
        return fitOfFormat(violation, checked);
    case Missing: // Go's "required" also rejects zero values
    case Empty:
        if (document.isContainer(value))
            return likelyIf(document.isEmpty(value));
        return likelyIf(document.isNull(value) || checked.text.trimmed().isEmpty(),
                        checked.text == u"0" || checked.text == u"false" || checked.text.startsWith(u"00000000-0000-")
                            ? Fit::Possible
                            : Fit::No);
    case NotAllowed:
        if (violation.allowed.contains(checked.text))
            return Fit::No;
        return likelyIf(violation.allowed.contains(checked.text.trimmed(), Qt::CaseInsensitive), Fit::Possible);
    case TooLong:
    case TooShort:
    case TooLarge:
    case TooSmall:
        return fitOfLimit(violation, checked);
    case NulCharacter:
        return likelyIf(checked.text.contains(QChar::Null));
    case WhiteSpace:
        return likelyIf(checked.text != checked.text.trimmed());
    case Unknown:
        return likelyIf(violation.path.has_value(), Fit::Possible);
    case Invalid:
    case Syntax:
    case Pattern:
        break;
    }
    return Fit::Possible;
}

} // namespace dlo::valuecheck
