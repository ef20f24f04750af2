// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/depthseries.h"

#include <QTest>

using namespace dlo;

class DepthSeriesTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void keepsTheNewest();
    void dropsTimeThatGoesBack();
    void findsSamples();
    void tellsGrowth();
};

void DepthSeriesTest::keepsTheNewest()
{
    DepthSeries series(3);
    QVERIFY(!series.last());
    for (int i = 1; i <= 5; ++i) {
        series.add(i * 1000, i * 10);
    }
    QCOMPARE(series.size(), 3);
    QCOMPARE(series.at(0).at, 3000);
    QCOMPARE(series.last().value(), 50);
    series.add(6000, std::nullopt);
    QVERIFY(!series.last());
}

void DepthSeriesTest::dropsTimeThatGoesBack()
{
    DepthSeries series;
    series.add(2000, 1);
    series.add(1000, 2);
    QCOMPARE(series.size(), 1);
    series.add(2000, 3);
    QCOMPARE(series.size(), 1);
    QCOMPARE(series.last().value(), 3);
}

void DepthSeriesTest::findsSamples()
{
    DepthSeries series(100, 60'000);
    series.add(100'000, 5);
    series.add(110'000, std::nullopt);
    series.add(120'000, 7);
    QVERIFY(!series.sampleAt(99'999));
    QCOMPARE(series.sampleAt(100'000)->depth, std::optional<qint64>(5));
    QCOMPARE(series.sampleAt(109'999)->at, 100'000);
    QCOMPARE(series.sampleAt(115'000)->depth, std::optional<qint64>());
    QCOMPARE(series.sampleAt(180'000)->depth, std::optional<qint64>(7));
    QVERIFY(!series.sampleAt(180'001));
}

void DepthSeriesTest::tellsGrowth()
{
    DepthSeries series(100, 60'000);
    series.add(0, 10);
    series.add(30'000, std::nullopt);
    series.add(60'000, 4);
    series.add(120'000, 25);
    QCOMPARE(series.growth(120'000, 120'000).value(), 15);
    QCOMPARE(series.growth(130'000, 70'000).value(), 21);
    QCOMPARE(series.growth(60'000, 60'000).value(), -6);
    QVERIFY(!series.growth(120'000, 90'000)); // a gap then
    QVERIFY(!series.growth(120'000, 120'001)); // nothing known then
    QVERIFY(!series.growth(200'000, 60'000)); // nothing known now
}

QTEST_GUILESS_MAIN(DepthSeriesTest)
#include "tst_depthseries.moc"
