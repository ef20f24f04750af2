// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/depthkeeper.h"

#include "support/await.h"
#include "support/depthsamples.h"

#include <QDir>
#include <QFile>
#include <QSignalSpy>
#include <QSqlDatabase>
#include <QSqlQuery>
#include <QTemporaryDir>
#include <QTest>

using namespace dlo;
using namespace dlo::test;
using namespace Qt::StringLiterals;

class DepthKeeperTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_dir = std::make_unique<QTemporaryDir>(); }
    void keepsAndTells();
    void writesWhatWaitsAtItsEnd();
    void doesNotWaitForTheFile();
    void tellsTrouble();
    void canBeDeletedWhileAsked();
    void exports();

private:
    [[nodiscard]] QString file() const { return m_dir->filePath(u"depth.sqlite"_s); }
    static std::vector<DepthSample> samples(qint64 depth) { return readingOf(0, depth).samples; }

    std::unique_ptr<QTemporaryDir> m_dir;
};

void DepthKeeperTest::keepsAndTells()
{
    DepthKeeper keeper(file());
    QSignalSpy kept(&keeper, &DepthKeeper::kept);
    keeper.keep(someBroker, someTime, samples(1));
    QTRY_COMPARE(kept.size(), 1);
    QCOMPARE(kept.first().at(0).toString(), someBroker);
    QCOMPARE(kept.first().at(1).toLongLong(), someTime);
    const auto curves = await(keeper.curves(someBroker, {}, someTime - 1000, someTime + 1000, 100));
    QVERIFY(curves);
    QCOMPARE(curves->size(), 1);
    QCOMPARE(curves->front().runs.front().front().last, 1);
    QCOMPARE(await(keeper.keys(someBroker)).value(), (std::vector<DepthKey>{{u"orders"_s, {}}}));
    QVERIFY(!keeper.trouble());
    std::stop_source stop;
    stop.request_stop();
    QCOMPARE(await(keeper.curves(someBroker, {}, 0, someTime, 5, stop.get_token())).error().kind, ErrorKind::Cancelled);
}

void DepthKeeperTest::writesWhatWaitsAtItsEnd()
{
    {
        DepthKeeper keeper(file());
        for (int i = 0; i < 500; ++i)
            keeper.keep(someBroker, someTime + i * 1000, samples(i));
    }
    DepthKeeper keeper(file());
    const auto curves = await(keeper.curves(someBroker, {}, someTime, someTime + depthDay, 1'000'000'000));
    QVERIFY(curves);
    QCOMPARE(curves->front().runs.front().size(), 500);
}

//! Another process holds the file for a while: this thread goes on.
void DepthKeeperTest::doesNotWaitForTheFile()
{
    {
        DepthHistory history(file());
        QVERIFY(history.open());
    }
    {
        auto db = QSqlDatabase::addDatabase(u"QSQLITE"_s, u"holder"_s);
        db.setDatabaseName(file());
        QVERIFY(db.open());
        DepthKeeper keeper(file());
        QSignalSpy kept(&keeper, &DepthKeeper::kept);
        QVERIFY(await(keeper.keys(someBroker))); // it is open
        QVERIFY(QSqlQuery(db).exec(u"BEGIN IMMEDIATE"_s));
        keeper.keep(someBroker, someTime, samples(1));
        keeper.keep(someBroker, someTime + 1000, samples(2));
        QVERIFY(!kept.wait(300));
        QVERIFY(QSqlQuery(db).exec(u"COMMIT"_s));
        QTRY_COMPARE(kept.size(), 2);
        QVERIFY(!keeper.trouble());
    }
    QSqlDatabase::removeDatabase(u"holder"_s);
}

void DepthKeeperTest::tellsTrouble()
{
    QFile broken(file());
    QVERIFY(broken.open(QIODevice::WriteOnly));
    broken.write(QByteArray(10'000, 'x'));
    broken.close();
    DepthKeeper keeper(file());
    QTRY_VERIFY(keeper.trouble());
    QSignalSpy changed(&keeper, &DepthKeeper::troubleChanged);
    QCOMPARE(keeper.trouble()->code, u"depth-history-corrupt"_s);
    QVERIFY(QFile::exists(keeper.trouble()->keptAside));
    QSignalSpy kept(&keeper, &DepthKeeper::kept);
    keeper.keep(someBroker, someTime, samples(1));
    QTRY_COMPARE(kept.size(), 1);
    QCOMPARE(changed.size(), 0); // it is the same still
}

void DepthKeeperTest::canBeDeletedWhileAsked()
{
    auto keeper = std::make_unique<DepthKeeper>(file());
    keeper->keep(someBroker, someTime, samples(1));
    auto asked = keeper->curves(someBroker, {}, 0, someTime, 100);
    keeper.reset();
    const auto curves = await(std::move(asked));
    QVERIFY(curves);
    QCOMPARE(curves->size(), 1);
}

void DepthKeeperTest::exports()
{
    DepthKeeper keeper(file());
    keeper.keep(someBroker, someTime, samples(1));
    keeper.keep(u"another"_s, someTime, samples(2));
    const QString name = m_dir->filePath(u"depth.csv"_s);
    QCOMPARE(await(keeper.exportCsv(someBroker, 0, someTime, name)).value(), 1);
    QVERIFY(QFile::exists(name));
}

QTEST_GUILESS_MAIN(DepthKeeperTest)
#include "tst_depthkeeper.moc"
