// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/depthhistory.h"

#include "support/depthsamples.h"
#include "support/scale.h"
#include "support/system.h"

#include <QDir>
#include <QFile>
#include <QFileInfo>
#include <QSqlDatabase>
#include <QSqlQuery>
#include <QTemporaryDir>
#include <QTest>

#include <functional>
#include <limits>
#include <random>
#include <utility>
#include <vector>

#ifdef Q_OS_UNIX
#include <csignal>
#include <sys/resource.h>
#endif

using namespace dlo;
using namespace dlo::test;
using namespace Qt::StringLiterals;

//! The file: what may be wrong with it, how large it may be, who else writes, and clocks.
class DepthHistoryFileTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void init() { m_dir = std::make_unique<QTemporaryDir>(); }
    void isOurs();
    void isPutAside_data();
    void isPutAside();
    void lockedIsKeptInMemory();
    void damagedWhileInUse();
    void noPlaceForIt();
    void aFullDiskWaits();
    void staysWithinItsSize();
    void tiersEnd();
    void temporaryBrokersGo();
    void twoWriters();
    void twoWritersOfOneBroker();
    void aClockSetBack();
    void aClockFarInTheFuture();
    void csv();
    void csvThatCannotBeWritten();

private:
    [[nodiscard]] QString file() const { return m_dir->filePath(u"depth.sqlite"_s); }
    //! Lets \a work at the file with a connection of its own.
    static void onDatabase(const QString &name, const std::function<void(QSqlDatabase &)> &work)
    {
        {
            auto db = QSqlDatabase::addDatabase(u"QSQLITE"_s, u"test"_s);
            db.setDatabaseName(name);
            QVERIFY(db.open());
            work(db);
        }
        QSqlDatabase::removeDatabase(u"test"_s);
    }
    static qint64 number(const QString &name, const QString &sql)
    {
        qint64 found = -1;
        onDatabase(name, [&](QSqlDatabase &db) {
            QSqlQuery query(db);
            QVERIFY(query.exec(sql) && query.next());
            found = query.value(0).toLongLong();
        });
        return found;
    }
    static std::vector<DepthPoint> allPoints(DepthHistory &history, EpochMs from = someTime - depthDay,
                                             EpochMs to = someTime + 20 * depthDay)
    {
        std::vector<DepthPoint> all;
        const auto curves = history.curves(someBroker, {}, from, to, std::numeric_limits<int>::max());
        for (const DepthCurve &curve : curves.value_or(std::vector<DepthCurve>())) {
            for (const auto &run : curve.runs)
                all.insert(all.end(), run.begin(), run.end());
        }
        return all;
    }
    QStringList keptAside() const { return QDir(m_dir->path()).entryList({u"depth.sqlite.kept-*"_s}, QDir::Files); }

    std::unique_ptr<QTemporaryDir> m_dir;
};

void DepthHistoryFileTest::isOurs()
{
    const QString deep = m_dir->filePath(u"new/folder/depth.sqlite"_s);
    DepthHistory history(deep);
    QVERIFY(history.open());
    QVERIFY(history.keep({readingOf(someTime, 1)}));
    QVERIFY(!history.trouble());
    for (const auto &end : {u""_s, u"-wal"_s})
        QVERIFY(test::inheritsPrivacy(deep + end));
    QCOMPARE(number(deep, u"PRAGMA application_id"_s), DepthFile::applicationId);
    QCOMPARE(number(deep, u"PRAGMA user_version"_s), DepthFile::schemaVersion);
    QCOMPARE(number(deep, u"PRAGMA auto_vacuum"_s), 2);
    history.close();
    QVERIFY(!QFileInfo::exists(deep + u"-wal"_s));
}

void DepthHistoryFileTest::isPutAside_data()
{
    QTest::addColumn<QString>("code");
    QTest::newRow("no database") << u"depth-history-corrupt"_s;
    QTest::newRow("damaged page") << u"depth-history-corrupt"_s;
    QTest::newRow("newer") << u"depth-history-newer"_s;
    QTest::newRow("of another program") << u"depth-history-foreign"_s;
}

void DepthHistoryFileTest::isPutAside()
{
    QFETCH(const QString, code);
    const QString what = QString::fromLatin1(QTest::currentDataTag());
    {
        DepthHistory history(file());
        QVERIFY(history.keep({readingOf(someTime, 1)}));
    }
    if (what == "newer"_L1)
        onDatabase(file(), [](QSqlDatabase &db) { QSqlQuery(db).exec(u"PRAGMA user_version=99"_s); });
    if (what == "of another program"_L1)
        onDatabase(file(), [](QSqlDatabase &db) { QSqlQuery(db).exec(u"PRAGMA application_id=5"_s); });
    QFile raw(file());
    QVERIFY(raw.open(QIODevice::ReadWrite));
    if (what == "no database"_L1)
        raw.write(QByteArray(5000, 'x'));
    if (what == "damaged page"_L1) {
        QVERIFY(raw.size() > 4096);
        raw.seek(4096);
        raw.write(QByteArray(raw.size() - 4096, '\x7f'));
    }
    raw.seek(0);
    const QByteArray bytes = raw.readAll();
    raw.close();

    DepthHistory history(file());
    QVERIFY(history.open());
    QVERIFY(history.trouble());
    QCOMPARE(history.trouble()->code, code);
    QCOMPARE(keptAside().size(), 1);
    QCOMPARE(history.trouble()->keptAside, m_dir->filePath(keptAside().first()));
    QFile aside(history.trouble()->keptAside);
    QVERIFY(aside.open(QIODevice::ReadOnly));
    QCOMPARE(aside.readAll(), bytes);
    QVERIFY(history.keep({readingOf(someTime + 1000, 2)}));
    QCOMPARE(allPoints(history).size(), 1);
    history.close();
    DepthHistory again(file());
    QCOMPARE(allPoints(again).size(), 1);
    QVERIFY(!again.trouble());
}

void DepthHistoryFileTest::lockedIsKeptInMemory()
{
    {
        DepthHistory history(file());
        QVERIFY(history.keep({readingOf(someTime, 1)}));
    }
    onDatabase(file(), [this](QSqlDatabase &db) {
        QSqlQuery query(db);
        QVERIFY(query.exec(u"PRAGMA locking_mode=EXCLUSIVE"_s));
        QVERIFY(query.exec(u"BEGIN EXCLUSIVE"_s));
        DepthHistory history(file(), {.busyTime = std::chrono::milliseconds(50)});
        QVERIFY(history.keep({readingOf(someTime + 1000, 2)}));
        QVERIFY(history.trouble());
        QCOMPARE(history.trouble()->code, u"depth-history-locked"_s);
        QVERIFY(history.trouble()->keptAside.isEmpty());
        const auto there = allPoints(history);
        QCOMPARE(there.size(), 1);
        QCOMPARE(there.front().last, 2);
    });
    QVERIFY(keptAside().isEmpty());
    DepthHistory history(file());
    QCOMPARE(allPoints(history).size(), 1);
    QCOMPARE(allPoints(history).front().last, 1);
}

void DepthHistoryFileTest::damagedWhileInUse()
{
    DepthHistory history(file());
    QVERIFY(keepAll(history, someTime, someTime + 3 * depthHour, 10'000, [](EpochMs) { return 1; }));
    history.close();
    QVERIFY(history.open());
    QVERIFY(!history.trouble());
    QFile raw(file());
    QVERIFY(raw.open(QIODevice::ReadWrite));
    raw.seek(4096);
    raw.write(QByteArray(raw.size() - 4096, '\x7f'));
    raw.close();
    // Another process writes, so that what SQLite has in memory does not count.
    onDatabase(file(), [](QSqlDatabase &db) { QVERIFY(QSqlQuery(db).exec(u"PRAGMA user_version=1"_s)); });
    QVERIFY(history.keep({readingOf(someTime + 4 * depthHour, 2)}));
    QVERIFY(history.trouble());
    QCOMPARE(history.trouble()->code, u"depth-history-corrupt"_s);
    QCOMPARE(keptAside().size(), 1);
    QCOMPARE(allPoints(history).size(), 1);
}

void DepthHistoryFileTest::noPlaceForIt()
{
    QFile blocker(m_dir->filePath(u"blocker"_s));
    QVERIFY(blocker.open(QIODevice::WriteOnly));
    DepthHistory history(m_dir->filePath(u"blocker/depth.sqlite"_s));
    QVERIFY(history.keep({readingOf(someTime, 1)}));
    QVERIFY(history.trouble());
    QCOMPARE(history.trouble()->code, u"depth-history"_s);
    QCOMPARE(allPoints(history).size(), 1);
}

void DepthHistoryFileTest::aFullDiskWaits()
{
#ifdef Q_OS_UNIX
    DepthHistory history(file());
    QVERIFY(history.keep({readingOf(someTime, 1)}));
    std::signal(SIGXFSZ, SIG_IGN);
    rlimit before = {};
    QCOMPARE(::getrlimit(RLIMIT_FSIZE, &before), 0);
    rlimit full = before;
    full.rlim_cur = 1024; // nothing can grow any more
    QCOMPARE(::setrlimit(RLIMIT_FSIZE, &full), 0);
    const bool kept = history.keep({readingOf(someTime + 10'000, 2)}).has_value();
    const auto trouble = history.trouble();
    QCOMPARE(::setrlimit(RLIMIT_FSIZE, &before), 0);
    QVERIFY(!kept);
    QVERIFY(trouble);
    QCOMPARE(trouble->code, u"depth-history-waits"_s);
    QVERIFY(history.keep({readingOf(someTime + 20'000, 3)}));
    QVERIFY(!history.trouble());
    QCOMPARE(allPoints(history).size(), 3);
#endif
}

void DepthHistoryFileTest::staysWithinItsSize()
{
    constexpr qint64 most = test::scaled(100'000, 300'000);
    DepthHistory history(file(), {.bytes = most});
    std::vector<DepthReadingOf> together;
    EpochMs at = someTime;
    std::mt19937 random(1);
    for (const EpochMs end = at + test::scaled(8, 120) * depthDay; at < end; at += 5 * depthMinute) {
        DepthReadingOf reading{.broker = someBroker, .at = at, .gapLimit = depthHour};
        for (int i = 0; i < 4; ++i)
            reading.samples.push_back({.key = {u"q%1"_s.arg(i), {}}, .depth = qint64(random() % 1'000'000)});
        together.push_back(std::move(reading));
        if (together.size() == 12)
            QVERIFY(history.keep(std::exchange(together, {})));
    }
    history.close();
    QVERIFY2(QFileInfo(file()).size() < most * 5 / 4, qPrintable(QString::number(QFileInfo(file()).size())));
    // The finest went, the oldest is there all the same.
    QVERIFY(number(file(), u"SELECT count(*) FROM chunks WHERE tier = 0"_s) < 4 * 12);
    const auto first = allPoints(history, 0, someTime + depthDay);
    QVERIFY(!first.empty());
    QCOMPARE(first.front().at, someTime);
    QVERIFY(!history.trouble());
}

void DepthHistoryFileTest::tiersEnd()
{
    DepthHistory history(file());
    constexpr EpochMs pace = test::scaled(30, 5) * depthMinute;
    // Only the days of the finer tiers need every hour.
    constexpr EpochMs earlyPace = test::scaled(8 * depthHour, pace);
    const auto after = [](EpochMs at) { return at < someTime + 104 * depthDay ? at + earlyPace : at + pace; };
    std::vector<DepthReadingOf> together;
    EpochMs at = someTime;
    for (const EpochMs end = at + 120 * depthDay; at < end; at = after(at)) {
        DepthReadingOf reading = readingOf(at, at / pace % 100);
        reading.gapLimit = test::scaled(9, 1) * depthHour;
        together.push_back(std::move(reading));
        if (together.size() == 12)
            QVERIFY(history.keep(std::exchange(together, {})));
    }
    QVERIFY(history.keep(together));
    history.close();
    const auto oldest
        = [this](int tier) { return number(file(), u"SELECT min(begin) FROM chunks WHERE tier = %1"_s.arg(tier)); };
    const EpochMs hour = stretchOf(at - pace, depthHour);
    QCOMPARE(oldest(0), hour - depthDay);
    QCOMPARE(oldest(1), hour - 14 * depthDay);
    QVERIFY(oldest(2) <= hour - 90 * depthDay && oldest(2) > hour - 100 * depthDay);
    QVERIFY(oldest(3) <= someTime);
    // Where one tier ends the next one begins: no gap in all that time, and every letter once.
    const auto curves = history.curves(someBroker, {}, someTime, at, 1'000'000);
    QVERIFY(curves);
    QCOMPARE(curves->front().runs.size(), 1);
    const auto &run = curves->front().runs.front();
    QCOMPARE(run.front().at, someTime);
    QCOMPARE(run.back().until, at - pace);
    for (size_t i = 1; i < run.size(); ++i)
        QCOMPARE(run[i].at, after(run[i - 1].until));
}

void DepthHistoryFileTest::temporaryBrokersGo()
{
    DepthHistory history(file());
    for (const EpochMs at : {EpochMs(0), 2 * depthHour, 20 * depthHour}) {
        DepthReadingOf reading = readingOf(someTime + at, 1);
        reading.broker = u"practice"_s;
        reading.temporary = true;
        QVERIFY(history.keep({reading, readingOf(someTime + at, 2)}));
    }
    QCOMPARE(history.keys(u"practice"_s).value().size(), 1);
    QVERIFY(history.keep({readingOf(someTime + 43 * depthHour, 2)}));
    QCOMPARE(history.keys(u"practice"_s).value().size(), 1);
    QVERIFY(history.keep({readingOf(someTime + 46 * depthHour, 2)}));
    QVERIFY(history.keys(u"practice"_s).value().empty());
    QCOMPARE(allPoints(history).size(), 5);
    history.close();
    QCOMPARE(number(file(), u"SELECT count(*) FROM series"_s), 1);
    QCOMPARE(number(file(), u"SELECT count(DISTINCT series) FROM chunks"_s), 1);
    // It is back, under another number.
    DepthReadingOf reading = readingOf(someTime + 47 * depthHour, 7);
    reading.broker = u"practice"_s;
    QVERIFY(history.keep({reading}));
    QCOMPARE(history.curves(u"practice"_s, {}, 0, someTime * 2, 9).value().front().runs.front().front().last, 7);
}

void DepthHistoryFileTest::twoWriters()
{
    DepthHistory one(file());
    DepthHistory two(file());
    for (EpochMs at = someTime; at < someTime + 3 * depthHour; at += depthMinute) {
        QVERIFY(one.keep({readingOf(at, 1)}));
        DepthReadingOf other = readingOf(at, 2);
        other.broker = u"other"_s;
        QVERIFY(two.keep({other}));
    }
    for (DepthHistory *history : {&one, &two}) {
        QVERIFY(!history->trouble());
        QCOMPARE(allPoints(*history).size(), 180);
        QCOMPARE(history->curves(u"other"_s, {}, someTime, someTime + depthDay, std::numeric_limits<int>::max())
                     .value()[0]
                     .runs[0]
                     .size(),
                 180);
    }
}

//! Letters that came are counted once, and when the one stops the other goes on without a gap.
void DepthHistoryFileTest::twoWritersOfOneBroker()
{
    auto one = std::make_unique<DepthHistory>(file());
    DepthHistory two(file());
    EpochMs at = someTime;
    for (; at < someTime + depthHour; at += 10'000) {
        for (DepthHistory *history : {one.get(), &two}) {
            DepthReadingOf reading = readingOf(at + (history == &two ? 3000 : 0), 1);
            reading.samples[0].arrived = 1;
            QVERIFY(history->keep({reading}));
        }
    }
    one.reset();
    for (; at < someTime + 2 * depthHour; at += 10'000) {
        DepthReadingOf reading = readingOf(at + 3000, 1);
        reading.samples[0].arrived = 1;
        QVERIFY(two.keep({reading}));
    }
    const auto curves = two.curves(someBroker, {}, someTime, someTime + depthDay, std::numeric_limits<int>::max());
    QVERIFY(curves);
    QCOMPARE(curves->front().runs.size(), 1);
    const auto arrived = std::get<2>(sumOf(curves->front()));
    QVERIFY2(arrived <= 720 && arrived > 710, qPrintable(QString::number(arrived)));
}

void DepthHistoryFileTest::aClockSetBack()
{
    DepthHistory history(file());
    const EpochMs noon = stretchOf(someTime, depthDay) + depthDay / 2;
    for (EpochMs at = noon; at < noon + 3 * depthHour; at += depthMinute)
        QVERIFY(history.keep({readingOf(at, 1)}));
    // A little: nothing is kept until the clock is where it was.
    QVERIFY(history.keep({readingOf(noon + 3 * depthHour - 4 * depthMinute, 2)}));
    QVERIFY(history.keep({readingOf(noon + 3 * depthHour - depthMinute, 2)}));
    QCOMPARE(allPoints(history).size(), 180);
    // By an hour and a half, into hours that are rolled up: from then on with the new time, and nothing is lost.
    for (EpochMs at = noon + depthHour + depthHour / 2 + 100; at < noon + 4 * depthHour; at += depthMinute)
        QVERIFY(history.keep({readingOf(at, 3)}));
    const auto check = [&history](size_t raw) {
        QCOMPARE(allPoints(history).size(), raw);
        const auto hours = history.curves(someBroker, {}, noon, noon + 4 * depthHour - 1, 4).value();
        qint64 most = 0;
        for (const auto &run : hours.front().runs) {
            for (const DepthPoint &point : run) {
                QCOMPARE(point.least, point.at < noon + 3 * depthHour ? 1 : 3);
                most = std::max(most, point.most);
            }
        }
        QCOMPARE(most, 3);
    };
    check(180 + 150);
    QVERIFY(history.keep({readingOf(noon + 6 * depthHour, 4)}));
    check(180 + 150 + 1);
}

//! An afternoon with a clock that is years ahead costs nothing of what was kept before, nor of what comes after.
void DepthHistoryFileTest::aClockFarInTheFuture()
{
    DepthHistory history(file());
    const EpochMs wrong = someTime + 4 * 365 * depthDay;
    EpochMs at = someTime + 2 * depthDay;
    QVERIFY(keepAll(history, someTime, at, depthMinute, [](EpochMs) { return 1; }));
    QVERIFY(keepAll(history, wrong, wrong + 5 * depthHour, depthMinute, [](EpochMs) { return 2; }));
    const size_t before = allPoints(history, 0, at).size();
    for (const EpochMs end = at + 5 * depthHour; at < end; at += depthMinute)
        QVERIFY(history.keep({readingOf(at, 3)}));
    const auto points = allPoints(history, 0, at);
    QCOMPARE(points.size(), before + 300);
    QCOMPARE(points.front().at, someTime);
    QCOMPARE(points.back().last, 3);
    QVERIFY(allPoints(history, wrong, wrong + depthDay).size() > 0);
}

void DepthHistoryFileTest::csv()
{
    DepthHistory history(file());
    DepthReadingOf reading = readingOf(0, 5);
    const EpochMs at = 1'790'000'100'000; // 2026-09-21T14:15:00Z
    reading.samples[0].key = {u"a,\"b\""_s, u"=cmd"_s};
    reading.samples[0].oldest = at - 500;
    reading.samples[0].arrived = 2;
    reading.at = at;
    QVERIFY(history.keep({reading, readingOf(at + 20'000, 6), readingOf(at + 30'000, 7)}));
    const QString name = m_dir->filePath(u"depth.csv"_s);
    QCOMPARE(history.exportCsv(someBroker, at, at + depthHour, name).value(), 3);
    QFile written(name);
    QVERIFY(written.open(QIODevice::ReadOnly));
    QCOMPARE(written.readAll(),
             "\"queue\",\"consumer group\",\"from\",\"until\",\"least\",\"most\",\"last\",\"arrived\",\"departed\","
             "\"redriven\",\"samples\",\"oldest failure\",\"after a gap\",\"source\"\r\n"
             "\"a,\"\"b\"\"\",\"'=cmd\",2026-09-21T14:15:00.000Z,2026-09-21T14:15:00.000Z,5,5,5,2,0,0,1,"
             "2026-09-21T14:14:59.500Z,1,\"observed\"\r\n"
             "\"orders\",\"\",2026-09-21T14:15:20.000Z,2026-09-21T14:15:20.000Z,6,6,6,0,0,0,1,,1,\"observed\"\r\n"
             "\"orders\",\"\",2026-09-21T14:15:30.000Z,2026-09-21T14:15:30.000Z,7,7,7,0,0,0,1,,0,\"observed\"\r\n"_ba);
    written.close();
    QCOMPARE(history.exportCsv(someBroker, at + 25'000, at + depthHour, name).value(), 1);
}

void DepthHistoryFileTest::csvThatCannotBeWritten()
{
    DepthHistory history(file());
    QVERIFY(history.keep({readingOf(someTime, 1)}));
    const auto none = history.exportCsv(someBroker, 0, someTime, m_dir->filePath(u"none/depth.csv"_s));
    QCOMPARE(none.error().code, u"file-not-written"_s);
    std::stop_source stop;
    stop.request_stop();
    const QString name = m_dir->filePath(u"depth.csv"_s);
    QCOMPARE(history.exportCsv(someBroker, 0, someTime, name, stop.get_token()).error().kind, ErrorKind::Cancelled);
    QVERIFY(!QFileInfo::exists(name));
}

QTEST_GUILESS_MAIN(DepthHistoryFileTest)
#include "tst_depthhistoryfile.moc"
