// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/depth/failurehistory.h"
#include "monitoring/depth/keptpoint.h"

namespace dlo {

//! The time for which points are wanted, and their spacing.
struct DepthGrid
{
    EpochMs from = 0;
    EpochMs to = 0;
    EpochMs step = depthMinute;
    bool changesOnly = false; //!< leaves out the steps in which nothing arrived or departed
};

//! The arrivals and departures of all causes of a FailureHistory, from which past depths are rebuilt. Pure.
class FailureTimeline
{
public:
    explicit FailureTimeline(const FailureHistory &history);
    //! For a consumer group of which the same read found no messages.
    [[nodiscard]] FailureTimeline withoutEvents() const;

    /*! The points between two known ones, either of which may be null. Messages that the history does not cover count
        as far as both known points include them. Empty if the history says nothing about this time. */
    [[nodiscard]] KeptPoints rebuild(const DepthPoint *before, const DepthPoint *after, const DepthGrid &grid) const;

private:
    struct Span
    {
        EpochMs first = 0;
        EpochMs last = 0;
        qint64 uncovered = 0; //!< added to each depth
    };
    [[nodiscard]] std::optional<Span> spanBetween(const DepthPoint *before, const DepthPoint *after,
                                                  const DepthGrid &grid) const;
    [[nodiscard]] qint64 depthAt(EpochMs time) const;
    [[nodiscard]] EpochMs nextChange(EpochMs after) const;
    [[nodiscard]] DepthPoint pointOf(EpochMs after, EpochMs until) const;

    std::vector<EpochMs> m_arrivals;
    std::vector<EpochMs> m_departures;
    EpochMs m_readAt;
    bool m_coversAll; //!< every message was read and has a failure time
};

} // namespace dlo
