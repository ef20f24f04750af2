// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/logwitness.h"

#include "base/core/job.h"
#include "brokers/kafka/transporterrors.h"

#include <algorithm>
#include <ranges>

namespace dlo::kafka {

namespace {

using StampsByPartition = std::map<int, std::vector<StampedOffset>>;

StampsByPartition withStamps(StampsByPartition stamps, const std::vector<Record> &records)
{
    for (const Record &record : records)
        stamps[record.partition].push_back({record.offset, stampOf(record)});
    return stamps;
}

QCoro::Task<Result<StampsByPartition>> fetchStamps(std::shared_ptr<Transport> transport, QString topic,
                                                   std::vector<OffsetRange> ranges)
{
    constexpr qint64 fewOffsets = 8;
    constexpr qsizetype stepRecords = 4096;
    constexpr qsizetype stepBytes = qsizetype(4) * 1024 * 1024;
    const bool areFew
        = std::ranges::all_of(ranges, [](const OffsetRange &range) { return range.end - range.begin <= fewOffsets; });
    const auto fetch = areFew ? nullptr : transport->fetch(topic, ranges);
    StampsByPartition stamps;
    for (bool atEnd = false; !atEnd;) {
        Result<Fetched> step;
        if (fetch)
            step = co_await fetch->next(stepRecords, stepBytes);
        else if (auto few = co_await transport->fetchFew(topic, ranges))
            step = Fetched{.records = *std::move(few), .atEnd = true};
        else
            step = fail(few.error());
        if (!step)
            co_return fail(step.error());
        atEnd = step->atEnd;
        stamps = co_await onWorker(withStamps, std::move(stamps), std::move(step->records));
    }
    co_return stamps;
}

//! Such a topic can still be counted, and its other records can be handled.
bool isUnreadableLog(const Error &error)
{
    return error.kind == ErrorKind::Forbidden || error.kind == ErrorKind::Malformed;
}

const OffsetRange *rangeOfPartition(const std::vector<OffsetRange> &log, int partition)
{
    const auto found = std::ranges::find(log, partition, &OffsetRange::partition);
    return found == log.end() ? nullptr : &*found;
}

//! Reads may come in any order.
void extendLastSeen(LastSeen &last, LastSeen next)
{
    const bool isAdjacent = next.range.begin <= last.range.end && last.range.begin <= next.range.end;
    if (isAdjacent)
        last.range.end = next.range.end = std::max(last.range.end, next.range.end);
    if (next.stamp != 0 && (last.stamp == 0 || next.range.begin > last.range.begin))
        last = next;
}

} // namespace

void LogWitness::Topic::forget()
{
    era = std::make_shared<int>();
    lastSeen.clear();
    landmark.reset();
    spans.clear();
}

QCoro::Task<Result<void>> LogWitness::follow(TopicRef topic, std::vector<OffsetRange> log)
{
    Topic &state = m_topics[topic.name];
    for (const auto &[partition, last] : state.lastSeen) {
        if (const OffsetRange *range = rangeOfPartition(log, partition); range && range->end < last.range.end)
            state.trustedUntil = {};
    }
    return confirm(std::move(topic), std::move(log));
}

QCoro::Task<Result<void>> LogWitness::confirm(TopicRef topic, std::vector<OffsetRange> log)
{
    const auto self = shared_from_this();
    co_return co_await m_topics[topic.name].checking.run([this, topic, log] { return check(topic, log); });
}

QCoro::Task<Result<void>> LogWitness::check(TopicRef topic, std::vector<OffsetRange> log)
{
    constexpr std::chrono::minutes longestTrust{10}; // a proxy may hide the restart of a broker
    Topic &state = m_topics[topic.name];
    if (std::exchange(state.id, topic.id) != topic.id)
        state.forget();
    if (topic.id.isEmpty()) {
        const auto isSameTopic = co_await hasLandmark(topic, log);
        if (!isSameTopic)
            co_return fail(isSameTopic.error());
        if (!*isSameTopic)
            state.forget();
    }
    const int interruptions = m_transport->interruptions();
    if (interruptions == state.interruptions && !state.trustedUntil.hasExpired())
        co_return {};
    const auto isIntact = co_await fetchAgain(topic, log, lastSeen(topic));
    if (!isIntact)
        co_return fail(isIntact.error());
    if (!*isIntact)
        state.forget();
    state.interruptions = interruptions;
    state.trustedUntil.setRemainingTime(longestTrust);
    co_return {};
}

//! A new topic replaces all partitions, so one record is enough. True if there is none to compare.
QCoro::Task<Result<bool>> LogWitness::hasLandmark(TopicRef topic, std::vector<OffsetRange> log)
{
    Topic &state = m_topics[topic.name];
    const auto isExpired = [&log](const LastSeen &seen) {
        const OffsetRange *range = rangeOfPartition(log, seen.range.partition);
        return range && seen.range.begin < range->begin;
    };
    // A recent record expires last, and the broker sends little after it.
    std::optional<LastSeen> next;
    for (const auto &[partition, last] : state.lastSeen) {
        if (last.stamp > (next ? next->stamp : 0) && !isExpired(last))
            next = last;
    }
    const auto landmark = state.landmark && !isExpired(*state.landmark) ? state.landmark : next;
    if (!landmark)
        co_return true;
    const OffsetRange place{landmark->range.partition, landmark->range.begin, landmark->range.begin + 1};
    if (!rangeOfPartition(log, place.partition))
        co_return false;
    auto stamps = co_await fetchStamps(m_transport, topic.name, std::vector(1, place));
    if (!stamps && stamps.error().code == errors::truncated)
        co_return false;
    if (!stamps)
        co_return isUnreadableLog(stamps.error()) ? Result<bool>(true) : fail(stamps.error());
    const std::vector<StampedOffset> &records = (*stamps)[place.partition];
    state.landmark = next ? next : landmark;
    co_return !records.empty() && records.front().stamp == landmark->stamp;
}

std::vector<LastSeen> LogWitness::lastSeen(const TopicRef &topic)
{
    const auto seen = m_topics[topic.name].lastSeen | std::views::values;
    return {seen.begin(), seen.end()};
}

QCoro::Task<Result<bool>> LogWitness::stillHas(TopicRef topic, std::vector<OffsetRange> log, std::vector<LastSeen> seen)
{
    std::erase_if(seen, [&](const LastSeen &last) {
        return std::ranges::all_of(
            std::views::iota(last.range.begin, std::max(last.range.begin, last.range.end)), [&](qint64 offset) {
                return known(topic, last.range.partition, offset) == (offset == last.range.begin ? last.stamp : 0);
            });
    });
    return fetchAgain(std::move(topic), std::move(log), std::move(seen));
}

QCoro::Task<Result<bool>> LogWitness::fetchAgain(TopicRef topic, std::vector<OffsetRange> log,
                                                 std::vector<LastSeen> seen)
{
    const auto self = shared_from_this();
    std::erase_if(seen, [&](const LastSeen &last) {
        const OffsetRange *range = rangeOfPartition(log, last.range.partition);
        return !range || last.range.begin < range->begin;
    });
    if (seen.empty())
        co_return true;
    std::vector<OffsetRange> ranges;
    std::ranges::transform(seen, std::back_inserter(ranges), &LastSeen::range);
    auto stamps = co_await fetchStamps(m_transport, topic.name, ranges);
    if (!stamps && stamps.error().code == errors::truncated)
        co_return false;
    if (!stamps)
        co_return isUnreadableLog(stamps.error()) ? Result<bool>(true) : fail(stamps.error());
    bool isIntact = true;
    for (const LastSeen &last : seen) {
        std::vector<StampedOffset> &records = (*stamps)[last.range.partition];
        const bool hasFirst = !records.empty() && records.front().offset == last.range.begin;
        isIntact
            = isIntact && records.size() == (hasFirst ? 1 : 0) && last.stamp == (hasFirst ? records.front().stamp : 0);
        note(topic, last.range, std::move(records));
    }
    co_return isIntact;
}

void LogWitness::note(const TopicRef &topic, const OffsetRange &range, std::vector<StampedOffset> records)
{
    constexpr std::size_t mostSpans = 64;
    constexpr std::size_t mostRecords = 100'000; // of one partition, besides the newest span
    Topic &state = m_topics[topic.name];
    if (state.id != topic.id || range.begin >= range.end)
        return;
    const StampedOffset last = records.empty() ? StampedOffset{.offset = range.begin} : records.back();
    const LastSeen next{{range.partition, last.offset, range.end}, last.stamp};
    extendLastSeen(state.lastSeen.try_emplace(range.partition, next).first->second, next);
    if (!state.landmark && next.stamp != 0)
        state.landmark = next;

    std::deque<Span> &spans = state.spans[range.partition];
    std::size_t kept = 0;
    for (std::size_t count = 0; kept < std::min(spans.size(), mostSpans) && count < mostRecords; ++kept)
        count += spans[kept].records.size();
    spans.resize(kept);
    spans.push_front({range, std::move(records)});
}

QCoro::Task<Result<void>> LogWitness::read(TopicRef topic, std::vector<OffsetRange> ranges)
{
    const auto self = shared_from_this();
    auto stamps = co_await fetchStamps(m_transport, topic.name, ranges);
    if (!stamps)
        co_return isUnreadableLog(stamps.error()) ? Result<void>() : fail(stamps.error());
    for (const OffsetRange &range : ranges)
        note(topic, range, std::move((*stamps)[range.partition]));
    co_return {};
}

std::optional<Stamp> LogWitness::known(const TopicRef &topic, int partition, qint64 offset) const
{
    const auto state = m_topics.find(topic.name);
    if (state == m_topics.end() || state->second.id != topic.id || !state->second.spans.contains(partition))
        return std::nullopt;
    for (const Span &span : state->second.spans.at(partition)) {
        if (offset < span.range.begin || offset >= span.range.end)
            continue;
        const auto found = std::ranges::lower_bound(span.records, offset, {}, &StampedOffset::offset);
        return found != span.records.end() && found->offset == offset ? found->stamp : 0;
    }
    return std::nullopt;
}

QCoro::Task<Result<void>> LogWitness::lookUp(TopicRef topic, std::vector<OffsetRange> log,
                                             std::vector<std::pair<int, qint64>> wanted)
{
    constexpr qint64 furthestAhead = 8192;
    const auto self = shared_from_this();
    if (auto confirmed = co_await confirm(topic, log); !confirmed)
        co_return confirmed;
    qint64 &readAhead = m_topics[topic.name].readAhead;
    std::ranges::sort(wanted);
    std::vector<OffsetRange> ranges;
    for (const auto &[partition, offset] : wanted) {
        const OffsetRange *range = rangeOfPartition(log, partition);
        if (!range || offset < range->begin || offset >= range->end || known(topic, partition, offset))
            continue;
        if (ranges.empty() || ranges.back().partition != partition)
            ranges.push_back({partition, offset, offset});
        ranges.back().end = std::min(offset + readAhead, range->end);
    }
    if (ranges.empty())
        co_return {};
    readAhead = std::min(8 * readAhead, furthestAhead);
    co_return co_await read(topic, std::move(ranges));
}

} // namespace dlo::kafka
