// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "sessionfixture.h"

#include "monitoring/dlq/dlqindex.h"
#include "redrive/redriverunner.h"

#include <QDateTime>
#include <QSignalSpy>

#include <functional>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test::sessions;
using test::await;
using test::FakeBroker;
using test::sampleLetter;

//! Counts that the broker sampled before the program's own action.
class LaggingCountsTest : public QObject, protected SessionFixture
{
    Q_OBJECT

    static constexpr int lagSeconds = 15;

    //! Lists two letters. The broker reports m_reported, whatever it holds.
    void openLagging(int lag = lagSeconds, const LetterQuery &query = {.queue = u"orders"_s})
    {
        m_now = QDateTime::currentMSecsSinceEpoch();
        m_reported = 2;
        m_session->depth().setClock([this] { return m_now; });
        auto broker = made();
        auto info = broker->info();
        info.capabilities.depthLagSeconds = lag;
        broker->setInfo(info);
        m_whilePolling = [] { };
        broker->depths.always([this] {
            m_whilePolling();
            return std::vector<DepthReading>{{.queue = u"emails"_s, .depth = 0},
                                             {.queue = u"orders"_s, .depth = m_reported},
                                             {.queue = u"orders"_s, .group = u"billing"_s, .depth = m_reported}};
        });
        m_session->loader().load(query);
        m_broker = open(std::move(broker));
        QTRY_VERIFY(m_session->loader().tellsAll());
        poll(2);
    }
    void poll(qint64 reported, int afterSeconds = 1)
    {
        m_reported = reported;
        m_now += EpochMs(1000) * afterSeconds;
        DepthSampler &sampler = m_session->depth();
        const quint64 before = sampler.asked();
        const QSignalSpy sampled(&sampler, &DepthSampler::sampled);
        sampler.sampleNow();
        const bool wasInFlight = sampler.asked() == before;
        QTRY_VERIFY(!sampled.isEmpty());
        if (wasInFlight)
            poll(reported, 0);
    }
    void execute(const RedriveRequest &request)
    {
        QCOMPARE(await(m_session->redriver().execute(request)).outcome, Outcome::Done);
    }
    void replay(int number) { execute(RedriveRequest::replay(sampleLetter(number), std::nullopt)); }
    [[nodiscard]] std::optional<qint64> count() const { return m_session->counts().of(u"orders"_s); }
    [[nodiscard]] qint64 news() const { return m_session->listUpdater().newLetters(); }

    FakeBroker *m_broker = nullptr;
    EpochMs m_now = 0;
    qint64 m_reported = 0;
    std::function<void()> m_whilePolling;

private Q_SLOTS:
    void riseAfterZeroIsNoLag()
    {
        DepthEstimate estimate(1);
        estimate.remove({1, 1000});
        estimate.addSample({2, 0}, 0);
        estimate.addSample({3, 0}, 1);
        QCOMPARE(estimate.count(), 0);
        estimate.addSample({4, 0}, 1);
        estimate.addSample({5, 0}, 1);
        QCOMPARE(estimate.count(), 1);
    }

    void init() { setUp(); }
    void cleanup() { tearDown(); }

    void totalIsUnknownBeforeTheQueueListArrives()
    {
        auto broker = made();
        broker->queueLists.hold();
        m_session->loader().load({});
        m_session->open(std::unique_ptr<Broker>(std::move(broker)));
        QTRY_VERIFY(m_session->loader().tellsAll());
        QCOMPARE(m_session->counts().ofList(), std::nullopt);
    }

    void anOldSampleAgreesWithTheList_data()
    {
        QTest::addColumn<RedriveAction>("action");
        QTest::addColumn<bool>("isRun");
        QTest::addColumn<QString>("group");
        QTest::addColumn<int>("left");
        for (const QString &group : {QString(), u"billing"_s}) {
            const char *list = group.isEmpty() ? "queue" : "group";
            QTest::addRow("replay, %s", list) << RedriveAction::Replay << false << group << 1;
            QTest::addRow("republish, %s", list) << RedriveAction::Republish << false << group << 1;
            QTest::addRow("delete, %s", list) << RedriveAction::Remove << false << group << 1;
            QTest::addRow("purge, %s", list) << RedriveAction::Purge << false << group << 0;
            QTest::addRow("run, %s", list) << RedriveAction::Replay << true << group << 0;
        }
    }
    void anOldSampleAgreesWithTheList()
    {
        QFETCH(const RedriveAction, action);
        QFETCH(const bool, isRun);
        QFETCH(const QString, group);
        QFETCH(const int, left);
        openLagging(lagSeconds, {.queue = u"orders"_s, .group = group.isEmpty() ? std::nullopt : std::optional(group)});
        if (isRun) {
            RedriveRunner *run = m_session->runs().make({.action = action, .letters = m_broker->lettersThere()});
            run->start();
            QTRY_COMPARE(run->state(), RedriveRunner::State::Finished);
        } else if (action == RedriveAction::Purge) {
            QCOMPARE(await(m_session->redriver().purge(u"orders"_s)).outcome, Outcome::Done);
        } else if (action == RedriveAction::Republish) {
            execute(RedriveRequest::republish(sampleLetter(1), "{}", {u"orders"_s, u"1"_s}, true));
        } else if (action == RedriveAction::Remove) {
            execute(RedriveRequest::remove(sampleLetter(1), u"obsolete"_s));
        } else {
            replay(1);
        }
        QTRY_VERIFY(m_session->loader().tellsAll() && m_session->letters().total() == left);
        // Old, new and old again, as approximate counts can be.
        for (const int reported : {2, left, 2}) {
            poll(reported);
            QCOMPARE(m_session->counts().ofList(), left);
            QCOMPARE(news(), 0);
        }
        m_session->refresh();
        QTRY_VERIFY(m_session->loader().tellsAll());
        poll(2);
        QCOMPARE(m_session->counts().ofList(), left);
        QCOMPARE(news(), 0);
        poll(left + 1, lagSeconds);
        QCOMPARE(m_session->counts().ofList(), left + 1);
        QCOMPARE(news(), 1);
    }

    void aPollFindsANewQueue()
    {
        openLagging();
        m_broker->queueLists.always([] { return std::vector<Queue>{{.name = u"new"_s}}; });
        m_broker->depths.always([] { return std::vector<DepthReading>{{.queue = u"new"_s, .depth = 4}}; });
        poll(0);
        QTRY_VERIFY(std::ranges::contains(m_session->queues(), u"new"_s, &Queue::name));
    }

    void aPollFindsADeletedQueue()
    {
        openLagging();
        m_broker->queueLists.always([] { return std::vector<Queue>(); });
        m_broker->depths.always([] { return std::vector<DepthReading>(); });
        poll(0);
        QTRY_VERIFY(m_session->queues().empty());
    }

    void anEmptyListAnnouncesArrivals()
    {
        openLagging(0);
        m_session->loader().load({.queue = u"emails"_s});
        QTRY_VERIFY(m_session->loader().tellsAll());
        m_broker->depths.always([] { return std::vector<DepthReading>{{.queue = u"emails"_s, .depth = 4}}; });
        poll(0);
        QCOMPARE(news(), 4);
    }

    void aPollInFlightIsOld()
    {
        openLagging(0);
        m_broker->depths.hold();
        m_session->depth().sampleNow();
        QTRY_COMPARE(m_broker->depths.waiting(), 1);
        replay(1);
        const QSignalSpy sampled(&m_session->depth(), &DepthSampler::sampled);
        m_broker->depths.release();
        QTRY_COMPARE(sampled.count(), 1);
        QCOMPARE(count(), 1);
        QCOMPARE(news(), 0);
    }

    void whatTheActionCannotExplainIsAnnouncedAtOnce()
    {
        openLagging();
        replay(1);
        poll(5);
        QCOMPARE(count(), 4);
        QCOMPARE(news(), 3);
        poll(4);
        QCOMPARE(count(), 4);
    }

    void theEstimateOutlivesItsList()
    {
        openLagging();
        replay(1);
        m_session->loader().load({.queue = u"emails"_s});
        poll(2);
        QCOMPARE(count(), 1);
        QCOMPARE(m_session->counts().of(u"orders"_s, u"billing"_s), 1);
    }

    void aPurgeAloneDoesNotShowZero()
    {
        openLagging();
        m_session->loader().load({.queue = u"emails"_s});
        QCOMPARE(await(m_session->redriver().purge(u"orders"_s)).outcome, Outcome::Done);
        poll(2);
        QCOMPARE(count(), std::nullopt);
        QCOMPARE(m_session->counts().of(u"orders"_s, u"billing"_s), std::nullopt);
        poll(0);
        QCOMPARE(count(), 0);
    }

    void aConstantSurplusIsNeverNew()
    {
        m_session->index().setPace({.ofAQueue = {}, .longestPause = {}});
        openLagging();
        m_reported = 5; // three that no list shows
        m_session->loader().load({.queue = u"orders"_s, .group = u"billing"_s});
        QTRY_VERIFY(m_session->loader().tellsAll());
        // Until a poll is answered, the latest sample is the one from before this list.
        m_whilePolling = [this] { Q_EMIT m_session->index().changed(u"orders"_s); };
        poll(5);
        replay(1);
        m_session->refresh();
        QTRY_VERIFY(m_session->loader().tellsAll());
        poll(4);
        QTRY_VERIFY(m_session->index().isIdle()); // its read lowers the estimate until the lag has passed
        poll(4, lagSeconds);
        QCOMPARE(count(), 4);
        QCOMPARE(news(), 0);
    }

    void laterRemovalsDoNotHideAnArrival()
    {
        DepthEstimate estimate(10);
        estimate.remove({.poll = 1, .at = 100});
        estimate.remove({.poll = 2, .at = 200});
        estimate.addSample({.poll = 3, .at = 150}, 10); // reflects the first removal
        QCOMPARE(estimate.count(), 9);
        QVERIFY(!estimate.isSettled());
        estimate.addSample({.poll = 4, .at = 200}, 9);
        QVERIFY(estimate.isSettled());
    }

    void aSampleDuringARunIsNotSubtractedTwice()
    {
        DepthEstimate estimate(101);
        estimate.remove({.poll = 1, .at = 100});
        estimate.addSample({.poll = 2, .at = 200}, 85, 15);
        QVERIFY(!estimate.isSettled());
        for (int i = 0; i < 15; ++i)
            estimate.remove({.poll = 2, .at = 300});
        QCOMPARE(estimate.count(), 85);
    }

    void whatWasTakenAlongIsNotSubtractedTwice()
    {
        openLagging();
        poll(115);
        for (int i = 0; i < 15; ++i) {
            m_session->counts().noteAction({.outcome = Outcome::Done,
                                            .letter = sampleLetter(i).key(),
                                            .letterGone = true,
                                            .removed = true,
                                            .takesOthers = true,
                                            .otherGroups = {u"audit"_s}});
            m_session->counts().noteAction({.outcome = Outcome::Gone,
                                            .letter = sampleLetter(i, u"orders"_s, u"audit"_s).key(),
                                            .letterGone = true,
                                            .code = VerdictCode::TakenAlong});
        }
        QCOMPARE(count(), 85);
    }

    void aCurrentCountReplacesTheEstimate()
    {
        openLagging();
        replay(1);
        m_broker->depths.alwaysAnswer(std::vector<DepthReading>{{.queue = u"orders"_s, .depth = 2, .isCurrent = true}});
        poll(2);
        QCOMPARE(count(), 2);
    }

    void moreRemovalsThanCountedIsUnknown()
    {
        DepthEstimate estimate(1);
        estimate.remove({});
        estimate.remove({});
        QCOMPARE(estimate.count(), std::nullopt);
    }
};

QTEST_GUILESS_MAIN(LaggingCountsTest)
#include "tst_laggingcounts.moc"
