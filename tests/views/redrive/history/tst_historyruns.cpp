// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "historyfixture.h"

#include "base/core/displaytime.h"
#include "payload/masking/displaymask.h"
#include "views/review/planreview.h"

#include <QCheckBox>
#include <QDir>
#include <QScopeGuard>
#include <QSignalSpy>
#include <QSpinBox>
#include <QStandardPaths>

using namespace Qt::StringLiterals;
using namespace dlo;
using actionhistory::Outcomes;
using test::await;

//! Runs on the History page: while they run, afterwards, and after an interruption.
class HistoryRunsTest : public test::HistoryFixture
{
    Q_OBJECT

    void startReplay()
    {
        m_flow->ask(RedriveAction::Replay, entries());
        click("planConfirm");
        QTRY_VERIFY(shownRun());
    }
    void replayAll()
    {
        startReplay();
        QTRY_COMPARE(shownRun()->run()->state(), RedriveRunner::State::Finished);
        QTRY_COMPARE(await(m_journal->runs())->front().state, RunRecord::State::Ended);
    }
    //! A run of all messages, which is left after \a done and one more.
    void interrupt(int done)
    {
        m_broker->replays.hold();
        m_flow->ask(RedriveAction::Replay, entries());
        find<QSpinBox>("paceAtOnce")->setValue(1);
        click("planConfirm");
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
    void showTheRun()
    {
        m_history->showUnfinished();
        QTRY_VERIFY(isOffered("historyAbandon"));
        QCOMPARE(actions()->model()->rowCount(), 1);
        m_history->show();
        QTRY_VERIFY(isOffered("historyAbandon"));
    }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void cleanup()
    {
        DisplayMask::instance().setRules({});
        end();
    }

    void atFirstItSaysWhatWouldBeThere()
    {
        begin(1);
        QTRY_VERIFY(find<QLabel>("historyEmpty")->isVisible());
        QVERIFY(!actions()->isVisible() && !isOffered("historyResume"));
    }

    void aWaitingCanaryShowsItsState()
    {
        ActionRow canary;
        canary.action.summary = {.run = {.state = RunRecord::State::Open, .isWorkedOn = true},
                                 .verification = {.reason = Verification::Reason::NoConsumer, .queue = u"orders"_s}};
        canary.action.summary.run.counts.set(RowState::Done, 5);
        const QString state = actiontexts::result(canary).text;
        QVERIFY2(state.contains(u"Waiting: ") && state.contains(u"“orders”"), qPrintable(state));
    }

    void possibleDuplicateIsNamedAfterARestart()
    {
        begin(3);
        m_broker->replays.always([this](const DeadLetter &letter, const std::optional<Destination> &to) {
            ReplayReceipt receipt = m_broker->putBack(letter, to);
            receipt.rowRemoved = m_broker->replays.count() < 3;
            return receipt;
        });
        m_flow->ask(RedriveAction::Replay, entries());
        find<QSpinBox>("paceAtOnce")->setValue(1);
        click("planConfirm");
        QTRY_VERIFY(!await(m_journal->runs())->empty()
                    && await(m_journal->runs())->front().state == RunRecord::State::Ended);
        openWindow();
        m_history->show();
        QTRY_COMPARE(action(0, ActionModel::Result), u"1 may have arrived twice"_s);
        choose("historyOutcomes", Outcomes::Problems);
        QTRY_COMPARE(messageCount(), 1);
        QTRY_VERIFY(cells(messages(), Column::Details).front().contains(u"duplicate"));
        const QString name = cells(messages(), Column::Message).front();
        QTRY_VERIFY2(text("historyDetails").endsWith(u"by someone else: “%1”."_s.arg(name)),
                     qPrintable(text("historyDetails")));
    }

    void runsAndSingleActionsAreOneList()
    {
        begin(5);
        const QAbstractItemModelTester tester(actions()->model());
        QVERIFY(removed(test::sampleLetter(77), u"junk"_s) > 0);
        replayAll();
        QTRY_COMPARE(text("historyTitle"), u"Redrove 5"_s);
        const DeadLetter edited = test::sampleLetter(88);
        m_broker->setLetters({edited});
        const auto request = RedriveRequest::republish(edited, R"({"v":3})", edited.home(), true);
        QCOMPARE(await(session()->redriver().execute(request)).outcome, Outcome::Done);
        QTRY_COMPARE(cells(actions(), ActionModel::Action),
                     (QStringList{u"Edited and redrove 88"_s, u"Redrove 5"_s, u"Deleted 77"_s}));
        QCOMPARE(cells(actions(), ActionModel::Where), QStringList(3, u"payments › orders"_s));
        QTRY_COMPARE(action(1, ActionModel::Result), u"Waiting: not checked yet"_s);
        QCOMPARE(action(2, ActionModel::Cause), u"“junk”"_s);
        QCOMPARE(text("historyTitle"), u"Redrove 5"_s); // A new row does not take the selection.

        const auto restore = qScopeGuard([] { DisplayTime::setZone(DisplayTime::Zone::Local); });
        DisplayTime::setZone(DisplayTime::Zone::Utc);
        QCOMPARE(actions()->model()->headerData(0, Qt::Horizontal), u"Time (UTC)"_s);
        QVERIFY(action(1, ActionModel::When).endsWith(DisplayTime::minute(await(m_journal->runs())->front().at)));
        QVERIFY(!isOffered("historyResume") && !isOffered("historyAbandon"));
        QTRY_COMPARE(QDir(m_dir->filePath(u"plans"_s)).entryList(QDir::Files), QStringList());

        choose("historyScope", HistoryScope::Deletes);
        QTRY_COMPARE(cells(actions(), ActionModel::Action), QStringList{u"Deleted 77"_s});
        choose("historyScope", HistoryScope::Redrives);
        QTRY_COMPARE(actions()->model()->rowCount(), 2);
    }

    void aRunningRunHasItsControlsAndAllItsMessages()
    {
        begin(12);
        const QAbstractItemModelTester tester(messages()->model());
        m_broker->replays.hold();
        m_flow->ask(RedriveAction::Replay, entries());
        find<QSpinBox>("paceAtOnce")->setValue(1);
        click("planConfirm");
        QTRY_COMPARE(action(0, ActionModel::Action), u"Redriving 12"_s);
        QTRY_COMPARE(cells(messages(), Column::Message).value(11), u"12"_s);
        QVERIFY(cells(messages(), Column::Outcome).contains(u"Not started"_s));
        m_window->activateWindow();
        QVERIFY(QTest::qWaitForWindowActive(m_window.get()));
        QTRY_VERIFY(m_broker->replays.waiting() > 0);
        find<QPushButton>("runPause")->setFocus();
        click("runPause");
        QCOMPARE(m_window->focusWidget(), find<QPushButton>("runPause")); // not Stop, which is final
        m_broker->openAll();
        QTRY_COMPARE(shownRun()->run()->state(), RedriveRunner::State::Paused);
        QTRY_VERIFY(action(0, ActionModel::Result).startsWith(u"Paused"));
        click("runPause");
        QTRY_COMPARE(cells(messages(), Column::Outcome), QStringList(12, u"Done"_s));
        QVERIFY(m_broker->lettersThere().empty());
    }

    void problemsAndRepeatFailuresAreFiltered_data()
    {
        QTest::addColumn<bool>("restarts");
        QTest::newRow("in this window") << false;
        QTest::newRow("from the journal") << true;
    }
    void problemsAndRepeatFailuresAreFiltered()
    {
        QFETCH(const bool, restarts);
        begin(10);
        for (int i = 0; i < 2; ++i)
            m_broker->replays.failNext({.kind = ErrorKind::Rejected, .serverText = u"<b>no</b>"_s});
        replayAll();
        if (restarts)
            openWindow();
        const QAbstractItemModelTester tester(messages()->model());
        QTRY_COMPARE(action(0, ActionModel::Action), u"Redrove 8 of 10"_s);
        QTRY_COMPARE(messageCount(), 10);
        choose("historyOutcomes", Outcomes::Problems);
        QTRY_COMPARE(cells(messages(), Column::Outcome), QStringList(2, u"Refused"_s));
        QVERIFY2(cells(messages(), Column::Details).first().contains(u"<b>no</b>"),
                 qPrintable(cells(messages(), Column::Details).first()));

        auto done = await(m_journal->entries()).value();
        std::erase_if(done, [](const JournalEntry &entry) { return entry.step != Step::Done; });
        for (const int which : {0, 1, 3})
            QVERIFY(await(m_journal->noteDiedAgain(done[size_t(which)].id, test::sampleLetter(50 + which).key(), 5))
                        .value());
        QTRY_COMPARE(messageCount(), 5);
        QTRY_COMPARE(action(0, ActionModel::Result), u"3 failed again"_s);
        QTRY_VERIFY(
            (restarts ? text("historyDetails") : bannerText("runBanner")).contains(u"Failed again: 3 messages"));
        QVERIFY(restarts || find<Banner>("runBanner")->kind() == Banner::Kind::Error);

        QVERIFY(await(m_journal->beginRun({.broker = session()->broker()})));
        QTRY_COMPARE(actions()->model()->rowCount(), 2);
        choose("historyScope", HistoryScope::FailedAgain);
        QTRY_COMPARE(actions()->model()->rowCount(), 1);
        QTRY_COMPARE(cells(messages(), Column::Outcome), QStringList(3, u"Done, failed again"_s));
        choose("historyScope", HistoryScope::All);
        const QStringList verdicts = exported("verdict");
        QCOMPARE(verdicts.filter(u"Failed again"_s).size(), 3); // not the rest of their run
        QVERIFY(!verdicts.filter(u"Waiting"_s).isEmpty());
    }

    void resultsAreNamedAndExportedAlsoWithoutTheConnection()
    {
        constexpr int count = 66;
        begin(count);
        replayAll();
        for (const bool isClosed : {false, true}) {
            if (isClosed) {
                QVERIFY(m_workspace->close(u"one"_s));
                openWindow();
            }
            QTRY_COMPARE(cells(messages(), Column::Message).count(u"66"_s), 1);
            QCOMPARE(exported("result"), QStringList(count, u"Done"_s));
            QCOMPARE(exported("name").first(), u"66"_s);
            QCOMPARE(exported("name field").first(), u"/orderId"_s);
        }
        DisplayMask::instance().setRules({{u"one"_s, MaskRules({u"/orderId"_s}, {})}});
        QTRY_COMPARE(cells(messages(), Column::Message).count(u"tx-66"_s), 1);
        QCOMPARE(exported("name").first(), u"tx-66"_s);
    }

    void aDecryptedNameIsShownButNotExported()
    {
        begin(2);
        for (DeadLetter &letter : m_letters)
            letter.protection = Protection::DecryptedByBroker;
        m_broker->setLetters(m_letters);
        session()->loader().refresh();
        QTRY_COMPARE(entries().front().protection(), Protection::DecryptedByBroker);
        replayAll();
        QTRY_COMPARE(cells(messages(), Column::Message), (QStringList{u"1"_s, u"2"_s}));
        QCOMPARE(exported("name"), (QStringList{u"tx-2"_s, u"tx-1"_s}));
    }

    void theExportHasTheMessagesThatARunDidNotStart()
    {
        begin(4);
        m_broker->replays.hold();
        m_flow->ask(RedriveAction::Replay, entries());
        find<QSpinBox>("paceAtOnce")->setValue(1);
        click("planConfirm");
        QTRY_VERIFY(shownRun() && m_broker->replays.waiting() > 0);
        shownRun()->run()->cancel();
        m_broker->openAll();
        QTRY_COMPARE(shownRun()->run()->state(), RedriveRunner::State::Cancelled);
        QTRY_COMPARE(messageCount(), 4);
        QStringList names = exported("name");
        names.sort();
        QCOMPARE(names, (QStringList{u"1"_s, u"2"_s, u"3"_s, u"4"_s}));
        QCOMPARE(exported("result").count(u"Done"_s), 1);
        QCOMPARE(exported("run"), QStringList(4, u"1"_s));
        QTRY_VERIFY(text("historyTotals").startsWith(u"Messages: 1 redriven"));
    }

    void anInterruptedRunIsResumed()
    {
        begin(6);
        interrupt(2);
        m_runs->setSession(nullptr);
        m_runs->setSession(session());
        QTRY_COMPARE(m_runs->interruptedRuns(), 1);
        showTheRun();
        QVERIFY(action(0, ActionModel::Result).startsWith(u"Interrupted: 3 replayed"));
        click("historyResume");
        QTRY_VERIFY(find<QPushButton>("goOnConfirm"));
        // No other process can take it while the question is open.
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
        QTRY_COMPARE(cells(messages(), Column::Outcome), QStringList(6, u"Done"_s));
    }

    void aDeleteDeferredBeforeTheInterruptionCountsAsDone()
    {
        begin(2);
        m_letters[1].transactionId = m_letters[0].transactionId;
        m_letters[1].address = m_letters[0].address;
        m_broker->setLetters(m_letters);
        m_broker->pushes.hold();
        m_flow->ask(RedriveAction::Republish, LetterEntry::ofAll(m_letters));
        click("planConfirm");
        QTRY_VERIFY(m_broker->pushes.waiting() > 0);
        shownRun()->run()->pause();
        m_broker->openAll();
        QTRY_COMPARE(shownRun()->run()->state(), RedriveRunner::State::Paused);
        QCOMPARE(shownRun()->run()->counts().of(RowState::SentNotRemoved), 1);
        delete shownRun();
        QTRY_COMPARE(await(m_journal->interruptedRuns())->size(), size_t(1));
        showTheRun();
        click("historyResume");
        QTRY_VERIFY(find<QPushButton>("goOnConfirm"));
        find<QPushButton>("goOnConfirm")->click();
        QTRY_VERIFY(shownRun());
        QTRY_COMPARE(shownRun()->run()->state(), RedriveRunner::State::Finished);
        const QString ending = find<Banner>("runBanner")->findChild<QLabel *>(u"bannerText"_s)->text();
        QVERIFY2(ending.contains(u"Before the interruption: 1 done."), qPrintable(ending));
    }

    void resumeQuestionCountsUnknownOutcomesAndWarnsOfTheOrder()
    {
        begin(6);
        interrupt(1);
        const JournalEntry entry{.broker = session()->broker(), .step = Step::Sending, .run = 1};
        const DeadLetter letter = m_broker->lettersThere().front();
        m_broker->dedupWindows.insert(entry.to.queue, {}); // otherwise the replay is repeated
        const qint64 id = await(m_journal->claimAll({{&entry, &letter}})).value().front().value();
        QVERIFY(await(m_journal->updateAll({{.id = id, .step = Step::Unknown}})));
        showTheRun();
        click("historyResume");
        QTRY_VERIFY(find<QPushButton>("goOnCancel"));
        QVERIFY(std::ranges::any_of(find<QPushButton>("goOnCancel")->window()->findChildren<QLabel *>(),
                                    [](const QLabel *label) { return label->text().contains(u"Out of order"); }));
        const RedriveCounts counts = await(m_journal->runs())->front().counts;
        QCOMPARE(counts.of(RowState::Unknown), 1);
        QCOMPARE(counts.of(RowState::NotStarted), 3);
        find<QPushButton>("goOnConfirm")->click();
        QTRY_COMPARE(await(m_journal->runs())->front().counts.overtaken, 1);
    }

    void cancellingLeavesItInterrupted()
    {
        begin(6);
        interrupt(1);
        showTheRun();
        click("historyResume");
        QTRY_VERIFY(find<QPushButton>("goOnCancel"));
        find<QPushButton>("goOnCancel")->click();
        QTRY_COMPARE(await(m_journal->interruptedRuns())->size(), size_t(1));
        QCOMPARE(m_broker->replays.count(), 2);
    }

    void anInterruptedRunIsAbandoned()
    {
        begin(6);
        interrupt(1);
        showTheRun();
        click("historyAbandon");
        QVERIFY(find<QPushButton>("giveUpConfirm"));
        find<QPushButton>("giveUpConfirm")->click();
        QTRY_VERIFY(action(0, ActionModel::Result).startsWith(u"Stopped: 2 replayed · 4 not started"));
        QCOMPARE(action(0, ActionModel::Action), u"Redrove 2 of 6"_s);
        QCOMPARE(m_broker->replays.count(), 2);
        QTRY_VERIFY(!isOffered("historyResume"));
    }

    void aRunOfAnotherBrokerIsNotResumed()
    {
        begin(1);
        RunRecord run{.broker = u"elsewhere"_s, .connectionName = u"staging <b>"_s, .planFile = u"x.plan"_s};
        run.counts.add(3);
        const auto id = await(m_journal->beginRun(run));
        QVERIFY(id);
        QVERIFY(await(m_journal->leaveRun(*id)));
        showTheRun();
        QVERIFY(!isOffered("historyResume"));
        QVERIFY(isOffered("historyAbandon"));
        QVERIFY(text("historyDetails").contains(u"staging <b>"_s));
        QCOMPARE(find<QLabel>("historyDetails")->textFormat(), Qt::PlainText);
        QCOMPARE(m_runs->interruptedRuns(), 0);
    }

    void aLockedConnectionResumesNothing()
    {
        begin(4);
        interrupt(1);
        ConnectionProfile locked = session()->profile();
        locked.readOnly = true;
        session()->setProfile(locked);
        showTheRun();
        QTRY_VERIFY(!isOffered("historyResume"));
        QVERIFY(text("historyDetails").contains(u"read-only"_s));
    }

    void aDamagedPlanIsReported()
    {
        begin(4);
        interrupt(1);
        const QDir folder(m_dir->filePath(u"plans"_s));
        QVERIFY(QFile::resize(folder.filePath(folder.entryList(QDir::Files).value(0)), 10));
        showTheRun();
        click("historyResume");
        QTRY_VERIFY(find<QWidget>("historyBanner")->isVisible());
        QCOMPARE(await(m_journal->interruptedRuns())->size(), size_t(1));
    }

    void aRunWhosePlanCannotBeSavedDoesNotStart()
    {
        begin(4);
        QFile inTheWay(m_dir->filePath(u"plans"_s));
        QVERIFY(inTheWay.open(QIODevice::WriteOnly));
        m_flow->ask(RedriveAction::Replay, entries());
        click("planConfirm");
        QTRY_VERIFY(shownRun());
        QTRY_COMPARE(shownRun()->run()->state(), RedriveRunner::State::Cancelled);
        QVERIFY2(bannerText("runBanner").startsWith(u"Nothing was sent: could not save the plan"_s),
                 qPrintable(bannerText("runBanner")));
        QCOMPARE(m_broker->replays.count(), 0);
        m_flow->showProgress();
        QTRY_VERIFY(shownRun()->isVisible());
        QVERIFY(action(0, ActionModel::Result).startsWith(u"Nothing was sent"));
    }

    void aScheduledRunIsOfferedAgainWithItsTime()
    {
        begin(6);
        m_flow->ask(RedriveAction::Replay, entries());
        find<QCheckBox>("startLater")->click();
        const auto at = m_window->findChild<PlanReview *>()->startsAt();
        click("planConfirm");
        QTRY_VERIFY(shownRun() && shownRun()->run()->startsAt());
        QVERIFY(!m_flow->hasOpenRun(session()));
        delete shownRun();
        QTRY_COMPARE(test::await(m_journal->interruptedRuns()).value_or(std::vector<RunRecord>()).size(), 1U);

        m_history->showUnfinished();
        click("historyResume");
        QTRY_VERIFY(find<QPushButton>("goOnConfirm"));
        find<QPushButton>("goOnConfirm")->click();
        QTRY_VERIFY(shownRun());
        QTRY_COMPARE(shownRun()->run()->startsAt(), at);
        QCOMPARE(m_broker->replays.count(), 0);
    }

    void aRunOfAnotherConnectionLeadsToIt()
    {
        begin(4);
        interrupt(1);
        m_workspace->setCurrent(nullptr);
        showTheRun();
        QVERIFY(!isOffered("historyResume"));
        const QSignalSpy requested(m_history, &HistoryController::connectRequested);
        click("historyConnect");
        QCOMPARE(requested.value(0).value(0), u"one"_s);
        m_workspace->setCurrent(session());
        QVERIFY(isOffered("historyResume") && !isOffered("historyConnect"));
    }
};

QTEST_MAIN(HistoryRunsTest)
#include "tst_historyruns.moc"
