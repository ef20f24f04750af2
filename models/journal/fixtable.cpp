// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/fixtable.h"

#include <QDateTime>
#include <QSqlQuery>

using namespace Qt::StringLiterals;

namespace dlo::fixtable {

namespace {

constexpr auto onDisk = "main"_L1;
constexpr auto inMemory = "temp"_L1; // the journal is opened with temp_store=MEMORY

Result<bool> hasFixTable(JournalFile &file, QLatin1StringView schema)
{
    return file.query(u"SELECT 1 FROM %1.sqlite_master WHERE name='applied_fixes'"_s.arg(schema)).hasRow();
}

} // namespace

Result<void> add(JournalFile &file, const QString &broker, const Row &row, Retention retention)
{
    const auto schema = retention == Retention::InMemory ? inMemory : onDisk;
    const auto created = file.database().run(
        u"CREATE TABLE IF NOT EXISTS %1.applied_fixes (run INTEGER NOT NULL, entry INTEGER NOT NULL, "
        "queue TEXT NOT NULL, cause TEXT NOT NULL, change BLOB NOT NULL, broker TEXT NOT NULL, at INTEGER NOT NULL, "
        "has_values INTEGER NOT NULL, UNIQUE (run, entry, queue, cause))"_s.arg(schema));
    return created.and_then([&] {
        return file
            .query(u"INSERT OR REPLACE INTO %1.applied_fixes VALUES (?,?,?,?,?,?,?,?)"_s.arg(schema),
                   {row.run, row.entry, row.queue, row.cause, row.change, broker, QDateTime::currentMSecsSinceEpoch(),
                    retention != Retention::Permanent})
            .result();
    });
}

Result<std::vector<Row>> newest(JournalFile &file, const QString &broker)
{
    QStringList tables;
    for (const auto schema : {onDisk, inMemory}) {
        const auto exists = hasFixTable(file, schema);
        if (!exists)
            return fail(exists.error());
        if (*exists)
            tables += u"SELECT * FROM %1.applied_fixes"_s.arg(schema);
    }
    if (tables.isEmpty())
        return {};
    return file
        .query(u"SELECT run, entry, queue, cause, change FROM (%1) WHERE broker=? "
               "ORDER BY at DESC, run DESC, entry DESC LIMIT 1000"_s.arg(tables.join(" UNION ALL "_L1)),
               {broker})
        .list([](const QSqlQuery &row) {
            return Row{row.value(0).toLongLong(), row.value(1).toLongLong(), row.value(2).toString(),
                       row.value(3).toString(), row.value(4).toByteArray()};
        });
}

Result<StoredFix> find(JournalFile &file, qint64 run, qint64 entry)
{
    const auto exists = hasFixTable(file, onDisk);
    if (!exists)
        return fail(exists.error());
    if (*exists) {
        auto fix
            = file.query(u"SELECT change, has_values FROM main.applied_fixes WHERE run=? AND entry=?"_s, {run, entry});
        if (fix.next())
            return StoredFix{.change = fix.value(0).toByteArray(), .hasValues = fix.value(1).toBool()};
    }
    auto note = file.query(u"SELECT patch FROM run_notes WHERE run=?"_s, {run});
    return note.result(StoredFix{.summary = note.next() ? note.value(0).toString() : QString()});
}

Result<void> eraseValues(JournalFile &file, const std::vector<qint64> &entries)
{
    if (const auto exists = hasFixTable(file, onDisk); !exists || !*exists)
        return exists.transform([](bool) { });
    return file
        .query(u"DELETE FROM main.applied_fixes WHERE has_values AND (run, entry) IN "
               "(SELECT run, iif(run, 0, id) FROM entries WHERE id IN (SELECT value FROM json_each(?)))"_s,
               {jsonOfIds(entries)})
        .result();
}

} // namespace dlo::fixtable
