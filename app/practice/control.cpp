// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/control.h"

#include "practice/consumers.h"
#include "practice/context.h"

namespace dlo::practice {

namespace {

Reply refused(const Options &options, QByteArrayView why)
{
    return jsonReply(options.profile, 400, ObjectWriter(false).text("error", why).take());
}

Reply stateReply(const State &state, const Faults &faults, const Options &options, int requests)
{
    ArrayWriter queues;
    for (const auto &queue : state.queues()) {
        qint64 messages = 0;
        qint64 dead = 0;
        for (const auto &partition : queue->partitions) {
            messages += std::ssize(partition->log) - partition->deletedCount;
            dead += partition->deadNow;
        }
        ObjectWriter out(false);
        out.text("name", queue->name).number("partitions", std::ssize(queue->partitions)).number("messages", messages);
        queues.add(out.number("deadLetters", dead).flag("encrypted", queue->options.encryptionEnabled));
    }
    ArrayWriter armed;
    for (const Faults::Armed &fault : faults.armed()) {
        ObjectWriter out(false);
        armed.add(out.text("fault", nameOf(fault.fault).toUtf8())
                      .number("times", fault.times)
                      .number("delayMs", fault.delayMs));
    }
    ObjectWriter body(false);
    body.text("profile", nameOf(options.profile).toUtf8()).number("requests", requests);
    body.number("deadLetters", state.letters().size()).flag("maintenance", state.maintenance);
    body.raw("queues", queues.take()).raw("faults", armed.take());
    return jsonReply(options.profile, 200, body.take());
}

Reply armReply(const Request &request, State &state, Faults &faults, const Options &options)
{
    const auto armed = faultFrom(request);
    if (!armed)
        return refused(options, armed.error());
    if (armed->fault == Fault::SubClusterDown && (!isQueen3(options.profile) || armed->queues.isEmpty()))
        return refused(options, "this fault needs the profile raft-3.0 and a list of queues");
    armFault(state, faults, *armed, nowUs());
    return jsonReply(options.profile, 200, ObjectWriter(false).text("armed", nameOf(armed->fault).toUtf8()).take());
}

Reply budgetReply(const Request &request, State &state, const Options &options)
{
    if (options.profile < Profile::Raft27)
        return refused(options, "this profile has no body budget");
    const auto doc = JsonDoc::parse(request.body, JsonDoc::Rules::Verbatim);
    const qint64 bytes = doc ? doc->root()["bytes"].integer().value_or(-1) : -1;
    if (bytes < 0)
        return refused(options, "bytes must be a non-negative integer");
    state.budget.bodyBytes = bytes;
    return jsonReply(options.profile, 200, ObjectWriter(false).number("bytes", bytes).take());
}

Reply dlqLimitsReply(const Request &request, State &state, const Options &options)
{
    if (!isQueen3(options.profile))
        return refused(options, "this profile has no limits on dead letters");
    const auto doc = JsonDoc::parse(request.body, JsonDoc::Rules::Verbatim);
    if (!doc || !doc->root().isObject())
        return refused(options, "the body must be a JSON object");
    DlqLimits limits;
    for (const auto &[name, value] : doc->root().members()) {
        const qint64 limit = value.integer().value_or(-1);
        if (limit < 0 || (name != "totalBytes" && name != "rowsPerQueue"))
            return refused(options, "the members are totalBytes and rowsPerQueue, each a non-negative integer");
        (name == "totalBytes" ? limits.totalBytes : limits.rowsPerQueue) = limit;
    }
    state.budget.limits = limits;
    ObjectWriter body(false);
    body.number("totalBytes", limits.totalBytes).number("rowsPerQueue", limits.rowsPerQueue);
    return jsonReply(options.profile, 200, body.take());
}

Reply backdateReply(const Request &request, State &state, const Options &options)
{
    constexpr qint64 mostSeconds = qint64(365) * 24 * 3600;
    const auto doc = JsonDoc::parse(request.body, JsonDoc::Rules::Verbatim);
    const Queue *queue = doc ? state.queue(doc->root()["queue"].text()) : nullptr;
    const qint64 seconds = doc ? doc->root()["seconds"].integer().value_or(-1) : -1;
    if (queue == nullptr || seconds < 0 || seconds > mostSeconds)
        return refused(options, "queue must name a queue, and seconds must be from 0 to a year");
    state.backdate(*queue, seconds * 1'000'000);
    return jsonReply(options.profile, 200, ObjectWriter(false).number("seconds", seconds).take());
}

} // namespace

std::expected<Faults::Armed, QByteArray> faultFrom(const Request &request)
{
    const auto doc = JsonDoc::parse(request.body, JsonDoc::Rules::Verbatim);
    if (!doc || !doc->root().isObject())
        return std::unexpected(QByteArray("a JSON object with a fault is wanted"));
    const JsonDoc::Value root = doc->root();
    const auto fault = faultFromName(QString::fromUtf8(root["fault"].text()));
    if (!fault)
        return std::unexpected(QByteArray("no such fault"));
    QByteArrayList queues;
    for (const JsonDoc::Value queue : root["queues"].children())
        queues.append(queue.text());
    return Faults::Armed{.fault = *fault,
                         .times = int(root["times"].integer().value_or(1)),
                         .delayMs = int(root["delayMs"].integer().value_or(0)),
                         .verb = root["verb"].text(),
                         .path = root["path"].text(),
                         .queues = queues};
}

void armFault(State &state, Faults &faults, Faults::Armed armed, qint64 us)
{
    if (armed.fault == Fault::Maintenance)
        state.maintenance = true;
    else if (armed.fault == Fault::StaleMetrics)
        state.metrics.withhold(us);
    else if (armed.fault == Fault::SubClusterDown)
        state.subCluster = {.queues = {armed.queues.cbegin(), armed.queues.cend()}, .isDown = true};
    else
        faults.arm(std::move(armed));
}

void clearAllFaults(State &state, Faults &faults, qint64 us)
{
    faults.clear();
    state.metrics.publish(us);
    state.subCluster.isDown = false;
    if (std::exchange(state.maintenance, false))
        state.drain(us);
}

Reply controlRequest(const Request &request, State &state, Faults &faults, const Options &options, int requests)
{
    if (request.path == "/_practice/state" && request.verb == "GET")
        return stateReply(state, faults, options, requests);
    if (request.path == "/_practice/fault" && request.verb == "POST")
        return armReply(request, state, faults, options);
    if (request.path == "/_practice/fault" && request.verb == "DELETE") {
        clearAllFaults(state, faults, nowUs());
        return jsonReply(options.profile, 200, R"({"cleared":true})");
    }
    if (request.path == "/_practice/body-budget" && request.verb == "POST")
        return budgetReply(request, state, options);
    if (request.path == "/_practice/dlq-limits" && request.verb == "POST")
        return dlqLimitsReply(request, state, options);
    if (request.path == "/_practice/backdate" && request.verb == "POST")
        return backdateReply(request, state, options);
    if (request.path == "/_practice/consume" && request.verb == "POST") {
        consumers::workUntilIdle(state, nowUs());
        return jsonReply(options.profile, 200, R"({"consumed":true})");
    }
    return jsonReply(options.profile, 404, R"({"error":"the practice broker has no such route of its own"})");
}

} // namespace dlo::practice
