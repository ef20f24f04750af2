// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "changes.h"

#include "payload/chain/keyring.h"
#include "payload/chain/queuedecoders.h"
#include "payload/document/aesgcm.h"

#include <QRegularExpression>
#include <QTemporaryDir>

using namespace dlo;
using namespace dlo::test;
using namespace Qt::StringLiterals;

namespace {

constexpr auto base64Url = QByteArray::Base64UrlEncoding | QByteArray::OmitTrailingEquals;

Secret tokenKey()
{
    return Secret(QByteArray(64, 'a'));
}

//! Replaces the text between < and > with a JWE of it.
QByteArray withToken(QByteArray text, const QByteArray &algorithm = "dir")
{
    const qsizetype start = text.indexOf('<');
    const qsizetype size = text.indexOf('>') - start - 1;
    const QByteArray header = requoted("{'alg':'" + algorithm + "','enc':'A256GCM'}").toBase64(base64Url);
    AesGcmMessage message{.nonce = QByteArray(AesGcmMessage::usualNonceSize, 'n'), .associatedData = header};
    const Secret contentKey = algorithm == "dir" ? tokenKey() : Secret(QByteArray(64, 'b'));
    if (start < 0 || !message.encrypt(text.mid(start + 1, size), contentKey))
        return text;
    const QByteArrayList parts{header, algorithm == "dir" ? QByteArray() : QByteArray(40, 'k').toBase64(base64Url),
                               message.nonce.toBase64(base64Url), message.cipherText.toBase64(base64Url),
                               message.tag.toBase64(base64Url)};
    return text.replace(start, size + 2, parts.join('.'));
}

//! The reverse of withToken().
QByteArray withoutToken(QByteArray text)
{
    const auto token
        = QRegularExpression(uR"(([\w-]+)\.\.([\w-]+)\.([\w-]+)\.([\w-]+))"_s).match(QString::fromLatin1(text));
    if (!token.hasMatch())
        return text;
    const auto part = [&token](int n) { return QByteArray::fromBase64(token.captured(n).toLatin1(), base64Url); };
    const AesGcmMessage message{part(2), part(3), part(4), token.captured(1).toLatin1()};
    const QByteArray plain = '<' + message.decrypt(tokenKey()).value_or("damaged") + '>';
    return text.replace(token.capturedStart(), token.capturedLength(), plain);
}

} // namespace

//! What a fix makes of an encrypted or Protobuf payload, and what it refuses, on any broker.
class TestEncodedRepairs : public QObject
{
    Q_OBJECT

    static std::expected<Changed, Refusal> repair(const FixStep &step, const QByteArray &payload,
                                                  const ChainSettings &chain = {})
    {
        const QTemporaryDir folder;
        const auto keys = std::make_shared<KeyRing>([] { });
        keys->setKeys({tokenKey()});
        QueueDecoders decoders(folder.filePath(u"journal"_s), u"broker"_s, keys);
        const auto change = Change::of({.steps = {step}});
        [&] { QVERIFY(change && decoders.save(u"q"_s, chain)); }();
        return change.value_or(Change()).apply(payload, {.chain = decoders.chainFor(u"q"_s, {}, payload)});
    }

    static std::expected<Changed, Refusal> repairProtobuf(const QByteArray &proto, const FixStep &step,
                                                          const QByteArray &hex)
    {
        const QTemporaryDir folder;
        QFile file(folder.filePath(u"a.proto"_s));
        [&] { QVERIFY(file.open(QFile::WriteOnly) && file.write(proto) > 0 && file.flush()); }();
        return repair(
            step, QByteArray::fromHex(hex),
            {.steps = {DecoderId::LocalSchema}, .schema = LocalSchema::read(file.fileName(), u"A"_s).value()});
    }

private Q_SLOTS:
    void json_data()
    {
        using enum Refusal::Code;
        using To = step::Convert::To;
        QTest::addColumn<FixStep>("step");
        QTest::addColumn<QByteArray>("payload");
        QTest::addColumn<QByteArray>("result");
        const auto row
            = [](const char *name, const FixStep &step, const QByteArray &payload, const QByteArray &result) {
                  QTest::newRow(name) << step << withToken(requoted(payload)) << requoted(result);
              };
        const QByteArray card = "{'a':[null,{'card':'<{'no':1}>'}]}";
        row("move out", step::Move{u"/a/*/card/no"_s, u"/a/*/no"_s}, card, refused(LeavesEncryption));
        row("wrap", step::Move{{}, u"/data"_s}, card, refused(LeavesEncryption));
        row("shift", step::Remove{u"/a/*"_s, "null"}, card, refused(LeavesEncryption));
        row("quote", step::Convert{u"/a"_s, To::Quote}, card, refused(LeavesEncryption));
        row("copy out", step::Patch{requoted("[{'op':'copy','from':'/a/1/card/no','path':'/ref'}]")}, card,
            refused(LeavesEncryption));
        row("rename inside", step::Move{u"/a/*/card/no"_s, u"/a/*/card/number"_s}, card,
            "{'a':[null,{'card':'<{'number':1}>'}]}");
        row("another algorithm", step::Convert{u"ssn"_s, To::Upper}, withToken("{'ssn':'<x>'}", "A256KW"),
            refused(DecoderFailed));
        row("ambiguous number", step::Convert{u"x"_s, To::Number}, "{'x':'1.234'}", refused(AmbiguousNumber));
        const QByteArray dotted = "{'id':1,'a.b':'old'}";
        row("dot in a name", step::Lookup{u"id"_s, {u"a.b"_s}, "id,a.b\n1,new"}, dotted, refused(PathNotFound));
        row("dot in a pointer", step::Lookup{u"id"_s, {u"/a.b"_s}, "id,a.b\n1,new"}, dotted, "{'id':1,'a.b':'new'}");

        const auto convert = [&row](const step::Convert &step, const QByteArray &old, const QByteArray &result,
                                    const QByteArray &unfit) {
            const auto sealed = [](const QByteArray &value) -> QByteArray { return "<{'v': " + value + "}>"; };
            row(old.constData(), step, sealed(old), sealed(result));
            row(unfit.constData(), step, sealed(unfit), refused(NotConvertible));
        };
        convert({.place = u"$.v[*]"_s, .to = To::Number, .isVersion4 = true}, "['9007199254740993', '1.10']",
                "[9007199254740993, 1.10]", "['007']");
        convert({.place = u"v"_s, .to = To::Text, .isVersion4 = true}, "1.10", "'1.10'", "{}");
        convert({.place = u"v"_s, .to = To::Upper, .isVersion4 = true}, "'zoë'", "'ZOË'", "null");
        convert({.place = u"v"_s, .to = To::Lower, .isVersion4 = true}, "'EUR'", "'eur'", "[]");
        convert({.place = u"v"_s, .to = To::Trim, .isVersion4 = true}, "' a b\\t'", "'a b'", "[1]");
    }

    void json()
    {
        QFETCH(const FixStep, step);
        QFETCH(const QByteArray, payload);
        QTEST(withoutToken(outcome(repair(step, payload))), "result");
    }

    void anUnknownEnvelopeIsNotPatched()
    {
        const QByteArray envelope
            = requoted("{'iv':'" + QByteArray(16, 'A') + "','data':'" + QByteArray(44, 'A') + "'}");
        QVERIFY(!repair(step::Merge{requoted("{'version':3}")}, envelope, {.steps = {DecoderId::Decrypt}}));
    }

    void protobuf_data()
    {
        QTest::addColumn<QByteArray>("proto");
        QTest::addColumn<QByteArray>("patch");
        QTest::addColumn<QByteArray>("payload");
        QTest::addColumn<QByteArray>("result");
        const QByteArray oneof = "syntax='proto3'; message A{int32 id=1; oneof pay{string card=4;}}";
        QTest::newRow("oneof after an unknown member")
            << oneof << "{'card':'c'}"_ba << "08012a0169"_ba << "08012a0169220163"_ba;
        QTest::newRow("oneof in its place")
            << oneof << "{'card':'c'}"_ba << "0802220178320175"_ba << "0802220163320175"_ba;
        const QByteArray closed = "syntax='proto2'; enum S{NEW=0;} message A{optional int32 id=1; optional S s=2;}";
        QTest::newRow("unnamed enum value kept") << closed << "{'id':2}"_ba << "080110021807"_ba << "080210021807"_ba;
        QTest::newRow("unnamed enum value removed")
            << closed << "{'id':2,'s':null}"_ba << "080110021807"_ba << "08021807"_ba;
    }

    void protobuf()
    {
        QFETCH(const QByteArray, proto);
        QFETCH(const QByteArray, patch);
        QFETCH(const QByteArray, payload);
        QTEST(outcome(repairProtobuf(proto, step::Merge{requoted(patch)}, payload)).toHex(), "result");
    }

    void aBadEnumCellNamesItsOwnField()
    {
        const auto result = repairProtobuf(
            "syntax='proto3'; enum E{U=0;PAID=1;} message A{int32 id=1; E state=2; optional uint32 qty=3;}",
            step::Lookup{u"id"_s, {u"state"_s, u"qty"_s}, "id,state,qty\n1,paid,2"}, "08011001");
        QCOMPARE(result.error_or(Refusal()).pointer, u"/state"_s);
    }
};

QTEST_GUILESS_MAIN(TestEncodedRepairs)
#include "tst_encodedrepairs.moc"
