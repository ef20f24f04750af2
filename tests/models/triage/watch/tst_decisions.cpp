// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/decisions/reviewedcauses.h"
#include "messages/diagnosis/cause.h"
#include "triage/notes/decisionstore.h"
#include "support/fakebroker.h"
#include "triage/watch/causeoverview.h"

#include <QJsonArray>
#include <QJsonObject>
#include <QTemporaryDir>
#include <QTest>
#include <QJsonDocument>

#include <ranges>

using namespace Qt::StringLiterals;
using namespace dlo;

//! What a remembered decision covers, and when it returns to the user.
class TestDecisions : public QObject
{
    Q_OBJECT
    using State = CauseShare::State;
    using Reason = CauseShare::Reason;
    static constexpr EpochMs hour = 3'600'000;
    static constexpr EpochMs now = 1'800'000'000'000;

    std::vector<LetterEntry> m_letters;
    Decisions m_decisions;
    UnhandledMessages m_returned;
    int m_number = 0;

    //! Adds messages that failed two hours ago.
    std::vector<LetterEntry> fail(int count, const QByteArray &payload, const QString &error = u"not supported"_s,
                                  const std::function<void(DeadLetter &)> &edit = {})
    {
        std::vector<LetterEntry> added;
        for (int i = 0; i < count; ++i) {
            DeadLetter letter = test::sampleLetter(++m_number, u"orders"_s, u"billing"_s);
            letter.payload = Slice::of(payload);
            letter.error = error;
            letter.failedAt = now - 2 * hour;
            if (edit)
                edit(letter);
            added.push_back(m_letters.emplace_back(LetterEntry::of(letter)));
        }
        return added;
    }
    [[nodiscard]] DecisionsByQueue stored() const
    {
        DecisionsByQueue all;
        for (const Decision &decision : m_decisions)
            all[u"orders"_s][decision.cause].push_back(decision);
        return all;
    }
    [[nodiscard]] DecisionEvidence evidence(const UnhandledMessages &returned = {}) const
    {
        return {u"orders"_s, stored().value(u"orders"_s), m_decisions.front().cause, {}, returned, nullptr, now};
    }
    static PlanHead deleting() { return {.broker = u"b"_s, .action = RedriveAction::Remove, .reason = u"junk"_s}; }
    static PlanHead replaying() { return {.broker = u"b"_s}; }
    static PlanHead fixing(const QByteArray &from, const QByteArray &to)
    {
        const QByteArray patch
            = R"([{"op":"test","path":"/v","value":)" + from + R"(},{"op":"replace","path":"/v","value":)" + to + "}]";
        return {.broker = u"b"_s,
                .action = RedriveAction::Republish,
                .change = Change::of({.steps = {step::Patch{patch}}}).value()};
    }
    std::optional<RememberObstacle> decide(const std::vector<LetterEntry> &letters, const PlanHead &head,
                                           const QString &filter = {}, qint64 run = 1)
    {
        const auto causes = reviewedCauses(
            {PlannedLetters::of(letters), std::make_shared<const EntryList>(m_letters), filter}, head, stored(), {});
        DecisionsByCause all = stored().value(u"orders"_s);
        for (const ReviewedCause &cause : causes.value_or(ReviewedCauses()))
            cause.addTo(all, head, run);
        m_decisions.clear();
        for (const Decision &decision : all | std::views::join)
            m_decisions.push_back(Decision::fromJson(decision.toJson()));
        return causes ? std::nullopt : std::optional(causes.error());
    }
    //! The share of \a letter now.
    [[nodiscard]] CauseShare shareOf(const LetterEntry &letter) const
    {
        for (const SortedMessages &each : sortMessages(u"orders"_s, m_letters,
                                                       {.decisions = stored(),
                                                        .leftBehind = {{u"orders"_s, m_returned.leftBehind}},
                                                        .failedCopies = m_returned.failedCopies,
                                                        .now = now})) {
            if (std::ranges::contains(each.letters, letter.key(), &LetterEntry::key))
                return each.share;
        }
        return {};
    }
    [[nodiscard]] QString kindFor(const LetterEntry &letter) const
    {
        const CauseShare share = shareOf(letter);
        return share.state == State::Decided && share.decision ? QString(storedName(share.decision->kind)) : QString();
    }

private Q_SLOTS:
    void init()
    {
        m_letters.clear();
        m_returned = {};
        m_decisions.clear();
    }

    void aRefundWithTheWordingOfJunkIsNotCovered()
    {
        QVERIFY(!decide(fail(3, R"({"type":"ping"})"), deleting()));
        const LetterEntry ping = fail(2, R"({"type":"ping"})").front();
        const LetterEntry refund = fail(1, R"({"type":"order.refunded"})").front();
        const LetterEntry untyped = fail(1, "{}").front();
        QCOMPARE(causeOf(refund, {}), causeOf(ping, {}));
        QCOMPARE(kindFor(ping), u"delete"_s);
        QCOMPARE(shareOf(ping).count, 5);
        for (const LetterEntry &other : {refund, untyped}) {
            QCOMPARE(shareOf(other).state, State::Undecided);
            QCOMPARE(shareOf(other).reason, Reason::OtherType);
            QCOMPARE(shareOf(other).count, 1);
        }

        QVERIFY(!decide({refund}, replaying()));
        QCOMPARE(kindFor(refund), u"redrive"_s);
        QCOMPARE(kindFor(ping), u"delete"_s);
    }

    void aNumberOrAVersionedNameIsATypeToo()
    {
        QVERIFY(!decide(fail(1, R"({"n":1})"), deleting()));
        QVERIFY(!decide(fail(1, R"({"type": 3})"), deleting()));
        QCOMPARE(kindFor(fail(1, R"({"type":3})").front()), u"delete"_s);
        for (const char *payload : {R"({"type":37})", R"({"eventType":"refund.v10"})"})
            QCOMPARE(shareOf(fail(1, payload).front()).reason, Reason::OtherType);
    }

    void aDeleteCoversOnlyMessagesLikeTheReviewedOnes_data()
    {
        QTest::addColumn<QByteArray>("junk");
        QTest::addColumn<QByteArray>("other");
        const auto add = [](const char *name, const QByteArray &pattern) {
            QTest::newRow(name) << QByteArray(pattern).replace("KIND", "ping")
                                << QByteArray(pattern).replace("KIND", "refund");
        };
        add("nested type", R"({"data":{"type":"KIND","id":ID}})");
        add("type in an envelope", R"({"type":"event","data":{"type":"KIND","id":ID}})");
        add("job", R"({"displayName":"KIND","id":ID})");
        add("name", R"({"name":"KIND","id":ID})");
        add("topic", R"({"topic":"KIND","id":ID})");
        add("members", R"({"KIND":true,"id":ID})");
    }
    void aDeleteCoversOnlyMessagesLikeTheReviewedOnes()
    {
        QFETCH(QByteArray, junk);
        QFETCH(QByteArray, other);
        QVERIFY(!decide(fail(1, QByteArray(junk).replace("ID", "1")), deleting()));
        const LetterEntry later = fail(1, junk.replace("ID", "2")).front();
        const LetterEntry refund = fail(1, other.replace("ID", "3")).front();
        QCOMPARE(kindFor(later), u"delete"_s);
        QCOMPARE(shareOf(refund).state, State::Undecided);
        QCOMPARE(shareOf(refund).reason, Reason::NotReviewed);

        QVERIFY(!decide({refund}, deleting()));
        QCOMPARE(m_decisions.size(), 1U);
        QCOMPARE(kindFor(refund), u"delete"_s);
        QCOMPARE(kindFor(later), u"delete"_s);
    }

    void aDeleteCoversOnlyTheReviewedRoutingKeys()
    {
        const auto failWith = [this](const QByteArray &key) {
            return fail(1, "{}", u"not supported"_s, [&key](DeadLetter &letter) {
                letter.headers = {{u"x-exception-message"_s, {}, "not supported"_ba},
                                  {u"x-original-exchange"_s, {}, "events"_ba},
                                  {u"x-original-routingKey"_s, {}, key}};
            });
        };
        QVERIFY(!decide(failWith("monitor.ping"), deleting()));
        QCOMPARE(kindFor(failWith("monitor.ping").front()), u"delete"_s);
        QCOMPARE(shareOf(failWith("refund.issued").front()).reason, Reason::NotReviewed);
    }

    void itCoversOnlyTheReviewedConsumerGroups()
    {
        for (const PlanHead &head : {deleting(), replaying()}) {
            init();
            QVERIFY(!decide(fail(2, "{}"), head));
            const auto ofOtherGroup
                = fail(1, "{}", u"not supported"_s, [](DeadLetter &letter) { letter.address.group = u"audit"_s; });
            QCOMPARE(shareOf(ofOtherGroup.front()).reason, Reason::NotReviewed);
            QCOMPARE(shareOf(fail(1, "{}").front()).state, State::Decided);
            QVERIFY(!decide(ofOtherGroup, head));
            QCOMPARE(shareOf(ofOtherGroup.front()).state, State::Decided);
        }
    }

    void aFixedValueOverwritesOnlyTheReviewedValues()
    {
        const PlanHead setsEuro{
            .broker = u"b"_s,
            .action = RedriveAction::Republish,
            .change
            = Change::of({.steps = {step::Patch{R"([{"op":"replace","path":"/currency","value":"EUR"}])"}}}).value()};
        QVERIFY(!decide(fail(1, R"({"id":1,"currency":"eur"})"), setsEuro));
        QCOMPARE(kindFor(fail(1, R"({"id":2,"currency":"eur"})").front()), u"fix"_s);
        QCOMPARE(shareOf(fail(1, R"({"id":3,"currency":"usd"})").front()).reason, Reason::NotReviewed);
    }

    void aCauseKeepsItsDecisionWhenItLosesItsEventType()
    {
        const auto silent = fail(2, R"({"type":"order.packed"})", {});
        const QString typed = causeOf(silent.front(), {});
        const QString untyped = causeOf(fail(1, "{}", {}).front(), {});
        QCOMPARE(CauseKey::parse(typed).eventType, u"order.packed"_s);
        QVERIFY(!decide(silent, replaying()));
        QCOMPARE(m_decisions.front().cause, untyped);
        QCOMPARE(kindFor(silent.front()), u"redrive"_s);
        QCOMPARE(shareOf(fail(1, R"({"type":"order.paid"})", {}).front()).reason, Reason::OtherType);
    }

    void aNewDecisionReplacesTheOldOneForItsTypesOnly()
    {
        const auto pings = fail(2, R"({"type":"ping"})");
        const auto pongs = fail(2, R"({"type":"pong"})");
        QVERIFY(!decide(m_letters, deleting()));
        QVERIFY(!decide(pongs, replaying()));
        QCOMPARE(kindFor(pings.front()), u"delete"_s);
        QCOMPARE(kindFor(pongs.front()), u"redrive"_s);
        QVERIFY(!decide(pings, replaying(), {}, 2));
        QCOMPARE(m_decisions.size(), 1U);
        QCOMPARE(m_decisions.front().runs, (QList<qint64>{1, 2}));
    }

    void itCoversOnlyTheReviewedFilter()
    {
        const auto tests = fail(2, R"({"tenant":"test"})");
        const auto real = fail(2, R"({"tenant":"acme"})");
        QCOMPARE(decide(tests, replaying()), RememberObstacle::PartOfCause);
        QCOMPARE(decide({tests.front()}, deleting(), uR"(/tenant = "test")"_s), RememberObstacle::PartOfCause);
        QVERIFY(!decide(tests, deleting(), uR"(/tenant = "test")"_s));
        QCOMPARE(kindFor(tests.front()), u"delete"_s);
        QCOMPARE(shareOf(real.front()).reason, Reason::OutsideFilter);

        QVERIFY(!decide(real, replaying()));
        QCOMPARE(kindFor(tests.front()), u"delete"_s);
        QCOMPARE(kindFor(real.front()), u"redrive"_s);
        // The redrive was never reviewed for the messages of the filter.
        removeDecision(m_decisions, m_decisions.front());
        QCOMPARE(kindFor(tests.front()), QString());
    }

    void aFilterIsKeptAlthoughAllMessagesMatchedIt()
    {
        QVERIFY(!decide(fail(2, R"({"tenant":"test"})"), deleting(), uR"(/tenant = "test")"_s));
        QCOMPARE(kindFor(fail(1, R"({"tenant":"acme"})").front()), QString());
    }

    void itCoversOnlyTheReviewedGroup()
    {
        const auto billing = fail(2, "{}");
        const auto audit
            = fail(1, "{}", u"not supported"_s, [](DeadLetter &letter) { letter.address.group = u"audit"_s; });
        QVERIFY(!decide(billing, deleting()));
        QCOMPARE(kindFor(billing.front()), u"delete"_s);
        QCOMPARE(kindFor(audit.front()), QString());
    }

    void aDeleteNeedsAnErrorTextOrAnEventType()
    {
        const auto silent = fail(2, R"({"n":1})", {});
        QCOMPARE(decide(silent, deleting()), RememberObstacle::Unidentified);
        QVERIFY(!decide(silent, replaying()));
        QVERIFY(!decide(fail(2, R"({"type":"ping"})", {}), deleting()));
    }

    void aFixCoversWhatItRepairs()
    {
        const auto fitting = fail(2, R"({"v":7})");
        const auto others = fail(1, R"({"v":8})");
        QVERIFY(!decide(fitting, fixing("7", "3.10")));
        QCOMPARE(kindFor(fitting.front()), u"fix"_s);
        QCOMPARE(m_decisions.front().head().change, fixing("7", "3.10").change);
        QCOMPARE(shareOf(others.front()).reason, Reason::FixDoesNotFit);

        // A delete for the rest never gets the messages of the fix, also when that is changed.
        QVERIFY(!decide(others, deleting()));
        QVERIFY(!decide(fitting, fixing("7", "4")));
        QCOMPARE(kindFor(fitting.front()), u"fix"_s);
        QCOMPARE(kindFor(others.front()), u"delete"_s);
    }

    void keptOriginalsCannotBeRemembered()
    {
        QCOMPARE(decide(fail(1, "{}"), {.broker = u"b"_s, .action = RedriveAction::Republish, .removeOriginal = false}),
                 RememberObstacle::KeepsOriginals);
    }

    void confirmationsAreNotRemembered()
    {
        QVERIFY(!decide(fail(1, "{}"), {.broker = u"b"_s, .overrides = Overrides::sendingAgain()}));
        const PlanChoices choices = m_decisions.front().choices();
        QVERIFY(choices.overrides == Overrides() && !choices.pace);
    }

    void warningsThatWereAcceptedAllowNothing() // as release 0.4.0 stored them
    {
        QVERIFY(!decide(fail(1, "{}"), replaying()));
        QJsonObject stored = m_decisions.front().toJson();
        stored["acceptedWarnings"_L1] = QJsonArray{u"all-groups"_s};
        const Decision read = Decision::fromJson(stored);
        QCOMPARE(read, m_decisions.front());
        QCOMPARE(read.choices().overrides, Overrides());
    }

    void aPlanOfAnOlderVersionIsTheSameDecision()
    {
        QVERIFY(!decide(fail(1, "{}"), replaying()));
        QJsonObject stored = m_decisions.front().toJson();
        QString plan = stored["plan"_L1].toString();
        for (const auto &[newest, older] :
             {std::pair(uR"("version":9)"_s, uR"("version":2)"_s),
              std::pair(uR"("version":7,"steps":[])"_s, uR"("version":1,"kind":"none")"_s),
              std::pair(uR"("allow":[],"skip":[])"_s, uR"("knowsSentBefore":false,"sideEffects":"allow")"_s)}) {
            QVERIFY(plan.contains(newest));
            plan.replace(newest, older);
        }
        stored["plan"_L1] = plan;
        QCOMPARE(Decision::fromJson(stored), m_decisions.front());
    }

    void aDecisionSurvivesABetterDiagnosis()
    {
        QVERIFY(!decide(fail(2, "{}", {}), replaying()));
        const LetterEntry broken = fail(1, R"({"n":)", {}).front();
        QCOMPARE_NE(causeOf(broken, {}), m_decisions.front().cause);
        QCOMPARE(kindFor(broken), u"redrive"_s);
        QCOMPARE(kindFor(fail(1, R"({"n":)", u"Unexpected end of JSON input"_s).front()), QString());
    }

    void whatARunLeavesBehindReturnsAlone()
    {
        const auto letters = fail(5, "{}");
        QVERIFY(!decide(letters, replaying()));
        m_returned = {{FailureRecord::idOf(letters[0])}, {letters[1].keyHash()}};
        QCOMPARE(shareOf(letters[0]).reason, Reason::LeftBehind);
        QCOMPARE(shareOf(letters[1]).reason, Reason::FailedAgain);
        for (const LetterEntry &returned : {letters[0], letters[1]})
            QCOMPARE(std::pair(shareOf(returned).state, shareOf(returned).count),
                     std::pair(State::Undecided, qint64(1)));
        QCOMPARE(std::pair(shareOf(letters[2]).state, shareOf(letters[2]).count), std::pair(State::Decided, qint64(3)));

        // The index has all of them as one kind.
        KindTally tally;
        for (const LetterEntry &letter : letters)
            tally.add(now, std::nullopt, FailureRecord::idOf(letter));
        const MessageKind kind = kindOf(letters[0], {}, testsOf(stored(), {}));
        std::map<Reason, qint64> counts;
        for (const CauseShare &share : sharesOf({tally.finish(kind)}, evidence(m_returned)))
            counts[share.reason] += share.count;
        QVERIFY(counts
                == (std::map<Reason, qint64>{{Reason::None, 3}, {Reason::FailedAgain, 1}, {Reason::LeftBehind, 1}}));
    }

    void itCountsTheRunsThatHaveHeld()
    {
        const LetterEntry letter = fail(2, "{}").front();
        QVERIFY(!decide(m_letters, replaying()));
        DecisionEvidence known = evidence();
        addRun({{.decision = m_decisions.front()}}, 2, known.decisions);
        const RunVerdicts verdicts{
            {1, {.reason = Verification::Reason::None, .failedAgain = 9, .failedByRoute = {{{u"shipments"_s, {}}, 9}}}},
            {2, {.reason = Verification::Reason::None, .failedAgain = 1, .failedByRoute = {{{u"orders"_s, {}}, 1}}}}};
        known.verdicts = &verdicts;
        const CauseShare share = sharesOf({{kindOf(letter, {}, testsOf(stored(), {})), 1, 1}}, known).front();
        QCOMPARE(share.state, State::Decided);
        QCOMPARE(std::pair(share.heldRuns, share.judgedRuns), std::pair(1, 2));
        addRun({{.decision = m_decisions.front()}}, 1, known.decisions); // a new journal
        QCOMPARE(known.decisions.first().front().runs, QList<qint64>{1});
    }

    void itReturnsAtTenTimesTheUsualNumberPerDay()
    {
        const LetterEntry letter = fail(3, "{}").front();
        QVERIFY(!decide(m_letters, deleting()));
        for (int day = 2; day < 16; ++day) // a holiday
            fail(3, "{}", u"not supported"_s, [day](DeadLetter &each) { each.failedAt = now - 24 * hour * day; });
        fail(26, "{}");
        QCOMPARE(shareOf(letter).state, State::Decided);
        fail(1, "{}");
        QCOMPARE(shareOf(letter).reason, Reason::Surge);
    }

    void aWaitEnds_data()
    {
        QTest::addColumn<qint64>("until");
        QTest::addColumn<bool>("awaitsRecovery");
        QTest::addColumn<qint64>("failedAgo");
        QTest::addColumn<qint64>("expiresIn");
        QTest::addColumn<int>("reason");
        const qint64 week = hour * 24 * 7;
        QTest::newRow("a release") << qint64(0) << false << hour * 5 << week << int(Reason::None);
        QTest::newRow("expiry") << qint64(0) << false << hour * 5 << hour * 23 << int(Reason::Expiring);
        QTest::newRow("before the time") << now + 1 << false << hour * 5 << week << int(Reason::None);
        QTest::newRow("at the time") << now << false << hour * 5 << week << int(Reason::WaitIsOver);
        QTest::newRow("still failing") << qint64(0) << true << hour / 2 << week << int(Reason::None);
        QTest::newRow("recovered") << qint64(0) << true << hour * 2 << week << int(Reason::Recovered);
    }
    void aWaitEnds()
    {
        QFETCH(qint64, until);
        QFETCH(bool, awaitsRecovery);
        QFETCH(qint64, failedAgo);
        QFETCH(qint64, expiresIn);
        QFETCH(int, reason);
        const Decision wait{.until = until > 0 ? std::optional(until) : std::nullopt, .awaitsRecovery = awaitsRecovery};
        const auto shares = sharesOf({{MessageKind::ofType({}), 1, 1, now - failedAgo, now + expiresIn}},
                                     {.decisions = {{u"c"_s, {wait}}}, .cause = u"c"_s, .now = now});
        QCOMPARE(shares.front().reason, Reason(reason));
        QCOMPARE(shares.front().state, Reason(reason) == Reason::None ? State::Waiting : State::Undecided);
    }

    void aScheduledActionWaitsAndIsThenDue()
    {
        PlanHead head = replaying();
        head.startsAt = now + 1;
        const LetterEntry letter = fail(1, "{}").front();
        QVERIFY(!decide(m_letters, head));
        QCOMPARE(shareOf(letter).state, State::Waiting);
        m_decisions.front().until = now;
        QCOMPARE(shareOf(letter).state, State::Decided);
    }

    void messagesThatWereNotTestedAreNotCovered()
    {
        QVERIFY(!decide(fail(1, R"({"v":7})"), fixing("7", "3")));
        for (const MessageKind &kind : {MessageKind(), MessageKind::ofType({})})
            QCOMPARE(sharesOf({{kind, 1, 1}}, evidence()).front().reason, Reason::NotChecked);
    }

    void aDamagedOrNewerDecisionBlocksItsCause()
    {
        QVERIFY(!decide(fail(1, "{}"), deleting(), u"supported"_s));
        QJsonObject whole = m_decisions.front().toJson();
        QVERIFY(whole.take("filterIsPlain"_L1).toBool()); // optional: it does not change what is covered
        const Decision deleteAll = m_decisions.front();
        std::vector<QJsonObject> variants{whole};
        variants.front().insert("onlyOnSundays"_L1, true);
        for (const QString &name : whole.keys()) {
            variants.emplace_back(whole).remove(name);
            variants.emplace_back(whole).insert(name, QJsonObject());
        }
        for (const QJsonObject &variant : variants) {
            const DecisionRow row{.subject = deleteAll.cause, .body = QJsonDocument(variant).toJson()};
            m_decisions = {row.decision(), deleteAll};
            QCOMPARE(shareOf(m_letters.front()).reason, Reason::Unreadable);
            QCOMPARE(shareOf(m_letters.front()).state, State::Undecided);
            QCOMPARE(DecisionRow::of({}, {}, row.decision()).body, row.body);
        }
    }

    void oneCauseInSeveralQueuesIsOneRow()
    {
        const auto row
            = [](const QString &broker, const QString &queue, const QString &cause, const CauseShare &share) {
                  return OverviewRow{.profileId = broker,
                                     .queue = queue,
                                     .change = {.causes = {{.text = cause, .shares = {share}}}},
                                     .broker = broker};
              };
        const CauseShare decided{
            .state = State::Decided, .decision = Decision{.kind = Decision::Kind::Redrive}, .count = 10};
        CauseShare failed = decided;
        failed.state = State::Undecided;
        failed.reason = Reason::FailedAgain;
        const auto causes
            = causesOf({row(u"a"_s, u"mail"_s, u"timeout"_s, decided), row(u"a"_s, u"mail"_s, u"timeout"_s, decided),
                        row(u"b"_s, u"dlq"_s, u"timeout [from stock]"_s, decided),
                        row(u"a"_s, u"shipments"_s, u"timeout"_s, failed)});
        QCOMPARE(causes.size(), 2U);
        QCOMPARE(causes[0].parts.front().queue, u"shipments"_s);
        QCOMPARE(causes[1].count, 20); // two connections to one broker count once
    }
};

QTEST_GUILESS_MAIN(TestDecisions)
#include "tst_decisions.moc"
#include "triage/decisions/coverage.h"
