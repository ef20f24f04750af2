// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/decisions/conditions/conditionkey.h"
#include "triage/decisions/coverage.h"
#include "triage/decisions/reviewedcauses.h"
#include "support/fakebroker.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

//! Which messages a remembered delete or fix covers.
class TestDecisionConditions : public QObject
{
    Q_OBJECT
    using Messages = std::vector<LetterEntry>;

    Decisions m_decisions;
    std::optional<QTemporaryDir> m_folder;
    int m_number = 0;

    //! Each $ becomes a new number. The \a text is "payload", "payload|error" or "payload|error|header=value".
    LetterEntry message(QByteArray text, Protection protection = Protection::Plain)
    {
        DeadLetter letter = test::sampleLetter(++m_number, u"orders"_s, u"billing"_s);
        const QByteArrayList parts = text.replace('$', QByteArray::number(100 + m_number)).split('|');
        letter.payload = Slice::of(parts[0]);
        letter.protection = protection;
        letter.error = QString::fromUtf8(parts.value(1, "not supported"));
        for (const QByteArray &header : parts.mid(2))
            letter.headers.push_back({QString::fromUtf8(header.split('=').first()), {}, header.split('=').last()});
        return LetterEntry::of(letter);
    }
    Messages messages(int count, const QByteArray &text)
    {
        Messages all;
        std::generate_n(std::back_inserter(all), count, [&] { return message(text); });
        return all;
    }
    static PlanHead deleting() { return {.broker = u"b"_s, .action = RedriveAction::Remove, .reason = u"junk"_s}; }
    static PlanHead fixing(const FixStep &step)
    {
        return {.broker = u"b"_s, .action = RedriveAction::Republish, .change = Change::of({.steps = {step}}).value()};
    }
    static PlanHead patching(const QByteArray &path, const QByteArray &value)
    {
        QByteArray patch = R"([{"op":"add","path":"/v","value":3},{"op":"add","path":"PATH","value":VALUE}])";
        return fixing(step::Patch{patch.replace("PATH", path).replace("VALUE", value)});
    }
    [[nodiscard]] DecisionsByQueue stored() const
    {
        DecisionsByQueue all;
        for (const Decision &decision : m_decisions)
            all[u"orders"_s][decision.cause].push_back(decision);
        return all;
    }
    void review(const Messages &letters, const PlanHead &head = deleting(), ReviewedMessages how = {})
    {
        how.letters = PlannedLetters::of(letters);
        const auto causes = reviewedCauses(how, head, stored(), {});
        QVERIFY(causes && causes->size() == 1);
        const Decision read = Decision::fromJson(causes->front().decision.toJson());
        QVERIFY(read == causes->front().decision);
        addDecision(m_decisions, read, causes->front().replaces);
    }
    //! What is done to \a letter; empty if nothing.
    [[nodiscard]] QString fate(const LetterEntry &letter) const
    {
        const Decision *decision = decisionFor(kindOf(letter, {}, testsOf(stored(), {})), m_decisions);
        return decision ? QString(storedName(decision->kind)) : QString();
    }
    bool covers(const QByteArray &text) { return !fate(message(text)).isEmpty(); }
    [[nodiscard]] QByteArray onDisk() const { return QJsonDocument(m_decisions.front().toJson()).toJson(); }

private Q_SLOTS:
    void init()
    {
        m_decisions.clear();
        ConditionKey::setDataFolder(m_folder.emplace().path());
    }

    void aDeleteTakesOnlyItsJunk_data()
    {
        QTest::addColumn<QByteArray>("pattern");
        QTest::addColumn<QByteArray>("junk");
        QTest::addColumn<QByteArray>("valuable");
        const auto add = [](const char *name, const QByteArray &pattern, const QByteArray &junk,
                            const QByteArray &valuable) { QTest::newRow(name) << pattern << junk << valuable; };
        add("version in the error", R"({"orderId":"A-$"}|Unsupported schema version VALUE)", "1", "3");
        add("tenant", R"({"orderId":"A-$","tenant":"VALUE"}|Order A-$ has no account in VALUE)", "sandbox", "north");
        add("tenant ID", R"({"id":$,"tenantId":VALUE})", "4711", "4712");
        add("amount", R"({"id":$,"at":"2026-01-01T10:00:00.$Z","amount":VALUE})", "0", "25000");
        add("missing ID", R"({"id":$,"customerId":VALUE})", "null", R"("C-77")");
        add("missing member", R"({"id":$VALUE})", "", R"(,"currency":"EUR")");
        add("marker", R"({"id":$VALUE})", R"(,"test":true)", "");
        add("header", R"({"type":"card"}|no handler|message_id=m-$|ce_type=VALUE)", "shop.ping", "shop.refund");
        add("header with digits", R"({"id":$}|no handler|x-what=VALUE)", "E1001", "E1002");
        add("element", R"({"args":["ORD-$",VALUE]})", R"("test","eu")", R"("eu")");
        add("in an array", R"({"items":[{"sku":"S-$","grade":"demo"},{"sku":"S-1","grade":"VALUE"}]})", "demo", "gold");
        add("in a string", R"({"id":$,"body":"{\u0022mode\u0022:\u0022VALUE\u0022}"})", "test", "live");
        add("task", R"({"actor_name":"VALUE","options":{"retries":$,"traceback":"line $\n"}})", "warm_cache", "charge");
        add("XML", "<m><id>$</id><kind>VALUE</kind></m>", "ping", "refund");
    }
    void aDeleteTakesOnlyItsJunk()
    {
        QFETCH(QByteArray, pattern);
        QFETCH(QByteArray, junk);
        QFETCH(QByteArray, valuable);
        junk = QByteArray(pattern).replace("VALUE", junk);
        valuable = pattern.replace("VALUE", valuable);
        for (const int count : {5, 1}) {
            m_decisions.clear();
            review(messages(count, junk));
            QVERIFY(!covers(valuable));
            review(messages(count, junk));
            QVERIFY(covers(junk));
            QVERIFY(!covers(valuable));
        }
    }

    void idsAndTimesOfOneMessageAreNoConditions()
    {
        const QByteArray junk
            = R"({"orderId":"ORD-$","sent":1790000000$,"v":7}|No such thing as ORD-$|x-last-death-queue=a|x-dlo-redrives=1)";
        review(messages(1, junk));
        QCOMPARE(m_decisions.front().conditions().names(), (QStringList{u"/v"_s, u"fields"_s}));
        QVERIFY(covers(junk));
    }

    void anIdThatAllShareIsACondition()
    {
        const QByteArray junk = R"({"id":$,"accountId":"ACCOUNT","batchId":"BATCH","file":"DAY.csv"})";
        const auto of = [&junk](const char *account, const char *batch, const char *day) {
            return QByteArray(junk).replace("ACCOUNT", account).replace("BATCH", batch).replace("DAY", day);
        };
        review(messages(3, of("acct_1001", "B-17", "export_2027-01-04")));
        QVERIFY(covers(of("acct_1001", "B-18", "export_2027-01-05")));
        QVERIFY(!covers(of("acct_2002", "B-17", "export_2027-01-04")));
    }

    void onlyReviewedCombinationsOfKindsAreCovered()
    {
        const auto of = [](const char *tenant, const char *version) {
            return QByteArray(R"({"id":$,"tenant":"T","version":V})").replace('T', tenant).replace('V', version);
        };
        review({message(of("qa", "1")), message(of("demo", "2")), message(of("test", "3"))});
        QVERIFY(covers(of("qa", "1")) && covers(of("test", "3")));
        for (const QByteArray &other : {of("north", "1"), of("qa", "9"), of("qa", "2")})
            QVERIFY2(!covers(other), other.constData());
    }

    void theTaskInAnEnvelopeIsACondition()
    {
        const auto task = [this](const char *name) {
            const QByteArray envelope = R"({"body":"BODY","content-encoding":"utf-8","content-type":"application/json",
                      "headers":{"lang":"py","task":"NAME"},"properties":{"body_encoding":"base64"}})";
            const QByteArray body = QByteArray(R"([[],{"qty":5},{"chain":null}])").toBase64();
            return message(QByteArray(envelope).replace("NAME", name).replace("BODY", body).toBase64());
        };
        review({task("billing.charge"), task("billing.charge")});
        QCOMPARE(fate(task("billing.charge")), u"delete"_s);
        QCOMPARE(fate(task("stock.reserve")), QString());
    }

    void aFixRemovesOnlyReviewedElements()
    {
        review(messages(3, R"({"items":["wrap","tv"]})"),
               fixing(step::Patch{R"([{"op":"remove","path":"/items/0"}])"}));
        QVERIFY(covers(R"({"items":["wrap","tv"]})"));
        QVERIFY(!covers(R"({"items":["tv","wrap"]})"));
    }

    void laterReviewsKeepWhatMadeTheMessagesJunk()
    {
        const auto order = [](const QByteArray &tenant, const QByteArray &version, const QByteArray &amount = "$") {
            return QByteArray(R"({"tenant":"T","version":V,"amount":A})")
                .replace('T', tenant)
                .replace('V', version)
                .replace('A', amount);
        };
        for (const int count : {1, 5}) {
            m_decisions.clear();
            for (int night = 0; night < 2; ++night) {
                review(messages(count, order("a", "1")));
                review(messages(count, order("b", "2")));
                review(messages(count, order("c", "2", "0")));
            }
            QCOMPARE(m_decisions.size(), 1U);
            QVERIFY(covers(order("a", "1")) && covers(order("b", "2")) && covers(order("c", "2", "0")));
            for (const QByteArray &other : {order("a", "2"), order("b", "1"), order("c", "2"), order("d", "2")})
                QVERIFY2(!covers(other), other.constData());
        }
    }

    void coveredMessagesDoNotHideWhatNewOnesShare()
    {
        Messages all = messages(3, R"({"amount":$,"test":true})");
        review(all);
        std::ranges::copy(messages(3, R"({"amount":1,"test":false})"), std::back_inserter(all));
        review(all);
        review(messages(3, R"({"amount":2,"test":false})"));
        QVERIFY(covers(R"({"amount":1,"test":false})") && covers(R"({"amount":2,"test":false})"));
        QVERIFY(!covers(R"({"amount":$,"test":false})"));
    }

    void aRemovedConditionStaysRemoved()
    {
        review(messages(2, R"({"tenant":"a","v":1})"), deleting(), {.removedConditions = {u"/tenant"_s}});
        review(messages(2, R"({"tenant":"b","v":2})"));
        QVERIFY(covers(R"({"tenant":"c","v":1})") && covers(R"({"tenant":"c","v":2})"));
        QVERIFY(!covers(R"({"tenant":"a","v":3})") && !covers(R"({"v":1,"new":1})"));
        review(messages(2, R"({"v":1})"), deleting(), {.removedConditions = {Conditions::structure}});
        QVERIFY(covers(R"({"v":1,"new":1})") && !covers(R"({"v":3})"));
    }

    void aFixOverwritesOnlyReviewedValues()
    {
        const auto order
            = [](const QByteArray &currency) { return QByteArray(R"({"v":7,"currency":"C"})").replace('C', currency); };
        review({message(order("eur")), message(order("Eur")), message(order("euro"))},
               patching("/currency", R"("EUR")"));
        QVERIFY(covers(order("eur")) && covers(order("euro")));
        QVERIFY(!covers(order("USD")));

        m_decisions.clear();
        review(messages(2, R"({"v":7})"), patching("/currency", R"("EUR")"),
               {.removedConditions = {Conditions::structure}});
        QVERIFY(covers(R"({"v":7,"new":1})") && !covers(order("USD")));

        m_decisions.clear();
        review({message(R"({"c":["a"]})"), message(R"({"c":["b","c"]})"), message(R"({"c":["d"]})")},
               patching("/c", R"(["x"])"));
        QVERIFY(covers(R"({"c":["d","a"]})") && !covers(R"({"c":["a","usd"]})"));
    }

    void aHeaderFixOverwritesOnlyReviewedValues()
    {
        review({message("{}|e|__TypeId__=a.Order"), message("{}|e|__TypeId__=b.Order"),
                message("{}|e|__TypeId__=c.Order")},
               fixing(step::Set{u"header:__TypeId__"_s, R"("shop.Order")"}));
        QVERIFY(m_decisions.front().head().change.changesHeaders());
        QVERIFY(covers("{}|e|__TypeId__=b.Order"));
        QVERIFY(!covers("{}|e|__TypeId__=b.Refund") && !covers("{}|e|__TypeId__=shop.Order") && !covers("{}|e"));
    }

    void aFixConvertsOnlyReviewedForms()
    {
        const PlanHead asText = fixing(step::Convert{.place = u"/amount"_s, .to = step::Convert::To::Text});
        review(messages(1, R"({"amount":$.99})"), asText);
        review(messages(1, R"({"amount":$.5})"), asText);
        QVERIFY(covers(R"({"amount":19.99})") && !covers(R"({"amount":1999})"));
    }

    void privateValuesAreStoredAsKeyedHashes()
    {
        const QByteArray junk
            = R"({"email":"ada@example.org","address":{"city":"Leeds"},"firstName":"Ada","plan":"gold","v":1})";
        review(messages(2, junk), deleting(), {.masks = MaskRules({u"/plan"_s}, {})});
        for (const char *value : {"example", "Leeds", "Ada", "gold"})
            QVERIFY2(!onDisk().contains(value), value);
        QVERIFY(onDisk().contains(R"("=1")"));
        QVERIFY(covers(junk) && !covers(QByteArray(junk).replace("ada@", "bob@")));

        const QByteArray first = onDisk();
        QVERIFY(QFile::remove(m_folder.value().filePath(u"conditions.key"_s)));
        QVERIFY(!covers(junk));
        review(messages(2, junk), deleting(), {.masks = MaskRules({u"/plan"_s}, {})});
        QVERIFY(covers(junk) && onDisk() != first);
        QCOMPARE(m_decisions.front().conditions().likenesses.size(), 1U);
    }

    void decryptedValuesAreStoredAsKeyedHashes()
    {
        const auto decrypted = [this](const QByteArray &text) { return message(text, Protection::DecryptedByBroker); };
        review({decrypted(R"({"tenant":"sandbox","v":31}|Unsupported version 31)")});
        QVERIFY(!onDisk().contains("sandbox") && !onDisk().contains("\"="));
        QCOMPARE(fate(decrypted(R"({"tenant":"sandbox","v":31}|Unsupported version 31)")), u"delete"_s);
        QCOMPARE(fate(decrypted(R"({"tenant":"north","v":31}|Unsupported version 31)")), QString());
    }

    void aDecisionOfRelease040WaitsForOneReview()
    {
        const QByteArray junk = R"({"tenant":"test"})";
        review(messages(2, junk), deleting(), {.filter = uR"(/tenant = "test")"_s});
        review(messages(2, R"({"tenant":"acme"})"), {.broker = u"b"_s});
        for (Decision &decision : m_decisions) {
            QJsonObject old = decision.toJson();
            old.remove("conditions"_L1);
            old.insert("contents"_L1, decision.hasConditions() ? QJsonArray{u"1baa1f00"_s} : QJsonArray());
            decision = Decision::fromJson(old);
        }
        QVERIFY(m_decisions.front().needsReview() && m_decisions.front().label == u"junk");
        QCOMPARE(fate(message(junk)), QString());
        QCOMPARE(fate(message(R"({"tenant":"acme"})")), u"redrive"_s);

        PlanHead other = deleting();
        other.reason = u"tests"_s;
        review(messages(2, junk), other, {.filter = uR"(/tenant = "test")"_s});
        QCOMPARE(m_decisions.size(), 2U);
        QCOMPARE(fate(message(junk)), u"delete"_s);
    }

    void aLaterDeleteDoesNotTakeWhatANarrowDecisionLeaves()
    {
        review(messages(2, R"({"amount":500,"v":1})"), patching("/w", "1"), {.filter = u"/amount > 100"_s});
        review({message(R"({"amount":1,"v":2})"), message(R"({"amount":2,"v":2})")});
        QCOMPARE(fate(message(R"({"amount":3,"v":2})")), u"delete"_s);
        QCOMPARE(fate(message(R"({"amount":700,"v":2})")), QString());
        review(messages(1, R"({"amount":700,"v":2})"));
        QCOMPARE(fate(message(R"({"amount":700,"v":2})")), u"delete"_s);
        QCOMPARE(fate(message(R"({"amount":500,"v":1})")), u"fix"_s);
    }

    void runSettingsAreKeptUnlessTheyAreTheDefaults()
    {
        const RunOptions defaults{.isAutomatic = true, .failureLimit = FailureLimit(), .isPaced = true};
        Decision decision;
        decision.setPlan({.broker = u"b"_s, .pace = defaults}, defaults);
        QVERIFY(!decision.choices().pace);
        decision.setPlan({.broker = u"b"_s, .pace = {.concurrency = 2, .stopPartition = true, .attempts = 7}},
                         defaults);
        const RunOptions kept = decision.choices().pace.value_or(defaults);
        QVERIFY(kept.concurrency == 2 && kept.stopPartition && kept.attempts == 7 && !kept.isPaced
                && !kept.failureLimit);
        QVERIFY(decision.choices().addsDefaultOrder);
    }
};

QTEST_GUILESS_MAIN(TestDecisionConditions)
#include "tst_decisionconditions.moc"
