// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/result.h"

#include <QSqlDatabase>
#include <QSqlError>
#include <QStringList>
#include <QVariantList>
#include <QSqlQuery>

#include <chrono>
#include <functional>
#include <optional>
#include <type_traits>
#include <vector>
#include <unordered_map>

namespace dlo {

//! Why a database cannot be used. Its error code is the store's name plus "", "-corrupt", "-foreign" and so on.
enum class StorageFault : std::uint8_t
{
    Io, //!< may pass, and the file may be whole
    Locked,
    Corrupt,
    Foreign,
    Newer,
    Older,
};

//! Write-ahead logging needs memory that all users of the file share, so a network file system gets a rollback journal.
enum class FileSystem : std::uint8_t
{
    Local,
    Network,
};
//! \a type as QStorageInfo::fileSystemType() gives it.
[[nodiscard]] FileSystem fileSystemOfType(QByteArrayView type);

//! What makes one kind of database file.
struct DatabaseFormat
{
    QLatin1StringView name = {}; //!< the start of its error codes
    Component component = Component::Program; //!< of its errors
    int applicationId = 0;
    int version = 0;
    int oldestVersion = 0; //!< that can be migrated
    bool reportsLocked = false; //!< otherwise a locked file is StorageFault::Io
    bool incrementalVacuum = false;
    std::chrono::milliseconds busyTimeout = std::chrono::seconds(5);
    //! The integrity check reads the whole file, so a larger one is checked only if it was not closed cleanly.
    qint64 alwaysCheckedBytes = qint64(64) << 20;
    QStringList pragmas = {}; //!< for each connection, such as "synchronous=FULL"
    //! The statements that bring a file of version \a from (0: a new file) up to date. Called at every open, inside a
    //! write transaction, also for the current version.
    std::function<QStringList(int from)> migration = {};

    //! Unavailable, with the code of \a fault.
    [[nodiscard]] Error error(const QString &text, StorageFault fault = StorageFault::Io) const;
    [[nodiscard]] Error error(const QSqlError &error) const;
    //! Io for any error that is not this format's.
    [[nodiscard]] StorageFault faultOf(const Error &error) const;
    //! Corrupt, foreign, newer or older: trying again cannot help.
    [[nodiscard]] bool isUnusable(const Error &error) const;
};

class Database;

/*! One execution of a cached prepared statement. After an error it has no rows, and each function that returns a Result
    reports the error. Null strings and byte arrays are bound as empty ones; QVariant() is NULL. The same statement must
    not be in use twice at a time. */
class SqlQuery
{
public:
    SqlQuery(Database &database, const QString &sql, const QVariantList &values);
    ~SqlQuery() { m_query.finish(); } //!< so that no read stays open
    Q_DISABLE_COPY_MOVE(SqlQuery)

    [[nodiscard]] bool next() { return m_query.next(); }
    [[nodiscard]] const QSqlQuery &row() { return m_query; }
    [[nodiscard]] QVariant value(int column) { return m_query.value(column); }
    [[nodiscard]] QVariant value(QAnyStringView column) { return m_query.value(column); }

    [[nodiscard]] Result<void> result();
    //! \a value, unless the statement has failed.
    template <typename T>
    [[nodiscard]] Result<T> result(T value)
    {
        return result().transform([&value] { return std::move(value); });
    }
    //! next(), for a statement that must have a row.
    [[nodiscard]] Result<void> expectRow();
    [[nodiscard]] Result<bool> hasRow() { return result(next()); }
    //! The first column of the first row; 0 without a row.
    [[nodiscard]] Result<qint64> number() { return result(next() ? value(0).toLongLong() : 0); }
    [[nodiscard]] Result<bool> changedRows() { return result(m_query.numRowsAffected() > 0); }
    [[nodiscard]] Result<qint64> insertedId() { return result(m_query.lastInsertId().toLongLong()); }
    //! What \a read makes of each row.
    template <typename Read>
    [[nodiscard]] auto list(Read read)
    {
        std::vector<std::invoke_result_t<Read, const QSqlQuery &>> rows;
        while (next())
            rows.push_back(read(row()));
        return result(std::move(rows));
    }

private:
    const DatabaseFormat &m_format;
    QSqlQuery &m_query;
};

/*! A connection to an SQLite file of this program: mode 0600, checked and migrated when it is
    opened. Several processes may share the file. What to do with an unusable file is the store's decision. Use it on
   one thread (serialworker.h). */
class Database
{
public:
    explicit Database(DatabaseFormat format);
    ~Database();
    Q_DISABLE_COPY_MOVE(Database)

    //! Creates the folder of \a file (mode 0700) and the file, and refuses a file that is not ours without changing it.
    //! open() does this too; call it earlier if a lock file needs the folder.
    [[nodiscard]] Result<void> prepare(const QString &file) const;
    //! An empty \a file gives a database in memory. \a fileSystem is detected unless it is given.
    //! \a isInUse: another process has the file open, so its log is no sign of a crash.
    [[nodiscard]] Result<void> open(const QString &file, std::optional<FileSystem> fileSystem = std::nullopt,
                                    bool isInUse = false);
    //! Reads the whole file. Damage would otherwise show only later, perhaps as a row that is not found.
    [[nodiscard]] Result<void> checkIntegrity();
    //! Refuses every write. The file must exist; it is neither migrated nor checked for damage, so its version may be
    //! older.
    [[nodiscard]] Result<void> openForReading(const QString &file);
    //! To rescue something from a damaged file: read-only, without its log, checks or migration.
    [[nodiscard]] Result<void> openForSalvage(const QString &file);
    void close();
    [[nodiscard]] bool isOpen() const { return m_db.isOpen(); }

    [[nodiscard]] const DatabaseFormat &format() const { return m_format; }
    [[nodiscard]] const QSqlDatabase &sql() const { return m_db; }
    [[nodiscard]] SqlQuery query(const QString &sql, const QVariantList &values = {}) { return {*this, sql, values}; }
    //! For a statement without rows.
    [[nodiscard]] Result<void> run(const QString &sql, const QVariantList &values)
    {
        return query(sql, values).result();
    }
    //! Runs \a statement to its end.
    Result<void> run(const QString &statement);
    //! Executes a prepared query.
    Result<void> run(QSqlQuery &query) const;
    //! The first column of the first row.
    [[nodiscard]] Result<QVariant> value(const QString &statement);

private:
    friend class SqlQuery;

    struct Statement
    {
        explicit Statement(const QSqlDatabase &db)
            : query(db)
        { }

        QSqlQuery query;
        bool isPrepared = false;
    };

    [[nodiscard]] QSqlQuery &prepared(const QString &sql);
    [[nodiscard]] Result<void> connect(const QString &name, const QString &options);
    [[nodiscard]] Result<void> checkOrigin(qint64 application, qint64 version) const;
    [[nodiscard]] Result<void> checkHeader(const QString &file) const;
    [[nodiscard]] Result<bool> checkIsNew();
    [[nodiscard]] Result<void> configure(std::optional<FileSystem> fileSystem, bool checksIntegrity);
    [[nodiscard]] Result<void> setJournalMode(FileSystem fileSystem);
    [[nodiscard]] Result<void> migrate();

    DatabaseFormat m_format;
    QSqlDatabase m_db;
    std::unordered_map<QString, Statement> m_statements; //!< kept, because preparing costs more than most answers
};

} // namespace dlo
