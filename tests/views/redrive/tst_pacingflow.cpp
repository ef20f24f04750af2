// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "manyfixture.h"

#include "redrive/pacing/runpacer.h"
#include "support/await.h"

#include <QCheckBox>
#include <QDateTime>

using namespace Qt::StringLiterals;
using namespace dlo;

//! Paced, waiting and scheduled runs in the window.
class TestPacingFlow : public test::ManyFixture
{
    Q_OBJECT
    using State = RedriveRunner::State;

    EpochMs m_now = 1'000'000; //!< of the lock

    void open(int letters, Environment environment = {})
    {
        ConnectionProfile profile;
        profile.environment = environment;
        begin(letters, profile);
        m_broker->setGroups({{.name = u"billing"_s, .queue = u"orders"_s, .lag = 0}});
        m_session->writeLock().setClock([this] { return m_now; });
        if (m_session->writeLock().hasLock())
            QVERIFY(m_session->writeLock().unlock(u"payments"_s));
    }
    void failEveryCopy()
    {
        m_broker->replays.always([this](DeadLetter letter, const std::optional<Destination> &to) {
            const ReplayReceipt receipt = m_broker->putBack(letter, to);
            letter.rowId += u'+';
            letter.messageId = receipt.newMessageId;
            letter.transactionId = receipt.newTransactionId;
            letter.failedAt = QDateTime::currentMSecsSinceEpoch();
            auto letters = m_broker->lettersThere();
            letters.insert(letters.begin(), letter);
            m_broker->setLetters(letters);
            return receipt;
        });
    }
    RedriveRunner *run() { return shownRun()->run(); }
    void startAndPause()
    {
        failEveryCopy();
        m_flow->ask(RedriveAction::Replay, entries());
        confirm();
        QTRY_VERIFY(shownRun());
        QTRY_COMPARE(run()->state(), State::Paused);
        m_flow->showProgress();
    }
    void chooseRecovery() { find<QPushButton>("runRetry")->menu()->actions().constFirst()->trigger(); }
    void letTheUnlockRunOut() { m_now += EpochMs(60) * 60'000; }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void cleanup() { end(); }

    void moreThanTwentyMessagesArePaced_data()
    {
        QTest::addColumn<int>("messages");
        QTest::addColumn<RedriveAction>("action");
        QTest::addColumn<bool>("isPaced");
        QTest::newRow("20") << 20 << RedriveAction::Replay << false;
        QTest::newRow("21") << 21 << RedriveAction::Republish << true;
        QTest::newRow("a delete") << 21 << RedriveAction::Remove << false;
    }
    void moreThanTwentyMessagesArePaced()
    {
        QFETCH(const int, messages);
        QFETCH(const RedriveAction, action);
        open(messages);
        m_flow->ask(action, entries());
        QTEST(review()->plan().head.pace.isPaced, "isPaced");
    }

    void theReviewOffersToSendEverythingPastABacklog()
    {
        open(30);
        m_broker->setGroups({{.name = u"billing"_s, .queue = u"orders"_s, .lag = 5000}});
        m_flow->ask(RedriveAction::Replay, entries());
        QTRY_VERIFY(find<QToolButton>("sendEverything"));
        QVERIFY(find<QToolButton>("sendEverything")->isVisible());
        find<QToolButton>("sendEverything")->click();
        confirm();
        QTRY_VERIFY(shownRun());
        QTRY_COMPARE(run()->state(), State::Finished);
        QCOMPARE(m_broker->stored().size(), 30U);
    }

    void aPausedRunSaysWhyAndCanSendTheRest()
    {
        open(30);
        startAndPause();
        QCOMPARE(m_broker->stored().size(), 10U);
        const RunStatus status = shownRun()->status();
        QCOMPARE(status.kind, RunStatus::Kind::Halted);
        QVERIFY2(QString(status.text + status.hint).contains(u"10 of 10"), qPrintable(status.hint));
        find<QPushButton>("runRest")->click();
        QTRY_COMPARE(run()->state(), State::Finished);
        QCOMPARE(m_broker->stored().size(), 30U);
    }

    void aRunThatWaitsForARecoveryBlocksNoOther()
    {
        open(30);
        startAndPause();
        QVERIFY(m_flow->hasOpenRun(m_session.get()));
        chooseRecovery();
        QVERIFY(run()->retries().due());
        QVERIFY(!m_flow->hasOpenRun(m_session.get()) && !m_session->isBusy());
        QCOMPARE(m_broker->leasesOpen(), 0);
    }

    void onProductionTheRecoveryAsksToOutlastTheUnlock()
    {
        open(30, Environment::Production);
        startAndPause();
        chooseRecovery();
        QVERIFY(!run()->retries().due());
        find<QPushButton>("retryConfirm")->click();
        QVERIFY(run()->retries().due());
        letTheUnlockRunOut();
        QVERIFY(m_session->writeLock().isLocked() && !run()->redriver().isLocked());
    }

    void onProductionTheReviewAsksToOutlastTheUnlock()
    {
        open(30, Environment::Production);
        m_flow->ask(RedriveAction::Replay, entries());
        find<QPushButton>("planAdvanced")->click();
        auto *permission = find<QCheckBox>("planOutlastsUnlock");
        QVERIFY(!permission->isVisible());
        find<QCheckBox>("paceRetries")->click();
        QVERIFY(permission->isVisible() && !find<QPushButton>("planConfirm")->isEnabled());
        permission->click();
        m_broker->replays.hold();
        confirm();
        QTRY_VERIFY(m_broker->replays.waiting() > 0);
        letTheUnlockRunOut();
        m_broker->openAll();
        QTRY_COMPARE(run()->state(), State::Finished);
        QCOMPARE(m_broker->stored().size(), 30U);
    }
};

QTEST_MAIN(TestPacingFlow)
#include "tst_pacingflow.moc"
