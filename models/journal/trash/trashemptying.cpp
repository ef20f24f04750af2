// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/trash/trashemptying.h"

#include "journal/entries/journalrow.h"
#include "journal/entries/letterrecord.h"
#include "journal/fixtable.h"

#include <algorithm>
#include <set>
#include <tuple>

using namespace Qt::StringLiterals;

namespace dlo::trashemptying {

namespace {

//! The letter without what somebody wrote: where it lay, its ids and times. Empty when it cannot be read.
QByteArray factsOf(const QByteArray &record)
{
    auto letter = readLetterRecord(record);
    if (!letter)
        return {};
    letter->error.clear();
    letter->producer.clear();
    letter->traceId.clear();
    letter->headers.clear();
    return writeLetterRecord(*letter);
}

//! Adds the entry's run to \a runs.
Result<void> emptyOne(JournalFile &file, qint64 id, EmptiedTrash &done, std::set<qint64> &runs)
{
    auto row = file.query(u"SELECT letter, %1, step IN %2, run FROM entries WHERE id=? AND %3"_s.arg(
                              journalrow::keptBytes, journalrow::openSteps, journalrow::isKept),
                          {id});
    if (!row.next())
        return row.result(); // somebody was quicker
    if (row.value(2).toBool()) {
        ++done.spared;
        return {};
    }
    const QByteArray facts = factsOf(row.value(0).toByteArray());
    ++done.letters;
    done.bytes += row.value(1).toLongLong() - facts.size();
    runs.insert(row.value(3).toLongLong());
    const auto sql
        = u"UPDATE entries SET letter=?, payload=NULL, payload_kept=%1, sent_payload=NULL, "
          "sent_payload_kept=CASE WHEN sent_payload_kept IN (%2,%4) THEN %1 ELSE sent_payload_kept END, "
          "sent_headers=NULL, "
          "sent_headers_kept=CASE WHEN sent_headers_kept IN (%2,%4) THEN %3 ELSE sent_headers_kept END, "
          "key_id=NULL, encrypted_payload=NULL, encrypted_sent_payload=NULL, encrypted_sent_headers=NULL WHERE id=?"_s
              .arg(QString::number(journalrow::Emptied), QString::number(journalrow::Kept),
                   QString::number(journalrow::LeftOut), QString::number(journalrow::Encrypted));
    return file.query(sql, {facts, id}).result();
}

//! By so many unused pages. Qt takes the statement for one without rows and so carries it out for one page only.
Result<void> shorten(JournalFile &file, qint64 pages)
{
    return file.transact([&] {
        Result<void> done;
        for (qint64 page = 0; done && page < pages; ++page)
            done = file.database().run(u"PRAGMA incremental_vacuum(1)"_s);
        return done;
    });
}

} // namespace

Result<EmptiedTrash> empty(JournalFile &file, const std::vector<qint64> &ids)
{
    // Otherwise what was in a row can be read in the file's unused pages.
    if (const auto secure = file.database().run(u"PRAGMA secure_delete=ON"_s); !secure)
        return fail(secure.error());
    return file.transact([&]() -> Result<EmptiedTrash> {
        EmptiedTrash done;
        std::set<qint64> runs;
        for (const qint64 id : ids) {
            if (const auto emptied = emptyOne(file, id, done, runs); !emptied)
                return fail(emptied.error());
        }
        for (const qint64 run : runs) { // the summary of a run's patch quotes payloads
            if (const auto erased = file.query(u"UPDATE run_notes SET patch='' WHERE run=?"_s, {run}).result(); !erased)
                return fail(erased.error());
        }
        return fixtable::eraseValues(file, ids).transform([&done] { return done; });
    });
}

Result<EmptiedTrash> emptyOldest(JournalFile &file, qint64 newest, EpochMs before, qint64 bytes, int most)
{
    const auto oldest = [&] {
        auto rows = file.query(
            u"SELECT id, %1 FROM entries WHERE %2 AND action<>'purge' AND at<? AND +id<=? AND step NOT IN %3 "
            "ORDER BY at LIMIT ?"_s.arg(journalrow::keptBytes, journalrow::isKept, journalrow::openSteps),
            {before, newest, most});
        std::vector<qint64> ids;
        for (; bytes > 0 && rows.next(); bytes -= rows.value(1).toLongLong())
            ids.push_back(rows.value(0).toLongLong());
        return rows.result(std::move(ids));
    };
    return oldest().and_then([&file](const std::vector<qint64> &ids) { return empty(file, ids); });
}

Result<bool> giveBack(JournalFile &file)
{
    constexpr qint64 atOnce = 256; // pages
    constexpr qint64 worthIt = qint64(1024) * 1024; // bytes
    constexpr qint64 quicklyWritten = 32 * worthIt;
    constexpr qint64 incremental = 2;
    const auto mode = file.query(u"PRAGMA auto_vacuum"_s).number();
    const auto unused = file.query(u"PRAGMA freelist_count"_s).number();
    const auto pages = file.query(u"PRAGMA page_count"_s).number();
    const auto size = file.query(u"PRAGMA page_size"_s).number();
    if (!mode || !unused || !pages || !size)
        return fail(journalError(u"cannot read the file size"_s));
    Database &database = file.database();
    if (*mode == incremental && *unused > 0) {
        if (auto shortened = shorten(file, std::min(*unused, atOnce)); !shortened)
            return fail(shortened.error());
        if (*unused > atOnce)
            return true;
    } else if (*mode == 0 && *unused * *size >= worthIt && (*pages - *unused) * *size <= quicklyWritten) {
        // Not while another process reads: then the room stays unused, which is no trouble.
        std::ignore = database.run(u"PRAGMA auto_vacuum=%1"_s.arg(incremental));
        std::ignore = database.run(u"VACUUM"_s);
    }
    std::ignore = database.run(u"PRAGMA wal_checkpoint(TRUNCATE)"_s); // what was in the log goes too
    return false;
}

} // namespace dlo::trashemptying
