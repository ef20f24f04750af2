// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "queenworld.h"

#include "brokers/findingtypes.h"
#include "journal/journalworker.h"
#include "redrive/pacing/canarytrial.h"
#include "support/fakebroker.h"

using namespace dlo;
using namespace dlo::test;
using namespace std::chrono_literals;
using Status = ConsumerProgress::Status;

//! How the answers of a broker become a verdict. Each check has a new Verifier, as in a new process.
class VerifierTest : public QObject
{
    Q_OBJECT

    std::unique_ptr<Operator> m_who;
    std::unique_ptr<FakeBroker> m_broker;
    Result<ConsumerProgress> m_answer;
    ProgressHistory m_history; //!< as the broker last got it
    EpochMs m_elapsed = 0;

    [[nodiscard]] RedrivePlan plan() const
    {
        return {.action = RedriveAction::Republish, .letters = m_broker->lettersThere()};
    }
    void sendAll() { QCOMPARE(m_who->run(plan(), *m_broker)->counts().of(RowState::Done), 2); }
    Verdict sendOne(Broker &broker, const RedriveRequest &request)
    {
        Redriver redriver(m_who->origin, m_who->journal);
        redriver.setBroker(&broker);
        return await(redriver.execute(request));
    }
    Verifier loaded(Broker &broker, const Verifier::Scope &scope = {})
    {
        Verifier verifier(m_who->journal, m_who->origin.broker,
                          [this] { return QDateTime::currentMSecsSinceEpoch() + m_elapsed; });
        await(verifier.load(&broker, scope)).value();
        return verifier;
    }
    //! What the journal has afterwards.
    Verification check(const Result<ConsumerProgress> &answer, Verifier::Reading reading = Verifier::Reading::All)
    {
        m_answer = answer;
        Verifier verifier = loaded(*m_broker, {.rechecksHeld = true});
        await(verifier.readProgress(m_broker.get())).value();
        await(verifier.conclude(m_broker.get(), reading)).value();
        const RedriveId id = verifier.redrives().begin()->first;
        Verification stored = await(callJournal(&m_who->journal, verificationstore::read, id)).value().result;
        stored.failedAgain = std::ssize(verifier.failures());
        return stored;
    }
    static ConsumerProgress estimate() { return {.isEstimated = true}; }
    static ConsumerProgress with(Status status) { return {.status = status, .queue = u"orders"_s}; }

private Q_SLOTS:
    void init()
    {
        m_elapsed = 0;
        m_history = {};
        m_who = std::make_unique<Operator>();
        m_broker = std::make_unique<FakeBroker>();
        m_broker->setLetters({sampleLetter(2), sampleLetter(1)});
        m_broker->progressAnswer = [this](const DestinationCopies &, ProgressHistory &history, EpochMs) {
            m_history = history;
            history.samples["count"_L1] = history.samples["count"_L1].toInt() + 1;
            return m_answer;
        };
    }
    void cleanup()
    {
        m_broker.reset();
        m_who.reset();
    }

    void anObservationIsFinal()
    {
        sendAll();
        QCOMPARE(check({}).text(), u"Held (observed)"_s);
        QCOMPARE(check(with(Status::NoConsumer)).text(), u"Held (observed)"_s);
    }

    void consumedCopiesAreReportedBeforeTheyHaveHeld()
    {
        sendAll();
        const EpochMs until = QDateTime::currentMSecsSinceEpoch() + 200'000;
        Verification result = check(ConsumerProgress{.status = Status::InFlight, .ahead = 0, .until = until});
        QVERIFY2(result.text().startsWith(u"Waiting: consumed, none seen back yet ("_s), qPrintable(result.text()));
        QVERIFY(result.advice().contains(u"retry time"_s));
        result.combine(Verification::of(with(Status::InFlight))); // in another destination
        QVERIFY(result.text().contains(u"may still be in flight"_s));
    }

    void heldWaitsForTheRetryTimeThatTheOriginalsShow_data()
    {
        QTest::addColumn<bool>("isSetByUser");
        QTest::newRow("shown") << false;
        QTest::newRow("set") << true;
    }
    void heldWaitsForTheRetryTimeThatTheOriginalsShow()
    {
        QFETCH(const bool, isSetByUser);
        std::vector letters{sampleLetter(2, u"orders"_s, {}), sampleLetter(1, u"orders"_s, {})};
        for (DeadLetter &letter : letters)
            letter.enqueuedAt = letter.failedAt.value_or(0) - 600'000;
        m_broker->setLetters(letters);
        if (isSetByUser)
            m_broker->setRetryTimes({{u"orders"_s, 0s}});
        sendAll();
        m_elapsed = 300'000;
        QCOMPARE(check({}).reason, isSetByUser ? Verification::Reason::None : Verification::Reason::InFlight);
        m_elapsed = 700'000;
        QCOMPARE(check({}).text(), u"Held (observed)"_s);
    }

    void anEstimateIsWithdrawnAndCanHoldAgain()
    {
        sendAll();
        for (const auto reading : {Verifier::Reading::None, Verifier::Reading::All}) {
            QCOMPARE(check(estimate()).text(), u"Held (estimated)"_s);
            m_elapsed += 3'600'000;
            QCOMPARE(check(with(Status::NoConsumer), reading).reason, Verification::Reason::NoConsumer);
            QCOMPARE(check(estimate(), Verifier::Reading::None).state(), Verification::State::Waiting);
        }
        QCOMPARE(m_history.samples["count"_L1].toInt(), 5);
    }

    void missingCountsDoNotWithdrawAnEstimate()
    {
        sendAll();
        check(estimate());
        QCOMPARE(check(with(Status::NoCounts)).text(), u"Held (estimated)"_s);
        QCOMPARE(check(fail({.kind = ErrorKind::Network})).text(), u"Held (estimated)"_s);
    }

    void anEstimateIsPolledForTenMinutes()
    {
        sendAll();
        check(estimate());
        QVERIFY(loaded(*m_broker).redrives().begin()->second.isChecked);
        m_elapsed = 600'000;
        QVERIFY(!loaded(*m_broker).redrives().begin()->second.isChecked);
    }

    void aHeldRunIsLookedUpAndNotLoaded_data()
    {
        QTest::addColumn<QString>("origin");
        QTest::newRow("its own DLQ") << u"orders"_s;
        QTest::newRow("another DLQ") << u"invoices"_s;
        QTest::newRow("all DLQs") << QString();
    }
    void aHeldRunIsLookedUpAndNotLoaded()
    {
        QFETCH(const QString, origin);
        sendAll();
        check({});
        m_elapsed = 3'600'000;
        Verifier verifier = loaded(*m_broker, {.origins = origin.isEmpty() ? QSet<QString>() : QSet{origin}});
        const Verifier::Redrive &run = verifier.redrives().begin()->second;
        QCOMPARE(verifier.dlqs(), QSet{u"orders"_s});
        QVERIFY(!run.isChecked);

        std::vector page{sampleLetter(3), sampleLetter(4)};
        const auto search = [&] { await(verifier.search(&page).then([] { return true; })); };
        search();
        QCOMPARE(run.entries.size(), 0);

        page[1].transactionId = m_broker->stored().back().transactionId;
        page[1].failedAt = QDateTime::currentMSecsSinceEpoch();
        for (int read = 0; read < 2; ++read) {
            search();
            QCOMPARE(run.entries.size(), 1);
            QCOMPARE(verifier.failures().size(), 1U);
        }
        QCOMPARE(await(m_who->journal.entry(run.entries.front()))->diedAs, page[1].key());
    }

    void anEstimateWithoutSamplesStays()
    {
        const auto stored = TrackedProgress::fromJson({{u"passedAt"_s, 7}, {u"estimated"_s, true}, {u"depth"_s, 0}});
        QCOMPARE(stored.leftAt, std::optional<EpochMs>(7));
        QVERIFY(stored.isEstimated && !TrackedProgress::fromJson(stored.toJson()).canBeWithdrawn());
    }

    void copiesThatLeftUnconsumedAreSearchedFor()
    {
        sendAll();
        QCOMPARE(check(with(Status::NotConsumed), Verifier::Reading::None).state(), Verification::State::Waiting);
        const Verification unconsumed = check(with(Status::NotConsumed));
        QCOMPARE(unconsumed.state(), Verification::State::CannotTell);
        QCOMPARE(codeName(unconsumed.reason), u"not-consumed"_s);

        DeadLetter again = sampleLetter(3);
        again.transactionId = m_broker->stored().front().transactionId;
        again.failedAt = QDateTime::currentMSecsSinceEpoch();
        m_broker->setLetters({again});
        QCOMPARE(check(with(Status::NotConsumed)).failedAgain, 1);
    }

    void theBaselineIsFromBeforeTheFirstCopy_data()
    {
        QTest::addColumn<bool>("isRun");
        QTest::newRow("a run") << true;
        QTest::newRow("one message") << false;
    }
    void theBaselineIsFromBeforeTheFirstCopy()
    {
        QFETCH(const bool, isRun);
        m_broker->baselineAnswer = {{u"consumed"_s, 40}};
        m_broker->pushes.always([this](const PushItem &item) -> Result<PushReceipt> {
            m_broker->baselineAnswer = {{u"consumed"_s, 41}};
            return m_broker->store(item);
        });
        if (isRun)
            sendAll();
        else
            sendOne(*m_broker, {.action = RedriveAction::Republish, .letter = sampleLetter(1), .payload = "{}"});
        check(with(Status::Backlog));
        QCOMPARE(m_history.baseline["consumed"_L1].toInt(), 40);
    }

    void everyGroupWhoseDeadLetterWasRemovedCounts_data()
    {
        using enum practice::Profile;
        QTest::addColumn<practice::Profile>("profile");
        QTest::addColumn<RedriveAction>("action");
        QTest::addColumn<QString>("selected");
        for (const auto profile : {Pg14, Pg16, Raft2}) {
            QTest::addRow("%d: replay", int(profile)) << profile << RedriveAction::Replay << QString();
            QTest::addRow("%d: republish", int(profile)) << profile << RedriveAction::Republish << QString();
            QTest::addRow("%d: one group", int(profile)) << profile << RedriveAction::Republish << u"billing"_s;
        }
    }
    void everyGroupWhoseDeadLetterWasRemovedCounts()
    {
        QFETCH(const practice::Profile, profile);
        QFETCH(const RedriveAction, action);
        QFETCH(const QString, selected);
        QueenWorld world(profile);
        world.bury(u"T"_s, "{}", {u"billing"_s, u"audit"_s});
        RedrivePlan both{.action = action, .letters = world.letters(selected)};
        both.overrides = Overrides::ofSideEffects(u"allow").value_or(Overrides());
        QCOMPARE(m_who->run(both, *world.client)->state(), RedriveRunner::State::Finished);
        const Verifier verifier = loaded(*world.client);
        QCOMPARE(verifier.redrives().begin()->second.destinations.at(world.queue).groups,
                 QSet<QString>({u"billing"_s, u"audit"_s}));
    }

    void aCanaryWaitsForAStatedRetryTime_data()
    {
        QTest::addColumn<Status>("status");
        QTest::addColumn<bool>("waits");
        QTest::newRow("retries") << Status::InFlight << true;
        QTest::newRow("a long backlog") << Status::Backlog << false;
    }
    void aCanaryWaitsForAStatedRetryTime()
    {
        QFETCH(const Status, status);
        QFETCH(const bool, waits);
        CanaryTrial trial(Canary(), CanaryWatch(m_who->journal, m_who->origin.broker));
        const auto run
            = m_who->run({.action = RedriveAction::Republish, .letters = std::vector{sampleLetter(1)}}, *m_broker);
        trial.noteSent(*run->row(0).verdict, sampleLetter(1));
        trial.beginWait(0s);
        m_answer = ConsumerProgress{.status = status, .until = QDateTime::currentMSecsSinceEpoch() + 2'700'000};
        QVERIFY(!await(trial.check(m_broker.get(), 1min)).value());
        QCOMPARE(await(trial.check(m_broker.get(), 40min)).has_value(), waits);
        QCOMPARE(await(trial.check(m_broker.get(), 60min)).error_or(Error()).code, u"not-consumed"_s);
    }

    void aCanaryFindsAFailureDuringALongWait()
    {
        CanaryTrial trial(Canary(), CanaryWatch(m_who->journal, m_who->origin.broker));
        const auto run
            = m_who->run({.action = RedriveAction::Republish, .letters = std::vector{sampleLetter(1)}}, *m_broker);
        trial.noteSent(*run->row(0).verdict, sampleLetter(1));
        trial.beginWait(0s);
        m_answer
            = ConsumerProgress{.status = Status::InFlight, .until = QDateTime::currentMSecsSinceEpoch() + 2'700'000};
        QVERIFY(!await(trial.check(m_broker.get(), 1min)).value());
        QVERIFY(trial.status()->advice().contains(u"retry time"_s));
        DeadLetter again = sampleLetter(9);
        again.transactionId = m_broker->stored().back().transactionId;
        again.failedAt = QDateTime::currentMSecsSinceEpoch();
        m_broker->setLetters({again});
        QVERIFY(!await(trial.check(m_broker.get(), 5min)).value());
        QCOMPARE(await(trial.check(m_broker.get(), 6min)).value(), 1);
    }

    void thePreviewStatesTheWaitOrTheObstacle()
    {
        RedrivePlan careful = plan();
        careful.pace.canary = Canary();
        const auto textOf = [&](const FindingType &type) {
            const auto preview = m_who->preflight(careful, *m_broker);
            const Finding *found = preview->report().findings.find(type);
            return found ? found->text() : QString();
        };
        QCOMPARE(textOf(finding::canaryDuration), QString());
        m_broker->forecastAnswer = {.durationMs = 1'800'000, .reason = u"retries are slow"_s};
        QVERIFY(textOf(finding::canaryDuration).contains("30 min"_L1));
        QCOMPARE(textOf(finding::canaryUnverifiable), QString());
        m_broker->forecastAnswer = {.outcome = with(Status::NoConsumptionCounts), .reason = u"statistics are off"_s};
        QVERIFY(textOf(finding::canaryUnverifiable).contains("statistics are off"_L1));
    }
};

QTEST_GUILESS_MAIN(VerifierTest)
#include "tst_verifier.moc"
