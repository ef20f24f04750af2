// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "manyfixture.h"

#include "base/core/displaytime.h"
#include "support/loopwatch.h"
#include "support/scale.h"
#include "views/review/send/effectsview.h"

#include <QCheckBox>
#include <QComboBox>
#include <QHeaderView>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QProgressBar>

using namespace Qt::StringLiterals;
using namespace dlo;

//! From the question to what became of each letter.
class TestManyFlow : public test::ManyFixture
{
    Q_OBJECT

    void start(RedriveAction action, const QString &reason = {})
    {
        m_flow->ask(action, entries());
        QVERIFY(question());
        if (!reason.isEmpty())
            QTest::keyClicks(find<QLineEdit>("planReason"), reason);
        confirm();
        QTRY_VERIFY(shownRun());
    }
    RedriveRunner *run() { return shownRun()->run(); }
    void finish() { QTRY_COMPARE(run()->state(), RedriveRunner::State::Finished); }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void cleanup() { end(); }

    void allAreReplayed()
    {
        begin(40);
        start(RedriveAction::Replay);
        finish();
        QCOMPARE(m_broker->lettersThere().size(), size_t(0));
        QCOMPARE(text("runCounts"), u"40 done"_s);
        QVERIFY(text("bannerText").startsWith(u"40 messages replayed."_s));
        QCOMPARE(find<QProgressBar>("runBar")->value(), 40);
        QTRY_COMPARE(m_session->letters().store().size(), qsizetype(0));
        QVERIFY(!find<QPushButton>("runPause")->isEnabled());
        QVERIFY(!find<QPushButton>("runStop")->isEnabled());
        QVERIFY(!find<QPushButton>("runAgain")->isVisibleTo(shownRun()));
        QTRY_VERIFY(!m_session->isBusy());
    }

    void allAreDeletedForAReason()
    {
        begin(12);
        start(RedriveAction::Remove, u"test data"_s);
        finish();
        QCOMPARE(m_broker->lettersThere().size(), size_t(0));
        QVERIFY(m_broker->stored().empty());
        QCOMPARE(m_broker->removes.calls().size(), size_t(12));
    }

    void allAreRepublished()
    {
        begin(25);
        start(RedriveAction::Republish);
        finish();
        QCOMPARE(m_broker->stored().size(), size_t(25));
        QSet<QByteArray> sent;
        for (const auto &item : m_broker->stored())
            sent.insert(item.payload);
        for (const auto &letter : m_letters)
            QVERIFY(sent.contains(letter.payload.bytes()));
        QCOMPARE(m_broker->lettersThere().size(), size_t(0));
    }

    void aPreparedDialogIsCarriedOut()
    {
        begin(5);
        m_flow->review(new PlanReview(PlanChoices{.action = RedriveAction::Replay}, {m_letters[0], m_letters[3]},
                                      m_session.get(), m_window.get()));
        confirm();
        QTRY_VERIFY(shownRun());
        finish();
        QCOMPARE(m_broker->lettersThere().size(), size_t(3));
    }

    void pausedAndResumed()
    {
        begin(60);
        m_broker->replays.hold();
        start(RedriveAction::Replay);
        QTRY_VERIFY(!m_broker->replays.calls().empty());
        QVERIFY(m_session->isBusy());
        auto *pause = find<QPushButton>("runPause");
        pause->click();
        m_broker->openAll();
        QTRY_COMPARE(run()->state(), RedriveRunner::State::Paused);
        QCOMPARE(text("runState"), u"Paused"_s);
        QCOMPARE(pause->text(), u"Resume"_s);
        QVERIFY(!m_session->isBusy());
        const auto before = m_broker->replays.calls().size();
        QVERIFY(before < 60);
        pause->click();
        finish();
        QCOMPARE(m_broker->lettersThere().size(), size_t(0));
    }

    void waitsForItsTime_data()
    {
        QTest::addColumn<bool>("stop");
        QTest::newRow("started by hand") << false;
        QTest::newRow("stopped") << true;
    }
    void waitsForItsTime()
    {
        QFETCH(const bool, stop);
        begin(6);
        m_flow->ask(RedriveAction::Replay, entries());
        QTest::keyClick(find<QCheckBox>("startLater"), Qt::Key_Space);
        const auto at = *review()->startsAt();
        confirm();
        QTRY_VERIFY(shownRun());
        QCOMPARE(run()->state(), RedriveRunner::State::Ready);
        QTRY_COMPARE(run()->startsAt(), std::optional(at)); // as soon as the plan is on disk
        const auto time = DisplayTime::minute(at);
        m_flow->showProgress();
        QVERIFY2(text("runState").startsWith(u"Starts at "_s) && text("runState").contains(time),
                 qPrintable(text("runState")));
        QVERIFY2(m_flow->line().startsWith(u"Starts at "_s) && m_flow->line().endsWith(u"Replay 6 messages"_s),
                 qPrintable(m_flow->line()));
        QVERIFY(!m_session->isBusy());
        QCOMPARE(m_session->runs().open().size(), size_t(1));
        auto *now = find<QPushButton>("runPause");
        QCOMPARE(now->text(), u"Start now"_s);
        auto *pressed = stop ? find<QPushButton>("runStop") : now;
        QVERIFY(pressed->isEnabled());
        pressed->setFocus();
        QTest::keyClick(pressed, Qt::Key_Space);
        QTRY_COMPARE(run()->state(), stop ? RedriveRunner::State::Cancelled : RedriveRunner::State::Finished);
        QCOMPARE(m_broker->replays.calls().size(), size_t(stop ? 0 : 6));
        QVERIFY(m_session->runs().open().empty());
    }

    void stopped()
    {
        begin(60);
        m_broker->replays.hold();
        start(RedriveAction::Replay);
        QTRY_VERIFY(!m_broker->replays.calls().empty());
        find<QPushButton>("runStop")->click();
        const auto sent = m_broker->replays.calls().size();
        m_broker->openAll();
        QTRY_COMPARE(run()->state(), RedriveRunner::State::Cancelled);
        QCOMPARE(m_broker->replays.calls().size(), sent);
        QCOMPARE(run()->counts().of(RowState::Done) + run()->counts().of(RowState::NotStarted), qsizetype(60));
        QVERIFY2(text("bannerText").startsWith(u"Stopped."_s), qPrintable(text("bannerText")));
    }

    //! The same is done again: not without its change, which the first question was asked for.
    void theFailedGoAgainAsBefore()
    {
        begin(4);
        m_flow->ask(RedriveAction::Republish, entries());
        addStep(u"Apply JSON Merge Patch");
        find<QPlainTextEdit>("changePatch")->setPlainText(u"{\"fixed\":true}"_s);
        QTRY_VERIFY(find<QPushButton>("planConfirm")->isEnabled());
        for (int i = 0; i < 3; ++i) // as often as it is tried by itself
            m_broker->pushes.failNext({.kind = ErrorKind::Malformed});
        confirm();
        QTRY_VERIFY(shownRun());
        finish();
        QCOMPARE(run()->counts().of(RowState::Failed), qsizetype(3));
        QTRY_VERIFY(!question());
        find<QPushButton>("runAgain")->click();
        confirm();
        QTRY_COMPARE(m_broker->stored().size(), size_t(4));
        for (const auto &item : m_broker->stored())
            QVERIFY2(item.payload.contains("\"fixed\":true"), item.payload.constData());
    }

    void theBannerFollowsAResolution()
    {
        begin(1);
        m_broker->pushes.failNext({.kind = ErrorKind::Malformed, .mayHaveHappened = true});
        start(RedriveAction::Republish);
        finish();
        QVERIFY(text("bannerText").startsWith(u"0 of 1"_s));
        QVERIFY(QCoro::waitFor(m_session->redriver().resolve(QCoro::waitFor(m_journal->entry(1)).value())).removed);
        QTRY_VERIFY(text("bannerText").startsWith(u"1 message republished."_s));
        QVERIFY(run()->row(0).verdict->removed);
    }

    void aRetryWarnsThatItOvertakes()
    {
        begin(8); // the first and the last share a partition
        m_broker->pushes.always([this](const PushItem &item) -> Result<PushReceipt> {
            if (item.to != m_letters.front().home())
                return m_broker->store(item);
            const auto sends = std::ranges::count(m_broker->pushes.calls(), item.to,
                                                  [](const auto &call) { return std::get<0>(call).to; });
            return fail({.kind = sends == 1 ? ErrorKind::Rejected : ErrorKind::Malformed});
        });
        start(RedriveAction::Republish);
        finish();
        QCOMPARE(run()->counts().of(RowState::Failed), 1);
        QTRY_VERIFY(!question());
        find<QPushButton>("runAgain")->click();
        QTRY_VERIFY(find<EffectsView>("planEffects")->lines().join(u' ').contains(u"Out of order"));
    }

    void theConnectionIsLocked()
    {
        ConnectionProfile profile;
        profile.environment = Environment::Production;
        begin(40, profile);
        QVERIFY(m_session->writeLock().unlock(u"payments"_s));
        m_broker->replays.hold();
        start(RedriveAction::Replay);
        QTRY_VERIFY(!m_broker->replays.calls().empty());
        m_session->writeLock().lock();
        m_broker->openAll();
        QTRY_COMPARE(run()->state(), RedriveRunner::State::Paused);
        QVERIFY2(text("bannerText").contains(u"read-only"_s), qPrintable(text("bannerText")));
        QVERIFY(m_session->writeLock().unlock(u"payments"_s));
        find<QPushButton>("runPause")->click();
        finish();
        QCOMPARE(run()->counts().of(RowState::Done), qsizetype(40));
        QCOMPARE(m_broker->lettersThere().size(), size_t(0));
    }

    void aRunGoesOnWhileItIsHidden()
    {
        begin(30);
        m_broker->replays.hold();
        start(RedriveAction::Replay);
        QTRY_VERIFY(!m_broker->replays.calls().empty());
        QVERIFY(!shownRun()->isVisible());
        m_flow->showProgress();
        QVERIFY(shownRun()->isVisible());
        shownRun()->hide();
        QVERIFY(!shownRun()->isVisible());
        QTRY_VERIFY2(m_flow->line().contains(u"of 30"_s), qPrintable(m_flow->line()));
        m_broker->openAll();
        finish();
        QTRY_COMPARE(m_flow->line(), u"30 replayed · Waiting: not checked yet"_s);
        QVERIFY(!shownRun()->isVisible());
        m_flow->showProgress();
        QVERIFY(shownRun()->isVisible());
    }

    //! A second wish does not begin a second run over the first.
    void oneAtATime()
    {
        begin(30);
        m_broker->replays.hold();
        start(RedriveAction::Replay);
        QTRY_VERIFY(!m_broker->replays.calls().empty());
        m_flow->ask(RedriveAction::Replay, entries());
        QVERIFY(!question());
        QVERIFY(shownRun()->isVisible());
        m_flow->review(
            new PlanReview(PlanChoices{.action = RedriveAction::Replay}, m_letters, m_session.get(), m_window.get()));
        QVERIFY(!question() || !question()->isVisible());
        QTRY_VERIFY(!question());
        m_broker->openAll();
        finish();
        QCOMPARE(m_broker->replays.calls().size(), size_t(30));
    }

    void theSessionGoes()
    {
        begin(30);
        m_broker->replays.hold();
        start(RedriveAction::Replay);
        QTRY_VERIFY(!m_broker->replays.calls().empty());
        m_session->close();
        QTRY_VERIFY(run()->state() == RedriveRunner::State::Paused);
        QVERIFY2(text("bannerText").contains(u"connection was closed"_s), qPrintable(text("bannerText")));
        m_session.reset();
        QTRY_VERIFY(!shownRun());
        QVERIFY(m_flow->line().isEmpty());
    }

    void theWindowStaysAlive()
    {
        constexpr int many = test::scaled(300, 3000);
        begin(many);
        test::LoopWatch watch;
        start(RedriveAction::Replay);
        QTRY_COMPARE(run()->state(), RedriveRunner::State::Finished);
        QCOMPARE(run()->counts().of(RowState::Done), qsizetype(many));
        watch.report();
    }
};

QTEST_MAIN(TestManyFlow)
#include "tst_manyflow.moc"
