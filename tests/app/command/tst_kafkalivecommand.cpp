// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "kafkarelay.h"
#include "program.h"

#include "support/kafkaserver.h"

#include <QEventLoop>
#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>
#include <QTimer>

#include <algorithm>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;

//! The commands that act, against a real Kafka. kcat checks what they did.
class KafkaLiveCommandTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        m_server = std::make_unique<KafkaServer>();
        QVERIFY(m_server->isRunning());
        m_program = std::make_unique<Program>();
        saveConnection(m_server->endpoint().url);
        m_server->createTopic(m_server->name(u"pay"_s), 3);
        m_server->createTopic(m_server->name(u"pay-dlt"_s));
    }
    void cleanup() { m_server.reset(); }

    void redrivesDiscardsExportsAndImports()
    {
        bury(3);
        const auto listed = run(u"list ~pay-dlt --json"_s).lines();
        QCOMPARE(listed.size(), 3);
        run(u"export ~pay-dlt @export"_s);
        const QString newest = QJsonDocument::fromJson(listed.at(0))["rowId"_L1].toString();
        run(u"plan ~pay-dlt @discard --action remove --reason test --id "_s + newest);
        run(u"redrive @discard --run"_s);
        // The discarded record is not open.
        QVERIFY(run(u"check ~pay-dlt --warning 1 --critical 2"_s, 1).out.endsWith("pay-dlt'=2;1;2;0\n"));
        run(u"plan ~pay-dlt @plan --action republish"_s);
        run(u"redrive @plan --run"_s);
        QCOMPARE(kcat(u"pay"_s, u"%p %k %s"_s), (QByteArrayList{"2 k0 0", "2 k1 1"}));
        const QByteArray headers = kcat(u"pay"_s, u"%h"_s).value(0);
        QVERIFY2(headers.startsWith("t=1,t=NULL,x-dlo-redrives=1,x-dlo-redrive-id=fix-"), headers.constData());
        QCOMPARE(run(u"list ~pay-dlt --json"_s).out, QByteArray());
        QCOMPARE(kcat(u"pay-dlt"_s, u"%s"_s).size(), 3);
        const QByteArray table = run(u"export ~pay-dlt - --format csv --state all"_s).out;
        QCOMPARE(table.count(",\"redriven\","), 2);
        QCOMPARE(table.count(",\"discarded\","), 1);
        run(u"purge ~pay-dlt --reason test --yes --allow broker-purge"_s, 5);
        QVERIFY(run(u"purge ~pay-dlt --reason test --yes"_s).out.contains("Deleted 0"));

        // The import lands where Java's client puts the same keys.
        m_server->createTopic(m_server->name(u"other"_s), 5);
        m_server->createTopic(m_server->name(u"java"_s), 5);
        m_server->produce(m_server->name(u"java"_s), {{.key = "k0"_ba}, {.key = "k1"_ba}, {.key = "k2"_ba}});
        run(u"import @export @import --to-queue ~other"_s);
        run(u"redrive @import --run --yes-sent-before"_s);
        QCOMPARE(kcat(u"other"_s, u"%p %k"_s), kcat(u"java"_s, u"%p %k"_s));
    }

    void checksDepthAndListsGroups()
    {
        bury(1);
        m_server->createTopic(m_server->name(u"parked"_s));
        m_server->produce(m_server->name(u"parked"_s), {{.key = "a"_ba}, {.key = "b"_ba}});
        run(u"mark ~parked"_s);
        const QByteArray line = run(u"check ~pa* --critical 1"_s, 2).out;
        QVERIFY2(line.contains("parked'=2;;1;0") && line.contains("pay-dlt'=1;;1;0"), line.constData());
        QVERIFY(!QFile::exists(m_program->journalFile()));
        QVERIFY(run(u"server-redrive ~parked --yes"_s, 5).error.contains("no server-side redrive"));
        QCOMPARE(m_server->values(m_server->name(u"parked"_s)).size(), 2);

        m_server->produce(m_server->name(u"pay"_s), {{.partition = 0, .key = "a"_ba}, {.partition = 0, .key = "b"_ba}});
        m_server->commit(m_server->name(u"billing"_s), m_server->name(u"pay"_s), 0, 1);
        const QJsonObject group = QJsonDocument::fromJson(run(u"groups ~pay-dlt --json"_s).out).object();
        QCOMPARE(group["group"_L1].toString(), m_server->name(u"billing"_s));
        QCOMPARE(group["state"_L1].toString(), u"Empty"_s);
        QCOMPARE(group["lag"_L1].toInt(), 1);
        QVERIFY(group["deadLetters"_L1].isNull());
    }

    void previewKnowsTheBrokersSizeLimit()
    {
        bury(1);
        run(u"plan ~pay-dlt @missing --action republish --to-queue ~missing"_s);
        QVERIFY(run(u"redrive @missing --run --json"_s, 6).out.contains("kafka-destination-missing"));
        QVERIFY(!m_server->topics().contains(m_server->name(u"missing"_s)));
        m_server->setConfig(m_server->name(u"pay"_s), {{u"max.message.bytes"_s, u"150"_s}});
        run(u"plan ~pay-dlt @plan --action republish"_s);
        QVERIFY(run(u"redrive @plan --dry-run --json"_s, 6).out.contains("kafka-over-size-limit"));
        run(u"redrive @plan --run"_s, 6);
        QCOMPARE(run(u"list ~pay-dlt --json"_s).lines().size(), 1);
    }

    //! The kill finds records that are sent, one that the broker stores only later, and others that are only journaled.
    void killedRunIsResolvedAndResumed()
    {
        constexpr int count = 20;
        constexpr int sentBeforeKill = 2;
        const QString destination = m_server->name(u"pay"_s);
        KafkaRelay relay(m_server->port(u"plaintextPort"), sentBeforeKill);
        saveConnection(QUrl(u"kafka://127.0.0.1:%1"_s.arg(relay.port())));
        bury(count);
        run(u"plan ~pay-dlt @plan --action republish"_s);
        const auto process = m_program->start(words(u"redrive @plan --run --any-order --at-once 1 --rate 0"_s));
        QTRY_VERIFY_WITH_TIMEOUT(relay.isHolding(), 60'000);
        process->kill();
        QVERIFY(process->waitForFinished());
        QCOMPARE(process->exitStatus(), QProcess::CrashExit);
        QCOMPARE(m_server->values(destination).size(), sentBeforeKill);

        relay.deliverDuringNextScan();
        const QByteArray resolved = run(u"resolve --all --json"_s).out;
        QVERIFY2(!relay.isHolding() && resolved.contains("already-there"), resolved.constData());
        QCOMPARE_LT(m_server->values(destination).size(), count);
        run(u"resume 1 --at-once 8"_s);
        const QByteArrayList copies = kcat(u"pay"_s, u"%s"_s);
        QCOMPARE(copies.size(), count);
        QCOMPARE(copies, kcat(u"pay-dlt"_s, u"%s"_s));
        QCOMPARE(run(u"list ~pay-dlt --json"_s).out, QByteArray());
        QCOMPARE(run(u"journal --unfinished --json"_s).out, QByteArray());
    }

private:
    void saveConnection(const QUrl &url)
    {
        m_program->save({{.id = u"id"_s,
                          .name = u"kafka"_s,
                          .kind = u"kafka"_s,
                          .url = url,
                          .environment = Environment::Development}});
    }
    void bury(int count)
    {
        std::vector<kafka::Record> records;
        records.reserve(std::size_t(count));
        for (int i = 0; i < count; ++i)
            records.push_back({.key = 'k' + QByteArray::number(i),
                               .value = QByteArray::number(i),
                               .headers = {{"t", "1"},
                                           {"kafka_dlt-original-topic", m_server->name(u"pay"_s).toUtf8()},
                                           {"kafka_dlt-original-partition", QByteArray("\0\0\0\2", 4)},
                                           {"t", std::nullopt}}});
        m_server->produce(m_server->name(u"pay-dlt"_s), records);
    }
    //! "@name" is a file in the program's folder, and "~name" a topic of this test.
    [[nodiscard]] QStringList words(const QString &line) const
    {
        return line.split(u' ')
            .replaceInStrings(u"~"_s, m_server->prefix())
            .replaceInStrings(u"@"_s, m_program->path(u"file-"_s));
    }
    Ended run(const QString &line, int code = 0)
    {
        const auto process = m_program->start(words(line));
        QEventLoop loop; // for the relay
        connect(process.get(), &QProcess::finished, &loop, &QEventLoop::quit);
        QTimer::singleShot(std::chrono::minutes(2), &loop, &QEventLoop::quit);
        if (process->state() != QProcess::NotRunning)
            loop.exec();
        const Ended ended = Program::ended(*process);
        [&] { QVERIFY2(ended.code == code, (line.toUtf8() + ": " + ended.error + ended.out).constData()); }();
        return ended;
    }
    //! One line for each record, sorted.
    QByteArrayList kcat(const QString &topic, const QString &format)
    {
        QProcess process;
        process.start(u"kcat"_s,
                      {u"-b"_s, m_server->bootstrap(), u"-Ceqt"_s, m_server->name(topic), u"-X"_s,
                       u"fetch.wait.max.ms=10"_s, u"-f"_s, format + u'\n'});
        [&] { QVERIFY(process.waitForFinished() && process.exitCode() == 0); }();
        QByteArrayList lines = Ended{.out = process.readAllStandardOutput()}.lines();
        std::ranges::sort(lines);
        return lines;
    }

    std::unique_ptr<KafkaServer> m_server;
    std::unique_ptr<Program> m_program;
};

QTEST_GUILESS_MAIN(KafkaLiveCommandTest)
#include "tst_kafkalivecommand.moc"
