// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/plan/plandraft.h"
#include "redrive/preflight/preflightreport.h"
#include "support/fakebroker.h"

#include <QTest>

#include <ranges>

using namespace Qt::StringLiterals;
using namespace dlo;

namespace {

BrokerInfo brokerThatCan(std::initializer_list<Ability> abilities)
{
    BrokerInfo info;
    for (const Ability ability : {Ability::Replay, Ability::ReplayElsewhere, Ability::Push, Ability::Remove})
        info.capabilities.set(ability,
                              std::ranges::contains(abilities, ability) ? Reason::None : Reason::NotOfThisBroker);
    return info;
}

BrokerInfo brokerWithDlqs()
{
    BrokerInfo info = brokerThatCan({Ability::Push, Ability::Remove});
    info.capabilities.deadLetterQueues = true;
    return info;
}

PlanDraft scoped(PlanDraft draft)
{
    draft.setScope(draft.findScope());
    return draft;
}

PlanDraft draftOf(const PlanConnection &connection, std::vector<DeadLetter> letters, const PlanChoices &choices)
{
    return scoped({connection, nullptr, {.letters = std::move(letters)}, choices});
}

DeadLetter inDlq(const QString &id, const QString &source = {}, const QString &group = {})
{
    return {.rowId = id,
            .address = {.queue = u"orders-dlq"_s, .partition = group},
            .sourceQueue = source,
            .payload = Slice::of(R"({"id":")" + id.toUtf8() + R"("})")};
}

} // namespace

class TestPlanDraft : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void replaysUnlessAChoiceNeedsACopy()
    {
        const Capabilities can = brokerThatCan({Ability::Replay, Ability::Push}).capabilities;
        const Change change = Change::of({.steps = {step::Merge{R"({"v":1})"}}}).value();
        QCOMPARE(PlanChoices().actionOn(can), RedriveAction::Replay);
        QCOMPARE(PlanChoices().actionOn(brokerWithDlqs().capabilities), RedriveAction::Republish);
        for (const PlanChoices &choices : {PlanChoices{.change = change}, PlanChoices{.to = Destination{u"other"_s}},
                                           PlanChoices{.keepsOriginals = true}})
            QCOMPARE(choices.actionOn(can), RedriveAction::Republish);
    }

    void oneAndManyHaveTheSameDefault_data()
    {
        QTest::addColumn<bool>("deletesStoredMessage");
        QTest::addColumn<bool>("mayDelete");
        QTest::addColumn<bool>("keeps");
        QTest::newRow("ordinary") << false << true << false;
        QTest::newRow("Queen 0.15") << true << true << true;
        QTest::newRow("no permission") << false << false << true;
    }
    void oneAndManyHaveTheSameDefault()
    {
        QFETCH(const bool, deletesStoredMessage);
        QFETCH(const bool, mayDelete);
        QFETCH(const bool, keeps);
        PlanConnection connection{.info = mayDelete ? brokerThatCan({Ability::Push, Ability::Remove})
                                                    : brokerThatCan({Ability::Push})};
        connection.info.capabilities.removal = deletesStoredMessage ? RemovalReach::LiveMessage : RemovalReach::RowOnly;
        const std::vector letters{test::sampleLetter(1), test::sampleLetter(2)};
        const PlanChoices republish{.action = RedriveAction::Republish};
        const auto one = PlanDraft::ofMessage(connection, nullptr, RedriveAction::Republish, letters[0], {letters[0]});
        QCOMPARE(one.request().removeOriginal, !keeps);
        QCOMPARE(draftOf(connection, letters, republish).plan().head.removeOriginal, !keeps);
        QVERIFY(draftOf(connection, letters, republish).plan().head.pace.failureLimit);
    }

    void theOnlySourceIsTheDefaultDestination()
    {
        PlanConnection connection{.info = brokerWithDlqs()};
        const PlanChoices republish{.action = RedriveAction::Republish};
        QCOMPARE(draftOf(connection, {inDlq(u"a"_s)}, republish).problem(), PlanDraft::Problem::NoQueue);
        QVERIFY(!draftOf(connection, {inDlq(u"a"_s, u"orders"_s)}, republish).problem());
        connection.queues = {{.name = u"orders-dlq"_s, .sources = {u"orders"_s}}};
        const PlanDraft draft = draftOf(connection, {inDlq(u"a"_s)}, republish);
        QCOMPARE(draft.plan().head.to, Destination{u"orders"_s});
        QVERIFY(!draft.problem());
    }

    void aFifoDestinationKeepsTheOrder()
    {
        const PlanConnection connection{.info = brokerWithDlqs(),
                                        .queues = {{.name = u"orders-dlq"_s, .fifo = false},
                                                   {.name = u"plain"_s, .fifo = false},
                                                   {.name = u"ordered"_s, .fifo = true}}};
        const auto stops = [&](const QString &queue) {
            return draftOf(connection, {inDlq(u"a"_s), inDlq(u"b"_s, {}, u"tenant"_s)}, {.to = Destination{queue}})
                .defaultPace()
                .stopPartition;
        };
        QVERIFY(!stops(u"plain"_s));
        QVERIFY(stops(u"ordered"_s));
        QVERIFY(stops(u"unknown"_s));
    }

    void theLimitTakesTheOldestOfTheRepaired()
    {
        const Change fix = Change::of({.steps = {step::Set{u"/v"_s, "3", "7"}}}).value();
        std::vector letters{inDlq(u"a"_s), inDlq(u"b"_s), inDlq(u"c"_s), inDlq(u"d"_s)};
        for (const size_t row : {1U, 2U, 3U})
            letters[row].payload = Slice::of(R"({"v":7})");
        const PlanChoices choices{.change = fix, .onlyRepaired = true, .limit = 2};
        PlanConnection connection{.info = brokerWithDlqs()};
        QCOMPARE(draftOf(connection, letters, choices).letters().front().rowId, u"b"_s);
        connection.info.capabilities.newestFirst = true;
        PlanDraft draft = draftOf(connection, letters, choices);
        QCOMPARE(draft.letters().size(), 2U);
        QCOMPARE(draft.letters().front().rowId, u"c"_s);
        QCOMPARE(draft.scope()->leftOut, std::vector<quint32>{0});
        QVERIFY(!draft.needsScope());
        draft.setChoices({.change = Change::of({.steps = {step::Set{u"/v"_s, "4"}}}).value(), .onlyRepaired = true});
        QVERIFY(draft.needsScope());
    }

    void compressionDoesNotChangeTheEffectOfAFix_data()
    {
        using enum DecoderId;
        QTest::addColumn<std::vector<DecoderId>>("decoders");
        QTest::newRow("plain") << std::vector<DecoderId>();
        QTest::newRow("Base64") << std::vector{Base64};
        QTest::newRow("zstd") << std::vector{Zstd};
        QTest::newRow("gzip in Base64") << std::vector{Base64, Gzip};
    }
    void compressionDoesNotChangeTheEffectOfAFix()
    {
        using enum FixEffect;
        QFETCH(const std::vector<DecoderId>, decoders);
        const std::vector<std::pair<QByteArray, FixEffect>> cases{{R"({"qty":"2","to":"K\u00f6ln"})", Repaired},
                                                                  {R"({"qty":"2.5","to":"Köln"})", StillInvalid},
                                                                  {R"({"qty":"many","to":"Bonn"})", StillInvalid},
                                                                  {R"({"qty":2,"to":"Bonn"})", Unneeded}};
        std::vector<LetterEntry> entries;
        for (QByteArray payload : cases | std::views::keys) {
            for (const DecoderId id : decoders | std::views::reverse)
                payload = decoder::encode(id, payload, {}).value();
            entries.push_back(LetterEntry::of({.error = u"data/qty must be integer"_s, .payload = Slice::of(payload)}));
        }
        const step::Convert toNumber{.place = u"/qty"_s, .to = step::Convert::To::Number};
        const Change fix = Change::of({.steps = {toNumber}, .decoders = decoders}).value();
        constexpr size_t count = 2100; // more than one round
        const auto entryAt = [&](size_t at) { return at % 5 < entries.size() ? entries[at % 5] : LetterEntry(); };
        const auto effects = effectsOfFix(fix, count, entryAt, {});
        QCOMPARE(effects.size(), count);
        for (size_t at = 0; at < count; ++at)
            QCOMPARE(effects[at], entryAt(at) ? std::optional(cases[at % 5].second) : std::nullopt);
        for (size_t at = 0; at < cases.size(); ++at)
            QCOMPARE(effectOfFix(fix, entries[at], {}), cases[at].second);
    }

    void aStoredPlanKeepsItsHead()
    {
        const SavedPlan stored{.head = {.madeAt = 5,
                                        .broker = u"there"_s,
                                        .account = u"theirs"_s,
                                        .action = RedriveAction::Republish,
                                        .pace = {.concurrency = 3}},
                               .letters = {test::sampleLetter(1)}};
        PlanConnection connection{.broker = u"here"_s, .info = brokerThatCan({Ability::Push})};
        connection.info.capabilities.removal = RemovalReach::LiveMessage;
        const PlanHead head = scoped(PlanDraft::ofPlan(connection, nullptr, stored)).plan().head;
        QCOMPARE(std::tie(head.madeAt, head.broker, head.account),
                 std::tie(stored.head.madeAt, stored.head.broker, stored.head.account));
        QVERIFY(head.removeOriginal && !head.pace.failureLimit);
        QCOMPARE(head.pace.concurrency, 3);
        QCOMPARE(PlanDraft::reopened(connection, nullptr, stored, true).plan().head.account, u"theirs"_s);
        QCOMPARE(PlanDraft::reopened(connection, nullptr, stored, false).plan().head.broker, u"here"_s);
    }

    void problems()
    {
        using enum PlanDraft::Problem;
        PlanConnection connection{.info = brokerWithDlqs()};
        connection.info.capabilities.numbersPartitions = true;
        const auto problemOf = [&](const PlanChoices &choices) {
            return draftOf(connection, {inDlq(u"a"_s, u"orders"_s)}, choices).problem();
        };
        QCOMPARE(problemOf({.action = RedriveAction::Remove, .reason = u" "_s}), NoReason);
        QCOMPARE(problemOf({.to = Destination{{}, u"1"_s}}), NoQueue);
        QCOMPARE(problemOf({.to = Destination{u"orders "_s}}), QueueHasOuterSpace);
        QCOMPARE(problemOf({.to = Destination{u"orders"_s, u"two"_s}}), PartitionIsNoNumber);
        QCOMPARE(problemOf({.to = Destination{u"orders"_s, u"key"_s}}), std::nullopt);
    }
};

QTEST_GUILESS_MAIN(TestPlanDraft)
#include "tst_plandraft.moc"
