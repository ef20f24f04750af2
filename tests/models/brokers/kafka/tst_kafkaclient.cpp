// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/kafkacatalogue.h"
#include "brokers/kafka/kafkaclient.h"
#include "brokers/kafka/kafkasender.h"
#include "journal/journal.h"
#include "journal/marks/journalmarks.h"
#include "support/await.h"
#include "support/faketransport.h"

#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::await;
using Call = test::FakeTransport::Call;

class TestKafkaClient : public QObject
{
    Q_OBJECT

    QTemporaryDir m_dir;
    std::unique_ptr<Journal> m_journal;
    std::shared_ptr<test::FakeTransport> m_fake;
    std::unique_ptr<kafka::KafkaClient> m_client;

    void connectWith(const QMap<QString, QString> &options = {})
    {
        m_fake = m_fake->another();
        m_client = std::make_unique<kafka::KafkaClient>(
            BrokerEndpoint{.options = options, .marks = handledMarks(*m_journal, u"kafka"_s)}, m_fake);
    }
    void addTopics(const QString &names)
    {
        for (const QString &name : names.split(u' '))
            m_fake->addTopic(name);
    }
    void addFailure(const QString &topic, const QByteArray &origin)
    {
        m_fake->append(topic, {.value = "x", .headers = {{"__connect.errors.topic", origin}}});
    }
    //! Such as "orders-dlt<orders" for a DLQ, "orders>orders-dlt" for a source and "orders-retry~orders" for a stage.
    QString roles()
    {
        QStringList all;
        const auto queues = await(m_client->queues());
        for (const Queue &queue : queues.value()) {
            all += queue.name + (queue.isDeadLetterQueue() ? u'<' + queue.sources.join(u',') : QString())
                + (queue.isRetryStage ? u'~' + queue.retriesTo.join(u',') : QString())
                + (queue.policy ? u'>' + queue.policy->deadLetterQueue : QString());
        }
        return all.join(u' ');
    }

private Q_SLOTS:
    void initTestCase() { m_journal = std::make_unique<Journal>(m_dir.filePath(u"journal.sqlite"_s)); }
    void init()
    {
        m_fake = std::make_shared<test::FakeTransport>();
        connectWith();
    }
    void cleanup() { m_client.reset(); }
    void cleanupTestCase() { m_journal.reset(); }

    void anotherClusterIsRefused()
    {
        QCOMPARE(await(m_client->probe()).value().identity.id, u"fake-cluster"_s);
        m_fake->state().cluster.clusterId = u"other"_s;
        QCOMPARE(await(m_client->probe()).error().code, u"kafka-other-cluster"_s);
        connectWith({{accountOption, u"fake-cluster"_s}});
        QCOMPARE(await(m_client->probe()).error().serverText, u"fake-cluster\nother"_s);
    }

    void aTimeoutOrAStopEndsTheWaitingPushes()
    {
        addTopics(u"orders"_s);
        std::stop_source stop;
        PushItem item;
        item.to.queue = u"orders"_s;
        PushItem stoppable = item;
        stoppable.withdrawal = stop.get_token();
        m_fake->gate(Call::Config).hold();
        m_fake->failNext(Call::Config, {.kind = ErrorKind::Timeout});
        std::array pushes{m_client->push(item), m_client->push(item)};
        auto withdrawn = m_client->push(stoppable);
        QTRY_COMPARE(m_fake->calls(Call::Config), 1);
        stop.request_stop();
        m_fake->gate(Call::Config).open();
        for (auto &push : pushes) {
            const auto sent = await(std::move(push));
            QVERIFY(!sent && isLinkError(sent.error()) && !sent.error().mayHaveHappened);
        }
        QCOMPARE(await(std::move(withdrawn)).error().code.value(), ErrorCode::Withdrawn);
        QCOMPARE(m_fake->calls(Call::Config), 1);
        QVERIFY(await(m_client->push(item)));
        QCOMPARE(m_fake->records(u"orders"_s).size(), 1U);
    }

    void aRecordWithAQuickerLookupDoesNotOvertake()
    {
        addTopics(u"orders"_s);
        const auto connection = std::make_shared<kafka::KafkaConnection>(m_fake, m_client.get());
        const auto send = [&connection](const QByteArray &payload) {
            PushItem item;
            item.to.queue = u"orders"_s;
            item.payload = payload;
            return kafka::sendRecord(connection, item);
        };
        test::Gate &lookups = m_fake->gate(Call::Describe);
        lookups.hold();
        auto first = send("first");
        auto refreshing = connection->topic(u"orders"_s, kafka::Freshness::Fresh); // as a search for copies does
        auto second = send("second");
        QCOMPARE(lookups.waiting(), 2);
        lookups.releaseLast();
        lookups.open();
        QVERIFY(await(std::move(refreshing)));
        QVERIFY(await(std::move(first)));
        QVERIFY(await(std::move(second)));
        const auto stored = m_fake->records(u"orders"_s);
        QCOMPARE(stored.size(), 2U);
        QCOMPARE(stored.front().value.value_or(QByteArray()), "first"_ba);
    }

    void namesTellTheRoles()
    {
        addTopics(u"pay pay-retry-1000 pay-dlt a.b error.a.b.g error.log.eu lone.DLT x-retry __x-dlt _schemas"_s);
        addFailure(u"pay-retry-1000"_s, "pay");
        addFailure(u"pay-dlt"_s, "pay-retry-1000");
        QCOMPARE(roles(),
                 u"a.b>error.a.b.g error.a.b.g<a.b error.log.eu lone.DLT< pay>pay-dlt pay-dlt<pay "
                 "pay-retry-1000~pay>pay-dlt x-retry"_s);
        connectWith({{u"deadLetterPatterns"_s, u"*.eu"_s}, {u"detectByHeaders"_s, u"no"_s}});
        QCOMPARE(roles(), u"a.b error.a.b.g error.log.eu< lone.DLT pay pay-dlt pay-retry-1000~pay x-retry"_s);
    }

    void headersAndMarksTellTheRoles()
    {
        addTopics(u"hand orders sink"_s);
        addFailure(u"orders"_s, "orders"); // redriven with its failure data
        QCOMPARE(roles(), u"hand orders sink"_s);
        addFailure(u"sink"_s, "orders");
        m_fake->skip(u"sink"_s, 0);
        m_client->setDeadLetterMarks({{u"hand"_s, {}}});
        QCOMPARE(roles(), u"hand< orders>sink sink<orders"_s);
        QCOMPARE(await(m_client->role(u"hand"_s)).value(), QueueRole::DeadLetter);
        QCOMPARE(await(m_client->role(u"orders"_s)).value(), QueueRole::Live);
        QCOMPARE(await(m_client->role(u"none"_s)).error().kind, ErrorKind::NotFound);
    }

    void theLedgerIsNoDlq()
    {
        addTopics(u"dlq.ledger"_s);
        connectWith({{u"ledgerTopic"_s, u"dlq.ledger"_s}, {deadLetterQueuesOption, u"dlq.ledger"_s}});
        QCOMPARE(roles(), QString());
        QCOMPARE(await(m_client->role(u"dlq.ledger"_s)).value(), QueueRole::Live);
    }

    void samplingIsBoundedOnALargeCluster()
    {
        for (int i = 0; i < 1000; ++i)
            m_fake->append(u"t%1"_s.arg(i), {.value = "x"});
        addFailure(u"y-poison"_s, "t1");
        addFailure(u"z"_s, "t2");
        QVERIFY(roles().endsWith(u"y-poison<t1 z"));
        QCOMPARE_LE(m_fake->recordsFetched(), kafka::KafkaCatalogue::samplesPerListing + 1);
        const qint64 fetched = m_fake->recordsFetched();
        QCOMPARE(await(m_client->depth()).value().size(), 1U);
        QCOMPARE(m_fake->calls(Call::Topics), 1);
        QCOMPARE(m_fake->recordsFetched(), fetched);
        QCOMPARE(await(m_client->role(u"z"_s)).value(), QueueRole::DeadLetter);
        QCOMPARE(m_fake->recordsFetched(), fetched + 1);
    }

    void oneDeniedTopicHidesNoOther()
    {
        m_fake->addTopic(u"a-dlt"_s, 2, {{u"retention.ms"_s, u"60000"_s}});
        addFailure(u"a-dlt"_s, "a");
        m_fake->addTopic(u"b-dlt"_s).denied = {Call::Offsets, Call::Config};
        const auto queues = await(m_client->queues()).value();
        QCOMPARE(queues.at(0).deadLetters, 1);
        QCOMPARE(queues.at(0).retentionSeconds, 60);
        QCOMPARE(queues.at(1).deadLetters, std::nullopt);
        QCOMPARE(m_client->lookupErrors().keys(), QStringList(u"b-dlt"_s));
        QCOMPARE(await(m_client->queuesNamed({u"a-dlt"_s, u"none"_s})).value().size(), 1U);
        m_fake->failNext(Call::Offsets, {.kind = ErrorKind::Network}, 10);
        QCOMPARE(await(m_client->depth()).error().kind, ErrorKind::Network);
    }

    void groupsHaveStateMembersAndLag()
    {
        m_fake->addTopic(u"a"_s, 3);
        for (int partition = 0; partition < 3; ++partition)
            m_fake->skip(u"a"_s, partition, 10);
        m_fake->expireBefore(u"a"_s, 1, 8);
        m_fake->state().groups = {{.name = u"g"_s,
                                   .state = u"PreparingRebalance"_s,
                                   .members = 2,
                                   .offsets = {{u"a"_s, 0, 7}, {u"a"_s, 1, 1}, {u"a"_s, 2}, {u"gone"_s, 0, 1}}}};
        const auto groups = await(m_client->groups()).value();
        QCOMPARE(groups.size(), 2U);
        QCOMPARE(groups[0].stateName, u"PreparingRebalance"_s);
        QCOMPARE(groups[0].members, 2);
        QCOMPARE(groups[0].lag, 5);
        QCOMPARE(groups[0].unreadPartitions, 1);
        QCOMPARE(groups[1].lag, std::nullopt);
        m_fake->failNext(Call::Groups, {.kind = ErrorKind::Forbidden});
        QVERIFY(await(m_client->groups()).value().empty());
        QCOMPARE(m_client->info().capabilities.can(Ability::ListGroups).reason, Reason::CredentialMayNot);
    }

    void lookupsShareARequest()
    {
        addTopics(u"a"_s);
        const auto kafka = m_client->connection();
        auto first = kafka->topic(u"a"_s);
        const QString id = await(kafka->topic(u"a"_s)).value().topic.id;
        QVERIFY(await(std::move(first)));
        addTopics(u"a"_s);
        QCOMPARE(m_fake->calls(Call::Describe), 1);
        QCOMPARE_NE(await(kafka->topic(u"a"_s, kafka::Freshness::Fresh)).value().topic.id, id);
    }

    void callsOutliveTheClient()
    {
        addTopics(u"a-dlt"_s);
        auto listing = m_client->queues();
        auto waiting = m_client->depth();
        auto probing = m_client->probe();
        m_client.reset();
        QCOMPARE(await(std::move(listing)).error().kind, ErrorKind::Cancelled);
        QCOMPARE(await(std::move(waiting)).error().kind, ErrorKind::Cancelled);
        QCOMPARE(await(std::move(probing)).error().kind, ErrorKind::Cancelled);
    }
};

QTEST_GUILESS_MAIN(TestKafkaClient)
#include "tst_kafkaclient.moc"
