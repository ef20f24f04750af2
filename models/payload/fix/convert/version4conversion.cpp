// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fix/convert/version4conversion.h"

#include "payload/fix/values/conversion.h"
#include "payload/fields/exactstring.h"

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

std::expected<QByteArray, Refusal::Code> convertedAsInVersion4(const step::Convert &conversion, QByteArrayView value)
{
    using To = step::Convert::To;
    const QByteArray token = value.toByteArray();
    const bool isString = token.startsWith('"');
    const QByteArray bytes = isString ? exactstring::unescape(token) : token;
    if (token.startsWith('{') || token.startsWith('[') || token == "null" || exactstring::hasLoneSurrogate(bytes))
        return std::unexpected(Refusal::Code::NotConvertible);
    const QString text = exactstring::shown(bytes);
    const auto rewritten
        = [&](const QString &now) { return !isString || now == text ? token : exactstring::quoted(now.toUtf8()); };
    switch (conversion.to) {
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
    default:
        break;
    }
    if (const QDateTime time = readDate(text.trimmed(), conversion.fromFormat); time.isValid())
        return dateToken(time, conversion.toFormat);
    return std::unexpected(Refusal::Code::NotConvertible);
}

} // namespace dlo
