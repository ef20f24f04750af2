// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/journal.h"
#include "triage/history/redrivesummary.h"
#include "journal/journalworker.h"
#include "redrive/verification/verificationstore.h"
#include "support/await.h"

#include <QTemporaryDir>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace dlo;
using test::await;

class TestJournalBatches : public QObject
{
    Q_OBJECT

    static Result<void> storeHeld(Journal &journal, RedriveId redrive)
    {
        const EpochMs now = QDateTime::currentMSecsSinceEpoch();
        const verificationstore::Record held{redrive, {.reason = Verification::Reason::None, .at = now}, now};
        return await(callJournal(&journal, verificationstore::write, held));
    }

private Q_SLOTS:
    //! If both claimed a part of a lane, each would leave the rest to the other.
    void restOfALaneIsLeftToTheProcessThatWorksOnIt()
    {
        const QTemporaryDir folder;
        Journal journal(folder.filePath(u"journal.sqlite"_s));
        Journal colleague(journal.file());
        const JournalEntry entry{.broker = u"b"_s, .step = Step::Sending, .run = 1};
        const std::array<char, 2> lanes{};
        std::vector<DeadLetter> letters(6);
        std::vector<EntryClaim> claims;
        for (DeadLetter &letter : letters) {
            letter.rowId = letter.transactionId = QString::number(claims.size());
            claims.push_back({&entry, &letter, &lanes.at(claims.size() % 2)});
        }
        QVERIFY(await(colleague.claimAll({claims[2]})).value().front());

        QList<bool> claimed;
        const auto ids = await(journal.claimAll(claims));
        for (const auto &id : ids.value())
            claimed += id.has_value();
        QCOMPARE(claimed, (QList{true, true, false, true, false, true}));
        QVERIFY(await(colleague.claimAll({claims[4]})).value().front());
    }

    void eachMessageKeepsItsOwnEntryAndOutcome()
    {
        constexpr size_t count = 80;
        constexpr size_t taken = 37;
        const QTemporaryDir folder;
        Journal journal(folder.filePath(u"journal.sqlite"_s));
        Journal colleague(journal.file());
        const JournalEntry entry{.broker = u"b"_s, .step = Step::Sending, .run = 1};
        std::vector<DeadLetter> letters(count);
        std::vector<EntryClaim> claims;
        for (DeadLetter &letter : letters) {
            letter.rowId = letter.transactionId = u"%1 \"ü\\"_s.arg(claims.size());
            claims.push_back({&entry, &letter});
        }
        const qint64 foreign = await(colleague.claimAll({claims[taken]})).value().front().value();

        const auto ids = await(journal.claimAll(claims)).value();
        std::vector<EntryUpdate> updates(count);
        for (size_t i = 0; i < count; ++i) {
            QCOMPARE(ids[i].has_value(), i != taken);
            updates[i] = {.id = ids[i].value_or(foreign),
                          .step = i % 9 == 0 ? Step::Failed : Step::Done,
                          .sent = {.messageId = letters[i].rowId}};
        }
        const auto updated = await(journal.updateAll(updates)).value();
        for (size_t i = 0; i < count; ++i) {
            const JournalEntry stored = await(journal.entry(updates[i].id)).value();
            QCOMPARE(updated[i].has_value(), i != taken);
            QCOMPARE(stored.letter, letters[i].key());
            QCOMPARE(stored.step, i == taken ? Step::Sending : updates[i].step);
            QCOMPARE(stored.newMessageId, i == taken ? QString() : letters[i].rowId);
        }
    }

    void runWithAnUnknownOutcomeIsNotChecked()
    {
        const QTemporaryDir folder;
        Journal journal(folder.filePath(u"journal.sqlite"_s));
        for (const Step step : {Step::Done, Step::Unknown}) {
            const JournalEntry entry{.broker = u"b"_s, .run = await(journal.beginRun({.broker = u"b"_s})).value()};
            const DeadLetter letter{.rowId = QString::number(entry.run)};
            const qint64 id = await(journal.claimAll({{&entry, &letter}})).value().front().value();
            QVERIFY(await(journal.updateAll({{.id = id, .step = step}})));
            QVERIFY(storeHeld(journal, {.run = entry.run}));
            QCOMPARE(await(redrivesummary::runs(&journal)).value().front().checkedAt.has_value(), step == Step::Done);
        }
    }

    void unverifiableSingleRedriveAcceptsNoCheck()
    {
        const QTemporaryDir folder;
        Journal journal(folder.filePath(u"journal.sqlite"_s));
        for (const bool isUnverifiable : {true, false}) {
            const JournalEntry entry{.broker = u"b"_s, .isUnverifiable = isUnverifiable};
            const DeadLetter letter{.rowId = isUnverifiable ? u"lost"_s : u"safe"_s};
            const qint64 id = await(journal.claimAll({{&entry, &letter}})).value().front().value();
            QVERIFY(storeHeld(journal, {.entry = id}));
            const auto summary
                = await(redrivesummary::latest(&journal, entry.broker)).value().value_or(RedriveSummary());
            QCOMPARE(summary.verification.reason == Verification::Reason::MayBeLost, isUnverifiable);
            QCOMPARE(summary.checkedAt.has_value(), !isUnverifiable);
        }
    }
};

QTEST_GUILESS_MAIN(TestJournalBatches)
#include "tst_journalbatches.moc"
