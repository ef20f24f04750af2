// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/depth/depthbackfill.h"
#include "monitoring/depth/depthfile.h"
#include "monitoring/depth/keptpoint.h"

#include <QHash>
#include <QList>
#include <QSet>

#include <stop_token>
#include <vector>

namespace dlo {

//! Puts together what is kept of a broker: the finest tier that there is of each hour, and what is not rolled up yet.
class DepthFileReader
{
public:
    DepthFileReader(DepthFile &file, QString broker, const DepthBackfill &backfill)
        : m_file(file)
        , m_broker(std::move(broker))
        , m_backfill(backfill)
    { }

    //! As DepthKeeper::curves(); only those with something to draw, in order of their keys.
    Result<std::vector<DepthCurve>> curves(const QList<DepthKey> &keys, EpochMs from, EpochMs to, int mostPoints,
                                           const std::stop_token &stop);
    Result<std::vector<DepthKey>> keys();
    //! Tells \a row (key, point) of all that overlaps [from, to], series by series. False from it: no more.
    template <typename Row>
    Result<void> each(EpochMs from, EpochMs to, Row row);

private:
    struct Series
    {
        qint64 id = 0; //!< 0: it has no samples
        DepthKey key = {};
    };
    struct Range
    {
        EpochMs from = 0;
        EpochMs to = 0;
    };
    //! Those of \a keys (empty: all), in order of their keys. Sets m_id and m_gapLimit.
    Result<std::vector<Series>> series(const QList<DepthKey> &keys);
    Result<std::vector<Series>> seriesWithBackfill(const QList<DepthKey> &keys);
    Result<void> readNewest();
    Result<KeptPoints> filledPoints(const Series &series, DepthTier finest, const DepthGrid &grid);
    //! Where \a grid begins or ends in a gap, adds the point at the far end of that gap to \a found.
    Result<void> addNeighbours(KeptPoints &found, qint64 series, const DepthGrid &grid);
    Result<KeptPoints> points(qint64 series, DepthTier finest, Range range);
    //! Those of a tier that overlap the range and whose time is not in \a covered, to which theirs is added.
    Result<KeptPoints> tierPoints(qint64 series, DepthTier tier, Range range, QSet<EpochMs> &covered);

    DepthFile &m_file;
    QString m_broker;
    const DepthBackfill &m_backfill;
    qint64 m_id = 0;
    EpochMs m_gapLimit = 0;
    QHash<qint64, KeptPoints> m_newest; //!< not rolled up
};

template <typename Row>
Result<void> DepthFileReader::each(EpochMs from, EpochMs to, Row row)
{
    const auto all = seriesWithBackfill({});
    if (!all)
        return fail(all.error());
    if (auto read = readNewest(); !read)
        return read;
    for (const Series &one : *all) {
        const auto found = filledPoints(one, DepthTier::Raw, {.from = from, .to = to, .changesOnly = true});
        if (!found)
            return fail(found.error());
        for (const KeptPoint &point : *found) {
            if (point.point.until >= from && point.point.at <= to && !row(one.key, point))
                return {};
        }
    }
    return {};
}

} // namespace dlo
