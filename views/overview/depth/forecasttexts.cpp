// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/depth/forecasttexts.h"

#include <QCoreApplication>

#include <algorithm>
#include <climits>
#include <cmath>

namespace dlo::forecasttexts {

namespace {

using Kind = Forecast::Kind;

struct Tr
{
    Q_DECLARE_TR_FUNCTIONS(Tr)
};

constexpr double perMinuteFrom = 1000; //!< an hour; from there on the minute is the better unit

struct Rate
{
    int count = 0;
    bool perMinute = false;
};

//! What a figure is worth that lies somewhere between these.
int figuresOf(double least, double most)
{
    return most > 2 * least ? 1 : 2;
}

//! To \a figures significant figures, and whole.
double rounded(double value, int figures)
{
    if (value < 1)
        return std::round(value);
    const double magnitude = std::pow(10, std::floor(std::log10(value)) - (figures - 1));
    return magnitude <= 1 ? std::round(value) : std::round(value / magnitude) * magnitude;
}

Rate rateOf(const Forecast &forecast)
{
    double perHour = std::abs(forecast.perHour);
    const double least = std::min(std::abs(forecast.leastPerHour), std::abs(forecast.mostPerHour));
    const double most = std::max(std::abs(forecast.leastPerHour), std::abs(forecast.mostPerHour));
    const int figures = figuresOf(least, most);
    const bool perMinute = perHour >= perMinuteFrom;
    if (perMinute)
        perHour /= 60;
    return {.count = int(std::clamp(rounded(std::max(perHour, 1.0), figures), 1.0, double(INT_MAX))),
            .perMinute = perMinute};
}

QString rate(const Forecast &forecast)
{
    const auto [count, perMinute] = rateOf(forecast);
    if (forecast.kind == Kind::Growing)
        return perMinute ? Tr::tr("growing by about %Ln/min", nullptr, count)
                         : Tr::tr("growing by about %Ln/h", nullptr, count);
    if (forecast.kind == Kind::Shrinking)
        return perMinute ? Tr::tr("shrinking by about %Ln/min", nullptr, count)
                         : Tr::tr("shrinking by about %Ln/h", nullptr, count);
    return forecast.kind == Kind::Steady ? Tr::tr("steady") : QString();
}

QString ahead(const Forecast &forecast)
{
    if (forecast.doublesIn)
        return Tr::tr("doubles in about %1", "a time, as in 11 min").arg(duration(*forecast.doublesIn));
    if (forecast.emptyIn)
        return Tr::tr("empty in about %1", "a time, as in 40 min").arg(duration(*forecast.emptyIn));
    return {};
}

} // namespace

QString sentence(const Forecast &forecast)
{
    const QString then = ahead(forecast);
    return then.isEmpty()
        ? rate(forecast)
        : Tr::tr("%1, %2", "growing by about 12 an hour, doubles in about 11 min").arg(rate(forecast), then);
}

QString duration(const Forecast::Span &span)
{
    constexpr EpochMs minute = 60'000;
    constexpr EpochMs hour = 60 * minute;
    const int figures = figuresOf(double(span.least), double(span.most));
    const auto in = [&span, figures](EpochMs unit) {
        return int(std::max(1.0, rounded(double(span.likely) / double(unit), figures)));
    };
    if (span.likely < 100 * minute) {
        const int minutes = in(minute);
        return Tr::tr("%Ln min", nullptr, minutes <= 20 ? minutes : (minutes + 2) / 5 * 5);
    }
    if (span.likely < 48 * hour)
        return Tr::tr("%Ln h", nullptr, in(hour));
    return Tr::tr("%Ln day(s)", nullptr, in(24 * hour));
}

} // namespace dlo::forecasttexts
