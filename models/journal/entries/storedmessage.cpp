// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/entries/storedmessage.h"

#include "journal/entries/journalrow.h"
#include "journal/entries/letterrecord.h"
#include "journal/trash/trashfile.h"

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
    constexpr qint64 maxEntries = 1000;
    const QDeadlineTimer deadline(std::chrono::milliseconds(4));
    StoredPage page{.rest = {range.after, std::max(range.after, range.last - maxEntries)}};
    auto rows = file.query(u"SELECT id, broker, connection, connection_name, action, payload_kept, letter, payload, "
                           "sent_payload, sent_headers, new_transaction_id, new_message_id, key_id, letter_key, "
                           "encrypted_payload, encrypted_sent_payload, encrypted_sent_headers FROM entries "
                           "WHERE id>? AND id<=? AND step NOT IN ('refused','failed') ORDER BY id DESC"_s,
                           {page.rest.last, range.last});
    for (qsizetype bytes = 0; rows.next();) {
        const qint64 id = rows.value(0).toLongLong();
        if (const QString broker = rows.value(1).toString(); !brokers || brokers->contains(broker)) {
            const QVariant edited = rows.value(8);
            page.messages.push_back(
                {.entry = id,
                 .broker = broker,
                 .connection = rows.value(2).toString(),
                 .connectionName = rows.value(3).toString(),
                 .action = journalrow::actionOf(rows.value(4).toString()),
                 .kept = trashfile::keptOf(rows.value(5).toInt(), false),
                 .record = rows.value(6).toByteArray(),
                 .payload = rows.value(7).toByteArray(),
                 .editedPayload = edited.isNull() ? std::nullopt : std::optional(edited.toByteArray()),
                 .sentHeaders = rows.value(9).toByteArray(),
                 .sentAs = {rows.value(10).toString(), rows.value(11).toString()}});
            if (!rows.row().isNull(12))
                decryptStoredMessage(page.messages.back(), rows.row(), keyring);
            bytes += page.messages.back().record.size() + page.messages.back().payload.size();
        }
        if (bytes >= trashfile::maxPageBytes || deadline.hasExpired()) {
            page.rest.last = id - 1;
            break;
        }
    }
    return rows.result(std::move(page));
}

} // namespace dlo
