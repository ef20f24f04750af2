// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/userfile.h"
#include "base/storage/lockedfile.h"
#include "base/storage/setaside.h"
#include "base/storage/transaction.h"
#include "support/system.h"

#include <QFile>
#include <QProcess>
#include <QTemporaryDir>
#include <QTest>

using namespace dlo;
using namespace Qt::StringLiterals;

namespace {

//! Each version adds the table "t<version>".
DatabaseFormat sampleFormat(int version)
{
    return {.name = "sample"_L1, .applicationId = 7, .version = version, .migration = [version](int from) {
                QStringList steps;
                for (int next = from + 1; next <= version; ++next)
                    steps << u"CREATE TABLE t%1(n)"_s.arg(next);
                return steps;
            }};
}

QByteArray bytesOfFile(const QString &path)
{
    return LockedFile(path, "sample"_L1).read().value().value();
}

} // namespace

class DatabaseTest : public QObject
{
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_dir;
    QString m_file;

private Q_SLOTS:
    void init()
    {
        m_dir = std::make_unique<QTemporaryDir>();
        m_file = m_dir->filePath(u"folder/sample.sqlite"_s);
        Database first(sampleFormat(1));
        QVERIFY(first.open(m_file));
        QVERIFY(first.run(u"INSERT INTO t1 VALUES(42)"_s));
    }

    void migratesAndKeepsRows()
    {
        Database database(sampleFormat(3));
        QVERIFY(database.open(m_file));
        QCOMPARE(database.value(u"SELECT n FROM t1"_s).value().toInt(), 42);
        QCOMPARE(database.value(u"SELECT count(*) FROM t3"_s).value().toInt(), 0);
        QCOMPARE(database.value(u"PRAGMA user_version"_s).value().toInt(), 3);
        QVERIFY(test::isPrivate(m_file));
    }

    void failedMigrationChangesNothing()
    {
        auto format = sampleFormat(2);
        format.migration = [](int) { return QStringList{u"DROP TABLE t1"_s, u"NOT SQL"_s}; };
        QCOMPARE(Database(format).open(m_file).error().code, u"sample"_s);
        Database database(sampleFormat(1));
        QVERIFY(database.open(m_file));
        QCOMPARE(database.value(u"SELECT n FROM t1"_s).value().toInt(), 42);
    }

    void refusesWithoutChangingTheFile()
    {
        const QByteArray before = bytesOfFile(m_file);
        auto foreign = sampleFormat(1);
        foreign.applicationId = 8;
        auto later = sampleFormat(3);
        later.oldestVersion = 2;
        QCOMPARE(Database(foreign).open(m_file).error().code, u"sample-foreign"_s);
        QCOMPARE(Database(sampleFormat(0)).open(m_file).error().code, u"sample-newer"_s);
        QCOMPARE(Database(later).open(m_file).error().code, u"sample-older"_s);
        QCOMPARE(bytesOfFile(m_file), before);
    }

    void setsADamagedFileAside()
    {
        QVERIFY(LockedFile(m_file, "sample"_L1).write("damaged"));
        Database database(sampleFormat(1));
        const auto opened = database.open(m_file);
        QVERIFY(!opened && database.format().isUnusable(opened.error()));
        const auto name = setAside(m_file, database.format());
        QVERIFY(name);
        QCOMPARE(bytesOfFile(*name), "damaged"_ba);
        QVERIFY(database.open(m_file));
    }

    void networkFileSystemGetsARollbackJournal()
    {
        for (const char *type : {"nfs4", "cifs", "fuse.sshfs"})
            QCOMPARE(fileSystemOfType(type), FileSystem::Network);
        for (const char *type : {"ext4", "btrfs", "fuseblk", ""})
            QCOMPARE(fileSystemOfType(type), FileSystem::Local);

        Database first(sampleFormat(1));
        Database second(sampleFormat(1));
        QVERIFY(first.open(m_file, FileSystem::Network) && second.open(m_file, FileSystem::Network));
        QVERIFY(first.run(u"INSERT INTO t1 VALUES(1)"_s));
        QCOMPARE(second.value(u"SELECT sum(n) FROM t1"_s).value().toInt(), 43);
        QCOMPARE(second.value(u"PRAGMA journal_mode"_s).value().toString(), u"truncate"_s);
        QVERIFY(!QFile::exists(m_file + u"-wal"_s) && !QFile::exists(m_file + u"-shm"_s));

        second.close();
        QVERIFY(first.open(m_file, FileSystem::Local));
        QCOMPARE(first.value(u"PRAGMA journal_mode"_s).value().toString(), u"wal"_s);
    }

    void largeFileIsCheckedOnlyAfterAnUncleanEnd()
    {
        QByteArray bytes = bytesOfFile(m_file);
        bytes[4096] = '\x7f'; // the page type of t1
        QVERIFY(LockedFile(m_file, "sample"_L1).write(bytes));
        QCOMPARE(Database(sampleFormat(1)).open(m_file).error().code, u"sample-corrupt"_s);

        auto large = sampleFormat(1);
        large.alwaysCheckedBytes = 0;
        QVERIFY(Database(large).open(m_file));
        QVERIFY(LockedFile(m_file + u"-wal"_s, "sample"_L1).write({}));
        QCOMPARE(Database(large).open(m_file).error().code, u"sample-corrupt"_s);
    }

    //! A process that takes itself for the last user removes the write-ahead log.
    void keepsItsLock()
    {
        Database first(sampleFormat(1));
        QVERIFY(first.open(m_file) && first.run(u"INSERT INTO t1 VALUES(1)"_s));
        QVERIFY(Database(sampleFormat(1)).open(m_file));
        QVERIFY(Database(sampleFormat(1)).openForReading(m_file));
        QVERIFY(!Database(sampleFormat(0)).open(m_file));
        QVERIFY(!userfile::read(m_file, {}) && !userfile::read(m_file + u"-shm"_s, {}));

        const QString readAndClose
            = u"import sqlite3, sys; c = sqlite3.connect(sys.argv[1]); "
              "n = c.execute('SELECT sum(n) FROM t1').fetchall(); c.close(); sys.exit(n[0][0])"_s;
        QCOMPARE(QProcess::execute(u"python3"_s, {u"-c"_s, readAndClose, m_file}), 43);
        QVERIFY(QFile::exists(m_file + u"-wal"_s));
    }

    void uncommittedTransactionRollsBack()
    {
        Database database(sampleFormat(1));
        QVERIFY(database.open(m_file));
        {
            Transaction transaction(database);
            QVERIFY(transaction.begin() && database.run(u"INSERT INTO t1 VALUES(100)"_s));
        }
        QCOMPARE(database.value(u"SELECT sum(n) FROM t1"_s).value().toInt(), 42);
    }
};

QTEST_GUILESS_MAIN(DatabaseTest)
#include "tst_database.moc"
