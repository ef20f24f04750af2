// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/handlers.h"

#include "practice/practicekey.h"
#include "practice/reprint.h"

#include "base/core/secret.h"
#include "payload/document/envelope.h"

#include <algorithm>

namespace dlo::practice {

namespace {

constexpr auto functionContext
    = "CONTEXT:  SQL expression … PL/pgSQL function queen.get_dlq_messages_v1(jsonb) line 13 at RETURN\n";

//! What the list shows as data, and whether the broker opened it (queen-http.md sections 2 and 9; observed, section G).
std::pair<QByteArray, bool> shownData(const Context &context, const DeadLetter &letter, bool foreign)
{
    if (letter.bodyDropped)
        return {"null", false};
    if (!letter.encrypted)
        return {letter.listed, false};
    if (foreign) {
        const auto plain = State::opened(letter.payload);
        const auto sealed = envelope::seal(plain.value_or(letter.payload), Secret(foreignKey), letter.rowId.left(16));
        return {sealed.value_or(letter.payload), false};
    }
    if (!context.rust())
        return {letter.listed, false};
    const auto plain = State::opened(letter.payload);
    if (!plain)
        return {letter.listed, false};
    return {displayedPayload(context.profile(), *plain), true};
}

ObjectWriter rowOf(const Context &context, const DeadLetter &letter, bool foreign)
{
    const Partition &partition = *letter.partition;
    const auto [data, opened] = shownData(context, letter, foreign);
    ObjectWriter row = context.object();
    if (isRaft(context.profile())) {
        row.text("id", letter.rowId).text("queue", context.state.letters().listedUnder(*partition.queue).name);
        row.text("partition", partition.name);
        row.text("partitionId", QByteArray::number(partition.number)).text("createdAt", isoMicros(letter.failedUs));
        row.text("consumerGroup", letter.group).number("offset", letter.offset).text("messageId", letter.messageId);
        row.text("transactionId", letter.transactionId).raw("data", data).raw("payload", data);
        row.text("errorMessage", letter.error)
            .number("retryCount", letter.retries)
            .text("failedAt", isoMicros(letter.failedUs));
        if (context.queen3())
            row.flag("isEncrypted", letter.encrypted || envelope::looksLikeOne(letter.payload));
        addHeaders(row, letter.headers);
        return row;
    }
    const bool rust = context.rust();
    row.text("id", rust ? letter.rowId : letter.messageId).text("transactionId", letter.transactionId);
    row.text("partitionId", partition.id).text("queue", partition.queue->name).text("partition", partition.name);
    row.text("consumerGroup", letter.group).text("errorMessage", letter.error).number("retryCount", letter.retries);
    row.raw("data", data).textOrNull("producerSub", rust ? QByteArray() : letter.producerSub);
    // Rust 1.x does not keep the enqueue time (queen-http.md section 2).
    row.text("createdAt", isoMillis(rust ? letter.failedUs : letter.createdUs))
        .text("failedAt", isoMillis(letter.failedUs));
    if (opened)
        row.flag("isEncrypted", true);
    return row;
}

QByteArray rowsOf(const Context &context, const std::vector<DeadLetter *> &letters, bool foreign)
{
    ArrayWriter rows;
    for (const DeadLetter *letter : letters) {
        ObjectWriter row = rowOf(context, *letter, foreign);
        rows.add(row);
    }
    return rows.take();
}

//! Ends a page after the row that takes it to QUEEN_READ_PAGE_MAX_BYTES. Returns whether rows were left out.
bool cutToPageSize(std::vector<DeadLetter *> &page)
{
    constexpr qint64 pageBytes = qint64(16) * 1024 * 1024;
    constexpr qint64 otherMembers = 400;
    qint64 bytes = 0;
    for (std::size_t row = 0; row < page.size(); ++row) {
        if (bytes >= pageBytes) {
            page.resize(row);
            return true;
        }
        bytes += 2 * page[row]->payload.size() + page[row]->error.size() + otherMembers; // as data and as payload
    }
    return false;
}

//! Paging of the C++ broker does not work (observed, section E).
Reply listOfCpp(Context &context)
{
    const qint64 limit = context.query.number("limit", 100);
    const qint64 offset = context.query.number("offset", 0);
    const LetterIndex::Filter filter{context.query.nonEmpty("queue"), context.query.nonEmpty("consumerGroup")};
    if (filter.queue && !filter.queue->isValidUtf8()) {
        return context.directError(500,
                                   "[json.exception.type_error.316] invalid UTF-8 byte at index 0: 0x"
                                       + filter.queue->left(1).toHex().toUpper());
    }
    if (limit < 0)
        return context.sqlError(QByteArrayLiteral("ERROR:  LIMIT must not be negative\n") + functionContext);
    if (offset < 0)
        return context.sqlError(QByteArrayLiteral("ERROR:  OFFSET must not be negative\n") + functionContext);
    if (limit == 0 || offset > 0)
        return context.answer(200, R"({"success":true,"value":null})");
    const QByteArray rows = rowsOf(context, context.state.letters().list(filter), context.take(Fault::ForeignKey));
    const QByteArray pagination = context.object().number("limit", limit).number("offset", offset).take();
    return context.answer(200, context.object().raw("messages", rows).raw("pagination", pagination).take());
}

} // namespace

Reply listLetters(Context &context)
{
    if (!context.rust())
        return listOfCpp(context);
    const bool raft = isRaft(context.profile());
    const auto negative
        = [&context](QByteArrayView name) { return context.query.value(name).value_or("0").toInt() < 0; };
    if (!raft && (negative("limit") || negative("offset")))
        return context.directError(500, "dlq failed: db error");
    const qint64 asked = context.query.number("limit", 100);
    const qint64 limit = raft ? std::clamp<qint64>(asked, 1, 1000) : asked;
    const qint64 offset = context.query.number("offset", 0);
    LetterIndex::Filter filter = raft
        ? LetterIndex::Filter{context.query.value("queue"), context.query.value("consumerGroup")}
        : LetterIndex::Filter{context.query.nonEmpty("queue"), context.query.nonEmpty("consumerGroup")};
    if (context.state.subCluster.isDown)
        filter.without = context.state.subCluster.queues;
    auto letters = context.state.letters().list(filter, offset, limit);
    const bool isCut = context.queen3() && cutToPageSize(letters);
    if (std::ranges::any_of(
            letters, [&](const DeadLetter *letter) { return context.state.spoilt.contains(letter->transactionId); }))
        return context.directError(500, "invalid byte sequence for encoding");
    // 1.x parses the page as one document, and prints null if that fails.
    if (!raft && std::ranges::any_of(letters, &QByteArray::isNull, &DeadLetter::listed))
        return context.answer(200, "null");
    // 1.x: rows of this page; 2.x: all that match (queen-http.md section 2).
    const qint64 total = raft ? context.state.letters().count(filter) : std::ssize(letters);
    const QByteArray rows = rowsOf(context, letters, context.take(Fault::ForeignKey));
    ObjectWriter page = context.object();
    page.number("limit", limit).number("offset", offset);
    if (isCut)
        page.number("nextOffset", offset + std::ssize(letters)).flag("hasMore", true);
    const QByteArray pagination = page.take();
    ObjectWriter body = context.object();
    body.raw("messages", rows);
    if (raft)
        body.number("total", total).raw("pagination", pagination);
    else
        body.raw("pagination", pagination).number("total", total);
    return context.answer(200, body.take());
}

Reply purgeLetters(Context &context)
{
    const auto queue = context.query.nonEmpty("queue");
    if (!queue) {
        return context.direct(400,
                              context.object()
                                  .flag("success", false)
                                  .text("error", "queue is required")
                                  .text("message", "Bulk DLQ purge requires an exact queue name")
                                  .take());
    }
    if (context.take(Fault::DeleteFails))
        return context.directError(500, "bulk dlq purge failed: connection closed");
    // 2.0: an empty group is a name that nothing has (queen-http.md section 3.5).
    const auto group
        = isRaft(context.profile()) ? context.query.value("consumerGroup") : context.query.nonEmpty("consumerGroup");
    const auto letters = context.state.letters().list({queue, group});
    for (DeadLetter *letter : letters)
        context.state.letters().remove(letter);
    ObjectWriter body = context.object();
    body.flag("success", true).number("deleted", std::ssize(letters)).text("queue", *queue);
    body.textOrNull("consumerGroup", group.value_or(QByteArray()));
    return context.answer(200, body.take());
}

} // namespace dlo::practice
