// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "combinedfixture.h"
#include "payload/masking/displaymask.h"
#include "support/fakebroker.h"

#include <QLineEdit>
#include <QListView>
#include <QPushButton>
#include <QScopeGuard>
#include <QTreeWidget>

using namespace dlo;
using namespace dlo::test;
using namespace Qt::StringLiterals;

class CombinedReviewTest : public CombinedFixture
{
    Q_OBJECT

    //! A connection with three results in two queues. With \a overtakes, an older message of one partition stays.
    FakeBroker *add(const QString &name, ConnectionProfile profile = {}, bool overtakes = false)
    {
        profile.id = profile.name = name;
        profile.url = QUrl(u"http://%1.example"_s.arg(name));
        std::vector<DeadLetter> letters{sampleLetter(10), sampleLetter(9), sampleLetter(8, u"emails"_s)};
        for (DeadLetter &letter : letters) {
            letter.payload = Slice::of("{\"customer\":\"Ada Lovelace\"}"_ba);
            letter.error = u"No address for Ada Lovelace"_s;
        }
        const LetterList found = LetterEntry::ofAll(letters);
        letters.push_back(sampleLetter(overtakes ? 3 : 4));
        auto owned = std::make_unique<FakeBroker>();
        FakeBroker *broker = owned.get();
        identify(*broker, name);
        broker->setLetters(letters);
        broker->setQueues({{.name = u"orders"_s}, {.name = u"emails"_s}});
        broker->setGroups({{.name = u"billing"_s, .queue = u"orders"_s, .lag = 0},
                           {.name = u"billing"_s, .queue = u"emails"_s, .lag = 0}});
        [&] {
            QVERIFY(m_window->profiles.put(profile));
            m_window->workspace.open(name, std::move(owned));
            QTRY_COMPARE(session(name)->loader().state(), LetterLoader::State::Complete);
        }();
        m_window->redrives->setSession(session(name));
        m_found.push_back({name, name, session(name)->broker(), found});
        return broker;
    }
    static void identify(FakeBroker &broker, const QString &id)
    {
        BrokerInfo info = broker.info();
        info.identity.id = id;
        info.capabilities.removal = RemovalReach::RowOnly;
        broker.setInfo(info);
    }
    [[nodiscard]] Session *session(const QString &name) const { return m_window->workspace.session(name); }
    [[nodiscard]] QListView *list() const { return shown<QListView>("combinedConnections"); }
    [[nodiscard]] QString row(int at) const
    {
        return list()->model()->index(at, 0).data(Qt::AccessibleTextRole).toString();
    }
    void select(int at) const { list()->setCurrentIndex(list()->model()->index(at, 0)); }
    void unlock(const char *button, const QString &name) const
    {
        press(button);
        QVERIFY(!shown("unlockConfirm")->isEnabled());
        shown<QLineEdit>("unlockName")->setText(name);
        press("unlockConfirm");
    }
    void sleepPastTheUnlock(const QString &name) const
    {
        session(name)->writeLock().setClock([] { return QDateTime::currentMSecsSinceEpoch() + 3'600'000; });
    }

private Q_SLOTS:
    void init() { begin(); }
    void cleanup() { end(); }

    void oneConfirmationStartsARunOnEachConnection()
    {
        FakeBroker *shop = add(u"Shop"_s);
        const FakeBroker *events = add(u"Events"_s, {.environment = Environment::Staging});
        shop->replays.hold();
        ask();
        QVERIFY(!shown("combinedConfirm")->isEnabled());
        QTRY_COMPARE(text("combinedCounts"), u"6 of 6 ready"_s);
        QCOMPARE(row(1), u"Events, Staging, 3 messages, Dry run passed"_s);
        QVERIFY(!shown("planConfirm") && !shown("combinedUnlock"));
        QCOMPARE(std::ranges::count_if(m_window->widget.findChildren<ReviewDialog *>(), &QWidget::isVisible), 1);
        press("combinedConfirm");
        expectCard("3 replayed", 1);
        QCOMPARE(events->lettersThere().size(), 1U);
        QVERIFY(!m_window->card->isVisible());
        QTRY_VERIFY(shop->replays.waiting() > 0);
        press("runCardPause");
        QCOMPARE(m_window->redrives->progressOf(session(u"Shop"_s))->run()->run()->state(),
                 RedriveRunner::State::Pausing);
        m_window->cards->removeFinished();
        QVERIFY(card(0) && !card(1));
        QVERIFY(m_window->card->isVisible());
        shop->openAll();
        QTRY_COMPARE(shown("runCardPause")->text(), u"Resume"_s);
        press("runCardPause");
        expectCard("3 replayed");
        QCOMPARE(shop->replays.count(), 3);
    }

    void onlyRunsThatShareAQueueWaitForEachOther_data()
    {
        QTest::addColumn<bool>("isStopped");
        QTest::newRow("to the end") << false;
        QTest::newRow("stopping one stops all") << true;
    }

    void onlyRunsThatShareAQueueWaitForEachOther()
    {
        QFETCH(const bool, isStopped);
        FakeBroker *shop = add(u"Shop"_s);
        shop->replays.hold();
        std::deque<RunSequence::Step> steps;
        for (const DeadLetter &letter : shop->lettersThere() | std::views::take(3)) // two of orders, one of emails
            steps.push_back({.plan = {.letters = std::vector{letter}}});
        auto *sequence = new RunSequence(*session(u"Shop"_s), *m_window->redrives, std::move(steps));
        QList<RedriveRunner *> runs;
        std::optional<RunSequence::Totals> totals;
        const QObject scope;
        connect(m_window->redrives, &BulkRedriveController::runStarted, &scope, [&](auto *run) { runs += run; });
        connect(sequence, &RunSequence::ended, &scope, [&](const RunSequence::Totals &all) { totals = all; });
        sequence->start();
        QTRY_COMPARE(shop->replays.waiting(), 2);
        QCOMPARE(runs.size(), 2);
        QCOMPARE(runs.last()->plan().letters.anyKey().queue, u"emails"_s);
        if (isStopped) {
            runs.last()->cancel();
            QTRY_COMPARE(runs.first()->state(), RedriveRunner::State::Cancelling);
        }
        shop->openAll();
        QTRY_VERIFY(totals);
        QCOMPARE(totals.value_or(RunSequence::Totals()).redriven, isStopped ? 2 : 3);
        QCOMPARE(totals.value_or(RunSequence::Totals()).notDone, isStopped ? 1 : 0);
    }

    void theTotalsCountDiscardsApartFromDeletes_data()
    {
        QTest::addColumn<QString>("kind");
        QTest::addColumn<int>("discarded");
        QTest::newRow("Queen deletes") << u"queen"_s << 0;
        QTest::newRow("Kafka discards") << u"kafka"_s << 2;
    }

    void theTotalsCountDiscardsApartFromDeletes()
    {
        QFETCH(const QString, kind);
        QFETCH(const int, discarded);
        const FakeBroker *shop = add(u"Shop"_s, {.kind = kind});
        std::deque<RunSequence::Step> steps;
        for (const DeadLetter &letter : shop->lettersThere() | std::views::take(2))
            steps.push_back({.plan = {.head = {.action = RedriveAction::Remove}, .letters = std::vector{letter}}});
        auto *sequence = new RunSequence(*session(u"Shop"_s), *m_window->redrives, std::move(steps));
        RunSequence::Totals totals;
        const QObject scope;
        connect(sequence, &RunSequence::ended, &scope, [&](const RunSequence::Totals &all) { totals = all; });
        sequence->start();
        QTRY_COMPARE(totals.runs.size(), 2);
        QCOMPARE(totals.discarded, discarded);
        QCOMPARE(totals.deleted, 2 - discarded);
        QCOMPARE(totals.redriven + totals.notDone, 0);
    }

    void enterAndEscapeCancelAlsoWithinAReview()
    {
        const FakeBroker *shop = add(u"Shop"_s);
        add(u"Events"_s);
        for (const auto key : {Qt::Key_Return, Qt::Key_Escape}) {
            ask();
            QTRY_COMPARE(text("combinedCounts"), u"6 of 6 ready"_s);
            const QPointer dialog = shown<QWidget>("combinedDialog");
            QVERIFY(shown<QPushButton>("combinedCancel")->isDefault());
            QCOMPARE(dialog->focusWidget(), shown("combinedCancel"));
            QTest::keyClick(shown<QWidget>("planDialog"), key);
            QTRY_VERIFY(!dialog);
        }
        QVERIFY(!card());
        QCOMPARE(shop->replays.count(), 0);
    }

    void lockedConnectionsAreLeftOutUntilTheirNameIsTyped()
    {
        add(u"Shop"_s);
        const FakeBroker *events = add(u"Events"_s, {.environment = Environment::Production});
        const FakeBroker *archive = add(u"Archive"_s, {.readOnly = true});
        ask();
        QTRY_COMPARE(text("combinedCounts"), u"3 of 9 ready · 6 left out"_s);
        QVERIFY(row(2).endsWith(u"Locked"));
        list()->setCurrentIndex(list()->model()->index(2, 0));
        QTRY_COMPARE(text("dryRunResult"), u"Dry run passed: 3 ready."_s);
        const auto saysLocked
            = [](const PlainLabel *label) { return label->isVisible() && label->fullText().contains(u"read-only"); };
        QCOMPARE(std::ranges::count_if(list()->window()->findChildren<PlainLabel *>(), saysLocked), 1);
        list()->setCurrentIndex(list()->model()->index(0, 0));
        unlock("combinedUnlock", u"Events"_s);
        QTRY_COMPARE(text("combinedCounts"), u"6 of 9 ready · 3 left out"_s);
        press("combinedConfirm");
        expectCard("3 replayed", 1);
        QCOMPARE(events->replays.count(), 3);
        QCOMPARE(archive->replays.count(), 0);
        QVERIFY(!card(2));
    }

    void anExpiredUnlockStopsTheConfirmation()
    {
        add(u"Shop"_s);
        add(u"Events"_s, {.environment = Environment::Production});
        ask();
        unlock("combinedUnlock", u"Events"_s);
        QTRY_COMPARE(text("combinedCounts"), u"6 of 6 ready"_s);
        sleepPastTheUnlock(u"Events"_s);
        press("combinedConfirm");
        QCOMPARE(text("combinedCounts"), u"3 of 6 ready · 3 left out"_s);
        QVERIFY(!card());
    }

    void oneConnectionGetsTheUsualReview()
    {
        const FakeBroker *events = add(u"Events"_s, {.environment = Environment::Production});
        const FakeBroker *current = add(u"Shop"_s);
        m_found.pop_back();
        ask();
        QTRY_COMPARE(text("dryRunResult"), u"Dry run passed: 3 ready."_s);
        QVERIFY(!list() && !shown("planConfirm")->isEnabled());
        unlock("planUnlock", u"Events"_s);
        sleepPastTheUnlock(u"Events"_s);
        press("planConfirm");
        QVERIFY(!card() && !shown("planConfirm")->isEnabled());
        press("switchMethod");
        unlock("planUnlock", u"Events"_s);
        press("planConfirm");
        expectCard("3 republished");
        QCOMPARE(events->stored().size(), 3U);
        QVERIFY(current->stored().empty());
    }

    void eachReviewLeavesOutItsHarms()
    {
        add(u"Shop"_s);
        const FakeBroker *events = add(u"Events"_s, {}, true);
        const FakeBroker *stock = add(u"Stock"_s, {}, true);
        ask();
        QTRY_COMPARE(text("combinedCounts"), u"7 of 9 ready · 2 left out"_s);
        QVERIFY(row(2).contains(u"1 left out"));
        select(1);
        press("allow:overtakes");
        QTRY_COMPARE(text("combinedCounts"), u"8 of 9 ready · 1 left out"_s);
        press("combinedConfirm");
        expectCard("3 replayed", 1);
        QVERIFY(!events->isThere(sampleLetter(10).key()));
        expectCard("2 replayed · 1 skipped", 2);
        QVERIFY(stock->isThere(sampleLetter(10).key()));
    }

    void connectionsThatCannotStartDoNotBlockTheOthers()
    {
        add(u"Closing"_s);
        FakeBroker *moved = add(u"Moved"_s);
        add(u"Busy"_s)->replays.hold();
        m_window->redrives->beginOn(*m_window->redrives->session(), {.letters = {sampleLetter(4)}});
        add(u"Slow"_s)->pages.hold();
        add(u"Refusing"_s)->addressableAnswer = [](const DeadLetter &) { return Permission{Reason::NotOfThisBroker}; };
        const FakeBroker *shop = add(u"Shop"_s);
        m_found.push_back({u"removed"_s, u"Removed"_s, {}, m_found.front().letters});
        ask();
        QTRY_COMPARE(text("combinedCounts"), u"9 of 21 ready · 3 being checked · 9 left out"_s);
        QVERIFY(!shown("combinedConfirm")->isEnabled());
        const QPointer closing = session(u"Closing"_s);
        QVERIFY(m_window->workspace.close(u"Closing"_s));
        QTRY_VERIFY(!closing);
        QTRY_COMPARE(text("combinedReason"), u"Not connected to the broker."_s);
        identify(*moved, u"another"_s);
        select(3);
        QTest::keyClick(list(), Qt::Key_Space);
        QCOMPARE(text("combinedCounts"), u"3 of 21 ready · 18 left out"_s);
        QVERIFY(row(1).contains(u"Not connected")); // the workspace closes it
        QVERIFY(row(2).contains(u"Another run"));
        QVERIFY(row(4).contains(u"None of the messages"));
        press("combinedConfirm");
        expectCard("3 replayed");
        QCOMPARE(shop->replays.count(), 3);
        QVERIFY(!card(1));
    }

    void resultsFromAnotherBrokerAreLeftOut()
    {
        add(u"Shop"_s);
        m_found.front().broker = u"queen http://earlier.example"_s;
        ask();
        QVERIFY(row(0).contains(u"another broker"));
        QVERIFY(!shown("combinedConfirm")->isEnabled());
    }

    void aMessageThatHasGoneIsReportedAlthoughTheLoadedListHasIt()
    {
        FakeBroker *shop = add(u"Shop"_s);
        add(u"Events"_s);
        QVERIFY(shop->take(sampleLetter(9).key()));
        ask();
        press("switchMethod");
        QTRY_COMPARE(text("combinedCounts"), u"5 of 6 ready · 1 left out"_s);
        press("combinedConfirm");
        expectCard("2 republished · 1 no longer in DLQ");
        QCOMPARE(shop->stored().size(), 2U);
    }

    void eachReviewIsMaskedByTheRulesOfItsConnection()
    {
        add(u"Shop"_s);
        add(u"Events"_s);
        const auto reset = qScopeGuard([] { DisplayMask::instance().setRules({}); });
        DisplayMask::instance().setRules({{u"Shop"_s, MaskRules({u"/customer"_s}, {})}});
        ask();
        for (const int at : {0, 1}) {
            select(at);
            QTRY_VERIFY(shown<QTreeWidget>("planSamples") && shown<QTreeWidget>("planSamples")->topLevelItem(0));
            const QTreeWidgetItem *item = shown<QTreeWidget>("planSamples")->topLevelItem(0);
            QString cells;
            for (int column = 0; column < item->columnCount(); ++column)
                cells += item->text(column);
            QCOMPARE(cells.contains(u"Lovelace"), at == 1);
        }
    }
};

QTEST_MAIN(CombinedReviewTest)
#include "tst_combinedreview.moc"
