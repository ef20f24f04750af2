// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/dlq/indexfile.h"

#include <QDateTime>
#include <QDir>
#include <QFileInfo>
#include <QSqlError>
#include <QSqlRecord>

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

DatabaseFormat indexFormat()
{
    return {.name = "index"_L1,
            .applicationId = 0x444c4f49, // "DLOI"
            .version = 3,
            .oldestVersion = 1,
            .incrementalVacuum = true,
            .busyTimeout = std::chrono::seconds(2),
            .alwaysCheckedBytes = 0, // each row has a checksum
            .pragmas = {u"synchronous=NORMAL"_s, u"secure_delete=ON"_s},
            .migration = [](int from) {
                // The causes of version 1 may quote encrypted payloads, and the records of version 2 are shorter.
                return QStringList{from == 1 || from == 2 ? u"DROP TABLE dlqs"_s : u"SELECT 1"_s,
                                   u"CREATE TABLE IF NOT EXISTS dlqs (broker TEXT NOT NULL, queue TEXT NOT NULL, "
                                   "identity TEXT, settings TEXT, masks TEXT, read_at INTEGER NOT NULL, "
                                   "used_at INTEGER NOT NULL, data BLOB NOT NULL, PRIMARY KEY (broker, queue))"_s};
            }};
}

} // namespace

QString IndexFile::beside(const QString &journalFile)
{
    return QFileInfo(journalFile).absoluteDir().filePath(u"dlq-index.sqlite"_s);
}

IndexFile::IndexFile(QString file, QString broker, qint64 maxBytes)
    : m_file(std::move(file))
    , m_broker(std::move(broker))
    , m_maxBytes(maxBytes)
    , m_database(indexFormat())
{ }

Result<std::vector<QVariantList>> IndexFile::tryToRun(const QString &statement, const QVariantList &values)
{
    if (const auto opened = m_database.isOpen() ? Result<void>() : m_database.open(m_file); !opened)
        return fail(opened.error());
    QSqlQuery query(m_database.sql());
    query.setForwardOnly(true);
    if (!query.prepare(statement))
        return fail(m_database.format().error(query.lastError()));
    for (const QVariant &value : values)
        query.addBindValue(value);
    if (const auto done = m_database.run(query); !done)
        return fail(done.error());
    std::vector<QVariantList> rows;
    while (query.next()) {
        QVariantList &row = rows.emplace_back();
        for (int column = 0; column < query.record().count(); ++column)
            row += query.value(column);
    }
    if (query.lastError().isValid())
        return fail(m_database.format().error(query.lastError()));
    return rows;
}

std::vector<QVariantList> IndexFile::run(const QString &statement, const QVariantList &values)
{
    if (!QFileInfo::exists(m_file))
        m_database.close();
    auto rows = tryToRun(statement, values);
    const DatabaseFormat &format = m_database.format();
    if (!rows && format.isUnusable(rows.error()) && format.faultOf(rows.error()) != StorageFault::Newer) {
        m_database.close();
        for (const auto suffix : {""_L1, "-wal"_L1, "-shm"_L1, "-journal"_L1})
            QFile::remove(m_file + suffix);
        rows = tryToRun(statement, values);
    }
    return std::move(rows).value_or(std::vector<QVariantList>());
}

std::vector<IndexFile::Row> IndexFile::load()
{
    std::vector<Row> rows;
    if (!QFileInfo::exists(m_file))
        return rows;
    const EpochMs now = QDateTime::currentMSecsSinceEpoch();
    run(u"UPDATE dlqs SET used_at = ? WHERE broker = ?"_s, {now, m_broker});
    run(u"DELETE FROM dlqs WHERE used_at < ?"_s, {now - std::chrono::milliseconds(maxUnused).count()});
    for (const QVariantList &row :
         run(u"SELECT queue, identity, settings, masks, read_at, data FROM dlqs WHERE broker = ?"_s, {m_broker}))
        rows.push_back({row[0].toString(), row[1].toString(), row[2].toString(), row[3].toString(), row[4].toLongLong(),
                        row[5].toByteArray()});
    return rows;
}

void IndexFile::save(const Row &row)
{
    const EpochMs now = QDateTime::currentMSecsSinceEpoch();
    run(u"INSERT OR REPLACE INTO dlqs SELECT ?, ?, ?, ?, ?, ?, ?, ? WHERE NOT EXISTS "
        "(SELECT 1 FROM dlqs WHERE broker = ? AND queue = ? AND read_at > ? AND read_at <= ?)"_s,
        {m_broker, row.queue, row.identity, row.settings, row.masks, row.readAt, now, row.data, m_broker, row.queue,
         row.readAt, now});
    run(u"DELETE FROM dlqs WHERE rowid IN (SELECT id FROM (SELECT rowid AS id, "
        "SUM(length(data)) OVER (ORDER BY used_at DESC, rowid DESC) AS total FROM dlqs) WHERE total > ?)"_s,
        {m_maxBytes});
    run(u"PRAGMA incremental_vacuum"_s, {});
}

void IndexFile::remove(const QString &queue)
{
    if (!QFileInfo::exists(m_file))
        return;
    if (queue.isEmpty())
        run(u"DELETE FROM dlqs WHERE broker = ?"_s, {m_broker});
    else
        run(u"DELETE FROM dlqs WHERE broker = ? AND queue = ?"_s, {m_broker, queue});
}

} // namespace dlo
