// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/runcard.h"

#include "models/triage/watch/watchfixture.h"
#include "redrive/plan/savedplan.h"
#include "views/common/banner.h"
#include "views/common/plainlabel.h"
#include "views/common/theme.h"
#include "views/redrive/bulkredrivecontroller.h"
#include "views/redrive/runpane.h"
#include "triage/history/redrivesummary.h"
#include "support/journalsteps.h"

#include <QAction>
#include <QPushButton>
#include <QSignalSpy>
#include <QToolButton>
#include <QVBoxLayout>

using namespace dlo;
using namespace dlo::test::watch;
using test::await;

//! The line that follows a redrive from its start until it is known to have stayed fixed.
class RunCardTest : public QObject, protected WatchFixture
{
    Q_OBJECT

    using Kind = RunStatus::Kind;
    int m_requests = 0; //!< for the History page

    static std::vector<DeadLetter> threeLetters()
    {
        return {test::sampleLetter(1), test::sampleLetter(2), test::sampleLetter(3)};
    }
    //! Starts the program. Checks happen only on request.
    void launch()
    {
        using namespace std::chrono_literals;
        begin({.betweenScans = 1h, .settling = 1h, .reading = 1ms});
        m_window = std::make_unique<QWidget>();
        m_window->setBackgroundRole(QPalette::Base); // as the pages have it
        m_flow = new BulkRedriveController(*m_journal, m_window.get());
        m_card = new RunCard(*m_workspace, *m_flow, m_window.get());
        m_card->setWatch(*m_watch);
        connect(m_flow, &BulkRedriveController::actionRequested, m_flow, [this](RedriveId) { ++m_requests; });
        connect(m_flow, &BulkRedriveController::progressRequested, m_flow, [this] { ++m_requests; });
        m_requests = 0;
        (new QVBoxLayout(m_window.get()))->addWidget(m_card);
        m_window->resize(900, 60);
        m_window->show();
        m_flow->setSession(m_session);
    }
    void quit()
    {
        m_window.reset();
        close();
    }
    void start(const PlanHead &head) { m_flow->beginOn(*m_flow->session(), {.head = head, .letters = m_planned}); }
    [[nodiscard]] QString text() const { return m_card->findChild<PlainLabel *>(u"runCardText"_s)->fullText(); }
    [[nodiscard]] QToolButton *button(const char *name) const
    {
        return m_card->findChild<QToolButton *>(QLatin1StringView(name));
    }
    void press(const char *name) const
    {
        QTRY_VERIFY2(button(name)->isVisible() && button(name)->isEnabled(), name);
        QTest::keyClick(button(name), Qt::Key_Space);
    }
    //! Of the text on the card as it is painted, in the worse theme.
    [[nodiscard]] double contrast() const
    {
        const auto *label = m_card->findChild<PlainLabel *>(u"runCardText"_s);
        double least = 21;
        for (const QPalette &palette : {theme::darkPalette(), theme::lightPalette()}) {
            m_window->setPalette(palette);
            const QColor fill
                = m_window->grab().toImage().pixelColor(m_card->x() + m_card->width() / 2, m_card->y() + 2);
            least = std::min(least, colours::contrast(label->palette().color(label->foregroundRole()), fill));
        }
        return least;
    }
    [[nodiscard]] bool isRunShown() const { return m_requests > 0; }
    void republishAndCheck()
    {
        start({.action = RedriveAction::Republish});
        QTRY_COMPARE(text(), u"3 republished · Waiting: not checked yet"_s);
        QCOMPARE(m_card->status().kind, Kind::Unchecked);
        QTRY_COMPARE(follower().followed(), 3);
        QTRY_VERIFY(follower().isIdle());
        press("runCardCheck");
        QTRY_VERIFY2(text().startsWith(u"3 republished · Held (observed) · checked "_s), qPrintable(text()));
        QTRY_COMPARE(m_card->status().kind, Kind::Clean);
        QCOMPARE_GE(contrast(), 4.5);
    }

    std::unique_ptr<QWidget> m_window;
    BulkRedriveController *m_flow = nullptr;
    RunCard *m_card = nullptr;
    std::vector<DeadLetter> m_planned;

private Q_SLOTS:
    void isNotGreenUntilTheConsumersHavePassed_data()
    {
        QTest::addColumn<std::vector<ConsumerGroup>>("groups");
        QTest::addColumn<QString>("expected");
        const ConsumerGroup audit{.name = u"audit"_s, .queue = u"orders"_s, .lag = 0};
        QTest::newRow("lag") << std::vector{audit, ConsumerGroup{.name = u"billing"_s, .queue = u"orders"_s, .lag = 3}}
                             << u"Waiting: group “billing” has 3 messages to go in “orders”"_s;
        QTest::newRow("unknown lag") << std::vector{ConsumerGroup{.name = u"billing"_s, .queue = u"orders"_s}}
                                     << u"Waiting: group “billing” has not passed the copies in “orders”"_s;
        QTest::newRow("another group") << std::vector{audit}
                                       << u"Cannot tell: no visible consumer group “billing” reads “orders”"_s;
    }
    void isNotGreenUntilTheConsumersHavePassed()
    {
        QFETCH(const std::vector<ConsumerGroup>, groups);
        QFETCH(const QString, expected);
        m_broker->setGroups(groups);
        start({.action = RedriveAction::Republish});
        press("runCardCheck");
        QTRY_COMPARE(text(), u"3 republished · "_s + expected);
        QCOMPARE(m_card->status().kind, Kind::Unchecked);
        m_broker->setGroups({{.name = u"billing"_s, .queue = u"orders"_s, .lag = 0}});
        press("runCardCheck");
        QTRY_COMPARE(m_card->status().kind, Kind::Clean);
    }

    void keepsTheStoredStateWhileOffline()
    {
        start({.action = RedriveAction::Republish});
        QTRY_COMPARE(text(), u"3 republished · Waiting: not checked yet"_s);
        quit();
        launch();
        QTRY_COMPARE(text(), u"3 republished · Waiting: the broker is not connected"_s);
    }

    void init()
    {
        setUp();
        m_planned = threeLetters();
        launch();
        open(threeLetters())->setGroups({{.name = u"billing"_s, .queue = u"orders"_s, .lag = 0}});
        QTRY_VERIFY(follower().isIdle());
    }
    void cleanup()
    {
        quit();
        tearDown();
        QThreadPool::globalInstance()->waitForDone();
    }

    void followsARunUntilItFailsAgain()
    {
        QVERIFY(!m_card->isVisible());
        republishAndCheck();
        QVERIFY(!isRunShown());
        const QString before = text();
        QTRY_VERIFY(text() != before && text().endsWith(u" s ago"_s));
        m_broker->setLetters({dead(9, m_broker->stored().front().transactionId)});
        press("runCardCheck");
        QTRY_VERIFY2(text().startsWith(u"3 republished · Failed again: 1 message · checked "_s), qPrintable(text()));
        QCOMPARE(m_card->status().kind, Kind::FailedAgain);
        QTRY_VERIFY(m_card->status().hint.endsWith(u"New errors: again: <b>9</b>"_s));
        press("runCardDetails");
        QVERIFY(isRunShown());
    }

    void survivesARestart()
    {
        republishAndCheck();
        quit();
        launch();
        QTRY_VERIFY2(text().startsWith(u"3 republished · Held (observed) · checked "_s), qPrintable(text()));
        QVERIFY(!button("runCardCheck")->isVisible());
        const QSignalSpy runs(m_flow, &BulkRedriveController::actionRequested);
        press("runCardDetails");
        QCOMPARE(runs.count(), 1);
        m_flow->setSession(nullptr);
        QVERIFY(!m_card->isVisible());
    }

    void aLaterSingleRedriveTakesOver()
    {
        republishAndCheck();
        QVERIFY(sent(7, {.transactionId = u"dlq:7"_s}) > 0);
        QTRY_COMPARE(text(), u"1 replayed · Waiting: not checked yet"_s);
    }

    void aLaterRedriveDoesNotHideAnUnsettledOne()
    {
        const qint64 earlier = sent(7, {.transactionId = u"dlq:7"_s}, RedriveAction::Replay, 0, 1000);
        start({.action = RedriveAction::Republish});
        QTRY_COMPARE(text(), u"3 republished · Waiting: not checked yet"_s);
        QTRY_VERIFY(m_card->status().hint.contains(u"Earlier redrive to orders: Waiting"_s));
        follower().verification().checkNow({.run = m_flow->current()->run()->run()});
        const QString held = u"3 republished · Held (observed) · Earlier redrive to orders: "_s;
        QTRY_COMPARE(text(), held + u"Waiting: not checked yet"_s);
        QCOMPARE(m_card->status().kind, Kind::Unchecked);
        press("runCardCheck");
        QTRY_COMPARE(m_card->status().kind, Kind::Clean);
        QTRY_COMPARE(m_flow->current()->findChild<Banner *>(u"runBanner"_s)->kind(), Banner::Kind::Success);

        QVERIFY(await(m_journal->noteDiedAgain(earlier, test::sampleLetter(8).key(), 5)));
        QTRY_COMPARE(text(), held + u"Failed again: 1 message"_s);
        QCOMPARE(m_card->status().kind, Kind::Incomplete);
        QVERIFY(sent(8, {}, RedriveAction::Remove) > 0);
        QTRY_COMPARE(m_card->status().kind, Kind::Clean);
    }

    void reportsFailuresWhileARunIsSending()
    {
        const RepeatFailureTracker tracker(*m_session, *m_journal, fast);
        m_broker->pushes.hold();
        start({.action = RedriveAction::Republish, .pace = {.concurrency = 1}});
        QTRY_COMPARE(m_broker->pushes.waiting(), 1);
        m_broker->pushes.release();
        QTRY_COMPARE(tracker.followed(), 1);
        auto letters = threeLetters();
        letters.insert(letters.begin(), dead(9, m_broker->stored().front().transactionId));
        m_broker->setLetters(letters);
        QTRY_VERIFY2(text().endsWith(u"1 failed again"_s), qPrintable(text()));
        m_broker->openAll();
        QTRY_VERIFY(!m_session->isBusy());
    }

    void pausesResumesAndStops()
    {
        m_broker->replays.hold();
        start({.pace = {.concurrency = 1}});
        QTRY_COMPARE(m_broker->replays.waiting(), 1);
        QTRY_COMPARE(text(), u"Replaying… 0 of 3"_s);
        press("runCardPause");
        m_broker->replays.release();
        QTRY_COMPARE(text(), u"Paused 1 of 3"_s);
        QVERIFY(!m_card->status().isUrgent());
        QCOMPARE(button("runCardPause")->text(), u"Resume"_s);
        press("runCardPause");
        QTRY_COMPARE(m_broker->replays.waiting(), 1);
        press("runCardStop");
        m_broker->openAll();
        QTRY_VERIFY2(text().startsWith(u"Stopped: 2 replayed · 1 not started"_s), qPrintable(text()));
        QCOMPARE(m_card->status().kind, Kind::Incomplete);
        QVERIFY(!button("runCardStop")->isVisible() && !isRunShown());
    }

    void aFailedCanaryIsUrgent()
    {
        m_broker->replays.hold();
        start({.pace = {.canary = Canary{.wait = std::chrono::milliseconds(1)}}});
        QTRY_COMPARE(m_broker->replays.waiting(), 1);
        auto letters = m_broker->lettersThere();
        letters.push_back(dead(9, u"dlq:row-1"_s));
        m_broker->setLetters(letters);
        m_broker->openAll();
        QTRY_COMPARE(m_card->status().kind, Kind::Halted);
        QCOMPARE(text(), u"Paused: 1 canary message failed again."_s);
        QCOMPARE_GE(contrast(), 4.5);
        QVERIFY(m_card->toolTip().contains(u"Fix the cause before you send more."_s));
        QVERIFY(!button("runCardPause")->isVisible()); // Resume is beside the errors, in History
        QCOMPARE(button("runCardDetails")->text(), u"Review…"_s);
        press("runCardDetails");
        QVERIFY(isRunShown());
    }

    void aRunThatCannotStartIsUrgent()
    {
        QFile inTheWay(m_dir->filePath(u"plans"_s));
        QVERIFY(inTheWay.open(QIODevice::WriteOnly));
        start({});
        QTRY_COMPARE(m_card->status().kind, Kind::Halted);
        QVERIFY2(text().startsWith(u"Nothing was sent"_s), qPrintable(text()));
    }

    void anUnknownOutcomeIsUrgentUntilResolved()
    {
        auto *unfinished = new QAction(m_card);
        const QSignalSpy opened(unfinished, &QAction::triggered);
        m_card->setUnfinishedAction(unfinished);
        RunRecord run{.broker = brokerName()};
        run.id = await(m_journal->beginRun(run)).value();
        const qint64 entry
            = await(test::claimEntry(m_journal.get(), {.broker = brokerName(), .run = run.id}, test::sampleLetter(1)))
                  .value();
        QVERIFY(await(test::releaseEntry(m_journal.get(), entry, Step::Unknown)));
        run.counts.set(RowState::Unknown, 1);
        QVERIFY(await(m_journal->noteRun(run.id, RunRecord::State::Ended, run.counts)));
        QTRY_COMPARE(text(), u"1 unknown"_s);
        QVERIFY(m_card->status().isUrgent());
        QCOMPARE_GE(contrast(), 4.5);
        press("runCardResolve");
        QCOMPARE(opened.count(), 1);
        QVERIFY(await(m_journal->takeOver(entry)));
        QVERIFY(await(test::releaseEntry(m_journal.get(), entry, Step::Failed)));
        QTRY_COMPARE(text(), u"1 resolved later"_s);
        QVERIFY(!m_card->status().isUrgent() && !button("runCardResolve")->isVisible());
    }

    void aDeleteOffersUndo()
    {
        const QSignalSpy undo(m_flow, &BulkRedriveController::undoRequested);
        start({.action = RedriveAction::Remove, .reason = u"test data"_s});
        press("runCardUndo");
        QCOMPARE(undo.count(), 1);
        QCOMPARE(text(), u"3 deleted"_s);
    }

    void onlyHeldIsGreen()
    {
        using Reason = Verification::Reason;
        RedriveSummary summary{.run = {.action = RedriveAction::Republish, .state = RunRecord::State::Ended}};
        summary.run.counts.set(RowState::Done, 67);
        for (int reason = int(Reason::NotChecked); reason <= int(Reason::NoDlq); ++reason) {
            summary.verification = {.reason = Reason(reason), .queue = u"orders"_s, .at = 5000};
            summary.run.diedAgain = 0;
            const RunStatus status = runstatus::of(summary, 15'000);
            QCOMPARE(status.kind, Kind::Unchecked);
            QVERIFY2(status.text.contains(u"· Waiting: "_s) || status.text.contains(u"· Cannot tell: "_s),
                     qPrintable(status.text));
            summary.run.diedAgain = 2;
            QVERIFY(runstatus::of(summary, 15'000).text.endsWith(u"Failed again: 2 messages so far"_s));
        }
        summary.verification = {.reason = Reason::None, .isEstimated = true, .at = 5000};
        summary.run.diedAgain = 0;
        QCOMPARE(runstatus::of(summary, 15'000),
                 (RunStatus{Kind::Clean, u"67 republished · Held (estimated) · checked 10 s ago"_s}));
        summary.run.diedAgain = 67;
        RedriveSummary withSideEffects = summary;
        withSideEffects.run.counts.alsoRemoved = 24;
        QCOMPARE(runstatus::of(withSideEffects, 15'000).text,
                 u"67 republished · Failed again: 67 messages · 24 also deleted"_s);
        QCOMPARE(runstatus::of(summary, 15'000),
                 (RunStatus{Kind::FailedAgain, u"67 republished · Failed again: 67 messages"_s}));
    }

    void severalRunsTellDiscardsFromDeletes()
    {
        QCOMPARE(runstatus::done({}), u"0 redriven"_s);
        QCOMPARE(runstatus::done({.discarded = 3}), u"3 discarded"_s);
        QCOMPARE(runstatus::done({.redriven = 1, .deleted = 2, .discarded = 3}),
                 u"1 redriven, 2 deleted, 3 discarded"_s);
    }

    void showsHiddenCharactersOfNames()
    {
        RedriveSummary summary{.run = {.action = RedriveAction::Republish, .state = RunRecord::State::Ended}};
        summary.run.counts.set(RowState::Done, 1);
        summary.verification = {.reason = Verification::Reason::NoDlq, .queue = u"a"_s + QChar(0x202E) + u'b'};
        QVERIFY(runstatus::of(summary, 0).text.contains(u"a⟨U+202E⟩b"_s));
    }

    void noProblemEndsClean()
    {
        for (int state = 0; state < int(RowState::Repeated); ++state) {
            RedriveSummary summary{.run = {.state = RunRecord::State::Ended},
                                   .verification = {.reason = Verification::Reason::None}};
            summary.run.counts.set(RowState::Done, 5);
            summary.run.counts.set(RowState(state), 1);
            const Kind kind = runstatus::of(summary, 15'000).kind;
            QCOMPARE(kind == Kind::Clean, RowState(state) == RowState::Done);
            QCOMPARE(kind == Kind::Failed, RowState(state) == RowState::Failed);
        }
    }

    void eachKindHasItsOwnIcon()
    {
        QImage blank(16, 16, QImage::Format_ARGB32);
        blank.fill(Qt::transparent);
        QList<QImage> seen{blank};
        for (int kind = int(Kind::Running); kind <= int(Kind::Halted); ++kind) {
            const QImage icon
                = runstatus::icon(Kind(kind), Qt::black, 16, 1).toImage().convertToFormat(QImage::Format_ARGB32);
            QVERIFY2(!seen.contains(icon), qPrintable(QString::number(kind)));
            seen.append(icon);
        }
    }
};

QTEST_MAIN(RunCardTest)
#include "tst_runcard.moc"
