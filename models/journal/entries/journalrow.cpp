// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/entries/journalrow.h"

#include "journal/journalfile.h"
#include "journal/entries/letterrecord.h"
#include "brokers/sha256.h"
#include "payload/fields/maskmarker.h"
#include "journal/repeatfailures.h"
#include "payload/masking/omittedpayload.h"
#include "base/platform/user.h"

#include <QDateTime>
#include <QSqlQuery>
#include <QVariant>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace dlo {

bool isOpen(Step step)
{
    return step == Step::Planned || step == Step::Sending || step == Step::Sent || step == Step::Removing
        || step == Step::Unknown;
}

namespace journalrow {

namespace {

constexpr std::array stepNames = {"planned"_L1, "sending"_L1, "sent"_L1, "removing"_L1,  "done"_L1,
                                  "refused"_L1, "failed"_L1,  "gone"_L1, "duplicate"_L1, "unknown"_L1};
constexpr std::array actionNames = {"replay"_L1, "republish"_L1, "remove"_L1, "push"_L1, "purge"_L1, "move-all"_L1};
constexpr std::array matchNames = {"key"_L1, "transaction-id"_L1, "message-id"_L1, "content"_L1};
constexpr std::array alertNames
    = {"depth"_L1, "arrivals"_L1, "new-signature"_L1, "oldest"_L1, "died-again"_L1, "unreachable"_L1, "blocked"_L1};

template <typename Enum, typename Names>
Enum fromName(const Names &names, QStringView name, Enum otherwise)
{
    const auto found = std::find(names.begin(), names.end(), name);
    return found == names.end() ? otherwise : Enum(found - names.begin());
}

bool mayBeWritten(Protection protection)
{
    return protection == Protection::Plain || protection == Protection::Envelope;
}

//! The pushed bytes of an envelope that was not touched may be written; anything typed over one may be what it hides.
bool mayBeWritten(const DeadLetter &letter, const std::optional<QByteArray> &payload)
{
    return payload
        && (letter.protection == Protection::Plain
            || (letter.protection == Protection::Envelope && letter.payload.view() == *payload));
}

//! Headers that were typed may hold a piece of a payload that may not be written. So may those that \a letter masks.
bool mayBeWritten(const DeadLetter &letter, const std::vector<Header> &headers)
{
    const auto isMasked = [&letter](const Header &sent) {
        return std::ranges::any_of(letter.headers, [&sent](const Header &own) {
            return own.name == sent.name && own.value && own.value->contains(maskmarker::bytes);
        });
    };
    return std::ranges::all_of(headers, [&](const Header &header) {
        return (letter.protection == Protection::Plain && !isMasked(header))
            || std::ranges::contains(letter.headers, header);
    });
}

struct KeptValues
{
    PayloadKept payload = NoPayload;
    PayloadKept sentPayload = NoPayload;
    PayloadKept sentHeaders = NoPayload;

    [[nodiscard]] bool hasEncrypted() const
    {
        return payload == Encrypted || sentPayload == Encrypted || sentHeaders == Encrypted;
    }
};

KeptValues keptValues(const JournalEntry &entry, const DeadLetter &letter, bool encrypts)
{
    const PayloadKept secret = encrypts ? Encrypted : LeftOut;
    KeptValues kept{.payload = payloadKept(letter, encrypts)};
    if (entry.payload)
        kept.sentPayload = !entry.isPayloadSecret && mayBeWritten(letter, entry.payload) ? Kept : secret;
    if (entry.headers)
        kept.sentHeaders = mayBeWritten(letter, *entry.headers) ? Kept : secret;
    return kept;
}

//! In the order of insert(). What must not be written as it is gets encrypted here, or left out if \a writeKey is null.
Result<QVariantList> valuesOf(JournalFile &file, const JournalEntry &entry, const DeadLetter &claimed,
                              const QString &key, const TrashKey &writeKey)
{
    const DeadLetter letter = withoutDecryptedValues(claimed);
    const KeptValues kept = keptValues(entry, letter, !writeKey.isNull());
    // Hashes are compared with what the broker lists, which may be a reprint of the payload that is kept.
    const Slice &listed = entry.listedPayload.isPresent() ? entry.listedPayload : letter.payload;
    const QVariant hash = letter.payload.isPresent() ? hashOf(listed.view(), file.idKey()) : QVariant();
    const bool isUnedited = entry.payload && hash.isValid() && letter.payload.view() == *entry.payload;
    QVariant sentHash;
    if (entry.payload)
        sentHash = isUnedited ? hash : hashOf(*entry.payload, file.idKey());
    const PayloadKept storedSent
        = isUnedited && kept.sentPayload == kept.payload ? NoPayload : kept.sentPayload; // NULL: as payload
    const QByteArray headers = entry.headers ? writeHeadersRecord(*entry.headers) : QByteArray();
    const std::array encrypted{
        encryptedColumn(kept.payload, letter.payload.view(), writeKey, TrashValue::Payload, key),
        encryptedColumn(storedSent, entry.payload.value_or(QByteArray()), writeKey, TrashValue::SentPayload, key),
        encryptedColumn(kept.sentHeaders, headers, writeKey, TrashValue::SentHeaders, key)};
    const EpochMs now = QDateTime::currentMSecsSinceEpoch();
    QVariantList values{entry.at > 0 ? entry.at : now,
                        now,
                        entry.broker,
                        entry.connection,
                        entry.connectionName,
                        nameOf(entry.action),
                        nameOf(entry.step),
                        key,
                        entry.to.queue,
                        entry.to.partition,
                        entry.newTransactionId,
                        entry.reason.isEmpty()
                            ? entry.note
                            : QString((entry.action == RedriveAction::Remove ? ""_L1 : "reason: "_L1) + entry.reason),
                        entry.removesOriginal,
                        file.owner(),
                        writeLetterRecord(letter),
                        int(kept.payload),
                        kept.payload == Kept ? letter.payload.bytes() : QVariant(),
                        int(kept.sentPayload),
                        storedSent == Kept ? *entry.payload : QVariant(),
                        int(kept.sentHeaders),
                        kept.sentHeaders == Kept ? headers : QVariant(),
                        file.who(),
                        entry.run,
                        hash,
                        sentHash,
                        entry.account,
                        entry.reason,
                        kept.hasEncrypted() ? writeKey.id() : QVariant()};
    for (const auto &column : encrypted) {
        if (!column)
            return fail(column.error());
        values += *column;
    }
    return values;
}

} // namespace

QString fromOpenFailuresOf(QLatin1StringView run, HandledBy who)
{
    return u"FROM entries failed INDEXED BY died_of_run WHERE failed.run=%1 AND failed.died_at IS NOT NULL AND NOT "
           "EXISTS (SELECT 1 FROM entries INDEXED BY by_message WHERE broker=failed.broker AND %2=%3 AND "
           "%4 AND id>failed.id AND step IN ('sent','removing','done'))"_s.arg(
               run, messageKey, QString(messageKey).replace("letter_key"_L1, "failed.died_as"_L1),
               who == HandledBy::SameRun ? "run=failed.run"_L1 : "(action<>'push' OR run=failed.run)"_L1);
}

QString messageKeyOf(QStringView key)
{
    const qsizetype slash = key.indexOf(u'/');
    return u"%1/%2"_s.arg(key.sliced(slash + 1), key.first(slash));
}

PayloadKept payloadKept(const DeadLetter &letter, bool encrypts)
{
    if (!letter.payload.isPresent())
        return letter.protection == Protection::Plain ? NoPayload : LeftOut;
    if (mayBeWritten(letter.protection))
        return Kept;
    return encrypts ? Encrypted : LeftOut;
}

DeadLetter withoutDecryptedValues(const DeadLetter &letter)
{
    return letter.protection == Protection::Plain ? letter : OmittedPayload::ofEncrypted(letter).removedFrom(letter);
}

bool needsEncryption(const EntryClaim &claim)
{
    return keptValues(*claim.entry, *claim.letter, true).hasEncrypted();
}

Result<QVariant> encryptedColumn(PayloadKept kept, QByteArrayView plain, const TrashKey &key, TrashValue role,
                                 const QString &letter)
{
    if (kept != Encrypted)
        return QVariant();
    if (const auto stored = key.encrypt(plain, role, letter))
        return QVariant(*stored);
    return fail(journalError(u"cannot encrypt the payload"_s));
}

std::optional<QByteArray> decrypted(const QSqlQuery &row, TrashKeyring &keyring, TrashValue role)
{
    constexpr std::array names{"encrypted_payload"_L1, "encrypted_sent_payload"_L1, "encrypted_sent_headers"_L1};
    return keyring.find(row.value(u"key_id"_s).toString())
        .decrypt(row.value(names[size_t(role)]).toByteArray(), role, row.value(u"letter_key"_s).toString());
}

QString nameOf(MatchedBy by)
{
    return matchNames[size_t(by)];
}

QString nameOf(Step step)
{
    return stepNames[size_t(step)];
}

QString nameOf(RedriveAction action)
{
    return actionNames[size_t(action)];
}

Step stepOf(QStringView name)
{
    return fromName(stepNames, name.startsWith(teamStepPrefix) ? name.sliced(teamStepPrefix.size()) : name,
                    Step::Unknown);
}

RedriveAction actionOf(QStringView name)
{
    return fromName(actionNames, name, RedriveAction::Replay);
}

QString nameOf(AlertKind kind)
{
    return alertNames[size_t(kind)];
}

AlertKind alertKindOf(QStringView name)
{
    return fromName(alertNames, name, AlertKind::Depth);
}

QString userName()
{
    static const QString name = platform::userName();
    return name;
}

QByteArray hashOf(QByteArrayView payload, const Secret &key)
{
    return Sha256::hmac(key.reveal(), {payload});
}

Result<qint64> insert(JournalFile &file, std::span<const EntryClaim> claims, const QStringList &keys,
                      const TrashWriteKeys &writeKeys)
{
    QVariantList values;
    for (qsizetype index = 0; const auto &[entry, letter, lane] : claims) {
        const auto row = valuesOf(file, *entry, *letter, keys[index++], writeKeys.value(entry->connection));
        if (!row)
            return fail(row.error());
        values += *row;
    }
    const QStringList rows(keys.size(), u"(?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?,?)"_s);
    const auto sql
        = u"INSERT INTO entries (at, changed_at, broker, connection, connection_name, action, step, letter_key, "
          "to_queue, to_partition, new_transaction_id, note, removes_original, owner, letter, payload_kept, payload, "
          "sent_payload_kept, sent_payload, sent_headers_kept, sent_headers, who, run, letter_hash, sent_hash, "
          "account, reason, key_id, encrypted_payload, encrypted_sent_payload, encrypted_sent_headers) VALUES "_s;
    const auto last = file.query(sql + rows.join(u','), values).insertedId();
    if (!last)
        return fail(last.error());
    for (qint64 id = *last - keys.size(); const auto &[entry, letter, lane] : claims) {
        ++id;
        if (const auto noted = entry->isUnverifiable ? repeatfailures::noteDoubt(file, entry->run, id) : Result<void>();
            !noted)
            return fail(noted.error());
    }
    return *last - keys.size() + 1;
}

JournalEntry entryOf(const QSqlQuery &query)
{
    JournalEntry entry;
    entry.id = query.value(0).toLongLong();
    entry.at = query.value(1).toLongLong();
    entry.changedAt = query.value(2).toLongLong();
    entry.connection = query.value(3).toString();
    entry.connectionName = query.value(4).toString();
    entry.action = actionOf(query.value(5).toString());
    entry.step = stepOf(query.value(6).toString());
    if (const auto letter = readLetterRecord(query.value(7).toByteArray()))
        entry.letter = letter->key();
    entry.to = {query.value(8).toString(), query.value(9).toString()};
    entry.newTransactionId = query.value(10).toString();
    entry.note = query.value(11).toString();
    entry.removesOriginal = query.value(12).toBool();
    entry.broker = query.value(13).toString();
    entry.who = query.value(14).toString();
    entry.run = query.value(15).toLongLong();
    entry.newMessageId = query.value(16).toString();
    entry.account = query.value(20).toString();
    entry.sentHash = query.value(21).toByteArray();
    entry.reason = query.value(22).toString();
    entry.computer = query.value(23).toString();
    if (const QVariant diedAt = query.value(17); !diedAt.isNull()) {
        entry.diedAgainAt = diedAt.toLongLong();
        entry.diedAs = readLetterKey(query.value(18).toString()).value_or(LetterKey());
        entry.diedBy = fromName(matchNames, query.value(19).toString(), MatchedBy::TransactionId);
    }
    return entry;
}

} // namespace journalrow

} // namespace dlo
