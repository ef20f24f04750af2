// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "repaircase.h"

#include "triage/repair/editreadings.h"

using namespace Qt::StringLiterals;
using namespace dlo;
using test::RepairCase;

class GeneralisationTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void repairsAnotherMessage_data()
    {
        for (const char *column : {"original", "edited", "other", "outcome"})
            QTest::addColumn<QByteArray>(column);
        const auto row = [](const QByteArray &original, const QByteArray &edited, const QByteArray &other,
                            const QByteArray &outcome) {
            QTest::newRow(QByteArray(original + edited + other).constData()) << original << edited << other << outcome;
        };
        const auto value = [&row](const QByteArray &original, const QByteArray &edited, const QByteArray &other,
                                  const QByteArray &outcome) {
            const auto in = [](const QByteArray &json) -> QByteArray { return "{'keep':1.10, 'x' : " + json + '}'; };
            row(in(original), in(edited), in(other),
                outcome == "-" || outcome == "question" || outcome == "individual" ? outcome : in(outcome));
        };
        value("7", "3", "7", "3");
        value("7", "3", "8", "-");
        value("7", "70", "7", "70");
        value("7", "70", "8", "question");
        value("null", "'V12'", "null", "individual");
        value("null", "4500", "null", "individual");
        value("null", "'JLAAQJ'", "null", "individual");
        value("2980", "'02980'", "501", "'00501'");
        value("'ACC-4711'", "4711", "'ACC-12'", "12");
        value("{'$numberLong':'4711'}", "4711", "{'$numberLong':'12'}", "12");
        value("{'SKU-971':'1'}", "{'SKU-971':1}", "{'SKU-100':'2','SKU-200':'3'}", "{'SKU-100':2,'SKU-200':3}");
        row("{'zip':12980}", "{'zip':'12980'}", "{'zip':2980}", "question");
        row("{'status':null}", "{'status':'SHIPPED'}", "{'status':null}", "{'status':'SHIPPED'}");
        value("null", "'Alice Meyer'", "null", "individual");
        value("null", "'standard'", "null", "'standard'");
        value("'a'", "['a']", "'b; c'", "question");
        value("90633.0", "'90633'", "12.0", "'12'");
        row("[[],{'a':1},{}]", "[[],{'a':1,'v':2},{}]", "[[],{'a':2},{}]", "[[],{'a':2,'v':2},{}]");
        value("null", "0", "null", "0");
        value("'12'", "12", "'9007199254740993123'", "9007199254740993123");
        value("'4,50'", "4.50", "'1.234,10'", "1234.10");
        value("'$4.50'", "4.50", "'$1,234.10'", "1234.10");
        value("'4.50 EUR'", "4.50", "'7.00 USD'", "-");
        value("12", "'12'", "1.10", "'1.10'");
        value("'Y'", "true", "'N'", "false");
        value("3.0", "3", "3.5", "-");
        value("65.39", "6539", "19.99", "1999");
        value("65.39", "6539", "0.5", "50");
        value("65.39", "6539", "20", "question");
        value("'65.39'", "6539", "'0.07'", "7");
        value("1999", "19.99", "-5", "-0.05");
        value("0.30000000000000004", "0.30", "9.996", "10.00");
        value("'paid'", "'PAID'", "'a\\/b'", "'A\\/B'");
        value("'on-hold'", "'ON_HOLD'", "'paid'", "'PAID'");
        value("' Paid'", "'paid'", "'OPEN\\n'", "'open'");
        value("'a '", "'a'", "'\\tcaf\\u00e9 b'", "'caf\\u00e9 b'");
        value("'a\\u0000b'", "'ab'", "'\\u00e9\\u0000\\u0000'", "'\\u00e9'");
        value("'aaaaabbbbbcccccdddddeee'", "'aaaaabbbbbcccccddddd'", "'\\ud83d\\ude00aaaabbbbbcccccdddddee'",
              "'\\ud83d\\ude00aaaabbbbbcccccddddd'");
        value("'EURO'", "'EUR'", "'DOLLAR'", "question");
        value("'4711'", "'ORD-4711'", "'12'", "'ORD-12'");
        value("'ann@gmial.com'", "'ann@gmail.com'", "'bo@gmial.com'", "'bo@gmail.com'");
        value("'a'", "['a']", "'b'", "['b']");
        value("'a'", "['a']", "'b,c'", "question");
        value("'a, b'", "['a','b']", "'c'", "['c']");
        value("['a']", "'a'", "['b','c']", "-");
        value("['a',null]", "['a']", "[null,'b',null]", "['b']");
        value("'[1]'", "[1]", "'[2, 3.0]'", "[2, 3.0]");
        value("1794429693748", "1794429693", "1794253728999", "1794253728");
        value("1794429693", "1794429693000", "1794253728000", "-");
        value("1000000000", "'2001-09-09T01:46:40Z'", "1000000001", "'2001-09-09T01:46:41Z'");
        value("'2026-11-13 15:46:23 UTC'", "'2026-11-13T15:46:23Z'", "'2026-01-02 03:04:05.123456+02:00'",
              "'2026-01-02T03:04:05.123456+02:00'");
        value("'2026-11-13 15:46:23 UTC'", "'2026-11-13T15:46:23Z'", "'2026-01-02 03:04:05'", "-");
        value("'2026-11-13 15:46:23'", "'2026-11-13T10:01:23Z'", "'2026-01-02 06:00:00'", "'2026-01-02T00:15:00Z'");
        value("'Fri, 13 Nov 2026 15:46:23 GMT'", "'2026-11-13T15:46:23Z'", "'Mon, 02 Nov 2026 05:00:00 GMT'",
              "'2026-11-02T05:00:00Z'");
        value("'12/08/2027'", "'2027-08-12'", "'02/09/2027'", "'2027-09-02'");
        value("'12/08/2027'", "'2027-12-08'", "'02/09/2027'", "'2027-02-09'");
        value("'05/05/2027'", "'2027-05-05'", "'02/09/2027'", "question");
        value("'05/05/2027'", "'2027-05-05'", "'02/19/2027'", "'2027-02-19'");
        value("'00000000-0000-0000-0000-000000000000'", "'3f2b8c1e-9d4a-4f6b-8a7c-1e2d3c4b5a69'",
              "'00000000-0000-0000-0000-000000000000'", "individual");
        value("null", "'ann@example.org'", "null", "individual");
        row("{'a':'1','b':'2'}", "{'a':1,'b':2}", "{'b':'4','a':3}", "{'b':4,'a':3}");
        row("{'a':1,'b':2}", "{'a':5,'b':6}", "{'a':1,'b':3}", "-");
        row("{'l':[{'n':1},{'n':'2'}]}", "{'l':[{'n':1},{'n':2}]}", "{'l':[{'n':'3'},{},{'n':'4'}]}",
            "{'l':[{'n':3},{},{'n':4}]}");
        row("{'l':[{'n':'1'},{'n':'2'}]}", "{'l':[{'n':1},{'n':'2'}]}", "{'l':[{'n':3},{'n':'4'}]}",
            "{'l':[{'n':3},{'n':4}]}");
        row("{'l':[{'n':1.5},{'n':2.5}]}", "{'l':[{'n':150},{'n':2.5}]}", "{'l':[{'n':3.5},{'n':4.5}]}", "question");
        row("{'l':[{'qty':1}]}", "{'l':[{'count':1}]}", "{'l':[{'qty':2},{'qty':3}]}",
            "{'l':[{'count':2},{'count':3}]}");
        row("{'a':1,'trace':'x'}", "{'a':1}", "{'trace':[2],'a':2}", "{'a':2}");
        row("{'a':1,'note':null}", "{'a':1}", "{'a':2,'note':'keep'}", "-");
        row("{'userId':'7','a':1}", "{'user_id':7,'a':1}", "{'userId':'8','a':2}", "{'user_id':8,'a':2}");
        row("{'to':{'a':1},'zip':'20469'}", "{'to':{'a':1,'zip':'20469'}}", "{'to':{'a':2},'zip':'1'}",
            "{'to':{'a':2,'zip':'1'}}");
        row("{'a':1,'zip':'2','city':'X'}", "{'a':1,'to':{'zip':'2','city':'X'}}", "{'a':2,'zip':'3','city':'Y'}",
            "{'a':2,'to':{'zip':'3','city':'Y'}}");
        row("{'data':{'a':1}}", "{'a':1}", "{'data':{'b':2}}", "{'b':2}");
        row("{'a':1}", "{'version':2,'data':{'a':1}}", "{'b':2}", "{'version':2,'data':{'b':2}}");
        row("{'active':true}", "{'state':'ON'}", "{'active':false}", "-");
        row("{'a':1}", "{'schemaVersion':2,'a':1}", "{'a':2}", "{'schemaVersion':2,'a':2}");
        row("{'a':1}", "{'a':1,'currency':'EUR'}", "{'a':2,'currency':'USD'}", "-");
        row("{'a':1}", "{'a':1,'userId':7}", "{'a':2}", "individual");
        row("{'a':1}", "{'a':1,'total':12}", "{'a':2}", "individual");
        row("{'customer':'c1'}", "{'customer':'c2'}", "{'customer':'c1'}", "individual");
        row("{'ref':'A-4711'}", "{'ref':'A-4711','id':'A-4711'}", "{'ref':'B-1'}", "{'ref':'B-1','id':'B-1'}");
        row("'{\\'a\\':1}'", "{'a':1}", "'{\\'a\\': 2.0}'", "{'a': 2.0}");
        row("{'a':NaN,'n':'1',}", "{'a':null,'n':1}", "{'a':NaN,'n':'2',}", "{'a':null,'n':2}");
        row("{'a':[1,", "{'a':[1,2]}", "{'a':[1,", "none");
    }

    void repairsAnotherMessage()
    {
        QFETCH(const QByteArray, original);
        QFETCH(const QByteArray, edited);
        QFETCH(const QByteArray, other);
        QTEST((RepairCase{.payloads = {original, other}, .error = u"boom"_s, .edited = edited}.outcome()), "outcome");
    }

    void asksAboutTheMessageOnWhichReadingsDiffer()
    {
        RepairCase dates{.payloads = {"{'on':'05/05/2027'}", "{'on':'01/01/2027'}", "{'on':'02/09/2027'}"},
                         .edited = "{'on':'2027-05-05'}"};
        const FixQuestion question = dates.offer().value().question.value();
        QCOMPARE(question.message.letter().payload.bytes(), test::requoted(dates.payloads.last()));
        QCOMPARE(question.answers.size(), 2U);
        QCOMPARE(question.answers[0].example.after, u"\"2027-09-02\""_s);
        QCOMPARE(question.answers[1].example.after, u"\"2027-02-09\""_s);
        dates.answer = question.answers[1].change;
        QCOMPARE(dates.outcome(), "{'on':'2027-01-01'} {'on':'2027-02-09'}");
    }

    void anUnansweredQuestionLeavesNoFixToRemember()
    {
        QVERIFY(!fixOfEdit({.payload = {test::requoted("['05/05/2027']"), test::requoted("['2027-05-05']")}}, {}));
        QVERIFY(fixOfEdit({.payload = {test::requoted("['06/05/2027']"), test::requoted("['2027-05-06']")}}, {}));
    }

    void countsOnlyMessagesThatChange()
    {
        QCOMPARE((RepairCase{.payloads = {"{'n':'1'}", "{'n':2}", "{'n':'3'}"}, .edited = "{'n':1}"}
                      .offer()
                      .value()
                      .matching),
                 1);
    }

    void healthyMessagesTellDefaultsFromOwnValues()
    {
        QByteArrayList healthy;
        for (char letter = 'a'; letter < 'u'; ++letter)
            healthy += test::requoted("{'a':1,'b':1,'city':'Oslo','seat':'"_ba + letter + "'}");
        RepairCase filling{.payloads = {"{'a':1,'b':1}", "{'a':2,'b':1}"},
                           .error = u"boom"_s,
                           .expected = Expectations::of(Expectations::Source::File, healthy),
                           .edited = "{'a':1,'b':1,'seat':'z'}"};
        QCOMPARE(filling.offer().value().individualFields, QStringList{u"/seat"_s});
        filling.edited = "{'a':1,'b':1,'city':'Oslo'}";
        QCOMPARE(filling.outcome(), "{'a':2,'b':1,'city':'Oslo'}");
        filling.expected = Expectations::of(Expectations::Source::DeadLetters, healthy);
        filling.edited = "{'a':1,'b':1,'seat':'z'}";
        QCOMPARE(filling.outcome(), "individual");
    }

    void onlyValuesMakeAFixDecrypted()
    {
        QVERIFY(readEdit({.original = "[7]", .edited = "[3]", .decrypted = true})
                    .value()
                    .front()
                    .specification()
                    .decrypted);
        QVERIFY(!readEdit({.original = "[7.0]", .edited = "[7]", .decrypted = true})
                     .value()
                     .front()
                     .specification()
                     .decrypted);
    }
};

QTEST_GUILESS_MAIN(GeneralisationTest)
#include "tst_generalisation.moc"
