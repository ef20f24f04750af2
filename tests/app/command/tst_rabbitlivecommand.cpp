// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "program.h"

#include "brokers/rescuelog.h"
#include "session/session.h"
#include "support/rabbitserver.h"
#include "triage/repeats/repeatfailuretracker.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QSignalSpy>
#include <QTest>
#include <QThreadPool>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;

//! The commands that act, against a real RabbitMQ.
class RabbitLiveCommandTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        m_server = std::make_unique<RabbitServer>();
        QVERIFY(m_server->isRunning());
        m_program = std::make_unique<Program>();
        m_program->set(u"DLO_USER"_s, m_server->user());
        m_program->set(u"DLO_PASSWORD"_s, m_server->password());
        save(Environment::Development);
    }
    void cleanup() { m_server.reset(); }

    void patchesInBulkWithACanary()
    {
        m_server->declareDlq(m_source, m_dlq, RabbitServer::QueueType::Quorum);
        m_server->deadLetter(m_source, m_dlq, RabbitServer::numbered(5));
        m_server->awaitStatistics(m_dlq); // they have the delivery limit
        QFile patch(m_program->path(u"file-patch"_s));
        QVERIFY(patch.open(QIODevice::WriteOnly) && patch.write("{\"n\":9}") > 0 && patch.flush());
        run(u"plan orders.dlq @plan --action republish --merge-patch @patch"_s);
        run(u"redrive @plan --dry-run"_s);
        QCOMPARE(m_server->ready(m_source), 0);
        QVERIFY(run(u"redrive @plan --run --canary 2 --canary-wait 1 --json"_s, 6).error.contains("not-consumed"));
        m_server->startConsumer(m_source); // which acknowledges nothing
        QVERIFY(run(u"resume 1 --json"_s, 6).error.contains("not-consumed"));
        run(u"resume 1"_s);
        m_server->stopConsumers();
        QCOMPARE(m_server->bodies(m_source), QByteArrayList(5, "{\"n\":9}"));
        QCOMPARE(m_server->ready(m_dlq), 0);
    }

    void canaryThatFailsAgainStopsTheRun()
    {
        m_server->declareDlq(m_source, m_dlq, RabbitServer::QueueType::Quorum, {}, {{u"x-message-ttl"_s, 0}});
        m_server->publish(m_source, RabbitServer::numbered(4));
        QTRY_COMPARE(m_server->ready(m_dlq), 4);
        m_server->awaitStatistics(m_dlq);
        run(u"plan orders.dlq @plan --action republish"_s);
        const Ended ended = run(u"redrive @plan --run --canary 1 --canary-wait 1 --json"_s, 6);
        QVERIFY2(ended.out.contains("canary-died"), ended.out.constData());
        QTRY_COMPARE(m_server->ready(m_dlq), 4);
    }

    //! The window's side of it: a session notices the repeat failure when the user reads the DLQ again.
    void nextReadFindsARepeatFailure()
    {
        m_server->declareDlq(m_source, m_dlq);
        m_server->deadLetter(m_source, m_dlq, RabbitServer::numbered(2));
        run(u"plan orders.dlq @plan --action republish"_s);
        run(u"redrive @plan --run"_s);
        m_server->rejectAll(m_source, m_dlq);

        Journal journal(m_program->journalFile());
        Session session(profile(Environment::Development), journal, QThreadPool::globalInstance());
        RepeatFailureTracker follower(session, journal, ScanIntervals());
        QSignalSpy failedAgain(&follower, &RepeatFailureTracker::diedAgain);
        session.open(m_server->endpoint().credential);
        QTRY_VERIFY(session.isReady() && !session.queues().empty() && follower.followed() == 2);
        QVERIFY(session.client()->rescueLog()->mayRenew());
        QVERIFY(!m_server->peek(m_dlq).at(0).redelivered); // nothing has read it
        session.loader().load({.queue = m_dlq});
        session.loader().readAllTheSame();
        QTRY_COMPARE(failedAgain.size(), 2);
        session.setProfile(profile(Environment::Production));
        QVERIFY(!session.client()->rescueLog()->mayRenew());
    }

    void checksTheDepthOfAMarkedQueue()
    {
        const QString parked = u"parked"_s;
        m_server->declareQueue(parked);
        m_server->publish(parked, RabbitServer::numbered(2));
        m_server->awaitStatistics(parked);
        run(u"mark parked"_s);
        QCOMPARE(run(u"check parked --critical 1"_s, 2).out, "DLQ CRITICAL - parked: 2 (critical) | 'parked'=2;;1;0\n");
        QVERIFY(run(u"server-redrive parked --yes"_s, 5).error.contains("no server-side redrive"));
        QCOMPARE(m_server->ready(parked), 2);
        QVERIFY(!m_server->peek(parked).at(0).redelivered); // nothing has read it
    }

    void loopGuardNeedsItsFlag()
    {
        m_server->declareDlq(m_source, m_dlq);
        m_server->deadLetter(m_source, m_dlq, {{.body = "{}", .headers = {{u"x-dlo-redrives"_s, 3}}}});
        run(u"plan orders.dlq @plan --action republish"_s);
        const Ended trial = run(u"redrive @plan --dry-run --json"_s, 5);
        QVERIFY2(trial.out.contains("{\"code\":\"redrive-loop\",\"level\":\"warning\""), trial.out.constData());
        QVERIFY(run(u"redrive @plan --run"_s, 5).error.contains("--allow redrive-loop"));
        QCOMPARE(m_server->ready(m_source), 0);
        run(u"redrive @plan --run --yes-redrive-again"_s);
        QCOMPARE(m_server->ready(m_source), 1);
    }

    void deletesOneTwinAndRestoresIt()
    {
        m_server->declareDlq(m_source, m_dlq);
        m_server->publish(m_dlq, RabbitServer::withBodies({"twin", "twin", "twin"}));
        const QString id = first(run(u"list orders.dlq --json"_s))["rowId"_L1].toString();
        run(u"plan orders.dlq @plan --action remove --reason test --id "_s + id);
        run(u"redrive @plan --run"_s);
        run(u"redrive @plan --run"_s, 6);
        QCOMPARE(m_server->ready(m_dlq), 2);
        restore(first(run(u"trash --json"_s)));
        QCOMPARE(m_server->bodies(m_dlq), QByteArrayList(3, "twin"));
    }

    void findsByMessageId()
    {
        m_server->declareDlq(m_source, m_dlq);
        const auto message = [](const QByteArray &body, const QString &id) {
            return RabbitMessage{.body = body, .properties = {{u"message_id"_s, id}}};
        };
        const auto planned = [this](const QString &id) {
            const Ended ended = run(u"plan orders.dlq @plan --action push --overwrite --json --id "_s + id);
            return first(ended)["plan"_L1]["letters"_L1].toInt();
        };
        m_server->publish(m_dlq, {message("a", u"one"_s), message("b", u"two"_s), message("c", u"two"_s)});
        const QString rowId = first(run(u"show orders.dlq one --json"_s))["rowId"_L1].toString();
        QVERIFY(run(u"show orders.dlq two --json"_s, 10).error.contains("ambiguous"));
        QCOMPARE(planned(u"two"_s), 2);
        m_server->publish(m_dlq, {message("d", rowId)}); // an ID outranks a message ID
        QCOMPARE(run(u"show orders.dlq --payload "_s + rowId).out, "a");
        QCOMPARE(planned(rowId), 1);
    }

    void hintsNameTheOption()
    {
        m_server->declareDlq(m_source, m_dlq);
        m_server->publish(m_dlq, RabbitServer::withBodies({"no source"}));
        QVERIFY(run(u"list orders"_s, 5).error.contains("--option deadLetterQueues=QUEUE"));
        QVERIFY(run(u"plan orders.dlq @replay --action replay"_s).error.contains("--action republish"));
        QVERIFY(!run(u"plan orders.dlq @plan --action push --to-queue orders"_s).error.contains("--action"));
        run(u"redrive @plan --run"_s);
        const Ended again = run(u"redrive @plan --run"_s, 6);
        QVERIFY2(again.out.contains("--yes-sent-before"), again.out.constData());

        m_server->declareQueue(u"lone.dlq"_s);
        m_server->publish(u"lone.dlq"_s, RabbitServer::withBodies({"lone"}));
        run(u"plan lone.dlq @lone --action republish --read-anyway"_s);
        const Ended lone = run(u"redrive @lone --dry-run"_s, 6);
        QVERIFY2(lone.out.contains("--to-queue"), lone.out.constData());
    }

    void listingAStreamCostsNoDelivery()
    {
        m_server->declareDlq(m_source, m_dlq, RabbitServer::QueueType::Stream);
        m_server->publish(m_dlq, RabbitServer::numbered(1));
        QVERIFY(!run(u"list orders.dlq"_s).error.contains("counts as a delivery"));
        QVERIFY(run(u"list orders --read-anyway"_s).error.contains("counts as a delivery"));
    }

    void exportSurvivesPurgeAndImport()
    {
        m_server->declareDlq(m_source, m_dlq);
        const RabbitMessage original{
            .body = QByteArray("\0\xff\xfe bin", 7),
            .headers
            = {{u"count"_s, 7}, {u"flag"_s, true}, {u"nested"_s, QJsonObject{{u"list"_s, QJsonArray{1, u"1"_s}}}}},
            .properties = {{u"message_id"_s, u"m-1"_s}}};
        m_server->deadLetter(m_source, m_dlq, {original});
        run(u"export orders.dlq @export"_s);
        run(u"purge orders --reason test --yes"_s, 5);
        run(u"purge orders.dlq --reason test --yes"_s);
        QCOMPARE(m_server->ready(m_dlq), 0);
        run(u"import @export @plan"_s);
        run(u"redrive @plan --run"_s);
        const auto arrived = m_server->take(m_source);
        QCOMPARE(arrived.size(), 1U);
        QCOMPARE(arrived.front().body, original.body);
        QCOMPARE(arrived.front().properties["message_id"_L1].toString(), u"m-1"_s);
        for (const QString &name : original.headers.keys())
            QCOMPARE(arrived.front().headers[name], original.headers[name]);
    }

    void lastDeliveryIsRenewedOrRestorable()
    {
        m_server->declareDlq(m_source, m_dlq, RabbitServer::QueueType::Quorum, {{u"x-delivery-limit"_s, 4}});
        m_server->deadLetter(m_source, m_dlq, RabbitServer::withBodies({"precious"}));
        m_server->spendDeliveries(m_dlq, 4);
        m_server->awaitStatistics(m_dlq);
        save(Environment::Production);
        run(u"list orders.dlq --unlock rabbit"_s);
        QTRY_COMPARE(m_server->ready(m_dlq), 1);
        QCOMPARE(run(u"journal --json"_s).out, QByteArray());

        // Locked, a read needs confirmation and saves what it cannot renew.
        m_server->spendDeliveries(m_dlq, 4);
        m_server->awaitStatistics(m_dlq);
        QVERIFY(m_program->run({u"list"_s, m_dlq}).code != 0);
        QCOMPARE(m_server->ready(m_dlq), 1);
        QVERIFY(m_program->run({u"list"_s, m_dlq, u"--read-anyway"_s, u"--json"_s}).error.contains("rescued"));
        QCOMPARE(first(run(u"journal --unfinished --json"_s, 7))["note"_L1].toString(), u"rescue-failed"_s);
        QVERIFY(run(u"queues --json"_s).error.contains("dropped-earlier"));
        save(Environment::Development);
        run(u"resolve --all"_s);
        QVERIFY(!run(u"queues --json"_s).error.contains("dropped-earlier"));
        restore(first(run(u"trash --json"_s)));
        QCOMPARE(m_server->bodies(m_dlq), QByteArrayList{"precious"});
    }

private:
    void save(Environment environment) const { m_program->save({profile(environment)}); }
    [[nodiscard]] ConnectionProfile profile(Environment environment) const
    {
        const BrokerEndpoint endpoint = m_server->endpoint();
        return {.id = u"id"_s,
                .name = u"rabbit"_s,
                .kind = endpoint.kind,
                .url = endpoint.url,
                .credentialKind = CredentialKind::UserLogin,
                .user = m_server->user(),
                .environment = environment,
                .options = endpoint.options};
    }
    //! "@name" is a file in the program's folder.
    Ended run(const QString &line, int code = 0)
    {
        const Ended ended = m_program->run(line.split(u' ').replaceInStrings(u"@"_s, m_program->path(u"file-"_s)));
        [&] { QVERIFY2(ended.code == code, (line.toUtf8() + ": " + ended.error + ended.out).constData()); }();
        return ended;
    }
    void restore(const QJsonObject &trashed)
    {
        run(u"trash %1 --plan @restore --to-queue orders.dlq"_s.arg(trashed["entry"_L1].toInteger()));
        run(u"redrive @restore --run"_s);
    }
    static QJsonObject first(const Ended &ended) { return QJsonDocument::fromJson(ended.lines().value(0)).object(); }

    const QString m_source = u"orders"_s;
    const QString m_dlq = u"orders.dlq"_s;
    std::unique_ptr<RabbitServer> m_server;
    std::unique_ptr<Program> m_program;
};

QTEST_GUILESS_MAIN(RabbitLiveCommandTest)
#include "tst_rabbitlivecommand.moc"
