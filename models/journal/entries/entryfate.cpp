// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/entries/entryfate.h"

#include "journal/entries/journalrescues.h"
#include "journal/entries/journalrow.h"
#include "journal/entries/letterrecord.h"
#include "journal/journalworker.h"
#include "journal/trash/trashquery.h"
#include "journal/entries/restores.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

struct FateRow
{
    JournalEntry entry;
    QByteArray record;
    QByteArray hash;
    bool isEmptied = false;

    [[nodiscard]] DeadLetter letter() const { return readLetterRecord(record).value_or(DeadLetter()); }
    [[nodiscard]] QString messageKey() const { return journalrow::messageKeyOf(entry.letter.toString()); }
};

Result<std::vector<FateRow>> selectFateRows(JournalFile &file, const QString &clauses, const QVariantList &values)
{
    return file
        .query(u"SELECT %1, letter, letter_hash, payload_kept FROM entries %2"_s.arg(journalrow::columns, clauses),
               values)
        .list([](const QSqlQuery &row) {
            static const int extra = int(journalrow::columns.count(u',')) + 1;
            return FateRow{journalrow::entryOf(row), row.value(extra).toByteArray(), row.value(extra + 1).toByteArray(),
                           row.value(extra + 2).toInt() == journalrow::Emptied};
        });
}

std::optional<LetterFate> fateOfStep(const JournalEntry &entry)
{
    if (const VerdictCode rescue = rescueCodeOf(entry); rescue != VerdictCode::None)
        return rescue == VerdictCode::RescueDoubled ? std::nullopt : std::optional(LetterFate::Rescued);
    const VerdictCode code = verdictCodeOf(entry.note);
    const bool deletes = entry.action == RedriveAction::Remove;
    switch (entry.step) {
    case Step::Planned:
    case Step::Refused:
    case Step::Failed:
        return std::nullopt;
    case Step::Duplicate:
        return LetterFate::Duplicate;
    case Step::Gone:
        if (code == VerdictCode::TakenAlong)
            return deletes ? LetterFate::DeletedAlong : LetterFate::Redriven;
        if (code == VerdictCode::GoneUnproven)
            return deletes ? LetterFate::Deleted : LetterFate::Redriven;
        return code == VerdictCode::SavedCopy ? LetterFate::Rescued : LetterFate::Gone;
    case Step::Sent:
    case Step::Removing:
    case Step::Sending:
    case Step::Unknown:
    case Step::Done:
        break;
    }
    if (deletes)
        return LetterFate::Deleted;
    if (entry.action == RedriveAction::Push)
        return LetterFate::Redriven;
    return isKnownSent(entry) || !removesLetter(entry.action, entry.removesOriginal) ? LetterFate::Copied
                                                                                     : LetterFate::Redriven;
}

EntryFate fateOfRow(const FateRow &row)
{
    const JournalEntry &entry = row.entry;
    const VerdictCode code = verdictCodeOf(entry.note);
    EntryFate result{.fate = isOfAll(entry.action) ? std::nullopt : fateOfStep(entry),
                     .isOutcomeUnknown = (isOpen(entry.step) && !isKnownSent(entry))
                         || (entry.step == Step::Gone && code == VerdictCode::GoneUnproven)
                         || rescueCodeOf(entry) != VerdictCode::None,
                     .at = entry.at,
                     .who = entry.who,
                     .computer = entry.computer,
                     .run = entry.run,
                     .reason = entry.reason};
    if (entry.action == RedriveAction::Remove) {
        // Older journals have the reason only in the note.
        if (result.reason.isEmpty() && entry.step == Step::Done && code == VerdictCode::None)
            result.reason = entry.note;
    } else if (result.fate != LetterFate::Gone) {
        result.destination = repeatmatch::destinationOf(entry);
        result.sendingEntry = entry.step == Step::Done || isKnownSent(entry) ? entry.id : 0;
        result.isEdited = !entry.sentHash.isEmpty() && entry.sentHash != row.hash;
        result.failedAgainAs = entry.diedAgainAt.transform([&entry](EpochMs) { return entry.diedAs; });
    }
    return result;
}

//! Another consumer group's dead letter shares the fate of its message, because every group receives the copy.
Result<EntryFate> fateOfTakenAlong(JournalFile &file, const FateRow &row)
{
    static const QString clauses = u"INDEXED BY by_message WHERE broker=? AND %1 BETWEEN ? AND ? AND id<? AND run=? "
                                   "AND (run<>0 OR changed_at=?) AND (step='done' OR note='gone-unproven') "
                                   "ORDER BY id DESC LIMIT 20"_s.arg(journalrow::messageKey);
    const JournalEntry &entry = row.entry;
    const QString address = row.messageKey().section(u'/', 0, 2);
    const auto actions = selectFateRows(
        file, clauses, // '0' follows '/'
        {entry.broker, QString(address + u'/'), QString(address + u'0'), entry.id, entry.run, entry.at});
    if (!actions)
        return fail(actions.error());
    for (const FateRow &action : *actions) {
        // The hashes also differ if only one of the payloads was decrypted.
        if (action.hash == row.hash || action.entry.letter.rowId == entry.letter.rowId
            || (action.entry.letter.group != entry.letter.group
                && action.letter().protection != row.letter().protection))
            return fateOfRow(action);
    }
    EntryFate result = fateOfRow(row);
    result.isOutcomeUnknown = !actions->empty() && fateOfRow(actions->front()).isOutcomeUnknown;
    return result;
}

//! \a condition has one placeholder, for the ID of \a row.
Result<bool> hasOtherEntry(JournalFile &file, const FateRow &row, const QString &condition)
{
    return file
        .query(u"SELECT 1 FROM entries INDEXED BY by_message WHERE broker=? AND %1=? AND %2"_s.arg(
                   journalrow::messageKey, condition),
               {row.entry.broker, row.messageKey(), row.entry.id})
        .hasRow();
}

Result<bool> isRestoreToDlq(JournalFile &file, const FateRow &row)
{
    // A dead letter with a consumer group is addressed by its source queue, not by a DLQ.
    const JournalEntry &entry = row.entry;
    if (entry.action != RedriveAction::Push || !entry.letter.group.isEmpty() || entry.to.queue != entry.letter.queue)
        return false;
    if (row.letter().home().queue != entry.to.queue)
        return true;
    return hasOtherEntry(file, row, "id<? AND action<>'push'"_L1);
}

Result<EntryFate> withRelatedActions(JournalFile &file, const FateRow &row, EntryFate result)
{
    if (!result.fate)
        return result;
    if (result.isOutcomeUnknown && isOpen(row.entry.step) && row.entry.step != Step::Unknown) {
        auto owner = file.query(u"SELECT owner FROM entries WHERE id=?"_s, {row.entry.id});
        result.isInProgress = owner.next() && file.isWorkedOn(owner.value(0).toString(), row.entry.id);
    }
    const bool isDeleted = result.fate == LetterFate::Deleted || result.fate == LetterFate::DeletedAlong
        || result.fate == LetterFate::Rescued;
    const auto isPublished = isDeleted ? hasOtherEntry(file, row, "id>? AND action='push' AND step='done'"_L1) : false;
    const auto isRestore = isRestoreToDlq(file, row);
    if (!isPublished || !isRestore)
        return fail(isPublished ? isRestore.error() : isPublished.error());
    if (*isPublished) {
        const QString isRestored = "id>? AND step='done' AND "_L1 + isRestoreRow();
        return hasOtherEntry(file, row, isRestored).transform([](bool back) { return EntryFate{.isBackInDlq = back}; });
    }
    if (*isRestore)
        return EntryFate{.fate = LetterFate::Restored,
                         .isOutcomeUnknown = result.isOutcomeUnknown,
                         .at = result.at,
                         .who = result.who,
                         .run = result.run,
                         .destination = result.destination};
    auto reopen = file.query(u"SELECT at, who FROM reopens WHERE letter_key=? AND last_entry>=? ORDER BY at LIMIT 1"_s,
                             {row.entry.letter.toString(), row.entry.id});
    const bool isReopened = reopen.next();
    if (isReopened && result.fate == LetterFate::Redriven)
        result.fate = LetterFate::Copied;
    else if (isReopened && (isDeleted || result.fate == LetterFate::Gone))
        result = {.fate = LetterFate::Reopened,
                  .isBackInDlq = true,
                  .at = reopen.value(0).toLongLong(),
                  .who = reopen.value(1).toString()};
    return reopen.result(std::move(result));
}

//! The index of a queue's entries is not ordered by row ID, so it is searched in steps.
struct MissingMessageScan
{
    QString broker;
    QString group;
    QString id;
    QString from;
    QString end;
    QList<qint64> byRow = {};
    QList<qint64> byTransaction = {};

    Result<void> step(JournalFile &file)
    {
        static const QString range
            = u"FROM entries INDEXED BY by_message WHERE broker=? AND %1>? AND %1<=?"_s.arg(journalrow::messageKey);
        auto last = file.query(u"SELECT %1 %2 ORDER BY 1 LIMIT 1 OFFSET 5000"_s.arg(journalrow::messageKey, range),
                               {broker, from, end});
        const QString until = last.next() ? last.value(0).toString() : end;
        auto rows
            = file.query(u"SELECT id, letter_key %1 AND instr(%2||'/', ?)"_s.arg(range, journalrow::messageKey),
                         {broker, from, until, u"/%1/"_s.arg(LetterKey{.rowId = id}.toString().section(u'/', 0, 0))});
        while (rows.next()) {
            const auto key = readLetterKey(rows.value(1).toString());
            if (key && (group.isEmpty() || key->group.isEmpty() || key->group == group)
                && (key->rowId == id || key->transactionId == id))
                (key->rowId == id ? byRow : byTransaction).append(rows.value(0).toLongLong());
        }
        from = until;
        return rows.result();
    }
};

Result<std::optional<JournalEntry>> latestQueueAction(JournalFile &file, const QString &broker, const QString &queue,
                                                      const QString &group)
{
    const QString address = journalrow::messageKeyOf(LetterKey{.queue = queue}.toString()).section(u'/', 0, 2);
    const auto rows = selectFateRows(
        file,
        u"INDEXED BY by_message WHERE broker=? AND %1 BETWEEN ? AND ? AND substr(%1, -1)='/' "
        "AND action IN ('purge','move-all') AND step='done' ORDER BY id DESC LIMIT 100"_s.arg(journalrow::messageKey),
        {broker, QString(address + u'/'), QString(address + u'0')});
    if (!rows)
        return fail(rows.error());
    for (const FateRow &row : *rows) {
        if (group.isEmpty() || row.entry.letter.group.isEmpty() || row.entry.letter.group == group)
            return row.entry;
    }
    return std::nullopt;
}

} // namespace

Result<std::vector<EntryFate>> readFates(JournalFile &file, const QList<qint64> &entries)
{
    std::vector<EntryFate> fates;
    fates.reserve(size_t(entries.size()));
    for (const qint64 id : entries) {
        const auto rows = selectFateRows(file, u"WHERE id=?"_s, {id});
        if (!rows)
            return fail(rows.error());
        if (rows->empty()) { // a successful rescue deletes its entry
            fates.push_back({.entry = id});
            continue;
        }
        const FateRow &row = rows->front();
        auto fate = (wasTakenAlong(row.entry) ? fateOfTakenAlong(file, row) : fateOfRow(row))
                        .and_then([&](const EntryFate &own) { return withRelatedActions(file, row, own); });
        if (!fate)
            return fail(fate.error());
        fate->entry = id;
        fate->isInTrash = fateOf(row.entry) && !row.isEmptied;
        fates.push_back(*std::move(fate));
    }
    return fates;
}

QCoro::Task<Result<MissingMessage>> lookUpMissing(QPointer<Journal> journal, QString broker, QString queue,
                                                  QString group, QString id)
{
    constexpr qsizetype maxEntries = 100;
    const QString prefix = LetterKey{.queue = queue}.toString().section(u'/', 1, 1);
    MissingMessageScan scan{broker, group, id, prefix + u'/', prefix + u'0'};
    while (!id.isEmpty() && scan.from != scan.end) {
        if (const auto read = co_await callJournal(journal, [&scan](JournalFile &file) { return scan.step(file); });
            !read)
            co_return fail(read.error());
    }
    QList<qint64> entries = scan.byRow.isEmpty() ? scan.byTransaction : scan.byRow;
    std::ranges::sort(entries, std::greater());
    const auto fates = co_await callJournal(journal, readFates, entries.mid(0, maxEntries));
    if (!fates)
        co_return fail(fates.error());
    MissingMessage missing;
    for (const EntryFate &each : *fates) {
        if (each.fate && (!missing.action || missing.action->fate == LetterFate::Gone))
            missing.action = each;
    }
    if (missing.action)
        co_return missing;
    const auto queueAction = co_await callJournal(journal, latestQueueAction, broker, queue, group);
    co_return queueAction.transform([](const auto &entry) { return MissingMessage{.queueAction = entry}; });
}

} // namespace dlo
