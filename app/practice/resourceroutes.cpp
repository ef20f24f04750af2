// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/handlers.h"
#include "practice/queuesummary.h"
#include "practice/readingqueues.h"

namespace dlo::practice {

namespace {

const Message *oldest(const Partition &partition)
{
    for (const Message &message : partition.log) {
        if (!message.deleted)
            return &message;
    }
    return nullptr;
}

const Message *newest(const Partition &partition)
{
    for (auto message = partition.log.rbegin(); message != partition.log.rend(); ++message) {
        if (!message->deleted)
            return &*message;
    }
    return nullptr;
}

QByteArray timeOf(const Context &context, const Message *message)
{
    return message == nullptr ? QByteArray() : context.time(message->createdUs);
}

QByteArray lanesJson(const Context &context, const Queue &queue)
{
    ObjectWriter out = context.object();
    out.text("id", queue.id).text("name", queue.name).text("queue", queue.name);
    if (context.queen3()) {
        out.text("namespace", queue.namespaceName);
        out.number("subCluster", context.state.subCluster.has(queue.name) ? SubCluster::number : 0);
    }
    return out.number("partitions", std::ssize(queue.partitions))
        .text("createdAt", context.time(queue.createdUs))
        .take();
}

QByteArray queueJson(const Context &context, const Queue &queue)
{
    ObjectWriter out = listedQueueObject(context, queue);
    addRoute(context, out, queue, false);
    if (context.queen3())
        out.flag("kafkaTopic", false);
    return out.take();
}

} // namespace

Reply resourceQueues(Context &context)
{
    const bool onlyLanes = isRaft(context.profile()) && context.query.value("stats") == "lanes";
    ArrayWriter queues;
    for (const Queue *queue : listedQueues(context))
        queues.add(onlyLanes ? lanesJson(context, *queue) : queueJson(context, *queue));
    ObjectWriter body = context.object();
    body.raw("queues", queues.take());
    if (onlyLanes)
        body.text("stats", "lanes");
    else if (context.rust())
        body.number("kvRows", 0).number("kvBytes", 0).number("timerRows", 0).number("timerBytes", 0);
    return context.answer(200, body.take());
}

Reply resourceQueue(Context &context, const Queue &queue)
{
    ArrayWriter partitions;
    for (const Partition *partition : listedPartitions(context, queue)) {
        if (context.queen3()) {
            partitions.add(partitionJson(context, *partition));
            continue;
        }
        ObjectWriter out = context.object();
        out.text("id", partition->id)
            .text("name", partition->name)
            .text("createdAt", context.time(partition->createdUs));
        out.raw("stats",
                statsJson(context, context.state.counts(*partition, context.us), statisticalDead(context, *partition)));
        out.textOrNull("oldestMessage", timeOf(context, oldest(*partition)));
        partitions.add(out.textOrNull("newestMessage", timeOf(context, newest(*partition))));
    }
    const QueueSummary summary = summaryOf(context, queue);
    ObjectWriter body = queueObject(context, queue);
    body.text("createdAt", context.time(queue.createdUs)).raw("partitions", partitions.take());
    body.raw("totals", statsJson(context, summary.counts, summary.deadLetter));
    if (isPg(context.profile()) || context.queen3())
        body.number("retainedBytes", summary.retainedBytes).raw("segments", segmentsJson(context, summary));
    if (context.queen3()) {
        body.number("partitionCount", std::ssize(queue.partitions)).number("totalConsumed", summary.consumed);
        body.number("statsAge", 0);
    }
    if (movesAtomically(context.profile()))
        body.raw("options", queue.options.json(context.profile()));
    addRoute(context, body, queue, true);
    return context.answer(200, body.take());
}

Reply queueDepth(Context &context, const Queue &queue)
{
    const auto group = context.query.nonEmpty("group");
    State::Counts sum;
    qint64 ready = 0;
    qint64 partitionsPending = 0;
    qint64 partitionsReady = 0;
    ArrayWriter partitions;
    const auto filtered = context.queen3() && group ? queue.filteredGroups.find(*group) : queue.filteredGroups.end();
    const bool isFiltered = filtered != queue.filteredGroups.end();
    for (const Partition *partition : listedPartitions(context, isFiltered ? *filtered->second : queue)) {
        const State::Counts counts
            = group ? State::countsFor(*partition, *group, context.us) : context.state.counts(*partition, context.us);
        const qint64 pending = counts.pending + (context.queen3() ? counts.processing : 0);
        sum.pending += pending;
        sum.processing += counts.processing;
        sum.unread += counts.unread;
        ready += counts.pending;
        partitionsPending += pending > 0 ? 1 : 0;
        partitionsReady += counts.pending > 0 ? 1 : 0;
        ObjectWriter out = context.object();
        out.text("partition", partition->name).number("pending", pending).number("processing", counts.processing);
        partitions.add(out.number("ready", counts.pending));
    }
    ObjectWriter body = context.object();
    body.text("queue", queue.name).textOrNull("group", group.value_or(QByteArray())).number("pending", sum.pending);
    body.number("processing", sum.processing).number("ready", ready).number("partitionsPending", partitionsPending);
    body.number("partitionsReady", partitionsReady).flag("conflation", false).number("effectivePending", sum.pending);
    if (context.queen3())
        body.flag("partitionsTruncated", false).number("unread", sum.unread);
    if (isFiltered)
        body.flag("filtered", true).text("where", filtered->second->filterFor(queue.name).text());
    return context.answer(200, body.number("effectiveReady", ready).raw("partitions", partitions.take()).take());
}

Reply deleteQueue(Context &context)
{
    if (const Queue *queue = context.state.queue(context.path[0]);
        queue != nullptr && queue->readers.size() > queue->filteredGroups.size() && !context.query.flag("force")) {
        ArrayWriter readers;
        for (const Queue *reader : queue->readers) {
            if (reader->source == nullptr)
                readers.add(quoted(reader->name));
        }
        ObjectWriter refusal = context.object();
        refusal.flag("deleted", false).text("code", "has_readers").text("error", "other queues read this one");
        return context.answer(409, refusal.raw("readers", readers.take()).take());
    }
    const bool existed = context.state.deleteQueue(context.path[0]);
    ObjectWriter body = context.object();
    return context.answer(200,
                          body.flag("deleted", true).text("queue", context.path[0]).flag("existed", existed).take());
}

} // namespace dlo::practice
