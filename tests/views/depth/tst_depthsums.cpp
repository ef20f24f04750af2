// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "madesource.h"
#include "support/await.h"
#include "views/depth/depthchoice.h"
#include "views/depth/depthloader.h"
#include "views/depth/depthsums.h"
#include "views/depth/samplersource.h"

#include "depth/depthsampler.h"

#include <QSignalSpy>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::depthPoint;
using test::madeCurve;

namespace {

constexpr EpochMs second = 1000;
using depthsums::hold;

std::vector<const DepthCurve *> pointers(const std::vector<DepthCurve> &curves)
{
    std::vector<const DepthCurve *> result;
    for (const auto &curve : curves)
        result.push_back(&curve);
    return result;
}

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
    void stacksAddUp()
    {
        const std::vector curves{madeCurve(u"a"_s, 100, 10, 3, [](int i) { return i; }),
                                 madeCurve(u"b"_s, 100, 10, 3, [](int) { return 10; })};
        const auto stack = depthsums::stacked(pointers(curves), 1);
        QCOMPARE(stack.size(), 2UL);
        QCOMPARE(drawn(stack[0]), u"100:0 110:1 120:2"_s);
        QCOMPARE(drawn(stack[1]), u"100:10 110:11 120:12"_s);
        QCOMPARE(drawn(depthsums::sum(pointers(curves), 1)), drawn(stack[1]));
        QVERIFY(depthsums::stacked({}, 1).empty());
        QVERIFY(depthsums::sum({}, 1).runs.empty());
    }

    //! What is not known of one is not known of the sum.
    void aGapInOneIsAGapInAll()
    {
        std::vector curves{madeCurve(u"a"_s, 100, 10, 6, [](int) { return 1; }),
                           madeCurve(u"b"_s, 100, 10, 2, [](int) { return 10; })};
        curves[1].runs.push_back({depthPoint(140, 20), depthPoint(150, 21)});
        const auto stack = depthsums::stacked(pointers(curves), 1);
        QCOMPARE(drawn(stack[1]), u"100:11 110:11 | 140:21 150:22"_s);
        QCOMPARE(drawn(stack[0]), u"100:1 110:1 | 140:1 150:1"_s);
    }

    void aGapInAllIsOne()
    {
        std::vector<DepthCurve> curves(2);
        for (auto &curve : curves)
            curve.runs = {{depthPoint(100, 1), depthPoint(110, 2)}, {depthPoint(500, 3)}};
        QCOMPARE(drawn(depthsums::sum(pointers(curves), 1)), u"100:2 110:4 | 500:6"_s);
    }

    //! A queue that was made later, or that is gone, does not take the sum of the others away.
    void whatWasNotThereAddsNothing()
    {
        std::vector curves{madeCurve(u"a"_s, 100'000, 10'000, 6, [](int) { return 1; }),
                           madeCurve(u"b"_s, 110'000, 10'000, 2, [](int) { return 10; })};
        // The last sample holds for a moment: not all are told at the same time.
        QCOMPARE(drawn(depthsums::sum(pointers(curves), 1)),
                 u"100000:1 110000:11 120000:11 130000:11 140000:1 150000:1"_s);
    }

    void pointsOfDifferentTimesMeet()
    {
        std::vector curves{madeCurve(u"a"_s, 100, 10, 3, [](int i) { return i; }),
                           madeCurve(u"b"_s, 103, 10, 3, [](int i) { return 10 * i; })};
        // In stretches of 10 each has a point; the sums span both.
        const auto sum = depthsums::sum(pointers(curves), 10);
        QCOMPARE(drawn(sum), u"100:0 110:11 120:22"_s);
        QCOMPARE(sum.runs[0][0].until, 103);
        // In shorter ones the other's depth still holds.
        QCOMPARE(drawn(depthsums::sum(pointers(curves), 1)), u"100:0 103:0 110:1 113:11 120:12 123:22"_s);
    }

    void boundsAndArrivalsAddUp()
    {
        std::vector<DepthCurve> curves(2);
        curves[0].runs = {{{.at = 0, .until = 9, .least = 1, .most = 5, .last = 2, .arrived = 4, .redriven = 1}}};
        curves[1].runs = {{{.at = 0, .until = 9, .least = 10, .most = 50, .last = 20, .arrived = 40, .departed = 3}}};
        const auto point = depthsums::sum(pointers(curves), 10).runs[0][0];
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

    void gaps()
    {
        std::vector<DepthCurve> curves(2);
        curves[0].runs = {{depthPoint(100 * second, 1), depthPoint(200 * second, 1)}};
        curves[1].runs = {{depthPoint(150 * second, 1), depthPoint(250 * second, 1)}, {depthPoint(400 * second, 1)}};
        const DepthSpan span{50 * second, 600 * second};
        const auto found = depthsums::gaps(pointers(curves), span, 500 * second);
        const std::vector<DepthSpan> expected{{50 * second, 100 * second},
                                              {265 * second, 400 * second},
                                              {415 * second, 500 * second}}; // not beyond the present
        QCOMPARE(found, expected);
        QVERIFY(depthsums::gaps(pointers(curves), {120 * second, 240 * second}, 500 * second).empty());
    }

    void barsCountArrivals()
    {
        std::vector<DepthCurve> curves(2);
        curves[0].runs = {{{.at = 1, .until = 1, .arrived = 2}, {.at = 9, .until = 9, .arrived = 3, .redriven = 1}},
                          {{.at = 10, .until = 10}, {.at = 25, .until = 25, .redriven = 7}}};
        curves[1].runs = {{{.at = 5, .until = 5, .arrived = 10}}};
        const std::vector<DepthBar> expected{{0, 10, 15, 1}, {20, 30, 0, 7}};
        QCOMPARE(depthsums::bars(pointers(curves), 10, 0), expected);
        QCOMPARE(depthsums::bars(pointers(curves), 10, 5).front().from, -5);
    }

    void barsAreNoFinerThanTheFigures()
    {
        std::vector<DepthCurve> curves(1);
        QCOMPARE(depthsums::barStep(pointers(curves), {0, 900 * second}, 90), 10 * second);
        QCOMPARE(depthsums::barStep(pointers(curves), {0, 900 * second}, 60), 30 * second);
        curves[0].runs = {{{.at = 0, .until = 3'599'000}}};
        QCOMPARE(depthsums::barStep(pointers(curves), {0, 900 * second}, 60), 3600 * second);
    }

    void readsAtAMoment()
    {
        DepthCurve curve;
        QVERIFY(!depthsums::pointAt(curve, 5, hold));
        curve.runs = {{depthPoint(100 * second, 1), depthPoint(110 * second, 2)}, {depthPoint(400 * second, 3)}};
        QVERIFY(!depthsums::pointAt(curve, 99 * second, hold));
        QCOMPARE(depthsums::pointAt(curve, 100 * second, hold)->last, 1);
        QCOMPARE(depthsums::pointAt(curve, 109 * second, hold)->last, 1);
        QCOMPARE(depthsums::pointAt(curve, 125 * second, hold)->last, 2);
        QVERIFY(!depthsums::pointAt(curve, 126 * second, hold));
        QCOMPARE(depthsums::pointAt(curve, 401 * second, hold)->last, 3);
        QCOMPARE(depthsums::largest(curve, {0, 1000 * second}), 3);
        QCOMPARE(depthsums::largest(curve, {0, 105 * second}), 1);
        QCOMPARE(depthsums::largest(curve, {0, 5}), 0);
    }

    void theHighestAreDrawn()
    {
        std::vector<DepthCurve> curves;
        for (int i = 0; i < 20; ++i)
            curves.push_back(madeCurve(u"q%1"_s.arg(i, 2, 10, QChar(u'0')), 100, 10, 3, [i](int) { return i; }));
        DepthChoice choice;
        const auto shown = choice.choose(curves, {0, 1000}, 1);
        QCOMPARE(shown.size(), 9UL);
        for (int i = 0; i < 8; ++i) {
            QCOMPARE(std::ranges::count(shown, i, &DepthSeriesShown::slot), 1);
            QCOMPARE(shown[size_t(i)].curve.key.first, u"q%1"_s.arg(12 + i));
        }
        QCOMPARE(shown.back().others, 12);
        QCOMPARE(shown.back().slot, DepthChoice::othersSlot);
        QCOMPARE(drawn(shown.back().curve), u"100:66 110:66 120:66"_s); // 0 + 1 + … + 11
    }

    void linesKeepTheirColours()
    {
        std::vector<DepthCurve> curves;
        for (int i = 0; i < 9; ++i)
            curves.push_back(madeCurve(u"q%1"_s.arg(i), 100, 10, 1, [i](int) { return 100 + i; }));
        DepthChoice choice;
        const auto first = choice.choose(curves, {0, 1000}, 1);
        QCOMPARE(first[8].curve.key.first, u"q0"_s); // a single one keeps its name
        QCOMPARE(first[8].others, 0);
        QCOMPARE(first[0].curve.key.first, u"q1"_s);
        // A little higher than one that is drawn: nothing changes.
        curves[0].runs[0][0].most = 105;
        QCOMPARE(choice.choose(curves, {0, 1000}, 1)[0].curve.key.first, u"q1"_s);
        // Much higher: it takes the place of the least, and all others keep theirs.
        curves[0].runs[0][0].most = 1000;
        const auto next = choice.choose(curves, {0, 1000}, 1);
        QCOMPARE(next[0].curve.key.first, u"q0"_s);
        for (size_t i = 1; i < 8; ++i)
            QCOMPARE(std::pair(next[i].curve.key, next[i].slot), std::pair(first[i].curve.key, first[i].slot));
    }

    void samplesOfThisRun()
    {
        DepthSampler sampler;
        SamplerSource source(sampler);
        QVERIFY(test::await(source.keys())->empty());
        QVERIFY(test::await(source.curves({{u"a"_s, {}}}, 0, 100, 10, {}))->empty());
    }

    void whatIsWantedNextSupersedes()
    {
        const auto made = std::make_shared<test::MadeCurves>();
        made->curves = {madeCurve(u"a"_s, 100, 10, 3, [](int i) { return i; })};
        made->curves.push_back(made->curves.front());
        made->curves.back().key = {u"a"_s, u"g"_s};
        DepthLoader loader;
        QSignalSpy changed(&loader, &DepthLoader::changed);
        loader.setSource(std::make_unique<test::MadeSource>(made));
        loader.read({100, 200}, 50);
        QTRY_VERIFY(!loader.isReading());
        QCOMPARE(loader.loaded().series.size(), 1UL); // groups only when they are asked for
        QCOMPARE(made->asked.back().from, 0);
        QCOMPARE(made->asked.back().to, 300);
        QCOMPARE(made->asked.back().mostPoints, 150);
        QCOMPARE(loader.loaded().wanted, (DepthSpan{100, 200}));
        // A group of which nothing is told stands for its queue.
        loader.setKeys({{u"a"_s, u"g"_s}, {u"a"_s, u"unknown"_s}, {u"gone"_s, {}}});
        loader.read({100, 200}, 50);
        QTRY_COMPARE(loader.loaded().series.size(), 2UL);
        made->error = Error{.kind = ErrorKind::Unavailable, .code = u"depth-history"_s};
        loader.read({100, 200}, 50);
        QTRY_VERIFY(loader.error());
        QCOMPARE(loader.loaded().series.size(), 2UL); // what was read stays
        loader.setSource(nullptr);
        QVERIFY(loader.loaded().series.empty());
    }

    //! 500 queues: fewer points of each at first, and then all of those that are drawn.
    void manyQueuesAreReadTwice()
    {
        const auto made = std::make_shared<test::MadeCurves>();
        for (int i = 0; i < 500; ++i)
            made->curves.push_back(madeCurve(u"q%1"_s.arg(i), 100, 10, 3, [i](int) { return i; }));
        DepthLoader loader;
        loader.setSource(std::make_unique<test::MadeSource>(made));
        loader.read({100, 200}, 1600);
        QTRY_VERIFY(!loader.isReading());
        QCOMPARE(made->asked.size(), 2UL);
        QCOMPARE(made->asked[0].keys.size(), 500);
        QCOMPARE(made->asked[0].mostPoints, DepthLoader::mostPointsInAll / 500);
        QCOMPARE(made->asked[1].keys.size(), 8);
        QCOMPARE(made->asked[1].mostPoints, 4800);
        QCOMPARE(loader.loaded().series.back().others, 492);
    }
};

QTEST_GUILESS_MAIN(TestDepthSums)
#include "tst_depthsums.moc"
