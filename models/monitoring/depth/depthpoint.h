// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <QString>

#include <optional>
#include <utility>
#include <vector>

namespace dlo {

using DepthKey = std::pair<QString, QString>; //!< queue, group ("" = the whole queue)

//! What one reading told of one queue or group, and what is known of the time since the reading before.
struct DepthSample
{
    DepthKey key = {};
    std::optional<qint64> depth = std::nullopt; //!< nothing: unknown, a gap, never a zero
    //! Letters that came and that went since the reading before, at least: what came and went in between is not seen.
    qint64 arrived = 0;
    qint64 departed = 0; //!< with those that this program removed
    qint64 redriven = 0; //!< sent back by this program; a late count shows their departure later
    std::optional<EpochMs> oldest = std::nullopt; //!< failed at, of the oldest letter, where that is known
};

//! Where the depth of a point comes from, in order of precedence.
enum class DepthOrigin : std::uint8_t
{
    Observed, //!< sampled by this program
    Broker, //!< from the broker's own history
    Rebuilt, //!< counted from failure times and the journal: a lower bound
    Stale, //!< a total that includes the last depth of a broker that is not being read
};

//! One sample, or a stretch of time of several, of one queue or group.
struct DepthPoint
{
    EpochMs at = 0; //!< of its first sample
    EpochMs until = 0; //!< of its last one; the same as at for a single sample
    qint64 least = 0;
    qint64 most = 0;
    qint64 last = 0;
    qint64 arrived = 0; //!< as in DepthSample, summed
    qint64 departed = 0;
    qint64 redriven = 0;
    std::optional<EpochMs> oldest = std::nullopt; //!< as of the last sample
    DepthOrigin origin = DepthOrigin::Observed; //!< only observed points are stored

    bool operator==(const DepthPoint &) const = default;
};

//! Depth of one queue or group over a stretch of time. Between two runs nothing is known: a gap.
struct DepthCurve
{
    DepthKey key = {};
    std::vector<std::vector<DepthPoint>> runs = {}; //!< each in order of time, none empty
    EpochMs validFor = 0; //!< how long its last sample stays current in a total
    bool isStalled = false; //!< it ends because its broker is not being read, not because the queue has gone
};

} // namespace dlo
