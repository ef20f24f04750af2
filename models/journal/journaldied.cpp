// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// JournalStore: what was sent, and died again.

#include "journal/journalrow.h"
#include "journal/journalstore.h"
#include "journal/journaltransaction.h"
#include "journal/letterrecord.h"

#include <QSqlQuery>
#include <QSqlRecord>
#include <QVariant>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

Result<JournalEntry> JournalStore::entry(qint64 id)
{
    if (auto opened = open(); !opened)
        return fail(opened.error());
    auto found = select(u"WHERE id=?"_s, {id});
    if (!found)
        return fail(found.error());
    if (found->empty())
        return fail({.kind = ErrorKind::NotFound, .code = u"no-entry"_s});
    return std::move(found->front());
}

//! A replay sends the letter's own bytes, and none of it are pushed by us.
Result<std::vector<JournalEntry>> JournalStore::followed(const QString &broker, EpochMs since,
                                                         const FollowedPlace &after, int most)
{
    static const QString sql
        = u"SELECT %1, CASE action WHEN 'replay' THEN letter_hash ELSE sent_hash END AS content_hash FROM entries "
          "WHERE broker=? AND (changed_at, id)>(?, ?) AND at>=? AND %2 ORDER BY changed_at, id LIMIT ?"_s.arg(
              journalrow::columns, journalrow::isFollowed);
    if (auto opened = open(); !opened)
        return fail(opened.error());
    auto query = m_statements->use(sql);
    query->addBindValue(journalrow::text(broker));
    // What was begun since then changed since then: so the index ends the search.
    query->addBindValue(std::max(after.changedAt, since - 1));
    query->addBindValue(after.id);
    query->addBindValue(since);
    query->addBindValue(most);
    if (!query->exec())
        return fail(journalError(query->lastError()));
    const int content = query->record().indexOf("content_hash"_L1);
    std::vector<JournalEntry> found;
    while (query->next()) {
        found.push_back(journalrow::entryOf(*query));
        found.back().contentHash = query->value(content).toByteArray();
    }
    return found;
}

Result<std::optional<JournalEntry>> JournalStore::cameOf(const QString &broker, const LetterKey &letter)
{
    if (auto opened = open(); !opened)
        return fail(opened.error());
    auto found = select(u"WHERE broker=? AND died_as=? AND died_at IS NOT NULL ORDER BY id DESC LIMIT 1"_s,
                        {journalrow::text(broker), letter.toString()});
    if (found && found->empty() && !letter.transactionId.isEmpty()) {
        found = select(u"WHERE broker=? AND new_transaction_id=? AND died_at IS NOT NULL ORDER BY id DESC LIMIT 20"_s,
                       {journalrow::text(broker), letter.transactionId});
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

Result<QHash<LetterKey, LetterKey>> JournalStore::diedOfRun(qint64 id)
{
    if (auto opened = open(); !opened)
        return fail(opened.error());
    auto query = m_statements->use(
        u"SELECT letter_key, died_as FROM entries WHERE run=? AND run<>0 AND died_at IS NOT NULL"_s);
    query->addBindValue(id);
    if (!query->exec())
        return fail(journalError(query->lastError()));
    QHash<LetterKey, LetterKey> died;
    while (query->next()) {
        if (const auto letter = readLetterKey(query->value(0).toString()))
            died.insert(*letter, readLetterKey(query->value(1).toString()).value_or(LetterKey()));
    }
    return died;
}

Result<bool> JournalStore::noteDiedAgain(qint64 id, const LetterKey &letter, EpochMs failedAt, KinshipBy by)
{
    if (auto opened = open(); !opened)
        return fail(opened.error());
    JournalTransaction transaction(*m_statements, together());
    if (auto begun = transaction.begin(); !begun)
        return fail(begun.error());
    auto query
        = m_statements->use(u"UPDATE entries SET died_at=?, died_as=?, died_by=? WHERE id=? AND died_at IS NULL"_s);
    query->addBindValue(failedAt);
    query->addBindValue(letter.toString());
    query->addBindValue(journalrow::nameOf(by));
    query->addBindValue(id);
    if (!query->exec())
        return fail(journalError(query->lastError()));
    const bool isNew = query->numRowsAffected() == 1;
    if (auto committed = transaction.commit(); !committed)
        return fail(committed.error());
    return isNew;
}

} // namespace dlo
