// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "changes.h"

#include "payload/fix/values/conversionargument.h"
#include "payload/fix/values/numerictime.h"

#include <QFile>
#include <QRandomGenerator>
#include <QTimeZone>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;
using namespace dlo;

class StepsTest : public QObject
{
    Q_OBJECT
    using Code = Refusal::Code;
    using To = step::Convert::To;

    //! After saving and reading the change.
    static std::expected<Changed, Refusal> apply(const FixSteps &steps, const QByteArray &payload)
    {
        return Change::fromJson(Change::of({.steps = steps}).value().toJson()).value().apply(payload);
    }
    static QByteArray after(const FixSteps &steps, const char *payload)
    {
        return test::outcome(apply(steps, test::requoted(payload))).replace('"', '\'');
    }
    static step::Move move(const char *from, const char *to)
    {
        return {QString::fromUtf8(from), QString::fromUtf8(to)};
    }

private Q_SLOTS:
    void reachAllElementsAndKeepOtherBytes()
    {
        const char *json = "{'a': [{'q': null, 'p': 1.10}, 5, {'p': 1e2}]}\n";
        QCOMPARE(after({step::Set{u"/a/*/p"_s, "0"}}, json), "{'a': [{'q': null, 'p': 0}, 5, {'p': 0}]}\n");
        QCOMPARE(after({step::Add{u"/a/*/q"_s, "2.0", u"p"_s}}, json),
                 "{'a': [{'q': null, 'p': 1.10}, 5, {'q': 2.0, 'p': 1e2}]}\n");
        QCOMPARE(after({step::Remove{u"/a/*/p"_s}}, json), "{'a': [{'q': null}, 5, {}]}\n");
        QCOMPARE(after({move("/a/*/q", "/a/*/r")}, json), "{'a': [{'r': null, 'p': 1.10}, 5, {'p': 1e2}]}\n");
        QCOMPARE(after({step::Remove{u"/*/*"_s, "null"}}, "[[null,null,1,null],[null]]"), "[[1],[]]");
        QCOMPARE(after({step::Remove{u"/*"_s}}, "{'*':1,'a':2}"), "{'a':2}");
        QCOMPARE(after({step::Remove{u"/a"_s}}, "{'a':1,'a':2}"), test::refused(Code::Ambiguous));
    }

    void moves()
    {
        QCOMPARE(after({move("/a", "/b/c/d")}, "{'a':1.10,'b':{'x':2}}"), "{'b':{'x':2,'c':{'d':1.10}}}");
        QCOMPARE(after({move("/*/b/x", "/*/x")}, "[{'b':{'x':2}},{}]"), "[{'b':{},'x':2},{}]");
        QCOMPARE(after({move("/*", "/*/id")}, "[1,{'id':2},{}]"), "[{'id':1},{'id':2},{'id':{}}]");
        QCOMPARE(after({move("", "/data")}, "{\n  'a': 1\n}"), "{\n  'data': {\n    'a': 1\n  }\n}");
        QCOMPARE(after({move("/data", "")}, "{'v':1,'data':{'a':1}}"), "{'a':1}");
        QCOMPARE(after({move("/a", "/b")}, "{'a':1,'b':null}"), test::refused(Code::AlreadyExists));
        QCOMPARE(after({move("/a", "/b/c")}, "{'a':1,'b':2}"), test::refused(Code::PathNotFound));
    }

    void skipsStepsWithNothingToDo()
    {
        FixSteps steps{step::Remove{u"/x"_s},  step::Mend{JsonDefect::Comment}, step::Convert{u"/x"_s},
                       move("/x", "/a"),       step::Set{u"/x"_s, "1", "2"},    step::Set{u"/a"_s, "0", "null"},
                       step::Add{u"/a"_s, "2"}};
        const Refusal refusal = apply(steps, R"({"a":1})").error_or(Refusal());
        QCOMPARE(refusal.code, Code::PathNotFound);
        QCOMPARE(refusal.step, 0);
        steps.emplace_back(step::Add{u"/b"_s, "2"});
        QCOMPARE(after(steps, "{'a':1}"), "{'a':1,'b':2}");
    }

    void anotherValueRefusesTheWholePayload()
    {
        const FixSteps steps{step::Remove{u"/x"_s}, step::Set{u"/v"_s, "3", "7"}};
        QCOMPARE(after(steps, "{'v':7.0,'x':1}"), "{'v':3}");
        QCOMPARE(after(steps, "{'v':3,'x':1}"), "{'v':3}");
        QCOMPARE(after(steps, "{'v':8,'x':1}"), test::refused(Code::TestFailed));
        QCOMPARE(apply(steps, R"({"v":8})").error_or(Refusal()).step, 1);
    }

    void theResultIsJson()
    {
        const step::Mend commas{JsonDefect::TrailingComma};
        QCOMPARE(after({commas}, "[NaN,]"), test::refused(Code::NotJson));
        QCOMPARE(after({commas}, "[[1,],"), test::refused(Code::NotJson));
        QCOMPARE(after({commas, step::Mend{JsonDefect::NonFiniteNumber}, step::Set{u"/*"_s, "0", "null"}}, "[NaN,1,]"),
                 "[0,1]");
    }

    void workBehindDetectedDecoders()
    {
        using Wrap = QByteArray (*)(const QByteArray &);
        const std::array<Wrap, 5> wrappers{
            [](const QByteArray &text) { return text; },
            [](const QByteArray &text) { return decoder::encode(DecoderId::Gzip, text, "").value(); },
            [](const QByteArray &text) { return test::requoted('\'' + text.toBase64() + '\''); },
            [](const QByteArray &text) { return test::requoted("{'k':null,'t':1,'v':'" + text.toBase64() + "'}"); },
            [](const QByteArray &text) -> QByteArray {
                return test::requoted("{'TopicArn':'t','Message':")
                    + decoder::encode(DecoderId::JsonInString, text, "\"\"").value() + '}';
            }};
        const QByteArray wanted = R"({"order":123,"a":100})";
        const std::vector<std::pair<FixStep, QByteArray>> faults{
            {step::Mend{JsonDefect::ByteOrderMark}, "\xef\xbb\xbf" + wanted},
            {step::Mend{JsonDefect::Padding}, wanted + '\0'},
            {step::Mend{JsonDefect::PythonLiteral}, "{'order':123,'a':100}"},
            {step::Add{u"/a"_s, "100"}, R"({"order":123})"},
            {step::Convert{{}, To::Unquote}, decoder::encode(DecoderId::JsonInString, wanted, "\"\"").value()}};
        for (const Wrap wrap : wrappers) {
            for (const auto &[step, text] : faults)
                QCOMPARE(test::outcome(apply({step}, wrap(text))), wrap(wanted));
        }
    }

    void invalidStepsAreNamed()
    {
        using Fault = ChangeError::Code;
        for (const auto &[step, code] :
             std::vector<std::pair<FixStep, Fault>>{{step::Payload{"{}"}, Fault::PayloadWithSteps},
                                                    {step::Set{{}, "1"}, Fault::ValueReplacesPayload},
                                                    {step::Set{u"/a"_s, "EUR"}, Fault::NotJson},
                                                    {step::Remove(), Fault::RemovesWholePayload},
                                                    {step::Add{u"a"_s, "1"}, Fault::BadPointer},
                                                    {move("/a/*/b", "/b"), Fault::BadWildcard},
                                                    {step::Merge{"1"}, Fault::MergePatchNotObject}}) {
            const ChangeError error = Change::of({.steps = {step::Mend(), step}}).error_or(ChangeError());
            QCOMPARE(error.code, code);
            QCOMPARE(error.step, 1);
        }
        QVERIFY(!Change::of({.steps = FixSteps(Change::maxSteps + 1, step::Mend())}));
    }

    void readsAndWritesSteps()
    {
        const auto change = Change::fromJson(test::requoted(
            "{'version': 5, 'steps': [{'kind': 'set', 'place': '/a', 'value': [\n1.10], 'only': '\\ud800'},"
            "{'kind': 'convert', 'place': '/b', 'to': 'scale', 'amount': 2}]}"));
        QVERIFY(change);
        QCOMPARE(
            change->toJson(),
            test::requoted("{'version':7,'steps':[{'kind':'set','place':'/a','value':[1.10],"
                           "'onlyJson':'\\'\\\\ud800\\''},{'kind':'convert','place':'/b','to':'scale','amount':2}]}"));
        QVERIFY(Change::fromJson(change->toJson()) == *change);
        QCOMPARE(Change::of({.steps = {step::Convert{u"/a"_s}}})->toJson(),
                 test::requoted("{'version':7,'steps':[{'kind':'convert','place':'/a','to':'number'}]}"));
    }

    void storedChangesGiveTheRecordedBytes()
    {
        QFile file(QStringLiteral(DLO_TEST_DATA "/stored-f4646484/change-results.json"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const QJsonObject recorded = QJsonDocument::fromJson(file.readAll()).object();
        const QJsonArray payloads = recorded[u"payloads"].toArray();
        const QJsonObject results = recorded[u"results"].toObject();
        QVERIFY(!payloads.isEmpty() && !results.isEmpty());
        for (const QString &saved : results.keys()) {
            const Change change = Change::fromJson(saved.toUtf8()).value();
            QCOMPARE(Change::fromJson(change.toJson()), change);
            for (qsizetype i = 0; i < payloads.size(); ++i)
                QCOMPARE(change.apply(payloads[i].toString().toUtf8()).value_or(Changed()).bytes,
                         results[saved][i].toString().toUtf8());
        }
    }

    void numericTimesAreReadAsQtReadsThem()
    {
        QRandomGenerator random(1);
        for (const QString &format :
             {u"yyyy-MM-dd HH:mm:ss 'UTC'"_s, u"d/M/yyyy H:mm"_s, u"yyyyMMddTHHmmss"_s, u"dd.MM.yyyy"_s}) {
            for (int round = 0; round < 200; ++round) {
                QString text = QDateTime::fromSecsSinceEpoch(random.generate(), QTimeZone::UTC).toString(format);
                QVERIFY(readNumericTime(text, format).isValid());
                text.replace(random.bounded(text.size()), random.bounded(2), QString::number(random.bounded(10)));
                if (const QDateTime time = readNumericTime(text, format); time.isValid())
                    QCOMPARE(time, QDateTime::fromString(text + u" UTC"_s, format + u" t"_s));
            }
        }
    }

    void typedSettingsComeBack()
    {
        for (const step::Convert &convert :
             {step::Convert{.to = To::Scale, .fromFormat = u"."_s, .amount = -3},
              step::Convert{.to = To::Strip, .values = {u"\0\n"_s}}, step::Convert{.to = To::Split, .values = {u","_s}},
              step::Convert{.to = To::Allowed, .values = {u"a,b"_s, u"c"_s}},
              step::Convert{.to = To::Affix, .values = {u""_s, u"Z"_s}}})
            QVERIFY(conversionargument::applied({.to = convert.to}, conversionargument::of(convert)) == convert);
        QVERIFY(!conversionargument::applied({.to = To::Number}, u"x"_s));
        QVERIFY(!conversionargument::applied({.to = To::Round}, {}));
        QVERIFY(!conversionargument::applied({.to = To::Upper}, u"1"_s));
    }
};

QTEST_GUILESS_MAIN(StepsTest)
#include "tst_steps.moc"
