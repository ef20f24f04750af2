// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/alerts/alertspane.h"
#include "views/connections/alerts/alertscontroller.h"
#include "views/connections/connectiontreepane.h"
#include "triage/watch/alertwatch.h"
#include "windowfixture.h"

#include <QAction>
#include <QComboBox>
#include <QDialog>
#include <QAbstractButton>
#include <QDockWidget>
#include <QLineEdit>
#include <QSignalSpy>
#include <QToolButton>
#include <QTreeView>

using namespace Qt::StringLiterals;
using namespace dlo;

//! Alerts in the whole window: their pane, their actions, and the way to the letters.
class TestAlertsFlow : public QObject
{
    Q_OBJECT

    std::unique_ptr<test::WindowFixture> m_fixture;
    std::unique_ptr<AlertRuleStore> m_rules;
    std::unique_ptr<AlertWatch> m_watch;

    MainWindow &window() { return *m_fixture->window; }
    ConnectionTreePane &tree() { return *window().findChild<ConnectionTreePane *>(); }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init()
    {
        m_fixture = std::make_unique<test::WindowFixture>();
        m_rules = std::make_unique<AlertRuleStore>(m_fixture->dir.filePath(u"alerts.json"_s));
        QVERIFY(m_rules->load());
        m_watch = std::make_unique<AlertWatch>(m_fixture->workspace, *m_rules);
        window().setAlerts(*m_watch);
        window().show();
        QVERIFY(QTest::qWaitForWindowExposed(&window()));
    }
    void cleanup()
    {
        m_fixture->window.reset();
        m_watch.reset();
        m_fixture.reset();
    }

    void thePaneHasACloseButtonAndOneRulesButton()
    {
        window().showPane(Pane::Alerts);
        const auto *dock = m_fixture->find<QDockWidget>("dockAlerts");
        const auto opensRules = [](const QAbstractButton *button) { return button->text().contains(u"rules"_s); };
        QCOMPARE(std::ranges::count_if(dock->findChildren<QAbstractButton *>(), opensRules), 1);
        auto *close = dock->findChild<QAbstractButton *>(u"qt_dockwidget_closebutton"_s);
        QTRY_VERIFY(close->isVisible());
        close->click();
        QVERIFY(dock->isHidden());
    }

    void paneStandsBesideTheOthers()
    {
        auto *dock = m_fixture->find<QDockWidget>("dockAlerts");
        QVERIFY(!dock->isVisible());
        m_fixture->open(m_fixture->addProfile(u"payments"_s), test::sampleLetters(3));
        QVERIFY(dock->isHidden()); // until it is asked for
        auto *toggle = m_fixture->find<QAction>("toggledockAlerts");
        QVERIFY(!toggle->shortcut().isEmpty());
        toggle->trigger();
        QTRY_VERIFY(dock->isVisible());
        window().showPane(Pane::Activity);
        QTRY_VERIFY(window().tabifiedDockWidgets(dock).contains(m_fixture->find<QDockWidget>("dockActivity")));
        toggle->trigger();
        QVERIFY(dock->isHidden());
    }

    void newAlertForTheSelectedQueue()
    {
        auto *action = m_fixture->find<QAction>("actionAlertForQueue");
        QVERIFY(!action->isEnabled());
        QVERIFY(!action->toolTip().isEmpty());
        const auto id = m_fixture->addProfile(u"payments"_s);
        m_fixture->open(id, test::sampleLetters(3));
        QTRY_VERIFY(tree().selectPlace(id, u"orders"_s, {}));
        QVERIFY(action->isEnabled());
        QVERIFY(m_fixture->find<QTreeView>("connectionTree")->actions().contains(action));
        action->trigger();
        QVERIFY(m_fixture->find<QDialog>("alertRulesDialog")->isVisible());
        QCOMPARE(m_fixture->find<QComboBox>("alertQueue")->currentText(), u"orders"_s);
        QCOMPARE(m_fixture->find<QComboBox>("alertConnection")->currentData().toString(), id);
        QTest::keyClick(m_fixture->find<QDialog>("alertRulesDialog"), Qt::Key_Escape);
        tree().selectConnection(id);
        m_fixture->find<QTreeView>("connectionTree")->setCurrentIndex({});
        QTRY_VERIFY(!action->isEnabled());
    }

    void fromAnAlertToItsLetters()
    {
        const auto id = m_fixture->addProfile(u"payments"_s);
        auto letters = test::sampleLetters(3, u"orders"_s);
        for (const auto &letter : test::sampleLetters(2, u"mail"_s))
            letters.push_back(letter);
        auto *session = m_fixture->open(id, letters);
        m_fixture->find<QLineEdit>("findConnection")->setText(u"orders"_s); // mail is filtered out
        window().showPane(Pane::Overview);
        window().showPane(Pane::Alerts);
        auto *pane = window().findChild<AlertsPane *>();
        Q_EMIT pane->lettersRequested(id, u"mail"_s, {});
        QTRY_COMPARE(session->letters().total(), 2);
        QCOMPARE(tree().currentQueue(), u"mail"_s);
        Q_EMIT pane->lettersRequested(id, u"orders"_s, u"billing"_s);
        QTRY_COMPARE(tree().currentGroup(), u"billing"_s);
        QCOMPARE(session->loader().query().group, u"billing"_s);
        QVERIFY(m_fixture->find<QWidget>("letterTable")->isVisible());
        Q_EMIT pane->chartRequested(id, u"mail"_s, {});
        QVERIFY(m_fixture->find<QWidget>("summaryPage")->isVisible());
        QTRY_COMPARE(tree().currentQueue(), u"mail"_s);
    }

    void opensAClosedConnectionFirst()
    {
        const auto id = m_fixture->addProfile(u"payments"_s);
        window().showPane(Pane::Overview);
        window().showPane(Pane::Alerts);
        auto *pane = window().findChild<AlertsPane *>();
        Q_EMIT pane->lettersRequested(id, u"orders"_s, {});
        QTRY_VERIFY(m_fixture->workspace.session(id)); // nobody listens there
        auto *session = m_fixture->open(id, test::sampleLetters(3));
        session->refresh();
        QTRY_COMPARE(tree().currentQueue(), u"orders"_s);
    }

    void aFiringAlertShowsInBandAndTree()
    {
        auto *button = m_fixture->find<QToolButton>("bandAlerts");
        AlertRule rule;
        rule.id = u"deep"_s;
        rule.name = u"Deep"_s;
        rule.limit = 2;
        rule.holdFor = {};
        rule.notify = false;
        QVERIFY(m_rules->put(rule));
        QVERIFY(button->isHidden());
        auto *session = m_fixture->open(m_fixture->addProfile(u"payments"_s), test::sampleLetters(3));
        QTRY_VERIFY(m_watch->isReady());
        session->depth().sampleNow();
        QTRY_VERIFY(button->isVisible());
        QCOMPARE(button->text(), u"1 alert"_s);
        const QAbstractItemModel *model = m_fixture->find<QTreeView>("connectionTree")->model();
        const QPersistentModelIndex orders = model->index(0, 0, model->index(0, 0));
        QCOMPARE(orders.data(Qt::AccessibleTextRole).toString(), u"orders\nAlert firing: DLQ depth 3 exceeds 2"_s);
        button->click();
        QTRY_VERIFY(m_fixture->find<QWidget>("alertsTable")->isVisible());
        m_watch->acknowledge(m_watch->alerts().front().id, {});
        QTRY_VERIFY(button->isHidden());
        QCOMPARE(orders.data(ConnectionTreeProxy::AlertsRole).toString(), QString());
    }

    void rulesByKeyboard()
    {
        QTest::keyClick(&window(), Qt::Key_A, Qt::ControlModifier | Qt::AltModifier);
        QTRY_VERIFY(window().findChild<QDialog *>(u"alertRulesDialog"_s));
    }
};

QTEST_MAIN(TestAlertsFlow)
#include "tst_alertsflow.moc"
