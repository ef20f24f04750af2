// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/trashemptying.h"

#include "journal/archivesql.h"
#include "journal/journalrow.h"
#include "journal/journaltransaction.h"
#include "journal/letterrecord.h"

#include <QSqlDatabase>
#include <QSqlQuery>
#include <QVariant>

#include <algorithm>

#include <set>

using namespace Qt::StringLiterals;

namespace dlo::trashemptying {

namespace {

//! The letter without what somebody wrote: where it lay, its ids and times. Empty when it cannot be read.
QByteArray factsOf(const QByteArray &record)
{
    auto letter = readLetterRecord(record);
    if (!letter)
        return QByteArray("");
    letter->error.clear();
    letter->producer.clear();
    letter->traceId.clear();
    letter->headers.clear();
    return writeLetterRecord(*letter);
}

//! Adds the entry's run to \a runs.
Result<void> emptyOne(const QSqlDatabase &db, qint64 id, EmptiedTrash &done, std::set<qint64> &runs)
{
    auto row = archivesql::select(db,
                                  u"SELECT letter, %1, step IN %2, run FROM entries WHERE id=? AND %3"_s.arg(
                                      archivesql::keptBytes, journalrow::openSteps, archivesql::isKept),
                                  {id});
    if (!row)
        return fail(row.error());
    if (!row->next())
        return {}; // somebody was quicker
    if (row->value(2).toBool()) {
        ++done.spared;
        return {};
    }
    const QByteArray facts = factsOf(row->value(0).toByteArray());
    const qint64 bytes = row->value(1).toLongLong();
    runs.insert(row->value(3).toLongLong());
    row->finish();
    auto written = archivesql::select(
        db,
        u"UPDATE entries SET letter=?, payload=NULL, payload_kept=%1, sent_payload=NULL, "
        "sent_payload_kept=CASE WHEN sent_payload_kept=%2 THEN %1 ELSE sent_payload_kept END, sent_headers=NULL, "
        "sent_headers_kept=CASE WHEN sent_headers_kept=%2 THEN %3 ELSE sent_headers_kept END WHERE id=?"_s.arg(
            QString::number(journalrow::Emptied), QString::number(journalrow::Kept),
            QString::number(journalrow::LeftOut)),
        {facts, id});
    if (!written)
        return fail(written.error());
    ++done.letters;
    done.bytes += bytes - facts.size();
    return {};
}

//! The summary of a run's patch quotes payloads. Its table exists only once a window has used the journal.
Result<void> erasePatches(const QSqlDatabase &db, const std::set<qint64> &runs)
{
    const auto tables = archivesql::number(db, u"SELECT count(*) FROM sqlite_master WHERE name='run_notes'"_s);
    if (!tables)
        return fail(tables.error());
    if (*tables == 0)
        return {};
    for (const qint64 run : runs) {
        if (auto erased = archivesql::select(db, u"UPDATE run_notes SET patch='' WHERE run=?"_s, {run}); !erased)
            return fail(erased.error());
    }
    return {};
}

//! By so many unused pages. Qt takes the statement for one without rows and so carries it out for one page only.
Result<void> shorten(const QSqlDatabase &db, qint64 pages)
{
    Statements statements(db);
    JournalTransaction transaction(statements);
    if (auto begun = transaction.begin(); !begun)
        return begun;
    QSqlQuery query(db);
    for (qint64 page = 0; page < pages; ++page) {
        if (!query.exec(u"PRAGMA incremental_vacuum(1)"_s))
            return fail(journalError(query.lastError()));
        query.finish();
    }
    return transaction.commit();
}

} // namespace

Result<EmptiedTrash> empty(const QSqlDatabase &db, const std::vector<qint64> &ids)
{
    // Otherwise what was in a row can be read in the file's unused pages.
    if (const auto secure = archivesql::number(db, u"PRAGMA secure_delete=ON"_s); !secure)
        return fail(secure.error());
    Statements statements(db);
    JournalTransaction transaction(statements);
    if (auto begun = transaction.begin(); !begun)
        return fail(begun.error());
    EmptiedTrash done;
    std::set<qint64> runs;
    for (const qint64 id : ids) {
        if (auto emptied = emptyOne(db, id, done, runs); !emptied)
            return fail(emptied.error());
    }
    if (auto erased = erasePatches(db, runs); !erased)
        return fail(erased.error());
    if (auto committed = transaction.commit(); !committed)
        return fail(committed.error());
    return done;
}

Result<std::vector<Kept>> oldest(const QSqlDatabase &db, qint64 newest, EpochMs before, int most)
{
    auto rows = archivesql::select(
        db,
        u"SELECT id, %1 FROM entries WHERE %2 AND action<>'purge' AND at<? AND +id<=? AND step NOT IN %3 "
        "ORDER BY at LIMIT ?"_s.arg(archivesql::keptBytes, archivesql::isKept, journalrow::openSteps),
        {before, newest, most});
    if (!rows)
        return fail(rows.error());
    std::vector<Kept> found;
    while (rows->next())
        found.push_back({.id = rows->value(0).toLongLong(), .bytes = rows->value(1).toLongLong()});
    return found;
}

Result<bool> giveBack(const QSqlDatabase &db)
{
    constexpr qint64 atOnce = 256; // pages
    constexpr qint64 worthIt = qint64(1024) * 1024; // bytes
    constexpr qint64 quicklyWritten = 32 * worthIt;
    constexpr qint64 incremental = 2;
    const auto mode = archivesql::number(db, u"PRAGMA auto_vacuum"_s);
    const auto unused = archivesql::number(db, u"PRAGMA freelist_count"_s);
    const auto pages = archivesql::number(db, u"PRAGMA page_count"_s);
    const auto size = archivesql::number(db, u"PRAGMA page_size"_s);
    if (!mode || !unused || !pages || !size)
        return fail(journalError(u"cannot read the file size"_s));
    QSqlQuery query(db);
    bool more = false;
    if (*mode == incremental && *unused > 0) {
        if (auto shortened = shorten(db, std::min(*unused, atOnce)); !shortened)
            return fail(shortened.error());
        more = *unused > atOnce;
    } else if (*mode == 0 && *unused * *size >= worthIt && (*pages - *unused) * *size <= quicklyWritten) {
        // Not while another process reads: then the room stays unused, which is no trouble.
        query.exec(u"PRAGMA auto_vacuum=%1"_s.arg(incremental));
        query.exec(u"VACUUM"_s);
    }
    query.finish();
    if (!more && query.exec(u"PRAGMA wal_checkpoint(TRUNCATE)"_s)) // what was in the log goes too
        query.finish();
    return more;
}

} // namespace dlo::trashemptying
