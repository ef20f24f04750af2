// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/typedtime.h"

#include "base/core/typedvalue.h"

#include <QRegularExpression>
#include <QTimeZone>

#include <algorithm>
#include <array>
#include <cmath>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace dlo::typedvalue {

namespace {

using std::chrono::milliseconds;

struct DurationUnit
{
    QLatin1StringView names; //!< each between spaces
    milliseconds length;
};
constexpr std::array durationUnits{
    DurationUnit{" w week weeks woche wochen "_L1, 168h},
    DurationUnit{" d day days tag tage tagen "_L1, 24h},
    DurationUnit{" h hr hrs hour hours std stunde stunden "_L1, 1h},
    DurationUnit{" m min mins minute minutes minuten "_L1, 1min},
    DurationUnit{" s sec secs second seconds sek sekunde sekunden "_L1, 1s},
    DurationUnit{" ms millisecond milliseconds millisekunde millisekunden "_L1, 1ms},
};

struct NamedOffset
{
    QLatin1StringView name;
    int hours;
};
// Only names with one meaning: CST, IST, BST and PST each belong to several zones.
constexpr std::array namedOffsets{NamedOffset{"WET"_L1, 0},  NamedOffset{"WEST"_L1, 1}, NamedOffset{"CET"_L1, 1},
                                  NamedOffset{"CEST"_L1, 2}, NamedOffset{"MEZ"_L1, 1},  NamedOffset{"MESZ"_L1, 2},
                                  NamedOffset{"EET"_L1, 2},  NamedOffset{"EEST"_L1, 3}, NamedOffset{"JST"_L1, 9},
                                  NamedOffset{"EST"_L1, -5}, NamedOffset{"EDT"_L1, -4}, NamedOffset{"MST"_L1, -7},
                                  NamedOffset{"MDT"_L1, -6}, NamedOffset{"PDT"_L1, -7}};

std::optional<milliseconds> scaledBy(std::optional<double> amount, milliseconds unit)
{
    if (!amount || *amount < 0 || *amount >= (unit >= 1h ? 1e6 : 1e10))
        return std::nullopt;
    return milliseconds(std::llround(*amount * double(unit.count())));
}

//! Of "Z", "UTC", "+02:00", "GMT+2" or "Europe/Berlin". Invalid for anything else.
QTimeZone explicitZone(const QString &name)
{
    static const QRegularExpression form(u"\\A(?:z|(?:utc|gmt)?(?:([+-])([0-9]{1,2})(?::?(00|15|30|45))?)?)\\z"_s,
                                         QRegularExpression::CaseInsensitiveOption);
    const auto found = form.match(name);
    if (!found.hasMatch())
        return name.contains(u'/') ? QTimeZone(name.toLatin1()) : QTimeZone();
    const int seconds = found.captured(2).toInt() * 3600 + found.captured(3).toInt() * 60;
    if (seconds > QTimeZone::MaxUtcOffsetSecs)
        return {};
    return QTimeZone::fromSecondsAheadOfUtc(found.captured(1) == u'-' ? -seconds : seconds);
}

//! \a time on \a day, or today if that is invalid, in the zone called \a name. Invalid for an unknown zone.
QDateTime inNamedZone(QDate day, QTime time, const QString &name, const QDateTime &now)
{
    using enum QDateTime::TransitionResolution;
    const auto in = [&](const QTimeZone &zone, QDateTime::TransitionResolution repeatedHour = RelativeToBefore) {
        return QDateTime(day.isValid() ? day : now.toTimeZone(zone).date(), time, zone, repeatedHour);
    };
    if (name.isEmpty())
        return in(now.timeRepresentation());
    if (name == "local"_L1 || name == "lokal"_L1) // DisplayTime::zoneName()
        return in(QTimeZone::LocalTime);
    if (const QTimeZone zone = explicitZone(name); zone.isValid())
        return in(zone);
    for (const QTimeZone &zone : {now.timeRepresentation(), QTimeZone(QTimeZone::LocalTime)}) {
        for (const auto repeatedHour : {PreferBefore, PreferAfter}) {
            if (QDateTime at = in(zone, repeatedHour); at.timeZoneAbbreviation() == name)
                return at;
        }
        // The window labels times of the other season with today's abbreviation too.
        if (now.toTimeZone(zone).timeZoneAbbreviation() == name)
            return in(zone);
    }
    const auto named = std::ranges::find(namedOffsets, name, &NamedOffset::name);
    return named == namedOffsets.end() ? QDateTime() : in(QTimeZone::fromSecondsAheadOfUtc(named->hours * 3600));
}

//! Removes the date from the start of \a text. Invalid: there is none.
std::expected<QDate, TimeFault> takeDate(QString &text, const QDateTime &now)
{
    static const QRegularExpression form(u"\\A(?:([0-9]{1,4})([-/.])([0-9]{1,2})\\2([0-9]{1,4})(?![0-9])"
                                         "|(yesterday|today|tomorrow)\\b)"_s,
                                         QRegularExpression::CaseInsensitiveOption);
    const auto found = form.match(text);
    if (!found.hasMatch())
        return QDate();
    const QString first = found.captured(1);
    const QString last = found.captured(4);
    const int month = found.captured(3).toInt();
    QDate day;
    if (found.hasCaptured(5))
        day = now.date().addDays(
            QStringList{u"yesterday"_s, u"today"_s, u"tomorrow"_s}.indexOf(found.captured(5).toLower()) - 1);
    else if (first.size() == 4)
        day = QDate(first.toInt(), month, last.toInt());
    else if (last.size() == 4 && found.captured(2) == u'.')
        day = QDate(last.toInt(), month, first.toInt());
    else
        return std::unexpected(TimeFault::AmbiguousDate);
    if (!day.isValid())
        return std::unexpected(TimeFault::NotATime);
    text.remove(0, found.capturedLength());
    return day;
}

std::expected<Moment, TimeFault> clockMoment(QDate day, const QString &text, const QDateTime &now)
{
    static const QRegularExpression form(
        u"\\A(?:[Tt]|,? )?([0-9]{1,2})(?::([0-9]{2})(?::([0-9]{2})(?:[.,]([0-9]+))?)?)?"
        " ?([A-Za-z+-][A-Za-z0-9/_:+-]*)?\\z"_s);
    const auto found = form.match(text);
    const bool hasMinute = found.hasCaptured(2);
    if (!found.hasMatch() || (!hasMinute && !(day.isValid() && text.startsWith(u'T'))))
        return std::unexpected(TimeFault::NotATime);
    const QString fraction = found.captured(4).left(3);
    const int hour = found.captured(1).toInt();
    const bool endOfDay = hour == 24 && day.isValid();
    const QTime time(endOfDay ? 0 : hour, found.captured(2).toInt(), found.captured(3).toInt(),
                     fraction.leftJustified(3, u'0').toInt());
    if (!time.isValid() || (endOfDay && time != QTime(0, 0)))
        return std::unexpected(TimeFault::NotATime);
    const QDateTime at = inNamedZone(endOfDay ? day.addDays(1) : day, time, found.captured(5), now);
    if (!at.isValid())
        return std::unexpected(TimeFault::UnknownZone);
    qint64 length = hasMinute ? 60'000 : 3'600'000;
    if (found.hasCaptured(3))
        length = std::array{1000, 100, 10, 1}.at(size_t(fraction.size()));
    return Moment{at.toMSecsSinceEpoch(), at.toMSecsSinceEpoch() + length};
}

} // namespace

std::expected<Moment, TimeFault> moment(QStringView text, const QDateTime &now)
{
    static const QRegularExpression epoch(u"\\A[0-9]{10}([0-9]{3})?\\z"_s);
    QString rest = unwrapped(text).simplified();
    if (rest.compare("now"_L1, Qt::CaseInsensitive) == 0)
        return Moment{now.toMSecsSinceEpoch(), now.toMSecsSinceEpoch()};
    if (const auto found = epoch.match(rest); found.hasMatch()) {
        const qint64 length = found.hasCaptured(1) ? 1 : 1000;
        return Moment{rest.toLongLong() * length, (rest.toLongLong() + 1) * length};
    }
    const auto day = takeDate(rest, now);
    if (!day)
        return std::unexpected(day.error());
    if (!day->isValid() || !rest.isEmpty())
        return clockMoment(*day, rest, now);
    const QTimeZone zone = now.timeRepresentation();
    return Moment{day->startOfDay(zone).toMSecsSinceEpoch(), day->addDays(1).startOfDay(zone).toMSecsSinceEpoch()};
}

std::optional<milliseconds> duration(QStringView text, std::optional<milliseconds> bareUnit)
{
    // Without the "M" that means months.
    static const QRegularExpression iso(u"\\Ap([0-9.]+[wd])?(?:t([0-9.hms]+))?\\z"_s);
    static const QRegularExpression part(u"\\G([0-9.,][^a-z]*?)( ?)([a-z]+)\\.?(?:,? )?"_s);
    QString plain = unwrapped(text).simplified().toLower();
    if (const auto bare = number(plain))
        return bareUnit ? scaledBy(bare, *bareUnit) : std::nullopt;
    plain.replace(iso, u"\\1\\2"_s);
    milliseconds sum{};
    auto unit = durationUnits.begin();
    qsizetype at = 0;
    do {
        const auto found = part.match(plain, at);
        const QString name = u' ' + found.captured(3) + u' ';
        unit = std::find_if(unit, durationUnits.end(), [&name](const auto &each) { return each.names.contains(name); });
        if (unit == durationUnits.end()) // unknown, repeated, or larger than the one before
            return std::nullopt;
        // Only the window's own spelling, "1.200 s", depends on the language.
        const auto read = found.capturedLength(2) > 0 ? quantity : number;
        const auto length = scaledBy(read(found.captured(1)), unit->length);
        if (!length)
            return std::nullopt;
        sum += *length;
        at = found.capturedEnd();
        ++unit;
    } while (at < plain.size());
    return sum;
}

std::optional<milliseconds> age(QStringView text)
{
    static const QRegularExpression past(u"\\Avor | ago\\z"_s, QRegularExpression::CaseInsensitiveOption);
    return duration(unwrapped(text).simplified().remove(past));
}

std::expected<qint64, TimeFault> pastTime(QStringView text, const QDateTime &now)
{
    if (const auto ago = age(text))
        return now.toMSecsSinceEpoch() - ago->count();
    return moment(text, now).transform([](const Moment &named) { return named.from; });
}

} // namespace dlo::typedvalue
