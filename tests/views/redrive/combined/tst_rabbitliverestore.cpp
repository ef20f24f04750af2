// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "restorefixture.h"
#include "support/rabbitserver.h"

using namespace dlo;
using namespace dlo::test;
using namespace Qt::StringLiterals;

class RabbitRestoreTest : public RestoreFixture
{
    Q_OBJECT

private Q_SLOTS:
    void init() { beginRestores(); }
    void cleanup() { end(); }

    void messagesReturnOnlyToTheirDlqWithTheirFailure()
    {
        RabbitServer rabbit;
        const QStringList queues{u"emails"_s, u"orders"_s};
        auto messages = RabbitServer::withBodies(orders({0, 2, 2}));
        for (RabbitMessage &message : messages) {
            message.headers = {{u"tenant"_s, 7}};
            message.properties = {{u"content_type"_s, u"application/json"_s}, {u"delivery_mode"_s, 2}};
        }
        QHash<QString, std::vector<RabbitMessage>> dead;
        rabbit.declareQueue(u"audit"_s);
        for (const QString &queue : queues) {
            const QString dlq = queue + u".dlq"_s;
            rabbit.declareExchange(queue + u".dlx"_s, u"fanout"_s);
            rabbit.declareQueue(
                dlq, queue == u"orders" ? RabbitServer::QueueType::Quorum : RabbitServer::QueueType::Classic);
            rabbit.declareQueue(queue, RabbitServer::QueueType::Classic,
                                {{u"x-dead-letter-exchange"_s, QString(queue + u".dlx"_s)}});
            rabbit.bind(dlq, queue + u".dlx"_s, {});
            rabbit.deadLetter(queue, dlq, messages);
            rabbit.bind(u"audit"_s, queue + u".dlx"_s, {});
            dead[queue] = rabbit.peek(dlq);
            rabbit.awaitStatistics(dlq);
            rabbit.startConsumer(queue, 100);
        }
        connectTo(rabbit.endpoint());
        search(6);
        const QStringList before = failures();

        for (int round = 0; round < 2; ++round) {
            deleteFound(6, "can be restored");
            for (const QString &queue : queues)
                QCOMPARE(rabbit.ready(queue + u".dlq"_s), 0);
            undoDelete(6);
            expectNothingToRestore(6);
            for (const QString &queue : queues) {
                QCOMPARE(rabbit.ready(queue) + rabbit.unacked(queue), 0);
                const auto restored = rabbit.peek(queue + u".dlq"_s);
                QCOMPARE(restored.size(), 3U);
                for (size_t at = 0; at < restored.size(); ++at) {
                    const RabbitMessage &original = dead[queue][at];
                    QCOMPARE(restored[at].body, original.body);
                    QCOMPARE(restored[at].properties, original.properties);
                    for (const QString &name : {u"x-death"_s, u"x-first-death-queue"_s, u"tenant"_s}) {
                        QVERIFY(original.headers.contains(name));
                        QCOMPARE(restored[at].headers[name], original.headers[name]);
                    }
                }
                rabbit.awaitStatistics(queue + u".dlq"_s);
            }
            QCOMPARE(rabbit.ready(u"audit"_s), 0);
            expectOpen(6);
            search(6);
            QCOMPARE(failures(), before);
        }

        rabbit.stopConsumers();
        redriveFound(6);
        for (const QString &queue : queues) {
            QCOMPARE(rabbit.bodies(queue), orders({0, 2, 2}));
            QCOMPARE(rabbit.ready(queue + u".dlq"_s), 0);
        }
    }
};

QTEST_MAIN(RabbitRestoreTest)
#include "tst_rabbitliverestore.moc"
