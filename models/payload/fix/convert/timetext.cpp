// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fix/convert/timetext.h"

#include "payload/fix/values/numerictime.h"
#include "payload/fields/exactstring.h"

#include <QRegularExpression>

#include <array>

using namespace Qt::StringLiterals;

namespace dlo::timetext {

namespace {

constexpr std::array epochFormats{seconds, milliseconds, "microseconds"_L1, "nanoseconds"_L1};
constexpr auto zonePattern
    = R"((?: ?(?<zulu>[Zz]|UTC|GMT)?(?:(?<offset>[+-]\d\d(?::?\d\d)?)(?: [A-Z]{3,5}| \([\w ]+\))?)?(?:\[[\w/+-]+\])?))"_L1;

//! The digits that a count in \a format has after those of the seconds.
std::optional<qsizetype> epochDigits(const QString &format)
{
    const auto found = std::ranges::find(epochFormats, format);
    return found == epochFormats.end() ? std::nullopt : std::optional(3 * (found - epochFormats.begin()));
}

bool isIso(const QString &format)
{
    return format == iso || format == isoUtc || format == isoLocal;
}

QString withoutLiterals(QString format)
{
    static const QRegularExpression literal(u"'[^']*'"_s);
    return format.remove(literal);
}

bool statesUtc(const QString &format)
{
    return format.contains(u'Z') || format.contains("UTC"_L1) || format.contains("GMT"_L1) || format.contains("+00"_L1);
}

//! Takes the groups of zonePattern. False for an impossible offset.
bool readZone(Time &time, const QRegularExpressionMatch &match)
{
    const QStringView offset = match.capturedView(u"offset");
    if (offset.isEmpty()) {
        if (match.hasCaptured(u"zulu"))
            time.offset = 0;
        return true;
    }
    const int hours = offset.sliced(1, 2).toInt();
    const int minutes = offset.size() > 3 ? offset.last(2).toInt() : 0;
    time.offset = (offset.front() == u'-' ? -60 : 60) * (hours * 60 + minutes);
    time.spellsZeroOffset = offset == u"+00:00";
    return hours <= 14 && minutes < 60;
}

std::optional<Time> readEpoch(const QString &text, qsizetype digits)
{
    static const QRegularExpression count(uR"(\A(?|([1-9]\d*)(?:\.(\d+))?|/Date\((\d+)(?:[+-]\d{4})?\)/)\z)"_s);
    const auto match = count.match(text);
    const QString whole = match.captured(1);
    // From 1973 to 5138, a count is plausible in only one unit.
    if (whole.size() - digits < 9 || whole.size() - digits > 11)
        return std::nullopt;
    const QString fraction = whole.last(digits) + match.captured(2);
    return Time{.clock = QDateTime::fromSecsSinceEpoch(whole.chopped(digits).toLongLong(), QTimeZone::UTC),
                .fraction = fraction.count(u'0') == fraction.size() ? QString() : fraction,
                .offset = 0};
}

std::optional<Time> readIso(const QString &text)
{
    static const QRegularExpression pattern(
        uR"(\A(\d{4})[-/.](\d\d?)[-/.](\d\d?)(?:[Tt ](\d\d?)(?::(\d\d)(?::(\d\d)(?:[.,](\d+))?)?)?)"_s + zonePattern
        + uR"()?\z)"_s);
    const auto match = pattern.match(text);
    const auto part = [&match](int group) { return match.capturedView(group).toInt(); };
    const QDate day(part(1), part(2), part(3));
    const QTime clock(part(4), part(5), part(6));
    Time time{.clock = QDateTime(day, clock, QTimeZone::UTC),
              .fraction = match.captured(7),
              .hasTimeOfDay = match.hasCaptured(4)};
    return day.isValid() && clock.isValid() && readZone(time, match) ? std::optional(time) : std::nullopt;
}

std::optional<Time> readFormatted(QString text, QString format)
{
    static const QRegularExpression definiteZone(uR"(\dZ|\b(Z|UTC|GMT)\b|[+-]\d\d:?\d\d\z)"_s); // unlike CST or IST
    static const QRegularExpression ending(uR"((?:(?<=:\d\d:\d\d|\d{6})[.,](\d+))?)"_s + zonePattern + uR"(\z)"_s);
    static const QRegularExpression finalFraction(uR"([.,]z+\z)"_s);
    if (const QDateTime clock = readNumericTime(text, format); clock.isValid())
        return Time{.clock = clock,
                    .offset = statesUtc(format) ? std::optional(0) : std::nullopt,
                    .hasTimeOfDay = format.contains(u'H')};
    const QString fields = withoutLiterals(format);
    Time time{.hasTimeOfDay = fields.contains(u'h', Qt::CaseInsensitive)};
    QDateTime parsed;
    if (fields.contains(u't')) {
        parsed = text.contains(definiteZone) ? QDateTime::fromString(text, format) : QDateTime();
        time.offset = parsed.offsetFromUtc();
    } else {
        parsed = QDateTime::fromString(text + " UTC"_L1, format + " t"_L1);
        if (statesUtc(format))
            time.offset = 0;
        // A fraction and a zone may follow although the format does not name them.
        const auto end = ending.match(text);
        if (!parsed.isValid() && time.hasTimeOfDay && end.capturedLength() > 0 && readZone(time, end)) {
            time.fraction = end.captured(1);
            text.truncate(end.capturedStart());
            parsed = QDateTime::fromString(text + " UTC"_L1, format.remove(finalFraction) + " t"_L1);
        }
    }
    if (!parsed.isValid())
        return std::nullopt;
    const int fraction = parsed.time().msec();
    if (fraction != 0)
        time.fraction = QString::number(fraction).rightJustified(3, u'0');
    time.clock = QDateTime(parsed.date(), parsed.time().addMSecs(-fraction), QTimeZone::UTC);
    return time;
}

QByteArray isoToken(const QDateTime &clock, const QString &fraction, const QString &zone)
{
    const QString text
        = clock.toString(Qt::ISODate).chopped(1) + (fraction.isEmpty() ? QString() : u'.' + fraction) + zone;
    return '"' + text.toLatin1() + '"';
}

QByteArray formattedToken(const QDateTime &clock, const QString &fraction, const QString &format)
{
    return exactstring::quoted(clock.addMSecs(fraction.leftJustified(3, u'0', true).toInt()).toString(format).toUtf8());
}

} // namespace

bool isFormat(const QString &format)
{
    // Letters that QDateTime does not know, as in YYYY-MM-DD or .SSS, would be copied into the value.
    static const QRegularExpression pattern(
        uR"(\A(?=.*yyyy)(?=.*M)(?=.*d)([yMdHhmsztTZ]|AP|ap|'[^']*'|[^\p{L}'%])++\z)"_s);
    // Months for minutes, or 24 hours with AM and PM.
    static const QRegularExpression confused(u"M[^M]+M|H.*(AP|ap)"_s);
    return isIso(format) || epochDigits(format) || (format.contains(pattern) && !format.contains(confused));
}

QTimeZone zoneNamed(const QString &name)
{
    if (name.isEmpty())
        return {};
    if (const auto time = readIso("2000-01-01T00:00:00"_L1 + name); time && time->offset)
        return QTimeZone::fromSecondsAheadOfUtc(*time->offset);
    return QTimeZone::isTimeZoneIdAvailable(name.toUtf8()) ? QTimeZone(name.toUtf8()) : QTimeZone();
}

QString offsetText(int offset)
{
    const int minutes = std::abs(offset) / 60;
    return QString::asprintf("%c%02d:%02d", offset < 0 ? '-' : '+', minutes / 60, minutes % 60);
}

std::optional<Time> read(const QString &text, const QString &format)
{
    constexpr qsizetype longest = 120;
    if (text.size() > longest)
        return std::nullopt;
    if (const auto digits = epochDigits(format))
        return readEpoch(text, *digits);
    return isIso(format) ? readIso(text) : readFormatted(text, format);
}

std::expected<QByteArray, Refusal::Code> write(Time time, const QString &format, const QTimeZone &zone)
{
    const auto digits = epochDigits(format);
    if (format == isoLocal)
        return isoToken(time.clock, time.fraction, {});
    if (!digits && !isIso(format)) {
        const QString fields = withoutLiterals(format);
        const bool staysLocal = !time.offset && !zone.isValid() && !statesUtc(format) && !fields.contains(u't');
        if (staysLocal || !fields.contains(u'h', Qt::CaseInsensitive))
            return formattedToken(time.clock, time.fraction, format);
    }
    if (!time.offset) {
        if (!zone.isValid())
            return std::unexpected(Refusal::Code::NoTimeZone);
        const QDateTime local(time.clock.date(), time.clock.time(), zone, QDateTime::TransitionResolution::Reject);
        if (!local.isValid()) // skipped or repeated when the clocks changed
            return std::unexpected(Refusal::Code::NotConvertible);
        time.offset = local.offsetFromUtc();
    }
    if (format == iso)
        return isoToken(time.clock, time.fraction,
                        *time.offset != 0 || time.spellsZeroOffset ? offsetText(*time.offset) : u"Z"_s);
    const QDateTime utc = time.clock.addSecs(-*time.offset);
    if (!digits)
        return format == isoUtc ? isoToken(utc, time.fraction, u"Z"_s) : formattedToken(utc, time.fraction, format);
    const qint64 unit = u"1"_s.leftJustified(*digits + 1, u'0').toLongLong();
    qint64 count = 0;
    if (qMulOverflow(utc.toSecsSinceEpoch(), unit, &count)
        || qAddOverflow(count, time.fraction.leftJustified(*digits, u'0', true).toLongLong(), &count))
        return std::unexpected(Refusal::Code::NotConvertible);
    return QByteArray::number(count);
}

QStringList formatsOf(const QString &text)
{
    static const QRegularExpression year(uR"((19|20)\d\d)"_s);
    static const QRegularExpression numeric(uR"(\A\d\d?([-/.])\d\d?\1\d{4})"_s);
    static const QRegularExpression monthName(u"Jan|Feb|Mar|Apr|May|Ju[nl]|Aug|Sep|Oct|Nov|Dec"_s,
                                              QRegularExpression::CaseInsensitiveOption);
    if (read(text, iso))
        return {iso};
    QStringList formats;
    if (text.contains(year)) {
        QStringList days;
        if (const auto match = numeric.match(text); match.hasMatch()) {
            days = {u"d%1M%1yyyy"_s.arg(match.captured(1)), u"M%1d%1yyyy"_s.arg(match.captured(1))};
        } else if (text.contains(monthName)) {
            days = {u"ddd, d MMM yyyy"_s, u"ddd MMM d yyyy"_s, u"d MMM yyyy"_s,  u"d MMMM yyyy"_s,
                    u"d-MMM-yyyy"_s,      u"MMM d, yyyy"_s,    u"MMMM d, yyyy"_s};
            formats = {u"ddd MMM d HH:mm:ss t yyyy"_s, u"ddd MMM d HH:mm:ss yyyy"_s};
        } else if (text.indexOf(year) == 0) {
            formats = {u"yyyyMMdd"_s, u"yyyyMMddTHHmmss"_s, u"yyyyMMddHHmmss"_s};
        }
        for (const QString &day : std::as_const(days)) {
            formats += day;
            for (const auto clock : {" H:mm:ss"_L1, " H:mm"_L1, " h:mm:ss AP"_L1, " h:mm AP"_L1})
                formats << day + clock << day + u',' + clock;
        }
    }
    const auto fails = [&text](const QString &format) { return !read(text, format); };
    formats.removeIf(fails);
    if (formats.isEmpty()) {
        formats = QStringList(epochFormats.begin(), epochFormats.end());
        formats.removeIf(fails);
    }
    return formats;
}

} // namespace dlo::timetext
