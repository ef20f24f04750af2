// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/handlers.h"

#include "practice/reprint.h"

#include <algorithm>

// Reading a partition's log without a consumer group (queen-mq/queen 3.0.0, server/src/rsm/facade/real/phase2, reads.rs
// and offsets.rs).
namespace dlo::practice {

namespace {

constexpr qsizetype mostLogEntries = 1024;
constexpr qint64 mostFetchedRecords = 10'000; // of one entry
constexpr qint64 mostChangedPartitions = 1000;
constexpr qint64 fetchMiB = qint64(1024) * 1024;
constexpr auto unknownLogQueue = "UNKNOWN_TOPIC_OR_PARTITION";

struct FetchEntry
{
    QByteArray queue;
    QByteArray partition;
    qint64 offset = 0;
    qint64 maxBytes = 0;
};

QByteArray partitionNamedBy(JsonDoc::Value entry)
{
    const JsonDoc::Value name = entry["partition"];
    if (name.is(JsonDoc::Kind::Number))
        return name.raw();
    return name.isString() ? name.text() : QByteArray("Default");
}

//! The first offset that retention has left.
qint64 logStartOf(const Partition &partition)
{
    return std::ranges::find(partition.log, false, &Message::deleted) - partition.log.begin();
}

//! The entries of a request, each of which must have a queue and the member \a required.
std::expected<std::vector<JsonDoc::Value>, Reply> logEntriesOf(const Context &context, JsonDoc::Value root,
                                                               const char *required)
{
    const auto malformed = [&context](QByteArrayView text) {
        return std::unexpected(codedError(context.profile(), 400, text, "bad_body"));
    };
    if (!root.isObject() || (root["entries"].isValid() && !root["entries"].isArray()))
        return malformed("entries must be an array");
    auto entries = root["entries"].children();
    for (const JsonDoc::Value entry : entries) {
        if (!entry["queue"].isString() || !entry[required].isValid())
            return malformed(QByteArray("each entry needs queue and ") + required);
    }
    if (std::ssize(entries) > mostLogEntries)
        return std::unexpected(context.directError(400, "too many entries"));
    return entries;
}

//! A partition that was never written is an empty log, and only a missing queue is an error.
ObjectWriter logBounds(const Context &context, const QByteArray &queue, const QByteArray &name)
{
    const Partition *partition = context.state.partition(queue, name);
    ObjectWriter out(true);
    if (context.state.queue(queue) == nullptr)
        out.text("error", unknownLogQueue);
    out.text("queue", queue).text("partition", name);
    out.number("highWatermark", partition == nullptr ? 0 : std::ssize(partition->log));
    out.number("logStartOffset", partition == nullptr ? 0 : logStartOf(*partition));
    return out;
}

//! The first record is returned whatever its size. \a bytes grows by the payloads that are returned.
QByteArray recordsJson(const Context &context, const Partition &partition, qint64 from, qint64 maxBytes, qint64 &bytes)
{
    ArrayWriter records;
    const qint64 limit = bytes + maxBytes;
    qint64 count = 0;
    for (qint64 offset = from; offset < std::ssize(partition.log) && count < mostFetchedRecords; ++offset) {
        const Message &message = partition.log[std::size_t(offset)];
        if (message.deleted)
            continue;
        const QByteArray payload = context.state.readable(message);
        if (count++ > 0 && bytes + payload.size() > limit)
            break;
        bytes += payload.size();
        ObjectWriter out = context.object();
        addHeaders(out, message.headers);
        out.number("offset", offset).raw("payload", displayedPayload(context.profile(), payload));
        records.add(out.text("transactionId", message.transactionId).text("ts", isoMicros(message.createdUs)));
    }
    return records.take();
}

//! An entry that is repeated is read once, with the larger of its limits.
std::expected<std::vector<FetchEntry>, Reply> fetchEntriesOf(const Context &context, JsonDoc::Value root)
{
    const auto values = logEntriesOf(context, root, "offset");
    if (!values)
        return std::unexpected(values.error());
    std::vector<FetchEntry> entries;
    for (const JsonDoc::Value value : *values) {
        const auto offset = value["offset"].integer();
        if (!offset)
            return std::unexpected(codedError(context.profile(), 400, "offset must be an integer", "bad_body"));
        if (*offset < 0)
            return std::unexpected(context.directError(400, "offset must be non-negative"));
        FetchEntry entry{value["queue"].text(), partitionNamedBy(value), *offset,
                         std::clamp<qint64>(value["maxBytes"].integer().value_or(fetchMiB), 1, 8 * fetchMiB)};
        const auto same = std::ranges::find_if(entries, [&entry](const FetchEntry &other) {
            return other.offset == entry.offset && other.partition == entry.partition && other.queue == entry.queue;
        });
        if (same == entries.end())
            entries.push_back(std::move(entry));
        else
            same->maxBytes = std::max(same->maxBytes, entry.maxBytes);
    }
    return entries;
}

//! \a entry pages through the partitions with "after", which is "p|" and the number of the last one seen.
QByteArray changedPartitionsJson(const Context &context, JsonDoc::Value entry, qint64 sinceUs)
{
    ObjectWriter out = context.object();
    out.text("queue", entry["queue"].text());
    const Queue *queue = context.state.queue(entry["queue"].text());
    if (queue == nullptr)
        return out.text("error", unknownLogQueue).take();
    const QByteArray cursor = entry["after"].text();
    bool isCursor = cursor.isEmpty();
    const qint64 after = cursor.startsWith("p|") ? cursor.sliced(2).toLongLong(&isCursor) : 0;
    if (!isCursor)
        return out.text("error", "BAD_CURSOR").take();
    qint64 left
        = std::clamp<qint64>(entry["limit"].integer().value_or(mostChangedPartitions), 1, mostChangedPartitions);
    QByteArray next;
    ArrayWriter partitions;
    for (const auto &partition : queue->partitions) {
        const qint64 writtenUs = partition->log.empty() ? partition->createdUs : partition->log.back().createdUs;
        if (partition->number <= after || writtenUs < sinceUs)
            continue;
        ObjectWriter row = context.object();
        row.text("name", partition->name).text("id", partition->id).text("lastWriteAt", isoMicros(writtenUs));
        partitions.add(
            row.number("lastOffset", std::ssize(partition->log) - 1).number("logStart", logStartOf(*partition)));
        if (--left == 0) {
            next = "p|" + QByteArray::number(partition->number);
            break;
        }
    }
    return out.raw("partitions", partitions.take()).textOrNull("next", next).take();
}

} // namespace

Reply fetchRecords(Context &context, JsonDoc::Value root)
{
    const auto entries = fetchEntriesOf(context, root);
    if (!entries)
        return entries.error();
    const qint64 maxBytes = std::clamp<qint64>(root["maxBytes"].integer().value_or(50 * fetchMiB), 1, 64 * fetchMiB);
    qint64 bytes = 0;
    bool hasError = false;
    ArrayWriter answers;
    for (const FetchEntry &entry : *entries) {
        ObjectWriter out = logBounds(context, entry.queue, entry.partition);
        const Partition *partition = context.state.partition(entry.queue, entry.partition);
        QByteArray records = "[]";
        if (partition == nullptr) {
            hasError = hasError || context.state.queue(entry.queue) == nullptr;
        } else if (entry.offset < logStartOf(*partition) || entry.offset > std::ssize(partition->log)) {
            out.text("error", "OFFSET_OUT_OF_RANGE");
            hasError = true;
        } else if (bytes < maxBytes) {
            records = recordsJson(context, *partition, entry.offset, std::min(entry.maxBytes, maxBytes - bytes), bytes);
        }
        answers.add(out.raw("records", records));
    }
    if (!context.lastTry && !hasError && bytes < root["minBytes"].integer().value_or(1))
        context.waitMs = std::clamp<qint64>(root["maxWaitMs"].integer().value_or(0), 0, 30'000);
    return context.answer(200, context.object().raw("entries", answers.take()).take());
}

Reply fetchOffsets(Context &context, JsonDoc::Value root)
{
    const auto entries = logEntriesOf(context, root, "timestamp");
    if (!entries)
        return entries.error();
    ArrayWriter answers;
    for (const JsonDoc::Value entry : *entries) {
        const JsonDoc::Value time = entry["timestamp"];
        const qint64 ms
            = time.isString() ? timeFromIso(time.text()).value_or(-1000) / 1000 : time.integer().value_or(-1);
        if (ms < 0)
            return context.directError(400, "timestamp must be milliseconds since 1970 or an ISO 8601 time");
        const QByteArray name = partitionNamedBy(entry);
        ObjectWriter out = logBounds(context, entry["queue"].text(), name);
        const Message *first = nullptr;
        if (const Partition *partition = context.state.partition(entry["queue"].text(), name)) {
            const auto found
                = std::ranges::partition_point(partition->log.begin() + logStartOf(*partition), partition->log.end(),
                                               [ms](const Message &message) { return message.createdUs / 1000 < ms; });
            first = found == partition->log.end() ? nullptr : &*found;
        }
        if (first == nullptr)
            answers.add(out.null("offset").null("ts"));
        else
            answers.add(out.number("offset", first->offset).text("ts", isoMicros(first->createdUs)));
    }
    return context.answer(200, context.object().raw("entries", answers.take()).take());
}

Reply changedPartitions(Context &context, JsonDoc::Value root)
{
    const auto entries = root["entries"].children();
    if (std::ssize(entries) > mostLogEntries)
        return context.directError(400, "too many entries");
    ArrayWriter answers;
    for (const JsonDoc::Value entry : entries) {
        const JsonDoc::Value since = entry["since"];
        const auto sinceUs = since.isValid() && !since.is(JsonDoc::Kind::Null) ? timeFromIso(since.text()) : 0;
        if (!sinceUs)
            return context.directError(400, "since must be an ISO 8601 time");
        answers.add(changedPartitionsJson(context, entry, *sinceUs));
    }
    ObjectWriter body = context.object();
    body.text("safeTime", isoMicros(context.us)).flag("safeTimeDegraded", false);
    return context.answer(200, body.raw("entries", answers.take()).take());
}

} // namespace dlo::practice
