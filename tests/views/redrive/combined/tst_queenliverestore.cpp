// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "restorefixture.h"
#include "support/queentenant.h"

using namespace dlo;
using namespace dlo::test;
using namespace Qt::StringLiterals;

class QueenRestoreTest : public RestoreFixture
{
    Q_OBJECT

private Q_SLOTS:
    void init() { beginRestores(); }
    void cleanup() { end(); }

    void deletedMessagesCanOnlyBeRedriven()
    {
        QueenTenant queen;
        for (const int n : {0, 2})
            queen.addDeadLetter(u"orders"_s, u"p"_s, u"tx-%1"_s.arg(n), order(n), {u"billing"_s}, u"unavailable"_s);
        connectTo(queen.endpoint());
        deleteFound(2, "cannot take a dead letter back");
        QVERIFY(!isRestorable(await(m_window->journal.entries())->front()));
        m_restores->bringBackRun(m_deleteRun, TrashSelection::Purpose::Restore);
        QTRY_COMPARE(m_notice, u"There is nothing to restore. Left out: 2 that the broker cannot take back."_s);
        QVERIFY(queen.arrived(u"orders"_s).empty());

        QCOMPARE(shown("runCardUndo")->text(), u"Redrive from the trash…"_s);
        press("runCardUndo");
        expectReview(u"2 ready"_s);
        confirm();
        expectResult("2 republished");
        m_restores->bringBackRun(m_deleteRun, TrashSelection::Purpose::Redrive);
        expectReview(u"2 refused"_s);
        QByteArrayList arrived;
        for (const auto &message : queen.arrived(u"orders"_s))
            arrived += QByteArray(message.payload).replace(' ', "");
        QCOMPARE(arrived, orders({0, 2}));
    }
};

QTEST_MAIN(QueenRestoreTest)
#include "tst_queenliverestore.moc"
