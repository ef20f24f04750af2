// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "manyfixture.h"

#include "redrive/plan/savedplan.h"
#include "redrive/preflight/journalqueries.h"
#include "support/await.h"
#include "views/editor/payload/diffview.h"
#include "support/thawed.h"
#include "support/journalsteps.h"

#include <QCheckBox>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::await;

//! What is known of the letters of a plan before: what was sent of them, what their file has, and a purge of them.
class TestPlanBefore : public test::ManyFixture
{
    Q_OBJECT

    //! As sent, with the letter kept: a copy of it is there.
    void sendCopies(int letters)
    {
        for (int i = 0; i < letters; ++i) {
            const DeadLetter &letter = m_letters[std::size_t(i)];
            const auto verdict = await(m_session->redriver().execute(
                RedriveRequest::republish(letter, letter.payload.bytes(), {u"orders"_s, {}}, false)));
            QCOMPARE(verdict.outcome, Outcome::Done);
        }
    }
    [[nodiscard]] qsizetype count(RowState state) { return shownRun()->run()->counts().of(state); }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void cleanup() { end(); }

    void whatWasSentIsLeftAlone()
    {
        begin(5);
        sendCopies(2);
        m_flow->ask(RedriveAction::Republish, entries());
        auto *anyway = find<QCheckBox>("allow:sent-before");
        QTRY_VERIFY(anyway->isVisible());
        QVERIFY(!anyway->isChecked());
        QVERIFY2(text("harm:sent-before").startsWith(u"2 message"_s), qPrintable(text("harm:sent-before")));
        QVERIFY(text("harmHeading").startsWith(u"2 message"_s));
        QVERIFY(!review()->plan().head.overrides.sendsAgain());
        confirm();
        QTRY_VERIFY(shownRun() && shownRun()->run()->state() == RedriveRunner::State::Finished);
        QCOMPARE(count(RowState::Done), 3);
        QCOMPARE(count(RowState::Refused), 2);
    }

    void whatWasSentIsSentAllTheSame()
    {
        begin(5);
        sendCopies(1);
        m_flow->ask(RedriveAction::Republish, entries());
        auto *anyway = find<QCheckBox>("allow:sent-before");
        QTRY_VERIFY(anyway->isVisible());
        QVERIFY2(text("harm:sent-before").startsWith(u"1 message"_s), qPrintable(text("harm:sent-before")));
        anyway->click();
        QCOMPARE(text("harmHeading"), u"No message is left out"_s);
        QVERIFY(review()->plan().head.overrides.sendsAgain());
        confirm();
        QTRY_VERIFY(shownRun() && shownRun()->run()->state() == RedriveRunner::State::Finished);
        QCOMPARE(count(RowState::Done), 5);
    }

    //! What is put back was not to be there any more: every copy of it is a second one, and that is said and offered.
    void whatIsPutBackWasSent()
    {
        begin(2);
        const DeadLetter &letter = m_letters.front();
        QCOMPARE(await(m_session->redriver().execute(RedriveRequest::republish(letter, "{}", {u"orders"_s, {}}, true)))
                     .outcome,
                 Outcome::Done);
        m_flow->ask(RedriveAction::Push, {LetterEntry::of(letter)});
        auto *anyway = find<QCheckBox>("allow:sent-before");
        QTRY_VERIFY(anyway->isVisible());
        anyway->click();
        confirm();
        QTRY_VERIFY(shownRun() && shownRun()->run()->state() == RedriveRunner::State::Finished);
        QCOMPARE(count(RowState::Done), 1);
    }

    void nothingWasSent()
    {
        begin(3);
        QCOMPARE(await(m_session->redriver().execute(RedriveRequest::remove(m_letters.back(), u"test"_s))).outcome,
                 Outcome::Done);
        m_flow->ask(RedriveAction::Republish, entries());
        QVERIFY(!find<QCheckBox>("allow:sent-before"));
    }

    //! Of a large plan the letters are held without their payloads, which are read from its file.
    void payloadsOfTheFileAreShown()
    {
        begin(3);
        SavedPlan plan;
        plan.head.action = RedriveAction::Republish;
        plan.head.change = *Change::of({.steps = {step::Merge{R"({"version":9})"}}});
        for (DeadLetter letter : m_letters) {
            letter.payload = {};
            test::refreeze(plan.letters, [&](auto &list) { list.push_back(letter); });
        }
        int read = 0;
        plan.whole = [this, &read](const DeadLetter &letter) -> std::expected<DeadLetter, LetterRefusal> {
            ++read;
            for (const DeadLetter &each : m_letters) {
                if (each.key() == letter.key())
                    return each;
            }
            return std::unexpected(LetterRefusal{VerdictCode::PlanFileChanged});
        };
        const std::unique_ptr<QDialog> dialog((new PlanReview(plan, m_session.get(), m_window.get()))->dialog());
        dialog->show();
        auto *diff = dialog->findChild<DiffView *>("planSampleDiff"_L1);
        QTRY_VERIFY(diff->isVisible());
        QVERIFY(read > 0);
        plan.whole = [](const DeadLetter &) -> std::expected<DeadLetter, LetterRefusal> {
            return std::unexpected(LetterRefusal{VerdictCode::PlanFileChanged});
        };
        const std::unique_ptr<QDialog> changed((new PlanReview(plan, m_session.get(), m_window.get()))->dialog());
        changed->show();
        auto *words = changed->findChild<QLabel *>("planSampleWords"_L1);
        QTRY_VERIFY(words->text().contains(u"in the plan file"_s));
    }

    void notWhileItIsPurged()
    {
        begin(3);
        auto info = m_broker->info();
        info.capabilities.set(Ability::Purge, Reason::None);
        m_broker->setInfo(info);
        const auto claimed = await(test::claimEntry(
            m_journal.get(),
            {.broker = m_session->broker(), .action = RedriveAction::Purge, .letter = {.queue = u"orders"_s}}, [] {
                DeadLetter all;
                all.address.queue = u"orders"_s;
                return all;
            }()));
        QVERIFY(claimed);
        QVERIFY(await(test::advanceEntry(m_journal.get(), *claimed, Step::Sending)));
        m_flow->ask(RedriveAction::Replay, entries());
        confirm();
        QTRY_VERIFY(shownRun());
        QTRY_VERIFY(std::ranges::any_of(shownRun()->findChildren<QLabel *>(),
                                        [](const QLabel *label) { return label->text().contains(u"being purged"_s); }));
        QCOMPARE(m_broker->replays.count(), 0);
        QVERIFY(await(test::releaseEntry(m_journal.get(), *claimed, Step::Done)));
        QVERIFY(!*await(journalqueries::isBeingPurged(m_journal.get(), m_session->broker(), m_letters)));
    }

    void aMessageSentForAnotherGroupWasSent_data()
    {
        QTest::addColumn<RedriveAction>("action");
        QTest::newRow("replay") << RedriveAction::Replay;
        QTest::newRow("republish") << RedriveAction::Republish;
    }
    //! As after a run that took one of each message: what it left is on top of the next plan, and stops nothing.
    void aMessageSentForAnotherGroupWasSent()
    {
        QFETCH(const RedriveAction, action);
        begin(32);
        sendCopies(30);
        for (DeadLetter &letter : m_letters) {
            letter.rowId += u"-audit"_s;
            letter.address.group = u"audit"_s;
        }
        m_broker->setLetters(m_letters);
        m_broker->setGroups({{.name = u"audit"_s, .queue = u"orders"_s}});
        QCOMPARE(
            codeName(await(m_session->redriver().execute(RedriveRequest::replay(m_letters.front(), std::nullopt)))),
            u"sent-before"_s);
        m_flow->ask(action, LetterEntry::ofAll(m_letters));
        QTRY_VERIFY(text("harm:sent-before").startsWith(u"30 message"_s));
        confirm();
        QTRY_VERIFY(shownRun() && shownRun()->run()->state() == RedriveRunner::State::Finished);
        QCOMPARE(count(RowState::Refused), 30);
        QCOMPARE(count(RowState::Done), 2);
        QCOMPARE(
            await(m_session->redriver().execute(RedriveRequest::replay(m_letters.front(), std::nullopt, true))).outcome,
            Outcome::Done);
    }
};

QTEST_MAIN(TestPlanBefore)
#include "tst_planbefore.moc"
