// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/pendingremovals.h"

#include "journal/journalrow.h"
#include "journal/journaltransaction.h"
#include "journal/letterrecord.h"

#include <QSqlQuery>

using namespace Qt::StringLiterals;

namespace dlo::pendingremovals {

namespace {
Result<void> execute(Statements &statements, const QString &sql, const QVariantList &values)
{
    auto query = statements.use(sql);
    for (const QVariant &value : values)
        query->addBindValue(value);
    return query->exec() ? Result<void>() : fail(journalError(query->lastError()));
}
} // namespace

QStringList create()
{
    return {u"CREATE TABLE pending_removals (entry INTEGER NOT NULL, letter_key TEXT NOT NULL, letter BLOB NOT NULL, "
            "payload_kept INTEGER NOT NULL, payload BLOB, letter_hash BLOB, side_effect INTEGER NOT NULL, "
            "UNIQUE (entry, letter_key))"_s,
            u"CREATE INDEX side_effects_of_run ON entries(run) WHERE side_effect"_s};
}

Result<void> add(Statements &statements, qint64 entry, const TakenAlong &row, const Secret &key)
{
    const DeadLetter &letter = row.letter;
    const auto kept = journalrow::payloadKept(letter);
    const QByteArray payload = letter.payload.size() > 0 ? letter.payload.bytes() : QByteArray("");
    // Resolving an entry adds its rows again, when it is no longer known which were selected.
    return execute(statements, u"INSERT OR IGNORE INTO pending_removals VALUES (?,?,?,?,?,?,?)"_s,
                   {entry, letter.key().toString(), writeLetterRecord(letter), int(kept),
                    kept == journalrow::Kept ? QVariant(payload) : QVariant(),
                    letter.payload.isPresent() ? QVariant(journalrow::hashOf(payload, key)) : QVariant(),
                    row.isSideEffect ? 1 : 0});
}

Result<void> close(Statements &statements, qint64 entry, bool removed)
{
    static const QString intoTrash
        = u"INSERT INTO entries (at, changed_at, broker, account, connection, connection_name, who, run, action, step, "
          "note, to_queue, to_partition, new_transaction_id, removes_original, sent_payload_kept, letter_key, letter, "
          "payload_kept, payload, letter_hash, side_effect) "
          "SELECT e.changed_at, e.changed_at, e.broker, e.account, e.connection, e.connection_name, e.who, e.run, "
          "CASE WHEN p.side_effect THEN 'remove' ELSE e.action END, "
          "'gone', 'taken-along', '', '', '', 1, 0, p.letter_key, p.letter, p.payload_kept, p.payload, "
          "p.letter_hash, p.side_effect FROM pending_removals p JOIN entries e ON e.id=p.entry WHERE p.entry=?"_s;
    {
        auto any = statements.use(u"SELECT 1 FROM pending_removals WHERE entry=?"_s);
        any->addBindValue(entry);
        if (!any->exec())
            return fail(journalError(any->lastError()));
        if (!any->next())
            return {};
    }
    // Emptying the trash must not leave a payload behind in a free page of this table.
    auto done = execute(statements, u"PRAGMA secure_delete=ON"_s, {});
    if (done && removed)
        done = execute(statements, intoTrash, {entry});
    return done ? execute(statements, u"DELETE FROM pending_removals WHERE entry=?"_s, {entry}) : done;
}

} // namespace dlo::pendingremovals
