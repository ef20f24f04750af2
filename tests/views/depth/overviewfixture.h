// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journal.h"
#include "session/profilestore.h"
#include "session/secretstore.h"
#include "session/workspace.h"
#include "support/fakebroker.h"

#include <QDateTime>
#include <QSignalSpy>
#include <QStandardPaths>
#include <QTemporaryDir>
#include <QTest>
#include <QThreadPool>

namespace dlo::test {

//! Connections to fakes, the depths of which a test tells one reading after the other, by a clock of its own.
class OverviewFixture
{
public:
    static constexpr EpochMs pace = 10'000;

    OverviewFixture()
    {
        [this] { QVERIFY(profiles.load()); }();
    }

    QString addProfile(const QString &name, Environment environment = Environment::Development)
    {
        ConnectionProfile profile;
        profile.id = QStringLiteral("profile-%1").arg(profiles.profiles().size());
        profile.name = name;
        profile.url = QUrl(QStringLiteral("http://127.0.0.1:1")); // nobody listens there
        profile.environment = environment;
        [&] { QVERIFY(profiles.put(profile)); }();
        return profile.id;
    }

    //! Opens the connection; its queues are those of \a depths, which is the first reading.
    Session *open(const QString &id, const std::vector<DepthReading> &depths)
    {
        workspace.open(id, Credential{}, false);
        Session *session = workspace.session(id);
        [&] { QVERIFY(session); }();
        session->depth().setClock([this] { return now; });
        session->depth().setInterval(std::chrono::hours(1)); // only when the test says so
        auto made = std::make_unique<FakeBroker>();
        FakeBroker *broker = brokers[session] = made.get();
        std::vector<Queue> queues;
        for (const DepthReading &reading : depths) {
            if (reading.group.isEmpty())
                queues.push_back({.name = reading.queue});
        }
        broker->setQueues(queues);
        broker->depths.alwaysAnswer(depths);
        session->open(std::move(made));
        [&] { QTRY_COMPARE(session->state(), Session::State::Ready); }();
        [&] { QTRY_VERIFY(session->catalogue().readAt() > 0); }();
        [&] { QTRY_VERIFY(!depths.empty() == !session->depth().keys().isEmpty()); }();
        session->depth().setInterval(std::chrono::seconds(10));
        return session;
    }

    //! One reading more, 10 s later; without one it fails.
    void sample(Session *session, const std::vector<DepthReading> &depths)
    {
        if (depths.empty())
            brokers[session]->depths.failNext({.kind = ErrorKind::Network});
        else
            brokers[session]->depths.answer(depths);
        QSignalSpy sampled(&session->depth(), &DepthSampler::sampled);
        now += pace;
        session->depth().sampleNow();
        [&] { QTRY_COMPARE(sampled.size(), 1); }();
    }

    EpochMs now = QDateTime::currentMSecsSinceEpoch() - EpochMs(20) * 60 * 1000;
    QTemporaryDir dir;
    ProfileStore profiles{dir.filePath(QStringLiteral("connections.json"))};
    MemorySecretStore secrets;
    Journal journal{dir.filePath(QStringLiteral("journal.sqlite"))};
    QThreadPool pool;
    Workspace workspace{profiles, secrets, journal, &pool};
    QHash<Session *, FakeBroker *> brokers; //!< owned by their sessions
};

} // namespace dlo::test
