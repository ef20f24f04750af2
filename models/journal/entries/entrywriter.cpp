// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/entries/entrywriter.h"

#include "journal/entries/claimcheck.h"
#include "journal/entries/entryreader.h"
#include "journal/entries/journalrow.h"
#include "journal/entries/pendingremovals.h"
#include "journal/journalschema.h"
#include "base/core/errorcode.h"
#include "journal/repeatfailures.h"

#include <QDateTime>
#include <QJsonArray>
#include <QJsonDocument>
#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo::entrywriter {

namespace {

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

bool isSameChange(const EntryUpdate &one, const EntryUpdate &other)
{
    const auto shapeOf = [](const EntryUpdate &each) {
        return std::tuple(each.step, QStringView(each.note), each.releases, each.sent.transactionId.isEmpty(),
                          each.sent.messageId.isEmpty());
    };
    return shapeOf(one) == shapeOf(other);
}

//! One statement for \a changes, which differ only in their IDs. Returns the entries that this process owned.
Result<std::vector<qint64>> updateTogether(JournalFile &file, std::span<const EntryUpdate> changes)
{
    const EntryUpdate &change = changes.front();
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
    // SQLite rewrites the indexes of every column that is assigned, so only those that change are.
    QString sql = u"UPDATE entries SET step=?, changed_at=?"_s;
    QVariantList values{journalrow::nameOf(step), now};
    const auto assign = [&](bool applies, QLatin1StringView clause, const QVariant &value) {
        if (!applies)
            return;
        sql += clause;
        values.insert(values.size(), clause.count(u'?'), value);
    };
    // An entry's age counts from its first request.
    assign(sends, ", at=iif(step='planned', ?, at)"_L1, now);
    // The note of a deletion or purge keeps the user's reason.
    assign(!change.note.isEmpty(),
           ", note=CASE WHEN action='remove' AND note<>'' THEN note "
           "WHEN action='purge' AND reason<>'' THEN ?||'; reason: '||reason ELSE ? END"_L1,
           change.note);
    assign(mayHaveBeenSent || wasNotSent, ", may_have_been_sent=?"_L1, mayHaveBeenSent);
    assign(ends, ", owner=NULL"_L1, {});
    assign(!change.sent.transactionId.isEmpty(), ", new_transaction_id=ids->>1"_L1, {});
    assign(!change.sent.messageId.isEmpty(), ", new_message_id=ids->>2"_L1, {});
    QJsonArray ids;
    for (const EntryUpdate &each : changes)
        ids.append(QJsonArray{each.id, each.sent.transactionId, each.sent.messageId});
    values << QString::fromUtf8(QJsonDocument(ids).toJson(QJsonDocument::Compact)) << file.owner();
    sql += " FROM (SELECT value AS ids FROM json_each(?)) WHERE id=ids->>0 AND +owner=? RETURNING id"_L1;
    auto changed = file.query(sql, values).list([](const QSqlQuery &row) { return row.value(0).toLongLong(); });
    if (changed && step == Step::Gone && code == VerdictCode::GoneUnproven) { // there may be a copy with an unknown ID
        for (const qint64 id : *changed) {
            auto run = file.query(u"SELECT run FROM entries WHERE id=?"_s, {id});
            const auto noted
                = run.next() ? repeatfailures::noteDoubt(file, run.value(0).toLongLong(), id) : run.result();
            if (!noted)
                return fail(noted.error());
        }
    }
    if (!changed || isOpen(step) || !file.query(u"SELECT 1 FROM pending_removals"_s).hasRow().value_or(true))
        return changed;
    const bool removed = step == Step::Done ? code != VerdictCode::GoneMeanwhile : code == VerdictCode::GoneUnproven;
    for (const qint64 id : *changed) {
        if (const auto closed = pendingremovals::close(file, id, removed); !closed)
            return fail(closed.error());
    }
    return changed;
}

std::unexpected<Error> refuseClaim(VerdictCode code)
{
    return fail({.kind = ErrorKind::Conflict, .code = codeName(code), .component = Component::Journal});
}

Result<qint64> claim(JournalFile &file, const JournalEntry &entry, const DeadLetter &letter,
                     const TrashWriteKeys &writeKeys)
{
    const QString key = letter.key().toString();
    const auto found = claimcheck::check(file, entry, key);
    if (!found)
        return fail(found.error());
    if (found->hasAbandonedEntry) {
        if (const auto settled = settle(file, "AND broker=? AND letter_key=?"_L1, {entry.broker, key}); !settled)
            return fail(settled.error());
    }
    if (found->refusal() != VerdictCode::None)
        return refuseClaim(found->refusal());
    return journalrow::insert(file, std::array{EntryClaim{&entry, &letter}}, {key}, writeKeys);
}

} // namespace

Result<void> settleAbandoned(JournalFile &file)
{
    return settle(file, {}, {});
}

Journal::BatchResult claimAll(JournalFile &file, const std::vector<EntryClaim> &claims, const TrashWriteKeys &writeKeys)
{
    if (const auto checked = file.checkIntegrity(); !checked)
        return fail(checked.error());
    if (std::ranges::any_of(claims, [](const EntryClaim &each) { return !each.entry->originPrefix.isEmpty(); })) {
        static const QString sql = u"CREATE INDEX IF NOT EXISTS "_s + journalschema::sentAsIndex;
        if (const auto created = file.query(sql).result(); !created)
            return fail(created.error());
    }
    QStringList keys;
    for (const EntryClaim &each : claims)
        keys += each.letter->key().toString();
    const auto hasHistory = claimcheck::withHistory(file, claims, keys);
    if (!hasHistory)
        return fail(hasHistory.error());
    std::vector<Result<qint64>> ids;
    QSet<const void *> foreignLanes;
    const auto sharesStatement = [&](qsizetype index) {
        constexpr qsizetype largestPayload = 65'536; // a cached statement keeps its last values
        const EntryClaim &each = claims[size_t(index)];
        return !hasHistory->contains(index) && each.letter->payload.size() <= largestPayload
            && !foreignLanes.contains(each.lane);
    };
    while (ids.size() < claims.size()) {
        constexpr qsizetype mostPerStatement = 32;
        const qsizetype first = std::ssize(ids);
        qsizetype count = 0;
        while (count < mostPerStatement && first + count < keys.size() && sharesStatement(first + count))
            ++count;
        const auto rest = std::span(claims).subspan(ids.size());
        if (foreignLanes.contains(rest.front().lane)) {
            ids.emplace_back(refuseClaim(VerdictCode::Claimed));
            continue;
        }
        const auto id = count == 0
            ? claim(file, *rest.front().entry, *rest.front().letter, writeKeys)
            : journalrow::insert(file, rest.first(size_t(count)), keys.sliced(first, count), writeKeys);
        if (!id && (count > 0 || id.error().kind == ErrorKind::Unavailable))
            return fail(id.error());
        if (!id && id.error().code == codeName(VerdictCode::Claimed) && rest.front().lane)
            foreignLanes.insert(rest.front().lane);
        ids.push_back(id);
        for (qsizetype next = 1; next < count; ++next)
            ids.emplace_back(*id + next);
    }
    return ids;
}

Journal::BatchResult updateAll(JournalFile &file, const std::vector<EntryUpdate> &updates)
{
    std::vector<Result<qint64>> ids;
    for (const auto alike : updates | std::views::chunk_by(isSameChange)) {
        const auto changed = updateTogether(file, alike);
        if (!changed)
            return fail(changed.error());
        for (const EntryUpdate &each : alike)
            ids.push_back(std::ranges::contains(*changed, each.id) ? Result<qint64>(each.id)
                                                                   : fail(journalConflict(ErrorCode::Claimed)));
    }
    return ids;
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
            return fail(journalConflict(ErrorCode::Settled));
        const auto taken = file.query(u"UPDATE entries SET owner=? WHERE id=? AND owner IS NULL"_s, {file.owner(), id})
                               .changedRows();
        if (!taken)
            return fail(taken.error());
        if (!*taken)
            return fail(journalConflict(ErrorCode::Claimed));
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
