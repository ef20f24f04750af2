// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/displaytime.h"
#include "fullwindow.h"
#include "legibility.h"
#include "monitoring/dlq/dlqindex.h"
#include "views/overview/causes/causelist.h"
#include "views/common/plainlabel.h"
#include "views/common/windowactions.h"
#include "views/connections/connectionband.h"
#include "views/connections/connectiontreepane.h"
#include "views/overview/overviewcontroller.h"
#include "views/window/menus.h"

#include <QAbstractItemView>
#include <QClipboard>
#include <QDialog>
#include <QMenu>
#include <QMenuBar>
#include <QTabBar>
#include <QTreeWidget>
#include <QToolButton>

using namespace Qt::StringLiterals;
using namespace dlo;

//! Which page and tab the window shows, and when it builds them.
class TestPages : public QObject
{
    Q_OBJECT

    std::unique_ptr<test::FullWindow> m_fixture;

    MainWindow &window() { return *m_fixture->window; }
    ConnectionTreePane &tree() { return *window().findChild<ConnectionTreePane *>(); }
    bool isShown(const char *name) { return m_fixture->find<QWidget>(name)->isVisible(); }
    QString text(const char *name) { return m_fixture->find<PlainLabel>(name)->text(); }
    QStringList builtPanes()
    {
        QStringList built;
        for (const QWidget *widget : window().findChildren<QWidget *>()) {
            for (const char *name : {"dlo::DepthPane", "dlo::CausesPane", "dlo::LettersPane", "dlo::LetterPane",
                                     "dlo::ConsumerGroupsPane", "dlo::ActivityPane", "dlo::AlertsPane"}) {
                if (widget->inherits(name))
                    built.append(QLatin1StringView(name));
            }
        }
        return built;
    }
    QList<QAction *> menuEntries()
    {
        QList<QAction *> entries;
        for (const QMenu *menu : window().menuBar()->findChildren<QMenu *>())
            entries += menu->actions();
        return entries;
    }
    void openInPalette(const QString &words)
    {
        QTRY_VERIFY(!window().findChild<QWidget *>(u"commandPalette"_s));
        QTest::mouseClick(window().findChild<ConnectionBand *>()->searchBox(), Qt::LeftButton);
        QTest::keyClicks(m_fixture->find<QWidget>("paletteSearch"), words);
        QTest::keyClick(m_fixture->find<QWidget>("paletteSearch"), Qt::Key_Return);
    }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init() { m_fixture = std::make_unique<test::FullWindow>(); }
    void cleanup() { m_fixture.reset(); }

    void theStartPageAndTheOverviewBuildNoPanes()
    {
        m_fixture->show();
        const QList<QAction *> entries = menuEntries();
        window().showPane(Pane::Overview);
        const QString id = m_fixture->addProfile(u"shop"_s);
        const Session *session = m_fixture->openInBackground(id, test::sampleLetters(3));
        QTRY_VERIFY(!session->queues().empty());
        QVERIFY(isShown("overviewPage"));
        QCOMPARE(builtPanes(), QStringList{u"dlo::DepthPane"_s}); // its own chart

        Q_EMIT window().overview()->queueRequested(id, u"orders"_s);
        QVERIFY(isShown("summaryPage") && !isShown("overviewPage"));
        QCOMPARE(builtPanes().size(), 6);
        QCOMPARE(menuEntries(), entries);
        QTRY_COMPARE(text("queueTitle"), u"orders"_s);
        QTRY_VERIFY(text("queueDepth").startsWith(u"3 dead letters"));
    }

    void theMenusStayShort()
    {
        const int commands = countCommands(*window().menuBar());
        QCOMPARE_LE(commands, 66);
        QCOMPARE_GT(commands, 55); // the submenus are counted
        for (const char *name : {"actionStartPage", "actionNextPane", "actionGoToPane3", "actionShowResults"}) {
            auto *action = m_fixture->find<QAction>(name);
            QVERIFY2(!test::actionsBelow(*window().menuBar()).contains(action), name);
            QVERIFY2(test::actionsBelow(window()).contains(action), name);
        }
    }

    void dialogsOpenFromTheStartPage()
    {
        for (const char *action : {"actionKeys", "actionDrafts"}) {
            m_fixture->restart();
            m_fixture->show();
            m_fixture->trigger(action);
            const auto isOpen = [](const QDialog *dialog) { return dialog->isWindow() && dialog->isVisible(); };
            QVERIFY2(std::ranges::count_if(window().findChildren<QDialog *>(), isOpen) == 1, action);
            QVERIFY(isShown("startPage"));
        }
    }

    void theHeadingAndTheTabsNeverMove()
    {
        m_fixture->showMessages();
        const auto places = [this] {
            QCoreApplication::sendPostedEvents();
            return QList{m_fixture->find<QWidget>("queueTitle")->mapTo(&window(), QPoint()),
                         m_fixture->find<QTabWidget>("centreTabs")->tabBar()->mapTo(&window(), QPoint()),
                         window().centralWidget()->geometry().bottomRight()};
        };
        const QList<QPoint> before = places();
        for (const Pane pane : {Pane::Causes, Pane::ConsumerGroups, Pane::Messages}) {
            window().showPane(pane);
            QCOMPARE(places(), before);
            QCOMPARE(isShown("letterPane"), pane == Pane::Messages);
        }
    }

    void theHeadingCountsArrivals()
    {
        m_fixture->window->resize(1366, 740);
        m_fixture->show();
        auto letters = test::sampleLetters(5);
        for (size_t i = 0; i < letters.size(); ++i)
            letters[i].failedAt
                = QDateTime::currentDateTimeUtc().addSecs(-60).addDays(i < 2 ? 0 : -3).toMSecsSinceEpoch();
        const QString id = m_fixture->addProfile(u"shop"_s);
        m_fixture->openInBackground(id, letters)->index().start();
        QTRY_VERIFY(tree().selectPlace(id, u"orders"_s, {}));
        QTRY_COMPARE(text("queueChange"), u"+2"_s);
        QTRY_COMPARE(text("queueDepth"), u"5 dead letters ·"_s);
        QVERIFY(text("queueSince").startsWith(u"since "));
    }

    void theSummaryNamesADistantExpiry()
    {
        m_fixture->show();
        auto letters = test::sampleLetters(3);
        const QDateTime first = QDateTime::currentDateTimeUtc().addDays(3);
        letters[0].expiresAt = first.addDays(1).toMSecsSinceEpoch();
        letters[1].expiresAt = first.toMSecsSinceEpoch();
        m_fixture->openInBackground(m_fixture->addProfile(u"shop"_s), letters)->index().start();
        QTRY_VERIFY(text("summaryExpiry").contains(DisplayTime::dateTime(first.toMSecsSinceEpoch())));
    }

    void connectingLoadsNoList()
    {
        m_fixture->show();
        Session *session = m_fixture->openInBackground(m_fixture->addProfile(u"shop"_s), test::sampleLetters(3));
        session->index().start();
        QTRY_VERIFY(text("groupsAmount").endsWith(u", 3 messages"));
        QVERIFY(session->loader().isDeferred());
        window().showPane(Pane::Messages);
        QTRY_COMPARE(session->letters().total(), 3);
    }

    void anActionOnAnIndexedCauseLoadsNoList()
    {
        m_fixture->show();
        Session *session = m_fixture->openInBackground(m_fixture->addProfile(u"shop"_s), test::sampleLetters(3));
        session->index().start();
        auto *table = m_fixture->find<CauseList>("connectionCauses");
        QTRY_VERIFY(table->isVisible() && table->rows().at(0).cause.count > 0);
        QTest::mouseClick(table->viewport(), Qt::RightButton, {},
                          table->visualRect(table->model()->index(0, 0)).center());
        QCOMPARE(m_fixture->find<QToolButton>("groupsActions")->menu(), table->menu());
        table->action(CauseRequest::Kind::Redrive)->trigger();
        QTRY_VERIFY(std::ranges::any_of(window().findChildren<QDialog *>(), [](const QDialog *dialog) {
            return dialog->inherits("dlo::ReviewDialog") && dialog->isVisible();
        }));
        QVERIFY(session->loader().isDeferred());
    }

    void indexedCausesShowTheOldestReadAndOpenTheirDlq()
    {
        m_fixture->show();
        const DeadLetter order = test::sampleLetter(1);
        DeadLetter mail = test::sampleLetter(2, u"mail"_s);
        mail.error = u"Mailbox is full"_s;
        const QString id = m_fixture->addProfile(u"shop"_s);
        Session *session = m_fixture->openInBackground(id, {order, mail}, [](test::FakeBroker &broker) {
            BrokerInfo info = broker.info();
            info.capabilities.reading = ReadEffect::Received;
            info.capabilities.hasExchanges = true;
            broker.setInfo(info);
        });
        session->index().start();
        QTRY_VERIFY(session->depth().sampledAt() > 0 && !session->queues().empty());
        for (const auto &[letter, hours] : {std::pair(order, 3), std::pair(mail, 1)}) {
            const EpochMs at = QDateTime::currentDateTimeUtc().addSecs(qint64(-3600) * hours).toMSecsSinceEpoch();
            session->depth().setClock([at] { return at; });
            QCoro::connect(session->index().addMessages(letter.address.queue, LetterEntry::ofAll({letter}), at, true),
                           session, [] { });
            QTRY_VERIFY(session->index().history({letter.address.queue, {}}));
        }
        session->depth().setClock(&QDateTime::currentMSecsSinceEpoch);
        auto *table = m_fixture->find<QAbstractItemView>("connectionCauses");
        QTRY_COMPARE(m_fixture->find<PlainLabel>("groupsRemark")->fullText(), u"Read 3 h ago."_s);

        const auto rows = [&] {
            return table->model()->match(table->model()->index(0, CauseListModel::Value), Qt::DisplayRole, mail.error,
                                         1, Qt::MatchContains);
        };
        QTRY_COMPARE(rows().size(), 1);
        table->setCurrentIndex(rows().first());
        QTest::keyClick(table, Qt::Key_Return);
        QTRY_COMPARE(session->loader().query().queue, u"mail"_s);
        window().showPane(Pane::Causes); // The unread queue has only its own causes.
        QTRY_COMPARE(text("groupsAmount"), u"1 cause, 1 message"_s);
        QTRY_VERIFY(table->isVisible() && rows().size() == 1);
        for (int row = 0; row < table->model()->rowCount(); ++row)
            QCOMPARE(table->model()->index(row, CauseListModel::Where).data(), u"mail"_s);
        QCOMPARE(m_fixture->broker->pages.count(), 0); // reading still needs consent
    }

    void aHiddenSelectionIsNotActedOn()
    {
        m_fixture->showMessages();
        auto *remove = m_fixture->find<QAction>("actionDelete");
        QTRY_VERIFY(remove->isEnabled());
        const QString toolTip = remove->toolTip();
        for (const Pane pane : {Pane::Causes, Pane::ConsumerGroups, Pane::Overview}) {
            window().showPane(pane);
            Q_EMIT m_fixture->session->permissionsChanged();
            for (const char *name : {"actionDelete", "actionRedrive", "actionRepublish", "actionCopyAsTable"}) {
                QVERIFY2(!m_fixture->find<QAction>(name)->isEnabled(), name);
                m_fixture->trigger(name);
            }
            QVERIFY(!window().findChild<QDialog *>(u"sendDialog"_s));
            QCOMPARE(WindowActions::whyDisabled(*remove), u"Unavailable: Open the Messages tab of a queue first."_s);
        }
        window().showPane(Pane::Messages);
        QVERIFY(remove->isEnabled() && m_fixture->find<QAction>("actionRedrive")->isEnabled());
        QCOMPARE(remove->toolTip(), toolTip);
        QVERIFY(!m_fixture->find<QAction>("actionRevert")->isEnabled());
    }

    void aLinkNamesAndOpensAMessageOnlyOnItsTab()
    {
        m_fixture->showMessages();
        m_fixture->trigger("actionCopyLink");
        const QString link = QApplication::clipboard()->text();
        window().showPane(Pane::Causes);
        m_fixture->trigger("actionCopyLink");
        QCOMPARE(m_fixture->find<PlainLabel>("statusMessage")->fullText(), u"Link to the list copied."_s);
        window().showPane(Pane::Overview);
        window().openLinkOrFile(link);
        QTRY_VERIFY(m_fixture->editor()->isVisible());
    }

    void thePaletteFindsQueuesOfAllConnections()
    {
        m_fixture->showMessages();
        const QString staging = m_fixture->addProfile(u"staging"_s);
        auto letters = test::sampleLetters(2);
        letters.push_back(test::sampleLetter(9, u"<b>emails"_s));
        const Session *other = m_fixture->open(staging, letters);
        QTRY_COMPARE(other->queues().size(), 2U);
        openInPalette(u"orders"_s);
        QCOMPARE(m_fixture->workspace.current(), other);
        QCOMPARE(tree().currentQueue(), u"orders"_s);
        openInPalette(u"pay ORD"_s);
        QCOMPARE(m_fixture->workspace.current(), m_fixture->session);

        window().showPane(Pane::Overview);
        openInPalette(u"mail"_s);
        QTRY_COMPARE(text("queueTitle"), u"<b>emails"_s);
        QVERIFY(isShown("letterTable"));
        openInPalette(u"start page"_s);
        QVERIFY(isShown("startPage"));
    }
};

QTEST_MAIN(TestPages)
#include "tst_pages.moc"
