// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "program.h"
#include "models/brokers/sqs/stubbedsqs.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

//! The commands that read, at a broker where reading is a receive.
class CommandSqsTest : public QObject
{
    Q_OBJECT

    static test::Ended run(const test::SqsStub &stub, const QString &queue, const QStringList &more = {})
    {
        test::Program program;
        return run(program, stub, queue, more);
    }
    static test::Ended run(test::Program &program, const test::SqsStub &stub, const QString &queue,
                           const QStringList &more)
    {
        QFETCH_GLOBAL(const QString, line);
        program.save({{.id = u"id"_s,
                       .name = u"sqs"_s,
                       .kind = u"sqs"_s,
                       .url = stub.url(),
                       .credentialKind = CredentialKind::Ambient}});
        program.set(u"AWS_ACCESS_KEY_ID"_s, u"AKIDEXAMPLE"_s);
        program.set(u"AWS_SECRET_ACCESS_KEY"_s, u"hush-hush-hush"_s);
        const auto process
            = program.start(line.arg(queue).split(u' ').replaceInStrings(u"FILE"_s, program.path(u"file"_s)) + more);
        // The stub answers from this thread's event loop.
        [&] { QTRY_COMPARE(process->state(), QProcess::NotRunning); }();
        return {process->exitCode(), process->readAllStandardOutput(), process->readAllStandardError()};
    }

private Q_SLOTS:
    void initTestCase_data()
    {
        QTest::addColumn<QString>("line");
        QTest::addColumn<int>("codeWithUnseen");
        QTest::newRow("list") << u"list %1"_s << 6;
        QTest::newRow("export") << u"export %1 FILE"_s << 6;
        QTest::newRow("show") << u"show %1 m-0"_s << 10;
        QTest::newRow("plan") << u"plan %1 FILE --action republish"_s << 6;
    }

    void aLiveQueueIsReadOnlyWhenThatIsSaid()
    {
        test::StubbedSqs sqs;
        sqs.stub.add(u"live"_s);
        sqs.stub.put(u"live"_s, u"m-0"_s, u"{}"_s);
        QCOMPARE(run(sqs.stub, u"live"_s).code, 5);
        QCOMPARE(sqs.stub.count(u"ReceiveMessage"_s), 0);
        QCOMPARE(run(sqs.stub, u"live"_s, {u"--read-anyway"_s}).code, 0);
    }

    void whatCouldNotBeSeenIsTold()
    {
        QFETCH_GLOBAL(const int, codeWithUnseen);
        test::StubbedSqs sqs(3);
        sqs.stub.queue(u"orders-dlq"_s).messages.front().elsewhere = true;
        const auto ended = run(sqs.stub, u"orders-dlq"_s);
        QVERIFY2(ended.error.contains("about 1 message."), ended.error.constData());
        QCOMPARE(ended.code, codeWithUnseen);
    }

    void theInFlightLimitIsNamed()
    {
        QFETCH_GLOBAL(const int, codeWithUnseen);
        test::StubbedSqs sqs(25);
        std::ranges::reverse(sqs.stub.queue(u"orders-dlq"_s).messages);
        sqs.stub.inFlightLimit = 20;
        const auto ended = run(sqs.stub, u"orders-dlq"_s);
        QVERIFY2(ended.error.contains("about 5 messages. The queue reached its limit"), ended.error.constData());
        QCOMPARE(ended.code, codeWithUnseen);
    }

    void movedMessagesAreReportedAgain()
    {
        const QString dlq = u"orders-dlq"_s;
        test::StubbedSqs sqs;
        sqs.stub.add(u"attic"_s);
        sqs.stub.add(dlq, u"attic"_s, 100);
        sqs.stub.put(dlq, u"m-0"_s, u"{}"_s);
        sqs.stub.before = [&](const test::SqsStub::Request &request) {
            if (request.operation == u"ReceiveMessage")
                sqs.stub.queue(dlq).messages.clear();
        };
        test::Program program;
        run(program, sqs.stub, dlq, {u"--read-anyway"_s});
        QFile::remove(program.path(u"file"_s));
        const auto later = run(program, sqs.stub, dlq, {});
        QVERIFY2(later.error.count("1 message left orders-dlq during an earlier read") == 1, later.error.constData());
    }

    void whatCouldNotBeReleasedIsToldOnce()
    {
        test::StubbedSqs sqs(3);
        sqs.stub.denied = {u"ChangeMessageVisibility"_s};
        const auto ended = run(sqs.stub, u"orders-dlq"_s);
        QVERIFY2(ended.error.count("Could not release 3 messages") == 1, ended.error.constData());
        QVERIFY2(ended.error.contains("sqs:ChangeMessageVisibility"), ended.error.constData());
        QCOMPARE(ended.code, 0);
    }
};

QTEST_GUILESS_MAIN(CommandSqsTest)
#include "tst_commandsqs.moc"
