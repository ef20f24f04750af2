// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/progress/failurequeues.h"

#include <QTest>

using namespace dlo;
using namespace Qt::StringLiterals;

class TestFailureQueues : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void relatesQueuesByName()
    {
        const auto serves = [](const char *name) {
            return failurequeues::Listing{.liveNames = u"payments\nq-12"_s}.mayServe({.name = QLatin1StringView(name)},
                                                                                     u"shop-orders"_s);
        };
        for (const char *name : {"shop-orders.parkingLot", "order-failures", "retry_5m_topic", "dead-letter-queue",
                                 "FAILED_ORDERS", "OrderErrors.fifo", "global-dlq", "prod-errors", "failed-jobs"})
            QVERIFY2(serves(name), name);
        for (const char *name : {"shop-orders", "shop-orders-shipped", "payments-errors", "q-12-dlq", "spark-orders",
                                 "orders-transferred", "order-retrieval"})
            QVERIFY2(!serves(name), name);
    }
};

QTEST_GUILESS_MAIN(TestFailureQueues)
#include "tst_failurequeues.moc"
