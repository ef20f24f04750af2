// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "change/values/conversion.h"

#include "content/exactstring.h"
#include "content/fieldpath.h"
#include "content/jsonpath/select.h"
#include "content/jsonsplice.h"
#include "change/values/lookupfield.h"

#include <QDateTime>
#include <QRegularExpression>
#include <QTimeZone>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

constexpr auto isoFormat = "iso"_L1;

//! Milliseconds per unit of a format that is a number; otherwise 0.
qint64 epochUnit(const QString &format)
{
    return format == "seconds"_L1 ? 1000 : qint64(format == "milliseconds"_L1);
}

//! Letters that QDateTime does not know, as in YYYY-MM-DD or .SSS, would be copied into the value.
bool isDateFormat(const QString &format)
{
    static const QRegularExpression pattern(
        uR"(\A(?=.*yyyy)(?=.*M)(?=.*d)([yMdHhmsztTZ]|AP|ap|'[^']*'|[^\p{L}'%])++\z)"_s);
    // Months for minutes, or 24 hours with AM and PM.
    static const QRegularExpression confused(u"M[^M]+M|H.*(AP|ap)"_s);
    return format == isoFormat || epochUnit(format) != 0 || (format.contains(pattern) && !format.contains(confused));
}

//! A time without a zone is in UTC.
QDateTime readDate(const QString &text, const QString &format)
{
    if (const qint64 unit = epochUnit(format); unit != 0) {
        // From 1973 to 5138, no count of seconds is also one of milliseconds.
        const qint64 count = text.toLongLong();
        const bool isPlausible = count >= 100'000'000'000 / unit && count < 100'000'000'000'000 / unit;
        return isPlausible ? QDateTime::fromMSecsSinceEpoch(count * unit, QTimeZone::UTC) : QDateTime();
    }
    if (format == isoFormat) {
        static const QRegularExpression iso(
            uR"(\A(\d{4}-\d\d-\d\d)(?:[T ]([\d:]+(?:[.,]\d{1,3})?)\d*(Z|[+-][\d:]+)?)?\z)"_s);
        const auto parts = iso.match(text);
        return QDateTime::fromString(parts.captured(1) + u'T' + (parts.hasCaptured(2) ? parts.captured(2) : u"00:00"_s)
                                         + (parts.hasCaptured(3) ? parts.captured(3) : u"Z"_s),
                                     Qt::ISODateWithMs);
    }
    static const QRegularExpression literal(u"'[^']*'"_s);
    static const QRegularExpression definiteZone(uR"(\dZ|\b(Z|UTC|GMT)\b|[+-]\d\d:?\d\d\z)"_s); // unlike CST or IST
    if (QString(format).remove(literal).contains(u't'))
        return text.contains(definiteZone) ? QDateTime::fromString(text, format) : QDateTime();
    return QDateTime::fromString(text + " UTC"_L1, format + " t"_L1);
}

QByteArray dateToken(const QDateTime &time, const QString &format)
{
    if (const qint64 unit = epochUnit(format); unit != 0)
        return QByteArray::number(time.toMSecsSinceEpoch() / unit);
    if (format != isoFormat && !format.contains(u'h', Qt::CaseInsensitive)) // the day as it was written
        return exactstring::quoted(time.toString(format).toUtf8());
    const QDateTime utc = time.toUTC();
    const auto iso = utc.time().msec() == 0 ? Qt::ISODate : Qt::ISODateWithMs;
    return exactstring::quoted((format == isoFormat ? utc.toString(iso) : utc.toString(format)).toUtf8());
}

} // namespace

std::expected<QByteArray, Refusal::Code> numberFromText(const QByteArray &text, bool mayGroupWithDots)
{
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

std::expected<Conversion, ChangeError> Conversion::of(const ConvertSpecification &specification)
{
    Conversion conversion;
    conversion.m_specification = specification;
    conversion.m_path = FieldPath::singleField(specification.place);
    const auto field = FieldPath::parse(specification.place);
    if (!field && specification.place.startsWith(u'$'))
        return std::unexpected(field.error());
    if (field && field->query() && (conversion.m_path.empty() || specification.place.startsWith(u'$'))) {
        conversion.m_query = *field->query();
    } else if (conversion.m_path.empty()) {
        return std::unexpected(ChangeError{
            .code = ChangeError::Code::BadField, .part = ChangeError::Part::Place, .detail = specification.place});
    }
    for (const QString &format : {specification.fromFormat, specification.toFormat}) {
        if (specification.to == ConvertSpecification::To::Date && !isDateFormat(format))
            return std::unexpected(ChangeError{
                .code = ChangeError::Code::BadDateFormat, .part = ChangeError::Part::With, .detail = format});
    }
    return conversion;
}

std::expected<std::vector<JsonIndex::Token>, Refusal> Conversion::select(const JsonIndex &document) const
{
    if (Work work; m_query)
        return jsonpath::select(document, *m_query, work);
    if (const auto value = pointerpath::find(document, m_path))
        return std::vector{*value};
    return std::unexpected(Refusal{.code = Refusal::Code::PathNotFound, .pointer = pointerpath::write(m_path)});
}

std::expected<QByteArray, Refusal::Code> Conversion::converted(const JsonIndex &document, JsonIndex::Token value) const
{
    using To = ConvertSpecification::To;
    const QByteArray token = document.token(value).toByteArray();
    const bool isString = document.isString(value);
    const QByteArray bytes = isString ? exactstring::unescape(token) : token;
    if (document.isContainer(value) || document.isNull(value) || exactstring::hasLoneSurrogate(bytes))
        return std::unexpected(Refusal::Code::NotConvertible);
    const QString text = exactstring::shown(bytes);
    const auto rewritten
        = [&](const QString &now) { return !isString || now == text ? token : exactstring::quoted(now.toUtf8()); };
    switch (m_specification.to) {
    case To::Number:
        return numberFromText(bytes, isString);
    case To::Text:
        return isString ? token : exactstring::quoted(token);
    case To::Upper:
        return rewritten(text.toUpper());
    case To::Lower:
        return rewritten(text.toLower());
    case To::Trim:
        return rewritten(text.trimmed());
    case To::Date:
        break;
    }
    if (const QDateTime time = readDate(text.trimmed(), m_specification.fromFormat); time.isValid())
        return dateToken(time, m_specification.toFormat);
    return std::unexpected(Refusal::Code::NotConvertible);
}

std::expected<Replacement::Result, Refusal> Conversion::apply(const JsonIndex &document) const
{
    const auto values = select(document);
    if (!values || values->empty())
        return std::unexpected(values.error_or(Refusal{.code = Refusal::Code::NothingSelected}));
    Splices changes;
    for (const JsonIndex::Token value : *values) {
        const auto token = converted(document, value);
        if (!token)
            return std::unexpected(Refusal{.code = token.error(), .pointer = document.pointerOf(value)});
        if (*token != document.token(value))
            changes.emplace(value, *token);
    }
    return Replacement::Result{.bytes = spliced(document, changes), .places = int(changes.size())};
}

} // namespace dlo
