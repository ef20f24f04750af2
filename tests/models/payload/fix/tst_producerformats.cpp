// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/chain/keyring.h"
#include "payload/chain/queuedecoders.h"
#include "payload/fix/change.h"
#include "payload/fields/payloadspelling.h"
#include "payload/fields/decodedmessage.h"
#include "payload/document/aesgcm.h"
#include "payload/decode/avroschema.h"

#include <QTemporaryDir>
#include <QTest>

using namespace dlo;
using namespace Qt::StringLiterals;

namespace {

using Layout = std::function<QByteArray(const AesGcmMessage &)>;

Secret producerKey()
{
    return Secret(QByteArray(64, 'a'));
}

AesGcmMessage sealed(const QByteArray &plain, qsizetype nonceSize = AesGcmMessage::usualNonceSize)
{
    AesGcmMessage message{.nonce = QByteArray(nonceSize, '\7')};
    return message.encrypt(plain, producerKey()) ? message : AesGcmMessage();
}

QByteArray patched(const QByteArray &payload, const QByteArray &patch, const SchemaContext &context)
{
    const Change change = Change::of({.steps = {step::Merge{patch}}}).value_or(Change());
    return change.apply(payload, context).value_or(Changed{"refused"}).bytes;
}

QByteArray protobufField(char number, const QByteArray &value)
{
    return QByteArray(1, char(number * 8 + 2)).append(char(value.size())).append(value);
}

QByteArray avroRecord(const QByteArray &name, const QByteArray &field, const QByteArray &type = "string")
{
    return "{\"type\":\"record\",\"name\":\"" + name + R"(","fields":[{"name":")" + field + R"(","type":")" + type
        + "\"}]}";
}

} // namespace

//! A repair keeps the producer's spelling, encryption and schema.
class TestProducerFormats : public QObject
{
    Q_OBJECT

    std::unique_ptr<QTemporaryDir> m_folder;
    std::unique_ptr<QueueDecoders> m_decoders;

    [[nodiscard]] QString write(const QString &name, const QByteArray &text) const
    {
        QFile file(m_folder->filePath(name));
        return file.open(QFile::WriteOnly) && file.write(text) == text.size() ? file.fileName() : QString();
    }
    [[nodiscard]] SchemaContext contextOf(const QByteArray &payload) const
    {
        return {.chain = m_decoders->chainFor(u"q"_s, {}, payload), .spelling = m_decoders->spellingOf(u"q"_s)};
    }
    void setSchema(std::vector<DecoderId> steps, const QString &file, const QString &type = {}, const QString &ids = {})
    {
        auto schema = LocalSchema::read(file, type);
        QVERIFY(schema);
        schema->setIds(ids);
        QVERIFY(m_decoders->save(u"q"_s, {.steps = std::move(steps), .schema = *schema}));
    }
    [[nodiscard]] QByteArray lookedUp(const QByteArray &csv, const QByteArray &payload) const
    {
        const auto text = userfile::read(write(u"v.csv"_s, csv), {.limit = 1000, .isFromSpreadsheet = true});
        const auto change = Change::of({.steps = {step::Lookup{u"id"_s, {u"v"_s}, text.value_or(QByteArray())}}});
        const auto saved = change ? Change::fromJson(change->toJson()) : change;
        return saved ? saved->apply(payload).value_or(Changed{"refused"}).bytes : "unreadable";
    }

private Q_SLOTS:
    void init()
    {
        m_folder = std::make_unique<QTemporaryDir>();
        const auto keys = std::make_shared<KeyRing>([] { });
        keys->setKeys({producerKey()});
        m_decoders = std::make_unique<QueueDecoders>(m_folder->filePath(u"journal"_s), u"broker"_s, keys);
    }

    void aTypeIsChosenFromAnAvroList()
    {
        const QString file = write(u"all.avsc"_s,
                                   '[' + avroRecord("shop.Address", "country") + ','
                                       + avroRecord("shop.Order", "to", "Address") + ']');
        for (const QString &type : {u"Order"_s, u"shop.Order"_s}) {
            setSchema({DecoderId::LocalSchema}, file, type);
            QCOMPARE(decodedText("\4UK", contextOf({})), R"({"to":{"country":"UK"}})");
            QCOMPARE(patched("\4UK", R"({"to":{"country":"GB"}})", contextOf({})), "\4GB");
        }
        QVERIFY(LocalSchema::read(file, u"Refund"_s).error().place.detail.endsWith(u"shop.Address, shop.Order"));
        setSchema({DecoderId::LocalSchema}, file);
        QCOMPARE(decodedText("\2\4UK", contextOf({})), R"({"shop.Order":{"to":{"country":"UK"}}})");
    }

    void onlyAnIsoDateReplacesAnIsoDate()
    {
        const auto sent = [this](const QByteArray &old, const QByteArray &cell) {
            return lookedUp("id,v\nA," + cell + '\n', R"({"id":"A","v":"OLD"})"_ba.replace("OLD", old));
        };
        for (const char *cell : {"2026/03/04", "46085", "4-Mar-26", "March 4 2026", "2026-3-4", "2026-03-04 00:00"}) {
            QCOMPARE(sent("2026-01-01", cell), "refused");
            QCOMPARE(sent("2026-01-01T10:00:00Z", cell), "refused");
        }
        QCOMPARE(sent("2026-01-01", "2026-03-04"), R"({"id":"A","v":"2026-03-04"})");
        QCOMPARE(sent("2026-01-01-batch", "other"), R"({"id":"A","v":"other"})");
    }

    void base64IsSpelledAsInTheQueue_data()
    {
        QTest::addColumn<int>("options");
        QTest::addColumn<int>("lineLength");
        for (int options = 0; options < 4; ++options) // QByteArray::Base64Options
            QTest::addRow("%d", options) << options << 0;
        QTest::newRow("MIME") << 0 << 76;
    }
    void base64IsSpelledAsInTheQueue()
    {
        QFETCH(int, options);
        QFETCH(int, lineLength);
        const auto produced = [&](const QByteArray &text) {
            QByteArray encoded = QByteArray("{\"v\":\"" + text + "\"}").toBase64(QByteArray::Base64Options(options));
            for (qsizetype at = lineLength; lineLength > 0 && at < encoded.size(); at += lineLength + 2)
                encoded.insert(at, "\r\n");
            return encoded;
        };
        const QByteArray plain = produced("aaaaaaaaaaaaaaaa"); // it shows nothing of the style
        const QByteArray wanted = QByteArray(60, '?') + ">>>>>";
        QCOMPARE(doubtOfSpelling(plain, produced(wanted), {}),
                 options == 0 ? SpellingDoubt::Usual : SpellingDoubt::Unconfirmed);
        m_decoders->noteSpelling(u"q"_s, spellingOf(produced(QByteArray(90, '?')), {}));
        QCOMPARE(patched(plain, "{\"v\":\"" + wanted + "\"}", contextOf(plain)), produced(wanted));
        QCOMPARE(doubtOfSpelling(plain, produced(wanted), contextOf(plain)), SpellingDoubt::None);
    }

    void producersThatDifferConfirmNothing()
    {
        SpellingSurvey survey;
        for (const char *text : {"ab-_YQ==", "ab-_YQ", "ab-_YQ=="})
            survey.add({Base64Style::of(text)});
        QCOMPARE(survey.result().payload.toText(), "url");
    }

    void changeKeepsTheSpelling()
    {
        const QByteArray released = R"({"version":3,"kind":"convert","place":"/a","to":"number","queueDecoders":true})";
        const Change change = Change::fromJson(released).value_or(Change());
        QVERIFY(change.specification().needsQueueDecoders);
        const Change marked = change.marked(false, false, {{true, true, 76, true}, {.isPadded = false}});
        QCOMPARE(Change::fromJson(marked.toJson()), marked);
        QVERIFY(!Change::fromJson(marked.toJson().replace("crlf", "cr")));
    }

    void keyThatOpensAFieldProvesItEncrypted_data()
    {
        QTest::addColumn<Layout>("layout");
        QTest::addColumn<int>("nonceSize");
        const auto row = [](const char *name, const Layout &layout, int nonceSize = 12) {
            QTest::newRow(name) << layout << nonceSize;
        };
        const auto text = [](const QByteArray &bytes) -> QByteArray { return '"' + bytes.toBase64() + '"'; };
        row("one text", [=](const auto &m) { return text(m.nonce + m.cipherText + m.tag); });
        row("version byte", [=](const auto &m) { return text('\1' + m.nonce + m.cipherText + m.tag); });
        row("tag first", [=](const auto &m) { return text(m.nonce + m.tag + m.cipherText); }, 16);
        row("hex", [](const auto &m) -> QByteArray {
            return '"' + QByteArray(m.nonce + m.cipherText + m.tag).toHex().toUpper() + '"';
        });
        row(
            "colons",
            [](const auto &m) -> QByteArray {
                return "\"v1:" + m.nonce.toHex() + ':' + m.tag.toHex() + ':' + m.cipherText.toHex() + '"';
            },
            16);
        row("Go", [=](const auto &m) -> QByteArray {
            return "{\"Nonce\":" + text(m.nonce) + ",\"Ciphertext\":" + text(m.cipherText + m.tag) + '}';
        });
        row("own names", [=](const auto &m) -> QByteArray {
            return "{\"c\":" + text(m.cipherText) + ",\"t\":" + text(m.tag) + ",\"n\":" + text(m.nonce) + '}';
        });
    }
    void keyThatOpensAFieldProvesItEncrypted()
    {
        QFETCH(Layout, layout);
        QFETCH(int, nonceSize);
        const QByteArray payload = R"({"id":1,"iban":)" + layout(sealed("OLD-IBAN", nonceSize)) + '}';
        QCOMPARE(decodedText(payload, contextOf(payload)), R"({"id":1,"iban":"OLD-IBAN"})");
        const QByteArray copy = patched(payload, R"({"iban":"NEW-IBAN"})", contextOf(payload));
        QCOMPARE(copy.size(), payload.size());
        QVERIFY(!copy.contains("NEW-IBAN"));
        QCOMPARE(decodedText(copy, contextOf(copy)), R"({"id":1,"iban":"NEW-IBAN"})");
    }

    void hashIsNotTakenForCipherText() { QVERIFY(!contextOf("{\"sha\":\"" + QByteArray(64, 'c') + "\"}").chain); }

    void avroFileReadsOnlyItsOwnFingerprint()
    {
        const QByteArray current = avroRecord("C", "country");
        setSchema({DecoderId::AvroSingleObject, DecoderId::LocalSchema}, write(u"c.avsc"_s, current));
        const auto payloadOf = [](const QByteArray &schema) {
            const auto parsed = codec::AvroSchema::parse(schema);
            QByteArray fingerprint(8, '\0');
            qToLittleEndian(parsed ? parsed->fingerprint() : 0, fingerprint.data());
            return QByteArray("\xc3\x01" + fingerprint + "\4UK");
        };
        QCOMPARE(decodedText(payloadOf(current), contextOf({})), R"({"country":"UK"})");
        QCOMPARE(decodedText(payloadOf(avroRecord("C", "email")), contextOf({})), std::nullopt);
    }

    void avroFileReadsOnlyItsOwnId()
    {
        const QString file = write(u"c.avsc"_s, avroRecord("C", "country"));
        const auto read = [this](char id, const SchemaSource &registry = {}) {
            SchemaContext context = contextOf({});
            context.source = registry;
            return decodedText(QByteArray(4, '\0').append(id).append("\4UK"), context).value_or("refused");
        };
        setSchema({DecoderId::Confluent, DecoderId::LocalSchema}, file);
        QCOMPARE(read(1), R"({"country":"UK"})");
        QCOMPARE(read(2), "refused");
        QCOMPARE(read(1), "refused");
        const auto registry = [](const SchemaId &) -> SchemaLookup {
            return std::make_shared<const RegisteredSchema>(RegisteredSchema{.text = avroRecord("C", "email")});
        };
        QCOMPARE(read(1, registry), R"({"email":"UK"})");
        setSchema({DecoderId::Confluent, DecoderId::LocalSchema}, file, {}, u"2"_s);
        QCOMPARE(read(1), "refused");
        QCOMPARE(read(2), R"({"country":"UK"})");
    }

    void avroTypesAreFoundInOtherFiles()
    {
        QVERIFY(!write(u"Country.avsc"_s, avroRecord("Country", "code")).isEmpty());
        QVERIFY(!write(u"types.avsc"_s, avroRecord("Address", "country", "Country")).isEmpty());
        setSchema({DecoderId::LocalSchema}, write(u"Order.avsc"_s, avroRecord("Order", "to", "Address")));
        QCOMPARE(patched("\4UK", R"({"to":{"country":{"code":"GB"}}})", contextOf({})), "\4GB");
    }

    void anyIsUnpacked()
    {
        const QString file = write(u"e.proto"_s, R"(syntax = "proto3"; package shop; import "google/protobuf/any.proto";
            message Order { string id = 1; } message Event { google.protobuf.Any payload = 1; })");
        setSchema({DecoderId::LocalSchema}, file, u"Event"_s);
        const auto event = [](const QByteArray &type, const QByteArray &id) {
            return protobufField(1, protobufField(1, "t/shop." + type) + protobufField(2, protobufField(1, id)));
        };
        QCOMPARE(patched(event("Order", "o1"), R"({"payload":{"value":{"id":"o22"}}})", contextOf({})),
                 event("Order", "o22"));
        const auto unknown = DecodedMessage::of(event("Refund", "r1"), contextOf({})).value();
        QCOMPARE(unknown.unreadFields(), QStringList{u"/payload/value"_s});
        QCOMPARE(unknown.binaryValues(), QByteArrayList{protobufField(1, "r1")});
    }

    void invalidDescriptorFallsBackOnTheSource()
    {
        const auto registry = [](const SchemaId &id) -> SchemaLookup {
            return std::make_shared<const RegisteredSchema>(
                RegisteredSchema{RegisteredSchema::Type::Protobuf,
                                 id.wantsSource ? "syntax = \"proto3\"; message O { string id = 1; }" : "IgA="});
        };
        QCOMPARE(decodedText(QByteArray::fromHex("000000000100") + protobufField(1, "a"), {.source = registry}),
                 R"({"id":"a"})");
    }

    void editionsAreNamed()
    {
        const auto schema = LocalSchema::read(write(u"o.proto"_s, "edition = \"2023\";\nmessage O {}"), {});
        QVERIFY(schema.error_or(schemafile::Fault()).place.detail.contains(u"editions"));
    }

    void spreadsheetFiles_data()
    {
        QTest::addColumn<QByteArray>("csv");
        QTest::addColumn<QByteArray>("old");
        QTest::addColumn<QByteArray>("wanted");
        const auto row = [](const char *name, const char *cells, const char *old, const char *wanted) {
            QTest::newRow(name) << "id;v\r\n"_ba.append(cells).append("\r\n") << QByteArray(old) << QByteArray(wanted);
        };
        row("Windows-1252", "a ;M\xfcller \x80", "\"\"", "\"Müller €\"");
        row("Windows-1251", "a ;\xcf\xf0\xe8\xe2\xe5\xf2", "\"\"", "unreadable");
        row("line break", "a ;\"x\r\ny\"", "\"\"", R"("x\r\ny")");
        row("thousands", "a ;1,234.50", "0", "1234.50");
        row("German thousands", "a ;1.234.567,5", "0", "1234567.5");
        row("local date", "a ;7/1/2026", "\"2026-06-01\"", "refused");
        row("float", "a ;88123.0", "\"1\"", "refused");
        row("exponent", "a ;1.2345678901234568E17", "\"1\"", "refused");
        row("missing", "a ;NA", "\"Smith\"", "refused");
        row("Namibia", "a ;NA", "\"DE\"", "\"NA\"");
    }
    void spreadsheetFiles()
    {
        QFETCH(QByteArray, csv);
        QFETCH(QByteArray, old);
        const QByteArray start = R"({"id":"a ","v":)";
        const QByteArray result = lookedUp(csv, start + old + '}');
        QTEST(result.startsWith(start) ? result.sliced(start.size()).chopped(1) : result, "wanted");
    }
};

QTEST_GUILESS_MAIN(TestProducerFormats)
#include "tst_producerformats.moc"
