// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/entries/knownbrokers.h"

#include "base/core/job.h"
#include "journal/entries/journalrow.h"
#include "journal/journalschema.h"
#include "journal/journalsql.h"
#include "journal/journalworker.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! Reads one entry of each run, which may have a million.
Result<std::vector<KnownBroker>> selectKnownBrokers(Database &database)
{
    const bool hasTeamRows
        = database.query(u"SELECT 1 FROM sqlite_master WHERE name='team'"_s).hasRow().value_or(false);
    const auto sql = u"SELECT broker, account, connection, "
                     "EXISTS (SELECT 1 FROM entries INDEXED BY one_open_entry WHERE broker=e.broker AND step IN %1) "
                     "OR EXISTS (SELECT 1 FROM runs WHERE broker=e.broker AND state='open') "
                     "FROM entries e WHERE id IN (SELECT id FROM entries WHERE run=0 UNION ALL "
                     "SELECT (SELECT max(id) FROM entries WHERE run=runs.id AND run<>0) FROM runs) "
                     "%2 GROUP BY +broker, account, connection ORDER BY max(id) DESC"_s.arg(
                         journalrow::openSteps, hasTeamRows ? "AND origin IS NULL"_L1 : ""_L1);
    return database.query(sql).list([](const QSqlQuery &row) {
        return KnownBroker{row.value(0).toString(), row.value(1).toString(), row.value(2).toString(),
                           row.value(3).toBool()};
    });
}

} // namespace

QCoro::Task<Result<std::vector<KnownBroker>>> knownBrokers(Journal *journal)
{
    return callJournal<JournalAccess::Peek>(journal,
                                            [](JournalFile &file) { return selectKnownBrokers(file.database()); });
}

QCoro::Task<Result<std::vector<KnownBroker>>> knownBrokers(QString journalFile)
{
    co_return co_await onWorker([journalFile] {
        Database database(journalschema::format());
        return database.openForReading(journalFile).and_then([&database] { return selectKnownBrokers(database); });
    });
}

QCoro::Task<Result<QString>> identityOfRun(Journal *journal, qint64 run)
{
    return callJournal(journal, [run](JournalFile &file) {
        auto rows = file.query(u"SELECT account FROM entries WHERE run=? AND run<>0 ORDER BY id DESC LIMIT 1"_s, {run});
        return rows.result(rows.next() ? rows.value(0).toString() : QString());
    });
}

} // namespace dlo
