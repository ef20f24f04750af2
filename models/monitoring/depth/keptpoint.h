// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/depth/depthpoint.h"

#include <array>
#include <cstdint>
#include <limits>
#include <vector>

namespace dlo {

//! How finely something is kept.
enum class DepthTier : std::uint8_t
{
    Raw, //!< each sample
    Minutes,
    Hours,
    Days,
};
inline constexpr std::array depthTiers{DepthTier::Raw, DepthTier::Minutes, DepthTier::Hours, DepthTier::Days};

inline constexpr EpochMs depthMinute = 60'000;
inline constexpr EpochMs depthHour = 60 * depthMinute;
inline constexpr EpochMs depthDay = 24 * depthHour;

//! What is rolled up into one point: a stretch that begins at a whole multiple of this since the epoch, so that neither
//! a time zone nor a daylight-saving night changes it. 0: nothing is.
[[nodiscard]] constexpr EpochMs stepOf(DepthTier tier)
{
    constexpr std::array<EpochMs, depthTiers.size()> steps{0, depthMinute, depthHour, depthDay};
    return steps[size_t(tier)];
}
//! What lies together in one row of the file. Whole multiples of the step, and of one another.
[[nodiscard]] constexpr EpochMs spanOf(DepthTier tier)
{
    constexpr std::array<EpochMs, depthTiers.size()> spans{depthHour, depthHour, 8 * depthDay, 64 * depthDay};
    return spans[size_t(tier)];
}

//! The stretch of \a step that \a at lies in begins there; also before 1970.
[[nodiscard]] constexpr EpochMs stretchOf(EpochMs at, EpochMs step)
{
    const EpochMs rest = at % step;
    return at - (rest < 0 ? rest + step : rest);
}

//! A point as it is kept: with how many samples it stands for, and whether the line goes on to it.
struct KeptPoint
{
    //! As gap: nothing at all is known from before.
    static constexpr EpochMs noneBefore = std::numeric_limits<EpochMs>::max();

    DepthPoint point = {};
    qint64 samples = 1;
    //! For how long nothing was known before it: the time since the last known sample. 0: the line goes on.
    EpochMs gap = 0;

    bool operator==(const KeptPoint &) const = default;
};
using KeptPoints = std::vector<KeptPoint>;

} // namespace dlo
