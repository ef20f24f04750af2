// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/alerts/alertrulestore.h"
#include "monitoring/depth/depthhistory.h"
#include "journal/drafts/draftfile.h"
#include "journal/journal.h"
#include "messages/search/searchmemory.h"
#include "redrive/plan/planreader.h"
#include "session/profilestore.h"
#include "support/loadedstore.h"

#include <QDirIterator>
#include <QSettings>
#include <QSqlDatabase>
#include <QSqlQuery>
#include <QSqlRecord>
#include <QTemporaryDir>
#include <QTest>

#include <filesystem>

using namespace Qt::StringLiterals;
using namespace dlo;

//! Opens copies of every tests/data/stored-* folder.
class TestStoredTwice : public QObject
{
    Q_OBJECT

    using Contents = QMap<QString, QByteArray>; //!< by file, or by table of a database

    static QFileInfoList filesIn(const QTemporaryDir &folder)
    {
        QFileInfoList files;
        for (QDirIterator each(folder.path(), QDir::Files, QDirIterator::Subdirectories); each.hasNext();)
            files += each.nextFileInfo();
        return files;
    }

    //! As a start does. A file that is never rewritten is only read.
    static bool migrate(const QFileInfo &file)
    {
        const QString name = file.fileName();
        const QString path = file.filePath();
        if (name == "journal.sqlite"_L1) {
            Journal journal(path);
            return test::await(journal.entries()).has_value();
        }
        if (name == "group-notes.json"_L1 || name == "fixes.json"_L1) {
            const auto store = test::loadedStore(file.path());
            return !store->error() && !store->fixesError();
        }
        if (name.endsWith(".ini"_L1)) {
            QSettings settings(path, QSettings::IniFormat);
            const SearchMemory memory(settings);
            return settings.status() == QSettings::NoError;
        }
        if (name == "depth.sqlite"_L1)
            return DepthHistory(path).open().has_value();
        if (name == "drafts.sqlite"_L1)
            return DraftFile(path, {}).entries().has_value();
        if (name == "connections.json"_L1)
            return ProfileStore(path).load().has_value();
        if (name == "alerts.json"_L1)
            return AlertRuleStore(path).load().has_value();
        return !name.endsWith(".plan.jsonl"_L1) || openPlan({.file = path}).has_value();
    }

    static void addTables(Contents &contents, const QString &name, const QString &path, const QStringList &leftOut)
    {
        QSqlDatabase database = QSqlDatabase::addDatabase(u"QSQLITE"_s, u"stored"_s);
        database.setDatabaseName(path);
        QVERIFY(database.open());
        for (const QString &table : database.tables() + QStringList{u"sqlite_master"_s, u"pragma_user_version"_s}) {
            QSqlQuery rows(u"SELECT * FROM "_s + table, database);
            QVERIFY(rows.isActive());
            QByteArrayList lines;
            while (rows.next()) {
                QByteArray &line = lines.emplace_back();
                for (int column = 0; column < rows.record().count(); ++column) {
                    if (!leftOut.contains(table + u'.' + rows.record().fieldName(column)))
                        line += rows.value(column).toByteArray() + '\t';
                }
            }
            std::ranges::sort(lines);
            contents.insert(name + u' ' + table, lines.join('\n'));
        }
    }

    static Contents contentsOf(const QTemporaryDir &folder, const QStringList &leftOut = {})
    {
        Contents contents;
        for (const QFileInfo &file : filesIn(folder)) {
            const QString name = QDir(folder.path()).relativeFilePath(file.filePath());
            if (file.suffix() == "sqlite"_L1) {
                addTables(contents, name, file.filePath(), leftOut);
                QSqlDatabase::removeDatabase(u"stored"_s);
            } else if (QFile bytes(file.filePath()); !name.contains(".sqlite"_L1) && bytes.open(QIODevice::ReadOnly)) {
                contents.insert(name, bytes.readAll());
            }
        }
        return contents;
    }

    static void migrateAll(const QTemporaryDir &folder)
    {
        for (const QFileInfo &file : filesIn(folder))
            QVERIFY2(migrate(file), qPrintable(file.filePath()));
    }

    static void compare(const Contents &actual, const Contents &expected)
    {
        QCOMPARE(actual.keys(), expected.keys());
        for (const auto &[name, bytes] : expected.asKeyValueRange())
            QVERIFY2(actual.value(name) == bytes, qPrintable(name));
    }

private Q_SLOTS:
    void migratingGivesTheSameResult_data()
    {
        QTest::addColumn<QString>("fixture");
        const QFileInfoList fixtures = QDir(QStringLiteral(DLO_TEST_DATA)).entryInfoList({u"stored-*"_s}, QDir::Dirs);
        QVERIFY(!fixtures.isEmpty());
        for (const QFileInfo &fixture : fixtures)
            QTest::newRow(qPrintable(fixture.fileName())) << fixture.filePath();
    }
    void migratingGivesTheSameResult()
    {
        QFETCH(const QString, fixture);
        const QTemporaryDir one;
        const QTemporaryDir other;
        for (const QTemporaryDir *copy : {&one, &other}) {
            std::error_code error;
            std::filesystem::copy(fixture.toStdString(), copy->path().toStdString(),
                                  std::filesystem::copy_options::recursive, error);
            QVERIFY2(!error, error.message().c_str());
            migrateAll(*copy);
        }
        const QStringList generated{u"records.id"_s, u"records.changed_at"_s,
                                    u"sqlite_sequence.seq"_s}; // at random, or from the clock
        compare(contentsOf(other, generated), contentsOf(one, generated));

        const Contents once = contentsOf(one);
        migrateAll(one);
        compare(contentsOf(one), once);
    }
};

QTEST_GUILESS_MAIN(TestStoredTwice)
#include "tst_storedtwice.moc"
