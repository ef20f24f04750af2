// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/practicebroker.h"
#include "views/connections/connectiontreepane.h"
#include "views/connections/credentialdialog.h"
#include "views/connections/lastplace.h"
#include "monitoring/dlq/dlqindex.h"
#include "triage/watch/changetracker.h"
#include "triage/watch/visit.h"
#include "windowfixture.h"

#include <QAction>
#include <QDockWidget>
#include <QScrollBar>
#include <QTreeView>

using namespace Qt::StringLiterals;
using namespace dlo;

//! What the window shows when it starts.
class TestLastPlace : public QObject
{
    Q_OBJECT

    std::unique_ptr<practice::PracticeBroker> m_broker;
    std::unique_ptr<test::WindowFixture> m_fixture;
    const QString m_id = u"shop"_s;

    [[nodiscard]] ConnectionTreePane *tree() const { return m_fixture->window->findChild<ConnectionTreePane *>(); }
    [[nodiscard]] Session *session() const { return m_fixture->workspace.session(m_id); }
    [[nodiscard]] bool shows(const QString &name) const
    {
        const auto *page = m_fixture->window->findChild<QWidget *>(name);
        return page && page->isVisible();
    }
    [[nodiscard]] bool onStartPage() const { return shows(u"startPage"_s); }
    [[nodiscard]] bool asksForSecret() const { return m_fixture->window->findChild<CredentialDialog *>(); }

    void connectTo(ConnectionProfile profile = {}, bool needsToken = false)
    {
        m_broker = std::make_unique<practice::PracticeBroker>(practice::Options{.auth = needsToken});
        QVERIFY(m_broker->start());
        profile.id = profile.name = m_id;
        profile.url = m_broker->url();
        profile.credentialKind = needsToken ? CredentialKind::Token : CredentialKind::None;
        QVERIFY(m_fixture->profiles.put(profile));
        m_fixture->workspace.open(
            m_id, {.kind = profile.credentialKind, .secret = needsToken ? Secret("practice-admin") : Secret()}, false);
        QTRY_VERIFY(tree()->selectPlace(m_id, u"orders"_s, u"billing"_s));
    }

    void quit()
    {
        QVERIFY(m_fixture->window->close());
        QVERIFY(m_fixture->workspace.close(m_id));
    }

    void crash()
    {
        m_fixture->window.reset();
        QVERIFY(m_fixture->workspace.close(m_id));
    }

    //! As Application::start() does it.
    void start(EpochMs absence = 0)
    {
        m_fixture->makeWindow();
        m_fixture->window->findChild<ChangeTracker *>()->setClock(
            [absence] { return QDateTime::currentMSecsSinceEpoch() + absence; });
        m_fixture->window->lastPlace().take();
        m_fixture->window->show();
        m_firstShowedStartPage = onStartPage();
        m_fixture->window->lastPlace().reopen();
    }
    bool m_firstShowedStartPage = false;

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init()
    {
        m_fixture = std::make_unique<test::WindowFixture>();
        m_fixture->window->resize(1366, 740);
        m_fixture->window->show();
    }
    void cleanup()
    {
        m_fixture.reset();
        m_broker.reset();
    }

    void productionReopensReadOnlyOnItsQueue()
    {
        connectTo({.environment = Environment::Production});
        quit();
        start();
        QVERIFY(!m_firstShowedStartPage);
        QVERIFY(m_fixture->find<QWidget>("queuePage")->isVisible());
        QTRY_COMPARE(tree()->currentGroup(), u"billing"_s);
        QCOMPARE(session()->loader().query().queue, u"orders"_s);
        QVERIFY(session()->writeLock().isLocked());
    }

    void theReopenedQueueStaysInViewUntilTheUserScrolls()
    {
        connectTo();
        for (int number = 10; number < 50; ++number)
            m_broker->addDeadLetter(u"q%1"_s.arg(number), u"p"_s, u"g"_s, u"t"_s, "{}", u"boom"_s);
        quit();
        m_fixture->settings.setValue("start/place", QStringList{m_id, u"q45"_s});
        start();
        QTRY_COMPARE(tree()->currentQueue(), u"q45"_s);
        auto *view = m_fixture->find<QTreeView>("connectionTree");
        const auto isInView
            = [view] { return view->viewport()->rect().contains(view->visualRect(view->currentIndex()).center()); };
        QTRY_VERIFY(isInView());
        view->setFixedHeight(view->height() / 2); // as when the causes take their space
        QTRY_VERIFY(isInView());
        view->expandAll();
        QTRY_VERIFY(isInView());
        view->verticalScrollBar()->triggerAction(QAbstractSlider::SliderToMinimum);
        view->setFixedHeight(view->height() / 2);
        QCoreApplication::processEvents();
        QVERIFY(!isInView());
    }

    void theOverviewDoesNotDownloadAllQueues()
    {
        connectTo();
        quit();
        start(EpochMs(63) * 3'600'000);
        QVERIFY(shows(u"overviewPage"_s));
        QTRY_VERIFY(session() && !session()->queues().empty());
        QVERIFY(session()->loader().isDeferred());
        QCOMPARE(session()->loader().read(), 0);

        m_fixture->window->showPane(Pane::Messages);
        QTRY_COMPARE(session()->loader().state(), LetterLoader::State::Complete);
        QCOMPARE(session()->letters().total(), 300);
    }

    void signingOutIsNoCrash()
    {
        connectTo();
        QVERIFY(m_fixture->window->prepareForSignOut());
        QVERIFY(m_fixture->workspace.close(m_id));
        start();
        QTRY_COMPARE(tree()->currentGroup(), u"billing"_s);
    }

    void aCrashIsNotRepeated()
    {
        connectTo();
        quit();
        start();
        QVERIFY(session());
        crash();
        start();
        QVERIFY(session() && shows(u"overviewPage"_s));
        QCOMPARE(tree()->currentQueue(), QString());
        crash();
        start();
        QVERIFY(m_firstShowedStartPage && !session());
    }

    void allConnectionsReopen_data()
    {
        QTest::addColumn<EpochMs>("absence");
        QTest::newRow("short") << EpochMs(0);
        QTest::newRow("long") << Visit::longAbsence;
    }

    void allConnectionsReopen()
    {
        QFETCH(EpochMs, absence);
        connectTo();
        QTRY_VERIFY(session()->depth().sampledAt() > 0);
        const QStringList others{u"typed"_s, u"production"_s};
        for (const QString &id : others) {
            ConnectionProfile profile = session()->profile();
            profile.id = profile.name = id;
            profile.environment = Environment::Production;
            profile.credentialKind = id == others.first() ? CredentialKind::Token : CredentialKind::None;
            QVERIFY(m_fixture->profiles.put(profile));
            m_fixture->workspace.open(id, Credential(), false);
        }
        QVERIFY(tree()->selectPlace(m_id, u"orders"_s, {}));
        quit();
        for (const QString &id : others)
            QVERIFY(m_fixture->workspace.close(id));

        start(absence);
        QTRY_COMPARE(std::ranges::count_if(m_fixture->workspace.sessions(),
                                           [](const Session *open) { return open->catalogue().readAt() > 0; }),
                     2);
        QVERIFY(m_fixture->workspace.session(others.last())->writeLock().isLocked());
        QVERIFY(!asksForSecret());
        QTRY_COMPARE(tree()->currentQueue(), absence > 0 ? QString() : u"orders"_s);
        QVERIFY(shows(absence > 0 ? u"overviewPage"_s : u"queuePage"_s));
    }

    void aNewCauseReplacesThePlaceWithTheOverview()
    {
        connectTo();
        QTRY_VERIFY(session()->depth().sampledAt() > 0);
        quit();
        m_broker->addDeadLetter(u"orders"_s, u"p"_s, u"billing"_s, u"t"_s, "{}", u"Never seen before"_s);
        start();
        QVERIFY(shows(u"queuePage"_s));
        session()->index().start();
        QTRY_VERIFY(shows(u"overviewPage"_s));
    }

    void aDisconnectedConnectionStaysClosed()
    {
        connectTo();
        m_fixture->find<QAction>("actionDisconnect")->trigger();
        quit();
        start();
        QVERIFY(m_firstShowedStartPage && !session());
    }

    void aTemporaryConnectionKeepsTheStoredPlace()
    {
        const QStringList place{u"other"_s, u"mail"_s};
        m_fixture->settings.setValue("start/place", place);
        connectTo({.temporary = true});
        quit();
        QCOMPARE(m_fixture->settings.value("start/place").toStringList(), place);
    }

    void anUnusablePlaceGivesTheStartPage()
    {
        for (const QVariant &place : {QVariant(QStringList{u"removed"_s, u"orders"_s}), QVariant(QRect(1, 2, 3, 4))}) {
            m_fixture->settings.setValue("start/place", place);
            start();
            QVERIFY(m_firstShowedStartPage && m_fixture->workspace.sessions().empty());
        }
    }

    void aTypedSecretIsNotAskedFor()
    {
        connectTo({}, true);
        quit();
        start();
        QTRY_VERIFY(onStartPage());
        QVERIFY(!session() && !asksForSecret());
        m_fixture->settings.setValue("start/place", QStringList{m_id});
        start();
        QVERIFY(m_firstShowedStartPage);
        m_fixture->find<QAction>("actionConnect")->trigger();
        QTRY_VERIFY(asksForSecret());
    }

    void aRefusedSecretIsShownInTheList()
    {
        connectTo({}, true);
        quit();
        QVERIFY(m_fixture->workspace.save(ConnectionProfile(*m_fixture->profiles.find(m_id)), Secret("expired"), true));
        start();
        QTRY_VERIFY(session() && session()->state() == Session::State::Failed);
        QTRY_VERIFY(m_fixture->find<QWidget>("lettersBanner")->isVisible());
        QVERIFY(!asksForSecret());
    }

    void aMissingPlaceSelectsTheNearest()
    {
        connectTo();
        quit();
        std::optional<bool> found;
        tree()->selectWhenListed(m_id, u"orders"_s, u"gone"_s, [&found](bool is) { found = is; });
        m_fixture->workspace.open(m_id);
        QTRY_COMPARE(found, false);
        QCOMPARE(tree()->currentQueue(), u"orders"_s);
    }

    void anotherSelectionCancelsTheWait()
    {
        connectTo();
        quit();
        tree()->selectWhenListed(m_id, u"orders"_s, {});
        tree()->selectConnection(m_fixture->addProfile(u"other"_s));
        m_fixture->workspace.open(m_id);
        QTRY_VERIFY(session()->catalogue().readAt() > 0);
        QCOMPARE(tree()->currentQueue(), QString());
    }

    void practiceSuggestsTheDeepestQueue()
    {
        connectTo();
        tree()->selectPlace(m_id, {}, {});
        QTRY_VERIFY(session()->counts().of(u"orders"_s));
        m_fixture->window->suggestFirstStep(m_id);
        const auto *notice = m_fixture->find<QWidget>("firstStepNotice");
        QVERIFY(notice->isVisible());
        m_fixture->find<QAction>("firstStepOpen")->trigger();
        QCOMPARE(tree()->currentQueue(), u"orders"_s);
        QVERIFY(!notice->isVisible());
    }
};

QTEST_MAIN(TestLastPlace)
#include "tst_lastplace.moc"
