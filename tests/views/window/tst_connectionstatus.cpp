// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/displaytime.h"
#include "views/common/badge.h"
#include "views/connections/connectionband.h"
#include "views/common/plainlabel.h"
#include "views/connections/connectiontreepane.h"
#include "windowfixture.h"

#include <QAbstractButton>
#include <QApplication>
#include <QLineEdit>
#include <QSignalSpy>
#include <QTreeView>

using namespace Qt::StringLiterals;
using namespace dlo;

//! What the band and the tree say about a connection, and finding a queue by keyboard.
class TestConnectionStatus : public QObject
{
    Q_OBJECT

    std::unique_ptr<test::WindowFixture> m_fixture;
    Session *m_session = nullptr;
    EpochMs m_now = 0;

    QTreeView *tree() { return m_fixture->find<QTreeView>("connectionTree"); }
    QModelIndex queueRow(int row) { return tree()->model()->index(row, 0, tree()->model()->index(0, 0)); }
    QString status() { return m_fixture->find<QLabel>("bandStatus")->text(); }
    QColor ground(const char *name) { return m_fixture->find<Badge>(name)->colourPair().background; }
    QRect placeOf(const char *name)
    {
        QCoreApplication::sendPostedEvents();
        const auto *widget = m_fixture->find<QWidget>(name);
        return {widget->mapTo(m_fixture->window.get(), QPoint()), widget->size()};
    }
    QList<QRect> barPlaces()
    {
        return {placeOf("connectionBand"), placeOf("bandName"), placeOf("bandSearch"), placeOf("bandRefresh")};
    }
    void open(const QString &name = u"payments"_s)
    {
        auto letters = test::sampleLetters(3);
        letters.push_back(test::sampleLetter(9, u"orders"_s, u"audit"_s));
        letters.push_back(test::sampleLetter(10, u"emails"_s, u"mailer"_s));
        m_session = m_fixture->open(m_fixture->addProfile(name, Environment::Production), letters);
        QTRY_COMPARE(queueRow(0).data(QueueTreeModel::DepthRole).toInt(), 4);
    }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init()
    {
        m_fixture = std::make_unique<test::WindowFixture>();
        m_fixture->window->resize(1366, 768);
        m_fixture->window->show();
        QVERIFY(QTest::qWaitForWindowActive(m_fixture->window.get()));
    }
    void cleanup()
    {
        m_fixture.reset();
        DisplayTime::setZone(DisplayTime::Zone::Local);
    }

    void anOutageAndItsEnd()
    {
        open();
        DisplayTime::setZone(DisplayTime::Zone::Utc);
        m_now = QDateTime(QDate::currentDate().addDays(2), QTime(9, 27), QTimeZone::UTC).toMSecsSinceEpoch();
        m_session->depth().setClock([this] { return m_now; });
        const QList<QRect> places = barPlaces();
        const Error down{.kind = ErrorKind::Network};
        m_fixture->broker->depths.failNext(down);
        m_fixture->broker->queueLists.failNext(down);
        m_fixture->broker->pages.failNext(down);
        m_session->refresh();
        QTRY_COMPARE(status(), u"Offline since 09:27, retrying in 20 s"_s);
        QTRY_COMPARE(m_session->loader().state(), LetterLoader::State::Failed);
        m_now += 7000;
        QTRY_COMPARE(status(), u"Offline since 09:27, retrying in 13 s"_s);
        const QPalette palette = QApplication::palette();
        const QColor production = colours::environment(Environment::Production, palette).background;
        QCOMPARE(ground("bandStatus"), colours::state(colours::State::Warning, palette).background);
        QCOMPARE(ground("bandEnvironment"), production);
        QCOMPARE(m_fixture->find<QLabel>("bandEnvironment")->text(), u"production · locked"_s);
        QCOMPARE(barPlaces(), places);
        QCOMPARE(queueRow(0).data().toString(), u"orders"_s);
        QCOMPARE(tree()->model()->index(0, 0, queueRow(0)).data().toString(), u"billing"_s);
        QCOMPARE(queueRow(0).data(QueueTreeModel::DepthRole).toInt(), 4);
        QVERIFY(queueRow(0).data(QueueTreeModel::OfflineRole).toBool());

        m_now += 120'000;
        m_session->depth().sampleNow();
        QTRY_COMPARE(status(), u"Reconnected at 09:29"_s);
        QCOMPARE(ground("bandEnvironment"), production);
        QVERIFY(!queueRow(0).data(QueueTreeModel::OfflineRole).toBool());
        QTRY_COMPARE(m_session->loader().state(), LetterLoader::State::Complete);
        QTRY_VERIFY(!m_session->error());
        m_now += 60'000;
        QTRY_VERIFY(!m_fixture->find<QLabel>("bandStatus")->isVisible());
    }

    void alertsAndUnlockingMoveNothing()
    {
        open();
        auto *band = m_fixture->find<ConnectionBand>("connectionBand");
        const QList<QRect> places = barPlaces();
        const QRect unlock = placeOf("bandUnlock");
        band->setFiringAlerts(1);
        const QRect alerts = placeOf("bandAlerts");
        QCOMPARE(placeOf("bandUnlock"), unlock);
        band->setFiringAlerts(12);
        QVERIFY(m_session->writeLock().unlock(u"payments"_s));
        QCOMPARE(m_fixture->find<QLabel>("bandEnvironment")->text(), u"production"_s);
        QTRY_COMPARE(placeOf("bandLock"), unlock);
        QCOMPARE(placeOf("bandAlerts"), alerts);
        QCOMPARE(barPlaces(), places);
        QCOMPARE(band->grab().toImage().pixelColor(0, band->height() - 2),
                 colours::stripe(Environment::Production, band->palette()));
    }

    void theSearchBoxOpensThePalette()
    {
        QTest::mouseClick(m_fixture->find<QWidget>("bandSearch"), Qt::LeftButton);
        QTRY_VERIFY(m_fixture->find<QWidget>("paletteSearch")->isVisible());
    }

    void theCurrentQueueLeavesTheOverview()
    {
        open();
        auto *overview = m_fixture->find<QAbstractButton>("sidebarOverview");
        const QRect row = tree()->visualRect(queueRow(0));
        const auto looksSelected = [&] {
            return tree()->viewport()->grab().toImage().pixelColor(row.right(), row.top() + 2)
                == tree()->palette().highlight().color();
        };
        QTest::mouseClick(tree()->viewport(), Qt::LeftButton, {}, row.center());
        for (const bool byKeyboard : {false, true}) {
            overview->click();
            overview->click();
            tree()->setFocus();
            QVERIFY(m_fixture->find<QWidget>("overviewPage")->isVisible());
            QVERIFY(overview->isChecked() && !looksSelected());
            if (byKeyboard)
                QTest::keyClick(tree(), Qt::Key_Return);
            else
                QTest::mouseClick(tree()->viewport(), Qt::LeftButton, {}, row.center());
            QVERIFY(m_fixture->find<QWidget>("queuePage")->isVisible());
            QVERIFY(!overview->isChecked() && looksSelected());
        }
    }

    void aLongNameIsElided()
    {
        open(u"payments-eu-central-1 "_s.repeated(9).trimmed());
        const auto *text = m_fixture->find<PlainLabel>("bandName");
        QTRY_VERIFY(text->text().endsWith(u'…'));
        QVERIFY(text->fontMetrics().horizontalAdvance(text->text()) <= text->width());
        QVERIFY(text->toolTip().contains(m_session->profile().name));
        const QString name = m_fixture->find<QWidget>("connectionBand")->accessibleName();
        QCOMPARE(text->accessibleName(), m_session->profile().name);
        for (const QString &part : {u"production"_s, m_session->profile().name, u"locked"_s})
            QVERIFY2(name.contains(part), qPrintable(name));
        const auto *refresh = m_fixture->find<QWidget>("bandRefresh");
        QVERIFY(
            m_fixture->window->rect().contains(refresh->mapTo(m_fixture->window.get(), refresh->rect().bottomRight())));
    }

    void theDeepestQueueIsExpandedOnce()
    {
        open();
        QTRY_VERIFY(tree()->isExpanded(queueRow(0)));
        QVERIFY(!tree()->isExpanded(queueRow(1)));
        tree()->collapse(queueRow(0));
        QSignalSpy read(m_session, &Session::dataChanged);
        m_session->refresh();
        QVERIFY(read.wait(dlo::test::tryTimeout()));
        QVERIFY(!tree()->isExpanded(queueRow(0)));
    }

    void enterSelectsTheMatch()
    {
        open();
        auto *pane = m_fixture->window->findChild<ConnectionTreePane *>();
        const QSignalSpy charted(pane, &ConnectionTreePane::depthOf);
        auto *find = m_fixture->find<QLineEdit>("findConnection");
        QVERIFY(!find->isVisible());
        m_fixture->find<QAbstractButton>("sidebarFilter")->click();
        QVERIFY(find->hasFocus());
        QTest::keyClicks(find, u"no such queue"_s);
        QTest::keyClick(find, Qt::Key_Return);
        QVERIFY(find->hasFocus());
        find->clear();
        QTest::keyClicks(find, u"emails"_s);
        QTest::keyClick(find, Qt::Key_Return);
        QCOMPARE(tree()->selectionModel()->selectedRows(), QModelIndexList{queueRow(1)});
        QVERIFY(tree()->isExpanded(queueRow(0))); // as before the search
        QCOMPARE(m_session->loader().query().queue, u"emails"_s);
        const QList<DepthSampler::SeriesKey> keys{{u"emails"_s, {}}};
        QCOMPARE(charted.last().first().value<QList<DepthSampler::SeriesKey>>(), keys);
        QTRY_VERIFY(QApplication::focusWidget() && QApplication::focusWidget()->inherits("dlo::LetterTableView"));
        QTRY_VERIFY(!find->isVisible());
    }

    void aDeletedQueueOpensNoOtherQueue()
    {
        open();
        tree()->setCurrentIndex(queueRow(1));
        QCOMPARE(m_session->loader().query().queue, u"emails"_s);
        m_fixture->broker->setQueues({{.name = u"orders"_s}});
        m_session->refresh();
        QTRY_VERIFY(!queueRow(1).isValid());
        QCOMPARE(tree()->selectionModel()->selectedRows(), QModelIndexList{queueRow(0).parent()});
        QCOMPARE(m_session->loader().query().queue, std::nullopt);
    }

    void typingOpensNoOtherQueue()
    {
        open();
        tree()->setCurrentIndex(queueRow(0));
        const LetterQuery shown = m_session->loader().query();
        const QSignalSpy charted(m_fixture->window->findChild<ConnectionTreePane *>(), &ConnectionTreePane::depthOf);
        QTest::keyClicks(m_fixture->find<QLineEdit>("findConnection"), u"emails"_s);
        QVERIFY(shown.queue && m_session->loader().query() == shown);
        QCOMPARE(charted.size(), 0);
    }

    void backlogWithAnUnreadPartitionIsUnknown()
    {
        const Queue queue{.name = u"sms"_s};
        ConsumerGroup group{.queue = queue.name, .lag = 0, .committed = {{0, 1}}};
        QCOMPARE(QueueNotes(queue, {group}).backlog(), 0);
        group.unreadPartitions = 1;
        QCOMPARE(QueueNotes(queue, {group}).backlog(), std::nullopt);
    }

    void findStaysOnTheConnectionThatIsShown()
    {
        open();
        Session *second = m_fixture->open(m_fixture->addProfile(u"second"_s), test::sampleLetters(2, u"emails"_s));
        auto *find = m_fixture->find<QLineEdit>("findConnection");
        for (Session *shown : {second, m_session}) {
            m_fixture->workspace.setCurrent(shown);
            QTest::keyClicks(find, u"emails"_s);
            QTest::keyClick(find, Qt::Key_Return);
            QCOMPARE(m_fixture->workspace.current(), shown);
            QCOMPARE(shown->loader().query().queue, u"emails"_s);
        }
    }
};

QTEST_MAIN(TestConnectionStatus)
#include "tst_connectionstatus.moc"
#include "triage/workspace/queuenotes.h"
