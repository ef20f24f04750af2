// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "combinedfixture.h"
#include "support/kafkaserver.h"

using namespace dlo;
using namespace dlo::test;
using namespace Qt::StringLiterals;

class KafkaSeveralDlqsTest : public ServerFixture
{
    Q_OBJECT

private Q_SLOTS:
    void init() { begin(); }
    void cleanup() { end(); }

    void eachRecordReturnsToItsTopicOnceAndInOrder()
    {
        KafkaServer server;
        const QStringList topics{server.name(u"emails"_s), server.name(u"invoices"_s), server.name(u"orders"_s)};
        const auto failIn = [&](const QString &topic, std::vector<kafka::Record> records) {
            for (kafka::Record &record : records) {
                if (topic != topics.front()) // those name no source
                    record.headers.push_back({"kafka_dlt-original-topic", topic.toUtf8()});
            }
            server.produce(topic + u".DLT"_s, records);
        };
        for (const QString &topic : topics) {
            server.createTopic(topic);
            server.createTopic(topic + u".DLT"_s);
            failIn(topic, KafkaServer::withValues(orders({0, 1, 2, 4})));
        }
        server.allow(server.prefix(), {u"ALL"_s});
        connectTo(server.restrictedEndpoint());
        search(9);
        expectDryRun("Dry run passed: 9 ready.");
        runWithRestartAfter(2);
        expectCard("9 republished");
        for (const QString &topic : topics)
            QCOMPARE(server.values(topic), orders({0, 2, 4}));
        expectDryRun("Dry run: 9 refused");
        QVERIFY(text("planRefusals").contains(u"already sent"));
        press("planCancel");
        failIn(topics.back(), server.records(topics.back()));
        expectRepeatFailures(3);
    }
};

QTEST_MAIN(KafkaSeveralDlqsTest)
#include "tst_kafkaliveseveraldlqs.moc"
