// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "manyfixture.h"

#include "views/editor/payload/diffview.h"
#include "views/review/send/effectsview.h"
#include "views/review/send/fidelityview.h"
#include "views/review/send/preflightpanel.h"
#include "views/review/samplesview.h"
#include "views/review/startform.h"
#include "messages/list/manyletters.h"
#include "base/core/displaytime.h"
#include "triage/notes/decisionstore.h"
#include "views/review/send/leftoutmodel.h"
#include "models/redrive/queenworld.h"

#include <QAbstractItemModelTester>
#include <QCheckBox>
#include <QComboBox>
#include <QDateTimeEdit>
#include <QLineEdit>
#include <QPlainTextEdit>
#include <QScopeGuard>
#include <QSpinBox>
#include <QTableWidget>
#include <QTreeWidget>

using namespace Qt::StringLiterals;
using namespace dlo;

//! What is asked before something is done to many.
class TestPlanDialog : public test::ManyFixture
{
    Q_OBJECT

    void expand() { find<QPushButton>("planAdvanced")->click(); }

private Q_SLOTS:
    void initTestCase() { QStandardPaths::setTestModeEnabled(true); }
    void cleanup() { end(); }

    void keepingOriginalsDoesNotForgetWhatWasRead()
    {
        begin(3);
        m_broker->take(m_letters[0].key());
        m_flow->ask(RedriveAction::Republish, entries());
        QCOMPARE(text("dryRunResult"), u"Dry run: 2 ready · 1 no longer in DLQ"_s);
        find<QCheckBox>("planKeep")->click();
        QCOMPARE(text("dryRunResult"), u"Dry run: 2 ready · 1 no longer in DLQ"_s);
    }

    void outdatedListWarnsOfTheOrderUntilTheDlqIsRead()
    {
        begin(3);
        const DeadLetter letter = test::sampleLetter(7); // in the partition of number 0
        m_broker->setLetters({letter});
        m_session->loader().load({.queue = u"orders"_s});
        QTRY_VERIFY(m_session->loader().tellsAll() && m_session->letters().total() == 1);
        m_broker->setLetters({test::sampleLetter(0), letter});
        m_session->depth().setInterval(std::chrono::milliseconds(100));
        QTRY_COMPARE(m_session->counts().ofList(), 2);
        QTRY_VERIFY(m_session->counts().isListOutdated());

        PreflightPanel panel(&*m_session, RedriveAction::Republish, {}, nullptr);
        panel.check(RedrivePlan::of(RedriveRequest::republish(letter, "{}", letter.home(), false)));
        QTRY_VERIFY(panel.report());
        QVERIFY(panel.report()->findings.contains(finding::mayOvertake));
        auto *read = panel.findChild<QPushButton *>(u"preflightRead"_s);
        QVERIFY(!read->isHidden());
        read->click();
        QTRY_VERIFY(panel.report());
        QVERIFY(panel.report()->findings.contains(finding::overtakes));
    }

    void loadedListDoesNotHideAnOutage()
    {
        begin(1);
        m_broker->depths.failNext({.kind = ErrorKind::Network});
        m_session->depth().sampleNow();
        QTRY_VERIFY(m_session->isUnreachable());
        m_broker->pages.failNext({.kind = ErrorKind::Network});
        PreflightPanel panel(&*m_session, RedriveAction::Republish, {}, nullptr);
        panel.check(RedrivePlan::of(RedriveRequest::republish(m_letters[0], "{}", m_letters[0].home(), false)));
        QTRY_COMPARE(panel.planCheck()->state(), Preflight::State::Stopped);
    }

    void saysWhatItDoes()
    {
        begin(30);
        m_flow->ask(RedriveAction::Replay, entries());
        QVERIFY(question());
        QCOMPARE(text("planSummary"), u"Redrive 30 messages: DLQ of orders → orders"_s);
        QVERIFY(text("planDetails").endsWith(u"Consumer groups: 1."_s));
        QVERIFY2(text("planDetails").startsWith(u"Failed between "_s), qPrintable(text("planDetails")));
        QCOMPARE(text("dryRunResult"), u"Dry run passed: 30 ready."_s);
        QVERIFY(find<QTreeView>("dryRunTable")->isHidden());
        QVERIFY(!find<QSpinBox>("paceAtOnce")->isVisible());
        QCOMPARE(text("planAdvancedSummary"), QString());
        QVERIFY(find<QLabel>("planRefusals")->isHidden());
        QCOMPARE(find<QTreeWidget>("planSamples")->topLevelItemCount(), SamplesView::mostSamples + 1);
        QVERIFY(!find<EffectsView>("planEffects")->lines().isEmpty());
        QCOMPARE(find<QPushButton>("planConfirm")->text(), u"&Replay 30 messages"_s);
        QVERIFY(find<QCheckBox>("planKeep")->isHidden());
        QVERIFY(!find<QLineEdit>("planReason")->isVisible());
        const auto plan = review()->plan().redrivePlan();
        QCOMPARE(plan.letters.size(), size_t(30));
        QVERIFY(!plan.to);
        QVERIFY(plan.pace.failureLimit);
        QVERIFY(!plan.pace.perSecond);
        QVERIFY(!plan.pace.canary);
        QVERIFY(m_broker->replays.calls().empty());
    }

    void whatIsRefusedIsCounted()
    {
        begin(5);
        m_broker->addressableAnswer = [](const DeadLetter &letter) {
            return Permission{letter.rowId == test::sampleLetter(2).rowId ? Reason::CannotBeAddressed : Reason::None};
        };
        m_flow->ask(RedriveAction::Remove, entries());
        QVERIFY2(text("planRefusals").contains(u"1 × "_s), qPrintable(text("planRefusals")));
        QCOMPARE(find<QPushButton>("planConfirm")->text(), u"&Delete 4 messages"_s);
        QCOMPARE(review()->plan().redrivePlan().letters.size(), size_t(5));
    }

    void dryRunListsWhatIsLeftOut()
    {
        begin(6);
        m_broker->take(m_letters[2].key());
        m_flow->ask(RedriveAction::Republish, entries());
        QCOMPARE(text("dryRunResult"), u"Dry run: 5 ready · 1 no longer in DLQ"_s);
        const auto *table = find<QTreeView>("dryRunTable");
        QVERIFY(table->isVisible());
        const QAbstractItemModelTester tester(table->model());
        QCOMPARE(table->model()->rowCount(), 1);
        const auto cell = [table](int column) { return table->model()->index(0, column).data().toString(); };
        QTRY_COMPARE(cell(LeftOutModel::Message), u"3"_s); // its orderId
        QCOMPARE(cell(LeftOutModel::Outcome), u"No longer in DLQ"_s);
        QVERIFY(!cell(LeftOutModel::Reason).isEmpty());
        QVERIFY(m_broker->pushes.calls().empty() && m_broker->removes.calls().empty());
    }

    void rowOfAnotherGroupIsNotCalledGone()
    {
        test::QueenWorld world(practice::Profile::Pg16);
        world.bury(u"T"_s, "{}", {u"billing"_s, u"audit"_s});
        test::Operator who;
        const auto preview = who.preflight({.action = RedriveAction::Republish, .letters = world.letters()},
                                           *world.client, Preflight::Mode::Preview);
        LeftOutModel model;
        model.setMessages(preview.get(), {});
        QCOMPARE(model.index(0, LeftOutModel::Outcome).data().toString(), u"Handled together"_s);
    }

    void nothingToConfirmWhenAllAreGone()
    {
        begin(2);
        for (const DeadLetter &letter : m_letters)
            m_broker->take(letter.key());
        m_flow->ask(RedriveAction::Republish, entries());
        QTRY_COMPARE(text("planWhyNot"), u"None of the messages can be processed."_s);
        QVERIFY(!find<QPushButton>("planConfirm")->isEnabled());
    }

    void closingStopsTheDryRun()
    {
        begin(3);
        m_broker->pages.hold();
        m_flow->ask(RedriveAction::Republish, entries());
        QTRY_COMPARE(m_broker->pages.waiting(), 1);
        const QPointer sheet(m_window->findChild<ReviewDialog *>());
        QCOMPARE(sheet->findChild<QLabel *>(u"dryRunResult"_s)->text(), u"Dry run: 0 of 3 checked…"_s);
        QVERIFY(!sheet->findChild<QPushButton *>(u"planConfirm"_s)->isEnabled());
        QTest::keyClick(sheet, Qt::Key_Escape);
        QTRY_VERIFY(!sheet);
        m_broker->openAll();
        QVERIFY(m_broker->pushes.calls().empty());
    }

    void queueIsReadOnlyOnRequestWhereReadingHasEffects()
    {
        begin(3);
        auto info = m_broker->info();
        info.capabilities.reading = ReadEffect::Received;
        info.capabilities.removal = RemovalReach::RowOnly;
        m_broker->setInfo(info);
        m_session->refresh();
        QTRY_COMPARE(m_session->loader().state(), LetterLoader::State::Held);
        m_flow->ask(RedriveAction::Republish, LetterEntry::ofAll(m_letters));
        m_broker->take(m_letters[0].key());
        QCOMPARE(text("dryRunResult"), u"Dry run passed: 3 ready."_s);
        QVERIFY(find<EffectsView>("planEffects")->lines().join(u' ').contains(u"Not checked"_s));
        auto *read = find<QPushButton>("preflightRead");
        QVERIFY(read->isVisible());
        read->click();
        QCOMPARE(text("dryRunResult"), u"Dry run: 2 ready · 1 no longer in DLQ"_s);
        QVERIFY(!read->isVisible());

        const auto readings = m_broker->pages.count();
        find<PreflightPanel>("preflightPanel")->forgetReadings(); // as when an edited fix matches other messages
        find<QCheckBox>("planKeep")->click();
        QCOMPARE(text("dryRunResult"), u"Dry run passed: 3 ready."_s);
        QCOMPARE(m_broker->pages.count(), readings);
        QVERIFY(read->isVisible());
    }

    void aLongListOfLeftOutMessagesEndsInACount()
    {
        const PlannedLetters one{test::sampleLetter(1)};
        LeftOutModel model;
        model.setMessages(nullptr, one.only(std::vector<quint32>(10'000)));
        QCOMPARE(model.index(9'999, LeftOutModel::Outcome).data().toString(), u"Left alone"_s);
        model.setMessages(nullptr, one.only(std::vector<quint32>(10'500)));
        QCOMPARE(model.rowCount(), 10'000);
        QCOMPARE(model.index(9'999, LeftOutModel::Message).data().toString(), u"and 501 more messages"_s);
    }

    void mnemonicsAreUnique_data()
    {
        QTest::addColumn<RedriveAction>("action");
        QTest::addColumn<bool>("isFix");
        QTest::newRow("replay") << RedriveAction::Replay << false;
        QTest::newRow("republish") << RedriveAction::Republish << false;
        QTest::newRow("fix") << RedriveAction::Republish << true;
        QTest::newRow("delete") << RedriveAction::Remove << false;
    }
    //! Also among the controls that are hidden at the moment.
    void mnemonicsAreUnique()
    {
        QFETCH(const RedriveAction, action);
        QFETCH(const bool, isFix);
        begin(3);
        const auto *made = isFix ? new PlanReview(SavedFix(), m_letters, m_session.get(), nullptr)
                                 : new PlanReview(PlanChoices{.action = action}, m_letters, m_session.get(), nullptr);
        const std::unique_ptr<QDialog> sheet(made->dialog());
        QStringList texts;
        for (const auto *button : sheet->findChildren<QAbstractButton *>())
            texts.append(button->text());
        for (const auto *label : sheet->findChildren<QLabel *>()) {
            const bool isUnusedReason
                = label->buddy() && label->buddy()->objectName() == "planReason"_L1 && action != RedriveAction::Remove;
            if (label->buddy() && !isUnusedReason)
                texts.append(label->text());
        }
        QHash<QKeySequence, QString> taken;
        for (const QString &each : std::as_const(texts)) {
            if (const auto key = QKeySequence::mnemonic(each); !key.isEmpty()) {
                QVERIFY2(!taken.contains(key), qPrintable(each + u" and "_s + taken.value(key)));
                taken.insert(key, each);
            }
        }
        QVERIFY(taken.size() > 10);
    }

    void tabFollowsTheLayout()
    {
        begin(3);
        m_flow->ask(RedriveAction::Republish, entries());
        QStringList names;
        const QWidget *first = find<QWidget>("stepAdd");
        for (auto *next = first->nextInFocusChain(); next != first; next = next->nextInFocusChain()) {
            if (next->isVisible() && !next->focusProxy() && (next->focusPolicy() & Qt::TabFocus))
                names.append(next->objectName());
        }
        QCOMPARE(names.first(4), (QStringList{u"planSamples"_s, u"planAdvanced"_s, u"planKeep"_s, u"planSave"_s}));
        QCOMPARE(names.mid(6, 2).join(u' '), u"switchMethod routineEffects"_s);
    }

    void startTimeFollowsTheZone()
    {
        begin(3);
        const auto restore = qScopeGuard([] { DisplayTime::setZone(DisplayTime::Zone::Local); });
        m_flow->ask(RedriveAction::Replay, entries());
        find<QCheckBox>("startLater")->click();
        const auto at = review()->startsAt();
        DisplayTime::setZone(DisplayTime::Zone::Utc);
        QCOMPARE(review()->startsAt(), at);
        QCOMPARE(find<QDateTimeEdit>("startAt")->text(), DisplayTime::dateAndMinute(at.value()));
        QCOMPARE(text("planAdvancedSummary"), u"starts %1 UTC"_s.arg(DisplayTime::dateAndMinute(at.value())));
    }

    void startsLater()
    {
        begin(3);
        m_flow->ask(RedriveAction::Replay, entries());
        expand();
        auto *form = find<StartForm>("startForm");
        constexpr EpochMs now = 1'795'942'980'000; // 2026-11-29T09:03:00Z
        EpochMs clock = now;
        form->setClock([&clock] { return clock; });
        auto *later = find<QCheckBox>("startLater");
        auto *at = find<QDateTimeEdit>("startAt");
        auto *confirm = find<QPushButton>("planConfirm");
        QVERIFY(!at->isEnabled());
        QVERIFY(!review()->startsAt());
        later->setFocus();
        QTest::keyClick(later, Qt::Key_Space);
        QVERIFY(at->isEnabled());
        QCOMPARE(review()->startsAt(), std::optional(now + 27LL * 60'000)); // the next half hour
        QCOMPARE(text("startAway"), u"in 27 min"_s);
        at->setDateTime(QDateTime::fromMSecsSinceEpoch(now + 130LL * 60'000));
        QCOMPARE(text("startAway"), u"in 2 h 10 min"_s);
        QVERIFY(confirm->isEnabled());
        at->setDateTime(QDateTime::fromMSecsSinceEpoch(now - 60'000));
        QVERIFY(!confirm->isEnabled());
        QCOMPARE(text("planWhyNot"), u"The start time is in the past."_s);
        at->setDateTime(QDateTime::fromMSecsSinceEpoch(now + 40LL * 24 * 3'600'000));
        QVERIFY(!confirm->isEnabled());
        at->setDateTime(QDateTime::fromMSecsSinceEpoch(now + 60'000));
        QCOMPARE(text("startAway"), u"in 60 s"_s);
        QVERIFY(confirm->isEnabled());
        clock = now + 60'000; // nobody confirmed it in time
        QTRY_VERIFY(!confirm->isEnabled());
        QTest::keyClick(later, Qt::Key_Space);
        QVERIFY(confirm->isEnabled());
        QVERIFY(!review()->startsAt());
    }

    void aReasonIsAskedFor()
    {
        begin(3);
        m_flow->ask(RedriveAction::Remove, entries());
        auto *confirm = find<QPushButton>("planConfirm");
        QVERIFY(!confirm->isEnabled());
        QCOMPARE(text("planWhyNot"), u"Enter a reason."_s);
        QTest::keyClicks(find<QLineEdit>("planReason"), u" test data "_s);
        QVERIFY(confirm->isEnabled());
        QCOMPARE(review()->plan().redrivePlan().reason, u"test data"_s);
        expand();
        QVERIFY(!find<QCheckBox>("paceFirst")->isVisible());
    }

    void thePlaceIsNamed()
    {
        begin(3);
        m_flow->ask(RedriveAction::Republish, entries());
        auto *queue = find<QComboBox>("planQueue");
        QVERIFY(!queue->isVisible());
        expand();
        QVERIFY(queue->isVisible());
        find<QComboBox>("planPartition")->setEditText(u"7"_s);
        QCOMPARE(text("planWhyNot"), u"Enter a queue."_s);
        find<QComboBox>("planPartition")->setEditText({});
        QTest::keyClicks(queue, u"emails"_s);
        QVERIFY(find<QPushButton>("planConfirm")->isEnabled());
        const auto plan = review()->plan().redrivePlan();
        QVERIFY(plan.to);
        QCOMPARE(plan.to->queue, u"emails"_s);
        // Each keeps its partition when none is named.
        QCOMPARE(plan.destinationOf(m_letters[0]),
                 (Destination{u"emails"_s, m_letters[0].address.partition.value_or(QString())}));
        QVERIFY(plan.removeOriginal && !find<QCheckBox>("planKeep")->isChecked());
        find<QCheckBox>("planKeep")->click();
        QVERIFY(!review()->plan().redrivePlan().removeOriginal);
    }

    void theFieldsAreThePace()
    {
        begin(3);
        m_flow->ask(RedriveAction::Replay, entries());
        find<QSpinBox>("paceAtOnce")->setValue(3);
        QVERIFY(!find<QSpinBox>("pacePerSecond")->isEnabled());
        find<QCheckBox>("paceLimited")->click();
        find<QSpinBox>("pacePerSecond")->setValue(7);
        QVERIFY(find<QCheckBox>("paceOrder")->isChecked());
        find<QCheckBox>("paceOrder")->click();
        QVERIFY(!find<QCheckBox>("paceStopPartition")->isEnabled());
        find<QCheckBox>("paceOrder")->click();
        find<QCheckBox>("paceStopPartition")->click();
        find<QSpinBox>("paceShare")->setValue(50);
        find<QCheckBox>("paceFirst")->click();
        find<QSpinBox>("paceFirstLetters")->setValue(2);
        find<QSpinBox>("paceFirstSeconds")->setValue(9);
        const auto pace = review()->plan().redrivePlan().pace;
        QCOMPARE(pace.concurrency, 3);
        QCOMPARE(pace.perSecond.value(), 7.0);
        QVERIFY(pace.keepOrder && pace.stopPartition);
        QCOMPARE(pace.failureLimit->share, 0.5);
        QCOMPARE(pace.canary->letters, 2);
        QVERIFY(pace.canary->wait == std::chrono::seconds(9));
        QCOMPARE(
            text("planAdvancedSummary"),
            u"concurrency 3 · at most 7 msg/s · pause above 50% errors · a failure stops its partition · canary of 2"_s);
        find<QCheckBox>("paceOrder")->click();
        QVERIFY(!review()->plan().redrivePlan().pace.stopPartition);
    }

    void theDurationOfACanaryIsNotFoldedAway()
    {
        begin(3);
        m_broker->forecastAnswer = {.durationMs = 1'800'000};
        m_flow->ask(RedriveAction::Replay, entries());
        find<QCheckBox>("paceFirst")->click();
        find<QSpinBox>("paceFirstLetters")->setValue(1);
        const auto statesIt
            = [](const QLabel *label) { return label->isVisible() && label->text().contains(u"30 min"_s); };
        QTRY_VERIFY(std::ranges::any_of(find<EffectsView>("planEffects")->findChildren<QLabel *>(), statesIt));
    }

    void aChangeIsTried()
    {
        begin(6);
        for (int i = 0; i < 6; ++i) {
            auto letter = m_letters[size_t(i)];
            letter.payload = Slice::of(i < 4 ? "{\"currency\":\"US\",\"total\":1.10}" : "{\"total\":1.10}");
            m_letters[size_t(i)] = letter;
        }
        std::vector<LetterStore::Entry> letters;
        letters.reserve(m_letters.size() + 1);
        for (const auto &letter : m_letters)
            letters.push_back(LetterEntry::of(letter));
        m_flow->ask(RedriveAction::Republish, letters);
        addStep(u"Set a field");
        auto *confirm = find<QPushButton>("planConfirm");
        QVERIFY(!confirm->isEnabled()); // not before it is known
        QTest::keyClicks(find<QLineEdit>("changePlace"), u"/currency"_s);
        QTest::keyClicks(find<QLineEdit>("changeWith"), u"USD"_s);
        QTRY_VERIFY2(text("planWhyNot").contains(u"without quotes"_s), qPrintable(text("planWhyNot")));
        QVERIFY2(!confirm->isEnabled(), "USD is no JSON");
        find<QLineEdit>("changeWith")->setText(u"\"USD\""_s);
        QTRY_VERIFY(confirm->isEnabled());
        QCOMPARE(confirm->text(), u"&Republish 4 messages"_s);
        QVERIFY2(text("planRefusals").contains(u"2 × /currency was not found."_s), qPrintable(text("planRefusals")));
        const auto plan = review()->plan().redrivePlan();
        QCOMPARE(plan.payloadOf(m_letters[0]).value(), QByteArray("{\"currency\":\"USD\",\"total\":1.10}"));
        QCOMPARE(codeName(plan.payloadOf(m_letters[5]).error()), u"does-not-apply"_s);
    }

    void aChangeThatWouldDiscardThePayloadsIsNotAccepted()
    {
        begin(3);
        m_flow->ask(RedriveAction::Republish, entries());
        const auto says = [this](const QString &cause) {
            QTRY_VERIFY2(text("planWhyNot").contains(cause), qPrintable(text("planWhyNot")));
            QVERIFY(!find<QPushButton>("planConfirm")->isEnabled());
        };
        addStep(u"Set a field");
        find<QLineEdit>("changeWith")->setText(u"3"_s);
        says(u"Specify the field to set"_s);
        removeFirstStep();
        addStep(u"Apply JSON Merge Patch");
        find<QPlainTextEdit>("changePatch")->setPlainText(uR"([{"op":"remove","path":"/a"}])"_s);
        says(u"looks like a JSON Patch"_s);
        removeFirstStep();
        addStep(u"Apply JSON Patch");
        find<QPlainTextEdit>("changePatch")->setPlainText(uR"({"a":1})"_s);
        says(u"looks like a JSON Merge Patch"_s);
        find<QPlainTextEdit>("changePatch")->setPlainText(u"\uFEFF[]"_s); // pasted from a file
        QTRY_VERIFY(find<QPushButton>("planConfirm")->isEnabled());

        SavedPlan plan = review()->plan();
        plan.head.change = Change::fromJson(R"({"version":1,"kind":"mergePatch","text":"[1]"})").value();
        question()->reject();
        QTRY_VERIFY(!question());
        m_flow->askPlan(plan, {});
        QTRY_VERIFY2(text("planRefusals").contains(u"3 × The change would discard the whole payload."_s),
                     qPrintable(text("planRefusals")));
    }

    //! Each error is among the examples, and the chosen one shows what becomes of it.
    void examplesShowTheDifference()
    {
        begin(60);
        auto letters = std::vector<LetterStore::Entry>();
        for (int i = 0; i < 60; ++i) {
            auto letter = m_letters[size_t(i)];
            letter.payload = Slice::of(i < 57 ? R"({"currency":"US","total":1.10})" : R"({"total":1.10})");
            letter.error = i < 57 ? u"currency not known"_s : u"no currency"_s;
            letters.push_back(LetterEntry::of(letter));
        }
        auto closed = letters.back().letter();
        closed.error = u"sealed"_s;
        closed.protection = Protection::Envelope;
        letters.back() = LetterEntry::of(closed);
        m_flow->ask(RedriveAction::Republish, letters);
        auto *list = find<QTreeWidget>("planSamples");
        const auto itemOf = [list](const QString &error) {
            const auto found = list->findItems(error, Qt::MatchExactly, 4);
            return found.isEmpty() ? nullptr : found.front();
        };
        for (const auto &error : {u"currency not known"_s, u"no currency"_s, u"sealed"_s})
            QVERIFY2(itemOf(error), qPrintable(error));
        auto *diff = find<DiffView>("planSampleDiff");
        list->setCurrentItem(itemOf(u"currency not known"_s));
        QVERIFY(diff->isHidden());
        QVERIFY2(text("planSampleWords").startsWith(u"The payload is sent as received"_s),
                 qPrintable(text("planSampleWords")));

        addStep(u"Set a field");
        find<QLineEdit>("changePlace")->setText(u"/currency"_s);
        find<QLineEdit>("changeWith")->setText(u"\"EUR\""_s);
        QTRY_VERIFY(!diff->isHidden());
        QCOMPARE(diff->diff().changes, qsizetype(1));
        QVERIFY(find<QLabel>("planSampleWords")->isHidden());
        // Typed on: what is shown is said to be of before.
        find<QLineEdit>("changeWith")->setText(u"\"US\""_s);
        QVERIFY2(text("planSampleWords").contains(u"out of date"_s), qPrintable(text("planSampleWords")));
        QTRY_VERIFY2(text("planSampleWords").startsWith(u"The change has no effect"_s),
                     qPrintable(text("planSampleWords")));
        QVERIFY(diff->isHidden());
        list->setCurrentItem(itemOf(u"no currency"_s));
        QVERIFY2(text("planSampleWords").contains(u"/currency was not found"_s), qPrintable(text("planSampleWords")));
        list->setCurrentItem(itemOf(u"sealed"_s));
        QVERIFY2(text("planSampleWords").contains(u"was not decrypted"_s), qPrintable(text("planSampleWords")));
        QVERIFY(diff->isHidden());
    }

    //! A long payload is compared on a worker; an answer of before is not shown.
    void aLongExampleComesLater()
    {
        begin(1);
        auto letter = m_letters[0];
        letter.payload = Slice::of("{\"a\":1,\"filler\":\"" + QByteArray(200'000, 'x') + "\"}");
        m_flow->ask(RedriveAction::Republish, {LetterEntry::of(letter)});
        auto *samples = question()->findChild<SamplesView *>();
        QVERIFY(samples);
        const auto changeTo = [](const QByteArray &value) {
            return Change::of({.steps = {step::Merge{"{\"a\":" + value + '}'}}}).value();
        };
        samples->setChange(changeTo("2"));
        samples->setChange(changeTo("1")); // the same as it was
        QTRY_VERIFY(!text("planSampleWords").isEmpty());
        QThreadPool::globalInstance()->waitForDone();
        QCoreApplication::sendPostedEvents();
        QTRY_VERIFY2(text("planSampleWords").startsWith(u"The change has no effect"_s),
                     qPrintable(text("planSampleWords")));
        QVERIFY(find<DiffView>("planSampleDiff")->isHidden());
    }

    //! Dead letters of one message in two groups: by the broker's move each makes a copy.
    void oneOfEachMessage()
    {
        begin(3);
        std::vector<LetterStore::Entry> letters;
        letters.reserve(m_letters.size() + 1);
        for (const auto &letter : m_letters)
            letters.push_back(LetterEntry::of(letter));
        auto twin = m_letters[0];
        twin.rowId = u"row-twin"_s;
        twin.address.group = u"audit"_s;
        letters.push_back(LetterEntry::of(twin));
        m_broker->setGroups({{.name = u"billing"_s, .queue = u"orders"_s}, {.name = u"audit"_s, .queue = u"orders"_s}});
        QueueAnswers answers;
        answers.add({u"orders"_s, Question::ToleratesRepeats, u"audit"_s});
        m_store->setAnswers(m_session->decisionScope(), answers);
        auto info = m_broker->info();
        info.capabilities.replay = ReplayKind::AtomicMove;
        info.capabilities.removal = RemovalReach::AllGroupsRows;
        m_broker->setInfo(info);
        m_flow->ask(RedriveAction::Replay, letters);
        auto *onlyFirst = find<QCheckBox>("planOnlyFirst");
        QVERIFY(onlyFirst->isVisible());
        QVERIFY2(text("planSameMessage").contains(u"1 dead letter belongs"_s), qPrintable(text("planSameMessage")));
        QVERIFY(onlyFirst->isChecked());
        QCOMPARE(review()->plan().redrivePlan().letters.size(), size_t(3));
        QCOMPARE(find<QPushButton>("planConfirm")->text(), u"&Replay 3 messages"_s);
        onlyFirst->click();
        QCOMPARE(review()->plan().redrivePlan().letters.size(), size_t(4));
        QTRY_COMPARE(find<QTreeWidget>("planSamples")->topLevelItemCount(), 4);
        question()->reject();
        QTRY_VERIFY(!question());
        // Republished and removed, the first takes the other along.
        m_flow->ask(RedriveAction::Republish, letters);
        QVERIFY(find<QLabel>("planSameMessage")->isHidden());
        QCOMPARE(review()->plan().redrivePlan().letters.size(), size_t(4));
        find<QCheckBox>("planKeep")->click();
        QVERIFY(find<QCheckBox>("planOnlyFirst")->isVisible());
        QCOMPARE(review()->plan().redrivePlan().letters.size(), size_t(3));
    }

    void theDifferencesAreATable()
    {
        begin(3);
        auto info = m_broker->info();
        info.capabilities.replayed.set(Trait::TransactionId, Fate::New, FateReason::FromRow);
        m_broker->setInfo(info);
        m_flow->ask(RedriveAction::Replay, entries());
        QVERIFY2(text("fidelityLine").startsWith(u"New: transaction ID."_s), qPrintable(text("fidelityLine")));
        expand();
        find<QPushButton>("fidelityMore")->click();
        auto *table = find<QTableWidget>("fidelityTable");
        QVERIFY(table && table->isVisible());
        QCOMPARE(table->item(0, 0)->text(), u"Transaction ID"_s);
        QCOMPARE(table->item(0, 1)->text(), u"new"_s);
        QVERIFY(table->item(0, 2)->text().contains(u"no duplicate"_s));
        // Of a change it is said that it is one.
        QTest::keyClick(table, Qt::Key_Escape);
        QTRY_VERIFY(!find<QTableWidget>("fidelityTable"));
        QVERIFY(question());
        question()->reject();
        QTRY_VERIFY(!question());
        m_flow->ask(RedriveAction::Remove, entries());
        QVERIFY(question()->findChild<FidelityView *>()->isHidden());
    }

    void aLockIsNoticed()
    {
        ConnectionProfile profile;
        profile.environment = Environment::Production;
        begin(3, profile);
        QVERIFY(m_session->writeLock().unlock(u"payments"_s));
        m_flow->ask(RedriveAction::Replay, entries());
        QVERIFY(find<QPushButton>("planConfirm")->isEnabled());
        m_session->writeLock().lock();
        QVERIFY(!find<QPushButton>("planConfirm")->isEnabled());
        QVERIFY(!text("planWhyNot").isEmpty());
    }

    //! Text from a message is text.
    void namesAreNoMarkup()
    {
        begin(1);
        auto letter = m_letters[0];
        letter.address.queue = u"<b>or\u202eders</b>"_s;
        letter.transactionId = u"<img src=x>"_s;
        letter.payload = Slice::of("{}"_ba);
        m_flow->ask(RedriveAction::Replay, {LetterEntry::of(letter)});
        const auto *summary = find<QLabel>("planSummary");
        QCOMPARE(summary->textFormat(), Qt::PlainText);
        QVERIFY(summary->text().contains(u"<b>or"_s));
        QVERIFY(!summary->text().contains(u'\u202e'));
        QCOMPARE(find<QTreeWidget>("planSamples")->topLevelItem(0)->text(0), u"<img src=x>"_s);
    }

    //! Enter in a field does not send; nor does a key held down since before.
    void byKeys()
    {
        begin(3);
        m_flow->ask(RedriveAction::Remove, entries());
        auto *reason = find<QLineEdit>("planReason");
        QTest::keyClicks(reason, u"why"_s);
        reason->setFocus();
        QTest::keyClick(reason, Qt::Key_Return);
        QVERIFY(question() && question()->isVisible());
        QVERIFY(!shownRun());
        QTest::keyClick(question(), Qt::Key_Escape);
        QTRY_VERIFY(!question());
        QVERIFY(m_broker->removes.calls().empty());
    }

    //! They are looked through on a worker: until then a second copy of a message could be confirmed unseen.
    void manyAreNotConfirmedBeforeTheyAreKnown()
    {
        begin(3);
        constexpr int many = int(fewLetters) + 1;
        std::vector<DeadLetter> letters{test::sampleLetter(many, u"orders"_s, u"audit"_s)};
        for (int number = 1; number <= many; ++number)
            letters.push_back(test::sampleLetter(number));
        auto info = m_broker->info();
        info.capabilities.replay = ReplayKind::AtomicMove;
        m_broker->setInfo(info);
        m_flow->ask(RedriveAction::Replay, LetterEntry::ofAll(letters));
        for (const char *button : {"planConfirm", "planSave"})
            QVERIFY(!find<QPushButton>(button)->isEnabled());
        QTRY_VERIFY(find<QPushButton>("planConfirm")->isEnabled());
        QCOMPARE(review()->plan().letters.size(), size_t(many));
    }
};

QTEST_MAIN(TestPlanDialog)
#include "tst_plandialog.moc"
