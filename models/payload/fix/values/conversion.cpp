// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fix/values/conversion.h"

#include "payload/fix/convert/numbertext.h"
#include "payload/fix/convert/stringtoken.h"
#include "payload/fix/convert/timetext.h"
#include "payload/fix/convert/version4conversion.h"
#include "payload/fields/exactstring.h"
#include "payload/fields/fieldpath.h"
#include "payload/jsonpath/select.h"
#include "payload/fields/jsonsplice.h"
#include "payload/fields/plainwords.h"
#include "payload/fields/pointerpattern.h"

#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr auto notConvertible = std::unexpected(Refusal::Code::NotConvertible);

bool hasUsableParameters(const step::Convert &conversion)
{
    using enum step::Convert::To;
    switch (conversion.to) {
    case Scale:
        return conversion.amount >= -numbertext::mostPlaces && conversion.amount <= numbertext::mostPlaces;
    case Round:
        return conversion.amount >= 0 && conversion.amount <= numbertext::mostPlaces;
    case Cut:
        return conversion.amount > 0;
    case Strip:
    case Split:
        return !conversion.values.value(0).isEmpty();
    case Allowed:
    case Affix:
        return !conversion.values.join(QString()).isEmpty();
    default:
        return true;
    }
}

std::expected<QByteArray, Refusal::Code> booleanFromText(const QString &text)
{
    static const QStringList words = u"true false yes no 1 0 y n t f on off"_s.split(u' ');
    const qsizetype found = words.indexOf(text.trimmed().toLower());
    if (found < 0)
        return notConvertible;
    return found % 2 == 0 ? "true"_ba : "false"_ba;
}

std::expected<QByteArray, Refusal::Code> allowedValueFor(const QString &text, QStringList allowed)
{
    allowed.removeIf([plain = withoutStyle(text)](const QString &value) { return withoutStyle(value) != plain; });
    if (allowed.size() != 1)
        return notConvertible;
    return exactstring::quoted(allowed.constFirst().toUtf8());
}

std::expected<QByteArray, Refusal::Code> unquotedContainer(QByteArray json)
{
    while (json.startsWith('"')) { // each retry may have added a layer
        json = exactstring::unescape(json).trimmed();
        if (!jsontext::validate(json))
            return notConvertible;
    }
    if (!json.startsWith('{') && !json.startsWith('['))
        return notConvertible;
    return json;
}

} // namespace

std::expected<QByteArray, Refusal::Code> numberFromText(const QByteArray &text, bool mayGroupWithDots)
{
    const auto isDigit = [](char c) { return c >= '0' && c <= '9'; };
    if (!text.isEmpty() && text.front() != '0' && std::ranges::all_of(text, isDigit))
        return text;
    static const QRegularExpression number(uR"(\A-?(0|[1-9]\d*)([.,]\d+)?([Ee][+-]?\d+)?\z)"_s);
    static const QRegularExpression grouped(uR"(\A-?[1-9]\d{0,2}[.,]\d{3}\z)"_s);
    // Two different signs, or two of the same, show which groups the digits.
    static const QRegularExpression clearlyGrouped(
        uR"(\A-?[1-9]\d{0,2}([.,])\d{3}(?:(?:\1\d{3})*(?!\1)[.,]\d+|(?:\1\d{3})+)\z)"_s);
    QString trimmed = QString::fromUtf8(text).trimmed();
    if (const auto match = clearlyGrouped.match(trimmed); match.hasMatch())
        return trimmed.remove(match.captured(1)).toLatin1().replace(',', '.');
    if (!trimmed.contains(number))
        return std::unexpected(Refusal::Code::NotConvertible);
    if (trimmed.contains(grouped) && (mayGroupWithDots || trimmed.contains(u',')))
        return std::unexpected(Refusal::Code::AmbiguousNumber);
    return trimmed.toLatin1().replace(',', '.');
}

std::expected<Conversion, ChangeError> Conversion::of(const step::Convert &specification)
{
    using enum step::Convert::To;
    using Code = ChangeError::Code;
    const auto rejected = [](Code code, ChangeError::Part part, const QString &detail) {
        return std::unexpected(ChangeError{.code = code, .part = part, .detail = detail});
    };
    Conversion conversion;
    conversion.m_specification = specification;
    conversion.m_path = FieldPath::singleField(specification.place);
    const auto field = FieldPath::parse(specification.place);
    if (!field && specification.place.startsWith(u'$'))
        return std::unexpected(field.error());
    const bool isWholePayload = specification.place.isEmpty()
        && std::ranges::contains(std::array{Unquote, Quote, Array, Element}, specification.to);
    if (field && field->query() && (conversion.m_path.empty() || specification.place.startsWith(u'$')))
        conversion.m_query = *field->query();
    else if (conversion.m_path.empty() && !isWholePayload)
        return rejected(Code::BadField, ChangeError::Part::Place, specification.place);
    if (!hasUsableParameters(specification))
        return rejected(Code::BadParameter, ChangeError::Part::With,
                        std::ranges::contains(std::array{Scale, Round, Cut}, specification.to) ? u"amount"_s
                                                                                               : u"values"_s);
    if (specification.to != Date)
        return conversion;
    for (const QString &format : {specification.fromFormat, specification.toFormat}) {
        if (!timetext::isFormat(format))
            return rejected(Code::BadDateFormat, ChangeError::Part::With, format);
    }
    conversion.m_zone = timetext::zoneNamed(specification.zone);
    if (!specification.zone.isEmpty() && !conversion.m_zone.isValid())
        return rejected(Code::BadTimeZone, ChangeError::Part::With, specification.zone);
    return conversion;
}

std::expected<std::vector<JsonIndex::Token>, Refusal> Conversion::select(const JsonIndex &document) const
{
    if (Work work; m_query)
        return jsonpath::select(document, *m_query, work);
    Refusal::Code code = Refusal::Code::PathNotFound;
    if (!m_specification.isVersion4) {
        auto values = pointerpattern::select(document, m_path);
        if (values && !values->empty())
            return *std::move(values);
        code = values.error_or(code);
    } else if (const auto value = pointerpath::find(document, m_path)) {
        return std::vector{*value};
    }
    return std::unexpected(Refusal{
        .code = code, .pointer = pointerpath::write(m_path), .hasNothingToDo = code == Refusal::Code::PathNotFound});
}

Conversion::Outcome Conversion::converted(const JsonIndex &document, JsonIndex::Token value) const
{
    using enum step::Convert::To;
    QByteArray json = document.value(value).toByteArray();
    if (m_specification.isVersion4)
        return convertedAsInVersion4(m_specification, json);
    if (document.isNull(value))
        return json;
    switch (m_specification.to) {
    case Array:
        return document.isArray(value) ? json : '[' + json + ']';
    case Element:
        if (!document.isArray(value))
            return json;
        if (document.isEmpty(value) || document.last(value + 1) + 1 != document.last(value))
            return notConvertible;
        return document.value(value + 1).toByteArray();
    case Unquote:
        return unquotedContainer(json);
    case Quote:
        return document.isString(value) ? json : exactstring::quoted(jsontext::minify(json).value_or(json));
    default:
        if (m_specification.to == Split && document.isArray(value))
            return json;
        return document.isContainer(value) ? notConvertible : convertedScalar(json);
    }
}

Conversion::Outcome Conversion::convertedScalar(const QByteArray &token) const
{
    using enum step::Convert::To;
    const bool isString = token.startsWith('"');
    const QByteArray bytes = isString ? exactstring::unescape(token) : token;
    if (exactstring::hasLoneSurrogate(bytes))
        return notConvertible;
    const QString text = exactstring::shown(bytes);
    const QString &sign = m_specification.fromFormat;
    const QStringList &values = m_specification.values;
    switch (m_specification.to) {
    case Number:
        return isString && (sign == u"." || sign == u",") ? numbertext::withDecimalSign(text, sign.front())
                                                          : numberFromText(bytes, isString);
    case Text:
        return isString ? token : exactstring::quoted(token);
    case Upper:
        return isString ? stringtoken::recased(token, text.toUpper()) : token;
    case Lower:
        return isString ? stringtoken::recased(token, text.toLower()) : token;
    case Trim:
        return isString ? stringtoken::trimmed(token) : token;
    case Cut:
        return isString ? stringtoken::cut(token, m_specification.amount) : token;
    case Strip:
        return isString ? stringtoken::stripped(token, values.value(0)) : token;
    case Affix:
        return isString && !text.isEmpty() ? Outcome(stringtoken::affixed(token, values.value(0), values.value(1)))
                                           : notConvertible;
    case Split:
        return isString ? Outcome(stringtoken::split(token, values.value(0))) : notConvertible;
    case Allowed:
        return values.contains(text) ? token : allowedValueFor(text, values);
    case Boolean:
        return booleanFromText(text);
    case Scale:
        return sign == u"." && !token.contains('.') ? token : numbertext::scaled(token, m_specification.amount);
    case Round:
        return numbertext::rounded(token, m_specification.amount);
    case Integer:
        return numbertext::integer(token);
    case Date:
        return convertedTime(token, text.trimmed());
    default:
        return notConvertible;
    }
}

Conversion::Outcome Conversion::convertedTime(const QByteArray &token, const QString &text) const
{
    if (const auto time = timetext::read(text, m_specification.fromFormat))
        return timetext::write(*time, m_specification.toFormat, m_zone);
    const auto wanted = timetext::read(text, m_specification.toFormat);
    return wanted && timetext::write(*wanted, m_specification.toFormat, {}) == token ? Outcome(token) : notConvertible;
}

std::expected<Replacement::Result, Refusal> Conversion::apply(const JsonIndex &document) const
{
    auto values = select(document);
    if (!values || values->empty())
        return std::unexpected(
            values.error_or(Refusal{.code = Refusal::Code::NothingSelected, .hasNothingToDo = true}));
    if (std::ranges::all_of(*values, [&document](JsonIndex::Token value) { return document.isNull(value); }))
        return std::unexpected(Refusal{.code = Refusal::Code::NotConvertible,
                                       .pointer = document.pointerOf(values->front()),
                                       .hasNothingToDo = true});
    std::ranges::sort(*values);
    Splices changes;
    for (const JsonIndex::Token value : *values) {
        if (!changes.empty() && value <= document.last(changes.rbegin()->first)) // inside a converted value
            continue;
        auto json = converted(document, value);
        if (!json)
            return std::unexpected(Refusal{.code = json.error(), .pointer = document.pointerOf(value)});
        if (*json != document.value(value))
            changes.emplace(value, *std::move(json));
    }
    return Replacement::Result{.bytes = spliced(document, changes), .places = int(changes.size())};
}

} // namespace dlo
