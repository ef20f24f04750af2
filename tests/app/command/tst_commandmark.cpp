// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "models/brokers/sqs/stubbedsqs.h"
#include "program.h"

#include "session/profilestore.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;

class CommandMarkTest : public QObject
{
    Q_OBJECT

    std::unique_ptr<Program> m_program;
    std::unique_ptr<StubbedSqs> m_sqs;

    [[nodiscard]] Ended run(const QString &line) const
    {
        const auto process = m_program->start(line.split(u' ').replaceInStrings(u"FILE"_s, m_program->path(u"f"_s)));
        // The SQS stub answers from this thread's event loop.
        [&] { QTRY_COMPARE_WITH_TIMEOUT(process->state(), QProcess::NotRunning, 60'000); }();
        return {process->exitCode(), process->readAllStandardOutput(), process->readAllStandardError()};
    }
    void saveConnection(bool readOnly) const
    {
        m_program->save({{.id = u"id"_s,
                          .name = u"sqs"_s,
                          .kind = u"sqs"_s,
                          .url = m_sqs->stub.url(),
                          .credentialKind = CredentialKind::Ambient,
                          .readOnly = readOnly,
                          .options = {{u"region"_s, u"us-east-1"_s}}}});
    }
    [[nodiscard]] QString stored(const QString &option) const
    {
        ProfileStore store(m_program->path(u"config/dead-letter-office/dead-letter-office/connections.json"_s));
        return store.load() ? store.find(u"id"_s)->options.value(option) : u"unreadable"_s;
    }

private Q_SLOTS:
    void init()
    {
        m_program = std::make_unique<Program>();
        m_sqs = std::make_unique<StubbedSqs>();
        m_sqs->stub.add(u"failures"_s);
        m_sqs->stub.put(u"failures"_s, u"m"_s, u"{}"_s);
        m_program->set(u"AWS_ACCESS_KEY_ID"_s, u"OWN"_s);
        m_program->set(u"AWS_SECRET_ACCESS_KEY"_s, u"hush-hush-hush"_s);
        saveConnection(false);
    }

    void markedQueueIsRedrivenToItsDefaultDestination()
    {
        const auto refused = run(u"list failures"_s);
        QCOMPARE(refused.code, 5);
        QVERIFY2(refused.error.contains("--read-anyway") && refused.error.contains("mark QUEUE"),
                 refused.error.constData());

        const QString url = m_sqs->stub.url().toString() + u"/111122223333/failures"_s;
        const auto marked = run(u"mark %1 --to-queue %2 --json"_s.arg(url, SqsStub::arn(u"orders"_s)));
        QCOMPARE(marked.out.trimmed(),
                 R"({"queue":"failures","marked":true,"defaultDestination":"orders","live":false})");
        QVERIFY2(marked.error.contains("live-guard-off"), marked.error.constData());
        QCOMPARE(m_sqs->stub.count(u"ReceiveMessage"_s), 0);
        QVERIFY(run(u"queues"_s).out.contains("1         -         failures"));

        QCOMPARE(run(u"plan failures FILE --action republish"_s).code, 0);
        QCOMPARE(run(u"redrive FILE --run"_s).code, 0);
        QCOMPARE(m_sqs->stub.queue(u"orders"_s).messages.size(), 1U);
        QVERIFY(m_sqs->stub.queue(u"failures"_s).messages.empty());

        QCOMPARE(run(u"mark --remove "_s + url).code, 0);
        QCOMPARE(run(u"list failures"_s).code, 5);
    }

    void badInputSavesNothing_data()
    {
        QTest::addColumn<QString>("line");
        QTest::addColumn<int>("code");
        QTest::newRow("no such queue") << u"mark nope"_s << 10;
        QTest::newRow("no such destination") << u"mark failures --to-queue nope"_s << 10;
        QTest::newRow("itself") << u"mark failures --to-queue "_s + SqsStub::arn(u"failures"_s) << 5;
        QTest::newRow("not marked") << u"mark failures --remove"_s << 10;
        QTest::newRow("contradiction") << u"mark failures --remove --to-queue orders"_s << 2;
        QTest::newRow("retry time of no queue") << u"mark nope --retry-time 1"_s << 10;
        QTest::newRow("no duration") << u"mark orders --retry-time soon"_s << 2;
        QTest::newRow("too long") << u"verify --retry-time 15d"_s << 2;
        QTest::newRow("retry time and mark") << u"mark orders --retry-time 1 --remove"_s << 2;
    }
    void badInputSavesNothing()
    {
        QFETCH(const QString, line);
        QFETCH(const int, code);
        QCOMPARE(run(line).code, code);
        QCOMPARE(stored(retryTimesOption), QString());
        QCOMPARE(stored(deadLetterQueuesOption), QString());
    }

    void retryTimeBelongsToTheSourceOfADlq()
    {
        QCOMPARE(run(u"mark orders-dlq --retry-time 90m"_s).out, "Retry time of orders: 1h 30m\n");
        QCOMPARE(stored(retryTimesOption), u"orders\t5400"_s);
        QCOMPARE(stored(deadLetterQueuesOption), QString());
        QCOMPARE(run(u"mark * --retry-time 0"_s).code, 0);
        QVERIFY(run(u"mark orders --show-retry-time --json"_s).out.contains("\"retryTimeSeconds\":5400"));
        QCOMPARE(run(u"mark orders --retry-time default"_s).out, "Retry time of orders: 0s\n");

        QCOMPARE(run(u"mark failures"_s).code, 0);
        QCOMPARE(run(u"mark failures --retry-time 1m"_s).code, 2); // its source is unknown
        QCOMPARE(stored(retryTimesOption), u"*\t0"_s);
    }

    void worksReadOnlyAndWithoutListing()
    {
        saveConnection(true);
        m_sqs->stub.denied = {u"ListQueues"_s};
        const auto marked = run(u"mark orders --json"_s);
        QCOMPARE(marked.code, 0);
        QVERIFY2(marked.error.contains("looks-live"), marked.error.constData());
        QCOMPARE(stored(deadLetterQueuesOption), u"orders"_s);
        QCOMPARE(stored(queuesOption), u"orders"_s);

        m_sqs->stub.forget();
        QCOMPARE(run(u"mark orders --remove"_s).code, 0);
        QCOMPARE(stored(deadLetterQueuesOption), QString());
        QVERIFY(m_sqs->stub.requests().empty());
    }
};

QTEST_GUILESS_MAIN(CommandMarkTest)
#include "tst_commandmark.moc"
