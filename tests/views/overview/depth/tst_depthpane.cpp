// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/displaytime.h"
#include "chartfixture.h"
#include "support/loopwatch.h"
#include "support/scale.h"
#include "views/common/colours.h"
#include "views/common/plainlabel.h"
#include "views/overview/depth/depthchartview.h"
#include "views/overview/depth/depthdrawing.h"
#include "views/overview/depth/depthframe.h"
#include "views/overview/depth/depthlayer.h"
#include "views/overview/depth/depthloader.h"
#include "views/overview/depth/depthpane.h"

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

    std::unique_ptr<test::ChartFixture> m_chart;
    DepthPane *m_pane = nullptr;
    std::vector<DepthCurve> m_curves;

    DepthChartView *view() { return m_pane->view(); }
    template <typename T>
    T *find(const char *name)
    {
        T *found = m_pane->findChild<T *>(QString::fromLatin1(name));
        [&] { QVERIFY2(found, name); }();
        return found;
    }
    QString readout() { return view()->tooltip().text(); }

    //! Samples of the last 15 minutes.
    void make(qint64 depth, const QString &queue = u"orders"_s)
    {
        m_curves.push_back(
            madeCurve(queue, m_chart->now - 15 * minute, 30 * second, 31, [depth](int) { return depth; }));
    }
    void give() { m_chart->record(m_curves); }
    void point(EpochMs at) { m_chart->tooltipAt(at); }

private Q_SLOTS:
    void init()
    {
        m_chart = std::make_unique<test::ChartFixture>();
        m_pane = &m_chart->pane;
        m_curves.clear();
        find<QAction>("depthWindow15")->trigger();
    }
    void cleanup() { m_chart.reset(); }

    void drawsTheTotalOfTheSelection()
    {
        for (int i = 0; i < 12; ++i)
            make(i, u"queue-%1"_s.arg(i));
        m_chart->workspace.depths().keep(u"elsewhere"_s, m_chart->now, {{.key = {u"other"_s, {}}, .depth = 1}});
        give();
        QCOMPARE(m_pane->latestDepth(), 66);
        m_pane->setThresholds({{70, u"of each queue"_s}});
        QVERIFY(view()->layer().thresholdLabels().isEmpty());
        m_pane->setKeys({{u"queue-3"_s, u"not polled"_s}});
        QVERIFY(!m_pane->latestDepth());
        QTRY_COMPARE(m_pane->latestDepth(), 3);
        QCOMPARE(view()->plot().axis.largest, 4);
        QVERIFY(m_chart->label("depthStatus").startsWith(u"Showing all of queue-3"));
    }

    void showsNewSamplesAndTheForecast()
    {
        m_curves = {madeCurve(u"orders"_s, m_chart->now - 5 * minute, 10 * second, 31, [](int i) { return 10 + i; })};
        give();
        QTRY_VERIFY2(m_chart->label("depthStatus").contains(u"growing by about"),
                     qPrintable(m_chart->label("depthStatus")));
        m_chart->now += 10 * second;
        m_chart->workspace.depths().keep(m_chart->session->addressKey(), m_chart->now,
                                         {{.key = m_curves[0].key, .depth = 7}});
        QTRY_COMPARE(m_pane->latestDepth(), 7);
    }

    void saysWhatHappenedToTheHistory()
    {
        QFile file(m_chart->dir.filePath(u"damaged.sqlite"_s));
        QVERIFY(file.open(QIODevice::WriteOnly));
        file.write(QByteArray(100'000, 'x'));
        file.close();
        auto keeper = std::make_unique<DepthKeeper>(file.fileName());
        DepthPane pane(*keeper, m_chart->settings);
        pane.setSession(m_chart->session);
        pane.show();
        const QString notice = test::ChartFixture::takeNotice(pane);
        QVERIFY2(notice.contains(u"depth history file is damaged") && notice.contains(u"It was renamed to "),
                 qPrintable(notice));
        keeper.reset(); // It may be destroyed before the pane.
        pane.setKeys({{u"orders"_s, QString()}});
        QCoreApplication::processEvents();
        QVERIFY(pane.findChild<QLabel *>(u"depthEmpty"_s)->isVisible());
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
            QCOMPARE(view()->plot().span, (DepthSpan{m_chart->now - length, m_chart->now}));
            QTRY_COMPARE(m_pane->drawing().span, m_pane->span());
        }
        QCOMPARE(m_pane->tools()->findChild<QAbstractButton *>("depthRange")->text().left(6), u"90 day"_s);
    }

    void optionsAreKept()
    {
        QSettings &settings = m_chart->settings;
        for (const char *name : {"depthWindow1440", "depthLogarithmic", "depthArrivals"})
            find<QAction>(name)->trigger();
        // Earlier versions stored these too, and the range in the same form.
        settings.setValue("depth/stacked", true);
        settings.setValue("depth/colours", QStringList{u"orders"_s, {}, u"7"_s});
        QCOMPARE(settings.value("depth/window").toLongLong(), 24 * hour);
        const DepthPane other(m_chart->workspace.depths(), settings);
        for (const char *name : {"depthWindow1440", "depthLogarithmic", "depthArrivals"})
            QVERIFY2(other.findChild<QAction *>(name)->isChecked(), name);
        QCOMPARE(other.span().length(), 24 * hour);
        settings.setValue("depth/window", 7);
        const DepthPane third(m_chart->workspace.depths(), settings);
        QVERIFY(third.findChild<QAction *>("depthWindow0")->isChecked());
    }

    void followsThePresent()
    {
        make(1);
        give();
        QVERIFY(m_pane->isFollowing());
        m_chart->now += 5 * minute;
        QTRY_COMPARE(view()->plot().span.to, m_chart->now);
        QTest::keyClick(view(), Qt::Key_PageUp);
        QVERIFY(!m_pane->isFollowing());
        const DepthSpan then = view()->plot().span;
        QCOMPARE(then.to, m_chart->now - 12 * minute);
        QVERIFY(find<QAction>("depthNow")->isEnabled());
        QVERIFY(m_chart->label("depthStatus").startsWith(u"11:38 to 11:53"));
        m_chart->now += minute;
        m_pane->hide();
        m_pane->show(); // This catches up with the clock, as each tick does.
        QCOMPARE(view()->plot().span, then);
        find<QAction>("depthNow")->trigger();
        QCOMPARE(view()->plot().span.to, m_chart->now);
        QVERIFY(m_pane->isFollowing());
    }

    void zoomsInAroundThePointer()
    {
        make(2);
        give();
        const EpochMs rise = m_chart->now - 12 * minute;
        point(rise);
        Q_EMIT view()->zoomRequested(0.4, rise);
        QVERIFY(m_pane->span().contains(rise));
        QVERIFY(!m_pane->isFollowing());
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
        QTRY_COMPARE(m_pane->drawing().span, m_pane->span());
        QTest::keyClick(view(), Qt::Key_Left, Qt::ControlModifier);
        QVERIFY(m_pane->drawing().covered().contains(m_pane->span()));
        for (int i = 0; i < 4; ++i)
            QTest::keyClick(view(), Qt::Key_PageUp);
        QTRY_COMPARE(m_pane->drawing().span, m_pane->span());
    }

    void readsOutWhatIsPointedAt()
    {
        make(3);
        const EpochMs at = m_chart->now - 450 * second;
        m_curves[0].runs[0].push_back({.at = at + 1, .last = 40, .arrived = 7, .redriven = 2});
        give();
        find<QAction>("depthArrivals")->trigger();
        point(at + 2 * second);
        QVERIFY2(readout().contains(u"11:52:3"_s)
                     && readout().contains(DisplayTime::at(m_chart->now).timeZoneAbbreviation()),
                 qPrintable(readout()));
        QVERIFY2(readout().contains(u"Total: 3 to 40 · 7 arrived, 2 redriven"_s), qPrintable(readout()));
        m_pane->setMarks({{at, u"Run <i>x</i>"_s}});
        QVERIFY2(readout().contains(u"Run <i>x</i>"_s), qPrintable(readout()));
    }

    void saysWhereThereAreNoSamples()
    {
        make(1);
        auto &points = m_curves[0].runs[0];
        points.erase(points.begin() + 10, points.begin() + 20);
        give();
        QCOMPARE(view()->layer().labels().value(0).text, u"No data"_s);
        QVERIFY(m_chart->tooltipAt(m_chart->now - 450 * second).contains(u"No data: the connection was closed"));
        QVERIFY(m_chart->tooltipAt(m_chart->now - minute).endsWith(u"Total: 1"));
    }

    void selectedTimeFiltersLetters()
    {
        make(1);
        give();
        auto *bar = find<QWidget>("depthBrush");
        QVERIFY(!bar->isVisible());
        view()->setBrush(DepthSpan{m_chart->now - 10 * minute, m_chart->now - 4 * minute});
        QVERIFY(bar->isVisible());
        QCOMPARE(find<PlainLabel>("depthBrushRange")->fullText(), u"Selected: 11:50 to 11:56"_s);
        QSignalSpy chosen(m_pane, &DepthPane::rangeChosen);
        const QSignalSpy requested(m_pane, &DepthPane::messagesRequested);
        find<QToolButton>("depthBrushLetters")->click();
        QCOMPARE(requested.size(), 1);
        QCOMPARE(chosen.size(), 1);
        QCOMPARE(chosen[0][0].toLongLong(), m_chart->now - 10 * minute);
        QCOMPARE(chosen[0][1].toLongLong(), m_chart->now - 4 * minute);
        find<QToolButton>("depthBrushZoom")->click();
        QCOMPARE(m_pane->span(), (DepthSpan{m_chart->now - 10 * minute, m_chart->now - 4 * minute}));
        QVERIFY(!bar->isVisible());
        QVERIFY(!m_pane->isFollowing());
    }

    void thresholdsHaveTheirPlace()
    {
        make(7);
        give();
        QCOMPARE(view()->plot().axis.largest, 8);
        m_pane->setThresholds({{20, u"deep"_s}});
        QCOMPARE(view()->plot().axis.largest, 25);
        m_pane->setThresholds({{20, u"not shown"_s, u"other"_s}});
        QCOMPARE(view()->plot().axis.largest, 8);
        m_pane->setThresholds({{20, u"shown"_s, u"orders"_s}});
        QCOMPARE(view()->plot().axis.largest, 25);
        m_pane->setThresholds({{2000, u"far"_s}}); // it would press the lines flat
        QCOMPARE(view()->plot().axis.largest, 8);
        QVERIFY(!m_pane->grab().isNull());
    }

    void closeMarksKeepTheirLabels()
    {
        make(7);
        give();
        m_pane->resize(1200, 400);
        const EpochMs at = view()->plot().span.to - 60'000;
        m_pane->setMarks({{.at = at, .text = u"first"_s}, {.at = at + 1, .text = u"second"_s}});
        QTRY_COMPARE(view()->layer().labels().size(), 2);
        const auto labels = view()->layer().labels();
        QCOMPARE(labels[0].text, u"second"_s);
        QVERIFY(!labels[0].rect.intersects(labels[1].rect));
        for (const auto &label : labels)
            QVERIFY(QRectF(view()->viewport()->rect()).contains(label.rect));
    }

    void thresholdLabelsStandClearOfTheCurves()
    {
        make(7);
        give();
        m_pane->resize(1200, 220);
        m_pane->setThresholds({{5, u"Depth over 5"_s},
                               {5, u"again"_s},
                               {6, u"near"_s},
                               {2'000'000, u"far"_s},
                               {4, u"of a group"_s, u"orders"_s, u"billing"_s}});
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
            m_curves.push_back(madeCurve(queue, m_chart->now - 15 * minute, minute, 16, [](int) { return 3; }));
        for (const QString &group : {u"billing"_s, u"audit"_s})
            m_curves.push_back({.key = {u"orders"_s, group}, .runs = m_curves.front().runs});
        give();
        using Kind = DepthMark::Kind;
        const QList<DepthMark> marks{
            {m_chart->now - 12 * minute, u"billing"_s, Kind::Run, {{u"orders"_s, u"billing"_s}}},
            {m_chart->now - 9 * minute, u"orders"_s, Kind::Alert, {{u"orders"_s, QString()}}},
            {m_chart->now - 6 * minute, u"customers"_s, Kind::Run, {{u"customers"_s, u"crm"_s}}},
            {m_chart->now - 3 * minute, u"unknown"_s}};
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
        m_chart->now = QDateTime(QDate(2026, 6, 3), QTime(12, 0), QTimeZone::UTC).toMSecsSinceEpoch();
        make(1);
        give();
        point(m_chart->now - 450 * second);
        QCOMPARE(view()->frame().ticks().last().label, u"11:58"_s);
        QVERIFY2(readout().startsWith(u"11:52:"_s) && readout().contains(u" UTC"_s), qPrintable(readout()));
        DisplayTime::setZone(DisplayTime::Zone::Local);
        QCOMPARE(view()->frame().ticks().last().label, u"07:58"_s);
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
        QTRY_VERIFY2(empty->text().contains(u"No data yet"_s), qPrintable(empty->text()));
        m_pane->setSession(nullptr);
        QVERIFY(empty->isVisible());
        QVERIFY2(empty->text().contains(u"Connect to a broker"_s), qPrintable(empty->text()));
        m_chart->record({madeCurve(u"a"_s, m_chart->now - 5 * hour, 1, 1, [](int) { return 1; })});
        QTRY_VERIFY2(empty->text().contains(u"No data from 11:45 to 12:00"_s), qPrintable(empty->text()));
        QVERIFY(!find<QAction>("depthSave")->isEnabled());
        make(1);
        give();
        QTRY_VERIFY(!empty->isVisible());
        QVERIFY(find<QAction>("depthSave")->isEnabled());
    }

    void nothingIsDrawnWhileItIsHidden()
    {
        make(7);
        give();
        m_pane->hide();
        const auto *loader = m_pane->findChild<DepthLoader *>();
        QTRY_VERIFY(!loader->isLoading());
        find<QAction>("depthWindow60")->trigger();
        QCoreApplication::processEvents();
        QVERIFY(!loader->isLoading());
        QCOMPARE(m_pane->drawing().span.length(), 15 * minute);
        QCOMPARE(view()->plot().span.length(), 15 * minute);
        m_pane->show();
        QTRY_COMPARE(m_pane->drawing().span.length(), hour);
        QCOMPARE(view()->plot().span.length(), hour);
    }

    void everythingHasAName()
    {
        make(2);
        give();
        view()->setBrush(m_pane->span());
        for (const auto *button : m_pane->findChildren<QToolButton *>()) {
            if (button->isVisible())
                QVERIFY2(!button->accessibleName().isEmpty(), qPrintable(button->objectName()));
        }
        QVERIFY(!view()->accessibleName().isEmpty());
    }

    void theWindowStaysAlive()
    {
        const EpochMs length = DepthSpan::most;
        PastDepths past;
        for (int i = 0; i < 50; ++i) {
            auto &samples = past[u"queue-%1"_s.arg(i)];
            for (int n = 0; n < length / hour; ++n)
                samples.push_back({m_chart->now - length + n * hour, (n * (i + 3)) % (100 + 10 * i), hour});
        }
        find<QAction>("depthWindow129600")->trigger();
        m_chart->workspace.depths().addArchive(m_chart->session->addressKey(), past);
        QTRY_COMPARE(m_pane->drawing().keys.size(), 50);
        test::LoopWatch watch;
        const auto before = view()->grab().toImage();
        for (int i = 0; i < 20; ++i) {
            Q_EMIT view()->moveRequested(-6 * hour);
            QCoreApplication::processEvents();
        }
        for (int i = 0; i < 10; ++i) {
            Q_EMIT view()->zoomRequested(0.8, m_chart->now - length / 2);
            QCoreApplication::processEvents();
        }
        QTRY_VERIFY(view()->grab().toImage() != before);
        watch.report();
    }
};

QTEST_MAIN(TestDepthPane)
#include "tst_depthpane.moc"
