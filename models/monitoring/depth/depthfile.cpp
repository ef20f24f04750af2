// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/depthfile.h"

#include "base/storage/setaside.h"

#include <QVariant>

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QStringList depthSchema(int /*from*/)
{
    return {
        u"CREATE TABLE IF NOT EXISTS brokers(id INTEGER PRIMARY KEY AUTOINCREMENT, name TEXT NOT NULL UNIQUE, "
        "temporary INTEGER NOT NULL, last_at INTEGER NOT NULL, writer INTEGER NOT NULL, gap_limit INTEGER NOT NULL)"_s,
        u"CREATE TABLE IF NOT EXISTS series(id INTEGER PRIMARY KEY AUTOINCREMENT, broker INTEGER NOT NULL, queue TEXT "
        u"NOT NULL, "
        "consumer_group TEXT NOT NULL, last_at INTEGER, known INTEGER NOT NULL, "
        "UNIQUE(broker, queue, consumer_group))"_s,
        u"CREATE TABLE IF NOT EXISTS readings(broker INTEGER NOT NULL, at INTEGER NOT NULL, samples BLOB NOT NULL, "
        "PRIMARY KEY(broker, at))"_s,
        u"CREATE TABLE IF NOT EXISTS chunks(tier INTEGER NOT NULL, series INTEGER NOT NULL, begin INTEGER NOT NULL, "
        "points BLOB NOT NULL, UNIQUE(tier, series, begin))"_s,
        u"CREATE TABLE IF NOT EXISTS hours(begin INTEGER PRIMARY KEY)"_s,
    };
}

DatabaseFormat depthFormat(std::chrono::milliseconds busyTimeout)
{
    return {.name = "depth-history"_L1,
            .component = Component::DepthHistory,
            .applicationId = DepthFile::applicationId,
            .version = DepthFile::schemaVersion,
            .reportsLocked = true,
            .incrementalVacuum = true,
            .busyTimeout = busyTimeout,
            .pragmas = {u"synchronous=NORMAL"_s, u"journal_size_limit=4194304"_s},
            .migration = depthSchema};
}

} // namespace

DepthFile::DepthFile(QString file, std::chrono::milliseconds busyTime)
    : Database(depthFormat(busyTime))
    , m_file(std::move(file))
{ }

Result<qint64> DepthFile::number(const QString &sql)
{
    return value(sql).transform([](const QVariant &found) { return found.toLongLong(); });
}

Result<void> DepthFile::open()
{
    if (isOpen())
        return {};
    if (m_file.isEmpty())
        return openInMemory();
    auto opened = Database::open(m_file);
    if (!opened && format().isUnusable(opened.error())) {
        const Error why = opened.error();
        const auto kept = setAside(m_file, format());
        opened = kept ? Database::open(m_file) : fail(kept.error());
        if (opened)
            m_trouble = DepthTrouble{.code = why.code, .keptAside = *kept, .text = why.serverText};
    }
    if (opened)
        return opened;
    m_trouble = DepthTrouble{.code = opened.error().code, .text = opened.error().serverText};
    return openInMemory();
}

Result<void> DepthFile::reopen()
{
    close();
    if (!std::exchange(m_reopened, true))
        return open();
    // What a check does not find and a query does: with another look it would be the same again.
    m_trouble = DepthTrouble{.code = u"depth-history"_s, .text = u"the file is damaged"_s};
    return openInMemory();
}

Result<void> DepthFile::openInMemory()
{
    return Database::open({});
}

} // namespace dlo
