// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/causes/barlayout.h"

#include <algorithm>
#include <cmath>
#include <numeric>

namespace dlo {

BarLayout::BarLayout(const FailureCounts &counts, QSizeF into)
    : m_from(counts.from)
    , m_to(counts.to())
    , m_size(into)
{
    if (counts.isEmpty() || into.isEmpty())
        return;
    const size_t room = std::max<size_t>(1, size_t(into.width() / narrowest));
    const size_t together = (counts.counts.size() + room - 1) / room;
    m_width = counts.width * EpochMs(together);
    m_values.reserve(counts.counts.size() / together + 1);
    for (size_t bucket = 0; bucket < counts.counts.size(); bucket += together)
        m_values.push_back(counts.count(bucket, bucket + together - 1));
    m_largest = *std::ranges::max_element(m_values);
    m_step = std::min(widest, into.width() / qreal(m_values.size()));
}

QRectF BarLayout::bar(size_t bar) const
{
    const QRectF whole = column(bar);
    if (m_values[bar] == 0)
        return {whole.left(), whole.bottom(), whole.width(), 0};
    const qreal height = std::max(2.0, whole.height() * double(m_values[bar]) / double(m_largest));
    const qreal gap = m_step > 2 * narrowest ? 1 : 0;
    return {whole.left(), whole.bottom() - height, whole.width() - gap, height};
}

QRectF BarLayout::column(size_t bar) const
{
    return {qreal(bar) * m_step, 0, m_step, m_size.height()};
}

size_t BarLayout::barAt(qreal x) const
{
    return std::min(size_t(std::max(0.0, x / m_step)), m_values.size() - 1);
}

std::pair<EpochMs, EpochMs> BarLayout::range(size_t first, size_t last) const
{
    return {m_from + EpochMs(first) * m_width, std::min(m_from + EpochMs(last + 1) * m_width, m_to) - 1};
}

std::optional<std::pair<size_t, size_t>> BarLayout::bars(const std::pair<EpochMs, EpochMs> &range) const
{
    if (m_values.empty() || range.second < m_from || range.first >= m_to)
        return std::nullopt;
    const auto at = [this](EpochMs time) {
        return time <= m_from ? size_t(0) : std::min(size_t((time - m_from) / m_width), m_values.size() - 1);
    };
    return std::pair(at(range.first), at(range.second));
}

qint64 BarLayout::sum(size_t first, size_t last) const
{
    return std::accumulate(m_values.begin() + qsizetype(first), m_values.begin() + qsizetype(last) + 1, qint64(0));
}

} // namespace dlo
