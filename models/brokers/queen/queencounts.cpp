// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queencounts.h"

#include "brokers/queen/queenlists.h"
#include "brokers/queen/queentemporarygroup.h"

#include <QSet>

#include <algorithm>
#include <ranges>

namespace dlo::queen {

namespace {

constexpr qint64 statusPage = 500;

HttpRequest listRequest(const QueenLink *link, QByteArrayView path, const Query &query = {})
{
    return {.url = link->paths().route(path, query), .timeout = listTimeout};
}

QCoro::Task<Result<DepthExposition>> metrics(QueenLink *link, std::optional<Ability> ability = Ability::Depth)
{
    return link->get(
        ability, listRequest(link, "/metrics/prometheus"),
        [](const QByteArray &body, Generation) -> Result<DepthExposition> { return readExposition(body); });
}

std::optional<qint64> depthIn(const DepthExposition &counts, const QString &queue)
{
    return counts.complete || counts.queues.contains(queue) ? std::optional(counts.queues.value(queue)) : std::nullopt;
}

//! GET /status/queues of the Rust brokers, all pages of it (queen-http.md 6.1; 2.x ignores the paging).
QCoro::Task<Result<std::vector<DepthReading>>> listedDepths(QueenLink *link)
{
    std::vector<DepthReading> all;
    QSet<QString> seen;
    for (qint64 offset = 0;; offset += statusPage) {
        const Query range{{"limit", QString::number(statusPage)}, {"offset", QString::number(offset)}};
        const auto page
            = co_await link->get(Ability::Depth, listRequest(link, "/api/v1/status/queues", range), &readQueues);
        if (!page)
            co_return fail(page.error());
        const auto before = seen.size();
        for (const auto &queue : page->queues) {
            if (seen.contains(queue.name))
                continue;
            seen.insert(queue.name);
            all.push_back({.queue = queue.name, .depth = queue.deadLetters});
        }
        if (page->rows != statusPage || seen.size() == before)
            co_return all;
    }
}

//! Counts a few queues at a time. Stops after a failure.
QCoro::Task<Result<void>> recountQueues(QueenLink *link, std::vector<std::pair<DepthReading *, QUrl>> stale)
{
    constexpr size_t maxRequests = 4;
    Result<void> result;
    size_t done = 0;
    while (done < stale.size() && result) {
        const auto request
            = [link](const auto &each) { return link->get(std::nullopt, {.url = each.second}, &readLiveDepth); };
        const size_t width = link->info().throughProxy ? 1 : std::clamp<size_t>(done, 1, maxRequests);
        std::vector<decltype(request(stale.front()))> counts;
        std::ranges::transform(stale | std::views::drop(done) | std::views::take(width), std::back_inserter(counts),
                               request);
        for (auto &count : counts) {
            const auto depth = co_await count;
            if (isCancelled(depth))
                co_return fail(depth.error());
            DepthReading &reading = *stale[done++].first;
            reading.isCurrent = depth.has_value();
            if (depth) {
                reading.depth = *depth;
            } else if (depth.error().kind != ErrorKind::NotFound) {
                result = fail(depth.error());
            }
        }
    }
    co_return result;
}

/*! The list of 1.x has the counts of its last statistics run, so the queues that may have changed are counted again.
    The metrics show which those are. They cannot replace the count, because they add up the queues of all tenants. */
QCoro::Task<Result<std::vector<DepthReading>>> queueDepths(QueenLink *link)
{
    auto readings = co_await listedDepths(link);
    if (!readings || link->generation() == Generation::Raft)
        co_return readings;
    Result<DepthExposition> current;
    if (!link->info().throughProxy)
        current = co_await metrics(link, std::nullopt);
    if (isCancelled(current))
        co_return fail(current.error());
    const int mostRecounted = current && current->complete ? 200 : 20; // the proxy limits the rate of requests
    std::vector<std::pair<DepthReading *, QUrl>> stale;
    for (DepthReading &reading : *readings) {
        reading.isCurrent = current && reading.depth && depthIn(*current, reading.queue) == reading.depth;
        if (reading.isCurrent)
            continue;
        if (std::ssize(stale) >= mostRecounted) {
            if (current && current->complete)
                reading.depth.reset();
        } else if (const auto url = link->paths().queueStatus(reading.queue)) {
            stale.emplace_back(&reading, *url);
        }
    }
    const auto recounted = co_await recountQueues(link, std::move(stale));
    if (isCancelled(recounted))
        co_return fail(recounted.error());
    for (DepthReading &reading : *readings) {
        if (!recounted && !reading.isCurrent)
            reading.depth.reset();
    }
    co_return readings;
}

DepthExposition countsOf(const std::vector<DepthReading> &readings)
{
    DepthExposition counts;
    for (const auto &reading : readings) {
        if (reading.depth)
            counts.queues.insert(reading.queue, *reading.depth);
    }
    return counts;
}

QCoro::Task<Result<std::vector<DepthReading>>> cppDepth(QueenLink *link)
{
    auto counts = co_await metrics(link);
    if (!counts)
        co_return fail(counts.error());
    auto listed = co_await listQueues(link);
    if (isCancelled(listed))
        co_return fail(listed.error());
    std::vector<DepthReading> readings;
    for (const auto &queue : std::move(listed).value_or(QueueRows()).queues) {
        readings.push_back({.queue = queue.name, .depth = depthIn(*counts, queue.name)});
        counts->queues.remove(queue.name);
    }
    for (const auto &[queue, depth] : counts->queues.asKeyValueRange())
        readings.push_back({.queue = queue, .depth = depth});
    co_return readings;
}

//! The counts are extra: without them the list is still the list, with unknown depths.
QCoro::Task<Result<void>> addDepths(QueenLink *link, std::vector<Queue> *queues)
{
    if (std::ranges::all_of(*queues, [](const Queue &queue) { return queue.deadLetters.has_value(); }))
        co_return {};
    Result<DepthExposition> counts;
    if (link->generation() == Generation::Cpp015)
        counts = co_await metrics(link);
    else
        counts = (co_await queueDepths(link)).transform(&countsOf);
    if (isCancelled(counts))
        co_return fail(counts.error());
    for (auto &queue : *queues) {
        if (const auto depth = counts ? depthIn(*counts, queue.name) : std::nullopt)
            queue.deadLetters = depth;
    }
    co_return {};
}

} // namespace

QCoro::Task<Result<QueueRows>> listQueues(QueenLink *link)
{
    const QPointer self(link);
    auto listing = link->get(Ability::ListQueues, listRequest(link, "/api/v1/resources/queues"), &readQueues,
                             [](QueueRows &rows) { return rows.isPartial = true; });
    auto listed = co_await listing;
    if (!listed)
        co_return listed;
    if (!hasHiddenQueues(link->info()))
        listed->filteredGroups.clear();
    link->noteList(listed->isPartial);
    if (!QueenLink::isOpen(self))
        co_return fail(closedError());
    co_return listed;
}

QCoro::Task<Result<std::vector<ConsumerGroup>>> fetchGroups(QueenLink *link)
{
    const auto read = [](const QByteArray &body, Generation generation) {
        return readGroups(body, generation).transform([&body](std::vector<ConsumerGroup> groups) {
            return std::pair(std::move(groups), temporarygroup::namesIn(body));
        });
    };
    if (!link)
        co_return fail(closedError());
    const QPointer self(link);
    bool isPartial = false; // a queue that has answered has all its groups in the list
    auto listing = link->get(Ability::ListGroups, listRequest(link, "/api/v1/consumer-groups"), read,
                             [&isPartial](const auto &) { return isPartial = true; });
    auto listed = co_await listing;
    if (!listed)
        co_return fail(listed.error());
    link->setTemporaryGroups(std::move(listed->second));
    if (isPartial)
        link->noteList(true);
    if (!QueenLink::isOpen(self))
        co_return fail(closedError());
    co_return std::move(listed->first);
}

QueenCatalogue::QueenCatalogue(QueenLink *link, QueueEncryption *encryption, const QStringList *liveQueues)
    : m_link(link)
    , m_encryption(encryption)
    , m_counter(link)
    , m_failureLogs(link, liveQueues)
{ }

QCoro::Task<Result<QueueRows>> QueenCatalogue::list()
{
    constexpr std::chrono::seconds reuseTime{5};
    auto listed = co_await listQueues(m_link);
    if (!listed)
        co_return listed;
    for (const auto &queue : listed->queues) {
        if (queue.encrypted)
            m_encryption->record(queue.name, *queue.encrypted);
    }
    m_unanswered.clear();
    if (listed->isPartial)
        addUnanswered(*listed);
    m_listed = *listed;
    m_listExpiry.setRemainingTime(reuseTime);
    co_return listed;
}

//! A queue that an earlier list had stays, without counts, so that nothing takes it for deleted or empty.
void QueenCatalogue::addUnanswered(QueueRows &rows)
{
    QSet<QString> answered;
    for (const Queue &queue : rows.queues)
        answered.insert(queue.name);
    for (const Queue &queue : m_listed.queues) {
        if (answered.contains(queue.name))
            continue;
        m_unanswered.insert(queue.name);
        rows.queues.push_back({.name = queue.name, .nameSpace = queue.nameSpace, .task = queue.task});
    }
}

QMap<QString, Error> QueenCatalogue::lookupErrors() const
{
    QMap<QString, Error> errors = m_failureLogs.found();
    for (const QString &queue : m_unanswered)
        errors.insert(queue, partialListError());
    return errors;
}

QCoro::Task<Result<std::vector<Queue>>> QueenCatalogue::queuesNamed(QStringList names)
{
    auto listed = co_await queues(names);
    if (!listed)
        co_return listed;
    std::erase_if(*listed, [&names](const Queue &queue) { return !names.contains(queue.name); });
    for (const QString &name : m_listed.isPartial ? names : QStringList()) {
        if (!std::ranges::contains(*listed, name, &Queue::name)) {
            m_unanswered.insert(name);
            listed->push_back({.name = name});
        }
    }
    co_return listed;
}

QCoro::Task<Result<void>> QueenCatalogue::checkListable(QString queue)
{
    if (!isAtLeast27(m_link->info()) && !FailureLogs::isNamedLikeOne(queue))
        co_return {};
    auto listed = co_await recentList();
    if (!listed) // the read that follows says what is wrong
        co_return isCancelled(listed) ? Result<void>(fail(listed.error())) : Result<void>();
    const QStringList names{queue};
    if (const auto examined = co_await m_failureLogs.examine(&*listed, names); !examined)
        co_return examined;
    if (m_failureLogs.found().contains(queue))
        co_return fail(m_failureLogs.found().value(queue));
    co_return {};
}

QCoro::Task<Result<QueueRows>> QueenCatalogue::recentList()
{
    if (m_listExpiry.hasExpired())
        co_return co_await list();
    co_return std::as_const(m_listed);
}

bool QueenCatalogue::isFiltered(const Address &address) const
{
    return m_listed.filteredGroups.value(address.queue).contains(address.group);
}

std::optional<bool> QueenCatalogue::dropsFailures(const QString &queue) const
{
    if (m_link->generation() != Generation::Raft || m_listExpiry.hasExpired()
        || !m_listed.dropsFailures.contains(queue))
        return std::nullopt;
    return m_listed.dropsFailures.value(queue);
}

QCoro::Task<Result<std::vector<Queue>>> QueenCatalogue::queues(QStringList wanted)
{
    auto listed = co_await list();
    if (!listed)
        co_return fail(listed.error());
    Result<void> counted;
    if (!listed->isPartial)
        counted = co_await addDepths(m_link, &listed->queues);
    if (counted && m_link->generation() == Generation::Raft)
        counted = co_await m_counter.addHidden(&*listed);
    if (counted)
        counted = co_await m_failureLogs.examine(&*listed, wanted);
    if (!counted)
        co_return fail(counted.error());
    co_return std::move(listed->queues);
}

QCoro::Task<Result<std::vector<DepthReading>>> QueenCatalogue::depth()
{
    const Generation generation = m_link->generation();
    auto reading = generation == Generation::Raft ? raftDepth()
        : generation == Generation::Cpp015        ? cppDepth(m_link)
                                                  : queueDepths(m_link);
    auto readings = co_await reading;
    if (!readings)
        co_return readings;
    for (DepthReading &each : *readings) {
        if (each.depth == 0 && m_failureLogs.found().contains(each.queue))
            each.depth.reset();
    }
    co_return readings;
}

QCoro::Task<Result<std::vector<DepthReading>>> QueenCatalogue::raftDepth()
{
    // The cheaper list does not name the filtered groups.
    auto listing = isAtLeast27(m_link->info())
        ? list()
        : m_link->get(Ability::Depth, listRequest(m_link, "/api/v1/status/queues"), &readQueues);
    auto rows = co_await listing;
    if (!rows)
        co_return fail(rows.error());
    if (const auto added = co_await m_counter.addHidden(&*rows); !added)
        co_return fail(added.error());
    std::vector<DepthReading> readings;
    for (const Queue &queue : rows->queues)
        readings.push_back({.queue = queue.name, .depth = queue.deadLetters});
    if (isAtLeast27(m_link->info())) {
        QueueRows examined = *rows;
        if (const auto done = co_await m_failureLogs.examine(&examined, {}); !done)
            co_return fail(done.error());
    }
    if (!m_link->info().capabilities.can(Ability::GroupDepth))
        co_return readings;
    auto groups = co_await fetchGroups(m_link);
    if (isCancelled(groups))
        co_return fail(groups.error());
    const auto ofGroups
        = co_await m_counter.countGroups(&*rows, std::move(groups).value_or(std::vector<ConsumerGroup>()));
    if (!ofGroups)
        co_return fail(ofGroups.error());
    std::ranges::copy(*ofGroups, std::back_inserter(readings));
    co_return readings;
}

} // namespace dlo::queen
