// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/masking/displaymask.h"
#include "redrive/preflight/preflight.h"
#include "session/consumergroupmodel.h"
#include "support/fakeblockages.h"
#include "views/common/plainlabel.h"
#include "views/connections/connectiontreepane.h"
#include "views/review/send/reviewdialog.h"
#include "views/redrive/purgedialog.h"
#include "views/connections/consumers/consumergroupscontroller.h"
#include "windowfixture.h"

#include <QLabel>
#include <QAction>
#include <QHeaderView>
#include <QMenu>
#include <QRadioButton>
#include <QSignalSpy>
#include <QComboBox>
#include <QPlainTextEdit>
#include <QPushButton>
#include <QSplitter>
#include <QTableView>
#include <QToolButton>
#include <QTreeView>

using namespace Qt::StringLiterals;
using namespace dlo;

//! The "Consumer groups" pane, and the actions that it shares with the tree.
class TestConsumerGroups : public QObject
{
    Q_OBJECT

    std::unique_ptr<test::WindowFixture> m_fixture;
    Session *m_session = nullptr;
    QString m_id;

    MainWindow &window() { return *m_fixture->window; }
    ConnectionTreePane &tree() { return *window().findChild<ConnectionTreePane *>(); }
    ConsumerGroupsController *flow() { return window().findChild<ConsumerGroupsController *>(); }
    QTableView *table() { return m_fixture->find<QTableView>("consumerGroupsTable"); }
    QAction *action(const char *name) { return m_fixture->find<QAction>(name); }
    QToolButton *button(const char *name) { return m_fixture->find<QToolButton>(name); }
    QString label(const char *name) { return m_fixture->find<PlainLabel>(name)->fullText(); }
    QString selected() { return table()->selectionModel()->selectedRows().value(0).data().toString(); }

    void open(Environment environment = Environment::Development)
    {
        auto letters = test::sampleLetters(5);
        for (int number = 11; number < 14; ++number)
            letters.push_back(test::sampleLetter(number, u"orders"_s, u"audit"_s));
        letters.push_back(test::sampleLetter(20, u"emails"_s, u"mailer"_s));
        m_id = m_fixture->addProfile(u"payments"_s, environment);
        m_session = m_fixture->open(m_id, letters);
        window().showPane(Pane::ConsumerGroups);
        QTRY_VERIFY(table()->isVisible());
        QTRY_COMPARE(table()->model()->rowCount(), 3);
        QTRY_COMPARE(table()->model()->index(1, 0).data().toString(), u"audit"_s);
        table()->selectRow(1);
    }
    QList<QAction *> treeMenu()
    {
        Q_EMIT m_fixture->find<QTreeView>("connectionTree")->customContextMenuRequested({});
        auto *menu = m_fixture->find<QMenu>("connectionTreeMenu");
        auto actions = menu->actions();
        actions.removeIf([](const QAction *entry) { return entry->isSeparator(); });
        delete menu;
        return actions;
    }
    Blockage blockage(const QString &partition)
    {
        return {.queue = u"orders"_s,
                .group = u"audit"_s,
                .partition = partition,
                .since = m_session->depth().now() - 840'000,
                .waiting = 192};
    }
    QString dialogText()
    {
        QString text;
        for (const auto *edit : m_fixture->find<QDialog>("blockingMessageDialog")->findChildren<QPlainTextEdit *>())
            text += edit->isVisible() && edit->isReadOnly() ? edit->toPlainText() : QString();
        return text;
    }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init()
    {
        m_fixture = std::make_unique<test::WindowFixture>();
        window().resize(1366, 768);
        window().show();
        QVERIFY(QTest::qWaitForWindowExposed(&window()));
    }
    void cleanup()
    {
        m_fixture.reset();
        DisplayMask::instance().setRules({});
    }

    void aBlockedGroupComesFirstAndShowsItsMessage()
    {
        open();
        m_session->depth().setClock([now = m_session->depth().now()] { return now; });
        const auto probe = test::showBlockages(*m_session, {blockage(u"berlin"_s)});
        probe->blockingMessage
            = DeadLetter{.transactionId = u"order-8812"_s, .payload = Slice::of("{\"name\":\"Annabel\",\"total\":17}")};
        const QModelIndex state = table()->model()->index(0, ConsumerGroupModel::State);
        QCOMPARE(state.data().toString(), u"Blocked"_s);
        QCOMPARE(table()->indexWidget(state)->accessibleName(), u"Blocked for 14 min in partition berlin"_s);
        QTest::mouseClick(table()->findChild<QPushButton *>(u"showBlockingMessage"_s), Qt::LeftButton);
        QTRY_VERIFY(dialogText().contains(u"Annabel"));
        QCOMPARE(label("blockingMessagePosition"), u"orders · order-8812 · 191 waiting behind it"_s);
        DisplayMask::instance().setRules({{m_id, MaskRules({u"/name"_s}, {})}});
        QVERIFY(!dialogText().contains(u"Annabel"));
        QTRY_VERIFY(dialogText().contains(u"total"));
        QVERIFY(!dialogText().contains(u"Annabel"));
        test::showBlockages(*m_session, {});
        QTRY_VERIFY(!window().findChild<QWidget *>(u"blockedCell"_s));
    }

    void nextAndPreviousStepThroughTheWaitingMessages()
    {
        open();
        Blockage first = blockage(u"0"_s);
        first.offset = 40;
        const auto probe = test::showBlockages(*m_session, {first, blockage(u"1"_s)});
        probe->blockingMessage = DeadLetter{.payload = Slice::of("healthy")};
        probe->laterMessages[3].messageId = u"0:43"_s;
        probe->laterMessages[3].payload = Slice::of("poison");
        flow()->showBlockingMessage(*m_session, first);
        auto *previous = m_fixture->find<QPushButton>("blockingMessagePrevious");
        auto *next = m_fixture->find<QPushButton>("blockingMessageNext");
        QVERIFY(!previous->isEnabled());
        QTest::keyClick(next, Qt::Key_Return);
        QTRY_VERIFY(dialogText().contains(u"poison"));
        QCOMPARE(label("blockingMessagePosition"), u"orders · offset 43 · 188 waiting behind it"_s);
        QCOMPARE(label("blockingMessageNumber"), u"Message 2"_s);
        next->click();
        QVERIFY(!next->isEnabled());
        QCOMPARE(m_fixture->find<QWidget>("blockingMessageBanner")->accessibleName(),
                 u"No later message is waiting."_s);
        previous->click();
        QTRY_VERIFY(dialogText().contains(u"poison"));
        previous->click();
        QTRY_VERIFY(dialogText().contains(u"healthy"));
        next->click();
        m_fixture->find<QComboBox>("blockingMessagePartition")->setCurrentIndex(1);
        QCOMPARE(label("blockingMessageNumber"), u"Message 1"_s);
    }

    void theSummaryStatesTheBlockage()
    {
        open();
        m_session->depth().setClock([now = m_session->depth().now()] { return now; });
        QVERIFY(tree().selectPlace(m_id, u"orders"_s, {}));
        window().showPane(Pane::Causes);
        QCoreApplication::processEvents();
        const QWidget *causes = m_fixture->find<QSplitter>("summarySplitter")->widget(1);
        const QPoint before = causes->mapToGlobal(QPoint());
        const auto *line = m_fixture->find<QWidget>("summaryBlockage");
        QVERIFY(!line->isVisible());
        const auto probe = test::showBlockages(*m_session, {blockage(u"berlin"_s)});
        probe->blockingMessage = DeadLetter{.payload = Slice::of("poison")};
        QTRY_VERIFY(line->isVisible());
        QCOMPARE(line->accessibleName(), u"audit: Blocked for 14 min in partition berlin"_s);
        QCoreApplication::processEvents();
        QCOMPARE(causes->mapToGlobal(QPoint()), before);

        QVERIFY(tree().selectPlace(m_id, u"emails"_s, {}));
        QTRY_VERIFY(!line->isVisible());
        m_fixture->broker->setQueues({{.name = u"emails"_s, .sources = {u"orders"_s}}, {.name = u"orders"_s}});
        m_session->catalogue().refresh();
        QTRY_VERIFY(line->isVisible());
        QCOMPARE(line->accessibleName(), u"orders · audit: Blocked for 14 min in partition berlin"_s);
        line->findChild<QPushButton *>()->click();
        QTRY_VERIFY(dialogText().contains(u"poison"));
        test::showBlockages(*m_session, {});
        QTRY_VERIFY(!line->isVisible());
    }

    void enterOffersEachBlockedPartition()
    {
        open();
        const auto probe = test::showBlockages(*m_session, {blockage(u"berlin"_s), blockage(u"paris"_s)});
        QTest::keyClick(table(), Qt::Key_Return);
        const auto *banner = m_fixture->find<QWidget>("blockingMessageBanner")->findChild<QLabel *>(u"bannerText"_s);
        QTRY_COMPARE(banner->text(), u"The broker no longer lists that message."_s);
        probe->blockingMessage = std::unexpected(NoBlockingMessage::Passed);
        m_fixture->find<QComboBox>("blockingMessagePartition")->setCurrentIndex(1);
        QVERIFY(label("blockingMessageHeading").endsWith(u"in partition paris"));
        QTRY_COMPARE(banner->text(), u"The group has moved past that message."_s);
    }

    void aRedriveIntoABlockedPartitionWarns()
    {
        open();
        const DeadLetter letter = test::sampleLetter(11, u"orders"_s, u"audit"_s);
        for (const bool isBlocked : {true, false}) {
            test::showBlockages(*m_session, {blockage(isBlocked ? letter.home().partition : u"elsewhere"_s)});
            const std::unique_ptr<Preflight> preflight(m_session->runs().makePreflight(
                {.action = RedriveAction::Replay, .letters = std::vector{letter}}, nullptr));
            preflight->start();
            QTRY_COMPARE(preflight->state(), Preflight::State::Finished);
            QCOMPARE(preflight->report().findings.warnsOf(finding::blockedPartition), isBlocked);
        }
    }

    void incompleteLagIsNotShownAsZero()
    {
        open();
        const auto lag
            = [this] { return table()->currentIndex().siblingAtColumn(ConsumerGroupModel::Lag).data().toString(); };
        QCOMPARE(lag(), u"Not reported"_s);
        m_fixture->broker->setGroups({{.name = u"audit"_s, .queue = u"orders"_s, .lag = 0, .unreadPartitions = 1}});
        m_session->refresh();
        QTRY_COMPARE(lag(), u"≥ 0 msg"_s);
    }

    void followsTheTree()
    {
        open();
        QVERIFY(tree().selectPlace(m_id, u"emails"_s, {}));
        QCOMPARE(table()->model()->rowCount(), 1);
        QVERIFY(tree().selectPlace(m_id, u"orders"_s, u"billing"_s));
        QCOMPARE(table()->model()->rowCount(), 2);
        QCOMPARE(selected(), u"billing"_s);
    }

    void aRefreshKeepsSelectionAndOrder()
    {
        open();
        table()->sortByColumn(ConsumerGroupModel::Members, Qt::DescendingOrder);
        m_fixture->broker->setGroups({{.name = u"mailer"_s, .queue = u"emails"_s, .members = 10},
                                      {.name = u"billing"_s, .queue = u"orders"_s, .members = 9},
                                      {.name = u"audit"_s, .queue = u"orders"_s, .members = 1}});
        m_session->refresh();
        QTRY_COMPARE(table()->currentIndex().row(), 2);
        QCOMPARE(selected(), u"audit"_s);
        QCOMPARE(table()->model()->index(0, 0).data().toString(), u"mailer"_s);
    }

    void enterShowsTheMessages()
    {
        open();
        const QSignalSpy requested(flow(), &ConsumerGroupsController::messagesRequested);
        QTest::keyClick(table(), Qt::Key_Return);
        QCOMPARE(requested.size(), 1);
        QCOMPARE(tree().currentGroup(), u"audit"_s);
        QTRY_COMPARE(m_session->letters().rowCount(), 3);
    }

    void aFilteredGroupShowsItsCondition()
    {
        open();
        m_fixture->broker->setGroups({{.name = u"audit"_s, .queue = u"orders"_s, .filter = u"data.total < 100"_s}});
        m_session->refresh();
        QTRY_VERIFY(label("consumerGroupsNote").contains(u"only messages where data.total < 100"_s));
    }

    void redriveWaitsForTheWholeGroup()
    {
        open();
        m_fixture->broker->setPageSize(1);
        m_fixture->broker->pages.hold();
        QTest::mouseClick(button("consumerGroupRedriveButton"), Qt::LeftButton);
        m_session->letters().setFilter(u"nothing-matches-this"_s);
        QTRY_VERIFY(m_fixture->broker->pages.waiting() > 0);
        m_fixture->broker->pages.release();
        QVERIFY(label("consumerGroupsNote").contains(u"orders › audit"_s));
        QVERIFY(!window().findChild<ReviewDialog *>());
        m_fixture->broker->openAll();
        QTRY_VERIFY(window().findChild<ReviewDialog *>());
        const QString title = window().findChild<ReviewDialog *>()->windowTitle();
        QVERIFY2(title.contains(u" 3 "_s), qPrintable(title));
    }

    void exportTakesNewArrivalsAndIgnoresTheFilter()
    {
        open();
        QVERIFY(tree().selectPlace(m_id, u"orders"_s, u"audit"_s));
        QTRY_VERIFY(m_session->loader().tellsAll());
        m_session->letters().setFilter(u"nothing-matches-this"_s);
        m_fixture->broker->setLetters(test::sampleLetters(4, u"orders"_s, u"audit"_s));
        action("treeExport")->trigger();
        QTRY_VERIFY(window().findChild<QDialog *>(u"exportDialog"_s));
        QCOMPARE(m_fixture->find<QRadioButton>("exportShown")->text(), u"&All dead letters of orders › audit (4)"_s);
    }

    void refusesAnIncompleteList_data()
    {
        QTest::addColumn<bool>("fails");
        QTest::newRow("failed") << true;
        QTest::newRow("unreadable row") << false;
    }
    void refusesAnIncompleteList()
    {
        QFETCH(bool, fails);
        open();
        const LetterPage page{.letters = {test::sampleLetter(11, u"orders"_s, u"audit"_s)},
                              .unreadable = {LetterKey{.rowId = u"x"_s}}};
        m_fixture->broker->pages.alwaysAnswer(fails ? Result<LetterPage>(fail({.kind = ErrorKind::Network})) : page);
        action("consumerGroupRedrive")->trigger();
        const auto *notice = m_fixture->find<QWidget>("windowNotice");
        QTRY_COMPARE(notice->findChild<QLabel *>(u"bannerText"_s)->text(), u"The action was not started."_s);
        QVERIFY(!window().findChild<ReviewDialog *>());
    }

    void cancellingOrMovingOnDropsTheRequest()
    {
        open();
        for (const bool cancel : {true, false}) {
            m_fixture->broker->pages.hold();
            action("consumerGroupRedrive")->trigger();
            QVERIFY(button("consumerGroupsCancel")->isVisible());
            if (cancel)
                button("consumerGroupsCancel")->click();
            else
                QVERIFY(tree().selectPlace(m_id, u"orders"_s, {}));
            m_fixture->broker->openAll();
            QTRY_VERIFY(m_session->loader().tellsAll());
            QVERIFY(!window().findChild<ReviewDialog *>());
        }
    }

    void purgeAsksAboutTheGroup()
    {
        open();
        action("consumerGroupPurge")->trigger();
        QCOMPARE(m_fixture->find<PurgeDialog>("purgeDialog")->group(), u"audit"_s);
        QVERIFY(m_fixture->find<QLabel>("purgeText")->text().contains(u"of orders › audit "_s));
    }

    void readOnlyDisablesWithTheReason()
    {
        open(Environment::Production);
        for (const char *name : {"consumerGroupRedrive", "consumerGroupPurge"}) {
            QVERIFY2(!action(name)->isEnabled(), name);
            QVERIFY2(action(name)->toolTip().contains(u"read-only"_s), name);
        }
        QVERIFY(label("consumerGroupsNote").contains(u"read-only"_s));
        QVERIFY(action("consumerGroupExport")->isEnabled());
        QVERIFY(m_session->writeLock().unlock(u"payments"_s));
        QVERIFY(action("consumerGroupRedrive")->isEnabled());
    }

    void theTreeMenuFitsTheRow()
    {
        open();
        QVERIFY(treeMenu().contains(action("actionRemoveConnection")));
        QVERIFY(!treeMenu().contains(action("treePurge")));
        for (const QString &group : {QString(), u"billing"_s}) {
            QVERIFY(tree().selectPlace(m_id, u"orders"_s, group));
            const auto menu = treeMenu();
            QVERIFY(!menu.contains(action("actionRemoveConnection")));
            for (const char *name : {"treeShowMessages", "treeRedrive", "treeExport", "treePurge"})
                QVERIFY2(menu.contains(action(name)) && action(name)->isEnabled(), name);
        }
    }

    void explainsABrokerWithoutGroups()
    {
        open();
        auto broker = std::make_unique<test::FakeBroker>();
        BrokerInfo info = broker->info();
        info.capabilities.set(Ability::ListGroups, Reason::NotOfThisBroker);
        broker->setInfo(info);
        const QString id = m_fixture->addProfile(u"cloud"_s);
        m_fixture->workspace.open(id, Credential{}, false);
        m_fixture->workspace.session(id)->open(std::move(broker));
        QTRY_VERIFY(label("consumerGroupsEmpty").startsWith(u"This broker has no consumer groups"_s));
        QVERIFY(!table()->isVisible());
    }
};

QTEST_MAIN(TestConsumerGroups)
#include "tst_consumergroups.moc"
