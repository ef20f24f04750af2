// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/runtexts.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;

//! The outcomes of a run in words.
class TestRunTexts : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aPredictedDeferredDeleteIsExplained()
    {
        RedriveRow row;
        row.state = RowState::SentNotRemoved;
        row.code = VerdictCode::RemovalDeferred;
        QVERIFY(runtexts::reason(row).contains(u"stays in the DLQ"));
        RedriveCounts counts;
        counts.set(row.state, 1);
        QCOMPARE(runtexts::prospects(counts, Settlement::Delete), u"1 would be sent, but not deleted"_s);
    }

    void rowsOfACascadingDeleteAreNotCalledGone()
    {
        RedriveCounts withOthers;
        withOthers.set(RowState::Gone, 2);
        withOthers.set(RowState::Duplicate, 1);
        RedriveCounts counts = withOthers;
        counts.set(RowState::Gone, 3);
        QCOMPARE(runtexts::prospects(counts, Settlement::Delete, withOthers),
                 u"1 no longer in DLQ · 3 handled with another dead letter"_s);
    }

    void countsIncludeOvertakenMessages()
    {
        RedriveCounts counts;
        counts.set(RowState::Done, 3);
        counts.overtaken = 1;
        QCOMPARE(runtexts::results(counts, RedriveAction::Replay, Settlement::Delete),
                 u"3 replayed · 1 possibly out of order"_s);
    }

    void aRetryShowsNoRawCode()
    {
        const Error error{.kind = ErrorKind::Network, .code = u"connection-refused"_s};
        const QString reason = runtexts::reason(
            {.attempts = 1, .detail = error.code, .verdict = std::make_shared<Verdict>(Verdict{.error = error})});
        QVERIFY2(reason.startsWith(u"Waiting to retry. ") && !reason.contains(error.code), qPrintable(reason));
    }
};

QTEST_MAIN(TestRunTexts)
#include "tst_runtexts.moc"
