// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/depthrollup.h"

#include "monitoring/depth/depthmerge.h"
#include "monitoring/depth/depthpack.h"
#include "monitoring/depth/depthruns.h"

#include <QVariant>

#include <algorithm>
#include <array>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! Where the points of a tier that an hour is rolled up into begin and end.
std::pair<EpochMs, EpochMs> unitOf(DepthTier tier, EpochMs hour)
{
    const EpochMs length = tier == DepthTier::Days ? depthDay : depthHour;
    const EpochMs begin = stretchOf(hour, length);
    return {begin, begin + length};
}

//! Of each tier the row of the file that the hour lies in.
using Chunks = std::array<KeptPoints, depthTiers.size()>;

KeptPoints unit(const Chunks &chunks, DepthTier tier, EpochMs hour)
{
    const auto [begin, end] = unitOf(tier, hour);
    return depthmerge::slice(chunks[size_t(tier)], begin, end);
}

/*! The finest tier that has the hour already; Raw where none has. An hour that is kept only coarsely stays so: what
   comes to it later would else be taken for all of it. */
DepthTier finestOf(const Chunks &chunks, EpochMs hour)
{
    for (const DepthTier tier : {DepthTier::Raw, DepthTier::Minutes, DepthTier::Hours}) {
        if (!unit(chunks, tier, hour).empty())
            return tier;
    }
    const auto [begin, end] = unitOf(DepthTier::Days, hour);
    const bool hoursAreThere = !depthmerge::slice(chunks[size_t(DepthTier::Hours)], begin, end).empty();
    return hoursAreThere || unit(chunks, DepthTier::Days, hour).empty() ? DepthTier::Raw : DepthTier::Days;
}

} // namespace

Result<void> DepthRollUp::run(EpochMs now)
{
    const QString sql
        = u"SELECT DISTINCT broker, at - at % 3600000 AS hour FROM readings WHERE at < ? ORDER BY hour, broker"_s;
    const auto over = m_file.query(sql, {stretchOf(now, depthHour)}).list([](const QSqlQuery &row) {
        return std::pair(row.value(0).toLongLong(), row.value(1).toLongLong());
    });
    if (!over)
        return fail(over.error());
    for (const auto &[broker, hour] : *over) {
        if (auto rolled = rollHour(broker, hour); !rolled)
            return rolled;
    }
    if (over->empty())
        return {};
    if (auto removed = removeOld(now); !removed)
        return removed;
    return giveBack();
}

//! Where the series of \a broker stand, as far as they are rolled up.
Result<DepthRuns> DepthRollUp::runsOf(DepthFile &file, qint64 broker)
{
    auto limit = file.query(u"SELECT gap_limit FROM brokers WHERE id = ?"_s, {broker});
    if (const auto found = limit.expectRow(); !found)
        return fail(found.error());
    DepthRuns runs(limit.value(0).toLongLong());
    auto states = file.query(u"SELECT id, last_at, known FROM series WHERE broker = ?"_s, {broker});
    while (states.next()) {
        const QVariant last = states.value(1);
        runs.set(states.value(0).toLongLong(),
                 {.lastKnown = last.isNull() ? std::nullopt : std::optional(last.toLongLong()),
                  .known = states.value(2).toBool()});
    }
    return states.result(std::move(runs));
}

//! Readings of \a broker in [from, to) that are not rolled up.
Result<void> DepthRollUp::take(DepthFile &file, qint64 broker, EpochMs from, EpochMs to, DepthRuns &runs)
{
    auto readings = file.query(
        u"SELECT at, samples FROM readings WHERE broker = ? AND at >= ? AND at < ? ORDER BY at"_s, {broker, from, to});
    while (readings.next()) {
        const EpochMs at = readings.value(0).toLongLong();
        if (const auto samples = depthpack::unpackReading(readings.value(1).toByteArray(), at))
            runs.take(at, *samples);
    }
    return readings.result();
}

Result<void> DepthRollUp::rollHour(qint64 broker, EpochMs hour)
{
    Transaction transaction(m_file);
    if (auto begun = transaction.begin(); !begun)
        return begun;
    auto runs = runsOf(m_file, broker);
    if (!runs)
        return fail(runs.error());
    const auto before = runs->series();
    if (auto taken = take(m_file, broker, hour, hour + depthHour, *runs); !taken)
        return taken;
    for (auto it = runs->series().cbegin(); it != runs->series().cend(); ++it) {
        if (auto rolled = rollSeries(it.key(), hour, it->points); !rolled)
            return rolled;
        const auto &state = it->state;
        if (state == before.value(it.key()).state || !state.lastKnown)
            continue;
        if (auto noted = m_file.run(u"UPDATE series SET last_at = ?, known = ? WHERE id = ?"_s,
                                    {*state.lastKnown, state.known ? 1 : 0, it.key()});
            !noted)
            return noted;
    }
    if (auto gone = m_file.run(u"DELETE FROM readings WHERE broker = ? AND at >= ? AND at < ?"_s,
                               {broker, hour, hour + depthHour});
        !gone)
        return gone;
    if (auto noted = m_file.run(u"INSERT OR IGNORE INTO hours(begin) VALUES(?)"_s, {hour}); !noted)
        return noted;
    return transaction.commit();
}

Result<void> DepthRollUp::rollSeries(qint64 series, EpochMs hour, const KeptPoints &fresh)
{
    if (fresh.empty())
        return {};
    Chunks chunks;
    for (const DepthTier tier : depthTiers) {
        auto kept = load(tier, series, stretchOf(hour, spanOf(tier)));
        if (!kept)
            return fail(kept.error());
        chunks[size_t(tier)] = std::move(*kept);
    }
    const DepthTier finest = finestOf(chunks, hour);
    KeptPoints points = depthmerge::joined(unit(chunks, finest, hour), fresh);
    for (const DepthTier tier : depthTiers) {
        if (tier < finest)
            continue;
        // A day is made of its hours, of which there may be more.
        if (tier == DepthTier::Days && finest != tier) {
            const auto [begin, end] = unitOf(tier, hour);
            points = depthmerge::slice(chunks[size_t(DepthTier::Hours)], begin, end);
        }
        const auto [begin, end] = unitOf(tier, hour);
        depthmerge::replace(chunks[size_t(tier)], begin, end, depthmerge::merged(points, stepOf(tier)));
        if (auto stored = store(tier, series, stretchOf(hour, spanOf(tier)), chunks[size_t(tier)]); !stored)
            return stored;
    }
    return {};
}

//! What cannot be read is as if it was not there.
Result<KeptPoints> DepthRollUp::load(DepthTier tier, qint64 series, EpochMs begin)
{
    auto query = m_file.query(u"SELECT points FROM chunks WHERE tier = ? AND series = ? AND begin = ?"_s,
                              {int(tier), series, begin});
    if (const auto done = query.result(); !done)
        return fail(done.error());
    return query.next() ? depthpack::unpackPoints(query.value(0).toByteArray(), begin).value_or(KeptPoints())
                        : KeptPoints();
}

Result<void> DepthRollUp::store(DepthTier tier, qint64 series, EpochMs begin, const KeptPoints &points)
{
    return m_file.run(u"INSERT INTO chunks(tier, series, begin, points) VALUES(?, ?, ?, ?) "
                      "ON CONFLICT(tier, series, begin) DO UPDATE SET points = excluded.points"_s,
                      {int(tier), series, begin, depthpack::packPoints(points, begin)});
}

Result<void> DepthRollUp::removeOld(EpochMs now)
{
    Transaction transaction(m_file);
    if (auto begun = transaction.begin(); !begun)
        return begun;
    if (auto removed = removeTemporary(now); !removed)
        return removed;
    const auto first = m_file.number(
        u"SELECT coalesce((SELECT begin FROM hours ORDER BY begin DESC LIMIT 1 OFFSET %1), -1)"_s.arg(rawHours - 1));
    if (!first)
        return fail(first.error());
    if (*first >= 0) {
        const EpochMs reference = *first + rawHours * depthHour;
        const std::array<EpochMs, 3> ends{*first, stretchOf(reference - minutesKept, depthHour),
                                          reference - hoursKept - spanOf(DepthTier::Hours) + 1};
        for (size_t tier = 0; tier < ends.size(); ++tier) {
            if (auto gone
                = m_file.run(u"DELETE FROM chunks WHERE tier = ? AND begin < ?"_s, {qint64(tier), ends.at(tier)});
                !gone)
                return gone;
        }
        if (auto gone = m_file.run(u"DELETE FROM hours WHERE begin < ?"_s, {*first}); !gone)
            return gone;
    }
    if (auto fits = fitSize(); !fits)
        return fits;
    return transaction.commit();
}

Result<void> DepthRollUp::removeTemporary(EpochMs now)
{
    const QString expired = u"(SELECT id FROM brokers WHERE temporary AND last_at < ?)"_s;
    for (const QString &sql :
         {u"DELETE FROM chunks WHERE tier IN (0, 1, 2, 3) AND series IN (SELECT id FROM series WHERE broker IN %1)"_s,
          u"DELETE FROM readings WHERE broker IN %1"_s, u"DELETE FROM series WHERE broker IN %1"_s,
          u"DELETE FROM brokers WHERE id IN %1"_s}) {
        if (auto removed = m_file.run(sql.arg(expired), {now - temporaryKept}); !removed)
            return removed;
    }
    return {};
}

Result<qint64> DepthRollUp::usedBytes()
{
    return m_file.number(u"SELECT (page_count - freelist_count) * page_size "
                         "FROM pragma_page_count, pragma_freelist_count, pragma_page_size"_s);
}

Result<void> DepthRollUp::fitSize()
{
    for (const DepthTier tier : depthTiers) {
        for (;;) {
            const auto used = usedBytes();
            if (!used)
                return fail(used.error());
            if (*used <= m_mostBytes)
                return {};
            const auto any = removeOldest(tier);
            if (!any)
                return fail(any.error());
            if (!*any)
                break;
        }
    }
    return {};
}

//! An eighth of what there is of the tier; false: nothing.
Result<bool> DepthRollUp::removeOldest(DepthTier tier)
{
    EpochMs first = 0;
    EpochMs last = 0;
    {
        auto query = m_file.query(u"SELECT min(begin), max(begin) FROM chunks WHERE tier = ?"_s, {int(tier)});
        if (const auto found = query.expectRow(); !found)
            return fail(found.error());
        if (query.value(0).isNull())
            return false;
        first = query.value(0).toLongLong();
        last = query.value(1).toLongLong();
    }
    const EpochMs end = first + std::max(spanOf(tier), (last - first) / 8);
    if (auto gone = m_file.run(u"DELETE FROM chunks WHERE tier = ? AND begin < ?"_s, {qint64(tier), end}); !gone)
        return fail(gone.error());
    return true;
}

//! To the file system, once it is worth it: what is freed is mostly used again within the hour.
Result<void> DepthRollUp::giveBack()
{
    const auto pages = m_file.number(u"PRAGMA page_count"_s);
    const auto free = m_file.number(u"PRAGMA freelist_count"_s);
    if (!pages || !free)
        return fail(pages ? free.error() : pages.error());
    constexpr qint64 fewPages = 256;
    return *free < fewPages || *free < *pages / 8 ? Result<void>() : m_file.run(u"PRAGMA incremental_vacuum"_s);
}

} // namespace dlo
