// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/failures/failurerules.h"
#include "brokers/failures/messagefields.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

class TestFailureRules : public QObject
{
    Q_OBJECT

    using Headers = std::vector<Header>;
    using Encoding = WrappedMessage::Encoding;
    using Redrive = WrappedMessage::Redrive;
    static constexpr EpochMs when = 1'767'323'045'000; // 2026-01-02T03:04:05Z

    //! Single quotes stand for double quotes.
    static QByteArray json(QByteArray text) { return text.replace('\'', '"'); }
    static QByteArray quoted(QByteArray text) { return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"'; }
    static Header header(const char *name, const QByteArray &value)
    {
        return {.name = QString::fromUtf8(name), .type = u"String"_s, .value = value};
    }
    static FailureRules mapped(const QString &mapping)
    {
        return FailureRules::fromOptions({{failureMappingOption, mapping}});
    }
    static QString describe(const Failure &failure)
    {
        return QStringList{failure.format,
                           failure.error,
                           failure.exceptionType,
                           failure.stackTrace,
                           failure.failedAt ? QString::number(*failure.failedAt - when) : QString(),
                           failure.attempts ? QString::number(*failure.attempts) : QString(),
                           failure.origin,
                           failure.sourceQueue,
                           failure.strippedHeaders.join(u',')}
            .join(u'|');
    }
    static QByteArray lambdaRecord()
    {
        return json("{'version':'1.0','timestamp':'2026-01-02T03:04:05.568Z','requestContext':{'functionArn':'arn:f',"
                    "'condition':'RetriesExhausted','approximateInvokeCount':3},'requestPayload':{ 'n': 1.10 },"
                    "'responsePayload':{'errorMessage':'no price','errorType':'KeyError','stackTrace':['a\\n','b']}}");
    }
    static QByteArray notification(const QByteArray &message, const QByteArray &more = {})
    {
        return json("{'Type':'Notification','MessageId':'1','TopicArn':'arn:t','Message':") + quoted(message)
            + json(more) + '}';
    }
    static QByteArray serviceBusHeaders()
    {
        return json(
            "{'NServiceBus.MessageId':'1','NServiceBus.FailedQ':'sales','NServiceBus.ExceptionInfo.Message':'no',"
            "'NServiceBus.ExceptionInfo.ExceptionType':'E','NServiceBus.ExceptionInfo.StackTrace':'a\\r\\nb',"
            "'NServiceBus.TimeOfFailure':'2026-01-02 03:04:05:123456 Z'}");
    }
    static QByteArray serviceBusEnvelope()
    {
        return json("{'Headers':") + serviceBusHeaders() + json(",'Body':'e30='}");
    }
    static QByteArray wolverineEnvelope()
    {
        QByteArray bytes = QByteArray(8, '\1') + QByteArray::fromHex("05000000");
        for (const QByteArrayView text : {"exception-type", "E", "failed-at", "1767323045007", "attempts", "2",
                                          "original-destination", "sqs://work/", "exception-message"})
            bytes.append(char(text.size())).append(text);
        return (bytes + QByteArray::fromHex("8201") + QByteArray(130, 'm') + QByteArray(4, '\0')).toBase64();
    }
    static QByteArray phpEnvelope()
    {
        const QByteArray key = "s:1:\\'\\0Symfony\\\\Component\\\\Messenger\\\\Stamp\\\\ErrorDetailsStamp\\0exception";
        return json("O:36:{" + key + "Message\\';s:3:\\'old\\';" + key + "Class\\';s:5:\\'App\\\\E\\';" + key
                    + "Message\\';s:6:\\'no \\'x\\'\\';}");
    }

private Q_SLOTS:
    void readsEachFormat_data()
    {
        QTest::addColumn<Headers>("headers");
        QTest::addColumn<QByteArray>("payload");
        QTest::addColumn<QString>("expected");
        const auto row
            = [](const char *name, const Headers &headers, const QByteArray &payload, const QByteArray &expected) {
                  QTest::newRow(name) << headers << payload << QString::fromUtf8(expected);
              };
        row("nothing", {header("tenant", "a")}, json("{'error':'x','TopicArn':'t','functionArn':1}"), "||||||||");
        row("lambda", {header("RequestID", "5f"), header("ErrorCode", "200"), header("ErrorMessage", "timed out")},
            "{}", "Lambda or SNS|timed out|||||||ErrorCode,ErrorMessage");
        row("sns", {header("ErrorCode", "NoQueue"), header("ErrorMessage", "gone")}, notification("hi"),
            "Lambda or SNS|gone|NoQueue||||arn:t||ErrorCode,ErrorMessage");
        row("lone error header", {header("ErrorMessage", "x")}, "", "ErrorMessage|x|||||||");
        row("lambda DLQ through a topic", {},
            notification("hi", ",'MessageAttributes':{'ErrorCode':{'Value':'200'},'ErrorMessage':{'Value':'no'}}"),
            "Lambda or SNS|no|||||arn:t||");
        row("rule",
            {header("RULE_ARN", "arn:r"), header("ERROR_CODE", "TIMEOUT"), header("ERROR_MESSAGE", "slow"),
             header("RETRY_ATTEMPTS", "2")},
            "{}", "EventBridge rule|slow|TIMEOUT|||3|arn:r||ERROR_CODE,ERROR_MESSAGE,RETRY_ATTEMPTS");
        row("schedule", {header("SCHEDULE_ARN", "arn:s"), header("ERROR_CODE", "Denied")}, "{}",
            "EventBridge Scheduler|Denied|Denied||||arn:s||ERROR_CODE");
        row("destination", {}, lambdaRecord(), "Lambda destination|no price|KeyError|a\nb|568|3|arn:f||");
        row("destination through a topic", {}, notification(lambdaRecord()),
            "Lambda destination|no price|KeyError|a\nb|568|3|arn:f||");
        row("success", {}, lambdaRecord().replace("RetriesExhausted", "Success"), "||||||||");
        row("stream", {},
            json("{'requestContext':{'functionArn':'arn:f','condition':'RecordAgeExceeded'},'KinesisBatchInfo':{}}"),
            "Lambda destination|RecordAgeExceeded|||||arn:f||");
        row("pipe", {},
            json("{'context':{'partnerResourceArn':'arn:p','condition':'Exhausted'},'timestamp':'2026-01-02T03:04:05Z'"
                 "}"),
            "EventBridge Pipes|Exhausted|||0||arn:p||");
        row("masstransit",
            {header("MT-Reason", "fault"), header("MT-Fault-Message", "no"), header("MT-Host-MachineName", "m"),
             header("MT-Fault-InputAddress", "amazonsqs://eu-west-1/work?durable=true"),
             header("MT-Fault-Timestamp", "2026-01-02T03:04:05.1234567Z")},
            "{}",
            "MassTransit|no|||123||amazonsqs://eu-west-1/work?durable=true|work|"
            "MT-Reason,MT-Fault-Message,MT-Fault-InputAddress,MT-Fault-Timestamp");
        row("nservicebus attribute", {header("NServiceBus.AmazonSQS.Headers", serviceBusHeaders())}, "{}",
            "NServiceBus|no|E|a\nb|123||sales|sales|");
        row("nservicebus envelope", {}, serviceBusEnvelope(), "NServiceBus|no|E|a\nb|123||sales|sales|");
        const QByteArray dump = "System.AggregateException: 5 unhandled ---> App.PriceException: no price\n at A.B()";
        row("rebus", {},
            json("{'headers':{'rbs2-msg-id':'1','rbs2-source-queue':'work','rbs2-error-details':")
                + quoted(dump).replace("\n", "\\n") + json("},'body':'e30='}"),
            "Rebus|no price|App.PriceException|" + dump + "|||work|work|");
        const QByteArray stamps = json("[{'exceptionMessage':'old'},{'exceptionClass':'E','exceptionMessage':'new'}]");
        row("symfony json",
            {header("X-Symfony-Messenger",
                    '{' + quoted("X-Message-Stamp-Symfony\\Component\\Messenger\\Stamp\\ErrorDetailsStamp") + ':'
                        + quoted(stamps) + '}')},
            "{}", "Symfony Messenger|new|E||||||");
        row("symfony php", {}, phpEnvelope(), json("Symfony Messenger|no 'x'|App\\E||||||"));
        row("wolverine", {header("wolverine-protocol-version", "1.0")}, wolverineEnvelope(),
            "Wolverine|" + QByteArray(130, 'm') + "|E||7|2|sqs://work/|work|");
        row("brighter",
            {header("bag",
                    json("{'originalTopic':'t','rejectionTimestamp':'2026-01-02T04:04:05.0000000+01:00',"
                         "'rejectionReason':'DeliveryError','rejectionMessage':'no'}"))},
            "{}", "Brighter|no|DeliveryError||0||t||");
        row("watermill", {header("reason_poisoned", "no"), header("topic_poisoned", "t"), header("UUID", "1")}, "",
            "Watermill|no|||||t||reason_poisoned,topic_poisoned");
        row("two failures are not mixed", {header("ErrorCode", "200"), header("ErrorMessage", "outer")}, lambdaRecord(),
            "Lambda or SNS|outer|||||||ErrorCode,ErrorMessage");
    }
    void readsEachFormat()
    {
        QFETCH(const Headers, headers);
        QFETCH(const QByteArray, payload);
        const FailureRules rules;
        const Failure failure = rules.read(headers, payload);
        QTEST(describe(failure), "expected");
        QCOMPARE(rules.strippedHeaders(headers), failure.strippedHeaders);

        DeadLetter letter{.rowId = u"1"_s, .headers = headers, .payload = Slice::of(payload)};
        const LetterKey key = letter.key();
        QCOMPARE(rules.annotate(letter), failure.sourceQueue);
        QCOMPARE(letter.error, failure.error);
        QCOMPARE(letter.failureTime(), failure.failedAt);
        QCOMPARE(letter.key(), key);
    }

    void findsTheOriginal()
    {
        const FailureRules rules;
        QCOMPARE(rules.read({}, lambdaRecord()).wrapped,
                 (WrappedMessage{u"/requestPayload"_s, Encoding::Json, Redrive::Original, json("{ 'n': 1.10 }")}));
        QCOMPARE(rules.read({}, notification(lambdaRecord())).wrapped,
                 (WrappedMessage{u"/Message"_s, Encoding::String, Redrive::Wrapper, lambdaRecord()}));
        const auto inner = rules.read({}, serviceBusEnvelope()).wrapped.value_or(WrappedMessage());
        QCOMPARE(inner.payload, "{}");
        QCOMPARE(inner.headers.value_or(Headers()).size(), 6);
        QVERIFY(!rules.read({}, serviceBusEnvelope().replace("e30=", "not base64!")).wrapped);
        QVERIFY(!rules.read({}, notification("X").replace('X', "\\ud800")).wrapped);
    }

    void keepsFailureDataOnRequest()
    {
        const auto rules = FailureRules::fromOptions({{keepFailureDataOption, u"yes"_s}});
        QVERIFY(rules.strippedHeaders({header("MT-Reason", "fault")}).isEmpty());
        const Failure failure = rules.read({}, lambdaRecord());
        QCOMPARE(failure.error, u"no price");
        QVERIFY(failure.wrapped && failure.wrapped->redrive == Redrive::Wrapper);
    }

    void theBrokerTakesPrecedence()
    {
        DeadLetter letter{.retries = 9, .error = u"own"_s, .payload = Slice::of(lambdaRecord())};
        FailureRules().annotate(letter);
        QCOMPARE(letter.error, u"own");
        QCOMPARE(letter.retries, 9);
        QCOMPARE(letter.statedFailedAt, when + 568);
        QVERIFY(!FailureRules().mayAnnotate({.failedAt = 1, .error = u"own"_s, .payload = Slice::of(lambdaRecord())}));
        QVERIFY(!FailureRules().mayAnnotate({.headers = {header("a", "b")}, .payload = Slice::of("{}")}));
    }

    void aDecryptedPayloadIsNotCopiedIntoTheError()
    {
        for (const auto protection : {Protection::DecryptedByBroker, Protection::DecryptedHere}) {
            DeadLetter letter{.payload = Slice::of(lambdaRecord()), .protection = protection};
            mapped(u"error = /version"_s).annotate(letter);
            QVERIFY(letter.error.isEmpty() && letter.exceptionType.isEmpty() && !letter.failureTime());
            letter.headers = {header("ErrorMessage", "no")};
            FailureRules().annotate(letter);
            QCOMPARE(letter.error, u"no");
        }
    }

    void appliesAMapping()
    {
        const auto rules = mapped(u"# ours\r\nError = missing\r\nerror = x-error\ntype = x-info#/class\nbad line\n"
                                  "stack-trace = /trace\ntime = /at\nattempts = /tries/-\nsource-queue = /from\n"
                                  "original = /event\nstrip = x-error, x-retry-*"_s);
        const Headers headers{header("x-error", "old"), header("x-error", "no"),
                              header("x-info", json("{'class':'E'}")), header("x-retry-n", "1"),
                              header("ErrorMessage", "built in")};
        const auto payload = json("{'trace':['a','b'],'at':1767323045.5,'tries':[1,4],'from':'q','event':'hi'}");
        const Failure failure = rules.read(headers, payload);
        QCOMPARE(describe(failure), u"Custom mapping|no|E|a\nb|500|4||q|x-error,x-retry-n");
        QCOMPARE(failure.wrapped,
                 (WrappedMessage{u"/event"_s, Encoding::String, Redrive::Original, "hi", std::nullopt, false, true}));
        QCOMPARE(rules.read({}, payload).wrapped, failure.wrapped); // it names its source
        QVERIFY(!rules.read({}, json("{'event':'hi'}")).wrapped);
        QCOMPARE(rules.read({}, lambdaRecord()).format, u"Lambda destination");
    }

    void namesTheLineOfAMistake()
    {
        QCOMPARE(FailureRules::mappingProblem(u"\n# note\nerror = a=b\noriginal = /a"_s), QString());
        for (const auto &line : {u"error"_s, u"error ="_s, u"= x"_s, u"reason = x"_s, u"error = /a~2"_s,
                                 u"error = $.a"_s, u"original = h"_s, u"original = /b"_s, u"strip = *"_s,
                                 u"strip = a,,b"_s, u"strip = a*b"_s, u"strip = /a"_s}) {
            const QString problem = FailureRules::mappingProblem(u"original = /a\n\n"_s + line + u"\nworse"_s);
            QVERIFY2(problem.startsWith(u"Line 3: "), qPrintable(line + u": "_s + problem));
        }
    }

    void picksAmongRepeatedHeaders()
    {
        using failures::Source;
        const Headers headers{header("n", "258"), header("n", "-1")};
        failures::MessageFields fields(headers, {});
        const Source first{.header = u"n"_s, .pick = Source::Pick::First};
        QCOMPARE(fields.count({first}), 258);
        QCOMPARE(fields.text({{.header = u"n"_s}}, 9), u"-1");
        QCOMPARE(fields.number({first}), 258);
        QVERIFY(!fields.number({{.header = u"n"_s}}));
    }

    void stripsOnlyMappedFailuresByDefault()
    {
        const auto rules = mapped(u"error = why\norigin = task\nattempts = n"_s);
        QCOMPARE(rules.strippedHeaders({header("task", "t"), header("n", "1")}), QStringList());
        QCOMPARE(rules.strippedHeaders({header("why", "e"), header("task", "t"), header("n", "1")}),
                 QStringList({u"why"_s, u"n"_s}));
    }

    void mappedTimeNeedsItsErrorHeader()
    {
        const auto rules = mapped(u"error = why\ntime = at"_s);
        const Header at = header("at", "2026-12-01T00:00:00Z");
        QVERIFY(rules.read({header("why", "e"), at}, {}).failedAt);
        QVERIFY(!rules.read({at}, {}).failedAt);
        for (const QString &reason : {u"type = why"_s, u"error = /why"_s})
            QVERIFY(!mapped(reason + u"\ntime = at"_s).read({at}, {}).failedAt);
    }

    void ignoresImpossibleValues()
    {
        const auto rules = mapped(u"time = v\nattempts = v\norigin = /a/9"_s);
        for (const char *value : {"-1", "1e300", "nan", "inf", "99999999999999999999", "2026-13-45T00:00:00Z", ""})
            QCOMPARE(describe(rules.read({header("v", value)}, json("{'a':[1]}"))), u"||||||||");
        QCOMPARE(describe(rules.read({{.name = u"ErrorMessage"_s}}, {})), u"||||||||");
        const auto many = rules.read({header("MT-Reason", "x"), header("MT-Fault-RetryCount", "2147483647")}, {});
        QVERIFY(!many.attempts);
    }

    void cutsLongTextBetweenCharacters()
    {
        const QString text = QString(3999, u'a') + u"😀 more"_s;
        QCOMPARE(FailureRules().read({header("ErrorMessage", text.toUtf8())}, {}).error, text.left(3999) + u'…');
        QCOMPARE(FailureRules().read({header("ErrorMessage", "a\xff")}, {}).error, u"a\ufffd");
    }

    void survivesDamagedBodies()
    {
        const FailureRules rules;
        const Headers marked{header("wolverine-protocol-version", "1.0")};
        for (const QByteArray &whole : {lambdaRecord(), serviceBusEnvelope(), notification(lambdaRecord())}) {
            for (qsizetype size = 0; size < whole.size(); ++size)
                QCOMPARE(rules.read({}, whole.first(size)), Failure());
        }
        for (const QByteArray &whole : {wolverineEnvelope(), phpEnvelope()}) {
            const QStringList complete{QString(), u"E"_s, u"App\\E"_s, u"old"_s, rules.read(marked, whole).error};
            for (qsizetype size = 0; size < whole.size(); ++size)
                QVERIFY(complete.contains(rules.read(marked, whole.first(size)).error));
        }
        QCOMPARE(rules.read(marked, QByteArray(64, '\x7f').append(64, '\xff').toBase64()), Failure());
        QCOMPARE(rules.read({}, phpEnvelope().replace("s:5:", "s:9223372036854775807:")), Failure());
        QCOMPARE(rules.read({}, json("{'functionArn':") + QByteArray(100'000, '[')), Failure());
    }
};

QTEST_GUILESS_MAIN(TestFailureRules)
#include "tst_failurerules.moc"
