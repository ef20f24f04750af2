// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/displaytime.h"
#include "payload/masking/displaymask.h"
#include "support/changefixture.h"
#include "support/fakeblockages.h"
#include "views/common/plainlabel.h"
#include "views/overview/depth/forecasttexts.h"
#include "views/overview/overviewcontroller.h"
#include "views/overview/overviewtable.h"
#include "views/overview/overviewwindow.h"
#include "views/overview/presencemonitor.h"
#include "views/common/text/changetexts.h"
#include "triage/watch/alertwatch.h"
#include "triage/watch/overviewsource.h"
#include "triage/notes/decisionstore.h"
#include "views/overview/overviewpage.h"

#include <QAbstractItemModelTester>
#include <QApplication>
#include <QCheckBox>
#include <QComboBox>
#include <QFileDialog>
#include <QPushButton>
#include <QScrollBar>
#include <QSettings>
#include <QVBoxLayout>
#include <QXmlStreamReader>
#include <QTabWidget>

using namespace Qt::StringLiterals;
using namespace dlo;

class TestOverview : public QObject
{
    Q_OBJECT
    static constexpr EpochMs minute = test::ChangeFixture::minute;
    static constexpr EpochMs hour = test::ChangeFixture::hour;

    std::unique_ptr<test::ChangeFixture> f;
    std::unique_ptr<QSettings> m_settings;
    std::unique_ptr<QWidget> m_window;
    OverviewController *m_controller = nullptr;
    PresenceMonitor *m_presence = nullptr;
    OverviewTable *m_table = nullptr;

    void showWindow()
    {
        m_window = std::make_unique<QWidget>();
        m_controller = new OverviewController(*f->tracker, *m_settings, m_window.get());
        m_presence = new PresenceMonitor(*f->tracker, m_window.get());
        (new QVBoxLayout(m_window.get()))->addWidget(m_controller->page());
        m_window->findChild<QTabWidget *>("overviewTabs")->setCurrentIndex(1);
        m_table = m_window->findChild<OverviewTable *>();
        new QAbstractItemModelTester(m_table->model(), m_table);
        m_window->resize(1130, 670);
        m_window->show();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
    }

    void restart()
    {
        m_window.reset();
        f->quit();
        f->start();
        showWindow();
    }

    //! Opens queues whose messages are older than the period.
    void openQuietQueues()
    {
        f->fail(u"orders"_s, 4, u"old"_s);
        f->fail(u"mail"_s, 2, u"old"_s);
        f->now += hour * 24 * 7;
        f->tracker->noteActivity();
        f->open();
        QTRY_COMPARE(headline(), u"No new dead letters in the last 24 hours"_s);
    }

    [[nodiscard]] QString headline() const
    {
        return m_window->findChild<PlainLabel *>(u"overviewHeadline"_s)->fullText();
    }
    [[nodiscard]] QString details() const
    {
        return m_window->findChild<PlainLabel *>(u"overviewDetails"_s)->fullText();
    }
    [[nodiscard]] QModelIndex cell(int row, int column = 0) const { return m_table->model()->index(row, column); }
    [[nodiscard]] QString attention(int row) const
    {
        return cell(row, OverviewModel::AttentionColumn).data().toString();
    }
    [[nodiscard]] QString column(int number = 0) const
    {
        QStringList texts;
        for (int row = 0; row < m_table->model()->rowCount(); ++row)
            texts.append(cell(row, number).data().toString());
        return texts.join(u'|');
    }
    void click(const QRect &rect) { QTest::mouseClick(m_table->viewport(), Qt::LeftButton, {}, rect.center()); }

    static Forecast growing(double perHour, double least, double most, EpochMs doublesIn = 0)
    {
        Forecast result{.kind = perHour > 0 ? Forecast::Kind::Growing : Forecast::Kind::Shrinking,
                        .perHour = perHour,
                        .leastPerHour = least,
                        .mostPerHour = most};
        const Forecast::Span span{.likely = doublesIn, .least = doublesIn * 9 / 10, .most = doublesIn * 11 / 10};
        if (doublesIn > 0)
            (perHour > 0 ? result.doublesIn : result.emptyIn) = span;
        return result;
    }

private Q_SLOTS:
    void initTestCase()
    {
        QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates));
        DisplayTime::setZone(DisplayTime::Zone::Utc);
    }

    void init()
    {
        f = std::make_unique<test::ChangeFixture>();
        m_settings = std::make_unique<QSettings>(f->dir.filePath(u"window.ini"_s), QSettings::IniFormat);
        showWindow();
    }

    void cleanup()
    {
        m_window.reset();
        m_settings.reset();
        f.reset();
        DisplayMask::instance().setRules({});
    }

    void mondayMorning()
    {
        const QString warehouse = u"Warehouse"_s;
        f->queues[u"Shop"_s] = {u"invoices"_s, u"sms"_s, u"push"_s};
        f->fail(u"search"_s, 52, u"old"_s);
        f->fail(u"returns"_s, 3, u"old"_s);
        f->fail(u"shipping.dlq"_s, 2, u"old"_s, 1, warehouse);
        openQuietQueues();
        f->open(warehouse, &test::ChangeFixture::readingDelivers);
        f->setNote(u"search"_s, u"old"_s, {.ticket = u"OPS-412"_s});
        f->now += 16 * hour;
        f->fail(u"orders"_s, 26, u"Carrier API timed out"_s, 15 * minute);
        f->fail(u"orders"_s, 20, u"The date is not valid"_s, 2 * hour);
        f->fail(u"mail"_s, 5, u"old"_s);
        f->fail(u"shipping.dlq"_s, 7, u"old"_s, 1, warehouse);
        for (DeadLetter &letter : f->letters[u"Shop"_s])
            letter.expiresAt = f->now + (letter.address.queue == u"returns" ? 20 : 200) * hour;
        restart();
        f->open();
        f->open(warehouse, &test::ChangeFixture::readingDelivers);
        const Blockage blockage{u"invoices"_s, u"ledger"_s, u"berlin"_s, f->now - 14 * minute};
        test::showBlockages(f->session(), {blockage});

        QTRY_COMPARE(details(), u"2 new causes · 1 blocked consumer group"_s);
        QCOMPARE(headline(), u"58 new dead letters since Friday 17:40"_s);
        QCOMPARE(column(), u"invoices|orders|shipping.dlq|mail|returns|search|▸ 2 empty queues"_s);
        QCOMPARE(column(OverviewModel::DepthColumn), u"0|50|9|7|3|52|"_s);
        QCOMPARE(column(OverviewModel::ChangeColumn), u"|+46|+7|+5|||"_s);
        QCOMPARE(attention(0), u"Blocked: ledger, for 14 min in partition berlin"_s);
        QTRY_COMPARE(
            attention(1),
            u"New, ended: Carrier API timed out, since Saturday 09:55\nNew: The date is not valid, since Saturday 18:10\ngrowing by about 1/h"_s);
        QVERIFY(m_table->rowHeight(1) > m_table->rowHeight(0));
        QCOMPARE(attention(2), u"Not read: reading counts as a delivery"_s);
        QCOMPARE(attention(4), u"3 expire within a day, the first in 20 h"_s);
        QCOMPARE(attention(5), u"OPS-412"_s);
        auto *source = m_controller->findChild<OverviewSource *>();
        QTRY_VERIFY(
            std::ranges::contains(source->curve({.profileId = u"Shop"_s, .queue = u"orders"_s}).runs | std::views::join,
                                  35, &DepthPoint::last));

        const QSignalSpy opened(m_controller, &OverviewController::queueRequested);
        const QSignalSpy blocked(m_controller, &OverviewController::blockingMessageRequested);
        QTest::keyClick(m_table, Qt::Key_Space);
        for (const auto direction : {Qt::RightToLeft, Qt::LeftToRight}) {
            m_window->setLayoutDirection(direction);
            QCOMPARE(m_table->linkRect(0, 0).left() < m_table->width() / 2, direction == Qt::RightToLeft);
            click(m_table->linkRect(0, 0));
        }
        QCOMPARE(blocked.size(), 3);
        QCOMPARE(blocked.last()[1].value<Blockage>(), blockage);
        click(m_table->visualRect(cell(1)));
        QTest::keyClick(m_table, Qt::Key_Down);
        QTest::keyClick(m_table, Qt::Key_Return);
        QCOMPARE(opened, (QList<QVariantList>{{u"Shop"_s, u"orders"_s}, {warehouse, u"shipping.dlq"_s}}));
        click(m_table->visualRect(cell(6)));
        QVERIFY(column().endsWith(u"▾ 2 empty queues|push|sms"));
        QTest::keyClick(m_table, Qt::Key_Return);
        QCOMPARE(m_table->model()->rowCount(), 7);

        m_window->findChild<QComboBox *>()->setCurrentText(u"Last hour"_s);
        QTRY_COMPARE(headline(), u"At least 6 new dead letters in the last hour"_s);
    }

    void rowsStayUnderThePointer()
    {
        openQuietQueues();
        m_table->selectRow(0);
        QMouseEvent move(QEvent::MouseMove, {5, 5}, {5, 5}, Qt::NoButton, {}, {});
        QApplication::sendEvent(m_table->viewport(), &move);
        const QRect second = m_table->visualRect(cell(1));
        f->fail(u"orders"_s, 1, u"first"_s);
        f->fail(u"orders"_s, 1, u"second"_s);
        f->fail(u"added"_s, 9, u"first"_s);
        f->refresh();
        QTRY_COMPARE(column(), u"orders|mail|added"_s);
        QTRY_COMPARE(details(), u"2 new causes"_s); // one of them in two queues
        QCOMPARE(column(), u"orders|mail|added"_s);
        QCOMPARE(m_table->visualRect(cell(1)), second);
        QEvent leave(QEvent::Leave);
        QApplication::sendEvent(m_table->viewport(), &leave);
        QCOMPARE(column(), u"added|orders|mail"_s);
        QCOMPARE(m_table->selectionModel()->selectedRows(), {cell(1)});
        QCOMPARE(m_table->currentIndex().row(), 1);
    }

    void saysWhatItCouldNotSee()
    {
        QCOMPARE(headline(), u"No connections yet"_s);
        openQuietQueues();
        f->addProfile(u"Events"_s);
        QTRY_COMPARE(headline(), u"No new dead letters in the last 24 hours in the queues that could be checked"_s);
        QCOMPARE(details(), u"1 connection not checked"_s);
        const QSignalSpy connecting(m_controller, &OverviewController::connectRequested);
        click(m_table->visualRect(cell(0)));
        QCOMPARE(connecting.value(0), {u"Events"_s});

        f->now += 12 * minute;
        m_window->hide();
        m_window->show();
        QCOMPARE(attention(0), u"No updates: since 17:40"_s);
        f->broker().queueLists.failNext({.kind = ErrorKind::Network});
        f->broker().groupLists.failNext({.kind = ErrorKind::Network});
        f->broker().depths.alwaysAnswer(fail({.kind = ErrorKind::Network}));
        f->session().catalogue().refresh();
        QTRY_COMPARE(attention(0), u"Offline: since 17:40"_s);
        QCOMPARE(headline(), u"Not connected"_s);
        QCOMPARE(column(OverviewModel::DepthColumn), u"||4|2"_s);
        QCOMPARE(attention(2), u"Out of date"_s);

        QVERIFY(f->workspace->remove(u"Shop"_s));
        QTRY_COMPARE(column(OverviewModel::ConnectionColumn), u"Events"_s);
    }

    void aPartlyReadQueueMayHaveNewCauses()
    {
        OverviewRow deep{.queue = u"deep"_s};
        deep.state = OverviewRow::State::Current;
        deep.depth = 35'800;
        OverviewRow small = deep;
        small.change = {.arrived = 3, .causes = {{.kind = CauseChange::Kind::New}}};
        deep.change.arrived = 30'800;
        deep.isPartlyRead = true;
        QVERIFY(OverviewRow::ranksBefore(deep, small));
        QCOMPARE(overviewtexts::attention(deep, 0).value(0).text, u"Open it to see all causes: only a part was read"_s);
    }

    void oneClickReadsTheChangedDlqs()
    {
        const auto openShop = [this] { f->open(u"Shop"_s, &test::ChangeFixture::readingDelivers); };
        f->fail(u"orders"_s, 4, u"old"_s);
        f->tracker->noteActivity();
        openShop();
        auto *read = m_window->findChild<QPushButton *>(u"overviewRead"_s);
        QTRY_VERIFY(read->isVisible());
        read->click();
        auto *dialog = m_window->findChild<QDialog *>(u"readConsentDialog"_s);
        QCOMPARE(f->broker().pages.count(), 0);
        dialog->findChild<QCheckBox *>(u"readConsentRemember"_s)->setChecked(true);
        dialog->accept();
        QTRY_VERIFY(!read->isVisible() && f->session().index().isIdle());

        f->now += hour;
        f->fail(u"mail"_s, 40, u"Mailbox is full"_s);
        restart();
        openShop();
        QTRY_COMPARE(column(OverviewModel::ChangeColumn), u"+40|"_s);
        QCOMPARE(f->session().index().history({u"orders"_s, {}})->count(), 4);
        QCOMPARE(f->broker().pages.count(), 0);
        m_window->findChild<QPushButton *>(u"overviewRead"_s)->click();
        QTRY_VERIFY(attention(0).startsWith(u"New: Mailbox is full"));
        QCOMPARE(f->broker().pages.count(), 1);
    }

    void aRejectedLoginIsNamed()
    {
        openQuietQueues();
        f->broker().depths.failNext({.kind = ErrorKind::Auth});
        f->session().depth().sampleNow();
        QTRY_VERIFY(attention(0).startsWith(u"Login rejected"));
    }

    void unknownIsNotZero()
    {
        f->fail(u"orders"_s, 4, u"old"_s);
        f->open(u"Shop"_s, [](test::FakeBroker &broker) {
            test::ChangeFixture::readingDelivers(broker);
            broker.setQueues({{.name = u"orders"_s}, {.name = u"uncounted"_s}});
        });
        QTRY_COMPARE(column(OverviewModel::DepthColumn), u"4|?"_s);
        QCOMPARE(column(OverviewModel::ChangeColumn), u"?|?"_s);
        QCOMPARE(headline(), u"The change in the last 24 hours is not known yet"_s);
    }

    void anAlertRanksFirstUntilItIsAcknowledged()
    {
        AlertRuleStore rules(f->dir.filePath(u"alerts.json"_s));
        QVERIFY(rules.put({.id = u"any"_s, .name = u"<b>Any</b>"_s, .queue = u"mail"_s, .limit = 1}));
        AlertWatch alerts(*f->workspace, rules);
        m_controller->setAlerts(alerts);
        QTRY_VERIFY(alerts.isReady());
        openQuietQueues();
        f->refresh();
        QTRY_COMPARE(column(), u"mail|orders"_s);
        QCOMPARE(attention(0), u"Alert: <b>Any</b>"_s);
        QVERIFY(cell(0, OverviewModel::AttentionColumn).data(Qt::ToolTipRole).toString().contains(u"&lt;b&gt;"));
        alerts.acknowledge(alerts.alerts().front().id, {});
        QTRY_COMPARE(column(), u"orders|mail"_s);
    }

    void causesAreMasked()
    {
        f->fail(u"orders"_s, 1, u"Rumpelstiltskin was refused"_s);
        f->letters[u"Shop"_s].front().payload = Slice::of(R"({"name":"Rumpelstiltskin","type":"Rumpelstiltskin"})"_ba);
        f->open();
        QTRY_COMPARE(attention(0), u"New: Rumpelstiltskin was refused, since 17:40"_s);
        DisplayMask::instance().setRules({{u"Shop"_s, MaskRules({u"/name"_s}, {})}});
        QVERIFY(!attention(0).contains(u"Rumpelstiltskin"));
    }

    void hundredsOfQueuesKeepTheScrollPosition()
    {
        delete m_table->findChild<QAbstractItemModelTester *>(); // It would read every cell.
        for (int i = 0; i < 500; ++i)
            f->fail(u"queue-%1"_s.arg(i), 1, u"old"_s);
        f->open(u"Shop"_s, &test::ChangeFixture::readingDelivers);
        QTRY_VERIFY(m_table->verticalScrollBar()->maximum() > 3000);
        m_table->verticalScrollBar()->setValue(3000);
        f->fail(u"queue-77"_s, 1, u"old"_s);
        f->refresh();
        QTRY_COMPARE(cell(0).data().toString(), u"queue-77"_s);
        QCOMPARE(m_table->verticalScrollBar()->value(), 3000);
    }

    void aHiddenPageDoesNothing()
    {
        openQuietQueues();
        m_window->hide();
        f->fail(u"orders"_s, 1, u"old"_s);
        f->refresh();
        Q_EMIT m_controller->findChild<OverviewSource *>()->changed();
        QCOMPARE(column(OverviewModel::DepthColumn), u"4|2"_s);
        m_window->show();
        QCOMPARE(column(OverviewModel::DepthColumn), u"5|2"_s);
    }

    void fillsASecondScreen()
    {
        openQuietQueues();
        m_controller->showWindow();
        auto *window = qobject_cast<OverviewWindow *>(m_controller->window());
        window->findChild<QTabWidget *>("overviewTabs")->setCurrentIndex(1);
        const auto *table = window->findChild<OverviewTable *>();
        window->resize(1920, 1080);
        QTRY_VERIFY(table->rowHeight(0) > m_table->rowHeight(0));
        QCOMPARE(table->horizontalScrollBar()->maximum(), 0);
        window->findChild<QAction *>(u"overviewFullScreen"_s)->trigger();
        QVERIFY(window->isFullScreen());
        QTest::keyClick(window->focusWidget(), Qt::Key_Escape);
        QVERIFY(!window->isFullScreen());
        window->resize(700, 400);
        QCoreApplication::processEvents();
        restart();
        m_controller->showWindow();
        QCOMPARE(m_controller->window()->size(), QSize(700, 400));
    }

    void savesPictures()
    {
        openQuietQueues();
        m_controller->showWindow();
        auto *window = qobject_cast<OverviewWindow *>(m_controller->window());
        window->findChild<QTabWidget *>("overviewTabs")->setCurrentIndex(1);
        const QString png = f->dir.filePath(u"overview.png"_s);
        window->findChild<QAction *>(u"overviewSave"_s)->trigger();
        auto *dialog = window->findChild<QFileDialog *>();
        QCOMPARE(dialog->defaultSuffix(), u"png"_s);
        QCOMPARE(dialog->nameFilters().size(), 2);
        Q_EMIT dialog->fileSelected(png);
        QTRY_COMPARE(QImage(png).size(), window->size() * 2);
        QFile svg(f->dir.filePath(u"overview.SVG"_s));
        Q_EMIT dialog->fileSelected(svg.fileName());
        QTRY_VERIFY(svg.exists());
        QVERIFY(svg.open(QIODevice::ReadOnly));
        QXmlStreamReader xml(&svg);
        QVERIFY(xml.readNextStartElement());
        QVERIFY(xml.readElementText(QXmlStreamReader::IncludeChildElements).contains(u"orders") && !xml.hasError());
        const auto *banner = window->findChild<QWidget *>(u"overviewBanner"_s);
        QVERIFY(banner->isHidden());
        Q_EMIT dialog->fileSelected(f->dir.filePath(u"no such folder/overview.png"_s));
        QTRY_VERIFY(banner->isVisible());
    }

    void isRequestedOnceInALongAbsence()
    {
        const QSignalSpy requested(m_presence, &PresenceMonitor::overviewRequested);
        for (const int expected : {0, 1, 1}) {
            f->now += hour;
            m_presence->checkAbsence();
            QCOMPARE(requested.size(), expected);
        }
        QTest::keyClick(m_window->windowHandle(), Qt::Key_Down);
        QVERIFY(!f->tracker->isLongAbsence());
        QDialog dialog(m_window.get());
        dialog.open();
        f->now += 60 * hour;
        m_presence->checkAbsence();
        QCOMPARE(requested.size(), 1);
    }

    void isRequestedForNewCausesUntilTheFirstInput()
    {
        openQuietQueues();
        for (const bool hasInput : {false, true}) {
            f->fail(u"orders"_s, 1, hasInput ? u"first"_s : u"second"_s);
            restart();
            const QSignalSpy requested(m_presence, &PresenceMonitor::overviewRequested);
            m_presence->watchForNewCauses();
            if (hasInput)
                QTest::keyClick(m_window->windowHandle(), Qt::Key_Shift);
            f->open();
            QTRY_COMPARE(details(), u"1 new cause"_s);
            QTRY_COMPARE(requested.size(), hasInput ? 0 : 1);
        }
    }

    void forecasts_data()
    {
        QTest::addColumn<Forecast>("forecast");
        QTest::addColumn<QString>("words");
        QTest::newRow("unknown") << Forecast() << QString();
        QTest::newRow("steady") << Forecast{.kind = Forecast::Kind::Steady} << u"steady"_s;
        QTest::newRow("growing") << growing(12.3, 10, 14) << u"growing by about 12/h"_s;
        QTest::newRow("wide") << growing(123, 60, 190) << u"growing by about 100/h"_s;
        QTest::newRow("by the minute") << growing(7380, 7000, 7900) << u"growing by about 120/min"_s;
        QTest::newRow("thousands") << growing(74'040, 70'000, 79'000) << u"growing by about 1,200/min"_s;
        QTest::newRow("doubles") << growing(12, 11, 13, 11 * minute + 20'000)
                                 << u"growing by about 12/h, doubles in about 11 min"_s;
        QTest::newRow("soon") << growing(12, 11, 13, 9000) << u"growing by about 12/h, doubles in about 1 min"_s;
        QTest::newRow("empty") << growing(-130, -140, -120, 41 * minute)
                               << u"shrinking by about 130/h, empty in about 40 min"_s;
        QTest::newRow("hours") << growing(-130, -140, -120, 185 * minute)
                               << u"shrinking by about 130/h, empty in about 3 h"_s;
        QTest::newRow("days") << growing(-130, -140, -120, EpochMs(50) * 60 * minute)
                              << u"shrinking by about 130/h, empty in about 2 days"_s;
        QTest::newRow("beyond counting") << growing(6e20, 5e20, 7e20) << u"growing by about 2,147,483,647/min"_s;
    }

    void forecasts()
    {
        QFETCH(Forecast, forecast);
        QTEST(forecasttexts::sentence(forecast), "words");
    }

    void timesAndFigures()
    {
        QCOMPARE(changetexts::shortTime(f->now - hour, f->now), u"16:40"_s);
        QCOMPARE(changetexts::shortTime(f->now - hour * 24 * 6, f->now), u"Sat 17:40"_s);
        QCOMPARE(changetexts::shortTime(f->now - hour * 24 * 7, f->now), u"11 Dec"_s);
        QCOMPARE(changetexts::shortTime(f->now - hour * 24 * 365, f->now), u"18 Dec 2025"_s);
        QCOMPARE(changetexts::figure({.arrived = 1408, .depthChange = -3}), u"+1,408"_s);
        QCOMPARE(changetexts::figure({.arrived = 0, .depthChange = -3}), u"−3"_s);
    }
};

QTEST_MAIN(TestOverview)
#include "tst_overview.moc"
