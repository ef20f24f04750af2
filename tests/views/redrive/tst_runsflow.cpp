// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "manyfixture.h"

#include "core/displaytime.h"
#include "support/await.h"
#include "views/common/banner.h"
#include "views/redrive/runlistmodel.h"
#include "views/redrive/runsdialog.h"
#include "views/redrive/runscontroller.h"

#include <QAbstractItemModelTester>
#include <QCheckBox>
#include <QDir>
#include <QScopeGuard>
#include <QSpinBox>
#include <QTableView>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::await;

//! The runs that the journal knows, and going on with one that was interrupted.
class TestRunsFlow : public test::ManyFixture
{
    Q_OBJECT

    void open(int letters, const ConnectionProfile &profile = {})
    {
        begin(letters, profile);
        m_runs = new RunsController(*m_journal, m_window.get());
        connect(m_runs, &RunsController::resumeRequested, m_flow, &BulkRedriveController::resume);
        m_runs->setSession(m_session.get());
    }
    //! A run of all letters; after \a done of them its connection goes.
    void interrupt(int done)
    {
        m_broker->replays.hold();
        m_flow->ask(RedriveAction::Replay, entries());
        find<QSpinBox>("paceAtOnce")->setValue(1);
        confirm();
        QTRY_VERIFY(shownRun());
        for (int i = 0; i < done; ++i) {
            QTRY_VERIFY(m_broker->replays.waiting() > 0);
            m_broker->replays.release();
            QTRY_COMPARE(shownRun()->run()->counts().of(RowState::Done), i + 1);
        }
        QTRY_VERIFY(m_broker->replays.waiting() > 0);
        shownRun()->run()->pause();
        m_broker->replays.release();
        QTRY_COMPARE(shownRun()->run()->state(), RedriveRunner::State::Paused);
        delete shownRun();
        QTRY_COMPARE(await(m_journal->interruptedRuns())->size(), size_t(1));
        m_broker->openAll();
    }
    RunsDialog *dialog() { return find<RunsDialog>("runsDialog"); }
    QString cell(int row, int column)
    {
        auto *table = find<QTableView>("runsTable");
        return table->model()->index(row, column).data().toString();
    }
    [[nodiscard]] int rows() { return find<QTableView>("runsTable")->model()->rowCount(); }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void cleanup() { end(); }

    void atFirstItSaysWhatWouldBeThere()
    {
        open(1);
        m_runs->open();
        QVERIFY(dialog());
        QVERIFY(find<QLabel>("runsEmpty")->isVisible());
        QVERIFY(!find<QTableView>("runsTable")->isVisible());
        QVERIFY(!find<QPushButton>("runsGoOn")->isVisible());
        QCOMPARE(m_runs->interruptedRuns(), 0);
    }

    void aWaitingCanaryShowsItsState()
    {
        RedriveSummary canary{.run = {.state = RunRecord::State::Open, .isWorkedOn = true},
                              .verification = {.reason = Verification::Reason::NoConsumer, .queue = u"orders"_s}};
        canary.run.counts.set(RowState::Done, 5);
        RunListModel model;
        model.setRuns({canary});
        const QString state = model.index(0, RunListModel::Repeats).data().toString();
        QVERIFY2(state.startsWith(u"Waiting: ") && state.contains(u"“orders”"), qPrintable(state));
    }

    void aRunIsListed()
    {
        open(5);
        const QAbstractItemModelTester tester(new RunListModel(m_window.get()));
        m_flow->ask(RedriveAction::Replay, entries());
        confirm();
        QTRY_VERIFY(shownRun());
        QTRY_COMPARE(shownRun()->run()->state(), RedriveRunner::State::Finished);
        m_runs->open();
        QTRY_COMPARE(rows(), 1);
        QTRY_COMPARE(cell(0, RunListModel::State), u"Finished"_s);
        QCOMPARE(cell(0, RunListModel::What), u"Replay 5 messages"_s);
        QCOMPARE(cell(0, RunListModel::Connection), u"payments"_s);
        QCOMPARE(cell(0, RunListModel::Outcome), u"5 replayed"_s);
        QCOMPARE(cell(0, RunListModel::Queue), u"orders"_s);
        QTRY_COMPARE(cell(0, RunListModel::Patch), u"Unchanged"_s);
        QCOMPARE(cell(0, RunListModel::Repeats), u"Waiting: not checked yet"_s);
        const auto restore = qScopeGuard([] { DisplayTime::setZone(DisplayTime::Zone::Local); });
        DisplayTime::setZone(DisplayTime::Zone::Utc);
        const auto started
            = QDateTime::fromMSecsSinceEpoch(dialog()->current().value_or(RunRecord()).at, QTimeZone::UTC);
        QCOMPARE(cell(0, RunListModel::Begun), started.toString(u"yyyy-MM-dd HH:mm:ss"_s));
        QCOMPARE(find<QTableView>("runsTable")->model()->headerData(0, Qt::Horizontal), u"Started (UTC)"_s);
        QVERIFY(!find<QPushButton>("runsGoOn")->isEnabled());
        QVERIFY(!find<QPushButton>("runsGiveUp")->isEnabled());
        // Nothing is left beside the journal.
        QTRY_COMPARE(QDir(m_dir->filePath(u"plans"_s)).entryList(QDir::Files), QStringList());
    }

    //! In the run's window and in the list of runs, and right as more of it die.
    void whatDiedAgainIsCounted()
    {
        open(5);
        m_flow->ask(RedriveAction::Replay, entries());
        confirm();
        QTRY_VERIFY(shownRun());
        QTRY_COMPARE(shownRun()->run()->state(), RedriveRunner::State::Finished);
        m_runs->open();
        QTRY_COMPARE(rows(), 1);
        m_flow->showProgress();
        auto *only = find<QCheckBox>("runOnlyDied");
        auto *onlyRuns = find<QCheckBox>("runsOnlyDied");
        QVERIFY(!only->isVisible());
        QVERIFY(!onlyRuns->isVisible());
        const auto all = *await(m_journal->entries());
        for (const int which : {1, 3}) {
            DeadLetter again = test::sampleLetter(50 + which);
            QVERIFY(await(m_journal->noteDiedAgain(all[size_t(which)].id, again.key(), *again.failedAt)).value());
        }
        QTRY_COMPARE(find<QLabel>("runCounts")->text(), u"5 done · 2 failed again"_s);
        QVERIFY(
            std::ranges::any_of(find<QLabel>("runCounts")->window()->findChildren<QLabel *>(), [](const QLabel *label) {
                return label->text().contains(u"Failed again: 2 messages so far.");
            }));
        QTRY_COMPARE(cell(0, RunListModel::Repeats), u"Failed again: 2 messages so far"_s);
        QCOMPARE(find<Banner>("runBanner")->kind(), Banner::Kind::Error);
        QTRY_VERIFY(find<QLabel>("runsDetails")->text().contains(u"Failed again: 2 messages so far"_s));
        QVERIFY(only->isVisible());
        only->setChecked(true);
        auto *table = find<QTableView>("runTable");
        QCOMPARE(table->model()->rowCount(), 2);
        QVERIFY(await(m_journal->noteDiedAgain(all[0].id, test::sampleLetter(60).key(), 5)).value());
        QTRY_COMPARE(table->model()->rowCount(), 3);
        find<QCheckBox>("runTrouble")->setChecked(true);
        QVERIFY(!only->isChecked());
        QCOMPARE(table->model()->rowCount(), 3);
        // A run of which nothing died.
        QVERIFY(await(m_journal->beginRun({.broker = m_session->broker()})));
        QTRY_COMPARE(rows(), 2);
        QVERIFY(onlyRuns->isVisible());
        onlyRuns->setChecked(true);
        QCOMPARE(rows(), 1);
        QCOMPARE(cell(0, RunListModel::Repeats), u"Failed again: 3 messages so far"_s);
        onlyRuns->setChecked(false);
        QCOMPARE(rows(), 2);
    }

    void anInterruptedOneIsGoneOnWith()
    {
        open(6);
        interrupt(2);
        m_runs->setSession(nullptr);
        m_runs->setSession(m_session.get());
        QTRY_COMPARE(m_runs->interruptedRuns(), 1);
        m_runs->open();
        QTRY_COMPARE(rows(), 1);
        QCOMPARE(cell(0, RunListModel::State), u"Interrupted"_s);
        auto *goOn = find<QPushButton>("runsGoOn");
        QVERIFY(goOn->isEnabled());
        goOn->click();
        QTRY_VERIFY(find<QPushButton>("goOnConfirm"));
        // While it is asked nobody else can go on with it.
        Journal other(m_journal->file());
        QVERIFY(await(other.interruptedRuns())->empty());
        find<QPushButton>("goOnConfirm")->click();
        QTRY_VERIFY(shownRun());
        QTRY_COMPARE(shownRun()->run()->state(), RedriveRunner::State::Finished);
        QCOMPARE(m_broker->replays.count(), 6);
        QVERIFY(std::ranges::any_of(shownRun()->findChildren<QLabel *>(), [](const QLabel *label) {
            return label->text().contains(u"Before the interruption: ");
        }));
        QCOMPARE(m_broker->lettersThere().size(), size_t(0));
        QCOMPARE(m_runs->interruptedRuns(), 0);
        const auto all = await(m_journal->runs());
        QCOMPARE(all->size(), size_t(1));
        QTRY_COMPARE(await(m_journal->runs())->front().state, RunRecord::State::Ended);
        QCOMPARE(await(m_journal->runs())->front().counts.of(RowState::Done), 6);
    }

    void aDeleteDeferredBeforeTheInterruptionCountsAsDone()
    {
        open(2);
        m_letters[1].transactionId = m_letters[0].transactionId;
        m_letters[1].address = m_letters[0].address;
        m_broker->setLetters(m_letters);
        m_broker->pushes.hold();
        m_flow->ask(RedriveAction::Republish, LetterEntry::ofAll(m_letters));
        confirm();
        QTRY_VERIFY(m_broker->pushes.waiting() > 0);
        shownRun()->run()->pause();
        m_broker->openAll();
        QTRY_COMPARE(shownRun()->run()->state(), RedriveRunner::State::Paused);
        QCOMPARE(shownRun()->run()->counts().of(RowState::SentNotRemoved), 1);
        delete shownRun();
        QTRY_COMPARE(await(m_journal->interruptedRuns())->size(), size_t(1));
        m_runs->open();
        QTRY_COMPARE(rows(), 1);
        find<QPushButton>("runsGoOn")->click();
        QTRY_VERIFY(find<QPushButton>("goOnConfirm"));
        find<QPushButton>("goOnConfirm")->click();
        QTRY_VERIFY(shownRun());
        QTRY_COMPARE(shownRun()->run()->state(), RedriveRunner::State::Finished);
        const QString ending = find<Banner>("runBanner")->findChild<QLabel *>(u"bannerText"_s)->text();
        QVERIFY2(ending.contains(u"Before the interruption: 1 done."), qPrintable(ending));
    }

    void resumeQuestionCountsUnknownOutcomesAndWarnsOfTheOrder()
    {
        open(6);
        interrupt(1);
        const JournalEntry entry{.broker = m_session->broker(), .step = Step::Sending, .run = 1};
        const DeadLetter letter = m_broker->lettersThere().front();
        const qint64 id = await(m_journal->claimAll({{&entry, &letter}})).value().front().value();
        QVERIFY(await(m_journal->updateAll({{.id = id, .step = Step::Unknown}})));
        m_runs->open();
        QTRY_COMPARE(rows(), 1);
        find<QPushButton>("runsGoOn")->click();
        QTRY_VERIFY(find<QPushButton>("goOnCancel"));
        QVERIFY(std::ranges::any_of(find<QPushButton>("goOnCancel")->window()->findChildren<QLabel *>(),
                                    [](const QLabel *label) { return label->text().contains(u"Out of order"); }));
        const RedriveCounts counts = await(m_journal->runs())->front().counts;
        QCOMPARE(counts.of(RowState::Unknown), 1);
        QCOMPARE(counts.of(RowState::NotStarted), 3);
        find<QPushButton>("goOnConfirm")->click();
        QTRY_COMPARE(await(m_journal->runs())->front().counts.overtaken, 1);
    }

    void aNoLeavesItAsItWas()
    {
        open(6);
        interrupt(1);
        m_runs->open();
        QTRY_COMPARE(rows(), 1);
        find<QPushButton>("runsGoOn")->click();
        QTRY_VERIFY(find<QPushButton>("goOnCancel"));
        find<QPushButton>("goOnCancel")->click();
        QTRY_COMPARE(await(m_journal->interruptedRuns())->size(), size_t(1));
        QCOMPARE(m_broker->replays.count(), 2);
    }

    void itIsGivenUp()
    {
        open(6);
        interrupt(1);
        m_runs->open();
        QTRY_COMPARE(rows(), 1);
        find<QPushButton>("runsGiveUp")->click();
        QVERIFY(find<QPushButton>("giveUpConfirm"));
        find<QPushButton>("giveUpConfirm")->click();
        QTRY_COMPARE(cell(0, RunListModel::State), u"Stopped"_s);
        QCOMPARE(cell(0, RunListModel::Outcome), u"2 replayed · 4 not started"_s);
        QCOMPARE(m_broker->replays.count(), 2);
        QTRY_VERIFY(!find<QPushButton>("runsGoOn")->isEnabled());
    }

    void ofAnotherBrokerItIsNot()
    {
        open(1);
        RunRecord run{.broker = u"elsewhere"_s, .connectionName = u"staging <b>"_s, .planFile = u"x.plan"_s};
        run.counts.add(3);
        const auto id = await(m_journal->beginRun(run));
        QVERIFY(id);
        QVERIFY(await(m_journal->leaveRun(*id)));
        m_runs->open();
        QTRY_COMPARE(rows(), 1);
        QVERIFY(!find<QPushButton>("runsGoOn")->isEnabled());
        QVERIFY(find<QPushButton>("runsGiveUp")->isEnabled());
        QVERIFY(text("runsDetails").contains(u"staging <b>"_s));
        QCOMPARE(find<QLabel>("runsDetails")->textFormat(), Qt::PlainText);
        QCOMPARE(m_runs->interruptedRuns(), 0);
    }

    void whileLockedItIsNot()
    {
        open(4);
        interrupt(1);
        ConnectionProfile locked = m_session->profile();
        locked.readOnly = true;
        m_session->setProfile(locked);
        m_runs->open();
        QTRY_COMPARE(rows(), 1);
        QTRY_VERIFY(!find<QPushButton>("runsGoOn")->isEnabled());
        QVERIFY(text("runsDetails").contains(u"read-only"_s));
    }

    void whatCannotBeReadIsSaid()
    {
        open(4);
        interrupt(1);
        const QDir folder(m_dir->filePath(u"plans"_s));
        QVERIFY(QFile::resize(folder.filePath(folder.entryList(QDir::Files).value(0)), 10));
        m_runs->open();
        QTRY_COMPARE(rows(), 1);
        find<QPushButton>("runsGoOn")->click();
        QTRY_VERIFY(dialog()->findChild<QWidget *>(u"runsBanner"_s)->isVisible());
        QCOMPARE(await(m_journal->interruptedRuns())->size(), size_t(1));
    }

    void whatCannotBeWrittenDownDoesNotBegin()
    {
        open(4);
        QFile inTheWay(m_dir->filePath(u"plans"_s));
        QVERIFY(inTheWay.open(QIODevice::WriteOnly));
        m_flow->ask(RedriveAction::Replay, entries());
        confirm();
        QTRY_VERIFY(shownRun());
        QTRY_COMPARE(shownRun()->run()->state(), RedriveRunner::State::Cancelled);
        QVERIFY2(text("bannerText").startsWith(u"Nothing was sent: could not save the plan"_s),
                 qPrintable(text("bannerText")));
        QCOMPARE(m_broker->replays.count(), 0);
    }

    void byKeyboard()
    {
        open(3);
        interrupt(1);
        m_runs->open();
        QTRY_COMPARE(rows(), 1);
        QVERIFY(QTest::qWaitForWindowActive(dialog()));
        QTRY_COMPARE(dialog()->focusWidget(), find<QTableView>("runsTable"));
        QTest::keyClick(dialog()->focusWidget(), Qt::Key_Tab);
        QCOMPARE(dialog()->focusWidget(), find<QPushButton>("runsGoOn"));
        QTest::keyClick(dialog()->focusWidget(), Qt::Key_Space);
        QTRY_VERIFY(find<QPushButton>("goOnCancel"));
    }

    void runsThatComeLateGetTheFocus()
    {
        open(1);
        m_runs->open();
        QVERIFY(QTest::qWaitForWindowActive(dialog()));
        QVERIFY(await(m_journal->beginRun({.broker = m_session->broker()})));
        QTRY_COMPARE(rows(), 1);
        QCOMPARE(dialog()->focusWidget(), find<QTableView>("runsTable"));
    }

private:
    RunsController *m_runs = nullptr;
};

QTEST_MAIN(TestRunsFlow)
#include "tst_runsflow.moc"
