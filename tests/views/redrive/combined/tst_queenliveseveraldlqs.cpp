// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "combinedfixture.h"
#include "support/queentenant.h"

using namespace dlo;
using namespace dlo::test;
using namespace Qt::StringLiterals;

class QueenSeveralDlqsTest : public ServerFixture
{
    Q_OBJECT

private Q_SLOTS:
    void init() { begin(); }
    void cleanup() { end(); }

    void eachMessageReturnsToItsQueueOnceAndInOrder()
    {
        QueenTenant queen;
        const QStringList queues{u"emails"_s, u"invoices"_s, u"orders"_s};
        for (const QString &queue : queues) {
            for (const int n : {0, 2, 4, 5})
                queen.addDeadLetter(queue, u"p"_s, u"tx-%1"_s.arg(n), order(n), {u"billing"_s},
                                    u"unavailable %1"_s.arg(QChar(u'k' + n)));
        }
        connectTo(queen.endpoint());
        search(9);
        expectDryRun("Dry run passed: 9 ready.");
        runWithRestartAfter(4);
        expectCard("9 re");
        for (const QString &queue : queues) {
            QByteArrayList arrived;
            for (const auto &message : queen.arrived(queue))
                arrived += QByteArray(message.payload).replace(' ', "");
            QCOMPARE(arrived, orders({0, 2, 4}));
            QCOMPARE(queen.listedPayloads(queue).size(), 1);
        }
        expectDryRun("Dry run: 9 no longer in DLQ");
        press("planCancel");
        queen.drain(u"orders"_s, u"p"_s, u"billing"_s, u"unavailable"_s);
        expectRepeatFailures(3);
    }
};

QTEST_MAIN(QueenSeveralDlqsTest)
#include "tst_queenliveseveraldlqs.moc"
