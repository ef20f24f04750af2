// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/discovery.h"

#include <QRegularExpression>

#include <algorithm>
#include <limits>

using namespace Qt::StringLiterals;

namespace dlo::rabbitmq {

namespace {

//! Where a queue's dead letters go.
struct DeadLetterPath
{
    QStringList certain = {};
    QStringList possible = {}; //!< depending on routing keys or headers that only the publishers know
    DeadLetterFault fault = DeadLetterFault::None;
};

//! The routing keys that messages in \a queue may have been published with, as topic patterns.
QStringList arrivalKeys(const QString &queue, const Topology &topology)
{
    QStringList keys{queue};
    for (const Binding &binding : topology.bindingsTo(queue)) {
        const ExchangeFacts *from = topology.exchange(binding.source);
        keys += from && (from->type == "direct"_L1 || from->type == "topic"_L1) ? binding.routingKey : u"#"_s;
    }
    keys.removeDuplicates();
    return keys;
}

DeadLetterPath deadLetterPathOf(const QueueFacts &queue, const Topology &topology)
{
    if (!queue.deadLetterExchange || queue.type == QueueType::Stream)
        return {};
    const QString &exchange = *queue.deadLetterExchange;
    if (!topology.exchange(exchange))
        return {.fault = DeadLetterFault::RouteMissing};
    DeadLetterPath path;
    bool goesNowhere = true;
    const auto keys
        = queue.deadLetterRoutingKey ? QStringList(*queue.deadLetterRoutingKey) : arrivalKeys(queue.name, topology);
    for (const QString &key : keys) {
        const Route possible = topology.possibleRoute(exchange, key);
        const Route exact = topology.route(exchange, key);
        goesNowhere &= possible.goesNowhere() && exact.goesNowhere();
        path.possible += possible.queues;
        path.certain += exact.queues;
    }
    // An exchange that also feeds this queue carries live traffic, so a guess would take live queues for DLQs.
    if (std::ranges::contains(topology.bindingsTo(queue.name), exchange, &Binding::source)
        && !queue.deadLetterRoutingKey)
        path.possible += std::exchange(path.certain, {});
    path.certain.removeDuplicates();
    path.certain.removeAll(queue.name);
    path.possible.removeDuplicates();
    path.possible.removeIf([&](const QString &name) { return path.certain.contains(name); });
    if (goesNowhere)
        path.fault = DeadLetterFault::RoutesNowhere;
    return path;
}

//! It gets only what other exchanges could not route. One that dead-letters is a work queue for such messages.
bool collectsUnroutable(const QueueFacts &queue, const Topology &topology)
{
    auto bindings = topology.bindingsTo(queue.name);
    bindings.removeIf([](const Binding &binding) { return binding.source.isEmpty(); });
    return !bindings.isEmpty() && !queue.deadLetterExchange
        && std::ranges::all_of(bindings,
                               [&topology](const Binding &binding) { return topology.isAlternate(binding.source); });
}

enum class NameHint : std::uint8_t
{
    None,
    Retry,
    DeadLetter,
};

//! By the last telling word, so that "orders.retry.dlq" is a DLQ and "orders.dlq.retry" a retry queue.
NameHint nameHintOf(const QString &name)
{
    static const QRegularExpression words(
        u"(?:(?<![A-Za-z])|(?<=[a-z])(?=[A-Z]))(?i:(retry|retries|delay|delayed|wait|backoff|scheduled)"
        "|dlq|dlx|dead|deadletters?|errors?|failed|parking|parkinglot|parked|poison)(?![a-z])"_s);
    NameHint hint = NameHint::None;
    for (const QRegularExpressionMatch &match : words.globalMatch(name))
        hint = match.hasCaptured(1) ? NameHint::Retry : NameHint::DeadLetter;
    return hint;
}

class DeadLetterGraph
{
public:
    DeadLetterGraph(const std::vector<QueueFacts> &facts, const Topology &topology);
    [[nodiscard]] std::vector<Queue> queues() const;

private:
    struct Node
    {
        const QueueFacts *facts = nullptr;
        NameHint hint = NameHint::None;
        DeadLetterFault fault = DeadLetterFault::None;
        bool feedsItself = false;
        bool holdsErrors = false;
        bool isNamedAfterSource = false;
        std::vector<size_t> targets = {}; //!< the certain ones first
        size_t certainTargets = 0;
        bool isTarget = false;
        int cycle = -1; //!< equal for queues that dead-letter into each other, directly or not
        std::vector<size_t> retriesTo = {};
        bool receivesRetries = false;

        //! The consumer of a stream takes nothing away, and may be our own last read.
        [[nodiscard]] bool isConsumed() const
        {
            return facts->type != QueueType::Stream && facts->consumers.value_or(0) > 0 && !facts->hasOnlyReaders;
        }
    };

    void findCycles();
    [[nodiscard]] static bool retriesInto(const Node &from, const Node &to);
    [[nodiscard]] static bool isDeadLetterEdge(const Node &from, const Node &to, bool certain);

    std::vector<Node> m_nodes;
};

DeadLetterGraph::DeadLetterGraph(const std::vector<QueueFacts> &facts, const Topology &topology)
{
    QHash<QString, size_t> places;
    for (const QueueFacts &queue : facts) {
        places.insert(queue.name, m_nodes.size());
        m_nodes.push_back({.facts = &queue, .hint = nameHintOf(queue.name)});
    }
    for (Node &node : m_nodes) {
        const DeadLetterPath path = deadLetterPathOf(*node.facts, topology);
        node.fault = path.fault;
        node.holdsErrors = isErrorQueueName(node.facts->name) || collectsUnroutable(*node.facts, topology);
        static const QRegularExpression suffix(u"(_error|-error|_skipped|\\.dlq|\\.parking(Lot|-lot))$"_s);
        const qsizetype suffixAt = node.facts->name.indexOf(suffix);
        node.isNamedAfterSource = suffixAt > 0 && places.contains(node.facts->name.first(suffixAt));
        node.feedsItself = path.possible.contains(node.facts->name);
        const auto link = [&](const QStringList &names) {
            for (const QString &name : names) {
                if (const auto place = places.constFind(name); place != places.cend() && name != node.facts->name) {
                    node.targets.push_back(*place);
                    m_nodes[*place].isTarget = true;
                }
            }
        };
        link(path.certain);
        node.certainTargets = node.targets.size();
        link(path.possible);
    }
    findCycles();
    for (Node &node : m_nodes) {
        for (const size_t target : node.targets) {
            if (retriesInto(node, m_nodes[target])) {
                node.retriesTo.push_back(target);
                m_nodes[target].receivesRetries = true;
            }
        }
    }
}

//! Kosaraju's algorithm, without recursion.
void DeadLetterGraph::findCycles()
{
    std::vector<size_t> finished;
    std::vector<bool> seen(m_nodes.size());
    std::vector<std::vector<size_t>> sources(m_nodes.size());
    for (size_t root = 0; root < m_nodes.size(); ++root) {
        if (seen[root])
            continue;
        seen[root] = true;
        std::vector<std::pair<size_t, size_t>> stack{{root, 0}};
        while (!stack.empty()) {
            const size_t at = stack.back().first;
            if (stack.back().second == m_nodes[at].targets.size()) {
                finished.push_back(at);
                stack.pop_back();
                continue;
            }
            const size_t next = m_nodes[at].targets[stack.back().second++];
            sources[next].push_back(at);
            if (!seen[next])
                stack.emplace_back(next, 0);
            seen[next] = true;
        }
    }
    for (auto root = finished.crbegin(); root != finished.crend(); ++root) {
        std::vector<size_t> pending{*root};
        while (!pending.empty()) {
            const size_t at = pending.back();
            pending.pop_back();
            if (m_nodes[at].cycle >= 0)
                continue;
            m_nodes[at].cycle = int(*root);
            pending.insert(pending.end(), sources[at].cbegin(), sources[at].cend());
        }
    }
}

bool DeadLetterGraph::retriesInto(const Node &from, const Node &to)
{
    if (from.isConsumed())
        return false;
    if (to.hint == NameHint::DeadLetter) // or a work queue such as "payment.failed"
        return from.hint == NameHint::Retry && from.facts->name.startsWith(to.facts->name);
    const bool isCycle = from.cycle == to.cycle;
    if (from.hint == NameHint::Retry) // also without a TTL: each message may have its own
        return to.hint != NameHint::Retry || to.isConsumed();
    const auto &ttl = from.facts->messageTtl;
    if (!ttl || to.hint == NameHint::Retry)
        return false;
    const auto &targetTtl = to.facts->messageTtl;
    if (isCycle)
        return to.isConsumed() || !targetTtl || *ttl < *targetTtl || from.hint == NameHint::DeadLetter;
    // The application publishes to the retry queue itself. A DLQ that expires into an archive is a target.
    return !from.isTarget && (to.isConsumed() || (!targetTtl && to.facts->deadLetterExchange));
}

bool DeadLetterGraph::isDeadLetterEdge(const Node &from, const Node &to, bool certain)
{
    if (!to.retriesTo.empty() || to.receivesRetries || (to.hint == NameHint::Retry && to.facts->deadLetterExchange))
        return false;
    // Messages that expire in a queue that nobody reads, and are consumed afterwards, were delayed and did not fail.
    const bool isNamedDlq = to.hint == NameHint::DeadLetter && from.hint != NameHint::Retry
        && (!from.facts->messageTtl || to.facts->name.contains(from.facts->name + u'.'));
    if (to.isConsumed() && ((!from.isConsumed() && !isNamedDlq) || !certain))
        return false;
    if (to.hint == NameHint::DeadLetter)
        return from.cycle != to.cycle || from.hint != NameHint::DeadLetter;
    if (from.cycle == to.cycle)
        return false;
    return certain || (!from.feedsItself && from.retriesTo.empty() && !to.facts->deadLetterExchange);
}

//! Under a limit in bytes, a queue is full once two more messages of its average size would not fit.
bool losesOverflow(const QueueFacts &facts)
{
    const qint64 ready = facts.ready.value_or(0);
    const qint64 bytes = facts.readyBytes.value_or(0);
    if (facts.type == QueueType::Stream || (facts.deadLetterExchange && facts.overflow != Overflow::RejectPublish))
        return false;
    return (facts.maxLength && ready >= *facts.maxLength)
        || (facts.maxLengthBytes && ready > 0 && bytes + 2 * bytes / ready > *facts.maxLengthBytes);
}

Queue queueOf(const QueueFacts &facts)
{
    Queue queue{.name = facts.name};
    queue.inFlight = facts.unacknowledged;
    queue.delayed = facts.delayed;
    queue.isTemporary = facts.exclusive || (facts.autoDelete && facts.name.startsWith("amq.gen-"_L1));
    queue.isFull = losesOverflow(facts);
    queue.hasSingleActiveConsumer = facts.singleActiveConsumer;
    queue.type = facts.typeName;
    queue.consumers = facts.consumers;
    queue.deadLetterRoute = facts.deadLetterExchange.value_or(QString());
    return queue;
}

std::vector<Queue> DeadLetterGraph::queues() const
{
    std::vector<Queue> queues;
    queues.reserve(m_nodes.size());
    for (const Node &node : m_nodes)
        queues.push_back(queueOf(*node.facts));
    for (size_t i = 0; i < m_nodes.size(); ++i) {
        const Node &node = m_nodes[i];
        const QueueFacts &facts = *node.facts;
        Queue &queue = queues[i];
        queue.deadLetterFault = node.fault;
        if (facts.deadLetterExchange == QString() && node.fault == DeadLetterFault::None)
            queue.deadLetterRoute = u"amq.default"_s;
        for (size_t t = 0; t < node.targets.size(); ++t) {
            Queue &target = queues[node.targets[t]];
            if (!isDeadLetterEdge(node, m_nodes[node.targets[t]], t < node.certainTargets))
                continue;
            target.sources += facts.name;
            const qint64 limit = facts.deliveryLimit.value_or(QueueFacts::unlimited);
            if (!queue.policy)
                queue.policy = {target.name, int(std::clamp<qint64>(limit, 0, std::numeric_limits<short>::max())) + 1};
        }
        for (const size_t target : node.retriesTo)
            queue.retriesTo += queues[target].name;
        if (facts.messageTtl
            && (!node.retriesTo.empty() || (facts.deadLetterExchange && node.targets.empty() && !node.isConsumed())))
            queue.retryDelayMs = facts.messageTtl->count();
        queue.errorQueue = node.holdsErrors && (facts.consumers == 0 || facts.hasOnlyReaders || node.isNamedAfterSource)
            && node.retriesTo.empty() && !node.receivesRetries;
    }
    for (size_t i = 0; i < m_nodes.size(); ++i) {
        const QueueFacts &facts = *m_nodes[i].facts;
        Queue &queue = queues[i];
        queue.errorQueue &= queue.sources.isEmpty();
        queue.isRoleUncertain = !queue.isDeadLetterQueue() && m_nodes[i].hint == NameHint::DeadLetter;
        (queue.isDeadLetterQueue() ? queue.deadLetters : queue.pending) = facts.messages();
        if (queue.isDeadLetterQueue() && facts.messageTtl && !facts.deadLetterExchange)
            queue.retentionSeconds = facts.messageTtl->count() / 1000;
    }
    return queues;
}

} // namespace

bool isErrorQueueName(const QString &name)
{
    return name == "error"_L1 || name == "EasyNetQ_Default_Error_Queue"_L1 || name.endsWith("_error"_L1)
        || name.endsWith("-error"_L1) || name.endsWith("_skipped"_L1) || name.endsWith(".dlq"_L1)
        || name.endsWith(".parkingLot"_L1) || name.endsWith(".parking-lot"_L1);
}

std::vector<Queue> discoverQueues(const std::vector<QueueFacts> &facts, const Topology &topology)
{
    auto queues = DeadLetterGraph(facts, topology).queues();
    for (Queue &queue : queues) {
        // MassTransit binds each queue to a fanout exchange of the same name, and declares the error queue on demand.
        const ExchangeFacts *own = topology.exchange(queue.name);
        const QString errors = queue.name + "_error"_L1;
        if (own && own->type == "fanout"_L1 && !queue.isDeadLetterQueue() && !queue.isRoleUncertain
            && queue.deadLetterRoute.isEmpty() && !topology.hasQueue(errors)
            && std::ranges::contains(topology.bindingsTo(queue.name), queue.name, &Binding::source))
            queue.futureDlq = errors;
    }
    return queues;
}

} // namespace dlo::rabbitmq
