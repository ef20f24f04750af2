// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrivefixture.h"

#include "app/practice/rawclient.h"
#include "support/sqsstub.h"

#include <QDir>
#include <QSignalSpy>

using namespace Qt::StringLiterals;
using namespace dlo;
using practice::Fault;
using test::Ended;

//! `resolve --as`, after runs whose responses were lost.
class TestCommandSettle : public QObject, test::CommandRedriveFixture
{
    Q_OBJECT

    std::unique_ptr<test::SqsStub> m_sqs;
    const QString m_trace = u"Root=1-5f000000-0123456789abcdef01234567;Sampled=1"_s;

    //! Runs the event loop meanwhile, from which the SQS stub answers.
    [[nodiscard]] Ended command(const QString &line) const
    {
        const auto process = m_program->start(line.split(u' ').replaceInStrings(u"PLAN"_s, m_plan) + m_url);
        QSignalSpy finished(process.get(), &QProcess::finished);
        [&] { QVERIFY(finished.wait(60'000)); }();
        return {process->exitCode(), process->readAllStandardOutput(), process->readAllStandardError()};
    }
    [[nodiscard]] qsizetype unfinished() const
    {
        return m_program->run({u"journal"_s, u"--unfinished"_s, u"--json"_s}).lines().size();
    }
    //! For the next request to \a path only: the probe of the connection must not meet it.
    void arm(const QByteArray &fault, const QByteArray &path = "/api/v1/push") const
    {
        const QByteArray body = "{\"fault\":\"" + fault + "\",\"path\":\"" + path + "\"}";
        QCOMPARE(test::ask(quint16(m_broker->url().port()), "POST", "/_practice/fault", body).status(), 200);
    }
    //! A run of its own for one letter of bury(), which ends in doubt.
    void republishInDoubt(int letter)
    {
        QCOMPARE(command(u"plan refunds PLAN --overwrite --action republish --id letter-%1"_s.arg(letter)).code, 0);
        arm("commit-then-drop");
        QCOMPARE(command(u"redrive PLAN --run"_s).code, 7);
    }
    //! Three letters whose sends got no response.
    void loseSqsResponses(bool carriedOut)
    {
        m_sqs = std::make_unique<test::SqsStub>();
        m_sqs->add(u"orders"_s, u"orders-dlq"_s);
        m_sqs->add(u"orders-dlq"_s);
        for (int i = 0; i < 3; ++i)
            m_sqs->put(u"orders-dlq"_s, u"m-%1"_s.arg(i), u"{\"n\":%1}"_s.arg(i));
        m_sqs->queue(u"orders-dlq"_s).messages.front().trace = m_trace;
        m_program->save({{.id = u"id"_s,
                          .name = u"sqs"_s,
                          .kind = u"sqs"_s,
                          .url = m_sqs->url(),
                          .credentialKind = CredentialKind::Ambient}});
        m_program->set(u"AWS_ACCESS_KEY_ID"_s, u"AKIDEXAMPLE"_s);
        m_program->set(u"AWS_SECRET_ACCESS_KEY"_s, u"hush-hush-hush"_s);
        m_url = {u"--connection"_s, u"sqs"_s};
        QCOMPARE(command(u"plan orders-dlq PLAN --action republish"_s).code, 0);
        m_sqs->fault(u"SendMessage"_s, {.carriedOut = carriedOut}, 3);
        QCOMPARE(command(u"redrive PLAN --run"_s).code, 7);
    }
    [[nodiscard]] QStringList bodies(const QString &queue) const
    {
        QStringList found;
        for (const auto &message : m_sqs->queue(queue).messages)
            found.append(message.body);
        found.sort();
        return found;
    }
    static QStringList allBodies() { return {u"{\"n\":0}"_s, u"{\"n\":1}"_s, u"{\"n\":2}"_s}; }

private Q_SLOTS:
    void messagesAreNamedBesideTheirIds()
    {
        serve();
        m_broker->addDeadLetter(u"refunds"_s, u"0"_s, u"g"_s, u"letter-0"_s, R"({"orderId":"ORD-8812"})", u"broken"_s);
        const QJsonObject listed = object(command(u"list refunds --json"_s).lines().value(0));
        QCOMPARE(listed[u"name"].toString(), u"ORD-8812"_s);
        QCOMPARE(listed[u"nameField"].toString(), u"/orderId"_s);
        QVERIFY(command(u"list refunds"_s).out.contains("  ORD-8812  "));
        QCOMPARE(command(u"plan refunds PLAN --action republish"_s).code, 0);
        QVERIFY(command(u"redrive PLAN --dry-run"_s).out.contains("  ORD-8812  "));
        arm("commit-then-drop");
        QCOMPARE(object(command(u"redrive PLAN --run --json"_s).lines().value(0))[u"name"].toString(), u"ORD-8812"_s);
        QVERIFY(m_program->run({u"journal"_s, u"--unfinished"_s}).out.contains("  ORD-8812"));
        QVERIFY(command(u"resolve --all"_s).out.contains("  ORD-8812  "));
    }

    void init()
    {
        serve();
        bury(3);
    }

    void sentOnSqs()
    {
        loseSqsResponses(true);
        QCOMPARE(command(u"resolve --all"_s).code, 7); // the broker cannot tell
        QCOMPARE(unfinished(), 3);
        QCOMPARE(bodies(u"orders-dlq"_s), allBodies());
        const Ended ended = command(u"resolve --all --as sent --json"_s);
        QVERIFY2(ended.code == 0, (ended.out + ended.error).constData());
        QCOMPARE(ended.lines().size(), 3);
        QCOMPARE(object(ended.lines().constFirst())["outcome"_L1].toString(), u"done"_s);
        QCOMPARE(object(ended.errorLines().constFirst())["warning"_L1]["code"_L1].toString(), u"settled-as-sent"_s);
        QCOMPARE(object(ended.errorLines().constLast())["summary"_L1]["closed"_L1].toInt(), 3);
        QCOMPARE(bodies(u"orders"_s), allBodies());
        QCOMPARE(bodies(u"orders-dlq"_s), QStringList());
        QCOMPARE(unfinished(), 0);
    }

    //! As after a crash: the receive of the dead process still hides the message.
    void aHiddenDeadLetterKeepsItsEntryOpen()
    {
        loseSqsResponses(true);
        m_sqs->queue(u"orders-dlq"_s).messages.back().elsewhere = true;
        QCOMPARE(command(u"resolve --all --as sent"_s).code, 7);
        QCOMPARE(bodies(u"orders-dlq"_s).size(), 1);
        QCOMPARE(unfinished(), 1);
        m_sqs->queue(u"orders-dlq"_s).messages.back().elsewhere = false;
        QCOMPARE(command(u"resolve --all"_s).code, 0);
        QCOMPARE(bodies(u"orders-dlq"_s), QStringList());
        QCOMPARE(bodies(u"orders"_s), allBodies());
    }

    void notSentOnSqs()
    {
        loseSqsResponses(false);
        QCOMPARE(command(u"resolve --all"_s).code, 7);
        const Ended ended = command(u"resolve --all --as not-sent"_s);
        QVERIFY2(ended.code == 0, (ended.out + ended.error).constData());
        QVERIFY2(ended.error.contains("delivered twice"), ended.error.constData());
        QCOMPARE(bodies(u"orders"_s), QStringList());
        QCOMPARE(bodies(u"orders-dlq"_s), allBodies());
        const Ended again = command(u"redrive PLAN --run"_s);
        QVERIFY2(again.code == 0, (again.out + again.error).constData());
        QCOMPARE(bodies(u"orders"_s), allBodies());
        QCOMPARE(bodies(u"orders-dlq"_s), QStringList());
        for (const auto &copy : m_sqs->queue(u"orders"_s).messages)
            QCOMPARE(copy.trace, copy.body == allBodies().constFirst() ? m_trace : QString());
    }

    void notSentIsSentByResumeAlsoFromAMovedFolder()
    {
        QCOMPARE(command(u"plan refunds PLAN --action republish"_s).code, 0);
        arm("drop-before");
        // So slow that only the first letter is tried before the run is stopped.
        const auto process = m_program->start(redriveWords({u"--rate=0.01"_s, u"--at-once=1"_s, u"--json"_s}) + m_url);
        QVERIFY(process->waitForReadyRead(60'000));
        process->terminate();
        QCOMPARE(test::Program::ended(*process).code, 7);
        QVERIFY(messages().empty());
        QVERIFY(QDir().rename(m_program->path(u"data"_s), m_program->path(u"moved"_s)));
        m_program->set(u"XDG_DATA_HOME"_s, m_program->path(u"moved"_s));
        const QString kept = object(m_program->run({u"runs"_s, u"--json"_s}).out)["planFile"_L1].toString();
        QVERIFY2(kept.startsWith(m_program->path(u"moved/"_s)) && QFile::exists(kept), qPrintable(kept));

        QCOMPARE(command(u"resolve --all --as not-sent"_s).code, 0);
        const Ended resumed = command(u"resume 1 --rate 0"_s);
        QVERIFY2(resumed.code == 0, (resumed.out + resumed.error).constData());
        QCOMPARE(messages().size(), size_t(3));
        QCOMPARE(different(), 3);
        QCOMPARE(m_broker->deadLetters(u"refunds"_s), 0);
        QVERIFY(!QFile::exists(kept));
    }

    void limitedToARunOrToEntries()
    {
        for (int letter = 0; letter < 3; ++letter)
            republishInDoubt(letter);
        QCOMPARE(command(u"resolve 1 --run 2 --as sent"_s).code, 10);
        QCOMPARE(command(u"resolve --all --run 9 --as sent"_s).code, 10);
        QCOMPARE(command(u"resolve --all --run x --as sent"_s).code, 2);
        QCOMPARE(command(u"resolve --all --as maybe"_s).code, 2);
        QCOMPARE(command(u"resolve --as sent"_s).code, 2);
        QCOMPARE(m_broker->deadLetters(u"refunds"_s), 3);
        QCOMPARE(command(u"resolve --all --run 2 --as sent"_s).code, 0);
        QCOMPARE(command(u"resolve 3 --as sent"_s).code, 0);
        QCOMPARE(m_broker->deadPayloads(u"refunds"_s), std::vector{R"({"n":0,"v":1.1})"_ba});
        QCOMPARE(messages().size(), size_t(3));
        QCOMPARE(unfinished(), 1);
    }

    void aSentEntryStaysOpenUntilItsDeadLetterIsGone()
    {
        m_broker->arm(Fault::DeleteFails, 0);
        QCOMPARE(command(u"plan refunds PLAN --action republish --id letter-0"_s).code, 0);
        QCOMPARE(command(u"redrive PLAN --run"_s).code, 7);
        const Ended denied = command(u"resolve --all --as not-sent --json"_s);
        QCOMPARE(denied.code, 7);
        QCOMPARE(object(denied.out)["code"_L1].toString(), u"known-sent"_s);
        QCOMPARE(command(u"resolve --all --as sent"_s).code, 7);
        QCOMPARE(unfinished(), 1);
        QCOMPARE(m_broker->deadLetters(u"refunds"_s), 3);
        m_broker->clearFaults();
        QCOMPARE(command(u"resolve --all --as sent"_s).code, 0);
        QCOMPARE(unfinished(), 0);
        QCOMPARE(m_broker->deadLetters(u"refunds"_s), 2);
        QCOMPARE(messages().size(), size_t(1));
    }

    void aReadOnlyConnectionSettlesNothing()
    {
        republishInDoubt(0);
        m_program->save({{.id = u"id"_s, .name = u"shop"_s, .url = m_broker->url(), .readOnly = true}});
        QCOMPARE(command(u"resolve --all --as sent"_s).code, 5);
        QCOMPARE(command(u"resolve --all --as not-sent"_s).code, 5);
        QCOMPARE(unfinished(), 1);
        QCOMPARE(m_broker->deadLetters(u"refunds"_s), 3);
    }
};

QTEST_GUILESS_MAIN(TestCommandSettle)
#include "tst_commandsettle.moc"
