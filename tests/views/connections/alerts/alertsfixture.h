// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journal.h"
#include "session/profilestore.h"
#include "session/secretstore.h"
#include "triage/workspace/workspace.h"
#include "support/await.h"
#include "support/fakebroker.h"
#include "triage/watch/alertwatch.h"

#include <QTemporaryDir>
#include <QTest>
#include <QThreadPool>

namespace dlo::test {

//! Alerts over a workspace in a temporary folder; brokers are fakes.
class AlertsFixture
{
public:
    AlertsFixture()
    {
        [this] {
            QVERIFY(profiles.load());
            QVERIFY(rules.load());
        }();
        ConnectionProfile profile;
        profile.id = QStringLiteral("p1");
        profile.name = QStringLiteral("pay<b>ments");
        profile.url = QUrl(QStringLiteral("http://127.0.0.1:1")); // nobody listens there
        [&] { QVERIFY(profiles.put(profile)); }();
    }

    void makeWatch()
    {
        watch = std::make_unique<AlertWatch>(workspace, rules);
        watch->setClock([this] { return now; });
        [this] { QTRY_VERIFY(watch->isReady()); }();
    }

    AlertRule rule(qint64 limit = 2, const QString &queue = {})
    {
        AlertRule made;
        made.id = QStringLiteral("r%1").arg(rules.rules().size());
        made.name = QStringLiteral("Depth over %1").arg(limit);
        made.queue = queue;
        made.limit = limit;
        made.quietFor = std::chrono::seconds(0);
        return made;
    }

    //! Opens the connection with so many letters in each of these queues.
    void open(const QStringList &queues, int count)
    {
        workspace.open(QStringLiteral("p1"), Credential{}, false);
        session = workspace.session(QStringLiteral("p1"));
        auto made = std::make_unique<FakeBroker>();
        broker = made.get();
        std::vector<Queue> listed;
        for (const auto &name : queues)
            listed.push_back({.name = name});
        broker->setQueues(listed);
        fill(queues, count);
        session->open(std::move(made));
        [this] { QTRY_COMPARE(session->state(), Session::State::Ready); }();
    }
    void fill(const QStringList &queues, int count)
    {
        std::vector<DeadLetter> letters;
        for (const auto &name : queues) {
            for (int number = count; number > 0; --number)
                letters.push_back(sampleLetter(number, name));
        }
        broker->setLetters(letters);
    }
    //! Has the depths read once more, \a seconds later.
    void sample(int seconds = 10)
    {
        now += seconds * 1000;
        const auto asked = session->depth().asked();
        session->depth().sampleNow();
        bool done = false;
        const auto connection
            = QObject::connect(&session->depth(), &DepthSampler::sampled, &session->depth(), [&done] { done = true; });
        if (session->depth().asked() != asked)
            [&] { QTRY_VERIFY(done); }();
        QObject::disconnect(connection);
    }

    EpochMs now = 1'800'000'000'000;
    QTemporaryDir dir;
    ProfileStore profiles{dir.filePath(QStringLiteral("connections.json"))};
    MemorySecretStore secrets;
    Journal journal{dir.filePath(QStringLiteral("journal.sqlite"))};
    AlertRuleStore rules{dir.filePath(QStringLiteral("alerts.json"))};
    QThreadPool pool;
    Workspace workspace{profiles, secrets, journal, &pool};
    std::unique_ptr<AlertWatch> watch;
    Session *session = nullptr;
    FakeBroker *broker = nullptr;
};

} // namespace dlo::test
