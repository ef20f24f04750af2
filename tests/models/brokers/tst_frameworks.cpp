// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/migration/errorsignature.h"
#include "brokers/failures/frameworks/phpserialized.h"
#include "brokers/failures/mappingproposal.h"
#include "brokers/failures/retrystate.h"
#include "brokers/findingtypes.h"
#include "brokers/rabbitmq/managementwire.h"

#include <QTest>

using namespace dlo;
using namespace Qt::StringLiterals;

namespace {

std::vector<Header> headersOf(const QStringList &pairs)
{
    std::vector<Header> headers;
    for (const QString &pair : pairs)
        headers.push_back({.name = pair.section(u'=', 0, 0), .value = pair.section(u'=', 1).toUtf8()});
    return headers;
}

FailureRules mapped(const QString &mapping)
{
    return FailureRules::fromOptions({{failureMappingOption, mapping}});
}

QByteArray symfonyBody(const QByteArray &message)
{
    const QByteArray stamp = R"(Symfony\Component\Messenger\Stamp\SentToFailureTransportStamp)";
    return failures::php::withSlashes("O:36:\"Symfony\\Component\\Messenger\\Envelope\":2:{s:1:\"s\";a:2:{s:61:\""
                                      + stamp + "\";a:1:{i:0;O:1:\"S\":0:{}}s:1:\"b\";i:1;}s:1:\"m\";" + message + '}');
}

} // namespace

class TestFrameworks : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void stackTraceIsGroupedByItsException_data()
    {
        QTest::addColumn<QString>("trace");
        QTest::addColumn<QString>("signature");
        const auto row = [](const char *name, const char *trace, const char *signature) {
            QTest::newRow(name) << QString::fromUtf8(trace) << QString::fromUtf8(signature);
        };
        row("Python", "Traceback (most recent call last):\n  File \"a.py\", line 4, in f\n    g()\nKeyError: 'id'\n",
            "KeyError: 'id'");
        row("Python, chained",
            "Traceback (most recent call last):\n  File \"a.py\", line 4, in f\nOSError: x\n\nThe above exception was "
            "the "
            "direct cause of the following exception:\n\nTraceback (most recent call last):\n  File \"b.py\", line 1, "
            "in "
            "g\nhttpx.ReadTimeout",
            "httpx.ReadTimeout");
        row("Python, group",
            "  + Exception Group Traceback (most recent call last):\n  |   File \"a.py\", line 1, in f\n  | "
            "ExceptionGroup: g\n"
            "  +-+---- 1 ----\n    | Traceback (most recent call last):\n    |   File \"b.py\", line 2, in g\n    | "
            "OSError: x\n    +-------",
            "OSError: x");
        row("Java",
            "a.ListenerException: failed\n\tat a.B.c(B.java:1)\nCaused by: java.io.IOException: reset 12\n\tat "
            "a.C.d(C.java:2)\n\t... 3 more",
            "java.io.IOException: reset <n>");
        row(".NET",
            "System.AggregateException: Errors.\r\n ---> System.TimeoutException: late\r\n   at Shop.Bill.Handle() in "
            "C:\\Bill.cs:line 9\r\n   --- End of inner exception stack trace ---",
            "System.TimeoutException: late");
        row("Node", "TypeError: x is undefined\n    at run (/app/a.js:3:9)\n    at async main (/app/b.js:1:1)",
            "TypeError: x is undefined");
        row("Node, uncaught", "/app/a.js:3\n  x.y\n    ^\n\nTypeError: no x\n    at run (/app/a.js:3:9)",
            "TypeError: no x");
        row("Go", "panic: runtime error: nil map\n\ngoroutine 7 [running]:\nmain.f()\n\t/app/main.go:12 +0x1d",
            "panic: runtime error: nil map");
        row("Go, wrapped", "no customer\nmain.charge\n\t/app/charge.go:30\nmain.main\n\t/app/main.go:9", "no customer");
        row("Ruby", "/app/bill.rb:12:in 'Bill#run': key not found: :id (KeyError)\n\tfrom /app/main.rb:3:in '<main>'",
            "KeyError: key not found: :id");
        row("Ruby, backtrace", "KeyError: no id\n/app/bill.rb:12:in `run'\n/app/main.rb:3:in `call'",
            "KeyError: no id");
        row("PHP",
            "PHP Fatal error:  Uncaught PDOException: gone in /app/Db.php:7\nStack trace:\n#0 /app/a.php(3): f()\n#1 "
            "{main}",
            "PDOException: gone");
        row("no trace", "Invalid order:\n  look at this", "Invalid order: look at this");
    }
    void stackTraceIsGroupedByItsException()
    {
        QFETCH(QString, trace);
        QFETCH(QString, signature);

        QCOMPARE(errorSignatures(trace).current, signature);
        QVERIFY(
            (errorSignatures(trace).aliases << signature).contains(legacyErrorSignature(trace))); // as in a saved fix
    }

    void symfonyStampIsRemovedAndReferencesFollow()
    {
        const QByteArray before = symfonyBody(R"(a:2:{i:0;O:1:"C":0:{}i:1;r:7;})");
        const QByteArray after = failures::php::withSlashes(
            R"(O:36:"Symfony\Component\Messenger\Envelope":2:{s:1:"s";a:1:{s:1:"b";i:1;}s:1:"m";a:2:{i:0;O:1:"C":0:{}i:1;r:5;}})");
        for (const bool isBase64 : {false, true}) {
            QByteArray body = isBase64 ? before.toBase64() : before;
            QVERIFY(failures::dropsSecondFailure(body));
            QCOMPARE(failures::resetRetryState(body, {}), QStringList{u"SentToFailureTransportStamp"_s});
            QCOMPARE(body, isBase64 ? after.toBase64() : after);
            QVERIFY(!failures::dropsSecondFailure(body));
        }
    }

    void symfonyBodyStaysIfRemovalCouldDamageIt()
    {
        const QByteArray whole = symfonyBody("i:1;");
        QByteArrayList bodies{symfonyBody("r:4;"), symfonyBody(R"(a:2:{i:0;C:1:"C":4:{i:1;}i:1;r:6;})")};
        for (qsizetype size = 0; size < whole.size(); ++size)
            bodies += whole.first(size);
        for (QByteArray &body : bodies)
            QVERIFY2(failures::resetRetryState(body, {}).isEmpty(), body.constData());
        QByteArray isSigned = whole;
        QVERIFY(failures::resetRetryState(isSigned, {}, headersOf({u"Body-Sign=abc"_s})).isEmpty());
    }

    void nestedCounterKeepsItsType()
    {
        const auto laravel = headersOf({uR"(laravel={"attempts":{"$int32":3}})"_s});
        QCOMPARE(failures::withRetryStateReset(laravel, laravel),
                 headersOf({uR"(laravel={"attempts":{"$int32":0}})"_s}));
        QVERIFY(failures::ownRetryCounters(laravel).isEmpty());

        const auto own = headersOf({uR"(meta={"job":{"retryCount":{"$int32":2},"maxRetries":5}})"_s});
        QCOMPARE(failures::ownRetryCounters(own), QStringList{u"meta#/job/retryCount"_s});
        const FailureRules rules = mapped(u"reset = meta#/job/retryCount"_s);
        QVERIFY(failures::ownRetryCounters(failures::withRetryStateReset(own, own, rules.mapping())).isEmpty());
    }

    void easyNetQHeaderOfUnknownTypeIsRefused()
    {
        const Failure failure = FailureRules().read({}, R"({"Exception":"E: x","DateTime":"2026-07-01T10:00:00Z",
            "Message":"{}","BasicProperties":{"Headers":{"a":{"Type":99,"Value":1}}}})");
        QVERIFY(failure.lacksOriginal);
    }

    void karafkaAndArroyoNameThePosition()
    {
        const auto karafka = headersOf(
            {u"source_topic=orders"_s, u"source_partition=2"_s, u"source_offset=7"_s, u"source_consumer_group=app"_s});
        QCOMPARE(FailureRules().read(karafka, {}).origin, u"orders [2] @ 7 (app)"_s);
        QCOMPARE(FailureRules().strippedHeaders(karafka).size(), 4);
        const auto arroyo = headersOf({u"original_partition=1"_s, u"original_offset=5"_s, u"original_partition=3"_s});
        QCOMPARE(FailureRules().read(arroyo, {}).position.value_or(OriginPosition()).partition, 3);

        const auto early = headersOf({u"original_topic=orders"_s, u"original_partition=2"_s,
                                      u"original_consumer_group=app"_s, u"record.key=2"_s});
        QCOMPARE(failures::cautionsFor(early, {}), std::vector{&finding::keyLost});
    }

    void mappingHasTheSamePowers()
    {
        const FailureRules rules = mapped(u"when = /kind\nerror = /why\nretries = /n\nreset = /n\nkey = meta#/key"_s);
        QByteArray body = R"({"kind":1,"why":"boom","n":"2"})";
        QCOMPARE(rules.read({}, body).attempts, 3);
        QCOMPARE(rules.read({}, R"({"why":"boom"})").error, QString());
        QCOMPARE(rules.originalKey(headersOf({uR"(meta={"key":"k1"})"_s})), "k1");
        QCOMPARE(failures::resetRetryState(body, QByteArray(body), {}, rules.mapping()), QStringList{u"/n"_s});
        QCOMPARE(body, R"({"kind":1,"why":"boom","n":"0"})");
    }

    void wrappedBase64MayHaveLines()
    {
        const Failure failure
            = mapped(u"error = /e\noriginal = /p\nencoding = base64"_s).read({}, R"({"e":"x","p":"eyJh\nIjoxfQ==\n"})");
        QCOMPARE(failure.wrapped.value_or(WrappedMessage()).payload, R"({"a":1})");
    }

    void lavinMqIsRefusedByName()
    {
        const auto overview = rabbitmq::management::parseOverview(R"({"lavinmq_version":"2.4.0"})");
        QCOMPARE(overview.error_or(Error()).code, u"lavinmq"_s);
    }

    void nodeBufferIsItsBytes()
    {
        const Failure failure
            = mapped(u"error = /e\noriginal = /p"_s).read({}, R"({"e":"x","p":{"type":"Buffer","data":[104,255]}})");
        QCOMPARE(failure.wrapped.value_or(WrappedMessage()).payload, "h\xff");
    }

    void unknownFailureDataIsNoticed_data()
    {
        QTest::addColumn<QByteArray>("payload");
        QTest::addColumn<QStringList>("headers");
        QTest::addColumn<QString>("proposed");
        const auto row = [](const char *name, const char *payload, const QStringList &headers, const char *proposed) {
            QTest::newRow(name) << QByteArray(payload) << headers << QString::fromUtf8(proposed);
        };
        row("KafkaJS", R"({"originalValue":"{}","originalHeaders":[],"error":{"name":"E","message":"x"},"failedAt":1})",
            {},
            "original = /originalValue; headers = /originalHeaders; error = /error/message; type = /error/name; time = "
            "/failedAt");
        row("plain names", R"({"payload":{"id":1},"exception":"x","queue":"orders","host":"a"})", {},
            "original = /payload; error = /exception; source-queue = /queue");
        row("Base64", R"({"error":"x","body":"eyJhIjoxfQ=="})", {},
            "original = /body; encoding = base64; error = /error");
        row("whole record", R"({"record":{"topic":"t","offset":1,"value":"v"},"err":"x"})", {},
            "original = /record/value; error = /err; source-queue = /record/topic");
        row("origin header", "{}", {u"x-source-queue=orders"_s, u"x-retry-count=3"_s},
            "source-queue = x-source-queue; reset = x-retry-count; strip = x-source-queue");
        row("Go", R"({"MessageValue":"eyJhIjoxfQ==","Headers":[{"Key":"t","Value":"YWNtZQ=="}],"Error":"x"})",
            {u"x-retry-count=3"_s},
            "original = /MessageValue; encoding = base64; headers = /Headers; header-encoding = base64; error = "
            "/Error; reset = x-retry-count");
        row("AMQP",
            R"({"content":{},"routingKey":"a.b","properties":{"headers":{}},"failure":{"reason":"x","attempts":3}})",
            {},
            "original = /content; headers = /properties/headers; error = /failure/reason; attempts = "
            "/failure/attempts; routing-key = /routingKey");
        row("route headers", "{}", {u"x-original-exchange=ev"_s, u"x-original-routing-key=a.b"_s},
            "exchange = x-original-exchange; routing-key = x-original-routing-key; strip = x-original-exchange, "
            "x-original-routing-key");
        const char *bounce = R"({"errorMessage":"550","originalMessage":{"a":1}})";
        row("rejected", bounce, {uR"(x-death=[{"queue":"q","reason":"rejected"}])"_s}, "");
        row("moved by a framework", bounce, {u"kafka_dlt-exception-message=boom"_s}, "");
        row("business event", R"({"data":{"id":1},"reason":"card declined","timestamp":1})", {}, "");
        row("error report", R"({"message":"It broke","error":"E42","service":"a"})", {}, "");
        row("response", R"({"id":1,"status":"failed","error":"x","data":{"a":1}})", {}, "");
        row("business headers", "{}", {u"topic=news"_s, u"source=web"_s, u"key=1"_s}, "");
        row("known framework", "{}", {u"MT-Reason=fault"_s, u"MT-Fault-RetryCount=2"_s}, "");
        row("line break", "{}", {u"x-retry\nerror = a-attempts=3"_s}, "");
    }
    void unknownFailureDataIsNoticed()
    {
        QFETCH(QByteArray, payload);
        QFETCH(QStringList, headers);
        DeadLetter letter;
        letter.payload = Slice::of(payload);
        letter.headers = headersOf(headers);
        const MappingProposal proposal = MappingProposal::of(std::vector{letter}, FailureRules());
        QTEST(proposal.lines.join(u"; "), "proposed");
        QCOMPARE(FailureRules::mappingProblem(proposal.addedTo({})), QString());
        const FailureRules accepted = mapped(proposal.addedTo({}));
        letter.sourceQueue = accepted.annotate(letter);
        QCOMPARE(MappingProposal::of(letter, accepted).lines, QStringList());
    }
};

QTEST_GUILESS_MAIN(TestFrameworks)
#include "tst_frameworks.moc"
