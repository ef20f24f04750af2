// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "watchfixture.h"
#include "support/journalsteps.h"
#include "journal/journalworker.h"
#include "support/system.h"
#include "monitoring/dlq/dlqindex.h"

#include <QSignalSpy>
#include <QSemaphore>

using namespace dlo;
using namespace dlo::test::watch;
using test::await;
using test::sampleLetter;

//! What was sent is followed in the letters that are listed. Searches: tst_dlqsearches.
class DiedAgainTest : public QObject, protected WatchFixture
{
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        m_told.clear();
        setUp();
    }
    void cleanup() { tearDown(); }

    void isTold();
    void inWhatTheIndexReadsWithSideEffects();
    void byMessageIdAndContent();
    void contentThatIsAmbiguous();
    void inSeveralGroups();
    void notWhatLayThereBefore();
    void whatIsSentWhileItIsOpen();
    void whatIsListedWhileTheJournalIsRead();
    void afterARestart();
    void onceForTwoWindows();
    void whatAnotherProcessSent();
    void tooLongAgo();
    void isCountedInItsRun();
    void whenTheJournalCannotBeWritten();
    void closedInTheMiddle();
    void pagesAsTheyCome();

private:
    //! Looks come too late for the test.
    static constexpr ScanIntervals byListOnly{.betweenScans = std::chrono::hours(1),
                                              .settling = std::chrono::hours(1),
                                              .reading = std::chrono::milliseconds(1),
                                              .tick = std::chrono::milliseconds(50)};
    void list(std::vector<DeadLetter> letters)
    {
        const int listed = int(letters.size());
        m_broker->setLetters(std::move(letters));
        m_session->loader().refresh();
        QTRY_COMPARE(m_session->loader().state(), LetterLoader::State::Complete);
        QCOMPARE(m_session->letters().total(), listed);
    }
    //! All that was listed has been looked at.
    void settle() { QTRY_VERIFY(follower().isIdle()); }
    void beginByList()
    {
        begin(byListOnly);
        open();
        settle();
        m_session->loader().load({});
        QTRY_COMPARE(m_session->loader().state(), LetterLoader::State::Complete);
    }
};

void DiedAgainTest::isTold()
{
    const auto id = sent(1, {.transactionId = u"dlq:1"_s, .messageId = u"m-1"_s});
    QVERIFY(id > 0);
    QVERIFY(sent(2, {.transactionId = u"dlq:2"_s}) > 0);
    beginByList();
    QCOMPARE(follower().followed(), 2);
    const auto again = dead(5, u"dlq:1"_s, 3000);
    list({again, sampleLetter(7)});
    QTRY_COMPARE(m_told.size(), size_t(1));
    const JournalEntry &what = m_told[0];
    QCOMPARE(what.id, id);
    QCOMPARE(what.letter, sampleLetter(1).key());
    QCOMPARE(what.diedAgainAt, again.failedAt);
    QCOMPARE(what.diedAs, again.key());
    QCOMPARE(follower().newErrorsOf({.entry = id}), QStringList{again.error});
    QCOMPARE(what.diedAs.transactionId, u"dlq:1"_s);
    QCOMPARE(what.diedBy, MatchedBy::TransactionId);
    QCOMPARE(follower().followed(), 1);
    // Listed again, it is the same death.
    list({again, sampleLetter(7)});
    settle();
    QCOMPARE(m_told.size(), size_t(1));
}

void DiedAgainTest::inWhatTheIndexReadsWithSideEffects()
{
    QVERIFY(sent(1, {.transactionId = u"dlq:1"_s}) > 0);
    begin(byListOnly);
    auto broker = std::make_unique<test::FakeBroker>();
    BrokerInfo info = broker->info();
    info.capabilities.reading = ReadEffect::Received;
    broker->setInfo(info);
    broker->setQueues({{.name = u"orders"_s}});
    m_session->open(std::move(broker));
    QTRY_COMPARE(m_session->state(), Session::State::Ready);
    settle();
    QVERIFY(!m_session->canReadFreely());
    const auto again = dead(5, u"dlq:1"_s, 3000);
    m_session->index().addMessages(again.address.queue, {LetterEntry::of(again)}, QDateTime::currentMSecsSinceEpoch(),
                                   true);
    QTRY_COMPARE(m_told.size(), size_t(1));
    QCOMPARE(m_told[0].diedAs, again.key());
}

void DiedAgainTest::byMessageIdAndContent()
{
    const auto first = sent(1, {.messageId = u"m-1"_s});
    const auto second = sent(2, {}); // the answer that was to tell its id was lost
    beginByList();
    auto byId = dead(5, u"new"_s, 1000);
    byId.messageId = u"m-1"_s;
    auto byContent = dead(6, u"newer"_s, 1000);
    byContent.payload = sampleLetter(2).payload;
    list({byId, byContent});
    QTRY_COMPARE(m_told.size(), size_t(2));
    QCOMPARE(m_told[0].id, first);
    QCOMPARE(m_told[0].diedBy, MatchedBy::MessageId);
    QCOMPARE(m_told[1].id, second);
    QCOMPARE(m_told[1].diedBy, MatchedBy::Content);
    QCOMPARE(await(m_journal->entry(second))->diedBy, MatchedBy::Content);
}

void DiedAgainTest::contentThatIsAmbiguous()
{
    QVERIFY(sent(1, {}) > 0);
    QVERIFY(sent(2, {.transactionId = u"dlq:2"_s}) > 0);
    beginByList();
    // Two messages of the same bytes die: which of them was sent nobody can know.
    auto one = dead(5, u"a"_s, 1000);
    auto other = dead(6, u"b"_s, 1000);
    one.payload = other.payload = sampleLetter(1).payload;
    // And the bytes of what has an id tell nothing.
    auto alike = dead(7, u"c"_s, 1000);
    alike.payload = sampleLetter(2).payload;
    list({one, alike});
    QTRY_COMPARE(m_told.size(), size_t(1));
    m_told.clear();
    QVERIFY(sent(3, {}) > 0);
    QVERIFY(sent(4, {}) > 0);
    one.payload = sampleLetter(3).payload;
    QTRY_COMPARE(follower().followed(), 3);
    DeadLetter sameAgain = sampleLetter(8);
    sameAgain.payload = sampleLetter(3).payload;
    JournalEntry entry{.broker = brokerName()};
    const auto id = await(test::claimEntry(m_journal.get(), entry, sameAgain));
    QVERIFY(await(test::releaseEntry(m_journal.get(), *id, Step::Done)));
    QTRY_COMPARE(follower().followed(), 4);
    list({one, other, alike});
    settle();
    QCOMPARE(m_told.size(), size_t(0));
}

void DiedAgainTest::inSeveralGroups()
{
    QVERIFY(sent(1, {.transactionId = u"dlq:1"_s}) > 0);
    beginByList();
    std::vector<DeadLetter> letters;
    for (const QString &group : {u"billing"_s, u"mail"_s, u"search"_s}) {
        letters.push_back(dead(5, u"dlq:1"_s, 1000));
        letters.back().address.group = group;
    }
    list(letters);
    settle();
    QCOMPARE(m_told.size(), size_t(1));
    QCOMPARE(m_told[0].diedAs.group, u"billing"_s);
    QCOMPARE(follower().followed(), 0);
}

void DiedAgainTest::notWhatLayThereBefore()
{
    QVERIFY(sent(1, {.transactionId = u"dlq:1"_s}) > 0);
    beginByList();
    auto elsewhere = dead(6, u"dlq:1"_s, 1000);
    elsewhere.address.queue = u"emails"_s;
    auto older = dead(5, u"dlq:1"_s);
    older.failedAt = sampleLetter(1).key().failedAt - 1;
    list({older, elsewhere, sampleLetter(1)});
    settle();
    QVERIFY(m_told.empty());
    QCOMPARE(follower().followed(), 1);
}

void DiedAgainTest::whatIsSentWhileItIsOpen()
{
    beginByList();
    QCOMPARE(follower().followed(), 0);
    QVERIFY(sent(1, {.transactionId = u"dlq:1"_s}, RedriveAction::Republish) > 0);
    // At once: what the journal tells is read before the letters are compared.
    list({dead(5, u"dlq:1"_s)});
    QTRY_COMPARE(m_told.size(), size_t(1));
}

void DiedAgainTest::whatIsListedWhileTheJournalIsRead()
{
    ScanIntervals pace = byListOnly;
    pace.reading = pace.tick = std::chrono::hours(1);
    begin(pace);
    settle(); // before the first list, which schedules a reading for an hour later
    open();
    m_session->loader().load({});
    QTRY_COMPARE(m_session->loader().state(), LetterLoader::State::Complete);
    QVERIFY(sent(1, {.transactionId = u"dlq:1"_s}) > 0);
    const auto gate = std::make_shared<QSemaphore>();
    auto held = callJournal(&*m_journal, [gate](JournalFile &) {
        gate->acquire();
        return Result<void>();
    });
    list({sampleLetter(7)}); // begins the reading, which waits at the gate
    list({dead(5, u"dlq:1"_s)});
    gate->release();
    QVERIFY(await(std::move(held)));
    QTRY_VERIFY(await(m_journal->entries())->front().diedAgainAt); // the next reading announces it
}

void DiedAgainTest::afterARestart()
{
    const auto id = sent(1, {.transactionId = u"dlq:1"_s});
    QVERIFY(sent(2, {.transactionId = u"dlq:2"_s}) > 0);
    beginByList();
    list({dead(5, u"dlq:1"_s)});
    QTRY_COMPARE(m_told.size(), size_t(1));
    close();
    m_told.clear();
    beginByList();
    QCOMPARE(follower().followed(), 1);
    list({dead(6, u"dlq:2"_s), dead(5, u"dlq:1"_s)});
    QTRY_COMPARE(m_told.size(), size_t(1));
    QVERIFY(m_told[0].id != id);
}

void DiedAgainTest::onceForTwoWindows()
{
    for (int i = 0; i < 20; ++i)
        QVERIFY(sent(i, {.transactionId = u"dlq:%1"_s.arg(i)}) > 0);
    beginByList();
    // A second window on the same journal and broker.
    Journal journal(m_journal->file());
    Session session(m_session->profile(), journal, &m_pool);
    RepeatFailureTracker other(session, journal, byListOnly);
    QSignalSpy others(&other, &RepeatFailureTracker::diedAgain);
    std::vector<DeadLetter> letters;
    for (int i = 0; i < 20; ++i)
        letters.push_back(dead(i, u"dlq:%1"_s.arg(i)));
    auto broker = std::make_unique<test::FakeBroker>();
    broker->setLetters(letters);
    session.open(std::unique_ptr<Broker>(std::move(broker)));
    session.loader().load({});
    list(letters);
    settle();
    QTRY_VERIFY(other.isIdle());
    QTRY_COMPARE(m_told.size() + size_t(others.count()), size_t(20));
    QTRY_VERIFY(follower().isIdle() && other.isIdle());
    QVERIFY(await(m_journal->followed(brokerName(), 0))->empty());
    QCOMPARE(m_told.size() + size_t(others.count()), size_t(20));
}

void DiedAgainTest::whatAnotherProcessSent()
{
    beginByList();
    Journal process(m_journal->file());
    const auto id = await(test::claimEntry(&process, {.broker = brokerName()}, sampleLetter(1)));
    QVERIFY(await(test::releaseEntry(&process, *id, Step::Done, {}, {.transactionId = u"dlq:1"_s})));
    QTRY_COMPARE(follower().followed(), 1);
    list({dead(5, u"dlq:1"_s)});
    QTRY_COMPARE(m_told.size(), size_t(1));
}

void DiedAgainTest::tooLongAgo()
{
    constexpr EpochMs day = 86'400'000;
    QVERIFY(sent(1, {.transactionId = u"dlq:1"_s}, RedriveAction::Replay, 0, 7 * day + 1000) > 0);
    QVERIFY(sent(2, {.transactionId = u"dlq:2"_s}, RedriveAction::Replay, 0, 6 * day) > 0);
    beginByList();
    QCOMPARE(follower().followed(), 1);
    list({dead(5, u"dlq:1"_s), dead(6, u"dlq:2"_s)});
    settle();
    QCOMPARE(m_told.size(), size_t(1));
    QCOMPARE(m_told[0].diedAs.transactionId, u"dlq:2"_s);
}

void DiedAgainTest::isCountedInItsRun()
{
    const auto run = await(m_journal->beginRun({.broker = brokerName()}));
    for (int i = 0; i < 3; ++i)
        QVERIFY(sent(i, {.transactionId = u"dlq:%1"_s.arg(i)}, RedriveAction::Replay, *run) > 0);
    beginByList();
    list({dead(5, u"dlq:1"_s), dead(6, u"dlq:2"_s)});
    QTRY_COMPARE(m_told.size(), size_t(2));
    QCOMPARE(m_told[0].run, *run);
    QCOMPARE(await(m_journal->runs())->front().diedAgain, 2);
}

void DiedAgainTest::whenTheJournalCannotBeWritten()
{
    DLO_SKIP_ON_WINDOWS("An open file cannot be renamed");
    QVERIFY(sent(1, {.transactionId = u"dlq:1"_s}) > 0);
    beginByList();
    const QString aside = m_journal->file() + u"-moved"_s;
    QVERIFY(QFile::rename(m_journal->file(), aside)); // the journal refuses to write into it
    list({dead(5, u"dlq:1"_s)});
    settle();
    QVERIFY(m_told.empty());
    QVERIFY(QFile::rename(aside, m_journal->file()));
    QVERIFY(await(m_journal->ready()));
    list({dead(5, u"dlq:1"_s)});
    QTRY_COMPARE(m_told.size(), size_t(1));
}

//! At every moment.
void DiedAgainTest::closedInTheMiddle()
{
    for (int i = 0; i < 300; ++i)
        QVERIFY(sent(i, {.transactionId = u"dlq:%1"_s.arg(i)}) > 0);
    std::vector<DeadLetter> letters;
    for (int i = 0; i < 300; ++i)
        letters.push_back(dead(i, u"dlq:%1"_s.arg(i)));
    for (int turns = 0; turns < 40; ++turns) {
        begin(byListOnly);
        open(letters);
        m_session->loader().load({});
        for (int i = 0; i < turns; ++i)
            QCoreApplication::processEvents();
        close();
    }
    begin(byListOnly);
    open(letters);
    m_session->loader().load({});
    QTRY_VERIFY(follower().isIdle() && follower().followed() == 0);
    QVERIFY(m_told.size() <= size_t(300));
    QVERIFY(await(m_journal->followed(brokerName(), 0))->empty());
}

//! Before the list is whole, and each letter once.
void DiedAgainTest::pagesAsTheyCome()
{
    QVERIFY(sent(1, {.transactionId = u"dlq:1"_s}) > 0);
    QVERIFY(sent(2, {.transactionId = u"dlq:2"_s}) > 0);
    begin(byListOnly);
    open();
    QTRY_VERIFY(follower().isIdle());
    std::vector<DeadLetter> letters;
    for (int i = 10; i < 20; ++i)
        letters.push_back(dead(i, i == 10 ? u"dlq:1"_s : i == 19 ? u"dlq:2"_s : QString::number(i)));
    m_broker->setLetters(letters);
    m_broker->setPageSize(5);
    m_broker->pages.hold();
    m_session->loader().load({.queue = u"orders"_s});
    m_broker->pages.release();
    QTRY_COMPARE(m_told.size(), size_t(1));
    QCOMPARE(m_told[0].diedAs.transactionId, u"dlq:1"_s);
    QCOMPARE(m_session->loader().state(), LetterLoader::State::Loading);
    m_broker->openAll();
    QTRY_COMPARE(m_told.size(), size_t(2));
}

QTEST_GUILESS_MAIN(DiedAgainTest)
#include "tst_repeatfailures.moc"
