// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "models/brokers/ezgh/ezghpractice.h"
#include "models/brokers/sqs/stubbedsqs.h"
#include "program.h"

#include "redrive/moverules.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;

//! `server-redrive` and its rules, and `purge` on SQS.
class CommandServerRedriveTest : public QObject
{
    Q_OBJECT

    std::unique_ptr<Program> m_program;

    static Ended ended(QProcess &process)
    {
        // The SQS stub responds from this thread's event loop.
        [&] { QTRY_COMPARE_WITH_TIMEOUT(process.state(), QProcess::NotRunning, 40'000); }();
        return Program::ended(process);
    }
    Ended run(const QString &line, int code = 0) const
    {
        const Ended result = ended(*m_program->start(line.split(u' ')));
        [&] { QVERIFY2(result.code == code, (line.toUtf8() + ": " + result.error + result.out).constData()); }();
        return result;
    }
    void connectTo(const SqsStub &stub, Environment environment) const
    {
        m_program->save({{.id = u"id"_s,
                          .name = u"sqs"_s,
                          .kind = u"sqs"_s,
                          .url = stub.url(),
                          .credentialKind = CredentialKind::Ambient,
                          .environment = environment}});
        m_program->set(u"AWS_ACCESS_KEY_ID"_s, u"AKIDEXAMPLE"_s);
        m_program->set(u"AWS_SECRET_ACCESS_KEY"_s, u"hush-hush-hush"_s);
    }
    static QJsonObject tasks(const QString &status)
    {
        const QJsonObject task{{u"TaskHandle"_s, u"task-1"_s},
                               {u"Status"_s, status},
                               {u"SourceArn"_s, SqsStub::arn(u"orders-dlq"_s)},
                               {u"ApproximateNumberOfMessagesMoved"_s, 1},
                               {u"StartedTimestamp"_s, QDateTime::currentMSecsSinceEpoch()}};
        return {{u"Results"_s, QJsonArray{task}}};
    }

private Q_SLOTS:
    void init() { m_program = std::make_unique<Program>(); }

    void obstacles_data()
    {
        QTest::addColumn<QString>("queue");
        QTest::addColumn<QString>("to");
        QTest::addColumn<QString>("denied");
        QTest::addColumn<MoveObstacle>("obstacle");
        const QString dlq = u"orders-dlq"_s;
        const QString none;
        QTest::newRow("back") << dlq << none << none << MoveObstacle::None;
        QTest::newRow("mistyped") << u"nope"_s << none << none << MoveObstacle::NoSuchQueue;
        QTest::newRow("live") << u"orders"_s << none << none << MoveObstacle::LiveQueue;
        QTest::newRow("marked") << u"parked"_s << u"orders"_s << none << MoveObstacle::OnlyMarked;
        QTest::newRow("to itself") << dlq << dlq << none << MoveObstacle::OwnDestination;
        QTest::newRow("to nowhere") << dlq << u"nope"_s << none << MoveObstacle::NoSuchDestination;
        QTest::newRow("to FIFO") << dlq << u"pay.fifo"_s << none << MoveObstacle::TypeMismatch;
        QTest::newRow("unread target") << dlq << u"orders"_s << u"GetQueueAttributes:orders"_s << MoveObstacle::None;
        QTest::newRow("unread sources") << dlq << none << u"ListDeadLetterSourceQueues"_s << MoveObstacle::None;
        QTest::newRow("unread tasks") << dlq << none << u"ListMessageMoveTasks"_s << MoveObstacle::None;
    }
    void obstacles()
    {
        QFETCH(const QString, queue);
        QFETCH(const QString, to);
        QFETCH(const QString, denied);
        StubbedSqs sqs(2);
        sqs.stub.denied = {denied};
        sqs.stub.add(u"parked"_s);
        sqs.stub.add(u"pay.fifo"_s);
        sqs.client->setDeadLetterMarks({{u"parked"_s, {}}});
        QVERIFY(await(sqs.client->probe()));
        const auto preview = await(moverules::preview(
            sqs.client.get(), {.queue = queue, .destination = to.isEmpty() ? std::nullopt : std::optional(to)}));
        QVERIFY(preview);
        QTEST(preview->obstacle, "obstacle");
    }

    void previewsWithoutAQueueList()
    {
        EzghPractice ezgh({.service = practice::Service::EzghDocumented, .letters = 5});
        const MoveRequest request{.queue = QString::fromLatin1(ezgh.idOf(practice::ezghnames::dead))};
        const auto preview = await(moverules::preview(ezgh.client.get(), request));
        QVERIFY(preview);
        QCOMPARE(preview->obstacle, MoveObstacle::None);
        const MoveLoss loss = await(moverules::countLoss(ezgh.client.get(), request));
        QCOMPARE(loss.count.unknown, std::ssize(ezgh.lying(practice::ezghnames::dead)));
    }

    void sqsStartsOutlivesAnInterruptAndCancels()
    {
        StubbedSqs sqs(2);
        SqsStub &stub = sqs.stub;
        connectTo(stub, Environment::Production);
        QJsonObject started;
        stub.before = [&](const SqsStub::Request &request) {
            if (request.operation == u"StartMessageMoveTask") {
                started = request.body;
                stub.moves = tasks(u"RUNNING"_s);
            }
        };
        run(u"server-redrive orders-dlq --yes"_s, 5);
        QVERIFY(run(u"server-redrive orders-dlq --dry-run"_s).out.contains("Messages: about 2"));
        QVERIFY(started.isEmpty());

        const auto process = m_program->start(
            u"server-redrive orders-dlq --yes --unlock sqs --to-queue orders --rate 5 --wait"_s.split(u' '));
        process->setReadChannel(QProcess::StandardError);
        QTRY_VERIFY_WITH_TIMEOUT(process->peek(4096).contains("running: 1"), 40'000);
        process->terminate();
        const Ended stopped = ended(*process);
        QCOMPARE(stopped.code, 143);
        QVERIFY2(stopped.error.contains("continues on the broker"), stopped.error.constData());
        QCOMPARE(started["DestinationArn"_L1].toString(), SqsStub::arn(u"orders"_s));
        QCOMPARE(started["MaxNumberOfMessagesPerSecond"_L1].toInt(), 5);

        QVERIFY(run(u"server-redrive orders-dlq --yes --unlock sqs"_s, 5).error.contains("already running"));
        QCOMPARE(stub.count(u"CancelMessageMoveTask"_s), 0);
        QVERIFY(run(u"server-redrive orders-dlq --cancel --unlock sqs --json"_s).out.contains("\"cancelling\""));
        QCOMPARE(stub.count(u"CancelMessageMoveTask"_s), 1);
        QCOMPARE(stub.count(u"StartMessageMoveTask"_s), 1);
        QCOMPARE(stub.count(u"ReceiveMessage"_s), 0);
    }

    void lostResponseBlocksTheQueue()
    {
        StubbedSqs sqs(2);
        connectTo(sqs.stub, Environment::Development);
        sqs.stub.fault(u"StartMessageMoveTask"_s, {.carriedOut = true});
        QVERIFY(run(u"server-redrive orders-dlq --yes"_s, 7).error.contains("resolve"));
        QVERIFY(run(u"server-redrive orders-dlq --dry-run"_s, 5).error.contains("unknown outcome"));
        QCOMPARE(sqs.stub.count(u"StartMessageMoveTask"_s), 1);
    }

    void sqsPurges()
    {
        StubbedSqs sqs(2);
        connectTo(sqs.stub, Environment::Development);
        run(u"purge orders-dlq --reason test --yes"_s);
        QVERIFY(sqs.stub.queue(u"orders-dlq"_s).messages.empty());
        QCOMPARE(run(u"trash --json"_s).lines().size(), 2);
        QCOMPARE(sqs.stub.count(u"PurgeQueue"_s), 0);
        run(u"purge orders-dlq --reason test --yes --allow broker-purge"_s);
        QCOMPARE(sqs.stub.count(u"PurgeQueue"_s), 1);
    }

    void purgeReachesTheEndOfAFifoGroup()
    {
        StubbedSqs sqs;
        sqs.stub.add(u"pay.fifo"_s, u"pay-dlq.fifo"_s);
        sqs.stub.add(u"pay-dlq.fifo"_s);
        for (int number = 0; number < 12; ++number) // one receive has at most ten
            sqs.stub.put(u"pay-dlq.fifo"_s, u"m-%1"_s.arg(number), u"{}"_s, u"group"_s);
        connectTo(sqs.stub, Environment::Development);
        QVERIFY(run(u"purge pay-dlq.fifo --reason test --yes --json"_s).out.contains(R"("removed":12)"));
        QVERIFY(sqs.stub.queue(u"pay-dlq.fifo"_s).messages.empty());
    }

    void repeatingASentMessageNeedsTheOverride()
    {
        StubbedSqs sqs(3);
        connectTo(sqs.stub, Environment::Development);
        const QString republish = u"redrive --queue orders-dlq --limit 1 --run --unpaced"_s;
        run(republish);
        QVERIFY(!run(u"server-redrive orders-dlq --dry-run"_s).out.contains("--allow"));
        run(republish + u" --keep-original"_s);
        QVERIFY(run(u"server-redrive orders-dlq --yes"_s, 5).error.contains("--allow sent-before"));
        QCOMPARE(sqs.stub.count(u"StartMessageMoveTask"_s), 0);
        run(u"server-redrive orders-dlq --yes --allow sent-before"_s);
        QCOMPARE(sqs.stub.count(u"StartMessageMoveTask"_s), 1);
        QVERIFY(!run(u"server-redrive orders-dlq --dry-run"_s).out.contains("--allow"));
    }

    void ezghNeedsTheLossAccepted()
    {
        practice::PracticeEzgh ezgh({.service = practice::Service::EzghNested, .letters = 30});
        QVERIFY(ezgh.start());
        m_program->save({{.id = u"id"_s,
                          .name = u"ezgh"_s,
                          .kind = u"ezgh"_s,
                          .url = ezgh.url(),
                          .credentialKind = CredentialKind::ApiKey}});
        m_program->set(u"DLO_TOKEN"_s, QString::fromLatin1(practice::ezghKey));
        const auto depth = [&ezgh] {
            qint64 count = 0;
            ezgh.with([&](practice::EzghWorld &world) {
                count = std::ssize(world.named(practice::ezghnames::dead)->messages);
            });
            return count;
        };
        const qint64 before = depth();
        QVERIFY(run(u"server-redrive orders-emails-dead --yes"_s, 5).out.contains("lost on arrival"));
        QCOMPARE(depth(), before);
        // A consumer holds one message, and the source of another is gone.
        const Ended moved = run(u"server-redrive orders-emails-dead --yes --accept-loss --wait --json"_s, 6);
        const QJsonValue task = QJsonDocument::fromJson(moved.lines().value(1))["task"_L1];
        QCOMPARE(task["state"_L1].toString(), u"done"_s);
        QCOMPARE(task["skipped"_L1].toInteger(), depth());
        QCOMPARE(task["moved"_L1].toInteger(), before - depth());
    }
};

QTEST_GUILESS_MAIN(CommandServerRedriveTest)
#include "tst_commandserverredrive.moc"
