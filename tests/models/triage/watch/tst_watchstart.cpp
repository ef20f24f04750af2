// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/alerts/alertrulestore.h"
#include "journal/journal.h"
#include "lockablekeychain.h"
#include "session/profilestore.h"
#include "session/secretstore.h"
#include "triage/workspace/workspace.h"
#include "support/await.h"
#include "triage/watch/watchstart.h"
#include "support/fakebroker.h"
#include "support/rawserver.h"

#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QThreadPool>

using namespace Qt::StringLiterals;
using namespace dlo;

namespace {

QCoro::Task<bool> oneRound(WatchStart *start)
{
    co_await start->retry();
    co_return true;
}

} // namespace

//! Which connections are opened when nobody is there to be asked.
class TestWatchStart : public QObject
{
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_dir;
    std::unique_ptr<ProfileStore> m_profiles;
    std::unique_ptr<test::LockableKeychain> m_secrets;
    std::unique_ptr<Journal> m_journal;
    std::unique_ptr<AlertRuleStore> m_rules;
    std::unique_ptr<Workspace> m_workspace;
    QThreadPool m_pool;

    void addProfile(const QString &id, CredentialKind kind, bool temporary = false)
    {
        ConnectionProfile profile;
        profile.id = id;
        profile.name = id;
        profile.url = QUrl(u"http://127.0.0.1:1/"_s + id);
        profile.credentialKind = kind;
        profile.temporary = temporary;
        QVERIFY(m_profiles->put(profile));
    }
    void addRule(const QString &connection, bool enabled = true)
    {
        AlertRule rule;
        rule.id = u"r-"_s + connection;
        rule.name = u"Rule"_s;
        rule.connection = connection;
        rule.enabled = enabled;
        QVERIFY(m_rules->put(rule));
    }

private Q_SLOTS:
    void init()
    {
        m_dir = std::make_unique<QTemporaryDir>();
        m_profiles = std::make_unique<ProfileStore>(m_dir->filePath(u"connections.json"_s));
        QVERIFY(m_profiles->load());
        m_secrets = std::make_unique<test::LockableKeychain>();
        m_journal = std::make_unique<Journal>(m_dir->filePath(u"journal.sqlite"_s));
        m_rules = std::make_unique<AlertRuleStore>(m_dir->filePath(u"alerts.json"_s));
        QVERIFY(m_rules->load());
        m_workspace = std::make_unique<Workspace>(*m_profiles, *m_secrets, *m_journal, &m_pool);
        addProfile(u"open"_s, CredentialKind::None);
        addProfile(u"kept"_s, CredentialKind::Token);
        addProfile(u"asks"_s, CredentialKind::Token);
        addProfile(u"practice"_s, CredentialKind::None, true);
        QVERIFY(test::await(m_secrets->write(u"kept"_s, Secret("token"_ba))));
    }
    void cleanup()
    {
        m_workspace.reset();
        m_journal.reset();
    }

    void whatIsOpened_data()
    {
        QTest::addColumn<QStringList>("rules"); // connections; "-": a rule for all
        QTest::addColumn<QStringList>("opened");
        QTest::newRow("no rule") << QStringList{} << QStringList{};
        QTest::newRow("one") << QStringList{u"open"_s} << QStringList{u"open"_s};
        QTest::newRow("with a secret") << QStringList{u"kept"_s} << QStringList{u"kept"_s};
        QTest::newRow("secret missing") << QStringList{u"asks"_s} << QStringList{};
        QTest::newRow("all") << QStringList{u"-"_s} << QStringList{u"kept"_s, u"open"_s};
        QTest::newRow("gone") << QStringList{u"removed"_s} << QStringList{};
    }
    void whatIsOpened()
    {
        QFETCH(const QStringList, rules);
        QFETCH(const QStringList, opened);
        for (const auto &connection : rules)
            addRule(connection == "-"_L1 ? QString() : connection);
        addRule(u"practice"_s, false);
        WatchStart start(*m_workspace, *m_rules);
        QSignalSpy asked(m_workspace.get(), &Workspace::secretNeeded);
        QSignalSpy done(&start, &WatchStart::opened);
        start.begin();
        QTRY_COMPARE(done.size(), 1);
        QStringList open;
        for (const auto &profile : m_profiles->profiles()) {
            if (m_workspace->session(profile.id))
                open.append(profile.id);
        }
        open.sort();
        QCOMPARE(open, opened);
        QVERIFY(asked.isEmpty()); // nobody is there
        if (rules.contains(u"asks"_s) || rules.contains(u"-"_s))
            QVERIFY(start.notWatched().contains(u"asks"_s));
        QVERIFY(!start.notWatched().contains(u"practice"_s));
    }

    void countsTheRulesThatAreNotEvaluated()
    {
        addProfile(u"a"_s, CredentialKind::Token);
        addProfile(u"b"_s, CredentialKind::Token);
        addRule(u"a"_s);
        addRule(u"b"_s, false);
        const WatchStart start(*m_workspace, *m_rules);
        const auto [rules, connections] = start.unwatched();
        QCOMPARE(rules, 1);
        QCOMPARE(connections.size(), size_t(1));
        QCOMPARE(connections.front().id, u"a"_s);
    }

    //! Nobody listens there.
    void whatDoesNotAnswerIsNotWatched()
    {
        addRule(u"open"_s);
        WatchStart start(*m_workspace, *m_rules);
        start.begin();
        QTRY_VERIFY(m_workspace->session(u"open"_s));
        QTRY_COMPARE(m_workspace->session(u"open"_s)->state(), Session::State::Failed);
        QCOMPARE(start.notWatched(), QStringList{u"open"_s});
    }

    void failedConnectionsRecover_data()
    {
        QTest::addColumn<CredentialKind>("credential");
        QTest::addColumn<ErrorKind>("error");
        QTest::addColumn<int>("attempts"); // in 20 rounds, or ten minutes
        QTest::newRow("no network") << CredentialKind::UserLogin << ErrorKind::Network << 20;
        QTest::newRow("expired SSO session") << CredentialKind::Ambient << ErrorKind::Auth << 6;
        QTest::newRow("rejected token") << CredentialKind::Token << ErrorKind::Auth << 0;
        QTest::newRow("rejected password") << CredentialKind::UserLogin << ErrorKind::Auth << 0;
    }
    void failedConnectionsRecover()
    {
        QFETCH(const CredentialKind, credential);
        QFETCH(const ErrorKind, error);
        QFETCH(const int, attempts);
        addProfile(u"p"_s, credential);
        addRule(u"p"_s);
        m_workspace->open(u"p"_s, Credential{}, false);
        Session *session = m_workspace->session(u"p"_s);
        auto made = std::make_unique<test::FakeBroker>();
        auto *broker = made.get();
        broker->probes.alwaysAnswer(fail({.kind = error}));
        session->open(std::move(made));
        WatchStart start(*m_workspace, *m_rules);
        const auto tick = [&](int rounds) {
            for (int i = 0; i < rounds; ++i) {
                QTRY_VERIFY(session->state() != Session::State::Connecting);
                QVERIFY(test::await(oneRound(&start)));
            }
        };
        tick(20);
        QCOMPARE(broker->probes.count(), 1 + attempts);
        broker->probes.alwaysAnswer(broker->info());
        tick(20);
        QTRY_COMPARE(session->state(), attempts > 0 ? Session::State::Ready : Session::State::Failed);
    }

    void opensOnceTheKeychainIsUnlocked()
    {
        addRule(u"kept"_s);
        m_secrets->isLocked = true;
        WatchStart start(*m_workspace, *m_rules);
        start.begin();
        for (int i = 0; i < 14; ++i)
            QVERIFY(test::await(oneRound(&start)));
        QCOMPARE(m_secrets->reads, 4); // at the start, then with back-off
        QVERIFY(start.unopened().contains(u"kept"_s));
        m_secrets->isLocked = false;
        QVERIFY(test::await(oneRound(&start)));
        QVERIFY(m_workspace->session(u"kept"_s) && start.unopened().isEmpty());

        QVERIFY(m_workspace->close(u"kept"_s)); // by the user, so it stays closed
        QVERIFY(test::await(oneRound(&start)));
        QVERIFY(!m_workspace->session(u"kept"_s));
    }

    void eachSavedPasswordIsTriedOnce()
    {
        test::RawServer server;
        const auto rejection = test::RawServer::answer("{}", "401 Unauthorized", "Connection: close\r\n");
        server.always({test::RawStep::read(), test::RawStep::write(rejection), test::RawStep::close()});
        QVERIFY(m_profiles->put({.id = u"p"_s,
                                 .name = u"p"_s,
                                 .url = server.url(),
                                 .credentialKind = CredentialKind::UserLogin,
                                 .user = u"ann"_s}));
        addRule(u"p"_s);
        WatchStart start(*m_workspace, *m_rules);
        for (const auto &password : {"old-password"_ba, "new-password"_ba}) {
            m_secrets->entries[u"p"_s] = password;
            start.begin();
            for (int i = 0; i < 60; ++i) {
                QTRY_COMPARE(m_workspace->session(u"p"_s)->state(), Session::State::Failed);
                QVERIFY(test::await(oneRound(&start)));
            }
            QCOMPARE(std::ranges::count_if(server.requests(),
                                           [&](const auto &each) { return each.body.contains(password); }),
                     1);
        }
    }
};

QTEST_GUILESS_MAIN(TestWatchStart)
#include "tst_watchstart.moc"
