// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/alerts/alertrulestore.h"
#include "brokers/clientconfig.h"
#include "brokers/kafka/kafkadescriptor.h"
#include "brokers/schemaregistry.h"
#include "payload/fix/change.h"
#include "payload/fields/decodedmessage.h"
#include "base/core/tlsfiles.h"
#include "messages/exchange/lettersreader.h"
#include "messages/exchange/letterswriter.h"
#include "messages/search/lettersearch.h"
#include "redrive/plan/savedplan.h"
#include "base/storage/lockedfile.h"
#include "support/await.h"
#include "support/rawserver.h"
#include "views/common/text/changesentences.h"
#include "views/common/text/decodersentences.h"
#include "views/common/text/preflightsentences.h"
#include "views/common/text/schemafilesentences.h"
#include "views/common/text/searchsentences.h"
#include "views/common/text/sentences.h"

#include <QBuffer>
#include <QTemporaryDir>
#include <QTest>

#include <future>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;

namespace {

using SchemaKind = RegisteredSchema::Type;

QByteArray nestedIn(int levels, const QByteArray &open, const QByteArray &inside, const QByteArray &close)
{
    return open.repeated(levels) + inside + close.repeated(levels);
}

QByteArray varintOf(qsizetype number)
{
    QByteArray bytes;
    for (; number >= 0x80; number /= 0x80)
        bytes += char(0x80 + (number % 0x80));
    return bytes + char(number);
}

//! \a depth messages, each in field 1 of the one before.
QByteArray nestedProtobuf(int depth, char tag = '\x0a')
{
    QByteArray bytes;
    for (; depth > 0; --depth)
        bytes.prepend(varintOf(bytes.size())).prepend(tag);
    return bytes;
}

QByteArray containerWith(const QByteArray &schema)
{
    return "Obj\1\2\26avro.schema" + varintOf(2 * schema.size()) + schema + '\0' + QByteArray(16, 's');
}

//! As a dry run shows it, where the refusal has passed through the text that the journal stores.
QString refusalOfPatch(const SchemaSource &source, const QByteArray &data, const QByteArray &patch = "{\"v\":1}")
{
    const Change change = Change::of({.steps = {step::Merge{patch}}}).value();
    const auto changed = change.apply(QByteArray::fromHex("0000000007") + data, {.source = source});
    return changed ? QString() : sentences::ofRefusal(letterRefusalOf(changed.error()));
}

} // namespace

#define VERIFY_NAMES(sentence, figure)                                                                                 \
    do {                                                                                                               \
        const QString said = (sentence);                                                                               \
        QVERIFY2(said.contains(QLatin1StringView(figure)), qPrintable(said));                                          \
    } while (false)

//! Input past a limit of docs/reference/limits.md, and the figure in its refusal.
class LimitSentencesTest : public QObject
{
    Q_OBJECT

    QTemporaryDir m_folder;

    //! A sparse file of a gigabyte.
    QString hugeFile(const QByteArray &start = "{   ")
    {
        QFile file(m_folder.filePath(u"huge"_s));
        const bool made = file.open(QIODevice::WriteOnly) && file.write(start) > 0 && file.resize(qint64(1) << 30);
        return made ? file.fileName() : QString();
    }

private Q_SLOTS:
    void initTestCase() { QLocale::setDefault(QLocale(QLocale::English)); }

    void changes()
    {
        const auto of = [](const ChangeSpecification &specification) {
            return changesentences::ofError(Change::of(specification).error_or(ChangeError()));
        };
        const auto path = [&](const QString &place) {
            return of({.steps = {step::Replace{.where = step::Replace::Where::Path, .place = place, .with = u"1"_s}}});
        };
        const auto text = [&](qsizetype what, qsizetype with) {
            return of(
                {.steps = {step::Replace{
                     .find = step::Replace::Find::Text, .what = QString(what, u'a'), .with = QString(with, u'b')}}});
        };
        VERIFY_NAMES(of({.steps = {step::Merge{QByteArray(Change::maxSpecification + 1, ' ')}}}), "8 MiB");
        VERIFY_NAMES(of({.steps = {step::Merge{nestedIn(1001, "{\"a\":", "1", "}")}}}), "1,000 levels");
        VERIFY_NAMES(path(u"$."_s + QString(10'000, u'a')), "10,000");
        VERIFY_NAMES(path(u"$[?"_s + QString(101, u'(') + u'@' + QString(101, u')') + u']'), "100 levels");
        VERIFY_NAMES(text(10'001, 1), "10,000 characters");
        VERIFY_NAMES(text(1, 1'000'001), "1,000,000 characters");
    }

    void filters()
    {
        const auto of = [](const QString &line) {
            return sentences::ofSearchErrorAt(LetterSearch::read(line, {}).error_or(SearchError()));
        };
        VERIFY_NAMES(of(QString(10'001, u'a')), "10,000 characters");
        VERIFY_NAMES(of(QString(101, u'(') + u'a' + QString(101, u')')), "100 levels");
    }

    void files()
    {
        const QString huge = hugeFile();
        VERIFY_NAMES(LockedFile(huge, "profiles"_L1).readObject().error_or(Error()).serverText, "32 MiB");
        VERIFY_NAMES(sentences::ofError(AlertRuleStore(huge).load().error_or(Error())).what, "4 MiB");
        VERIFY_NAMES(sentences::ofError({.kind = ErrorKind::Rejected, .code = u"too-many-rules"_s}).what, "500");
        VERIFY_NAMES(loadClientConfig(kafka::descriptor(), huge).error_or(QString()), "256 KiB");
        VERIFY_NAMES(sentences::ofError(loadTls({.caFile = huge}).error_or(Error())).what, "4 MiB");
        const auto schema = schemafile::readAvroSchema(hugeFile("Obj\1\2\26avro.schema" + varintOf(4'000'000)));
        QVERIFY(!schema);
        VERIFY_NAMES(sentences::schemaFileFault(schema.error()), "1 MiB");
    }

    void exports()
    {
        QBuffer file;
        QVERIFY(file.open(QIODevice::ReadWrite));
        LettersWriter writer(file);
        QCOMPARE(writer.begin({.query = {.queue = QString(lettersfile::longestHead, u'q')}}).error_or(Error()).code,
                 u"head-too-large"_s);
        QVERIFY(writer.begin({}));
        file.write("{\"deep\":" + nestedIn(64, "[", "", "]") + "}\n{");
        for (int i = 0; i < 200; ++i)
            file.write('"' + QByteArray::number(i) + "\":0,");
        file.write("\"last\":0}\n");
        file.seek(0);
        LettersReader reader(file);
        for (const char *figure : {"64 levels", "200 fields"}) {
            const auto item = reader.next().value_or(FileFault());
            VERIFY_NAMES(std::get<FileFault>(item).reason(), figure);
        }
    }

    void responses()
    {
        RawServer server;
        server.always({RawStep::read(), RawStep::write("HTTP/1.1 200 OK\r\nContent-Length: 9000000000\r\n\r\n{")});
        HttpClient client;
        VERIFY_NAMES(sentences::ofError(await(client.send({.url = server.url()})).error_or(Error())).what, "512 MiB");

        const SchemaRegistry registry({.url = server.url()});
        auto refusal = std::async(std::launch::async, [&] { return refusalOfPatch(registry.source(), {}); });
        QTRY_VERIFY(refusal.wait_for(std::chrono::seconds(0)) == std::future_status::ready);
        QCOMPARE(refusal.get(), u"Schema 7: The schema is larger than the limit of 8.0 MiB."_s);
        const Error references{.kind = ErrorKind::TooLarge, .code = u"too-many-references"_s};
        VERIFY_NAMES(changesentences::ofSchemaRefusal(refusalOfLookup(references, {.number = 7})), "200 references");
    }

    void registrySchemas()
    {
        const auto of = [](SchemaKind type, const QByteArray &text, const QByteArray &data,
                           const QByteArray &patch = "{\"v\":1}") {
            auto schema = std::make_shared<const RegisteredSchema>(RegisteredSchema{type, text});
            return refusalOfPatch([&](const SchemaId &) { return schema; }, data, patch);
        };
        const QByteArray first(1, '\0'); // the path of the first message
        const QByteArray tree = "syntax = \"proto3\"; message M { M m = 1; int32 v = 2; }";
        VERIFY_NAMES(of(SchemaKind::Protobuf, nestedIn(31, "message M {", "", "}"), first), "30 levels");
        // As descriptors: a file's messages are its field 4, and a message's own its field 3.
        const QByteArray inner = nestedProtobuf(30, '\x1a');
        VERIFY_NAMES(of(SchemaKind::Protobuf, QByteArray('\x22' + varintOf(inner.size()) + inner).toBase64(), first),
                     "30 levels");
        VERIFY_NAMES(of(SchemaKind::Protobuf, "message M {}"_ba.repeated(3001), first), "3,000 message types");
        QCOMPARE(of(SchemaKind::Protobuf, tree, first + nestedProtobuf(100)), QString());
        VERIFY_NAMES(of(SchemaKind::Protobuf, tree, first + "\x10\x01" + nestedProtobuf(101)), "100 levels");
        VERIFY_NAMES(of(SchemaKind::Protobuf, tree, first + nestedProtobuf(100).chopped(1)), "cannot be decoded");
        VERIFY_NAMES(of(SchemaKind::Protobuf, tree, first, nestedIn(101, "{\"m\":", "{}", "}")), "100 levels");
        VERIFY_NAMES(of(SchemaKind::Protobuf, "message {", first), "is invalid");

        VERIFY_NAMES(of(SchemaKind::Avro, nestedIn(102, "{\"type\":", "\"int\"", "}"), first), "100 levels");
        VERIFY_NAMES(of(SchemaKind::Json, QByteArray(1'048'577, ' '), "{}"), "1.0 MiB or 100000 tokens");
        VERIFY_NAMES(of(SchemaKind::Json, nestedIn(101, "{\"not\":", "{}", "}"), "{}"), "100 levels");
        VERIFY_NAMES(of(SchemaKind::Json, "{\"pattern\":\"" + QByteArray(10'001, 'a') + "\"}", "{}"),
                     "10000 characters");
        VERIFY_NAMES(of(SchemaKind::Json, "true", nestedIn(201, "{\"a\":", "1", "}")), "200 levels");
    }

    void decoders()
    {
        const auto of = [](DecoderId id, const QByteArray &bytes) {
            return sentences::decodeProblem(id, decoder::decode(id, bytes).error_or(DecodeProblem()));
        };
        VERIFY_NAMES(of(DecoderId::AvroContainer, containerWith(QByteArray(1'048'577, ' '))), "1.0 MiB");
        const QByteArray longName = "{\"type\":\"enum\",\"name\":\"E\",\"namespace\":\"" + QByteArray(999, 'n') + "\"}";
        VERIFY_NAMES(of(DecoderId::AvroContainer, containerWith(longName)), "1,000 bytes");
        VERIFY_NAMES(of(DecoderId::Cbor, QByteArray(502, '\x81')), "500 levels");
        const auto encoded = decoder::encode(DecoderId::Cbor, nestedIn(502, "[", "", "]"), "\x80");
        VERIFY_NAMES(sentences::encodeProblem(DecoderId::Cbor, encoded.error_or(DecodeProblem())), "500 levels");
    }

    void decodedSizes()
    {
        // Pages that are never written take no memory.
        constexpr qsizetype size = DecoderStack::maxTotal + 6;
        const std::unique_ptr<char, decltype(&std::free)> zeros(static_cast<char *>(std::calloc(size, 1)), std::free);
        QVERIFY(zeros);
        zeros.get()[4] = 7;
        const QByteArray payload = QByteArray::fromRawData(zeros.get(), size);

        auto schema
            = std::make_shared<const RegisteredSchema>(SchemaKind::Protobuf, "syntax = \"proto3\"; message M {}");
        const auto decoded = DecodedMessage::configured(payload, {.source = [&](const SchemaId &) { return schema; }});
        VERIFY_NAMES(changesentences::ofRefusal(decoded.error_or(Refusal())), "64.0 MiB");

        DecoderStack stack(payload);
        QVERIFY(stack.push(DecoderId::Confluent, {.limit = size}));
        const auto refused = stack.push(DecoderId::Confluent);
        VERIFY_NAMES(sentences::decodeProblem(DecoderId::Confluent, refused.error_or(DecodeProblem())), "256");
    }
};

QTEST_GUILESS_MAIN(LimitSentencesTest)
#include "tst_limitsentences.moc"
