// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// What the bulk dialog says and asks about side effects, new queues and payloads that cannot be restored.

#include "journal/trash/trashencryption.h"
#include "models/watch/lockablekeychain.h"
#include "session/profilestore.h"
#include "session/trashchoice.h"
#include "support/await.h"
#include "views/common/colours.h"
#include "views/send/effectsview.h"
#include "views/redrive/manyfixture.h"
#include "views/text/runtexts.h"

#include <QCheckBox>
#include <QLineEdit>
#include <QSignalSpy>
#include <QToolButton>
#include <QComboBox>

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
    TrashChoice choice() { return trashChoiceOf(m_profiles->find(m_session->profile().id)); }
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

    void sideEffectsAreCountedAndCanBeSkipped()
    {
        begin(250);
        alsoFailInAudit(249);
        alsoFailInAudit(250);
        askToDelete();
        QVERIFY2(effects().contains(u"audit (2)"_s), qPrintable(effects()));
        QCOMPARE(find<QPushButton>("planConfirm")->text(), u"&Delete 250 messages"_s);
        find<QCheckBox>("preflightSkip")->click();
        QVERIFY2(effects().startsWith(u"A crash"_s) && !effects().contains(u'\n'), qPrintable(effects()));
        QCOMPARE(find<QPushButton>("planConfirm")->text(), u"&Delete 248 messages"_s);
        QCOMPARE(text("dryRunResult"), u"Dry run: 248 ready · 2 skipped"_s);
        QVERIFY(text("planRefusals").startsWith(u"2 × Skipped"_s));
        QVERIFY(!text("planRefusals").contains(u"refused"_s, Qt::CaseInsensitive));
        runToEnd();
        QCOMPARE(m_broker->lettersThere().size(), 4U);
    }

    void resultCountsSideEffects()
    {
        begin(3);
        alsoFailInAudit(2);
        askToDelete();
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
        QVERIFY(find<QCheckBox>("preflightCreate")->text().contains(u"ordres"_s));
        find<QCheckBox>("preflightCreate")->click();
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
        QVERIFY(effects().contains(u"\n3 removed\n"_s));
        QVERIFY(!mayConfirm());
        find<QCheckBox>("preflightConfirm")->click();
        QVERIFY(mayConfirm());
    }

    void overtakingMessagesCanBeLeftOut()
    {
        begin(4);
        for (DeadLetter &letter : m_letters) {
            letter.address.partition = letter.address.partitionId = u"customer-1"_s;
            letter.sequence = QString::number(&letter - m_letters.data());
        }
        m_broker->setLetters(m_letters);
        m_broker->setGroups({{.name = m_letters[0].address.group, .queue = m_letters[0].address.queue}});
        const PlanHead head{.action = RedriveAction::Republish, .pace = {.concurrency = 3, .keepOrder = true}};
        m_flow->askPlan({.head = head, .letters = {m_letters[0], m_letters[2], m_letters[3]}}, {});
        QCOMPARE(text("dryRunResult"), u"Dry run: 3 ready, with 1 warning."_s);
        const QPointer first(question());
        QCOMPARE(find<QToolButton>("skipMessages")->text(), u"Leave out 2 messages"_s);
        find<QToolButton>("skipMessages")->click();
        QTRY_VERIFY(!first);
        QCOMPARE(text("dryRunResult"), u"Dry run passed: 1 ready."_s);
        const QPalette band = find<QLabel>("dryRunResult")->palette();
        QCOMPARE(band.color(QPalette::Window),
                 colours::state(colours::State::Success, question()->palette()).background);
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
        find<QCheckBox>("preflightAccept")->click();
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
        QVERIFY(effects().contains(u"cannot be undone"_s));
        QVERIFY(!find<QCheckBox>("preflightKeep")->isHidden());
        find<QCheckBox>("preflightKeep")->click();
        QCOMPARE(effects(), u"No side effects."_s);
        QCOMPARE(choice(), TrashChoice::Encrypt);
        runToEnd();
        QCOMPARE(m_broker->lettersThere().size(), 1U);
        QByteArrayList kept;
        for (const qint64 entry : {1, 2})
            kept += test::await(m_journal->kept(entry))->payload.bytes();
        QVERIFY(kept.contains(m_letters[0].payload.bytes()) && kept.contains(m_letters[1].payload.bytes()));
    }

    void declinedOfferIsNotRepeated()
    {
        beginWithDecryptedPayloads();
        askToDelete({m_letters[0]});
        find<QCheckBox>("preflightAccept")->click();
        runToEnd();
        QCOMPARE(choice(), TrashChoice::LeaveOut);
        QTRY_VERIFY(!question());
        askToDelete({m_letters[1]});
        QVERIFY(effects().contains(u"cannot be undone"_s));
        QVERIFY(find<QCheckBox>("preflightKeep")->isHidden());
        QCOMPARE(m_keychain->reads, 0);
    }

    void unavailableKeyStopsTheReview()
    {
        beginWithDecryptedPayloads();
        QVERIFY(TrashEncryption::of(*m_journal).choose(m_session->profile().id, TrashChoice::Encrypt));
        m_keychain->isLocked = true;
        askToDelete(m_letters);
        QVERIFY(!mayConfirm());
        QVERIFY2(text("planWhyNot").contains(u"encryption key"_s), qPrintable(text("planWhyNot")));
        QVERIFY(!find<QCheckBox>("preflightKeep")->isHidden() && find<QCheckBox>("preflightKeep")->isChecked());
        m_keychain->isLocked = false;
        find<QPushButton>("preflightRetry")->click();
        QVERIFY(mayConfirm());
    }

    void runPausesWithoutTheKey()
    {
        beginWithDecryptedPayloads();
        askToDelete(m_letters);
        find<QCheckBox>("preflightAccept")->click();
        QVERIFY(TrashEncryption::of(*m_journal).choose(m_session->profile().id, TrashChoice::Encrypt));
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
