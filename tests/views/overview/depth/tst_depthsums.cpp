// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/depthsums.h"
#include "madecurves.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::depthPoint;
using test::madeCurve;

namespace {

constexpr EpochMs second = 1000;

//! "100:3 110:4 | 200:7": times and last depths, runs apart.
QString drawn(const DepthCurve &curve)
{
    QStringList runs;
    for (const auto &run : curve.runs) {
        QStringList points;
        for (const auto &point : run)
            points.append(u"%1:%2"_s.arg(point.at).arg(point.last));
        runs.append(points.join(u' '));
    }
    return runs.join(u" | "_s);
}

} // namespace

class TestDepthSums : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void curvesAddUp()
    {
        const std::vector curves{madeCurve(u"a"_s, 100, 10, 3, [](int i) { return i; }),
                                 madeCurve(u"b"_s, 100, 10, 3, [](int) { return 10; })};
        QCOMPARE(drawn(depthsums::sum(curves, 1)), u"100:10 110:11 120:12"_s);
        QVERIFY(depthsums::sum({}, 1).runs.empty());
    }

    //! What is not known of one is not known of the sum.
    void aGapInOneIsAGapInAll()
    {
        std::vector curves{madeCurve(u"a"_s, 100, 10, 6, [](int) { return 1; }),
                           madeCurve(u"b"_s, 100, 10, 2, [](int) { return 10; })};
        curves[1].runs.push_back({depthPoint(140, 20), depthPoint(150, 21)});
        QCOMPARE(drawn(depthsums::sum(curves, 1)), u"100:11 110:11 | 140:21 150:22"_s);

        auto rebuilt = curves; // A partial sum is still a lower bound.
        rebuilt[0].runs[0][2].origin = rebuilt[0].runs[0][3].origin = DepthOrigin::Rebuilt;
        QCOMPARE(drawn(depthsums::sum(rebuilt, 1)), u"100:11 110:11 120:1 130:1 140:21 150:22"_s);
        QCOMPARE(depthsums::sum(rebuilt, 1).runs[0][2].origin, DepthOrigin::Rebuilt);

        curves[1].runs = {{depthPoint(100, 0)}, {depthPoint(150, 0)}};
        QCOMPARE(drawn(depthsums::sum(curves, 1)), drawn(curves[0]));
    }

    void aGapInAllIsOne()
    {
        std::vector<DepthCurve> curves(2);
        for (auto &curve : curves)
            curve.runs = {{depthPoint(100, 1), depthPoint(110, 2)}, {depthPoint(500, 3)}};
        QCOMPARE(drawn(depthsums::sum(curves, 1)), u"100:2 110:4 | 500:6"_s);
    }

    //! A queue that was made later, or that is gone, does not take the sum of the others away.
    void whatWasNotThereAddsNothing()
    {
        std::vector curves{madeCurve(u"a"_s, 100'000, 10'000, 6, [](int) { return 1; }),
                           madeCurve(u"b"_s, 110'000, 10'000, 2, [](int) { return 10; })};
        // The last sample holds for a moment: not all are told at the same time.
        QCOMPARE(drawn(depthsums::sum(curves, 1)), u"100000:1 110000:11 120000:11 130000:11 140000:1 150000:1"_s);
    }

    void aBrokerThatIsNotReadDrawsNoDrop()
    {
        std::vector curves{madeCurve(u"deleted"_s, 100'000, 20'000, 1, [](int) { return 100; }),
                           madeCurve(u"unread"_s, 100'000, 20'000, 2, [](int) { return 10; })};
        depthsums::holdLatest(curves, 0);
        curves.push_back(madeCurve(u"of another broker"_s, 100'000, 20'000, 4, [](int i) { return i; }));
        QCOMPARE(drawn(depthsums::sum(curves, 1)), u"100000:110 120000:11 140000:12 160000:13"_s);
        QCOMPARE(drawn(depthsums::sum({curves[1]}, 1)), u"100000:10 120000:10"_s);
        const std::vector<DepthStretch> stale{{{120'000, 160'000}, DepthOrigin::Stale}};
        QCOMPARE(depthsums::stretches(depthsums::sum(curves, 1), {100'000, 160'000}), stale);
    }

    void aBrokerThatIsReadLessOftenDrawsNoDrop()
    {
        std::vector curves{madeCurve(u"deleted"_s, 40'000, 60'000, 1, [](int) { return 100; }),
                           madeCurve(u"slow"_s, 40'000, 60'000, 2, [](int) { return 10; })};
        depthsums::holdLatest(curves, 720 * second);
        curves.push_back(madeCurve(u"of another broker"_s, 100'000, 20'000, 3, [](int i) { return i; }));
        QCOMPARE(drawn(depthsums::sum(curves, 1)), u"40000:110 100000:10 120000:11 140000:12"_s);
        QVERIFY(depthsums::stretches(depthsums::sum(curves, 1), {40'000, 140'000}).empty());
    }

    void pointsOfDifferentTimesMeet()
    {
        std::vector curves{madeCurve(u"a"_s, 100, 10, 3, [](int i) { return i; }),
                           madeCurve(u"b"_s, 103, 10, 3, [](int i) { return 10 * i; })};
        // In stretches of 10 each has a point; the sums span both.
        const auto sum = depthsums::sum(curves, 10);
        QCOMPARE(drawn(sum), u"100:0 110:11 120:22"_s);
        QCOMPARE(sum.runs[0][0].until, 103);
        // In shorter ones the other's depth still holds.
        QCOMPARE(drawn(depthsums::sum(curves, 1)), u"100:0 103:0 110:1 113:11 120:12 123:22"_s);
    }

    void boundsAndArrivalsAddUp()
    {
        std::vector<DepthCurve> curves(2);
        curves[0].runs = {{{.at = 0, .until = 9, .least = 1, .most = 5, .last = 2, .arrived = 4, .redriven = 1}}};
        curves[1].runs = {{{.at = 0, .until = 9, .least = 10, .most = 50, .last = 20, .arrived = 40, .departed = 3}}};
        const auto point = depthsums::sum(curves, 10).runs[0][0];
        QCOMPARE(point,
                 (DepthPoint{.at = 0,
                             .until = 9,
                             .least = 11,
                             .most = 55,
                             .last = 22,
                             .arrived = 44,
                             .departed = 3,
                             .redriven = 1}));
    }

    void stretches()
    {
        DepthCurve curve = madeCurve(u"a"_s, 100, 10, 7, [](int) { return 1; });
        curve.runs[0][2].origin = curve.runs[0][3].origin = DepthOrigin::Rebuilt;
        curve.runs[0][4].origin = DepthOrigin::Broker;
        curve.runs.push_back({depthPoint(400, 1), depthPoint(410, 1)});
        const std::vector<DepthStretch> expected{{{50, 100}},
                                                 {{110, 140}, DepthOrigin::Rebuilt},
                                                 {{140, 150}, DepthOrigin::Broker},
                                                 {{160, 400}},
                                                 {{410, 500}}};
        QCOMPARE(depthsums::stretches(curve, {50, 500}), expected);
    }

    void barsCountArrivals()
    {
        std::vector<DepthCurve> curves(2);
        curves[0].runs = {{{.at = 1, .until = 1, .arrived = 2}, {.at = 9, .until = 9, .arrived = 3, .redriven = 1}},
                          {{.at = 10, .until = 10}, {.at = 25, .until = 25, .redriven = 7}}};
        curves[1].runs = {{{.at = 5, .until = 5, .arrived = 10}}};
        const std::vector<DepthBar> expected{{0, 10, 15, 1}, {20, 30, 0, 7}};
        QCOMPARE(depthsums::bars(depthsums::sum(curves, 1), 10, 0), expected);
        QCOMPARE(depthsums::bars(depthsums::sum(curves, 1), 10, 5).front().from, -5);
    }

    void barsAreNoFinerThanTheFigures()
    {
        std::vector<DepthCurve> curves(1);
        QCOMPARE(depthsums::barStep(curves[0], {0, 900 * second}, 90), 10 * second);
        QCOMPARE(depthsums::barStep(curves[0], {0, 900 * second}, 60), 30 * second);
        curves[0].runs = {{{.at = 0, .until = 3'599'000, .arrived = 1}}};
        QCOMPARE(depthsums::barStep(curves[0], {0, 900 * second}, 60), 3600 * second);
    }

    void readsAtAMoment()
    {
        DepthCurve curve;
        QVERIFY(!depthsums::pointAt(curve, 5));
        curve.runs = {{depthPoint(100 * second, 1), depthPoint(110 * second, 2)}, {depthPoint(400 * second, 3)}};
        QVERIFY(!depthsums::pointAt(curve, 99 * second));
        QCOMPARE(depthsums::pointAt(curve, 100 * second)->last, 1);
        QCOMPARE(depthsums::pointAt(curve, 109 * second)->last, 1);
        QCOMPARE(depthsums::pointAt(curve, 125 * second)->last, 2);
        QVERIFY(!depthsums::pointAt(curve, 126 * second));
        QCOMPARE(depthsums::pointAt(curve, 401 * second)->last, 3);
        QCOMPARE(depthsums::largest(curve, {0, 1000 * second}), 3);
        QCOMPARE(depthsums::largest(curve, {0, 105 * second}), 1);
        QCOMPARE(depthsums::largest(curve, {0, 5}), 0);
    }

    void countsTheArrivalsInARange()
    {
        const auto point = [](EpochMs at, qint64 depth, qint64 arrived) {
            return DepthPoint{.at = at, .until = at, .least = depth, .most = depth, .last = depth, .arrived = arrived};
        };
        DepthCurve curve{.runs = {{point(1, 18, 3), point(3, 48, 30), point(4, 50, 2), point(8, 55, 5)}}};
        QCOMPARE(depthsums::arrivals(curve, {2, 6}), 32);
        // A redrive of 30 that the broker's count shows one poll late.
        curve.runs = {{point(1, 400, 0), point(3, 400, 30), point(4, 370, 0), point(5, 402, 32)}};
        QCOMPARE(depthsums::arrivals(curve, {2, 6}), 32);
    }

    void nothingIsCountedTwice()
    {
        const DepthKey mail(u"mail"_s, QString());
        const DepthKey orders(u"orders"_s, QString());
        const DepthKey billing(u"orders"_s, u"billing"_s);
        const std::vector known{mail, orders, billing};
        QCOMPARE(depthsums::countedKeys(known, {}), (QList{mail, orders}));
        QCOMPARE(depthsums::countedKeys(known, {billing, mail}), (QList{mail, billing}));
        QCOMPARE(depthsums::countedKeys(known, {billing, orders}), QList{orders});
        QCOMPARE(depthsums::countedKeys(known, {billing, {u"orders"_s, u"unknown"_s}, {u"gone"_s, {}}}), QList{orders});
    }
};

QTEST_GUILESS_MAIN(TestDepthSums)
#include "tst_depthsums.moc"
