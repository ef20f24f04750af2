// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// Queen lists a reprint of each payload. What is sent and kept must have the producer's numbers.

#include "brokers/findingtypes.h"
#include "brokers/queen/queentemporarygroup.h"
#include "payload/fields/storedjson.h"
#include "models/redrive/queenworld.h"
#include "redrive/plan/methodchoice.h"

using namespace Qt::StringLiterals;
using namespace dlo;
using practice::Profile;
using test::await;

class StoredBytesTest : public QObject
{
    Q_OBJECT

    const QByteArray m_stored = R"({"v": 7, "big": 25000000000000000001, "one": 1.000000000000000001})";

    static void addProfiles()
    {
        QTest::addColumn<Profile>("profile");
        QTest::newRow("1.3") << Profile::Pg13;
        QTest::newRow("1.6") << Profile::Pg16;
        QTest::newRow("2.0") << Profile::Raft2;
    }

private Q_SLOTS:
    void editIsCarriedOver_data()
    {
        QTest::addColumn<QByteArray>("stored");
        QTest::addColumn<QByteArray>("listed");
        QTest::addColumn<QByteArray>("edited");
        QTest::addColumn<QByteArray>("expected"); // empty: refused
        const auto object = [](const char *name, const QByteArray &edited, const QByteArray &expected) {
            QTest::newRow(name) << R"({ "z": 1.000000000000000001, "\u0061": 1, "m": [0.50, 2] })"_ba
                                << R"({"a":1,"m":[0.5,2],"z":1.0})"_ba << edited << expected;
        };
        object("indented", "{\n \"a\": 1, \"m\": [ 0.5, 2 ], \"z\": 1.0 }",
               R"({ "z": 1.000000000000000001, "\u0061": 1, "m": [0.50, 2] })");
        object("changed", R"({"a":"x","m":[0.5,3],"z":1.0})",
               R"({ "z": 1.000000000000000001, "\u0061": "x", "m": [0.50, 3] })");
        object("typed", R"({"a":1,"m":[0.5,2],"z":1.50})", R"({ "z": 1.50, "\u0061": 1, "m": [0.50, 2] })");
        object("respelled by a script", R"({"a":1,"m":[0.5,2],"z":1})",
               R"({ "z": 1.000000000000000001, "\u0061": 1, "m": [0.50, 2] })");
        QTest::newRow("respelled and moved")
            << R"({"a":25000000000000000001})"_ba << R"({"a":2.5e19})"_ba << R"({"b":25000000000000000000})"_ba
            << R"({"b":25000000000000000001})"_ba;
        QTest::newRow("one of two lookalikes removed") << "[25000000000000000001,25000000000000000002,7]"_ba
                                                       << "[2.5e19,2.5e19,7]"_ba << "[2.5e19,7]"_ba << QByteArray();
        object("first removed", R"({"a":1,"m":[0.5,2]})", R"({ "\u0061": 1, "m": [0.50, 2] })");
        object("all removed", "{}", "{ }");
        object("renamed", R"({"y":{"x":1.0}})", R"({"y":{"x":1.000000000000000001} })");
        object("equal number added", R"({"b":1.0,"z":1.0})", R"({ "z": 1.000000000000000001,"b":1.0 })");
        object("element inserted", R"({"m":[0.5,9,2]})", R"({ "m": [0.50,9, 2] })");
        object("elements swapped", R"({"m":[2,0.5]})", R"({ "m": [2, 0.50] })");
        object("not JSON", "{", {});
        QTest::newRow("duplicate key") << R"({"a":1,"a":2.50,"b":1})"_ba << R"({"a":2.5,"b":1})"_ba
                                       << R"({"a":2.5,"b":2})"_ba << R"({"a":1,"a":2.50,"b":2})"_ba;
        QTest::newRow("ambiguous move") << R"({"a":1.0,"b":1.000000000000000001})"_ba << R"({"a":1.0,"b":1.0})"_ba
                                        << R"({"a":1.0,"c":1.0})"_ba << QByteArray();
    }
    void editIsCarriedOver()
    {
        QFETCH(const QByteArray, stored);
        QFETCH(const QByteArray, listed);
        QFETCH(const QByteArray, edited);
        QFETCH(const QByteArray, expected);
        const auto json = StoredJson::of(listed, stored);
        QCOMPARE(json.and_then([&](const auto &each) { return each.withEdit(listed); }), stored);
        QCOMPARE(json.and_then([&](const auto &each) { return each.withEdit(edited); }).value_or(""), expected);
    }

    void anotherMessageIsNotTakenForTheStoredOne()
    {
        for (const char *other : {R"({"a":1.6,"b":[1]})", R"({"a":1.5,"b":[2]})", R"({"a":1.5,"b":[1,1]})",
                                  R"({"a":1.5,"c":[1]})", R"({"a":"1.5","b":[1]})", R"({"a":1.5})", "{"})
            QVERIFY2(!StoredJson::of(R"({"a":1.5,"b":[1]})", other), other);
    }

    void editorsEditKeepsOtherNumbers_data() { addProfiles(); }
    void editorsEditKeepsOtherNumbers()
    {
        QFETCH(const Profile, profile);
        test::QueenWorld world(profile);
        world.bury(u"t"_s, m_stored, {u"billing"_s});
        const DeadLetter letter = world.letters().front();
        test::Operator user;
        Redriver redriver(user.origin, user.journal);
        redriver.setBroker(world.client.get());
        const QByteArray edited = letter.payload.bytes().replace(R"("v":7)", R"("v":3)");
        const Verdict verdict = await(redriver.execute(RedriveRequest::republish(letter, edited, letter.home(), true)));
        QCOMPARE(verdict.outcome, Outcome::Done);
        QCOMPARE(world.arrived(), {QByteArray(m_stored).replace(R"("v": 7)", R"("v": 3)")});
        QCOMPARE(user.trash().value(letter.key()).payload.bytes(), m_stored);
    }

    void changeComputesWithExactNumbers()
    {
        test::QueenWorld world(Profile::Pg13);
        world.bury(u"t"_s, "[ 94.95886283158103 ]", {u"billing"_s});
        const auto quote
            = [](const DeadLetter &letter) { return letter.payload.bytes().replace('[', "[\"").replace(']', "\"]"); };
        test::Operator user;
        std::ignore = user.run({.action = RedriveAction::Republish, .letters = world.letters(), .payload = quote},
                               *world.client);
        QCOMPARE(world.arrived(), {R"([ "94.95886283158103" ])"_ba});
    }

    void deleteKeepsStoredBytesOfEveryGroup_data() { addProfiles(); }
    void deleteKeepsStoredBytesOfEveryGroup()
    {
        QFETCH(const Profile, profile);
        test::QueenWorld world(profile);
        world.bury(u"t"_s, m_stored, {u"billing"_s, u"mail"_s});
        test::Operator user;
        std::ignore = user.run({.action = RedriveAction::Remove, .letters = world.letters()}, *world.client);
        const auto trash = user.trash();
        QCOMPARE(trash.size(), 2);
        for (const DeadLetter &kept : trash)
            QCOMPARE(kept.payload.bytes(), m_stored);
    }

    void expiredMessageWithLongNumberStays()
    {
        test::QueenWorld world(Profile::Pg13);
        world.bury(u"long"_s, m_stored, {u"billing"_s});
        world.bury(u"short"_s, "1.5", {u"billing"_s});
        world.server.expireMessages(world.queue);
        world.bury(u"retained"_s, "94.95886283158103", {u"billing"_s});
        RedrivePlan plan{.action = RedriveAction::Replay, .letters = world.letters(), .pace = {.keepOrder = true}};
        test::Operator user;
        const auto preflight = user.preflight(plan, *world.client);
        const Finding *harm = preflight->report().findings.find(finding::numbersMayBeRounded);
        QVERIFY(harm);
        QCOMPARE(harm->rows().size(), 1U);
        QCOMPARE(plan.letters[harm->rows().front()].transactionId, u"long"_s);

        QCOMPARE(user.run(plan, *world.client)->counts().of(RowState::Refused), 1);
        QCOMPARE(world.arrived(), (QByteArrayList{"1.5", "94.95886283158103"}));
        plan.letters = world.letters();
        plan.overrides.allowed = {u"numbers-may-be-rounded"_s};
        QCOMPARE(user.run(plan, *world.client)->counts().of(RowState::Done), 1);
    }

    void messageFromAnotherVersionIsPushed()
    {
        test::QueenWorld world(Profile::Pg16);
        const DeadLetter letter{.rowId = u"r"_s,
                                .transactionId = u"t"_s,
                                .address = {world.queue, u"p"_s, u"9"_s, u"billing"_s},
                                .payload = Slice::of("1.10")};
        test::Operator user;
        std::ignore = user.run({.action = RedriveAction::Push, .letters = {letter}}, *world.client);
        QCOMPARE(world.arrived(), {"1.10"_ba});
    }

    void integersKeepTheBrokersReplay()
    {
        test::QueenWorld world(Profile::Pg13);
        world.bury(u"t"_s, R"({"b": 18446744073709551615, "a": "1.5"})", {u"billing"_s});
        test::Operator user;
        std::ignore = user.run({.action = RedriveAction::Replay, .letters = world.letters()}, *world.client);
        QCOMPARE(await(user.journal.entries(1))->front().action, RedriveAction::Replay);
        QCOMPARE(world.arrived().size(), 1);
    }

    void groupOfAnotherComputerIsAbandonedOnlyWhenOld()
    {
        using namespace queen::temporarygroup;
        const QString foreign = u"dead-letter-office-temp-1000-00000000-999999999-1"_s;
        QVERIFY(!isAbandoned(foreign, 60'000));
        QVERIFY(isAbandoned(foreign, 3'600'000));
        QVERIFY(!isAbandoned(newName(1000), 60'000));
        QVERIFY(!isAbandoned(u"dead-letter-office-temp-of-a-user"_s, 3'600'000));
    }

    void retryStateChoosesRepublishUnlessReplayWasAskedFor()
    {
        test::QueenWorld world(Profile::Pg16);
        const auto chosen = [&world](const PlanChoices &choices) {
            return await(harmlessAction(choices, world.letters(), world.client.get(), {}, {}));
        };
        world.bury(u"plain"_s, R"({"id":1})", {u"billing"_s});
        QCOMPARE(chosen({}), RedriveAction::Replay);
        world.bury(u"job"_s, R"({"_queen":{"attempts":2},"displayName":"Bill","job":"H@call","uuid":"u"})",
                   {u"billing"_s});
        QCOMPARE(chosen({}), RedriveAction::Republish);
        QCOMPARE(chosen({.action = RedriveAction::Replay}), RedriveAction::Replay);
    }
};

QTEST_GUILESS_MAIN(StoredBytesTest)
#include "tst_storedbytes.moc"
