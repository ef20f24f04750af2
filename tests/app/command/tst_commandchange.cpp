// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrivefixture.h"

#include "triage/repair/editreadings.h"
#include "redrive/plan/planreader.h"
#include "redrive/plan/planwriter.h"
#include "support/savedforms.h"

#include <csignal>

using namespace Qt::StringLiterals;
using namespace dlo;

//! Changes given to `plan` that cannot be used, or that do not fit a payload.
class TestCommandChange : public QObject, test::CommandRedriveFixture
{
    Q_OBJECT

    [[nodiscard]] QString fileWith(const QByteArray &text) const
    {
        QFile file(m_program->path(u"change.json"_s));
        [&] { QVERIFY(file.open(QIODevice::WriteOnly) && file.write(text) == text.size()); }();
        return file.fileName();
    }

private Q_SLOTS:
    void init()
    {
        serve();
        bury(1);
    }

    void theCauseIsNamed_data()
    {
        QTest::addColumn<QString>("option");
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QByteArray>("said");
        const auto row = [](const char *name, const QString &option, const QByteArray &text, const QByteArray &said) {
            QTest::newRow(name) << option << text << said;
        };
        row("JSON Patch as merge patch", u"--merge-patch"_s, R"([{"op":"remove","path":"/v"}])", "Use --json-patch.");
        row("merge patch as JSON Patch", u"--json-patch"_s, R"({"v":3})", "Use --merge-patch.");
        row("scalar", u"--merge-patch"_s, "\n 3", "line 2, column 2: A JSON Merge Patch must be an object");
        row("saved", u"--change"_s, R"({"version":1,"kind":"mergePatch","text":"3"})", "must be an object");
        row("syntax", u"--merge-patch"_s, "{\"v\":3,\n}", "change.json\", line 1, column 7: Trailing comma");
        row("comment", u"--merge-patch"_s, "{\n// why\n}", "line 2, column 1: JSON does not allow comments");
        row("pointer", u"--json-patch"_s, "[\n{\"op\":\"remove\",\"path\":\"v\"}]", "line 2, column 23: Operation 1");
    }
    void theCauseIsNamed()
    {
        QFETCH(const QString, option);
        QFETCH(const QByteArray, text);
        QFETCH(const QByteArray, said);
        const auto ended = plan(u"republish"_s, {option, fileWith(text)});
        QCOMPARE(ended.code, 8);
        QVERIFY2(ended.error.contains(said), ended.error.constData());
        QVERIFY(!QFile::exists(m_plan));
    }

    void patchAndPlanComeFromStandardInput()
    {
        const auto piped = [this](const QStringList &words, const QByteArray &input) {
            const auto process = m_program->start(words + m_url);
            process->write(test::fromPowerShell(input));
            process->closeWriteChannel();
            return test::Program::ended(*process);
        };
        const QByteArray patch = u"{\n \"v\": \"café\"\n}\n"_s.toUtf8();
        QCOMPARE(
            piped({u"plan"_s, u"refunds"_s, m_plan, u"--action=republish"_s, u"--merge-patch"_s, u"-"_s}, patch).code,
            0);
        const auto written = userfile::read(m_plan, {.limit = 1 << 20});
        QVERIFY(written);
        QCOMPARE(piped({u"redrive"_s, u"-"_s, u"--run"_s}, *written).code, 0);
        QCOMPARE(messages().size(), size_t(1));
        QCOMPARE(messages().front().payload, u"{\"n\":0,\"v\":\"café\"}"_s.toUtf8());
    }

    void aSignalEndsTheWaitForStandardInput()
    {
        const auto process = m_program->start(QStringList{u"redrive"_s, u"-"_s, u"--run"_s} + m_url);
        process->write(QByteArray(1 << 20, ' ')); // more than a pipe holds
        QTRY_COMPARE_WITH_TIMEOUT(process->bytesToWrite(), 0, 30'000);
        ::kill(pid_t(process->processId()), SIGTERM);
        QCOMPARE(test::Program::ended(*process).code, 128 + SIGTERM);
    }

    void aFileWithoutACertificateIsNoOutage()
    {
        const auto ended = m_program->run({u"queues"_s, u"--url"_s, m_url.last().replace("http:"_L1, "https:"_L1),
                                           u"--ca-file"_s, fileWith("nothing")});
        QCOMPARE(ended.code, 8);
        QVERIFY2(ended.error.contains("No valid certificate"), ended.error.constData());
    }

    void aPayloadOfAnotherShapeStays()
    {
        m_broker->addDeadLetter(u"refunds"_s, u"9"_s, u"g"_s, u"pointer"_s, R"(["pointer",{"key":"k"}])", u"e"_s);
        QCOMPARE(plan(u"republish"_s, {u"--merge-patch"_s, fileWith(R"({"v":3})")}).code, 0);
        QCOMPARE(redrive().code, 6);
        QCOMPARE(messages().size(), size_t(1));
        QCOMPARE(messages().front().payload, R"({"n":0,"v":3})");
        QCOMPARE(m_broker->deadPayloads(u"refunds"_s), std::vector{R"(["pointer",{"key":"k"}])"_ba});
    }

    void aFixAppliesThroughDecodersAndKeepsItsValuesOffTheDisk()
    {
        const auto wrapped
            = [](int version) -> QByteArray { return "\"{\\\"v\\\": " + QByteArray::number(version) + "}\""; };
        m_broker->addDeadLetter(u"refunds"_s, u"8"_s, u"g"_s, u"seven"_s, wrapped(7), u"e"_s);
        m_broker->addDeadLetter(u"refunds"_s, u"9"_s, u"g"_s, u"eight"_s, wrapped(8), u"e"_s);
        const auto fix = readEdit(
            {.original = wrapped(7), .edited = wrapped(3), .decoders = {DecoderId::JsonInString}, .decrypted = true});
        const QString file = fileWith(fix.value().front().toJson());
        const auto unasked = plan(u"republish"_s, {u"--change"_s, file});
        QVERIFY2(unasked.code != 0 && unasked.error.contains("--decrypted"), unasked.error.constData());
        QVERIFY(!QFile::exists(m_plan));

        QCOMPARE(plan(u"republish"_s, {u"--change"_s, file, u"--decrypted"_s}).code, 0);
        const auto ended = redrive();
        QCOMPARE(ended.code, 6);
        QCOMPARE(sumOf(ended)["refused"_L1].toInt(), 2);
        QCOMPARE(messages().size(), size_t(1));
        QCOMPARE(messages().front().payload, wrapped(3));
        QCOMPARE(m_broker->deadLetters(u"refunds"_s), 2);
    }

    void aStoredPlanThatWouldDiscardOpensAndRefuses()
    {
        QCOMPARE(plan(u"republish"_s).code, 0);
        auto stored = openPlan({.file = m_plan});
        QVERIFY(stored);
        stored->head.change = Change::fromJson(R"({"version":1,"kind":"mergePatch","text":"[1]"})").value();
        QVERIFY(!writePlan({.file = m_plan, .replace = true, .plan = *stored}).error);
        const auto ended = redrive();
        QCOMPARE(ended.code, 6);
        QCOMPARE(sumOf(ended)["refused"_L1].toInt(), 1);
        QVERIFY(messages().empty());
        QCOMPARE(m_broker->deadLetters(u"refunds"_s), 1);
    }
};

QTEST_GUILESS_MAIN(TestCommandChange)
#include "tst_commandchange.moc"
