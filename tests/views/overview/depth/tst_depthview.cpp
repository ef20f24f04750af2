// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/depth/depthchartview.h"
#include "views/overview/depth/depthframe.h"
#include "views/overview/depth/depthlayer.h"

#include <QCategoryAxis>
#include <QChart>
#include <QLocale>
#include <QSignalSpy>
#include <QTest>
#include <QWheelEvent>

using namespace Qt::StringLiterals;
using namespace dlo;

namespace {

constexpr EpochMs hour = 3'600'000;
constexpr EpochMs from = 1'793'000'000'000; // round enough

} // namespace

class TestDepthView : public QObject
{
    Q_OBJECT

    std::unique_ptr<DepthChartView> m_view;

    QCategoryAxis *axis(Qt::Orientation orientation)
    {
        return qobject_cast<QCategoryAxis *>(m_view->chart()->axes(orientation).value(0));
    }
    QPoint at(double share)
    {
        const QRectF area = m_view->plot().area;
        return QPointF(area.left() + area.width() * share, area.center().y()).toPoint();
    }
    void drag(double start, double end, Qt::KeyboardModifiers modifiers = {}, Qt::MouseButton button = Qt::LeftButton)
    {
        QTest::mousePress(m_view->viewport(), button, modifiers, at(start));
        for (int i = 1; i <= 4; ++i) {
            const QPoint to = at(start + (end - start) * i / 4);
            QMouseEvent move(QEvent::MouseMove, to, m_view->viewport()->mapToGlobal(to), Qt::NoButton, button,
                             modifiers);
            QCoreApplication::sendEvent(m_view->viewport(), &move);
        }
        QTest::mouseRelease(m_view->viewport(), button, modifiers, at(end));
    }
    void wheel(double share, QPoint turned, Qt::KeyboardModifiers modifiers = {})
    {
        const QPoint to = at(share);
        QWheelEvent event(to, m_view->viewport()->mapToGlobal(to), {}, turned, Qt::NoButton, modifiers,
                          Qt::NoScrollPhase, false);
        QCoreApplication::sendEvent(m_view->viewport(), &event);
    }

private Q_SLOTS:
    void init()
    {
        QLocale::setDefault(QLocale::c());
        m_view = std::make_unique<DepthChartView>();
        m_view->frame().setZone(QTimeZone::utc());
        m_view->resize(1000, 300);
        static_cast<QWidget *>(m_view.get())->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_view.get()));
        m_view->show({.span = {from, from + 6 * hour}, .largest = 42});
    }
    void cleanup() { m_view.reset(); }

    //! Also where it came to later.
    void isOneSurface()
    {
        for (const QSize &size : {QSize(1000, 300), QSize(1600, 500), QSize(700, 250), QSize(1300, 400)}) {
            m_view->resize(size);
            const QImage image = m_view->viewport()->grab().toImage();
            const QColor base = m_view->palette().color(QPalette::Base);
            for (const QPoint &corner : {QPoint(1, 1), QPoint(image.width() - 2, 1), QPoint(1, image.height() - 2),
                                         QPoint(image.width() - 2, image.height() - 2)})
                QCOMPARE(image.pixelColor(corner), base);
        }
    }

    void axesAreLabelled()
    {
        auto *depth = axis(Qt::Vertical);
        QCOMPARE(depth->categoriesLabels(), QStringList({u"0"_s, u"10"_s, u"20"_s, u"30"_s, u"40"_s, u"50"_s}));
        QCOMPARE(depth->endValue(u"40"_s), 0.8);
        auto *time = axis(Qt::Horizontal);
        QCOMPARE(time->min(), double(from));
        QCOMPARE(time->max(), double(from + 6 * hour));
        const auto ticks = m_view->frame().ticks();
        QVERIFY(std::ranges::count_if(
                    ticks, [](const TimeTick &tick) { return tick.at >= from && tick.at <= from + 6 * hour; })
                >= 5);
        QCOMPARE(time->categoriesLabels().size(), ticks.size());
        QCOMPARE(time->endValue(ticks.first().label), double(ticks.first().at));
        QCOMPARE(m_view->chart()->plotArea(), m_view->plot().area);

        m_view->show({.span = {from, from + 6 * hour}, .largest = 900, .logarithmic = true});
        QCOMPARE(depth->categoriesLabels().first(), u"0"_s);
        QCOMPARE(depth->categoriesLabels().last(), u"1000"_s);
        QCOMPARE(depth->endValue(u"10"_s), m_view->plot().axis.position(10));
        // Bars take a part of the height: the axis of depth begins above them.
        m_view->show({.span = {from, from + 6 * hour}, .largest = 42, .bars = true});
        QVERIFY(depth->endValue(u"0"_s) > 0.2);
        QCOMPARE(depth->endValue(u"50"_s), 1.0);
    }

    void paintedLabelsFollowTheScale()
    {
        const auto isPainted = [this](const QString &label) {
            return std::ranges::any_of(m_view->scene()->items(), [&label](const QGraphicsItem *item) {
                const auto *text = dynamic_cast<const QGraphicsTextItem *>(item);
                return text && text->isVisible() && text->toPlainText() == label;
            });
        };
        QVERIFY(isPainted(u"50"_s) && isPainted(u"10:00"_s));
        m_view->frame().setZone(QTimeZone::fromSecondsAheadOfUtc(8 * 3600));
        m_view->show({.span = {from, from + 6 * hour}, .largest = 452});
        QVERIFY(isPainted(u"500"_s) && !isPainted(u"50"_s));
        QVERIFY(isPainted(u"18:00"_s) && !isPainted(u"10:00"_s));
    }

    void labelsThatComeTwiceAreBothThere()
    {
        m_view->frame().setZone(QTimeZone("Europe/Berlin"));
        m_view->show({.span = {1'792'879'200'000, 1'792'879'200'000 + 12 * hour}, .largest = 1}); // the longest night
        const auto ticks = m_view->frame().ticks();
        QCOMPARE(axis(Qt::Horizontal)->categoriesLabels().size(), ticks.size());
    }

    void pointing()
    {
        QSignalSpy changed(m_view.get(), &DepthChartView::pointedTimeChanged);
        QTest::mouseMove(m_view->viewport(), at(0.5));
        QTRY_VERIFY(m_view->pointedTime());
        QVERIFY(qAbs(*m_view->pointedTime() - (from + 3 * hour)) < hour / 50);
        QVERIFY(!changed.isEmpty());
        QTest::keyClick(m_view.get(), Qt::Key_Escape);
        QVERIFY(!m_view->pointedTime());
        QTest::keyClick(m_view.get(), Qt::Key_Left);
        const EpochMs last = *m_view->pointedTime();
        QVERIFY(last < from + 6 * hour && last > from + 5 * hour);
        QTest::keyClick(m_view.get(), Qt::Key_Left);
        QVERIFY(*m_view->pointedTime() < last);
        QTest::keyClick(m_view.get(), Qt::Key_Right);
        QVERIFY(qAbs(*m_view->pointedTime() - last) <= 1);
    }

    void marksAreFound()
    {
        m_view->layer().setAnnotations(
            {{from + 3 * hour, u"run"_s}, {from + 4 * hour, u"alert"_s, DepthMark::Kind::Alert}}, {});
        const double x = m_view->plot().x(from + 3 * hour);
        QVERIFY(m_view->layer().markAt(x + 3));
        QCOMPARE(m_view->layer().markAt(x + 3)->text, u"run"_s);
        QVERIFY(!m_view->layer().markAt(x + 30));
    }

    void movingAlong()
    {
        QSignalSpy moved(m_view.get(), &DepthChartView::moveRequested);
        const auto sum = [&] {
            qint64 result = 0;
            for (const auto &call : moved)
                result += call.first().toLongLong();
            moved.clear();
            return result;
        };
        drag(0.25, 0.5, Qt::ShiftModifier);
        const double tolerance = 2 / m_view->plot().pixelsPerMs();
        QVERIFY(qAbs(double(sum() + 6 * hour / 4)) < tolerance); // to the right: earlier
        drag(0.5, 0.25, {}, Qt::MiddleButton);
        QVERIFY(qAbs(double(sum() - 6 * hour / 4)) < tolerance);
        QTest::keyClick(m_view.get(), Qt::Key_Left, Qt::ControlModifier);
        QCOMPARE(sum(), -6 * hour / 10);
        QTest::keyClick(m_view.get(), Qt::Key_PageDown);
        QCOMPARE(sum(), 6 * hour * 4 / 5);
        wheel(0.5, {0, 120}, Qt::ShiftModifier);
        QVERIFY(sum() < 0);
        wheel(0.5, {-120, 0});
        QVERIFY(sum() > 0);
        QSignalSpy now(m_view.get(), &DepthChartView::nowRequested);
        QTest::keyClick(m_view.get(), Qt::Key_End);
        QCOMPARE(now.size(), 1);
        QVERIFY(!m_view->brush());
    }

    void zooming()
    {
        QSignalSpy zoomed(m_view.get(), &DepthChartView::zoomRequested);
        wheel(0.25, {0, 120});
        QCOMPARE(zoomed.size(), 1);
        QVERIFY(zoomed[0][0].toDouble() < 1);
        QVERIFY(qAbs(zoomed[0][1].toLongLong() - (from + 6 * hour / 4)) < hour / 50);
        wheel(0.25, {0, -120});
        QVERIFY(zoomed[1][0].toDouble() > 1);
        QTest::keyClick(m_view.get(), Qt::Key_Plus);
        QTest::keyClick(m_view.get(), Qt::Key_Minus);
        QCOMPARE(zoomed.size(), 4);
        QCOMPARE(zoomed[2][0].toDouble() * zoomed[3][0].toDouble(), 1.0);
    }

    void brushing()
    {
        QSignalSpy changed(m_view.get(), &DepthChartView::brushChanged);
        drag(0.5, 0.25); // backwards too
        QVERIFY(m_view->brush());
        QVERIFY(qAbs(m_view->brush()->from - (from + 6 * hour / 4)) < hour / 50);
        QVERIFY(qAbs(m_view->brush()->to - (from + 3 * hour)) < hour / 50);
        QVERIFY(!changed.isEmpty());
        const DepthSpan before = *m_view->brush();
        m_view->show({.span = {from + hour, from + 7 * hour}, .largest = 42});
        QCOMPARE(*m_view->brush(), before); // it is one of time, not of pixels
        QSignalSpy activated(m_view.get(), &DepthChartView::brushActivated);
        QTest::keyClick(m_view.get(), Qt::Key_Return);
        QCOMPARE(activated.size(), 1);
        QTest::mouseClick(m_view->viewport(), Qt::LeftButton, {}, at(0.8));
        QVERIFY(!m_view->brush());
        // Beyond the plot: up to its edge.
        drag(0.9, 1.02);
        QVERIFY(qAbs(m_view->brush()->to - m_view->plot().span.to) < hour / 50);
    }

    void brushingByKeyboard()
    {
        QTest::keyClick(m_view.get(), Qt::Key_Left);
        const EpochMs start = *m_view->pointedTime();
        for (int i = 0; i < 5; ++i)
            QTest::keyClick(m_view.get(), Qt::Key_Left, Qt::ShiftModifier);
        QVERIFY(m_view->brush());
        QCOMPARE(m_view->brush()->to, start);
        QCOMPARE(m_view->brush()->from, *m_view->pointedTime());
        QTest::keyClick(m_view.get(), Qt::Key_Escape);
        QVERIFY(!m_view->brush());
        QVERIFY(m_view->pointedTime());
    }

    void tooSmallForAPlot()
    {
        m_view->resize(20, 10);
        m_view->show({.span = {from, from + hour}, .largest = 42});
        QTest::keyClick(m_view.get(), Qt::Key_Left);
        QTest::keyClick(m_view.get(), Qt::Key_Plus);
        QVERIFY(!m_view->grab().isNull());
    }
};

QTEST_MAIN(TestDepthView)
#include "tst_depthview.moc"
