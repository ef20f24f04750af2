// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "models/brokers/sqs/stubbedsqs.h"
#include "program.h"

#include "command/prometheusoutput.h"
#include "payload/masking/maskstore.h"
#include "practice/practicebroker.h"

#include <QSettings>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;

//! `check --format prometheus`.
class CommandPrometheusTest : public QObject
{
    Q_OBJECT

    static Ended check(const Program &program, const QStringList &arguments)
    {
        const auto process = program.start(QStringList{u"check"_s, u"--format=prometheus"_s} + arguments);
        // The SQS stub responds from this thread's event loop.
        [&] { QTRY_COMPARE_WITH_TIMEOUT(process->state(), QProcess::NotRunning, 40'000); }();
        return Program::ended(*process);
    }
    //! The samples of the metrics that begin with \a name, without the connection's label.
    static QStringList samples(const QByteArray &text, const QString &name = u"dlo_"_s)
    {
        static const QRegularExpression connection(u"connection=\"[^\"]*\",?"_s);
        return QString::fromUtf8(text).remove(connection).split(u'\n').filter(QRegularExpression(u'^' + name));
    }

private Q_SLOTS:
    void theTextFollowsTheFormat()
    {
        const QueueMetrics odd{.queue = u"a\"b\\c\nd"_s,
                               .group = u"ü"_s,
                               .open = 3,
                               .isRead = true,
                               .undecided = 2,
                               .oldestAgeMs = 61'900,
                               .causes = {{u"x"_s, 3}}};
        const QByteArray text = prometheusoutput::text(u"shop"_s, std::vector{odd, {.queue = u"gone"_s}, odd});
        const QByteArray labels = "{connection=\"shop\",queue=\"a\\\"b\\\\c\\nd\",group=\"ü\"";
        QByteArrayList lines = text.split('\n');
        QCOMPARE(lines.takeLast(), "");
        QCOMPARE(lines.removeIf([](const QByteArray &line) { return line.startsWith("# HELP dlo_"); }), 7);
        const QByteArrayList expected{"# TYPE dlo_up gauge",
                                      R"(dlo_up{connection="shop"} 1)",
                                      "# TYPE dlo_queue_up gauge",
                                      "dlo_queue_up" + labels + "} 1",
                                      R"(dlo_queue_up{connection="shop",queue="gone"} 0)",
                                      "# TYPE dlo_queue_read gauge",
                                      "dlo_queue_read" + labels + "} 1",
                                      R"(dlo_queue_read{connection="shop",queue="gone"} 0)",
                                      "# TYPE dlo_open_messages gauge",
                                      "dlo_open_messages" + labels + "} 3",
                                      "# TYPE dlo_undecided_messages gauge",
                                      "dlo_undecided_messages" + labels + "} 2",
                                      "# TYPE dlo_oldest_message_age_seconds gauge",
                                      "dlo_oldest_message_age_seconds" + labels + "} 61",
                                      "# TYPE dlo_cause_messages gauge",
                                      "dlo_cause_messages" + labels + R"(,cause="x"} 3)"};
        QCOMPARE(lines, expected);
    }

    void causesAreBoundedAndNeverRepeated()
    {
        const QString prefix(prometheusoutput::longestCause, u'x');
        QueueMetrics queue{.queue = u"q"_s, .causes = {{prefix + u'a', 30}, {prefix + u'b', 40}}};
        for (int count = 1; count <= 20; ++count)
            queue.causes.insert(u"cause %1"_s.arg(count), count);
        const QStringList causes = samples(prometheusoutput::text({}, std::vector{queue}), u"dlo_cause"_s);
        QCOMPARE(causes.size(), prometheusoutput::mostCauses);
        QVERIFY(causes.first().endsWith(u"cause 12\"} 12"));
        QVERIFY(causes.last().endsWith(prefix + u"\"} 70"_s));
    }

    void aDlqIsReadAndItsCausesAreMasked()
    {
        practice::PracticeBroker queen({.letters = 0, .consumers = false});
        QVERIFY(queen.start());
        for (const QString &id : {u"1"_s, u"2"_s})
            queen.addDeadLetter(u"refunds"_s, id, u"billing"_s, id, "{}", u"gateway timed out"_s);
        queen.addDeadLetter(u"refunds"_s, u"3"_s, u"billing"_s, u"3"_s, R"({"type":"diagnosis.asthma"})", {});
        const Program program;
        program.save({{.id = u"id"_s, .name = u"shop"_s, .url = queen.url()}});
        const Ended ended = check(program, {u"refunds"_s, u"ordres"_s});
        QVERIFY2(ended.code == 0, ended.error.constData());
        QCOMPARE(samples(ended.out).filter(u"ordres"_s),
                 (QStringList{uR"(dlo_queue_up{queue="ordres"} 0)"_s, uR"(dlo_queue_read{queue="ordres"} 0)"_s}));
        QCOMPARE(samples(ended.out, u"dlo_(open|undecided)"_s),
                 (QStringList{uR"(dlo_open_messages{queue="refunds"} 3)"_s,
                              uR"(dlo_undecided_messages{queue="refunds"} 3)"_s}));
        QCOMPARE(samples(ended.out, u"dlo_oldest"_s).size(), 1);
        QVERIFY(ended.out.contains(R"({connection="shop",queue="refunds",cause="gateway timed out"} 2)"));
        QVERIFY2(ended.out.contains("asthma"), ended.out.constData());

        QSettings settings(program.path(u"config/dead-letter-office/dead-letter-office/window.ini"_s),
                           QSettings::IniFormat);
        maskstore::save(settings, u"id"_s, MaskRules({u"/type"_s}, {}));
        settings.sync();
        const QByteArray masked = check(program, {u"refunds"_s}).out;
        QCOMPARE(samples(masked, u"dlo_cause"_s).size(), 2);
        QVERIFY2(!masked.contains("asthma"), masked.constData());
    }

    void whereReadingCountsAsADeliveryNothingIsRead()
    {
        StubbedSqs sqs(2);
        Program program;
        program.save({{.id = u"id"_s,
                       .name = u"sqs"_s,
                       .kind = u"sqs"_s,
                       .url = sqs.stub.url(),
                       .credentialKind = CredentialKind::Ambient}});
        program.set(u"AWS_ACCESS_KEY_ID"_s, u"AKIDEXAMPLE"_s);
        program.set(u"AWS_SECRET_ACCESS_KEY"_s, u"hush-hush-hush"_s);
        const Ended ended = check(program, {u"orders-dlq"_s});
        QCOMPARE(
            samples(ended.out),
            (QStringList{u"dlo_up{} 1"_s, uR"(dlo_queue_up{queue="orders-dlq"} 1)"_s,
                         uR"(dlo_queue_read{queue="orders-dlq"} 0)"_s, uR"(dlo_open_messages{queue="orders-dlq"} 2)"_s,
                         uR"(dlo_undecided_messages{queue="orders-dlq"} 2)"_s}));
        QCOMPARE(sqs.stub.count(u"ReceiveMessage"_s), 0);
    }

    void aFailureIsOnlyDown()
    {
        QTcpServer silent;
        QVERIFY(silent.listen(QHostAddress::LocalHost));
        const QString url = u"--url=http://127.0.0.1:%1"_s.arg(silent.serverPort());
        for (const QStringList &arguments : {QStringList{url, u"--timeout=1"_s}, QStringList{u"--connection=none"_s}}) {
            const Ended ended = check(Program(), arguments);
            QCOMPARE(ended.code, 3);
            QCOMPARE(samples(ended.out), QStringList{u"dlo_up{} 0"_s});
            QCOMPARE(ended.lines().size(), 3);
            QVERIFY(!ended.error.isEmpty());
        }
        QVERIFY(check(Program(), {url, u"--warning=1"_s}).out.contains("cannot be combined"));
    }
};

QTEST_GUILESS_MAIN(CommandPrometheusTest)
#include "tst_commandprometheus.moc"
