// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "changes.h"

#include "payload/fix/changejson.h"

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;

//! A bulk change never discards a payload silently.
class TestDiscardedPayload : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void changeThatDiscardsEveryPayload_data()
    {
        using Code = ChangeError::Code;
        QTest::addColumn<ChangeSpecification>("specification");
        QTest::addColumn<Code>("code");
        const auto row = [](const char *name, auto step, const char *text, Code code) {
            step.text = text;
            QTest::newRow(name) << ChangeSpecification{.steps = {step}} << code;
        };
        row("merge: JSON Patch", step::Merge(), R"( [{"path":"/a","op":"remove"}])", Code::JsonPatchAsMergePatch);
        row("merge: array", step::Merge(), R"([{"a":1}])", Code::MergePatchNotObject);
        row("merge: empty array", step::Merge(), "[]", Code::MergePatchNotObject);
        row("merge: null", step::Merge(), "null", Code::MergePatchNotObject);
        row("merge: string", step::Merge(), R"("bar")", Code::MergePatchNotObject);
        row("patch: add", step::Patch(), R"([{"op":"add","path":"","value":{}}])", Code::PatchReplacesPayload);
        row("patch: only a field is tested", step::Patch(),
            R"([{"op":"test","path":"/a","value":1},{"op":"replace","path":"","value":2}])",
            Code::PatchReplacesPayload);
        row("patch: tested too late", step::Patch(),
            R"([{"op":"replace","path":"","value":2},{"op":"test","path":"","value":2}])", Code::PatchReplacesPayload);
        QTest::newRow("value: no pointer")
            << ChangeSpecification{.steps = {step::Replace{.with = u"3"_s}}} << Code::ValueReplacesPayload;
        QTest::newRow("value: $") << ChangeSpecification{.steps = {step::Replace{.where = step::Replace::Where::Path,
                                                                                 .place = u"$"_s,
                                                                                 .with = u"3"_s}}}
                                  << Code::ValueReplacesPayload;
    }
    void changeThatDiscardsEveryPayload()
    {
        QFETCH(const ChangeSpecification, specification);
        const auto fresh = Change::of(specification);
        QVERIFY(!fresh);
        QTEST(fresh.error().code, "code");

        const QByteArray json = changejson::write(specification);
        const auto saved = Change::fromJson(json);
        QVERIFY(saved);
        QCOMPARE(saved->toJson(), json);
        QCOMPARE(outcome(saved->apply(R"({"a":1})")), refused(Refusal::Code::DiscardsPayload));
    }

    void mergePatchGivenAsJsonPatch()
    {
        QCOMPARE(made<step::Patch>(R"({"v":3})").error().code, ChangeError::Code::MergePatchAsJsonPatch);
        QCOMPARE(made<step::Patch>(R"({"op":"remove","path":"/a"})").error().code, ChangeError::Code::NotAnArray);
    }

    void mergeIntoAnotherShape_data()
    {
        QTest::addColumn<QByteArray>("payload");
        QTest::addColumn<QString>("pointer");
        QTest::newRow("array") << R"(["PayloadS3Pointer",{"s3Key":"k"}])"_ba << u""_s;
        QTest::newRow("string") << R"("text")"_ba << u""_s;
        QTest::newRow("number") << "7"_ba << u""_s;
        QTest::newRow("null") << "null"_ba << u""_s;
        QTest::newRow("array inside") << R"({"a":[{"b":1}]})"_ba << u"/a"_s;
        QTest::newRow("scalar further down") << R"({"v":7,"a":{"b":false}})"_ba << u"/a/b"_s;
    }
    void mergeIntoAnotherShape()
    {
        QFETCH(const QByteArray, payload);
        const auto result = merged(R"({"v":3,"a":{"b":{"c":1}}})", payload);
        QCOMPARE(outcome(result), refused(Refusal::Code::NotAnObject));
        QTEST(result.error().pointer, "pointer");
    }

    void textReplacementThatEmptiesThePayload()
    {
        const auto erase = [](const QString &place, const QByteArray &payload) {
            return outcome(Change::of({.steps = {step::Replace{
                                           .place = place, .find = step::Replace::Find::Expression, .what = u"a.*"_s}}})
                               ->apply(payload));
        };
        QCOMPARE(erase({}, R"( "abc" )"), refused(Refusal::Code::DiscardsPayload));
        QCOMPARE(erase({}, R"("xabc")"), R"("x")");
        QCOMPARE(erase(u"/t"_s, R"({"t":"abc"})"), R"({"t":""})");
    }
};

QTEST_GUILESS_MAIN(TestDiscardedPayload)
#include "tst_discardedpayload.moc"
