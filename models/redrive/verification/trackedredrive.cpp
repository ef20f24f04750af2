// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/verification/trackedredrive.h"

#include <ranges>

namespace dlo {

std::optional<EpochMs> TrackedRedrive::leftAt() const
{
    EpochMs last = 0;
    for (const QString &queue : destinations | std::views::keys) {
        const auto tracked = record.progress.find(queue);
        const auto at = tracked == record.progress.end() ? std::nullopt : tracked->second.leftAt;
        if (!at)
            return std::nullopt;
        last = std::max(last, *at);
    }
    return last;
}

bool TrackedRedrive::asksAbout(const QString &destination) const
{
    const auto tracked = record.progress.find(destination);
    if (tracked == record.progress.end())
        return !wasHeld;
    return wasHeld ? tracked->second.canBeWithdrawn() : !tracked->second.isFinal;
}

bool TrackedRedrive::asksAboutAny() const
{
    return std::ranges::any_of(destinations | std::views::keys, std::bind_front(&TrackedRedrive::asksAbout, this));
}

void TrackedRedrive::updateNeedsProgress(EpochMs now)
{
    // An estimate is checked for so long, and can be withdrawn.
    constexpr EpochMs recheckPeriod = 600'000;
    needsProgress = !record.isInDoubt && asksAboutAny() && now - leftAt().value_or(now) < recheckPeriod;
}

bool TrackedRedrive::hasJustLeft(EpochMs now) const
{
    constexpr EpochMs longestCountLag = 60'000;
    return now - leftAt().value_or(0) < longestCountLag;
}

} // namespace dlo
