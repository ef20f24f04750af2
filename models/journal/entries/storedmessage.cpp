// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/entries/storedmessage.h"

#include "journal/entries/journalrow.h"
#include "journal/entries/letterrecord.h"
#include "journal/trash/trashfile.h"
#include <QJsonArray>
#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

void decryptStoredMessage(StoredMessage &message, const QSqlQuery &row, TrashKeyring &keyring)
{
    if (message.kept == TrashKept::Locked) {
        if (auto payload = journalrow::decrypted(row, keyring, TrashValue::Payload)) {
            message.payload = *std::move(payload);
            message.kept = TrashKept::Whole;
        }
    }
    const auto decryptSent = [&](TrashValue role) {
        auto plain = journalrow::decrypted(row, keyring, role);
        message.isCopyDecrypted = true;
        message.isCopyLocked |= !plain;
        return plain;
    };
    if (!row.isNull(u"encrypted_sent_payload"_s))
        message.editedPayload = decryptSent(TrashValue::SentPayload);
    if (!row.isNull(u"encrypted_sent_headers"_s))
        message.sentHeaders = decryptSent(TrashValue::SentHeaders).value_or(QByteArray());
}

constexpr auto selectStored
    = "SELECT id, broker, connection, connection_name, action, payload_kept, letter, payload, "
      "sent_payload, sent_headers, new_transaction_id, new_message_id, key_id, letter_key, "
      "encrypted_payload, encrypted_sent_payload, encrypted_sent_headers, step NOT IN ('refused','failed') FROM entries "_L1;

bool isWantedStored(const QSqlQuery &row, const std::optional<QSet<QString>> &brokers)
{
    return row.value(17).toBool() && (!brokers || brokers->contains(row.value(1).toString()));
}

StoredMessage storedMessageOf(const QSqlQuery &row, TrashKeyring &keyring)
{
    const QVariant edited = row.value(8);
    StoredMessage message{.entry = row.value(0).toLongLong(),
                          .broker = row.value(1).toString(),
                          .connection = row.value(2).toString(),
                          .connectionName = row.value(3).toString(),
                          .action = journalrow::actionOf(row.value(4).toString()),
                          .kept = trashfile::keptOf(row.value(5).toInt(), false),
                          .record = row.value(6).toByteArray(),
                          .payload = row.value(7).toByteArray(),
                          .editedPayload = edited.isNull() ? std::nullopt : std::optional(edited.toByteArray()),
                          .sentHeaders = row.value(9).toByteArray(),
                          .sentAs = {row.value(10).toString(), row.value(11).toString()}};
    if (!row.isNull(12))
        decryptStoredMessage(message, row, keyring);
    return message;
}

} // namespace

void restoreFailureDetails(DeadLetter &letter, const MessageDecoder &decoder)
{
    if (!letter.address.group.isEmpty()) // the broker itself reports such a failure
        return;
    const QString stored = std::exchange(letter.error, {});
    decoder.settings().failures.value_or(FailureRules()).annotate(letter);
    if (!stored.isEmpty() && letter.error != stored) {
        letter.error = stored;
        letter.exceptionType.clear();
    }
}

std::optional<DeadLetter> StoredMessage::original(const MessageDecoder &decoder) const
{
    auto letter = readLetterRecord(record);
    if (letter && kept == TrashKept::Whole)
        letter->payload = Slice::of(payload);
    if (letter)
        restoreFailureDetails(*letter, decoder);
    return letter;
}

std::optional<DeadLetter> StoredMessage::copyOf(DeadLetter original) const
{
    if (action == RedriveAction::Remove)
        return std::nullopt;
    original.payload = editedPayload ? Slice::of(*editedPayload) : Slice();
    if (isCopyDecrypted)
        original.protection = Protection::DecryptedHere;
    if (auto headers = sentHeaders.isEmpty() ? std::nullopt : readHeadersRecord(sentHeaders))
        original.headers = *std::move(headers);
    if (!sentAs.transactionId.isEmpty())
        original.transactionId = sentAs.transactionId;
    if (!sentAs.messageId.isEmpty())
        original.messageId = sentAs.messageId;
    return original;
}

Result<StoredPage> readStoredPage(JournalFile &file, TrashKeyring &keyring, EntryRange range,
                                  const std::optional<QSet<QString>> &brokers)
{
    const QDeadlineTimer deadline(std::chrono::milliseconds(4));
    StoredPage page{.rest = {range.after, range.after}};
    auto rows = file.query(selectStored
                               + "INDEXED BY own_entries WHERE origin IS NULL AND id>? AND id<=? ORDER BY id DESC"_L1,
                           {range.after, range.last});
    for (qsizetype bytes = 0; rows.next();) {
        if (isWantedStored(rows.row(), brokers)) {
            page.messages.push_back(storedMessageOf(rows.row(), keyring));
            bytes += page.messages.back().record.size() + page.messages.back().payload.size();
        }
        if (bytes >= trashfile::maxPageBytes || deadline.hasExpired()) {
            page.rest.last = rows.value(0).toLongLong() - 1;
            break;
        }
    }
    return rows.result(std::move(page));
}

Result<StoredPage> readTeamMessages(JournalFile &file, EntryRange range, const QStringList &terms,
                                    const std::optional<QSet<QString>> &brokers)
{
    const QJsonDocument wanted(QJsonArray::fromStringList(terms));
    auto rows = file.query(selectStored
                               + "WHERE id IN (SELECT entry FROM json_each(?) CROSS JOIN team_terms ON term=value "
                                 "WHERE entry>? AND entry<=?) ORDER BY id DESC"_L1,
                           {QString::fromUtf8(wanted.toJson(QJsonDocument::Compact)), range.after, range.last});
    StoredPage page;
    for (TrashKeyring none; rows.next();) {
        if (isWantedStored(rows.row(), brokers))
            page.messages.emplace_back(storedMessageOf(rows.row(), none)).isColleagues = true;
    }
    return rows.result(std::move(page));
}

} // namespace dlo
