// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/queuesummary.h"

#include <algorithm>

namespace dlo::practice {

namespace {

qint64 retainedIn(const Partition &partition)
{
    qint64 bytes = 0;
    for (const Message &message : partition.log)
        bytes += message.deleted ? 0 : message.stored.size();
    return bytes;
}

qint64 consumedIn(const Context &context, const Partition &partition)
{
    qint64 consumed = 0;
    for (const auto &[group, cursor] : partition.cursors)
        consumed += cursor.totalConsumed;
    if (!context.queen3())
        return consumed;
    for (const auto &[group, hidden] : partition.queue->filteredGroups) {
        if (const Partition *linked = hidden->byName.value(partition.name, nullptr))
            consumed += consumedIn(context, *linked);
    }
    return consumed;
}

} // namespace

qint64 statisticalDead(const Context &context, const Partition &partition)
{
    return context.rust() ? context.state.letters().countIn(partition) : partition.deadEver;
}

QueueSummary summaryOf(const Context &context, const Queue &queue)
{
    QueueSummary summary;
    for (const auto &partition : queue.partitions) {
        const State::Counts counts = context.state.counts(*partition, context.us);
        summary.counts.total += counts.total;
        summary.counts.pending += counts.pending;
        summary.counts.processing += counts.processing;
        summary.counts.completed += counts.completed;
        summary.counts.unread += counts.unread;
        summary.segments += counts.total > 0 ? 1 : 0;
        summary.deadLetter += statisticalDead(context, *partition);
        summary.retainedBytes += retainedIn(*partition);
        summary.consumed += consumedIn(context, *partition);
    }
    return summary;
}

QByteArray messagesJson(const Context &context, const State::Counts &counts, qint64 deadLetter, bool full)
{
    ObjectWriter out = context.object();
    out.number("total", counts.total).number("pending", counts.pending).number("processing", counts.processing);
    if (full)
        out.number("completed", counts.completed).number("deadLetter", deadLetter);
    if (context.queen3())
        out.number("unread", counts.unread);
    return out.take();
}

QByteArray statsJson(const Context &context, const State::Counts &counts, qint64 deadLetter)
{
    ObjectWriter out = context.object();
    // Unlike its lists, the details of Queen 3 count the messages under a lease as pending too.
    out.number("total", counts.total).number("pending", counts.pending + (context.queen3() ? counts.processing : 0));
    out.number("processing", counts.processing).number("completed", counts.completed);
    if (context.queen3())
        out.number("unread", counts.unread);
    if (context.rust())
        out.null("failed");
    else
        out.number("failed", 0);
    return out.number("deadLetter", deadLetter).take();
}

ObjectWriter queueObject(const Context &context, const Queue &queue)
{
    ObjectWriter out = context.object();
    out.text("id", queue.id).text("name", queue.name).text("namespace", queue.namespaceName).text("task", queue.task);
    return out;
}

QByteArray partitionJson(const Context &context, const Partition &partition)
{
    const State::Counts counts = context.state.counts(partition, context.us);
    const QByteArray stats = statsJson(context, counts, statisticalDead(context, partition));
    qint64 batches = 0;
    std::optional<qint64> active;
    for (const auto &[group, cursor] : partition.cursors) {
        batches += isPg(context.profile()) || context.queen3() ? 0 : cursor.batches;
        if (!context.queen3())
            active = std::max(active.value_or(0), cursor.lastConsumedUs);
        else if (!cursor.lease.id.isEmpty()) // only the start of a lease that is still there
            active = std::max(active.value_or(0), cursor.lease.startedUs);
    }
    if (!context.queen3())
        active = std::max(active.value_or(0), partition.createdUs);
    const auto time = [&context, &partition, &counts](bool first) {
        if (context.queen3() ? counts.total == 0 : partition.log.empty())
            return QByteArray();
        const auto oldest
            = context.queen3() ? std::ranges::find(partition.log, false, &Message::deleted) : partition.log.begin();
        return context.time((first ? *oldest : partition.log.back()).createdUs);
    };
    ObjectWriter cursor = context.object();
    cursor.number("totalConsumed", consumedIn(context, partition)).number("batchesConsumed", batches);
    ObjectWriter out = context.object();
    out.text("id", partition.id).text("name", partition.name).text("createdAt", context.time(partition.createdUs));
    out.raw("messages", stats).raw("stats", stats).raw("cursor", cursor.take());
    if (context.queen3())
        out.number("retainedBytes", retainedIn(partition));
    out.textOrNull("lastActivity", active ? context.time(*active) : QByteArray())
        .textOrNull("oldestMessage", time(true));
    return out.textOrNull("newestMessage", time(false)).take();
}

std::vector<const Partition *> listedPartitions(const Context &context, const Queue &queue)
{
    std::vector<const Partition *> partitions;
    partitions.reserve(queue.partitions.size());
    for (const auto &partition : queue.partitions)
        partitions.push_back(partition.get());
    if (context.queen3())
        std::ranges::sort(partitions, {}, &Partition::name);
    return partitions;
}

std::vector<const Queue *> listedQueues(const Context &context)
{
    std::vector<const Queue *> queues;
    for (const auto &queue : context.state.queues()) {
        if (!context.state.subCluster.hides(queue->name))
            queues.push_back(queue.get());
    }
    if (!context.rust())
        std::ranges::reverse(queues);
    return queues;
}

QByteArray segmentsJson(const Context &context, const QueueSummary &summary)
{
    return context.object().number("segments", summary.segments).number("messages", summary.counts.total).take();
}

ObjectWriter listedQueueObject(const Context &context, const Queue &queue)
{
    const QueueSummary summary = summaryOf(context, queue);
    const bool raft = isRaft(context.profile());
    ObjectWriter out = queueObject(context, queue);
    out.text("createdAt", context.time(queue.createdUs)).number("partitions", std::ssize(queue.partitions));
    out.raw("messages", messagesJson(context, summary.counts, summary.deadLetter, raft));
    if (context.rust())
        out.number("retainedBytes", summary.retainedBytes).raw("segments", segmentsJson(context, summary));
    if (raft)
        out.text("queue", queue.name).text("storage", "segments").raw("options", queue.options.json(context.profile()));
    return out;
}

} // namespace dlo::practice
