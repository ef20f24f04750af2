// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/depthbackfill.h"

#include <algorithm>

namespace dlo {

namespace {

struct GapFilling
{
    KeptPoints points = {};
    EpochMs reach = 1; //!< the line continues to a point that follows within this time
};

//! Calls \a fill (before, after) for each gap, and for the time before the first point and after the last.
template <typename Fill>
KeptPoints withGapsFilled(const KeptPoints &known, const DepthGrid &grid, Fill fill)
{
    const auto fillWithinGrid = [&](const DepthPoint *left, const DepthPoint *right) {
        return (left && left->until >= grid.to) || (right && right->at <= grid.from) ? GapFilling() : fill(left, right);
    };
    KeptPoints result;
    result.reserve(known.size());
    const DepthPoint *before = nullptr;
    for (const KeptPoint &next : known) {
        EpochMs gap = next.gap;
        if (gap > 0) {
            const GapFilling filling = fillWithinGrid(before, &next.point);
            result.insert(result.end(), filling.points.begin(), filling.points.end());
            if (!filling.points.empty()) {
                const EpochMs rest = next.point.at - result.back().point.until;
                gap = rest > filling.reach ? rest : 0;
            }
        }
        result.emplace_back(next).gap = gap;
        if (!before || next.point.until >= before->until)
            before = &next.point;
    }
    const GapFilling filling = fillWithinGrid(before, nullptr);
    result.insert(result.end(), filling.points.begin(), filling.points.end());
    return result;
}

GapFilling archivedBetween(const std::vector<PastDepth> &samples, const DepthPoint *before, const DepthPoint *after)
{
    constexpr EpochMs publishingDelay = 5 * depthMinute;
    GapFilling filling;
    auto sample = before ? std::ranges::upper_bound(samples, before->until, {}, &PastDepth::at) : samples.begin();
    for (; sample != samples.end() && (!after || sample->at < after->at); ++sample) {
        const auto [at, depth, step] = *sample;
        filling.reach = std::max(2 * step, publishingDelay);
        const EpochMs distance = before ? at - before->until : KeptPoint::noneBefore;
        const bool isJoined = before && distance <= filling.reach;
        const qint64 change = isJoined ? depth - before->last : 0;
        filling.points.push_back({.point = {.at = at,
                                            .until = at,
                                            .least = depth,
                                            .most = depth,
                                            .last = depth,
                                            .arrived = std::max<qint64>(change, 0),
                                            .departed = std::max<qint64>(-change, 0),
                                            .origin = DepthOrigin::Broker},
                                  .samples = 0,
                                  .gap = isJoined ? 0 : distance});
        before = &filling.points.back().point;
    }
    return filling;
}

} // namespace

void DepthBackfill::addArchive(const PastDepths &depths)
{
    for (const auto &[queue, samples] : depths) {
        if (samples.empty())
            continue;
        auto &all = m_archive[queue];
        const auto first = std::ranges::lower_bound(all, samples.front().at, {}, &PastDepth::at);
        const auto last = std::ranges::upper_bound(all, samples.back().at, {}, &PastDepth::at);
        all.insert(all.erase(first, last), samples.begin(), samples.end());
    }
}

void DepthBackfill::setFailures(const QString &queue, const QMap<QString, SharedFailureHistory> &byGroup)
{
    for (auto old = m_failures.lower_bound({queue, {}}); old != m_failures.end() && old->first.first == queue;)
        old = m_failures.erase(old);
    for (const auto &[group, history] : byGroup.asKeyValueRange()) {
        if (history)
            m_failures.emplace(DepthKey(queue, group), *history);
    }
}

std::vector<DepthKey> DepthBackfill::keys() const
{
    std::vector<DepthKey> keys;
    keys.reserve(m_failures.size() + m_archive.size());
    for (const auto &[key, timeline] : m_failures)
        keys.push_back(key);
    for (const auto &[queue, samples] : m_archive) {
        if (!m_failures.contains({queue, {}}))
            keys.emplace_back(queue, QString());
    }
    return keys;
}

bool DepthBackfill::contains(const DepthKey &key) const
{
    return m_failures.contains(key) || (key.second.isEmpty() && m_archive.contains(key.first));
}

KeptPoints DepthBackfill::filled(const DepthKey &key, KeptPoints observed, const DepthGrid &grid) const
{
    KeptPoints points = std::move(observed);
    if (const auto archive = m_archive.find(key.first); archive != m_archive.end() && key.second.isEmpty()) {
        points = withGapsFilled(points, grid, [&](const DepthPoint *before, const DepthPoint *after) {
            return archivedBetween(archive->second, before, after);
        });
    }
    const auto rebuiltFrom = [&](const FailureTimeline &timeline) {
        return withGapsFilled(points, grid, [&](const DepthPoint *before, const DepthPoint *after) {
            return GapFilling{timeline.rebuild(before, after, grid)};
        });
    };
    if (const auto own = m_failures.find(key); own != m_failures.end())
        return rebuiltFrom(own->second);
    if (const auto ofQueue = m_failures.find({key.first, {}}); ofQueue != m_failures.end())
        return rebuiltFrom(ofQueue->second.withoutEvents());
    return points;
}

} // namespace dlo
