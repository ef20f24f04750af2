// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/chain/queuedecoders.h"
#include "messages/diagnosis/cause.h"
#include "messages/list/lettertablemodel.h"
#include "messages/names/messagenamer.h"
#include "messages/search/lettersearch.h"
#include "support/envelopes.h"

#include <QCryptographicHash>
#include <QStringEncoder>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::CeleryTask;
using test::inJsonString;
using test::inSnsNotification;
using test::inZlib;

//! Filters, causes and names of messages with several layers.
class TestPayloadLayers : public QObject
{
    Q_OBJECT

    static DeadLetter messageWith(const QByteArray &payload, const QByteArray &header = {})
    {
        DeadLetter letter{.address = {.queue = u"jobs-dlq"_s}, .payload = Slice::of(payload)};
        if (const qsizetype at = header.indexOf('='); at > 0)
            letter.headers.push_back({.name = QString::fromUtf8(header.first(at)), .value = header.sliced(at + 1)});
        FailureRules().annotate(letter);
        return letter;
    }

    static QByteArray withData(const QByteArray &string)
    {
        return R"({"kind":"outer","data":)" + inJsonString(string) + '}';
    }

    static Observed outcome(const QString &filter, const DeadLetter &letter, const MessageDecoder &decoder = {})
    {
        LetterSearch search = LetterSearch::read(filter, QDateTime::currentDateTimeUtc()).value();
        search.setDecoder(decoder);
        return search.test(LetterEntry::of(letter)).value();
    }

    static void checkTaskFilters(const DeadLetter &letter, const MessageDecoder &decoder)
    {
        for (const QString &filter :
             {uR"("billing.%1")"_s, u"payload:billing.%1"_s, uR"(~"bil+ing\.%1")"_s,
              uR"(/headers/task = "billing.%1")"_s, u"$..task in (x, billing.%1)"_s, u"any in (x, billing.%1)"_s,
              u"header:task=billing.%1"_s, u"header:task in (x, billing.%1)"_s}) {
            const QString own = filter.arg(u"charge");
            const QString other = filter.arg(u"refund");
            QVERIFY2(outcome(own, letter, decoder) == Observed::Yes, qPrintable(own));
            QVERIFY2(outcome(u"not "_s + own, letter, decoder) == Observed::No, qPrintable(own));
            QVERIFY2(outcome(u"not "_s + other, letter, decoder) == Observed::Yes, qPrintable(other));
        }
        QCOMPARE(outcome(u"A-100 /1/qty = 4 /headers/retries = 3"_s, letter, decoder), Observed::Yes);
    }

private Q_SLOTS:
    void filtersSeeEveryLayer_data()
    {
        QTest::addColumn<QByteArray>("payload");
        const QByteArray task = CeleryTask().envelope();
        QTest::newRow("as it is") << task;
        QTest::newRow("Base64") << task.toBase64();
        QTest::newRow("JSON string") << inJsonString(task);
        QTest::newRow("Base64 in a JSON string") << inJsonString(task.toBase64());
        QTest::newRow("compressed") << inZlib(task);
        QTest::newRow("SNS") << inSnsNotification(task.toBase64());
        QTest::newRow("SNS, compressed") << inSnsNotification(inZlib(task).toBase64());
        QTest::newRow("CloudEvent") << R"({"specversion":"1.0","data_base64":"@"})"_ba.replace('@', task.toBase64());
        QTest::newRow("Kafka record") << R"({"k":null,"v":"@","t":1})"_ba.replace('@', task.toBase64());
    }
    void filtersSeeEveryLayer()
    {
        QFETCH(const QByteArray, payload);
        checkTaskFilters(messageWith(payload), {});
        checkTaskFilters(messageWith(payload), MessageDecoder({.failures = FailureRules()}));
    }

    void filtersSeeTheLayersOfAQueuesDecoders()
    {
        using enum DecoderId;
        const QTemporaryDir folder;
        const auto decoders = std::make_shared<QueueDecoders>(folder.filePath(u"journal"_s), QString(), nullptr);
        for (const auto &steps : {std::vector{Base64, Zlib}, std::vector{Base64, Zlib, WrappedBody, Base64}}) {
            QVERIFY(decoders->save(u"jobs-dlq"_s, {.steps = steps}));
            checkTaskFilters(messageWith(inZlib(CeleryTask().envelope()).toBase64()),
                             MessageDecoder({.decoders = decoders}));
        }
    }

    //! The list is empty, as when the message is in a cached list of another queue.
    void aSearchedMessageIsDecodedOnceItsQueueHasADecoder()
    {
        const QTemporaryDir folder;
        const auto decoders = std::make_shared<QueueDecoders>(folder.filePath(u"journal"_s), QString(), nullptr);
        LetterTableModel list(nullptr);
        list.setDecoder(MessageDecoder({.decoders = decoders}));
        LetterSearch search = LetterSearch::read(u"A-1"_s, QDateTime::currentDateTimeUtc()).value();
        search.setDecoder(list.decoder());
        const LetterEntry entry = LetterEntry::of(messageWith("A-1"_ba.toBase64()));
        QCOMPARE(search.test(entry).value(), Observed::No);
        QVERIFY(decoders->save(u"jobs-dlq"_s, {.steps = {DecoderId::Base64}}));
        list.setDecoder(list.decoder());
        QCOMPARE(search.test(entry).value(), Observed::Yes);
    }

    //! Strings are read sixteen bytes at a time.
    void filtersSeeADocumentAtAnyOffset()
    {
        const QByteArray encoded = R"({"ref":"A-100"})"_ba.toBase64();
        for (int size = 0; size < 40; ++size) {
            const QByteArray padding(size, ' ');
            for (const QByteArray &payload :
                 {withData(padding + encoded), withData(encoded + padding), withData(padding + '"' + encoded),
                  QByteArray(R"({"a":")" + padding + R"(\\","b":")" + encoded + R"("})"),
                  withData(padding + "<a>&lt;b&gt;</a>" + padding)})
                QVERIFY2(outcome(uR"(A-100 or "<b>")"_s, messageWith(payload)) == Observed::Yes, payload.constData());
        }
    }

    void filtersSeeADocumentInAnyMember()
    {
        const QByteArray event = R"({"Records":[{"body":"@"}]})"_ba.replace('@', CeleryTask().envelope().toBase64());
        for (const QString &filter : {u"billing.charge"_s, u"A-100"_s, u"any in (x, A-100)"_s})
            QCOMPARE(outcome(filter, messageWith(event)), Observed::Yes);
        QCOMPARE(outcome(u"not A-101"_s, messageWith(event)), Observed::Yes);
    }

    void filtersSeeTheProducersTypeHeader()
    {
        const MessageDecoder decoder({.failures = FailureRules()});
        DeadLetter letter = messageWith(inJsonString("{}"_ba.toBase64()), "__TypeId__=[B");
        const QStringList filters{u"not header:__TypeId__=legacy"_s, u"not header:__TypeId__ in (legacy.Order, b)"_s};
        for (const QString &filter : filters)
            QCOMPARE(outcome(filter, letter, decoder), Observed::Unknown);
        QCOMPARE(outcome(u"not header:tenant=a"_s, letter, decoder), Observed::Yes);
        letter.headers.push_back({.name = u"record.added-encodings"_s, .value = "base64"_ba});
        letter.headers.push_back({.name = u"record.source-type"_s, .value = "legacy.Order"_ba});
        for (const QString &filter : filters)
            QCOMPARE(outcome(filter, letter, decoder), Observed::No);
    }

    void filtersSeeADocumentInAString_data()
    {
        QTest::addColumn<QByteArray>("document");
        QTest::addColumn<bool>("hasPaths");
        const QByteArray json = R"({"order":{"id":4711},"ref":"A-100","kind":"keep me"})";
        const QByteArray xml = R"(<order ref="A-100" kind="keep me"><orderId>4711</orderId></order>)";
        const QByteArray php
            = R"(O:3:"Job":3:{s:7:"orderId";i:4711;s:3:"ref";s:5:"A-100";s:7:"@*@kind";s:7:"keep me";})"_ba.replace(
                '@', '\0');
        QTest::newRow("JSON") << json << true;
        QTest::newRow("JSON, twice") << inJsonString(json) << true;
        QTest::newRow("JSON in a log line") << QByteArray("INFO got " + json) << true;
        QTest::newRow("JSON in Base64") << json.toBase64() << true;
        QTest::newRow("JSON in a data URL") << QByteArray("data:application/json;base64," + json.toBase64()) << true;
        QTest::newRow("JSON, compressed") << inZlib(json).toBase64() << true;
        QTest::newRow("JSON, deflated") << inZlib(json).sliced(2).chopped(4).toBase64() << true;
        QTest::newRow("JSON in compressed JSON") << inZlib(withData(json)).toBase64() << true;
        QTest::newRow("JSON, URL-encoded") << json.toPercentEncoding() << true;
        QTest::newRow("JSON in hex") << json.toHex() << true;
        QTest::newRow("JSON in hex with dashes") << json.toHex('-').toUpper() << true;
        QTest::newRow("JSON in Snappy and hex") << decoder::encode(DecoderId::Snappy, json, {}).value().toHex() << true;
        QTest::newRow("JSON from a bytea column") << QByteArray("\\x" + inZlib(json).toHex()) << true;
        const QByteArray utf16 = QStringEncoder(QStringEncoder::Utf16LE)(QString::fromUtf8(json));
        QTest::newRow("JSON in UTF-16") << utf16.toBase64() << true;
        QTest::newRow("JSON in UTF-16 with a mark") << ("\xff\xfe"_ba + utf16).toBase64() << true;
        QTest::newRow("JSON in Snappy") << decoder::encode(DecoderId::Snappy, json, {}).value().toBase64() << true;
        QTest::newRow("form") << "order%5Bid%5D=4711&ref=A-100&kind=keep+me"_ba << true;
        QTest::newRow("PHP") << QByteArray(php).replace("s:7:\"\0*\0"_ba, "s:4:\"") << true;
        QTest::newRow("PHP in Base64") << php.toBase64() << true;
        QTest::newRow("PHP with slashes") << QByteArray(php).replace('"', "\\\"").replace('\0', "\\0") << true;
        QTest::newRow("XML") << xml << false;
        QTest::newRow("XML in Base64") << xml.toBase64() << false;
        QTest::newRow("XML, compressed") << inZlib(xml).toBase64() << false;
        QTest::newRow("text in Base64") << "orderId: 4711\nref: A-100\nkind: keep me\n"_ba.toBase64() << false;
    }
    void filtersSeeADocumentInAString()
    {
        QFETCH(const QByteArray, document);
        QFETCH(const bool, hasPaths);
        for (const QByteArray &payload : {withData(document), inSnsNotification(withData(document))}) {
            const DeadLetter letter = messageWith(payload);
            for (const QString &filter : {uR"("%1 me")"_s, uR"(~"%1.me")"_s, uR"(kind in ("%1 me", x))"_s,
                                          uR"(any in ("%1 me", x))"_s, uR"(/data ~ "%1 me")"_s}) {
                QVERIFY2(outcome(filter.arg(u"keep"), letter) == Observed::Yes, qPrintable(filter));
                QVERIFY2(outcome(filter.arg(u"drop"), letter) == Observed::No, qPrintable(filter));
            }
            for (const QString &filter : {uR"($..kind = "%1 me")"_s, uR"($..kind in ("%1 me", x))"_s}) {
                QCOMPARE(outcome(filter.arg(u"keep"), letter), hasPaths ? Observed::Yes : Observed::Unknown);
                QCOMPARE(outcome(filter.arg(u"drop"), letter), hasPaths ? Observed::No : Observed::Unknown);
            }
            QCOMPARE(outcome(u"orderId in (4711, 1) any in (A-100, x)"_s, letter), Observed::Yes);
            QCOMPARE(outcome(uR"(/kind = "keep me" or /other/kind or $..colour = red)"_s, letter), Observed::No);
        }
    }

    void filtersSeeADocumentInAnArrayOfBytes()
    {
        const QByteArray json = R"({"kind":"keep me"})";
        for (const QByteArray &bytes : {json, inZlib(json)}) {
            QByteArrayList numbers;
            for (const char byte : bytes)
                numbers += QByteArray::number(int(byte));
            for (QByteArray value :
                 {R"({"type":"Buffer","data":[@]})"_ba, R"({"data": [@], "type": "Buffer"})"_ba, "[@]"_ba}) {
                const QByteArray payload = R"({"data":)" + value.replace('@', numbers.join(", ")) + R"(,"n":[1,2]})";
                QCOMPARE(outcome(uR"("keep me" /data/kind = "keep me" /n/1 = 2)"_s, messageWith(payload)),
                         Observed::Yes);
                QCOMPARE(outcome(u"drop or $..kind = drop"_s, messageWith(payload)), Observed::No);
            }
        }
    }

    void filtersSeeOtherFormsOfBytes()
    {
        const QByteArray json = R"({"kind":"keep me"})";
        QByteArrayList members;
        for (const char byte : json)
            members += '"' + QByteArray::number(members.size()) + "\":" + QByteArray::number(int(byte));
        for (const QByteArray &payload : {QByteArray(R"({"data":{)" + members.join(',') + "}}"),
                                          withData(inZlib(json).sliced(2).chopped(4).toBase64())})
            QCOMPARE(outcome(uR"("keep me" /data/kind = "keep me")"_s, messageWith(payload)), Observed::Yes);
    }

    void aNameMeansThatFieldAtAnyDepth()
    {
        const auto idOutcome
            = [](const QByteArray &payload) { return outcome(u"id in (8811, 8812)"_s, messageWith(payload)); };
        QCOMPARE(idOutcome(R"({"data":{"order":{"id":8811}}})"), Observed::Yes);
        QCOMPARE(idOutcome(R"({"data":{"order":{"id":8813}},"qty":8811})"), Observed::No);
        QCOMPARE(idOutcome(R"({"id":1,"order_id":8811})"), Observed::Unknown);
        QCOMPARE(idOutcome(R"({"class":"ShipJob","args":[8811]})"), Observed::Unknown);
        QCOMPARE(idOutcome(withData("gid://shop/Order/8811")), Observed::Unknown);
        QCOMPARE(idOutcome(R"({"id":8811.0})"), Observed::Yes);
        QCOMPARE(idOutcome(R"({"id":"evt","order":{"id":8811}})"), Observed::Unknown);
        QCOMPARE(idOutcome(R"({"orderId":8811})"), Observed::Unknown);
        QCOMPARE(outcome(u"id in (8811, 8812)"_s,
                         messageWith(withData(R"(O:3:"Job":1:{s:5:"order";O:5:"Model":1:{s:2:"id";i:8811;}})"))),
                 Observed::Yes);
        QCOMPARE(outcome(u"orderId in (8811, 8812)"_s, messageWith(R"({"data":{"id":8811}})")), Observed::Unknown);
    }

    void aPathLeadsIntoAString()
    {
        QCOMPARE(outcome(u"/data/kind = keep"_s, messageWith(withData(R"({"kind":"keep"})"))), Observed::Yes);
        QCOMPARE(outcome(u"/data/kind = keep"_s, messageWith(withData("<kind>keep</kind>"))), Observed::Unknown);
    }

    void anEncodedValueIsNoMiss()
    {
        const DeadLetter letter = messageWith(withData("A-100"_ba.toBase64()));
        QCOMPARE(outcome(u"A-100 $..data = A-100 any in (A-100, x)"_s, letter), Observed::Yes);
        QCOMPARE(outcome(uR"(any in ("A 1", x))"_s, messageWith(withData("A%201"))), Observed::Yes);
        QCOMPARE(outcome(u"any in (A-100, x)"_s, messageWith(withData("%2Forders%2FA-100"))), Observed::No);
        QCOMPARE(outcome(u"data in (A-100, x)"_s, letter), Observed::Unknown);
        QCOMPARE(outcome(u"data in (A-101, x) or /data = A-100"_s, letter), Observed::No);
    }

    void anUnreadableDocumentInAStringIsUntested()
    {
        const QByteArray laravel
            = R"({"iv":"Id52JVQ8QW485Ys+Spr9ww==","value":"dnIEPirz9xX+uxk7Jcy3Og==","mac":"b4a8"})";
        for (const QByteArray &document : {laravel, laravel.toBase64(), "\x1f\x8b\x08 damaged gzip"_ba.toBase64(),
                                           R"(O:3:"Job":1:{s:3:"ref";s:5:"A)"_ba, "vault:v1:abcd"_ba}) {
            const DeadLetter letter = messageWith(withData(document));
            for (const QString &filter : {u"A-100"_s, u"any in (A-100, x)"_s, u"ref in (A-100, x)"_s,
                                          u"$..ref = A-100"_s, u"/data/ref = A-100"_s, u"/data ~ A-100"_s})
                QVERIFY2(outcome(filter, letter) == Observed::Unknown,
                         qPrintable(filter + u' ' + QString::fromUtf8(document)));
            QCOMPARE(outcome(u"/kind = other or /ref = A-100"_s, letter), Observed::No);
        }
    }

    void ordinaryStringsStayTested()
    {
        QByteArrayList strings{"5f0c1a52-7b1e-4c55-9a43-0d6f2e8b7c11",
                               "cus_NffrFeUfNV2Hib",
                               "OrderCreatedEvent",
                               "[URGENT] Be so kind, and pay 100% = all",
                               "<p>With kind regards</p>",
                               "https://example.com/a%20b?page=2&sig=Zm9v%2B",
                               "Bearer eyJhbGciOiJub25lIn0.eyJzdWIiOiJ1In0.c2ln"};
        for (int i = 0; i < 500; ++i) {
            const QByteArray hash = QCryptographicHash::hash(QByteArray::number(i), QCryptographicHash::Sha512);
            strings << hash.toBase64() << hash.first(i % 40 + 6).toBase64(QByteArray::Base64UrlEncoding)
                    << hash.toHex();
        }
        const QString filter = uR"("keep me" or any in (A-100, A-101) or $..kind = keep or /data/kind = keep)"_s;
        for (const QByteArray &string : std::as_const(strings))
            QVERIFY2(outcome(filter, messageWith(withData(string))) == Observed::No, string.constData());
    }

    void aTaskInMessagePackIsDecoded()
    {
        const QByteArray arguments = "\x93\x90\x81\xa3qty\x04\x81\251callbacks\xc0";
        for (const QByteArray &body : {arguments, inZlib(arguments)}) {
            for (const QByteArray &payload : {body, CeleryTask{.arguments = body}.envelope().toBase64()})
                QCOMPARE(outcome(u"/1/qty = 4"_s, messageWith(payload)), Observed::Yes);
        }
    }

    void springsBytesAndStringsAreNoEventType()
    {
        for (const char *header : {"__TypeId__=[B", "__TypeId__=java.lang.String"}) {
            DeadLetter letter = messageWith("{}", header);
            QCOMPARE(eventTypeOf(LetterEntry::of(letter), {}), QString());
            letter.headers.push_back({.name = u"record.source-type"_s, .value = "shop.Order"_ba});
            QCOMPARE(eventTypeOf(LetterEntry::of(letter), {}), u"shop.Order"_s);
        }
    }

    void anUndecodableLayerIsUntested()
    {
        const QByteArray pickled = CeleryTask{.arguments = "\x80\x04\x95\xff\xfe\xfdpickled"}.envelope().toBase64();
        QCOMPARE(outcome(u"billing.charge /headers/retries = 3 any in (x, py)"_s, messageWith(pickled)), Observed::Yes);
        const QByteArray truncated = CeleryTask().envelope().first(30).toBase64();
        for (const QByteArray &payload : {pickled, truncated}) {
            for (const QString &filter : {u"not A-100"_s, u"not /1/qty = 4"_s, u"not any in (x, A-100)"_s})
                QCOMPARE(outcome(filter, messageWith(payload)), Observed::Unknown);
        }
    }

    void encodedDataInAnEnvelopeIsNotSearched()
    {
        const CeleryTask task;
        const QString byChance = QString::fromLatin1(task.arguments.toBase64().sliced(12, 12));
        QCOMPARE(outcome(byChance, messageWith(task.envelope().toBase64())), Observed::No);
    }

    void aHeaderInAnEnvelopeCanNameAMessage()
    {
        const QByteArray task
            = CeleryTask{.arguments = "[[], {}, {}]"}.envelope().replace(R"("lang": "py")", R"("order_id": "A-4711")");
        QCOMPARE(MessageNamer(MessageDecoder()).nameOf(messageWith(task.toBase64())).text, u"A-4711"_s);
    }

    void eachEventTypeIsACause_data()
    {
        QTest::addColumn<QByteArray>("payload");
        QTest::addColumn<QByteArray>("header");
        QTest::addColumn<QString>("type");
        const auto row
            = [](const char *name, const QByteArray &payload, const char *type, const QByteArray &header = {}) {
                  QTest::newRow(name) << payload << header << QString::fromUtf8(type);
              };
        const QByteArray attributes = R"({"eventType":{"Type":"String","Value":"order.made"}})";
        row("SNS attribute", inSnsNotification("{}", attributes), "order.made");
        row("SNS, compressed", inSnsNotification(inZlib(R"({"type":"order.made"})").toBase64()), "order.made");
        const QByteArray s3 = R"({"Records":[{"eventSource":"aws:s3","eventName":"ObjectCreated:Put"}]})";
        row("S3", s3, "ObjectCreated:Put");
        row("S3 through SNS", inSnsNotification(s3), "ObjectCreated:Put");
        row("SES", inSnsNotification(R"({"notificationType":"Bounce","mail":{}})"), "Bounce");
        row("EventBridge", R"({"detail-type":"Route 53 Health Check","source":"aws"})", "Route 53 Health Check");
        row("CloudEvent", R"({"specversion":"1.0","type":"order.v2024","data":{}})", "order.v2024");
        row("CloudEvent in Base64",
            R"({"specversion":"1.0","type":"made","data_base64":"eyJvcmRlciI6MX0="})"_ba.toBase64(), "made");
        row("CloudEvent on AMQP", "{}", "made", "cloudEvents:type=made");
        row("Celery", CeleryTask().envelope().toBase64(), "billing.charge");
        row("Celery, pickled", CeleryTask{.arguments = "\x80\x04\x95\xff\xfe\xfdpickled"}.envelope().toBase64(),
            "billing.charge");
        row("Dramatiq", R"({"queue_name":"q","actor_name":"charge","args":[]})"_ba.toBase64(), "charge");
        row("Laravel", R"({"displayName":"App\\Charge","job":"Queue\\CallQueuedHandler@call"})", "App\\Charge");
        row("Sidekiq", R"({"class":"Wrapper","wrapped":"ChargeJob","args":[],"jid":"1"})", "ChargeJob");
        row("Debezium", R"({"schema":{"type":"struct"},"payload":{"source":{},"op":"u"}})", "u");
        row("MassTransit", R"({"messageType":["urn:message:Shop:Made","urn:message:Shop:IEvent"],"message":{}})",
            "Shop:Made", "MT-Reason=dead-letter");
        row("NServiceBus", "{}", "Shop.Made",
            R"(NServiceBus.AmazonSQS.Headers={"NServiceBus.EnclosedMessageTypes":"Shop.Made, Shop, Version=1.0.0.0"})");
        row("Symfony", "{}", "App\\Made", R"(X-Symfony-Messenger={"type":"App\\Made"})");
    }
    void eachEventTypeIsACause()
    {
        QFETCH(const QByteArray, payload);
        QFETCH(const QByteArray, header);
        QFETCH(const QString, type);
        const LetterEntry letter = LetterEntry::of(messageWith(payload, header));
        const QString key = causeOf(letter, {});
        QCOMPARE(CauseKey::parse(key).eventType, type);
        QCOMPARE(eventTypeOf(letter, {}), type); // which a decision must have been reviewed for
        QVERIFY(otherNamesOf(letter, {}).contains(CauseKey::versioned(CauseKey::untyped(key)))); // for its notes
    }

    void otherMessagesKeepTheirCause()
    {
        for (const char *payload : {R"({"displayName":"Ada","class":"economy"})", R"({"payload":{"op":"u"}})"})
            QCOMPARE(causeOf(messageWith(payload, "action=buy"), {}), CauseKey::noError);
        const QByteArray attributes = R"({"eventType":{"Type":"String","Value":"other"}})";
        const auto letter = LetterEntry::of(messageWith(inSnsNotification(R"({"type":"ping"})", attributes)));
        QCOMPARE(failureCauseOf(letter, {}).key, u"(no message) [type ping]"_s);
        QCOMPARE(failureCauseOf(letter, {}).aliases, QStringList());
    }

    void anEncodedTaskStatesItsFailure()
    {
        const CeleryTask task{.expires = R"("2026-01-01T00:00:00+00:00")"};
        const QByteArray envelope = task.envelope();
        for (const QByteArray &payload :
             {envelope, envelope.toBase64(), inJsonString(envelope), inSnsNotification(envelope.toBase64())}) {
            const Failure failure = FailureRules().read({}, payload);
            QCOMPARE(failure.task.toUtf8(), task.name + '[' + task.id + ']');
            QCOMPARE(failure.attempts, 4);
            QCOMPARE(failure.discardedAfter, 1'767'225'600'000);
        }
        const QByteArray dramatiq = R"({"queue_name":"q","actor_name":"charge","message_timestamp":1,"options":)"
                                    R"({"traceback":"Traceback (most recent call last):\nValueError: no price\n"}})";
        const LetterEntry letter = LetterEntry::of(messageWith(dramatiq.toBase64()));
        QCOMPARE(letter.error(), u"no price"_s);
        QVERIFY(otherNamesOf(letter, {}).contains(CauseKey::versioned(CauseKey::noError)));
    }
};

QTEST_GUILESS_MAIN(TestPayloadLayers)
#include "tst_payloadlayers.moc"
