// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "session/brokerkey.h"
#include "session/profilestore.h"
#include "session/secretstore.h"
#include "triage/workspace/workspace.h"
#include "triage/repeats/repeatfailuretracker.h"
#include "triage/repeats/repeatfailuremonitor.h"

#include "support/await.h"
#include "support/fakebroker.h"
#include "support/journalsteps.h"

#include <QDateTime>
#include <QTemporaryDir>
#include <QTest>
#include <QThreadPool>

#include <memory>
#include <vector>

namespace dlo::test::watch {

using namespace Qt::StringLiterals;

//! A workspace with one session at a fake broker, and what follows it. Everything as fast as it can be.
class WatchFixture
{
protected:
    static constexpr ScanIntervals fast{.betweenScans = std::chrono::milliseconds(20),
                                        .settling = std::chrono::milliseconds(20),
                                        .reading = std::chrono::milliseconds(1),
                                        .tick = std::chrono::hours(1),
                                        .trouble = std::chrono::hours(1)};

    void setUp()
    {
        m_dir = std::make_unique<QTemporaryDir>();
        m_journal = std::make_unique<Journal>(m_dir->filePath(u"journal.sqlite"_s));
        QVERIFY(await(m_journal->ready()));
    }
    void tearDown()
    {
        close();
        m_journal.reset();
        QCoreApplication::sendPostedEvents(nullptr, QEvent::DeferredDelete);
    }

    static ConnectionProfile profile()
    {
        ConnectionProfile profile;
        profile.id = u"payments"_s;
        profile.name = u"Payments"_s;
        profile.kind = u"no such kind"_s;
        profile.url = QUrl(u"http://broker.example:6632"_s);
        profile.credentialKind = CredentialKind::None;
        return profile;
    }
    //! As the journal knows it.
    static QString brokerName() { return brokerKey(profile()); }
    //! The program begins, and connects.
    void begin(const ScanIntervals &pace = fast)
    {
        m_profiles = std::make_unique<ProfileStore>(m_dir->filePath(u"connections.json"_s));
        m_workspace = std::make_unique<Workspace>(*m_profiles, m_secrets, *m_journal, &m_pool);
        m_watch = std::make_unique<RepeatFailureMonitor>(*m_workspace, pace);
        QObject::connect(m_watch.get(), &RepeatFailureMonitor::diedAgain, m_watch.get(),
                         [this](Session *session, const JournalEntry &what) {
                             QCOMPARE(session, m_session);
                             m_told.push_back(what);
                         });
        QVERIFY(m_profiles->put(profile()));
        m_workspace->open(profile().id); // cannot be made: it is opened with a fake broker
        m_session = m_workspace->session(profile().id);
        QVERIFY(m_session);
        m_session->depth().setInterval(std::chrono::milliseconds(100));
    }
    FakeBroker *open(std::vector<DeadLetter> letters = {})
    {
        auto broker = std::make_unique<FakeBroker>();
        broker->setQueues({{.name = u"emails"_s}, {.name = u"orders"_s}});
        broker->setLetters(std::move(letters));
        m_broker = broker.get();
        m_session->open(std::unique_ptr<Broker>(std::move(broker)));
        [this] { QTRY_COMPARE(m_session->state(), Session::State::Ready); }();
        return m_broker;
    }
    void close()
    {
        m_watch.reset();
        m_workspace.reset();
        m_profiles.reset();
        m_session = nullptr;
    }
    [[nodiscard]] RepeatFailureTracker &follower() { return *m_watch->follower(m_session); }

    //! Something that was sent just now, \a ago before; the entry's id. Empty ids: not told.
    qint64 sent(int number, const SentAs &as, RedriveAction action = RedriveAction::Replay, qint64 run = 0,
                EpochMs ago = 0)
    {
        JournalEntry entry;
        entry.at = QDateTime::currentMSecsSinceEpoch() - ago;
        entry.broker = brokerName();
        entry.action = action;
        entry.run = run;
        const auto id = await(claimEntry(m_journal.get(), entry, sampleLetter(number)));
        return id && await(releaseEntry(m_journal.get(), *id, Step::Done, {}, as)) ? *id : 0;
    }
    //! A letter that died \a after now.
    static DeadLetter dead(int number, const QString &transactionId, EpochMs after = 0)
    {
        DeadLetter letter = sampleLetter(number);
        letter.rowId += u"-again"_s;
        letter.messageId += u"-again"_s;
        letter.transactionId = transactionId;
        letter.error = u"again: <b>%1</b>"_s.arg(number);
        letter.failedAt = QDateTime::currentMSecsSinceEpoch() + after;
        return letter;
    }

    std::unique_ptr<QTemporaryDir> m_dir;
    QThreadPool m_pool;
    MemorySecretStore m_secrets;
    std::unique_ptr<Journal> m_journal;
    std::unique_ptr<ProfileStore> m_profiles;
    std::unique_ptr<Workspace> m_workspace;
    std::unique_ptr<RepeatFailureMonitor> m_watch;
    Session *m_session = nullptr;
    FakeBroker *m_broker = nullptr;
    std::vector<JournalEntry> m_told;
};

} // namespace dlo::test::watch
