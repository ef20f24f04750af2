// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "watchfixture.h"

#include "brokers/findingtypes.h"
#include "journal/journalworker.h"
#include "redrive/preflight/preflight.h"
#include "redrive/preflight/recentredrives.h"
#include "redrive/verification/verificationstore.h"

using namespace dlo;
using namespace dlo::test::watch;
using test::await;
using test::sampleLetter;

//! What a review says after a redrive has failed again. No watch runs, so the review has to find that itself.
class RecentRedrivesTest : public QObject, protected WatchFixture
{
    Q_OBJECT

    //! "code:count" of each finding about recent redrives; one without a remedy has no count.
    QString review(RedrivePlan plan, const LoadedList &listed = {})
    {
        Preflight preflight(std::move(plan), {.broker = brokerName()}, *m_journal);
        preflight.setBroker(m_fake.get());
        preflight.setListed(listed);
        QCoro::waitFor(preflight.runToEnd());
        if (preflight.report().counts.of(RowState::Done) != std::ssize(preflight.plan().letters))
            return u"not ready"_s;
        QStringList found;
        for (const auto *type : {&finding::failedAgain, &finding::causeFailedAgain}) {
            if (const Finding *each = preflight.report().findings.find(*type))
                found += !each->hasRemedy() ? each->code() : u"%1:%2"_s.arg(each->code()).arg(each->count());
        }
        return found.join(u' ');
    }
    void storeHeld(RedriveId redrive)
    {
        const EpochMs now = QDateTime::currentMSecsSinceEpoch();
        const verificationstore::Record held{redrive, {.reason = Verification::Reason::None, .at = now}, now};
        QVERIFY(await(callJournal(m_journal.get(), verificationstore::write, held)));
    }
    void sendTrial(qint64 run = 0)
    {
        QVERIFY(sent(1, {.transactionId = u"copy"_s}, RedriveAction::Replay, run, 5000) > 0);
    }
    void giveReadsSideEffects(Settlement settlement)
    {
        auto info = m_fake->info();
        info.capabilities.reading = ReadEffect::Received;
        info.capabilities.settlement = settlement;
        m_fake->setInfo(info);
    }

    std::unique_ptr<test::FakeBroker> m_fake;
    DeadLetter m_copy;
    std::vector<DeadLetter> m_all; //!< the trial's copy, two messages of its cause, and one of another

private Q_SLOTS:
    void init()
    {
        setUp();
        m_copy = dead(1, u"copy"_s);
        m_copy.error = sampleLetter(1).error;
        m_copy.enqueuedAt = m_copy.failedAt;
        m_all = {m_copy, sampleLetter(6), sampleLetter(11), sampleLetter(2)};
        m_all.back().error = u"connection refused"_s;
        m_fake = std::make_unique<test::FakeBroker>();
        m_fake->setQueues({{.name = u"emails"_s}, {.name = u"orders"_s}});
        m_fake->setLetters(m_all);
    }
    void cleanup() { tearDown(); }

    void warnsOfTheMessageAndTheRestOfItsCause()
    {
        QCOMPARE(review({.letters = m_all}), QString());
        sendTrial();
        QCOMPARE(review({.letters = {m_all[1]}}), u"cause-failed-again:1"_s);
        QCOMPARE(review({.letters = m_all}), u"failed-again:1 cause-failed-again:2"_s);

        const auto edit = [](const DeadLetter &) { return "{}"_ba; };
        QCOMPARE(review({.action = RedriveAction::Republish, .letters = m_all, .payload = edit}), QString());
        QCOMPARE(review({.action = RedriveAction::Republish, .letters = m_all, .to = Destination{u"emails"_s}}),
                 QString());
        QCOMPARE(review({.action = RedriveAction::Remove, .letters = m_all, .reason = u"test"_s}), QString());
        RecentRedrives::Query query{.broker = brokerName(), .letters = m_all, .unchanged = {{u"orders"_s, {0, 1}}}};
        for (const int minutes : {50, 70}) {
            query.now = QDateTime::currentMSecsSinceEpoch() + (minutes * EpochMs(60'000));
            const auto later = await(RecentRedrives::read(m_journal.get(), query));
            QCOMPARE(later.failedAgain.size() + later.ofFailedCause.size(), minutes < 60 ? 2U : 0U);
        }
    }

    void aTrialThatHasNotFailedGivesNoFinding()
    {
        sendTrial();
        m_fake->setLetters({m_all[1]});
        QCOMPARE(review({.letters = {m_all[1]}}), QString());
    }

    void endsWhenALaterUnchangedRedriveHasHeld()
    {
        sendTrial();
        const JournalEntry edited{.at = QDateTime::currentMSecsSinceEpoch(),
                                  .broker = brokerName(),
                                  .action = RedriveAction::Republish,
                                  .payload = "{}"_ba};
        const qint64 id = await(test::claimEntry(m_journal.get(), edited, sampleLetter(16))).value();
        QVERIFY(await(test::releaseEntry(m_journal.get(), id, Step::Done, {}, {.transactionId = u"edited"_s})));
        storeHeld({.entry = id});
        const qint64 unchanged = sent(21, {.transactionId = u"second"_s});
        QCOMPARE(review({.letters = m_all}), u"failed-again:1 cause-failed-again:2"_s);
        storeHeld({.entry = unchanged});
        QCOMPARE(review({.letters = m_all}), QString());
    }

    void oneFailureAmongManyThatHeldIsNotAboutTheCause()
    {
        const qint64 run = await(m_journal->beginRun({.broker = brokerName()})).value();
        sendTrial(run);
        for (int i = 0; i < 10; ++i)
            QVERIFY(sent(101 + (5 * i), {.transactionId = QString::number(i)}, RedriveAction::Replay, run) > 0);
        QCOMPARE(review({.letters = m_all}), QString()); // an active run finds its failures itself
        QVERIFY(await(m_journal->noteRun(run, RunRecord::State::Ended, {})));
        QCOMPARE(review({.letters = m_all}), u"failed-again:1 cause-failed-again:2"_s);
        storeHeld({.run = run});
        QCOMPARE(review({.letters = m_all}), u"failed-again:1"_s);
    }

    void aMessageCanStateAColleaguesRedrive()
    {
        const std::vector letters{dead(1, u"dlq:1"_s), dead(2, u"dlq:2"_s, -2 * RecentRedrives::periodMs)};
        m_fake->setLetters(letters);
        QCOMPARE(review({.letters = letters}), u"failed-again:1"_s);
    }

    void sharesTheDryRunsReadWhereReadsHaveSideEffects()
    {
        giveReadsSideEffects(Settlement::Delete);
        sendTrial();
        QCOMPARE(review({.letters = {m_all[1]}}), u"cause-failed-again:1"_s);
        QCOMPARE(m_fake->pages.count(), 1);
    }

    void looksOnlyAtTheLoadedListWhereAReadTakesTheQueue()
    {
        giveReadsSideEffects(Settlement::Acknowledge);
        sendTrial();
        const RedrivePlan plan{.letters = {m_all[1]}, .madeAt = 1};
        QCOMPARE(review(plan), QString());
        QCOMPARE(review(plan, {std::make_shared<const EntryList>(LetterEntry::ofAll(m_all))}),
                 u"cause-failed-again:1"_s);
        QCOMPARE(m_fake->pages.count(), 0);
    }
};

QTEST_GUILESS_MAIN(RecentRedrivesTest)
#include "tst_recentredrives.moc"
