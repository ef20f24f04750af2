// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/repair/editreadings.h"
#include "payload/fields/decodedmessage.h"
#include "payload/decode/registrycodec.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

namespace {

SchemaLookup versionSchema(const SchemaId &id)
{
    const QByteArray type = id.number == 1 ? "\"int\"" : "[\"null\",\"long\"]";
    if (id.number > 2)
        return fail({.kind = id.number == 3 ? ErrorKind::Forbidden : ErrorKind::NotFound});
    return std::make_shared<const RegisteredSchema>(RegisteredSchema{
        .text = "{\"type\":\"record\",\"name\":\"R\",\"fields\":[{\"name\":\"v\",\"type\":" + type + "}]}"});
}

std::expected<Changed, Refusal> mergeInto(const char *hex, const QByteArray &patch,
                                          const std::vector<DecoderId> &decoders = {})
{
    const auto change = Change::of({.steps = {step::Merge{patch}}, .decoders = decoders});
    return change.value().apply(QByteArray::fromHex(hex), {.source = versionSchema});
}

} // namespace

//! Changes to payloads that name a schema in the registry.
class SchemaChangeTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aSavedFixAppliesToOtherSchemaIds()
    {
        const SchemaContext schemas{.source = versionSchema};
        const auto original = QByteArray::fromHex("00000000010e");
        const auto derived = readEdit(
            {.original = original,
             .edited = QByteArray::fromHex("000000000106"),
             .decoders = {DecoderId::Registry},
             .queueLayers = {{DecoderId::Registry, {.schema = registry::resolve(original, schemas).value()}}}});
        QVERIFY(derived && derived->front().specification().decoders.empty());
        const Change fix = Change::fromJson(derived->front().toJson()).value();
        QCOMPARE(fix.apply(QByteArray::fromHex("0000000002020e"), schemas).value().bytes.toHex(), "00000000020206"_ba);
        QCOMPARE(fix.apply("{\"v\":7}", schemas).value().bytes, "{\"v\":3}"_ba);
        QCOMPARE(fix.apply(QByteArray::fromHex("000000000200"), schemas).error().code, Refusal::Code::TestFailed);
        QCOMPARE(fix.apply(original).error().code, Refusal::Code::NoRegistry);
    }

    void aPatchWithoutEffectKeepsTheBytes()
    {
        const auto changed = mergeInto("00000000018e00", "{\"v\":7}"); // a varint that is longer than it need be
        QVERIFY(changed && changed->unchanged);
        QVERIFY(DecodedMessage::configured(changed->bytes, {.source = versionSchema}).value().rewrites());
    }

    void refusalsNameTheSchemaOrTheField()
    {
        using Code = Refusal::Code;
        QCOMPARE(mergeInto("00000000030e", "{\"v\":1}").error().code, Code::SchemaDenied);
        QCOMPARE(mergeInto("00000000040e", "{\"v\":1}").error().code, Code::SchemaNotFound);
        QCOMPARE(mergeInto("00000000010e0e", "{\"v\":1}").error().code, Code::SchemaMismatch);
        const Refusal refusal = mergeInto("00000000010e", "{\"v\":\"x\"}").error();
        QVERIFY(refusal.code == Code::InvalidField && refusal.pointer == u"/v" && refusal.detail == u"int");
        QCOMPARE(mergeInto("00000000010e", "{\"v\":null}").error().code, Code::MissingField);
        QCOMPARE(mergeInto("0000000002020e", "{\"v\":null}").value().bytes.toHex(), "000000000200"_ba);
    }

    void aMissingRegistryIsNamed()
    {
        const auto change = Change::of({.steps = {step::Merge{"{\"v\":1}"}}}).value();
        const Refusal byPrefix = change.apply(QByteArray::fromHex("000000012c0e")).error();
        QVERIFY(byPrefix.code == Refusal::Code::NoRegistry && byPrefix.detail == u"300");
        const SchemaContext header{.header = '\1' + QByteArray(16, 'a')};
        QCOMPARE(change.apply("\x0e", header).error().code, Refusal::Code::NoRegistry);
        QCOMPARE(change.apply("{}", header).value().bytes, "{\"v\":1}"_ba);
        QCOMPARE(change.apply(QByteArray::fromHex("007b00220076")).error().code, Refusal::Code::NotJson); // UTF-16
    }

    void theChangesOwnDecodersComeBeforeAPrefix()
    {
        QCOMPARE(mergeInto("00000000047b7d", "{\"v\":1}", {DecoderId::Confluent}).value().bytes.sliced(5),
                 "{\"v\":1}"_ba);
    }
};

QTEST_GUILESS_MAIN(SchemaChangeTest)
#include "tst_schemachange.moc"
