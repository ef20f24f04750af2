// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/kafkadepth.h"

#include "brokers/kafka/inbatches.h"
#include "brokers/kafka/kafkaconnection.h"
#include "brokers/kafka/topiclog.h"

#include <QCoroFuture>
#include <QtConcurrentRun>

#include <algorithm>
#include <map>

using namespace Qt::StringLiterals;

namespace dlo::kafka {

namespace {

constexpr std::chrono::minutes censusLifetime{5};
//! A poll stops at so many open records of a topic. Handled ones do not count, so that a depth near 0 is exact.
constexpr qint64 enoughOpenRecords = 10'000;
constexpr qsizetype censusStepRecords = 2000;
constexpr qsizetype censusStepBytes = qsizetype(8) * 1024 * 1024;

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

//! Fetches \a ranges into the census, as far as the limits allow. Returns how many open records it saw.
QCoro::Task<Result<qint64>> scanRanges(std::shared_ptr<KafkaConnection> connection, TopicLog log,
                                       std::vector<OffsetRange> ranges, qint64 mostOpen, QDeadlineTimer deadline)
{
    auto fetch = connection->transport->fetch(log.topic.name, ranges);
    std::map<int, std::vector<qint64>> offsets;
    QHash<int, std::pair<qint64, EpochMs>> firstOpen;
    qint64 open = 0;
    bool isComplete = false;
    for (bool more = true; more;) {
        const auto step = co_await fetch->next(censusStepRecords, censusStepBytes);
        if (!step)
            co_return fail(step.error());
        for (const Record &record : step->records) {
            offsets[record.partition].push_back(record.offset);
            if (log.marks.contains(record.partition, record.offset))
                continue;
            ++open;
            if (record.timestamp && !firstOpen.contains(record.partition))
                firstOpen.insert(record.partition, {record.offset, *record.timestamp});
        }
        isComplete = step->atEnd && step->unstable.empty();
        more = !step->atEnd && open < mostOpen && !deadline.hasExpired();
    }
    fetch.reset();
    if (const auto same = co_await confirmTopic(connection, log.topic); !same)
        co_return fail(same.error());
    TopicCensus &census = connection->census[log.topic.name];
    for (OffsetRange range : ranges) {
        const auto &seen = offsets[range.partition];
        if (!isComplete)
            range.end = seen.empty() ? range.begin : seen.back() + 1;
        census.note(log.topic.id, range, seen);
    }
    for (const auto &[partition, record] : firstOpen.asKeyValueRange()) {
        // Unless an earlier record is still open.
        const auto known = census.firstOpen.constFind(partition);
        if (known == census.firstOpen.cend() || known->first > record.first)
            census.firstOpen.insert(partition, record);
    }
    co_return isComplete ? open : mostOpen;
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

struct CountedLog
{
    TopicLog log = {};
    qint64 unstable = 0;
};

QCoro::Task<Result<CountedLog>> withUnstable(std::shared_ptr<KafkaConnection> connection, Result<TopicLog> log)
{
    if (!log)
        co_return fail(log.error());
    const auto unstable = co_await countUnstable(connection, *log);
    co_return unstable.transform([&log](qint64 count) { return CountedLog{*log, count}; });
}

QCoro::Task<Result<DepthReading>> depthOfLog(std::shared_ptr<KafkaConnection> connection, QDeadlineTimer deadline,
                                             Result<CountedLog> counted)
{
    if (!counted)
        co_return fail(counted.error());
    const TopicLog &log = counted->log;
    const auto census = [&]() -> TopicCensus & { return connection->census[log.topic.name]; };
    if (log.config.value(u"cleanup.policy"_s).contains("compact"_L1) && census().trustedUntil.hasExpired()) {
        census().doubt();
        census().trustedUntil.setRemainingTime(censusLifetime);
    }
    qint64 allowance = enoughOpenRecords;
    bool askedForFirst = false;
    for (;;) {
        auto future = QtConcurrent::run(tallyOf, log, census());
        const Tally tally = co_await qCoro(future).takeResult();
        const auto missing = missingFirstOpen(census(), tally);
        // After so many records without a gap, downloading the rest would hardly change the figure.
        const bool isDense = tally.candidates - tally.unscanned >= enoughOpenRecords && !census().hasGaps();
        const bool scans = !tally.toScan.empty() && allowance > 0 && !isDense;
        const bool asksForFirst = !scans && !missing.empty() && !std::exchange(askedForFirst, true);
        if ((!scans && !asksForFirst) || deadline.hasExpired() || !census().deniedUntil.hasExpired()) {
            DepthReading reading{.queue = log.topic.name, .depth = tally.candidates + counted->unstable};
            if (missing.empty() && !census().firstOpen.isEmpty())
                reading.oldest = std::ranges::min(census().firstOpen, {}, &std::pair<qint64, EpochMs>::second).second;
            co_return reading;
        }
        const auto &ranges = scans ? tally.toScan : missing;
        const qint64 mostOpen = scans ? allowance : enoughOpenRecords;
        const auto open = co_await scanRanges(connection, log, ranges, mostOpen, deadline);
        if (open)
            allowance -= *open;
        else if (open.error().kind == ErrorKind::Forbidden)
            census().deniedUntil.setRemainingTime(censusLifetime);
        else
            co_return fail(open.error());
    }
}

} // namespace

QCoro::Task<std::vector<Result<DepthReading>>> openDepths(std::shared_ptr<KafkaConnection> connection,
                                                          QStringList topics)
{
    auto logs = co_await openLogs(connection, topics);
    auto counted = co_await inBatches<Result<CountedLog>>(std::move(logs), std::bind_front(&withUnstable, connection));
    constexpr qsizetype scansAtOnce = 8; // each needs a client of its own
    const QDeadlineTimer deadline(connection->longestDepthScan);
    co_return co_await inBatches<Result<DepthReading>>(std::move(counted),
                                                       std::bind_front(&depthOfLog, connection, deadline), scansAtOnce);
}

} // namespace dlo::kafka
