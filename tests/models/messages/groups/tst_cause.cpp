// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "messages/diagnosis/cause.h"
#include "messages/diagnosis/queueexpectations.h"
#include "messages/diagnosis/migration/errorsignature.h"
#include "messages/diagnosis/migration/signatures.h"
#include "messages/groups/causealiases.h"
#include "messages/groups/lettergroupsmodel.h"
#include "messages/groups/maskedgroups.h"
#include "messages/groups/searchline.h"
#include "messages/groups/similarletters.h"

#include <QTest>

using namespace dlo;
using namespace Qt::StringLiterals;

class TestCause : public QObject
{
    Q_OBJECT

    //! A backtick stands for a double quote.
    static QByteArray json(QByteArray text) { return text.replace('`', '"'); }
    static DeadLetter message(const QByteArray &error, const QByteArray &payload)
    {
        return {.rowId = QString::number(qHash(payload)),
                .address = {.queue = u"q"_s},
                .error = QString::fromUtf8(json(error)),
                .payload = Slice::of(json(payload))};
    }
    static QByteArray zod(QByteArrayList paths)
    {
        for (QByteArray &path : paths)
            path = "{`expected`:`number`,`code`:`invalid_type`,`path`:[" + path
                + "],`message`:`Invalid input: expected number, received string`}";
        return "[\n" + paths.join(',') + "\n]";
    }

private Q_SLOTS:
    void isARuleAndAField_data()
    {
        QTest::addColumn<DeadLetter>("letter");
        QTest::addColumn<QString>("cause");
        const auto row = [](const char *name, const QByteArray &error, const QByteArray &payload, const char *cause) {
            QTest::newRow(name) << message(error, payload) << QString::fromUtf8(cause);
        };
        row("repeats", zod({"`items`,0,`qty`", "`items`,7,`qty`"}), "{}", "/items/*/qty: expected number, got string");
        row("several", zod({"`b`", "`a`"}), "{}", "/a: expected number, got string; /b: expected number, got string");
        row("map key", zod({"`by`,`ana@example.org`,`line1`"}), "{}", "/by/*/line1: expected number, got string");
        row("position", "invalid type: string `5`, expected u8 at line 1 column 12", "{`stars`:`5`}",
            "/stars: expected integer, got string");
        row("NUL", "A string literal cannot contain NUL (0x00) characters.", "{`memo`:`a\\u0000`}",
            "/memo: contains a NUL character");
        row("Python's parser", "Expecting value: line 1 column 6 (char 5)", "{`a`:", "Invalid JSON: cut off");
        row("Go's parser", "unexpected end of JSON input", "{`a`:`b", "Invalid JSON: cut off");
        row("XML", "Expecting value: line 1 column 1 (char 0)", "<order/>", "Invalid JSON: empty or another format");
        row("another document", "unexpected end of JSON input", "{}", "unexpected end of JSON input");
        row("no error", "", "{`a`:1,}", "Invalid JSON: trailing comma");
        row("no error, no JSON", "", "<order/>", "(no message)");
        row("outage", "HTTP Error 503: Service Unavailable", "{`a`:", "HTTP Error 503: Service Unavailable");
        row("quoted", "No such record: 'cus_A1b'", "{`customer`:`cus_A1b`}", "No such record: '<customer>'");
        row("other field", "No such record: 'p_9x'", "{`items`:[{`sku`:`p_9x`}]}", "No such record: '<sku>'");
        row("encoded", "No such record: 'cus_A1b'", json("{`customer`:`cus_A1b`}").toBase64(),
            "No such record: '<customer>'");
        row("escaped", "no tariff for São Paulo", "{`city`:`S\\u00e3o Paulo`}", "no tariff for <*>");
        row("lookup", "KeyError: 'cus_A1b'", "{`customer`:`cus_A1b`}", "KeyError: '<customer>'");
        row("absent member", "KeyError: 'email'", "{`via`:`email`}", "KeyError: 'email'");
        row("plain word", "payment failed twice", "{`status`:`failed`}", "payment failed twice");
        row("part of a word", "no tariff for Parish", "{`city`:`Paris`}", "no tariff for Parish");
        row("member", "cannot use 'email'", "{`via`:`email`,`email`:1}", "cannot use 'email'");
        row("recorded failure", "bank said card_stolen", "{`errorCode`:`card_stolen`}", "bank said card_stolen");
        row("provider", "request to Stripe timed out", "{`via`:`Stripe`}", "request to Stripe timed out");
    }
    void isARuleAndAField()
    {
        QFETCH(DeadLetter, letter);
        QTEST(causeOf(letter, {}), "cause");
        QTEST(causeOf(LetterEntry::of(letter), {}), "cause");
    }

    void longCausesStayApart()
    {
        QByteArrayList paths;
        for (int number = 0; number < 15; ++number)
            paths.append("`field" + QByteArray::number(number) + '`');
        const QString cause = causeOf(message(zod(paths), "{}"), {});
        QVERIFY(cause.size() < 300);
        QVERIFY(cause != causeOf(message(zod(paths << "`z`"), "{}"), {}));
    }

    void isFoundInAStackTraceHeader()
    {
        DeadLetter letter = message("Listener failed", "{`traceId`:1}");
        letter.headers
            = {{u"kafka_dlt-original-topic"_s, u"text"_s, "orders"_ba},
               {u"kafka_dlt-exception-stacktrace"_s, u"text"_s,
                json("a.ListenerExecutionFailedException: Listener failed\n\tat a.B.c(B.java:1)\n\tat a.B.d(B.java:2)\n"
                     "Caused by: a.UnrecognizedPropertyException: Unrecognized field `traceId` (class a.Order), not "
                     "marked as ignorable (one known property: `id`])\n"
                     " at [Source: REDACTED; line: 1, column: 13] (through reference chain: a.Order[`traceId`])\n\tat "
                     "a.C.d(C.java:2)\n")}};
        QCOMPARE(causeOf(letter, {}), u"/traceId: unknown field"_s);

        QVERIFY(hasCause(LetterEntry::of(letter), u"Listener failed"_s, {}));
    }

    //! As commit f4646484 names them.
    void storedSignaturesStillMatch_data()
    {
        QTest::addColumn<DeadLetter>("letter");
        QTest::addColumn<QString>("stored");
        QTest::newRow("validator")
            << message("1 validation error for Payment\namount\n  Input should be a valid number, unable to parse "
                       "string as a number [type=float_parsing, input_value='4,99', input_type=str]",
                       "{}")
            << u"<n> validation error for Payment amount Input should be a valid number, unable to parse string as a number [type=float_p"_s;
        QTest::newRow("value") << message("No such customer: 'cus_A1b'", "{`c`:`cus_A1b`}")
                               << u"No such customer: 'cus_A1b'"_s;
        QTest::newRow("parser") << message("Expecting value: line 1 column 7 (char 6)", "{`a`: ")
                                << u"Expecting value: line <n> column <n> (char <n>)"_s;
        QTest::newRow("trace") << message(
            "Traceback (most recent call last):\n  File `a.py`, line 4, in f\nLookupError: HTTP 404 for cus_A1b",
            "{`c`:`cus_A1b`}") << u"LookupError: HTTP 404 for cus_A1b"_s;
        QTest::newRow("no error") << message("", "{`a`:") << u"(no message)"_s;
    }
    void storedSignaturesStillMatch()
    {
        QFETCH(DeadLetter, letter);
        QFETCH(QString, stored);
        const QString cause = causeOf(letter, {});
        QVERIFY(cause != stored);
        QVERIFY(hasCause(LetterEntry::of(letter), stored, {}));
        QVERIFY(hasCause(LetterEntry::of(letter), legacyErrorSignature(letter.error), {}));
        QVERIFY(
            LetterSearch::read(u"cause:="_s + searchline::quoted(linkedSignaturePrefix + stored), {})->matches(letter));
        QVERIFY(!otherNamesOf(LetterEntry::of(letter), {}).contains(stored)); // nothing stored asks for it
        const SignatureNeed need = needSignatures();
        const auto noted = findCauseAliases(LetterEntry::ofAll({letter}), {causeNoteKey(stored)}, {}, false);
        QVERIFY(noted->value(causeNoteKey(CauseKey::versioned(cause))).contains(causeNoteKey(stored)));
    }

    void otherDeadLettersCountOnlyForSignatures()
    {
        const auto expected = std::make_shared<QueueExpectations>();
        const QByteArrayList letters = QByteArrayList(20, json("{`type`:`paid`,`ref`:1,`fee`:1}"))
            + QByteArrayList(20, json("{`type`:`sent`,`ref`:`a`}"));
        expected->set(u"q"_s, Expectations::of(Expectations::Source::DeadLetters, letters));
        const MessageDecoder decoder({.expectations = expected});
        const LetterEntry paid = LetterEntry::of(message("", "{`type`:`paid`,`ref`:`b`}"));
        const LetterEntry sent = LetterEntry::of(message("", "{`type`:`sent`,`ref`:`b`}"));
        QCOMPARE(causeOf(paid, decoder), u"(no message) [type paid]"_s);
        QCOMPARE(causeOf(sent, decoder), u"(no message) [type sent]"_s);
        QCOMPARE(signaturesOf(paid, decoder).first(), u"/ref: expected number, got string"_s);
        QCOMPARE(signaturesOf(sent, decoder).first(), u"(no message)"_s);
    }

    void eventTypesThatTheConsumerAcceptsAreOneCause()
    {
        const auto expected = std::make_shared<QueueExpectations>();
        expected->set(u"q"_s,
                      Expectations::of(Expectations::Source::File,
                                       QByteArrayList(20, json("{`type`:`paid`,`n`:1}"))
                                           + QByteArrayList(20, json("{`type`:`sent`,`n`:1}"))));
        const MessageDecoder decoder({.expectations = expected});
        QCOMPARE(causeOf(message("", "{`type`:`paid`,`n`:1}"), decoder),
                 causeOf(message("", "{`type`:`sent`,`n`:1}"), decoder));
        QVERIFY(causeOf(message("", "{`type`:`ping`,`n`:1}"), decoder).endsWith(u"[type ping]"));
    }

    void searchTerms_data()
    {
        QTest::addColumn<QString>("line");
        QTest::addColumn<bool>("matches");
        const auto row
            = [](const char *line, bool matches) { QTest::newRow(line) << QString::fromUtf8(json(line)) << matches; };
        row("cause:404", true);
        row("cause:503", false);
        row("cause:~`returned 4..`", true);
        row("cause:=`root cause: upstream returned 404 after <*>`", true);
        row("cause:=`upstream returned 404`", false);
        row("cause:=`v1|root cause: upstream returned 404 after <*>`", true);
        row("cause:=`v1|returned <n>`", false);
        row("root cause: upstream", true); // words, as in earlier releases
        row("cause=upstream", false);
    }

    void searchTerms()
    {
        QFETCH(QString, line);
        const auto search = LetterSearch::read(line, {});
        QVERIFY(search);
        QTEST(search->matches(message("root cause: upstream returned 404 after 31ms", "{}")), "matches");
    }

    void theSignatureTermIsRefusedAndNeverBecomesText()
    {
        for (const QString &line : {u"signature:missing"_s, u"not Signature:\"a b\""_s, u"x or (signature:~a)"_s,
                                    u"signature: a"_s, u"signature=a"_s, u"signature:a,b"_s}) {
            const auto search = LetterSearch::read(line, {});
            QVERIFY2(!search && search.error().code == SearchError::Code::SignatureTerm, qPrintable(line));
        }
        QVERIFY(LetterSearch::read(u"\"signature: a\" signature"_s, {})->matches(message("bad signature: a", "{}")));
    }

    void aNoteStaysWithItsEventType()
    {
        const DeadLetter ping = message("unknown event type `ping`", "{`type`:`ping`}");
        const DeadLetter refund = message("unknown event type `order.refunded`", "{`type`:`order.refunded`}");
        QVERIFY(hasCause(LetterEntry::of(ping), storedCauseOf(ping, {}), {}));
        QVERIFY(!hasCause(LetterEntry::of(refund), storedCauseOf(ping, {}), {}));
        QVERIFY(!hasCause(LetterEntry::of(message("", "{`type`:`refund`}")), storedCauseOf(message("", "{}"), {}), {}));
        QVERIFY(findCauseAliases(LetterEntry::ofAll({refund}), {causeNoteKey(storedCauseOf(ping, {}))}, {}, false)
                    ->isEmpty());
    }

    void theSourceIsNamedUnlessTheDlqSaysIt()
    {
        DeadLetter letter = message("boom", "{}");
        letter.sourceQueue = u"stock"_s;
        QCOMPARE(causeOf(letter, {}), u"boom [from stock]"_s);
        letter.address.queue = u"stock.dlq"_s;
        QCOMPARE(causeOf(letter, {}), u"boom"_s);
    }

    void aMaskedValueIsNotInTheCause()
    {
        const auto letter
            = LetterEntry::of(message("no account for Ana Silva here", "{`name`:`Silva, Ana`,`first`:`Ana Silva`}"));
        QVERIFY(!maskedCause(letter, MaskRules({u"/name"_s, u"/first"_s}, {}), {}).contains(u"Silva"));
        const auto typed = LetterEntry::of(message("", "{`type`:`diagnosis.cancer`}"));
        QVERIFY(!maskedCause(typed, MaskRules({u"/type"_s}, {}), {}).contains(u"cancer"));
        DeadLetter decrypted = typed.letter();
        decrypted.protection = Protection::DecryptedHere;
        QVERIFY(!causeOf(decrypted, {}).contains(u"cancer"));
    }

    void groupsAndFiltersFollowTheHealthyMessages()
    {
        const auto expected = std::make_shared<QueueExpectations>();
        LetterTableModel list(nullptr);
        list.setDecoder(MessageDecoder({.expectations = expected}));
        const DeadLetter faulty = message("", "{`id`:1,`tags`:`a`}");
        list.append(
            {faulty, message("", "{`id`:2,`tags`:`b`}"), message("", "{`id`:3,`tags`:[`a`]}"), message("", "{`id`:")});
        LetterGroupsModel causes(nullptr);
        causes.setLetters(&list);
        causes.setActive(true);
        list.setFilter(u"cause:\"/tags: expected array\""_s);
        QTRY_COMPARE(causes.groups().groups.size(), 2U);
        QCOMPARE(list.rowCount(), 0);

        QByteArrayList healthy;
        for (int id = 0; id < 20; ++id)
            healthy.append(json("{`id`:" + QByteArray::number(id) + ",`tags`:[`a`]}"));
        expected->set(u"q"_s, Expectations::of(Expectations::Source::File, healthy));
        list.refreshCauses();
        QTRY_COMPARE(causes.groups().groups.size(), 3U);
        QCOMPARE(list.rowCount(), 2);
        QCOMPARE(similarLetters(*list.store().snapshot(), faulty, list.decoder()).size(), 1U);
        for (const LetterGroup &group : causes.groups().groups) {
            list.setFilter(searchline::ofGroup(causes.groups(), group.value)->line);
            QCOMPARE(list.rowCount(), group.count);
        }
    }
};

QTEST_GUILESS_MAIN(TestCause)
#include "tst_cause.moc"
