// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/entries/pendingremovals.h"

#include "journal/entries/journalrow.h"
#include "journal/entries/letterrecord.h"

using namespace Qt::StringLiterals;

namespace dlo::pendingremovals {

namespace {
QString awaitsRemoval()
{
    return u"step IN %1 AND step IN ('sent','removing') AND action='republish'"_s.arg(journalrow::openSteps);
}
} // namespace

Result<void> prepare(JournalFile &file, qint64 entry, const std::vector<TakenAlong> &takenAlong,
                     const TrashKey &writeKey)
{
    for (const TakenAlong &row : takenAlong) {
        const DeadLetter letter = journalrow::withoutDecryptedValues(row.letter);
        const auto kept = journalrow::payloadKept(letter, !writeKey.isNull());
        const QString key = letter.key().toString();
        const QByteArray payload = letter.payload.bytes();
        const auto hash = letter.payload.isPresent() ? QVariant(journalrow::hashOf(payload, file.idKey())) : QVariant();
        const auto encrypted = journalrow::encryptedColumn(kept, payload, writeKey, TrashValue::Payload, key);
        if (!encrypted)
            return fail(encrypted.error());
        // Resolving an entry adds its rows again, when it is no longer known which were selected.
        auto added = file.query(u"INSERT OR IGNORE INTO pending_removals VALUES (?,?,?,?,?,?,?,?,?)"_s,
                                {entry, key, writeLetterRecord(letter), int(kept),
                                 kept == journalrow::Kept ? QVariant(payload) : QVariant(), hash, row.isSideEffect,
                                 encrypted->isValid() ? writeKey.id() : QVariant(), *encrypted})
                         .result();
        if (!added)
            return added;
    }
    return {};
}

Result<DueRemovals> due(JournalFile &file, const QString &broker, qint64 entry, const QStringList &keys)
{
    QString sql = u"SELECT letter_key, side_effect FROM pending_removals WHERE entry=? UNION ALL "
                  "SELECT letter_key, 0 FROM entries INDEXED BY one_open_entry WHERE broker=? AND "_s
        + awaitsRemoval();
    QVariantList values{entry, broker};
    if (!keys.isEmpty()) {
        sql += " AND letter_key IN (SELECT value FROM json_each(?))"_L1;
        values << QString("[\""_L1 + keys.join("\",\""_L1) + "\"]"_L1); // keys are percent-encoded
    }
    DueRemovals found;
    auto rows = file.query(sql, values);
    while (rows.next())
        found.insert(rows.value(0).toString(), rows.value(1).toBool());
    return rows.result(std::move(found));
}

Result<void> close(JournalFile &file, qint64 entry, bool removed)
{
    static const QString intoTrash
        = u"INSERT INTO entries (at, changed_at, broker, account, connection, connection_name, who, run, action, step, "
          "note, to_queue, to_partition, new_transaction_id, removes_original, sent_payload_kept, letter_key, letter, "
          "payload_kept, payload, letter_hash, side_effect, key_id, encrypted_payload) "
          "SELECT e.changed_at, e.changed_at, e.broker, e.account, e.connection, e.connection_name, e.who, e.run, "
          "CASE WHEN p.side_effect THEN 'remove' ELSE e.action END, "
          "'gone', 'taken-along', '', '', '', 1, 0, p.letter_key, p.letter, p.payload_kept, "
          // The entry may have the stored bytes of the same message.
          "iif(p.payload IS NOT NULL AND p.letter_hash=e.letter_hash, ifnull(e.payload, p.payload), p.payload), "
          "p.letter_hash, p.side_effect, p.key_id, p.encrypted_payload "
          "FROM pending_removals p JOIN entries e ON e.id=p.entry WHERE p.entry=?"_s;
    // These have entries of their own, which become their records in the trash.
    static const QString waiting
        = u"(SELECT id FROM entries INDEXED BY one_open_entry WHERE owner IS NULL AND %1 "
          "AND broker=(SELECT broker FROM entries WHERE id=?) "
          "AND letter_key IN (SELECT letter_key FROM pending_removals WHERE entry=?))"_s.arg(awaitsRemoval());
    const auto any = file.query(u"SELECT 1 FROM pending_removals WHERE entry=?"_s, {entry}).hasRow();
    if (!any || !*any)
        return any ? Result<void>() : fail(any.error());
    // Emptying the trash must not leave a payload behind in a free page of this table.
    auto done = file.database().run(u"PRAGMA secure_delete=ON"_s);
    if (done && removed)
        done = file.query(
                       intoTrash
                           + u" AND p.letter_key NOT IN (SELECT letter_key FROM entries WHERE id IN %1)"_s.arg(waiting),
                       {entry, entry, entry})
                   .result();
    for (const auto closeWaiting : {"DELETE FROM pending_removals WHERE entry IN "_L1,
                                    "UPDATE entries SET step='done', note='' WHERE id IN "_L1}) {
        if (done && removed)
            done = file.query(closeWaiting + waiting, {entry, entry}).result();
    }
    return done ? file.query(u"DELETE FROM pending_removals WHERE entry=?"_s, {entry}).result() : done;
}

} // namespace dlo::pendingremovals
