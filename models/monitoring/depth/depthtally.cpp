// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/depthtally.h"

#include <algorithm>
#include <limits>
#include <utility>

namespace dlo {

ArrivalCounter::Count DepthPoll::countOf(const DepthReading &reading) const
{
    return {.depth = *reading.depth,
            .earliest = at - duration - (reading.isCurrent ? 0 : lag),
            .at = at,
            .isActing = isActing};
}

void DepthTally::removed(EpochMs at, const DepthKey &key, qint64 letters, qint64 redriven)
{
    if (const auto series = m_series.find(key); series != m_series.end()) {
        series->arrivals.noteRemoved(at, letters);
        series->redriven += redriven;
    }
}

bool DepthTally::beginEmpty(const DepthKey &key, EpochMs at)
{
    if (m_series.contains(key))
        return false;
    Series &series = m_series[key];
    series.depth = 0;
    series.at = at;
    std::ignore = series.arrivals.add({.depth = 0, .earliest = at, .at = at}, std::numeric_limits<EpochMs>::max());
    return true;
}

std::vector<DepthSample> DepthTally::take(const DepthPoll &poll, const std::vector<DepthReading> &readings)
{
    auto missing = std::exchange(m_series, {});
    std::vector<DepthSample> samples;
    samples.reserve(readings.size());
    for (const DepthReading &reading : readings) {
        DepthSample &sample = samples.emplace_back(
            DepthSample{.key = {reading.queue, reading.group}, .depth = reading.depth, .oldest = reading.oldest});
        Series &series = m_series[sample.key] = missing.take(sample.key);
        const auto before = std::exchange(series.depth, reading.depth);
        const EpochMs elapsed = poll.at - std::exchange(series.at, poll.at);
        const bool follows = before && elapsed >= 0 && elapsed <= poll.gapLimit;
        if (!follows)
            series.arrivals.interrupt();
        if (!reading.depth || poll.skipped.contains(reading.queue))
            continue;
        sample.arrived = series.arrivals.add(poll.countOf(reading), std::numeric_limits<EpochMs>::max()).count;
        sample.redriven = std::exchange(series.redriven, 0);
        if (follows)
            sample.departed = std::max<qint64>(0, sample.arrived + *before - *reading.depth);
    }
    for (auto gone = missing.cbegin(); gone != missing.cend(); ++gone) {
        if (gone->depth)
            samples.push_back({.key = gone.key()});
    }
    std::ranges::sort(samples, {}, &DepthSample::key);
    return samples;
}

} // namespace dlo
