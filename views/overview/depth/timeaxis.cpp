// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/depth/timeaxis.h"

#include "base/core/displaytime.h"

#include <QDateTime>
#include <QLocale>

#include <algorithm>
#include <array>

namespace dlo {

namespace {

using namespace Qt::StringLiterals;

constexpr EpochMs second = 1000;
constexpr EpochMs minute = 60 * second;
constexpr EpochMs hour = 60 * minute;
constexpr EpochMs day = 24 * hour;

constexpr std::array tickSteps{10 * second, 30 * second, minute,  2 * minute, 5 * minute, 10 * minute,
                               15 * minute, 30 * minute, hour,    2 * hour,   3 * hour,   6 * hour,
                               12 * hour,   day,         2 * day, 7 * day,    14 * day,   28 * day};

//! A stretch with one distance to UTC.
struct Stretch
{
    DepthSpan span;
    EpochMs offset;
};

EpochMs offsetAt(EpochMs at, const QTimeZone &zone)
{
    return EpochMs(zone.offsetFromUtc(QDateTime::fromMSecsSinceEpoch(at, QTimeZone::UTC))) * second;
}

//! The moment in (from, to] from which the distance to UTC is another than at \a from.
EpochMs changeIn(EpochMs from, EpochMs to, const QTimeZone &zone)
{
    const EpochMs before = offsetAt(from, zone);
    while (to - from > second) {
        const EpochMs middle = from + (to - from) / 2;
        (offsetAt(middle, zone) == before ? from : to) = middle;
    }
    return to / second * second;
}

std::vector<Stretch> stretches(const DepthSpan &span, const QTimeZone &zone)
{
    std::vector<Stretch> result{{span, offsetAt(span.from, zone)}};
    for (EpochMs at = span.from; at < span.to;) {
        const EpochMs next = std::min(at + day, span.to);
        if (offsetAt(next, zone) != result.back().offset) {
            const EpochMs change = changeIn(at, next, zone);
            result.back().span.to = change - 1;
            result.push_back({{change, span.to}, offsetAt(change, zone)});
        }
        at = next;
    }
    return result;
}

//! Of the days: every one, or those from which on \a step days are counted; weeks begin where the calendar says.
bool isRoundDay(QDate date, EpochMs step)
{
    const qint64 count = step / day;
    if (count < 7)
        return date.toJulianDay() % count == 0;
    // Days since a Monday, moved to what a week begins with here.
    const qint64 since = date.toJulianDay() - (int(QLocale().firstDayOfWeek()) - 1);
    return since % count == 0;
}

QList<TimeTick> dayTicks(const DepthSpan &span, EpochMs step, const QTimeZone &zone)
{
    QList<TimeTick> ticks;
    QDate date = QDateTime::fromMSecsSinceEpoch(span.from, zone).date();
    const QDate last = QDateTime::fromMSecsSinceEpoch(span.to, zone).date();
    for (; date <= last; date = date.addDays(1)) {
        if (!isRoundDay(date, step))
            continue;
        const EpochMs at = date.startOfDay(zone).toMSecsSinceEpoch();
        if (span.contains(at))
            ticks.append({at, date.toString(Qt::ISODate), true});
    }
    return ticks;
}

QList<TimeTick> clockTicks(const std::vector<Stretch> &parts, EpochMs step, const QTimeZone &zone)
{
    QList<TimeTick> ticks;
    QList<EpochMs> local;
    for (const Stretch &part : parts) {
        EpochMs wall = (part.span.from + part.offset + step - 1) / step * step;
        for (; wall - part.offset <= part.span.to; wall += step) {
            // Wall clock as if it were UTC: no zone has to be asked for each label.
            const QDateTime shown = QDateTime::fromMSecsSinceEpoch(wall, QTimeZone::UTC);
            const bool midnight = wall % day == 0;
            ticks.append({wall - part.offset,
                          midnight ? shown.date().toString(Qt::ISODate)
                                   : shown.toString(step < minute ? u"HH:mm:ss"_s : u"HH:mm"_s),
                          midnight});
            local.append(wall);
        }
    }
    for (qsizetype i = 0; i < ticks.size() && parts.size() > 1; ++i) {
        if (local.count(local[i]) > 1)
            ticks[i].label += u' ' + DisplayTime::zoneName(QDateTime::fromMSecsSinceEpoch(ticks[i].at, zone));
    }
    return ticks;
}

} // namespace

QList<TimeTick> timeTicks(const DepthSpan &span, int most, const QTimeZone &zone)
{
    if (span.length() <= 0)
        return {};
    const auto fits = [&](EpochMs step) { return span.length() / step < std::max(most, 1); };
    const auto *const step = std::ranges::find_if(tickSteps, fits);
    if (step == tickSteps.end())
        return dayTicks(span, tickSteps.back() * (span.length() / tickSteps.back() / std::max(most, 1) + 1), zone);
    return *step >= day ? dayTicks(span, *step, zone) : clockTicks(stretches(span, zone), *step, zone);
}

} // namespace dlo
