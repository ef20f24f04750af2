// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "watch/arrivalrate.h"

#include <algorithm>

namespace dlo {

namespace {
constexpr EpochMs minute = 60'000;
}

std::optional<qint64> ArrivalRate::add(EpochMs at, std::optional<qint64> count, EpochMs gapLimit)
{
    if (!count) {
        m_samples.clear();
        return std::nullopt;
    }
    if (!m_samples.empty() && (at <= m_samples.back().at || at - m_samples.back().at > gapLimit))
        m_samples.clear();
    m_samples.push_back({at, *count});
    while (m_samples.size() > 2 && at - m_samples[1].at >= minute)
        m_samples.pop_front();
    const auto span = at - m_samples.front().at;
    if (span < minute)
        return std::nullopt;
    qint64 arrived = 0;
    for (std::size_t i = 1; i < m_samples.size(); ++i)
        arrived += std::max<qint64>(0, m_samples[i].count - m_samples[i - 1].count);
    return (arrived * minute + span - 1) / span;
}

} // namespace dlo
