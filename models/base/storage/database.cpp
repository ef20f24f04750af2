// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/storage/database.h"

#include "base/storage/transaction.h"
#include "base/platform/files.h"
#include "base/platform/privatefiles.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QThread>
#include <QUrl>
#include <QUuid>
#include <QVariant>

#include <algorithm>
#include <array>
#include <mutex>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! In the order of StorageFault.
constexpr std::array faultSuffixes = {""_L1, "-locked"_L1, "-corrupt"_L1, "-foreign"_L1, "-newer"_L1, "-older"_L1};

//! SQLite accepts no host name, so the server of a UNC path stays in the path.
QString sqliteUri(const QString &file)
{
    const QByteArray path = QUrl::toPercentEncoding(QFileInfo(file).absoluteFilePath(), "/:");
    return (path.startsWith('/') ? u"file://"_s : u"file:///"_s) + QString::fromLatin1(path);
}

//! SQLite removes or empties its logs when the last connection closes.
bool wasClosedCleanly(const QString &file)
{
    return !QFileInfo::exists(file + "-wal"_L1) && QFileInfo(file + "-journal"_L1).size() == 0;
}

//! Returns the system's error, if any.
QString createIfMissing(const QString &file)
{
    static std::mutex mutex; // no other thread connects until the new file is closed
    const std::scoped_lock lock(mutex);
    QFile created(file);
    return created.exists() || (created.open(QIODevice::ReadWrite) && platform::restrictToOwner(created))
        ? QString()
        : created.errorString();
}

} // namespace

FileSystem fileSystemOfType(QByteArrayView type)
{
    static constexpr std::array<QByteArrayView, 18> network
        = {"nfs",   "nfs4",  "cifs",   "smb3",       "smbfs",          "afs",
           "afpfs", "9p",    "ceph",   "lustre",     "gpfs",           "beegfs",
           "gfs2",  "ocfs2", "webdav", "fuse.sshfs", "fuse.glusterfs", "fuse.ceph-fuse"};
    return std::ranges::contains(network, type) ? FileSystem::Network : FileSystem::Local;
}

Error DatabaseFormat::error(const QString &text, StorageFault fault) const
{
    return {.kind = ErrorKind::Unavailable,
            .code = QString(name) + faultSuffixes.at(size_t(fault)),
            .serverText = text.left(Error::maxServerText),
            .component = component};
}

Error DatabaseFormat::error(const QSqlError &error) const
{
    // The low byte of SQLite's extended result codes.
    constexpr int busy = 5, locked = 6, corrupt = 11, notADatabase = 26;
    const int result = error.nativeErrorCode().toInt() & 0xff;
    auto fault = StorageFault::Io;
    if (result == corrupt || result == notADatabase)
        fault = StorageFault::Corrupt;
    else if (reportsLocked && (result == busy || result == locked))
        fault = StorageFault::Locked;
    return this->error(error.driverText() + u' ' + error.databaseText(), fault);
}

StorageFault DatabaseFormat::faultOf(const Error &error) const
{
    for (size_t i = 0; i < faultSuffixes.size(); ++i) {
        if (error.code == QString(name) + faultSuffixes.at(i))
            return StorageFault(i);
    }
    return StorageFault::Io;
}

bool DatabaseFormat::isUnusable(const Error &error) const
{
    const auto fault = faultOf(error);
    return fault != StorageFault::Io && fault != StorageFault::Locked;
}

SqlQuery::SqlQuery(Database &database, const QString &sql, const QVariantList &values)
    : m_format(database.format())
    , m_query(database.prepared(sql))
{
    for (int position = 0; const QVariant &value : values) {
        if (const auto *text = get_if<QString>(&value); text != nullptr && text->isNull())
            m_query.bindValue(position++, u""_s);
        else if (const auto *bytes = get_if<QByteArray>(&value); bytes != nullptr && bytes->isNull())
            m_query.bindValue(position++, ""_ba);
        else
            m_query.bindValue(position++, value);
    }
    m_query.exec();
}

Result<void> SqlQuery::result()
{
    const QSqlError error = m_query.lastError();
    return error.isValid() ? fail(m_format.error(error)) : Result<void>();
}

Result<void> SqlQuery::expectRow()
{
    return next() ? Result<void>() : fail(m_format.error(m_query.lastError()));
}

Database::Database(DatabaseFormat format)
    : m_format(std::move(format))
{ }

Database::~Database()
{
    close();
}

Result<void> Database::checkOrigin(qint64 application, qint64 version) const
{
    if (application != m_format.applicationId)
        return fail(m_format.error(u"the database belongs to another application"_s, StorageFault::Foreign));
    if (version > m_format.version)
        return fail(
            m_format.error(u"the file was written by a newer version of Dead Letter Office"_s, StorageFault::Newer));
    if (version < m_format.oldestVersion)
        return fail(m_format.error(u"the file was written by an early development version of Dead Letter Office"_s,
                                   StorageFault::Older));
    return {};
}

/*! Closing any descriptor of a file drops all POSIX locks that this process has on it (SQLite's "How To Corrupt", 2.2),
    so only SQLite may open one that exists. */
Result<void> Database::prepare(const QString &file) const
{
    const QString folder = QFileInfo(file).absolutePath();
    if (!QDir(folder).exists()) {
        if (!QDir().mkpath(folder))
            return fail(m_format.error(u"cannot create the folder: "_s + folder));
        platform::restrictToOwner(folder);
    }
    if (const QString problem = createIfMissing(file); !problem.isEmpty())
        return fail(m_format.error(problem));
    const QFileInfo there(file);
    if (!there.isFile()) // reading a pipe would never end
        return fail(m_format.error(u"not a regular file"_s));
    if (!there.isReadable() || !there.isWritable())
        return fail(m_format.error(u"Permission denied"_s));
    if (auto ours = there.size() == 0 ? Result<void>() : checkHeader(file); !ours)
        return ours;
    platform::restrictToOwner(file); // SQLite gives its companion files the same mode
    return {};
}

//! Without the write-ahead log, which an ordinary connection removes when it closes, even that of a foreign file.
Result<void> Database::checkHeader(const QString &file) const
{
    constexpr qint64 headerSize = 100; // SQLite takes a single byte for an empty database
    constexpr int notADatabase = 26;
    Database header(m_format);
    if (auto opened = header.openForSalvage(file); !opened)
        return opened;
    QSqlQuery application(u"PRAGMA application_id"_s, header.sql());
    if (QFileInfo(file).size() < headerSize || application.lastError().nativeErrorCode().toInt() == notADatabase)
        return fail(m_format.error(u"file is not a database"_s, StorageFault::Corrupt));
    // The schema, or pages that a checkpoint has yet to write, may be in the log: configure() checks again.
    const auto version = header.value(u"PRAGMA user_version"_s);
    if (!application.next() || application.value(0).toLongLong() == 0 || !version)
        return {};
    return checkOrigin(application.value(0).toLongLong(), version->toLongLong());
}

Result<void> Database::open(const QString &file, std::optional<FileSystem> fileSystem, bool isInUse)
{
    close();
    const bool inMemory = file.isEmpty();
    auto opened = inMemory ? Result<void>() : prepare(file);
    if (inMemory)
        fileSystem.reset();
    else if (opened && !fileSystem)
        fileSystem = fileSystemOfType(platform::fileSystemType(QFileInfo(file).canonicalPath()));
    const bool checksIntegrity
        = QFileInfo(file).size() <= m_format.alwaysCheckedBytes || (!isInUse && !wasClosedCleanly(file));
    if (opened)
        opened
            = connect(inMemory ? u":memory:"_s : file, u"QSQLITE_BUSY_TIMEOUT=%1"_s.arg(m_format.busyTimeout.count()));
    if (opened)
        opened = configure(fileSystem, checksIntegrity);
    if (!opened)
        close();
    return opened;
}

/*! The last connection that may write removes the write-ahead log. So a log that SQLite creates for this one goes away
   again, and one that was there stays as it is. */
Result<void> Database::openForReading(const QString &file)
{
    close();
    const auto mode = QFileInfo::exists(file + "-wal"_L1) ? "?mode=ro"_L1 : "?mode=rw"_L1;
    auto opened = connect(sqliteUri(file) + mode,
                          u"QSQLITE_OPEN_URI;QSQLITE_BUSY_TIMEOUT=%1"_s.arg(m_format.busyTimeout.count()));
    if (opened)
        opened = run(u"PRAGMA query_only=ON"_s);
    if (opened)
        opened = checkIsNew().transform([](bool) { });
    if (!opened)
        close();
    return opened;
}

Result<void> Database::openForSalvage(const QString &file)
{
    close();
    return connect(sqliteUri(file) + "?immutable=1"_L1, u"QSQLITE_OPEN_READONLY;QSQLITE_OPEN_URI"_s);
}

Result<void> Database::connect(const QString &name, const QString &options)
{
    m_db = QSqlDatabase::addDatabase(u"QSQLITE"_s, QUuid::createUuid().toString());
    m_db.setDatabaseName(name);
    m_db.setConnectOptions(options);
    return m_db.open() ? Result<void>() : fail(m_format.error(m_db.lastError()));
}

void Database::close()
{
    const QString connection = m_db.connectionName();
    if (connection.isEmpty())
        return;
    m_statements.clear();
    m_db.close();
    m_db = QSqlDatabase();
    QSqlDatabase::removeDatabase(connection);
}

Result<void> Database::run(const QString &statement)
{
    QSqlQuery query(m_db);
    query.setForwardOnly(true);
    if (query.exec(statement)) {
        while (query.next()) { } // some statements work row by row
    }
    return query.lastError().isValid() ? fail(m_format.error(query.lastError())) : Result<void>();
}

Result<void> Database::run(QSqlQuery &query) const
{
    return query.exec() ? Result<void>() : fail(m_format.error(query.lastError()));
}

Result<QVariant> Database::value(const QString &statement)
{
    SqlQuery rows = query(statement);
    return rows.expectRow().transform([&rows] { return rows.value(0); });
}

//! A statement that cannot be prepared says so when it is executed.
QSqlQuery &Database::prepared(const QString &sql)
{
    Statement &kept = m_statements.try_emplace(sql, m_db).first->second;
    if (!kept.isPrepared) { // what was in the way may have passed
        kept.query.setForwardOnly(true);
        kept.isPrepared = kept.query.prepare(sql);
    }
    return kept.query;
}

//! Whether the database is empty. Fails if it has content that is not of this format.
Result<bool> Database::checkIsNew()
{
    QSqlQuery origin(m_db);
    // One statement, because another process may be creating the tables.
    if (!origin.exec(u"SELECT application_id, user_version, (SELECT count(*) FROM sqlite_master) "
                     "FROM pragma_user_version, pragma_application_id"_s)
        || !origin.next())
        return fail(m_format.error(origin.lastError()));
    const qint64 application = origin.value(0).toLongLong();
    const qint64 version = origin.value(1).toLongLong();
    if (application == 0 && version == 0 && origin.value(2).toLongLong() == 0)
        return true;
    return checkOrigin(application, version).transform([] { return false; });
}

Result<void> Database::checkIntegrity()
{
    return value(u"PRAGMA quick_check(1)"_s).and_then([this](const QVariant &check) {
        return check.toString() == "ok"_L1 ? Result<void>()
                                           : fail(m_format.error(check.toString(), StorageFault::Corrupt));
    });
}

//! Without \a fileSystem, the database is in memory.
Result<void> Database::configure(std::optional<FileSystem> fileSystem, bool checksIntegrity)
{
    const auto isNew = checkIsNew();
    if (!isNew)
        return fail(isNew.error());
    if (!*isNew) {
        if (auto checked = checksIntegrity ? checkIntegrity() : Result<void>(); !checked)
            return checked;
    } else if (m_format.incrementalVacuum) { // possible only in an empty file
        if (auto set = run(u"PRAGMA auto_vacuum=INCREMENTAL"_s); !set)
            return set;
    }
    if (auto set = fileSystem ? setJournalMode(*fileSystem) : Result<void>(); !set)
        return set;
    for (const QString &pragma : std::as_const(m_format.pragmas)) {
        if (auto set = run("PRAGMA "_L1 + pragma); !set)
            return set;
    }
    return migrate();
}

//! SQLite's busy timeout does not cover this switch, so it is retried for ten seconds.
Result<void> Database::setJournalMode(FileSystem fileSystem)
{
    // Unlike DELETE, a commit in TRUNCATE mode survives a power loss with synchronous=FULL.
    const QString pragma
        = fileSystem == FileSystem::Local ? u"PRAGMA journal_mode=WAL"_s : u"PRAGMA journal_mode=TRUNCATE"_s;
    for (int attempt = 0;; ++attempt) {
        if (auto set = run(pragma); set || attempt == 500)
            return set;
        QThread::msleep(20);
    }
}

//! The write transaction also shows whether the file can be written.
Result<void> Database::migrate()
{
    Transaction transaction(*this);
    if (auto begun = transaction.begin(); !begun)
        return begun;
    const auto stored = value(u"PRAGMA user_version"_s); // again: another process may have been quicker
    if (!stored)
        return fail(stored.error());
    const int version = stored->toInt();
    if (version > m_format.version)
        return checkOrigin(m_format.applicationId, version);
    QStringList steps = m_format.migration(version);
    if (version < m_format.version)
        steps << u"PRAGMA application_id=%1"_s.arg(m_format.applicationId)
              << u"PRAGMA user_version=%1"_s.arg(m_format.version);
    for (const QString &step : std::as_const(steps)) {
        if (auto done = run(step); !done)
            return done;
    }
    return transaction.commit();
}

} // namespace dlo
