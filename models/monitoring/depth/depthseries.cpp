// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/depthseries.h"

#include <algorithm>

namespace dlo {

DepthSeries::DepthSeries(qsizetype capacity, EpochMs gapLimit)
    : m_capacity(std::max<qsizetype>(capacity, 1))
    , m_gapLimit(gapLimit)
{ }

void DepthSeries::add(EpochMs at, std::optional<qint64> depth)
{
    if (!m_samples.empty() && at <= m_samples.back().at) {
        if (at == m_samples.back().at) {
            m_samples.back().depth = depth;
        }
        return;
    }
    m_samples.push_back({.at = at, .depth = depth});
    if (size() > m_capacity) {
        m_samples.pop_front();
    }
}

std::optional<qint64> DepthSeries::last() const
{
    return m_samples.empty() ? std::nullopt : m_samples.back().depth;
}

std::optional<DepthSeries::Sample> DepthSeries::sampleAt(EpochMs at) const
{
    const auto after = std::ranges::upper_bound(m_samples, at, {}, &Sample::at);
    if (after == m_samples.begin() || at - std::prev(after)->at > m_gapLimit) {
        return std::nullopt;
    }
    return *std::prev(after);
}

std::optional<qint64> DepthSeries::growth(EpochMs now, EpochMs window) const
{
    const auto then = sampleAt(now - window);
    const auto current = sampleAt(now);
    if (!then || !current || !then->depth || !current->depth) {
        return std::nullopt;
    }
    return *current->depth - *then->depth;
}

} // namespace dlo
