// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/depthtally.h"

#include <QTest>

#include <tuple>

using namespace dlo;
using namespace Qt::StringLiterals;

class DepthTallyTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void comesAndGoes_data();
    void comesAndGoes();
    void aBrokerThatCountsBehindTime();
    void nothingOverAGap();
    void vanishedIsUnknownOnce();
    void nothingCouldBeRead();
    void keepsGroupsApart();
    void startsAnew();

private:
    using Moves = std::tuple<qint64, qint64, qint64>;
    static constexpr EpochMs gapLimit = 120'000;
    static constexpr EpochMs lag = 15'000;

    static DepthPoll at(EpochMs time) { return {.at = time, .gapLimit = gapLimit, .lag = lag}; }
    static std::vector<DepthReading> orders(std::optional<qint64> depth)
    {
        return {{.queue = u"orders"_s, .depth = depth}};
    }
    static Moves movesOf(const std::vector<DepthSample> &samples)
    {
        return samples.size() == 1 ? Moves(samples[0].arrived, samples[0].departed, samples[0].redriven)
                                   : Moves(-1, -1, -1);
    }
    const DepthKey key{u"orders"_s, {}};
};

void DepthTallyTest::comesAndGoes_data()
{
    QTest::addColumn<qint64>("before");
    QTest::addColumn<qint64>("after");
    QTest::addColumn<qint64>("removed");
    QTest::addColumn<qint64>("redriven");
    QTest::addColumn<qint64>("arrived");
    QTest::addColumn<qint64>("departed");
    QTest::addColumn<qint64>("sentBack");
    using Q = qint64;
    QTest::newRow("nothing") << Q(5) << Q(5) << Q(0) << Q(0) << Q(0) << Q(0) << Q(0);
    QTest::newRow("two came") << Q(5) << Q(7) << Q(0) << Q(0) << Q(2) << Q(0) << Q(0);
    QTest::newRow("somebody removed two") << Q(5) << Q(3) << Q(0) << Q(0) << Q(0) << Q(2) << Q(0);
    QTest::newRow("we removed two") << Q(5) << Q(3) << Q(2) << Q(0) << Q(0) << Q(2) << Q(0);
    QTest::newRow("we sent two back") << Q(5) << Q(3) << Q(2) << Q(2) << Q(0) << Q(2) << Q(2);
    QTest::newRow("of three one sent back") << Q(5) << Q(2) << Q(3) << Q(1) << Q(0) << Q(3) << Q(1);
    QTest::newRow("we two, somebody one") << Q(5) << Q(2) << Q(2) << Q(2) << Q(0) << Q(3) << Q(2);
    // After the lag, what was removed and does not show was made up for.
    QTest::newRow("we two, as many came") << Q(5) << Q(5) << Q(2) << Q(2) << Q(2) << Q(2) << Q(2);
    QTest::newRow("we two, five came") << Q(5) << Q(8) << Q(2) << Q(1) << Q(5) << Q(2) << Q(1);
    QTest::newRow("we two, one came") << Q(5) << Q(4) << Q(2) << Q(2) << Q(1) << Q(2) << Q(2);
}

void DepthTallyTest::comesAndGoes()
{
    QFETCH(const qint64, before);
    QFETCH(const qint64, after);
    QFETCH(const qint64, removed);
    QFETCH(const qint64, redriven);
    DepthTally tally;
    QCOMPARE(movesOf(tally.take(at(1000), orders(before))), Moves(0, 0, 0));
    tally.removed(2000, key, removed, redriven);
    const auto samples = tally.take(at(2001 + lag), orders(after));
    QTEST(samples.front().arrived, "arrived");
    QTEST(samples.front().departed, "departed");
    QTEST(samples.front().redriven, "sentBack");
    QCOMPARE(samples.front().depth, after);
    QCOMPARE(movesOf(tally.take(at(100'000), orders(after))), Moves(0, 0, 0));
}

//! No arrivals are made up because a depth has not fallen yet.
void DepthTallyTest::aBrokerThatCountsBehindTime()
{
    DepthTally tally;
    std::ignore = tally.take(at(0), orders(10));
    tally.removed(1000, key, 4, 4);
    tally.removed(2000, key, 2, 0);
    QCOMPARE(movesOf(tally.take(at(5000), orders(10))), Moves(0, 0, 4));
    QCOMPARE(movesOf(tally.take(at(10'000), orders(7))), Moves(0, 3, 0));
    QCOMPARE(movesOf(tally.take(at(12'000), orders(4))), Moves(0, 3, 0));
    QCOMPARE(movesOf(tally.take(at(60'000), orders(4))), Moves(0, 0, 0));
    // One that is never seen: as many came. Also when the clock was set back meanwhile.
    tally.removed(61'000, key, 1, 1);
    QCOMPARE(movesOf(tally.take(at(62'000), orders(4))), Moves(0, 0, 1));
    QCOMPARE(movesOf(tally.take(at(80'000), orders(4))), Moves(1, 1, 0));
}

void DepthTallyTest::nothingOverAGap()
{
    DepthTally tally;
    std::ignore = tally.take(at(0), orders(10));
    tally.removed(1000, key, 4, 4);
    QCOMPARE(movesOf(tally.take(at(gapLimit + 1), orders(500))), Moves(0, 0, 4));
    QCOMPARE(movesOf(tally.take(at(gapLimit + 2), orders(std::nullopt))), Moves(0, 0, 0));
    QCOMPARE(movesOf(tally.take(at(gapLimit + 3), orders(7))), Moves(0, 0, 0));
    QCOMPARE(movesOf(tally.take(at(gapLimit + 60'000), orders(9))), Moves(2, 0, 0));
    QCOMPARE(movesOf(tally.take(at(gapLimit), orders(3))), Moves(0, 0, 0)); // the clock was set back
}

void DepthTallyTest::vanishedIsUnknownOnce()
{
    DepthTally tally;
    std::ignore = tally.take(at(0), {{.queue = u"a"_s, .depth = 1}, {.queue = u"b"_s, .depth = 2}});
    auto samples = tally.take(at(1000), {{.queue = u"b"_s, .depth = 2, .oldest = 7}});
    QCOMPARE(samples.size(), 2);
    QCOMPARE(samples[0].key, DepthKey(u"a"_s, {}));
    QVERIFY(!samples[0].depth);
    QCOMPARE(samples[1].oldest, 7);
    samples = tally.take(at(2000), {{.queue = u"b"_s, .depth = 2}});
    QCOMPARE(samples.size(), 1);
    samples = tally.take(at(3000), {{.queue = u"b"_s, .depth = 2}, {.queue = u"a"_s, .depth = 9}});
    QCOMPARE(samples.size(), 2);
    QCOMPARE(samples[0].depth, 9);
    QCOMPARE(samples[0].arrived, 0);
}

void DepthTallyTest::nothingCouldBeRead()
{
    DepthTally tally;
    QVERIFY(tally.take(at(500), {}).empty());
    std::ignore = tally.take(at(0), orders(10));
    const auto samples = tally.take(at(500), {});
    QCOMPARE(samples.size(), 1);
    QVERIFY(!samples[0].depth);
    QVERIFY(tally.take(at(500), {}).empty());
    QCOMPARE(movesOf(tally.take(at(1000), orders(12))), Moves(0, 0, 0));
}

void DepthTallyTest::keepsGroupsApart()
{
    DepthTally tally;
    const auto readings = [](qint64 queue, qint64 billing, qint64 audit) {
        return std::vector<DepthReading>{{.queue = u"orders"_s, .depth = queue},
                                         {.queue = u"orders"_s, .group = u"billing"_s, .depth = billing},
                                         {.queue = u"orders"_s, .group = u"audit"_s, .depth = audit}};
    };
    std::ignore = tally.take(at(0), readings(10, 6, 4));
    tally.removed(500, key, 2, 2);
    tally.removed(500, {u"orders"_s, u"billing"_s}, 2, 2);
    const auto samples = tally.take(at(1000), readings(9, 4, 5));
    QCOMPARE(samples[0].departed, 1); // one of the queue is open still
    QCOMPARE(samples[1].key.second, u"audit"_s);
    QCOMPARE(samples[1].arrived, 1);
    QCOMPARE(samples[2].redriven, 2);
}

void DepthTallyTest::startsAnew()
{
    DepthTally tally;
    std::ignore = tally.take(at(0), orders(10));
    tally.clear();
    QCOMPARE(movesOf(tally.take(at(1000), orders(12))), Moves(0, 0, 0));
}

QTEST_GUILESS_MAIN(DepthTallyTest)
#include "tst_depthtally.moc"
