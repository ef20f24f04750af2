// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/alerts/alertwebhook.h"
#include "session/profilestore.h"
#include "session/secretstore.h"
#include "triage/workspace/workspace.h"
#include "support/heldtimeout.h"
#include "support/rawserver.h"
#include "triage/watch/alertwatch.h"
#include "support/system.h"

#include <QFile>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace std::chrono_literals;
using test::RawServer;
using test::RawStep;

namespace {

AlertRecord alertOf(const QString &queue)
{
    AlertRecord alert{.id = 5, .at = 1'800'000'000'000, .connectionName = u"Payments"_s};
    alert.queue = queue;
    alert.rule = u"r1"_s;
    alert.ruleName = u"Too many"_s;
    alert.value = 117;
    alert.limit = 100;
    return alert;
}

AlertWebhook webhookOf(const RawServer &server)
{
    return {.enabled = true, .url = server.url("/hook")};
}

WebhookSender::Delivery deliveryOf(const RawServer &server, const AlertRecord &alert,
                                   webhookbody::Event event = webhookbody::Event::Fired)
{
    return {.target = alertwebhook::targetOf(server.url("/hook")), .alert = alert, .event = event};
}

} // namespace

//! Commands and webhooks as they are carried out: the real processes, and the bytes on the wire.
class TestAlertActions : public QObject
{
    Q_OBJECT

    QTemporaryDir m_dir;

    //! A script that writes each of its arguments, ended by U+0000, and its variable DLO_QUEUE.
    QString script(const QByteArray &body)
    {
        static int number = 0;
        const auto name = m_dir.filePath(u"tell%1"_s.arg(++number));
        QFile file(name);
        [&] { QVERIFY(file.open(QIODevice::WriteOnly)); }();
        file.write("#!/bin/sh\n" + body);
        file.setPermissions(QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
        return name;
    }
    static QByteArray contents(const QString &name)
    {
        QFile file(name);
        return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
    }

private Q_SLOTS:
    void namesStayArguments_data()
    {
        QTest::addColumn<QString>("queue");
        QTest::newRow("plain") << u"orders"_s;
        QTest::newRow("spaces") << u"a  b c"_s;
        QTest::newRow("quotes") << u"a\"b'c`d"_s;
        QTest::newRow("substitution") << u"$(touch %1)${HOME}"_s.arg(m_dir.filePath(u"broken"_s));
        QTest::newRow("operators") << u";touch %1&&id|id>x"_s.arg(m_dir.filePath(u"broken"_s));
        QTest::newRow("lines") << u"a\nb\r\n"_s;
        QTest::newRow("dash") << u"--help"_s;
        QTest::newRow("percent") << u"%PATH%%n%s"_s;
        QTest::newRow("placeholders") << u"{value}{rule}"_s;
        QTest::newRow("empty") << QString();
        QTest::newRow("other letters") << u"żółć ☠ 😀"_s;
    }
    void namesStayArguments()
    {
        DLO_SKIP_ON_WINDOWS("Needs a POSIX shell");
        QFETCH(const QString, queue);
        const auto out = m_dir.filePath(u"out"_s);
        QFile::remove(out);
        const auto program = script("for a in \"$@\"; do printf '%s\\0' \"$a\"; done > '" + out.toUtf8()
                                    + "'\nprintf '%s' \"$DLO_QUEUE\" >> '" + out.toUtf8() + "'\n");
        CommandRunner runner;
        QSignalSpy ended(&runner, &CommandRunner::ended);
        runner.start({.enabled = true, .program = program, .arguments = {u"q={queue}"_s, QString(), u"n={value}"_s}},
                     alertOf(queue));
        QVERIFY(ended.wait(dlo::test::tryTimeout()));
        QCOMPARE(ended.at(0).at(1).toString(), QString());
        QCOMPARE(contents(out), "q=" + queue.toUtf8() + '\0' + '\0' + "n=117" + '\0' + queue.toUtf8());
        QVERIFY(!QFile::exists(m_dir.filePath(u"broken"_s)));
    }

    void failures_data()
    {
        QTest::addColumn<QByteArray>("body");
        QTest::addColumn<QString>("code");
        QTest::addColumn<QString>("detail");
        QTest::newRow("number") << "exit 3\n"_ba << u"command-exit"_s << u"3"_s;
        QTest::newRow("crash") << "kill -SEGV $$\n"_ba << u"command-crash"_s << QString();
        QTest::newRow("too long") << "exec sleep 60\n"_ba << u"command-time"_s << QString();
        QTest::newRow("reads nothing, prints much")
            << "cat\nhead -c 1000000 /dev/zero\nhead -c 1000000 /dev/zero >&2\n"_ba << QString() << QString();
    }
    void failures()
    {
        DLO_SKIP_ON_WINDOWS("Needs a POSIX shell");
        QFETCH(const QByteArray, body);
        QFETCH(const QString, code);
        CommandRunner runner;
        if (code == "command-time"_L1)
            runner.setTimeLimit(100ms);
        QSignalSpy ended(&runner, &CommandRunner::ended);
        runner.start({.enabled = true, .program = script(body)}, alertOf(u"orders"_s));
        QVERIFY(ended.wait(dlo::test::tryTimeout()));
        QCOMPARE(ended.at(0).at(1).toString(), code);
        QTEST(ended.at(0).at(2).toString(), "detail");
        QCOMPARE(runner.running(), size_t(0));
    }

    void notStarted()
    {
        CommandRunner runner;
        QSignalSpy ended(&runner, &CommandRunner::ended);
        runner.start({.enabled = true, .program = m_dir.filePath(u"nothing"_s)}, alertOf(u"orders"_s));
        QTRY_COMPARE(ended.size(), 1);
        QCOMPARE(ended.at(0).at(1).toString(), u"command-start"_s);
        QVERIFY(!ended.at(0).at(2).toString().isEmpty());
        runner.start({.enabled = true, .program = u"sh"_s, .arguments = {u"-c"_s, u"echo {queue}"_s}},
                     alertOf(u"orders"_s));
        QCOMPARE(ended.at(1).at(1).toString(), u"command-refused"_s);
    }

    void fewAtOnceAndNotTooManyWait()
    {
        DLO_SKIP_ON_WINDOWS("Needs a POSIX shell");
        CommandRunner runner;
        runner.setTimeLimit(60s);
        QSignalSpy ended(&runner, &CommandRunner::ended);
        const AlertCommand command{.enabled = true, .program = u"sleep"_s, .arguments = {u"60"_s}};
        for (std::size_t i = 0; i < CommandRunner::mostAtOnce + CommandRunner::mostWaiting; ++i)
            runner.start(command, alertOf(u"orders"_s));
        QCOMPARE(runner.running(), CommandRunner::mostAtOnce);
        QVERIFY(ended.isEmpty());
        runner.start(command, alertOf(u"orders"_s));
        QCOMPARE(ended.at(0).at(1).toString(), u"command-many"_s);
    } // and the destructor ends them at once

    void webhookIsTold()
    {
        RawServer server;
        server.then({RawStep::read(), RawStep::write(RawServer::answer("ok")), RawStep::close()});
        WebhookSender sender;
        sender.setTimes(1h, 1ms);
        QSignalSpy ended(&sender, &WebhookSender::ended);
        const auto alert = alertOf(u"a\"b\n"_s);
        sender.send(deliveryOf(server, alert, webhookbody::Event::Test));
        QVERIFY(ended.wait(dlo::test::tryTimeout()));
        QCOMPARE(ended.at(0).at(1).toString(), QString());
        const auto &request = server.requests().at(0);
        QCOMPARE(request.verb, "POST"_ba);
        QCOMPARE(request.target, "/hook"_ba);
        QCOMPARE(request.header("Content-Type"), "application/json"_ba);
        QVERIFY(!request.has("Authorization") && !request.has("Cookie"));
        QCOMPARE(request.body, webhookbody::json(alert, true));
    }

    void webhookIsTriedAgain_data()
    {
        QTest::addColumn<QByteArray>("status"); // empty: no answer
        QTest::addColumn<int>("tries");
        QTest::addColumn<QString>("code");
        QTest::newRow("refused") << "404 Not Found"_ba << 1 << u"webhook-status"_s;
        QTest::newRow("moved") << "302 Found"_ba << 1 << u"webhook-status"_s;
        QTest::newRow("trouble there") << "503 Unavailable"_ba << 3 << u"webhook-status"_s;
        QTest::newRow("too many") << "429 Too Many Requests"_ba << 3 << u"webhook-status"_s;
        QTest::newRow("no answer") << QByteArray() << 3 << u"connection-closed"_s;
    }
    void webhookIsTriedAgain()
    {
        QFETCH(const QByteArray, status);
        QFETCH(const int, tries);
        QFETCH(const QString, code);
        RawServer server;
        const auto answer = RawServer::answer("", status, "Location: http://127.0.0.1:1/\r\n");
        server.always(status.isEmpty() ? test::RawScript{RawStep::read(), RawStep::close()}
                                       : test::RawScript{RawStep::read(), RawStep::write(answer), RawStep::close()});
        WebhookSender sender;
        sender.setTimes(1h, 1ms);
        QSignalSpy ended(&sender, &WebhookSender::ended);
        sender.send(deliveryOf(server, alertOf(u"orders"_s)));
        QVERIFY(ended.wait(dlo::test::tryTimeout()));
        QCOMPARE(ended.at(0).at(1).toString(), code);
        QCOMPARE(int(server.requests().size()), tries);
        for (const auto &request : server.requests())
            QCOMPARE(request.body, server.requests().at(0).body); // with the same id
    }

    void resolveWaitsForARetriedTrigger()
    {
        RawServer server;
        server.then({RawStep::read(), RawStep::write(RawServer::answer("", "503 Unavailable")), RawStep::close()});
        server.always({RawStep::read(), RawStep::write(RawServer::answer("{}", "202 Accepted")), RawStep::close()});
        WebhookSender sender;
        sender.setTimes(1h, 1ms);
        for (const auto event : {webhookbody::Event::Fired, webhookbody::Event::Recovered}) {
            auto delivery = deliveryOf(server, alertOf(u"orders"_s), event);
            delivery.format = WebhookFormat::PagerDuty;
            delivery.target.routingKey = Secret(QByteArray(32, 'k'));
            sender.send(delivery);
        }
        QTRY_COMPARE(int(server.requests().size()), 3);
        QVERIFY(server.requests().at(1).body.contains("\"trigger\""));
        QVERIFY(server.requests().at(2).body.contains("\"resolve\""));
    }

    void responseIsShownWithoutSecrets()
    {
        RawServer server;
        const auto echo = "no_service /hook/T0KENT0KEN?sig=s1gnature%2F1 s1gnature/1 b3arerb3arer"_ba;
        server.always({RawStep::read(), RawStep::write(RawServer::answer(echo, "404 Not Found")), RawStep::close()});
        WebhookSender sender;
        sender.setTimes(1h, 1ms);
        QSignalSpy ended(&sender, &WebhookSender::ended);
        auto delivery = deliveryOf(server, alertOf(u"orders"_s));
        delivery.target = {.url = Secret(server.url().toEncoded() + "hook/T0KENT0KEN?sig=s1gnature%2F1"),
                           .authorization = Secret("Bearer b3arerb3arer"_ba)};
        sender.send(delivery);
        QTRY_COMPARE(ended.size(), 1);
        QCOMPARE(server.requests().at(0).target, "/hook/T0KENT0KEN?sig=s1gnature%2F1"_ba);
        QCOMPARE(server.requests().at(0).header("Authorization"), "Bearer b3arerb3arer"_ba);
        QCOMPARE(ended.at(0).at(2).toString(), u"404 (no_service [secret]?sig=[secret] [secret] [secret])"_s);
    }

    void burstIsDeliveredInFull()
    {
        RawServer server;
        server.always({RawStep::read(), RawStep::write(RawServer::answer("ok")), RawStep::close()});
        WebhookSender sender;
        sender.setTimes(1h, 1ms);
        constexpr int count = WebhookSender::mostAtOnce + 5;
        for (int i = 0; i < count; ++i)
            sender.send(deliveryOf(server, alertOf(QString::number(i))));
        QTRY_COMPARE(int(server.requests().size()), count);
    }

    void webhookThatNeverAnswers()
    {
        RawServer server;
        server.always({RawStep::read(), RawStep::wait()});
        WebhookSender sender;
        sender.setTimes(test::HeldTimeout::interval, 1ms);
        size_t timeouts = 0;
        const test::HeldTimeout held(
            [&](QTimer &) { return std::exchange(timeouts, server.requests().size()) < server.requests().size(); });
        QSignalSpy ended(&sender, &WebhookSender::ended);
        sender.send(deliveryOf(server, alertOf(u"orders"_s)));
        QVERIFY(ended.wait(dlo::test::tryTimeout()));
        QCOMPARE(ended.at(0).at(1).toString(), u"timeout"_s);
        QCOMPARE(int(server.requests().size()), 3);
    }

    void senderGoesWhileItWaits()
    {
        RawServer server;
        server.always({RawStep::read(), RawStep::wait()});
        auto sender = std::make_unique<WebhookSender>();
        sender->setTimes(1h, 1ms);
        sender->send(deliveryOf(server, alertOf(u"orders"_s)));
        QTRY_COMPARE(int(server.requests().size()), 1);
        sender.reset();
        QTRY_COMPARE(server.gone(), 1);
    }

    void asTheRuleSays()
    {
        DLO_SKIP_ON_WINDOWS("Needs true and false");
        RawServer server;
        server.always({RawStep::read(), RawStep::write(RawServer::answer("ok")), RawStep::close()});
        const QTemporaryDir folder;
        ProfileStore profiles(folder.filePath(u"connections.json"_s));
        MemorySecretStore secrets;
        Journal journal(folder.filePath(u"journal.sqlite"_s));
        AlertRuleStore rules(folder.filePath(u"alerts.json"_s));
        Workspace workspace(profiles, secrets, journal, nullptr);
        AlertWatch watch(workspace, rules);
        QSignalSpy notified(&watch, &AlertWatch::notify);
        QSignalSpy ended(&watch, &AlertWatch::told);
        AlertRule rule;
        watch.tryOut(rule);
        QCOMPARE(notified.size(), 1);
        rule.notify = false;
        rule.webhook = webhookOf(server);
        rule.command = {.enabled = true, .program = u"true"_s};
        watch.tryOut(rule);
        QTRY_COMPARE(ended.size(), 2);
        QCOMPARE(notified.size(), 1);
        rule.webhook.enabled = false;
        rule.command.enabled = false;
        watch.tryOut(rule);
        rule.command.enabled = true;
        rule.command.program = u"false"_s; // ends after anything that the disabled command could have started
        watch.tryOut(rule);
        QTRY_VERIFY(ended.last().at(1).toString() == "command-exit"_L1);
        QCOMPARE(int(server.requests().size()), 1);
        QCOMPARE(ended.size(), 3);
    }
};

QTEST_GUILESS_MAIN(TestAlertActions)
#include "tst_alertactions.moc"
