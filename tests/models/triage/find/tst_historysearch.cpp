// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/find/historysearch.h"

#include "journal/entries/entryfate.h"
#include "journal/entries/journalrescues.h"
#include "journal/journalworker.h"
#include "journal/marks/journalmarks.h"
#include "models/journal/archivefixture.h"
#include "redrive/verification/verificationstore.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::await;
using test::sampleLetter;

class HistorySearchTest : public QObject, test::ArchiveFixture
{
    Q_OBJECT

    std::unique_ptr<HistorySearch> m_search;
    std::map<qint64, FindHit> m_hits;
    HistoryCoverage m_coverage;
    qsizetype m_changes = 0; //!< of the latest read

    void take(const HistoryMatches &page)
    {
        for (const FindHit &hit : page.hits)
            m_hits[hit.action->entry] = hit;
        for (const qint64 entry : page.withdrawn)
            m_hits.erase(entry);
        m_changes += std::ssize(page.hits) + page.withdrawn.size();
        m_coverage = page.coverage;
    }
    void update()
    {
        m_changes = 0;
        QVERIFY(await(m_search->read([this](const HistoryMatches &page) { take(page); })));
    }
    void search(const QString &text, const HistorySearch::Options &options = {})
    {
        const auto query = FindQuery::parse(text, QDateTime::currentDateTimeUtc());
        QVERIFY(query);
        m_hits.clear();
        m_search = std::make_unique<HistorySearch>(m_journal.get(), *query, options);
        update();
    }
    FindAction actionOf(qint64 id) { return m_hits.contains(id) ? *m_hits[id].action : FindAction(); }
    void execute(const QString &sql)
    {
        QVERIFY(await(callJournal(m_journal.get(), [sql](JournalFile &file) { return file.query(sql).result(); })));
    }
    //! Repeats the first entry under other row IDs.
    void multiply(int count)
    {
        execute(u"WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i+1 FROM n WHERE i<%1) "
                "INSERT INTO entries (letter_key, %2) SELECT i||letter_key, %2 FROM entries, n WHERE id=1"_s.arg(
                    QString::number(count),
                    u"at, changed_at, broker, connection, connection_name, action, step, to_queue, to_partition, "
                    "new_transaction_id, note, removes_original, letter, payload_kept, payload, sent_payload_kept"_s));
    }
    MissingMessage missing(const QString &id, const QString &group = {})
    {
        return await(lookUpMissing(m_journal.get(), entry().broker, u"orders"_s, group, id)).value();
    }

private Q_SLOTS:
    void init() { setUp(); }
    void cleanup()
    {
        m_search.reset();
        tearDown();
    }

    void eachStepHasItsFate()
    {
        using enum RedriveAction;
        struct Case
        {
            RedriveAction action;
            Step step;
            FindState state = FindState::NotFound;
            std::optional<LetterFate> fate = std::nullopt;
            bool isUnknown = false;
            QString note = {};
            bool removesOriginal = true;
        };
        const std::vector<Case> cases{
            {Replay, Step::Done, FindState::Redriven, LetterFate::Redriven},
            {Replay, Step::Unknown, FindState::Redriven, LetterFate::Redriven, true},
            {Replay, Step::Gone, FindState::Redriven, LetterFate::Redriven, true, u"gone-unproven"_s},
            {Replay, Step::Gone, FindState::NotFound, LetterFate::Gone},
            {Republish, Step::Planned},
            {Republish, Step::Refused},
            {Republish, Step::Failed},
            {Republish, Step::Sending, FindState::Redriven, LetterFate::Redriven, true},
            {Republish, Step::Sent, FindState::Redriven, LetterFate::Copied},
            {Republish, Step::Removing, FindState::Redriven, LetterFate::Copied},
            {Republish, Step::Done, FindState::Redriven, LetterFate::Redriven},
            {Republish, Step::Done, FindState::Redriven, LetterFate::Copied, false, {}, false},
            {Republish, Step::Duplicate, FindState::Redriven, LetterFate::Duplicate},
            {Republish, Step::Unknown, FindState::Redriven, LetterFate::Redriven, true, u"saved-copy"_s},
            {Republish, Step::Gone, FindState::Deleted, LetterFate::Rescued, false, u"saved-copy"_s},
            {Remove, Step::Done, FindState::Deleted, LetterFate::Deleted},
            {Remove, Step::Removing, FindState::Deleted, LetterFate::Deleted, true},
            {Remove, Step::Unknown, FindState::Deleted, LetterFate::Deleted, true},
            {Remove, Step::Gone, FindState::NotFound, LetterFate::Gone},
            {Push, Step::Done, FindState::Redriven, LetterFate::Redriven, false, {}, false},
        };
        search(u"/version = 7"_s);
        for (int number = 0; const Case &each : cases) {
            JournalEntry wanted = entry(each.action);
            wanted.removesOriginal = each.removesOriginal;
            const qint64 id = act(sampleLetter(++number), wanted, each.step, each.note);
            QVERIFY(id > 0);
            update();
            QCOMPARE(m_changes, each.fate ? 1 : 0);
            QVERIFY2(actionOf(id).fate == each.fate && actionOf(id).isOutcomeUnknown == each.isUnknown,
                     QByteArray::number(number).constData());
            QVERIFY(!each.fate || m_hits[id].state == each.state);
            QVERIFY(!each.isUnknown || !actionOf(id).verification);
        }
    }

    void matchesTheOriginalAndTheCopy()
    {
        JournalEntry fixed = entry();
        fixed.payload = R"({"orderId":"ORD-8812"})"_ba;
        const qint64 id = act(sampleLetter(8812), fixed, Step::Done);
        QVERIFY(removed(sampleLetter(5)) > 0);
        for (const QString &text :
             {u"/orderId = 8812"_s, u"/orderId = ORD-8812"_s, u"fix-1"_s, u"8812\nORD-8812\n9999"_s}) {
            search(text);
            QCOMPARE(m_hits.size(), 1U);
            QCOMPARE(m_hits[id].key, sampleLetter(8812).key());
        }
        QCOMPARE(std::ranges::count(m_hits[id].matches, false, &FieldMatch::isNear), 2);
        search(u"ord-8812\nord-9999"_s);
        QVERIFY(m_hits.size() == 1 && m_hits[id].matches.at(0).isNear);
        search(u"8812"_s, {.brokers = QSet{u"another"_s}});
        QVERIFY(m_hits.empty());
    }

    void aSiblingSharesTheFateOfItsMessage()
    {
        DeadLetter sibling = sampleLetter(1, u"orders"_s, u"audit"_s);
        sibling.rowId = u"sibling"_s;
        DeadLetter other = sibling;
        other.rowId = u"other"_s;
        other.payload = Slice::of(R"({"orderId":2})"_ba);
        const qint64 id = act(sampleLetter(1), entry(), Step::Planned);
        QVERIFY(await(m_journal->prepareRemoval(id, {{sibling}, {other, true, true}})));
        QVERIFY(await(test::releaseEntry(m_journal.get(), id, Step::Done)));
        search(u"/orderId > 0"_s);
        QCOMPARE(m_hits.size(), 3U);
        for (const auto &[number, hit] : m_hits)
            QCOMPARE(hit.action->fate, hit.key == other.key() ? LetterFate::DeletedAlong : LetterFate::Redriven);
    }

    void aRestoreOrReopenUndoesADelete()
    {
        const DeadLetter restored = sampleLetter(1, u"orders.dlq"_s, {});
        const qint64 deleted = removed(restored, u"test order"_s);
        const qint64 discarded = removed(sampleLetter(2));
        const qint64 redriven = act(sampleLetter(3), entry(), Step::Done);
        search(u"/version = 7"_s);
        QCOMPARE(actionOf(deleted).reason, u"test order"_s);
        QVERIFY(actionOf(deleted).isInTrash);
        JournalEntry push = entry(RedriveAction::Push);
        push.to = {u"orders.dlq"_s};
        const qint64 pushed = act(restored, push, Step::Done);
        const auto marks = handledMarks(*m_journal, entry().broker)->logMarks(u"cluster"_s);
        for (const int number : {2, 3})
            QVERIFY(await(marks->reopen({.log = u"log"_s, .offset = number}, sampleLetter(number).key())));
        update();
        QVERIFY(!m_hits.contains(deleted));
        QCOMPARE(actionOf(pushed).fate, LetterFate::Restored);
        QCOMPARE(actionOf(discarded).fate, LetterFate::Reopened);
        QCOMPARE(actionOf(redriven).fate, LetterFate::Copied);
    }

    void aRescueIsNeverACertainDelete()
    {
        const auto log = journalRescues(*m_journal, [] { return entry(); }, [] { return true; });
        const qint64 id = await(log->save(sampleLetter(1))).value();
        search(u"/orderId = 1"_s);
        QCOMPARE(actionOf(id).fate, LetterFate::Rescued);
        QVERIFY(actionOf(id).isOutcomeUnknown && actionOf(id).reason.isEmpty());
        QVERIFY(await(log->finish(id, RescueLog::Outcome::Renewed).then([] { return true; })));
        update();
        QVERIFY(m_hits.empty());
    }

    void eachMessageOfARunHasItsOwnVerification()
    {
        JournalEntry fixed = entry();
        RedriveCounts counts;
        counts.set(RowState::Done, 2);
        fixed.run = await(m_journal->beginRun({.broker = fixed.broker, .action = fixed.action})).value();
        fixed.payload = R"({"version":3})"_ba;
        const qint64 held = act(sampleLetter(1), fixed, Step::Done);
        const qint64 failed = act(sampleLetter(2), fixed, Step::Done);
        QVERIFY(await(m_journal->noteRun(fixed.run, RunRecord::State::Ended, counts)));
        execute(u"INSERT INTO run_notes VALUES (%1, '[]', 0, 'steps', '/version: 3')"_s.arg(fixed.run));
        search(u"/version = 7"_s);
        QCOMPARE(actionOf(held).run, fixed.run);
        QCOMPARE(actionOf(held).fix, u"/version: 3"_s);
        QCOMPARE(actionOf(held).verification, Verification::State::Waiting);

        const EpochMs now = QDateTime::currentMSecsSinceEpoch();
        QVERIFY(await(m_journal->noteDiedAgain(failed, sampleLetter(9).key(), now)));
        const verificationstore::Record record{
            {.run = fixed.run}, {.reason = Verification::Reason::None, .at = now}, now};
        QVERIFY(await(callJournal(m_journal.get(), verificationstore::write, record)));
        update();
        QCOMPARE(actionOf(held).verification, Verification::State::Held);
        QCOMPARE(actionOf(failed).verification, Verification::State::FailedAgain);
        QCOMPARE(actionOf(failed).failedAgainAs, sampleLetter(9).key());

        search(u"/version = 7"_s, {.masksFor = [](const QString &) { return MaskRules({u"/version"_s}, {}); }});
        QCOMPARE(actionOf(held).fix, u"Payload changed"_s);
        QVERIFY(!m_hits[held].matches.at(0).excerpt.contains(u'7'));
    }

    void countsWhatItCannotTest()
    {
        QVERIFY(await(m_archive->empty({removed(sampleLetter(1))})));
        DeadLetter secret = sampleLetter(2);
        secret.protection = Protection::DecryptedByBroker;
        removed(secret);
        DeadLetter binary = sampleLetter(3);
        binary.payload = Slice::of("\xff\xff\xfe\x07"_ba);
        removed(binary);
        removed(sampleLetter(4));
        act({.address = {.queue = u"orders"_s}}, entry(RedriveAction::Purge), Step::Done);
        act({.address = {.queue = u"mails"_s}}, entry(RedriveAction::Purge), Step::Refused);
        act({.address = {.queue = u"mails"_s}}, entry(RedriveAction::MoveAll), Step::Done);
        search(u"/orderId = 2"_s);
        QVERIFY(m_hits.empty());
        QCOMPARE(m_coverage, (HistoryCoverage{4, 1, 1, 1, 1, 1}));
    }

    void followsAMessageWhosePayloadIsNotKept()
    {
        DeadLetter secret = sampleLetter(2);
        secret.protection = Protection::DecryptedByBroker;
        search(u"/orderId = 2"_s);
        m_search->follow({{.broker = entry().broker, .key = secret.key(), .matches = {{.field = u"/orderId"_s}}}});
        const qint64 first = act(secret, entry(), Step::Sending);
        update();
        QVERIFY(actionOf(first).isOutcomeUnknown && actionOf(first).isInProgress);
        QVERIFY(await(test::releaseEntry(m_journal.get(), first, Step::Failed)));
        const qint64 second = act(secret, entry(), Step::Done);
        update();
        QCOMPARE(m_hits.size(), 1U);
        QCOMPARE(actionOf(second).fate, LetterFate::Redriven);
        QCOMPARE(m_hits[second].matches.at(0).field, u"/orderId"_s);
        QCOMPARE(m_coverage.untested(), 0);
    }

    void seesTheChangesOfAnotherProcess()
    {
        const qint64 id = act(sampleLetter(1), entry(), Step::Done);
        search(u"/orderId = 1"_s);
        update();
        QCOMPARE(m_changes, 0);
        Journal other(m_file);
        QVERIFY(await(other.noteDiedAgain(id, sampleLetter(9).key(), 1)));
        update();
        QCOMPARE(actionOf(id).verification, Verification::State::FailedAgain);
    }

    void continuesAfterACancel()
    {
        search(u"/orderId = 1"_s);
        removed(sampleLetter(1));
        multiply(249);
        std::stop_source stop;
        const auto stopped = await(m_search->read(
            [&](const HistoryMatches &page) {
                take(page);
                stop.request_stop();
            },
            stop.get_token()));
        QCOMPARE(stopped.error().kind, ErrorKind::Cancelled);
        QVERIFY(m_hits.size() < 250);
        update();
        QCOMPARE(m_hits.size(), 250U);
        QCOMPARE(m_coverage.searched, 250);

        removed(sampleLetter(2));
        auto abandoned = m_search->read([](const HistoryMatches &) { QFAIL("The search no longer exists."); });
        m_search.reset();
        QCOMPARE(await(std::move(abandoned)).error().kind, ErrorKind::Cancelled);
    }

    void looksUpAMissingMessage()
    {
        removed(sampleLetter(1));
        multiply(5100);
        DeadLetter letter = sampleLetter(2);
        letter.rowId = u"a/b:2"_s;
        removed(letter, u"test order"_s);
        QVERIFY(act(letter, entry(), Step::Gone) > 0);
        for (const QString &id : {letter.rowId, letter.transactionId})
            QCOMPARE(missing(id).action.value_or(EntryFate()).reason, u"test order"_s);
        QVERIFY(!missing(letter.rowId, u"audit"_s).action);
        QVERIFY(!missing(u"p2"_s).action && !missing(u"p2"_s).queueAction);
        act({.address = {.queue = u"orders"_s, .group = u"billing"_s}}, entry(RedriveAction::Purge), Step::Done);
        QVERIFY(missing(u"row-3"_s).queueAction);
        QVERIFY(!missing(u"row-3"_s, u"audit"_s).queueAction);
    }
};

QTEST_GUILESS_MAIN(HistorySearchTest)
#include "tst_historysearch.moc"
