// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "models/redrive/journalfixture.h"

#include "journal/entries/priorremoval.h"
#include "journal/trash/journalarchive.h"
#include "journal/marks/journalmarks.h"
#include "journal/entries/journalrow.h"
#include "support/journalsteps.h"

#include <QDateTime>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::await;
using test::peek;

class JournalMarksTest : public QObject, protected test::JournalFixture
{
    Q_OBJECT
    static LetterKey record(int offset, const QString &queue = u"orders"_s)
    {
        return {.rowId = QString::number(offset), .queue = queue, .partitionId = u"0"_s};
    }

private Q_SLOTS:
    void init() { setUp(); }
    void cleanup() { tearDown(); }

    void aMarkIsOnDiskWithWhoAndWhen()
    {
        Journal journal(m_file);
        const EpochMs before = QDateTime::currentMSecsSinceEpoch();
        QCOMPARE(await(handledMarks(journal, u"a"_s)->mark(record(1))), true);
        QCOMPARE(peek(m_file, u"SELECT who FROM handled_marks WHERE at>=%1"_s.arg(before)),
                 QStringList(journalrow::userName()));
    }

    void onlyTheFirstMarkCounts()
    {
        Journal one(m_file);
        Journal other(m_file);
        const auto marks = handledMarks(one, u"a"_s);
        auto first = marks->mark(record(1));
        auto second = marks->mark(record(1));
        QCOMPARE(await(std::move(first)), true);
        QCOMPARE(await(std::move(second)), false);
        QCOMPARE(await(handledMarks(other, u"a"_s)->mark(record(1))), false);
        QCOMPARE(await(marks->count(u"orders"_s)), 1);
    }

    void brokersAndQueuesAreSeparate()
    {
        Journal journal(m_file);
        const auto marks = handledMarks(journal, u"a"_s);
        QVERIFY(await(marks->mark(record(1))));
        QVERIFY(await(marks->mark(record(2, u"audit"_s))));
        QCOMPARE(await(marks->count(u"orders"_s)), 1);
        QCOMPARE(await(marks->markedAmong({record(1), record(2)})).value(), QSet{record(1)});
        const auto others = handledMarks(journal, u"b"_s);
        QCOMPARE(await(others->count(u"orders"_s)), 0);
        QVERIFY(await(others->markedAmong({record(1)})).value().isEmpty());
    }

    void aLongListIsSearchedToItsEnd()
    {
        Journal journal(m_file);
        const QSet marked{record(0), record(999), record(1000), record(2499)};
        for (const LetterKey &key : marked)
            QVERIFY(await(handledMarks(journal, u"a"_s)->mark(key)));
        std::vector<LetterKey> all;
        all.reserve(2500);
        for (int offset = 0; offset < 2500; ++offset)
            all.push_back(record(offset));
        auto search = handledMarks(journal, u"a"_s)->markedAmong(std::move(all)); // outlives its object
        QCOMPARE(await(std::move(search)).value(), marked);
    }

    void emptyingTheTrashKeepsThem()
    {
        Journal journal(m_file);
        const DeadLetter letter = test::sampleLetter(1);
        const auto marks = handledMarks(journal, entry().broker);
        const auto id = await(test::claimEntry(&journal, entry(RedriveAction::Remove), letter));
        QVERIFY(await(marks->mark(letter.key())));
        QVERIFY(await(test::releaseEntry(&journal, id.value(), Step::Done)));
        JournalArchive archive(journal);
        QCOMPARE(await(archive.emptyAll()).value().letters, 1);
        QCOMPARE(await(marks->markedAmong({letter.key()})).value(), QSet{letter.key()});
    }

    void aReopenAllowsOneMoreRedrive()
    {
        Journal journal(m_file);
        const DeadLetter letter = test::sampleLetter(1);
        const auto redrive = [&](const JournalEntry &wanted, Step end = Step::Done) {
            const auto id = await(test::claimEntry(&journal, wanted, letter));
            return id && await(test::releaseEntry(&journal, *id, end)) ? QString() : id.error_or(Error()).code.text();
        };
        const auto isGoneByUs = [&] { return await(priorRemoval(&journal, entry().broker, letter.key())).value(); };
        const auto log = handledMarks(journal, entry().broker)->logMarks(u"cluster"_s);
        QCOMPARE(redrive(entry()), QString());
        QVERIFY(await(log->reopen({}, test::sampleLetter(2).key())).has_value());
        QCOMPARE(redrive(entry()), u"sent-before"_s);
        QVERIFY(isGoneByUs());

        QVERIFY(await(log->reopen({}, letter.key())).has_value());
        QVERIFY(!isGoneByUs());
        QCOMPARE(redrive(entry()), QString());
        QCOMPARE(redrive(entry()), u"sent-before"_s);
        QVERIFY(isGoneByUs());

        // It resolves no unknown outcome.
        QVERIFY(await(log->reopen({}, letter.key())).has_value());
        QCOMPARE(redrive(entry(), Step::Unknown), QString());
        QVERIFY(await(log->reopen({}, letter.key())).has_value());
        QCOMPARE(redrive(entry()), u"unresolved"_s);
        QCOMPARE(peek(m_file, u"SELECT DISTINCT who FROM reopens"_s), QStringList(journalrow::userName()));
    }

    void logChangesComeInPagesAndByCluster()
    {
        Journal journal(m_file);
        const auto log = handledMarks(journal, u"a"_s)->logMarks(u"mine"_s);
        QVERIFY(await(journal.ready()));
        QVERIFY(peek(m_file,
                     u"WITH RECURSIVE n(i) AS (SELECT 0 UNION ALL SELECT i+1 FROM n WHERE i<5999) "
                     "INSERT INTO log_marks SELECT NULL, iif(i%2, 'mine', 'other'), 'id', 0, i, 'redriven', 'anna', 1, "
                     "'', 0 FROM n"_s)
                    .isEmpty());
        const auto first = await(log->changes(0)).value();
        QVERIFY(first.hasMore);
        const auto rest = await(log->changes(first.cursor)).value();
        QVERIFY(!rest.hasMore);
        QCOMPARE(first.marks.size() + rest.marks.size(), size_t(3000));
        QCOMPARE(rest.marks.back().offset, 5999);
        QVERIFY(await(log->changes(rest.cursor)).value().marks.empty());
    }

    void aFailureIsNeverTakenForAnAnswer()
    {
        auto journal = std::make_unique<Journal>(m_dir->path()); // a folder in its place
        const auto marks = handledMarks(*journal, u"a"_s);
        QCOMPARE(await(marks->mark(record(1))).error().code, u"journal"_s);
        QCOMPARE(await(marks->markedAmong({record(1)})).error().code, u"journal"_s);
        journal.reset();
        QCOMPARE(await(marks->mark(record(1))).error().kind, ErrorKind::Cancelled);
        QCOMPARE(await(marks->count(u"orders"_s)).error().kind, ErrorKind::Cancelled);
    }
};

QTEST_GUILESS_MAIN(JournalMarksTest)
#include "tst_journalmarks.moc"
