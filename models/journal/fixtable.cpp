// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/fixtable.h"

#include <QDateTime>
#include <QSqlQuery>

using namespace Qt::StringLiterals;

namespace dlo::fixtable {

namespace {

//! For Retention::InMemory; the journal is opened with temp_store=MEMORY.
Result<void> createTableInMemory(JournalFile &file)
{
    return file.database().run(u"CREATE TABLE IF NOT EXISTS temp.applied_fixes (run, entry, queue, cause, change, "
                               "broker, at, has_values, UNIQUE (run, entry, queue, cause))"_s);
}

} // namespace

Result<void> add(JournalFile &file, const QString &broker, const Row &row, Retention retention)
{
    const auto schema = retention == Retention::InMemory ? "temp"_L1 : "main"_L1;
    return createTableInMemory(file).and_then([&] {
        return file
            .query(u"INSERT OR REPLACE INTO %1.applied_fixes VALUES (?,?,?,?,?,?,?,?)"_s.arg(schema),
                   {row.run, row.entry, row.queue, row.cause, row.change, broker, QDateTime::currentMSecsSinceEpoch(),
                    retention != Retention::Permanent})
            .result();
    });
}

Result<std::vector<Row>> newest(JournalFile &file, const QString &broker)
{
    if (const auto created = createTableInMemory(file); !created)
        return fail(created.error());
    return file
        .query(u"SELECT run, entry, queue, cause, change "
               "FROM (SELECT * FROM main.applied_fixes UNION ALL SELECT * FROM temp.applied_fixes) WHERE broker=? "
               "ORDER BY at DESC, run DESC, entry DESC LIMIT 1000"_s,
               {broker})
        .list([](const QSqlQuery &row) {
            return Row{row.value(0).toLongLong(), row.value(1).toLongLong(), row.value(2).toString(),
                       row.value(3).toString(), row.value(4).toByteArray()};
        });
}

Result<StoredFix> find(JournalFile &file, qint64 run, qint64 entry)
{
    auto fix = file.query(u"SELECT change, has_values FROM main.applied_fixes WHERE run=? AND entry=?"_s, {run, entry});
    if (fix.next())
        return StoredFix{.change = fix.value(0).toByteArray(), .hasValues = fix.value(1).toBool()};
    auto note = file.query(u"SELECT patch FROM run_notes WHERE run=?"_s, {run});
    return note.result(StoredFix{.summary = note.next() ? note.value(0).toString() : QString()});
}

Result<void> eraseValues(JournalFile &file, const std::vector<qint64> &entries)
{
    return file
        .query(u"DELETE FROM main.applied_fixes WHERE has_values AND (run, entry) IN "
               "(SELECT run, iif(run, 0, id) FROM entries WHERE id IN (SELECT value FROM json_each(?)))"_s,
               {jsonOfIds(entries)})
        .result();
}

} // namespace dlo::fixtable
