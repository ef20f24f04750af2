// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "watchfixture.h"

#include "brokers/queueroles.h"
#include "change/derivedfix.h"
#include "plan/savedplan.h"
#include "repeats/redrivesummary.h"
#include "support/journalsteps.h"

#include <QSignalSpy>

using namespace dlo;
using namespace dlo::test::watch;
using test::await;
using test::sampleLetter;

//! When a redrive counts as checked for repeat failures, and what the journal remembers about it.
class RepeatChecksTest : public QObject, protected WatchFixture
{
    Q_OBJECT

    static constexpr RedriveId firstRun{.run = 1};
    static constexpr ScanIntervals onRequest{.betweenScans = std::chrono::hours(1),
                                             .settling = std::chrono::hours(1),
                                             .reading = std::chrono::milliseconds(1)};

    static DlqReading complete(const QString &queue, EpochMs at, EpochMs from = 0)
    {
        return {.queue = queue, .beganAt = at, .coversFrom = from, .isComplete = true};
    }
    RedriveSummary latest()
    {
        return await(redrivesummary::latest(m_journal.get(), brokerName())).value().value_or(RedriveSummary());
    }
    //! Connects, and sends one message that is checked only on request.
    void sendOne(const ScanIntervals &pace = onRequest)
    {
        begin(pace);
        m_session->loader().load({.queue = u"emails"_s});
        open();
        QTRY_VERIFY(follower().isIdle());
        m_id = {.entry = sent(1, {.transactionId = u"dlq:1"_s})};
        QTRY_COMPARE(follower().followed(), 1);
        QTRY_VERIFY(follower().isIdle());
    }
    //! Like sendOne(), on a broker whose DLQ "orders" is read only on request.
    void sendOneFromADlq(ReadEffect reading = ReadEffect::Received)
    {
        sendOne();
        auto info = m_broker->info();
        info.capabilities.deadLetterQueues = true;
        info.capabilities.reading = reading;
        m_broker->setInfo(info);
        m_broker->setQueues(
            {{.name = u"emails"_s, .deadLetters = 0, .marked = true}, {.name = u"orders"_s, .marked = true}});
        m_session->catalogue().refresh();
        QTRY_VERIFY(m_session->queues().front().marked);
    }
    void readList(const LetterQuery &query)
    {
        m_session->loader().load(query);
        m_session->loader().readAllTheSame();
        awaitList();
    }
    void awaitList()
    {
        QTRY_VERIFY(m_session->loader().state() != LetterLoader::State::Loading);
        QTRY_VERIFY(follower().isIdle());
    }

    RedriveId m_id;

private Q_SLOTS:
    void init() { setUp(); }
    void cleanup() { tearDown(); }

    void aReadingThatBeganBeforeTheLastMessageDoesNotCount()
    {
        CheckTracker tracker;
        tracker.add(firstRun, u"orders"_s, 100, true);
        const auto before = tracker.added();
        tracker.add(firstRun, u"orders"_s, 120, true);
        QVERIFY(tracker.finish(complete(u"orders"_s, 110), before).empty());
        QCOMPARE(tracker.finish(complete(u"orders"_s, 130), tracker.added()),
                 (std::vector{RepeatCheck{firstRun, 130}}));
    }

    void aRunIsAsCheckedAsItsLeastCheckedQueue()
    {
        CheckTracker tracker;
        tracker.add(firstRun, u"orders"_s, 100, true);
        tracker.add(firstRun, u"emails"_s, 100, true);
        QVERIFY(tracker.finish(complete(u"orders"_s, 110), 2).empty());
        QCOMPARE(tracker.finish(complete(u"emails"_s, 120), 2), (std::vector{RepeatCheck{firstRun, 110}}));
        QVERIFY(tracker.finish(complete(u"emails"_s, 130), 2).empty());
        tracker.remove(firstRun, u"orders"_s); // it failed again
        QCOMPARE(tracker.finish(complete(u"orders"_s, 140), 2), (std::vector{RepeatCheck{firstRun, 130}}));
    }

    void aGapStaysUntilAReadingCoversIt()
    {
        CheckTracker tracker;
        constexpr RedriveId laterRun{.run = 2};
        tracker.add(firstRun, u"orders"_s, 100, true);
        tracker.add(laterRun, u"orders"_s, 200, true);
        QCOMPARE(tracker.finish({.queue = u"orders"_s, .beganAt = 300, .coversFrom = 150}, 2),
                 (std::vector{RepeatCheck{laterRun, 300}}));
        QCOMPARE(tracker.finish(complete(u"orders"_s, 400, 290), 2), (std::vector{RepeatCheck{laterRun, 400}}));
        QCOMPARE(tracker.stateOf(firstRun), CheckState::Incomplete);
        QCOMPARE(tracker.finish(complete(u"orders"_s, 500, 100), 2).size(), size_t(2));
        QCOMPARE(tracker.stateOf(firstRun), CheckState::Possible);
    }

    void aMessageWithoutAnIdIsNeverChecked()
    {
        CheckTracker tracker;
        tracker.add(firstRun, u"orders"_s, 100, true);
        tracker.add(firstRun, u"orders"_s, 100, false);
        QVERIFY(tracker.finish(complete(u"orders"_s, 110), 2).empty());
        QCOMPARE(tracker.stateOf(firstRun), CheckState::Untraceable);
    }

    void aRequestKeepsThePlannedLook()
    {
        using Time = ScanSchedule::Time;
        ScanSchedule plan(Time(30), Time(15));
        plan.noteSent(u"orders"_s, 1000, true, Time(0));
        plan.request(u"orders"_s, 1000, Time(1));
        QVERIFY(plan.begin(Time(1)));
        QCOMPARE(plan.nextAt(), std::optional(Time(15)));
    }

    void aCheckCountsOnceItHasEnded()
    {
        sendOne();
        QCOMPARE(latest().id(), m_id);
        QVERIFY(!latest().checkedAt);
        m_broker->pages.hold();
        const EpochMs asked = QDateTime::currentMSecsSinceEpoch();
        follower().checkNow(m_id);
        QTRY_VERIFY(m_broker->pages.waiting() > 0);
        const EpochMs answered = QDateTime::currentMSecsSinceEpoch();
        QVERIFY(!latest().checkedAt);
        m_broker->openAll();
        QTRY_VERIFY(latest().checkedAt);
        QVERIFY(latest().checkedAt >= asked && latest().checkedAt <= answered);
    }

    void aCheckDuringTheDeleteIsRepeated()
    {
        constexpr std::chrono::milliseconds soon(1);
        begin({.betweenScans = soon, .settling = soon, .reading = soon});
        m_session->loader().load({.queue = u"emails"_s});
        open();
        QTRY_VERIFY(follower().isIdle());
        const QSignalSpy checked(&follower(), &RepeatFailureTracker::checked);
        JournalEntry entry;
        entry.at = QDateTime::currentMSecsSinceEpoch();
        entry.broker = brokerName();
        entry.action = RedriveAction::Republish;
        entry.newTransactionId = u"fix-1"_s;
        const auto id = await(test::claimEntry(m_journal.get(), entry, sampleLetter(1)));
        QVERIFY(id && await(test::advanceEntry(m_journal.get(), *id, Step::Removing)));
        QTRY_VERIFY(!checked.isEmpty() && follower().isIdle());
        const EpochMs checkedBy = QDateTime::currentMSecsSinceEpoch();
        QTRY_VERIFY(QDateTime::currentMSecsSinceEpoch() > checkedBy);
        QVERIFY(await(test::releaseEntry(m_journal.get(), *id, Step::Done)));
        QTRY_VERIFY(latest().checkedAt > checkedBy);
    }

    void repeatFailuresAreStoredBeforeTheCheck()
    {
        sendOne();
        QVERIFY(sent(2, {.transactionId = u"dlq:2"_s}) > 0);
        QTRY_COMPARE(follower().followed(), 2);
        m_told.clear();
        std::optional<size_t> toldAtCheck;
        connect(&follower(), &RepeatFailureTracker::checked, this,
                [&] { toldAtCheck = toldAtCheck.value_or(m_told.size()); });
        m_broker->setLetters({dead(5, u"dlq:1"_s)});
        follower().checkNow(m_id);
        QTRY_VERIFY(toldAtCheck);
        follower().disconnect(this);
        QCOMPARE(toldAtCheck, std::optional<size_t>(1));
    }

    void anErrorIsNoCheck_data()
    {
        QTest::addColumn<ErrorKind>("kind");
        QTest::addColumn<CheckState>("state");
        QTest::addColumn<bool>("mayRetry");
        QTest::newRow("unavailable") << ErrorKind::Unavailable << CheckState::Failed << true;
        QTest::newRow("throttled") << ErrorKind::RateLimited << CheckState::Failed << false;
        QTest::newRow("forbidden") << ErrorKind::Forbidden << CheckState::Forbidden << false;
    }
    void anErrorIsNoCheck()
    {
        QFETCH(const ErrorKind, kind);
        QFETCH(const CheckState, state);
        QFETCH(const bool, mayRetry);
        sendOne();
        m_broker->pages.failNext({.kind = kind});
        follower().checkNow(m_id);
        QTRY_COMPARE(follower().checkState(m_id), state);
        QVERIFY(!latest().checkedAt);
        QCOMPARE(follower().canCheckNow(m_id), mayRetry);
        const auto requests = m_broker->pages.count();
        follower().checkNow(m_id);
        QTRY_COMPARE(latest().checkedAt.has_value(), mayRetry);
        QCOMPARE(m_broker->pages.count() > requests, mayRetry);
    }

    void aReadingThatMissesRowsIsNoCheck_data()
    {
        QTest::addColumn<LetterPage>("page");
        QTest::newRow("too deep") << LetterPage{.letters = {dead(7, u"other"_s, 3'600'000)}, .next = LetterCursor()};
        QTest::newRow("unreadable") << LetterPage{.unreadable = {sampleLetter(7).key()}};
        QTest::newRow("hidden") << LetterPage{.unseen = 3};
    }
    void aReadingThatMissesRowsIsNoCheck()
    {
        QFETCH(const LetterPage, page);
        sendOne();
        m_broker->pages.alwaysAnswer(page);
        follower().checkNow(m_id);
        QTRY_COMPARE(follower().checkState(m_id), CheckState::Incomplete);
        QVERIFY(!latest().checkedAt);
    }

    void readingWithSideEffectsIsNotOffered()
    {
        sendOne();
        auto info = m_broker->info();
        info.capabilities.reading = ReadEffect::Received;
        m_broker->setInfo(info);
        QTRY_COMPARE(follower().checkState(m_id), CheckState::Unsupported);
        QVERIFY(!follower().canCheckNow(m_id));
        const auto requests = m_broker->pages.count();
        follower().checkNow(m_id);
        QCOMPARE(m_broker->pages.count(), requests);
    }

    void aCompleteListIsACheck_data()
    {
        QTest::addColumn<bool>("hasDlqs");
        QTest::addColumn<LetterQuery>("query");
        QTest::newRow("queue") << false << LetterQuery{.queue = u"orders"_s};
        QTest::newRow("all queues") << false << LetterQuery();
        QTest::newRow("DLQ") << true << LetterQuery{.queue = u"orders"_s};
        QTest::newRow("all DLQs") << true << LetterQuery();
    }
    void aCompleteListIsACheck()
    {
        QFETCH(const bool, hasDlqs);
        QFETCH(const LetterQuery, query);
        hasDlqs ? sendOneFromADlq() : sendOne();
        readList(query);
        QTRY_COMPARE(latest().checkedAt, std::optional(m_session->loader().startedAt()));
    }

    void aListRightAfterARunChecksIt()
    {
        begin(
            {.betweenScans = onRequest.betweenScans, .settling = onRequest.settling, .reading = std::chrono::hours(1)});
        m_session->loader().load({.queue = u"emails"_s});
        open();
        awaitList();
        const qint64 run = await(m_journal->beginRun({.broker = brokerName()})).value();
        QVERIFY(sent(1, {.transactionId = u"dlq:1"_s}, RedriveAction::Replay, run) > 0);
        QVERIFY(sent(2, {.transactionId = u"dlq:2"_s}, RedriveAction::Replay, run) > 0);
        m_broker->setLetters({dead(5, u"dlq:1"_s)});
        m_session->loader().load({.queue = u"orders"_s});
        QTRY_VERIFY(await(redrivesummary::runs(m_journal.get()))->front().checkedAt);
        QCOMPARE(latest().run.diedAgain, 1);
    }

    void anIncompleteListIsNoCheck_data()
    {
        const LetterQuery orders{.queue = u"orders"_s};
        QTest::addColumn<LetterQuery>("query");
        QTest::addColumn<LetterPage>("page");
        QTest::addColumn<bool>("fails");
        QTest::newRow("another DLQ") << LetterQuery{.queue = u"emails"_s} << LetterPage() << false;
        QTest::newRow("one group") << LetterQuery{.queue = u"orders"_s, .group = u"audit"_s} << LetterPage() << false;
        QTest::newRow("a range") << LetterQuery{.queue = u"orders"_s, .range = {.until = 1}} << LetterPage() << false;
        QTest::newRow("unreadable") << orders << LetterPage{.unreadable = {sampleLetter(7).key()}} << false;
        QTest::newRow("hidden") << orders << LetterPage{.unseen = 3} << false;
        QTest::newRow("failed") << orders << LetterPage() << true;
    }
    void anIncompleteListIsNoCheck()
    {
        QFETCH(const LetterQuery, query);
        QFETCH(const LetterPage, page);
        QFETCH(const bool, fails);
        sendOneFromADlq();
        m_broker->pages.alwaysAnswer(page);
        if (fails)
            m_broker->pages.failNext({.kind = ErrorKind::Unavailable});
        readList(query);
        QVERIFY(!latest().checkedAt);
    }

    void aCopyInItsDestinationHasNotFailed()
    {
        sendOneFromADlq(ReadEffect::None);
        DeadLetter copy = dead(5, u"dlq:1"_s);
        copy.address.group.clear();
        m_broker->setLetters({copy});
        readList({.queue = u"orders"_s});
        QCOMPARE(m_session->letters().total(), 1);
        QCOMPARE(latest().run.diedAgain, 0);

        copy.address.queue = u"emails"_s;
        m_broker->setLetters({copy});
        readList({.queue = u"emails"_s});
        QTRY_COMPARE(latest().run.diedAgain, 1);
    }

    void aDeadLetterOfUnknownOriginLeavesTheCheckIncomplete_data()
    {
        QTest::addColumn<QString>("source");
        QTest::addColumn<std::optional<EpochMs>>("failedAt");
        QTest::addColumn<bool>("isChecked");
        const std::optional now = QDateTime::currentMSecsSinceEpoch() + 3'600'000;
        QTest::newRow("recent") << QString() << now << false;
        QTest::newRow("no time") << QString() << std::optional<EpochMs>() << false;
        QTest::newRow("old") << QString() << std::optional<EpochMs>(1'000) << true;
        QTest::newRow("names its source") << u"work"_s << now << true;
    }
    void aDeadLetterOfUnknownOriginLeavesTheCheckIncomplete()
    {
        QFETCH(const QString, source);
        QFETCH(const std::optional<EpochMs>, failedAt);
        QFETCH(const bool, isChecked);
        sendOneFromADlq();
        DeadLetter letter = dead(5, {});
        letter.sourceQueue = source;
        letter.failedAt = failedAt;
        m_broker->setLetters({letter});
        readList({.queue = u"orders"_s});
        QTRY_COMPARE(latest().checkedAt.has_value(), isChecked);
        QCOMPARE(follower().checkState(m_id), isChecked ? CheckState::Unsupported : CheckState::Incomplete);
    }

    void aSentPayloadWithoutItsIdLeavesTheCheckIncomplete()
    {
        sendOneFromADlq();
        DeadLetter letter = dead(1, {});
        letter.sourceQueue = u"work"_s;
        for (const auto &listed : {std::vector{letter}, {}}) {
            m_broker->setLetters(listed);
            readList({.queue = u"orders"_s});
            QCOMPARE(follower().checkState(m_id), CheckState::Incomplete);
            QVERIFY(!latest().checkedAt);
        }
    }

    void theReloadAfterAnActionIsNoCheck()
    {
        sendOne();
        m_broker->pages.hold();
        m_session->loader().load({.queue = u"orders"_s});
        m_session->refreshAfterRun();
        m_broker->openAll();
        awaitList();
        QVERIFY(m_session->loader().tellsAll());
        QVERIFY(!latest().checkedAt);
    }

    void aListThatBeganBeforeTheLastMessageIsNoCheck()
    {
        CheckTracker tracker;
        const auto all = [](const QString &, const QString &) { return true; };
        tracker.add(firstRun, u"orders"_s, 100, true);
        tracker.add(firstRun, u"orders"_s, 120, true);
        QVERIFY(tracker.finishList(110, all).empty());
        QCOMPARE(tracker.finishList(130, all), (std::vector{RepeatCheck{firstRun, 130}}));
    }

    void aRepeatFailureIsExpectedInTheDestinationsDlq()
    {
        const Capabilities can{.deadLetterQueues = true};
        const std::vector<Queue> queues{{.name = u"wait"_s, .sources = {u"b"_s}, .retriesTo = {u"b"_s}},
                                        {.name = u"a.dlq"_s, .sources = {u"a"_s}},
                                        {.name = u"b.dlq"_s, .sources = {u"b"_s}},
                                        {.name = u"error"_s, .errorQueue = true}};
        QCOMPARE(repeatFailureQueuesOf(can, queues, u"a.dlq"_s, u"a"_s), QStringList({u"a.dlq"_s, u"error"_s}));
        QCOMPARE(repeatFailureQueuesOf(can, queues, u"a.dlq"_s, u"b"_s), QStringList({u"b.dlq"_s, u"error"_s}));
        QCOMPARE(repeatFailureQueuesOf(can, queues, u"a.dlq"_s, u"c"_s), QStringList());
        QCOMPARE(repeatFailureQueuesOf(can, queues, u"error"_s, u"c"_s), QStringList(u"error"_s));
    }

    void aCheckAfterTheRetentionPeriodIsNotStored()
    {
        const qint64 entry = sent(1, {.transactionId = u"dlq:1"_s}, RedriveAction::Replay);
        const EpochMs at = await(m_journal->entry(entry))->changedAt + 120000;
        for (const int retention : {60, 3600}) {
            const Queue dlq{.name = u"orders"_s, .retentionSeconds = retention};
            QVERIFY(await(redrivesummary::storeChecks(*m_journal, {{{.entry = entry}, at}}, {dlq.name}, {dlq})));
            QCOMPARE(latest().checkedAt.has_value(), retention == 3600);
        }
    }

    void aStoredCheckIsVoidedByALaterMessage()
    {
        const qint64 run = await(m_journal->beginRun({.broker = brokerName()})).value();
        const qint64 first = sent(1, {.transactionId = u"dlq:1"_s}, RedriveAction::Replay, run);
        const EpochMs at = await(m_journal->entry(first))->changedAt;
        QVERIFY(await(redrivesummary::storeChecks(*m_journal, {{{.run = run}, at}})));
        QCOMPARE(latest().checkedAt, std::optional(at));
        QCOMPARE(latest().note.queues, QStringList{u"orders"_s}); // without a note, from its entries
        QTRY_VERIFY(QDateTime::currentMSecsSinceEpoch() > at);
        QVERIFY(sent(2, {.transactionId = u"dlq:2"_s}, RedriveAction::Replay, run) > 0);
        QVERIFY(!latest().checkedAt);
        QVERIFY(!await(redrivesummary::runs(m_journal.get()))->front().checkedAt);
    }

    void theLatestIsOfOneBroker()
    {
        const qint64 single = sent(1, {}, RedriveAction::Replay, 0, 1000);
        QVERIFY(sent(2, {}, RedriveAction::Remove) > 0); // no redrive
        QVERIFY(await(m_journal->beginRun({.broker = u"elsewhere"_s})));
        QCOMPARE(latest().id(), RedriveId{.entry = single});
        const qint64 run = await(m_journal->beginRun({.broker = brokerName()})).value();
        QVERIFY(await(m_journal->beginRun({.broker = u"elsewhere"_s})));
        QCOMPARE(latest().id(), RedriveId{.run = run});
    }

    void theNoteKeepsNoPersonalOrDecryptedValues()
    {
        const auto fix = deriveFix(
            {.original = "{\"v\":7,\"to\":\"ada@example.com\"}", .edited = "{\"v\":3,\"to\":\"ada@example.org\"}"});
        QVERIFY(fix);
        SavedPlan plan{.head = {.action = RedriveAction::Republish, .change = *fix},
                       .letters = {sampleLetter(1), sampleLetter(2, u"emails"_s), sampleLetter(3)}};
        const qint64 run = await(m_journal->beginRun({.broker = brokerName()})).value();
        QVERIFY(await(redrivesummary::storeNote(m_journal.get(), run, plan)));
        const RunNote note = latest().note;
        QCOMPARE(note.queues, (QStringList{u"orders"_s, u"emails"_s}));
        QVERIFY2(note.patch.contains(u"/v: 7 → 3"_s) && note.patch.contains(u"/to: … → …"_s), qPrintable(note.patch));
        DeadLetter secret = sampleLetter(2);
        secret.protection = Protection::DecryptedByBroker;
        plan.letters = {sampleLetter(1), secret};
        QCOMPARE(RunNote::of(plan).patch, QString());
        QCOMPARE(RunNote::of(plan).change, std::optional(ChangeSpecification::Kind::JsonPatch));
    }
};

QTEST_GUILESS_MAIN(RepeatChecksTest)
#include "tst_repeatchecks.moc"
