// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "core/displaytime.h"
#include "madesource.h"
#include "support/loopwatch.h"
#include "support/scale.h"
#include "views/common/colours.h"
#include "views/common/plainlabel.h"
#include "views/depth/depthchartview.h"
#include "views/depth/depthframe.h"
#include "views/depth/depthlayer.h"
#include "views/depth/depthlegend.h"
#include "views/depth/depthloader.h"
#include "views/depth/depthpane.h"

#include <QAction>
#include <QDateTime>
#include <QScopeGuard>
#include <QSettings>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QToolButton>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::madeCurve;

namespace {

constexpr EpochMs second = 1000;
constexpr EpochMs minute = 60 * second;
constexpr EpochMs hour = 60 * minute;

} // namespace

//! The pane over made curves, with a made clock.
class TestDepthPane : public QObject
{
    Q_OBJECT

    std::unique_ptr<DepthPane> m_pane;
    std::shared_ptr<test::MadeCurves> m_made;
    EpochMs m_now = 0;

    DepthChartView *view() { return m_pane->view(); }
    template <typename T>
    T *find(const char *name)
    {
        T *found = m_pane->findChild<T *>(QString::fromLatin1(name));
        [&] { QVERIFY2(found, name); }();
        return found;
    }
    QString readout()
    {
        return view()->pointedTime() ? view()->tooltip().text() : find<PlainLabel>("depthReadout")->fullText();
    }
    DepthLegend *legend() { return find<DepthLegend>("depthLegend"); }
    QString legendText(int row, int column = 0) { return legend()->topLevelItem(row)->text(column); }

    //! Samples of the last 15 minutes; the n-th queue lies at n.
    void make(int queues, const QString &name = u"queue-%1"_s)
    {
        m_made->curves.clear();
        for (int i = 0; i < queues; ++i)
            m_made->curves.push_back(madeCurve(name.arg(i, 2, 10, QChar(u'0')), m_now - 15 * minute, 10 * second, 91,
                                               [i](int) { return qint64(i); }));
    }
    void give()
    {
        m_pane->setSource(std::make_unique<test::MadeSource>(m_made));
        [&] { QTRY_COMPARE(legend()->topLevelItemCount() > 0, !m_made->curves.empty()); }();
    }
    void point(EpochMs at)
    {
        const QPointF place(view()->plot().x(at), view()->plot().area.center().y());
        QTest::mouseMove(view()->viewport(), place.toPoint() + QPoint(9, 0)); // it may be there already
        QTest::mouseMove(view()->viewport(), place.toPoint());
        [&] { QTRY_VERIFY(view()->pointedTime()); }();
    }

private Q_SLOTS:
    void init()
    {
        m_now = QDateTime(QDate(2026, 6, 3), QTime(12, 0)).toMSecsSinceEpoch();
        m_made = std::make_shared<test::MadeCurves>();
        m_pane = std::make_unique<DepthPane>();
        m_pane->setClock([this] { return m_now; });
        m_pane->resize(1200, 400);
        m_pane->show();
        QVERIFY(QTest::qWaitForWindowExposed(m_pane.get()));
    }
    void cleanup() { m_pane.reset(); }

    void substitutedColoursSurviveARestart()
    {
        const QTemporaryDir dir;
        QSettings settings(dir.filePath(u"settings.ini"_s), QSettings::IniFormat);
        const auto slotOfLast = [&](const QList<DepthKey> &keys) {
            DepthLoader loader;
            loader.setSettings(&settings);
            loader.setSource(std::make_unique<test::MadeSource>(m_made));
            loader.setKeys(keys);
            loader.read(DepthSpan::last(hour, m_now), 100);
            [&] { QTRY_VERIFY(!loader.isReading()); }();
            return loader.loaded().series.at(size_t(keys.size() - 1)).slot;
        };
        // Queue and group spell the same name, so their colours collide.
        const DepthKey one(u"a"_s, u"bc"_s);
        const DepthKey other(u"ab"_s, u"c"_s);
        make(2);
        m_made->curves[0].key = one;
        m_made->curves[1].key = other;
        const int own = slotOfLast({other});
        const int substitute = slotOfLast({one, other});
        QVERIFY(substitute != own);
        QCOMPARE(slotOfLast({other}), substitute);
        for (const QString &damaged : {u"-1"_s, u"8"_s, u"red"_s}) {
            settings.setValue("depth/colours", QStringList{other.first, other.second, damaged, u"cut"_s});
            QCOMPARE(slotOfLast({other}), own);
        }
    }

    void drawsTheHighestAndTheSumOfTheOthers()
    {
        make(12);
        give();
        QTRY_COMPARE(m_pane->shownKeys().size(), DepthPane::mostSeries);
        QVERIFY(m_pane->shownKeys().contains(DepthKey(u"queue-11"_s, QString())));
        QVERIFY(!m_pane->shownKeys().contains(DepthKey(u"queue-03"_s, QString())));
        QCOMPARE(legend()->topLevelItemCount(), 9);
        QCOMPARE(legendText(8), u"4 others"_s);
        QCOMPARE(legendText(8, 1), u"6"_s); // 0 + 1 + 2 + 3
        QCOMPARE(legendText(0, 1), u"11"_s); // the present, and the deepest first
        QCOMPARE(legendText(7), u"queue-04"_s);
        QCOMPARE(view()->plot().axis.largest, 12);
        m_pane->setKeys({{u"queue-03"_s, QString()}});
        QTRY_COMPARE(m_pane->shownKeys().size(), 1);
        QTRY_COMPARE(view()->plot().axis.largest, 4);
    }

    void windows()
    {
        make(1);
        give();
        QCOMPARE(view()->plot().span.length(), 15 * minute);
        for (const auto &[minutes, length] :
             {std::pair(60, hour), std::pair(360, 6 * hour), std::pair(1440, 24 * hour), std::pair(10080, 168 * hour),
              std::pair(43200, 720 * hour), std::pair(129600, 2160 * hour)}) {
            find<QAction>(qPrintable(u"depthWindow%1"_s.arg(minutes)))->trigger();
            QCOMPARE(view()->plot().span, (DepthSpan{m_now - length, m_now}));
            QTRY_COMPARE(m_made->asked.back().from, m_now - 2 * length);
            QVERIFY(m_made->asked.back().mostPoints <= 3 * view()->viewport()->width());
        }
    }

    void optionsAreKept()
    {
        const QTemporaryDir dir;
        QSettings settings(dir.filePath(u"settings.ini"_s), QSettings::IniFormat);
        m_pane->setSettings(&settings);
        for (const char *name : {"depthWindow1440", "depthStacked", "depthArrivals"})
            find<QAction>(name)->trigger();
        QVERIFY(!find<QAction>("depthLogarithmic")->isEnabled());
        DepthPane other;
        other.setSettings(&settings);
        for (const char *name : {"depthWindow1440", "depthStacked", "depthArrivals"})
            QVERIFY2(other.findChild<QAction *>(QString::fromLatin1(name))->isChecked(), name);
        QCOMPARE(other.span().length(), 24 * hour);
        settings.setValue(u"depth/window"_s, 7); // nonsense
        DepthPane third;
        third.setSettings(&settings);
        QCOMPARE(third.span().length(), 15 * minute);
        m_pane->setSettings(nullptr);
    }

    void followsThePresent()
    {
        make(1);
        give();
        QVERIFY(m_pane->isFollowing());
        m_now += 5 * minute;
        QTRY_COMPARE(view()->plot().span.to, m_now);
        QTest::keyClick(view(), Qt::Key_PageUp);
        QVERIFY(!m_pane->isFollowing());
        const DepthSpan then = view()->plot().span;
        QCOMPARE(then.to, m_now - 12 * minute);
        QVERIFY(!find<QAction>("depthNow")->isChecked());
        m_now += minute;
        QTest::qWait(1100); // a tick goes by
        QCOMPARE(view()->plot().span, then);
        find<QAction>("depthNow")->trigger();
        QCOMPARE(view()->plot().span.to, m_now);
        QVERIFY(m_pane->isFollowing());
    }

    void zoomsAndMoves()
    {
        make(2);
        give();
        view()->setFocus();
        QTest::keyClick(view(), Qt::Key_Plus);
        QVERIFY(m_pane->span().length() < 15 * minute);
        QVERIFY(m_pane->isFollowing()); // still up to the present
        QTest::keyClick(view(), Qt::Key_Left, Qt::ControlModifier);
        QVERIFY(!m_pane->isFollowing());
        const DepthSpan before = m_pane->span();
        QTest::keyClick(view(), Qt::Key_Minus);
        QVERIFY(m_pane->span().length() > before.length());
        // No reading for a little way, one when what was read has gone by.
        QTRY_COMPARE(m_made->asked.back().to - m_made->asked.back().from, 3 * m_pane->span().length());
        const size_t asked = m_made->asked.size();
        QTest::keyClick(view(), Qt::Key_Left, Qt::ControlModifier);
        for (int i = 0; i < 4; ++i)
            QTest::keyClick(view(), Qt::Key_PageUp);
        QTRY_VERIFY(m_made->asked.size() > asked);
        QCOMPARE(m_made->asked.back().to, m_pane->span().to + m_pane->span().length());
    }

    void readsOutWhatIsPointedAt()
    {
        make(2, u"<b>%1</b>"_s);
        m_made->curves[0].runs[0][45] = {.at = m_now - 450 * second,
                                         .until = m_now - 450 * second,
                                         .least = 3,
                                         .most = 40,
                                         .last = 5,
                                         .arrived = 7,
                                         .redriven = 2};
        give();
        find<QAction>("depthArrivals")->trigger();
        QTRY_VERIFY(!readout().isEmpty());
        QVERIFY2(readout().startsWith(u"11:45 to 12:00"_s), qPrintable(readout()));
        point(m_now - 448 * second);
        QVERIFY2(readout().contains(u"11:52:3"_s) && readout().contains(DisplayTime::at(m_now).timeZoneAbbreviation()),
                 qPrintable(readout()));
        QVERIFY2(readout().contains(u"<b>00</b>: 3 to 40"_s), qPrintable(readout()));
        QVERIFY2(readout().contains(u"<b>01</b>: 1"_s), qPrintable(readout()));
        QVERIFY2(readout().contains(u"7 arrived, 2 redriven"_s), qPrintable(readout()));
        QCOMPARE(legendText(1, 1), u"3–40"_s);
        m_pane->setMarks({{m_now - 448 * second, u"Run <i>x</i>"_s}});
        point(m_now - 448 * second);
        QTRY_VERIFY2(readout().contains(u"Run <i>x</i>"_s), qPrintable(readout()));
    }

    void saysWhereThereAreNoSamples()
    {
        make(1);
        auto &runs = m_made->curves[0].runs;
        runs = {{runs[0].begin(), runs[0].begin() + 30}, {runs[0].begin() + 60, runs[0].end()}};
        QTest::mouseMove(m_pane.get(), {1, 1});
        give();
        QTRY_VERIFY2(readout().contains(u"Hatched: no data recorded"_s), qPrintable(readout()));
        const auto tipAt = [this](EpochMs at) {
            return view()->layer().toolTipAt({view()->plot().x(at), view()->plot().area.center().y()});
        };
        QVERIFY(tipAt(m_now - 450 * second).startsWith(u"No data"_s));
        QCOMPARE(tipAt(m_now - minute), QString());
        point(m_now - 450 * second);
        QTRY_VERIFY2(readout().contains(u"no data for this time"_s), qPrintable(readout()));
        QCOMPARE(legendText(0, 1), u"–"_s);
    }

    void stackedIsTheSum()
    {
        make(3);
        give();
        find<QAction>("depthStacked")->trigger();
        point(m_now - 5 * minute);
        QTRY_VERIFY2(readout().contains(u"Total: 3"_s), qPrintable(readout()));
        QCOMPARE(view()->plot().axis.largest, 4);
    }

    void linesCanBeSwitchedOff()
    {
        make(3);
        give();
        legend()->setFocus();
        legend()->setCurrentItem(legend()->topLevelItem(0));
        QTest::keyClick(legend(), Qt::Key_Space);
        QCOMPARE(legend()->topLevelItem(0)->checkState(0), Qt::Unchecked);
        find<QAction>("depthStacked")->trigger();
        point(m_now - 5 * minute);
        QTRY_VERIFY2(readout().contains(u"Total: 1"_s) && !readout().contains(u"queue-02"_s), qPrintable(readout()));
        // Also when it is read anew.
        find<QAction>("depthWindow60")->trigger();
        QTRY_COMPARE(m_made->asked.back().from, m_now - 2 * hour);
        QCOMPARE(legend()->topLevelItem(0)->checkState(0), Qt::Unchecked);
        for (int row = 0; row < 3; ++row)
            legend()->topLevelItem(row)->setCheckState(0, Qt::Unchecked);
        QVERIFY(!m_pane->grab().isNull()); // nothing is left to draw
        legend()->topLevelItem(0)->setCheckState(0, Qt::Checked);
        QTRY_COMPARE(view()->plot().axis.largest, 4);
    }

    void selectedTimeFiltersLetters()
    {
        make(1);
        give();
        auto *bar = find<QWidget>("depthBrush");
        QVERIFY(!bar->isVisible());
        view()->setBrush(DepthSpan{m_now - 10 * minute, m_now - 4 * minute});
        QVERIFY(bar->isVisible());
        QCOMPARE(find<PlainLabel>("depthBrushRange")->fullText(), u"Selected: 11:50 to 11:56"_s);
        QSignalSpy chosen(m_pane.get(), &DepthPane::rangeChosen);
        find<QToolButton>("depthBrushLetters")->click();
        QCOMPARE(chosen.size(), 1);
        QCOMPARE(chosen[0][0].toLongLong(), m_now - 10 * minute);
        QCOMPARE(chosen[0][1].toLongLong(), m_now - 4 * minute);
        find<QToolButton>("depthBrushZoom")->click();
        QCOMPARE(m_pane->span(), (DepthSpan{m_now - 10 * minute, m_now - 4 * minute}));
        QVERIFY(!bar->isVisible());
        QVERIFY(!m_pane->isFollowing());
    }

    void countsTheArrivalsInARange()
    {
        const auto point = [this](EpochMs minutesAgo, qint64 depth, qint64 arrived) {
            const EpochMs at = m_now - minutesAgo * minute;
            return DepthPoint{.at = at, .until = at, .least = depth, .most = depth, .last = depth, .arrived = arrived};
        };
        m_made->curves = {{.key = {u"orders"_s, {}},
                           .runs = {{point(9, 18, 3), point(7, 48, 30), point(6, 50, 2), point(2, 55, 5)}}}};
        give();
        QCOMPARE(m_pane->arrivals({m_now - 8 * minute, m_now - 4 * minute}), 32);
        // A redrive of 30 that the broker's count shows one poll late.
        m_made->curves.front().runs = {{point(9, 400, 0), point(7, 400, 30), point(6, 370, 0), point(5, 402, 32)}};
        give();
        QCOMPARE(m_pane->arrivals({m_now - 8 * minute, m_now - 4 * minute}), 32);
    }

    void thresholdsHaveTheirPlace()
    {
        make(8);
        give();
        QCOMPARE(view()->plot().axis.largest, 8);
        m_pane->setThresholds({{20, u"deep"_s}});
        QCOMPARE(view()->plot().axis.largest, 25);
        m_pane->setThresholds({{20, u"not shown"_s, u"other"_s}});
        QCOMPARE(view()->plot().axis.largest, 8);
        m_pane->setThresholds({{20, u"shown"_s, u"queue-03"_s}});
        QCOMPARE(view()->plot().axis.largest, 25);
        m_pane->setThresholds({{2000, u"far"_s}}); // it would press the lines flat
        QCOMPARE(view()->plot().axis.largest, 8);
        QVERIFY(!m_pane->grab().isNull());
    }

    void closeMarksKeepTheirLabels()
    {
        make(8);
        give();
        m_pane->resize(1200, 400);
        const EpochMs at = view()->plot().span.to - 60'000;
        m_pane->setMarks({{.at = at, .text = u"first"_s}, {.at = at + 1, .text = u"second"_s}});
        QTRY_COMPARE(view()->layer().markLabels().size(), 2);
        const auto labels = view()->layer().markLabels();
        QCOMPARE(labels[0].text, u"second"_s);
        QVERIFY(!labels[0].rect.intersects(labels[1].rect));
        for (const auto &label : labels)
            QVERIFY(label.rect.top() >= 0 && label.rect.bottom() < view()->plot().area.top());
    }

    void thresholdLabelsStandClearOfTheCurves()
    {
        make(8);
        give();
        m_pane->resize(1200, 220);
        m_pane->setThresholds({{5, u"Depth over 5"_s},
                               {5, u"again"_s},
                               {6, u"near"_s},
                               {2'000'000, u"far"_s},
                               {4, u"of a group"_s, u"queue-03"_s, u"billing"_s}});
        QTRY_COMPARE(view()->layer().thresholdLabels().size(), 3);
        const auto labels = view()->layer().thresholdLabels();
        QVERIFY(labels[0].text.endsWith(u'↑'));
        QCOMPARE(labels[2].text, u"Alert > 5"_s);
        QCOMPARE(view()->layer().toolTipAt(labels[2].rect.center()), u"Depth over 5, again"_s);
        QRectF above;
        for (const auto &label : labels) {
            QVERIFY(!label.rect.intersects(view()->plot().area) && !label.rect.intersects(above));
            QVERIFY(QRectF(view()->viewport()->rect()).contains(label.rect));
            above = label.rect;
        }
    }

    void marksBelongToTheQueueShown_data()
    {
        QTest::addColumn<QList<DepthKey>>("selected");
        QTest::addColumn<QString>("shown");
        const DepthKey customers(u"customers"_s, QString());
        const DepthKey billing(u"orders"_s, u"billing"_s);
        QTest::newRow("connection") << QList<DepthKey>() << u"billing,orders,customers,unknown"_s;
        QTest::newRow("queue") << QList{DepthKey(u"orders"_s, QString())} << u"billing,orders"_s;
        QTest::newRow("other queue") << QList{customers} << u"customers"_s;
        QTest::newRow("group") << QList{billing} << u"billing,orders"_s;
        QTest::newRow("other group") << QList{DepthKey(u"orders"_s, u"audit"_s)} << u"orders"_s;
        QTest::newRow("group drawn as its queue") << QList{DepthKey(u"orders"_s, u"x"_s)} << u"billing,orders"_s;
        QTest::newRow("several") << QList{customers, billing} << u"billing,orders,customers"_s;
    }

    void marksBelongToTheQueueShown()
    {
        QFETCH(const QList<DepthKey>, selected);
        QFETCH(const QString, shown);
        for (const QString &queue : {u"orders"_s, u"customers"_s})
            m_made->curves.push_back(madeCurve(queue, m_now - 15 * minute, 10 * second, 91, [](int) { return 3; }));
        for (const QString &group : {u"billing"_s, u"audit"_s})
            m_made->curves.push_back({.key = {u"orders"_s, group}, .runs = m_made->curves.front().runs});
        give();
        using Kind = DepthMark::Kind;
        const QList<DepthMark> marks{{m_now - 12 * minute, u"billing"_s, Kind::Run, {{u"orders"_s, u"billing"_s}}},
                                     {m_now - 9 * minute, u"orders"_s, Kind::Alert, {{u"orders"_s, QString()}}},
                                     {m_now - 6 * minute, u"customers"_s, Kind::Run, {{u"customers"_s, u"crm"_s}}},
                                     {m_now - 3 * minute, u"unknown"_s}};
        m_pane->setMarks(marks);
        m_pane->setKeys(selected);
        const auto drawn = [&] {
            QStringList texts;
            for (const DepthMark &mark : marks) {
                if (const DepthMark *found = view()->layer().markAt(view()->plot().x(mark.at)))
                    texts.append(found->text);
            }
            return texts.join(u',');
        };
        QTRY_COMPARE(drawn(), shown);
    }

    void aRunThatFailedAgainIsNotGreen()
    {
        const QPalette palette = m_pane->palette();
        const QColor failed = DepthLayer::colourOf(DepthMark::Kind::RunFailedAgain, palette);
        QCOMPARE(failed, colours::accent(colours::State::Error, palette));
        QVERIFY(failed != DepthLayer::colourOf(DepthMark::Kind::Run, palette));
    }

    void followsTheDisplayZone()
    {
        const QByteArray zone = qgetenv("TZ");
        const auto restore = qScopeGuard([&zone] {
            zone.isNull() ? qunsetenv("TZ") : qputenv("TZ", zone);
            DisplayTime::setZone(DisplayTime::Zone::Local);
        });
        DisplayTime::setZone(DisplayTime::Zone::Utc);
        qputenv("TZ", "America/New_York");
        m_now = QDateTime(QDate(2026, 6, 3), QTime(12, 0), QTimeZone::UTC).toMSecsSinceEpoch();
        m_pane->setClock([this] { return m_now; });
        make(1);
        give();
        point(m_now - 450 * second);
        QCOMPARE(view()->frame().ticks().last().label, u"12:00"_s);
        QVERIFY2(readout().startsWith(u"11:52:"_s) && readout().contains(u" UTC"_s), qPrintable(readout()));
        DisplayTime::setZone(DisplayTime::Zone::Local);
        QCOMPARE(view()->frame().ticks().last().label, u"08:00"_s);
        QVERIFY2(readout().startsWith(u"07:52:"_s) && readout().contains(u" EDT"_s), qPrintable(readout()));
    }

    void isUsableWhenLow()
    {
        make(5);
        give();
        m_pane->resize(1366, 220);
        QTRY_COMPARE(m_pane->height(), 220);
        QTRY_VERIFY(view()->height() < 220);
        QVERIFY2(view()->plot().area.height() >= 120, qPrintable(QString::number(view()->plot().area.height())));
        QVERIFY(view()->plot().axis.ticks.size() >= 3);
    }

    void saysWhatIsMissing()
    {
        auto *empty = find<QLabel>("depthEmpty");
        QVERIFY(empty->isVisible());
        QVERIFY2(empty->text().contains(u"Connect to a broker"_s), qPrintable(empty->text()));
        give();
        QTRY_VERIFY2(empty->text().contains(u"No data yet"_s), qPrintable(empty->text()));
        m_made->curves = {DepthCurve{.key = {u"a"_s, QString()}}};
        give();
        QTRY_VERIFY2(empty->text().contains(u"No data from 11:45 to 12:00"_s), qPrintable(empty->text()));
        QVERIFY(!find<QAction>("depthSave")->isEnabled());
        make(1);
        give();
        QTRY_VERIFY(!empty->isVisible());
        QVERIFY(find<QAction>("depthSave")->isEnabled());
    }

    void nothingIsDrawnWhileItIsHidden()
    {
        make(8);
        give();
        m_pane->hide();
        const int painted = view()->layer().tiles().painted();
        const size_t asked = m_made->asked.size();
        m_now += minute;
        find<QAction>("depthStacked")->trigger();
        find<QAction>("depthWindow60")->trigger();
        QTest::qWait(1300); // a tick, and the pause before reading
        QCOMPARE(view()->layer().tiles().painted(), painted);
        QCOMPARE(m_made->asked.size(), asked);
        m_pane->show();
        QTRY_VERIFY(m_made->asked.size() > asked);
        QCOMPARE(view()->plot().span.length(), hour);
    }

    void everythingHasAName()
    {
        make(2);
        give();
        for (const auto *button : m_pane->findChildren<QToolButton *>()) {
            if (button->isVisible() && button->objectName() != "qt_toolbar_ext_button"_L1)
                QVERIFY2(!button->accessibleName().isEmpty(), qPrintable(button->objectName()));
        }
        QVERIFY(!view()->accessibleName().isEmpty() && !legend()->accessibleName().isEmpty());
    }

    void theWindowStaysAlive()
    {
        m_made->curves.clear();
        const EpochMs length = DepthSpan::most;
        for (int i = 0; i < 50; ++i)
            m_made->curves.push_back(madeCurve(u"queue-%1"_s.arg(i), m_now - length, hour, int(length / hour),
                                               [i](int n) { return qint64((n * (i + 3)) % (100 + 10 * i)); }));
        find<QAction>("depthWindow129600")->trigger();
        give();
        QTRY_COMPARE(legend()->topLevelItemCount(), 9);
        test::LoopWatch watch;
        const auto before = view()->grab().toImage();
        for (int i = 0; i < 20; ++i) {
            Q_EMIT view()->moveRequested(-6 * hour);
            QCoreApplication::processEvents();
        }
        find<QAction>("depthStacked")->trigger();
        for (int i = 0; i < 10; ++i) {
            Q_EMIT view()->zoomRequested(0.8, m_now - length / 2);
            QCoreApplication::processEvents();
        }
        QTRY_VERIFY(view()->grab().toImage() != before);
        watch.report();
    }
};

QTEST_MAIN(TestDepthPane)
#include "tst_depthpane.moc"
