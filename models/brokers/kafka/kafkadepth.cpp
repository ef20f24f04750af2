// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/kafkadepth.h"

#include "base/core/job.h"
#include "brokers/kafka/inbatches.h"
#include "brokers/kafka/kafkaconnection.h"
#include "brokers/kafka/kafkacopy.h"
#include "brokers/kafka/letterwindow.h"
#include "brokers/kafka/topiclog.h"
#include "brokers/kafka/topicposition.h"

#include <algorithm>
#include <map>
#include <numeric>

namespace dlo::kafka {

namespace {

constexpr std::chrono::minutes denialLifetime{5};
constexpr std::chrono::hours compactionInterval{1}; //!< a compacted DLQ is read again so often
//! A poll stops at so many open records of a topic. Handled ones do not count, so that a depth near 0 is exact.
constexpr qint64 enoughOpenRecords = 10'000;
struct Tally
{
    qint64 candidates = 0;
    qint64 unscanned = 0;
    std::vector<OffsetRange> toScan = {}; //!< the next range of each partition
    std::vector<OffsetRange> first = {}; //!< the first candidate of each partition
};

Tally tallyOf(const TopicLog &log, const TopicCensus &census)
{
    constexpr qint64 worthSkipping = 5000; // offsets
    Tally tally;
    for (const OffsetRange &partition : log.partitions) {
        const OffsetRanges candidates = census.candidates(partition, log.marks);
        if (candidates.isEmpty())
            continue;
        tally.candidates += offsetCount(candidates);
        tally.first.push_back({partition.partition, candidates.first().begin, candidates.first().begin + 1});
        const OffsetRanges unscanned = census.unscanned(candidates);
        if (unscanned.isEmpty())
            continue;
        tally.unscanned += offsetCount(unscanned);
        OffsetRange &range = tally.toScan.emplace_back(unscanned.first());
        for (auto next = unscanned.begin() + 1; next != unscanned.end() && next->begin - range.end < worthSkipping;
             ++next)
            range.end = next->end;
    }
    return tally;
}

//! Drops the entries of TopicCensus::firstOpen that are outdated. Returns the records whose timestamps are missing.
std::vector<OffsetRange> missingFirstOpen(TopicCensus &census, const Tally &tally)
{
    const auto known = std::exchange(census.firstOpen, {});
    std::vector<OffsetRange> missing;
    for (const OffsetRange &first : tally.first) {
        if (const auto found = known.constFind(first.partition); found != known.cend() && found->first == first.begin)
            census.firstOpen.insert(first.partition, *found);
        else
            missing.push_back(first);
    }
    return missing;
}

QCoro::Task<Tally> currentTally(std::shared_ptr<KafkaConnection> connection, TopicLog log)
{
    co_return co_await onWorker(tallyOf, log, connection->census.value(log.topic.name));
}

//! Has \a reader read what is new in \a log, which feeds the census. False if that has not ended in time.
QCoro::Task<bool> delegateRead(std::shared_ptr<KafkaConnection> connection, std::shared_ptr<DepthReader> reader,
                               TopicLog log, bool isRewritten)
{
    constexpr std::chrono::seconds longestWait{3};
    const auto census = [&]() -> TopicCensus & { return connection->census[log.topic.name]; };
    if (!census().requestedEnds) {
        const QByteArray token = co_await reader->positionOf(log.topic.name);
        const auto known = co_await TopicPosition::endsOf(connection, token, log, !isRewritten);
        if (!census().requestedEnds)
            census().requestedEnds = known ? std::reduce(known->begin(), known->end()) : 0;
    }
    const qint64 unscanned = (co_await currentTally(connection, log)).unscanned;
    qint64 ends = 0;
    for (const OffsetRange &range : log.partitions)
        ends += range.end;
    if (const qint64 added = ends - std::exchange(census().requestedEnds, ends).value_or(0);
        unscanned > 0 && (added != 0 || isRewritten)) {
        census().awaitedUntil.setRemainingTime(longestWait);
        reader->requestRead(log.topic.name, added > 0 ? std::min(added, unscanned) : unscanned, isRewritten);
    }
    if (unscanned == 0)
        co_return true;
    co_return co_await reader->awaitRead(log.topic.name, census().awaitedUntil);
}

QCoro::Task<Result<DepthReading>> depthOfLog(std::shared_ptr<KafkaConnection> connection, QDeadlineTimer deadline,
                                             Result<TopicLog> counted)
{
    if (!counted)
        co_return fail(counted.error());
    const TopicLog &log = *counted;
    const auto census = [&]() -> TopicCensus & { return connection->census[log.topic.name]; };
    const bool isRewritten = isCompacted(log.config) && census().trustedUntil.hasExpired();
    if (isRewritten) {
        census().doubt();
        census().trustedUntil.setRemainingTime(compactionInterval);
    }
    const auto reader = connection->depthReader();
    bool isRead = true;
    if (reader)
        isRead = co_await delegateRead(connection, reader, log, isRewritten);
    qint64 allowance = reader ? 0 : enoughOpenRecords;
    bool askedForFirst = false;
    for (;;) {
        const Tally tally = co_await currentTally(connection, log);
        const auto missing = missingFirstOpen(census(), tally);
        // After so many records without a gap, downloading the rest would hardly change the figure.
        const bool isDense = tally.candidates - tally.unscanned >= enoughOpenRecords && !census().hasGaps();
        const bool scans = !tally.toScan.empty() && allowance > 0 && !isDense;
        // A reader that has seen every record knows the oldest itself.
        const bool needsFirst = !reader || (isRead && tally.unscanned > 0 && tally.unscanned < tally.candidates);
        const bool asksForFirst = !scans && needsFirst && !missing.empty() && !std::exchange(askedForFirst, true);
        if ((!scans && !asksForFirst) || deadline.hasExpired() || !census().deniedUntil.hasExpired()) {
            DepthReading reading{.queue = log.topic.name, .depth = tally.candidates + log.unstable};
            if (missing.empty() && !census().firstOpen.isEmpty())
                reading.oldest = std::ranges::min(census().firstOpen, {}, &std::pair<qint64, EpochMs>::second).second;
            co_return reading;
        }
        const WindowRequest request{.log = log,
                                    .ranges = scans ? tally.toScan : missing,
                                    .mostOpen = scans ? allowance : enoughOpenRecords,
                                    .deadline = deadline};
        const auto window = co_await readWindow(connection, request, connection);
        if (!window && window.error().kind != ErrorKind::Forbidden)
            co_return fail(window.error());
        if (!window) {
            census().deniedUntil.setRemainingTime(denialLifetime);
            continue;
        }
        for (const auto &[partition, part] : window->partitions)
            allowance -= part.open;
        if (window->isTooLarge || window->unstable > 0)
            allowance = 0;
    }
}

} // namespace

QCoro::Task<std::vector<Result<DepthReading>>> openDepths(std::shared_ptr<KafkaConnection> connection,
                                                          QStringList topics)
{
    auto logs = co_await openLogs(connection, topics, Freshness::Monitoring);
    auto counted = co_await inBatches<Result<TopicLog>>(std::move(logs), std::bind_front(&countUnstable, connection));
    const qsizetype scansAtOnce = connection->depthReader() ? requestsAtOnce : 8; // each needs a client of its own
    const QDeadlineTimer deadline(connection->longestDepthScan);
    co_return co_await inBatches<Result<DepthReading>>(std::move(counted),
                                                       std::bind_front(&depthOfLog, connection, deadline), scansAtOnce);
}

} // namespace dlo::kafka
