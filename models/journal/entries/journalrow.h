// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journal.h"
#include "journal/trash/trashkey.h"

#include <QLatin1StringView>
#include <span>

class QSqlQuery;
namespace dlo {
class JournalFile;
}

//! How an entry lies in a row of the journal's table. Words, not numbers, for what may grow.
namespace dlo::journalrow {

inline constexpr QLatin1StringView openSteps{"('planned','sending','sent','removing','unknown')"};
//! Before a colleague's open step, which is not ours to resolve. The team's claims guard its message.
inline constexpr QLatin1StringView teamStepPrefix{"team-"};
//! For SELECT, in the order entryOf() reads.
inline constexpr QLatin1StringView columns{"id, at, changed_at, connection, connection_name, action, step, letter, "
                                           "to_queue, to_partition, new_transaction_id, note, "
                                           "removes_original, broker, who, run, new_message_id, died_at, died_as, "
                                           "died_by, account, sent_hash, reason, computer"};
//! Of an entry that sent something, and of which it is not known that that died again. The condition of an index, too.
inline constexpr QLatin1StringView isFollowed{"died_at IS NULL AND ((step IN ('sent','done') AND action IN "
                                              "('replay','republish','push')) OR (step='removing' AND "
                                              "action='republish'))"};
//! Rows whose action removed the dead letter, or moved it, or may have (fateOf()).
inline constexpr QLatin1StringView isTrash{
    "((action='remove' AND step IN ('removing','done','unknown'))"
    " OR (step='gone' AND note='taken-along')"
    " OR (action='republish' AND step IN ('unknown','gone') AND note='saved-copy')"
    " OR (action='republish' AND removes_original AND step IN ('removing','done'))"
    " OR (action='replay' AND (step IN ('removing','done','unknown') OR (step='gone' AND note='gone-unproven'))))"};
//! Rows of which more is kept than the facts. The condition of an index, too.
inline constexpr QLatin1StringView isKept{"payload_kept<>3"};
//! The transaction id of a row's letter, percent-encoded, out of its key. Of an index, too: letter keys have nothing in
//! them that would have to be escaped in JSON.
inline constexpr QLatin1StringView letterTransaction{
    R"(json_extract('["'||replace(letter_key,'/','","')||'"]','$[3]'))"};
//! The queue of a row's letter, percent-encoded: the second part of its key.
inline constexpr QLatin1StringView letterQueue{
    "substr(letter_key, instr(letter_key, '/') + 1, instr(substr(letter_key, instr(letter_key, '/') + 1), '/') - 1)"};
//! Bytes that are gone once a row is emptied.
inline constexpr QLatin1StringView keptBytes{"(ifnull(length(payload),0)+ifnull(length(sent_payload),0)"
                                             "+ifnull(length(sent_headers),0)+ifnull(length(encrypted_payload),0)"
                                             "+ifnull(length(encrypted_sent_payload),0)"
                                             "+ifnull(length(encrypted_sent_headers),0)+length(letter))"};
//! Rows that sent other bytes than those of their letter. The condition of an index, too.
inline constexpr QLatin1StringView sentOtherBytes{"sent_hash IS NOT NULL AND sent_hash IS NOT letter_hash"};
//! The letter's key with its row id moved to the end, so that the letters of one message are adjacent. Entries are
//! indexed by the broker and this expression, not by letter_key: compare it with messageKeyOf().
inline constexpr QLatin1StringView messageKey{
    "substr(letter_key||'/'||letter_key, instr(letter_key,'/')+1, length(letter_key))"};
enum class HandledBy : std::uint8_t
{
    SameRun,
    Anyone,
};
//! The rest of a SELECT over the entries of one run, named "failed", whose copies have failed again and have not been
//! handled since. \a run: an SQL expression.
[[nodiscard]] QString fromOpenFailuresOf(QLatin1StringView run, HandledBy who = HandledBy::SameRun);
//! What became of a payload: columns payload_kept and sent_payload_kept; of headers: sent_headers_kept.
enum PayloadKept
{
    NoPayload = 0,
    Kept = 1,
    LeftOut = 2,
    Emptied = 3, //!< it was kept until the trash was emptied; of payload_kept, the letter's text went with it
    Encrypted = 4, //!< in the column of the same name that starts with "encrypted_", with the key in key_id
};

//! \a key: LetterKey::toString().
[[nodiscard]] QString messageKeyOf(QStringView key);
//! What the journal keeps of the payload of \a letter, if its connection \a encrypts or does not.
[[nodiscard]] PayloadKept payloadKept(const DeadLetter &letter, bool encrypts = false);
//! \a letter as its record has it. What only the queue's decoders decrypt, the caller of Journal has masked.
[[nodiscard]] DeadLetter withoutDecryptedValues(const DeadLetter &letter);
//! Some of the claim can be stored only in encrypted form.
[[nodiscard]] bool needsEncryption(const EntryClaim &claim);
//! The value for an "encrypted_" column: NULL unless \a kept is Encrypted. \a letter: LetterKey::toString().
[[nodiscard]] Result<QVariant> encryptedColumn(PayloadKept kept, QByteArrayView plain, const TrashKey &key,
                                               TrashValue role, const QString &letter);
//! Decrypts a value of \a row, which has key_id, letter_key and that value's "encrypted_" column.
[[nodiscard]] std::optional<QByteArray> decrypted(const QSqlQuery &row, TrashKeyring &keyring, TrashValue role);
[[nodiscard]] QString nameOf(Step step);
[[nodiscard]] QString nameOf(RedriveAction action);
//! A step not known here is Unknown.
[[nodiscard]] Step stepOf(QStringView name);
[[nodiscard]] RedriveAction actionOf(QStringView name);
[[nodiscard]] QString nameOf(MatchedBy by);
[[nodiscard]] QString nameOf(AlertKind kind);
[[nodiscard]] AlertKind alertKindOf(QStringView name);
//! Of the operating system, by its name; empty where that is not told.
[[nodiscard]] QString userName();
//! By which equal payloads are found without telling what is in them: HMAC-SHA256 with the journal's key.
[[nodiscard]] QByteArray hashOf(QByteArrayView payload, const Secret &key);
//! Adds rows with consecutive IDs, and returns the first. \a keys: LetterKey::toString() of each.
[[nodiscard]] Result<qint64> insert(JournalFile &file, std::span<const EntryClaim> claims, const QStringList &keys,
                                    const TrashWriteKeys &writeKeys = {});
[[nodiscard]] JournalEntry entryOf(const QSqlQuery &query);

} // namespace dlo::journalrow
