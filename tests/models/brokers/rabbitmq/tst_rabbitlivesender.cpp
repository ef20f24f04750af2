// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "passhelpers.h"

#include "brokers/rabbitmq/rabbitconnection.h"
#include "brokers/rabbitmq/rabbitsender.h"
#include "brokers/rabbitmq/rabbitsenderrors.h"
#include "journal/journal.h"
#include "redrive/preflight/preflight.h"
#include "redrive/redriverunner.h"
#include "support/await.h"
#include "support/rabbitserver.h"

#include <QJsonArray>
#include <QTemporaryDir>
#include <QTest>

using namespace dlo;
using namespace dlo::rabbitmq;
using namespace dlo::test;
using namespace Qt::StringLiterals;

//! Previews and runs against a real server. pika makes the dead letters and reads what arrives.
class TestRabbitLiveSender : public QObject
{
    Q_OBJECT

    //! Connects anew, so that nothing is cached.
    void connectBroker()
    {
        auto made = makeBroker(m_server->endpoint());
        QVERIFY(made);
        m_broker = *std::move(made);
        const auto info = await(m_broker->probe());
        QVERIFY2(info, qPrintable(info.error_or(Error()).code));
    }

    RedrivePlan planFor(const QString &dlq, const QString &to = {})
    {
        connectBroker();
        auto letters = readWhole(m_broker->read({.queue = dlq}, ReadAhead::Allowed)).value_or(LetterPage()).letters;
        RedrivePlan plan{.action = RedriveAction::Republish, .letters = PlannedLetters(std::move(letters))};
        if (!to.isEmpty())
            plan.to = Destination{.queue = to};
        return plan;
    }

    //! The texts of the preview's notes, by code.
    QMap<QString, QString> preview(const RedrivePlan &plan)
    {
        Preflight preflight(plan, m_origin, *m_journal);
        preflight.setBroker(m_broker.get());
        preflight.setMode(Preflight::Mode::Preview);
        preflight.start();
        QMap<QString, QString> notes;
        if (QTest::qWaitFor([&] { return preflight.state() != Preflight::State::Running; }, 30'000)) {
            m_report = preflight.report();
            for (const Finding &note : m_report.findings)
                notes.insert(note.code(), note.text());
        }
        return notes;
    }

    //! Sets m_done.
    void runUntil(const RedrivePlan &plan, HaltReason halt)
    {
        using State = RedriveRunner::State;
        RedriveRunner runner(plan, m_origin, *m_journal);
        runner.redriver().setBroker(m_broker.get());
        runner.start();
        m_done = -1;
        QVERIFY(QTest::qWaitFor([&] { return runner.state() == State::Finished || runner.state() == State::Paused; },
                                60'000));
        QCOMPARE(runner.haltReason(), halt);
        m_done = runner.counts().of(RowState::Done);
        QCOMPARE(runner.counts().of(RowState::Unknown), 0);
        if (halt != HaltReason::None)
            QCOMPARE(runner.counts().of(RowState::NotStarted), runner.counts().matched() - m_done);
    }

    void run(const RedrivePlan &plan, int done)
    {
        runUntil(plan, HaltReason::None);
        QCOMPARE(m_done, done);
    }

    //! The DLX of "work" routes only the key "order.paid", with which "events" also feeds "audit".
    void declareShop()
    {
        m_server->declareExchange(u"dlx"_s);
        m_server->declareExchange(u"events"_s);
        m_server->declareQueue(u"work"_s, RabbitServer::QueueType::Classic, {{u"x-dead-letter-exchange"_s, u"dlx"_s}});
        m_server->declareQueue(u"dlq"_s);
        m_server->declareQueue(u"audit"_s);
        m_server->bind(u"dlq"_s, u"dlx"_s, u"order.paid"_s);
        m_server->bind(u"work"_s, u"events"_s, u"order.paid"_s);
        m_server->bind(u"audit"_s, u"events"_s, u"order.paid"_s);
    }

    void failInShop(const RabbitMessage &message)
    {
        m_server->publish(u"order.paid"_s, {message}, u"events"_s);
        m_server->rejectAll(u"work"_s, u"dlq"_s);
        m_server->take(u"audit"_s);
    }

    std::unique_ptr<RabbitServer> m_server;
    std::unique_ptr<QTemporaryDir> m_dir;
    std::unique_ptr<Journal> m_journal;
    std::unique_ptr<Broker> m_broker;
    const Redriver::Origin m_origin{.broker = u"rabbit"_s};
    PreflightReport m_report;
    qint64 m_done = -1;

private Q_SLOTS:
    void init()
    {
        m_server = std::make_unique<RabbitServer>();
        QVERIFY(m_server->isRunning());
        m_dir = std::make_unique<QTemporaryDir>();
        m_journal = std::make_unique<Journal>(m_dir->filePath(u"journal.sqlite"_s));
    }

    void cleanup()
    {
        m_broker.reset();
        m_journal.reset();
        m_server.reset();
    }

    void onlyTheQueueThatRejectedItGetsTheCopy()
    {
        declareShop();
        failInShop({.body = "\xff\x01 bytes",
                    .headers = {{u"CC"_s, QJsonArray{u"other"_s}}, {u"n"_s, 7}},
                    .properties = {{u"message_id"_s, u"m-1"_s}, {u"expiration"_s, u"600000"_s}}});
        m_server->declareQueue(u"other"_s);
        const auto plan = planFor(u"dlq"_s);
        preview(plan);
        QCOMPARE(m_report.findings.warnings(), 0);
        QCOMPARE(m_report.differences.at(Trait::Exchange).fate, Fate::Changed);
        QCOMPARE(m_report.differences.at(Trait::RoutingKey).fate, Fate::Kept);
        QCOMPARE(m_server->ready(u"work"_s), 0);
        run(plan, 1);
        const auto arrived = m_server->take(u"work"_s);
        QCOMPARE(arrived.size(), 1U);
        QCOMPARE(arrived[0].body, "\xff\x01 bytes");
        QCOMPARE(arrived[0].properties.value("message_id"_L1), u"m-1"_s);
        QVERIFY(!arrived[0].properties.contains("expiration"_L1));
        QCOMPARE(arrived[0].headers.keys(),
                 QStringList({u"n"_s, u"x-dlo-cc"_s, u"x-dlo-original-exchange"_s, u"x-dlo-original-routing-key"_s,
                              u"x-dlo-queue"_s, u"x-dlo-redrive-id"_s, u"x-dlo-redrives"_s}));
        QCOMPARE(m_server->ready(u"audit"_s) + m_server->ready(u"other"_s) + m_server->ready(u"dlq"_s), 0);
    }

    void messageReturnsAfterEachRedriveUntilTheLoopGuardAsks()
    {
        declareShop();
        failInShop({.body = "{}"});
        for (int redrives = 1; redrives <= 3; ++redrives) {
            const auto plan = planFor(u"dlq"_s);
            QVERIFY(!preview(plan).contains(u"redrive-loop"_s));
            run(plan, 1);
            m_server->rejectAll(u"work"_s, u"dlq"_s);
            const auto dead = m_server->peek(u"dlq"_s);
            QCOMPARE(dead.size(), 1U);
            QCOMPARE(dead[0].headers.value("x-dlo-redrives"_L1).toInt(), redrives);
        }
        QVERIFY(preview(planFor(u"dlq"_s)).contains(u"redrive-loop"_s));
        QVERIFY(m_report.findings.hasHarm(finding::redriveLoop));
    }

    void keyThatNamesAQueueIsNotAddedAsBcc()
    {
        declareShop();
        m_server->declareQueue(u"order.paid"_s);
        failInShop({.body = "{}"});
        const auto plan = planFor(u"dlq"_s);
        QVERIFY(preview(plan).contains(u"second-death-lost"_s));
        run(plan, 1);
        QCOMPARE(m_server->ready(u"work"_s), 1);
        QCOMPARE(m_server->ready(u"order.paid"_s), 0);
    }

    void foreignUserIdIsMovedAndAllMessagesArrive()
    {
        m_server->declareQueue(u"work"_s);
        connectBroker();
        const auto from = [this](const QString &user) {
            return m_broker->push(
                {.to = {.queue = u"work"_s}, .headers = {{u"user_id"_s, u"property"_s, user.toUtf8()}}});
        };
        QVERIFY(await(from(u"shop"_s)));
        QVERIFY(await(from(m_server->user())));
        const auto arrived = m_server->take(u"work"_s);
        QCOMPARE(arrived.size(), 2U);
        QCOMPARE(arrived[0].headers.value("x-dlo-user-id"_L1), u"shop"_s);
        QVERIFY(!arrived[0].properties.contains("user_id"_L1));
        QCOMPARE(arrived[1].properties.value("user_id"_L1), m_server->user());
    }

    void fullDestinationPausesTheRunAndLosesNothing_data()
    {
        QTest::addColumn<QJsonObject>("arguments");
        QTest::addColumn<bool>("persistent");
        QTest::addColumn<int>("fewest");
        const auto limited = [](const QString &overflow) {
            return QJsonObject{{u"x-max-length"_s, 6},
                               {u"x-overflow"_s, overflow},
                               {u"x-dead-letter-exchange"_s, u""_s},
                               {u"x-dead-letter-routing-key"_s, u"dlq"_s}};
        };
        for (const char *overflow : {"reject-publish", "reject-publish-dlx", "drop-head"})
            QTest::newRow(overflow) << limited(QString::fromLatin1(overflow)) << false << 5;
        QJsonObject bytes{{u"x-max-length-bytes"_s, 45}};
        // No statistic tells whether the bytes include the transient messages just sent, so they may count twice.
        QTest::newRow("drop-head by bytes, transient") << bytes << false << 1;
        QTest::newRow("drop-head by bytes, persistent") << bytes << true << 5;
        bytes.insert(u"x-queue-type"_s, u"quorum"_s);
        QTest::newRow("drop-head by bytes, quorum") << bytes << false << 5;
    }

    void fullDestinationPausesTheRunAndLosesNothing()
    {
        QFETCH(QJsonObject, arguments);
        QFETCH(bool, persistent);
        QFETCH(int, fewest);
        auto messages = RabbitServer::numbered(10); // of 7 bytes each
        messages.push_back({.body = "a live."});
        QByteArrayList all;
        for (RabbitMessage &message : messages) {
            message.properties.insert(u"delivery_mode"_s, persistent ? 2 : 1);
            all += message.body;
        }
        m_server->declareQueue(u"small"_s, RabbitServer::QueueType::Classic, arguments);
        m_server->publish(u"small"_s, {messages.back()});
        messages.pop_back();
        m_server->declareDlq(u"work"_s, u"dlq"_s);
        m_server->deadLetter(u"work"_s, u"dlq"_s, messages);
        if (arguments.contains(u"x-max-length-bytes"))
            m_server->awaitStatistics(u"small"_s);
        const auto plan = planFor(u"dlq"_s, u"small"_s);
        QVERIFY(preview(plan).value(u"destination-full"_s).contains("room for 5 of 10"_L1));
        runUntil(plan, HaltReason::DestinationFull);
        QCOMPARE_GE(m_done, fewest);
        QCOMPARE_LE(m_done, 5);
        const auto arrived = m_server->bodies(u"small"_s);
        QCOMPARE(arrived.size(), m_done + 1);
        QCOMPARE(arrived.first(), "a live.");
        await(m_broker->giveBack());
        QCOMPARE(inAnyOrder(arrived + m_server->bodies(u"dlq"_s)), inAnyOrder(all));
    }

    void deletedDestinationIsNamed()
    {
        m_server->declareQueue(u"work"_s);
        connectBroker();
        QVERIFY(await(m_broker->accepts({.queue = u"work"_s}, 0)));
        m_server->deleteQueue(u"work"_s);
        const Error error = await(m_broker->push({.to = {.queue = u"work"_s}})).error_or(Error());
        QCOMPARE(error.code, senderror::destinationMissing);
        QVERIFY(!error.mayHaveHappened);
        QCOMPARE(await(m_broker->accepts({.queue = u"work"_s}, 0)).error_or(Error()).code, error.code);
    }

    void withoutTheDefaultExchangeOnlyAnExclusiveRouteIsUsed()
    {
        declareShop();
        for (const char *body : {"1", "2", "3"})
            failInShop({.body = body});
        m_server->setPermissions(u".*"_s, u"^(events|work)$"_s, u".*"_s);
        run(planFor(u"dlq"_s), 0);
        QCOMPARE(await(m_broker->push({.to = {.queue = u"work"_s}})).error_or(Error()).code,
                 senderror::noWritableExchange);
        QTRY_COMPARE(m_server->ready(u"dlq"_s), 3);

        m_server->bind(u"work"_s, u"events"_s, u"work.retry"_s);
        run(planFor(u"dlq"_s), 3);
        const auto arrived = m_server->take(u"work"_s);
        QCOMPARE(arrived.size(), 3U);
        QCOMPARE(arrived[0].routingKey, u"work.retry"_s);
        QCOMPARE(m_server->ready(u"audit"_s), 0);
    }

    void renewalInAFullDlqDropsNothingAndKeepsTheFingerprint()
    {
        m_server->declareDlq(u"work"_s, u"dlq"_s, RabbitServer::QueueType::Quorum, {{u"x-max-length"_s, 3}});
        auto messages = RabbitServer::numbered(3);
        messages[0].headers = {{u"CC"_s, QJsonArray{u"other"_s}}};
        m_server->deadLetter(u"work"_s, u"dlq"_s, messages);
        m_server->declareQueue(u"other"_s);
        connectBroker();
        const auto rabbit = std::make_shared<RabbitConnection>(m_broker.get(), m_server->endpoint());
        const auto holder = rabbit->newHolder();
        const auto first = await(holder->take({.queue = u"dlq"_s}));
        QVERIFY(first && first->size() == 1);
        const Delivery &original = first->front();
        QVERIFY(await(publishRenewal(rabbit, u"dlq"_s, original.message)));
        QCOMPARE(await(publishRenewal(rabbit, u"dlq"_s, original.message)).error_or(Error()).code,
                 senderror::destinationFull);
        QVERIFY(await(holder->acknowledge(original.tag)));
        const auto rest = await(holder->take({.queue = u"dlq"_s, .count = 3}));
        QVERIFY(rest && rest->size() == 3);
        QCOMPARE(rest->front().message.body, messages[1].body);
        QCOMPARE(rest->back().fingerprint, original.fingerprint);
        QCOMPARE(m_server->ready(u"other"_s), 0);
        QVERIFY(await(holder->giveBack()));
    }

    void withoutTheManagementApiThePreviewSaysWhatItCouldNotCheck()
    {
        m_server->declareQueue(u"work"_s);
        connectBroker();
        const auto rabbit = std::make_shared<RabbitConnection>(m_broker.get(), m_server->endpoint());
        rabbit->setPorts(std::nullopt, Error());
        const auto queues = std::make_shared<QueueAccesses>(passServicesOf(rabbit));
        const auto check = std::make_shared<RabbitPreview>(rabbit, queues);
        const PushItem item{.to = {.queue = u"work"_s}, .payload = "1"};
        QVERIFY(await(check->addPush({item})));
        check->addRemoval(u"work"_s);
        QStringList codes;
        for (const Finding &note : await(check->finish({})))
            codes.append(note.code());
        for (const auto &code : {u"room"_s, u"second-death"_s, u"delivery-limit"_s})
            QVERIFY2(codes.contains(code + "-unchecked"_L1), qPrintable(code));
        QVERIFY(await(sendMessage(rabbit, item)));
        QCOMPARE(m_server->bodies(u"work"_s), QByteArrayList{"1"});
    }

    void previewCountsThePassesOverAQuorumDlq()
    {
        m_server->declareDlq(u"work"_s, u"dlq"_s, RabbitServer::QueueType::Quorum,
                             {{u"x-consumer-timeout"_s, 60'000}, {u"x-delivery-limit"_s, 9}});
        m_server->deadLetter(u"work"_s, u"dlq"_s, RabbitServer::numbered(9));
        m_server->awaitStatistics(u"dlq"_s);
        auto plan = planFor(u"dlq"_s);
        QVERIFY(!preview(plan).contains(u"costs-deliveries"_s)); // the DLQ has no other messages
        plan.letters = plan.letters.without({8});
        QVERIFY(preview(plan).value(u"costs-deliveries"_s).contains("(limit: 9)"_L1));
        QVERIFY(!preview(plan).contains(u"several-passes"_s));
        plan.pace.perSecond = 0.125;
        QVERIFY(preview(plan).value(u"several-passes"_s).contains("about 3 pass"_L1));
    }
};

QTEST_GUILESS_MAIN(TestRabbitLiveSender)
#include "tst_rabbitlivesender.moc"
#include "brokers/rabbitmq/rabbitpreview.h"
#include "brokers/rabbitmq/queueaccess.h"
