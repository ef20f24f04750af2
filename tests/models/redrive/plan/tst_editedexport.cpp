// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "payload/fields/maskmarker.h"
#include "messages/exchange/letterline.h"
#include "redrive/plan/editedexport.h"
#include "redrive/plan/savedplan.h"
#include "support/fakebroker.h"

#include <QFile>
#include <QTemporaryDir>
#include <QTest>

using namespace dlo;
using namespace Qt::StringLiterals;

class TestEditedExport : public QObject
{
    Q_OBJECT

    static DeadLetter with(DeadLetter letter, const QByteArray &payload)
    {
        letter.payload = Slice::of(payload);
        return letter;
    }

    static DeadLetter listed(int number) { return with(test::sampleLetter(number), R"({"qty":"1"})"); }
    static QByteArray row(int number, const QByteArray &payload)
    {
        return letterline::write(with(listed(number), payload)).trimmed();
    }

    std::expected<EditedExport::Fix, FileFault> fixOf(const QByteArrayList &rows,
                                                      const std::vector<DeadLetter> &letters)
    {
        QFile file(m_dir.filePath(u"edited.jsonl"_s));
        if (!file.open(QIODevice::WriteOnly) || file.write(rows.join('\n')) < 0 || !file.flush())
            return std::unexpected(FileFault());
        return EditedExport::read(file.fileName(), userfile::Source::RegularFile)
            .and_then([&](const EditedExport &edited) { return edited.fixFor(letters, {}); });
    }

    static QByteArray sent(const Change &change, const DeadLetter &letter)
    {
        const SavedPlan plan{.head = {.action = RedriveAction::Republish, .change = change}};
        return plan.redrivePlan()
            .requestFor(letter, {})
            .transform([](const RedriveRequest &request) { return request.payload; })
            .value_or("refused");
    }

    QTemporaryDir m_dir;

private Q_SLOTS:
    void eachMessageGetsItsOwnBytes()
    {
        const std::vector letters{listed(1), listed(2), listed(3), listed(4)};
        const auto fix
            = fixOf({row(2, R"({"qty": 2.50})"), row(1, R"({"qty":1})"), row(3, R"({ "qty": "1" })")}, letters);
        QVERIFY(fix && fix->problems.empty());
        QCOMPARE(fix->letters.size(), 2U);
        QCOMPARE(fix->unchanged, 1);
        QVERIFY(fix->change.toJson().startsWith(R"({"version":7,"steps":[{"kind":"payloads")"));
        const Change stored = Change::fromJson(fix->change.toJson()).value();
        QCOMPARE(sent(stored, letters[0]), R"({"qty":1})");
        QCOMPARE(sent(stored, letters[1]), R"({"qty": 2.50})");
        QCOMPARE(sent(stored, letters[3]), "refused");
    }

    void equalJsonIsAnEditOnlyInTheFaultyField()
    {
        std::vector letters{with(listed(1), R"({"qty":2.0,"to":"Zoë","p":1.50})"), with(listed(2), R"({"qty":2.0})")};
        letters[0].error = letters[1].error
            = u"json: cannot unmarshal number 2.0 into Go struct field Order.qty of type int"_s;
        const auto fix
            = fixOf({row(1, "{\"qty\": 2.0, \"to\": \"Zo\\u00eb\", \"p\": 1.5}"), row(2, R"({"qty":2})")}, letters);
        QCOMPARE(fix.value().unchanged, 1);
        QCOMPARE(sent(fix->change, letters[1]), R"({"qty":2})");
    }

    void aBadRowLeavesItsMessage_data()
    {
        QTest::addColumn<QByteArrayList>("rows");
        QTest::addColumn<QString>("reason");
        const auto add = [](const char *reason, const QByteArrayList &rows) {
            QTest::newRow(reason) << rows << QString::fromUtf8(reason);
        };
        add("masked values", {row(2, R"({"qty":1,"name":")" + maskmarker::numbered(1) + R"("})")});
        add("matches none", {row(9, "{}")});
        add("several rows", {row(2, R"({"qty":1})"), row(2, R"({"qty":2})")});
        add("not valid JSON", {row(2, R"({"qty":)")});
        add("no payload", {letterline::write(listed(2), letterline::PayloadUse::LeftOut).trimmed()});
        add("payload", {row(2, "x").replace(R"("payload":"x")", R"("payload":{"qty":1})")});
    }

    void aBadRowLeavesItsMessage()
    {
        QFETCH(QByteArrayList, rows);
        QFETCH(QString, reason);
        const auto fix = fixOf(QByteArrayList{row(1, R"({"qty":1})")} + rows, {listed(1), listed(2)});
        QVERIFY(fix);
        QCOMPARE(fix->letters.size(), 1U);
        QCOMPARE(sent(fix->change, listed(2)), "refused");
        QCOMPARE(std::ssize(fix->problems), rows.size());
        QCOMPARE(fix->problems.front().line, 2);
        QVERIFY2(fix->problems.front().detail.contains(reason), qPrintable(fix->problems.front().detail));
    }

    void whatTheEditorCannotChange_data()
    {
        QTest::addColumn<QByteArray>("payload");
        QTest::addColumn<QByteArray>("inserted");
        QTest::newRow("binary") << "\xff\0\1\2"_ba << "\xfe\0"_ba;
        QTest::newRow("large") << QByteArray("[\"" + QByteArray(4'200'000, 'x') + "\"]") << "y"_ba;
    }

    void whatTheEditorCannotChange()
    {
        QFETCH(QByteArray, payload);
        QFETCH(QByteArray, inserted);
        const DeadLetter message = with(listed(1), payload);
        const QByteArray edited = payload.insert(3, inserted);
        const Change stored = Change::fromJson(fixOf({row(1, edited)}, {message}).value().change.toJson()).value();
        QVERIFY(sent(stored, message) == edited);
    }

    void decodedTextIsEncodedAgain()
    {
        const DeadLetter letter = with(listed(1), R"({"qty":"1","note":"enough to be recognised"})"_ba.toBase64());
        QByteArray line = letterline::write(letter).trimmed();
        letterline::addDecoded(line, R"({"qty":111,"note":"enough to be recognised"})");
        QCOMPARE(QByteArray::fromBase64(sent(fixOf({line}, {letter}).value().change, letter)),
                 R"({"qty":111,"note":"enough to be recognised"})");
    }

    void decryptedPayloadsMarkTheChange()
    {
        DeadLetter letter = listed(1);
        letter.protection = Protection::DecryptedHere;
        QVERIFY(fixOf({letterline::write(with(letter, "{}")).trimmed()}, {letter})
                    .value()
                    .change.specification()
                    .decrypted);
    }

    void aFileThatWasCutOffIsReported()
    {
        const QByteArray head = letterline::writeHead({}).trimmed();
        const auto fix = fixOf({head, row(1, R"({"qty":1})")}, {listed(1), listed(2)});
        QCOMPARE(fix.value().letters.size(), 1U);
        QCOMPARE(fix->problems.size(), 1U);
        QVERIFY(fix->problems.front().detail.contains(u"cut off"));
    }

    void otherFilesAreRefused()
    {
        QVERIFY(fixOf({R"({"qty":1})"}, {listed(1)}).error().detail.contains(u"not an export"));
    }

    void theStepStandsAloneAndNeedsItsVersion()
    {
        QVERIFY(!Change::of({.steps = {step::Payloads(), step::Convert{u"/qty"_s}}}));
        QVERIFY(!Change::fromJson(
            R"({"version":6,"kind":"payloads","payloads":[{"message":"a","text":""},{"message":"a","text":""}]})"));
    }
};

QTEST_GUILESS_MAIN(TestEditedExport)
#include "tst_editedexport.moc"
