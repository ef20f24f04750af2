// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/repeatfailures.h"

#include "brokers/messageidentity.h"
#include "journal/entries/entryreader.h"
#include "journal/entries/journalrow.h"
#include "journal/entries/letterrecord.h"
#include "journal/journalworker.h"

#include <QSet>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::repeatfailures {

//! However often it is read, a dead letter stands for only one of several equal messages.
Result<bool> note(JournalFile &file, qint64 id, const LetterKey &letter, EpochMs failedAt, MatchedBy by)
{
    return file
        .query(
            u"UPDATE entries SET died_at=?, died_as=?, died_by=? WHERE id=? AND died_at IS NULL AND NOT (? AND EXISTS (SELECT 1 FROM entries other INDEXED BY died_as WHERE other.broker=entries.broker AND other.died_as=? AND other.died_at IS NOT NULL AND other.died_as<>entries.letter_key))"_s,
            {failedAt, letter.toString(), journalrow::nameOf(by), id, by == MatchedBy::Content, letter.toString()})
        .changedRows();
}

Result<std::optional<JournalEntry>> cameOf(JournalFile &file, const QString &broker, const LetterKey &letter)
{
    auto found = entryreader::select(file, u"broker=? AND died_as=? AND died_at IS NOT NULL ORDER BY id DESC LIMIT 1"_s,
                                     {broker, letter.toString()});
    if (found && found->empty() && !letter.transactionId.isEmpty()) {
        found = entryreader::select(
            file, u"broker=? AND new_transaction_id=? AND died_at IS NOT NULL ORDER BY id DESC LIMIT 20"_s,
            {broker, letter.transactionId});
        if (found) {
            std::erase_if(*found, [&letter](const JournalEntry &entry) {
                return repeatmatch::destinationOf(entry) != letter.queue || entry.letter == letter
                    || !repeatmatch::mayBeFailureOf(entry, letter.failedAt);
            });
        }
    }
    if (!found)
        return fail(found.error());
    return found->empty() ? std::nullopt : std::optional(std::move(found->front()));
}

Result<QHash<QString, EpochMs>> latestByTransactionId(JournalFile &file, const QString &broker)
{
    auto rows = file.query(
        u"SELECT new_transaction_id, max(died_at) FROM entries INDEXED BY died_sent_as WHERE broker=? AND died_at IS NOT NULL AND new_transaction_id<>'' GROUP BY 1"_s,
        {broker});
    QHash<QString, EpochMs> times;
    while (rows.next())
        times.insert(rows.row().value(0).toString(), rows.row().value(1).toLongLong());
    return rows.result(std::move(times));
}

Result<QHash<LetterKey, LetterKey>> ofRun(JournalFile &file, qint64 run)
{
    auto rows = file.query(
        u"SELECT letter_key, died_as %1 AND failed.run<>0"_s.arg(journalrow::fromOpenFailuresOf("?"_L1)), {run});
    QHash<LetterKey, LetterKey> died;
    while (rows.next()) {
        if (const auto letter = readLetterKey(rows.value(0).toString()))
            died.insert(*letter, readLetterKey(rows.value(1).toString()).value_or(LetterKey()));
    }
    return rows.result(std::move(died));
}

Result<std::vector<Returned>> returnedOf(JournalFile &file, qint64 run, qint64 first)
{
    QHash<LetterKey, LetterKey> plannedOf; // by failure
    return file
        .query(u"SELECT id, letter_key, died_as FROM entries INDEXED BY died_of_run "
               "WHERE run=? AND died_at IS NOT NULL AND id>=? ORDER BY id"_s,
               {run, first})
        .list([&plannedOf](const QSqlQuery &row) {
            const LetterKey sent = readLetterKey(row.value(1).toString()).value_or(LetterKey());
            const LetterKey failure = readLetterKey(row.value(2).toString()).value_or(LetterKey());
            const LetterKey planned = plannedOf.value(sent, sent);
            plannedOf.insert(failure, planned);
            return Returned{row.value(0).toLongLong(), sent, planned, failure};
        });
}

Result<std::vector<Returned>> toResend(JournalFile &file, qint64 run, bool keepsOrder)
{
    auto returned = returnedOf(file, run);
    if (!returned || returned->empty())
        return returned;
    QHash<LetterKey, qint64> placeOf; // by failure: the entry that first sent its message
    for (const Returned &each : *returned)
        placeOf.insert(each.failure, placeOf.value(each.sent, each.entry));
    using Lane = std::pair<QString, QString>;
    const auto laneOf = [](const QSqlQuery &row) { return Lane(row.value(1).toString(), row.value(2).toString()); };
    QHash<Lane, qint64> lastAccepted;
    // One row for each message that was sent again, and one for all others of a lane.
    auto accepted = file.query(u"SELECT max(id), to_queue, to_partition, iif(letter_key IN (SELECT died_as FROM "
                               u"entries INDEXED BY died_of_run "
                               "WHERE run=? AND died_at IS NOT NULL), letter_key, '') FROM entries WHERE run=? AND "
                               "run<>0 AND id>? AND ? AND %1 "
                               "GROUP BY 2, 3, 4"_s.arg(journalrow::isFollowed),
                               {run, run, returned->front().entry, keepsOrder});
    while (accepted.next()) {
        const LetterKey resent = readLetterKey(accepted.value(3).toString()).value_or(LetterKey());
        qint64 &last = lastAccepted[laneOf(accepted.row())];
        last = std::max(last, placeOf.value(resent, accepted.value(0).toLongLong()));
    }
    QHash<qint64, qint64> overtakenUpTo; // by entry
    auto open = file.query(u"SELECT id, to_queue, to_partition "_s
                               + journalrow::fromOpenFailuresOf("?"_L1, journalrow::HandledBy::Anyone),
                           {run});
    while (open.next())
        overtakenUpTo.insert(open.value(0).toLongLong(), lastAccepted.value(laneOf(open.row())));
    std::erase_if(*returned, [&](const Returned &each) {
        // Queen would drop another copy with the ID that this one has kept.
        const bool hasKeptId = !each.failure.group.isEmpty() && each.failure.transactionId == each.sent.transactionId;
        return hasKeptId || !overtakenUpTo.contains(each.entry)
            || placeOf.value(each.failure) < overtakenUpTo.value(each.entry)
            || each.failure.queue != each.planned.queue;
    });
    return accepted.result().and_then([&] { return open.result(*std::move(returned)); });
}

QCoro::Task<Result<void>> noteUnannounced(Journal *journal, std::vector<Found> failures)
{
    return callJournal<JournalAccess::Write>(journal, [all = std::move(failures)](JournalFile &file) -> Result<void> {
        for (const Found &each : all) {
            const auto noted
                = note(file, each.entry, each.letter, each.letter.failedAt, each.by).and_then([&](bool isNew) {
                      return isNew ? file.query(u"INSERT INTO unannounced_failures VALUES (?)"_s, {each.entry}).result()
                                   : Result<void>();
                  });
            if (!noted)
                return fail(noted.error());
        }
        return {};
    });
}

QCoro::Task<Result<std::vector<JournalEntry>>> takeUnannounced(QPointer<Journal> journal, QString broker)
{
    const auto select = [broker](JournalFile &file) {
        return entryreader::select(file, u"id IN (SELECT entry FROM unannounced_failures) AND +broker=? LIMIT ?"_s,
                                   {broker, Journal::followedAtOnce});
    };
    const auto take = [select](JournalFile &file) -> Result<std::vector<JournalEntry>> {
        auto entries = select(file);
        for (const JournalEntry &entry : entries.value_or(std::vector<JournalEntry>())) {
            if (const auto taken = file.query(u"DELETE FROM unannounced_failures WHERE entry=?"_s, {entry.id}).result();
                !taken)
                return fail(taken.error());
        }
        return entries;
    };
    const auto waiting = co_await callJournal(journal, select); // usually none, which needs no write lock
    if (!waiting || waiting->empty() || !journal)
        co_return waiting;
    co_return co_await callJournal<JournalAccess::Write>(journal, take);
}

QCoro::Task<Result<QHash<LetterKey, int>>> redriveCounts(Journal *journal, const QString &broker)
{
    return callJournal(journal, [broker](JournalFile &file) {
        auto rows = file.query(
            u"SELECT letter_key, died_as FROM entries INDEXED BY died_as WHERE broker=? AND died_at IS NOT NULL ORDER BY id"_s,
            {broker});
        const auto messageIn = [&rows](int column) {
            const LetterKey key = readLetterKey(rows.value(column).toString()).value_or(LetterKey());
            return addressOf(key).value_or(key);
        };
        QHash<LetterKey, int> redrives;
        while (rows.next())
            redrives.insert(messageIn(1), redrives.value(messageIn(0)) + 1);
        return rows.result(std::move(redrives));
    });
}

Result<void> noteDoubt(JournalFile &file, qint64 run, qint64 entry)
{
    return file
        .query(u"INSERT INTO verifications VALUES (?,?,0,0,'not-checked','','',NULL,NULL,0,'{}',-1) "
               "ON CONFLICT DO UPDATE SET checked_at=-1"_s,
               {run, run == 0 ? entry : 0})
        .result();
}

} // namespace dlo::repeatfailures
