// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/progress/blockageprobe.h"
#include "support/await.h"
#include "support/kafkaserver.h"

#include <QDateTime>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using namespace dlo::test;

class TestKafkaLiveBlockages : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void oneCheckFindsTheRecordAndChangesNothing()
    {
        KafkaServer server;
        QVERIFY(server.isRunning());
        const QString topic = server.name(u"orders"_s);
        server.createTopic(topic, 2);
        auto records = KafkaServer::numbered(5, 1);
        const EpochMs start = QDateTime::currentMSecsSinceEpoch();
        for (kafka::Record &record : records)
            record.timestamp = start - 86'400'000;
        server.produce(topic, records, KafkaServer::Transaction::Commit);
        server.commit(server.name(u"stopped"_s), topic, 1, 1);
        server.commit(server.name(u"idle"_s), topic, 1, 5); // before the marker
        server.commit(server.name(u"billing"_s), topic, 1, 2);
        server.startConsumer(server.name(u"idle"_s), topic);
        server.startConsumer(server.name(u"billing"_s), topic);
        const QJsonObject before = server.groups();

        const auto broker = makeBroker(server.endpoint()).value();
        QVERIFY(await(broker->probe()));
        const auto probe = broker->blockageProbe();
        probe->setQueues({topic});
        QVERIFY(await(probe->check(start + 1000)).value().blocked.empty());
        const auto blocked = await(probe->check(QDateTime::currentMSecsSinceEpoch() + 360'000)).value().blocked;
        QCOMPARE(blocked.size(), 1U);
        QCOMPARE(groupPartitionOf(blocked[0]), GroupPartition(topic, server.name(u"billing"_s), u"1"_s));
        QCOMPARE(blocked[0].offset, 2);
        QCOMPARE_GE(blocked[0].since, start);
        QCOMPARE(await(probe->message(blocked[0])).value().value().payload.bytes(), *records[2].value);
        QCOMPARE(await(probe->message(blocked[0], 2)).value().value().payload.bytes(), *records[4].value);
        QCOMPARE(await(probe->message(blocked[0], 3)).value().error_or(NoBlockingMessage::NotListed),
                 NoBlockingMessage::EndOfPartition);
        QCOMPARE(server.groups(), before);

        server.stopConsumers();
        server.commit(server.name(u"billing"_s), topic, 1, 3);
        QCOMPARE(await(probe->message(blocked[0])).value().error_or(NoBlockingMessage::NotListed),
                 NoBlockingMessage::Passed);
    }
};

QTEST_GUILESS_MAIN(TestKafkaLiveBlockages)
#include "tst_kafkaliveblockages.moc"
