// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/depth/depthpoint.h"
#include "monitoring/depth/depthseries.h"

#include <optional>
#include <span>

namespace dlo {

/*! Where a depth is going, as far as its recent past tells it; silent where it does not.

   Method. A depth is not a line with noise on it but a sum of comings and goings: what happened stays in it. An
   interval that takes every sample for a trial of its own (least squares, Theil and Sen's) is then far too narrow. So:
   1. The newest run is taken, of the last two hours at most. A reading that stands out between its neighbours is
      evened out (running median of three). What lies before the last thing that was no growth is left alone: letters
      that this program sent back or removed, a clock that went backwards, one jump that is half of all movement.
   2. It is cut into 6 to 12 stretches. Their rates are nearly independent, whether what is seen is noise of reading or
      chance of coming. The estimate is their pseudo-median (Hodges and Lehmann), which three odd stretches in ten do
      not spoil; the interval comes from the order statistics of Wilcoxon's signed-rank test, at 95 %. It is widened to
      hold what the run as a whole did, and three movements of the usual size (a letter, or a batch) either way: what
      was not seen may still come three times as often as the run is long (the rule of three).
   3. The same is done for the newest quarter, and the newest sixteenth. The longest stretch that none of the shorter
      contradicts is the one that counts: long ones tell slow growth, short ones notice that something has begun. When
      it decides nothing a shorter one may, if it is clear (zero is half as far again as its interval).
   4. Where the depth has doubled and the logarithm is a line, with less than half of the straight line's error, the
      growth is called exponential. The interval is then that of its logarithm.
   Growing or Shrinking needs an interval without zero. Steady needs one so narrow that over the same time a tenth of
   the letters, or three, could have come or gone, and no jump for 15 minutes. All else is Unknown. A time is
   told only when the interval of the rate is narrower than one to four, and the time is not longer than three days. */
struct Forecast
{
    enum class Kind : std::uint8_t
    {
        Unknown,
        Steady,
        Growing,
        Shrinking
    };
    //! From now.
    struct Span
    {
        EpochMs likely = 0;
        EpochMs least = 0; //!< at 95 %
        EpochMs most = 0;

        bool operator==(const Span &) const = default;
    };
    static constexpr EpochMs longestWindow = EpochMs(2) * 60 * 60 * 1000;
    static constexpr EpochMs shortestWindow = EpochMs(2) * 60 * 1000;
    static constexpr EpochMs farthest = EpochMs(3) * 24 * 60 * 60 * 1000;

    Kind kind = Kind::Unknown;
    double perHour = 0; //!< letters, negative when shrinking; at this moment, when exponential. 0 when Unknown.
    double leastPerHour = 0; //!< ends of the interval, at 95 %
    double mostPerHour = 0;
    bool exponential = false;
    std::optional<Span> doublesIn = std::nullopt;
    std::optional<Span> emptyIn = std::nullopt;

    bool operator==(const Forecast &) const = default;
};

//! One known depth.
struct ForecastPoint
{
    EpochMs at = 0;
    qint64 depth = 0;
    bool ours = false; //!< this program sent letters back since the point before
    bool isObserved = true; //!< see DepthOrigin
};

//! Of a \a run without gaps. Unknown when its end is further from \a now than \a gapLimit, or lies in the future. Pure,
//! any thread.
[[nodiscard]] Forecast forecast(std::span<const ForecastPoint> run, EpochMs now,
                                EpochMs gapLimit = DepthSeries::defaultGapLimit,
                                EpochMs window = Forecast::longestWindow);

} // namespace dlo
