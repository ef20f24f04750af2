// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/plantotals.h"
#include "redrive/plan/savedplan.h"
#include "redrive/redrivelanes.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

class PlanOrderTest : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void keptOrderIsThatOfTheQueue_data()
    {
        QTest::addColumn<DeadLetter>("older");
        QTest::addColumn<DeadLetter>("newer");
        QTest::newRow("failed") << DeadLetter{.failedAt = 1} << DeadLetter{.failedAt = 2};
        QTest::newRow("failed together") << DeadLetter{.failedAt = 5, .enqueuedAt = 1}
                                         << DeadLetter{.failedAt = 5, .enqueuedAt = 2};
        QTest::newRow("sequence") << DeadLetter{.failedAt = 2, .sequence = u"9"_s}
                                  << DeadLetter{.failedAt = 1, .sequence = u"10"_s};
    }
    void keptOrderIsThatOfTheQueue()
    {
        QFETCH(DeadLetter, older);
        QFETCH(const DeadLetter, newer);
        older.rowId = u"older"_s;
        SavedPlan plan{.letters = {newer, older}};
        QCOMPARE(RedriveLanes(plan.redrivePlan()).next(), 0U);
        plan.head.pace.keepOrder = true;
        QCOMPARE(RedriveLanes(plan.redrivePlan()).next(), 1U);
    }

    void fifoGroupsNeedIt()
    {
        const DeadLetter ofAGroup{.address = {.partition = u"g"_s}};
        QVERIFY(needOrder({.deadLetterQueues = true}, {{}, ofAGroup}));
        QVERIFY(!needOrder({.deadLetterQueues = true}, {DeadLetter()}));
        QVERIFY(!needOrder({}, {ofAGroup}));
    }
};

QTEST_GUILESS_MAIN(PlanOrderTest)
#include "tst_planorder.moc"
