// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/depth/depthkeeper.h"
#include "monitoring/services.h"
#include "redrive/redriverunner.h"
#include "triage/repeats/repeatfailuremonitor.h"
#include "session/profilestore.h"
#include "session/secretstore.h"
#include "triage/workspace/workspace.h"
#include "support/await.h"
#include "triage/watch/alertwatch.h"
#include "triage/watch/depthrecorder.h"

#include <QDateTime>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QThreadPool>

namespace dlo::test::monitoring {

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

//! The program's monitoring of one Service, wired as in the application, with an injected clock.
class Monitor
{
public:
    explicit Monitor(Service &monitored)
        : service(monitored)
    {
        alerts.setClock([this] { return ++now; });
        QObject::connect(&workspace, &Workspace::sessionOpened, &alerts,
                         [](Session *opened) { opened->index().setPace({.ofAQueue = 0ms, .longestPause = 0ms}); });
        QObject::connect(
            &repeats, &RepeatFailureMonitor::diedAgain, &alerts,
            [this](Session *where, const JournalEntry &sent) { alerts.takeDiedAgain(where, sent.diedAs); });
    }

    void open()
    {
        const BrokerEndpoint &endpoint = service.endpoint;
        QVERIFY(profiles.put({.id = connection,
                              .name = connection,
                              .kind = endpoint.kind,
                              .url = endpoint.url,
                              .credentialKind = endpoint.credential.kind,
                              .user = endpoint.credential.user,
                              .caFile = endpoint.tls.caFile,
                              .samplePace = ConnectionProfile::slowestSamplePace,
                              .options = endpoint.options}));
        QTRY_VERIFY(alerts.isReady());
        workspace.open(connection, endpoint.credential, false);
        session = workspace.session(connection);
        session->depth().setClock([this] { return ++now; });
        session->moves().setPace(10ms);
        session->loader().load({.queue = service.queue == service.dlq ? u"another"_s : service.queue});
        QTRY_VERIFY(session->isReady() && !session->queues().empty());
        service.shareClock(*session->client());
    }

    //! Redrives or deletes the oldest \a count dead letters in a run.
    void run(Session &by, RedriveAction action, qsizetype count) const
    {
        std::vector<DeadLetter> letters;
        const auto readsEnough = [&] { // what another read has just released may not be back yet
            letters.clear();
            for (const auto reader = by.client()->read({.queue = service.dlq}, ReadAhead::None); !reader->atEnd();)
                std::ranges::move(await(reader->next()).value().letters, std::back_inserter(letters));
            return std::ssize(letters) >= count;
        };
        QTRY_VERIFY(std::ssize(letters) >= count || readsEnough());
        std::ranges::stable_sort(letters, {}, &DeadLetter::failedAt);
        letters.resize(size_t(count));
        RedriveRunner *runner = by.runs().make({.action = action, .letters = letters, .reason = u"obsolete"_s});
        runner->start();
        QTRY_COMPARE(runner->state(), RedriveRunner::State::Finished);
        for (qsizetype row = 0; row < count; ++row) {
            if (const auto &verdict = runner->row(row).verdict; verdict && !verdict->removed)
                QFAIL(qPrintable(verdict->error ? verdict->error->code.text() : codeName(*verdict)));
        }
        QCOMPARE(runner->counts().of(RowState::Done), count);
    }
    void remove(qsizetype count) const { run(*session, RedriveAction::Remove, count); }
    void redrive(qsizetype count) const
    {
        run(*session, session->can(Ability::Replay) ? RedriveAction::Replay : RedriveAction::Republish, count);
        awaitList();
    }
    //! With another client, of whose actions the monitored session hears nothing.
    void redriveElsewhere(qsizetype count)
    {
        await(session->client()->giveBack());
        Session other(session->profile(), journal, &pool);
        other.open(service.endpoint.credential);
        QTRY_VERIFY(other.isReady());
        run(other, RedriveAction::Republish, count);
        await(other.client()->giveBack());
    }
    //! By the broker where it can do that. \a count is the depth.
    void moveAll(qsizetype count) const
    {
        if (!session->can(Ability::MoveAll))
            return redrive(count);
        QCOMPARE(await(session->redriver().moveAll({.queue = service.dlq})).outcome, Outcome::Done);
        QTRY_VERIFY(!session->moves().isRunning(service.dlq));
    }
    void purge(qsizetype count) const
    {
        if (!session->can(Ability::Purge))
            return remove(count);
        QCOMPARE(await(session->redriver().purge(service.dlq)).outcome, Outcome::Done);
    }

    void poll(std::chrono::milliseconds after)
    {
        DepthSampler &sampler = session->depth();
        // A group count that spans the jump of the clock would look slow, and postpone the next one.
        QTRY_VERIFY(session->index().isIdle());
        now += after.count();
        service.beginPoll(now);
        for (const quint64 before = sampler.asked(); sampler.asked() == before;) { // one may be in flight
            QSignalSpy sampled(&sampler, &DepthSampler::sampled);
            sampler.sampleNow();
            QVERIFY(!sampled.isEmpty() || sampled.wait(2min));
        }
        service.endPoll();
        QVERIFY(!sampler.error());
        QTRY_VERIFY(session->index().isIdle());
    }
    //! Polls until every count has caught up and the arrival rate is zero again.
    void settle()
    {
        awaitList();
        poll(5s);
        service.awaitCounts();
        if (!session->canReadFreely()) {
            session->loader().load({.queue = service.dlq});
            if (session->loader().state() == LetterLoader::State::Held)
                session->loader().readAllTheSame();
            QTRY_COMPARE(session->loader().state(), LetterLoader::State::Complete);
        }
        for (int seconds = 0; seconds < 2 * session->info().capabilities.depthLagSeconds + 90; seconds += 30)
            poll(30s);
    }
    //! All arrivals that the chart shows for the time that was sampled.
    [[nodiscard]] qint64 chartedArrivals()
    {
        constexpr EpochMs day = 86'400'000;
        const auto curves = await(keeper.curves(session->addressKey(), {{service.dlq, {}}}, now - day, now, 10'000));
        qint64 arrived = 0;
        for (const auto &points : curves.value().at(0).runs) {
            for (const DepthPoint &point : points)
                arrived += point.origin == DepthOrigin::Observed ? point.arrived : 0;
        }
        return arrived;
    }

    static inline const QString connection = u"monitored"_s;
    Service &service;
    EpochMs now = QDateTime::currentMSecsSinceEpoch();
    QTemporaryDir folder;
    ProfileStore profiles{folder.filePath(u"connections.json"_s)};
    MemorySecretStore secrets;
    Journal journal{folder.filePath(u"journal.sqlite"_s)};
    DepthKeeper keeper{folder.filePath(u"depth.sqlite"_s)};
    AlertRuleStore rules{folder.filePath(u"alerts.json"_s)};
    QThreadPool pool;
    Workspace workspace{profiles, secrets, journal, &pool};
    AlertWatch alerts{workspace, rules};
    DepthRecorder recorder{workspace, keeper};
    RepeatFailureMonitor repeats{workspace, {.betweenScans = 500ms, .settling = 500ms, .reading = 100ms}};
    Session *session = nullptr;

private:
    void awaitList() const
    {
        QCoreApplication::sendPostedEvents(); // the refresh after a run
        QTRY_VERIFY(session->loader().state() != LetterLoader::State::Loading);
    }
};

} // namespace dlo::test::monitoring
