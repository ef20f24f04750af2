// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/repeatfailures.h"

#include "journal/entryreader.h"
#include "journal/journalrow.h"
#include "journal/letterrecord.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::repeatfailures {

//! A replay sends the letter's own bytes.
Result<std::vector<JournalEntry>> followed(JournalFile &file, const QString &broker, EpochMs since, FollowedPlace after)
{
    static const QString sql
        = u"SELECT %1, CASE action WHEN 'replay' THEN letter_hash ELSE sent_hash END AS content_hash FROM entries "
          "WHERE broker=? AND (changed_at, id)>(?, ?) AND at>=? AND %2 ORDER BY changed_at, id LIMIT ?"_s.arg(
              journalrow::columns, journalrow::isFollowed);
    // What began since then also changed since then, which lets the index limit the search.
    return file.query(sql, {broker, std::max(after.changedAt, since - 1), after.id, since, Journal::followedAtOnce})
        .list([](const QSqlQuery &row) {
            JournalEntry entry = journalrow::entryOf(row);
            entry.contentHash = row.value("content_hash"_L1).toByteArray();
            return entry;
        });
}

Result<bool> note(JournalFile &file, qint64 id, const LetterKey &letter, EpochMs failedAt, KinshipBy by)
{
    return file
        .query(u"UPDATE entries SET died_at=?, died_as=?, died_by=? WHERE id=? AND died_at IS NULL"_s,
               {failedAt, letter.toString(), journalrow::nameOf(by), id})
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
                return kinship::queueOf(entry) != letter.queue || entry.letter == letter
                    || !kinship::failedAfter(letter.failedAt, entry.at);
            });
        }
    }
    if (!found)
        return fail(found.error());
    return found->empty() ? std::nullopt : std::optional(std::move(found->front()));
}

Result<QHash<LetterKey, LetterKey>> ofRun(JournalFile &file, qint64 run)
{
    auto rows = file.query(
        u"SELECT letter_key, died_as FROM entries INDEXED BY died_of_run WHERE run=? AND run<>0 AND died_at IS NOT NULL"_s,
        {run});
    QHash<LetterKey, LetterKey> died;
    while (rows.next()) {
        if (const auto letter = readLetterKey(rows.value(0).toString()))
            died.insert(*letter, readLetterKey(rows.value(1).toString()).value_or(LetterKey()));
    }
    return rows.result(std::move(died));
}

} // namespace dlo::repeatfailures
