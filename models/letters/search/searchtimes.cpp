// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "letters/search/searchtimes.h"

#include <QTimeZone>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

struct TimeUnit
{
    char16_t name;
    qint64 seconds;
};
constexpr std::array timeUnits{TimeUnit{u's', 1}, TimeUnit{u'm', 60}, TimeUnit{u'h', 3600}, TimeUnit{u'd', 86'400},
                               TimeUnit{u'w', 604'800}};
constexpr qsizetype mostDigits = 6; //!< of a duration

//! A point in time, and where what it names ends: of a day the next midnight.
struct Piece
{
    EpochMs from = 0;
    EpochMs before = 0;
    bool isAge = false; //!< of a duration: from is so long ago, before is now; Ahead the other way round
};

//! What a line says now, which does not change while it is read.
struct Sense
{
    const QDateTime &now;
    bool ahead;
};

Piece dayOf(const QDate &day, const QDateTime &now)
{
    return {day.startOfDay(now.timeZone()).toMSecsSinceEpoch(),
            day.addDays(1).startOfDay(now.timeZone()).toMSecsSinceEpoch()};
}

bool isDigits(QStringView text)
{
    return !text.isEmpty() && std::ranges::all_of(text, [](QChar c) { return c >= u'0' && c <= u'9'; });
}

std::optional<Piece> readDuration(QStringView text, const Sense &sense)
{
    const QStringView digits = text.chopped(1);
    const auto unit = std::ranges::find(timeUnits, text.back().toLower().unicode(), &TimeUnit::name);
    if (unit == timeUnits.end() || !isDigits(digits) || digits.size() > mostDigits)
        return std::nullopt;
    const EpochMs now = sense.now.toMSecsSinceEpoch();
    const qint64 duration = digits.toLongLong() * unit->seconds * 1000;
    return sense.ahead ? Piece{now, now + duration, true} : Piece{now - duration, now, true};
}

std::optional<Piece> readMoment(QStringView text, const QDateTime &now)
{
    const qsizetype mark = text.indexOf(u'T');
    const QDate day = QDate::fromString(text.first(mark), u"yyyy-MM-dd"_s);
    QStringView clock = text.sliced(mark + 1);
    const bool utc = clock.endsWith(u'Z');
    if (utc)
        clock.chop(1);
    const bool seconds = clock.size() > 5;
    const QTime time = QTime::fromString(clock, seconds ? u"HH:mm:ss"_s : u"HH:mm"_s);
    if (!day.isValid() || !time.isValid())
        return std::nullopt;
    const QDateTime at(day, time, utc ? QTimeZone(QTimeZone::UTC) : now.timeZone());
    const EpochMs from = at.toMSecsSinceEpoch();
    return Piece{from, from + (seconds ? 1000 : 60'000)};
}

std::optional<Piece> readPiece(QStringView text, const Sense &sense)
{
    const QDateTime &now = sense.now;
    if (text.isEmpty())
        return std::nullopt;
    if (text.compare("now"_L1, Qt::CaseInsensitive) == 0)
        return Piece{now.toMSecsSinceEpoch(), now.toMSecsSinceEpoch()};
    if (text.compare("today"_L1, Qt::CaseInsensitive) == 0)
        return dayOf(now.date(), now);
    if (text.compare("yesterday"_L1, Qt::CaseInsensitive) == 0)
        return dayOf(now.date().addDays(-1), now);
    if (text.compare("tomorrow"_L1, Qt::CaseInsensitive) == 0)
        return dayOf(now.date().addDays(1), now);
    if (text.contains(u'T'))
        return readMoment(text, now);
    if (const QDate day = QDate::fromString(text, u"yyyy-MM-dd"_s); day.isValid())
        return dayOf(day, now);
    return readDuration(text, sense);
}

std::optional<SearchStretch> readTimeRange(QStringView first, QStringView second, const Sense &sense)
{
    const auto from = readPiece(first, sense);
    const auto before = readPiece(second, sense);
    if ((first.isEmpty() && second.isEmpty()) || (!from && !first.isEmpty()) || (!before && !second.isEmpty()))
        return std::nullopt;
    SearchStretch stretch;
    if (from) // Ahead "1h..3h" begins in an hour
        stretch.from = from->isAge && sense.ahead ? from->before : from->from;
    if (before) // "3h..1h" ends an hour ago
        stretch.before = before->isAge && !sense.ahead ? before->from : before->before;
    return stretch;
}

} // namespace

std::optional<SearchStretch> readStretch(QStringView text, const QDateTime &now, TimeSense timeSense)
{
    const Sense sense{now, timeSense == TimeSense::Ahead};
    if (const qsizetype dots = text.indexOf(".."_L1); dots >= 0)
        return readTimeRange(text.first(dots), text.sliced(dots + 2), sense);
    const bool after = text.startsWith(u'>');
    const bool before = text.startsWith(u'<');
    const bool with = (after || before) && text.sliced(1).startsWith(u'=');
    const auto piece = readPiece(text.sliced((after || before ? 1 : 0) + (with ? 1 : 0)), sense);
    if (!piece)
        return std::nullopt;
    if (piece->isAge && (after || before)) {
        const EpochMs edge = sense.ahead ? piece->before : piece->from;
        return after == sense.ahead ? SearchStretch{.from = edge} : SearchStretch{.before = edge};
    }
    if (after)
        return SearchStretch{.from = with ? piece->from : piece->before};
    if (before)
        return SearchStretch{.before = with ? piece->before : piece->from};
    return SearchStretch{piece->from, piece->before};
}

} // namespace dlo
