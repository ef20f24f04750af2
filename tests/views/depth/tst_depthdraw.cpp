// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "madesource.h"
#include "views/depth/curvepainter.h"
#include "views/depth/depthtiles.h"

#include <QGuiApplication>
#include <QPainter>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::depthPoint;
using test::madeCurve;

namespace {

DepthPlot plotOf(const DepthSpan &span, qint64 largest)
{
    return {.area = {0, 0, 900, 200}, .span = span, .axis = DepthAxis::of(largest - 1, false)};
}

QImage blank(const QSize &size)
{
    QImage image(size, QImage::Format_ARGB32_Premultiplied);
    image.fill(Qt::white);
    return image;
}

bool hasInk(const QImage &image, const QRect &where)
{
    for (int y = where.top(); y <= where.bottom(); ++y) {
        for (int x = where.left(); x <= where.right(); ++x) {
            if (image.pixel(x, y) != qRgb(255, 255, 255))
                return true;
        }
    }
    return false;
}

//! Beyond the rounding of translucent colours.
int differences(const QImage &a, const QImage &b)
{
    int count = 0;
    for (int y = 0; y < a.height(); ++y) {
        for (int x = 0; x < a.width(); ++x)
            count += std::abs(qGray(a.pixel(x, y)) - qGray(b.pixel(x, y))) > 1 ? 1 : 0;
    }
    return count;
}

} // namespace

//! What is on the picture, by where there is ink.
class TestDepthDraw : public QObject
{
    Q_OBJECT

    QPalette m_palette;

    std::shared_ptr<DepthDrawing> m_drawing;

    QImage drawn(const DepthPlot &plot)
    {
        QImage image = blank(plot.area.size().toSize());
        QPainter painter(&image);
        DepthTiles tiles;
        tiles.setPalette(m_palette);
        tiles.setDrawing(m_drawing);
        tiles.paint(&painter, plot, false);
        return image;
    }

private Q_SLOTS:
    void init()
    {
        m_palette = QPalette(Qt::black, Qt::white);
        m_drawing = std::make_shared<DepthDrawing>();
    }

    void aGapIsAGap()
    {
        DepthCurve curve;
        curve.runs = {{depthPoint(0, 50), depthPoint(300, 50)}, {depthPoint(600, 50), depthPoint(900, 50)}};
        m_drawing->lines = {{0, curve}};
        const DepthPlot plot = plotOf({0, 900}, 100);
        const QImage image = drawn(plot);
        const int y = int(plot.y(50));
        QVERIFY(hasInk(image, {10, y - 2, 280, 4}));
        QVERIFY(!hasInk(image, {305, 0, 290, 200}));
        QVERIFY(hasInk(image, {610, y - 2, 280, 4}));
        // The same with the gap told.
        m_drawing->gaps = {{300, 600}};
        const QImage told = drawn(plot);
        QVERIFY(hasInk(told, {305, 0, 290, 10}));
        QVERIFY(!hasInk(told, {610, 0, 280, 10}));
    }

    void aSingleSampleCanBeSeen()
    {
        m_drawing->lines = {{0, madeCurve(u"a"_s, 450, 1, 1, [](int) { return 50; })}};
        const DepthPlot plot = plotOf({0, 900}, 100);
        QVERIFY(hasInk(drawn(plot), {449, int(plot.y(50)) - 3, 6, 6}));
    }

    //! What a point stands for is drawn from its least to its most.
    void leastAndMostAreDrawn()
    {
        DepthCurve curve;
        curve.runs = {
            {depthPoint(0, 50), {.at = 440, .until = 460, .least = 10, .most = 90, .last = 50}, depthPoint(900, 50)}};
        m_drawing->lines = {{0, curve}};
        const DepthPlot plot = plotOf({0, 900}, 100);
        const QImage image = drawn(plot);
        QVERIFY(hasInk(image, {445, int(plot.y(89)), 10, 2}));
        QVERIFY(hasInk(image, {445, int(plot.y(12)), 10, 2}));
    }

    void stacksStandOnEachOther()
    {
        const std::vector curves{madeCurve(u"a"_s, 0, 90, 11, [](int) { return 20; }),
                                 madeCurve(u"b"_s, 0, 90, 11, [](int) { return 30; })};
        const auto stack = depthsums::stacked(std::vector<const DepthCurve *>{&curves[0], &curves[1]}, 1);
        m_drawing->stacked = true;
        m_drawing->lines = {{0, stack[0]}, {1, stack[1]}};
        const DepthPlot plot = plotOf({0, 900}, 100);
        const QImage image = drawn(plot);
        const auto at = [&](double depth) { return image.pixel(450, int(plot.y(depth))); };
        QCOMPARE(at(70), qRgb(255, 255, 255));
        QVERIFY(at(40) != qRgb(255, 255, 255));
        QVERIFY(at(10) != qRgb(255, 255, 255));
        QVERIFY(at(10) != at(40));
    }

    void barsAreBeneath()
    {
        m_drawing->lines = {{0, madeCurve(u"a"_s, 0, 90, 11, [](int) { return 190; })}};
        m_drawing->bars = {{0, 300, 10, 0}, {600, 900, 5, 10}};
        m_drawing->largestBar = 10;
        DepthPlot plot = plotOf({0, 900}, 100);
        const QImage withoutBars = drawn(plot); // not asked for: only the fill below the line
        QCOMPARE(withoutBars.copy(0, 100, 400, 100), withoutBars.copy(400, 100, 400, 100));
        QVERIFY(hasInk(withoutBars, {400, 150, 1, 1}));
        plot.barsHeight = 50;
        const QImage image = drawn(plot);
        QVERIFY(hasInk(image, {10, 156, 130, 40})); // arrived
        QVERIFY(!hasInk(image, {160, 156, 130, 40})); // nothing was sent back
        QVERIFY(!hasInk(image, {310, 150, 280, 50}));
        QVERIFY(hasInk(image, {760, 156, 130, 40}));
        QVERIFY(!hasInk(image, {610, 156, 130, 15})); // half as high
    }

    //! Moving along draws the pieces that come, and none of those that are there.
    void movingAlongDrawsOnlyWhatComes()
    {
        const EpochMs end = 100'000;
        m_drawing->lines = {{0, madeCurve(u"a"_s, 0, 100, 1001, [](int i) { return i % 90; })},
                            {3, madeCurve(u"b"_s, 0, 100, 1001, [](int i) { return (i * 7) % 90; })}};
        DepthTiles tiles;
        tiles.setPalette(m_palette);
        tiles.setDrawing(m_drawing);
        DepthPlot plot = plotOf({40'000, 50'000}, 100);
        QImage image = blank({900, 200});
        QPainter painter(&image);
        tiles.paint(&painter, plot, false);
        const int first = tiles.painted();
        QVERIFY(first >= 900 / DepthTiles::width && first <= 900 / DepthTiles::width + 2);
        tiles.paint(&painter, plot, false);
        QCOMPARE(tiles.painted(), first);
        for (int step = 1; step <= 40; ++step) {
            plot.span = {40'000 + step * 100, 50'000 + step * 100}; // 9 pixels
            tiles.paint(&painter, plot, false);
        }
        QVERIFY(tiles.painted() <= first + 40 * 9 / DepthTiles::width + 1);
        // Another scale, other data: everything anew.
        plot.axis = DepthAxis::of(500, false);
        const int before = tiles.painted();
        tiles.paint(&painter, plot, false);
        QVERIFY(tiles.painted() >= before + first - 1);
        QVERIFY(plot.span.to < end);
    }

    //! The pieces fit together: the picture is that of one piece.
    void piecesFitTogether()
    {
        for (const int slot : {0, 1, 3}) {
            m_drawing->lines = {{slot, madeCurve(u"a"_s, 0, 100, 200, [](int i) { return 20 + (i * i) % 60; })}};
            const DepthPlot plot = plotOf({0, 20'000}, 100);
            DepthTiles tiles;
            tiles.setPalette(m_palette);
            tiles.setDrawing(m_drawing);
            QImage whole = blank({900, 200});
            QPainter painter(&whole);
            tiles.paint(&painter, plot, true);
            painter.end();
            const int differing = differences(whole, drawn(plot));
            QVERIFY2(differing < 900 * 200 / 100, qPrintable(QString::number(differing)));
        }
    }

    //! However many samples there are: as many points as were asked for, at most two for each.
    void pointsAreThoseThatWereRead()
    {
        m_drawing->lines = {{0, madeCurve(u"a"_s, 0, 10, 500, [](int i) { return i; })}};
        CurvePainter painter;
        painter.layOut(*m_drawing, plotOf({0, 900}, 500), m_palette);
        QCOMPARE(painter.points(), 500);
        m_drawing->lines = {};
        painter.layOut(*m_drawing, plotOf({0, 900}, 500), m_palette);
        QCOMPARE(painter.points(), 0);
    }
};

QTEST_MAIN(TestDepthDraw)
#include "tst_depthdraw.moc"
