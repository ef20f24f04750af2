// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "combinedfixture.h"
#include "support/rabbitserver.h"

using namespace dlo;
using namespace dlo::test;
using namespace Qt::StringLiterals;

class RabbitSeveralDlqsTest : public ServerFixture
{
    Q_OBJECT

private Q_SLOTS:
    void init() { begin(); }
    void cleanup() { end(); }

    void eachMessageReturnsToItsQueueOnceAndInOrder()
    {
        RabbitServer rabbit;
        const QStringList queues{u"emails"_s, u"invoices"_s, u"orders"_s};
        QList<int> wanted; // enough for transactions
        for (int n = 0; n < 40; n += 2)
            wanted += n;
        for (const QString &queue : queues) {
            rabbit.declareDlq(queue, queue + u".dlq"_s,
                              queue == u"invoices" ? RabbitServer::QueueType::Quorum
                                                   : RabbitServer::QueueType::Classic);
            rabbit.deadLetter(queue, queue + u".dlq"_s, RabbitServer::withBodies(orders(QList{1} + wanted + QList{3})));
        }
        for (const QString &queue : queues)
            rabbit.awaitStatistics(queue + u".dlq"_s);
        connectTo(rabbit.endpoint());
        search(60);
        expectDryRun("Dry run passed: 60 ready.");
        runWithRestartAfter(4);
        expectCard("60 republished");
        for (const QString &queue : queues) {
            QCOMPARE(rabbit.bodies(queue), orders(wanted));
            QTRY_COMPARE(rabbit.ready(queue + u".dlq"_s), 2);
            QCOMPARE(rabbit.bodies(queue + u".dlq"_s), orders({1, 3}));
        }
        rabbit.rejectAll(u"orders"_s, u"orders.dlq"_s);
        expectRepeatFailures(20);
    }

    void identicalMessagesWithoutASourceStayApartAndThoseThatHaveGoneAreNotSent()
    {
        RabbitServer rabbit;
        const QStringList queues{u"emails"_s, u"invoices"_s, u"orders"_s};
        for (const QString &queue : queues) {
            rabbit.declareDlq(queue, queue + u".dlq"_s);
            rabbit.publish(queue + u".dlq"_s, RabbitServer::withBodies(orders({0, 0, 2})));
        }
        for (const QString &queue : queues)
            rabbit.awaitStatistics(queue + u".dlq"_s);
        connectTo(rabbit.endpoint());
        search(9);
        QTRY_COMPARE(rabbit.ready(u"invoices.dlq"_s), 3);
        rabbit.take(u"invoices.dlq"_s);
        expectDryRun("Dry run passed: 9 ready.");
        press("planConfirm");
        expectCard("6 republished · 3 no longer in DLQ");
        QCOMPARE(rabbit.bodies(u"emails"_s), orders({0, 0, 2}));
        QCOMPARE(rabbit.bodies(u"orders"_s), orders({0, 0, 2}));
        QCOMPARE(rabbit.ready(u"invoices"_s), 0);
    }

    void overtakingIsAHarmOnlyWhereTheSourceKeepsOrder()
    {
        RabbitServer rabbit;
        for (const QString &queue : {u"emails"_s, u"orders"_s}) {
            rabbit.declareDlq(queue, queue + u".dlq"_s, RabbitServer::QueueType::Classic, {},
                              {{u"x-single-active-consumer"_s, queue == u"orders"}});
            rabbit.deadLetter(queue, queue + u".dlq"_s, RabbitServer::withBodies(orders({0, 1, 2})));
            rabbit.awaitStatistics(queue + u".dlq"_s);
        }
        connectTo(rabbit.endpoint());
        search(4);
        expectDryRun("Dry run: 3 ready · 1 left out");
        press("planConfirm");
        expectCard("3 republished");
        QCOMPARE(rabbit.bodies(u"emails"_s), orders({0, 2}));
        QCOMPARE(rabbit.bodies(u"orders"_s), orders({0}));
    }
};

QTEST_MAIN(RabbitSeveralDlqsTest)
#include "tst_rabbitliveseveraldlqs.moc"
