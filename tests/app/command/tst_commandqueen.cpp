// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// The commands on Queen 2.x: headers, letters without a body, and encrypted queues.

#include "app/command/program.h"
#include "app/practice/practicerust.h"

#include <QDirIterator>

using namespace dlo::test;

class CommandQueenTest : public QObject, PracticeRust
{
    Q_OBJECT

    [[nodiscard]] Ended run(const Program &program, const QString &line) const
    {
        QStringList arguments = line.split(u' ');
        arguments.replaceInStrings(u"@"_s, program.path(u"file."_s));
        return program.run(arguments << u"--url"_s << m_broker->url().toString());
    }

    //! Contents of the program's files: journal, plans and exports.
    [[nodiscard]] static QByteArray filesOf(const Program &program)
    {
        QByteArray all;
        for (QDirIterator it(program.path(u"."_s), QDir::Files | QDir::Hidden, QDirIterator::Subdirectories);
             it.hasNext();) {
            QFile file(it.next());
            if (file.open(QIODevice::ReadOnly))
                all += file.readAll();
        }
        return all;
    }

private Q_SLOTS:
    void headersAreShownExportedAndRepublished()
    {
        begin(Profile::Raft27);
        const PracticeBroker::Headers headers{{"type", "order.paid"}, {"note", ""}};
        m_broker->addDeadLetter(u"orders"_s, u"p"_s, u"g"_s, u"t"_s, "1.10", u"boom"_s, headers);
        const Program program;
        for (const auto &line : {u"list orders --json"_s, u"show orders t"_s, u"export orders -"_s})
            QVERIFY2(run(program, line).out.contains("order.paid"), qPrintable(line));
        QCOMPARE(run(program, u"plan orders @plan --action republish"_s).code, 0);
        QCOMPARE(run(program, u"redrive @plan --run --allow all-groups"_s).code, 0);
        QCOMPARE(m_broker->messages(u"orders"_s).at(0).headers, headers);
        QCOMPARE(m_broker->deadLetters(), 0);
    }

    void aLetterWithoutItsBodyIsNeverSentAsNull()
    {
        begin(Profile::Raft27);
        m_broker->setBodyBudget(1);
        kill();
        const Program program;
        const auto recovered = run(program, u"show orders t-1"_s).out;
        QVERIFY(recovered.contains("The broker did not keep the body. This payload was recovered"));
        QVERIFY(recovered.contains(R"({"a": 1.10})"));
        m_broker->expireMessages(u"orders"_s);
        QVERIFY(run(program, u"show orders t-1"_s).out.endsWith("The broker did not keep the body.\n"));
        QVERIFY(run(program, u"list orders --json"_s).out.contains(R"("bodyNotKept":true,"payload":null)"));
        for (const auto &action : {u"republish"_s, u"replay"_s}) {
            QCOMPARE(run(program, u"plan orders @plan --overwrite --action "_s + action).code, 0);
            QCOMPARE(run(program, u"redrive @plan --run"_s).code, 6);
            QVERIFY(m_broker->messages(u"orders"_s).empty());
            QCOMPARE(m_broker->deadLetters(), 1);
        }
    }

    void decryptedTextStaysOffTheDisk()
    {
        begin(Profile::Raft2);
        QCOMPARE(post("/api/v1/configure", R"({"queue":"orders","options":{"encryptionEnabled":true}})").status(), 200);
        kill(u"billing"_s, R"({"pin":"top-secret"})", u"visible-id"_s);
        const Program program;
        QCOMPARE(run(program, u"export orders @export"_s).code, 0);
        QCOMPARE(run(program, u"plan orders @plan --action replay"_s).code, 0);
        QCOMPARE(run(program, u"redrive @plan --run --allow all-groups"_s).code, 0);
        QCOMPARE(m_broker->messages(u"orders"_s).at(0).payload, R"({"pin":"top-secret"})");
        const auto files = filesOf(program);
        QVERIFY(files.contains("visible-id"));
        QVERIFY(!files.contains("top-secret"));
    }

    void aDamagedRowOfAnEditedExportStays()
    {
        begin(Profile::Raft27);
        for (const QString &id : {u"7"_s, u"9007199254740993"_s})
            m_broker->addDeadLetter(u"orders"_s, id, u"billing"_s, id, R"({"qty":"2","id":)" + id.toUtf8() + '}',
                                    u"boom"_s);
        const Program program;
        QByteArray rows = run(program, u"export orders -"_s).out;
        rows.replace(R"(\"2\")", "2").replace("993}", "992}");
        QFile file(program.path(u"file.jsonl"_s));
        QVERIFY(file.open(QIODevice::WriteOnly) && file.write(rows) > 0 && file.flush());

        const QString redrive = u"redrive --queue orders --allow all-groups --edited-export @jsonl"_s;
        QVERIFY(
            run(program, redrive + u" --dry-run --allow damaged-edit"_s).out.contains("Changed: /qty in 2, /id in 1."));
        QVERIFY(run(program, redrive + u" --dry-run --json"_s)
                    .out.contains(R"("changedPaths":[{"path":"/qty","messages":1}])"));
        const Ended ended = run(program, redrive + u" --run"_s);
        QCOMPARE(ended.code, 6);
        QVERIFY2(ended.error.contains("Numbers were rounded: /id in 1."), ended.error.constData());
        QCOMPARE(m_broker->deadPayloads(u"orders"_s), std::vector{R"({"qty":"2","id":9007199254740993})"_ba});
        QCOMPARE(run(program, redrive + u" --run --allow damaged-edit"_s).code, 6); // the other row matches nothing now
        QCOMPARE(m_broker->deadLetters(), 0);
    }

    void anUnreadableRowMakesEveryCommandIncomplete()
    {
        begin(Profile::Pg16);
        m_broker->addDeadLetter(u"orders"_s, u"p"_s, u"billing"_s, u"bad"_s, "1e400", u"boom"_s);
        m_broker->addDeadLetter(u"orders"_s, u"q"_s, u"billing"_s, u"good"_s, "{}", u"boom"_s);
        const Program program;
        for (const QString &line : {u"list orders"_s, u"causes orders"_s, u"diagnose orders"_s, u"export orders -"_s,
                                    u"plan orders @plan --action replay --allow all-groups"_s,
                                    u"redrive --queue orders --allow all-groups --dry-run"_s,
                                    u"redrive --queue orders --allow all-groups --run"_s}) {
            const Ended ended = run(program, line);
            QVERIFY2(ended.code == 6 && ended.error.contains("could not be read"),
                     qPrintable(line + QString::fromUtf8(ended.error)));
        }
        QCOMPARE(m_broker->deadLetters(), 1);
    }

    void anUnreadableEncryptionSettingIsReportedAsUnknown()
    {
        begin(Profile::Raft2);
        kill(u"billing"_s, R"("top-secret")");
        for (const QByteArray path : {R"("/api/v1/resources/queues")", R"("/api/v1/resources/queues/orders")"})
            QCOMPARE(post("/_practice/fault", R"({"fault":"forbidden","times":100,"path":)" + path + '}').status(),
                     200);
        const Program program;
        QVERIFY(run(program, u"show orders t-1"_s).out.contains("encryption unknown"));
        const auto exported = run(program, u"export orders -"_s).out;
        QVERIFY(exported.contains(R"("protectionAssumed":true)"));
        QVERIFY(!exported.contains("top-secret"));
    }
};

QTEST_GUILESS_MAIN(CommandQueenTest)
#include "tst_commandqueen.moc"
