// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/routetable.h"

#include "practice/handlers.h"

#include <algorithm>
#include <array>

namespace dlo::practice {

namespace {

constexpr unsigned onCpp = 1U << unsigned(Profile::Cpp015);
constexpr unsigned onPg13 = 1U << unsigned(Profile::Pg13);
constexpr unsigned onPg14 = 1U << unsigned(Profile::Pg14);
constexpr unsigned onPg16 = 1U << unsigned(Profile::Pg16);
constexpr unsigned onRaft = ~0U << unsigned(Profile::Raft2);
constexpr unsigned fromRaft27 = ~0U << unsigned(Profile::Raft27);
constexpr unsigned onRust = onPg13 | onPg14 | onPg16 | onRaft;
constexpr unsigned onAll = onCpp | onRust;
constexpr unsigned notRaft = onCpp | onPg13 | onPg14 | onPg16;

//! For a handler of a JSON body.
template <auto handler>
Reply withBody(Context &context)
{
    const auto doc = parsedBody(context);
    return doc ? handler(context, doc->root()) : doc.error();
}

//! For a handler of the queue that the path names.
template <auto handler>
Reply withQueue(Context &context)
{
    if (const Queue *queue = context.state.queue(context.path[0]))
        return handler(context, *queue);
    return context.answer(404, R"({"error":"Queue not found"})");
}

// queen-http.md sections 1 (routes per version), 5.1 (levels) and 5.4 (classes). The first match counts.
constexpr std::array routes{
    RouteEntry{"GET", "/health", health, Level::Public, RouteClass::Read, onAll, false, true},
    RouteEntry{"GET", "/status", shortStatus, Level::ReadOnly, RouteClass::Blocked, onRust},
    RouteEntry{"GET", "/metrics/prometheus", prometheus, Level::Public, RouteClass::Operator, onAll, false, true},
    RouteEntry{"GET", "/api/v1/dlq", listLetters, Level::ReadOnly, RouteClass::Read, onAll},
    RouteEntry{"DELETE", "/api/v1/dlq", purgeLetters, Level::Admin, RouteClass::QueueAdmin, onRust & ~onPg13, true},
    RouteEntry{"POST", "/api/v1/dlq/*/replay", replayLetter, Level::ReadWrite, RouteClass::QueueAdmin, onPg16 | onRaft,
               true},
    RouteEntry{"GET", "/api/v1/messages", listMessages, Level::ReadOnly, RouteClass::Read, onAll},
    RouteEntry{"GET", "/api/v1/messages/*/*", messageDetail, Level::ReadOnly, RouteClass::Read, onAll},
    RouteEntry{"DELETE", "/api/v1/messages/*/*", deleteMessage, Level::ReadWrite, RouteClass::QueueAdmin, onAll, true},
    // Before 1.6 a viewer could replay through the proxy (queen-http.md section 5.4).
    RouteEntry{"POST", "/api/v1/messages/*/*/retry", retryMessage, Level::ReadWrite, RouteClass::Read, onPg13 | onPg14,
               true},
    RouteEntry{"POST", "/api/v1/messages/*/*/retry", retryMessage, Level::ReadWrite, RouteClass::QueueAdmin,
               onPg16 | onRaft, true},
    RouteEntry{"POST", "/api/v1/push", withBody<pushMessages>, Level::ReadWrite, RouteClass::Produce, onCpp, true},
    RouteEntry{"POST", "/api/v1/push", withBody<pushMessages>, Level::WriteOnly, RouteClass::Produce, onRust, true},
    RouteEntry{"POST", "/api/v1/configure", withBody<configureQueue>, Level::ReadWrite, RouteClass::QueueAdmin, onAll},
    RouteEntry{"POST", "/api/v1/transaction", withBody<runTransaction>, Level::ReadWrite, RouteClass::Produce, onAll},
    RouteEntry{"GET", "/api/v1/pop/queue/*/partition/*", popQueue, Level::ReadWrite, RouteClass::Consume, onAll},
    RouteEntry{"GET", "/api/v1/pop/queue/*", popQueue, Level::ReadWrite, RouteClass::Consume, onAll},
    RouteEntry{"POST", "/api/v1/ack", withBody<ackOne>, Level::ReadWrite, RouteClass::Consume, onAll},
    RouteEntry{"POST", "/api/v1/ack/batch", withBody<ackBatch>, Level::ReadWrite, RouteClass::Consume, onAll},
    RouteEntry{"POST", "/api/v1/lease/*/extend", extendLease, Level::ReadWrite, RouteClass::Consume, onAll},
    // Reading the log needs only a read-only token, but the proxy asks for the right to consume.
    RouteEntry{"POST", "/api/v1/fetch", withBody<fetchRecords>, Level::ReadOnly, RouteClass::Consume, fromRaft27},
    RouteEntry{"POST", "/api/v1/fetch/offsets", withBody<fetchOffsets>, Level::ReadOnly, RouteClass::Consume,
               fromRaft27},
    RouteEntry{"POST", "/api/v1/partitions/changed", withBody<changedPartitions>, Level::ReadOnly, RouteClass::Consume,
               fromRaft27},
    RouteEntry{"GET", "/api/v1/analytics/queue-ops", queueOperations, Level::ReadOnly, RouteClass::Read, fromRaft27},
    RouteEntry{"GET", "/api/v1/resources/queues", resourceQueues, Level::ReadOnly, RouteClass::Read, onAll},
    RouteEntry{"GET", "/api/v1/resources/queues/*", withQueue<resourceQueue>, Level::ReadOnly, RouteClass::Read, onAll},
    RouteEntry{"DELETE", "/api/v1/resources/queues/*", deleteQueue, Level::Admin, RouteClass::QueueAdmin, onAll},
    RouteEntry{"GET", "/api/v1/resources/queues/*/depth", withQueue<queueDepth>, Level::ReadOnly, RouteClass::Read,
               onRust},
    RouteEntry{"GET", "/api/v1/status/queues", statusQueues, Level::ReadOnly, RouteClass::Read, onAll},
    RouteEntry{"GET", "/api/v1/status/queues/*", withQueue<statusQueue>, Level::ReadOnly, RouteClass::Read, onAll},
    RouteEntry{"POST", "/api/v1/stats/refresh", refreshStatistics, Level::Admin, RouteClass::Blocked, notRaft},
    RouteEntry{"GET", "/api/v1/consumer-groups", consumerGroups, Level::ReadOnly, RouteClass::Read, onAll},
    RouteEntry{"GET", "/api/v1/consumer-groups/lagging", laggingGroups, Level::ReadOnly, RouteClass::Read, onAll},
    RouteEntry{"POST", "/api/v1/consumer-groups/positions", withBody<groupPositions>, Level::ReadWrite,
               RouteClass::QueueAdmin, onRaft},
    RouteEntry{"GET", "/api/v1/consumer-groups/*", consumerGroup, Level::ReadOnly, RouteClass::Read, onAll},
    RouteEntry{"DELETE", "/api/v1/consumer-groups/*", deleteGroup, Level::Admin, RouteClass::QueueAdmin, onAll},
    RouteEntry{"POST", "/api/v1/consumer-groups/*/queues/*/seek", seekQueue, Level::ReadWrite, RouteClass::QueueAdmin,
               onAll},
    RouteEntry{"POST", "/api/v1/consumer-groups/*/queues/*/partitions/*/seek", seekPartition, Level::ReadWrite,
               RouteClass::QueueAdmin, onAll},
    RouteEntry{"GET", "/api/v1/traces/*/*", messageTraces, Level::ReadOnly, RouteClass::Read, onAll},
    RouteEntry{"POST", "/api/v1/traces", withBody<recordTrace>, Level::ReadWrite, RouteClass::Consume, onAll},
    RouteEntry{"GET", "/api/v1/system/maintenance", maintenanceState, Level::Admin, RouteClass::Operator, notRaft,
               false, true},
    RouteEntry{"POST", "/api/v1/system/maintenance", withBody<setMaintenance>, Level::Admin, RouteClass::Operator,
               notRaft, false, true},
};

} // namespace

std::optional<RouteMatch> findRoute(Profile profile, const Request &request)
{
    static const std::vector<QList<QByteArray>> patterns = [] {
        std::vector<QList<QByteArray>> split;
        split.reserve(routes.size());
        for (const RouteEntry &entry : routes)
            split.push_back(QByteArray(entry.pattern).split('/'));
        return split;
    }();
    const QList<QByteArray> path = request.path.split('/');
    RouteMatch match;
    for (std::size_t i = 0; i < routes.size(); ++i) {
        const RouteEntry &entry = routes[i];
        if ((entry.profiles & (1U << unsigned(profile))) == 0 || request.verb != entry.verb)
            continue;
        if (!pathFits(patterns[i], path, isRust(profile), match.path))
            continue;
        // An empty segment is a name on C++ (a queue may be called ""), and nothing on Rust brokers.
        if (isRust(profile) && std::ranges::any_of(match.path, &QByteArray::isEmpty))
            continue;
        match.entry = &entry;
        return match;
    }
    return std::nullopt;
}

std::span<const RouteEntry> allRoutes()
{
    return routes;
}

} // namespace dlo::practice
