// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/handlers.h"
#include "practice/queuesummary.h"

#include <algorithm>

namespace dlo::practice {

namespace {

QByteArray configJson(const Context &context, const Queue &queue)
{
    const QueueOptions &options = queue.options;
    if (isRaft(context.profile()))
        return options.json(context.profile());
    ObjectWriter out = context.object();
    out.number("leaseTime", options.leaseTime)
        .number("retryLimit", options.retryLimit)
        .number("retryDelay", options.retryDelay);
    out.number("ttl", options.ttl).number(isPg(context.profile()) ? "maxQueueSize" : "maxSize", options.maxSize);
    return out.flag("deadLetterQueue", options.deadLetterQueue).take();
}

QByteArray partitionJson(const Context &context, const Partition &partition)
{
    const State::Counts counts = State::counts(partition, context.us);
    const qint64 dead = statisticalDead(context, partition);
    qint64 consumed = 0;
    qint64 batches = 0;
    qint64 active = partition.createdUs;
    for (const auto &[group, cursor] : partition.cursors) {
        consumed += cursor.totalConsumed;
        batches += isPg(context.profile()) ? 0 : cursor.batches;
        active = std::max(active, cursor.lastConsumedUs);
    }
    const auto time = [&context, &partition](bool first) {
        return partition.log.empty() ? QByteArray()
                                     : context.time((first ? partition.log.front() : partition.log.back()).createdUs);
    };
    ObjectWriter out = context.object();
    out.text("id", partition.id).text("name", partition.name).text("createdAt", context.time(partition.createdUs));
    out.raw("messages", statsJson(context, counts, dead)).raw("stats", statsJson(context, counts, dead));
    out.raw("cursor", context.object().number("totalConsumed", consumed).number("batchesConsumed", batches).take());
    out.text("lastActivity", context.time(active)).textOrNull("oldestMessage", time(true));
    return out.textOrNull("newestMessage", time(false)).take();
}

} // namespace

Reply statusQueues(Context &context)
{
    const qint64 limit = context.query.number("limit", 100);
    const qint64 offset = context.query.number("offset", 0);
    const bool raft = isRaft(context.profile());
    if (offset < 0 || limit < 0) {
        const QByteArray which = offset < 0 ? "OFFSET" : "LIMIT";
        return context.sqlError("ERROR:  " + which
                                + " must not be negative\nCONTEXT:  SQL expression … PL/pgSQL function "
                                  "queen.get_status_queues_v2(jsonb,integer,integer) line 9 at RETURN\n");
    }
    const auto wantedQueue = context.rust() && !raft ? context.query.nonEmpty("queue") : std::nullopt;
    const auto wantedNamespace = raft ? std::nullopt : context.query.nonEmpty("namespace");
    ArrayWriter queues;
    qint64 place = 0;
    for (const Queue *queue : listedQueues(context)) {
        if ((wantedQueue && queue->name != *wantedQueue)
            || (wantedNamespace && queue->namespaceName != *wantedNamespace))
            continue;
        const qint64 here = place++;
        if (!raft && (here < offset || here >= offset + limit))
            continue;
        const QueueSummary summary = summaryOf(context, *queue);
        ObjectWriter out = queueObject(context, *queue);
        out.text("createdAt", context.time(queue->createdUs)).number("partitions", std::ssize(queue->partitions));
        if (raft)
            out.raw("options", queue->options.json(context.profile()));
        queues.add(out.raw("messages", messagesJson(context, summary.counts, summary.deadLetter, context.rust())));
    }
    ObjectWriter body = context.object();
    body.raw("queues", queues.take());
    if (!raft)
        body.raw("pagination", context.object().number("limit", limit).number("offset", offset).take());
    return context.answer(200, body.take());
}

Reply statusQueue(Context &context, const Queue &queue)
{
    ArrayWriter partitions;
    if (context.profile() < Profile::Raft27 || context.query.value("includePartitions") != "false") {
        for (const auto &partition : queue.partitions)
            partitions.add(partitionJson(context, *partition));
    }
    const QueueSummary summary = summaryOf(context, queue);
    ObjectWriter identity = queueObject(context, queue);
    identity.number("priority", queue.options.priority).text("createdAt", context.time(queue.createdUs));
    identity.raw("config", configJson(context, queue));
    ObjectWriter body = context.object();
    body.raw("queue", identity.take()).raw("partitions", partitions.take());
    ObjectWriter totals = context.object();
    totals.raw("messages", statsJson(context, summary.counts, summary.deadLetter));
    if (context.profile() >= Profile::Raft27)
        totals.number("partitions", std::ssize(queue.partitions));
    return context.answer(200, body.raw("totals", totals.take()).take());
}

Reply refreshStatistics(Context &context)
{
    const qint64 queues = std::ssize(context.state.queues());
    ObjectWriter body = context.object();
    body.raw("queue", context.object().number("queuesUpdated", queues).take());
    return context.answer(200, body.raw("system", context.object().number("systemUpdated", 1).take()).take());
}

} // namespace dlo::practice
