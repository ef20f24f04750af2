// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "changes.h"

#include "triage/repair/editreadings.h"

using namespace Qt::StringLiterals;
using namespace dlo;
using test::requoted;

namespace {
// {"t": …} with 2020-01-01 and 2021-01-01 in MessagePack, and with 256 and 257 in CBOR.
const QByteArray in2020 = QByteArray::fromHex("81a174d6ff5e0be100");
const QByteArray in2021 = QByteArray::fromHex("81a174d6ff5fee6600");
const QByteArray big256 = QByteArray::fromHex("a16174c2420100");
const QByteArray big257 = QByteArray::fromHex("a16174c2420101");

DecoderId formatOf(const QByteArray &payload)
{
    return payload == in2020 ? DecoderId::MessagePack : DecoderId::Cbor;
}
} // namespace

//! Edits of MessagePack timestamps and CBOR big numbers, in their readable and their encoded form.
class ReadableValuesTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void patches_data()
    {
        QTest::addColumn<QByteArray>("payload");
        QTest::addColumn<QByteArray>("patch");
        QTest::addColumn<QByteArray>("expected"); // empty: refused
        const auto row = [](const QByteArray &payload, const char *patch, const QByteArray &expected) {
            QTest::newRow(patch) << payload << requoted(patch) << expected;
        };
        row(in2020, "{'t':{'$timestamp':'2021-01-01T00:00:00Z'}}", in2021);
        row(in2020, "{'t':{'base64':'X+5mAA=='}}", in2021);
        row(in2020, "[{'op':'add','path':'/t/base64','value':'X+5mAA=='}]", in2021);
        row(in2020, "{'t':{'$timestamp':'2021-01-01T00:00:00Z','base64':'X+5mAA=='}}", {});
        row(in2020, "{'t':{'$timestamp':'2021-02-30T00:00:00Z'}}", {});
        row(in2020, "{'t':{'$timestamp':'2021-01-01T00:00:00'}}", {});
        row(big256, "{'t':{'$bignum':'257'}}", big257);
        row(big256, "{'t':{'value':{'$base64':'AQE='}}}", big257);
        row(big256, "{'t':{'$bignum':'2.5'}}", {});
        row(big256, "{'t':{'$bignum':'257','$tag':3}}", {});
    }

    void patches()
    {
        QFETCH(QByteArray, payload);
        QFETCH(QByteArray, patch);
        const auto change
            = Change::of({.steps = {patch.startsWith('[') ? FixStep(step::Patch{patch}) : step::Merge{patch}},
                          .decoders = {formatOf(payload)}});
        QTEST(change.value().apply(payload).value_or(Changed()).bytes, "expected");
    }

    void aReplacementReachesATimestampOnlyByName()
    {
        const auto replaceAt = [](const QString &path) {
            const step::Replace replace{.where = step::Replace::Where::Path,
                                        .place = path,
                                        .find = step::Replace::Find::Text,
                                        .what = u"2020"_s,
                                        .with = u"2021"_s};
            return Change::of({.steps = {replace}, .decoders = {DecoderId::MessagePack}}).value().apply(in2020);
        };
        QCOMPARE(replaceAt(u"$..*"_s).error().code, Refusal::Code::NothingFound);
        QCOMPARE(replaceAt(u"$..['$timestamp']"_s).value().bytes, in2021);
    }

    void aFixIsDerivedFromTheReadableForm()
    {
        for (const auto &[before, after] : {std::pair(in2020, in2021), std::pair(big256, big257)}) {
            const auto fix = readEdit({.original = before, .edited = after, .decoders = {formatOf(before)}});
            QCOMPARE(Change::fromJson(fix.value().front().toJson()).value().apply(before).value().bytes, after);
        }
    }

    void typedStepsSeeTheReadableForm()
    {
        const step::Set set{QStringLiteral("/t/$timestamp"), requoted("'2021-01-01T00:00:00Z'")};
        const auto change = Change::of({.steps = {set}, .decoders = {formatOf(in2020)}});
        QCOMPARE(test::outcome(change.value().apply(in2020)), in2021);
    }

    void theEditorAndOldDraftsMayUseEitherForm()
    {
        for (const char *text :
             {"{'t':{'$ext':-1,'base64':'X+5mAA=='}}", "{'t':{'$timestamp':'2021-01-01T02:00:00.0+02:00'}}"})
            QCOMPARE(decoder::encode(DecoderId::MessagePack, requoted(text), in2020).value(), in2021);
        QCOMPARE(
            decoder::encode(DecoderId::Cbor, requoted("{'t':{'$tag':2,'value':{'$base64':'AQE='}}}"), big256).value(),
            big257);
    }
};

QTEST_GUILESS_MAIN(ReadableValuesTest)
#include "tst_readablevalues.moc"
