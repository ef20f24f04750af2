// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "program.h"

#include "triage/repair/editreadings.h"
#include "payload/chain/keyring.h"
#include "payload/chain/queuedecoders.h"
#include "payload/fields/exactstring.h"
#include "messages/list/cellvalue.h"
#include "messages/groups/searchline.h"
#include "messages/list/lettersorter.h"
#include "payload/masking/maskedmessage.h"
#include "payload/document/aesgcm.h"
#include "practice/practicebroker.h"
#include "triage/sharing/messagelinks.h"
#include "triage/sharing/filebroker.h"
#include "triage/sharing/incidentwriter.h"
#include "support/await.h"

#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>
#include <QThreadPool>

using namespace Qt::StringLiterals;
using namespace dlo;

//! Every feature that reads a payload sees the same message, whatever its encoding.
class TestEncodings : public QObject
{
    Q_OBJECT

    using Encoder = std::function<QByteArray(const QByteArray &json)>;
    static constexpr int orders = 40;
    static constexpr int ofAcme = 24;
    static constexpr auto schema
        = R"({"type":"record","name":"Order","fields":[{"name":"tenant","type":"string"},{"name":"name","type":"string"}]})";

    static QByteArray key() { return {64, 'a'}; }
    static QByteArray order(const QByteArray &tenant, const QByteArray &name = "Ana Lee")
    {
        return R"({"tenant":)" + exactstring::quoted(tenant) + R"(,"name":)" + exactstring::quoted(name) + '}';
    }
    static QByteArray base64(const QByteArray &bytes) { return exactstring::quoted(bytes.toBase64()); }
    static QByteArray avro(const QByteArray &json)
    {
        QByteArray bytes;
        for (const auto name : {"tenant"_L1, "name"_L1}) {
            const QByteArray value = QJsonDocument::fromJson(json).object().value(name).toString().toUtf8();
            bytes.append(char(2 * value.size())).append(value);
        }
        return bytes;
    }
    static QByteArray encrypted(const QByteArray &json)
    {
        AesGcmMessage message{.nonce = QByteArray(AesGcmMessage::usualNonceSize, '\7')};
        if (!message.encrypt(json, Secret(key())))
            return {};
        return R"({"iv":)" + base64(message.nonce) + R"(,"ciphertext":)" + base64(message.cipherText + message.tag)
            + '}';
    }
    static QMap<QString, Encoder> encodings()
    {
        const auto between = [](const QByteArray &start, const Encoder &inner) -> Encoder {
            return [=](const QByteArray &json) -> QByteArray { return start + inner(json) + '}'; };
        };
        return {{u"json"_s, std::identity()},
                {u"string"_s, exactstring::quoted},
                {u"base64"_s, base64},
                {u"zlib"_s, [](const QByteArray &json) { return base64(qCompress(json).mid(4)); }},
                {u"url"_s, [](const QByteArray &json) { return exactstring::quoted(json.toPercentEncoding()); }},
                {u"sns"_s, between(R"({"TopicArn":"arn:aws:sns:eu-west-1:1:orders","Message":)", exactstring::quoted)},
                {u"cloudevent"_s, between(R"({"specversion":"1.0","data_base64":)", base64)},
                {u"record"_s, between(R"({"k":null,"v":)", base64)},
                {u"encrypted"_s, encrypted},
                {u"avro-file"_s, [](const QByteArray &json) { return base64(avro(json)); }},
                // Queen, which show() reads from, has neither binary payloads nor failure records.
                {u"other-registry"_s, [](const QByteArray &json) { return avro(json).prepend("\0\0\0\0\7"_ba); }},
                {u"other-binary"_s, [](const QByteArray &json) { return qCompress(json).mid(4); }},
                {u"other-mapping"_s, between(R"({"error":"boom","payload":)", std::identity())}};
    }

    test::Program m_program;
    practice::PracticeBroker m_queen{practice::Options{.letters = 0, .consumers = false}};
    std::shared_ptr<QueueDecoders> m_decoders;
    QMap<QString, QString> m_options;
    MessageDecoder m_decoder;
    std::vector<LetterEntry> m_letters;

    void load(const QString &name)
    {
        m_options = {
            {failureMappingOption, name.endsWith(u"mapping") ? u"error = /error\noriginal = /payload"_s : QString()}};
        m_decoder = MessageDecoder(
            {.failures = FailureRules::fromOptions(m_options), .decoders = m_decoders, .schemas = [](const SchemaId &) {
                 return std::make_shared<const RegisteredSchema>(RegisteredSchema{.text = schema});
             }});
        m_letters.clear();
        for (int number = 0; number < orders; ++number)
            m_letters.push_back(
                LetterEntry::of({.rowId = QString::number(number),
                                 .address = {.queue = name},
                                 .error = number < ofAcme ? u"Ana Lee is blocked"_s : u"timeout"_s,
                                 .payload = Slice::of(encodings()[name](order(number < ofAcme ? "acme" : "globex")))}));
    }
    [[nodiscard]] LetterSearch search(const QString &line) const
    {
        LetterSearch search = LetterSearch::read(line, QDateTime::currentDateTime()).value();
        search.setDecoder(m_decoder);
        return search;
    }
    [[nodiscard]] qint64 count(const QString &line) const
    {
        return std::ranges::count_if(m_letters,
                                     [filter = search(line)](const LetterEntry &each) { return filter.matches(each); });
    }
    [[nodiscard]] LetterSnapshot snapshot() const
    {
        const auto list = std::make_shared<EntryList>();
        for (const LetterEntry &letter : m_letters)
            list->push_back(letter);
        return {.letters = list, .search = search({})};
    }
    void verifyGroups(const QString &field, const QList<qint64> &expected) const
    {
        const auto groups
            = groupLetters(snapshot(), GroupBy::ofField(field).value(), *QThreadPool::globalInstance(), false).value();
        QList<qint64> counts;
        for (const LetterGroup &group : groups.groups) {
            counts << group.count;
            QCOMPARE(count(searchline::ofGroup(groups, group.value).value().line), group.count);
        }
        QCOMPARE(counts, expected);
    }
    [[nodiscard]] QByteArray fixed(const Change &fix) const
    {
        const DeadLetter original = m_decoder.unwrapped(m_letters.front().letter());
        const SchemaContext context = m_decoder.contextOf(original);
        return decodedText(fix.apply(original.payload.bytes(), context).value().bytes, context).value();
    }
    [[nodiscard]] test::Ended run(const QStringList &arguments) const
    {
        return m_program.run(arguments + QStringList{u"--url"_s, m_queen.url().toString(), u"--json"_s});
    }

private Q_SLOTS:
    void initTestCase()
    {
        QVERIFY(m_queen.start());
        for (const auto &[name, encode] : encodings().asKeyValueRange()) {
            if (!name.startsWith(u"other"))
                m_queen.addDeadLetter(name, u"p"_s, u"billing"_s, u"t1"_s, encode(order("acme")), u"boom"_s);
        }
        QFile file(m_program.path(u"order.avsc"_s));
        QVERIFY(file.open(QFile::WriteOnly) && file.write(schema) > 0 && file.flush());
        const ChainSettings chain{.steps = {DecoderId::JsonInString, DecoderId::Base64, DecoderId::LocalSchema},
                                  .schema = LocalSchema::read(file.fileName(), {}).value()};
        const auto keys = std::make_shared<KeyRing>([] { });
        keys->setKeys({Secret(key())});
        m_decoders = std::make_shared<QueueDecoders>(m_program.path(u"journal"_s), QString(), keys);
        QVERIFY(m_decoders->save(u"avro-file"_s, chain));
        m_program.set(u"DLO_DECRYPTION_KEYS"_s, QString::fromLatin1(key()));
        QCOMPARE(
            run(QStringList{u"decoders"_s, u"avro-file"_s, u"--schema"_s, file.fileName()} + chain.stepNames()).code,
            0);
    }

    void allReadersAgree_data()
    {
        QTest::addColumn<QString>("name");
        for (const QString &name : encodings().keys())
            QTest::newRow(qPrintable(name)) << name;
    }
    void allReadersAgree()
    {
        QFETCH(QString, name);
        load(name);
        const DeadLetter first = m_letters.front().letter();
        const FieldPath tenant = FieldPath::parse(u"tenant"_s).value();

        QCOMPARE(count(u"/tenant = acme"_s), ofAcme);
        FieldReader reader(m_letters.front(), m_decoder);
        QCOMPARE(cellValue(reader, tenant).bytes, "acme");
        LetterSorter::Rows rows{0, ofAcme};
        LetterSorter(search({}), {}, {.path = tenant, .order = Qt::DescendingOrder})
            .sort(rows, *snapshot().letters, false);
        QCOMPARE(rows, (LetterSorter::Rows{ofAcme, 0}));
        verifyGroups(u"/tenant"_s, {ofAcme, orders - ofAcme});
        verifyGroups(u"customer.id"_s, {orders});
        QCOMPARE(messageLinks(LinkTemplate::listOf(u"Admin = https://admin.example/{/tenant}"_s), first, {}, m_decoder)
                     .at(0)
                     .url.path(),
                 u"/acme"_s);

        const MaskRules rules({u"/name"_s}, {});
        const MaskedMessage masked = maskMessage(rules, first, m_decoder);
        QCOMPARE(masked.payload.bytes, order("acme", "***MASKED***"));
        QCOMPARE(masked.error, u"***MASKED*** is blocked"_s);
        QCOMPARE(fixed(readEdit({.original = order("acme"), .edited = order("ACME")}).value().front()), order("ACME"));

        // The receiver of an incident file has no keys or schemas. A fix made there applies to the real message.
        const QString file = m_program.path(name + u".jsonl"_s);
        QVERIFY(!writeIncident({.file = file, .decrypted = true, .letters = m_letters, .decoder = m_decoder},
                               {.base = {.failureOptions = m_options}, .rules = rules})
                     .file.error);
        FileBroker opened(FileSummary::read(file, false).value());
        const auto received = MessageDecoder::of(&opened)
                                  .decode(test::await(opened.read({}, ReadAhead::None)->next())->letters.at(0))
                                  .value();
        QCOMPARE(received.text(), masked.payload.bytes);
        QCOMPARE(fixed(readEdit({.original = received.inner().payload(),
                                 .edited = received.encode(order("ACME", "***MASKED***")).value(),
                                 .decoders = received.decoders()})
                           .value()
                           .front()),
                 order("ACME"));

        if (name.startsWith(u"other"))
            return;
        const QJsonDocument shown = QJsonDocument::fromJson(run({u"show"_s, name, u"t1"_s}).out);
        QCOMPARE(name == u"json" ? QJsonDocument::fromJson(shown["payload"_L1].toString().toUtf8()).object()
                                 : shown["decoded"_L1]["value"_L1].toObject(),
                 QJsonDocument::fromJson(order("acme")).object());
    }

    void aMixedListCountsAsItFilters()
    {
        std::vector<LetterEntry> mixed{LetterEntry::of({.payload = Slice::of("{\"tenant\":"_ba)})};
        for (const QString &name : {u"json"_s, u"other-binary"_s, u"sns"_s}) {
            load(name);
            mixed.insert(mixed.end(), m_letters.begin(), m_letters.end());
        }
        m_letters = mixed;
        verifyGroups(u"/tenant"_s, {72, 48, 1});
        verifyGroups(u"/TopicArn"_s, {80, 40, 1}); // a field of the envelope
    }

    void commandsReadALinkAsMailWrapsIt()
    {
        const QString link
            = DeepLink{.kind = u"queen"_s, .address = m_queen.url().toString(), .queue = u"sns"_s, .cause = u"boom"_s}
                  .toString();
        QCOMPARE(link.count(u"://"_s), 1);
        for (const QString &wrapping : {u""_s, u"\r\n"_s, u"\n> > "_s}) {
            const QString pasted = u"See <%1>."_s.arg(QString(link).insert(30, wrapping));
            QCOMPARE(DeepLink::parse(pasted), DeepLink::parse(link));
            QCOMPARE(run({u"list"_s, pasted}).lines().size(), 1);
        }
        QCOMPARE(run({u"check"_s, link, u"--critical=0"_s}).code, 2);
        QCOMPARE(run({u"queues"_s, link}).lines().size(), 1);
    }
};

QTEST_GUILESS_MAIN(TestEncodings)
#include "tst_encodings.moc"
