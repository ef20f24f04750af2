// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/depthspan.h"

#include <algorithm>
#include <cmath>

namespace dlo {

DepthSpan DepthSpan::last(EpochMs length, EpochMs now)
{
    return {now - std::clamp(length, least, most), now};
}

DepthSpan DepthSpan::reaching(EpochMs age, EpochMs now)
{
    for (const EpochMs minutes :
         {2, 5, 10, 15, 30, 60, 120, 180, 240, 360, 720, 1440, 2880, 4320, 7200, 10'080, 20'160, 43'200, 86'400}) {
        if (minutes * 60'000 >= age + age / 10)
            return last(minutes * 60'000, now);
    }
    return last(most, now);
}

DepthSpan DepthSpan::moved(EpochMs by, EpochMs now) const
{
    const EpochMs end = std::clamp(to + by, std::min(now - most, now), now);
    return {end - length(), end};
}

DepthSpan DepthSpan::zoomed(double factor, EpochMs at, EpochMs now) const
{
    const auto wanted = std::clamp(EpochMs(std::llround(double(length()) * factor)), least, most);
    const double share = length() > 0 ? double(at - from) / double(length()) : 1;
    const auto begin = at - EpochMs(std::llround(double(wanted) * share));
    return DepthSpan{begin, begin + wanted}.moved(0, now);
}

} // namespace dlo
