// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/watch/arrivalrate.h"

#include <ranges>

namespace dlo {

namespace {
constexpr EpochMs minute = 60'000;
}

std::optional<qint64> ArrivalRate::add(EpochMs at, const ArrivalCounter::Arrivals &arrivals, EpochMs gapLimit)
{
    if (!m_samples.empty() && (at < m_samples.back().at || at - m_samples.back().at > gapLimit))
        m_samples.clear();
    m_samples.push_back({at, arrivals});
    while (m_samples.size() > 2 && at - m_samples[1].at >= minute)
        m_samples.pop_front();
    const auto span = at - m_samples.front().at;
    if (span < minute)
        return std::nullopt;
    qint64 arrived = 0;
    const EpochMs from = m_samples.front().at;
    for (const auto &[until, each] : m_samples | std::views::drop(1)) {
        arrived += each.count;
        if (each.lateSince < from)
            arrived -= each.late * (from - each.lateSince) / (until - each.lateSince);
    }
    return (arrived * minute + span - 1) / span;
}

} // namespace dlo
