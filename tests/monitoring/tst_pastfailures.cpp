// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/services.h"
#include "messages/diagnosis/cause/causekey.h"
#include "redrive/redriverunner.h"
#include "monitoring/dlq/arrivalcount.h"
#include "monitoring/dlq/dlqindex.h"
#include "session/session.h"
#include "support/await.h"
#include "support/kafkaserver.h"
#include "support/rabbitserver.h"

#include <QDateTime>
#include <QTemporaryDir>
#include <QTest>
#include <QThreadPool>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace dlo;
using namespace dlo::test;
using namespace dlo::test::monitoring;

namespace {

constexpr EpochMs oneHour = 3'600'000;

//! The program on one computer, which keeps its files from one start to the next.
class Laptop
{
public:
    Laptop(BrokerEndpoint endpoint, QString dlq)
        : m_endpoint(std::move(endpoint))
        , m_dlq(std::move(dlq))
    { }

    void start()
    {
        session.reset();
        session = std::make_unique<Session>(ConnectionProfile{.id = u"laptop"_s,
                                                              .kind = m_endpoint.kind,
                                                              .url = m_endpoint.url,
                                                              .credentialKind = m_endpoint.credential.kind,
                                                              .user = m_endpoint.credential.user,
                                                              .caFile = m_endpoint.tls.caFile,
                                                              .options = m_endpoint.options},
                                            m_journal, &m_pool);
        session->index().setPace({.ofAQueue = 0ms, .longestPause = 0ms});
        session->index().start();
        session->loader().load({.queue = u"another"_s});
        session->open(m_endpoint.credential);
        QTRY_VERIFY(!session->queues().empty() && session->depth().sampledAt() > 0 && session->index().isIdle());
    }
    void list()
    {
        session->loader().load({.queue = m_dlq});
        session->loader().readAllTheSame();
        QTRY_VERIFY(session->loader().state() == LetterLoader::State::Complete && session->index().isIdle());
    }
    void run(RedriveAction action, const DeadLetter &letter)
    {
        RedrivePlan plan{.action = action, .letters = std::vector{letter}, .reason = u"obsolete"_s};
        if (action == RedriveAction::Push)
            plan.to = Destination{.queue = m_dlq};
        RedriveRunner *runner = session->runs().make(std::move(plan));
        runner->start();
        QTRY_COMPARE(runner->state(), RedriveRunner::State::Finished);
        QCOMPARE(runner->counts().of(RowState::Done), 1);
        list();
    }
    //! For each cause: its text, and how many are left of those that arrived.
    [[nodiscard]] QString summary() const
    {
        QStringList parts;
        if (const auto found = history()) {
            for (const CauseHistory &cause : found->causes)
                parts += u"%1 %2/%3%4"_s.arg(CauseKey::parse(cause.text).statement)
                             .arg(cause.count)
                             .arg(cause.arrivals.size())
                             .arg(cause.discoveredAt ? " new"_L1 : ""_L1);
        }
        return parts.join(u", "_s);
    }
    [[nodiscard]] SharedFailureHistory history() const { return session->index().history({m_dlq, {}}); }
    [[nodiscard]] std::optional<qint64> arrivedSince(EpochMs since)
    {
        return await(countArrivals(session->client(), session->queues(), since, &m_journal, session->broker()))
            .value(m_dlq)
            .count;
    }

private:
    BrokerEndpoint m_endpoint;
    QString m_dlq;
    QTemporaryDir m_folder;
    Journal m_journal{m_folder.filePath(u"journal.sqlite"_s)};
    QThreadPool m_pool;

public:
    std::unique_ptr<Session> session;
};

} // namespace

//! What happened while the program was closed, on each broker that has failure times.
class TestPastFailures : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aWeekend_data()
    {
        QTest::addColumn<int>("row");
        for (int row = 0; const ServiceRow &each : serviceRows()) {
            if (each.brokerKind != u"sqs"
                && (each.server.isEmpty() || qEnvironmentVariableIsSet(each.server.constData())))
                QTest::newRow(each.name.constData()) << row;
            ++row;
        }
    }
    void aWeekend()
    {
        QFETCH(const int, row);
        const auto service = serviceRows()[size_t(row)].make();
        const EpochMs friday = QDateTime::currentMSecsSinceEpoch() - oneHour;
        service->failNew(2, u"Disk full"_s, Service::consumerGroup);
        service->awaitCounts();
        Laptop laptop(service->endpoint, service->dlq);
        laptop.start();
        service->shareClock(*laptop.session->client());
        laptop.list();
        QCOMPARE(laptop.summary(), u"Disk full 2/2"_s);
        laptop.run(RedriveAction::Remove, laptop.session->letters().store().at(0));
        QCOMPARE(laptop.summary(), u"Disk full 1/2"_s);
        laptop.session.reset();

        service->failNew(4, u"Card declined"_s, Service::consumerGroup);
        service->failNew(3, u"Carrier timed out"_s, Service::consumerGroup);
        service->awaitCounts();
        laptop.start();
        const bool needsConsent = laptop.session->info().capabilities.reading == ReadEffect::Received;
        if (needsConsent)
            laptop.list();
        QCOMPARE(laptop.summary(), u"Card declined 4/4 new, Carrier timed out 3/3 new, Disk full 1/2"_s);
        QVERIFY(laptop.history()->isComplete);
        QCOMPARE(laptop.history()->depthAt(friday), 0);
        QCOMPARE(laptop.history()->depthAt(friday + 2 * oneHour), 8);
        QCOMPARE(laptop.arrivedSince(friday), needsConsent ? std::nullopt : std::optional<qint64>(9));
        if (!needsConsent)
            QCOMPARE(laptop.arrivedSince(*laptop.history()->causes[0].firstFailure), 7);
    }

    void rabbitDeliversNothingUnasked()
    {
        if (!qEnvironmentVariableIsSet("DLO_TEST_RABBITMQ"))
            QSKIP("Runs as tst_rabbitlivepast.");
        RabbitServer server;
        const QString dlq = u"orders.dlq"_s;
        server.declareDlq(u"orders"_s, dlq);
        const auto identical = RabbitServer::withBodies({"{}", "{}", "{}"});
        server.deadLetter(u"orders"_s, dlq, identical);
        server.awaitStatistics(dlq);
        Laptop laptop(server.endpoint(), dlq);
        laptop.start();
        QCOMPARE(laptop.session->index().state(dlq), DlqIndex::State::NeedsConsent);
        QCOMPARE(laptop.arrivedSince(0), std::nullopt);
        QCOMPARE(std::ranges::count(server.peek(dlq), false, &RabbitMessage::redelivered), 3);

        laptop.list();
        const DeadLetter letter = laptop.session->letters().store().at(0);
        laptop.run(RedriveAction::Remove, letter);
        QCOMPARE(laptop.summary(), u"Rejected by a consumer 2/3"_s);
        laptop.run(RedriveAction::Push, letter);
        QCOMPARE(laptop.summary(), u"Rejected by a consumer 3/3"_s);
    }

    void kafkaMarksAndTimestamps()
    {
        if (!qEnvironmentVariableIsSet("DLO_TEST_KAFKA"))
            QSKIP("Runs as tst_kafkalivepast.");
        KafkaServer server;
        const QString dlq = server.name(u"orders-dlq"_s);
        const QString ledger = server.name(u"ledger"_s);
        server.createTopic(dlq);
        server.createTopic(ledger, 1, {{u"cleanup.policy"_s, u"compact"_s}});
        server.allow(server.prefix(), {u"READ"_s, u"WRITE"_s, u"DESCRIBE_CONFIGS"_s});
        const EpochMs first = QDateTime::currentMSecsSinceEpoch() - 48 * oneHour;
        auto records = KafkaServer::numbered(3000);
        for (EpochMs time = first; kafka::Record & record : records) {
            record.timestamp = time++;
            record.headers = {{"kafka_dlt-original-topic", "orders"}, {"kafka_dlt-exception-message", "Disk full"}};
        }
        server.produce(dlq, records);
        BrokerEndpoint endpoint = server.restrictedEndpoint();
        endpoint.options.insert(u"ledgerTopic"_s, ledger);
        Laptop laptop(endpoint, dlq);
        laptop.start();
        QCOMPARE(std::ssize(laptop.history()->expiries), 3000);
        laptop.list();
        const DeadLetter letter = laptop.session->letters().store().at(0);
        laptop.run(RedriveAction::Remove, letter);

        Laptop colleague(endpoint, dlq);
        colleague.start();
        QCOMPARE(colleague.summary(), u"Disk full 2999/3000"_s);
        QCOMPARE(colleague.history()->depthAt(first + oneHour), 3000);
        QCOMPARE(colleague.arrivedSince(first + 100), 2900);

        laptop.run(RedriveAction::Push, letter);
        QCOMPARE(laptop.summary(), u"Disk full 3000/3000"_s);
        QCOMPARE(laptop.arrivedSince(first), 3000);

        records.resize(1);
        records[0].headers = {{"__connect.errors.topic", "orders"}, {"__connect.errors.exception.message", "No sink"}};
        server.produce(dlq, records);
        laptop.start();
        QCOMPARE(laptop.summary(), u"Disk full 3000/3000, No sink 1/0 new"_s);
        QCOMPARE(laptop.arrivedSince(first + oneHour), std::nullopt);
    }
};

QTEST_GUILESS_MAIN(TestPastFailures)
#include "tst_pastfailures.moc"
