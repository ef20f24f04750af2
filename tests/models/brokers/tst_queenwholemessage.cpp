// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// The whole message arrives or the action is refused: headers, dropped bodies, reused ids and encrypted queues.

#include "app/practice/rawclient.h"
#include "models/brokers/practicequeen.h"
#include "models/brokers/probedqueen.h"

#include <QTest>

using namespace dlo;
using namespace dlo::test;

namespace {

const QString orders = u"orders"_s;
constexpr auto currentHealth = R"({"status":"healthy","engine":"raft","version":"2.7.0","raft":{"clusterVersion":8}})";

void addLetter(Practice &practice, const QString &id, const QByteArray &payload,
               const PracticeBroker::Headers &headers = {})
{
    practice.broker.addDeadLetter(orders, u"p"_s, u"billing"_s, id, payload, u"boom"_s, headers);
}

//! Newest first.
std::vector<dlo::DeadLetter> listed(Practice &practice)
{
    return await(practice.client->letters({.queue = orders}, {})).value_or(LetterPage()).letters;
}

void configure(Practice &practice, const QByteArray &options)
{
    const auto response = ask(quint16(practice.broker.url().port()), "POST", "/api/v1/configure",
                              R"({"queue":"orders","options":)" + options + '}');
    QCOMPARE(response.status(), 200);
}

PushItem itemWith(std::vector<Header> headers)
{
    return {.to = {orders, u"p"_s}, .transactionId = u"fix"_s, .payload = "1", .headers = std::move(headers)};
}

std::vector<Header> numbered(int count)
{
    std::vector<Header> headers;
    headers.reserve(size_t(count));
    for (int i = 0; i < count; ++i)
        headers.push_back({.name = u"h%1"_s.arg(i), .value = "v"});
    return headers;
}

queen::LetterRows rowsWith(const QByteArray &members)
{
    const QByteArray body = R"({"messages":[{"id":"r","queue":"q","partitionId":"1",)" + members + "}]}";
    return queen::readLetters(body, queen::Generation::Raft).value_or(queen::LetterRows());
}

} // namespace

class TestQueenWholeMessage : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void headersSurvivePushAndReplay()
    {
        Practice practice(Profile::Raft27, Front::None, 0);
        const PracticeBroker::Headers headers{
            {".a..b", ""}, {"note", QByteArray("caf\xC3\xA9 \"\\\n\0!", 11)}, {"type", "order.paid"}};
        addLetter(practice, u"t"_s, "1.10", headers);
        auto letter = listed(practice).at(0);
        QCOMPARE(letter.headers.size(), headers.size());
        QVERIFY(letter.unknownFields.isEmpty());
        QVERIFY(await(practice.client->push(itemWith(letter.headers))).has_value());
        QVERIFY(practice.client->curl(CurlOf::Push, letter).contains(u"\"type\":\"order.paid\""));
        const auto own = std::exchange(letter.headers, {});
        QCOMPARE(await(practice.client->details(letter))->headers, own);
        QVERIFY(await(practice.client->replay(letter, std::nullopt)).has_value());
        const auto stored = practice.broker.messages(orders);
        QCOMPARE(stored.size(), 2U);
        QCOMPARE(stored[0].headers, headers);
        QCOMPARE(stored[1].headers, headers);
        QCOMPARE(practice.info.capabilities.replayed.of(Trait::Headers).fate, Fate::Kept);
    }

    void olderBrokersNeverGetALetterWithoutItsHeaders()
    {
        const std::vector<Header> own{{.name = u"type"_s, .value = "x"}};
        for (const auto profile : {Profile::Cpp015, Profile::Pg14, Profile::Pg16, Profile::Raft2}) {
            Practice practice(profile, Front::None, 0);
            const auto &rules = practice.info.capabilities.headers;
            QCOMPARE(headerrules::problems(rules, own, own).at(0).code, u"headers-not-carried"_s);
            QVERIFY(headerrules::problems(rules, {}, {}).empty());
            const auto receipt = await(practice.client->push(itemWith(headerrules::toSend(rules, own))));
            QVERIFY(!receipt && receipt.error().code == u"headers-not-carried");
            QVERIFY(practice.broker.messages(orders).empty());
        }
    }

    void headerSupportFollowsTheClusterVersion()
    {
        for (const auto *raft : {R"({"clusterVersion":7})", "{}", R"({"clusterVersion":"8"})"}) {
            ScriptedQueen queen;
            queen.thenBytes(R"({"status":"healthy","engine":"raft","version":"9.0.0","raft":)" + QByteArray(raft)
                            + '}');
            queen.then(probeRaft.mid(1));
            QVERIFY(!await(queen.client().probe())->capabilities.headers.carried);
        }
    }

    void clusterVersionIsARefusal()
    {
        for (const auto *status : {"400 X", "409 X", "503 X"}) {
            ScriptedQueen queen;
            queen.thenBytes(currentHealth).then(probeRaft.mid(1));
            QVERIFY(await(queen.client().probe()).has_value());
            queen.thenBytes(R"({"error":"not yet","code":"cluster_version"})", status);
            const auto error = await(queen.client().push(itemWith(numbered(1)))).error();
            QCOMPARE(error.code, u"cluster_version"_s);
            QCOMPARE(error.kind, ErrorKind::Rejected);
            QVERIFY(!error.mayHaveHappened);
        }
    }

    void invalidHeadersAreRefusedWithoutARequest()
    {
        Practice practice(Profile::Raft27, Front::None, 0);
        const int requests = practice.broker.requests();
        const auto refusal = [&](std::vector<Header> headers) {
            const auto receipt = await(practice.client->push(itemWith(std::move(headers))));
            return receipt ? QString() : receipt.error().code.text();
        };
        QCOMPARE(refusal({{.name = u"Type"_s, .value = "x"}}), u"header-name-invalid"_s);
        QCOMPARE(refusal({{.name = QString(), .value = "x"}}), u"header-name-empty"_s);
        QCOMPARE(refusal({{.name = QString(65, u'a'), .value = "x"}}), u"header-name-too-long"_s);
        QCOMPARE(refusal({{.name = u"queen-x"_s, .value = "x"}}), u"header-name-reserved"_s);
        QCOMPARE(refusal({{.name = u"a"_s}}), u"header-value-null"_s);
        QCOMPARE(refusal({{.name = u"a"_s, .value = "\xFF"}}), u"header-value-not-text"_s);
        QCOMPARE(refusal({{.name = u"a"_s, .value = "1"}, {.name = u"a"_s, .value = "2"}}), u"header-name-repeated"_s);
        QCOMPARE(practice.broker.requests(), requests);
    }

    void defaultLimitsApplyToEditsButNotToALettersOwnHeaders()
    {
        Practice practice(Profile::Raft27, Front::None, 0);
        const auto &rules = practice.info.capabilities.headers;
        const std::vector<Header> large{{.name = u"a"_s, .value = QByteArray(8192, 'x')}};
        QVERIFY(headerrules::problems(rules, numbered(64), {}).empty());
        QCOMPARE(headerrules::problems(rules, numbered(65), {}).at(0).code, u"headers-too-many"_s);
        QCOMPARE(headerrules::problems(rules, large, {}).at(0).code, u"headers-too-large"_s);
        for (const auto &own : {numbered(65), large}) {
            QVERIFY(headerrules::problems(rules, own, own).empty());
            const auto error = await(practice.client->push(itemWith(own))).error();
            QCOMPARE(error.httpStatus, 400);
            QVERIFY(!error.mayHaveHappened);
        }
        QVERIFY(practice.broker.messages(orders).empty());
    }

    void aRowWithUnreadableHeadersIsUnreadable()
    {
        for (const auto *headers : {"[]", "\"a\"", R"({"a":1})", R"({"a":null})"})
            QCOMPARE(rowsWith(R"("headers":)" + QByteArray(headers)).unreadable.size(), 1U);
        for (const auto *headers : {"{}", "null"})
            QVERIFY(rowsWith(R"("headers":)" + QByteArray(headers)).letters.at(0).headers.empty());
    }

    void unknownFieldsAreNamed()
    {
        QCOMPARE(rowsWith(R"("priority":3,"data":{"inner":1},"l\u00efnk":{})").letters.at(0).unknownFields,
                 (QStringList{u"priority"_s, u"lïnk"_s}));
        for (const auto profile : {Profile::Cpp015, Profile::Pg14, Profile::Pg16, Profile::Raft2, Profile::Raft27}) {
            Practice practice(profile, Front::None, 60);
            const auto page = await(practice.client->letters({}, {}));
            QCOMPARE(page->letters.size(), 60U);
            for (const auto &letter : page->letters)
                QCOMPARE(letter.unknownFields, QStringList());
        }
    }

    void aDroppedBodyIsAbsentAndNullIsAPayload()
    {
        Practice practice(Profile::Raft27, Front::None, 0);
        addLetter(practice, u"null"_s, "null");
        practice.broker.setBodyBudget(10);
        addLetter(practice, u"big"_s, R"({"price":1.10})", {{"type", "x"}});
        const auto letters = listed(practice);
        QCOMPARE(letters.at(1).payload.bytes(), "null");
        QVERIFY(!letters.at(1).bodyNotKept);
        auto dropped = letters.at(0);
        QVERIFY(dropped.bodyNotKept && !dropped.payload.isPresent());
        QCOMPARE(dropped.headers.size(), 1U);

        const auto recovered = await(practice.client->details(dropped));
        QCOMPARE(recovered->payload.bytes(), R"({"price":1.10})");
        QCOMPARE(await(practice.client->replay(*recovered, std::nullopt)).error().code, u"body-not-kept"_s);
        practice.broker.expireMessages(orders);
        QVERIFY(!await(practice.client->details(dropped))->payload.isPresent());

        dropped.bodyNotKept = false; // as read from the journal: the broker itself refuses
        const auto error = await(practice.client->replay(dropped, std::nullopt)).error();
        QCOMPARE(error.code, u"body-not-kept"_s);
        QVERIFY(!error.mayHaveHappened);
        QCOMPARE(practice.broker.deadLetters(orders), 2);
        QVERIFY(practice.broker.messages(orders).empty());
    }

    void detailsIgnoreAnotherMessageWithTheSameId()
    {
        for (const auto profile : {Profile::Pg14, Profile::Pg16, Profile::Raft2, Profile::Raft27}) {
            Practice practice(profile, Front::None, 0);
            configure(practice, R"({"dedupWindowSeconds":0,"encryptionEnabled":true})");
            // The ID leads to the newest message on 1.x, and to the oldest on 2.x.
            const bool findsOldest = profile >= Profile::Raft2;
            for (const bool isFound : {findsOldest, !findsOldest}) {
                if (isFound)
                    addLetter(practice, u"T"_s, R"({"v":"found"})", {{"type", "found"}});
                else
                    addLetter(practice, u"T"_s, R"({"v":"other"})");
            }
            const auto letters = listed(practice);
            QVERIFY(await(practice.client->details(letters.at(findsOldest ? 1 : 0)))->enqueuedAt.has_value());
            auto other = letters.at(findsOldest ? 0 : 1);
            for (const bool leftOut : {false, true}) {
                if (leftOut)
                    other.payload = {};
                const auto whole = await(practice.client->details(other));
                QCOMPARE(whole->payload.bytes(), R"({"v":"other"})");
                QCOMPARE(whole->protection, Protection::DecryptedByBroker);
                QCOMPARE(whole->messageId, other.messageId);
                QVERIFY(!whole->enqueuedAt && whole->headers.empty());
            }
        }
    }

    void aDroppedBodyIsNotRecoveredFromAnotherMessage()
    {
        Practice practice(Profile::Raft27, Front::None, 0);
        configure(practice, R"({"dedupWindowSeconds":0})");
        practice.broker.setBodyBudget(1);
        addLetter(practice, u"T"_s, R"({"v":"old"})");
        addLetter(practice, u"T"_s, R"({"v":"new"})");
        const auto letters = listed(practice);
        QCOMPARE(await(practice.client->details(letters.at(1)))->payload.bytes(), R"({"v":"old"})");
        QVERIFY(!await(practice.client->details(letters.at(0)))->payload.isPresent());
    }

    void encryptionSwitchedOnLaterIsNoticed()
    {
        Practice practice(Profile::Raft2, Front::None, 0);
        addLetter(practice, u"before"_s, "1");
        const auto before = listed(practice).at(0);
        QCOMPARE(before.protection, Protection::Plain);
        const int requests = practice.broker.requests();
        QCOMPARE(listed(practice).at(0).protection, Protection::Plain);
        QCOMPARE(practice.broker.requests(), requests + 1); // an unchanged list needs no second lookup

        configure(practice, R"({"encryptionEnabled":true})");
        QTRY_VERIFY(QDateTime::currentMSecsSinceEpoch() > before.failedAt.value_or(0));
        addLetter(practice, u"after"_s, "2");
        const auto after = listed(practice).at(0);
        QCOMPARE(after.protection, Protection::DecryptedByBroker);
        QVERIFY(!after.protectionAssumed);
    }

    void detailsMarkDecryptedPayloadsWithoutAList()
    {
        Practice practice(Profile::Raft27, Front::None, 0);
        configure(practice, R"({"encryptionEnabled":true})");
        addLetter(practice, u"t"_s, "1");
        auto letter = listed(practice).at(0);
        letter.protection = Protection::Plain; // as in a plan of release 0.1.0
        queen::QueenClient fresh(BrokerEndpoint{.url = practice.broker.url()});
        QVERIFY(await(fresh.probe()).has_value());
        QCOMPARE(await(fresh.details(letter))->protection, Protection::DecryptedByBroker);
    }

    void destinationsAreCheckedWithoutARequest()
    {
        Practice practice(Profile::Raft27, Front::None, 0);
        const int requests = practice.broker.requests();
        const auto refusal = [&](const QString &queue, const QString &partition = {}) {
            const auto accepted = await(practice.client->accepts({queue, partition}, 1));
            return accepted ? QString() : accepted.error().code.text();
        };
        QCOMPARE(refusal(u"not yet/Bestellungen.ü"_s, u"a b"_s), QString());
        QCOMPARE(refusal({}), u"no-queue"_s);
        QCOMPARE(refusal(u"  "_s), u"no-queue"_s);
        QCOMPARE(refusal(orders, u" "_s), u"blank-partition"_s);
        QCOMPARE(refusal(u"orders\r"_s), u"invalid-destination-name"_s);
        QCOMPARE(refusal(orders, u"a\x1b"_s), u"invalid-destination-name"_s);
        QCOMPARE(refusal(QString(QChar(0xD800))), u"invalid-destination-name"_s);
        QCOMPARE(refusal(QString(410, u'q'), u"p"_s), QString());
        QCOMPARE(refusal(QString(410, u'q'), u"ü"_s), u"name_too_long"_s);
        QCOMPARE(practice.broker.requests(), requests);
    }
};

QTEST_GUILESS_MAIN(TestQueenWholeMessage)
#include "tst_queenwholemessage.moc"
