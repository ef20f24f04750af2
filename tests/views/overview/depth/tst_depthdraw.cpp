// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "madecurves.h"
#include "views/overview/depth/depthchartview.h"
#include "views/overview/depth/depthlayer.h"

#include <QAreaSeries>
#include <QLineSeries>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::depthPoint;
using test::madeCurve;

//! Checks the series and the painted pixels.
class TestDepthDraw : public QObject
{
    Q_OBJECT

    static constexpr DepthSpan span{0, 900'000};
    std::unique_ptr<DepthChartView> m_view;

    void draw(const DepthCurve &curve, const std::vector<DepthBar> &bars = {})
    {
        DepthDrawing drawing;
        drawing.total = depthsums::sum({curve}, span.length() / m_view->width());
        drawing.bars = bars;
        for (const auto &run : drawing.total.runs)
            drawing.depths.emplace_back(run.size());
        drawing.stretches = depthsums::stretches(drawing.total, span);
        m_view->layer().setDrawing(std::make_shared<DepthDrawing>(drawing));
        m_view->show({.span = span, .largest = 99, .bars = !bars.empty()});
    }
    //! How many of the 20 pixels around the time \a at in row \a y differ from the background.
    int ink(EpochMs at, double y)
    {
        const QImage image = m_view->viewport()->grab().toImage();
        int count = 0;
        for (int x = -10; x < 10; ++x)
            count += image.pixelColor(int(m_view->plot().x(at)) + x, int(y)) != m_view->palette().color(QPalette::Base);
        return count;
    }
    double y(double depth) { return m_view->plot().y(depth); }
    int points()
    {
        int count = 0;
        for (QAbstractSeries *series : m_view->chart()->series())
            count += qobject_cast<QAreaSeries *>(series)->upperSeries()->count();
        return count;
    }

private Q_SLOTS:
    void init()
    {
        m_view = std::make_unique<DepthChartView>();
        m_view->resize(900, 400);
        m_view->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_view.get()));
    }
    void cleanup() { m_view.reset(); }

    void aGapIsHatchedAndNotFilled()
    {
        draw({.runs
              = {{depthPoint(0, 50), depthPoint(300'000, 50)}, {depthPoint(600'000, 50), depthPoint(900'000, 50)}}});
        for (const QSize &size : {QSize(900, 400), QSize(1400, 600), QSize(500, 300)}) {
            m_view->resize(size);
            for (const EpochMs at : {150'000, 870'000}) {
                QCOMPARE(ink(at, y(48)), 20);
                QCOMPARE(ink(at, y(52)), 0);
            }
            QVERIFY(ink(450'000, y(48)) > 0 && ink(450'000, y(48)) < 10);
        }
    }

    void aSingleSampleCanBeSeen()
    {
        draw({.runs = {{depthPoint(450'000, 50)}}});
        const QImage image = m_view->viewport()->grab().toImage();
        int filled = 0;
        for (int row = int(y(45)); row < int(y(45)) + 20; ++row)
            filled += image.pixelColor(int(m_view->plot().x(450'000)) - 1, row) == bandColour(-1, m_view->palette());
        QVERIFY(filled > 10);
    }

    void pointsAreReducedAndPeaksKept()
    {
        draw(madeCurve(u"a"_s, 0, 10, 90'001, [](int i) { return i == 45'017 ? 95 : 10; }));
        QVERIFY(points() < 12);
        QVERIFY(ink(450'000, y(87)) > 0);
        draw(madeCurve(u"a"_s, 0, 10, 90'001, [](int i) { return i / 100 * 7919 % 90; }));
        QVERIFY(points() > 10 && points() <= m_view->width() + 4);
        draw(madeCurve(u"a"_s, 0, 10, 90'001, [](int i) { return i == 45'017 ? 95 : i / 200 % 2 * 70; }));
        QVERIFY(points() <= m_view->width() / 3 + 4);
        draw({});
        QCOMPARE(points(), 0);
    }

    void barsAreBeneath()
    {
        draw(madeCurve(u"a"_s, 0, 90'000, 11, [](int) { return 90; }),
             {{0, 300'000, 10, 0}, {600'000, 900'000, 5, 10}});
        const double low = m_view->plot().area.bottom() - 5;
        const double high = m_view->plot().area.bottom() - m_view->plot().barsHeight * 0.6;
        QCOMPARE(ink(70'000, high), 20);
        QCOMPARE(ink(220'000, low), 0);
        QCOMPARE(ink(450'000, low), 0);
        QCOMPARE(ink(670'000, low), 20);
        QCOMPARE(ink(670'000, high), 0);
        QVERIFY(ink(820'000, high) > 0);
    }
};

QTEST_MAIN(TestDepthDraw)
#include "tst_depthdraw.moc"
