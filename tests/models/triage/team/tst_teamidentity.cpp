// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/team/sharedconnections.h"
#include "triage/team/teamaddress.h"

#include <QJsonDocument>
#include <QTemporaryDir>
#include <QTest>

using namespace dlo;
using namespace Qt::StringLiterals;

//! Addresses, brokers and connections as a team names them.
class TeamIdentityTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void tlsIsVerifiedExceptOnLoopback_data()
    {
        QTest::addColumn<QString>("rest");
        QTest::addColumn<QString>("options"); // empty: refused
        const QString verified = u"sslmode=verify-full;gssencmode=disable;sslrootcert="_s;
        QTest::newRow("remote") << u"a@db.example.com/dlo"_s << QString(verified + "'system'"_L1);
        QTest::newRow("require") << u"a@db.example.com/dlo?sslmode=require"_s << QString(verified + "'system'"_L1);
        QTest::newRow("quote") << u"a@db.example.com/dlo?sslrootcert=/it's%20a%26b"_s
                               << QString(verified + "'/it\\'s a&b'"_L1);
        QTest::newRow("loopback") << u"a@[::1]:5433/dlo"_s << u"sslmode=prefer;gssencmode=disable"_s;
        QTest::newRow("loopback with a CA") << u"a@localhost/dlo?sslrootcert=/ca"_s << QString(verified + "'/ca'"_L1);
        QTest::newRow("disable") << u"a@db.example.com/dlo?sslmode=disable"_s << QString();
        QTest::newRow("another host") << u"a@localhost/dlo?hostaddr=192.0.2.1"_s << QString();
        QTest::newRow("password") << u"a:secret@localhost/dlo"_s << QString();
        QTest::newRow("password parameter") << u"a@localhost/dlo?password=secret"_s << QString();
        QTest::newRow("no role") << u"localhost/dlo"_s << QString();
        QTest::newRow("no database") << u"a@localhost"_s << QString();
    }

    void tlsIsVerifiedExceptOnLoopback()
    {
        QFETCH(QString, rest);
        QFETCH(QString, options);
        const auto address = TeamAddress::parse(" postgresql:"_L1 + QString(2, u'/') + rest + u'\n');
        QCOMPARE(address.transform(&TeamAddress::tlsOptions).value_or(QString()), options);
        if (!address) {
            QVERIFY(!address.error().contains("secret"_L1));
            return;
        }
        const QTemporaryDir folder;
        QVERIFY(address->save(folder.path()));
        QCOMPARE(TeamAddress::load(folder.path()).value()->tlsOptions(), options);
    }

    void brokersAreMatchedByIdentity()
    {
        using enum BrokerIdentity::Match;
        const auto broker = [](const QString &kind, const QString &host, const BrokerIdentity &identity,
                               std::optional<Environment> environment = Environment::Production) {
            const TeamBroker made{kind + " http:"_L1 + QString(2, u'/') + host, identity, environment};
            return TeamBroker::fromString(made.toString());
        };
        const BrokerIdentity cluster{.id = u"c1"_s};
        const BrokerIdentity queues{.members = {u"q1"_s}};
        const TeamBroker kafka = broker(u"kafka"_s, u"a:9092"_s, cluster);
        QCOMPARE(kafka.compare(broker(u"kafka"_s, u"b:9092"_s, cluster, Environment::Development)), Same);
        QCOMPARE(kafka.compare(broker(u"kafka"_s, u"a:9092"_s, {.id = u"c2"_s})), Different);

        const TeamBroker queen = broker(u"queen"_s, u"a:6632"_s, queues);
        QCOMPARE(queen.compare(broker(u"queen"_s, u"b:6632"_s, queues)), Same);
        QCOMPARE(queen.compare(broker(u"queen"_s, u"localhost:1"_s, queues, std::nullopt)), Same);
        QCOMPARE(queen.compare(broker(u"queen"_s, u"restored:6632"_s, queues, Environment::Staging)), Unknown);
        QCOMPARE(queen.compare(broker(u"queen"_s, u"b:6632"_s, {})), Unknown);
        QCOMPARE(queen.compare(kafka), Different);

        const BrokerIdentity account{.id = u"123456789012"_s};
        QCOMPARE(broker(u"sqs"_s, u"eu"_s, account).compare(broker(u"sqs"_s, u"us"_s, account)), Different);
        QCOMPARE(TeamBroker::of(u"sqs eu my-connection"_s, {}, nullptr).address, u"sqs eu"_s);
    }

    void aConnectionTravelsWithoutSecretsOrCommands()
    {
        const QString host = "http:"_L1 + QString(2, u'/');
        const ConnectionProfile profile{
            .id = u"private-id"_s,
            .name = u"shop"_s,
            .kind = u"rabbitmq"_s,
            .url = QUrl("amqp:"_L1 + QString(2, u'/') + "private:private@mq/shop?token=private"_L1),
            .user = u"private"_s,
            .clientKeyFile = u"/private"_s,
            .proxy = host + "private:1"_L1,
            .environment = Environment::Production,
            .options
            = {{u"secretCommand"_s, u"private"_s}, {u"managementUrl"_s, host + "private:private@mq:15672"_L1}}};
        const TeamAttachment ours{.profile = profile, .broker = TeamBroker::of(u"rabbitmq mq"_s, {}, &profile)};
        QJsonObject body = sharedconnections::proposal(ours, {}).value();
        QVERIFY(!QJsonDocument(body).toJson().contains("private"));

        body["options"_L1] = QJsonObject{{"secretCommand"_L1, "planted"_L1}};
        const std::vector<teamjournal::Record> records{
            {ours.broker.toString(), sharedconnections::topic, 1, u"anna"_s, body}};
        const auto offers = sharedconnections::offers({}, records);
        QCOMPARE(offers.size(), 1U);
        QCOMPARE(offers.front().profile.environment, Environment::Production);
        QVERIFY(offers.front().profile.options.isEmpty());
        QVERIFY(sharedconnections::offers({ours}, records).empty());
        QVERIFY(!sharedconnections::proposal(ours, records));
    }
};

QTEST_GUILESS_MAIN(TeamIdentityTest)
#include "tst_teamidentity.moc"
