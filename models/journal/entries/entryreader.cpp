// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/entries/entryreader.h"

#include "journal/entries/journalrow.h"
#include "journal/entries/letterrecord.h"

using namespace Qt::StringLiterals;

namespace dlo::entryreader {

namespace {

Error noEntry()
{
    return {.kind = ErrorKind::NotFound, .code = u"no-entry"_s, .component = Component::Journal};
}

} // namespace

Result<std::vector<JournalEntry>> select(JournalFile &file, const QString &where, const QVariantList &values)
{
    return file.query(u"SELECT %1 FROM entries WHERE %2"_s.arg(journalrow::columns, where), values)
        .list(journalrow::entryOf);
}

Result<JournalEntry> entry(JournalFile &file, qint64 id)
{
    auto found = select(file, u"id=?"_s, {id});
    if (!found || found->empty())
        return fail(found.error_or(noEntry()));
    return std::move(found->front());
}

Result<DeadLetter> kept(JournalFile &file, TrashKeyring &keyring, qint64 id)
{
    auto row = file.query(
        u"SELECT letter, payload_kept, payload, key_id, letter_key, encrypted_payload FROM entries WHERE id=?"_s, {id});
    if (!row.next())
        return fail(row.result().error_or(noEntry()));
    auto letter = readLetterRecord(row.value(0).toByteArray());
    if (!letter)
        return fail(journalError(u"cannot read the stored message"_s));
    if (row.value(1).toInt() == journalrow::Kept)
        letter->payload = Slice::of(row.value(2).toByteArray());
    if (row.value(1).toInt() == journalrow::Encrypted) {
        if (const auto payload = journalrow::decrypted(row.row(), keyring, TrashValue::Payload))
            letter->payload = Slice::of(*payload);
    }
    return *std::move(letter);
}

Result<bool> followsUnsent(JournalFile &file, qint64 id)
{
    // A retry makes a new entry: the first one gives a message's place, and a later one may have sent it.
    static const QString sql
        = u"WITH e AS NOT MATERIALIZED (SELECT *, %1 AS message FROM entries) "
          "SELECT 1 FROM e mine CROSS JOIN e earlier USING (run, to_queue, to_partition) "
          "WHERE mine.id=? AND earlier.run<>0 AND earlier.step IN ('planned','sending','unknown','failed') "
          "AND earlier.id<(SELECT min(+id) FROM entries INDEXED BY by_message "
          "WHERE broker=mine.broker AND %1=mine.message AND run=mine.run) "
          "AND NOT EXISTS (SELECT 1 FROM entries INDEXED BY by_message WHERE broker=earlier.broker "
          "AND %1=earlier.message AND step IN ('sent','removing','done','gone','duplicate') AND id>earlier.id)"_s.arg(
              journalrow::messageKey);
    return file.query(sql, {id}).hasRow();
}

Result<bool> sentBefore(JournalFile &file, qint64 id)
{
    static const QString sql
        = u"SELECT 1 FROM (SELECT id, broker, %1 AS message, new_transaction_id, to_queue, to_partition, sent_hash "
          "FROM entries WHERE id=? AND new_transaction_id<>'') mine CROSS JOIN entries earlier INDEXED BY by_message "
          "USING (broker, new_transaction_id, to_queue, to_partition) WHERE %1=mine.message AND earlier.id<mine.id "
          "AND ifnull(earlier.sent_hash=mine.sent_hash, 1) AND (may_have_been_sent OR note='settled-by-hand')"_s.arg(
              journalrow::messageKey);
    return file.query(sql, {id}).hasRow();
}

Result<bool> storedBefore(JournalFile &file, qint64 id, const QString &messageId)
{
    static const QString sql
        = u"SELECT 1 FROM (SELECT id, broker, %1 AS message FROM entries WHERE id=?) mine "
          "CROSS JOIN entries earlier INDEXED BY by_message USING (broker) "
          "WHERE %1=mine.message AND earlier.id<mine.id AND new_message_id=? AND new_message_id<>''"_s.arg(
              journalrow::messageKey);
    return file.query(sql, {id, messageId}).hasRow();
}

Result<std::optional<QByteArray>> sentPayload(JournalFile &file, TrashKeyring &keyring, qint64 id)
{
    auto row = file.query(u"SELECT sent_payload_kept, ifnull(sent_payload, payload), encrypted_sent_payload IS NULL, "
                          "key_id, letter_key, encrypted_payload, encrypted_sent_payload FROM entries WHERE id=?"_s,
                          {id});
    const int kept = row.next() ? row.value(0).toInt() : int(journalrow::NoPayload);
    if (kept == journalrow::Encrypted)
        return journalrow::decrypted(row.row(), keyring,
                                     row.value(2).toBool() ? TrashValue::Payload : TrashValue::SentPayload);
    return row.result(kept == journalrow::Kept ? std::optional(row.value(1).toByteArray()) : std::nullopt);
}

Result<std::optional<std::vector<Header>>> sentHeaders(JournalFile &file, TrashKeyring &keyring, qint64 id)
{
    auto row = file.query(u"SELECT sent_headers_kept, sent_headers, key_id, letter_key, encrypted_sent_headers "
                          "FROM entries WHERE id=?"_s,
                          {id});
    if (!row.next() || row.value(0).toInt() == journalrow::LeftOut)
        return row.result(std::optional<std::vector<Header>>());
    if (row.value(0).toInt() == journalrow::NoPayload)
        return std::vector<Header>();
    const auto record = row.value(0).toInt() == journalrow::Encrypted
        ? journalrow::decrypted(row.row(), keyring, TrashValue::SentHeaders)
        : row.value(1).toByteArray();
    if (!record)
        return std::nullopt;
    auto headers = readHeadersRecord(*record);
    if (!headers)
        return fail(journalError(u"cannot read the stored headers"_s));
    return headers;
}

} // namespace dlo::entryreader
