// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/entrywriter.h"

#include "journal/claimcheck.h"
#include "journal/entryreader.h"
#include "journal/journalrow.h"
#include "journal/pendingremovals.h"
#include "journal/journalschema.h"

#include <QDateTime>

using namespace Qt::StringLiterals;

namespace dlo::entrywriter {

namespace {

std::unexpected<Error> conflict(const QString &code)
{
    return fail({.kind = ErrorKind::Conflict, .code = code, .component = Component::Journal});
}

//! Settles the abandoned entries among those that match the SQL \a condition.
Result<void> settle(JournalFile &file, QLatin1StringView condition, const QVariantList &values)
{
    std::vector<std::pair<qint64, Step>> abandoned;
    auto rows = file.query(u"SELECT id, step, owner FROM entries WHERE owner IS NOT NULL AND step IN %1 %2"_s.arg(
                               journalrow::openSteps, condition),
                           values);
    while (rows.next()) {
        if (const qint64 id = rows.value(0).toLongLong(); !file.isWorkedOn(rows.value(2).toString(), id))
            abandoned.emplace_back(id, journalrow::stepOf(rows.value(1).toString()));
    }
    if (auto read = rows.result(); !read)
        return read;
    for (auto [id, step] : abandoned) {
        if (step == Step::Planned)
            step = Step::Failed; // the request goes out only after Sending or Removing is on disk
        else if (step == Step::Sending)
            step = Step::Unknown;
        auto settled = file.query(u"UPDATE entries SET step=?, owner=NULL, "
                                  "may_have_been_sent=max(may_have_been_sent, ?) WHERE id=?"_s,
                                  {journalrow::nameOf(step), step != Step::Failed, id})
                           .result();
        if (settled && !isOpen(step))
            settled = pendingremovals::close(file, id, false);
        if (!settled)
            return settled;
    }
    return {};
}

} // namespace

Result<void> settleAbandoned(JournalFile &file)
{
    return settle(file, {}, {});
}

Result<qint64> claim(JournalFile &file, const JournalEntry &entry, const DeadLetter &letter)
{
    const QString key = letter.key().toString();
    if (!entry.originPrefix.isEmpty()) {
        static const QString sql = u"CREATE INDEX IF NOT EXISTS "_s + journalschema::sentAsIndex;
        if (const auto created = file.query(sql).result(); !created)
            return fail(created.error());
    }
    const auto found = claimcheck::check(file, entry, key);
    if (!found)
        return fail(found.error());
    if (found->hasAbandonedEntry) {
        if (const auto settled = settle(file, "AND broker=? AND letter_key=?"_L1, {entry.broker, key}); !settled)
            return fail(settled.error());
    }
    if (found->refusal() != VerdictCode::None)
        return conflict(codeName(found->refusal()));
    return journalrow::insert(file, entry, letter, key);
}

Result<void> update(JournalFile &file, qint64 id, const Update &change)
{
    const Step step = change.step;
    const VerdictCode code = verdictCodeOf(change.note);
    const bool mayHaveBeenSent = step == Step::Sent || step == Step::Removing || step == Step::Unknown
        || step == Step::Done || step == Step::Duplicate; // the broker has it under an id that only this journal gives
    // If the user says or a scan proves that it was not sent, it may be sent again without another question.
    const bool wasNotSent = (step == Step::Failed && code == VerdictCode::SettledByHand)
        || (step == Step::Gone && code == VerdictCode::SavedCopy) || (!isOpen(step) && code == VerdictCode::NotStored);
    const bool ends = change.releases || !isOpen(step) || step == Step::Unknown;
    const bool sends = step == Step::Sending || step == Step::Removing;
    const EpochMs now = QDateTime::currentMSecsSinceEpoch();
    // An entry's age counts from its first request, not from when it was planned. The user's reason for a deletion is
    // kept, whatever the outcome. That for a republish is kept while recovery may need it.
    const auto changed
        = file.query(u"UPDATE entries SET step=?, changed_at=?, at=CASE WHEN ? AND step='planned' THEN ? ELSE at END, "
                     "note=CASE WHEN action='remove' AND note<>'' THEN note "
                     "WHEN ? AND action='republish' AND instr(note,'reason: ')=1 THEN note "
                     "WHEN action='purge' AND instr(note,'reason: ') "
                     "THEN ifnull(nullif(?,'')||'; ','')||substr(note, instr(note,'reason: ')) "
                     "ELSE ifnull(nullif(?,''), note) END, "
                     "may_have_been_sent=(may_have_been_sent AND NOT ?) OR ?, "
                     "owner=CASE WHEN ? THEN NULL ELSE owner END, "
                     "new_transaction_id=ifnull(nullif(?,''), new_transaction_id), "
                     "new_message_id=ifnull(nullif(?,''), new_message_id) WHERE id=? AND owner=?"_s,
                     {journalrow::nameOf(step), now, sends, now, isOpen(step), change.note, change.note, wasNotSent,
                      mayHaveBeenSent, ends, change.sent.transactionId, change.sent.messageId, id, file.owner()})
              .changedRows();
    if (!changed)
        return fail(changed.error());
    if (!*changed)
        return conflict(u"claimed"_s);
    const bool removed = step == Step::Done ? code != VerdictCode::GoneMeanwhile : code == VerdictCode::GoneUnproven;
    return isOpen(step) ? Result<void>() : pendingremovals::close(file, id, removed);
}

Result<JournalEntry> takeOver(JournalFile &file, qint64 id)
{
    auto entry = file.transact([&]() -> Result<JournalEntry> {
        if (const auto settled = settleAbandoned(file); !settled)
            return fail(settled.error());
        auto open = entryreader::select(file, u"id=? AND step IN %1"_s.arg(journalrow::openSteps), {id});
        if (!open)
            return fail(open.error());
        if (open->empty())
            return conflict(u"settled"_s);
        const auto taken = file.query(u"UPDATE entries SET owner=? WHERE id=? AND owner IS NULL"_s, {file.owner(), id})
                               .changedRows();
        if (!taken)
            return fail(taken.error());
        if (!*taken)
            return conflict(u"claimed"_s);
        return std::move(open->front());
    });
    if (entry)
        file.lostEntries().remove(id);
    return entry;
}

Result<std::vector<JournalEntry>> unfinished(JournalFile &file)
{
    // "+id" keeps SQLite from scanning the whole table in id order instead of the open entries.
    return file.transact([&file] { return settleAbandoned(file); }).and_then([&file] {
        return entryreader::select(file,
                                   u"owner IS NULL AND step IN %1 ORDER BY +id DESC"_s.arg(journalrow::openSteps));
    });
}

} // namespace dlo::entrywriter
