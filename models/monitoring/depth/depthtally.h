// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/depth/arrivalcounter.h"
#include "monitoring/depth/depthpoint.h"

#include <QHash>
#include <QSet>

#include <optional>
#include <vector>

namespace dlo {

//! When and how a broker's depths were read.
struct DepthPoll
{
    EpochMs at = 0;
    EpochMs gapLimit = 0; //!< nothing is known of the time between polls that are further apart
    EpochMs duration = 0;
    EpochMs lag = 0; //!< Capabilities::depthLagSeconds
    bool isActing = false; //!< see ArrivalCounter::Count
    QSet<QString> skipped = {}; //!< queues whose reading repeats an earlier one

    //! \a reading has a depth.
    [[nodiscard]] ArrivalCounter::Count countOf(const DepthReading &reading) const;
};

//! Turns the polls of one broker into samples for the history, with arrivals, departures and redrives. Pure.
class DepthTally
{
public:
    //! This program removed dead letters of \a key's queue or group; \a redriven of them were sent back.
    void removed(EpochMs at, const DepthKey &key, qint64 letters, qint64 redriven);
    //! Unless it was in the last poll, \a key had no messages at the time \a at. Returns whether that applies.
    [[nodiscard]] bool beginEmpty(const DepthKey &key, EpochMs at);
    //! A queue or group that is missing from \a readings gets one sample without a depth.
    [[nodiscard]] std::vector<DepthSample> take(const DepthPoll &poll, const std::vector<DepthReading> &readings);
    void clear() { m_series.clear(); } //!< another broker

private:
    struct Series
    {
        ArrivalCounter arrivals;
        std::optional<qint64> depth;
        EpochMs at = 0;
        qint64 redriven = 0; //!< since the last sample with a depth
    };

    QHash<DepthKey, Series> m_series;
};

} // namespace dlo
