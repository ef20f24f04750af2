// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "models/brokers/sqs/stubbedsqs.h"
#include "program.h"

#include "brokers/descriptor.h"
#include "command/pluginoutput.h"
#include "practice/practicebroker.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;

//! `check`, `groups`, and `queues` with names.
class CommandCheckTest : public QObject
{
    Q_OBJECT

    static DepthCheck thresholds()
    {
        return {.warning = CheckRange::parse(u"1"_s), .critical = CheckRange::parse(u"2"_s)};
    }
    static QString lineOf(Broker &broker, const QString &queues, const QString &group = {})
    {
        const auto selection = await(selectQueues(&broker, queues.split(u' ', Qt::SkipEmptyParts)));
        if (!selection)
            return selection.error().code;
        const auto depths = await(surveyDepths(&broker, *selection, group));
        return depths ? pluginoutput::line(thresholds(), *depths) : depths.error().code.text();
    }
    static void bury(practice::PracticeBroker &queen)
    {
        QVERIFY(queen.start());
        for (const QString &id : {u"billing-1"_s, u"billing-2"_s, u"audit-1"_s})
            queen.addDeadLetter(u"refunds"_s, u"p"_s, id.section(u'-', 0, 0), id, "{}", u"broken"_s);
    }
    static Ended run(const Program &program, const QString &line)
    {
        const auto process = program.start(line.split(u' '));
        // The SQS stub responds from this thread's event loop.
        [&] { QTRY_COMPARE_WITH_TIMEOUT(process->state(), QProcess::NotRunning, 40'000); }();
        return Program::ended(*process);
    }

private Q_SLOTS:
    void ranges_data()
    {
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("written");
        QTest::addColumn<QList<int>>("alerting");
        QTest::newRow("above") << u"10"_s << u"10"_s << QList{11, 20, 21};
        QTest::newRow("any") << u"0"_s << u"0"_s << QList{9, 10, 11, 20, 21};
        QTest::newRow("below") << u"10:"_s << u"10:"_s << QList{0, 9};
        QTest::newRow("no lower end") << u"~:10"_s << u"~:10"_s << QList{11, 20, 21};
        QTest::newRow("outside") << u"10:20"_s << u"10:20"_s << QList{0, 9, 21};
        QTest::newRow("inside") << u"@10:20"_s << u"@10:20"_s << QList{10, 11, 20};
        QTest::newRow("grouped") << u" 1,000"_s << u"1000"_s << QList<int>();
    }
    void ranges()
    {
        QFETCH(const QString, text);
        const CheckRange range = CheckRange::parse(text).value_or(CheckRange());
        QTEST(range.toString(), "written");
        QList alerting{0, 9, 10, 11, 20, 21};
        alerting.removeIf([&range](int value) { return !range.alerts(value); });
        QTEST(alerting, "alerting");
    }
    void invalidRanges()
    {
        for (const char *text : {"", "@", ":", "~", "~:", "ten", "-1", "1.5", "20:10", "1:2:3", "x:5", "5:x", "5%"})
            QVERIFY2(!CheckRange::parse(QString::fromLatin1(text)), text);
    }

    void namesCannotBreakTheLine()
    {
        const std::vector<SurveyedDepth> depths{{.queue = u"it's=a|b %1"_s, .depth = 0}};
        QCOMPARE(pluginoutput::line(thresholds(), depths),
                 u"DLQ OK - it's=a%7Cb %1: 0 | 'it%27s%3Da%7Cb %251'=0;1;2;0"_s);
        QCOMPARE(thresholds().statusOf(std::vector<SurveyedDepth>()), CheckStatus::Unknown);
    }

    void sqsDepths_data()
    {
        QTest::addColumn<QString>("queues");
        QTest::addColumn<QStringList>("denied");
        QTest::addColumn<QString>("start");
        const QString two = u"DLQ WARNING - orders-dlq: 2 (warning) | 'orders-dlq'=2;1;2;0"_s;
        const QStringList none;
        QTest::newRow("all") << QString() << none
                             << u"DLQ CRITICAL - parked: 3 (critical), orders-dlq: 2 (warning) |"_s;
        QTest::newRow("name") << u"orders-dlq"_s << none << two;
        QTest::newRow("ARN") << SqsStub::arn(u"orders-dlq"_s) << none << two;
        QTest::newRow("wildcards, twice") << u"orders* order?-dlq"_s << none << two;
        QTest::newRow("marked") << u"parked"_s << none << u"DLQ CRITICAL - parked: 3"_s;
        QTest::newRow("mistyped") << u"orders-dlq ordres"_s << none << u"DLQ UNKNOWN - ordres: no such queue, ord"_s;
        QTest::newRow("live") << u"orders"_s << none << u"DLQ UNKNOWN - orders: not known to be a DLQ"_s;
        QTest::newRow("only live") << u"o*s"_s << none << u"DLQ UNKNOWN - o*s: matches no DLQ"_s;
        QTest::newRow("no list") << u"orders-dlq"_s << QStringList{u"ListQueues"_s, u"GetQueueAttributes:orders"_s}
                                 << two;
        QTest::newRow("no sources") << u"orders-dlq"_s << QStringList{u"ListDeadLetterSourceQueues"_s} << two;
        QTest::newRow("no count") << QString() << QStringList{u"GetQueueAttributes:orders-dlq"_s}
                                  << u"DLQ CRITICAL - parked: 3 (critical), orders-dlq: "_s;
        QTest::newRow("no count, alone") << u"orders-dlq"_s << QStringList{u"GetQueueAttributes:orders-dlq"_s}
                                         << u"AccessDeniedException"_s;
    }
    void sqsDepths()
    {
        QFETCH(const QString, queues);
        QFETCH(const QStringList, denied);
        QFETCH(const QString, start);
        StubbedSqs sqs(2);
        sqs.stub.hasSts = true;
        sqs.stub.denied = denied;
        sqs.stub.add(u"parked"_s);
        for (const QString &id : {u"a"_s, u"b"_s, u"c"_s})
            sqs.stub.put(u"parked"_s, id, u"{}"_s);
        sqs.client->setDeadLetterMarks({{u"parked"_s, {}}});
        QVERIFY(await(sqs.client->probe()));
        const QString line = lineOf(*sqs.client, queues);
        QVERIFY2(line.startsWith(start), qPrintable(line));
        QCOMPARE(sqs.stub.count(u"ReceiveMessage"_s), 0);
    }

    void queenGroups_data()
    {
        QTest::addColumn<practice::Profile>("profile");
        QTest::newRow("0.15") << practice::Profile::Cpp015;
        QTest::newRow("1.6") << practice::Profile::Pg16;
        QTest::newRow("2.x") << practice::Profile::Raft2;
    }
    void queenGroups()
    {
        QFETCH(const practice::Profile, profile);
        practice::PracticeBroker queen({.profile = profile, .letters = 0, .consumers = false});
        bury(queen);
        const auto made = makeBroker(ConnectionProfile{.url = queen.url()}.endpoint({}));
        QVERIFY(made && await((*made)->probe()));
        Broker &broker = **made;
        QCOMPARE(lineOf(broker, u"refunds"_s), u"DLQ CRITICAL - refunds: 3 (critical) | 'refunds'=3;1;2;0"_s);
        QCOMPARE(lineOf(broker, u"ref*"_s, u"audit"_s), u"DLQ OK - refunds/audit: 1 | 'refunds/audit'=1;1;2;0"_s);
        QCOMPARE(lineOf(broker, u"refunds"_s, u"adit"_s), u"DLQ UNKNOWN - refunds/adit: no such consumer group"_s);
        const auto selection = await(selectQueues(&broker, {u"refunds"_s}));
        QVERIFY(selection);
        const auto groups = await(surveyGroups(&broker, *selection));
        QVERIFY(groups);
        QStringList rows;
        for (const ConsumerGroup &group : *groups)
            rows += u"%1 %2"_s.arg(group.name).arg(group.deadLetters.value_or(-1));
        QCOMPARE(rows, (QStringList{u"audit 1"_s, u"billing 2"_s}));
    }

    void groupsAndQueuesTakeNames()
    {
        practice::PracticeBroker queen({.letters = 30, .consumers = false});
        QVERIFY(queen.start());
        const Program program;
        program.save({{.id = u"id"_s, .name = u"queen"_s, .url = queen.url()}});
        const Ended groups = run(program, u"groups orders --json"_s);
        QCOMPARE(groups.code, 0);
        QVERIFY(groups.lines().size() > 1);
        for (const QByteArray &line : groups.lines()) {
            const QJsonObject row = QJsonDocument::fromJson(line).object();
            QCOMPARE(row["queue"_L1].toString(), u"orders"_s);
            QCOMPARE(row["deadLetters"_L1].toInt(-1), queen.deadLetters(u"orders"_s, row["group"_L1].toString()));
        }
        const Ended queues = run(program, u"queues orders nope --json"_s);
        QCOMPARE(queues.code, 10);
        QCOMPARE(QJsonDocument::fromJson(queues.out)["deadLetters"_L1].toInt(), queen.deadLetters(u"orders"_s));
    }

    void checkIsAPluginAndStoresNothing()
    {
        StubbedSqs sqs(2);
        sqs.stub.hasSts = true; // other commands would bind the connection to the account
        Program program;
        program.save({{.id = u"id"_s,
                       .name = u"sqs"_s,
                       .kind = u"sqs"_s,
                       .url = sqs.stub.url(),
                       .credentialKind = CredentialKind::Ambient}});
        program.set(u"AWS_ACCESS_KEY_ID"_s, u"AKIDEXAMPLE"_s);
        program.set(u"AWS_SECRET_ACCESS_KEY"_s, u"hush-hush-hush"_s);
        const auto stored = [&program] {
            QFile file(program.path(u"config/dead-letter-office/dead-letter-office/connections.json"_s));
            return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
        };
        const QByteArray before = stored();
        const Ended warned = run(program, u"check --warning 1 --json"_s);
        QCOMPARE(warned.code, 1);
        QCOMPARE(QJsonDocument::fromJson(warned.out)["check"_L1]["queues"_L1][0]["deadLetters"_L1].toInt(), 2);
        QVERIFY(!before.isEmpty());
        QCOMPARE(stored(), before);
        QVERIFY(!QFile::exists(program.path(u"data"_s)));

        const Ended misused = run(program, u"check --warning many"_s);
        QCOMPARE(misused.code, 3);
        QVERIFY2(misused.out.startsWith("DLQ UNKNOWN - --warning must be"), misused.out.constData());

        sqs.stub.fault(u"GetQueueAttributes"_s, {.hang = true}, 10);
        const Ended late = run(program, u"check --critical 5 --timeout 200ms"_s);
        QCOMPARE(late.out, "DLQ UNKNOWN - Timed out after 0.2 s.\n");
        QCOMPARE(late.code, 3);
    }
};

QTEST_GUILESS_MAIN(CommandCheckTest)
#include "tst_commandcheck.moc"
