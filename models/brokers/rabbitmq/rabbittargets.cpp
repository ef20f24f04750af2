// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/rabbittargets.h"

#include "brokers/rabbitmq/amqperrors.h"
#include "brokers/rabbitmq/rabbitconnection.h"
#include "brokers/rabbitmq/rabbitsenderrors.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::rabbitmq {

namespace {
constexpr std::chrono::seconds targetFillAge{1};
constexpr std::chrono::seconds targetFactsAge{3};
constexpr std::chrono::seconds targetRoutesAge{15};
//! Two of the server's default intervals of statistics and our cache, with a margin.
constexpr std::chrono::seconds targetStatisticsLag = std::chrono::seconds(12) + targetFactsAge;

//! Asking again would not help, so the preview says that it could not check.
bool isLastingRefusal(const Error &error)
{
    return error.kind == ErrorKind::Forbidden || error.kind == ErrorKind::RouteMissing;
}

Error lookupFailure(Error error, const QString &queue)
{
    if (error.kind == ErrorKind::NotFound && error.code != managementcode::noSuchVhost
        && error.code != amqperror::vhostRefused)
        return {.kind = ErrorKind::NotFound, .code = senderror::destinationMissing, .serverText = queue};
    error.mayHaveHappened = false;
    return error;
}
} // namespace

bool isWriteRefused(const Error &error)
{
    return !error.mayHaveHappened && error.code == amqperror::accessRefused;
}

QString permissionScope(const QString &exchange, const QString &routingKey)
{
    return exchange.isEmpty() ? exchange : QString(exchange + u'\n' + routingKey);
}

bool Target::mayWrite(const QString &exchange, const QString &routingKey) const
{
    return !refusedExchanges.contains(exchange) && !refusedExchanges.contains(permissionScope(exchange, routingKey))
        && (!writePattern || *writePattern == ".*"_L1
            || VhostPermissions::allows(*writePattern, exchange).value_or(true));
}

Result<PublishRoute> Target::routeFor(const std::vector<Header> &headers) const
{
    if (mayWrite({}))
        return PublishRoute{.routingKey = queue.name};
    if (topology) {
        for (const PublishRoute &route : exclusiveRoutes(*topology, queue.name, firstRoutingKey(headers))) {
            if (mayWrite(route.exchange, route.routingKey))
                return route;
        }
    }
    return fail({.kind = ErrorKind::Forbidden, .code = senderror::noWritableExchange, .serverText = queue.name});
}

std::shared_ptr<RabbitTargets> RabbitTargets::of(const Connection &rabbit)
{
    if (!rabbit->targets)
        rabbit->targets = std::make_shared<RabbitTargets>();
    return rabbit->targets;
}

void RabbitTargets::forget(const QString &queue)
{
    Known &known = m_queues[queue];
    known.expiry = known.fillExpiry = {};
}

void RabbitTargets::notePermission(const QString &exchange, bool mayWrite)
{
    if (mayWrite)
        m_refused.removeIf(
            [&](const QString &scope) { return scope == exchange || scope.startsWith(exchange + u'\n'); });
    else
        m_refused.insert(exchange);
}

void RabbitTargets::noteFailure(Error error)
{
    error.mayHaveHappened = false;
    if (isLinkError(error))
        *std::exchange(m_nextLinkError, std::make_shared<std::optional<Error>>()) = std::move(error);
}

void RabbitTargets::notePublished(const QString &exchange, const Result<void> &result)
{
    if (result) {
        m_proven.insert(exchange);
    } else if (isWriteRefused(result.error())) {
        m_proven.remove(exchange);
        m_refused.insert(exchange);
    } else if (result.error().code == amqperror::blocked) {
        m_alarmExpiry = {};
    }
    if (!result)
        noteFailure(result.error());
    if (--m_inFlight == 0 && m_idle)
        std::exchange(m_idle, nullptr)->open();
}

QCoro::Task<> RabbitTargets::awaitIdle()
{
    if (m_inFlight == 0)
        co_return;
    const auto idle = m_idle = std::make_shared<Wakeup>();
    co_await *idle;
}

RecentSends RabbitTargets::recentSends(const QString &queue)
{
    auto &sends = m_queues[queue].sends;
    while (!sends.empty() && sends.front().counted.hasExpired())
        sends.pop_front();
    RecentSends recent{.total = {.messages = std::ssize(sends)}};
    for (const Send &send : sends) {
        recent.total.bytes += send.bytes;
        recent.largest = std::max(recent.largest, send.bytes);
    }
    return recent;
}

QCoro::Task<Result<Target>> RabbitTargets::lookUp(Connection rabbit, QString queue)
{
    if (queue.isEmpty())
        co_return fail(lookupFailure({.kind = ErrorKind::NotFound}, queue));
    if (queue.toUtf8().size() > maxNameBytes)
        co_return fail(amqpError(ErrorKind::Rejected, amqperror::nameTooLong));
    std::vector<QCoro::Task<>> reads;
    if (m_userExpiry.hasExpired())
        reads.push_back(readUser(rabbit));
    if (m_alarmExpiry.hasExpired())
        reads.push_back(readAlarm(rabbit));
    if (m_topologyExpiry.hasExpired())
        reads.push_back(readTopology(rabbit));
    Result<void> found;
    if (m_queues[queue].expiry.hasExpired())
        found = co_await readQueue(rabbit, queue);
    for (const auto &read : reads)
        co_await read;
    if (found && !m_alarm && m_alarm.error().kind == ErrorKind::Timeout) // publishing would wait as long again
        found = fail(m_alarm.error());
    if (!found) {
        m_userExpiry = m_alarmExpiry = m_topologyExpiry = {}; // they may have failed for the same reason
        co_return fail(found.error());
    }
    Target target{.queue = m_queues[queue].facts,
                  .existenceChecked = m_queues[queue].exists,
                  .user = m_user,
                  .seesNodes = m_seesNodes,
                  .writePattern = m_writePattern,
                  .refusedExchanges = m_refused,
                  .alarm = m_alarm.value_or(std::nullopt)};
    target.topology = m_topology;
    if (target.queue.deadLetterExchange && !target.queue.deadLetterRoutingKey) {
        if (m_allQueuesExpiry.hasExpired())
            co_await readAllQueues(rabbit);
        target.allQueues = m_allQueues;
    }
    if (rabbit->isClosed())
        co_return fail(closedError());
    co_return target;
}

QCoro::Task<Result<void>> RabbitTargets::readQueue(Connection rabbit, QString queue)
{
    QueueFacts facts{.name = queue};
    bool exists = false;
    if (rabbit->hasManagement()) {
        auto read = co_await rabbit->management->queue(queue);
        if (!read && !isLastingRefusal(read.error()))
            co_return fail(lookupFailure(read.error(), queue));
        exists = read.has_value();
        facts = read.value_or(facts);
    }
    if (!exists && rabbit->hasAmqp()) {
        const auto counts = co_await rabbit->counts(queue);
        // A passive declare may need rights that publishing does not. `mandatory` still catches a missing queue.
        if (!counts && !isLastingRefusal(counts.error()) && counts.error().code != amqperror::queueLocked)
            co_return fail(lookupFailure(counts.error(), queue));
        exists = counts.has_value();
    }
    Known &known = m_queues[queue];
    // A limit that was known still applies when it can no longer be read.
    if (facts.policyKnown || !known.facts.policyKnown)
        known.facts = std::move(facts);
    known.exists = exists;
    known.expiry.setRemainingTime(targetFactsAge);
    co_return Result<void>();
}

QCoro::Task<> RabbitTargets::readUser(Connection rabbit)
{
    UserFacts user{.name = rabbit->settings.user};
    std::optional<QString> pattern;
    if (rabbit->hasManagement())
        user = (co_await rabbit->management->whoami()).value_or(user);
    if (user.tags.contains("administrator"_L1)) {
        if (const auto permissions = co_await rabbit->management->permissions(user.name))
            pattern = permissions->write;
    }
    // With a client certificate, AMQP and the management API may be signed in as different users.
    const bool isSame = !rabbit->hasAmqp() || user.name == rabbit->settings.user;
    m_user = {.name = isSame ? user.name : rabbit->settings.user,
              .isImpersonator = isSame && user.tags.contains("impersonator"_L1)};
    m_seesNodes = user.mayMonitor();
    m_writePattern = isSame ? pattern : std::nullopt;
    m_userExpiry.setRemainingTime(targetRoutesAge);
}

QCoro::Task<> RabbitTargets::readAlarm(Connection rabbit)
{
    if (rabbit->hasManagement())
        m_alarm = co_await rabbit->management->alarm();
    m_alarmExpiry.setRemainingTime(targetFillAge);
}

QCoro::Task<> RabbitTargets::readTopology(Connection rabbit)
{
    const auto start = std::chrono::steady_clock::now();
    if (rabbit->hasManagement()) {
        auto read = co_await rabbit->management->topology();
        // A passing failure must not change the route in the middle of a run.
        if (read || isLastingRefusal(read.error()))
            m_topology = read ? std::optional(*std::move(read)) : std::nullopt;
    }
    // A large vhost takes long to read.
    const std::chrono::nanoseconds age = 20 * (std::chrono::steady_clock::now() - start);
    m_topologyExpiry.setRemainingTime(std::clamp<std::chrono::nanoseconds>(age, targetFactsAge, targetRoutesAge));
}

QCoro::Task<> RabbitTargets::readAllQueues(Connection rabbit)
{
    if (const auto read = co_await rabbit->management->queues()) {
        auto &all = m_allQueues.emplace();
        for (const QueueFacts &queue : *read)
            all.insert(queue.name, queue);
    }
    m_allQueuesExpiry.setRemainingTime(targetRoutesAge);
}

QCoro::Task<Result<QueueFill>> RabbitTargets::fill(Connection rabbit, QueueFacts queue, qint64 bodyBytes)
{
    Result<QueueCounts> counts = fail(rabbit->amqpError.value_or(Error()));
    if (rabbit->hasAmqp())
        counts = co_await rabbit->counts(queue.name);
    const auto ready = counts ? std::optional(counts->ready) : std::nullopt;
    if (const auto estimate = estimateFill(queue, ready, recentSends(queue.name), bodyBytes))
        co_return *estimate;
    co_return fail(lookupFailure(counts.error(), queue.name));
}

QCoro::Task<Result<void>> RabbitTargets::reserveRoom(Connection rabbit, QueueFacts queue, qint64 bodyBytes)
{
    if (!overflowDoesHarm(queue))
        co_return Result<void>();
    if (m_queues[queue.name].fillExpiry.hasExpired() || !fitsInto(queue, m_queues[queue.name].fill, bodyBytes)) {
        co_await awaitIdle(); // so that the count includes all that was sent
        const auto now = co_await fill(rabbit, queue, bodyBytes);
        if (!now)
            co_return fail(now.error());
        m_queues[queue.name].fill = *now;
        m_queues[queue.name].fillExpiry.setRemainingTime(targetFillAge);
    }
    Known &known = m_queues[queue.name];
    if (!fitsInto(queue, known.fill, bodyBytes))
        co_return fail(destinationFullError(queue.name));
    ++known.fill.messages;
    known.fill.bytes += bodyBytes;
    known.sends.push_back({QDeadlineTimer(targetStatisticsLag), bodyBytes});
    co_return Result<void>();
}

} // namespace dlo::rabbitmq
