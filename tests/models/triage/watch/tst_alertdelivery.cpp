// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/alerts/alertwebhook.h"
#include "journal/journal.h"
#include "lockablekeychain.h"
#include "payload/masking/displaymask.h"
#include "session/profilestore.h"
#include "triage/workspace/workspace.h"
#include "support/await.h"
#include "support/fakebroker.h"
#include "support/rawserver.h"
#include "triage/watch/alertwatch.h"

#include <QJsonDocument>
#include <QLoggingCategory>
#include <QRegularExpression>
#include <QScopeGuard>
#include <QSignalSpy>
#include <QTemporaryDir>
#include <QTest>
#include <QThreadPool>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::RawServer;
using test::RawStep;

namespace {

//! One connection to a fake broker, and a receiver on loopback.
struct Monitor
{
    Monitor()
    {
        receiver.always({RawStep::read(), RawStep::write(RawServer::answer("ok")), RawStep::close()});
        QVERIFY(profiles.put(
            {.id = u"p"_s, .name = u"payments"_s, .url = server.url(), .credentialKind = CredentialKind::Token}));
        restart();
    }
    void restart()
    {
        watch.reset();
        watch = std::make_unique<AlertWatch>(workspace, rules);
        watch->setClock([this] { return now; });
        QTRY_VERIFY(watch->isReady());
    }
    void addRule(const QString &id, WebhookFormat format, const QByteArray &path,
                 OutageActions onOutage = OutageActions::All)
    {
        AlertRule rule{.id = id, .name = id, .limit = 2, .onOutage = onOutage};
        rule.webhook = {.enabled = true, .format = format};
        rule.webhook.unsaved = std::make_shared<const WebhookTarget>(
            WebhookTarget{.url = Secret(receiver.url(path).toEncoded()), .routingKey = Secret(QByteArray(32, 'k'))});
        QVERIFY(test::await(watch->webhookSecrets().put(rule)));
    }
    void open()
    {
        workspace.open(u"p"_s, Credential{}, false);
        auto made = std::make_unique<test::FakeBroker>();
        broker = made.get();
        broker->setQueues({{.name = u"orders"_s}});
        workspace.session(u"p"_s)->open(std::move(made));
        QTRY_VERIFY(workspace.session(u"p"_s)->isReady());
    }
    void poll(const Result<qint64> &depth)
    {
        broker->depths.alwaysAnswer(depth.transform(
            [](qint64 count) { return std::vector<DepthReading>{{.queue = u"orders"_s, .depth = count}}; }));
        auto &sampler = workspace.session(u"p"_s)->depth();
        QSignalSpy sampled(&sampler, &DepthSampler::sampled);
        for (int i = 1; i <= 2; ++i) { // one may have been in flight
            workspace.session(u"p"_s)->scheduler()->resume();
            sampler.sampleNow();
            QTRY_VERIFY(sampled.size() >= i);
        }
    }
    void answer(const QByteArray &status)
    {
        receiver.always({RawStep::read(), RawStep::write(RawServer::answer("", status)), RawStep::close()});
    }
    size_t pending() { return test::await(pendingwebhooks::all(journal)).value().size(); }
    void passMinutes(int minutes)
    {
        watch->checkConnections();
        for (int i = 0; i < minutes; ++i) {
            now += 60'000;
            watch->checkConnections();
        }
    }
    [[nodiscard]] QList<QJsonDocument> bodies(const QByteArray &path) const
    {
        QList<QJsonDocument> found;
        for (const auto &request : receiver.requests()) {
            if (request.target == path)
                found.append(QJsonDocument::fromJson(request.body));
        }
        return found;
    }
    //! "Firing", "trigger", "depth" and so on.
    [[nodiscard]] QString events(const QByteArray &path) const
    {
        QStringList names;
        for (const auto &body : bodies(path))
            names << body["event_action"_L1].toString(
                body["kind"_L1].toString(body["text"_L1].toString().section(u':', 0, 0)));
        return names.join(u' ');
    }

    EpochMs now = 1'800'000'000'000;
    RawServer receiver;
    RawServer server;
    QTemporaryDir dir;
    ProfileStore profiles{dir.filePath(u"connections.json"_s)};
    test::LockableKeychain keychain;
    Journal journal{dir.filePath(u"journal.sqlite"_s)};
    AlertRuleStore rules{dir.filePath(u"alerts.json"_s)};
    QThreadPool pool;
    Workspace workspace{profiles, keychain, journal, &pool};
    std::unique_ptr<AlertWatch> watch;
    test::FakeBroker *broker = nullptr;
};

} // namespace

//! From a broker's state to the requests that a receiver gets.
class TestAlertDelivery : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void cleanup() { DisplayMask::instance().setRules({}); }

    void recoveryIsSentExceptAsJson_data()
    {
        QTest::addColumn<bool>("restarts");
        QTest::newRow("running") << false;
        QTest::newRow("restarted in between") << true;
    }
    void recoveryIsSentExceptAsJson()
    {
        QFETCH(const bool, restarts);
        Monitor monitor;
        monitor.addRule(u"a"_s, WebhookFormat::Json, "/json");
        monitor.addRule(u"b"_s, WebhookFormat::Slack, "/slack");
        monitor.addRule(u"c"_s, WebhookFormat::PagerDuty, "/pd");
        monitor.open();
        const QSignalSpy told(monitor.watch.get(), &AlertWatch::told);
        const QSignalSpy journalled(monitor.watch.get(), &AlertWatch::idChanged);
        monitor.poll(5);
        QTRY_VERIFY(told.size() == 3 && journalled.size() == 3);
        if (restarts)
            monitor.restart();
        monitor.poll(0);
        QTRY_COMPARE(monitor.events("/slack"), u"Firing Resolved"_s);
        QTRY_COMPARE(monitor.events("/pd"), u"trigger resolve"_s);
        QCOMPARE(monitor.bodies("/pd").at(0)["dedup_key"_L1], monitor.bodies("/pd").at(1)["dedup_key"_L1]);
        QCOMPARE(monitor.events("/json"), u"depth"_s);
    }

    void deletingARuleClosesItsIncidentButClaimsNoRecovery()
    {
        Monitor monitor;
        monitor.addRule(u"b"_s, WebhookFormat::Slack, "/slack");
        monitor.addRule(u"c"_s, WebhookFormat::PagerDuty, "/pd");
        monitor.open();
        monitor.poll(5);
        QTRY_COMPARE(monitor.events("/slack"), u"Firing"_s);
        QVERIFY(monitor.rules.remove(u"b"_s) && monitor.rules.remove(u"c"_s));
        QTRY_COMPARE(monitor.events("/pd"), u"trigger resolve"_s);
        QCOMPARE(monitor.events("/slack"), u"Firing"_s);
        QTRY_VERIFY(monitor.keychain.entries.isEmpty());
    }

    void alertWaitsForALockedKeychain()
    {
        Monitor monitor;
        monitor.addRule(u"b"_s, WebhookFormat::Slack, "/slack");
        monitor.keychain.isLocked = true;
        monitor.restart();
        monitor.watch->webhookSecrets().setFirstRetry(std::chrono::milliseconds(1));
        const QSignalSpy told(monitor.watch.get(), &AlertWatch::told);
        monitor.open();
        monitor.poll(5);
        QTRY_COMPARE(told.size(), 1);
        QCOMPARE(told.at(0).at(1).toString(), u"webhook-keychain"_s);
        monitor.poll(0);
        monitor.keychain.isLocked = false;
        QTRY_COMPARE(monitor.events("/slack"), u"Firing Resolved"_s);
    }

    void outageIsOneAlertForAllRules_data()
    {
        QTest::addColumn<ErrorKind>("kind");
        QTest::newRow("unreachable") << ErrorKind::Network;
        QTest::newRow("signed out") << ErrorKind::Auth;
        QTest::newRow("denied") << ErrorKind::Forbidden;
    }
    void outageIsOneAlertForAllRules()
    {
        QFETCH(const ErrorKind, kind);
        Monitor monitor;
        monitor.addRule(u"older"_s, WebhookFormat::Json, "/older", OutageActions::Desktop);
        monitor.addRule(u"a"_s, WebhookFormat::Json, "/json");
        monitor.addRule(u"b"_s, WebhookFormat::Slack, "/slack");
        monitor.addRule(u"same channel"_s, WebhookFormat::Slack, "/slack");
        const QSignalSpy notified(monitor.watch.get(), &AlertWatch::notify);
        monitor.open();
        monitor.poll(fail({.kind = kind, .code = u"why"_s}));
        monitor.passMinutes(4);
        QVERIFY(monitor.watch->alerts().empty());
        monitor.passMinutes(20);
        QCOMPARE(monitor.watch->alerts().size(), size_t(1));
        QCOMPARE(monitor.watch->alerts().front().detail, u"why"_s);
        QCOMPARE(monitor.watch->unacknowledged(), 1);
        QCOMPARE(notified.size(), 1);
        monitor.poll(0);
        monitor.passMinutes(0);
        QVERIFY(monitor.watch->alerts().front().endedAt);
        QTRY_COMPARE(monitor.events("/slack"), u"Firing Resolved"_s);
        QTRY_COMPARE(monitor.events("/json"), u"unreachable"_s);
        QCOMPARE(monitor.events("/older"), QString());
    }

    void shortOutagesAndSleepRaiseNothing()
    {
        Monitor monitor;
        monitor.addRule(u"b"_s, WebhookFormat::Slack, "/slack");
        monitor.open();
        for (int i = 0; i < 2; ++i) {
            monitor.poll(0);
            monitor.passMinutes(0);
            monitor.poll(fail({.kind = ErrorKind::Timeout}));
            monitor.passMinutes(4);
        }
        monitor.now += 3'600'000;
        monitor.passMinutes(1);
        QVERIFY(monitor.watch->alerts().empty());
    }

    void outageSurvivesARestartAndEndsWithItsConnection()
    {
        Monitor monitor;
        monitor.addRule(u"c"_s, WebhookFormat::PagerDuty, "/pd");
        monitor.open();
        monitor.poll(fail({.kind = ErrorKind::Network}));
        monitor.passMinutes(5);
        QTRY_COMPARE(monitor.events("/pd"), u"trigger"_s);
        QTRY_VERIFY(monitor.watch->alerts().at(0).id > 0);
        QTRY_COMPARE(monitor.pending(), 0U); // a delivery that is not confirmed is repeated
        monitor.restart();
        monitor.passMinutes(10);
        QCOMPARE(monitor.watch->alerts().size(), size_t(1));
        QCOMPARE(monitor.watch->alerts().front().kind, AlertKind::Unreachable);
        QVERIFY(monitor.workspace.close(u"p"_s));
        monitor.passMinutes(0);
        QTRY_COMPARE(monitor.events("/pd"), u"trigger resolve"_s);
    }

    void connectionWithoutItsPasswordIsAnOutage()
    {
        Monitor monitor;
        QVERIFY(monitor.rules.put({.id = u"r"_s, .name = u"r"_s}));
        monitor.keychain.isLocked = true;
        monitor.watch->connections().begin();
        monitor.passMinutes(5);
        QCOMPARE(monitor.watch->alerts().size(), size_t(1));
        QCOMPARE(monitor.watch->alerts().front().detail, u"keychain-denied"_s);
    }

    void deliveryIsRetriedUntilItIsAccepted()
    {
        Monitor monitor;
        WebhookNotifier notifier(monitor.workspace, monitor.watch->webhookSecrets());
        notifier.setRetryInterval(std::chrono::milliseconds(1));
        const AlertWebhook webhook{
            .enabled = true, .format = WebhookFormat::Slack, .url = monitor.receiver.url("/slack")};
        monitor.answer("503 Unavailable");
        notifier.fire(webhook, {}, false);
        QTRY_VERIFY(monitor.bodies("/slack").size() > WebhookSender::mostTries);
        notifier.end({}, webhookbody::Event::Recovered);
        QTRY_VERIFY(monitor.events("/slack").count(u"Resolved"_s) > WebhookSender::mostTries);
        QCOMPARE(monitor.pending(), 1U);
        monitor.answer("200 OK");
        QTRY_COMPARE(monitor.pending(), 0U);
        QVERIFY(!monitor.events("/slack").contains(u"Resolved Firing"_s));
    }

    void pendingDeliverySurvivesARestart()
    {
        Monitor monitor;
        monitor.addRule(u"a"_s, WebhookFormat::PagerDuty, "/pd");
        monitor.open();
        for (const auto &[depth, event] : {std::pair(5, u"trigger"_s), std::pair(0, u"resolve"_s)}) {
            monitor.answer("503 Unavailable");
            monitor.poll(depth);
            QTRY_VERIFY(monitor.events("/pd").endsWith(event));
            QCOMPARE(monitor.pending(), 1U);
            monitor.answer("202 Accepted");
            monitor.restart();
            QTRY_COMPARE(monitor.pending(), 0U);
            QVERIFY(monitor.events("/pd").endsWith(event + u' ' + event));
        }
    }

    void failureCauseIsMasked()
    {
        Monitor monitor;
        WebhookNotifier notifier(monitor.workspace, monitor.watch->webhookSecrets());
        const AlertWebhook webhook{
            .enabled = true, .format = WebhookFormat::Slack, .url = monitor.receiver.url("/slack")};
        const AlertRecord alert{.connection = u"p"_s, .kind = AlertKind::NewSignature, .detail = u"no customer Ann"_s};
        notifier.fire(webhook, alert, false);
        DisplayMask::instance().setRules({{u"p"_s, MaskRules({u"/name"_s}, {})}});
        DisplayMask::instance().setConnection(u"p"_s);
        DisplayMask::instance().setRevealed(true);
        notifier.fire(webhook, alert, false);
        QTRY_COMPARE(monitor.bodies("/slack").size(), 2);
        QVERIFY(monitor.receiver.requests().at(0).body.contains("Ann"));
        QVERIFY(!monitor.receiver.requests().at(1).body.contains("Ann"));
    }

    void webhookUrlStaysOutOfTheLog()
    {
        Monitor monitor;
        QLoggingCategory::setFilterRules(u"dlo.http.debug=true"_s);
        const auto restore = qScopeGuard([] { QLoggingCategory::setFilterRules({}); });
        QTest::ignoreMessage(QtDebugMsg, QRegularExpression(u"POST http://127[.]0[.]0[.]1:[0-9]+ 200 "_s));
        WebhookNotifier notifier(monitor.workspace, monitor.watch->webhookSecrets());
        const QSignalSpy ended(&notifier, &WebhookNotifier::ended);
        notifier.fire({.enabled = true, .url = monitor.receiver.url("/token?sig=1")}, {.connection = u"p"_s}, false);
        QTRY_COMPARE(ended.size(), 1);
    }

    void plainWebhookBypassesAProxyThatIsNotALoopbackAddress()
    {
        Monitor monitor;
        RawServer proxy;
        ConnectionProfile profile = *monitor.profiles.find(u"p"_s);
        profile.proxy = u"http://localhost:%1"_s.arg(proxy.port()); // a name could resolve to any address
        QVERIFY(monitor.profiles.put(profile));
        monitor.watch->tryOut(
            {.connection = u"p"_s, .webhook = {.enabled = true, .url = monitor.receiver.url("/json")}});
        QTRY_COMPARE(monitor.bodies("/json").size(), 1);
        QVERIFY(proxy.requests().empty());
    }

    void webhookUsesTheProxyOfItsConnection()
    {
        Monitor monitor;
        RawServer proxy;
        proxy.always({RawStep::read(), RawStep::write(RawServer::answer("ok")), RawStep::close()});
        ConnectionProfile profile = *monitor.profiles.find(u"p"_s);
        profile.proxy = u"http://127.0.0.1:%1"_s.arg(proxy.port());
        QVERIFY(monitor.profiles.put(profile));
        monitor.watch->tryOut(
            {.connection = u"p"_s, .webhook = {.enabled = true, .url = monitor.receiver.url("/json")}});
        QTRY_COMPARE(proxy.requests().size(), size_t(1));
        QCOMPARE(proxy.requests().at(0).target, monitor.receiver.url("/json").toEncoded());
        QVERIFY(monitor.receiver.requests().empty());
    }
};

QTEST_GUILESS_MAIN(TestAlertDelivery)
#include "tst_alertdelivery.moc"
