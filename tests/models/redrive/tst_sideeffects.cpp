// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// What an action does to other dead letters, to order and to secrets, checked at the practice broker.

#include "models/redrive/queenworld.h"
#include "payload/document/envelope.h"
#include "redrive/plan/savedplan.h"
#include "practice/practicekey.h"
#include "redrive/plantotals.h"
#include "redrive/transactionid.h"
#include "support/fakebroker.h"
#include "support/pushrequest.h"
#include "redrive/unfinishedbatch.h"
#include "messages/list/entrylist.h"
#include "redrive/pacing/canarywatch.h"

using namespace dlo;
using namespace dlo::test;
using practice::Fault;
using practice::Profile;

namespace {
RedrivePlan repair(const QueenWorld &world, std::vector<DeadLetter> letters)
{
    RedrivePlan plan{.action = RedriveAction::Republish, .letters = std::move(letters)};
    plan.payload = payloadByChange(Change::of({.steps = {step::Merge{R"({"v":3})"}}}).value());
    plan.pace = defaultPace(plan.action, world.client->info().capabilities, plan.letters);
    return plan;
}

QByteArray numbered(int number, int version = 7)
{
    return R"({"n":)" + QByteArray::number(number) + R"(,"v":)" + QByteArray::number(version) + '}';
}

QByteArray filesOf(const QTemporaryDir &dir)
{
    QByteArray all;
    for (const QFileInfo &info : QDir(dir.path()).entryInfoList(QDir::Files)) {
        if (QFile file(info.filePath()); file.open(QIODevice::ReadOnly))
            all += file.readAll();
    }
    return all;
}

void addProfiles(std::initializer_list<Profile> profiles)
{
    QTest::addColumn<Profile>("profile");
    for (const Profile profile : profiles)
        QTest::addRow("profile %d", int(profile)) << profile;
}

Verdict execute(Operator &who, Broker &broker, const RedriveRequest &request)
{
    Redriver redriver(who.origin, who.journal);
    redriver.setBroker(&broker);
    return await(redriver.execute(request));
}

Verdict resolveFirst(Operator &who, Broker &broker)
{
    Redriver redriver(who.origin, who.journal);
    redriver.setBroker(&broker);
    return await(redriver.resolve(await(who.journal.unfinished()).value().at(0)));
}
} // namespace

class SideEffectsTest : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void wholeSelectionIsChecked()
    {
        QueenWorld world(Profile::Pg16);
        // Only the oldest, at the end of the list, are dead for audit too.
        for (int i = 0; i < 230; ++i)
            world.bury(u"t%1"_s.arg(i), numbered(i),
                       i < 24 ? QStringList{u"billing"_s, u"audit"_s} : QStringList{u"billing"_s});
        RedrivePlan plan{.action = RedriveAction::Remove, .letters = world.letters(u"billing"_s), .reason = u"test"_s};
        Operator who;
        const auto preview = who.preflight(plan, *world.client, Preflight::Mode::Preview);
        QVERIFY(preview->report().findings.hasHarm(finding::sideEffects));
        QCOMPARE(preview->report().findings.countOf(finding::sideEffects), 24);

        QCOMPARE(who.run(plan, *world.client)->counts().of(RowState::Skipped), 24);
        QCOMPARE(world.server.deadLetters(world.queue, u"audit"_s), 24);

        plan.overrides = Overrides::ofSideEffects(u"allow").value_or(Overrides());
        QCOMPARE(who.preflight(plan, *world.client, Preflight::Mode::Preview)->report().alsoRemoved,
                 (QMap<QString, qsizetype>{{u"audit"_s, 24}}));
        QCOMPARE(who.run(plan, *world.client)->counts().alsoRemoved, 24);
        QCOMPARE(world.server.deadLetters(world.queue), 0);
        QCOMPARE(who.trash().size(), 254);
    }

    void skippedMessageIsOvertaken()
    {
        QueenWorld world(Profile::Pg16);
        world.bury(u"first"_s, numbered(1), {u"billing"_s, u"audit"_s});
        world.bury(u"second"_s, numbered(2), {u"billing"_s});
        RedrivePlan plan = repair(world, world.letters(u"billing"_s));
        plan.overrides = Overrides::ofSideEffects(u"skip").value_or(Overrides());
        Operator who;
        QCOMPARE(who.run(plan, *world.client)->overtaken(), 1);
    }

    void canaryDoesNotTakeAFailedLookupForAMissingDlq()
    {
        QueenWorld world(Profile::Pg16);
        world.bury(u"T"_s, numbered(1), {u"billing"_s});
        const auto letters = world.letters();
        Operator who;
        CanaryWatch watch(who.journal, who.origin.broker);
        const auto run = who.run(repair(world, letters), *world.client);
        world.client->close();
        const auto failed = await(watch.check(world.client.get(), {{*run->row(0).verdict, letters.front()}}));
        QCOMPARE(failed.error_or(Error()).kind, ErrorKind::Cancelled);
    }

    void previewCountsRowsThatGoWithAnother()
    {
        QueenWorld world(Profile::Pg16);
        for (const int number : {1, 2})
            world.bury(u"T"_s, numbered(number), {u"billing"_s, u"audit"_s});
        Operator who;
        const auto preview = who.preflight(repair(world, world.letters()), *world.client, Preflight::Mode::Preview);
        QCOMPARE(preview->counts().of(RowState::Done), 2);
        QCOMPARE(preview->report().withOthers.matched(), 2);
    }

    void reusedIdIsAnotherMessage_data() { addProfiles({Profile::Pg14, Profile::Pg16, Profile::Raft2}); }
    void reusedIdIsAnotherMessage()
    {
        QFETCH(const Profile, profile);
        QueenWorld world(profile);
        world.bury(u"T"_s, numbered(1), {u"billing"_s});
        world.bury(u"T"_s, numbered(2), {u"billing"_s});
        const auto both = world.letters();
        QCOMPARE(totalsOf(both).onePerMessage.size(), 2U);
        Operator who;
        const auto verdict
            = execute(who, *world.client, RedriveRequest::republish(both.front(), "{}", both.front().home(), true));
        QCOMPARE(verdict.code, VerdictCode::SharedId);
        QCOMPARE(world.server.deadLetters(world.queue), 2);
        QVERIFY(world.arrived().isEmpty());

        QCOMPARE(who.run(repair(world, both), *world.client)->counts().of(RowState::Done), 2);
        QCOMPARE(world.arrived(), (QByteArrayList{numbered(1, 3), numbered(2, 3)}));
        QCOMPARE(world.server.deadLetters(world.queue), 0);
        QCOMPARE(who.trash().size(), 2);
        QCOMPARE(await(who.journal.stepsOfRun(1)).value().values(), (QList{Step::Done, Step::Done}));
    }

    void reusedIdInAnotherGroupWasNotSentBefore()
    {
        QueenWorld world(Profile::Pg16);
        world.bury(u"T"_s, numbered(1), {u"billing"_s});
        Operator who;
        QCOMPARE(who.run(repair(world, world.letters()), *world.client)->row(0).state, RowState::Done);
        world.bury(u"T"_s, numbered(2), {u"audit"_s});
        const RedrivePlan plan = repair(world, world.letters());
        QCOMPARE(who.preflight(plan, *world.client)->row(0).state, RowState::Done);
        QCOMPARE(who.run(plan, *world.client)->row(0).state, RowState::Done);
        QCOMPARE(world.arrived(), (QByteArrayList{numbered(1, 3), numbered(2, 3)}));
    }

    void failedSharedDeleteCanBeResolved_data()
    {
        QTest::addColumn<bool>("isForced");
        QTest::newRow("both selected") << false;
        QTest::newRow("forced") << true;
    }
    void failedSharedDeleteCanBeResolved()
    {
        QFETCH(const bool, isForced);
        QueenWorld world(Profile::Raft2);
        world.bury(u"T"_s, numbered(1), {u"billing"_s});
        world.bury(u"T"_s, numbered(2), {u"billing"_s});
        auto letters = world.letters();
        letters.resize(isForced ? 1 : 2);
        RedrivePlan plan = repair(world, letters);
        plan.overrides = Overrides::ofSideEffects(isForced ? u"force" : u"allow").value_or(Overrides());
        Operator who;
        world.server.arm(Fault::DeleteFails);
        QCOMPARE(who.run(plan, *world.client)->counts().of(RowState::SentNotRemoved), std::ssize(letters));
        QCOMPARE(world.server.deadLetters(world.queue), 2);
        QCOMPARE(resolveFirst(who, *world.client).outcome, Outcome::Done);
        QCOMPARE(world.server.deadLetters(world.queue), 0);
        QCOMPARE(world.arrived().size(), std::ssize(letters));
        QCOMPARE(who.trash().size(), 2);
        QVERIFY(await(who.journal.unfinished()).value().empty());
    }

    void failedDeleteWaitsForALaterMessageWithItsId()
    {
        QueenWorld world(Profile::Raft2);
        world.bury(u"T"_s, numbered(1), {u"billing"_s});
        Operator who;
        world.server.arm(Fault::DeleteFails);
        QCOMPARE(who.run(repair(world, world.letters()), *world.client)->row(0).state, RowState::SentNotRemoved);
        world.bury(u"T"_s, numbered(2), {u"billing"_s});
        QCOMPARE(resolveFirst(who, *world.client).code, VerdictCode::RemovalDeferred);
        QCOMPARE(world.server.deadLetters(world.queue), 2);
        const auto run = who.run(repair(world, world.letters()), *world.client);
        QCOMPARE(run->row(0).state, RowState::Done);
        QCOMPARE(run->row(1).code, VerdictCode::SentBefore);
        QCOMPARE(await(who.journal.entries()).value().size(), 2U);
        QCOMPARE(world.arrived(), (QByteArrayList{numbered(1, 3), numbered(2, 3)}));
        QCOMPARE(world.server.deadLetters(world.queue), 0);
        QVERIFY(await(who.journal.unfinished()).value().empty());
    }

    void recoveredPushDefersItsDeleteAndIsResolvedLast()
    {
        QueenWorld world(Profile::Raft2);
        Operator who;
        const auto loseResponse = [&] {
            const DeadLetter newest = world.letters().front();
            world.server.arm(Fault::CommitThenDrop);
            return execute(who, *world.client,
                           RedriveRequest::republish(newest, newest.payload.bytes(), newest.home(), true))
                .outcome;
        };
        world.bury(u"T"_s, numbered(1), {u"billing"_s});
        QCOMPARE(loseResponse(), Outcome::Unknown);
        world.bury(u"T"_s, numbered(2), {u"billing"_s});
        const Verdict recovered = resolveFirst(who, *world.client);
        QCOMPARE(recovered.outcome, Outcome::SentNotRemoved);
        QCOMPARE(recovered.code, VerdictCode::RemovalDeferred);
        QCOMPARE(world.server.deadLetters(world.queue), 2);

        QCOMPARE(loseResponse(), Outcome::Unknown);
        Redriver redriver(who.origin, who.journal);
        redriver.setBroker(&*world.client);
        UnfinishedBatch batch(redriver, who.journal);
        QCOMPARE(await(batch.run(await(who.journal.unfinished()).value(), UnfinishedBatch::Mode::FindOut)).closed, 2);
        QCOMPARE(world.server.deadLetters(world.queue), 0);
        QCOMPARE(world.arrived(), (QByteArrayList{numbered(1), numbered(2)}));
    }

    void payloadsOnDiskTellMessagesWithOneIdApart()
    {
        std::vector letters{sampleLetter(1), sampleLetter(1, u"orders"_s, u"audit"_s)};
        for (DeadLetter &letter : letters) {
            letter.messageId.clear();
            letter.payload = {};
        }
        for (const bool isSame : {true, false}) {
            const auto fromDisk = [isSame](DeadLetter letter) {
                letter.payload = Slice::of(isSame ? numbered(1) : letter.address.group.toUtf8());
                return letter;
            };
            QCOMPARE(totalsOf(letters, {}, fromDisk).onePerMessage.size(), isSame ? 1U : 2U);
        }
    }

    void previewOfALoadedListLeavesOutHandledRecords()
    {
        FakeBroker broker;
        broker.pages.hold();
        DeadLetter handled = sampleLetter(1);
        handled.handling.state = HandledState::Redriven;
        Operator who;
        Preflight preview(
            {.action = RedriveAction::Republish, .letters = {handled, sampleLetter(2)}, .removeOriginal = false},
            who.origin, who.journal);
        preview.setBroker(&broker);
        preview.setMode(Preflight::Mode::Preview);
        preview.setListed({std::make_shared<EntryList>(), LoadedList::Coverage::Queues});
        preview.start();
        QTRY_COMPARE(preview.state(), Preflight::State::Finished);
        QCOMPARE(preview.row(0).state, RowState::Refused);
        QCOMPARE(preview.row(1).state, RowState::Done);
    }

    void unreadableRowRefusesRemoval()
    {
        QueenWorld world(Profile::Pg16);
        for (int i = 0; i < 5; ++i)
            world.bury(u"t%1"_s.arg(i), numbered(i), {u"billing"_s});
        auto request = RedriveRequest::remove(world.letters().front(), u"test"_s);
        world.server.spoil(u"t2"_s);
        Operator who;
        QCOMPARE(execute(who, *world.client, request).code, VerdictCode::SideEffectsUnknown);
        QCOMPARE(world.server.deadLetters(world.queue), 5);
        request.overrides = Overrides::ofSideEffects(u"force").value_or(Overrides());
        QVERIFY(who.preflight(RedrivePlan::of(request), *world.client)
                    ->report()
                    .findings.contains(finding::sideEffectsUnchecked));
        QCOMPARE(execute(who, *world.client, request).outcome, Outcome::Done);
        QCOMPARE(world.server.deadLetters(world.queue), 4);
    }

    void rowsTakenAlongSurviveALostResponse()
    {
        QueenWorld world(Profile::Raft2);
        world.bury(u"T"_s, numbered(1), {u"billing"_s, u"audit"_s});
        auto request = RedriveRequest::remove(world.letters(u"billing"_s).front(), u"test"_s);
        request.overrides.allowed = {u"side-effects"_s};
        const DeadLetter audit = world.letters(u"audit"_s).front();
        Operator who;
        world.server.arm(Fault::DeleteFails);
        QVERIFY(execute(who, *world.client, request).outcome != Outcome::Done);
        QVERIFY(!who.trash().contains(audit.key()));

        Operator other;
        world.server.arm(Fault::CommitThenDrop);
        QCOMPARE(execute(other, *world.client, request).outcome, Outcome::Unknown);
        QCOMPARE(world.server.deadLetters(world.queue), 0);
        QCOMPARE(resolveFirst(other, *world.client).outcome, Outcome::Done);
        QCOMPARE(other.trash().value(audit.key()).payload.bytes(), numbered(1));
    }

    void partitionsArriveInOrder_data()
    {
        addProfiles({Profile::Cpp015, Profile::Pg14, Profile::Pg16, Profile::Raft2});
    }
    void partitionsArriveInOrder()
    {
        QFETCH(const Profile, profile);
        QueenWorld world(profile);
        QByteArrayList expected;
        for (int i = 0; i < 40; ++i) { // many of them in one millisecond
            world.bury(u"t%1"_s.arg(i), numbered(i), {u"billing"_s});
            expected.append(numbered(i, 3));
        }
        Operator who;
        RedrivePlan plan = repair(world, world.letters());
        QCOMPARE(who.run(plan, *world.client)->counts().of(RowState::Done), 40);
        QCOMPARE(world.arrived(), expected);
    }

    void unorderedIsAnnounced()
    {
        QueenWorld world(Profile::Pg16);
        world.bury(u"a"_s, numbered(1), {u"billing"_s});
        world.bury(u"b"_s, numbered(2), {u"billing"_s});
        Operator who;
        RedrivePlan plan = repair(world, world.letters());
        QVERIFY(!who.preflight(plan, *world.client)->report().findings.contains(finding::unordered));
        plan.pace.keepOrder = false;
        QVERIFY(who.preflight(plan, *world.client)->report().findings.contains(finding::unordered));
    }

    void encryptedLettersAreRepairedInMemory_data() { addProfiles({Profile::Cpp015, Profile::Pg16, Profile::Raft2}); }
    void encryptedLettersAreRepairedInMemory()
    {
        QFETCH(const Profile, profile);
        QueenWorld world(profile, true);
        world.bury(u"a"_s, R"({"pin":"secret-4711","v":7})", {u"billing"_s});
        auto letters = world.letters();
        if (letters.front().protection != Protection::Envelope)
            letters.front().payload = {}; // as in a plan file
        Operator who;
        const RedrivePlan plan = repair(world, letters);
        const auto report = who.preflight(plan, *world.client, Preflight::Mode::Preview)->report();
        QCOMPARE(report.changed, 1);
        QVERIFY(report.samples.front().isEncrypted && report.samples.front().after.isEmpty());
        QCOMPARE(who.run(plan, *world.client)->counts().of(RowState::Done), 1);
        QCOMPARE(world.arrived(), QByteArrayList{R"({"pin":"secret-4711","v":3})"});
        QVERIFY(!filesOf(who.dir).contains("secret-4711"));
    }

    void envelopesAreOpenedWithTheUsersKeys()
    {
        QueenWorld world(Profile::Pg16);
        const Secret key{QByteArray(practice::foreignKey)};
        world.bury(u"a"_s, envelope::seal(numbered(1), key, "0123456789abcdef").value(), {u"billing"_s});
        Operator who;
        RedrivePlan plan = repair(world, world.letters());
        QCOMPARE(who.run(plan, *world.client)->row(0).code, VerdictCode::NotDecryptable);
        QVERIFY(world.arrived().isEmpty());
        plan.keys = []() -> QCoro::Task<std::vector<Secret>> {
            co_return std::vector{Secret(QByteArray(practice::foreignKey))};
        };
        QCOMPARE(who.run(plan, *world.client)->counts().of(RowState::Done), 1);
        QCOMPARE(world.arrived(), QByteArrayList{numbered(1, 3)});
        QVERIFY(envelope::looksLikeOne(who.trash().cbegin()->payload.view()));
    }

    void bodyIsRecoveredOrRefused()
    {
        QueenWorld world(Profile::Raft27);
        world.server.setBodyBudget(1);
        world.bury(u"lost"_s, numbered(1), {u"billing"_s});
        world.server.expireMessages(world.queue);
        world.bury(u"there"_s, numbered(2), {u"billing"_s});
        Operator who;
        const auto run = who.run(repair(world, world.letters()), *world.client);
        QCOMPARE(run->row(1).code, VerdictCode::NoPayload);
        QCOMPARE(world.arrived(), QByteArrayList{numbered(2, 3)});
        QCOMPARE(world.letters().at(0).transactionId, u"lost"_s);
        QCOMPARE(who.preflight({.letters = world.letters()}, *world.client)->row(0).code, VerdictCode::BodyNotKept);
    }

    //! As 0.1.0 read them.
    void planWithoutHeadersOrWithNullBodyIsRefused()
    {
        QueenWorld world(Profile::Raft27);
        world.server.addDeadLetter(world.queue, u"p"_s, u"g"_s, u"a"_s, numbered(1), u"broken"_s, {{"tenant", "x"}});
        world.server.setBodyBudget(1);
        world.bury(u"b"_s, numbered(2), {u"g"_s});
        auto letters = world.letters();
        for (DeadLetter &letter : letters) {
            letter.headers.clear();
            if (std::exchange(letter.bodyNotKept, false))
                letter.payload = Slice::of("null");
        }
        Operator who;
        const auto run = who.run({.action = RedriveAction::Republish, .letters = letters}, *world.client);
        QCOMPARE(run->row(0).code, VerdictCode::PlanOutdated);
        QCOMPARE(run->row(1).code, VerdictCode::PlanOutdated);
        QVERIFY(world.arrived().isEmpty());
    }

    void unknownFieldsAreAnnounced()
    {
        FakeBroker broker;
        auto marked = sampleLetter(1);
        marked.unknownFields = {u"priority"_s};
        broker.setLetters({marked, sampleLetter(2)});
        Operator who;
        RedrivePlan plan{.action = RedriveAction::Republish, .letters = {sampleLetter(1), sampleLetter(2)}};
        const auto report = who.preflight(plan, broker)->report();
        QCOMPARE(report.unknownFields, marked.unknownFields);
        QCOMPARE(report.findings.countOf(finding::unknownFields), 1);
        plan.action = RedriveAction::Replay;
        QVERIFY(!who.preflight(plan, broker)->report().findings.contains(finding::unknownFields));
    }

    void secondOperatorPausesTheRun_data()
    {
        QTest::addColumn<bool>("encrypted");
        QTest::newRow("plain") << false;
        QTest::newRow("encrypted") << true;
    }
    void secondOperatorPausesTheRun()
    {
        QFETCH(const bool, encrypted);
        QueenWorld world(Profile::Raft2, encrypted);
        for (int i = 0; i < 3; ++i)
            world.bury(u"t%1"_s.arg(i), numbered(i), {u"billing"_s});
        const auto letters = world.letters();
        Operator first; // has pushed the oldest, and not yet removed it
        QCOMPARE(execute(first, *world.client,
                         RedriveRequest::republish(letters.back(), numbered(0, 3), letters.back().home(), false))
                     .outcome,
                 Outcome::Done);

        Operator second;
        const auto run = second.run(repair(world, letters), *world.client);
        QCOMPARE(run->haltReason(), HaltReason::SecondOperator);
        QCOMPARE(world.arrived(), QByteArrayList{numbered(0, 3)});
        run->resume();
        QTRY_COMPARE(run->state(), RedriveRunner::State::Finished);
        QCOMPARE(world.arrived(), (QByteArrayList{numbered(0, 3), numbered(1, 3), numbered(2, 3)}));
    }

    void letterTakenMeanwhileIsCountedAndPauses()
    {
        QueenWorld world(Profile::Pg16);
        for (int i = 0; i < 3; ++i)
            world.bury(u"t%1"_s.arg(i), numbered(i), {u"billing"_s});
        Operator who;
        const RedrivePlan plan = repair(world, world.letters());
        world.server.arm(Fault::Gone);
        const auto run = who.run(plan, *world.client);
        QCOMPARE(run->haltReason(), HaltReason::SecondOperator);
        QCOMPARE(run->counts().possibleDuplicates, 1);
        QCOMPARE(world.arrived().size(), 1);
    }

    void idOfAnEncryptedLetterSaysNothingOfItsPayload()
    {
        auto letter = sampleLetter(1);
        const QString plain = sharedTransactionId(letter, "1234");
        QVERIFY(plain != sharedTransactionId(letter, "1235"));
        letter.protection = Protection::DecryptedByBroker;
        QCOMPARE(sharedTransactionId(letter, "1234"), sharedTransactionId(letter, "1235"));
        QVERIFY(plain != sharedTransactionId(letter, "1234"));
    }

    void unknownDeduplicationMeansNone_data()
    {
        QTest::addColumn<bool>("arrives");
        QTest::newRow("stored") << true;
        QTest::newRow("not stored") << false;
    }
    void unknownDeduplicationMeansNone()
    {
        QFETCH(const bool, arrives);
        QueenWorld world(Profile::Pg14); // does not tell a queue's window
        world.bury(u"a"_s, numbered(1), {u"billing"_s});
        world.setDeduplication(false);
        const DeadLetter letter = world.letters().front();
        Operator who;
        const QByteArray fault = arrives ? "commit-then-drop" : "drop-before";
        HttpClient http;
        const auto armed = await(http.send({.verb = "POST",
                                            .url = world.server.url().resolved(QUrl(u"/_practice/fault"_s)),
                                            .headers = {{"Content-Type", "application/json"}},
                                            .body = "{\"path\":\"/api/v1/push\",\"fault\":\"" + fault + "\"}"}));
        QCOMPARE(armed.value().status, 200);
        QCOMPARE(execute(who, *world.client, RedriveRequest::republish(letter, "{}", letter.home(), true)).outcome,
                 Outcome::Unknown);
        QCOMPARE(resolveFirst(who, *world.client).outcome, arrives ? Outcome::Done : Outcome::Unknown);
        QCOMPARE(world.arrived().size(), arrives ? 1 : 0);
        QCOMPARE(world.server.deadLetters(world.queue), arrives ? 0 : 1);
    }

    void fewAreInDoubtWhereDoubtCannotBeResolved()
    {
        FakeBroker broker;
        auto info = broker.info();
        info.capabilities.replay = ReplayKind::PushThenDelete;
        broker.setInfo(info);
        std::vector<DeadLetter> letters;
        letters.reserve(40);
        for (int i = 0; i < 40; ++i)
            letters.push_back(sampleLetter(i));
        broker.setLetters(letters);
        RedrivePlan plan{.letters = letters};
        plan.pace.concurrency = defaultPace(plan.action, info.capabilities, plan.letters).concurrency;
        Operator who;
        RedriveRunner run(plan, who.origin, who.journal);
        run.redriver().setBroker(&broker);
        broker.replays.hold();
        run.start();
        QTRY_COMPARE(broker.replays.count(), 4);
        // The journal answers in order, so all that the run has asked for is written now.
        const auto entries = await(who.journal.entries()).value();
        QCOMPARE(std::ranges::count(entries, Step::Sending, &JournalEntry::step), 4);
        broker.openAll();
        QTRY_COMPARE(run.counts().of(RowState::Done), 40);
    }

    void plansAndEntriesAreBoundToTheAccount()
    {
        FakeBroker broker;
        const auto signIn = [&broker](const QString &account) {
            auto info = broker.info();
            info.identity.id = account;
            broker.setInfo(info);
        };
        broker.setLetters({sampleLetter(1)});
        signIn(u"1111"_s);
        Operator who;
        broker.pushes.failNext({.kind = ErrorKind::Timeout, .mayHaveHappened = true});
        const auto request = test::pushRequest(sampleLetter(1), "{}", sampleLetter(1).home());
        QCOMPARE(execute(who, broker, request).outcome, Outcome::Unknown);

        signIn(u"2222"_s);
        QCOMPARE(resolveFirst(who, broker).code, VerdictCode::OtherAccount);
        const RedrivePlan plan{.action = RedriveAction::Push, .letters = {sampleLetter(2)}, .account = u"1111"_s};
        QCOMPARE(who.preflight(plan, broker)->haltReason(), HaltReason::OtherAccount);
        QCOMPARE(who.run(plan, broker)->haltReason(), HaltReason::OtherAccount);
        QCOMPARE(broker.pushes.count(), 1);
    }

    void lettersWithoutIdsAreUnrelated()
    {
        FakeBroker broker;
        std::vector letters{sampleLetter(7), sampleLetter(14, u"orders"_s, u"audit"_s)}; // of one partition
        for (DeadLetter &letter : letters)
            letter.transactionId.clear();
        broker.setLetters(letters);
        Operator who;
        broker.removes.failNext({.kind = ErrorKind::Timeout, .mayHaveHappened = true});
        QCOMPARE(execute(who, broker, RedriveRequest::remove(letters[0], u"test"_s)).outcome, Outcome::Unknown);
        const auto verdict = execute(who, broker, RedriveRequest::remove(letters[1], u"test"_s));
        QCOMPARE(verdict.outcome, Outcome::Done);
        QVERIFY(verdict.otherGroups.isEmpty());
    }
};

QTEST_GUILESS_MAIN(SideEffectsTest)
#include "tst_sideeffects.moc"
