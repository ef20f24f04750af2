// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/topiccensus.h"

#include <algorithm>
#include <limits>
#include <ranges>

namespace dlo::kafka {

namespace {

void appendRange(OffsetRanges &ranges, const OffsetRange &range)
{
    if (range.begin >= range.end)
        return;
    if (!ranges.isEmpty() && ranges.constLast().end == range.begin)
        ranges.last().end = range.end;
    else
        ranges.append(range);
}

OffsetRanges rangesWithout(const OffsetRanges &ranges, const OffsetRanges &holes)
{
    if (holes.isEmpty())
        return ranges;
    OffsetRanges rest;
    auto hole = holes.cbegin();
    for (OffsetRange range : ranges) {
        for (; hole != holes.cend() && hole->begin < range.end; ++hole) {
            appendRange(rest, {range.partition, range.begin, hole->begin});
            range.begin = std::max(range.begin, hole->end);
            if (hole->end > range.end)
                break; // it may reach into the next range
        }
        appendRange(rest, range);
    }
    return rest;
}

//! Within \a window, \a ranges become \a inside.
void replaceRanges(OffsetRanges &ranges, const OffsetRange &window, const OffsetRanges &inside)
{
    OffsetRanges result;
    for (const OffsetRange &range : std::as_const(ranges))
        appendRange(result, {range.partition, range.begin, std::min(range.end, window.begin)});
    for (const OffsetRange &range : inside)
        appendRange(result, range);
    for (const OffsetRange &range : std::as_const(ranges))
        appendRange(result, {range.partition, std::max(range.begin, window.end), range.end});
    ranges = std::move(result);
}

OffsetRanges rangesOfOffsets(int partition, const std::ranges::range auto &offsets)
{
    OffsetRanges ranges;
    for (const qint64 offset : offsets)
        appendRange(ranges, {partition, offset, offset + 1});
    return ranges;
}

} // namespace

qint64 offsetCount(std::span<const OffsetRange> ranges)
{
    qint64 count = 0;
    for (const OffsetRange &range : ranges)
        count += range.end - range.begin;
    return count;
}

OffsetRanges handledRanges(const OffsetRange &range, const TopicMarks &marks)
{
    return rangesOfOffsets(range.partition, marks.offsets(range, std::numeric_limits<qsizetype>::max()));
}

void TopicCensus::follow(const LogWitness::Era &era, const std::vector<OffsetRange> &log)
{
    if (m_era.expired()) {
        *this = {};
        m_era = era;
    }
    for (const OffsetRange &range : log) {
        Partition &known = m_partitions[range.partition];
        for (OffsetRanges *ranges : {&known.scanned, &known.gaps}) {
            if (!ranges->isEmpty() && ranges->constFirst().begin < range.begin)
                replaceRanges(*ranges, {range.partition, 0, range.begin}, {});
        }
    }
}

void TopicCensus::note(const OffsetRange &range, std::span<const StampedOffset> records)
{
    if (range.begin >= range.end)
        return;
    Partition &known = m_partitions[range.partition];
    replaceRanges(known.scanned, range, {range});
    replaceRanges(
        known.gaps, range,
        rangesWithout({range},
                      rangesOfOffsets(range.partition, records | std::views::transform(&StampedOffset::offset))));
}

void TopicCensus::doubt()
{
    for (Partition &known : m_partitions)
        known.scanned = known.gaps;
}

OffsetRanges TopicCensus::candidates(const OffsetRange &range, const TopicMarks &marks) const
{
    const OffsetRange rest{range.partition, marks.firstOpen(range), range.end};
    if (rest.begin >= rest.end)
        return {};
    return rangesWithout(rangesWithout({rest}, m_partitions.value(range.partition).gaps), handledRanges(rest, marks));
}

OffsetRanges TopicCensus::unscanned(const OffsetRanges &ranges) const
{
    return ranges.isEmpty() ? ranges : rangesWithout(ranges, m_partitions.value(ranges.first().partition).scanned);
}

void TopicCensus::save(QDataStream &stream) const
{
    stream << firstOpen << qint32(m_partitions.size());
    for (const auto &[partition, known] : m_partitions.asKeyValueRange()) {
        stream << qint32(partition);
        for (const OffsetRanges &ranges : {known.scanned, known.gaps}) {
            stream << qint64(ranges.size());
            for (const OffsetRange &range : ranges)
                stream << range.begin << range.end;
        }
    }
}

void TopicCensus::restore(QDataStream &stream)
{
    const auto isValid = [&stream] { return stream.status() == QDataStream::Ok; };
    decltype(firstOpen) first;
    qint32 partitions = 0;
    stream >> first >> partitions;
    for (; partitions > 0 && isValid(); --partitions) {
        OffsetRange range;
        Partition stored;
        stream >> range.partition;
        for (OffsetRanges *ranges : {&stored.scanned, &stored.gaps}) {
            qint64 count = 0;
            for (stream >> count; count > 0 && isValid(); --count) {
                stream >> range.begin >> range.end;
                appendRange(*ranges, range);
            }
        }
        if (!isValid() || !m_partitions.value(range.partition).scanned.isEmpty())
            continue;
        m_partitions.insert(range.partition, stored);
        if (first.contains(range.partition))
            firstOpen.insert(range.partition, first.value(range.partition));
    }
}

bool TopicCensus::hasGaps() const
{
    return std::ranges::any_of(m_partitions, [](const Partition &known) { return !known.gaps.isEmpty(); });
}

} // namespace dlo::kafka
