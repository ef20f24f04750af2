// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/depth/depthkeeper.h"
#include "messages/groups/groupby.h"
#include "monitoring/dlq/dlqindex.h"
#include "triage/notes/decisionstore.h"
#include "session/profilestore.h"
#include "session/secretstore.h"
#include "triage/workspace/workspace.h"
#include "support/await.h"
#include "support/fakebroker.h"
#include "triage/watch/changetracker.h"
#include "triage/watch/depthrecorder.h"

#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QThreadPool>

namespace dlo::test {

using namespace Qt::StringLiterals;

//! A ChangeTracker on fake brokers that keep their messages across restarts. Time passes only when the test says so.
class ChangeFixture
{
public:
    static constexpr EpochMs minute = 60'000;
    static constexpr EpochMs hour = 60 * minute;

    ChangeFixture() { start(); }

    void quit()
    {
        tracker.reset();
        recorder.reset();
        workspace.reset();
    }

    void start()
    {
        workspace = std::make_unique<Workspace>(profiles, secrets, journal, &pool);
        recorder = std::make_unique<DepthRecorder>(*workspace, workspace->depths());
        tracker = std::make_unique<ChangeTracker>(*workspace, notes, file);
        tracker->setClock([this] { return now; });
    }

    //! Lets \a count messages fail, one each \a step.
    void fail(const QString &queue, int count, const QString &error, EpochMs step = 10, const QString &id = u"Shop"_s)
    {
        queues[id].insert(queue);
        for (int i = 0; i < count; ++i) {
            DeadLetter letter = sampleLetter(++serial, queue);
            letter.error = error;
            letter.failedAt = now += step;
            letters[id].insert(letters[id].begin(), letter);
        }
    }

    void addProfile(const QString &id)
    {
        // The kind is unknown, so that only open() can give it a broker.
        QVERIFY(
            profiles.find(id)
            || profiles.put({.id = id, .name = id, .kind = u"fake"_s, .url = QUrl(u"http://%1.invalid"_s.arg(id))}));
    }

    void open(const QString &id = u"Shop"_s, const std::function<void(FakeBroker &)> &prepare = {})
    {
        now += 1000;
        addProfile(id);
        workspace->open(id);
        session(id).depth().setClock([this] { return now; });
        session(id).index().setPace({std::chrono::milliseconds(0), std::chrono::milliseconds(0)});
        auto made = std::make_unique<FakeBroker>();
        fill(*made, id);
        if (prepare)
            prepare(*made);
        session(id).open(std::move(made));
        settle(id);
    }

    void refresh(const QString &id = u"Shop"_s)
    {
        now += 1000;
        fill(broker(id), id);
        session(id).refresh();
        settle(id);
    }

    static void readingDelivers(FakeBroker &broker)
    {
        BrokerInfo info = broker.info();
        info.capabilities.reading = ReadEffect::Received;
        broker.setInfo(info);
    }

    void setNote(const QString &queue, const QString &cause, const CauseNote &note, const QString &id = u"Shop"_s)
    {
        notes.setNotes({{id}}, {{{GroupBy().id(), GroupValue::ofText(cause).key, queue}, note}});
    }

    [[nodiscard]] Session &session(const QString &id = u"Shop"_s) const { return *workspace->session(id); }
    [[nodiscard]] FakeBroker &broker(const QString &id = u"Shop"_s) const
    {
        return *qobject_cast<FakeBroker *>(session(id).client());
    }
    [[nodiscard]] QueueChange change(const QString &id = u"Shop"_s) const
    {
        return tracker->change(session(id), {u"orders"_s, {}});
    }

    EpochMs now = QDateTime::fromString(u"2026-12-18T17:40:00Z"_s, Qt::ISODate).toMSecsSinceEpoch(); //!< a Friday
    int serial = 0;
    QHash<QString, std::vector<DeadLetter>> letters;
    QHash<QString, QSet<QString>> queues;
    QTemporaryDir dir;
    QString file = dir.filePath(u"visits.json"_s);
    ProfileStore profiles{dir.filePath(u"connections.json"_s)};
    MemorySecretStore secrets;
    Journal journal{dir.filePath(u"journal.sqlite"_s)};
    DecisionStore notes{dir.path()};
    QThreadPool pool;
    std::unique_ptr<Workspace> workspace;
    std::unique_ptr<DepthRecorder> recorder;
    std::unique_ptr<ChangeTracker> tracker;

private:
    void fill(FakeBroker &fake, const QString &id)
    {
        std::vector<Queue> listed;
        std::vector<DepthReading> depths;
        for (const QString &queue : std::as_const(queues[id])) {
            listed.push_back({.name = queue});
            depths.push_back({queue, {}, std::ranges::count_if(letters[id], [&](const DeadLetter &letter) {
                                  return letter.address.queue == queue;
                              })});
        }
        fake.setQueues(listed);
        fake.setLetters(letters[id]);
        fake.depths.alwaysAnswer(depths);
    }

    void settle(const QString &id)
    {
        QTRY_VERIFY(session(id).depth().sampledAt() == now && session(id).catalogue().readAt() > 0);
        QVERIFY(await(workspace->depths().keys(session(id).addressKey())));
        QTRY_VERIFY(session(id).index().isIdle());
    }
};

} // namespace dlo::test
