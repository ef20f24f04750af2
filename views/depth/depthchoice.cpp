// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/depth/depthchoice.h"

#include "views/depth/depthsums.h"

#include <algorithm>
#include <functional>

namespace dlo {

namespace {

//! So that a queue has the same colour after a restart and for a colleague.
int slotByName(const DepthKey &key)
{
    return qChecksum(QString(key.first + key.second).toUtf8()) % DepthChoice::mostSeries;
}

} // namespace

int DepthChoice::slotOf(const DepthKey &key) const
{
    return m_colours.value(key, slotByName(key));
}

QStringList DepthChoice::substitutes() const
{
    QStringList fields;
    for (const auto &[key, slot] : m_colours.asKeyValueRange()) {
        if (slot != slotByName(key))
            fields << key.first << key.second << QString::number(slot);
    }
    return fields;
}

void DepthChoice::restore(const QStringList &substitutes)
{
    for (qsizetype at = 0; at + 2 < substitutes.size(); at += 3) {
        bool isNumber = false;
        if (const int slot = substitutes[at + 2].toInt(&isNumber); isNumber && slot >= 0 && slot < mostSeries)
            m_colours.insert({substitutes[at], substitutes[at + 1]}, slot);
    }
}

std::vector<DepthSeriesShown> DepthChoice::choose(std::vector<DepthCurve> curves, const DepthSpan &span, EpochMs bucket)
{
    std::ranges::sort(curves, {}, &DepthCurve::key);
    std::vector<std::pair<double, size_t>> heights; // what is drawn already counts for a fifth more
    heights.reserve(curves.size());
    for (size_t i = 0; i < curves.size(); ++i)
        heights.emplace_back(double(depthsums::largest(curves[i], span)) * (m_slots.contains(curves[i].key) ? 1.2 : 1),
                             i);
    std::ranges::stable_sort(heights, std::ranges::greater(), &std::pair<double, size_t>::first);
    std::vector<size_t> chosen;
    for (size_t i = 0; i < std::min(curves.size(), size_t(mostSeries)); ++i)
        chosen.push_back(heights[i].second);
    std::ranges::sort(chosen);

    QHash<DepthKey, int> slots;
    QList<bool> taken(mostSeries, false);
    for (const size_t i : chosen) {
        if (const auto slot = m_colours.constFind(curves[i].key); slot != m_colours.cend() && !taken[*slot]) {
            slots.insert(curves[i].key, *slot);
            taken[*slot] = true;
        }
    }
    for (const size_t i : chosen) {
        if (!slots.contains(curves[i].key)) {
            int slot = slotByName(curves[i].key);
            while (taken[slot])
                slot = (slot + 1) % mostSeries;
            slots.insert(curves[i].key, slot);
            taken[slot] = true;
        }
    }
    m_slots = slots;
    m_colours.insert(slots);

    std::vector<DepthSeriesShown> result;
    std::vector<const DepthCurve *> others;
    for (const auto &curve : curves) {
        if (!slots.contains(curve.key))
            others.push_back(&curve);
    }
    if (others.size() == 1) // a sum of one would only hide its name
        result.push_back({.slot = othersSlot, .curve = *others.front()});
    else if (!others.empty())
        result.push_back(
            {.slot = othersSlot, .curve = depthsums::sum(others, bucket), .others = qsizetype(others.size())});
    for (auto &curve : curves) {
        if (const auto slot = slots.constFind(curve.key); slot != slots.cend())
            result.push_back({.slot = *slot, .curve = std::move(curve)});
    }
    std::ranges::rotate(result, result.begin() + (others.empty() ? 0 : 1));
    return result;
}

} // namespace dlo
