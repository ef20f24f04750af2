// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "fullwindow.h"
#include "session/activitymodel.h"
#include "views/common/plainlabel.h"
#include "views/connections/connectionband.h"
#include "views/common/style.h"
#include "views/common/savedstate.h"
#include "views/connections/alerts/alertscontroller.h"

#include <QDockWidget>
#include <QHeaderView>
#include <QScreen>
#include <QSplitter>
#include <QStatusBar>

using namespace Qt::StringLiterals;
using namespace dlo;

class TestWindowLayout : public QObject
{
    Q_OBJECT

    std::unique_ptr<test::FullWindow> m_fixture;

    MainWindow &window() { return *m_fixture->window; }
    QDockWidget *dock(const char *name) { return m_fixture->find<QDockWidget>(name); }
    QWidget *widget(const char *name) { return m_fixture->find<QWidget>(name); }
    int messagePercent() { return qRound(100.0 * widget("letterPane")->width() / widget("queuePage")->width()); }
    void verifyDefaultLayout()
    {
        QVERIFY(widget("sidebar")->isVisible() && widget("letterPane")->isVisible());
        QTRY_COMPARE(widget("sidebar")->width(), style::sidebarWidth);
        QTRY_COMPARE(messagePercent(), 50);
        QTRY_COMPARE(widget("letterPane")->height(), window().centralWidget()->height());
        QVERIFY(dock("dockActivity")->isHidden() && dock("dockAlerts")->isHidden());
    }
    void drag(const char *splitter, QPoint distance)
    {
        QSplitterHandle *handle = m_fixture->find<QSplitter>(splitter)->handle(1);
        const QPoint start = handle->rect().center();
        QTest::mousePress(handle, Qt::LeftButton, {}, start);
        QTest::mouseMove(handle, start + distance);
        QTest::mouseRelease(handle, Qt::LeftButton, {}, start);
    }
    void restartWith(const QString &fixture)
    {
        const QString copy = m_fixture->dir.filePath(u"stored.ini"_s);
        QVERIFY(QFile::copy(QStringLiteral(DLO_TEST_DATA "/") + fixture, copy));
        const QSettings stored(copy, QSettings::IniFormat);
        for (const QString &key : stored.allKeys())
            m_fixture->settings.setValue(key, stored.value(key));
        m_fixture->restart();
    }
    void closeAndRestart()
    {
        QVERIFY(window().close());
        QVERIFY(!checkedState(m_fixture->settings.value("window/layout").toByteArray()).isEmpty());
        m_fixture->restart();
    }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init() { m_fixture = std::make_unique<test::FullWindow>(); }
    void cleanup() { m_fixture.reset(); }

    void theFirstStartFitsASmallScreen()
    {
        const QRect screen = window().screen()->availableGeometry();
        QCOMPARE_LT(screen.height(), 900);
        QCOMPARE_LT(window().height(), screen.height() - 30); // room for a title bar once it is no longer maximised
        m_fixture->show();
        QVERIFY(window().isMaximized());
        QTRY_COMPARE_LE(window().height(), screen.height());
    }

    void aLaptopShowsFifteenRowsAndTwentyFiveLines()
    {
        m_fixture->showMessages();
        verifyDefaultLayout();
        QCOMPARE(window().size(), QSize(1366, 740));
        QCOMPARE_GE(m_fixture->table()->viewport()->height() / m_fixture->table()->rowHeight(0), 15);
        QCOMPARE_GE(m_fixture->editor()->viewport()->height() / m_fixture->editor()->fontMetrics().lineSpacing(), 25);
    }

    void docksShareTheBottomOnEveryTab()
    {
        m_fixture->showMessages();
        m_fixture->trigger("toggledockAlerts");
        m_fixture->trigger("toggledockActivity");
        QTRY_VERIFY(dock("dockAlerts")->visibleRegion().isEmpty());
        QCOMPARE_GT(dock("dockActivity")->height(), 150);
        for (const Pane pane : {Pane::Causes, Pane::ConsumerGroups, Pane::Overview, Pane::Messages}) {
            window().showPane(pane);
            QCoreApplication::sendPostedEvents();
            QCOMPARE(window().size(), QSize(1366, 740));
        }
    }

    void firingAlertsAreCountedAndOpened()
    {
        m_fixture->showMessages();
        auto *alerts = window().findChild<AlertsController *>();
        Q_EMIT alerts->firingCountChanged(1);
        QCOMPARE(dock("dockAlerts")->windowTitle(), u"Alerts (1)"_s);
        Q_EMIT window().findChild<ConnectionBand *>()->alertsRequested();
        QTRY_VERIFY(!dock("dockAlerts")->visibleRegion().isEmpty());
        Q_EMIT alerts->firingCountChanged(0);
        QCOMPARE(dock("dockAlerts")->windowTitle(), u"Alerts"_s);
    }

    void aStatusMessageCoversNothing()
    {
        m_fixture->showMessages();
        const int height = window().statusBar()->height();
        window().statusBar()->showMessage(u"<b>Copied</b>"_s);
        const auto *label = m_fixture->find<PlainLabel>("statusMessage");
        QCOMPARE(label->fullText(), u"<b>Copied</b>"_s);
        const QWidget *count = widget("lettersSummary");
        QVERIFY(count->isVisible() && label->isVisible());
        QTRY_COMPARE_GT(label->x(), count->mapTo(window().statusBar(), count->rect().topRight()).x());
        QCOMPARE(window().statusBar()->height(), height);

        auto *card = m_fixture->find<QWidget>("runCard");
        card->show();
        QTRY_VERIFY(label->width() < 200 && label->text() == label->fullText());
        window().statusBar()->clearMessage();
        QTRY_COMPARE_LT(label->width(), 10);
    }

    void theLayoutIsRemembered()
    {
        m_fixture->showMessages();
        m_fixture->trigger("toggledockAlerts");
        drag("sidebarSplitter", {40, 0});
        drag("messageSplitter", {-60, 0});
        const int sidebarWidth = widget("sidebar")->width();
        QCOMPARE_GT(sidebarWidth, style::sidebarWidth + 30);
        const int percent = messagePercent();
        QCOMPARE_GT(percent, 53);
        m_fixture->trigger("toggledockConnections");
        m_fixture->trigger("toggledockLetter");
        m_fixture->trigger("actionZoomIn");
        const QFont font = window().font();
        m_fixture->trigger("actionStartPage");
        closeAndRestart();
        window().resize(1366, 740); // The test screen is smaller.
        m_fixture->show();
        window().showPane(Pane::Messages);
        QVERIFY(widget("alertsTable") && dock("dockAlerts")->isVisible());
        QVERIFY(widget("sidebar")->isHidden() && widget("letterPane")->isHidden());
        m_fixture->trigger("toggledockConnections");
        m_fixture->trigger("toggledockLetter");
        QTRY_COMPARE(widget("sidebar")->width(), sidebarWidth);
        QTRY_COMPARE(messagePercent(), percent);
        QCOMPARE(window().font(), font);
        m_fixture->trigger("actionResetLayout");
        verifyDefaultLayout();
    }

    void movedAndResetColumnsAreStored()
    {
        const auto firstColumnAfterRestart = [this] {
            m_fixture->restart();
            m_fixture->showMessages();
            return m_fixture->table()->horizontalHeader()->logicalIndex(0);
        };
        m_fixture->showMessages();
        QHeaderView *header = m_fixture->table()->horizontalHeader();
        header->moveSection(header->visualIndex(LetterTableModel::Error), 0);
        QCOMPARE(firstColumnAfterRestart(), LetterTableModel::Error);
        m_fixture->trigger("actionResetLayout");
        QCOMPARE(firstColumnAfterRestart(), LetterTableModel::Name);
    }

    void aLayoutWithoutAChecksumGivesTheDefault_data()
    {
        QTest::addColumn<QString>("file");
        QTest::newRow("0.1.0") << u"stored-0.1.0/config/dead-letter-office/dead-letter-office/window.ini"_s;
        QTest::newRow("docked") << u"stored-46b18198/window-docked.ini"_s;
        QTest::newRow("floating") << u"stored-46b18198/window-floating.ini"_s;
    }
    void aLayoutWithoutAChecksumGivesTheDefault()
    {
        QFETCH(const QString, file);
        restartWith(file);
        for (int start = 0; start < 2; ++start) {
            m_fixture->showMessages();
            verifyDefaultLayout();
            closeAndRestart();
        }
    }

    void everyDamageOfALayoutIsNoticed()
    {
        m_fixture->showMessages();
        m_fixture->trigger("toggledockAlerts");
        QVERIFY(window().close());
        const QByteArray saved = m_fixture->settings.value("window/layout").toByteArray();
        QVERIFY(!checkedState(saved).isEmpty());
        QByteArray damaged;
        for (qsizetype at = 0; at < saved.size(); ++at) {
            damaged = saved;
            damaged[at] = char(saved[at] ^ 1);
            QVERIFY(checkedState(damaged).isEmpty() && checkedState(saved.first(at)).isEmpty());
        }
        m_fixture->settings.setValue("window/layout", damaged);
        m_fixture->restart();
        m_fixture->showMessages();
        verifyDefaultLayout();
    }

    void aPaneRequestedBeforeTheWindowIsShownOpens()
    {
        m_fixture->showMessages();
        QVERIFY(window().close());
        m_fixture->restart();
        Q_EMIT window().findChild<ConnectionBand *>()->alertsRequested();
        m_fixture->show();
        QTRY_VERIFY(!dock("dockAlerts")->visibleRegion().isEmpty());
        QVERIFY(widget("summaryPage")->isVisible());
    }

    void aWindowThatWasNeverShownKeepsTheStoredLayout()
    {
        m_fixture->showMessages();
        m_fixture->trigger("toggledockAlerts");
        m_fixture->trigger("toggledockActivity");
        dock("dockActivity")->setFloating(true);
        QVERIFY(window().close());
        m_fixture->restart();
        QVERIFY(!dock("dockActivity")->isVisible()); // nothing floats on the desktop while the window is in the tray
        QVERIFY(window().close());
        m_fixture->restart();
        m_fixture->show();
        QTRY_VERIFY(dock("dockAlerts")->isVisible());
        QVERIFY(dock("dockActivity")->isFloating() && dock("dockActivity")->isVisible());
    }

    void aDamagedLayoutGivesTheDefault()
    {
        m_fixture->settings.setValue("window/layout", "nonsense"_ba);
        m_fixture->settings.setValue("window/sidebarWidth", 1e30);
        m_fixture->settings.setValue("window/messageShare", u"nan"_s);
        m_fixture->settings.setValue("window/geometry", "nonsense"_ba);
        m_fixture->restart();
        m_fixture->showMessages();
        verifyDefaultLayout();
    }

    void theActivityStatusIsNotCutOff()
    {
        m_fixture->showMessages();
        m_fixture->trigger("toggledockActivity");
        HttpExchange exchange;
        exchange.verb = "GET";
        exchange.error = Error{.kind = ErrorKind::Unavailable, .code = u"connection-refused"_s};
        m_fixture->session->activity().add(exchange);
        const auto *table = m_fixture->find<QTableView>("activityTable");
        const QModelIndex status = table->model()->index(table->model()->rowCount() - 1, ActivityModel::Status);
        QCOMPARE(status.data().toString(), u"connection-refused"_s);
        QCOMPARE_GE(table->columnWidth(ActivityModel::Status), table->sizeHintForIndex(status).width());
    }
};

QTEST_MAIN(TestWindowLayout)
#include "tst_windowlayout.moc"
