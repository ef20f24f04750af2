// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "changes.h"

#include "triage/repair/editreadings.h"
#include "payload/document/payloaddocument.h"

#include <QFile>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::requoted;

namespace {

using Decoders = std::vector<DecoderId>;

QByteArray encodedWith(const Decoders &decoders, QByteArray bytes)
{
    for (auto id = decoders.rbegin(); id != decoders.rend(); ++id)
        bytes = decoder::encode(*id, bytes, *id == DecoderId::JsonInString ? "\"\"" : "").value();
    return bytes;
}

PayloadDocument documentThrough(const Decoders &decoders, const QByteArray &payload)
{
    PayloadDocument document(payload);
    for (const DecoderId id : decoders)
        document.push(id).value();
    return document;
}

//! What the editor would send after replacing \a from in the decoded text.
QByteArray editedThrough(const Decoders &decoders, const QByteArray &payload, const char *from, const char *to)
{
    PayloadDocument document = documentThrough(decoders, payload);
    document.setPresent(QByteArray(document.present()).replace(from, to));
    return document.composed().bytes;
}

Change mergeThrough(const Decoders &decoders, const char *patch)
{
    return Change::of({.steps = {step::Merge{requoted(patch)}}, .decoders = decoders}).value();
}

QByteArray storedChange(const QString &name)
{
    QFile file(QStringLiteral(DLO_TEST_DATA "/fixes/") + name);
    return file.open(QIODevice::ReadOnly) ? file.readAll().trimmed() : QByteArray();
}

} // namespace

//! Changes that go through decoders, and the version of the stored format that they need.
class ChangeDecodersTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void fixMatchesTheEditor_data();
    void fixMatchesTheEditor();
    void binaryBytesStay();
    void unfaithfulResultsAreRefused();
    void unchangedPayloadIsNotCompressedAgain();
    void limitsApplyToTheDecodedText();
    void editsThatGiveNoFix();
    void version1IsRead();
    void version2IsRead();
    void version5IsRead();
    void eachFeatureIsSaved();
    void invalidChanges_data();
    void invalidChanges();
};

void ChangeDecodersTest::fixMatchesTheEditor_data()
{
    using enum DecoderId;
    QTest::addColumn<Decoders>("decoders");
    QTest::newRow("base64") << Decoders{Base64};
    QTest::newRow("base64 of gzip") << Decoders{Base64, Gzip};
    QTest::newRow("string of base64url of zstd") << Decoders{JsonInString, Base64Url, Zstd};
    QTest::newRow("JSON in a string") << Decoders{JsonInString};
    QTest::newRow("URL encoding") << Decoders{UrlEncoding};
    QTest::newRow("zlib") << Decoders{Zlib};
    QTest::newRow("deflate") << Decoders{Deflate};
    QTest::newRow("MessagePack in LZ4") << Decoders{Lz4, MessagePack};
    QTest::newRow("CBOR in Snappy") << Decoders{Snappy, Cbor};
    QTest::newRow("BSON") << Decoders{Bson};
}

void ChangeDecodersTest::fixMatchesTheEditor()
{
    QFETCH(const Decoders, decoders);
    const auto payload = [&](const char *json) { return encodedWith(decoders, requoted(json)); };
    const auto edited = [&](const QByteArray &bytes) { return editedThrough(decoders, bytes, "77", "33"); };
    const QByteArray original = payload("{'id':1,'version':77}");
    const auto derived = readEdit({.original = original, .edited = edited(original), .decoders = decoders});
    QCOMPARE(derived ? -1 : int(derived.error().reason), -1);
    const Change fix = Change::fromJson(derived->front().toJson()).value();
    QVERIFY(fix.specification().decoders == decoders);

    const QByteArray other = payload("{'note':'caf\xc3\xa9','version':77,'price':2.5}");
    QVERIFY(edited(other) != other);
    QCOMPARE(test::outcome(fix.apply(other)), edited(other));
    const auto newer = fix.apply(payload("{'version':78}"));
    QCOMPARE(test::outcome(newer), test::refused(Refusal::Code::TestFailed));
    QVERIFY(newer.error().pointer.startsWith(u"/version"));
}

void ChangeDecodersTest::binaryBytesStay()
{
    // {"v":7,"big":2^64-1,"raw":<ff 00>}
    const QByteArray rest = QByteArray::fromHex("a3626967 cfffffffffffffffff a3726177 c402ff00");
    const auto changed
        = mergeThrough({DecoderId::MessagePack}, "{'v':3}").apply(QByteArray::fromHex("83a17607") + rest);
    QCOMPARE(test::outcome(changed), QByteArray(QByteArray::fromHex("83a17603") + rest));
}

void ChangeDecodersTest::unfaithfulResultsAreRefused()
{
    const auto outcome = [](const char *patch, const char *hex) {
        return test::outcome(mergeThrough({DecoderId::MessagePack}, patch).apply(QByteArray::fromHex(hex)));
    };
    const QByteArray notEncodable = test::refused(Refusal::Code::NotEncodable);
    QCOMPARE(outcome("{'v':1.50}", "81a17607"), QByteArray::fromHex("81a176ca3fc00000"));
    QCOMPARE(outcome("{'v':0.12345678901234567890123}", "81a17607"), notEncodable);
    QCOMPARE(outcome("{'v':123456789012345678901234567890}", "81a17607"), notEncodable);
    QCOMPARE(outcome("{'v':3}", "82a17607 a16e ce00000001"), notEncodable); // "n" would lose its width
    QCOMPARE(outcome("{'v':3}", "82a17607"), test::refused(Refusal::Code::NotDecodable));
    QCOMPARE(test::outcome(mergeThrough({DecoderId::Gzip}, "{'v':3}").apply(requoted("{'v':7}"))),
             test::refused(Refusal::Code::NotDecodable));
    QCOMPARE(test::outcome(mergeThrough({DecoderId::Base64}, "{'v':3}").apply("text"_ba.toBase64())),
             test::refused(Refusal::Code::NotJson));
}

void ChangeDecodersTest::unchangedPayloadIsNotCompressedAgain()
{
    const QByteArray stored = qCompress(requoted("{'v':3}"), 0).sliced(4);
    const auto changed = mergeThrough({DecoderId::Zlib}, "{'v':3}").apply(stored);
    QCOMPARE(test::outcome(changed), stored);
    QVERIFY(changed->unchanged);
}

void ChangeDecodersTest::limitsApplyToTheDecodedText()
{
    const QByteArray large = encodedWith({DecoderId::Zstd}, "{}" + QByteArray(Change::maxPayload, ' '));
    QCOMPARE(test::outcome(mergeThrough({DecoderId::Zstd}, "{'v':3}").apply(large)),
             test::refused(Refusal::Code::PayloadTooLarge));
}

void ChangeDecodersTest::editsThatGiveNoFix()
{
    const auto reason = [](DecoderId id, const QByteArray &original, const QByteArray &edited) {
        const auto fix = readEdit({.original = original, .edited = edited, .decoders = {id}});
        return fix ? -1 : int(fix.error().reason);
    };
    const QByteArray json = requoted("{'v':7}");
    QCOMPARE(reason(DecoderId::Base64, json.toBase64(), "!"), int(NoFix::NotDecodable));
    QCOMPARE(reason(DecoderId::Zlib, qCompress(json, 0).sliced(4), qCompress(json, 9).sliced(4)),
             int(NoFix::FormattingOnly));
    QCOMPARE(reason(DecoderId::MessagePack, QByteArray::fromHex("82a17607a16ece00000001"),
                    QByteArray::fromHex("82a17603a16e01")),
             int(NoFix::NotReversible));
    const QByteArray framed = QByteArray::fromHex("0000000001") + json;
    QCOMPARE(reason(DecoderId::Confluent, framed, QByteArray::fromHex("0000000001") + requoted("{'v':3}")), -1);
    QCOMPARE(reason(DecoderId::Confluent, framed, QByteArray::fromHex("0000000002") + requoted("{'v':3}")),
             int(NoFix::NotReproducible));
}

void ChangeDecodersTest::version1IsRead()
{
    const QByteArray stored = storedChange(u"change-1.json"_s);
    const PayloadEdit edit{.original = requoted("{'version':7}"), .edited = requoted("{'version':3}")};
    QCOMPARE(test::outcome(Change::fromJson(stored).value().apply(edit.original)), edit.edited);
}

void ChangeDecodersTest::version2IsRead()
{
    const QByteArray stored = storedChange(u"change-2.json"_s);
    const Change change = Change::fromJson(stored).value();
    QVERIFY(change.specification().decrypted);
    QCOMPARE(Change::fromJson(change.toJson()), change);
    // From Python's gzip module: {"version":7,"user_id":5}
    const auto changed = change.apply("H4sIAAAAAAACA6tWKkstKs7Mz1OyMtdRKi1OLYrPTFGyMq0FAGlyOScZAAAA");
    QCOMPARE(documentThrough({DecoderId::Base64, DecoderId::Gzip}, changed.value().bytes).present(),
             requoted("{'version':3,'price':1.10,'userId':5}"));
}

//! As commit 8e6993a1 stored it in its journal.
void ChangeDecodersTest::version5IsRead()
{
    const QByteArray stored = storedChange(u"change-5.json"_s);
    const Change change = Change::fromJson(stored).value();
    QCOMPARE(Change::fromJson(change.toJson()), change);
    QCOMPARE(test::outcome(change.apply(requoted("{'qty':'2'}"))), requoted("{'qty':2}"));
}

void ChangeDecodersTest::eachFeatureIsSaved()
{
    const std::array<ChangeSpecification, 4> changes{{
        {.steps = {step::Patch{requoted("[{'op':'create','path':'/b','value':2}]")}}},
        {.steps = {step::Patch{requoted("[{'op':'rename','from':'/a','path':'/b'}]")}}},
        {.steps = {step::Merge{"{}"}}, .decrypted = true},
        {.steps = {step::Merge{"{}"}}, .decoders = {DecoderId::Base64}},
    }};
    for (const ChangeSpecification &change : changes) {
        const Change fix = Change::of(change).value();
        QCOMPARE(Change::fromJson(fix.toJson()).value().specification(), change);
    }
}

void ChangeDecodersTest::invalidChanges_data()
{
    using Code = ChangeError::Code;
    QTest::addColumn<QByteArray>("saved");
    QTest::addColumn<int>("code");
    const auto row
        = [](const QByteArray &saved, Code code) { QTest::newRow(saved.constData()) << requoted(saved) << int(code); };
    const auto members = [&](const char *text, Code code) {
        row("{'version':2,'kind':'mergePatch','text':'{}',"_ba + text + '}', code);
    };
    const auto operation = [&](QByteArray text, Code code) {
        row("{'version':2,'kind':'jsonPatch','text':'[" + text.replace("'", "\\'") + "]'}", code);
    };
    row("{'version':2,'kind':'none','decoders':['gzip']}", Code::BadDecoders);
    row("{'version':2,'kind':'payload','text':'','decoders':['gzip']}", Code::BadDecoders);
    members("'decoders':'gzip'", Code::WrongType);
    members("'decoders':[1]", Code::WrongType);
    members("'decoders':['protobuf']", Code::UnknownKind);
    members("'decoders':['lz4','lz4','lz4','lz4','lz4','lz4','lz4','lz4','lz4']", Code::BadDecoders);
    members("'decrypted':1", Code::WrongType);
    members("'later':1", Code::UnknownMember);
    operation("{'op':'create','path':'','value':1}", Code::BadPointer);
    operation("{'op':'create','path':'/a'}", Code::MissingMember);
    operation("{'op':'create','path':'/a','value':1,'before':0}", Code::WrongType);
    operation("{'op':'rename','path':'/a'}", Code::MissingMember);
    operation("{'op':'rename','from':'/a/x','path':'/b/x'}", Code::RenamesAcrossObjects);
    operation("{'op':'rename','from':'','path':''}", Code::RenamesAcrossObjects);
}

void ChangeDecodersTest::invalidChanges()
{
    QFETCH(const QByteArray, saved);
    QFETCH(const int, code);
    const auto change = Change::fromJson(saved);
    QCOMPARE(change ? -1 : int(change.error().code), code);
}

QTEST_GUILESS_MAIN(ChangeDecodersTest)
#include "tst_changedecoders.moc"
