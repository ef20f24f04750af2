// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/endpointoptions.h"
#include "session/brokerkey.h"
#include "session/brokermatcher.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

class TestBrokerMatcher : public QObject
{
    Q_OBJECT

    const BrokerIdentity m_blue{.name = u"blue"_s, .members = {u"rabbit@a"_s, u"rabbit@b"_s}};
    const BrokerIdentity m_green{.name = u"green"_s, .members = {u"rabbit@a"_s}};

    static ConnectionProfile unsaved(const QString &address)
    {
        return {.id = address, .kind = u"rabbitmq"_s, .url = QUrl(u"amqp://"_s + address), .temporary = true};
    }
    static ConnectionProfile saved(const QString &address, Environment environment, const BrokerIdentity &bound = {})
    {
        ConnectionProfile profile = unsaved(address);
        profile.id = profile.name = address + QString::number(int(environment));
        profile.temporary = false;
        profile.environment = environment;
        profile.options.insert(accountOption, bound.toString());
        return profile;
    }
    static QString keyOf(const QString &address) { return brokerKey(unsaved(address)); }

private Q_SLOTS:
    void journalKey_data()
    {
        QTest::addColumn<QString>("before");
        QTest::addColumn<QString>("now");
        QTest::addColumn<QString>("id");
        QTest::addColumn<bool>("isShared");
        QTest::newRow("another port") << "localhost:1/v" << "127.0.0.1:2/v" << "" << true;
        QTest::newRow("a tunnel to it") << "mq.example/v" << "localhost:2/v" << "" << true;
        QTest::newRow("another vhost") << "localhost:1/v" << "localhost:2/w" << "x" << false;
        QTest::newRow("two hosts with equal names") << "mq.example/v" << "test.example/v" << "" << false;
        QTest::newRow("two hosts with one ID") << "mq.example/v" << "mq2.example/v" << "x" << true;
    }
    void journalKey()
    {
        QFETCH(const QString, before);
        QFETCH(const QString, now);
        QFETCH(const QString, id);
        QFETCH(const bool, isShared);
        BrokerIdentity identity = m_blue;
        identity.id = id;
        const BrokerMatcher matcher(unsaved(now), {}, identity);
        QCOMPARE(matcher.journalKey({{keyOf(before), identity.toString()}}), keyOf(isShared ? before : now));
        QCOMPARE(matcher.matches(keyOf(before), identity.toString()), isShared);
    }

    void twoClustersAtOneAddressKeepTheirKeys()
    {
        const QString address = u"localhost:1"_s;
        std::vector<KnownBroker> known{{keyOf(address), m_blue.toString()}, {keyOf(address), {}}};
        const QString second = BrokerMatcher(unsaved(address), {}, m_green).journalKey(known);
        QCOMPARE_NE(second, keyOf(address));
        known.insert(known.begin(), {second, m_green.toString()});
        BrokerIdentity grown = m_green;
        grown.members += u"rabbit@c"_s;
        QCOMPARE(BrokerMatcher(unsaved(address), {}, grown).journalKey(known), second);
        QCOMPARE(BrokerMatcher(unsaved(u"localhost:2"_s), {}, grown).journalKey(known), second);
        QCOMPARE(BrokerMatcher(unsaved(address), {}, m_blue).journalKey(known), keyOf(address));
    }

    void historyWithoutIdentityYieldsOnlyToUnfinishedWork()
    {
        std::vector<KnownBroker> known{{keyOf(u"localhost:1"_s), m_blue.toString()}, {keyOf(u"localhost:2"_s), {}}};
        const BrokerMatcher matcher(unsaved(u"localhost:2"_s), {}, m_blue);
        QCOMPARE(matcher.journalKey(known), known.back().key);
        known.front().hasUnfinishedWork = true;
        QCOMPARE(matcher.journalKey(known), known.front().key);
    }

    void aReboundConnectionKeepsItsHistory()
    {
        const auto profile = saved(u"localhost:1"_s, Environment::Staging, m_green);
        QCOMPARE(BrokerMatcher(profile, {}).journalKey({{brokerKey(profile), m_blue.toString(), profile.id}}),
                 brokerKey(profile));
    }

    void environmentsKeepEqualNamesApart()
    {
        const auto staging = saved(u"localhost:1"_s, Environment::Staging, m_blue);
        const auto production = saved(u"localhost:2"_s, Environment::Production, m_blue);
        const BrokerMatcher matcher(staging, {staging, production}, m_blue);
        QVERIFY(!matcher.matches(brokerKey(production), m_blue.toString()));
        QCOMPARE(matcher.journalKey({{brokerKey(production), m_blue.toString()}}), brokerKey(staging));
        QVERIFY(matcher.inheritedLocks().empty());
    }

    void aKafkaClusterIdOutranksTheHosts()
    {
        const auto at = [](const QString &server, const QString &id) {
            return ConnectionProfile{
                .kind = u"kafka"_s, .url = QUrl(u"kafka://"_s + server), .options = {{accountOption, id}}};
        };
        const BrokerMatcher matcher(at(u"a:1"_s, u"one"_s), {});
        QVERIFY(matcher.mayShareBroker(at(u"c:1"_s, u"one"_s)));
        QVERIFY(!matcher.mayShareBroker(at(u"a:2"_s, u"two"_s)));
    }

    void locks()
    {
        const auto isLocked
            = [](const ConnectionProfile &profile, const BrokerIdentity &found, const ConnectionProfile &other) {
                  return !BrokerMatcher(profile, {other}, found).inheritedLocks().empty();
              };
        const auto production = saved(u"localhost:1"_s, Environment::Production, m_blue);
        const auto staging = saved(u"localhost:1"_s, Environment::Staging, m_green);
        QVERIFY(!isLocked(staging, m_green, production));
        QVERIFY(isLocked(staging, {}, production));
        QVERIFY(isLocked(staging, m_green, saved(u"localhost:1"_s, Environment::Production)));
        QVERIFY(isLocked(saved(u"localhost:1"_s, Environment::Staging), m_blue, production));
        QVERIFY(!isLocked(saved(u"localhost:1"_s, Environment::Development), m_blue, production));
        QVERIFY(isLocked(saved(u"localhost:1"_s, Environment::Development), {}, production));
        QVERIFY(isLocked(unsaved(u"localhost:2"_s), m_blue, saved(u"mq.example"_s, Environment::Production, m_blue)));
        QVERIFY(!isLocked(unsaved(u"localhost:2"_s), m_green, production));
        QVERIFY(isLocked(unsaved(u"localhost:2"_s), {}, production));
    }
};

QTEST_GUILESS_MAIN(TestBrokerMatcher)
#include "tst_brokermatcher.moc"
