// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "models/brokers/sqs/stubbedsqs.h"
#include "redrive/plan/savedplan.h"
#include "redrive/plantotals.h"
#include "redrive/preflight/preflight.h"
#include "redrive/redriverunner.h"
#include "redrive/transactionid.h"
#include "support/envelopes.h"
#include "support/failurerecords.h"

#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::await;
using test::lambdaRecord;

//! Unwrapping, stripping, default destinations and fair queues, from the preview to the queues of an SQS stub.
class RepublishRulesTest : public QObject
{
    Q_OBJECT

    struct World
    {
        test::StubbedSqs sqs;
        QTemporaryDir dir;
        Journal journal{dir.filePath(u"journal.sqlite"_s)};
    };
    std::unique_ptr<World> m_world;
    const Redriver::Origin m_origin{.broker = u"sqs stub"_s};
    PreflightReport m_report;

    Broker &broker() { return *m_world->sqs.client; }
    auto &messages(const QString &queue) { return m_world->sqs.stub.queue(queue).messages; }
    test::SqsStub::Message &put(const QByteArray &body, const QString &group = {})
    {
        m_world->sqs.stub.put(u"orders-dlq"_s, u"m-%1"_s.arg(messages(u"orders-dlq"_s).size()), QString::fromUtf8(body),
                              group);
        return messages(u"orders-dlq"_s).back();
    }
    void putWithErrorHeaders()
    {
        auto &attributes = put("{}").attributes;
        for (const auto &name : {u"ErrorCode"_s, u"ErrorMessage"_s, u"tenant"_s})
            attributes.insert(name, QJsonObject{{u"DataType"_s, u"String"_s}, {u"StringValue"_s, u"200"_s}});
    }
    QByteArrayList bodies(const QString &queue)
    {
        QByteArrayList all;
        for (const auto &message : messages(queue))
            all.append(message.body.toUtf8());
        std::ranges::sort(all);
        return all;
    }
    SavedPlan plan(const QByteArray &mergePatch = {})
    {
        SavedPlan made{.head = {.action = RedriveAction::Republish}, .letters = m_world->sqs.all().value().letters};
        if (!mergePatch.isEmpty())
            made.head.change = Change::of({.steps = {step::Merge{mergePatch}}}).value();
        return made;
    }
    //! Checks that the run ends as its preview said.
    void previewAndRun(const SavedPlan &plan)
    {
        Preflight preflight(plan.redrivePlan(), m_origin, m_world->journal);
        preflight.setBroker(&broker());
        preflight.setMode(Preflight::Mode::Preview);
        preflight.start();
        QTRY_COMPARE(preflight.state(), Preflight::State::Finished);
        m_report = preflight.report();
        RedriveRunner runner(plan.redrivePlan(), m_origin, m_world->journal);
        runner.redriver().setBroker(&broker());
        runner.start();
        QTRY_COMPARE_WITH_TIMEOUT(runner.state(), RedriveRunner::State::Finished, 30'000);
        for (const RowState state : {RowState::Done, RowState::Refused, RowState::Skipped})
            QCOMPARE(runner.counts().of(state), m_report.counts.of(state));
    }
    Verdict execute(const RedriveRequest &request)
    {
        Redriver redriver(m_origin, m_world->journal);
        redriver.setBroker(&broker());
        return await(redriver.execute(request));
    }

private Q_SLOTS:
    void init()
    {
        m_world = std::make_unique<World>();
        QVERIFY(await(broker().probe()));
    }
    void cleanup() { m_world.reset(); }

    void theOriginalIsSentAndTheRecordIsKept()
    {
        const QByteArray record = lambdaRecord("{\"v\": 7, \"n\":1.10}");
        put(record);
        previewAndRun(plan());
        QCOMPARE(bodies(u"orders"_s), QByteArrayList{"{\"v\": 7, \"n\":1.10}"});
        QVERIFY(messages(u"orders-dlq"_s).empty() && m_report.findings.contains(finding::unwrapped));
        QCOMPARE(m_report.changed, 0);
        QCOMPARE(await(m_world->journal.kept(1)).value().payload.bytes(), record);
        QCOMPARE(await(m_world->journal.sentPayload(1)).value().value(), "{\"v\": 7, \"n\":1.10}");
    }

    void retriesStartAgainInAnyLayer_data()
    {
        QTest::addColumn<QByteArray>("stored");
        QTest::addColumn<QByteArray>("sent");
        const auto rows = [](const char *name, const QByteArray &stored, const QByteArray &sent) {
            QTest::addRow("%s", name) << stored << sent;
            QTest::addRow("%s in Base64", name) << stored.toBase64() << sent.toBase64();
            QTest::addRow("%s in a string", name) << test::inJsonString(stored) << test::inJsonString(sent);
            QTest::addRow("%s in SNS", name)
                << test::inSnsNotification(stored.toBase64()) << test::inSnsNotification(sent.toBase64());
        };
        rows("Celery", test::CeleryTask{.retries = "12"}.envelope(), test::CeleryTask{.retries = "0"}.envelope());
        const QByteArray actor = R"({"queue_name":"q","actor_name":"a","message_timestamp":1,"options":{"retries":)";
        rows("Dramatiq", actor + "3}}", actor + "0}}");
        const QByteArray transit = R"({"messageType":["urn:message:A"],"headers":{"MT-Redelivery-Count":)";
        rows("MassTransit", transit + "3}}", transit + "0}}");
        rows("NServiceBus",
             R"({"Headers":{ "NServiceBus.Retries":"3", "NServiceBus.MessageId":"1", "a":1.10, )"
             R"("NServiceBus.FailedQ":"orders" },"Body":"e30="})",
             R"({"Headers":{ "NServiceBus.MessageId":"1", "a":1.10 },"Body":"e30="})");
    }
    void retriesStartAgainInAnyLayer()
    {
        QFETCH(const QByteArray, stored);
        QFETCH(const QByteArray, sent);
        put(stored);
        previewAndRun(plan());
        QCOMPARE(bodies(u"orders"_s), QByteArrayList{sent});
        QVERIFY(m_report.findings.contains(finding::resetsRetryState));
        for (const Finding &each : m_report.findings)
            QVERIFY2(!each.isHarm(), each.type().code);
    }

    void retryStateInAnEnvelopeStaysIfItIsEditedOrKept()
    {
        put(test::CeleryTask().envelope().toBase64());
        const DeadLetter letter = plan().letters.front();
        const QByteArray edited = test::CeleryTask{.retries = "2"}.envelope().toBase64();
        const RepublishRules rules = RepublishRules::of(&broker());
        RedriveRequest request{.action = RedriveAction::Republish, .letter = letter, .payload = edited};
        QCOMPARE(rules.messageOf(request).payload, edited);
        request.payload = letter.payload.bytes();
        request.copy.keepsRetryState = true;
        QCOMPARE(rules.messageOf(request).payload, letter.payload.bytes());
        QCOMPARE(rules.messageOf(request).notReset, QStringList{u"/headers/retries"_s});
    }

    void failureHeadersAreRemovedFromAnAttribute()
    {
        const QString name = u"NServiceBus.AmazonSQS.Headers"_s;
        const QString packed
            = uR"({"NServiceBus.MessageId":"1","NServiceBus.FailedQ":"orders","NServiceBus.Retries":"3"})"_s;
        put("{}").attributes.insert(name, QJsonObject{{u"DataType"_s, u"String"_s}, {u"StringValue"_s, packed}});
        previewAndRun(plan());
        QCOMPARE(messages(u"orders"_s).at(0).attributes.value(name)[u"StringValue"].toString(),
                 uR"({"NServiceBus.MessageId":"1"})"_s);
        QVERIFY(m_report.findings.contains(finding::resetsRetryState));
    }

    void onlyAnExpiredTaskIsAHarm()
    {
        put(test::CeleryTask{.expires = R"("2999-01-01T00:00:00+00:00")"}.envelope().toBase64());
        previewAndRun(plan());
        QVERIFY(!m_report.findings.contains(finding::taskExpired));
        put(test::CeleryTask{.id = "late", .expires = R"("2020-01-01T00:00:00+00:00")"}.envelope().toBase64());
        previewAndRun(plan());
        QVERIFY(m_report.findings.contains(finding::taskExpired));
    }

    void aPatchAppliesToTheOriginal()
    {
        put(lambdaRecord("{\"v\":7,\"n\":1}"));
        put("{\"v\":7,\"n\":2}");
        put(lambdaRecord("[1]"));
        previewAndRun(plan("{\"v\":3}"));
        QCOMPARE(bodies(u"orders"_s), (QByteArrayList{"{\"v\":3,\"n\":1}", "{\"v\":3,\"n\":2}"}));
        QCOMPARE(bodies(u"orders-dlq"_s), QByteArrayList{lambdaRecord("[1]")});
        QCOMPARE(m_report.republished.unwrapped, 1);
        QCOMPARE(m_report.samples.at(0).before, "{\"v\":7,\"n\":1}");
    }

    void aRecordInARecordIsUnwrappedOnce()
    {
        put(lambdaRecord(lambdaRecord("{}")));
        previewAndRun(plan("{\"version\":\"2.0\"}"));
        QCOMPARE(bodies(u"orders"_s), QByteArrayList{lambdaRecord("{}").replace("1.0", "2.0")});
    }

    void anEditedRecordIsUnwrappedToo()
    {
        put(lambdaRecord("{\"v\":7}"));
        const DeadLetter letter = plan().letters.front();
        QCOMPARE(execute(RedriveRequest::republish(letter, lambdaRecord("{\"v\":3}"), letter.home(), true)).outcome,
                 Outcome::Done);
        QCOMPARE(bodies(u"orders"_s), QByteArrayList{"{\"v\":3}"});
    }

    void failureHeadersAreNamedAndStripped()
    {
        putWithErrorHeaders();
        putWithErrorHeaders();
        previewAndRun(plan());
        QCOMPARE(m_report.republished.strippedHeaders,
                 (QMap<QString, qsizetype>{{u"ErrorCode"_s, 2}, {u"ErrorMessage"_s, 2}}));
        QCOMPARE(messages(u"orders"_s).at(1).attributes.keys(), QStringList{u"tenant"_s});
    }

    void anEditedFailureHeaderStays()
    {
        putWithErrorHeaders();
        const DeadLetter letter = plan().letters.front();
        auto headers = letter.headers;
        std::ranges::find(headers, u"ErrorCode"_s, &Header::name)->value = "0";
        QCOMPARE(execute(RedriveRequest::republish(letter, "{}", letter.home(), true, false, headers)).outcome,
                 Outcome::Done);
        QCOMPARE(messages(u"orders"_s).at(0).attributes.keys(), (QStringList{u"ErrorCode"_s, u"tenant"_s}));
    }

    void failureDataIsKept_data()
    {
        QTest::addColumn<QString>("why");
        for (const char *why : {"option", "plan of 0.1.0", "restored to its DLQ"})
            QTest::newRow(why) << QString::fromLatin1(why);
    }
    void failureDataIsKept()
    {
        QFETCH(const QString, why);
        putWithErrorHeaders();
        put(lambdaRecord("{}"));
        SavedPlan made = plan();
        QString queue = u"orders"_s;
        if (why == u"option"_s) {
            broker().setFailureRules(FailureRules::fromOptions({{keepFailureDataOption, u"yes"_s}}));
        } else if (why == u"plan of 0.1.0"_s) {
            made.head.ids = IdScheme::PerJournal;
        } else {
            queue = u"orders-dlq"_s;
            messages(queue).clear();
            made.head.action = RedriveAction::Push;
            made.head.to = Destination{queue, {}};
        }
        previewAndRun(made);
        QCOMPARE(bodies(queue), (QByteArrayList{lambdaRecord("{}"), "{}"}));
        QCOMPARE(messages(queue).at(0).attributes.size() + messages(queue).at(1).attributes.size(),
                 queue == u"orders"_s ? 3 : 5); // in a DLQ, each also names its source
        QVERIFY(m_report.republished.unwrapped == 0 && m_report.republished.strippedHeaders.isEmpty());
    }

    void aRestoredMessageKeepsItsSource()
    {
        put("{}");
        SavedPlan restore = plan();
        messages(u"orders-dlq"_s).clear();
        restore.head.action = RedriveAction::Push;
        restore.head.to = Destination{u"orders-dlq"_s, {}};
        previewAndRun(restore);
        QVERIFY(messages(u"orders-dlq"_s).at(0).attributes.contains(u"x-dlo-source-queue"_s));
        previewAndRun(plan());
        QCOMPARE(bodies(u"orders"_s), QByteArrayList{"{}"});
        QVERIFY(!messages(u"orders"_s).at(0).attributes.contains(u"x-dlo-source-queue"_s));
    }

    void theIdsOfEarlierVersionsAreRecognised()
    {
        putWithErrorHeaders();
        put(lambdaRecord("{\"v\":7}"));
        const auto factsOf = [this](const SavedPlan &made, std::size_t row) {
            const auto rules = RepublishRules::of(&broker());
            return prepareMessage(made.redrivePlan().requestFor(made.letters[row], rules).value(),
                                  broker().info().capabilities, broker().payloadCheck(), Secret("key"), rules);
        };
        const SavedPlan unchanged = plan();
        QCOMPARE(factsOf(unchanged, 0).item.transactionId, sharedTransactionId(unchanged.letters[0], "{}"));
        const DeadLetter record = unchanged.letters[1];
        QVERIFY(factsOf(unchanged, 1).otherTransactionIds.contains(sharedTransactionId(record, record.payload.view())));
        const SavedPlan patched = plan("{\"v\":3}");
        const QByteArray sentBefore = patched.head.change.apply(record.payload.bytes()).value().bytes;
        QVERIFY(factsOf(patched, 1).otherTransactionIds.contains(sharedTransactionId(record, sentBefore)));
    }

    void aNonceHeaderOfACodecDoesNotChangeTheId()
    {
        const QString codec = uR"(
import base64, json, os, sys
for line in sys.stdin:
    request = json.loads(line)
    nonce = base64.b64encode(os.urandom(8).hex().encode()).decode()
    print(json.dumps({"id": request["id"], "payload": request["payload"], "headers": {"nonce": nonce}}), flush=True)
)"_s;
        broker().setDecoders(std::make_shared<QueueDecoders>(m_world->dir.filePath(u"decoders"_s), QString(), nullptr));
        QVERIFY(broker().decoders()->save(u"orders-dlq"_s, {{DecoderId::Codec}, {{u"python3"_s, u"-c"_s, codec}}}));
        put(R"({"v":7})", u"group"_s);
        SavedPlan made = plan(R"({"v":3})");
        made.head.to = Destination{u"orders.fifo"_s, u"other group"_s};
        const auto rules = RepublishRules::of(&broker());
        const auto prepare = [&] {
            return prepareMessage(made.redrivePlan().requestFor(made.letters[0], rules).value(),
                                  broker().info().capabilities, broker().payloadCheck(), Secret("key"), rules)
                .item;
        };
        const PushItem first = prepare();
        const PushItem second = prepare();
        QVERIFY(first.headers != second.headers);
        QCOMPARE(first.transactionId, second.transactionId);
    }

    void typedTextIsSecretBeforeTheKeyIsAdded()
    {
        const auto keys = std::make_shared<KeyRing>([] { });
        keys->setKeys({});
        broker().setDecoders(std::make_shared<QueueDecoders>(m_world->dir.filePath(u"decoders"_s), QString(), keys));
        put(R"({"iv":"bm5ubm5ubm5ubm5u","ciphertext":"D8Dy7/FOMFTh11PapXqZt38eydetuE8="})");
        const auto decoding = MessageDecoder::of(&broker());
        QVERIFY(!decoding.hasDecrypted());
        QVERIFY(!decoding.decode(plan().letters[0]));
        QVERIFY(decoding.hasDecrypted());
    }

    void textInPlaceOfEncryptedBytesCountsAsDecrypted()
    {
        const auto keys = std::make_shared<KeyRing>([] { });
        keys->setKeys({Secret("61616161616161616161616161616161")});
        broker().setDecoders(std::make_shared<QueueDecoders>(m_world->dir.filePath(u"decoders"_s), QString(), keys));
        put(R"({"iv":"bm5ubm5ubm5ubm5u","ciphertext":"D8Dy7/FOMFTh11PapXqZt38eydetuE8="})");
        const RedriveRequest request{
            .action = RedriveAction::Republish, .letter = plan().letters[0], .payload = R"({"v":3})"};
        const auto message = prepareMessage(request, broker().info().capabilities, broker().payloadCheck(),
                                            Secret("key"), RepublishRules::of(&broker()));
        QVERIFY(message.content.isSentDecrypted);
        QCOMPARE(message.content.plainText, request.payload);
        QCOMPARE(message.item.payload, request.payload);
    }

    void onlyMessagesWithoutASourceGoToTheDefault()
    {
        m_world->sqs.stub.add(u"retry"_s);
        put("1");
        put("2").source.clear();
        put("3").source.clear();
        broker().setDeadLetterMarks({{u"orders-dlq"_s, u"retry"_s}});
        SavedPlan made = plan();
        RedriveRequest single{.action = RedriveAction::Republish, .letter = made.letters[2], .payload = "3"};
        QCOMPARE(execute(single).to.queue, u"retry"_s);
        made.letters = made.letters.only({0, 1});
        previewAndRun(made);
        QCOMPARE(bodies(u"orders"_s), QByteArrayList{"1"});
        QCOMPARE(bodies(u"retry"_s), (QByteArrayList{"2", "3"}));
        QCOMPARE(m_report.republished.defaultDestinations, (QMap<QString, qsizetype>{{u"retry"_s, 1}}));
    }

    void aFairQueueHasNoOrder()
    {
        for (const char *body : {"{\"v\":7}", "oops", "{\"v\":7}"})
            put(body, u"tenant-a"_s);
        SavedPlan made = plan("{\"v\":3}");
        const Capabilities can = broker().info().capabilities;
        QVERIFY(defaultPace(RedriveAction::Republish, can, made.letters).stopPartition); // the type is unknown
        QVERIFY(needOrder(can, made.letters, {{.name = u"orders-dlq"_s, .fifo = true}}));
        made.head.pace = defaultPace(RedriveAction::Republish, can, made.letters, await(broker().queues()).value());
        previewAndRun(made);
        QCOMPARE(bodies(u"orders-dlq"_s), QByteArrayList{"oops"});
        QCOMPARE(messages(u"orders"_s).at(1).group, u"tenant-a"_s);
        QVERIFY(!m_report.findings.contains(finding::unordered));
    }
};

QTEST_GUILESS_MAIN(RepublishRulesTest)
#include "tst_republishrules.moc"
#include "payload/chain/queuedecoders.h"
#include "payload/chain/keyring.h"
#include "payload/fields/messagedecoder.h"
