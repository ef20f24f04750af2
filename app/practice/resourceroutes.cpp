// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/handlers.h"
#include "practice/queuesummary.h"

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

QByteArray segmentsJson(const Context &context, const State::Counts &counts)
{
    return context.object().number("segments", counts.total > 0 ? 1 : 0).number("messages", counts.total).take();
}

//! Only the resources have it, not the status (queen-http.md section 6.1).
void addRoute(const Context &context, ObjectWriter &out, const Queue &queue)
{
    if (queue.readers.empty() && queue.source == nullptr)
        return;
    ArrayWriter from;
    if (queue.source != nullptr)
        from.add(context.object().text("queue", queue.source->name).text("where", queue.filter.text()));
    ArrayWriter readers;
    for (const auto &[group, reader] : queue.readers)
        readers.add(
            context.object().text("queue", queue.name).text("group", group).text("where", reader->filter.text()));
    ObjectWriter route = context.object();
    out.raw("route", route.raw("from", from.take()).raw("readers", readers.take()).raw("holders", "[]").take());
}

QByteArray lanesJson(const Context &context, const Queue &queue)
{
    ObjectWriter out = context.object();
    out.text("id", queue.id).text("name", queue.name).text("queue", queue.name);
    return out.number("partitions", std::ssize(queue.partitions))
        .text("createdAt", context.time(queue.createdUs))
        .take();
}

QByteArray queueJson(const Context &context, const Queue &queue)
{
    const QueueSummary summary = summaryOf(context, queue);
    const bool raft = isRaft(context.profile());
    ObjectWriter out = context.object();
    out.text("id", queue.id).text("name", queue.name);
    if (raft)
        out.text("queue", queue.name);
    out.text("namespace", queue.namespaceName)
        .text("task", queue.task)
        .text("createdAt", context.time(queue.createdUs));
    out.number("partitions", std::ssize(queue.partitions));
    out.raw("messages", messagesJson(context, summary.counts, summary.deadLetter, raft));
    if (!context.rust())
        return out.take();
    out.number("retainedBytes", summary.retainedBytes);
    if (raft) {
        out.text("storage", "segments").number("segments", summary.counts.total > 0 ? 1 : 0);
        out.raw("options", queue.options.json(context.profile()));
        addRoute(context, out, queue);
    } else {
        out.raw("segments", segmentsJson(context, summary.counts));
    }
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
    for (const auto &partition : queue.partitions) {
        ObjectWriter out = context.object();
        out.text("id", partition->id)
            .text("name", partition->name)
            .text("createdAt", context.time(partition->createdUs));
        out.raw("stats",
                statsJson(context, State::counts(*partition, context.us), statisticalDead(context, *partition)));
        out.textOrNull("oldestMessage", timeOf(context, oldest(*partition)));
        partitions.add(out.textOrNull("newestMessage", timeOf(context, newest(*partition))));
    }
    const QueueSummary summary = summaryOf(context, queue);
    ObjectWriter body = queueObject(context, queue);
    body.text("createdAt", context.time(queue.createdUs)).raw("partitions", partitions.take());
    body.raw("totals", statsJson(context, summary.counts, summary.deadLetter));
    if (isPg(context.profile()))
        body.number("retainedBytes", summary.retainedBytes).raw("segments", segmentsJson(context, summary.counts));
    if (movesAtomically(context.profile()))
        body.raw("options", queue.options.json(context.profile()));
    addRoute(context, body, queue);
    return context.answer(200, body.take());
}

Reply queueDepth(Context &context, const Queue &queue)
{
    const auto group = context.query.nonEmpty("group");
    State::Counts sum;
    qint64 partitionsPending = 0;
    ArrayWriter partitions;
    for (const auto &partition : queue.partitions) {
        const State::Counts counts
            = group ? State::countsFor(*partition, *group, context.us) : State::counts(*partition, context.us);
        sum.pending += counts.pending;
        sum.processing += counts.processing;
        partitionsPending += counts.pending > 0 ? 1 : 0;
        ObjectWriter out = context.object();
        out.text("partition", partition->name)
            .number("pending", counts.pending)
            .number("processing", counts.processing);
        partitions.add(out.number("ready", counts.pending));
    }
    ObjectWriter body = context.object();
    body.text("queue", queue.name).textOrNull("group", group.value_or(QByteArray())).number("pending", sum.pending);
    body.number("processing", sum.processing)
        .number("ready", sum.pending)
        .number("partitionsPending", partitionsPending);
    body.number("partitionsReady", partitionsPending).flag("conflation", false).number("effectivePending", sum.pending);
    return context.answer(200, body.number("effectiveReady", sum.pending).raw("partitions", partitions.take()).take());
}

Reply deleteQueue(Context &context)
{
    const bool existed = context.state.deleteQueue(context.path[0]);
    ObjectWriter body = context.object();
    return context.answer(200,
                          body.flag("deleted", true).text("queue", context.path[0]).flag("existed", existed).take());
}

} // namespace dlo::practice
