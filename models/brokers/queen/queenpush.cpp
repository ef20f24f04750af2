// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queenpush.h"

#include "base/json/jsoncheck.h"
#include "base/json/jsonwrite.h"
#include "brokers/queen/queenerrors.h"
#include "brokers/queen/queenheaders.h"
#include "brokers/queen/queenjson.h"
#include "brokers/queen/queenstored.h"
#include "base/core/errorcode.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::queen {

namespace {

//! What the request adds to the payload: names, ids and punctuation. More than enough.
constexpr qsizetype roomForTheRest = qsizetype(16) * 1024;
constexpr qsizetype longestTransactionId = 255;
//! 2.x allows 447 bytes for tenant, queue and partition together (queen-http.md 5.5); the tenant is a UUID.
constexpr qsizetype longestRaftNames = 447 - 36;

QString errorText(const JsonMembers &item)
{
    const auto *error = item.find("error");
    if (!error || error->isNull())
        return {};
    // The shape of an item's error in 2.x is not established (queen-http.md section 13): an object is shown as it is.
    const auto text = error->toText();
    return (text ? *text : QString::fromUtf8(error->raw())).left(Error::maxServerText);
}

Error itemFailed(const HttpResponse &response, const QString &words)
{
    return {.kind = ErrorKind::Rejected,
            .httpStatus = response.status,
            .code = words.startsWith(u"reading_queue") ? u"reading_queue"_s : u"push-failed"_s,
            .serverText = words,
            .retryAfter = response.retryAfter()};
}

Result<PushReceipt> readItem(const HttpResponse &response, const JsonValue &value, const PushItem &item)
{
    JsonMembers members(value);
    const auto status = members.text("status");
    // Both spellings exist; a buffered item has none (observed, F2).
    auto transactionId = members.text("transaction_id");
    if (!transactionId)
        transactionId = members.text("transactionId");
    const auto messageId = members.text("message_id");
    if (!members.wrong().isEmpty())
        return fail(unknownOutcome(wrongMember(u"[0]."_s + members.wrong()), response.status));
    // The database connection failed, perhaps after its commit, and then the spool did too (queen-http.md section 4).
    if (status == u"failed" && response.status < 300)
        return fail(unknownOutcome(itemFailed(response, errorText(members)), response.status));
    if (status == u"failed" || status == u"error")
        return fail(itemFailed(response, errorText(members)));
    PushReceipt receipt;
    if (status == u"queued")
        receipt.status = PushStatus::Queued;
    else if (status == u"duplicate")
        receipt.status = PushStatus::Duplicate;
    else if (status == u"buffered")
        receipt.status = PushStatus::Buffered;
    else
        return fail(unknownOutcome(wrongMember(u"[0].status"_s), response.status));
    if (transactionId && !item.transactionId.isEmpty() && *transactionId != item.transactionId)
        return fail(unknownOutcome(malformed(u"another-transaction"_s, *transactionId), response.status));
    receipt.transactionId = transactionId.value_or(item.transactionId);
    if (messageId && *messageId != u"00000000-0000-0000-0000-000000000000")
        receipt.messageId = *messageId;
    receipt.to = item.to;
    if (receipt.to.partition.isEmpty())
        receipt.to.partition = u"Default"_s;
    return receipt;
}

} // namespace

QByteArray writePush(std::span<const PushItem> items)
{
    QByteArray body(R"({"items":[)");
    for (const PushItem &item : items) {
        body += &item == items.data() ? "{" : ",{";
        jsonwrite::appendMember(body, "queue", item.to.queue);
        // Left out: the broker's own default, "Default".
        if (!item.to.partition.isEmpty())
            jsonwrite::appendMember(body, "partition", item.to.partition);
        if (!item.transactionId.isEmpty())
            jsonwrite::appendMember(body, "transactionId", item.transactionId);
        appendHeaders(body, item.headers);
        body += R"(,"payload":)";
        body.reserve(body.size() + item.payload.size() + 3);
        body += item.payload;
        body += '}';
    }
    body += "]}";
    return body;
}

QByteArray writePush(const PushItem &item)
{
    return writePush(std::span(&item, 1));
}

Result<PushResults> readPushes(const HttpResponse &response, std::span<const PushItem> items)
{
    // A 500 can carry items too: a spool that could not be written (queen-http.md section 4).
    if (response.body.trimmed().startsWith('[')) {
        const auto answer = JsonAnswer::read(response.body);
        if (!answer)
            return fail(unknownOutcome(answer.error(), response.status));
        const auto values = answer->root().elements();
        if (values.size() != items.size() || !std::ranges::all_of(values, &JsonValue::isObject))
            return fail(unknownOutcome(wrongMember(u"[0]"_s), response.status));
        // The order of the array is right; "index" is not, under concurrent pushes (observed, Z).
        PushResults results;
        for (std::size_t at = 0; at < items.size(); ++at)
            results.push_back(readItem(response, values[at], items[at]));
        return results;
    }
    auto checked = accepted(response, Intent::Change);
    if (!checked)
        return fail(checked.error());
    const auto answer = JsonAnswer::read(checked->body);
    return fail(unknownOutcome(answer ? wrongMember(u"[0]"_s) : answer.error(), response.status));
}

std::optional<Broker::Refusal> refusalOf(QByteArrayView payload, Generation generation)
{
    const auto limit = largestBody(generation);
    if (limit > 0 && payload.size() > limit - roomForTheRest)
        return Broker::Refusal{.code = codeName(ErrorCode::TooLarge), .offset = limit - roomForTheRest};
    const auto report = jsoncheck::check(payload, deepestPayload);
    switch (report.fault) {
    case jsoncheck::Fault::InvalidUtf8:
        return Broker::Refusal{.code = codeName(ErrorCode::InvalidUtf8), .offset = report.offset};
    case jsoncheck::Fault::InvalidJson:
        return Broker::Refusal{.code = codeName(ErrorCode::InvalidJson), .offset = report.offset};
    case jsoncheck::Fault::TooDeep:
        return Broker::Refusal{.code = codeName(ErrorCode::TooDeep), .offset = report.offset};
    case jsoncheck::Fault::None:
        break;
    }
    // PostgreSQL's jsonb holds neither: the first is refused with 400, the second is buffered and tried for ever
    // (observed, F, F2). A number that no double holds is refused too (F).
    if (generation == Generation::Cpp015 && report.loneSurrogate >= 0)
        return Broker::Refusal{.code = codeName(ErrorCode::LoneSurrogate), .offset = report.loneSurrogate};
    if (generation == Generation::Cpp015 && report.nulCharacter >= 0)
        return Broker::Refusal{.code = codeName(ErrorCode::NulCharacter), .offset = report.nulCharacter};
    if (const auto overflow = generation == Generation::Cpp015 ? firstOverflow(payload) : -1; overflow >= 0)
        return Broker::Refusal{.code = codeName(ErrorCode::NumberOverflow), .offset = overflow};
    return std::nullopt;
}

QString destinationRefusal(const Destination &to, Generation generation)
{
    if (to.queue.trimmed().isEmpty())
        return codeName(ErrorCode::NoQueue);
    const QString partition = to.partition.isEmpty() ? u"Default"_s : to.partition;
    if (partition.trimmed().isEmpty())
        return codeName(ErrorCode::BlankPartition);
    for (const auto &name : {to.queue, partition}) {
        const auto isControl = [](QChar c) { return c.category() == QChar::Other_Control; };
        if (!name.isValidUtf16() || std::ranges::any_of(name, isControl))
            return u"invalid-destination-name"_s;
    }
    if (generation == Generation::Raft && to.queue.toUtf8().size() + partition.toUtf8().size() > longestRaftNames)
        return u"name_too_long"_s;
    return {};
}

QString nameRefusal(const PushItem &item, Generation generation)
{
    if (item.to.queue.isEmpty())
        return codeName(ErrorCode::NoQueue);
    for (const auto &name : {item.to.queue, item.to.partition, item.transactionId}) {
        if (!name.isValidUtf16())
            return codeName(ErrorCode::LoneSurrogate);
        if (name.contains(QChar(u'\0')))
            return codeName(ErrorCode::NulCharacter);
    }
    if (generation == Generation::Cpp015 && item.transactionId.toUcs4().size() > longestTransactionId)
        return u"transaction-id-too-long"_s;
    return {};
}

} // namespace dlo::queen
