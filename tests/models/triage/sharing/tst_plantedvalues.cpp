// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/repair/editreadings.h"
#include "payload/fields/exactstring.h"
#include "payload/fields/maskmarker.h"
#include "messages/diagnosis/cause.h"
#include "messages/diagnosis/migration/errorsignature.h"
#include "messages/diagnosis/migration/signatureneed.h"
#include "payload/masking/masksurvey.h"
#include "redrive/plan/lettersimport.h"
#include "triage/sharing/filebroker.h"
#include "triage/sharing/incidentwriter.h"
#include "support/await.h"
#include "support/queuenotes.h"

#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

//! Plants private values in messages, and searches the finished incident file for them.
class TestPlantedValues : public QObject
{
    Q_OBJECT

    QTemporaryDir m_dir;

    [[nodiscard]] QString path() const { return m_dir.filePath(u"incident.jsonl"_s); }
    static QByteArray json(QByteArray text) { return text.replace('\'', '"'); }
    static QByteArray inString(const QByteArray &text) { return exactstring::quoted(json(text)); }
    static DeadLetter message(const QByteArray &payload, const QByteArray &error = "boom",
                              const QMap<QString, QByteArray> &headers = {})
    {
        DeadLetter letter{.rowId = QString::number(qHash(payload)),
                          .address = {.queue = u"orders.dlq"_s},
                          .error = QString::fromUtf8(error),
                          .payload = Slice::of(json(payload))};
        letter.headers.push_back({u"kafka_dlt-exception-stacktrace"_s, u"text"_s,
                                  QByteArray("Exception: " + error + "\n\tat Listener.run")});
        for (const auto &[name, value] : headers.asKeyValueRange())
            letter.headers.push_back({name, u"text"_s, value});
        return letter;
    }
    [[nodiscard]] QByteArray written(const std::vector<DeadLetter> &letters, const IncidentSources &sources) const
    {
        const auto outcome
            = writeIncident({.file = path(), .replace = true, .letters = LetterEntry::ofAll(letters)}, sources);
        QFile file(path());
        return !outcome.file.error && file.open(QFile::ReadOnly) ? file.readAll() : QByteArray();
    }
    [[nodiscard]] DeadLetter received() const
    {
        FileBroker broker(FileSummary::read(path(), false).value());
        return test::await(broker.read({}, ReadAhead::None)->next())->letters.at(0);
    }
    //! With Qt's decoders, not the program's.
    static bool reveals(const QByteArray &bytes, const QByteArray &value)
    {
        if (QByteArray::fromPercentEncoding(bytes).toLower().contains(value.toLower()) || bytes.contains(value))
            return true;
        static const QRegularExpression run(u"[A-Za-z0-9+/]{8,}"_s);
        for (const auto &match : run.globalMatch(QString::fromLatin1(bytes))) {
            QByteArray decoded = QByteArray::fromBase64(match.captured().toLatin1());
            if (decoded.startsWith("\x78\x9c"))
                decoded = qUncompress(decoded.prepend("\0\0\1\0"_ba));
            if (reveals(decoded, value))
                return true;
        }
        return false;
    }

private Q_SLOTS:
    void aCauseKeepsTheNoteOfItsEarlierSignature()
    {
        const SignatureNeed need = needSignatures(); // as the store does
        const DeadLetter letter = message("{'customer':'cus_A1b'}", "No such customer: 'cus_A1b'");
        QVERIFY(
            !written({letter},
                     {.notes = test::notesOn(u"orders.dlq"_s, {{causeNoteKey(letter.error), {.text = u"Deleted"_s}}})})
                 .isEmpty());
        const IncidentCause cause = FileSummary::read(path(), false).value().incident.causes.at(0);
        QCOMPARE(cause.cause, u"No such customer: '<customer>'"_s);
        QCOMPARE(cause.note.text, u"Deleted"_s);
    }

    void aValueIsGoneFromTheFile_data()
    {
        QTest::addColumn<DeadLetter>("letter");
        QTest::addColumn<QByteArray>("value");
        QTest::addColumn<QStringList>("rules");
        const QMap<QByteArray, QByteArray> fields{{"email", "ana.lee@example.org"},
                                                  {"cardNumber", "4242424242424242"},
                                                  {"token", "q7Zk29xLm4Vb"},
                                                  {"name", "Zoltan Quill"}};
        for (const auto &[name, value] : fields.asKeyValueRange()) {
            const auto row = [&](const char *place, const DeadLetter &letter, const QByteArray &sought = {}) {
                const QByteArray planted = sought.isEmpty() ? value : sought;
                QTest::addRow("%s, %s, path", name.constData(), place)
                    << letter << planted << QStringList{QString::fromLatin1("$.." + name)};
                QTest::addRow("%s, %s, default", name.constData(), place)
                    << letter << planted << MaskRules::builtIn().ids();
            };
            const QByteArray member = '\'' + name + "':'" + value + '\'';
            const QByteArray object = json('{' + member + '}');
            const QByteArray error = "rejected " + value;
            row("field", message(object, error));
            row("other case", message("{'" + name.toUpper() + "':'" + value + "'}", error));
            row("string", message("{'data':" + inString(object) + '}', error));
            row("string in a string", message("{'a':" + inString("{'b':" + inString(object) + '}') + '}', error));
            row("SNS", message("{'TopicArn':'t','Message':" + inString(object) + '}', error));
            row("SNS attribute", message("{'MessageAttributes':{'" + name + "':{'Value':'" + value + "'}}}", error));
            row("pair", message("{'attributes':[{'value':'" + value + "','Key':'" + name + "'}]}", error));
            const QByteArray pickle = "\x80\x04}\x94\x8c\x05" + name + "\x94\x8c\x0c" + value + "\x94s.";
            row("pickle", message("{'args':'" + pickle.toBase64() + "'}"));
            row("DynamoDB", message("{'NewImage':{'" + name + "':{'S':'" + value + "'}}}", error));
            row("start", message(object, "input " + value.first(9) + "...'qty': 3"), value.first(9));
            row("end", message(object, "input 'sk..." + value.last(9)), value.last(9));
            row("CloudEvents", message("{'specversion':'1.0','data_base64':'" + object.toBase64() + "'}", error));
            row("compressed", message(qCompress(object).mid(4).toBase64(), error));
            row("compressed field", message("{'blob':'" + qCompress(object).mid(4).toBase64() + "'}", error));
            row("Laravel",
                message("{'command':" + inString("O:3:'Job':1:{s:5:'" + name + "';s:9:'" + value + "';}") + '}',
                        error));
            row("XML", message("<a><" + name + '>' + value + "</" + name + "></a>", error));
            row("form", message("id=7&" + name + '=' + value.toPercentEncoding(), error));
            row("broken JSON", message('{' + member, "Unexpected end of " + json('{' + member)));
            row("binary", message("\x0a\x01x\x12\x10" + value, "bad " + name + '=' + value));
            row("subject", message('{' + member + ",'subject':'Hello " + value.toUpper() + "!'}"));
            row("URL",
                message('{' + member + ",'url':'https://shop.example/reset?u=" + value.toPercentEncoding() + "'}"));
            row("member name", message('{' + member + ",'by':{'" + value + "':1}}"));
            row("key", message(object, "boom", {{u"key"_s, "user:" + value}}));
            row("key in Base64", message("{'k':'" + value.toBase64() + "','v':'" + object.toBase64() + "'}"));
            row("header", message("{}", error, {{u"context"_s, object}}));
            row("binary header", message(object, "boom", {{u"exception"_s, "\xac\xed\x05" + object}}));
            row("database error", message("{}", "Key (" + name + ")=(" + value + ") already exists."));
            row("quoted Base64", message(object.toBase64(), "Unrecognized " + object.toBase64()));
            row("quoted hex", message(object, "Unrecognized " + object.toHex()), value.toHex());
            QByteArrayList numbers;
            for (const char byte : object)
                numbers << QByteArray::number(int(byte));
            row("Buffer", message("{'type':'Buffer','data':[" + numbers.join(',') + "]}"), numbers.last(8).join(','));
            row("quoted bytes", message(object, "Can't deserialize data [[" + numbers.join(", ") + "]]"),
                numbers.last(8).join(", "));
        }
        const QStringList builtIn = MaskRules::builtIn().ids();
        const DeadLetter bearer = message("{}", "abcdefghij has expired", {{u"Authorization"_s, "Bearer abcdefghij"}});
        QTest::newRow("token without its scheme") << bearer << "abcdefghij"_ba << builtIn;
        QTest::newRow("the same by a rule") << bearer << "abcdefghij"_ba << QStringList{u"header:authorization"_s};
        QTest::newRow("only in the key") << message("{}", "boom", {{u"key"_s, "ana@example.org"}}) << "ana@"_ba
                                         << builtIn;
        for (const char *start : {"Authorization: Token ", "Cookie: a=1; sid=", "password2="})
            QTest::newRow(start) << message("{}", start + "q7Zk29xLm4Vb"_ba) << "q7Zk29xLm4Vb"_ba << builtIn;
        const QMap<QByteArray, QByteArray> personal{
            {"firstName", "Qiu"},           {"last_name", "Quillfeather"},
            {"street", "12 Larkspur Lane"}, {"postalCode", "SW1A 2QX"},
            {"dateOfBirth", "1984-02-29"},  {"phone", "030 5550 1234"},
            {"note", "+49 30 55501234"},    {"account", "DE89370400440532013000"},
            {"ssn", "078-05-1120"},         {"socialSecurityNumber", "219-09-9999"},
            {"passportNo", "C01X00T47"},    {"origin", "203.0.113.77"},
            {"Nachname", "Quillfeder"}};
        for (const auto &[name, value] : personal.asKeyValueRange()) {
            QTest::newRow(name.constData())
                << message("{'customer':{'" + name + "':'" + value + "'}}", "rejected " + value + '!')
                << QByteArray(value + (value.size() < 4 ? "!" : "")) << builtIn;
        }
        QTest::newRow("quoted from a binary payload")
            << message("\x0a\x01x\x12\x05QuillB", "no customer Quill") << "customer Quill"_ba << builtIn;
        QTest::newRow("card in a note") << message("{'note':'use 5555 5555 5555 4444.'}") << "5555 4444"_ba << builtIn;
        QTest::newRow("password in a URL")
            << message("{}", "postgres://app:hunter2@db/shop") << "hunter2"_ba << builtIn;
    }
    void aValueIsGoneFromTheFile()
    {
        QFETCH(DeadLetter, letter);
        QFETCH(QByteArray, value);
        QFETCH(QStringList, rules);
        QVERIFY(reveals(written({letter}, {}), value));
        const QByteArray file = written({letter}, {.rules = MaskRules::ofIds(rules)});
        QVERIFY2(!reveals(file, value), file.constData());
        const Incident incident = FileSummary::read(path(), false)->incident;
        QCOMPARE(incident.maskRules, rules);
        QCOMPARE(incident.causes.at(0).cause, causeOfError(received().error).key);
    }

    void anErrorDoesNotQuoteAnOmittedPayload_data()
    {
        QTest::addColumn<QByteArray>("payload");
        const QByteArray object = json("{'who':'Zoltan Quill','code':'k9','due':73519,'qty':3}");
        QTest::newRow("JSON") << object;
        QTest::newRow("nested") << QByteArray("{'data':" + inString(object) + '}');
        QTest::newRow("Base64") << object.toBase64();
        QTest::newRow("XML") << "<a><who>Zoltan Quill</who><due>73519</due></a>"_ba;
    }
    void anErrorDoesNotQuoteAnOmittedPayload()
    {
        QFETCH(QByteArray, payload);
        DeadLetter letter = message(payload, "Dear Mr Quill: 73519 owed by zoltan quill after 3 tries");
        letter.protection = Protection::DecryptedByBroker;
        for (const bool decrypted : {false, true}) {
            LettersExport what{
                .file = path(), .replace = true, .decrypted = decrypted, .letters = LetterEntry::ofAll({letter})};
            QByteArrayList files;
            for (const MaskRules &rules : {MaskRules(), MaskRules::builtIn()}) {
                QVERIFY(!writeIncident(what, {.rules = rules}).file.error);
                QFile file(path());
                QVERIFY(file.open(QFile::ReadOnly));
                files << file.readAll();
            }
            for (const ExportFormat format : {ExportFormat::Letters, ExportFormat::Csv}) {
                what.format = format;
                files << copyLetters(what, 100'000).bytes;
            }
            for (const QByteArray &file : std::as_const(files)) {
                QVERIFY2(file.contains("after 3 tries"), file.constData());
                for (const char *value : {"Zoltan", "Quill", "73519"})
                    QVERIFY2(reveals(file, value) == decrypted, file.constData());
            }
        }
    }

    void aValueIsGoneFromOtherMessagesNotesAndFixes()
    {
        const auto fix = [](const QString &name, const FixStep &step) {
            return SavedFix{name, u"orders.dlq"_s, u"boom"_s, Change::of({.steps = {step}}).value()};
        };
        const QByteArray file = written(
            {message("{}", "same as Zoltan Quill"), message("{'name':'Zoltan Quill','login':'Zoltan Quill'}")},
            {.notes = test::notesOn(u"orders.dlq"_s, {{causeNoteKey(u"boom"_s), {u"Call Zoltan Quill"_s}}}),
             .fixes = {fix(u"login"_s, step::Set{u"/login"_s, json("'x'"), json("'Zoltan Quill'")}),
                       fix(u"new"_s, step::Patch{json("[{'op':'add','path':'/to','value':{'name':'Zoltan Other'}}]")}),
                       fix(u"For Zoltan Quill"_s, step::Add{u"/items"_s, "[]"})},
             .rules = MaskRules({u"$..name"_s}, {})});
        QVERIFY2(!reveals(file, "Zoltan"), file.constData());
        const IncidentCause cause = FileSummary::read(path(), false)->incident.causes.at(0);
        QCOMPARE(cause.fixes.size(), 1);
        QCOMPARE(cause.fixes.front().name, u"For ***MASKED***"_s);
        QCOMPARE(CauseNote{u"Call Zoltan Quill"_s}.mergedWith(cause.note).text, u"Call Zoltan Quill"_s);
    }

    void anOrdinaryMessageKeepsItsBytes()
    {
        const DeadLetter letter
            = message("{ 'id':'40000000-0000-4000-8000-424242424242', 'at':1767225600000, 'total':0.4242424242424242,"
                      "'ean':'4006381333931','email':null,'token':'','tokens':812,'authorization':{'status':'declined'}"
                      ",'plan':'Basic subscription'}",
                      "Unexpected token 'x' on rabbit@mq.internal; email: must not be null, "
                      "PublicKeyToken=b77a5c561934e089 (java.base@17.0.2)");
        QVERIFY(!written({letter}, {.rules = MaskRules::builtIn()}).contains("MASKED"));
        QCOMPARE(received().payload.bytes(), letter.payload.bytes());
        MaskSurvey survey;
        survey.add(MaskScan(MaskRules::builtIn(), letter, {}), {}, false);
        QVERIFY(survey.hidden.empty() && survey.suspects.empty());
    }

    void aCommonWordIsMaskedOnlyWhereItIsASecret()
    {
        const DeadLetter letter
            = message("{'due':'2026-03-01','errors':{'password':['is required']},'sizes':[1,2,3]}",
                      "org.postgresql.Error in org.apache.kafka: sku is required, logo@2x.png not found");
        const QByteArray file
            = written({letter, message("{'cvv':'2026'}", "postgres://app:postgres@db password=kafka")},
                      {.rules = MaskRules::builtIn()});
        QVERIFY(file.contains("postgres://app:***MASKED***@db"));
        QCOMPARE(received().payload.bytes(), letter.payload.bytes());
        QCOMPARE(received().error, letter.error);
    }

    void theMarkerIsFoundInABase64Field()
    {
        for (const QByteArray &text : {"***MASKED***"_ba, "a***MASKED***"_ba, "ab***MASKED***#2"_ba})
            QVERIFY(maskmarker::isIn(message("{'blob':'" + text.toBase64() + "'}")));
    }

    void eachSuspectComesWithTheRuleThatHidesIt()
    {
        const DeadLetter letter = message(
            "{'first-name':'Zoltan','lastName':'Quill','note':'DE89 3704 0044 0532 0130 00','to':'a@example.org'}",
            "no answer at +49 30 1234567", {{u"x-username"_s, "zq77"}});
        MaskSurvey before;
        before.add(MaskScan(MaskRules::of({{MaskRule::Kind::Email}}), letter, {}), {}, false);
        MaskSurvey byDefault;
        byDefault.add(MaskScan(MaskRules::builtIn(), letter, {}), {}, false);
        QVERIFY(byDefault.suspects.empty());
        QCOMPARE(before.hidden.at({MaskRule::Kind::Email}), 1);
        const MaskRules proposed = MaskRules::of(QMap(before.suspects).keys());
        QCOMPARE(proposed.ids().join(u' '),
                 uR"(pattern:phone pattern:iban $..["first-name"] lastName header:x-username)"_s);
        const QByteArray file = written({letter}, {.rules = proposed});
        for (const auto &[rule, suspect] : before.suspects)
            QVERIFY2(!reveals(file, suspect.example.toUtf8()), file.constData());
    }

    void aFixOfMaskedFieldsAppliesToTheRealOnes_data()
    {
        QTest::addColumn<QByteArray>("edit");
        QTest::newRow("rename both") << "{'sender':A,'receiver':B,'box':{}}"_ba;
        QTest::newRow("move") << "{'to':B,'box':{'from':A}}"_ba;
        QTest::newRow("copy") << "{'from':A,'replyTo':A,'to':B,'box':{}}"_ba;
        QTest::newRow("rename and copy") << "{'sender':A,'to':B,'box':{'cc':[A,B]}}"_ba;
        QTest::newRow("remove") << "{'to':B,'box':{}}"_ba;
        QTest::newRow("clear") << "{'from':null,'to':B,'box':{}}"_ba;
        QTest::newRow("wrap") << "{'from':A,'to':[B],'box':{}}"_ba;
        QTest::newRow("swap") << "{'from':B,'to':A,'box':{}}"_ba;
    }
    void aFixOfMaskedFieldsAppliesToTheRealOnes()
    {
        QFETCH(QByteArray, edit);
        const auto real = [](QByteArray text) {
            return json(text.replace("A", "'a@example.org'").replace("B", "'b@example.org'"));
        };
        const QByteArray original = real("{'from':A,'to':B,'box':{}}");
        QVERIFY(!written({message(original)}, {.rules = MaskRules::builtIn()}).isEmpty());
        const DeadLetter masked = received();
        const auto fix = readEdit(
            {.original = masked.payload.bytes(),
             .edited = json(QByteArray(edit).replace("A", "'***MASKED***'").replace("B", "'***MASKED***#2'"))});
        QVERIFY(fix);
        QVERIFY(!written({masked},
                         {.fixes = {{u"fix"_s, u"orders.dlq"_s, u"boom"_s, fix->front()}},
                          .rules = MaskRules::builtIn() + MaskRules({u"from"_s}, {})})
                     .isEmpty());
        QCOMPARE(received().payload.bytes(), masked.payload.bytes());
        QCOMPARE(
            FileSummary::read(path(), false)->incident.causes.at(0).fixes.at(0).change.apply(original).value().bytes,
            real(edit));
    }

    void aMaskedValueIsNeverOverwrittenOrGuessed()
    {
        for (const char *edit : {"{'a':'x','b':'***MASKED***'}", "{'c':{'d':'***MASKED***'}}"})
            QCOMPARE(readEdit({.original = json("{'a':'***MASKED***','b':'***MASKED***'}"), .edited = json(edit)})
                         .transform_error([](const EditRejection &rejection) { return rejection.reason; }),
                     std::unexpected(NoFix::MaskedValue));
    }

    void maskedLinesAreImportedOnlyOnRequest()
    {
        const QByteArray payload = json("{'to':'a@example.org'}");
        QByteArrayList lines = written({message(payload), message(qCompress(payload).mid(4).toBase64()),
                                        message("{'blob':'" + payload.toBase64() + "'}"),
                                        message("{}", "boom", {{u"user"_s, payload.toBase64()}}), message("[]")},
                                       {.rules = MaskRules::builtIn()})
                                   .split('\n');
        QFile file(path());
        QVERIFY(file.open(QFile::WriteOnly) && file.write(lines.mid(1, 5).join('\n').append('\n')) > 0 && file.flush());
        const auto refused = importLetters({.file = path()}).value();
        QCOMPARE(refused.masked, 4);
        QCOMPARE(refused.plan.letters.size(), 1);
        QCOMPARE(importLetters({.file = path(), .acceptsMasked = true})->plan.letters.size(), 5);
    }

    void aNoteIsHandedOverOnlyWithItsQueue()
    {
        const CauseNotes notes{{causeNoteKey(u"boom"_s), {u"Safe to delete"_s}}};
        QVERIFY(!written({message("{}")}, {.notes = test::notesOn(u"other.dlq"_s, notes)}).contains("Safe"));
        QCOMPARE(FileSummary::read(path(), false)->incident.causes.at(0).note, CauseNote());
        QVERIFY(QFile::remove(path()));
        QVERIFY(written({message("{}")}, {.notes = test::notesOn({}, notes)}).contains("Safe"));
        QVERIFY(FileSummary::read(path(), false)->incident.causes.at(0).note.isUntied);
    }

    void aNoteUnderAnOlderSignatureIsHandedOver()
    {
        const SignatureNeed need = needSignatures(); // as the store does
        const DeadLetter letter
            = message("{}", "Traceback (most recent call last):\n  File \"app.py\", line 3, in run\nKeyError: 'sku'");
        const CauseNote note{u"Do not redrive"_s};
        QVERIFY(
            !written({letter},
                     {.notes = test::notesOn(
                          u"orders.dlq"_s, {{causeNoteKey(errorSignatures(letter.error).aliases.constLast()), note}})})
                 .isEmpty());
        QCOMPARE(FileSummary::read(path(), false)->incident.causes.at(0).note, note);
    }
};

QTEST_GUILESS_MAIN(TestPlantedValues)
#include "tst_plantedvalues.moc"
