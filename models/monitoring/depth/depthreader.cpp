// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/depthreader.h"

#include "monitoring/depth/depthmerge.h"
#include "monitoring/depth/depthpack.h"
#include "monitoring/depth/depthrollup.h"

#include <QVariant>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! The coarsest that still has a point for each that is to be drawn.
DepthTier tierFor(EpochMs width)
{
    DepthTier best = DepthTier::Raw;
    for (const DepthTier tier : depthTiers) {
        if (stepOf(tier) <= width)
            best = tier;
    }
    return best;
}

} // namespace

Result<std::vector<DepthFileReader::Series>> DepthFileReader::series(const QList<DepthKey> &keys)
{
    std::vector<Series> found;
    auto broker = m_file.query(u"SELECT id, gap_limit FROM brokers WHERE name = ?"_s, {m_broker});
    if (!broker.next())
        return broker.result(std::move(found));
    m_id = broker.value(0).toLongLong();
    m_gapLimit = broker.value(1).toLongLong();
    const QSet<DepthKey> wanted(keys.begin(), keys.end());
    auto query = m_file.query(u"SELECT id, queue, consumer_group FROM series WHERE broker = ?"_s, {m_id});
    while (query.next()) {
        DepthKey key(query.value(1).toString(), query.value(2).toString());
        if (wanted.isEmpty() || wanted.contains(key))
            found.push_back({.id = query.value(0).toLongLong(), .key = std::move(key)});
    }
    std::ranges::sort(found, {}, &Series::key);
    return query.result(std::move(found));
}

Result<std::vector<DepthFileReader::Series>> DepthFileReader::seriesWithBackfill(const QList<DepthKey> &keys)
{
    auto all = series(keys);
    if (!all)
        return all;
    for (const DepthKey &key : keys.isEmpty() ? m_backfill.keys() : std::vector(keys.begin(), keys.end())) {
        const auto place = std::ranges::lower_bound(*all, key, {}, &Series::key);
        if (m_backfill.contains(key) && (place == all->end() || place->key != key))
            all->insert(place, {.key = key});
    }
    return all;
}

Result<std::vector<DepthKey>> DepthFileReader::keys()
{
    auto all = seriesWithBackfill({});
    if (!all)
        return fail(all.error());
    std::vector<DepthKey> keys;
    for (Series &one : *all)
        keys.push_back(std::move(one.key));
    return keys;
}

Result<void> DepthFileReader::readNewest()
{
    m_newest.clear();
    if (m_id == 0)
        return {};
    auto runs = DepthRollUp::runsOf(m_file, m_id);
    if (!runs)
        return fail(runs.error());
    if (auto taken = DepthRollUp::take(m_file, m_id, 0, std::numeric_limits<EpochMs>::max(), *runs); !taken)
        return taken;
    for (auto it = runs->series().cbegin(); it != runs->series().cend(); ++it) {
        if (!it->points.empty())
            m_newest.insert(it.key(), it->points);
    }
    return {};
}

Result<KeptPoints> DepthFileReader::tierPoints(qint64 series, DepthTier tier, Range range, QSet<EpochMs> &covered)
{
    auto query = m_file.query(u"SELECT begin, points FROM chunks "
                              "WHERE tier = ? AND series = ? AND begin > ? AND begin <= ? ORDER BY begin"_s,
                              {int(tier), series, range.from - spanOf(tier), range.to});
    const EpochMs unit = tier == DepthTier::Days ? depthDay : depthHour;
    KeptPoints found;
    QSet<EpochMs> here;
    bool missing = false;
    while (query.next()) {
        const EpochMs begin = query.value(0).toLongLong();
        const auto points = depthpack::unpackPoints(query.value(1).toByteArray(), begin);
        if (!points) {
            missing = true;
            continue;
        }
        EpochMs last = begin - 1; // of no unit
        bool skipped = false;
        for (const KeptPoint &point : *points) {
            if (const EpochMs of = stretchOf(point.point.at, unit); of != last) {
                last = of;
                skipped = covered.contains(of);
                here.insert(of);
            }
            if (skipped || point.point.until < range.from || point.point.at > range.to)
                continue;
            found.push_back(point);
            if (std::exchange(missing, false))
                found.back().gap = KeptPoint::noneBefore;
        }
    }
    covered.unite(here);
    return query.result(std::move(found));
}

Result<KeptPoints> DepthFileReader::points(qint64 series, DepthTier finest, Range range)
{
    KeptPoints all;
    QSet<EpochMs> covered;
    for (const DepthTier tier : depthTiers) {
        if (tier < finest)
            continue;
        if (tier == DepthTier::Days && finest != tier) {
            QSet<EpochMs> days;
            for (const EpochMs hour : std::as_const(covered))
                days.insert(stretchOf(hour, depthDay));
            covered = std::move(days);
        }
        auto found = tierPoints(series, tier, range, covered);
        if (!found)
            return found;
        all = depthmerge::joined(std::move(*found), all);
    }
    const KeptPoints newest = m_newest.value(series);
    const auto first
        = std::ranges::find_if(newest, [&](const KeptPoint &point) { return point.point.until >= range.from; });
    const auto last
        = std::find_if(first, newest.end(), [&](const KeptPoint &point) { return point.point.at > range.to; });
    return depthmerge::joined(std::move(all), KeptPoints(first, last));
}

Result<void> DepthFileReader::addNeighbours(KeptPoints &found, qint64 series, const DepthGrid &grid)
{
    constexpr std::array searches{std::pair(DepthTier::Minutes, depthHour), std::pair(DepthTier::Hours, 4 * depthDay),
                                  std::pair(DepthTier::Days, DepthRollUp::hoursKept)};
    for (const auto &[tier, distance] : searches) {
        if (found.empty() || (found.front().point.at > grid.from && found.front().gap > 0)) {
            auto earlier = points(series, tier, {grid.from - distance, grid.from});
            if (!earlier)
                return fail(earlier.error());
            std::erase_if(*earlier, [&](const KeptPoint &each) { return each.point.until >= grid.from; });
            if (!earlier->empty())
                found.insert(found.begin(), earlier->back());
        }
        if (found.empty() || found.back().point.until < grid.to) {
            auto later = points(series, tier, {grid.to, grid.to + distance});
            if (!later)
                return fail(later.error());
            std::erase_if(*later, [&](const KeptPoint &each) { return each.point.at <= grid.to; });
            if (!later->empty())
                found.push_back(later->front());
        }
    }
    return {};
}

Result<KeptPoints> DepthFileReader::filledPoints(const Series &series, DepthTier finest, const DepthGrid &grid)
{
    // Far enough for the point before and the one after, as long as the line can go on to them.
    const EpochMs margin = std::max(m_gapLimit, 2 * stepOf(finest));
    auto found = points(series.id, finest, {grid.from - margin, grid.to + margin});
    if (!found || (!m_backfill.contains(series.key) && !m_backfill.contains({series.key.first, {}})))
        return found;
    if (auto added = addNeighbours(*found, series.id, grid); !added)
        return fail(added.error());
    return m_backfill.filled(series.key, std::move(*found), grid);
}

Result<std::vector<DepthCurve>> DepthFileReader::curves(const QList<DepthKey> &keys, EpochMs from, EpochMs to,
                                                        int mostPoints, const std::stop_token &stop)
{
    std::vector<DepthCurve> curves;
    const auto wanted = seriesWithBackfill(keys);
    if (!wanted)
        return fail(wanted.error());
    const DepthTier tier = tierFor(depthmerge::widthOf(from, to, mostPoints));
    constexpr int maxRebuiltPoints = 10'000;
    const DepthGrid grid{from, to, depthmerge::widthOf(from, to, std::min(mostPoints, maxRebuiltPoints))};
    if (auto read = readNewest(); !read)
        return fail(read.error());
    for (const Series &one : *wanted) {
        if (stop.stop_requested())
            return fail({.kind = ErrorKind::Cancelled, .code = u"cancelled"_s});
        const auto found = filledPoints(one, tier, grid);
        if (!found)
            return fail(found.error());
        if (auto runs = depthmerge::runs(*found, from, to, mostPoints); !runs.empty())
            curves.push_back({.key = one.key, .runs = std::move(runs)});
    }
    return curves;
}

} // namespace dlo
