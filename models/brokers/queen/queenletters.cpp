// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queenletters.h"

#include "brokers/queen/queenheaders.h"
#include "brokers/queen/queenjson.h"
#include "brokers/queen/queenrouting.h"
#include "base/core/needle.h"

#include <QHash>

#include <algorithm>
#include <array>
#include <limits>

using namespace Qt::StringLiterals;

namespace dlo::queen {

namespace {

constexpr auto bodyNotKeptSuffix = " (body not kept: the dead letters held QUEEN_DLQ_MAX_BYTES_TOTAL)"_L1;

//! The members of a dead-letter row in all known generations.
constexpr auto knownRowFields = std::to_array<QByteArrayView>(
    {"id", "queue", "partition", "partitionId", "createdAt", "consumerGroup", "offset", "messageId", "transactionId",
     "data", "payload", "errorMessage", "retryCount", "failedAt", "producerSub", "isEncrypted", "traceId", "headers"});

//! The payload's value; "payload" repeats "data" in 2.x.
const JsonValue *payloadOf(const JsonMembers &members)
{
    const auto *data = members.find("data");
    return data ? data : members.find("payload");
}

//! 1.x tells null for decrypted bytes that are not JSON (queen-http.md section 2): then the payload is not told.
bool isToldPayload(const JsonValue &payload, bool decrypted, Generation generation)
{
    const bool rust1 = generation == Generation::Rust14 || generation == Generation::Rust16;
    return !(rust1 && decrypted && payload.isNull());
}

void readPayload(DeadLetter &letter, const JsonAnswer &answer, JsonMembers &members, Generation generation)
{
    const bool decrypted = members.flag("isEncrypted").value_or(false);
    const auto *payload = payloadOf(members);
    // A dropped body is listed as null; only the error tells it from a payload that really is null.
    letter.bodyNotKept = (!payload || payload->isNull()) && saysBodyNotKept(letter.error);
    if (letter.bodyNotKept) // the consumer's error is the same as with a body
        letter.error.chop(bodyNotKeptSuffix.size());
    if (payload && !letter.bodyNotKept && isToldPayload(*payload, decrypted, generation)) {
        letter.payload = answer.slice(*payload);
        letter.protection = protectionOf(payload->raw(), decrypted);
    }
}

//! Converts each distinct text of an answer once: names and errors repeat from row to row.
class SharedTexts
{
public:
    //! As JsonMembers::text().
    std::optional<QString> operator()(JsonMembers &members, QByteArrayView key)
    {
        const auto *value = members.find(key);
        if (!value || !value->isString())
            return value ? members.text(key) : std::nullopt;
        auto &text = m_texts[value->raw()];
        if (text.isNull())
            text = value->toText().value_or(QString());
        return text;
    }

private:
    QHash<QByteArrayView, QString> m_texts;
};

//! Only what addresses the letter is needed; every other member that is not as expected is unknown.
std::optional<DeadLetter> readRow(const JsonAnswer &answer, const JsonValue &row, Generation generation,
                                  SharedTexts &shared)
{
    JsonMembers members(row);
    DeadLetter letter;
    const auto queue = shared(members, "queue");
    const auto partitionId = shared(members, "partitionId");
    letter.address = {.queue = shownQueue(queue.value_or(QString())),
                      .partition = shared(members, "partition"),
                      .partitionId = partitionId.value_or(QString())};
    // Null says that the partition was reclaimed; anything else that is no name says nothing, and a copy could go to a
    // place where it does not belong.
    if (!members.wrong().isEmpty() || !queue || !partitionId)
        return std::nullopt;
    letter.rowId = members.text("id").value_or(QString());
    letter.messageId = members.text("messageId").value_or(generation == Generation::Cpp015 ? letter.rowId : QString());
    letter.transactionId = members.text("transactionId").value_or(QString());
    if (letter.rowId.isEmpty() && letter.transactionId.isEmpty())
        return std::nullopt;
    letter.address.group = shared(members, "consumerGroup").value_or(QString());
    letter.failedAt = members.time("failedAt");
    letter.enqueuedAt = members.time("createdAt");
    // The Rust brokers have no enqueue time in the list and repeat the time of failure.
    if (generation != Generation::Cpp015 && letter.enqueuedAt == letter.failedAt)
        letter.enqueuedAt.reset();
    if (const auto offset = members.count("offset")) // a failed timer has -1
        letter.sequence = QString::number(*offset);
    if (const auto retries = members.count("retryCount"))
        letter.retries = int(std::min<qint64>(*retries, std::numeric_limits<int>::max()));
    letter.error = shared(members, "errorMessage").value_or(QString());
    letter.producer = shared(members, "producerSub").value_or(QString());
    letter.traceId = members.text("traceId").value_or(QString());
    // A letter whose headers cannot be read would be republished without them.
    auto headers = readHeaders(members);
    if (!headers)
        return std::nullopt;
    letter.headers = std::move(*headers);
    letter.unknownFields = members.namesNotIn(knownRowFields);
    readPayload(letter, answer, members, generation);
    return letter;
}

//! Transaction ids are reused after the deduplication window, so the address may lead to another message.
bool isMessageOf(const DeadLetter &letter, JsonMembers &message, const JsonValue *payload)
{
    if (!letter.messageId.isEmpty())
        return message.text("id").value_or(QString()).compare(letter.messageId, Qt::CaseInsensitive) == 0;
    if (letter.rowId.isEmpty() && !letter.failedAt) // a bare address, not a dead letter
        return true;
    const auto createdAt = message.time("createdAt");
    if (!createdAt || !letter.failedAt || *createdAt > *letter.failedAt)
        return false;
    return payload && letter.payload.isPresent() && payload->raw() == letter.payload.view();
}

} // namespace

Result<LetterRows> readLetters(QByteArray body, Generation generation)
{
    if (isUnreadablePage(body))
        return fail(malformed(u"page-unreadable"_s));
    LetterRows rows{.bytes = body.size()};
    // The C++ broker's {"success":true,"value":null} is what it says to an offset (observed, E). None is ever sent to
    // it, so that here it is not "no more letters".
    auto list = JsonList::read(std::move(body), "messages");
    if (!list)
        return fail(list.error());
    auto &[answer, members, elements] = *list;
    rows.total = members.integer("total");
    auto pagination = members.object("pagination");
    rows.limit = pagination.integer("limit");
    if (!members.wrong().isEmpty())
        return fail(wrongMember(members.wrong()));
    if (!pagination.wrong().isEmpty())
        return fail(wrongMember(u"pagination."_s + pagination.wrong()));
    if (rows.total && *rows.total < 0)
        rows.total.reset();
    rows.letters.reserve(elements.size());
    QHash<QByteArray, int> standIns;
    SharedTexts shared;
    for (size_t at = 0; at < elements.size(); ++at) {
        if (auto letter = readRow(answer, elements[at], generation, shared))
            rows.letters.push_back(std::move(*letter));
        else
            rows.unreadable.push_back({.at = at, .standIn = standIn(elements[at], standIns)});
    }
    return rows;
}

Result<DeadLetter> readDetails(QByteArray body, DeadLetter letter, Generation generation)
{
    const auto answer = JsonAnswer::read(std::move(body));
    if (!answer)
        return fail(answer.error());
    JsonMembers members(answer->root());
    const auto transactionId = members.text("transactionId");
    const auto createdAt = members.time("createdAt");
    const auto traceId = members.text("traceId");
    const auto producer = members.text("producerSub");
    const auto messageId = members.text("id");
    const bool decrypted = members.flag("isEncrypted").value_or(false);
    if (transactionId != letter.transactionId)
        return fail(wrongMember(u"transactionId"_s));
    const auto *payload = members.find(members.has("payload") ? "payload" : "data");
    if (payload && !isToldPayload(*payload, decrypted, generation))
        payload = nullptr;
    if (!isMessageOf(letter, members, payload))
        return letter;
    auto headers = readHeaders(members);
    if (!headers)
        return fail(wrongMember(u"headers"_s));
    if (letter.headers.empty())
        letter.headers = std::move(*headers);
    // Error and retries stay those of the list row: with several groups this route tells those of any
    // (queen-http.md 7.2).
    if (createdAt)
        letter.enqueuedAt = createdAt;
    if (traceId)
        letter.traceId = *traceId;
    if (producer)
        letter.producer = *producer;
    if (letter.messageId.isEmpty() && generation != Generation::Cpp015)
        letter.messageId = messageId.value_or(QString());
    const bool opens = letter.protection == Protection::Envelope && decrypted;
    if (payload && (opens || !letter.payload.isPresent()) && !(opens && looksLikeEnvelope(payload->raw()))) {
        letter.payload = answer->slice(*payload);
        letter.protection = protectionOf(payload->raw(), decrypted);
        letter.protectionAssumed = false;
    }
    return letter;
}

bool saysBodyNotKept(const QString &error)
{
    return error.endsWith(bodyNotKeptSuffix);
}

Protection protectionOf(QByteArrayView payload, bool decrypted)
{
    if (looksLikeEnvelope(payload))
        return Protection::Envelope;
    return decrypted ? Protection::DecryptedByBroker : Protection::Plain;
}

bool looksLikeEnvelope(QByteArrayView payload)
{
    static const Needle authTag("\"authTag\"", Needle::Case::Exact);
    if (!payload.startsWith('{') || !authTag.isIn(payload))
        return false;
    const auto answer = JsonAnswer::read(payload.toByteArray());
    if (!answer)
        return false;
    const JsonMembers members(answer->root());
    // The broker's IV has 16 bytes in Base64. With 12, or in hex, the producer has encrypted the payload.
    const QByteArray iv = members.value("iv").toBytes().value_or(QByteArray());
    if (!iv.endsWith('=')
        && (iv.size() == 16 || iv.size() == 32 || (iv.size() == 24 && QByteArray::fromHex(iv).size() == 12)))
        return false;
    static constexpr std::array<const char *, 3> names{"encrypted", "iv", "authTag"};
    return std::ranges::all_of(names, [&](const char *name) { return members.value(name).isString(); });
}

} // namespace dlo::queen
