// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "watchfixture.h"

#include "brokers/queueroles.h"
#include "payload/fix/change.h"
#include "redrive/plan/savedplan.h"
#include "triage/history/redrivesummary.h"
#include "support/journalsteps.h"

using namespace dlo;
using namespace dlo::test::watch;
using test::await;
using test::sampleLetter;

//! When the window finds that a redrive has held, and what the journal remembers about it.
class VerificationWatchTest : public QObject, protected WatchFixture
{
    Q_OBJECT

    RedriveSummary latest()
    {
        return await(redrivesummary::latest(m_journal.get(), brokerName())).value().value_or(RedriveSummary());
    }
    QString reason() { return codeName(latest().verification.reason); }
    void setLag(qint64 lag) { m_broker->setGroups({{.name = u"billing"_s, .queue = u"orders"_s, .lag = lag}}); }
    void connectBroker()
    {
        begin();
        m_session->loader().load({.queue = u"emails"_s});
        open();
        QTRY_VERIFY(follower().isIdle());
    }
    //! To a broker with the DLQ "orders" for the queue "work", whose reads have side effects.
    void sendFromADlq(const Queue &work, std::optional<qint64> retention = std::nullopt, EpochMs ago = 0)
    {
        connectBroker();
        auto info = m_broker->info();
        info.capabilities.deadLetterQueues = true;
        info.capabilities.reading = ReadEffect::Received;
        m_broker->setInfo(info);
        m_broker->setQueues(
            {work,
             {.name = u"emails"_s, .deadLetters = 0, .sources = {u"mailer"_s}},
             {.name = u"orders"_s, .deadLetters = 1, .sources = {u"work"_s}, .retentionSeconds = retention}});
        m_session->catalogue().refresh();
        QTRY_VERIFY(std::ranges::contains(m_session->queues(), u"work"_s, &Queue::name));
        const JournalEntry entry{
            .at = QDateTime::currentMSecsSinceEpoch() - ago, .broker = brokerName(), .to = {u"work"_s}};
        const qint64 id = await(test::claimEntry(m_journal.get(), entry, sampleLetter(1))).value();
        QVERIFY(await(test::releaseEntry(m_journal.get(), id, Step::Done, {}, {.transactionId = u"dlq:1"_s})));
    }
    static Queue work(qint64 pending)
    {
        return {.name = u"work"_s, .pending = pending, .policy = RedrivePolicy{u"orders"_s}};
    }
    void readList(const LetterQuery &query)
    {
        m_session->loader().load(query);
        m_session->loader().readAllTheSame();
        QTRY_VERIFY(m_session->loader().state() != LetterLoader::State::Loading);
        QTRY_VERIFY(follower().isIdle());
    }

private Q_SLOTS:
    void init()
    {
        m_told.clear();
        setUp();
    }
    void cleanup() { tearDown(); }

    void waitsForTheConsumersAndThenReadsTheDlq()
    {
        connectBroker();
        setLag(40);
        QVERIFY(sent(1, {.transactionId = u"dlq:1"_s}) > 0);
        QTRY_COMPARE(latest().verification.ahead, std::optional<qint64>(40));
        QVERIFY(!latest().checkedAt);
        m_broker->pages.hold();
        setLag(0);
        QTRY_VERIFY(m_broker->pages.waiting() > 0);
        QCOMPARE(latest().verification.state(), Verification::State::Waiting);
        m_broker->openAll();
        QTRY_COMPARE(latest().verification.state(), Verification::State::Held);
        QVERIFY(latest().checkedAt && !latest().verification.isEstimated);
    }

    void withdrawsAnEstimateAndSearchesAgainWhenTheCopiesHaveLeft()
    {
        connectBroker();
        const auto answer = [this](const ConsumerProgress &progress) {
            m_broker->progressAnswer = [progress](auto &&...) { return progress; };
        };
        m_broker->depths.alwaysAnswer(std::vector<DepthReading>{{.queue = u"orders"_s, .depth = 0}});
        answer({.isEstimated = true});
        QVERIFY(sent(1, {.transactionId = u"dlq:1"_s}) > 0);
        QTRY_COMPARE(latest().verification.text(), u"Held (estimated)"_s);
        answer({.status = ConsumerProgress::Status::Backlog, .queue = u"orders"_s, .ahead = 1});
        QTRY_COMPARE(reason(), u"backlog"_s);
        answer({.status = ConsumerProgress::Status::NotConsumed, .queue = u"orders"_s});
        QTRY_COMPARE(reason(), u"not-consumed"_s);
        m_broker->setLetters({dead(5, u"dlq:1"_s)});
        answer({});
        QTRY_COMPARE(latest().verification.state(), Verification::State::FailedAgain);
    }

    void aRepeatFailureIsNeverHeldFirst()
    {
        connectBroker();
        setLag(0);
        m_broker->setLetters({dead(5, u"dlq:1"_s)});
        QVERIFY(sent(1, {.transactionId = u"dlq:1"_s}) > 0);
        QTRY_VERIFY(latest().verification.state() != Verification::State::Waiting);
        QCOMPARE(latest().verification.state(), Verification::State::FailedAgain);
        QTRY_COMPARE(m_told.size(), size_t(1));
        QCOMPARE(follower().newErrorsOf({.entry = m_told.front().id}), QStringList{u"again: <b>5</b>"_s});
    }

    void anIncompleteReadCannotTell_data()
    {
        QTest::addColumn<std::optional<LetterPage>>("page");
        QTest::addColumn<QString>("expected");
        QTest::newRow("unreadable") << std::optional(LetterPage{.unreadable = {sampleLetter(7).key()}})
                                    << u"not-seen"_s;
        QTest::newRow("hidden") << std::optional(LetterPage{.unseen = 3}) << u"not-seen"_s;
        QTest::newRow("failed") << std::optional<LetterPage>() << u"read-failed"_s;
    }
    void anIncompleteReadCannotTell()
    {
        QFETCH(const std::optional<LetterPage>, page);
        QFETCH(const QString, expected);
        connectBroker();
        setLag(0);
        m_broker->pages.alwaysAnswer(page ? Result<LetterPage>(*page) : fail({.kind = ErrorKind::Forbidden}));
        QVERIFY(sent(1, {.transactionId = u"dlq:1"_s}) > 0);
        QTRY_COMPARE(reason(), expected);
        QVERIFY(!latest().checkedAt);
        m_broker->pages.alwaysAnswer(LetterPage());
        follower().verification().checkNow(latest().id());
        QTRY_VERIFY(latest().checkedAt);
    }

    void aCopyWithoutAnIdCannotBeVerified()
    {
        connectBroker();
        setLag(0);
        QVERIFY(sent(1, {}) > 0);
        QTRY_COMPARE(reason(), u"no-ids"_s);
    }

    void aLaterMessageVoidsTheResult()
    {
        connectBroker();
        setLag(0);
        const qint64 run = await(m_journal->beginRun({.broker = brokerName()})).value();
        QVERIFY(sent(1, {.transactionId = u"dlq:1"_s}, RedriveAction::Replay, run) > 0);
        QTRY_VERIFY(latest().checkedAt);
        QCOMPARE(latest().note.queues, QStringList{u"orders"_s}); // without a note, from its entries
        const auto at = latest().checkedAt;
        QTRY_VERIFY(QDateTime::currentMSecsSinceEpoch() > at);
        setLag(1);
        QVERIFY(sent(2, {.transactionId = u"dlq:2"_s}, RedriveAction::Replay, run) > 0);
        QVERIFY(!latest().checkedAt);
        QTRY_COMPARE(reason(), u"backlog"_s);
        QVERIFY(!await(redrivesummary::runs(m_journal.get()))->front().checkedAt);
    }

    void aReadWithSideEffectsWaitsForTheUser_data()
    {
        QTest::addColumn<std::optional<LetterQuery>>("list");
        QTest::addColumn<bool>("holds");
        const auto row = [](const char *name, const LetterQuery &query, bool holds) {
            QTest::newRow(name) << std::optional(query) << holds;
        };
        QTest::newRow("Check now") << std::optional<LetterQuery>() << true;
        row("its DLQ", {.queue = u"orders"_s}, true);
        row("all DLQs", {}, true);
        row("another DLQ", {.queue = u"emails"_s}, false);
        row("one group", {.queue = u"orders"_s, .group = u"audit"_s}, false);
        row("a range", {.queue = u"orders"_s, .range = {.until = 1}}, false);
    }
    void aReadWithSideEffectsWaitsForTheUser()
    {
        QFETCH(const std::optional<LetterQuery>, list);
        QFETCH(const bool, holds);
        sendFromADlq(work(0));
        const auto reads = m_broker->pages.count();
        QTRY_COMPARE(reason(), u"dlq-not-read"_s);
        QCOMPARE(m_broker->pages.count(), reads);
        if (list)
            readList(*list);
        else
            follower().verification().checkNow(latest().id());
        QTRY_VERIFY(follower().isIdle());
        QCOMPARE(latest().checkedAt.has_value(), holds);
    }

    void anIncompleteListIsNoEvidence_data() { anIncompleteReadCannotTell_data(); }
    void anIncompleteListIsNoEvidence()
    {
        QFETCH(const std::optional<LetterPage>, page);
        sendFromADlq(work(0));
        QTRY_COMPARE(reason(), u"dlq-not-read"_s);
        m_broker->pages.alwaysAnswer(page ? Result<LetterPage>(*page) : fail({.kind = ErrorKind::Unavailable}));
        readList({.queue = u"orders"_s});
        QCOMPARE(latest().verification.state(), Verification::State::CannotTell);
        QVERIFY(!latest().checkedAt);

        m_broker->pages.alwaysAnswer(LetterPage());
        readList({.queue = u"orders"_s});
        QTRY_COMPARE(latest().verification.state(), Verification::State::Held);
    }

    void aCopyInItsDestinationHasNotFailed_data()
    {
        QTest::addColumn<bool>("isDlq");
        QTest::newRow("a live queue") << false;
        QTest::newRow("another DLQ") << true;
    }
    void aCopyInItsDestinationHasNotFailed()
    {
        QFETCH(const bool, isDlq);
        Queue destination = work(1);
        destination.marked = isDlq;
        sendFromADlq(destination);
        QTRY_COMPARE(reason(), u"no-consumer"_s);
        DeadLetter copy = dead(5, u"dlq:1"_s);
        copy.address = {.queue = u"work"_s};
        m_broker->setLetters({copy});
        readList({.queue = u"work"_s, .whateverItDoes = true});
        QCOMPARE(m_session->letters().total(), 1);
        QCOMPARE(latest().run.diedAgain, 0);
        QCOMPARE(latest().verification.state(), Verification::State::Waiting);

        copy.address.queue = u"orders"_s;
        m_broker->setLetters({copy});
        readList({.queue = u"orders"_s});
        QTRY_COMPARE(latest().run.diedAgain, 1);
        QCOMPARE(latest().verification.state(), Verification::State::FailedAgain);
    }

    void aListWhileTheCopyWaitsIsNoEvidence()
    {
        sendFromADlq(work(1));
        QTRY_COMPARE(reason(), u"no-consumer"_s);
        readList({.queue = u"orders"_s});
        QCOMPARE(reason(), u"no-consumer"_s);
        QVERIFY(!latest().checkedAt);
    }

    void aDeadLetterOfUnknownOriginRaisesADoubtThatStays_data()
    {
        QTest::addColumn<QByteArray>("payload");
        QTest::addColumn<EpochMs>("age");
        QTest::addColumn<bool>("holds");
        QTest::newRow("another order") << R"({"orderId":5,"version":7})"_ba << EpochMs(0) << true;
        QTest::newRow("a wrapper") << R"({"error":"x","body":{"version":7,"orderId":1}})"_ba << EpochMs(0) << false;
        QTest::newRow("unknown content") << "failed"_ba << EpochMs(0) << false;
        QTest::newRow("older than the copy") << "failed"_ba << EpochMs(3'600'000) << true;
    }
    void aDeadLetterOfUnknownOriginRaisesADoubtThatStays()
    {
        QFETCH(const QByteArray, payload);
        QFETCH(const EpochMs, age);
        QFETCH(const bool, holds);
        sendFromADlq(work(0));
        QTRY_COMPARE(reason(), u"dlq-not-read"_s);
        DeadLetter letter = dead(5, {}, -age);
        letter.payload = Slice::of(payload);
        for (const auto &listed : {std::vector{letter}, {}}) {
            m_broker->setLetters(listed);
            follower().verification().checkNow(latest().id());
            QTRY_VERIFY(follower().isIdle());
            QCOMPARE(reason(), holds ? QString() : u"not-attributed"_s);
        }
    }

    void aCheckAfterTheRetentionPeriodCannotTell()
    {
        sendFromADlq(work(0), 60, 120'000);
        QTRY_COMPARE(reason(), u"dlq-not-read"_s);
        follower().verification().checkNow(latest().id());
        QTRY_COMPARE(reason(), u"dlq-emptied"_s);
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
        const auto fix = Change::of({.steps = {step::Set{u"/v"_s, "3", "7"},
                                               step::Set{u"/to"_s, "\"ada@example.org\"", "\"ada@example.com\""}}});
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
        QCOMPARE(RunNote::of(plan).change, std::optional(RunNote::Kind::Steps));
    }
};

QTEST_GUILESS_MAIN(VerificationWatchTest)
#include "tst_verificationwatch.moc"
