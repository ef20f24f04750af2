// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "models/base/core/loopbackproxy.h"
#include "base/core/addressmap.h"
#include "support/kafkamock.h"
#include "support/rawserver.h"
#include "transportcalls.h"

using namespace dlo;
using namespace dlo::kafka;
using namespace dlo::test;
using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

//! The transport behind a proxy that drops connections, or leads to another cluster with the same topic.
class TestRdTunnel : public QObject
{
    Q_OBJECT

    static constexpr auto produceApi = KafkaMock::Api::Produce;
    const QString m_topic = u"orders"_s;
    std::unique_ptr<KafkaMock> m_ours;
    std::unique_ptr<KafkaMock> m_other;
    std::unique_ptr<LoopbackProxy> m_proxy;
    KafkaSettings m_settings;

    static QString addressOf(const KafkaMock &mock, int broker = 1)
    {
        return mock.bootstrap().split(u',').at(broker - 1);
    }
    static quint16 portOf(const KafkaMock &mock, int broker = 1)
    {
        return addressOf(mock, broker).section(u':', 1).toUShort();
    }
    void leadTo(const KafkaMock &mock)
    {
        for (const int broker : {1, 2})
            m_proxy->redirects[portOf(*m_ours, broker)] = portOf(mock, broker);
    }
    void setLeader(int broker) { rd_kafka_mock_partition_set_leader(m_ours->handle(), qPrintable(m_topic), 0, broker); }
    //! Returns once the transport has noticed.
    void loseLink(Transport &transport)
    {
        m_proxy->behaviour = LoopbackProxy::Behaviour::Deny;
        m_proxy->dropConnections();
        const auto cluster = await(transport.cluster());
        QVERIFY(!cluster && isLinkError(cluster.error()));
    }

private Q_SLOTS:
    void init()
    {
        for (auto *mock : {&m_ours, &m_other}) {
            *mock = std::make_unique<KafkaMock>(2);
            (*mock)->createTopic(m_topic);
        }
        setLeader(1);
        m_proxy = std::make_unique<LoopbackProxy>("ann:right");
        m_settings = {.bootstrap = {addressOf(*m_ours)},
                      .tls = {.proxy = {m_proxy->setting("socks5://ann@"), fixedProxyPassword(Secret("right"))}},
                      .timeout = patientTimeout};
    }

    void logsInAtEitherProxy()
    {
        m_settings.bootstrap = {u"kafka.localhost:%1"_s.arg(portOf(*m_other))};
        m_proxy->redirects[portOf(*m_other)] = portOf(*m_ours);
        const QByteArray value(500'000, 'x');
        for (const char *prefix : {"socks5://ann@", "http://ann@"}) {
            m_settings.tls.proxy = {m_proxy->setting(prefix), fixedProxyPassword(Secret("right"))};
            const auto transport = makeTransport(m_settings);
            const qint64 offset = transportValue(transport->produce(m_topic, {.value = value})).offset;
            const auto fetched = fetchToEnd(transport->fetch(m_topic, {{0, offset, offset + 1}}));
            QVERIFY(fetched.records.size() == 1 && fetched.records.front().value == value);

            m_settings.tls.proxy.password = fixedProxyPassword(Secret("wrong"));
            const auto refused = makeTransport(m_settings);
            QCOMPARE(transportOutcome(refused->cluster()), u"proxy-authentication"_s);
            QCOMPARE(transportOutcome(refused->produce(m_topic, {})), u"proxy-authentication"_s);
            QCOMPARE(std::exchange(m_proxy->rejectedLogins, 0), 1);
        }
        QCOMPARE(m_ours->records(m_topic).size(), 2U);
    }

    void aRetryNeverReachesAnotherCluster()
    {
        const auto transport = makeTransport(m_settings);
        QCOMPARE(transportOutcome(transport->offsets(m_topic)), u"ok"_s);
        m_ours->delayNext(produceApi, 60s);
        auto inFlight = transport->produce(m_topic, {});
        QTRY_COMPARE(m_ours->requests(produceApi), 1);
        leadTo(*m_other);
        m_proxy->dropConnections();
        QCOMPARE(transportOutcome(std::move(inFlight)), errors::otherCluster + u" maybe"_s);
        QCOMPARE(transportOutcome(transport->produce(m_topic, {})), errors::otherCluster);
        QCOMPARE(transportOutcome(transport->offsets(m_topic)), errors::otherCluster);
        QCOMPARE(transportOutcome(transport->fetch(m_topic, {{0, 0, 1}})->next(1, 1)), errors::otherCluster);
        for (const auto api : {produceApi, KafkaMock::Api::ListOffsets, KafkaMock::Api::Fetch})
            QCOMPARE(m_other->requests(api), 0);

        leadTo(*m_ours);
        QCOMPARE(transportValue(transport->produce(m_topic, {})).offset, 1);
        QCOMPARE(fetchToEnd(transport->fetch(m_topic, transportValue(transport->offsets(m_topic)))).records.size(), 2U);
    }

    void aNewProducerChecksAlthoughNoConnectionDropped()
    {
        const auto transport = makeTransport(m_settings);
        QCOMPARE(transportOutcome(transport->cluster()), u"ok"_s);
        leadTo(*m_other);
        QCOMPARE(transportOutcome(transport->produce(m_topic, {})), errors::otherCluster);
        QCOMPARE(m_other->requests(produceApi), 0);
    }

    void aLeadersAddressMustLeadToTheCluster()
    {
        setLeader(2);
        m_proxy->redirects[portOf(*m_ours, 2)] = portOf(*m_other);
        const auto produced = await(makeTransport(m_settings)->produce(m_topic, {}));
        QVERIFY(!produced);
        QCOMPARE(produced.error().code, errors::otherCluster);
        QCOMPARE(produced.error().serverText.section(u'\n', 2, 2), addressOf(*m_ours, 2));
        QCOMPARE(m_other->requests(produceApi), 0);
    }

    void theBoundClusterIsExpectedFromTheStart()
    {
        const auto transport = makeTransport(m_settings);
        transport->expectCluster(transportValue(makeTransport(m_settings)->cluster()).clusterId);
        leadTo(*m_other);
        QCOMPARE(transportOutcome(transport->cluster()), errors::otherCluster);
        leadTo(*m_ours);
        QCOMPARE(transportOutcome(transport->cluster()), u"ok"_s);
    }

    void aRecordOutlastsADropAndALeaderChangeUnlessWithdrawn()
    {
        const auto transport = makeTransport(m_settings);
        QCOMPARE(transportOutcome(transport->produce(m_topic, {})), u"ok"_s);
        loseLink(*transport);
        auto kept = transport->produce(m_topic, {.value = "kept"});
        std::stop_source stop;
        // It needs another producer, so it waits behind the first.
        auto withdrawn
            = transport->produce(m_topic, {.compression = Compression::Gzip, .withdrawal = stop.get_token()});
        stop.request_stop();
        QCOMPARE(transportOutcome(std::move(withdrawn)), u"withdrawn"_s);
        setLeader(2);
        m_proxy->behaviour = LoopbackProxy::Behaviour::Serve;
        QCOMPARE(transportValue(std::move(kept)).offset, 1);
        QCOMPARE(m_ours->records(m_topic).size(), 2U);
    }

    void aTimeoutFailsEverythingThatWaits()
    {
        m_settings.produceTimeout = 1s;
        m_proxy->behaviour = LoopbackProxy::Behaviour::Silent;
        const auto transport = makeTransport(m_settings);
        auto first = transport->produce(m_topic, {});
        auto second = transport->produce(m_topic, {});
        QCOMPARE(transportOutcome(std::move(first)), errors::timeout);
        QCOMPARE(transportOutcome(std::move(second)), errors::timeout);
        m_proxy->behaviour = LoopbackProxy::Behaviour::Serve;
        QCOMPARE(transportValue(transport->highWatermarks(m_topic)), std::vector<qint64>{0});
    }

    void aForwardThatHangsUpIsALostLink()
    {
        const auto transport = makeTransport(m_settings);
        QCOMPARE(transportOutcome(transport->cluster()), u"ok"_s);
        const RawServer hangsUp;
        for (const int broker : {1, 2})
            m_proxy->redirects[portOf(*m_ours, broker)] = hangsUp.port();
        m_proxy->dropConnections();
        QCOMPARE(transportOutcome(transport->produce(m_topic, {})), errors::unreachable);
    }

    void namesTheBrokersThatAMapLeavesOut()
    {
        m_settings.tls.proxy.addressMap = u"%1=localhost:%2"_s.arg(addressOf(*m_ours)).arg(portOf(*m_ours));
        QCOMPARE(transportOutcome(makeTransport(m_settings)->cluster()), u"ok"_s);
        m_proxy->behaviour = LoopbackProxy::Behaviour::Deny;
        auto cluster = await(makeTransport(m_settings)->cluster());
        QVERIFY(!cluster);
        QCOMPARE(takeSuggestedMapping(cluster.error()), u"%1=localhost:19092"_s.arg(addressOf(*m_ours, 2)));
        QVERIFY(cluster.error().serverText.contains(m_proxy->setting("")));
    }

    void suggestsAPortForEachAdvertisedBroker()
    {
        const RawServer hangsUp;
        m_settings.bootstrap = {addressOf(*m_other)};
        m_proxy->redirects = {{portOf(*m_other), portOf(*m_ours)},
                              {portOf(*m_ours, 1), hangsUp.port()},
                              {portOf(*m_ours, 2), hangsUp.port()}};
        auto cluster = await(makeTransport(m_settings)->cluster());
        QVERIFY(!cluster);
        QCOMPARE(cluster.error().code, errors::advertisedListener);
        QStringList brokers = m_ours->bootstrap().split(u',');
        brokers.sort();
        QCOMPARE(takeSuggestedMapping(cluster.error()),
                 u"%1=localhost:19092,%2=localhost:19093"_s.arg(brokers[0], brokers[1]));
    }
};

QTEST_GUILESS_MAIN(TestRdTunnel)
#include "tst_rdtunnel.moc"
