// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/routeplanner.h"

#include "brokers/adaptererrors.h"
#include "brokers/rabbitmq/amqperrors.h"
#include "brokers/rabbitmq/rabbitheaders.h"
#include "brokers/rabbitmq/rabbitsenderrors.h"
#include "brokers/failures/deathhistory.h"
#include "brokers/failures/retrystate.h"

#include <QRegularExpression>

#include <algorithm>
#include <ranges>
#include <set>

using namespace Qt::StringLiterals;

namespace dlo::rabbitmq {

namespace {

class RoutePlanner
{
public:
    RoutePlanner(const PushItem &item, const Target &target)
        : m_target(target)
        , m_queue(target.queue.name)
        , m_topology(target.topology ? &*target.topology : nullptr)
        , m_headers(identityRows(item.headers))
    {
        std::erase_if(m_headers, [](const Header &row) { return row.name == "CC"_L1 || row.name == "BCC"_L1; });
        const auto envelope = [this](QLatin1StringView name) {
            const Header *row = findEnvelope(m_headers, name);
            return row && row->value ? QString::fromUtf8(*row->value) : QString();
        };
        m_arrival = {envelope("exchange"_L1), envelope("routing_key"_L1)};
        m_history = failures::deathHistory(item.headers);
        static const QRegularExpression retryAffix(
            uR"(^(retry|delay|wait)[._-]|[._-](retry|delay|wait)([._-]?\d\w*)?$)"_s);
        m_original = item.origin.route;
        if (m_original && isRetryHop(*m_original)) // its key may still be the one that the consumer received
            m_original = boundWith(QString(m_original->routingKey).remove(retryAffix));
        if (!m_original)
            m_original = inferredOriginal();
        m_retry = ownRetry();
        if (m_retry && m_original && m_original->exchange.isEmpty()) // the retry queue returned it by name
            m_original = boundWith(QString(m_retry->routingKey).remove(retryAffix)).value_or(*m_original);
        m_firstKey = m_original ? m_original->routingKey : firstRoutingKey(item.headers);
    }

    //! The original route if possible, or else the first of the candidates with the best outcome of a second failure.
    [[nodiscard]] Result<PlannedPush> automatic() const
    {
        if (m_original) {
            const PublishRoute route{m_original->exchange, m_original->routingKey};
            if (m_target.mayWrite(route.exchange, route.routingKey) && !isInternal(route.exchange)
                && reached(route.exchange, keysOf(route)) == Route{.queues = {m_queue}})
                return PlannedPush{route, m_original, repeatFailure(route)};
        }
        std::optional<PlannedPush> best;
        for (const PublishRoute &route : candidates()) {
            if (!m_target.mayWrite(route.exchange, route.routingKey))
                continue;
            if (const RepeatFailure outcome = repeatFailure(route); !best || outcome < best->repeatFailure)
                best = PlannedPush{route, m_original, outcome};
            if (best->repeatFailure == RepeatFailure::SamePath)
                break;
        }
        if (!best)
            return fail({.kind = ErrorKind::Forbidden, .code = senderror::noWritableExchange, .serverText = m_queue});
        return *std::move(best);
    }

    [[nodiscard]] Result<PlannedPush> chosen(const RouteChoice &choice) const
    {
        PublishRoute route{choice.exchange == "amq.default"_L1 ? QString() : choice.exchange.value_or(QString()),
                           choice.routingKey.value_or(m_original ? m_original->routingKey : m_queue)};
        if (route.exchange.toUtf8().size() > maxNameBytes || route.routingKey.toUtf8().size() > maxNameBytes)
            return fail(amqpError(ErrorKind::Rejected, amqperror::nameTooLong));
        if (route.exchange.isEmpty() && route.routingKey != m_queue)
            route.bcc = m_queue;
        Route others = reached(route.exchange, keysOf(route));
        if ((others.queues.removeAll(m_queue) == 0 && !others.unknown) || isInternal(route.exchange))
            return fail(adapter::rejected(senderror::missesDestination, m_queue));
        if (!m_target.mayWrite(route.exchange, route.routingKey))
            return fail({.kind = ErrorKind::Forbidden,
                         .code = senderror::exchangeDenied,
                         .serverText = route.exchange.isEmpty() ? u"amq.default"_s : route.exchange});
        return PlannedPush{route, m_original, repeatFailure(route), others};
    }

private:
    static QStringList keysOf(const PublishRoute &route)
    {
        return route.bcc ? QStringList{route.routingKey, *route.bcc} : QStringList{route.routingKey};
    }

    [[nodiscard]] Route reached(const QString &exchange, const QStringList &keys) const
    {
        return m_topology ? m_topology->routeAll(exchange, keys, m_headers) : Route{.unknown = true};
    }

    [[nodiscard]] bool isInternal(const QString &name) const
    {
        const ExchangeFacts *exchange = m_topology ? m_topology->exchange(name) : nullptr;
        return exchange && exchange->internal;
    }

    //! The message took \a route to a queue other than the destination, and only waited there.
    [[nodiscard]] bool isRetryHop(const OriginRoute &route) const
    {
        const auto tookIt = [&route](const DeadLettering &each) {
            return each.exchange == route.exchange && each.routingKeys.value(0) == route.routingKey;
        };
        const auto isWait = [this](const DeadLettering &each) {
            return each.reason == DeadLettering::Reason::Expired && each.queue != m_queue;
        };
        auto taken = m_history | std::views::filter(tookIt);
        return !taken.empty() && std::ranges::all_of(taken, isWait)
            && !reached(route.exchange, {route.routingKey}).queues.contains(m_queue);
    }

    //! On the default exchange, a key also leads to the queue of that name, or to a direct reply-to. A queue that has
    //! existed may be declared again at any time, as delay queues are.
    [[nodiscard]] bool mayNameQueue(const QString &key) const
    {
        return !reached({}, {key}).goesNowhere() || key.startsWith("amq."_L1)
            || std::ranges::contains(m_history, key, &DeadLettering::queue) || m_original == OriginRoute{{}, key};
    }

    //! An alternate exchange keeps exchange and key. An application that moves its own failures often keeps the key.
    [[nodiscard]] std::optional<OriginRoute> inferredOriginal() const
    {
        const QString &key = m_arrival.routingKey;
        if (!m_topology || m_arrival.exchange.isEmpty())
            return std::nullopt;
        if (reached(m_arrival.exchange, {key}).queues.contains(m_queue))
            return m_arrival;
        return boundWith(key);
    }

    //! How the consumer itself published the message to a retry queue, probably with the key that it had received.
    [[nodiscard]] std::optional<OriginRoute> ownRetry() const
    {
        const DeadLettering first = m_history.empty() ? DeadLettering() : m_history.back();
        const QString exchange = first.exchange.value_or(QString());
        if (first.reason != DeadLettering::Reason::Expired || first.queue == m_queue || exchange.isEmpty()
            || exchange == m_target.queue.deadLetterExchange)
            return std::nullopt;
        return OriginRoute{exchange, first.routingKeys.value(0)};
    }

    [[nodiscard]] std::optional<OriginRoute> boundWith(const QString &key) const
    {
        if (!m_topology)
            return std::nullopt;
        std::set<QString> exchanges;
        for (const Binding &binding : m_topology->bindingsTo(m_queue))
            exchanges.insert(binding.source);
        for (const QString &exchange : exchanges) {
            const auto leadsHere
                = [&](const QString &each) { return reached(exchange, {each}).queues.contains(m_queue); };
            if (leadsHere(key) && !leadsHere({})) // not a binding that takes every key
                return OriginRoute{exchange, key};
        }
        return std::nullopt;
    }

    //! The original key is one that the consumer subscribed to, and not that of a retry queue.
    [[nodiscard]] bool isBoundWithOriginalKey() const
    {
        return m_original && !m_original->exchange.isEmpty() && !m_original->routingKey.isEmpty()
            && reached(m_original->exchange, {m_original->routingKey}).queues.contains(m_queue);
    }

    //! Other routes that reach only the destination, the most faithful first.
    [[nodiscard]] std::vector<PublishRoute> candidates() const
    {
        std::vector<PublishRoute> routes{{{}, m_queue}};
        if (m_firstKey && !mayNameQueue(*m_firstKey) && m_firstKey->toUtf8().size() <= maxNameBytes) {
            routes.push_back({{}, m_queue, m_firstKey});
            routes.insert(isBoundWithOriginalKey() ? routes.begin() : routes.end(), {{}, *m_firstKey, m_queue});
        }
        if (m_topology && !m_target.mayWrite({}))
            std::ranges::move(exclusiveRoutes(*m_topology, m_queue, m_firstKey), std::back_inserter(routes));
        return routes;
    }

    //! All queues that a message with these keys passes when the destination, and each queue after it, dead-letters it.
    [[nodiscard]] Route deadLetterPath(const QStringList &keys) const
    {
        Route path;
        std::vector<std::pair<QueueFacts, QStringList>> pending{{m_target.queue, keys}};
        while (!pending.empty()) {
            const auto [from, arrivedWith] = pending.back();
            pending.pop_back();
            if (!from.deadLetterExchange)
                continue;
            const QStringList sentWith
                = from.deadLetterRoutingKey ? QStringList{*from.deadLetterRoutingKey} : arrivedWith;
            const Route hop = reached(*from.deadLetterExchange, sentWith);
            path.unknown = path.unknown || hop.unknown;
            for (const QString &name : hop.queues) {
                if (path.queues.contains(name))
                    continue;
                path.queues.append(name);
                if (m_target.allQueues)
                    pending.emplace_back(m_target.allQueues->value(name), sentWith);
                else
                    path.unknown = path.unknown || !from.deadLetterRoutingKey;
            }
        }
        return path;
    }

    static RepeatFailure compare(const Route &path, const Route &first)
    {
        if (path.goesNowhere())
            return RepeatFailure::Unroutable;
        if (!std::ranges::all_of(first.queues, [&path](const QString &name) { return path.queues.contains(name); }))
            return RepeatFailure::OtherPath;
        if (path.unknown)
            return RepeatFailure::Unchecked;
        return first.queues.isEmpty() || path.queues.size() == first.queues.size() ? RepeatFailure::SamePath
                                                                                   : RepeatFailure::MoreQueues;
    }

    [[nodiscard]] RepeatFailure whenDeadLettered(const PublishRoute &route) const
    {
        const QueueFacts &queue = m_target.queue;
        if (queue.type == QueueType::Stream)
            return RepeatFailure::SamePath;
        if (!queue.deadLetterExchange)
            return queue.policyKnown ? RepeatFailure::NoExchange : RepeatFailure::Unchecked;
        const Route path = deadLetterPath(keysOf(route));
        const bool hasOtherKey = m_original && m_original->routingKey != route.routingKey;
        return compare(path, hasOtherKey ? deadLetterPath({m_original->routingKey}) : Route());
    }

    //! A consumer that moves its failures itself, like Spring's, derives their key from the one that it received.
    [[nodiscard]] RepeatFailure whenRepublished(const PublishRoute &route) const
    {
        if (route.bcc == m_queue && failures::retriesByReceivedRoute(m_headers)) // it does not know of the BCC
            return RepeatFailure::Unroutable;
        const bool wasRepublished
            = findHeader(m_headers, "x-original-routingKey"_L1) || !findHeader(m_headers, "x-death"_L1);
        if (wasRepublished && !m_arrival.exchange.isEmpty()
            && reached(m_arrival.exchange, {m_arrival.routingKey}).goesNowhere())
            return RepeatFailure::Unroutable; // the first failure's route is gone
        if (!wasRepublished || !m_original || m_original == m_arrival || m_original->routingKey == route.routingKey
            || !m_arrival.routingKey.endsWith(m_original->routingKey))
            return RepeatFailure::SamePath;
        const QString key = m_arrival.routingKey.chopped(m_original->routingKey.size()) + route.routingKey;
        return compare(reached(m_arrival.exchange, {key}), reached(m_arrival.exchange, {m_arrival.routingKey}));
    }

    [[nodiscard]] RepeatFailure repeatFailure(const PublishRoute &route) const
    {
        const bool mayMissRetry = m_retry
            && (route.routingKey.isEmpty() || !m_retry->routingKey.endsWith(route.routingKey))
            && reached(m_retry->exchange, {route.routingKey}).goesNowhere();
        return std::max({whenDeadLettered(route), whenRepublished(route),
                         mayMissRetry ? RepeatFailure::Unchecked : RepeatFailure::SamePath});
    }

    const Target &m_target;
    const QString &m_queue;
    const Topology *m_topology; //!< null: unknown
    std::vector<Header> m_headers; //!< as exchanges see them
    std::vector<DeadLettering> m_history;
    OriginRoute m_arrival; //!< in the DLQ
    std::optional<OriginRoute> m_original;
    std::optional<OriginRoute> m_retry;
    std::optional<QString> m_firstKey; //!< of m_original, or else a guess
};

Result<PlannedPush> planRoute(const PushItem &item, const Target &target)
{
    if (item.route != RouteChoice()) {
        auto plan = RoutePlanner(item, target).chosen(item.route);
        const auto isOwnDlq = [&item](const QString &queue) { return item.redrivenFrom.startsWith(queue + u'@'); };
        if (plan && std::ranges::any_of(plan->others.queues, isOwnDlq))
            return fail(adapter::rejected(senderror::reachesDlq));
        return plan;
    }
    if (!item.isRestore)
        return RoutePlanner(item, target).automatic();
    return target.routeFor(item.headers).transform([](const PublishRoute &route) { return PlannedPush{route}; });
}

} // namespace

Result<PlannedPush> planPush(const PushItem &item, const Target &target)
{
    auto plan = planRoute(item, target);
    if (!plan)
        return plan;
    auto copy = redriveCopy(item, target.user, plan->route, plan->original);
    if (!copy)
        return fail(copy.error());
    plan->copy = *std::move(copy);
    return plan;
}

} // namespace dlo::rabbitmq
