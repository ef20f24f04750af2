// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// What the review leaves out, and how the user overrides that.

#include "journal/trash/trashencryption.h"
#include "models/triage/watch/lockablekeychain.h"
#include "session/profilestore.h"
#include "session/trashchoice.h"
#include "support/await.h"
#include "views/common/colours.h"
#include "views/review/send/effectsview.h"
#include "views/redrive/manyfixture.h"
#include "views/common/text/runtexts.h"

#include <QCheckBox>
#include <QLineEdit>
#include <QSignalSpy>
#include <QToolButton>
#include <QComboBox>
#include <QTreeView>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::sampleLetter;

//! Finds that every message was redriven too often.
class LoopingPreview : public ActionPreview
{
public:
    QCoro::Task<Result<void>> addPush(PreviewedPush push) override
    {
        m_pushes.push_back(push.row);
        co_return Result<void>();
    }
    void addRemoval(const QString &) override { ++m_removals; }
    QCoro::Task<Findings> finish(Pace) override
    {
        static constexpr FindingType loop{
            .code = "loop", .level = FindingLevel::Harm, .text = "%Ln in a loop", .remedy = "Stop."};
        static constexpr FindingType removals{.code = "removals", .text = "%Ln removed"};
        Findings all;
        all.addCount(removals, m_removals);
        all.addRows(loop, m_pushes);
        co_return all;
    }

private:
    Finding::Rows m_pushes;
    int m_removals = 0;
};

class PreflightPanelTest : public test::ManyFixture
{
    Q_OBJECT

    std::unique_ptr<ProfileStore> m_profiles;
    std::unique_ptr<test::LockableKeychain> m_keychain;

    void beginWithDecryptedPayloads()
    {
        begin(3);
        for (DeadLetter &letter : m_letters)
            letter.protection = Protection::DecryptedByBroker;
        m_broker->setLetters(m_letters);
        m_keychain = std::make_unique<test::LockableKeychain>();
        m_profiles = std::make_unique<ProfileStore>(m_dir->filePath(u"connections.json"_s));
        QVERIFY(m_profiles->load() && m_profiles->put(m_session->profile()));
        setUpTrashEncryption(*m_journal, *m_profiles, *m_keychain);
    }
    void askToDelete(const std::vector<DeadLetter> &letters)
    {
        m_flow->askPlan({.head = {.action = RedriveAction::Remove, .reason = u"test"_s}, .letters = letters}, {});
    }
    QString effects() { return find<EffectsView>("planEffects")->lines().join(u'\n'); }
    bool mayConfirm() { return find<QPushButton>("planConfirm")->isEnabled(); }
    //! At the broker, and not in the list that is shown.
    void alsoFailInAudit(int number)
    {
        auto letters = m_broker->lettersThere();
        letters.push_back(sampleLetter(number, u"orders"_s, u"audit"_s));
        m_broker->setLetters(letters);
    }
    void askToDelete()
    {
        m_flow->ask(RedriveAction::Remove, entries());
        find<QLineEdit>("planReason")->setText(u"test"_s);
    }
    void runToEnd()
    {
        confirm();
        QTRY_COMPARE(shownRun()->run()->state(), RedriveRunner::State::Finished);
    }

private Q_SLOTS:
    void cleanup() { end(); }

    void messagesWithSideEffectsAreLeftOut()
    {
        begin(250);
        alsoFailInAudit(249);
        alsoFailInAudit(250);
        askToDelete();
        QVERIFY2(effects().contains(u"audit (2)"_s), qPrintable(effects()));
        QCOMPARE(find<QPushButton>("planConfirm")->text(), u"&Delete 248 messages"_s);
        QVERIFY(text("planSummary").startsWith(u"Delete 248 of 250 messages"_s));
        QCOMPARE(text("dryRunResult"), u"Dry run: 248 ready · 2 left out"_s);
        QCOMPARE(find<QCheckBox>("allow:side-effects")->text(), u"Delete anyway"_s);
        find<QToolButton>("show:side-effects")->click();
        QCOMPARE(find<QTreeView>("harmMessages")->model()->rowCount(), 2);
        allow("side-effects");
        QCOMPARE(find<QPushButton>("planConfirm")->text(), u"&Delete 250 messages"_s);
        allow("side-effects");
        runToEnd();
        QCOMPARE(m_broker->lettersThere().size(), 4U);
        QVERIFY2(shownRun()->status().text.contains(u"2 skipped"_s), qPrintable(shownRun()->status().text));
        QTRY_COMPARE(test::await(m_journal->runs(1))->front().counts.of(RowState::Skipped), 2);
    }

    void aTickDoesNotCoverMoreMessages()
    {
        begin(3);
        alsoFailInAudit(2);
        askToDelete();
        allow("side-effects");
        alsoFailInAudit(3);
        question()->preflight().forgetReadings();
        find<QPushButton>("preflightRetry")->click();
        QVERIFY(!find<QCheckBox>("allow:side-effects")->isChecked());
        QCOMPARE(review()->confirmedPlan().letters.size(), 1U);
    }

    void anAnswerCountsAtOnceAndIsSavedOnConfirming()
    {
        begin(3);
        const ConsumerGroup billing{.name = u"billing"_s, .queue = u"orders"_s};
        const ConsumerGroup mail{.name = u"mail"_s, .queue = u"orders"_s};
        m_broker->setGroups({billing, mail});
        const auto saved = [this] { return m_store->answers(m_session->decisionScope()).all().size(); };
        m_flow->ask(RedriveAction::Replay, {entries()[2]});
        QVERIFY(!mayConfirm());
        QVERIFY(text("planWhyNot").contains(u"left out"_s));
        find<QCheckBox>("answer:all-groups")->click();
        QVERIFY(mayConfirm() && find<QCheckBox>("answer:all-groups")->isChecked());
        QCOMPARE(saved(), 0U);
        runToEnd();
        QCOMPARE(saved(), 1U);
        QTRY_VERIFY(!question());

        m_flow->ask(RedriveAction::Replay, entries());
        QVERIFY(mayConfirm() && find<QWidget>("harmCard")->isHidden());
        question()->reject();
        QTRY_VERIFY(!question());

        m_broker->setGroups({billing, mail, {.name = u"search"_s, .queue = u"orders"_s}});
        m_flow->ask(RedriveAction::Replay, entries());
        QVERIFY(!mayConfirm() && !find<QCheckBox>("answer:all-groups")->isChecked());
    }

    void aScheduledRunIsCheckedAgain()
    {
        begin(3);
        m_flow->ask(RedriveAction::Replay, entries());
        m_flow->beginOn(*m_flow->session(), review()->confirmedPlan(), QDateTime::currentMSecsSinceEpoch() + 3'600'000);
        RedriveRunner *run = shownRun()->run();
        QTRY_VERIFY(run->startsAt());
        m_broker->setGroups({{.name = u"billing"_s, .queue = u"orders"_s}, {.name = u"mail"_s, .queue = u"orders"_s}});
        run->start();
        QTRY_COMPARE(run->state(), RedriveRunner::State::Finished);
        QCOMPARE(m_broker->replays.count(), 0);
        QVERIFY(find<QWidget>("runWarnings")->accessibleName().contains(u"mail"_s));
    }

    void aPausedRunShowsWhatItsCheckLeavesOut()
    {
        begin(4);
        m_flow->ask(RedriveAction::Replay, entries());
        SavedPlan plan = review()->confirmedPlan();
        plan.head.pace = {.concurrency = 1, .keepOrder = true};
        m_broker->replays.hold();
        m_flow->beginOn(*m_flow->session(), plan);
        QTRY_COMPARE(m_broker->replays.waiting(), 1);
        RunPane *pane = shownRun();
        pane->toggle();
        m_broker->replays.release();
        QTRY_COMPARE(pane->run()->state(), RedriveRunner::State::Paused);
        m_broker->setGroups({{.name = u"billing"_s, .queue = u"orders"_s}, {.name = u"mail"_s, .queue = u"orders"_s}});
        pane->toggle();
        QTRY_COMPARE(pane->run()->state(), RedriveRunner::State::Finished);
        QCOMPARE(m_broker->replays.count(), 1);
        const QString warning = find<QWidget>("runWarnings")->accessibleName();
        QVERIFY2(warning.contains(u"left out 3 messages"_s) && warning.contains(u"mail"_s), qPrintable(warning));
        QVERIFY2(pane->status().text.contains(u"3 skipped"_s), qPrintable(pane->status().text));
    }

    void resultCountsSideEffects()
    {
        begin(3);
        alsoFailInAudit(2);
        askToDelete();
        allow("side-effects");
        runToEnd();
        QVERIFY(runtexts::ending(*shownRun()->run()).what.contains(u"audit (1)"_s));
    }

    void sideEffectThatWasNotShownDoesNotHappen()
    {
        begin(3);
        askToDelete();
        QCOMPARE(effects(), u"No side effects."_s);
        alsoFailInAudit(2);
        runToEnd();
        QCOMPARE(m_broker->lettersThere().size(), 2U);
    }

    void nothingIsConfirmedUnchecked()
    {
        begin(3);
        m_broker->pages.failNext({.kind = ErrorKind::Network});
        askToDelete();
        QVERIFY(!mayConfirm());
        QVERIFY(text("planWhyNot").contains(u"Could not check"_s));
        QCOMPARE(text("dryRunResult"), u"Dry run stopped."_s);
        find<QPushButton>("preflightRetry")->click();
        QVERIFY(mayConfirm());
    }

    void newQueueIsAskedAbout()
    {
        begin(3);
        m_flow->ask(RedriveAction::Republish, entries());
        find<QComboBox>("planQueue")->setEditText(u"ordres"_s);
        QVERIFY(effects().contains(u"ordres"_s));
        QVERIFY(!mayConfirm());
        QVERIFY(text("harm:new-queue").contains(u"ordres"_s));
        allow("new-queue");
        QVERIFY(mayConfirm());
        find<QComboBox>("planQueue")->setEditText(u"ordre"_s); // the answer was about another name
        QVERIFY(!mayConfirm());
        find<QComboBox>("planQueue")->setEditText(u"emails"_s);
        QVERIFY(mayConfirm());
        QCOMPARE(text("planDestinations"), u"Destination: emails (3)"_s);
    }

    void brokerNotesAreShownAndALoopIsAskedAbout()
    {
        begin(3);
        m_broker->previewAnswer = [] { return std::make_shared<LoopingPreview>(); };
        m_flow->ask(RedriveAction::Republish, entries());
        QVERIFY2(effects().startsWith(u"3 in a loop Stop.\n"_s), qPrintable(effects()));
        QVERIFY(!mayConfirm());
        allow("loop");
        QVERIFY(effects().contains(u"\n3 removed"_s));
        QVERIFY(mayConfirm());
    }

    void overtakingMessagesAreLeftOut()
    {
        begin(4);
        for (DeadLetter &letter : m_letters) {
            letter.address.partition = letter.address.partitionId = u"customer-1"_s;
            letter.sequence = QString::number(&letter - m_letters.data());
            letter.payload = Slice::of(R"({"orderId":"ORD-1","step":)" + letter.sequence.toUtf8() + '}');
        }
        m_broker->setLetters(m_letters);
        m_broker->setGroups({{.name = m_letters[0].address.group, .queue = m_letters[0].address.queue}});
        const PlanHead head{.action = RedriveAction::Republish, .pace = {.concurrency = 3, .keepOrder = true}};
        m_flow->askPlan({.head = head, .letters = {m_letters[0], m_letters[2], m_letters[3]}}, {});
        QCOMPARE(text("dryRunResult"), u"Dry run: 1 ready · 2 left out"_s);
        const QPalette band = find<QLabel>("dryRunResult")->palette();
        QCOMPARE(band.color(QPalette::Window),
                 colours::state(colours::State::Warning, question()->palette()).background);
        QCOMPARE(review()->plan().head.pace.concurrency, 3);
        runToEnd();
        QCOMPARE(m_broker->stored().size(), 1U);
        QVERIFY(!m_broker->isThere(m_letters[0].key()));
    }

    void irreversibleDeleteIsAcknowledgedOrExported()
    {
        begin(3);
        for (DeadLetter &letter : m_letters)
            letter.protection = Protection::DecryptedByBroker;
        m_broker->setLetters(m_letters);
        m_flow->askPlan({.head = {.action = RedriveAction::Remove, .reason = u"test"_s}, .letters = m_letters}, {});
        QVERIFY(effects().contains(u"cannot be undone"_s));
        QVERIFY(!mayConfirm());
        allow("irreversible");
        QVERIFY(mayConfirm());
        const QSignalSpy exports(m_flow, &BulkRedriveController::exportRequested);
        find<QPushButton>("preflightExport")->click();
        QCOMPARE(exports.size(), 1);
        QCOMPARE(m_broker->lettersThere().size(), 3U);
    }

    void encryptedTrashMakesTheDeleteReversible_data()
    {
        QTest::addColumn<bool>("planHasPayloads");
        QTest::newRow("from the list") << true;
        QTest::newRow("from a plan file") << false;
    }
    void encryptedTrashMakesTheDeleteReversible()
    {
        QFETCH(const bool, planHasPayloads);
        beginWithDecryptedPayloads();
        std::vector planned{m_letters[0], m_letters[1]};
        for (DeadLetter &letter : planned)
            letter.payload = planHasPayloads ? letter.payload : Slice();
        askToDelete(planned);
        QCOMPARE(effects(), u"No side effects."_s);
        runToEnd();
        QCOMPARE(m_broker->lettersThere().size(), 1U);
        QByteArrayList kept;
        for (const qint64 entry : {1, 2})
            kept += test::await(m_journal->kept(entry))->payload.bytes();
        QVERIFY(kept.contains(m_letters[0].payload.bytes()) && kept.contains(m_letters[1].payload.bytes()));
    }

    void deleteWithoutTheKeyNeedsTheOverride()
    {
        beginWithDecryptedPayloads();
        m_keychain->isLocked = true;
        askToDelete(m_letters);
        QVERIFY(!mayConfirm());
        allow("irreversible");
        runToEnd();
        QVERIFY(m_broker->lettersThere().empty());
    }

    void runPausesWithoutTheKey()
    {
        beginWithDecryptedPayloads();
        const auto setEncryption = [this](const QString &value) {
            QVERIFY(m_profiles->changeOptions(m_session->profile().id, [&value](QMap<QString, QString> &options) {
                options.insert(encryptTrashOption, value);
            }));
        };
        setEncryption(u"no"_s);
        askToDelete(m_letters);
        QVERIFY(!mayConfirm());
        allow("irreversible");
        QVERIFY(mayConfirm());
        setEncryption(u"yes"_s);
        m_keychain->isLocked = true;
        confirm();
        QTRY_COMPARE(shownRun()->run()->haltReason(), HaltReason::Journal);
        QTRY_COMPARE(shownRun()->run()->state(), RedriveRunner::State::Paused);
        QCOMPARE(m_broker->lettersThere().size(), 3U);
        m_keychain->isLocked = false;
        shownRun()->run()->resume();
        QTRY_COMPARE(shownRun()->run()->state(), RedriveRunner::State::Finished);
        QVERIFY(m_broker->lettersThere().empty());
        QVERIFY(test::await(m_journal->kept(1))->payload.isPresent());
    }

    void planOfAnotherAccountIsNotRun()
    {
        begin(3);
        m_flow->askPlan({.head = {.broker = m_session->broker(), .account = u"1111"_s}, .letters = m_letters}, {});
        QVERIFY(!mayConfirm());
        QVERIFY(text("planWhyNot").contains(u"different account"_s));
    }
};

QTEST_MAIN(PreflightPanelTest)
#include "tst_preflightpanel.moc"
