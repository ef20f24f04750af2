// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journalfixture.h"

#include "journal/entries/letterrecord.h"
#include "support/journalsteps.h"
#include "journal/trash/journalarchive.h"

#include <QSignalSpy>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::await;
using test::peek;
using test::sampleLetter;

//! What was sent is followed, and what died again is remembered.
class JournalDiedTest : public QObject, protected test::JournalFixture
{
    Q_OBJECT
private Q_SLOTS:
    void init()
    {
        setUp();
        m_journal = std::make_unique<Journal>(m_file);
    }
    void cleanup()
    {
        m_journal.reset();
        tearDown();
    }
    void whatIsFollowed_data();
    void whatIsFollowed();
    void onlyOfTheBrokerAndSince();
    void inPieces();
    void contentOfWhatWasSent();
    void diesOnce();
    void onceForTwoWindows();
    void isKeptOverARestart();
    void anyLetterIsReadBack();
    void isCountedInItsRun();
    void whenTheFileCannotBeWritten();
    void manyAreFollowed();

private:
    qint64 act(int number, RedriveAction action, Step step, qint64 run = 0)
    {
        JournalEntry wanted = entry(action);
        wanted.run = run;
        wanted.removesOriginal = action != RedriveAction::Push;
        const auto id = await(test::claimEntry(m_journal.get(), wanted, sampleLetter(number)));
        if (!id)
            return 0;
        const bool ended = step == Step::Planned
            || (step == Step::Sending && await(test::advanceEntry(m_journal.get(), *id, step)))
            || (step != Step::Sending
                && await(test::releaseEntry(m_journal.get(), *id, step, {}, {u"new-%1"_s.arg(number), u"m"_s})));
        return ended ? *id : 0;
    }
    std::vector<JournalEntry> followed(EpochMs since = 0, FollowedPlace after = {})
    {
        auto found = await(m_journal->followed(entry().broker, since, after));
        return found ? *std::move(found) : std::vector<JournalEntry>();
    }

    std::unique_ptr<Journal> m_journal;
};

void JournalDiedTest::whatIsFollowed_data()
{
    QTest::addColumn<RedriveAction>("action");
    QTest::addColumn<Step>("step");
    QTest::addColumn<bool>("is");
    using enum RedriveAction;
    QTest::newRow("replayed") << Replay << Step::Done << true;
    QTest::newRow("republished") << Republish << Step::Done << true;
    QTest::newRow("pushed") << Push << Step::Done << true;
    QTest::newRow("sent, not removed") << Republish << Step::Sent << true;
    QTest::newRow("sent, being removed") << Republish << Step::Removing << true;
    QTest::newRow("deleted") << Remove << Step::Done << false;
    QTest::newRow("being deleted") << Remove << Step::Removing << false;
    QTest::newRow("planned") << Republish << Step::Planned << false;
    QTest::newRow("sending") << Republish << Step::Sending << false;
    QTest::newRow("unknown") << Replay << Step::Unknown << false;
    QTest::newRow("failed") << Replay << Step::Failed << false;
    QTest::newRow("refused") << Replay << Step::Refused << false;
    QTest::newRow("gone") << Replay << Step::Gone << false;
    QTest::newRow("there already") << Republish << Step::Duplicate << false;
}

void JournalDiedTest::whatIsFollowed()
{
    QFETCH(RedriveAction, action);
    QFETCH(Step, step);
    QFETCH(bool, is);
    const auto id = act(1, action, step);
    QVERIFY(id > 0);
    const auto found = followed();
    QCOMPARE(found.size(), size_t(is ? 1 : 0));
    if (!is)
        return;
    QCOMPARE(found[0].id, id);
    QCOMPARE(found[0].letter, sampleLetter(1).key());
    QCOMPARE(found[0].newTransactionId, u"new-1"_s);
    QVERIFY(!found[0].diedAgainAt);
    QVERIFY(await(m_journal->noteDiedAgain(id, sampleLetter(2).key(), 5)).value());
    QVERIFY(followed().empty());
}

void JournalDiedTest::onlyOfTheBrokerAndSince()
{
    QVERIFY(act(1, RedriveAction::Replay, Step::Done) > 0);
    JournalEntry other = entry();
    other.broker = u"queen http://elsewhere"_s;
    const auto id = await(test::claimEntry(m_journal.get(), other, sampleLetter(1)));
    QVERIFY(await(test::releaseEntry(m_journal.get(), *id, Step::Done)));
    QCOMPARE(followed().size(), size_t(1));
    QCOMPARE(await(m_journal->followed(other.broker, 0))->front().id, *id);
    const EpochMs begun = followed()[0].at;
    QCOMPARE(followed(begun).size(), size_t(1));
    QVERIFY(followed(begun + 1).empty());
    QVERIFY(await(m_journal->followed({}, 0))->empty());
}

void JournalDiedTest::inPieces()
{
    for (int i = 0; i < 5; ++i)
        QVERIFY(act(i, RedriveAction::Replay, Step::Done) > 0);
    QVERIFY(peek(m_file, u"UPDATE entries SET changed_at=at+CASE id WHEN 2 THEN 3600000 ELSE 7 END, at=at-1000"_s)
                .isEmpty());
    // The one that changed last is the last, and what changed at the same moment has an order.
    auto all = followed();
    QCOMPARE(all.size(), size_t(5));
    QCOMPARE(all.back().id, 2);
    QCOMPARE(followed(0, {all[2].changedAt, all[2].id}).front().id, all[3].id);
    QVERIFY(followed(0, {all[4].changedAt, all[4].id}).empty());
    QCOMPARE(followed(0, {all[0].changedAt - 1, 999}).size(), size_t(5));
}

//! Of a replay the letter's own bytes, of a push what was pushed; equal ones are equal, and nothing tells them.
void JournalDiedTest::contentOfWhatWasSent()
{
    QVERIFY(act(1, RedriveAction::Replay, Step::Done) > 0);
    JournalEntry wanted = entry();
    wanted.payload = sampleLetter(1).payload.bytes();
    auto id = await(test::claimEntry(m_journal.get(), wanted, sampleLetter(2)));
    QVERIFY(await(test::releaseEntry(m_journal.get(), *id, Step::Done)));
    wanted.payload = "edited";
    id = await(test::claimEntry(m_journal.get(), wanted, sampleLetter(3)));
    QVERIFY(await(test::releaseEntry(m_journal.get(), *id, Step::Done)));
    const auto found = followed();
    QCOMPARE(found.size(), size_t(3));
    QCOMPARE(found[0].contentHash.size(), 32);
    QCOMPARE(found[0].contentHash, found[1].contentHash);
    QVERIFY(!found[2].contentHash.isEmpty());
    QVERIFY(found[2].contentHash != found[0].contentHash);
}

void JournalDiedTest::diesOnce()
{
    const auto id = act(1, RedriveAction::Replay, Step::Done);
    const EpochMs changed = await(m_journal->entry(id))->changedAt;
    QSignalSpy spy(m_journal.get(), &Journal::changed);
    QCOMPARE(await(m_journal->noteDiedAgain(id, sampleLetter(2).key(), changed + 5, MatchedBy::MessageId)), true);
    QCOMPARE(spy.count(), 1);
    // In another group too: that is no second death of the entry.
    QCOMPARE(await(m_journal->noteDiedAgain(id, sampleLetter(2, u"orders"_s, u"mail"_s).key(), 9)), false);
    const auto kept = await(m_journal->entry(id));
    QVERIFY(kept);
    QCOMPARE(kept->diedAgainAt, std::optional<EpochMs>(changed + 5));
    QCOMPARE(kept->diedAs, sampleLetter(2).key());
    QCOMPARE(kept->diedBy, MatchedBy::MessageId);
    QCOMPARE(kept->changedAt, changed);
    QCOMPARE(await(JournalArchive(*m_journal).cameOf(entry().broker, sampleLetter(2).key())).value()->id, id);
    QVERIFY(!await(JournalArchive(*m_journal).cameOf(entry().broker, sampleLetter(1).key())).value());
    DeadLetter inAnotherGroup = sampleLetter(4, u"orders"_s, u"mail"_s);
    inAnotherGroup.transactionId = u"new-1"_s;
    QVERIFY(
        !await(JournalArchive(*m_journal).cameOf(entry().broker, inAnotherGroup.key())).value()); // it failed before
    inAnotherGroup.failedAt = changed;
    QCOMPARE(await(JournalArchive(*m_journal).cameOf(entry().broker, inAnotherGroup.key())).value()->id, id);
    inAnotherGroup.address.queue = u"emails"_s;
    QVERIFY(!await(JournalArchive(*m_journal).cameOf(entry().broker, inAnotherGroup.key())).value());
    QVERIFY(!await(JournalArchive(*m_journal).cameOf(u"another"_s, sampleLetter(2).key())).value());
    QCOMPARE(await(m_journal->noteDiedAgain(id + 1, sampleLetter(2).key(), 5)), false); // there is none
    QCOMPARE(await(m_journal->entry(id + 1)).error().code, u"no-entry"_s);
    // The broker may not tell when.
    const auto other = act(3, RedriveAction::Replay, Step::Done);
    QCOMPARE(await(m_journal->noteDiedAgain(other, sampleLetter(2).key(), 0)), true);
    QCOMPARE(await(m_journal->entry(other))->diedAgainAt, std::optional<EpochMs>(0));
    QVERIFY(followed().empty());
}

void JournalDiedTest::onceForTwoWindows()
{
    const auto id = act(1, RedriveAction::Replay, Step::Done);
    Journal window(m_file);
    int news = 0;
    auto mine = m_journal->noteDiedAgain(id, sampleLetter(2).key(), 5);
    auto others = window.noteDiedAgain(id, sampleLetter(3).key(), 6);
    news += await(std::move(mine)).value_or(false) ? 1 : 0;
    news += await(std::move(others)).value_or(false) ? 1 : 0;
    QCOMPARE(news, 1);
    QVERIFY(await(window.followed(entry().broker, 0))->empty());
}

void JournalDiedTest::isKeptOverARestart()
{
    const auto id = act(1, RedriveAction::Republish, Step::Done);
    QCOMPARE(await(m_journal->noteDiedAgain(id, sampleLetter(2).key(), 5, MatchedBy::Content)), true);
    m_journal = std::make_unique<Journal>(m_file);
    const auto entries = await(m_journal->entries());
    QCOMPARE(entries->front().diedAs, sampleLetter(2).key());
    QCOMPARE(entries->front().diedBy, MatchedBy::Content);
    QCOMPARE(await(m_journal->noteDiedAgain(id, sampleLetter(3).key(), 6)), false);
}

void JournalDiedTest::anyLetterIsReadBack()
{
    LetterKey key{.rowId = u"a/b"_s,
                  .queue = u"queue %2F with / and 100 %"_s,
                  .transactionId = u"\u00e4\n\U0001f4e8"_s,
                  .group = u""_s,
                  .failedAt = -5};
    QCOMPARE(readLetterKey(key.toString()), key);
    QCOMPARE(readLetterKey(LetterKey().toString()), LetterKey());
    QVERIFY(!readLetterKey({}));
    QVERIFY(!readLetterKey(u"a/b/c/d/e"_s));
    QVERIFY(!readLetterKey(u"a/b/c/d/e/then"_s));
    QVERIFY(!readLetterKey(u"a/b/c/d/e/1/2"_s));
    const auto id = act(1, RedriveAction::Replay, Step::Done);
    QVERIFY(await(m_journal->noteDiedAgain(id, key, key.failedAt)).value());
    QCOMPARE(await(m_journal->entry(id))->diedAs, key);
}

void JournalDiedTest::isCountedInItsRun()
{
    const auto run = await(m_journal->beginRun({.broker = entry().broker, .name = u"a plan"_s}));
    const auto other = await(m_journal->beginRun({.broker = entry().broker}));
    QVERIFY(run && other);
    std::vector<qint64> ids;
    for (int i = 0; i < 4; ++i)
        ids.push_back(act(i, RedriveAction::Replay, Step::Done, *run));
    QVERIFY(act(7, RedriveAction::Replay, Step::Done, *other) > 0);
    const auto alone = act(8, RedriveAction::Replay, Step::Done);
    const auto diedOf = [this](qint64 id) {
        const auto runs = await(m_journal->runs());
        const auto found = std::ranges::find(*runs, id, &RunRecord::id);
        return found == runs->end() ? qint64(-1) : found->diedAgain;
    };
    QCOMPARE(diedOf(*run), 0);
    for (const qint64 id : {ids[1], ids[3], ids[3], alone})
        QVERIFY(await(m_journal->noteDiedAgain(id, sampleLetter(9).key(), 5)));
    QCOMPARE(diedOf(*run), 2);
    QCOMPARE(diedOf(*other), 0);
    const auto died = await(m_journal->diedOfRun(*run));
    QCOMPARE(died->size(), 2);
    QCOMPARE(died->value(sampleLetter(1).key()), sampleLetter(9).key());
    QVERIFY(await(m_journal->diedOfRun(*other))->isEmpty());
    QVERIFY(await(m_journal->diedOfRun(0))->isEmpty());
    QCOMPARE(await(m_journal->leaveRun(*run)).has_value(), true);
    QCOMPARE(await(m_journal->takeOverRun(*run))->diedAgain, 2);
}

void JournalDiedTest::whenTheFileCannotBeWritten()
{
    if (!test::FullDisk::isPossible())
        QSKIP("cannot be simulated here");
    const auto id = act(1, RedriveAction::Replay, Step::Done);
    {
        const test::FullDisk full;
        QCOMPARE(await(m_journal->noteDiedAgain(id, sampleLetter(2).key(), 5)).error().code, u"journal"_s);
    }
    QCOMPARE(followed().size(), size_t(1));
    QCOMPARE(await(m_journal->noteDiedAgain(id, sampleLetter(2).key(), 5)), true);
}

void JournalDiedTest::manyAreFollowed()
{
    QVERIFY(act(1, RedriveAction::Replay, Step::Done) > 0);
    const auto columns = u"at, changed_at, broker, connection, connection_name, action, step, letter_key, to_queue, "
                         "to_partition, new_transaction_id, note, removes_original, letter, payload_kept, "
                         "sent_payload_kept"_s;
    QVERIFY(peek(m_file,
                 u"WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i+1 FROM n WHERE i<2500) INSERT INTO "
                 "entries (%1) SELECT %1 FROM entries, n"_s.arg(columns))
                .isEmpty());
    FollowedPlace place;
    std::vector<size_t> sizes;
    QSet<qint64> ids;
    for (auto page = followed(); !page.empty(); page = followed(0, place)) {
        sizes.push_back(page.size());
        place = {page.back().changedAt, page.back().id};
        for (const JournalEntry &each : page)
            ids.insert(each.id);
    }
    QCOMPARE(sizes, (std::vector<size_t>{Journal::followedAtOnce, Journal::followedAtOnce, 501}));
    QCOMPARE(ids.size(), 2501);
}

QTEST_GUILESS_MAIN(JournalDiedTest)
#include "tst_journaldied.moc"
