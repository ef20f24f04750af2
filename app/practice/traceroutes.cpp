// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/handlers.h"

#include "practice/reprint.h"

namespace dlo::practice {

namespace {

QByteArray traceJson(const Context &context, const State::Trace &trace)
{
    ObjectWriter out = context.object();
    out.text("id", trace.id).text("event_type", trace.eventType).raw("data", trace.data);
    out.textOrNull("consumer_group", trace.group).textOrNull("worker_id", trace.workerId);
    out.text("created_at", isoMillis(trace.createdUs)).raw("trace_names", trace.names);
    if (isRaft(context.profile())) {
        out.text("eventType", trace.eventType).textOrNull("consumerGroup", trace.group);
        out.text("createdAt", isoMicros(trace.createdUs)).raw("traceNames", trace.names);
    }
    return out.take();
}

} // namespace

Reply messageTraces(Context &context)
{
    // A route of its own on a real broker, which has no counterpart here: not the traces of a partition of that name.
    if (context.path[0] == "by-name")
        return noSuchRoute(context.profile(), context.request);
    const Partition *partition = context.state.partition(context.path[0]);
    std::vector<const State::Trace *> found;
    for (const State::Trace &trace : context.state.traces) {
        if (partition != nullptr && trace.partitionId == partition->id && trace.transactionId == context.path[1])
            found.push_back(&trace);
    }
    const bool raft = isRaft(context.profile());
    ArrayWriter out;
    for (std::size_t i = 0; i < found.size(); ++i) // oldest first; 2.x newest first (queen-http.md section 7.3)
        out.add(traceJson(context, *found[raft ? found.size() - 1 - i : i]));
    const QByteArray traces = out.take();
    ObjectWriter body = context.object();
    body.raw("traces", traces);
    if (raft) {
        body.raw("events", traces).number("total", std::ssize(found));
        body.raw("pagination",
                 context.object().number("limit", context.queen3() ? 200 : 100).number("offset", 0).take());
    }
    return context.answer(200, body.take());
}

Reply recordTrace(Context &context, JsonDoc::Value root)
{
    const Partition *partition = context.state.partition(root["partitionId"].text());
    if (partition == nullptr || root["transactionId"].text().isEmpty() || !root["data"].isValid())
        return context.directError(400, "transactionId, partitionId and data are required");
    State::Trace trace;
    trace.id = context.state.ids().timed(context.us);
    trace.transactionId = root["transactionId"].text();
    trace.partitionId = partition->id;
    trace.group = root["consumerGroup"].isString() ? root["consumerGroup"].text() : QByteArray();
    trace.eventType = root["eventType"].isString() ? root["eventType"].text() : QByteArray("info");
    trace.data = root["data"].raw();
    if (isPg(context.profile())) {
        trace.data = reprinted(trace.data).and_then(jsonbText).value_or("null");
        trace.workerId = "seg-rust";
        if (trace.group.isNull())
            trace.group = queueMode;
    } else {
        trace.data = displayedPayload(context.profile(), trace.data);
    }
    trace.names = root["traceNames"].isArray() ? root["traceNames"].raw() : QByteArray("[]");
    trace.createdUs = context.us;
    context.state.traces.push_back(trace);
    return context.answer(201, context.object().flag("success", true).text("traceId", trace.id).take());
}

} // namespace dlo::practice
