// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queencounts.h"

#include "brokers/queen/queenletters.h"
#include "brokers/queen/queenlists.h"
#include "brokers/queen/queentemporarygroup.h"

#include <QSet>

#include <algorithm>
#include <ranges>

namespace dlo::queen {

namespace {

constexpr qint64 statusPage = 500;
//! Groups that are counted one by one in a reading of depths.
constexpr int mostGroupsCounted = 200;

template <typename T>
bool isCancelled(const Result<T> &result)
{
    return !result && result.error().kind == ErrorKind::Cancelled;
}

HttpRequest listRequest(const QueenLink *link, QByteArrayView path, const Query &query = {})
{
    return {.url = link->paths().route(path, query), .timeout = listTimeout};
}

QCoro::Task<Result<QueueRows>> listedQueues(QueenLink *link)
{
    return link->get(Ability::ListQueues, listRequest(link, "/api/v1/resources/queues"), &readQueues);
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
    auto listed = co_await listedQueues(link);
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

} // namespace

QCoro::Task<Result<std::vector<Queue>>> fetchQueues(QueenLink *link, QueueEncryption *encryption)
{
    auto listed = co_await listedQueues(link);
    if (!listed)
        co_return fail(listed.error());
    auto queues = std::move(listed->queues);
    for (const auto &queue : queues) {
        if (queue.encrypted)
            encryption->record(queue.name, *queue.encrypted);
    }
    if (std::ranges::all_of(queues, [](const Queue &queue) { return queue.deadLetters.has_value(); }))
        co_return queues;
    Result<DepthExposition> counts;
    if (link->generation() == Generation::Cpp015)
        counts = co_await metrics(link);
    else
        counts = (co_await queueDepths(link)).transform(&countsOf);
    if (isCancelled(counts))
        co_return fail(counts.error());
    // The counts are extra: without them the list is still the list, with unknown depths.
    for (auto &queue : queues) {
        if (const auto depth = counts ? depthIn(*counts, queue.name) : std::nullopt)
            queue.deadLetters = depth;
    }
    co_return queues;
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
    auto listed = co_await link->get(Ability::ListGroups, listRequest(link, "/api/v1/consumer-groups"), read);
    if (!listed)
        co_return fail(listed.error());
    link->setTemporaryGroups(std::move(listed->second));
    co_return std::move(listed->first);
}

QCoro::Task<Result<std::vector<DepthReading>>> fetchDepth(QueenLink *link)
{
    if (link->generation() == Generation::Cpp015)
        co_return co_await cppDepth(link);
    auto readings = co_await queueDepths(link);
    if (!readings || !link->info().capabilities.can(Ability::GroupDepth))
        co_return readings;
    auto groups = co_await fetchGroups(link);
    if (isCancelled(groups))
        co_return fail(groups.error());
    const auto whole = countsOf(*readings);
    int counted = 0;
    for (const auto &group : std::move(groups).value_or(std::vector<ConsumerGroup>())) {
        DepthReading reading{.queue = group.queue, .group = group.name};
        if (depthIn(whole, group.queue) == 0) {
            reading.depth = 0;
        } else if (counted < mostGroupsCounted) {
            ++counted;
            const auto url = link->paths().letters({.queue = group.queue, .group = group.name}, 1);
            const auto rows
                = co_await link->get(Ability::ListLetters, {.url = url, .timeout = listTimeout}, &readLetters);
            if (isCancelled(rows))
                co_return fail(rows.error());
            if (rows)
                reading.depth = rows->total;
            else if (rows.error().kind == ErrorKind::RateLimited) // the rest stays unknown this time
                counted = mostGroupsCounted;
        }
        readings->push_back(reading);
    }
    co_return readings;
}

} // namespace dlo::queen
