// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "sessionfixture.h"
#include "models/brokers/ezgh/ezghpractice.h"
#include "models/brokers/sqs/stubbedsqs.h"

#include "journal/trash/journalarchive.h"
#include "redrive/redriverunner.h"
#include "redrive/preflight/preflight.h"
#include "support/fastclock.h"
#include "support/pushrequest.h"

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace dlo;
using namespace dlo::test;

//! Brokers whose dead letters lie in queues of their own: their real clients under a session and its runs.
class DeadLetterQueuesTest : public QObject, protected sessions::SessionFixture
{
    Q_OBJECT

    void connectTo(std::unique_ptr<Broker> broker)
    {
        m_session->open(std::move(broker));
        QTRY_VERIFY(!m_session->queues().empty());
    }
    RedriveRunner *republish(std::vector<DeadLetter> letters, const RunOptions &pace = {})
    {
        auto *run
            = m_session->runs().make({.action = RedriveAction::Republish, .letters = std::move(letters), .pace = pace});
        run->start();
        using State = RedriveRunner::State;
        [&] { QTRY_VERIFY(run->state() == State::Finished || run->state() == State::Paused); }();
        return run;
    }
    //! The test servers count exactly, so a canary need not wait for their counts. tst_countestimate covers that wait.
    void trustCounts() { const_cast<BrokerInfo &>(m_session->client()->info()).capabilities.depthLagSeconds = 0; }
    static RunOptions withCanary() { return {.canary = Canary{.letters = 1, .wait = 1ms}}; }

private Q_SLOTS:
    void init() { setUp(); }
    void cleanup() { tearDown(); }

    void aLiveQueueIsLeftAlone()
    {
        StubbedSqs sqs(1);
        connectTo(std::move(sqs.client));
        QCOMPARE(m_session->catalogue().listedFor(u"orders"_s), u"orders-dlq"_s);
        QVERIFY(m_session->policy().mayPurge(u"orders-dlq"_s));
        QCOMPARE(m_session->policy().mayPurge(u"orders"_s).reason, Reason::LiveQueue);
        QCOMPARE(m_session->policy().mayMoveAll(u"orders"_s).reason, Reason::LiveQueue);
        m_session->loader().load({.queue = u"orders"_s});
        QCOMPARE(m_session->loader().held(), LetterLoader::Held::Live);
        m_session->loader().readAllTheSame();
        QCOMPARE(m_session->loader().held(), LetterLoader::Held::Received);
    }

    void aPreviewOfAnUnlistedQueueWarnsOfTheOrder()
    {
        StubbedSqs sqs(3);
        const RedrivePlan plan{
            .action = RedriveAction::Republish, .letters = sqs.all()->letters, .pace = {.keepOrder = true}};
        connectTo(std::move(sqs.client));
        const std::unique_ptr<Preflight> preview(m_session->runs().makePreflight(plan, nullptr));
        preview->setMode(Preflight::Mode::Preview);
        preview->start();
        QTRY_COMPARE(preview->state(), Preflight::State::Finished);
        QVERIFY(preview->report().findings.contains(finding::mayOvertake));
    }

    void attributesFromBeforeAPreviewAreReadAgain()
    {
        StubbedSqs sqs;
        const QStringList names{u"orders"_s};
        QVERIFY(QCoro::waitFor(sqs.client->queuesNamed(names)));
        for (const EpochMs since : {EpochMs(1), QDateTime::currentMSecsSinceEpoch() + 1}) {
            sqs.stub.forget();
            QVERIFY(QCoro::waitFor(sqs.client->cachedQueues(names, since)).value().at(0).policy);
            QCOMPARE(sqs.stub.operations().contains(u"GetQueueAttributes"_s), since > 1);
        }
    }

    void aRunAtSqs_data()
    {
        QTest::addColumn<QString>("halt");
        QTest::newRow("all is well") << QString();
        QTest::newRow("the first dies again") << u"canary-died"_s;
        QTest::newRow("source not told") << u"canary-died"_s;
        QTest::newRow("one is hidden") << u"canary-unchecked"_s;
    }
    void aRunAtSqs()
    {
        QFETCH(const QString, halt);
        StubbedSqs sqs(30);
        const auto letters = sqs.all()->letters;
        auto &dead = sqs.stub.queue(u"orders-dlq"_s).messages;
        auto &live = sqs.stub.queue(u"orders"_s).messages;
        dead.back().elsewhere = halt == u"canary-unchecked";
        int consumed = 0;
        sqs.stub.before = [&](const SqsStub::Request &request) {
            if (halt == u"canary-died" && request.operation == u"DeleteMessage")
                sqs.stub.put(u"orders-dlq"_s, live.front().id, live.front().body);
            if (qstrcmp(QTest::currentDataTag(), "source not told") == 0)
                dead.back().source.clear();
            if (request.operation == u"DeleteMessage" && std::exchange(consumed, 1) == 0)
                live.clear(); // the canary
        };
        connectTo(std::move(sqs.client));
        trustCounts();
        const auto *run = republish(letters, withCanary());
        QCOMPARE(codeName(run->haltReason()), halt);
        QCOMPARE(run->counts().of(RowState::Done), halt.isEmpty() ? 30 : 1);
        QCOMPARE(std::ssize(live) + consumed, run->counts().of(RowState::Done));
        QCOMPARE(dead.empty(), halt.isEmpty());
        QVERIFY(live.empty() || live.front().received == 0);
    }

    void aRunAtEzgh()
    {
        EzghPractice ezgh({.options = everythingConfirmed});
        auto letters = ezgh.all(QString::fromLatin1(practice::ezghnames::dead));
        const auto before = letters.size();
        std::erase_if(letters, [](const DeadLetter &letter) {
            return letter.state == LetterState::InFlight || letter.sourceQueue != u"orders";
        });
        QVERIFY(letters.size() > 10); // more than one receive gives
        connectTo(std::move(ezgh.client));
        trustCounts();
        auto *run = republish(letters, withCanary());
        QCOMPARE(run->haltError().value_or(Error()).code, u"not-consumed"_s);
        run->resume(); // it checks once, and then leaves the decision to the user
        QTRY_COMPARE(run->state(), RedriveRunner::State::Finished);
        QCOMPARE(run->counts().of(RowState::Done), std::ssize(letters));
        QCOMPARE(ezgh.lying(practice::ezghnames::dead).size(), before - letters.size());
    }

    void aReceiptOfEzghThatRunsOutIsRenewed()
    {
        EzghPractice ezgh({.letters = 8, .options = everythingConfirmed});
        const auto letters = ezgh.all(QString::fromLatin1(practice::ezghnames::dead));
        const auto lease = ezgh.client->lease();
        QVERIFY(await(lease->settle(letters.at(1))));
        ezgh.pass(19s);
        QVERIFY(await(lease->settle(letters.at(2))));
        QVERIFY(ezgh.waitedFor() >= 1s);
        QCOMPARE(ezgh.lying(practice::ezghnames::dead).size(), letters.size() - 2);
    }

    void withoutASourceItNeedsADestination()
    {
        StubbedSqs sqs(1);
        sqs.stub.queue(u"orders-dlq"_s).messages.front().source.clear();
        const auto letters = sqs.all()->letters;
        connectTo(std::move(sqs.client));
        QCOMPARE(codeName(republish(letters)->row(0)), u"no-source"_s);
        QCOMPARE(sqs.stub.count(u"SendMessage"_s), 0);
    }

    void aQueueWithAPolicyIsReceivedFromOnceThatWasAccepted()
    {
        StubbedSqs sqs;
        sqs.stub.add(u"last"_s);
        sqs.stub.add(u"orders-dlq"_s, u"last"_s, 5);
        sqs.stub.put(u"orders-dlq"_s, u"m"_s, u"{}"_s);
        QVERIFY(!await(sqs.client->lease()->settle(StubbedSqs::letter(u"m"_s))));
        QCOMPARE(sqs.stub.count(u"ReceiveMessage"_s), 0);
        const auto letters = sqs.all({.queue = u"orders-dlq"_s, .whateverItDoes = true})->letters;
        connectTo(std::move(sqs.client));
        QCOMPARE(republish(letters)->counts().of(RowState::Done), 1);
    }

    void aQueueThatCannotBeAskedRemembersNoIds()
    {
        StubbedSqs sqs;
        sqs.stub.fault(u"GetQueueAttributes"_s, SqsStub::error("AccessDenied", "403 Forbidden"));
        QCOMPARE(await(sqs.client->dedupWindow(u"orders"_s)), std::optional(0s));
    }

    void anErrorOfOneQueueLosesNoneOfAnother()
    {
        StubbedSqs sqs(3);
        sqs.stub.add(u"z"_s, u"z-dlq"_s);
        sqs.stub.add(u"z-dlq"_s);
        connectTo(std::move(sqs.client));
        sqs.stub.removeQueue(u"z-dlq"_s);
        m_session->loader().readAllTheSame();
        QTRY_COMPARE(m_session->loader().state(), LetterLoader::State::Failed);
        QCOMPARE(m_session->letters().total(), 3);
    }

    void whatARemovalHidIsGivenBack()
    {
        StubbedSqs sqs(5);
        sqs.client->setPatience({.poll = 0s, .linger = 1h});
        const auto lease = sqs.client->lease();
        QVERIFY(await(lease->settle(StubbedSqs::letter(u"m-0"_s))));
        QCOMPARE(sqs.stub.hidden(u"orders-dlq"_s), 4);
        const auto giving = sqs.client->giveBack();
        QTRY_VERIFY(giving.isReady());
        QCOMPARE(sqs.stub.hidden(u"orders-dlq"_s), 0);
    }

    void whatIsHiddenForAMomentCanBeTriedAgain()
    {
        StubbedSqs sqs(1);
        const auto letter = sqs.all()->letters.front();
        sqs.stub.queue(u"orders-dlq"_s).messages.front().elsewhere = true;
        connectTo(std::move(sqs.client));
        const auto verdict
            = await(m_session->redriver().execute(RedriveRequest::republish(letter, "{}", letter.home(), true)));
        QCOMPARE(verdict.outcome, Outcome::Failed);
        QCOMPARE(sqs.stub.count(u"SendMessage"_s), 0);
    }

    void aRepeatedPushToAFifoQueueIsNotCalledNew()
    {
        for (const Outcome outcome : {Outcome::Done, Outcome::Duplicate}) {
            StubbedSqs sqs(1); // each time another client, as after a restart
            sqs.stub.add(u"to.fifo"_s).attributes["FifoQueue"_L1] = u"true"_s;
            const auto letter = sqs.all()->letters.front();
            makeSession();
            connectTo(std::move(sqs.client));
            const auto verdict = await(m_session->redriver().execute(
                RedriveRequest::republish(letter, "{}", {u"to.fifo"_s, u"g"_s}, false, true)));
            QCOMPARE(verdict.outcome, outcome);
        }
    }

    void whatEzghListsButDoesNotHandOutIsNotSent()
    {
        namespace names = practice::ezghnames;
        EzghPractice ezgh({.letters = 100, .options = everythingConfirmed});
        ezgh.broker.with([](practice::EzghWorld &world) {
            for (int i = 0; i < 15; ++i)
                world.send(*world.named(names::paymentsDead), {.body = "1", .group = "long"});
        });
        const auto behind = ezgh.all(QString::fromLatin1(names::paymentsDead)).back();
        const auto letters = ezgh.all(QString::fromLatin1(names::dead));
        const auto inFlight = std::ranges::find(letters, LetterState::InFlight, &DeadLetter::state);
        QVERIFY(inFlight != letters.end());
        connectTo(std::move(ezgh.client));
        for (const auto &letter : {behind, *inFlight})
            QCOMPARE(
                await(m_session->redriver().execute(RedriveRequest::republish(letter, "{}", {u"orders"_s, {}}, true)))
                    .outcome,
                Outcome::Failed);
        QVERIFY(ezgh.lying(names::orders).empty());
    }

    void aDeepLetterOfEzghIsReached()
    {
        EzghPractice ezgh({.letters = 1000, .options = everythingConfirmed});
        auto letters = ezgh.all(QString::fromLatin1(practice::ezghnames::dead));
        std::erase_if(letters, [](const DeadLetter &letter) { return letter.state != LetterState::Visible; });
        QVERIFY(letters.size() > 600);
        QVERIFY(await(ezgh.client->lease()->settle(letters.back())));
    }

    void aRunReceivesEachOnceAndBeforeItIsSent()
    {
        StubbedSqs sqs(40);
        sqs.client->setPatience({.poll = 0s, .linger = 1h});
        auto &dead = sqs.stub.queue(u"orders-dlq"_s).messages;
        for (size_t at = 0; at < dead.size(); ++at)
            dead[at].sentAt += qint64(at);
        auto letters = sqs.all()->letters;
        std::ranges::reverse(letters);
        sqs.stub.forget();
        int heldWhenSent = 0;
        sqs.stub.before = [&](const SqsStub::Request &request) {
            const auto original
                = std::ranges::find(dead, request.body["MessageBody"_L1].toString(), &SqsStub::Message::body);
            heldWhenSent += original != dead.end() && !original->hiddenUntil.hasExpired() ? 1 : 0;
        };
        connectTo(std::move(sqs.client));
        QCOMPARE(republish(letters, {.concurrency = 1})->counts().of(RowState::Done), 40);
        QCOMPARE(heldWhenSent, 40);
        QCOMPARE(sqs.stub.count(u"ReceiveMessage"_s), 4);
        QCOMPARE(sqs.stub.queue(u"orders"_s).messages.front().body, uR"({"n":0})"_s);
    }

    void aFailureNeitherHidesALetterNorCallsItGone_data()
    {
        QTest::addColumn<QString>("operation");
        QTest::addColumn<Outcome>("outcome");
        QTest::newRow("push") << u"SendMessage"_s << Outcome::Refused;
        QTest::newRow("removal") << u"DeleteMessage"_s << Outcome::SentNotRemoved;
    }
    void aFailureNeitherHidesALetterNorCallsItGone()
    {
        QFETCH(const QString, operation);
        StubbedSqs sqs(3);
        const auto letter = sqs.all()->letters.front();
        Broker &client = *sqs.client;
        connectTo(std::move(sqs.client));
        sqs.stub.fault(operation, SqsStub::error("InvalidParameterValue"));
        QTEST(
            await(m_session->redriver().execute(RedriveRequest::republish(letter, "{}", letter.home(), true))).outcome,
            "outcome");
        QTRY_COMPARE(sqs.stub.hidden(u"orders-dlq"_s), 0);
        QCOMPARE(await(client.lease()->settle(letter))->status, RemoveStatus::Removed);
    }

    void whoMayNotDeleteDoesNotCopyTheQueue()
    {
        StubbedSqs sqs(30);
        const auto letters = sqs.all()->letters;
        sqs.stub.fault(u"DeleteMessage"_s, SqsStub::error("AccessDenied", "403 Forbidden"), 30);
        connectTo(std::move(sqs.client));
        QCOMPARE(codeName(republish(letters, {.concurrency = 1})->haltReason()), u"cannot-remove"_s);
        QVERIFY(sqs.stub.count(u"SendMessage"_s) < 10);
    }

    void aRunWaitsForWhatIsHeldForAMoment()
    {
        StubbedSqs sqs(1);
        const auto letters = sqs.all()->letters;
        QVERIFY(await(sqs.client->probe()));
        auto clock = std::make_unique<FastClock>(50);
        sqs.stub.before = [&, time = clock.get(), end = clock->now() + 30s](const SqsStub::Request &) {
            for (auto &message : sqs.stub.queue(u"orders-dlq"_s).messages)
                message.elsewhere = time->now() < end;
        };
        RedriveRunner run({.action = RedriveAction::Republish, .letters = letters}, {.broker = u"sqs"_s}, *m_journal,
                          std::move(clock));
        run.redriver().setBroker(sqs.client.get());
        run.start();
        QTRY_COMPARE(run.row(0).state, RowState::Done);
    }

    void finishingARemovalDoesNotReceiveTheWholeQueue()
    {
        StubbedSqs sqs(30);
        const auto letter = sqs.all()->letters.front();
        connectTo(std::move(sqs.client));
        sqs.stub.fault(u"DeleteMessage"_s, SqsStub::error("InvalidParameterValue"));
        QCOMPARE(
            await(m_session->redriver().execute(RedriveRequest::republish(letter, "{}", letter.home(), true))).outcome,
            Outcome::SentNotRemoved);
        QTRY_COMPARE(m_session->policy().unfinished().size(), 1);
        QVERIFY(await(m_session->redriver().resolve(m_session->policy().unfinished().front())).removed);
        QCOMPARE(sqs.stub.queue(u"orders-dlq"_s).messages.back().received, 1);
    }

    void theTraceHeaderSurvivesTheJournalAndTheTrash()
    {
        StubbedSqs sqs;
        sqs.stub.add(u"mail.fifo"_s);
        sqs.stub.put(u"orders-dlq"_s, u"m"_s, u"{}"_s);
        const auto trace = u"Root=1-5f000000-0123456789abcdef01234567"_s;
        sqs.stub.queue(u"orders-dlq"_s).messages.front().trace = trace;
        const auto letter = sqs.all()->letters.front();
        connectTo(std::move(sqs.client));
        auto &redriver = m_session->redriver();
        sqs.stub.fault(u"SendMessage"_s, {});
        QCOMPARE(
            await(redriver.execute(RedriveRequest::republish(letter, "[]", {u"mail.fifo"_s, u"g"_s}, true))).outcome,
            Outcome::Unknown);
        QTRY_COMPARE(m_session->policy().unfinished().size(), 1);
        const auto entry = m_session->policy().unfinished().front();
        QVERIFY(await(redriver.resolve(entry)).removed);
        QCOMPARE(sqs.stub.queue(u"mail.fifo"_s).messages.at(0).trace, trace);

        JournalArchive archive(*m_journal);
        const auto trashed = await(archive.letter(entry.id));
        QVERIFY(trashed);
        QCOMPARE(await(redriver.execute(test::pushRequest(*trashed, "{}", letter.home(), true))).outcome,
                 Outcome::Done);
        QCOMPARE(sqs.stub.queue(u"orders"_s).messages.at(0).trace, trace);
    }

    void aDryRunKnowsWhatTheDestinationRefuses_data()
    {
        QTest::addColumn<QString>("queue");
        for (const char *queue : {"missing", "to.fifo", "small"})
            QTest::newRow(queue) << QString::fromLatin1(queue);
    }
    void aDryRunKnowsWhatTheDestinationRefuses()
    {
        QFETCH(const QString, queue);
        StubbedSqs sqs;
        sqs.stub.put(u"orders-dlq"_s, u"m"_s, QString(2000, u'x'));
        sqs.stub.add(u"to.fifo"_s).attributes["FifoQueue"_L1] = u"true"_s;
        sqs.stub.add(u"small"_s).attributes["MaximumMessageSize"_L1] = u"1024"_s;
        RedrivePlan plan{.action = RedriveAction::Republish, .letters = sqs.all()->letters};
        plan.to = Destination{queue, {}};
        connectTo(std::move(sqs.client));
        auto *dry = m_session->runs().makePreflight(plan, m_session.get());
        dry->start();
        QTRY_COMPARE(dry->counts().of(RowState::Refused), 1);
        auto *run = m_session->runs().make(plan);
        run->start();
        QTRY_COMPARE(run->counts().of(RowState::Refused), 1);
        QCOMPARE(codeName(dry->row(0)), codeName(run->row(0)));
    }

    void aDeleteThatTakesAnotherMessageUpdatesTheList()
    {
        DeadLetter other = sampleLetter(8);
        other.transactionId = sampleLetter(1).transactionId;
        FakeBroker *broker = open(made());
        broker->setLetters({sampleLetter(1), other});
        broker->removes.always([broker](const auto &...) -> Result<RemoveReceipt> {
            broker->setLetters({});
            return RemoveReceipt();
        });
        m_session->loader().load({.queue = u"orders"_s});
        QTRY_VERIFY(m_session->loader().tellsAll());
        QCOMPARE(m_session->letters().total(), 2);
        auto request = RedriveRequest::remove(sampleLetter(1), {});
        request.overrides = Overrides::ofSideEffects(u"force").value_or(Overrides());
        QCOMPARE(await(m_session->redriver().execute(request)).outcome, Outcome::Done);
        QTRY_COMPARE(m_session->letters().total(), 0);
    }

    void aPreviewListsAgainOnlyIfADeleteCanCascade()
    {
        auto owned = made();
        auto info = owned->info();
        info.capabilities.replay = ReplayKind::AtomicMove;
        owned->setInfo(info);
        auto *broker = open(std::move(owned));
        DeadLetter letter = sampleLetter(7); // in the partition of number 0
        letter.unknownFields = {u"priority"_s};
        broker->setLetters({sampleLetter(0, u"orders"_s, u"audit"_s), letter});
        const auto listed = PlannedLetters::of({LetterEntry::of(letter)});
        const auto effectsOf = [this](const RedrivePlan &plan) {
            auto *preview = m_session->runs().makePreflight(plan, m_session.get());
            preview->setMode(Preflight::Mode::Preview);
            preview->start();
            const bool ended = QTest::qWaitFor([&] { return preview->state() == Preflight::State::Finished; });
            return ended ? preview->report().findings : Findings();
        };
        for (const auto &group : {std::optional<QString>(), std::optional(u"billing"_s)}) {
            m_session->loader().load({.queue = u"orders"_s, .group = group});
            QTRY_VERIFY(m_session->loader().tellsAll());
            broker->pages.hold(); // a preview that lists would not finish
            for (const RedrivePlan &plan :
                 {RedrivePlan{.action = RedriveAction::Replay, .letters = listed},
                  RedrivePlan::of(RedriveRequest::republish(letter, "{}", letter.home(), false)),
                  RedrivePlan{.action = RedriveAction::Republish, .letters = listed, .removeOriginal = false}}) {
                const auto effects = effectsOf(plan);
                QVERIFY(effects.contains(finding::presenceUnchecked));
                QVERIFY(effects.contains(group ? finding::mayOvertake : finding::overtakes));
                QCOMPARE(effects.contains(finding::unknownFields), plan.pushes());
            }
            broker->openAll();
            const auto effects = effectsOf({.action = RedriveAction::Republish, .letters = listed});
            QVERIFY(effects.contains(finding::overtakes) && !effects.contains(finding::presenceUnchecked));
        }
    }

    void aDepthThatWasNotToldIsNotTheOneBefore()
    {
        StubbedSqs sqs(3);
        sqs.stub.add(u"z"_s, u"z-dlq"_s);
        sqs.stub.add(u"z-dlq"_s);
        QCOMPARE(await(sqs.client->depth()).value().at(0).depth, std::optional<qint64>(3));
        sqs.stub.denied = {u"GetQueueAttributes:orders-dlq"_s};
        QVERIFY(!await(sqs.client->depth()).value().at(0).depth);
    }

    void aTimerThatEndsEarlyDoesNotLoseTheLetter()
    {
        EzghPractice ezgh({.letters = 8, .options = everythingConfirmed});
        const auto letter = ezgh.all(QString::fromLatin1(practice::ezghnames::dead)).at(1);
        const auto lease = ezgh.client->lease();
        QVERIFY(await(lease->reserve(letter)) == Reservation::Held);
        ezgh.pass(15s);
        ezgh.client->setClock({.wait = [&](std::chrono::milliseconds time) {
            ezgh.pass(time - time / 20); // as Qt::CoarseTimer may
            return []() -> QCoro::Task<bool> { co_return true; }();
        }});
        QVERIFY(await(lease->settle(letter)));
    }
};

QTEST_GUILESS_MAIN(DeadLetterQueuesTest)
#include "tst_deadletterqueues.moc"
