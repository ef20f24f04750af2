// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/depthhistory.h"
#include "monitoring/depth/depthmerge.h"

#include "support/depthsamples.h"
#include "support/scale.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

#include <algorithm>
#include <array>
#include <limits>
#include <random>
#include <utility>

using namespace dlo;
using namespace dlo::test;
using namespace Qt::StringLiterals;

//! What is kept against a plain list of what was told.
class DepthHistoryTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase() { m_dir = std::make_unique<QTemporaryDir>(); }
    void rolledUpAsAPlainList_data();
    void rolledUpAsAPlainList();
    void anyRangeKeepsItsExtremes_data();
    void anyRangeKeepsItsExtremes();
    void gapsStay();
    void aSleepIsAGap();
    void aRestartIsNone();
    void oldestAndMovesAreKept();
    void summerTimeChangesNothing();
    void onlyWhatIsAskedFor();

private:
    //! What a process that was killed leaves: the file and its log, as they are while it works.
    QString leftBehind(const QString &name)
    {
        const QString copy = file();
        for (const auto &end : {u""_s, u"-wal"_s})
            QFile::copy(name + end, copy + end);
        return copy;
    }
    QString file() { return m_dir->filePath(u"depth-%1.sqlite"_s.arg(++m_files)); }

    std::unique_ptr<QTemporaryDir> m_dir;
    int m_files = 0;
};

void DepthHistoryTest::rolledUpAsAPlainList_data()
{
    QTest::addColumn<uint>("seed");
    QTest::addColumn<EpochMs>("pace");
    QTest::addColumn<EpochMs>("length");
    QTest::addColumn<int>("killedEach"); // readings
    constexpr int thin = test::scaled(4, 1); // the same times, with fewer readings
    for (uint seed = 1; seed <= test::scaled(1U, 3U); ++seed) {
        QTest::addRow("half a day, seed %u", seed) << seed << EpochMs(10'000) * thin << depthDay / 2 << 500 / thin;
        QTest::addRow("five days, seed %u", seed) << seed << EpochMs(60'000) * thin << 5 * depthDay << 700 / thin;
        QTest::addRow("a hundred days, seed %u", seed)
            << seed << EpochMs(900'000) * thin * thin << 100 * depthDay << 3000 / thin / thin;
    }
}

//! Each tier tells the least, most, last and sums of what lies in its stretches, and no sample is lost or twice.
void DepthHistoryTest::rolledUpAsAPlainList()
{
    QFETCH(const uint, seed);
    QFETCH(const EpochMs, pace);
    QFETCH(const EpochMs, length);
    QFETCH(const int, killedEach);
    std::mt19937 random(seed);
    QString name = file();
    auto history = std::make_unique<DepthHistory>(name);
    PlainDepths plain(pace * 12);
    std::vector<DepthReadingOf> together; // as when the disk is busy
    int told = 0;
    EpochMs at = someTime + EpochMs(random() % depthDay);
    for (const EpochMs end = at + length; at < end; at += pace + EpochMs(random() % 500)) {
        if (random() % 300 == 0)
            at += EpochMs(random() % (40 * pace)); // nothing was read
        together.push_back(plain.next(at, random));
        const bool isKilled = ++told % killedEach == 0;
        if (isKilled || random() % 8 == 0)
            QVERIFY(history->keep(std::exchange(together, {})));
        if (isKilled) {
            QVERIFY2(!history->trouble(), qPrintable(history->trouble().value_or(DepthTrouble()).text));
            name = leftBehind(name);
            history = std::make_unique<DepthHistory>(name);
            at += 12 * pace; // until it was started again
        }
    }
    QVERIFY(history->keep(together));
    for (const EpochMs width : {EpochMs(1), depthMinute, depthHour, depthDay}) {
        // So many points that nothing finer than a tier is merged.
        const EpochMs to = stretchOf(at, depthDay) + depthDay;
        const EpochMs from = stretchOf(someTime, depthDay);
        const auto most = int(std::min<EpochMs>((to - from) / width, std::numeric_limits<int>::max()));
        const auto curves = history->curves(plain.broker, {}, from, to, most);
        QVERIFY(curves);
        QCOMPARE(curves->size(), plain.keys().size());
        for (const DepthCurve &curve : *curves)
            QCOMPARE(sumOf(curve), plain.sumOf(curve.key, from, to));
    }
}

void DepthHistoryTest::anyRangeKeepsItsExtremes_data()
{
    QTest::addColumn<uint>("seed");
    for (uint seed = 1; seed <= test::scaled(1U, 3U); ++seed)
        QTest::addRow("seed %u", seed) << seed;
}

void DepthHistoryTest::anyRangeKeepsItsExtremes()
{
    QFETCH(const uint, seed);
    std::mt19937 random(seed);
    DepthHistory history(file());
    constexpr EpochMs pace = test::scaled(10, 2) * depthMinute;
    PlainDepths plain(12 * pace);
    std::vector<DepthReadingOf> together;
    EpochMs at = someTime;
    for (const EpochMs end = at + test::scaled(15, 30) * depthDay; at < end; at += pace) {
        if (random() % test::scaled(40, 200) == 0)
            at += EpochMs(random() % (3 * depthHour));
        together.push_back(plain.next(at, random));
        if (random() % 8 == 0)
            QVERIFY(history.keep(std::exchange(together, {})));
    }
    QVERIFY(history.keep(together));
    for (int round = 0; round < test::scaled(30, 150); ++round) {
        const EpochMs from = someTime - depthDay + EpochMs(random() % (test::scaled(16, 31) * depthDay));
        const EpochMs to = from + EpochMs(random() % (1ULL << (12 + random() % 20)));
        const int most = 1 + int(random() % 400);
        const auto curves = history.curves(plain.broker, {}, from, to, most);
        QVERIFY(curves);
        // All of it is kept by hours at least.
        const EpochMs shortest = std::max(depthmerge::widthOf(from, to, most), depthHour) / 8 + 1;
        for (const DepthKey &key : plain.keys()) {
            const auto found = std::ranges::find(*curves, key, &DepthCurve::key);
            const DepthCurve curve = found == curves->end() ? DepthCurve{.key = key} : *found;
            const QString fault = plain.faultOf(curve, from, to, shortest);
            QVERIFY2(fault.isEmpty(),
                     qPrintable(u"%1: [%2, %3] in %4: %5"_s.arg(key.first).arg(from).arg(to).arg(most).arg(fault)));
        }
    }
}

void DepthHistoryTest::gapsStay()
{
    DepthHistory history(file());
    const EpochMs noon = stretchOf(someTime, depthDay) + depthDay / 2;
    // Three days, in each of which an afternoon is unknown.
    QVERIFY(keepAll(history, noon, noon + 3 * depthDay, depthMinute, [](EpochMs at) {
        const EpochMs hour = (at % depthDay) / depthHour;
        return hour < 13 || hour >= 18 ? std::optional<qint64>(hour) : std::nullopt;
    }));
    for (const int most : {10'000, 1000, 72, 3}) {
        const auto curves = history.curves(someBroker, {}, noon, noon + 3 * depthDay, most);
        QVERIFY(curves);
        QCOMPARE(curves->size(), 1);
        QCOMPARE(curves->front().runs.size(), 4);
    }
}

void DepthHistoryTest::aSleepIsAGap()
{
    DepthHistory history(file());
    for (const EpochMs at : {0, 10'000, 20'000, 7'000'000, 7'010'000})
        QVERIFY(history.keep({readingOf(someTime + at, 5)}));
    const auto curves = history.curves(someBroker, {}, someTime, someTime + depthDay, 100'000);
    QVERIFY(curves);
    QCOMPARE(curves->size(), 1);
    QCOMPARE(curves->front().runs.size(), 2);
    QCOMPARE(curves->front().runs[0].size(), 3);
    QCOMPARE(curves->front().runs[1].size(), 2);
}

//! Quick enough, a program that was started again goes on with the line.
void DepthHistoryTest::aRestartIsNone()
{
    const QString name = file();
    for (const EpochMs at : {0, 10'000, 20'000}) {
        DepthHistory history(name);
        QVERIFY(history.keep({readingOf(someTime + at, 5)}));
    }
    DepthHistory history(name);
    const auto curves = history.curves(someBroker, {}, someTime, someTime + depthHour, 100'000);
    QVERIFY(curves);
    QCOMPARE(curves->front().runs.size(), 1);
    QCOMPARE(curves->front().runs[0].size(), 3);
}

void DepthHistoryTest::oldestAndMovesAreKept()
{
    DepthHistory history(file());
    DepthReadingOf reading = readingOf(someTime, 5);
    reading.samples[0].arrived = 3;
    reading.samples[0].departed = 2;
    reading.samples[0].redriven = 1;
    reading.samples[0].oldest = someTime - 77'000;
    QVERIFY(history.keep({reading}));
    const DepthPoint expected{.at = someTime,
                              .until = someTime,
                              .least = 5,
                              .most = 5,
                              .last = 5,
                              .arrived = 3,
                              .departed = 2,
                              .redriven = 1,
                              .oldest = someTime - 77'000};
    for (const EpochMs later : {EpochMs(0), 2 * depthHour, 3 * depthDay}) {
        if (later > 0)
            QVERIFY(history.keep({readingOf(someTime + later, std::nullopt)}));
        const auto curves = history.curves(someBroker, {}, someTime - 1000, someTime + 1000, 100);
        QVERIFY(curves);
        QCOMPARE(curves->size(), 1);
        QCOMPARE(curves->front().runs.size(), 1);
        QVERIFY(curves->front().runs[0] == std::vector{expected});
    }
}

//! The night in which a time zone has an hour twice, and the one that lacks one.
void DepthHistoryTest::summerTimeChangesNothing()
{
    qputenv("TZ", "Europe/Berlin");
    DepthHistory history(file());
    const std::array nights{EpochMs(1'792'879'200'000), EpochMs(1'806'192'000'000)}; // 2026-10-24T22Z, 2027-03-27T20Z
    for (const EpochMs begin : nights) {
        QVERIFY(keepAll(history, begin, begin + depthDay, depthMinute,
                        [begin](EpochMs at) { return (at - begin) / depthMinute; }));
        const auto curves = history.curves(someBroker, {}, begin, begin + depthDay - 1, 24);
        QVERIFY(curves);
        QCOMPARE(curves->front().runs.size(), 1);
        qint64 next = 0;
        for (const DepthPoint &point : curves->front().runs[0]) {
            QCOMPARE(point.least, next);
            QVERIFY(point.until - point.at < depthHour);
            next = point.most + 1;
        }
        QCOMPARE(next, 1440);
    }
    qunsetenv("TZ");
}

void DepthHistoryTest::onlyWhatIsAskedFor()
{
    DepthHistory history(file());
    DepthReadingOf reading = readingOf(someTime, 5);
    reading.samples.push_back({.key = {u"orders"_s, u"billing"_s}, .depth = 4});
    reading.samples.push_back({.key = {u"emails"_s, {}}, .depth = 3});
    QVERIFY(history.keep({reading}));
    QCOMPARE(history.keys(someBroker).value(),
             (std::vector<DepthKey>{{u"emails"_s, {}}, {u"orders"_s, {}}, {u"orders"_s, u"billing"_s}}));
    QVERIFY(history.keys(u"another"_s).value().empty());
    const auto curves
        = history.curves(someBroker, {{u"orders"_s, u"billing"_s}, {u"none"_s, {}}}, someTime, someTime + 1000, 10);
    QVERIFY(curves);
    QCOMPARE(curves->size(), 1);
    QCOMPARE(curves->front().runs[0][0].last, 4);
    QVERIFY(history.curves(u"another"_s, {}, 0, someTime * 2, 10).value().empty());
    QVERIFY(history.curves(someBroker, {}, someTime + 5, someTime, 10).value().empty());
    QVERIFY(history.curves(someBroker, {}, std::numeric_limits<EpochMs>::min(), std::numeric_limits<EpochMs>::max(), 0)
                .value()
                .size()
            == 3);
    std::stop_source stop;
    stop.request_stop();
    QCOMPARE(history.curves(someBroker, {}, 0, someTime, 10, stop.get_token()).error().kind, ErrorKind::Cancelled);
}

QTEST_GUILESS_MAIN(DepthHistoryTest)
#include "tst_depthhistory.moc"
