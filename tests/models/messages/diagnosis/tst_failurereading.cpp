// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/cause.h"

#include <QTest>

using namespace dlo;
using namespace Qt::StringLiterals;

//! The key, title and class of ordinary errors.
class TestFailureReading : public QObject
{
    Q_OBJECT

    static QString keyOf(const QByteArray &error, const QByteArray &payload = "{}")
    {
        return causeOf(DeadLetter{.error = QString::fromUtf8(error), .payload = Slice::of(payload)}, {});
    }

    static QByteArray java(const QByteArray &root, const QByteArray &function, int line = 31)
    {
        return "org.springframework.kafka.listener.ListenerExecutionFailedException: Listener failed\n"
               "\tat org.springframework.kafka.listener.Container.run(Container.java:2)\n"
               "Caused by: com.shop.OrderException: Failed to process order 7\n"
               "\tat com.shop.Orders.handle(Orders.java:12)\n"
               "Caused by: "
            + root + "\n\tat java.base/java.util.Optional.get(Optional.java:143)\n\tat com.shop.Labels." + function
            + "(Labels.java:" + QByteArray::number(line) + ")\n\t... 12 more\n";
    }

    static QByteArray python(const QByteArray &root)
    {
        return "Traceback (most recent call last):\n  File \"/app/labels.py\", line 4, in print_label\n    go()\n"
            + root
            + "\n\nThe above exception was the direct cause of the following exception:\n\n"
              "Traceback (most recent call last):\n  File \"/app/worker.py\", line 9, in handle\n    run()\n"
              "RuntimeError: order 7 failed";
    }

private Q_SLOTS:
    void pairs_data()
    {
        QTest::addColumn<QByteArray>("one");
        QTest::addColumn<QByteArray>("other");
        QTest::addColumn<bool>("areOneCause");
        const auto same = [](const char *name, const QByteArray &one, const QByteArray &other) {
            QTest::newRow(name) << one << other << true;
        };
        const auto apart = [](const char *name, const QByteArray &one, const QByteArray &other) {
            QTest::newRow(name) << one << other << false;
        };
        const QByteArray missing = "java.util.NoSuchElementException: No value present";
        const QByteArray timeout = "java.net.SocketTimeoutException: Read timed out";
        const QByteArray sql
            = "SQL [INSERT INTO orders (" + "column_name, "_ba.repeated(20) + "id) VALUES (?)]; ERROR: ";
        same("durations", "timed out after 30001ms", "timed out after 30004ms");
        same("fractions", "gave up after 30.216155ms", "gave up after 1.5s");
        same("IDs", "Payment pi_YdQl7SqmX2 was already captured", "Payment pi_3kPzR9aaB1 was already captured");
        same("addresses", "dial tcp 10.0.3.7:5432: connection refused", "dial tcp 10.0.9.1:5432: connection refused");
        same("a number that is no status", "order 404 is late", "order 503 is late");
        same("an empty value", "currency  is not an ISO 4217 code", "currency US$ is not an ISO 4217 code");
        same("request IDs", "Slow down (Extended Request ID: aB/cd+Efgh/ij+I=)",
             "Slow down (Extended Request ID: Zy+xw/VutsR+q/k=)");
        apart("numbered columns", "no such column: address2", "no such column: address3");
        same("line numbers", java(missing, "print", 31), java(missing, "print", 35));
        same("an outage in two functions", java(timeout, "print"), java(timeout, "cancel"));
        apart("statuses", "upstream returned 404", "upstream returned 503");
        apart("vendor codes", "ORA-00060 from the database", "ORA-00001 from the database");
        apart("codes in a body", R"(400 Bad Request: {"code":"bad_zip","id":"a1"})",
              R"(400 Bad Request: {"code":"bad_iban","id":"a1"})");
        apart("wrapped in Java", java("a.HttpException: 502 Bad Gateway", "print"),
              java("a.HttpException: 410 Gone", "print"));
        apart("wrapped in Python", python("HTTPError: 502 Server Error"), python("HTTPError: 410 Client Error"));
        apart("a bug in two functions", java(missing, "print"), java(missing, "cancel"));
        apart("a late reason", sql + "duplicate key value", sql + "violates foreign key");
    }

    void pairs()
    {
        QFETCH(QByteArray, one);
        QFETCH(QByteArray, other);
        QFETCH(bool, areOneCause);
        QVERIFY2((keyOf(one) == keyOf(other)) == areOneCause, qPrintable(keyOf(one) + u'\n' + keyOf(other)));
    }

    void payloadValuesGoAndEventTypesStay()
    {
        QCOMPARE(keyOf("tenant north is suspended", R"({"tenant":"north"})"), u"tenant <*> is suspended"_s);
        QCOMPARE(keyOf(R"(unknown event type "ping")", R"({"type":"ping"})"), uR"(unknown event type "ping")"_s);
    }

    void classes_data()
    {
        using enum FailureClass;
        QTest::addColumn<QString>("error");
        QTest::addColumn<FailureClass>("expected");
        const auto row = [](const char *error, FailureClass expected) {
            QTest::newRow(error) << QString::fromUtf8(error) << expected;
        };
        row("upstream returned 503", Outage);
        row("connect ECONNREFUSED 10.0.0.1:6379", Outage);
        row("deadlock detected", Outage);
        row("json: cannot unmarshal string into Go struct field Order.qty of type int", BadData);
        row("TypeError: Cannot read properties of undefined (reading 'id')", Bug);
        row("TypeError: total() missing 1 required positional argument: 'rate'", Bug);
        row("upstream returned 404", Permanent);
        row("duplicate key value violates unique constraint \"orders_pkey\"", Permanent);
        row("insert violates foreign key constraint \"fk_customer\"", Unclassified);
        row("Payment declined: insufficient funds. Please try again later", Permanent);
        row("code = ResourceExhausted desc = received message larger than max", Permanent);
        row("Can't reach database server at db:5432", Outage);
        row("something went wrong", Unclassified);
        row("Max retries exceeded", Unclassified);
    }

    void classes()
    {
        QFETCH(QString, error);
        QTEST(causeOfError(error).failureClass, "expected");
    }

    void aValidPayloadIsNotBlamed()
    {
        const auto classOf = [](const QString &error) {
            const auto letter = LetterEntry::of({.error = error, .payload = Slice::of(R"({"qty":1})"_ba)});
            return failureCauseOf(letter, {}).failureClass;
        };
        QCOMPARE(classOf(u"TypeError: price() got an unexpected keyword argument 'timeout'"_s), FailureClass::Bug);
        QCOMPARE(classOf(u"TypeError: price() got an unexpected keyword argument 'qty'"_s), FailureClass::BadData);
        QCOMPARE(classOf(u"Expecting value: line 1 column 1 (char 0)"_s), FailureClass::Unclassified);
    }

    void aHandledKeyErrorIsNoFaultOfThePayload()
    {
        const QByteArray trace = python("KeyError: 'rates'")
                                     .replace("The above exception was the direct cause of the following exception",
                                              "During handling of the above exception, another exception occurred")
                                     .replace("RuntimeError: order 7 failed", "HTTPError: 405 Client Error");
        QCOMPARE(causeOfError(QString::fromUtf8(trace)).failureClass, FailureClass::Permanent);
    }

    void aTracebackIsReadToItsEnd()
    {
        const QByteArray trace = "Traceback (most recent call last):\n"
            + "  File \"/app/labels.py\", line 4, in print_label\n    go()\n"_ba.repeated(100)
            + "ConnectionRefusedError: refused";
        DeadLetter letter{.headers = {{u"ErrorMessage"_s, u"text"_s, trace}}};
        FailureRules().annotate(letter);
        QCOMPARE_LT(letter.error.size(), trace.size());
        QCOMPARE(causeOf(letter, {}), u"ConnectionRefusedError: refused"_s);
    }

    void aTitleHasTheReasonAndTheFunction()
    {
        const QString key = keyOf(java("java.util.NoSuchElementException: No value present", "print"));
        QCOMPARE(CauseKey::parse(key).title(), u"No value present (NoSuchElementException) [in Labels.print]"_s);
        QCOMPARE(CauseKey::parse(key).text(), key);
    }

    void aLongKeyFitsAFilterAndItsTitleKeepsBothEnds()
    {
        const QByteArray middle = "and then "_ba.repeated(150);
        const QString key = keyOf("saving failed " + middle + "disk full");
        QCOMPARE_LE(key.toUtf8().size(), 1000);
        const QString title = CauseKey::parse(key).title();
        QCOMPARE_LE(title.size(), 160);
        QVERIFY2(title.contains(u"saving failed") && title.endsWith(u"disk full"), qPrintable(title));
    }
};

QTEST_GUILESS_MAIN(TestFailureReading)
#include "brokers/failures/failurerules.h"
#include "tst_failurereading.moc"
