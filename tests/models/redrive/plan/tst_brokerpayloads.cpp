// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "models/redrive/runnerfixture.h"

#include "redrive/plan/brokerpayloads.h"
#include "redrive/plan/planreader.h"
#include "redrive/plan/runlauncher.h"
#include "redrive/preflight/preflight.h"

#include <QFile>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::await;
using test::sampleLetter;
using namespace dlo::test::redrive;

//! A large replay or delete keeps its plan without payloads, and still puts every payload into the trash.
class BrokerPayloadsTest : public QObject, protected RunnerFixture
{
    Q_OBJECT

    [[nodiscard]] SavedPlan large(RedriveAction action) const
    {
        return {.head = {.action = action, .reason = u"test data"_s},
                .letters = m_plan.letters,
                .payloadBytes = planfile::payloadsHeld + 1};
    }
    template <typename Plan>
    Result<void> launch(const Plan &plan, std::optional<EpochMs> at = std::nullopt)
    {
        const auto makeRunner = [this](RedrivePlan made) {
            m_plan = std::move(made);
            return &make();
        };
        return await(RunLauncher::create(plan, makeRunner, *m_journal, RunKeeper::Attended::Yes)->launch(at));
    }
    //! Begins a run that never sends, and leaves it.
    void interrupt(const SavedPlan &plan)
    {
        QVERIFY(launch(plan, EpochMs(4'000'000'000'000)));
        m_runner.reset();
    }
    Result<RunKeeper::Rest> takeRest()
    {
        const auto runs = await(m_journal->interruptedRuns());
        if (!runs || runs->size() != 1)
            return fail({.code = u"not one run"_s});
        return await(RunKeeper::take(m_journal.get(), runs->front().id));
    }
    [[nodiscard]] QByteArray keptPlan()
    {
        QFile file(await(m_journal->runs())->front().planFile);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }
    void verifyTrash(int letters)
    {
        const auto entries = await(m_journal->entries());
        int done = 0;
        for (const JournalEntry &entry : *entries) {
            if (entry.step != Step::Done)
                continue;
            ++done;
            const int number = entry.letter.rowId.section(u'-', -1).toInt();
            const auto kept = await(m_journal->kept(entry.id));
            QCOMPARE(kept->payload.bytes(), sampleLetter(number).payload.bytes());
            QCOMPARE(kept->error, sampleLetter(number).error);
        }
        QCOMPARE(done, letters);
    }

private Q_SLOTS:
    void init()
    {
        setUp(10);
        m_broker->setPageSize(4);
    }
    void cleanup() { tearDown(); }

    void aNewRunUsesThePayloadsInMemory()
    {
        QVERIFY(launch(large(RedriveAction::Replay)));
        QVERIFY(reaches(RedriveRunner::State::Finished));
        QCOMPARE(m_broker->pages.count(), 0);
        verifyTrash(10);
    }

    void resumesWithPayloadsForTheTrash_data()
    {
        QTest::addColumn<RedriveAction>("action");
        QTest::newRow("replay") << RedriveAction::Replay;
        QTest::newRow("remove") << RedriveAction::Remove;
    }
    void resumesWithPayloadsForTheTrash()
    {
        QFETCH(const RedriveAction, action);
        interrupt(large(action));
        QVERIFY(keptPlan().contains("\"payloadsAtBroker\":true"));
        QVERIFY(!keptPlan().contains("orderId"));
        QVERIFY(await(m_broker->remove(sampleLetter(3))));
        const auto rest = takeRest();
        QVERIFY(rest);

        Preflight preflight(rest->plan.redrivePlan(), origin, *m_journal);
        preflight.setBroker(m_broker.get());
        preflight.start();
        QTRY_COMPARE(preflight.state(), Preflight::State::Finished);
        QCOMPARE(preflight.report().irreversible, 0);

        QVERIFY(launch(*rest));
        QVERIFY(reaches(RedriveRunner::State::Finished));
        QCOMPARE(count(RowState::Gone), 1);
        verifyTrash(9);
    }

    void aLetterThatCannotBeReadIsNotRemoved()
    {
        interrupt(large(RedriveAction::Replay));
        const auto rest = takeRest();
        QVERIFY(rest);
        m_broker->pages.always([](const LetterQuery &, const LetterCursor &) -> Result<LetterPage> {
            return LetterPage{.letters = {sampleLetter(1)}, .unreadable = {sampleLetter(2).key()}};
        });
        QVERIFY(launch(*rest));
        QVERIFY(reaches(RedriveRunner::State::Finished));
        QCOMPARE(count(RowState::Refused), 9);
        QCOMPARE(m_broker->replays.count(), 1);
        verifyTrash(1);
    }

    void aLetterThatMayNowBeDecryptedIsNotRemoved()
    {
        interrupt(large(RedriveAction::Remove));
        const auto rest = takeRest();
        QVERIFY(rest);
        auto letters = m_broker->lettersThere();
        letters.front().protection = Protection::DecryptedByBroker;
        letters.front().protectionAssumed = true;
        m_broker->setLetters(letters);
        QVERIFY(launch(*rest));
        QVERIFY(reaches(RedriveRunner::State::Finished));
        QCOMPARE(count(RowState::Refused), 1);
        QVERIFY(m_broker->isThere(letters.front().key()));
        verifyTrash(9);
    }

    void staysResumableWhenTheListFails()
    {
        interrupt(large(RedriveAction::Replay));
        auto rest = takeRest();
        QVERIFY(rest);
        m_broker->pages.failNext({.kind = ErrorKind::Network});
        QCOMPARE(launch(*rest).error_or(Error()).code, u"payloads-not-read"_s);
        m_runner->cancel();
        QCOMPARE(m_broker->replays.count(), 0);
        rest = takeRest();
        QVERIFY(rest);
        m_runner.reset(); // must not give up the run that was taken again
        QVERIFY(await(m_journal->interruptedRuns())->empty());
        QVERIFY(launch(*rest));
        QVERIFY(reaches(RedriveRunner::State::Finished));
        verifyTrash(10);
    }

    void otherPlansKeepTheirPayloads()
    {
        const Capabilities can = m_broker->info().capabilities;
        SavedPlan plan = large(RedriveAction::Replay);
        QVERIFY(brokerpayloads::mayLeaveOut(plan, can));
        Capabilities other = can;
        other.reading = ReadEffect::Received;
        QVERIFY(!brokerpayloads::mayLeaveOut(plan, other));
        other = can;
        other.identity = Identity::Weak;
        QVERIFY(!brokerpayloads::mayLeaveOut(plan, other));
        QVERIFY(!brokerpayloads::mayLeaveOut(large(RedriveAction::Republish), can));
        plan.whole = [](const DeadLetter &letter) { return letter; };
        QVERIFY(!brokerpayloads::mayLeaveOut(plan, can));

        plan = large(RedriveAction::Replay);
        plan.payloadBytes = planfile::payloadsHeld;
        interrupt(plan);
        QVERIFY(!keptPlan().contains("\"payloadsAtBroker\":true"));
        QVERIFY(keptPlan().contains("orderId"));
    }

    void storedPlansRun_data()
    {
        QTest::addColumn<int>("version");
        QTest::newRow("with payloads") << 2;
        QTest::newRow("payloads at the broker") << 3;
    }
    void storedPlansRun()
    {
        QFETCH(const int, version);
        const auto plan = openPlan({.file = QStringLiteral(DLO_TEST_DATA "/plans/version-%1.plan.jsonl").arg(version)});
        QVERIFY(plan);
        QCOMPARE(plan->head.payloadsAtBroker, version == 3);
        QVERIFY(launch(*plan));
        QVERIFY(reaches(RedriveRunner::State::Finished));
        verifyTrash(2);
    }
};

QTEST_GUILESS_MAIN(BrokerPayloadsTest)
#include "tst_brokerpayloads.moc"
