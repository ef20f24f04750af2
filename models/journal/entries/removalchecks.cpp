// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/entries/removalchecks.h"

#include "journal/entries/entryreader.h"
#include "journal/entries/journalrow.h"
#include "journal/journalfile.h"

#include <QDateTime>
#include <QUrl>

using namespace Qt::StringLiterals;

namespace dlo::removalchecks {

namespace {

constexpr auto isCompletedDelete = "step='done' AND (action='remove' OR (action='republish' AND removes_original))"_L1;

EpochMs periodStart()
{
    return QDateTime::currentMSecsSinceEpoch() - std::chrono::milliseconds(period).count();
}

struct LastSearch
{
    EpochMs at = 0;
    EpochMs startedAt = 0;
};

//! Of \a queue, or of all DLQs.
Result<LastSearch> lastSearch(JournalFile &file, const QString &broker, const QString &queue, qint64 run)
{
    auto row = file.query(
        u"SELECT max(at), max(started_at) FROM removal_checks WHERE broker=? AND queue IN (?,'') AND run=?"_s,
        {broker, queue, run});
    return row.result(row.next() ? LastSearch{row.value(0).toLongLong(), row.value(1).toLongLong()} : LastSearch());
}

//! Each DLQ that has a completed delete among the entries of \a condition, with the latest value of \a time.
Result<std::vector<std::pair<QString, EpochMs>>> queuesWithDeletes(JournalFile &file, QLatin1StringView time,
                                                                   QLatin1StringView condition, QVariantList values)
{
    values << periodStart();
    return file
        .query(u"SELECT %1, max(%2) FROM entries WHERE %3 AND changed_at>=? AND %4 GROUP BY 1"_s.arg(
                   journalrow::letterQueue, time, condition, isCompletedDelete),
               values)
        .list([](const QSqlQuery &row) {
            return std::pair(QUrl::fromPercentEncoding(row.value(0).toByteArray()), row.value(1).toLongLong());
        });
}

Result<void> addRestartDoubts(JournalFile &file, const QString &broker, EpochMs startedAt,
                              std::vector<RemovalDoubt> &found)
{
    constexpr EpochMs startUncertainty = 30'000; // the uptime comes from the broker's statistics
    const auto ofAll = lastSearch(file, broker, {}, 0);
    if (!ofAll || ofAll->at >= startedAt)
        return ofAll.transform([](LastSearch) { });
    const auto queues = queuesWithDeletes(file, "changed_at"_L1, "+broker=? AND changed_at<=?"_L1, {broker, startedAt});
    if (!queues)
        return fail(queues.error());
    for (const auto &[queue, latest] : *queues) {
        const auto searched = lastSearch(file, broker, queue, 0);
        if (!searched)
            return fail(searched.error());
        // What stayed deleted through one restart is on the broker's disk.
        const EpochMs since = std::max(periodStart(), searched->startedAt - startUncertainty);
        if (searched->at < startedAt && latest >= since)
            found.push_back({.queue = queue, .since = since, .until = startedAt});
    }
    if (found.empty())
        found.push_back({.until = startedAt});
    return {};
}

//! \a sightedAt is 0 for a BrokenRun.
Result<void> addRunDoubts(JournalFile &file, const QString &broker, qint64 run, EpochMs sightedAt,
                          std::vector<RemovalDoubt> &found)
{
    const auto queues = queuesWithDeletes(file, "at"_L1, "run=? AND run<>0"_L1, {run});
    if (!queues)
        return fail(queues.error());
    for (const auto &[queue, latest] : *queues) {
        const auto searched = lastSearch(file, broker, queue, run);
        if (!searched)
            return fail(searched.error());
        if (searched->at <= std::max(latest, sightedAt))
            found.push_back({.kind = sightedAt == 0 ? RemovalDoubt::Kind::BrokenRun : RemovalDoubt::Kind::Sighting,
                             .queue = queue,
                             .run = run,
                             .until = QDateTime::currentMSecsSinceEpoch()});
    }
    return {};
}

} // namespace

Result<bool> hasRemovals(JournalFile &file, const QString &broker)
{
    return file
        .query(u"SELECT 1 FROM entries INDEXED BY by_message WHERE broker=? AND %1 LIMIT 1"_s.arg(isCompletedDelete),
               {broker})
        .hasRow();
}

Result<std::vector<JournalEntry>> latestRemovals(JournalFile &file)
{
    return entryreader::select(
        file,
        u"id IN (SELECT max(id) FROM entries WHERE changed_at>=? AND %1 GROUP BY +broker)"_s.arg(isCompletedDelete),
        {periodStart()});
}

Result<std::vector<RemovalDoubt>> doubts(JournalFile &file, const QString &broker, std::optional<EpochMs> startedAt)
{
    static const QString sql
        = u"SELECT DISTINCT run, 0 FROM entries INDEXED BY one_open_entry WHERE broker=? AND step IN %1 AND run<>0 "
          "AND owner IS NULL AND id NOT IN (SELECT entry FROM returned_originals) UNION ALL "
          "SELECT run, v.at FROM verifications v JOIN runs ON runs.id=v.run "
          "WHERE reason='originals-returned' AND broker=?"_s.arg(journalrow::openSteps);
    const auto runs = file.query(sql, {broker, broker}).list([](const QSqlQuery &row) {
        return std::pair(row.value(0).toLongLong(), row.value(1).toLongLong());
    });
    if (!runs)
        return fail(runs.error());
    std::vector<RemovalDoubt> found;
    Result<void> added;
    if (startedAt && *startedAt > periodStart())
        added = addRestartDoubts(file, broker, *startedAt, found);
    for (const auto &[run, sightedAt] : *runs)
        added = added.and_then([&] { return addRunDoubts(file, broker, run, sightedAt, found); });
    return added.transform([&found] { return found; });
}

Result<void> noteSearched(JournalFile &file, const QString &broker, const RemovalDoubt &doubt, EpochMs at)
{
    return file
        .query(u"INSERT OR REPLACE INTO removal_checks VALUES (?,?,?,?,?)"_s,
               {broker, doubt.queue, doubt.run, at, doubt.run == 0 ? doubt.until : 0})
        .result();
}

Result<std::vector<EntryOfListed>> entriesOf(JournalFile &file, const QString &broker, const QList<LetterKey> &contents)
{
    static const QString sql
        = u"SELECT %1, listed, payload_kept, owner IS NOT NULL "
          "FROM (SELECT key AS listed, value AS prefix FROM json_each(?)) CROSS JOIN entries INDEXED BY by_message "
          "WHERE broker=? AND %2 BETWEEN prefix AND prefix||char(127) ORDER BY listed, id"_s.arg(
              journalrow::columns, journalrow::messageKey);
    QStringList prefixes; // keys are percent-encoded
    for (const LetterKey &content : contents)
        prefixes += journalrow::messageKeyOf(content.toString());
    return file.query(sql, {QString("[\""_L1 + prefixes.join("\",\""_L1) + "\"]"_L1), broker})
        .list([](const QSqlQuery &row) {
            static const int extra = int(journalrow::columns.count(u',')) + 1;
            const int kept = row.value(extra + 1).toInt();
            return EntryOfListed{.listed = row.value(extra).toLongLong(),
                                 .entry = journalrow::entryOf(row),
                                 .isInTrash = kept == journalrow::Kept || kept == journalrow::Encrypted,
                                 .isOwned = row.value(extra + 2).toBool()};
        });
}

Result<void> reopen(JournalFile &file, const std::vector<JournalEntry> &entries)
{
    for (const JournalEntry &entry : entries) {
        const auto changed
            = file.query(u"UPDATE OR IGNORE entries SET step='removing' WHERE id=? AND step='done' AND changed_at=?"_s,
                         {entry.id, entry.changedAt})
                  .changedRows();
        const auto noted = changed.and_then([&](bool isReopened) {
            return isReopened ? file.query(u"INSERT OR REPLACE INTO returned_originals VALUES (?,?)"_s,
                                           {entry.id, QDateTime::currentMSecsSinceEpoch()})
                                    .result()
                              : Result<void>();
        });
        if (!noted)
            return noted;
    }
    if (entries.empty())
        return {};
    // The open entries now stand for what a verification has seen.
    return file
        .query(
            u"UPDATE verifications SET reason='not-checked' WHERE reason='originals-returned' AND run IN "
            "(SELECT run FROM returned_originals r CROSS JOIN entries ON id=r.entry WHERE step='removing' AND run<>0)"_s)
        .result();
}

Result<std::vector<JournalEntry>> pending(JournalFile &file, const QString &broker)
{
    return entryreader::select(
        file,
        u"id IN (SELECT entry FROM returned_originals) AND +broker=? AND step IN %1 AND owner IS NULL"_s.arg(
            journalrow::openSteps),
        {broker});
}

Result<QSet<qint64>> returnedAmong(JournalFile &file, const QList<qint64> &entries)
{
    auto rows = file.query(u"SELECT entry FROM returned_originals WHERE entry IN (SELECT value FROM json_each(?))"_s,
                           {jsonOfIds(entries)});
    QSet<qint64> found;
    while (rows.next())
        found.insert(rows.value(0).toLongLong());
    return rows.result(std::move(found));
}

} // namespace dlo::removalchecks
