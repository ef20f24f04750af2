// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/dlq/indexfile.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

class TestIndexFile : public QObject
{
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_dir;

    [[nodiscard]] QString path() const { return m_dir->filePath(u"dlq-index.sqlite"_s); }

    static QStringList queuesOf(IndexFile &file)
    {
        QStringList queues;
        std::ranges::transform(file.load(), std::back_inserter(queues), &IndexFile::Row::queue);
        queues.sort();
        return queues;
    }

private Q_SLOTS:
    void init() { m_dir = std::make_unique<QTemporaryDir>(); }

    void theLaterReadOfTwoProcessesStays()
    {
        IndexFile first(path(), u"shop"_s);
        IndexFile second(path(), u"shop"_s);
        first.save({.queue = u"orders"_s, .readAt = 20, .data = "later"});
        second.save({.queue = u"orders"_s, .readAt = 10, .data = "earlier"});
        QCOMPARE(second.load().at(0).data, "later"_ba);
        second.save({.queue = u"orders"_s, .readAt = 30, .data = "latest"});
        QCOMPARE(first.load().at(0).data, "latest"_ba);
    }

    void earlierVersionsAreErased_data()
    {
        QTest::addColumn<QByteArray>("version");
        QTest::newRow("1") << QByteArray::fromHex("00000001");
        QTest::newRow("2") << QByteArray::fromHex("00000002");
    }

    void earlierVersionsAreErased()
    {
        QFETCH(const QByteArray, version);
        IndexFile(path(), u"shop"_s).save({.queue = u"orders"_s, .data = "account DE89370400440532013000"});
        QFile raw(path());
        constexpr qint64 userVersionOffset = 60; // in SQLite's file header. The versions have the same table.
        QVERIFY(raw.open(QFile::ReadWrite) && raw.readAll().contains("DE8937") && raw.seek(userVersionOffset));
        QCOMPARE(raw.write(version), 4);
        raw.close();
        {
            IndexFile migrated(path(), u"shop"_s);
            QCOMPARE(queuesOf(migrated), QStringList());
            migrated.save({.queue = u"mail"_s, .data = "1"});
            QCOMPARE(queuesOf(migrated), QStringList{u"mail"_s});
        }
        QVERIFY(raw.open(QFile::ReadOnly) && !raw.readAll().contains("DE8937"));
    }

    void brokersAreSeparate()
    {
        IndexFile shop(path(), u"shop"_s);
        IndexFile events(path(), u"events"_s);
        shop.save({.queue = u"orders"_s, .data = "1"});
        events.save({.queue = u"mail"_s, .data = "2"});
        shop.remove({});
        QCOMPARE(queuesOf(shop), QStringList());
        QCOMPARE(queuesOf(events), QStringList{u"mail"_s});
    }

    void theSizeIsBounded()
    {
        constexpr qint64 rowBytes = 100'000;
        {
            IndexFile file(path(), u"shop"_s, 3 * rowBytes);
            for (int i = 10; i < 40; ++i)
                file.save({.queue = QString::number(i), .data = QByteArray(rowBytes, 'x')});
            QCOMPARE(queuesOf(file), (QStringList{u"37"_s, u"38"_s, u"39"_s}));
        }
        QCOMPARE_LT(QFileInfo(path()).size(), 5 * rowBytes);
    }

    void aFileThatIsDeletedWhileOpenIsCreatedAgain()
    {
        IndexFile file(path(), u"shop"_s);
        file.save({.queue = u"orders"_s, .data = "1"});
        if (!QFile::remove(path()))
            QSKIP("This system keeps open files.");
        file.save({.queue = u"mail"_s, .data = "2"});
        IndexFile other(path(), u"shop"_s);
        QVERIFY(queuesOf(other).contains(u"mail"_s));
    }
};

QTEST_GUILESS_MAIN(TestIndexFile)
#include "tst_indexfile.moc"
