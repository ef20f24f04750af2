// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "colourvision.h"
#include "monitoring/depth/causecolours.h"
#include "madecurves.h"
#include "views/common/colours.h"
#include "views/overview/depth/depthaxis.h"
#include "views/overview/depth/depthplot.h"
#include "monitoring/depth/depthspan.h"
#include "views/overview/depth/depthbands.h"
#include "views/overview/depth/sparkline.h"

#include <QSet>
#include <QTest>

using namespace dlo;

namespace {
constexpr EpochMs hour = 3'600'000;
constexpr EpochMs day = 24 * hour;
constexpr EpochMs now = 1'764'000'000'123;
} // namespace

class TestDepthParts : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void axis_data()
    {
        QTest::addColumn<qint64>("depth");
        QTest::addColumn<qint64>("largest");
        QTest::newRow("nothing") << qint64(0) << qint64(4);
        QTest::newRow("few") << qint64(4) << qint64(6);
        QTest::newRow("five") << qint64(5) << qint64(6);
        QTest::newRow("42") << qint64(42) << qint64(60);
        QTest::newRow("999") << qint64(999) << qint64(1000);
        QTest::newRow("many") << qint64(3'000'001) << qint64(4'000'000);
        QTest::newRow("nonsense") << std::numeric_limits<qint64>::max() << qint64(100'000'000'000'000'000);
    }

    void axis()
    {
        QFETCH(qint64, depth);
        QFETCH(qint64, largest);
        const DepthAxis axis = DepthAxis::of(depth, false);
        QCOMPARE(axis.largest, largest);
        QVERIFY(axis.ticks.size() >= 3 && axis.ticks.size() <= 5);
        QCOMPARE(axis.ticks.first(), 0);
        QCOMPARE(axis.ticks.last(), largest);
        for (const qint64 tick : axis.ticks)
            QCOMPARE(axis.position(double(tick)) * double(largest), double(tick));
        QCOMPARE(DepthAxis::of(depth, false, 2).ticks.size(), 2);
    }

    void logarithmicAxis_data()
    {
        QTest::addColumn<qint64>("depth");
        QTest::addColumn<int>("most");
        QTest::addColumn<QList<qint64>>("ticks");
        QTest::newRow("nothing") << qint64(0) << 9 << QList<qint64>{0, 1, 2, 5, 10};
        QTest::newRow("42") << qint64(42) << 9 << QList<qint64>{0, 1, 2, 5, 10, 20, 50};
        QTest::newRow("42, low") << qint64(42) << 5 << QList<qint64>{0, 1, 10, 100};
        QTest::newRow("a million") << qint64(900'000) << 9
                                   << QList<qint64>{0, 1, 10, 100, 1000, 10'000, 100'000, 1'000'000};
        QTest::newRow("a million, low") << qint64(900'000) << 5 << QList<qint64>{0, 1, 100, 10'000, 1'000'000};
        QTest::newRow("very low") << qint64(900'000) << 2 << QList<qint64>{0, 1'000'000};
    }

    void logarithmicAxis()
    {
        QFETCH(qint64, depth);
        QFETCH(int, most);
        QFETCH(QList<qint64>, ticks);
        const DepthAxis axis = DepthAxis::of(depth, true, most);
        QCOMPARE(axis.ticks, ticks);
        QCOMPARE(axis.largest, ticks.last());
        // 0 has a place, at the bottom, and is told from 1.
        QCOMPARE(axis.position(0), 0.0);
        QCOMPARE(axis.position(double(axis.largest)), 1.0);
        QVERIFY(axis.position(1) > 0.04);
        for (qsizetype i = 1; i < ticks.size(); ++i)
            QVERIFY(axis.position(double(ticks[i])) > axis.position(double(ticks[i - 1])));
    }

    void spanStaysInWhatCanBeLookedAt()
    {
        const DepthSpan span = DepthSpan::last(hour, now);
        QCOMPARE(span, (DepthSpan{now - hour, now}));
        QCOMPARE(span.moved(-hour, now), (DepthSpan{now - 2 * hour, now - hour}));
        QCOMPARE(span.moved(hour, now), span);
        QCOMPARE(span.moved(-1000 * day, now).to, now - DepthSpan::most);
        QCOMPARE(DepthSpan::last(1, now).length(), DepthSpan::least);
        QCOMPARE(DepthSpan::last(1000 * day, now).length(), DepthSpan::most);
        // A clock that was set back.
        QCOMPARE(span.moved(0, now - day), (DepthSpan{now - day - hour, now - day}));
    }

    void zoomKeepsWhatIsPointedAt()
    {
        const DepthSpan span = DepthSpan::last(4 * hour, now).moved(-day, now);
        const EpochMs at = span.from + hour;
        const DepthSpan in = span.zoomed(0.5, at, now);
        QCOMPARE(in.length(), 2 * hour);
        QCOMPARE(at - in.from, hour / 2);
        QCOMPARE(in.zoomed(2, at, now), span);
        QCOMPARE(span.zoomed(1e-9, at, now).length(), DepthSpan::least);
        QCOMPARE(span.zoomed(1e9, at, now).length(), DepthSpan::most);
        QVERIFY(DepthSpan::last(hour, now).zoomed(8, now - hour, now).to <= now);
    }

    void plot()
    {
        const DepthPlot plot{
            .area = {100, 10, 600, 200}, .span = {now, now + hour}, .axis = DepthAxis::of(79, false), .barsHeight = 50};
        QCOMPARE(plot.x(now), 100.0);
        QCOMPARE(plot.x(now + hour), 700.0);
        QCOMPARE(plot.at(400), now + hour / 2);
        QCOMPARE(plot.y(0), 160.0); // above the bars
        QCOMPARE(plot.y(80), 10.0);
        QCOMPARE(plot.y(40), 85.0);
        QCOMPARE(DepthPlot().at(5), 0); // no size yet
    }

    void sparkline()
    {
        DepthCurve series = test::madeCurve({}, 0, 10'000, 91, [](int i) { return i < 45 ? 10 : 20; });
        const QRectF area(100, 10, 40, 20);
        const Sparkline line = Sparkline::of(series, 0, 900'000, area);
        QCOMPARE(line.largest, 20);
        QCOMPARE(line.lines.size(), 1);
        QVERIFY(area.adjusted(-0.01, -0.01, 0.01, 0.01).contains(line.lines.first().boundingRect()));
        QCOMPARE(line.lines.first().first(), QPointF(100, 20)); // half of the largest
        QCOMPARE(line.lines.first().last().y(), 10.0);
        QCOMPARE(line.lines.first().last().x(), 140.0);
        series.runs.push_back({test::depthPoint(1'800'000, 5)});
        QCOMPARE(Sparkline::of(series, 0, 1'800'000, area).lines.size(), 2);
        QVERIFY(Sparkline::of(series, 5, 5, area).lines.isEmpty());
        QVERIFY(Sparkline::of(DepthCurve(), 0, 900'000, area).lines.isEmpty());
    }

    void sparklineOfNothingButZerosLiesAtTheBottom()
    {
        const DepthCurve series = test::madeCurve({}, 0, 10'000, 10, [](int) { return 0; });
        const Sparkline line = Sparkline::of(series, 0, 90'000, QRectF(0, 0, 40, 20));
        QCOMPARE(line.lines.size(), 1);
        QCOMPARE(line.lines.first().boundingRect().top(), 20.0);
    }

    void bandsCanBeToldApart()
    {
        for (const QColor &base : {QColor(Qt::white), QColor(30, 30, 30)}) {
            QPalette palette;
            palette.setColor(QPalette::Base, base);
            palette.setColor(QPalette::Window, base);
            palette.setColor(QPalette::Text, base == Qt::white ? Qt::black : Qt::white);
            palette.setColor(QPalette::WindowText, base == Qt::white ? Qt::black : Qt::white);
            for (int i = -1; i < causecolours::count; ++i) {
                const QColor colour = bandColour(i, palette);
                QVERIFY2(colours::contrast(colour, base) >= 3.0, qPrintable(colour.name()));
                for (int other = -1; other < i; ++other)
                    QCOMPARE_GE(test::leastDistance(colour, bandColour(other, palette)), 20);
            }
            QCOMPARE(bandColour(causecolours::count + 1, palette), bandColour(1, palette));
            QCOMPARE_NE(bandBrush(causecolours::count + 1, palette), bandBrush(1, palette));
        }
    }
};

QTEST_MAIN(TestDepthParts)
#include "tst_depthparts.moc"
