// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/depth/depthpack.h"

#include <QHash>

#include <optional>

namespace dlo {

/*! Makes points of the samples of one broker's readings, told in order of time: an unknown depth, or nothing told for
   longer than the gap limit, ends the run. What an unknown sample tells of arrivals is left out with it. */
class DepthRuns
{
public:
    //! Where a series stands: its last sample, and whether that told a depth.
    struct State
    {
        std::optional<EpochMs> lastKnown = std::nullopt;
        bool known = false;

        bool operator==(const State &) const = default;
    };

    explicit DepthRuns(EpochMs gapLimit)
        : m_gapLimit(gapLimit)
    { }
    void set(qint64 series, const State &state) { m_series[series].state = state; }
    void take(EpochMs at, const std::vector<depthpack::NumberedSample> &samples)
    {
        for (const auto &[series, sample] : samples)
            take(m_series[series], at, sample);
    }

    struct Series
    {
        State state = {};
        KeptPoints points = {};
    };
    [[nodiscard]] const QHash<qint64, Series> &series() const { return m_series; }

private:
    void take(Series &series, EpochMs at, const DepthSample &sample) const
    {
        State &state = series.state;
        if (!sample.depth) {
            state.known = false;
            return;
        }
        const auto before = state.lastKnown;
        const EpochMs since = before ? at - *before : 0;
        // A clock that was set back: what was before it does not lead to it.
        const bool none = !before || since <= 0;
        const bool goesOn = !none && state.known && since <= m_gapLimit;
        series.points.push_back({.point = {.at = at,
                                           .until = at,
                                           .least = *sample.depth,
                                           .most = *sample.depth,
                                           .last = *sample.depth,
                                           .arrived = sample.arrived,
                                           .departed = sample.departed,
                                           .redriven = sample.redriven,
                                           .oldest = sample.oldest},
                                 .gap = none ? KeptPoint::noneBefore : (goesOn ? 0 : since)});
        state = {.lastKnown = at, .known = true};
    }

    EpochMs m_gapLimit;
    QHash<qint64, Series> m_series;
};

} // namespace dlo
