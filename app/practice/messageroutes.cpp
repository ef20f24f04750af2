// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/handlers.h"

#include "practice/reprint.h"

#include <algorithm>
#include <set>

namespace dlo::practice {

namespace {

constexpr qint64 listMinuteUs = 60'000'000;
constexpr qint64 hourUs = 60 * listMinuteUs;

//! Which groups read, as the "mode" and "busStatus" objects tell it.
struct Readers
{
    bool queueMode = false;
    qint64 groups = 0;
    qint64 consumedBy = 0;

    [[nodiscard]] const char *type() const
    {
        if (queueMode)
            return groups > 0 ? "hybrid" : "queue";
        return groups > 0 ? "bus" : "none";
    }
};

Readers readersOf(const Partition &partition, const Message *message)
{
    Readers readers;
    for (const auto &[group, cursor] : partition.cursors) {
        if (group == queueMode) {
            readers.queueMode = true;
            continue;
        }
        ++readers.groups;
        if (message != nullptr && cursor.hasConsumed(message->offset))
            ++readers.consumedBy;
    }
    return readers;
}

QByteArray statusOf(const Context &context, const Partition &partition, const Message &message)
{
    // The list of Queen 3 goes by the offset, and its detail by the transaction ID.
    if (const auto rows = partition.dead.constFind(message.transactionId); rows != partition.dead.cend()
        && (!context.queen3() || !context.path.empty()
            || std::ranges::contains(*rows, message.offset, &DeadLetter::offset)))
        return "dead_letter";
    bool consumed = !partition.cursors.empty();
    for (const auto &[group, cursor] : partition.cursors) {
        if (cursor.lease.isActive(context.us) && message.offset >= cursor.next && message.offset < cursor.lease.end)
            return "processing";
        consumed = consumed && cursor.hasConsumed(message.offset);
    }
    return consumed ? "completed" : "pending";
}

QByteArray pathOf(const Partition &partition)
{
    return partition.queue->name + '/' + partition.name;
}

void addHeadersOrNull(const Context &context, ObjectWriter &out, const Message &message)
{
    if (context.queen3() && message.headers.empty())
        out.null("headers");
    addHeaders(out, message.headers);
}

QByteArray listItem(const Context &context, const Partition &partition, const Message &message,
                    const QByteArray &status)
{
    const Readers readers = readersOf(partition, &message);
    const QByteArray bus
        = context.object().number("consumedBy", readers.consumedBy).number("totalGroups", readers.groups).take();
    ObjectWriter out = context.object();
    out.text("id", message.id).text("transactionId", message.transactionId).text("partitionId", partition.id);
    out.text("partition", partition.name).text("queue", partition.queue->name).text("queuePath", pathOf(partition));
    out.text("namespace", partition.queue->namespaceName).text("task", partition.queue->task);
    out.text("status", status).text("queueStatus", status).number("queuePriority", partition.queue->options.priority);
    out.textOrNull("traceId", message.traceId).textOrNull("producerSub", message.producerSub).null("leaseExpiresAt");
    out.text("createdAt", context.queen3() ? isoMillis(message.createdUs) : context.time(message.createdUs));
    out.raw("busStatus", bus);
    if (context.rust()) {
        const QByteArray data = displayedPayload(context.profile(), context.state.readable(message));
        out.raw("data", data)
            .raw("payload", data)
            .flag("payloadAvailable", true)
            .flag("isEncrypted", message.encrypted);
        if (isRaft(context.profile()))
            out.number("offset", message.offset);
    }
    addHeadersOrNull(context, out, message);
    return out.take();
}

struct Found
{
    const Partition *partition;
    const Message *message;
    decltype(Message::serial) serial = message->serial; //!< so that sorting need not follow the pointer
};

//! Newest first; a message that is dead several times is listed as often (observed, section Q).
std::vector<Found> search(const Context &context, const QByteArray &status, qint64 fromUs, qint64 toUs)
{
    const auto queue = context.query.nonEmpty("queue");
    const auto partitionName = context.query.nonEmpty("partition");
    std::vector<Found> found;
    for (const Queue *candidate : context.state.reachableQueues()) {
        if (queue ? candidate->name != *queue : candidate->source != nullptr)
            continue;
        for (const auto &partition : candidate->partitions) {
            if (partitionName && partition->name != *partitionName)
                continue;
            for (const Message &message : partition->log) {
                if (message.deleted || message.createdUs < fromUs || message.createdUs >= toUs)
                    continue;
                if (!status.isEmpty() && statusOf(context, *partition, message) != status)
                    continue;
                const auto times = context.rust()
                    ? 1
                    : std::max<std::size_t>(1, partition->dead.value(message.transactionId).size());
                for (std::size_t i = 0; i < times; ++i)
                    found.push_back({partition.get(), &message});
            }
        }
    }
    std::ranges::sort(found, std::greater(), &Found::serial);
    return found;
}

QByteArray modeOf(const Context &context, const Readers &readers)
{
    return context.object()
        .flag("hasQueueMode", readers.queueMode)
        .number("busGroupsCount", readers.groups)
        .text("type", readers.type())
        .take();
}

Readers readersOfQueue(const Context &context, const QByteArray &name)
{
    Readers readers;
    std::set<QByteArray> groups;
    for (const Queue *queue : context.state.reachableQueues()) {
        if (name.isEmpty() ? !context.queen3() || queue->source != nullptr : queue->name != name)
            continue;
        for (const auto &partition : queue->partitions) {
            for (const auto &[group, cursor] : partition->cursors)
                groups.insert(group);
        }
    }
    readers.queueMode = groups.erase(queueMode) > 0;
    readers.groups = std::ssize(groups);
    return readers;
}

QByteArray groupsOf(const Context &context, const Partition &partition, const Message &message)
{
    ArrayWriter groups;
    for (const auto &[group, cursor] : partition.cursors) {
        const bool leased
            = cursor.lease.isActive(context.us) && message.offset >= cursor.next && message.offset < cursor.lease.end;
        ObjectWriter out = context.object();
        out.text("name", group).flag("consumed", cursor.hasConsumed(message.offset));
        if (isPg(context.profile()))
            out.text("group", group);
        if (isRaft(context.profile()))
            out.number("committed", cursor.next - 1);
        groups.add(
            out.textOrNull("leaseExpiresAt", leased ? context.databaseTime(cursor.lease.expiresUs) : QByteArray()));
    }
    return groups.take();
}

} // namespace

Reply listMessages(Context &context)
{
    const qint64 limit = isRaft(context.profile()) ? std::clamp<qint64>(context.query.number("limit", 200), 1, 1000)
                                                   : context.query.number("limit", 200);
    const qint64 offset = std::max<qint64>(0, context.query.number("offset", 0));
    if (context.profile() >= Profile::Raft27 && offset > 10'000)
        return codedError(context.profile(), 400, "the offset is above 10000: use from and to", "bad_request");
    const auto from = timeFromIso(context.query.value("from").value_or(QByteArray()));
    const auto to = timeFromIso(context.query.value("to").value_or(QByteArray()));
    const QByteArray status = context.query.value("status").value_or(QByteArray());
    const qint64 endUs = to ? (*to / listMinuteUs + 1) * listMinuteUs : context.us + hourUs;
    const auto found = search(context, status, from.value_or(context.us - hourUs), endUs);
    ArrayWriter messages;
    qint64 count = 0;
    for (qint64 i = offset; i < std::ssize(found) && count < limit; ++i, ++count) {
        const Found &one = found[std::size_t(i)];
        messages.add(listItem(context, *one.partition, *one.message, statusOf(context, *one.partition, *one.message)));
    }
    ObjectWriter body = context.object();
    body.raw("messages", messages.take());
    if (context.rust())
        body.number("total", count)
            .raw("pagination", context.object().number("limit", limit).number("offset", offset).take());
    const QByteArray queue = context.query.value("queue").value_or(QByteArray());
    return context.answer(200, body.raw("mode", modeOf(context, readersOfQueue(context, queue))).take());
}

Reply messageDetail(Context &context)
{
    const bool pg = isPg(context.profile());
    if (pg && !isUuid(context.path[0]))
        return context.directError(500, "resolve failed: db error");
    const Partition *partition = context.state.partition(context.path[0]);
    const Message *message = nullptr;
    if (partition != nullptr) // From 2.0, Queen reads the log from its start until it meets the ID.
        message = isRaft(context.profile()) ? partition->firstMessage(context.path[1])
                                            : partition->message(context.path[1]);
    if (message == nullptr)
        return context.answer(404, context.object().text("error", "Message not found").take());
    const Queue &queue = *partition->queue;
    const auto rows = context.state.letters().at(*partition, message->transactionId);
    const DeadLetter *dead = nullptr;
    if (!rows.empty())
        dead = isRaft(context.profile()) ? rows.front() : rows.back();
    Readers readers = readersOf(*partition, message);
    ObjectWriter config = context.object();
    config.number("leaseTime", queue.options.leaseTime).number("priority", queue.options.priority);
    config.number("retryDelay", queue.options.retryDelay).number("retryLimit", queue.options.retryLimit);
    ObjectWriter mode = context.object();
    mode.flag("hasQueueMode", readers.queueMode).number("busGroupsCount", readers.groups);
    if (pg)
        mode.text("type", readers.groups > 0 ? "bus" : "queue");
    else if (context.queen3())
        mode.text("type", readers.type());
    else
        mode.number("consumedByGroups", readers.consumedBy).text("type", readers.type());
    const QByteArray data = displayedPayload(context.profile(), context.state.readable(*message));
    ObjectWriter body = context.object();
    body.text("id", message->id).text("transactionId", message->transactionId);
    if (context.rust())
        body.raw("data", data);
    body.raw("payload", data).textOrNull("traceId", message->traceId).textOrNull("producerSub", message->producerSub);
    body.text("createdAt", context.time(message->createdUs))
        .text("partitionId", partition->id)
        .text("partition", partition->name);
    const QByteArray &queueName = context.state.letters().listedUnder(queue).name;
    body.text("queue", queueName).text("queuePath", queueName + '/' + partition->name);
    const QList<QByteArray> nameParts = queue.name.split('.');
    body.text("namespace", pg && queue.namespaceName.isEmpty() ? nameParts.value(0) : queue.namespaceName);
    body.text("task", pg && queue.task.isEmpty() ? nameParts.value(1) : queue.task);
    body.text("status", statusOf(context, *partition, *message));
    body.textOrNull("errorMessage", dead == nullptr ? QByteArray() : dead->error);
    if (dead == nullptr)
        body.raw("retryCount", pg || context.queen3() ? "0" : "null");
    else
        body.number("retryCount", dead->retries);
    addHeadersOrNull(context, body, *message);
    body.flag("isEncrypted", message->encrypted);
    if (!context.queen3())
        body.null("leaseExpiresAt");
    config.number("ttl", queue.options.ttl);
    body.raw("queueConfig", context.queen3() ? queue.options.json(context.profile()) : config.take())
        .raw("mode", mode.take());
    return context.answer(200, body.raw("consumerGroups", groupsOf(context, *partition, *message)).take());
}

} // namespace dlo::practice
