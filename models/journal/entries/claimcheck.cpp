// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/entries/claimcheck.h"

#include "journal/entries/journalrow.h"
#include "journal/entries/recordorigin.h"
#include "journal/entries/letterrecord.h"

#include <algorithm>
#include <QSet>
#include <QUrl>

using namespace Qt::StringLiterals;

namespace dlo::claimcheck {

namespace {

//! The parts of LetterKey::toString().
enum KeyPart : std::uint8_t
{
    RowId,
    QueueName,
    PartitionId,
    TransactionId,
    GroupName
};

QStringView part(QStringView key, KeyPart which)
{
    for (int i = 0; i < which; ++i)
        key = key.sliced(key.indexOf(u'/') + 1);
    return key.first(std::max<qsizetype>(0, key.indexOf(u'/')));
}

//! Would a purge or move of \a all, a queue or one group of it, take \a other along, or meet another one?
bool isWithin(QStringView other, QStringView all)
{
    const QStringView group = part(other, GroupName);
    const QStringView allGroup = part(all, GroupName);
    return part(other, QueueName) == part(all, QueueName)
        && (allGroup.isEmpty() || group.isEmpty() || group == allGroup);
}

enum Column : std::uint8_t
{
    Id,
    Key,
    StepName,
    Owner,
    WasSent,
    SentAsId,
    LeftOriginal,
    Run,
    ReopenedSince,
    IsSend,
    IsDeferred,
    LetterRecord,
    ListedHash
};

/*! The open or sent entries that can matter: those with the letter's queue, partition and transaction id, which are one
    range of the index. A purge concerns every open entry; "+broker" makes SQLite read only those. */
SqlQuery related(JournalFile &file, const JournalEntry &entry, const QString &key)
{
    static const QString select
        = u"SELECT id, letter_key, iif(step LIKE 'team-%', 'done', step), owner, may_have_been_sent, "
          "new_transaction_id, NOT removes_original OR step='duplicate' OR step LIKE 'team-%', run, "
          "EXISTS (SELECT 1 FROM reopens WHERE reopens.letter_key=entries.letter_key "
          "AND last_entry>=entries.id), action<>'remove', "
          "step='sent' AND note='removal-deferred' AND owner IS NULL, letter, "
          "iif(action='push', NULL, letter_hash) FROM entries "_s;
    static const QString allOpen = select + u"WHERE +broker=? AND step IN %1"_s.arg(journalrow::openSteps);
    static const QString inRange = select
        + u"INDEXED BY by_message WHERE broker=? AND %1 BETWEEN ? AND ? AND (may_have_been_sent OR step IN %2)"_s.arg(
            journalrow::messageKey, journalrow::openSteps);
    if (isOfAll(entry.action))
        return file.query(allOpen, {entry.broker});
    const QString own = journalrow::messageKeyOf(key);
    if (part(key, TransactionId).isEmpty())
        return file.query(inRange, {entry.broker, own, own});
    const QString address = u"%1/%2/%3"_s.arg(part(key, QueueName), part(key, PartitionId), part(key, TransactionId));
    return file.query(inRange, {entry.broker, QString(address + u'/'), QString(address + u'0')}); // '0' follows '/'
}

//! Only two comparable payloads prove it. That of a push may come from an edited file.
bool isOtherMessage(JournalFile &file, SqlQuery &row, const JournalEntry &entry)
{
    const QByteArray hash = row.value(ListedHash).toByteArray();
    if (hash.isEmpty() || !entry.listedPayload.isPresent() || entry.listedProtection == Protection::Envelope)
        return false;
    const auto sent = readLetterRecord(row.value(LetterRecord).toByteArray());
    return sent && sent->protection == entry.listedProtection
        && hash != journalrow::hashOf(entry.listedPayload.view(), file.idKey());
}

//! Would \a entry repeat what the sent entry in \a row did?
bool repeats(SqlQuery &row, const JournalEntry &entry, QStringView key, QStringView rowKey)
{
    if (rowKey != key) {
        // Every consumer group got the copy that was sent for another group (queen-http.md 3.2). Within one run, the
        // plan has already dealt with the letters of one message.
        const QStringView group = part(key, GroupName);
        return !group.isEmpty() && part(rowKey, GroupName) != group
            && (entry.run == 0 || row.value(Run).toLongLong() != entry.run);
    }
    // A copy made with the letter kept counts, because an edit gives another transaction id, which the broker would
    // accept. Every push from the trash is a further copy.
    if (entry.action == RedriveAction::Push || row.value(LeftOriginal).toBool())
        return true;
    const bool isNextOccurrence = entry.mayRecur && journalrow::stepOf(row.value(StepName).toString()) == Step::Done
        && (entry.run == 0 || row.value(Run).toLongLong() != entry.run);
    if (isNextOccurrence || row.value(ReopenedSince).toBool())
        return false;
    const QString sentAs = row.value(SentAsId).toString();
    return !sentAs.isEmpty() && (sentAs == entry.newTransactionId || entry.otherTransactionIds.contains(sentAs));
}

//! The open entry in \a row is in the way, unless a dead process had only planned it.
void noteOpen(Findings &found, JournalFile &file, SqlQuery &row)
{
    const QString owner = row.value(Owner).toString();
    if (found.openEntry != VerdictCode::None)
        return;
    if (file.isWorkedOn(owner, row.value(Id).toLongLong()))
        found.openEntry = VerdictCode::Claimed;
    else if (owner.isEmpty() || journalrow::stepOf(row.value(StepName).toString()) != Step::Planned)
        found.openEntry = VerdictCode::Unresolved;
}

//! \a row sends the same message. Until its outcome is known, it counts neither as sent nor as unsent.
void noteSend(Findings &found, JournalFile &file, SqlQuery &row)
{
    const Step step = journalrow::stepOf(row.value(StepName).toString());
    if (step == Step::Planned || step == Step::Sending || step == Step::Unknown)
        noteOpen(found, file, row);
    found.wasSent = found.wasSent || row.value(WasSent).toBool();
}

//! Within one run, the plan has already dealt with the dead letters of one message.
Result<void> noteSameOrigin(Findings &found, JournalFile &file, const JournalEntry &entry, const QString &key)
{
    static const QString sql
        = u"SELECT id, letter_key, step, owner, may_have_been_sent, new_transaction_id FROM entries WHERE broker=? "
          "AND new_transaction_id<>'' AND new_transaction_id BETWEEN ? AND ? AND letter_key<>? AND to_queue=? AND "
          "(run=0 OR run<>?) "
          "AND step<>'team-unknown'"_s;
    auto rows = file.query(
        sql, {entry.broker, entry.originPrefix, QString(entry.originPrefix + u'\x7f'), key, entry.to.queue, entry.run});
    while (rows.next()) {
        if (!recordorigin::areDifferentRecords(rows.value(SentAsId).toString(), entry.newTransactionId))
            noteSend(found, file, rows);
    }
    return rows.result();
}

/*! A journal of an earlier release gets the index of sent IDs with its next claim. Until then, one scan finds the
 * origin prefixes that were sent. Empty: the index exists. */
Result<std::optional<QSet<QString>>> unindexedSentIds(JournalFile &file, const std::vector<JournalEntry> &entries)
{
    QSet<qsizetype> lengths;
    for (const JournalEntry &entry : entries)
        lengths.insert(entry.originPrefix.size());
    lengths.remove(0);
    if (lengths.isEmpty()
        || file.query(u"SELECT 1 FROM sqlite_master WHERE name='archive_sent_as'"_s).hasRow().value_or(false))
        return std::nullopt;
    QSet<QString> prefixes;
    auto rows = file.query(u"SELECT new_transaction_id FROM entries WHERE broker=?"_s, {entries.front().broker});
    while (rows.next()) {
        for (const qsizetype length : std::as_const(lengths))
            prefixes.insert(rows.value(0).toString().left(length));
    }
    return rows.result(std::optional(std::move(prefixes)));
}

//! Identical messages are renumbered when one leaves, so \a key may now name a message that was sent under another key.
Result<bool> hasUnresolvedTwin(JournalFile &file, const JournalEntry &entry, QStringView key)
{
    static const QString sql
        = u"SELECT id, letter_key, step, owner, run FROM entries INDEXED BY one_open_entry "
          "WHERE broker=? AND letter_key BETWEEN ? AND ? AND step IN %1"_s.arg(journalrow::openSteps);
    const QString first = part(LetterKey{.rowId = entry.twinPrefix}.toString(), RowId).toString();
    auto rows = file.query(sql, {entry.broker, first, QString(first + u'\x7f')});
    bool found = false;
    while (!found && rows.next()) {
        const bool isSameRun = entry.run != 0 && rows.value(4).toLongLong() == entry.run;
        found = !isSameRun && part(rows.value(Key).toString(), QueueName) == part(key, QueueName)
            && journalrow::stepOf(rows.value(StepName).toString()) != Step::Planned
            && !file.isWorkedOn(rows.value(Owner).toString(), rows.value(Id).toLongLong());
    }
    return rows.result(found);
}

} // namespace

Result<Findings> check(JournalFile &file, const JournalEntry &entry, const QString &key)
{
    const bool sends = entry.action != RedriveAction::Remove && !isOfAll(entry.action) && !entry.knowsSentBefore;
    Findings found;
    auto rows = related(file, entry, key);
    while (rows.next()) {
        const QString other = rows.value(Key).toString();
        if (sends && rows.value(IsSend).toBool() && repeats(rows, entry, key, other)
            && (other == key || !isOtherMessage(file, rows, entry)))
            noteSend(found, file, rows);
        const Step step = journalrow::stepOf(rows.value(StepName).toString());
        const bool isConcerned = other == key || (isOfAll(entry.action) ? isWithin(other, key) : entry.removesSiblings);
        if (!isOpen(step) || !isConcerned)
            continue;
        if (rows.value(IsDeferred).toBool() && (other != key || sends)) { // it waits for another message's delete
            found.wasSent = found.wasSent || other == key;
            continue;
        }
        const QString owner = rows.value(Owner).toString();
        if (other == key && !owner.isEmpty() && !file.isWorkedOn(owner, rows.value(Id).toLongLong()))
            found.hasAbandonedEntry = true;
        noteOpen(found, file, rows);
    }
    if (const auto read = rows.result(); !read)
        return fail(read.error());
    if (sends && !found.wasSent && !entry.originPrefix.isEmpty()) {
        if (const auto read = noteSameOrigin(found, file, entry, key); !read)
            return fail(read.error());
    }
    if (found.openEntry != VerdictCode::None || entry.twinPrefix.isEmpty() || entry.action == RedriveAction::Push)
        return found;
    return hasUnresolvedTwin(file, entry, key).transform([&found](bool unresolved) {
        found.openEntry = unresolved ? VerdictCode::Unresolved : VerdictCode::None;
        return found;
    });
}

Result<QSet<qsizetype>> withHistory(JournalFile &file, const std::vector<EntryClaim> &claims, const QStringList &keys)
{
    if (claims.size() <= 1)
        return QSet<qsizetype>{0};
    static const auto among
        = u"SELECT p.key FROM json_each(?) p WHERE p.value<>'' AND EXISTS (SELECT 1 FROM entries %1 "
          "WHERE broker=? AND %2 BETWEEN p.value AND p.value||char(127) AND %3)"_s;
    static const QString sql = QStringList{among.arg("INDEXED BY by_message"_L1, journalrow::messageKey, "TRUE"_L1),
                                           among.arg(""_L1, "new_transaction_id"_L1, "new_transaction_id<>''"_L1),
                                           among.arg("INDEXED BY one_open_entry"_L1, "letter_key"_L1,
                                                     QString("step IN "_L1 + journalrow::openSteps))}
                                   .join(" UNION ALL "_L1);
    QStringList messages;
    QStringList origins;
    QStringList twins;
    for (qsizetype index = 0; const auto &[entry, letter, lane] : claims) {
        const QString &key = keys[index++];
        const QString own = journalrow::messageKeyOf(key);
        messages += part(key, TransactionId).isEmpty() ? own : QString(own.section(u'/', 0, 2) + u'/');
        origins += entry->originPrefix;
        twins += QString::fromLatin1(QUrl::toPercentEncoding(entry->twinPrefix));
    }
    QVariantList values;
    for (const QStringList &prefixes : {messages, origins, twins}) // none has a character that JSON escapes
        values << QString("[\""_L1 + prefixes.join("\",\""_L1) + "\"]"_L1) << claims.front().entry->broker;
    QSet<qsizetype> found;
    auto rows = file.query(sql, values);
    while (rows.next())
        found.insert(rows.value(0).toLongLong());
    return rows.result(std::move(found));
}

Result<QStringList> refusals(JournalFile &file, const std::vector<JournalEntry> &entries)
{
    QStringList codes;
    codes.reserve(qsizetype(entries.size()));
    const auto sentIds = unindexedSentIds(file, entries);
    if (!sentIds)
        return fail(sentIds.error());
    for (JournalEntry entry : entries) {
        if (const auto &ids = *sentIds; ids && !ids->contains(entry.originPrefix))
            entry.originPrefix.clear();
        const auto found = check(file, entry, entry.letter.toString());
        if (!found)
            return fail(found.error());
        codes.append(codeName(found->refusal()));
    }
    return codes;
}

} // namespace dlo::claimcheck
