// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/rabbitcatalogue.h"

#include "base/core/job.h"
#include "brokers/queueroles.h"
#include "brokers/rabbitmq/discovery.h"

#include <algorithm>

using namespace std::chrono_literals;

namespace dlo::rabbitmq {

namespace {

constexpr auto statisticsLag = 15s; // three of the server's default intervals
constexpr auto longestStatisticsWait = 12s;
constexpr auto topologyLifetime = 5min;
constexpr auto roleLifetime = 5s; // one interval of the server's statistics
constexpr size_t mostRecounts = 20;
constexpr size_t fewQueues = 50;

size_t routingHashOf(const std::vector<QueueFacts> &facts)
{
    size_t hash = 0;
    for (const QueueFacts &queue : facts) {
        hash = qHashMulti(hash, queue.name, queue.deadLetterExchange.value_or(QString()),
                          queue.deadLetterRoutingKey.value_or(QString()));
    }
    return hash;
}

//! Without statistics, what a consumer holds is not counted.
void clearPartialDepths(std::vector<Queue> &queues)
{
    for (Queue &queue : queues) {
        if (queue.consumers > 0 && !queue.inFlight)
            queue.deadLetters.reset();
    }
}

} // namespace

void RabbitCatalogue::setManagement(std::shared_ptr<RabbitManagement> management)
{
    m_management = std::move(management);
}

void RabbitCatalogue::setUserQueues(const QStringList &added, const DeadLetterMarks &marks)
{
    if (marks != m_marks)
        m_roleExpiry = {};
    m_added = added;
    m_marks = marks;
}

std::shared_ptr<void> RabbitCatalogue::holding(const QString &queue)
{
    ++m_activity[queue].passes;
    return {this, [weak = weak_from_this(), queue](void *) {
                if (const auto self = weak.lock()) {
                    --self->m_activity[queue].passes;
                    self->noteChanged(queue);
                }
            }};
}

void RabbitCatalogue::noteChanged(const QString &queue)
{
    m_activity[queue].stale.setRemainingTime(statisticsLag);
}

void RabbitCatalogue::noteRemoved(const QString &queue, qint64 messages)
{
    m_activity[queue].removed += messages;
    noteChanged(queue);
}

bool RabbitCatalogue::isHeld(const QString &queue) const
{
    return m_activity.value(queue).passes > 0;
}

bool RabbitCatalogue::isStale(const QString &queue) const
{
    return !m_activity.value(queue).stale.hasExpired();
}

QCoro::Task<Result<std::vector<Queue>>> RabbitCatalogue::queues(std::optional<QStringList> only)
{
    return read(Refresh::Everything, std::move(only));
}

QCoro::Task<Result<QueueRole>> RabbitCatalogue::role(QString queue)
{
    if (m_marks.contains(queue))
        co_return QueueRole::DeadLetter;
    if (!m_management)
        co_return QueueRole::Unknown;
    const auto self = shared_from_this();
    // One listing serves a series of DLQs, each of which only has to be still without consumers.
    if (const auto known = std::ranges::find(m_cached, queue, &Queue::name);
        m_counter && !m_roleExpiry.hasExpired() && known != m_cached.end() && known->isDeadLetterQueue()) {
        if (const auto counts = co_await m_counter(queue); counts && counts->consumers == 0)
            co_return QueueRole::DeadLetter;
    }
    const QStringList only{queue};
    const auto all = co_await read(Refresh::Roles, only);
    if (!all)
        co_return fail(all.error());
    m_roleExpiry.setRemainingTime(roleLifetime);
    const auto found = std::ranges::find(*all, queue, &Queue::name);
    if (found == all->end())
        co_return fail({.kind = ErrorKind::NotFound, .code = managementcode::noSuchQueue, .serverText = queue});
    co_return found->isDeadLetterQueue() ? QueueRole::DeadLetter : QueueRole::Live;
}

QCoro::Task<Result<bool>> RabbitCatalogue::mayDropFailures(QString name)
{
    const auto self = shared_from_this();
    co_return (co_await read(Refresh::Roles)).transform([&](const std::vector<Queue> &all) {
        if (m_management && !std::ranges::contains(all, name, &Queue::name))
            return true; // deleted, with whatever it held
        return std::ranges::any_of(all, [&](const Queue &queue) {
            const auto limit
                = queue.consumers > 0 && !isStream(queue.name) ? std::optional<qint64>(0) : m_losesAt.value(queue.name);
            const bool isItsDlq = queue.sources.contains(name) || queue.name == u"error"
                || (queue.errorQueue && queue.name.startsWith(name));
            return queue.name == name
                ? queue.deadLetterFault != DeadLetterFault::None || m_withDrainedDlq.contains(name)
                : isItsDlq && (queue.isFull || (limit && queue.deadLetters.value_or(*limit) >= *limit));
        });
    });
}

QCoro::Task<std::optional<Queue>> RabbitCatalogue::cachedQueue(QString name)
{
    const auto self = shared_from_this();
    co_await Turns::enter(m_cacheTurns);
    if (m_management && m_cacheExpiry.hasExpired()) {
        if (!co_await read(Refresh::Counts))
            m_cacheExpiry.setRemainingTime(statisticsLag);
    }
    Turns::leave(m_cacheTurns);
    if (const auto found = std::ranges::find(m_cached, name, &Queue::name); found != m_cached.end())
        co_return std::as_const(*found);
    co_return m_marks.contains(name) ? std::optional(Queue{.name = name, .marked = true}) : std::nullopt;
}

QCoro::Task<Result<std::vector<DepthReading>>> RabbitCatalogue::depth()
{
    const auto all = co_await read(Refresh::Counts);
    if (!all)
        co_return fail(all.error());
    std::vector<DepthReading> readings;
    for (const Queue &queue : *all) {
        if (queue.isDeadLetterQueue())
            readings.push_back({.queue = queue.name, .depth = queue.deadLetters});
    }
    co_return readings;
}

QCoro::Task<Result<PastDepths>> RabbitCatalogue::pastDepths(QStringList queues, EpochMs from, EpochMs to)
{
    if (!m_management)
        co_return {};
    co_return co_await m_management->depthSamples(std::move(queues), to - from);
}

//! Also reads the topology, if that is due.
QCoro::Task<Result<std::vector<QueueFacts>>> RabbitCatalogue::readFacts(Refresh refresh)
{
    const auto api = m_management;
    std::optional<QCoro::Task<Result<Topology>>> reading;
    if (refresh != Refresh::Counts || m_topologyExpiry.hasExpired())
        reading = api->topology();
    auto facts = co_await api->queues();
    const size_t hash = facts ? routingHashOf(*facts) : m_settingsHash;
    if (!reading && hash != m_settingsHash)
        reading = api->topology();
    if (!reading || !facts)
        co_return facts;
    auto topology = co_await std::move(*reading);
    if (!topology)
        co_return fail(topology.error());
    m_topology = std::move(*topology);
    m_settingsHash = hash;
    m_topologyExpiry.setRemainingTime(topologyLifetime);
    co_return facts;
}

QCoro::Task<Result<std::vector<Queue>>> RabbitCatalogue::read(Refresh refresh, std::optional<QStringList> only)
{
    const auto self = shared_from_this();
    const auto api = m_management;
    if (!api)
        co_return co_await readUserQueues();
    auto facts = co_await readFacts(refresh);
    if (!facts)
        co_return fail(facts.error());
    m_streams.clear();
    for (const QueueFacts &queue : *facts) {
        if (queue.type == QueueType::Stream)
            m_streams.insert(queue.name);
    }
    discountOwnPasses(*facts);
    auto described = co_await classify(*facts);
    // A consumer in the statistics may be an earlier command's pass, which would make a DLQ look live.
    std::vector<Queue> ifIdle;
    if (refresh != Refresh::Counts) {
        auto idle = *facts;
        for (QueueFacts &queue : idle)
            queue.consumers = 0;
        ifIdle = co_await classify(std::move(idle));
    }
    const bool lacksPolicies = !std::ranges::all_of(*facts, &QByteArray::isEmpty, &QueueFacts::arguments);
    const QDeadlineTimer patience(refresh == Refresh::Everything ? longestStatisticsWait : 0s);
    bool changed = false;
    struct Recount
    {
        size_t place;
        std::optional<qint64> reportedHeld;
        QCoro::Task<Result<bool>> task;
    };
    std::vector<Recount> recounts; // they share a round trip
    for (const size_t place : toRecount(described, ifIdle, refresh, only))
        recounts.push_back({place, (*facts)[place].unacknowledged, recount(&(*facts)[place])});
    bool isCancelled = false;
    for (auto &[place, reportedHeld, task] : recounts) {
        QueueFacts &queue = (*facts)[place];
        const auto corrected = co_await task; // if it fails, the statistics will do
        isCancelled |= !corrected && corrected.error().kind == ErrorKind::Cancelled;
        changed |= corrected.value_or(false);
        if (described[place].isDeadLetterQueue() && queue.consumers == 0 && reportedHeld
            && queue.unacknowledged > reportedHeld)
            co_await awaitStatistics(&queue, patience);
    }
    const bool readersChanged = co_await findReaders(&*facts, &described, &ifIdle);
    if (changed || readersChanged)
        described = co_await classify(std::move(*facts));
    if (isCancelled || api->http().isClosed())
        co_return fail(closedError());
    m_withDrainedDlq.clear();
    for (size_t i = 0; i < ifIdle.size(); ++i) {
        described[i].isRoleUncertain = !described[i].isDeadLetterQueue()
            && (described[i].isRoleUncertain || lacksPolicies || ifIdle[i].isDeadLetterQueue());
        if (ifIdle[i].policy && !described[i].policy)
            m_withDrainedDlq.insert(described[i].name);
    }
    clearPartialDepths(described);
    m_cached = described;
    m_cacheExpiry.setRemainingTime(statisticsLag);
    co_return described;
}

QCoro::Task<std::vector<Queue>> RabbitCatalogue::classify(std::vector<QueueFacts> facts)
{
    m_losesAt.clear();
    for (const QueueFacts &each : facts) {
        const bool expiresSoon
            = each.messageTtl && each.messageTtl < std::chrono::minutes(1) && !each.deadLetterExchange;
        if (expiresSoon || (each.maxLengthBytes && each.overflow != Overflow::DropHead))
            m_losesAt.insert(each.name, 0);
        else if (each.maxLength)
            m_losesAt.insert(each.name, each.maxLength);
    }
    const bool isSmall = facts.size() <= fewQueues;
    auto work = [all = std::move(facts), topology = m_topology, marks = m_marks] {
        auto described = discoverQueues(all, topology);
        applyDeadLetterMarks(described, marks);
        return described;
    };
    if (isSmall)
        co_return work();
    co_return co_await onWorker(std::move(work));
}

//! Sets QueueFacts::hasOnlyReaders where a colleague's read would turn a DLQ into a live queue. True if it set one.
QCoro::Task<bool> RabbitCatalogue::findReaders(std::vector<QueueFacts> *facts, const std::vector<Queue> *described,
                                               const std::vector<Queue> *ifIdle)
{
    constexpr qint64 mostReaders = 3;
    const auto wasDlq = [this](const QString &name) {
        const auto known = std::ranges::find(m_cached, name, &Queue::name);
        return known != m_cached.end() && known->isDeadLetterQueue();
    };
    std::vector<std::pair<QueueFacts *, QCoro::Task<QStringList>>> lookups;
    for (size_t i = 0; m_management && i < facts->size() && lookups.size() < mostRecounts; ++i) {
        QueueFacts &queue = (*facts)[i];
        if (queue.consumers > 0 && queue.consumers <= mostReaders && !(*described)[i].isDeadLetterQueue()
            && (i < ifIdle->size() ? (*ifIdle)[i].isDeadLetterQueue() : wasDlq(queue.name)))
            lookups.emplace_back(&queue, m_management->readers(queue.name));
    }
    bool hasFound = false;
    for (auto &[queue, lookup] : lookups) {
        queue->hasOnlyReaders = (co_await lookup).size() >= queue->consumers;
        hasFound = hasFound || queue->hasOnlyReaders;
    }
    co_return hasFound;
}

//! Our own pass is a consumer for a moment, which would turn a framework's error queue into a live queue.
void RabbitCatalogue::discountOwnPasses(std::vector<QueueFacts> &facts)
{
    m_activity.removeIf([](const auto &entry) { return entry->passes == 0 && entry->stale.hasExpired(); });
    QHash<QString, qint64> consumers;
    for (QueueFacts &queue : facts) {
        if (m_activity.contains(queue.name) && m_consumers.contains(queue.name))
            queue.consumers = m_consumers.value(queue.name);
        if (queue.consumers)
            consumers.insert(queue.name, *queue.consumers);
    }
    m_consumers = std::move(consumers);
}

//! Queues whose statistics are stale or missing come first; a full read also checks the other DLQs.
std::vector<size_t> RabbitCatalogue::toRecount(const std::vector<Queue> &queues, const std::vector<Queue> &ifIdle,
                                               Refresh refresh, const std::optional<QStringList> &only) const
{
    std::vector<size_t> places;
    std::vector<size_t> others;
    for (size_t i = 0; m_counter && i < queues.size(); ++i) {
        const Queue &queue = queues[i];
        const bool mayBeDlq = queue.isDeadLetterQueue() || queue.isRoleUncertain
            || (i < ifIdle.size() && ifIdle[i].isDeadLetterQueue());
        const auto isNamed = [&only](const QString &name) { return only->contains(name); };
        // Whether its DLQ has a consumer decides whether a queue has a policy.
        const bool isWanted = !only || isNamed(queue.name)
            || std::ranges::any_of(i < ifIdle.size() ? ifIdle[i].sources : queue.sources, isNamed);
        if (isHeld(queue.name) || !isWanted)
            continue;
        if (isStale(queue.name) || (mayBeDlq && !queue.deadLetters && !queue.pending))
            places.push_back(i);
        else if ((mayBeDlq || !queue.retriesTo.isEmpty()) && refresh != Refresh::Counts)
            others.push_back(i);
    }
    const size_t most = std::max(mostRecounts, refresh == Refresh::Everything ? places.size() : 0);
    places.insert(places.end(), others.cbegin(), others.cend());
    places.resize(std::min(places.size(), most));
    return places;
}

//! Corrects \a facts by a passive declare, and tells whether they changed.
QCoro::Task<Result<bool>> RabbitCatalogue::recount(QueueFacts *facts)
{
    const Counter counter = m_counter;
    // A declare may report 0 for a stream, and is refused for another connection's exclusive queue.
    if (!counter || facts->exclusive || (facts->type == QueueType::Stream && facts->ready))
        co_return false;
    const bool wasHeld = isHeld(facts->name);
    const auto counts = co_await counter(facts->name);
    if (!counts)
        co_return fail(counts.error());
    if (wasHeld || isHeld(facts->name))
        co_return false;
    // A declare does not count unacknowledged messages, so whatever the statistics have beyond it counts as held.
    const qint64 missing
        = facts->messages().value_or(0) - facts->delayed - counts->ready - m_activity.value(facts->name).removed;
    std::optional<qint64> unacknowledged = std::max<qint64>(missing, 0);
    if (counts->consumers > 0)
        unacknowledged = facts->unacknowledged ? std::max(unacknowledged, facts->unacknowledged) : std::nullopt;
    const bool changed = facts->ready != counts->ready || facts->consumers != counts->consumers
        || facts->unacknowledged != unacknowledged;
    if (facts->ready && facts->ready != counts->ready && !isStale(facts->name))
        noteChanged(facts->name); // so that the next depth() does not fall back to the old count
    facts->ready = counts->ready;
    facts->unacknowledged = unacknowledged;
    facts->consumers = counts->consumers;
    m_consumers.insert(facts->name, counts->consumers);
    co_return changed;
}

//! Ready messages have left the queue. The next statistics show whether they were removed or are held.
QCoro::Task<> RabbitCatalogue::awaitStatistics(QueueFacts *facts, QDeadlineTimer deadline)
{
    const auto api = m_management;
    while (api && !deadline.hasExpired()) {
        if (!co_await api->http().wait(250ms))
            break;
        auto later = co_await api->queue(facts->name);
        if (!later)
            co_return;
        const auto reportedHeld = later->unacknowledged;
        if (!co_await recount(&*later))
            co_return;
        *facts = *std::move(later);
        if (facts->unacknowledged <= reportedHeld)
            co_return;
    }
}

//! AMQP cannot list queues or show their arguments.
QCoro::Task<Result<std::vector<Queue>>> RabbitCatalogue::readUserQueues()
{
    QStringList names = m_added + m_marks.keys() + m_marks.values();
    names.removeAll(QString());
    names.sort();
    names.removeDuplicates();
    std::vector<Queue> listed;
    for (const QString &name : std::as_const(names)) {
        QueueFacts facts{.name = name};
        // While a pass holds messages the declare leaves them out, so the depth is unknown.
        const auto counted = co_await recount(&facts);
        if (!counted && counted.error().kind == ErrorKind::NotFound)
            continue;
        if (!counted && counted.error().kind != ErrorKind::Forbidden)
            co_return fail(counted.error());
        Queue &queue = listed.emplace_back(Queue{.name = name, .pending = facts.ready});
        queue.consumers = facts.consumers;
    }
    applyDeadLetterMarks(listed, m_marks);
    clearPartialDepths(listed);
    co_return listed;
}

} // namespace dlo::rabbitmq
