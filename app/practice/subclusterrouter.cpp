// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/subclusterrouter.h"

#include <algorithm>
#include <array>

namespace dlo::practice {

namespace {

//! How a request tells which sub-cluster must answer it.
enum class Addressing : std::uint8_t
{
    Node, //!< it does not: the node answers alone
    List, //!< all are asked
    QueueOrList, //!< by the parameter "queue", without which all are asked
    QueueInPath,
    Body, //!< by the queues and partitions in it
    Search, //!< by an ID, for which each is asked until one has it
    Everywhere //!< all must carry it out
};

Addressing addressingOf(const RouteEntry &route)
{
    using enum Addressing;
    const QByteArrayView pattern = route.pattern;
    if (pattern.contains("/queues/*") || pattern.contains("/queue/*"))
        return QueueInPath;
    if (pattern.contains("/messages/*") || pattern.contains("/dlq/*"))
        return Search;
    if (pattern.endsWith("/dlq") || pattern.endsWith("/messages"))
        return QueueOrList;
    if (!pattern.startsWith("/api/"))
        return Node;
    const QByteArrayView verb = route.verb;
    if (verb == "GET")
        return List;
    return verb == "DELETE" ? Everywhere : Body;
}

bool namesHiddenQueue(const State &state, JsonDoc::Value object)
{
    const Partition *partition = state.partition(object["partitionId"].text());
    if (state.subCluster.hides(partition == nullptr ? object["queue"].text() : partition->queue->name))
        return true;
    return std::ranges::any_of(std::array{"items", "entries", "operations", "acknowledgments"}, [&](const char *list) {
        return std::ranges::any_of(object[list].children(),
                                   [&state](JsonDoc::Value each) { return namesHiddenQueue(state, each); });
    });
}

bool needsHiddenQueue(const Context &context, const RouteEntry &route, Addressing addressing)
{
    const State &state = context.state;
    switch (addressing) {
    case Addressing::QueueOrList:
        return state.subCluster.hides(context.query.value("queue").value_or(QByteArray()));
    case Addressing::QueueInPath:
        return state.subCluster.hides(context.path[QByteArrayView(route.pattern).contains("-groups/") ? 1 : 0]);
    case Addressing::Body: {
        const auto doc = JsonDoc::parse(context.request.body, JsonDoc::Rules::Verbatim);
        return doc && namesHiddenQueue(state, doc->root());
    }
    case Addressing::Search: {
        const DeadLetter *row = state.letters().byRow(context.path[0]);
        const Partition *partition = row == nullptr ? state.partition(context.path[0]) : row->partition;
        return partition != nullptr && state.subCluster.hides(partition->queue->name);
    }
    case Addressing::Everywhere:
        return true;
    case Addressing::Node:
    case Addressing::List:
        break;
    }
    return false;
}

Reply subClusterUnreachable(const Context &context)
{
    return retryLater(context.profile(), 503, "no quorum-ack lease; retry", "retry");
}

//! Programs take a queue that is missing from these lists for deleted, so they are complete or refused.
bool mustBeComplete(const Context &context)
{
    const auto stats = context.query.value("stats");
    return context.request.path == "/api/v1/resources/queues" && (stats == "lanes" || stats == "cached")
        && !context.query.flag("partial");
}

Reply withCompleteness(const Context &context, const RouteEntry &route, Reply reply)
{
    const bool isIncomplete = context.state.subCluster.isDown;
    if (isIncomplete && mustBeComplete(context))
        reply = retryLater(context.profile(), 503, "a sub-cluster did not answer", "list_incomplete");
    // The proxy does not tell a tenant the numbers of sub-clusters.
    const bool namesThem = !context.options.proxy;
    const QByteArray missing = isIncomplete ? QByteArray::number(SubCluster::number) : QByteArray();
    // The members of one group's detail are the names of queues.
    if (reply.body.startsWith('{') && !QByteArrayView(route.pattern).endsWith("/consumer-groups/*")) {
        ObjectWriter marks = context.object();
        marks.flag("incomplete", isIncomplete);
        if (namesThem)
            marks.raw("subClustersMissing", '[' + missing + ']');
        reply.body = reply.body.chopped(1) + ',' + marks.take().sliced(1);
    }
    if (isIncomplete)
        reply.headers.emplace_back("x-queen-incomplete", "true");
    if (isIncomplete && namesThem)
        reply.headers.emplace_back("x-queen-sub-clusters-missing", missing);
    return reply;
}

} // namespace

Reply routeToSubClusters(Context &context, const RouteEntry &route)
{
    const SubCluster &subCluster = context.state.subCluster;
    if (subCluster.queues.isEmpty())
        return route.handler(context);
    const Addressing addressing = addressingOf(route);
    if (subCluster.isDown && needsHiddenQueue(context, route, addressing))
        return subClusterUnreachable(context);
    Reply reply = route.handler(context);
    const bool isList
        = addressing == Addressing::List || (addressing == Addressing::QueueOrList && !context.query.nonEmpty("queue"));
    // What was not found may be in the sub-cluster that is down.
    if (subCluster.isDown && reply.status == 404 && (isList || addressing == Addressing::Search))
        return subClusterUnreachable(context);
    return isList && reply.status == 200 ? withCompleteness(context, route, std::move(reply)) : reply;
}

} // namespace dlo::practice
