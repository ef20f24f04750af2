// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/kafkaletter.h"
#include "brokers/rabbitmq/rabbitheaders.h"
#include "base/json/jsontext.h"
#include "redrive/plan/importtarget.h"

#include "importsamples.h"
#include "plansamples.h"

#include "models/messages/exchange/lettersamples.h"

#include <QStringEncoder>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

//! A file in any format becomes a plan to publish what is in it.
class TestLettersImport : public QObject
{
    Q_OBJECT

    QTemporaryDir m_dir;

    QString path() const { return m_dir.filePath(u"letters.jsonl"_s); }
    static std::vector<DeadLetter> some()
    {
        return {test::fullLetter(), test::numbered(2, "{\"a\":1.10}"), test::numbered(3, "\xff\xfe")};
    }
    std::expected<ImportedLetters, ImportFault> read(const QByteArray &content, ImportRequest request = {}) const
    {
        test::put(path(), content);
        request.file = path();
        return importLetters(request);
    }
    static QByteArrayList payloads(const ImportedLetters &imported)
    {
        QByteArrayList all;
        for (const DeadLetter &letter : imported.plan.letters)
            all.append(imported.plan.redrivePlan().wholeOf(letter)->payload.bytes());
        return all;
    }
    static QString places(const ImportedLetters &imported)
    {
        QStringList all;
        for (const FileFault &fault : imported.rejected)
            all.append(u"%1:%2"_s.arg(fault.line).arg(fault.column));
        return all.join(u' ');
    }
    static QByteArray changed(QByteArray text, const char *from, const char *to) { return text.replace(from, to); }

private Q_SLOTS:
    void everyByteComesBack_data()
    {
        QTest::addColumn<qint64>("held");
        QTest::newRow("in memory") << planfile::payloadsHeld;
        QTest::newRow("spooled") << qint64(0);
    }
    void everyByteComesBack()
    {
        QFETCH(const qint64, held);
        const auto imported = read(test::fileOf(some()), {.payloadsHeld = held});
        QVERIFY(imported && imported->ending.isWhole());
        QVERIFY(QFile::remove(path()));
        const auto plan = imported->plan.redrivePlan();
        QCOMPARE(plan.action, RedriveAction::Push);
        QVERIFY(!plan.to);
        QCOMPARE(bool(plan.whole), held == 0);
        QCOMPARE(imported->plan.head.source, test::sampleHead().source);
        for (size_t i = 0; i < 3; ++i)
            QCOMPARE(test::difference(*plan.wholeOf(plan.letters[i]), some()[i]), QString());
    }

    void exportsAsPeopleSaveThem_data()
    {
        QTest::addColumn<QByteArray>("content");
        QTest::addColumn<int>("letters");
        QTest::addColumn<bool>("isWhole");
        const QByteArray file = test::fileOf(some());
        const QByteArrayList lines = file.trimmed().split('\n');
        QByteArray pretty;
        for (const QByteArray &line : lines)
            pretty += jsontext::indent(line).value() + '\n';
        QStringEncoder utf16(QStringEncoder::Utf16LE, QStringEncoder::Flag::WriteBom);
        QTest::newRow("Notepad") << QByteArray("\xEF\xBB\xBF" + changed(file, "\n", "\r\n\r\n")) << 3 << true;
        QTest::newRow("PowerShell") << QByteArray(utf16(QString::fromUtf8(changed(file, "\n", "\r\n")))) << 3 << true;
        QTest::newRow("list --json") << lines.sliced(1, 3).join('\n') << 3 << true;
        QTest::newRow("jq") << pretty << 3 << false;
        QTest::newRow("jq -s") << QByteArray('[' + lines.join(",\n") + ']') << 3 << true;
        QTest::newRow("deleted line") << (lines.first(3) + lines.last(1)).join('\n') << 2 << false;
        QTest::newRow("no end") << lines.first(3).join('\n') << 2 << false;
        QTest::newRow("twice") << QByteArray(file + file) << 3 << false;
    }
    void exportsAsPeopleSaveThem()
    {
        QFETCH(const QByteArray, content);
        const auto imported = read(content);
        QVERIFY(imported);
        QCOMPARE(imported->format.id(), u"export"_s);
        QCOMPARE(places(*imported), QString());
        QTEST(int(imported->plan.letters.size()), "letters");
        QTEST(imported->ending.isWhole(), "isWhole");
        for (size_t i = 0; i < imported->plan.letters.size(); ++i)
            QCOMPARE(test::difference(imported->plan.letters[i], some()[i]), QString());
    }

    void changedPayloadsNeedConfirmation()
    {
        const QByteArray content = changed(test::fileOf(some()), "1.10}", "1.11}");
        const std::vector<ChangedPayload> expected{{3, some()[1].transactionId}};
        const auto asked = read(content);
        QCOMPARE(asked->changed, expected);
        QVERIFY(!payloads(*asked).contains("{\"a\":1.11}"));
        QCOMPARE(asked->plan.letters.size(), 2U);
        const auto taken = read(content, {.acceptsChanges = true});
        QCOMPARE(taken->changed, expected);
        QCOMPARE(payloads(*taken).value(1), "{\"a\":1.11}");
    }

    void formats_data()
    {
        QTest::addColumn<QByteArray>("content");
        QTest::addColumn<QString>("format");
        QTest::addColumn<QByteArrayList>("payloads");
        QTest::addColumn<QString>("rejected");
        const auto row = [](const char *name, const QByteArray &content, const char *format,
                            const QByteArrayList &payloads, const char *rejected = "") {
            QTest::newRow(name) << content << QString::fromUtf8(format) << payloads << QString::fromUtf8(rejected);
        };
        row("lines", "{\"a\": 1.10}\n\n  1e400 \n\"\\u00e9\"", "jsonl", {"{\"a\": 1.10}", "1e400", "\"\\u00e9\""});
        row("commas in strings", "\"a,b\"\n\"c\"\n", "jsonl", {"\"a,b\"", "\"c\""});
        row("lines of arrays", "[1,2]\n[3]\n", "jsonl", {"[1,2]", "[3]"});
        row("joined", "{\"a\":\"}\\\"\"}{}", "jsonl", {"{\"a\":\"}\\\"\"}", "{}"});
        row("bad lines", "{\"a\":\n{\"b\":\"x\n1\n{\"é\":1,}\n{},\n\"\xe9\"\n2", "jsonl", {"1", "2"},
            "2:6 4:7 5:3 6:2");
        const QByteArray unindented = "{\"items\":[\n{\"sku\":1},\n{\"sku\":2}\n]}";
        row("not indented", unindented + "\n{}", "jsonl", {unindented, "{}"});
        row("no fragments", "{\n \"a\": 1},\n \"b\":\n  {\"c\": 2}\n}\n{}\n", "jsonl", {"{}"}, "2:9");
        row("array", "[ {\"a\" : 1.10},\n\"x,]\", [\n1], null ]", "array",
            {"{\"a\" : 1.10}", "\"x,]\"", "[\n1]", "null"});
        row("envelope among payloads", "{}\n" + test::sqsDump, "jsonl", {"{}"}, "2:1");
        row("array of envelopes among payloads", "{}\n[{\"MessageId\":\"a\",\"ReceiptHandle\":\"h\",\"Body\":\"x\"}]",
            "jsonl", {"{}"}, "2:1");
        row("sqs", test::sqsDump + "{}\n" + changed(test::sqsDump, "m-1", "m-2") + test::sqsDump, "sqs",
            {"hello", "hello"});
        row("sqs --query", "[{\"MessageId\":\"a\",\"ReceiptHandle\":\"h\",\"Body\":\"x\"},\n{\"Body\":1}]", "sqs",
            {"x"}, "2:1");
        row("sqs, edited", changed(test::sqsDump, "hello", "hullo"), "sqs", {});
        const QByteArray binary("\xff\0", 2);
        row("rabbitmq", "[]\n" + test::rabbitDump, "rabbitmq", {"{\"a\": 1.10}", binary});
        row("rabbitmq, truncated", changed(test::rabbitDump, ":11,", ":50000,"), "rabbitmq", {binary}, "1:2");
        row("kcat", test::kcatDump + "% Reached end of topic\n", "kcat", {binary + '\xc3', ""}, "3:1");
        row("kcat after jq", changed(changed(test::kcatDump, "\xff", "\xef\xbf\xbd"), "\xc3", ""), "kcat", {""}, "1:1");
        row("kcat -s avro", changed(test::kcatDump, "\"payload\":null", "\"payload\":{}"), "kcat", {binary + '\xc3'},
            "2:1");
    }
    void formats()
    {
        QFETCH(const QByteArray, content);
        const auto imported = read(content, {.payloadsHeld = 8});
        QVERIFY2(imported, imported ? "" : qPrintable(imported.error().where.sentence()));
        QTEST(imported->format.id(), "format");
        QTEST(payloads(*imported), "payloads");
        QTEST(places(*imported), "rejected");
    }

    void theFormatCanBeOverridden()
    {
        const auto as = [this](const char *id, const QByteArray &content) {
            return payloads(read(content, {.format = ImportFormat::withId(QString::fromUtf8(id))}).value());
        };
        QCOMPARE(as("jsonl", test::sqsDump), QByteArrayList{test::sqsDump.trimmed()});
        QCOMPARE(as("jsonl", "[1,2]"), QByteArrayList{"[1,2]"});
        QCOMPARE(as("array", "[1,2]\n[3]"), (QByteArrayList{"1", "2", "3"}));
    }

    void dumpsKeepHeadersAndSources()
    {
        const DeadLetter sqs = read(test::sqsDump)->plan.letters[0];
        QCOMPARE(sqs.home(), (Destination{u"orders.fifo"_s, u"g-7"_s}));
        QCOMPARE(sqs.headers,
                 (std::vector<Header>{{u"tenant"_s, u"String"_s, "acme"}, {u"blob"_s, u"Binary"_s, "\xff\1"}}));
        const DeadLetter rabbit = read(test::rabbitDump)->plan.letters[0];
        QCOMPARE(rabbit.sourceQueue, u"orders"_s);
        QVERIFY(std::ranges::contains(rabbit.headers, Header{u"b"_s, u"bytes"_s, "\xff\1"}));
        QVERIFY(std::ranges::contains(rabbit.headers, Header{u"message_id"_s, u"property"_s, "m-1"}));
        const auto kafka = read(test::kcatDump)->plan.letters;
        QCOMPARE(kafka[0].home(), (Destination{u"pay"_s, u"2"_s}));
        const auto record = kafka::toRecord({}, kafka[0].headers).value();
        QCOMPARE(record.key, "k"_ba);
        QCOMPARE(record.headers.at(1).value, QByteArray("\0\0\0\2", 4));
        QVERIFY(!record.headers.at(2).value);
        QVERIFY(hasNullPayload(kafka[1]));
    }

    void onlyTheSameFileHasTheSameIds()
    {
        const auto first = read("{}\n{}\n")->plan.letters;
        QVERIFY(first.key(0) != first.key(1));
        QCOMPARE(read("\xEF\xBB\xBF{}\r\n\r\n{}")->plan.letters.key(1), first.key(1));
        QVERIFY(read("{}\n{}\n1\n")->plan.letters.key(0) != first.key(0));
        const QString position = read(test::kcatDump)->plan.letters[0].rowId;
        QVERIFY(read(changed(test::kcatDump, "pay.DLT", "other"))->plan.letters[0].rowId != position);
        const auto twice = read(test::sqsDump + test::sqsDump + changed(test::sqsDump, "hello", "x"));
        QCOMPARE(twice->repeated, 1);
        QCOMPARE(twice->ending.problems, 1);
    }

    void aMessageWithoutASourceNeedsADestination()
    {
        ImportTarget target{.can = {.deadLetterQueues = true}};
        const auto without = [&](const QByteArray &content) { return target.fit(read(content).value()).withoutSource; };
        QCOMPARE(without("1\n2\n"), 2);
        QCOMPARE(without(test::sqsDump), 0);
        QCOMPARE(without(test::rabbitDump), 1);
        QCOMPARE(without(test::kcatDump), 1);
        DeadLetter letter{.rowId = u"1"_s, .address = {.queue = u"pay.DLT"_s}, .payload = Slice::of("x")};
        QCOMPARE(without(test::fileOf({letter})), 1);
        letter.address = {.queue = u"orders"_s, .group = u"billing"_s};
        QCOMPARE(without(test::fileOf({letter})), 0);
        target.marks.insert(u"pay.DLT"_s, u"pay"_s);
        QCOMPARE(without(test::kcatDump), 0);
    }

    void headersGetTheTypesOfTheDestination()
    {
        for (const HeaderRules &rules : {rabbitmq::amqpHeaderRules(), kafka::kafkaHeaderRules()}) {
            for (const QByteArray &dump : {test::sqsDump, test::rabbitDump}) {
                const auto headers = ImportTarget{.can = {.headers = rules}}.fit(*read(dump)).plan.letters[0].headers;
                QVERIFY(headerrules::problems(rules, headers, headers).empty());
                QVERIFY(std::ranges::contains(headers, "\xff\1"_ba, &Header::value));
            }
        }
        const auto elsewhere = ImportTarget().fit(*read(test::rabbitDump)).plan.letters[0].headers;
        QCOMPARE(elsewhere.size(), 2U); // the message's own property and header
        const auto bare = ImportTarget{.dropsHeaders = true}.fit(*read(test::kcatDump)).plan.letters;
        QVERIFY(bare[0].headers.empty());
        QVERIFY(hasNullPayload(bare[1]));
    }

    void refusedFiles_data()
    {
        QTest::addColumn<QByteArray>("content");
        QTest::addColumn<QString>("code");
        QTest::addColumn<QString>("words");
        const auto row = [](const char *name, const QByteArray &content, const char *code, const char *words) {
            QTest::newRow(name) << content << QString::fromUtf8(code) << QString::fromUtf8(words);
        };
        row("empty", " \n", "letters-empty", "empty");
        row("CSV", "id,queue\n1,orders\n", "letters-other", "is CSV");
        row("quoted CSV", "\"id\";\"queue\"\r\n1;2\r\n", "letters-other", "is CSV");
        row("text", "no messages\n", "letters-other", "line 1, column 1");
        row("plan", test::planOf(m_dir.filePath(u"plan"_s), test::fullHead(), some()), "plan-file", "is a plan");
        row("newer", "{\"format\":\"dead-letter-office/letters\",\"version\":2}", "letters-newer", "newer");
        row("cut head", test::fileOf({}).first(50), "letters-cut", "truncated");
        row("cut array", "[1,\n2", "file-content", "line 2, column 2: The file ends");
        row("trailing comma", "[1,\n]", "file-content", "line 2, column 1: Expected a value");
        row("missing comma", "[{} {}]", "file-content", "column 5: Expected a comma");
        row("bad element", "[1,\n {a:1}]", "file-content", "line 2, column 3");
        row("two arrays", "[\n1]\n[2]", "letters-other", "several arrays");
        row("too many", "1\n2\n3\n4\n", "plan-too-many-letters", "line 4: The file exceeds the limit of 3 messages");
    }
    void refusedFiles()
    {
        QFETCH(const QByteArray, content);
        QFETCH(const QString, words);
        const auto imported = read(content, {.mostLetters = 3});
        QVERIFY(!imported);
        QTEST(imported.error().code, "code");
        const QString sentence = imported.error().where.sentence();
        QVERIFY2(sentence.contains(path()) && sentence.contains(words), qPrintable(sentence));
    }

    void otherRefusals()
    {
        QCOMPARE(read("1", {.mostHeld = 10}).error().code, u"plan-too-large"_s);
        QCOMPARE(importLetters({.file = m_dir.path()}).error().code, u"file-is-folder"_s);
        QCOMPARE(importLetters({.file = m_dir.filePath(u"none"_s)}).error().code, u"file-not-read"_s);
    }
};

QTEST_GUILESS_MAIN(TestLettersImport)
#include "tst_lettersimport.moc"
