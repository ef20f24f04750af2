// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "support/await.h"
#include "support/rabbitserver.h"
#include "windowfixture.h"

#include <QAction>
#include <QToolButton>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;

//! Repeated reads of a default quorum DLQ in the window, on a production connection to the real RabbitMQ.
class TestRabbitLiveReads : public QObject
{
    Q_OBJECT

    std::unique_ptr<RabbitServer> m_server;
    std::unique_ptr<WindowFixture> m_fixture;
    Session *m_session = nullptr;
    const QString m_dlq = u"orders.dlq"_s;
    const QString m_id = u"rabbit"_s;
    static constexpr int depth = 5;

    //! The button that the window shows for an action, or null.
    QToolButton *offered(const char *action) const
    {
        for (auto *button : m_fixture->window->findChildren<QToolButton *>()) {
            if (button->isVisible() && button->defaultAction()
                && button->defaultAction()->objectName() == QLatin1StringView(action))
                return button;
        }
        return nullptr;
    }
    void awaitRead() { QTRY_VERIFY(m_session->loader().state() != LetterLoader::State::Loading); }
    //! Confirms whatever is asked. True if the list was read.
    bool refresh()
    {
        m_session->loader().load({.queue = m_dlq});
        awaitRead();
        for (int asked = 0; asked < 2 && offered("lettersReadAllTheSame"); ++asked) {
            offered("lettersReadAllTheSame")->click();
            awaitRead();
        }
        return m_session->loader().state() == LetterLoader::State::Complete;
    }
    void reconnect()
    {
        QVERIFY(m_fixture->workspace.close(m_id));
        m_fixture->window->showPane(Pane::Messages);
        m_fixture->workspace.open(m_id, m_server->endpoint().credential, false);
        m_session = m_fixture->workspace.session(m_id);
        QTRY_VERIFY(!m_session->queues().empty());
        m_fixture->window->showPane(Pane::Messages);
    }
    void start(int deliveries)
    {
        m_server->spendDeliveries(m_dlq, deliveries);
        m_server->awaitStatistics(m_dlq);
        reconnect();
    }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void init()
    {
        m_server = std::make_unique<RabbitServer>();
        m_server->declareDlq(u"orders"_s, m_dlq, RabbitServer::QueueType::Quorum);
        m_server->deadLetter(u"orders"_s, m_dlq, RabbitServer::numbered(depth));
        m_fixture = std::make_unique<WindowFixture>();
        m_fixture->window->resize(1366, 740);
        m_fixture->window->show();
        const BrokerEndpoint endpoint = m_server->endpoint();
        QVERIFY(m_fixture->profiles.put({.id = m_id,
                                         .name = u"shop"_s,
                                         .kind = endpoint.kind,
                                         .url = endpoint.url,
                                         .credentialKind = endpoint.credential.kind,
                                         .user = endpoint.credential.user,
                                         .environment = Environment::Production,
                                         .options = endpoint.options}));
    }
    void cleanup()
    {
        m_fixture.reset();
        m_server.reset();
    }

    void fiftyRefreshesLoseNothing()
    {
        start(0);
        for (int i = 0; i < 50; ++i) {
            if (i == 25)
                reconnect();
            QCOMPARE(refresh(), i < 10);
        }
        QCOMPARE(m_server->ready(m_dlq), depth);
        QCOMPARE(m_server->peek(m_dlq).front().headers["x-delivery-count"_L1].toInt(), 10);
        QVERIFY(!offered("lettersReadAllTheSame") && offered("lettersAllowRenewal"));

        offered("lettersAllowRenewal")->click();
        awaitRead();
        for (int i = 0; i < 50; ++i)
            QVERIFY(refresh());
        QVERIFY(m_session->writeLock().isLocked());
        m_session->writeLock().lock();
        QVERIFY(!m_session->writeLock().mayRenew());

        QVERIFY(m_session->writeLock().unlock(u"shop"_s));
        for (int i = 0; i < 50; ++i)
            QVERIFY(refresh());
        QCOMPARE(m_server->take(m_dlq).size(), size_t(depth));
        QVERIFY(m_fixture->find<QWidget>("lettersLoss")->isHidden());
    }

    void theSearchOffersRenewal()
    {
        start(20);
        m_fixture->window->search(u"/n = 3"_s);
        for (const char *action : {"actionSearchMore", "actionRenewForSearch"}) {
            QTRY_VERIFY2(m_fixture->find<QAction>(action)->isEnabled(), action);
            m_fixture->find<QAction>(action)->trigger();
        }
        QTRY_VERIFY(m_fixture->find<QAction>("actionOpenResult")->isEnabled());
        QTRY_COMPARE(m_server->ready(m_dlq), depth);
        QVERIFY(m_session->writeLock().isLocked());
    }

    void aLossIsReportedUntilItIsResolved()
    {
        start(20);
        QVERIFY(refresh());
        const auto *notice = m_fixture->find<QWidget>("lettersLoss");
        QTRY_VERIFY(notice->isVisible());
        QVERIFY(offered("lettersAllowRenewal"));
        QVERIFY(!refresh());
        QVERIFY(notice->isVisible());
        reconnect();
        QVERIFY(!refresh());
        QTRY_VERIFY(notice->isVisible());
        QCOMPARE(m_server->ready(m_dlq), depth - 1);

        QVERIFY(m_session->writeLock().unlock(u"shop"_s));
        QCOMPARE(await(m_session->redriver().resolve(m_session->policy().unfinished().first())).outcome, Outcome::Done);
        QTRY_VERIFY(notice->isHidden());
    }
};

QTEST_MAIN(TestRabbitLiveReads)
#include "tst_rabbitlivereads.moc"
