// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "decodetests.h"

#include "payload/decode/registrycodec.h"
#include "payload/decode/typedjson.h"
#include "payload/document/payloaddocument.h"

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;

class RegistryCodecTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void findsTheId();
    void avroKeepsValues();
    void avroNamesTheField();
    void decimalsAreExact();
    void protobufAgreesWithProtoc();
    void protobufFollowsTheMessagePath();
    void protobufNamesTheField();
    void protobufKeepsWhatItDoesNotKnow();
    void saysWhatReencodingChanges();
    void unusableSchemasAreRefused();
    void jsonSchemaChecksTheEdit();
    void theHeaderFormHasNoPrefix();
};

namespace {

using SchemaType = RegisteredSchema::Type;

const QByteArray prefixOf7 = QByteArray::fromHex("0000000007");

//! A payload with its schema.
struct Registered
{
    Registered(const RegisteredSchema &registered, QByteArray bytes, const QByteArray &header = {})
        : payload(std::move(bytes))
        , schema(registry::resolve(
                     payload,
                     {[&](const SchemaId &) { return std::make_shared<const RegisteredSchema>(registered); }, header})
                     .value())
    { }

    [[nodiscard]] DecodeResult decoded() const
    {
        return decoder::decode(DecoderId::Registry, payload, {.schema = schema});
    }
    [[nodiscard]] QByteArray json() const { return decoded().value_or(Decoded()).bytes; }
    [[nodiscard]] EncodeResult edited(const char *before, const char *after) const
    {
        [&] { QVERIFY2(json().contains(before), before); }();
        return decoder::encode(DecoderId::Registry, json().replace(before, after), payload, schema);
    }
    [[nodiscard]] std::pair<Code, QString> misfit(const char *before, const char *after) const
    {
        const auto problem = edited(before, after).error_or(DecodeProblem());
        return {problem.code, problem.pointer};
    }

    QByteArray payload;
    QByteArray schema;
};

const RegisteredSchema avroInvoice{
    .text = R"({"type":"record","name":"Invoice","namespace":"shop","fields":[
        {"name":"id","type":"long"},
        {"name":"note","type":["null","string"]},
        {"name":"either","type":["int","long","null"]},
        {"name":"total","type":"common.Money"},
        {"name":"tax","type":{"type":"fixed","name":"Tax","size":3,"logicalType":"decimal","precision":6,"scale":1}},
        {"name":"ratio","type":"float"},
        {"name":"odd","type":"double"},
        {"name":"ref","type":{"type":"string","logicalType":"uuid"}},
        {"name":"at","type":{"type":"int","logicalType":"date"}},
        {"name":"tags","type":{"type":"map","values":"bytes"}}]})",
    .references = {{"common.Unit", R"({"type":"enum","name":"common.Unit","symbols":["EUR","USD"]})"},
                   {"common.Money", R"({"type":"record","name":"Money","namespace":"common","fields":[
        {"name":"amount","type":{"type":"bytes","logicalType":"decimal","precision":5,"scale":2}},
        {"name":"unit","type":"Unit"}]})"}}};
const QByteArray avroInvoiceBytes
    = prefixOf7
    + QByteArray::fromHex(
          "feffffffffffffffff01 020261 0202 04fb2e02 fffff1 cdcccc3d 010000000000f87f 0278 14 0202ff020100");

const QByteArray moneySource = R"(syntax = "proto3"; package common;
    message Money { sint64 cents = 1; string currency = 2; })";
const QByteArray orderSource = R"(syntax = "proto3"; package shop;
    import "money.proto"; import "google/protobuf/timestamp.proto";
    message Ping { int32 n = 1; }
    message Order {
      map<string, int32> tags = 5;
      message Line { string sku = 1; }
      enum Kind { NEW = 0; PAID = 1; }
      uint64 id = 1; Kind kind = 2; common.Money total = 3; repeated Line lines = 4; google.protobuf.Timestamp at = 6;
      oneof payment { string card = 7; bytes token = 8; }
      float weight = 9; repeated sfixed64 marks = 10;
    })";
const RegisteredSchema orderAsText{SchemaType::Protobuf, orderSource, {{"money.proto", moneySource}}};
// The descriptors and the data are from protoc 3.21.
const RegisteredSchema orderAsDescriptor{
    SchemaType::Protobuf,
    "CgtvcmRlci5wcm90bxIEc2hvcBoLbW9uZXkucHJvdG8aH2dvb2dsZS9wcm90b2J1Zi90aW1lc3RhbXAucHJvdG8iFAoEUGluZxIMCgFuGAEgASgFUg"
    "FuIrYDCgVPcmRlchIpCgR0YWdzGAUgAygLMhUuc2hvcC5PcmRlci5UYWdzRW50cnlSBHRhZ3MSDgoCaWQYASABKARSAmlkEiQKBGtpbmQYAiABKA4y"
    "EC5zaG9wLk9yZGVyLktpbmRSBGtpbmQSIwoFdG90YWwYAyABKAsyDS5jb21tb24uTW9uZXlSBXRvdGFsEiYKBWxpbmVzGAQgAygLMhAuc2hvcC5Pcm"
    "Rlci5MaW5lUgVsaW5lcxIqCgJhdBgGIAEoCzIaLmdvb2dsZS5wcm90b2J1Zi5UaW1lc3RhbXBSAmF0EhQKBGNhcmQYByABKAlIAFIEY2FyZBIWCgV0"
    "b2tlbhgIIAEoDEgAUgV0b2tlbhIWCgZ3ZWlnaHQYCSABKAJSBndlaWdodBIUCgVtYXJrcxgKIAMoEFIFbWFya3MaNwoJVGFnc0VudHJ5EhAKA2tleR"
    "gBIAEoCVIDa2V5EhQKBXZhbHVlGAIgASgFUgV2YWx1ZToCOAEaGAoETGluZRIQCgNza3UYASABKAlSA3NrdSIZCgRLaW5kEgcKA05FVxAAEggKBFBB"
    "SUQQAUIJCgdwYXltZW50YgZwcm90bzM=",
    {{"money.proto",
      "Cgttb25leS5wcm90bxIGY29tbW9uIjkKBU1vbmV5EhQKBWNlbnRzGAEgASgSUgVjZW50cxIaCghjdXJyZW5jeRgCIAEoCVIIY3VycmVuY3liBnBy"
      "b3RvMw=="}}};
const QByteArray paidOrder = prefixOf7
    + QByteArray::fromHex("0202 "
                          "08ffffffffffffffffff0110011a0e088180808080808020120345555222030a01612a050a017a100132060880e2"
                          "cfaa064201ff4dcdcccc3d5208ffffffffffffffff");
const QByteArray newOrder = prefixOf7
    + QByteArray::fromHex("0202 "
                          "08ffffffffffffffffff011a0e088180808080808020120345555222030a01612a050a017a100132060880e2cfaa"
                          "064201ff4dcdcccc3d5208ffffffffffffffff");

} // namespace

void RegistryCodecTest::findsTheId()
{
    SchemaContext context{.source = [](const SchemaId &) -> SchemaLookup { return fail(Error()); }};
    QCOMPARE(registry::idOf(prefixOf7, context).value().number, 7U);
    QVERIFY(!registry::idOf(prefixOf7, {}));
    for (const char *hex : {"", "00000007", "000000000007", "00ff00000001", "0100000007"})
        QVERIFY2(!registry::idOf(QByteArray::fromHex(hex), context), hex);
    context.header = '\1' + QByteArray(16, 'a');
    QCOMPARE(registry::idOf(prefixOf7, context).value().guid, QByteArray(16, 'a'));
    context.header.chop(1);
    QCOMPARE(registry::idOf(prefixOf7, context).value().number, 7U);
}

void RegistryCodecTest::avroKeepsValues()
{
    const Registered invoice(avroInvoice, avroInvoiceBytes);
    QCOMPARE(invoice.json(),
             R"({"id":9223372036854775807,"note":"a","either":{"long":1},"total":{"amount":-12.34,"unit":"USD"},)"
             R"("tax":-1.5,"ratio":0.1,"odd":{"$numberDouble":"NaN:7ff8000000000001"},"ref":"x","at":10,)"
             R"("tags":{"$key:/w==":{"$base64":"AQ=="}}})"_ba);
    const auto with = [](const char *before, const char *after) {
        return QByteArray(avroInvoiceBytes).replace(QByteArray::fromHex(before), QByteArray::fromHex(after));
    };
    QCOMPARE(invoice.edited(",", " , ").value(), avroInvoiceBytes);
    QCOMPARE(invoice.edited("-12.34", "1.28").value(), with("04fb2e", "040080"));
    QCOMPARE(invoice.edited(R"("note":"a",)", "").value(), with("020261", "00"));
    QCOMPARE(invoice.edited(R"({"long":1})", "null").value(), with("610202", "6104"));

    // Blocks with a size are not how the writer puts them, so only an untouched document gives them back.
    const Registered blocks({.text = R"({"type":"array","items":"int"})"},
                            prefixOf7 + QByteArray::fromHex("010202020400"));
    PayloadDocument document(blocks.payload);
    QVERIFY(document.push(DecoderId::Registry, {.schema = blocks.schema}));
    QCOMPARE(document.composed().bytes, blocks.payload);
    document.setPresent("[1,3]");
    QVERIFY(document.pop());
    QCOMPARE(document.present(), prefixOf7 + QByteArray::fromHex("04020600"));

    const Registered raw({.text = R"("bytes")"}, prefixOf7 + "abc");
    QCOMPARE(raw.edited("YWJj", "YQ==").value(), prefixOf7 + 'a');
    QCOMPARE(Registered(avroInvoice, avroInvoiceBytes + 'x').decoded().error().code, Code::TrailingBytes);
}

void RegistryCodecTest::avroNamesTheField()
{
    const Registered invoice(avroInvoice, avroInvoiceBytes);
    const auto invalid = [](const QString &pointer) { return std::pair(Code::InvalidField, pointer); };
    QCOMPARE(invoice.misfit("807", "808"), invalid(u"/id"_s));
    QCOMPARE(invoice.misfit(":10", ":2147483648"), invalid(u"/at"_s));
    QCOMPARE(invoice.misfit(":10", ":1.5"), invalid(u"/at"_s));
    QCOMPARE(invoice.misfit(R"("a")", "1"), invalid(u"/note"_s));
    QCOMPARE(invoice.misfit(R"({"long":1})", "1"), invalid(u"/either"_s));
    QCOMPARE(invoice.misfit("12.34", "12.345"), invalid(u"/total/amount"_s));
    QCOMPARE(invoice.misfit("12.34", "1234"), invalid(u"/total/amount"_s));
    QCOMPARE(invoice.misfit("-1.5", R"({"$base64":"AQ=="})"), invalid(u"/tax"_s));
    QCOMPARE(invoice.misfit("0.1", "1e39"), invalid(u"/ratio"_s));
    QCOMPARE(invoice.misfit(R"("x")", R"("no uuid")"), invalid(u"/ref"_s));
    QVERIFY(invoice.edited(R"("x")", R"("00112233-4455-6677-8899-AABBCCDDEEFF")"));
    QCOMPARE(invoice.edited("USD", "GBP").error().expected, u"EUR | USD"_s);
    QCOMPARE(invoice.misfit(R"(,"unit":"USD")", ""), std::pair(Code::MissingField, u"/total/unit"_s));
    QCOMPARE(invoice.misfit("ratio", "rate"), std::pair(Code::UnknownField, u"/rate"_s));
    QCOMPARE(invoice.misfit("ratio", "at"), std::pair(Code::ConflictingField, u"/at"_s));
    QCOMPARE(invoice.misfit("}}}", "").first, Code::NotJson);
}

void RegistryCodecTest::decimalsAreExact()
{
    const std::vector<std::pair<QByteArray, QByteArray>> cases{
        {"0.00", "00"},  {"0.01", "01"},  {"1.27", "7f"},    {"1.28", "0080"},
        {"-0.01", "ff"}, {"-1.28", "80"}, {"-1.29", "ff7f"}, {"184467440737095516.16", "010000000000000000"}};
    for (const auto &[text, hex] : cases) {
        QCOMPARE(codec::typed::decimalText(QByteArray::fromHex(hex), 20, 2), text);
        QCOMPARE(codec::typed::decimalBytes(text, 20, 2), QByteArray::fromHex(hex));
    }
    QCOMPARE(codec::typed::decimalBytes("12700E-4", 3, 2), "\x7f"_ba);
    QVERIFY(!codec::typed::decimalBytes("1e+2000000000", 20, 2));
    QVERIFY(!codec::typed::decimalText("\x7f", 2, 0));
}

void RegistryCodecTest::protobufAgreesWithProtoc()
{
    for (const auto &schema : {orderAsText, orderAsDescriptor}) {
        const Registered order(schema, paidOrder);
        QCOMPARE(order.json(),
                 R"({"tags":{"z":1},"id":18446744073709551615,"kind":"PAID",)"
                 R"("total":{"cents":-9007199254740993,"currency":"EUR"},"lines":[{"sku":"a"}],)"
                 R"("at":{"seconds":1700000000,"nanos":0},"token":{"$base64":"/w=="},"weight":0.1,"marks":[-1]})"_ba);
        QCOMPARE(order.edited("PAID", "NEW").value(), newOrder);
        QCOMPARE(Registered(schema, newOrder).edited("NEW", "PAID").value(), paidOrder);
    }
}

void RegistryCodecTest::protobufFollowsTheMessagePath()
{
    const auto at = [](const char *hex) { return Registered(orderAsText, prefixOf7 + QByteArray::fromHex(hex)); };
    QCOMPARE(at("00 0805").json(), R"({"n":5})"_ba);
    QCOMPARE(at("00").json(), R"({"n":0})"_ba);
    QCOMPARE(at("040200 0a0161").edited(R"("a")", R"("b")").value(), at("040200 0a0162").payload);
    for (const char *hex : {"", "01", "0204", "0201", "04", "feffffff0f", "00 08"})
        QVERIFY2(!at(hex).decoded(), hex);
}

void RegistryCodecTest::protobufNamesTheField()
{
    const Registered order(orderAsDescriptor, paidOrder);
    QCOMPARE(order.misfit("615", "616"), std::pair(Code::InvalidField, u"/id"_s));
    QCOMPARE(order.misfit("PAID", "LOST"), std::pair(Code::InvalidField, u"/kind"_s));
    QCOMPARE(order.misfit(R"("a")", "1"), std::pair(Code::InvalidField, u"/lines/0/sku"_s));
    QCOMPARE(order.misfit(R"("a")", R"({"$textBase64":"/w=="})"), std::pair(Code::InvalidField, u"/lines/0/sku"_s));
    QCOMPARE(order.misfit(R"("z":1)", R"("z":"1")"), std::pair(Code::InvalidField, u"/tags/z"_s));
    QCOMPARE(order.misfit(R"("weight":0.1)", R"("$unknown":{"$base64":"OgH/"})").first, Code::BadValue);
    QCOMPARE(order.misfit("cents", "cent"), std::pair(Code::UnknownField, u"/total/cent"_s));
    QCOMPARE(order.misfit(R"("weight":0.1)", R"("card":"c")"), std::pair(Code::ConflictingField, u"/card"_s));
}

void RegistryCodecTest::protobufKeepsWhatItDoesNotKnow()
{
    const RegisteredSchema schema{SchemaType::Protobuf, R"(import "confluent/meta.proto"; import "other.proto";
        message M { required int32 a = 1 [(confluent.field_meta) = { doc: "x" }]; optional other.Thing thing = 2;
                    map<sint32, bool> flags = 3; extensions 10 to 11; }
        extend M { optional int32 more = 10; })"};
    const QByteArray rest = QByteArray::fromHex("12020801 1a0408031001 1a0408021000 5002 7803");
    const Registered message(schema, prefixOf7 + '\0' + rest);
    QCOMPARE(message.json(),
             R"({"thing":{"$unknown":{"$base64":"CAE="}},"flags":{"-2":true,"1":false},"[more]":2,)"
             R"("$unknown":{"$base64":"eAM="}})"_ba);
    QCOMPARE(message.misfit("true", "false"), std::pair(Code::MissingField, u"/a"_s));
    QCOMPARE(message.edited(R"("flags")", R"("a":4,"flags")").value(),
             prefixOf7 + QByteArray::fromHex("000804") + rest);
}

void RegistryCodecTest::saysWhatReencodingChanges()
{
    const auto reversal = [](const RegisteredSchema &schema, const char *hex) {
        return Registered(schema, prefixOf7 + QByteArray::fromHex(hex)).decoded().value().reversal;
    };
    QCOMPARE(reversal(orderAsText, "0202 0801 1001"), Reversal::Exact);
    QCOMPARE(reversal(orderAsText, "0202 1001 0801"), Reversal::SameContent); // field order
    QCOMPARE(reversal(orderAsText, "0202 0800"), Reversal::SameContent); // an explicit default
    QCOMPARE(reversal(orderAsText, "0202 2a070a017a10011801"), Reversal::None); // unknown field in a map entry
    const RegisteredSchema numbers{.text = R"({"type":"array","items":"int"})"};
    QCOMPARE(reversal(numbers, "04020400"), Reversal::Exact);
    QCOMPARE(reversal(numbers, "0202020400"), Reversal::SameContent); // two blocks
}

void RegistryCodecTest::unusableSchemasAreRefused()
{
    const std::vector<RegisteredSchema> schemas{
        {SchemaType::Avro, R"("common.Money")"},
        {SchemaType::Protobuf, "message {"},
        {SchemaType::Protobuf, "AAAA"},
        {SchemaType::Protobuf, "message M { optional int32 a = 1; optional int32 b = 1; }"},
        {SchemaType::Protobuf, "message M {"_ba.repeated(100'000)}};
    for (const auto &schema : schemas)
        QCOMPARE(Registered(schema, prefixOf7 + '\0').decoded().error().code, Code::UnusableSchema);
    const Registered unchecked({SchemaType::Json, R"({"$ref":"missing.json"})"}, prefixOf7 + "[1]");
    QCOMPARE(unchecked.misfit("1", "2").first, Code::UnusableSchema);
    QCOMPARE(fault(DecoderId::Registry, prefixOf7), Code::NeedsSchema);
    QCOMPARE(fault(DecoderId::Registry, QByteArray::fromHex("000000000831"), {.schema = unchecked.schema}),
             Code::SchemaMismatch);
}

void RegistryCodecTest::jsonSchemaChecksTheEdit()
{
    const RegisteredSchema schema{SchemaType::Json,
                                  R"({"type":"object","required":["n"],"additionalProperties":false,
                                      "properties":{"n":{"$ref":"types/count.json"},"p":{}}})",
                                  {{"types/count.json", R"({"type":"integer"})"}}};
    const Registered order(schema, prefixOf7 + R"({"n":"1", "p":1.10})");
    QCOMPARE(order.edited(R"("1")", "1").value(), prefixOf7 + R"({"n":1, "p":1.10})");
    QCOMPARE(order.edited("1.10", "2").error().expected, u"type \"integer\""_s); // from the reference
    QCOMPARE(order.misfit("1.10", "2"), std::pair(Code::InvalidField, u"/n"_s));
    QCOMPARE(order.misfit(R"("n":"1",)", ""), std::pair(Code::MissingField, u"/n"_s));
    QCOMPARE(order.misfit(R"("1", "p")", R"(1, "q")"), std::pair(Code::UnknownField, u"/q"_s));
    QVERIFY(!Registered(schema, prefixOf7 + "\xff").decoded());
}

void RegistryCodecTest::theHeaderFormHasNoPrefix()
{
    const Registered order(orderAsText, paidOrder.sliced(7), '\1' + QByteArray(16, 'a') + "\2\2");
    QCOMPARE(order.decoded().value().facts.front().value, "61616161-6161-6161-6161-616161616161"_ba);
    QCOMPARE(order.edited("PAID", "NEW").value(), newOrder.sliced(7));
}

QTEST_GUILESS_MAIN(RegistryCodecTest)
#include "tst_registrycodec.moc"
