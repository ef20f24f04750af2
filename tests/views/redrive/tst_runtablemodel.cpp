// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "manyfixture.h"

#include "views/redrive/runtablemodel.h"
#include "views/text/runtexts.h"

#include <QAbstractItemModelTester>

using namespace Qt::StringLiterals;
using namespace dlo;

//! The rows of a run while it goes on.
class TestRunTableModel : public test::ManyFixture
{
    Q_OBJECT
    RedriveRunner *make()
    {
        RedrivePlan plan{.letters = m_letters};
        plan.pace.failureLimit = std::nullopt;
        return m_session->runs().make(plan);
    }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void cleanup() { end(); }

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

    void rowsFollowTheRun_data()
    {
        QTest::addColumn<bool>("trouble");
        QTest::newRow("all") << false;
        QTest::newRow("trouble only") << true;
    }

    void rowsFollowTheRun()
    {
        QFETCH(bool, trouble);
        begin(50);
        for (int i = 0; i < 7; ++i)
            m_broker->replays.failNext({.kind = ErrorKind::Rejected});
        auto *run = make();
        RunTableModel model(run);
        const QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::QtTest);
        model.show(trouble ? RunTableModel::Show::Trouble : RunTableModel::Show::All);
        QCOMPARE(model.rowCount(), trouble ? 0 : 50);
        run->start();
        QTRY_COMPARE(run->state(), RedriveRunner::State::Finished);
        QCOMPARE(model.rowCount(), trouble ? 7 : 50);
        int refused = 0;
        for (int row = 0; row < model.rowCount(); ++row) {
            const auto outcome = model.index(row, RunTableModel::Outcome).data().toString();
            QVERIFY(outcome == u"Done"_s || outcome == u"Refused"_s);
            refused += outcome == u"Refused"_s ? 1 : 0;
            const auto number = trouble ? -1 : row;
            if (number >= 0)
                QTRY_COMPARE(model.index(row, RunTableModel::Letter).data().toString(), QString::number(number + 1));
        }
        QCOMPARE(refused, 7);
        model.show(trouble ? RunTableModel::Show::All : RunTableModel::Show::Trouble);
        QCOMPARE(model.rowCount(), trouble ? 50 : 7);
        delete run;
        QCOMPARE(model.rowCount(), 0);
    }

    void thoseThatDiedAgain()
    {
        begin(6);
        auto *run = make();
        RunTableModel model(run);
        const QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::QtTest);
        run->start();
        QTRY_COMPARE(run->state(), RedriveRunner::State::Finished);
        const auto outcomes = [&model] {
            QStringList all;
            for (int row = 0; row < model.rowCount(); ++row)
                all.append(model.index(row, RunTableModel::Outcome).data().toString());
            return all;
        };
        model.setDied({m_letters[1].key(), m_letters[4].key()});
        QCOMPARE(outcomes().count(u"Done, failed again"_s), 2);
        QCOMPARE(outcomes().indexOf(u"Done, failed again"_s), 1);
        model.show(RunTableModel::Show::DiedAgain);
        QCOMPARE(outcomes(), QStringList(2, u"Done, failed again"_s));
        QTRY_COMPARE(model.index(1, RunTableModel::Letter).data().toString(), u"5"_s); // its orderId
        model.setDied({m_letters[1].key(), m_letters[4].key(), m_letters[5].key()});
        QCOMPARE(model.rowCount(), 3);
        model.show(RunTableModel::Show::Trouble);
        QCOMPARE(model.rowCount(), 3);
        model.show(RunTableModel::Show::All);
        QCOMPARE(model.rowCount(), 6);
    }
};

QTEST_MAIN(TestRunTableModel)
#include "tst_runtablemodel.moc"
