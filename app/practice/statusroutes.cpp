// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/handlers.h"
#include "practice/queuesummary.h"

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
        if (raft) {
            queues.add(listedQueueObject(context, *queue).take());
            continue;
        }
        const QueueSummary summary = summaryOf(context, *queue);
        ObjectWriter out = queueObject(context, *queue);
        out.text("createdAt", context.time(queue->createdUs)).number("partitions", std::ssize(queue->partitions));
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
        for (const Partition *partition : listedPartitions(context, queue))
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
    if (context.queen3()) {
        totals.number("consumed", summary.consumed);
        body.flag("partitionsTruncated",
                  context.query.value("includePartitions") == "false" && !queue.partitions.empty());
        body.number("statsAge", 0);
    }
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
