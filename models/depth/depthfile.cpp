// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "depth/depthfile.h"

#include "storage/sqlitefile.h"

#include <QDateTime>
#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QUuid>
#include <QVariant>
#include <QtEndian>

#include <algorithm>
#include <array>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! SQLite's own files beside a database.
constexpr std::array companions = {"-journal"_L1, "-wal"_L1, "-shm"_L1};

Error depthError(const QString &text, const QString &code = u"depth-history"_s)
{
    return {.kind = ErrorKind::Unavailable, .code = code, .serverText = text.left(Error::maxServerText)};
}

bool isToPutAside(const QString &code)
{
    return code == "depth-history-corrupt"_L1 || code == "depth-history-newer"_L1 || code == "depth-history-foreign"_L1;
}

Result<void> checkOrigin(qint64 application, qint64 version)
{
    if (application != DepthFile::applicationId)
        return fail(depthError(u"the database belongs to another application"_s, u"depth-history-foreign"_s));
    if (version > DepthFile::schemaVersion)
        return fail(
            depthError(u"the file was written by a newer version of Dead Letter Office"_s, u"depth-history-newer"_s));
    return {};
}

//! What the first bytes tell, before SQLite sees the file. Offsets: SQLite's "Database File Format", section 1.3.
Result<void> checkHeader(const QByteArray &header)
{
    constexpr qsizetype headerSize = 100;
    if (header.isEmpty())
        return {};
    if (header.size() < headerSize || !header.startsWith(QByteArrayView("SQLite format 3\0", 16)))
        return fail(depthError(u"file is not a database"_s, u"depth-history-corrupt"_s));
    const auto number = [&header](qsizetype at) { return qFromBigEndian<qint32>(header.constData() + at); };
    // Without an origin the rest of it may still be in the log: configure() sees.
    return number(68) == 0 ? Result<void>() : checkOrigin(number(68), number(60));
}

} // namespace

DepthFile::DepthFile(QString file, std::chrono::milliseconds busyTime)
    : m_file(std::move(file))
    , m_busyTime(busyTime)
{ }

DepthFile::~DepthFile()
{
    close();
}

//! The low byte of SQLite's extended result codes: SQLITE_BUSY, _LOCKED, _CORRUPT, _NOTADB.
Error DepthFile::errorOf(const QSqlError &error)
{
    const int result = error.nativeErrorCode().toInt() & 0xff;
    QString code = u"depth-history"_s;
    if (result == 11 || result == 26)
        code += "-corrupt"_L1;
    else if (result == 5 || result == 6)
        code += "-locked"_L1;
    return depthError(error.driverText() + u' ' + error.databaseText(), code);
}

Result<void> DepthFile::run(const QString &sql)
{
    QSqlQuery query(m_db);
    query.setForwardOnly(true);
    if (!query.exec(sql))
        return fail(errorOf(query.lastError()));
    while (query.next()) { } // some of what a statement does is done row by row
    return query.lastError().isValid() ? Result<void>(fail(errorOf(query.lastError()))) : Result<void>();
}

Result<qint64> DepthFile::number(const QString &sql)
{
    auto query = m_statements->use(sql);
    if (!query->exec() || !query->next())
        return fail(errorOf(query->lastError()));
    return query->value(0).toLongLong();
}

Result<void> DepthFile::open()
{
    if (m_db.isOpen())
        return {};
    if (m_file.isEmpty())
        return openInMemory();
    auto opened = openFile();
    if (!opened && isToPutAside(opened.error().code)) {
        const Error why = opened.error();
        const auto kept = putAside();
        opened = kept ? openFile() : Result<void>(fail(kept.error()));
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

Result<void> DepthFile::openFile()
{
    if (auto prepared = prepareFile(); !prepared)
        return prepared;
    m_inMemory = false;
    return connect(m_file);
}

Result<void> DepthFile::openInMemory()
{
    m_inMemory = true;
    return connect(u":memory:"_s);
}

Result<void> DepthFile::connect(const QString &name)
{
    m_connection = u"dlo-depth-"_s + QUuid::createUuid().toString(QUuid::WithoutBraces);
    m_db = QSqlDatabase::addDatabase(u"QSQLITE"_s, m_connection);
    m_db.setDatabaseName(name);
    m_db.setConnectOptions(u"QSQLITE_BUSY_TIMEOUT=%1"_s.arg(m_busyTime.count()));
    m_statements = std::make_unique<Statements>(m_db);
    auto opened = m_db.open() ? configure() : Result<void>(fail(errorOf(m_db.lastError())));
    if (!opened)
        close();
    return opened;
}

void DepthFile::close()
{
    if (m_connection.isEmpty())
        return;
    m_statements.reset();
    m_db.close();
    m_db = QSqlDatabase();
    QSqlDatabase::removeDatabase(m_connection);
    m_connection.clear();
}

Result<void> DepthFile::prepareFile() const
{
    const QDir folder = QFileInfo(m_file).absoluteDir();
    if (!folder.exists()) {
        if (!QDir().mkpath(folder.absolutePath()))
            return fail(depthError(u"cannot create the folder: "_s + folder.absolutePath()));
        QFile::setPermissions(folder.absolutePath(), QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
    }
    QFile file(m_file);
    if (!file.open(QIODevice::ReadWrite))
        return fail(depthError(file.errorString()));
    if (auto ours = checkHeader(file.peek(100)); !ours)
        return ours;
    // SQLite gives its own files beside this one the same mode.
    if (!file.setPermissions(QFile::ReadOwner | QFile::WriteOwner))
        return fail(depthError(file.errorString()));
    return {};
}

Result<void> DepthFile::configure()
{
    const auto origin = sqlitefile::originOf(m_db);
    if (!origin)
        return fail(errorOf(origin.error()));
    if (auto ours = origin->isFresh() ? Result<void>() : checkOrigin(origin->application, origin->version); !ours)
        return ours;
    if (!origin->isFresh()) {
        QSqlQuery check(m_db);
        if (!check.exec(u"PRAGMA quick_check(1)"_s) || !check.next())
            return fail(errorOf(check.lastError()));
        if (const auto found = check.value(0).toString(); found != "ok"_L1)
            return fail(depthError(found, u"depth-history-corrupt"_s));
    } else if (auto set = run(u"PRAGMA auto_vacuum=INCREMENTAL"_s); !set) { // only before anything is in it
        return set;
    }
    if (!m_inMemory) {
        if (const auto wal = sqlitefile::useWal(m_db); !wal)
            return fail(errorOf(wal.error()));
    }
    for (const auto &pragma : {u"PRAGMA synchronous=NORMAL"_s, u"PRAGMA journal_size_limit=4194304"_s}) {
        if (auto done = run(pragma); !done)
            return done;
    }
    return createSchema();
}

//! Also finds out whether the file can be written.
Result<void> DepthFile::createSchema()
{
    const QStringList statements = {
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
        u"PRAGMA application_id=%1"_s.arg(applicationId),
        u"PRAGMA user_version=%1"_s.arg(schemaVersion),
    };
    DepthTransaction transaction(*this);
    if (auto begun = transaction.begin(); !begun)
        return begun;
    for (const QString &statement : statements) {
        if (auto done = run(statement); !done)
            return done;
    }
    return transaction.commit();
}

//! The log first: beside a new file it would be played into that.
Result<QString> DepthFile::putAside() const
{
    const auto dated = m_file + ".kept-"_L1 + QDateTime::currentDateTime().toString(u"yyyy-MM-dd-HHmmss"_s);
    const auto isTaken = [](const QString &name) {
        return QFileInfo::exists(name)
            || std::ranges::any_of(companions, [&](auto end) { return QFileInfo::exists(name + end); });
    };
    auto name = dated;
    for (int n = 2; isTaken(name); ++n)
        name = dated + u'-' + QString::number(n);
    for (const QLatin1StringView end : {companions[0], companions[1], companions[2], ""_L1}) {
        QFile file(m_file + end);
        if (file.exists() && !file.rename(name + end))
            return fail(depthError(file.errorString()));
    }
    return name;
}

} // namespace dlo
