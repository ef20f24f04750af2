// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/arrivalcounter.h"

#include <algorithm>
#include <utility>

namespace dlo {

void ArrivalCounter::noteRemoved(EpochMs at, qint64 letters)
{
    constexpr EpochMs resolution = 250;
    m_removed += letters;
    if (m_removals.empty() || m_removals.back().at / resolution != at / resolution)
        m_removals.emplace_back();
    m_removals.back() = {.at = at, .total = m_removed};
    if (m_provisionalOffset)
        *m_provisionalOffset -= letters;
    for (Baseline &baseline : m_recent) {
        if (baseline.isProvisional)
            baseline.offset -= letters;
    }
}

void ArrivalCounter::adopt(const Baseline &baseline)
{
    auto &best = baseline.isProvisional ? m_provisionalOffset : m_offset;
    best = std::max(best, std::optional(baseline.offset));
    m_arrivedAndShown = baseline.arrived;
}

void ArrivalCounter::restart(const Count &count)
{
    for (Removal &removal : m_removals)
        removal.at = std::min(removal.at, count.at); // the clock may have been set back
    m_recent.clear();
    m_offset = m_provisionalOffset = std::nullopt;
    adopt({.offset = m_arrived - count.depth - m_removed, .arrived = m_arrived, .isProvisional = count.isActing});
}

//! Takes in the removals and baselines that are certainly older than \a count.
void ArrivalCounter::advanceTo(const Count &count)
{
    auto removal = m_removals.begin();
    for (; removal != m_removals.end() && removal->at < count.earliest; ++removal)
        m_removedAndShown = removal->total;
    m_removals.erase(m_removals.begin(), removal);

    auto older = m_recent.begin();
    for (; older != m_recent.end() && older->at <= count.earliest; ++older)
        adopt(*older);
    m_recent.erase(m_recent.begin(), older);

    if (count.isActing)
        return;
    m_offset = std::max(m_offset, std::exchange(m_provisionalOffset, std::nullopt));
    for (Baseline &baseline : m_recent)
        baseline.isProvisional = false;
}

ArrivalCounter::Arrivals ArrivalCounter::add(const Count &count, EpochMs gapLimit)
{
    if (!m_last || count.at < *m_last || count.at - *m_last > gapLimit)
        restart(count);
    m_last = count.at;
    advanceTo(count);

    const qint64 offset = *std::max(m_offset, m_provisionalOffset);
    const qint64 arrived = std::max<qint64>(0, offset + count.depth + m_removedAndShown - m_arrived);
    m_arrived += arrived;

    const qint64 level = count.depth + m_removed;
    const qint64 rise = level - std::exchange(m_lastLevel, level);
    const auto suggestsMore = [&](qint64 each) { return each + level > m_arrived; };
    const Arrivals arrivals{.count = arrived,
                            .late = arrived - std::clamp<qint64>(rise, 0, arrived),
                            .lateSince = m_certainAt,
                            .mayBeMore
                            = suggestsMore(offset) || std::ranges::any_of(m_recent, suggestsMore, &Baseline::offset)};
    if (!arrivals.mayBeMore)
        m_certainAt = count.at;
    if (arrived > 0 || m_arrivedAndShown - level > m_offset) {
        m_recent.push_back({.at = count.at,
                            .offset = m_arrivedAndShown - level,
                            .arrived = m_arrived,
                            .isProvisional = count.isActing});
    }
    return arrivals;
}

} // namespace dlo
