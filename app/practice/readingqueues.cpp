// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/readingqueues.h"

#include <algorithm>
#include <array>

namespace dlo::practice {

namespace {

//! A reading queue has these from its sources.
constexpr std::array inheritedOptions{"retentionEnabled",
                                      "retentionSeconds",
                                      "completedRetentionSeconds",
                                      "maxWaitTimeSeconds",
                                      "dedupWindowSeconds",
                                      "encryptionEnabled",
                                      "maxSize",
                                      "retentionSinkHold",
                                      "retentionSinkHoldMaxSeconds"};

bool readsFrom(const State &state, const QByteArray &reader, const QByteArray &source)
{
    const Queue *queue = state.queue(reader);
    return reader == source || (queue != nullptr && std::ranges::any_of(queue->sources, [&](const QueueSource &each) {
                                    return readsFrom(state, each.queue, source);
                                }));
}

QByteArray routeSourceJson(const Context &context, const QueueSource &source)
{
    ArrayWriter conditions;
    if (!source.filter.member.isEmpty()) {
        ObjectWriter condition = context.object();
        condition.text("field", "data." + source.filter.member).text("op", "=");
        conditions.add(condition.text("value", source.filter.value));
    }
    ObjectWriter out = context.object();
    out.text("queue", source.queue).text("where", source.filter.text()).raw("conditions", conditions.take());
    if (context.state.queue(source.queue) == nullptr)
        out.flag("linked", false);
    return out.take();
}

//! Null if the queue has no message.
QByteArray oldestRoutedAt(const Queue &queue)
{
    std::optional<qint64> oldest;
    for (const auto &partition : queue.partitions) {
        if (const auto first = std::ranges::find(partition->log, false, &Message::deleted);
            first != partition->log.end())
            oldest = std::min(oldest.value_or(first->createdUs), first->createdUs);
    }
    return oldest ? isoMillis(*oldest) : QByteArray();
}

QByteArray routeReaderJson(const Context &context, const Queue &source, const Queue &reader, bool withAge)
{
    ObjectWriter out = context.object();
    out.text("queue", reader.shownName());
    if (reader.source != nullptr)
        out.text("group", reader.filteredGroup());
    if (const QByteArray where = reader.filterFor(source.name).text(); !where.isEmpty())
        out.text("where", where);
    if (withAge)
        out.textOrNull("oldestUnconsumedAt", oldestRoutedAt(reader));
    return out.take();
}

} // namespace

std::expected<Reading, Reply> readingOf(const Context &context, const QByteArray &name, JsonDoc::Value options)
{
    const auto refused = [&context](QByteArrayView text, QByteArrayView code) {
        return std::unexpected(codedError(context.profile(), 400, text, code));
    };
    if (context.profile() < Profile::Raft210)
        return Reading{};
    Reading reading{.withHistory = options["start"].text() == "all"};
    const JsonDoc::Value from = options["from"];
    for (const JsonDoc::Value each : from.isString() ? std::vector{from} : from.children()) {
        const QByteArray source = each.isString() ? each.text() : each["queue"].text();
        const QByteArray where = (each["where"].isString() ? each : options)["where"].text();
        const auto filter = where.isEmpty() ? GroupFilter() : GroupFilter::parse(where);
        if (!filter)
            return refused("where needs the form data.NAME = 'TEXT'", "bad_where");
        if (readsFrom(context.state, source, name))
            return refused("the queue would read itself", "route_loop");
        if (context.state.queue(source) == nullptr)
            return refused("a source does not exist", "source_not_found");
        if (source.contains(hiddenQueueSeparator))
            return refused("a hidden queue cannot be read", "bad_source");
        reading.sources.push_back({source, *filter});
    }
    const Queue *queue = context.state.queue(name);
    const bool reads = queue != nullptr && !queue->sources.empty();
    const auto isGiven = [&options](const char *option) { return options[option].isValid(); };
    if ((reads || !reading.sources.empty()) && std::ranges::any_of(inheritedOptions, isGiven))
        return refused("set this option on the source", "reading_queue");
    if (queue != nullptr && !reads && !reading.sources.empty() && !queue->partitions.empty())
        return refused("the queue has messages of its own", "in_use");
    if (const QByteArray field = options["partitionBy"].text(); field.startsWith("data."))
        reading.partitionBy = field.sliced(5);
    else if (!field.isEmpty() && field != "same")
        return refused("partitionBy needs the form data.NAME", "bad_request");
    return reading;
}

QByteArray readerRefusal(const State &state, const QByteArray &name)
{
    const Queue *queue = state.queue(name);
    if (queue == nullptr || queue->sources.empty())
        return {};
    QByteArrayList sources;
    for (const QueueSource &source : queue->sources)
        sources.append(source.queue);
    return queue->shownName() + " reads " + sources.join(", ") + ": push to " + sources.constFirst();
}

void addRoute(const Context &context, ObjectWriter &out, const Queue &queue, bool withAges)
{
    if (queue.readers.empty() && queue.sources.empty())
        return;
    ArrayWriter from;
    for (const QueueSource &source : queue.sources)
        from.add(routeSourceJson(context, source));
    ArrayWriter readers;
    for (const Queue *reader : queue.readers)
        readers.add(routeReaderJson(context, queue, *reader, withAges));
    ObjectWriter route = context.object();
    route.raw("from", from.take()).raw("readers", readers.take()).raw("holders", "[]").flag("catchingUp", false);
    route.text("partitionBy", queue.partitionBy.isEmpty() ? QByteArray("same") : "data." + queue.partitionBy);
    out.raw("route", route.textOrNull("group", queue.filteredGroup()).take());
}

} // namespace dlo::practice
