// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "fullwindow.h"
#include "session/activitymodel.h"
#include "views/common/plainlabel.h"
#include "views/connections/connectionband.h"
#include "views/depth/depthstrip.h"
#include "views/alerts/alertscontroller.h"

#include <QDockWidget>
#include <QHeaderView>
#include <QScreen>
#include <QStatusBar>

using namespace Qt::StringLiterals;
using namespace dlo;

class TestWindowLayout : public QObject
{
    Q_OBJECT

    std::unique_ptr<test::FullWindow> m_fixture;

    MainWindow &window() { return *m_fixture->window; }
    QDockWidget *dock(const char *name) { return m_fixture->find<QDockWidget>(name); }
    void verifyDefaultLayout()
    {
        QTRY_COMPARE(dock("dockGroups")->x(), 0);
        QTRY_VERIFY(dock("dockGroups")->y() > dock("dockConnections")->geometry().bottom());
        QCOMPARE(window().dockWidgetArea(dock("dockLetter")), Qt::RightDockWidgetArea);
        QTRY_COMPARE(dock("dockLetter")->height(), window().centralWidget()->height());
        for (const char *name : {"dockDepth", "dockActivity", "dockAlerts"})
            QVERIFY2(dock(name)->isHidden(), name);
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
        QCOMPARE_LE(qAbs(dock("dockConnections")->width() - 300), 20);
        QCOMPARE_LE(qAbs(dock("dockLetter")->width() - 500), 20);
        QCOMPARE_GE(m_fixture->table()->viewport()->height() / m_fixture->table()->rowHeight(0), 15);
        QCOMPARE_GE(m_fixture->editor()->viewport()->height() / m_fixture->editor()->fontMetrics().lineSpacing(), 25);
    }

    void theStripOpensAndClosesTheChart()
    {
        m_fixture->showMessages();
        auto *strip = window().findChild<DepthStrip *>();
        QTest::mouseClick(strip, Qt::LeftButton);
        QTRY_VERIFY(dock("dockDepth")->isVisible());
        QCOMPARE(window().dockWidgetArea(dock("dockDepth")), Qt::BottomDockWidgetArea);
        QTest::mouseClick(strip, Qt::LeftButton);
        QVERIFY(dock("dockDepth")->isHidden());

        // Behind another tab, the chart counts as closed.
        m_fixture->trigger("toggledockDepth");
        m_fixture->trigger("toggledockActivity");
        QTRY_VERIFY(dock("dockDepth")->visibleRegion().isEmpty());
        QCoreApplication::sendPostedEvents();
        QTest::mouseClick(strip, Qt::LeftButton);
        QTRY_VERIFY(!dock("dockDepth")->visibleRegion().isEmpty());
        QCOMPARE(window().height(), 740);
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
        const auto *strip = window().findChild<DepthStrip *>();
        QVERIFY(strip->isVisible() && label->isVisible());
        QCOMPARE_GT(label->x(), strip->geometry().right());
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
        m_fixture->trigger("toggledockGroups");
        m_fixture->trigger("actionZoomIn");
        const QFont font = window().font();
        m_fixture->trigger("actionStartPage"); // hides the panes, which is not what gets stored
        QVERIFY(dock("dockLetter")->isHidden());
        QVERIFY(window().close());
        m_fixture->restart();
        m_fixture->show();
        QVERIFY(!dock("dockAlerts")->isHidden());
        QVERIFY(dock("dockGroups")->isHidden());
        QVERIFY(!dock("dockLetter")->isHidden());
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
        QCOMPARE(firstColumnAfterRestart(), LetterTableModel::FailedAt);
    }

    void theLayoutOfTheFirstReleaseOpens()
    {
        const QString copy = m_fixture->dir.filePath(u"stored.ini"_s);
        QVERIFY(QFile::copy(
            QStringLiteral(DLO_TEST_DATA "/stored-0.1.0/config/dead-letter-office/dead-letter-office/window.ini"),
            copy));
        const QSettings stored(copy, QSettings::IniFormat);
        for (const QString &key : stored.allKeys())
            m_fixture->settings.setValue(key, stored.value(key));
        m_fixture->restart();
        m_fixture->showMessages();
        QCOMPARE(window().dockWidgetArea(dock("dockGroups")), Qt::TopDockWidgetArea);
        for (const char *name :
             {"dockConnections", "dockGroups", "dockLetter", "dockDepth", "dockActivity", "dockAlerts"})
            QVERIFY2(dock(name)->isVisible(), name);
        QVERIFY(window().tabifiedDockWidgets(dock("dockDepth")).contains(dock("dockAlerts")));
        m_fixture->trigger("actionResetLayout");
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
        QVERIFY(dock("dockLetter")->isVisible());
    }

    void aWindowThatWasNeverShownKeepsTheStoredLayout()
    {
        m_fixture->showMessages();
        m_fixture->trigger("toggledockAlerts");
        dock("dockLetter")->setFloating(true);
        QVERIFY(window().close());
        m_fixture->restart();
        QVERIFY(!dock("dockLetter")->isVisible()); // nothing floats on the desktop while the window is in the tray
        QVERIFY(window().close());
        m_fixture->restart();
        m_fixture->show();
        QTRY_VERIFY(dock("dockAlerts")->isVisible());
        QVERIFY(dock("dockLetter")->isFloating() && dock("dockLetter")->isVisible());
    }

    void aDamagedLayoutGivesTheDefault()
    {
        m_fixture->settings.setValue("window/layout", "nonsense"_ba);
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
