// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/keyplacement.h"

#include "brokers/kafka/kafkaletter.h"

#include <algorithm>

namespace dlo::kafka {

QCoro::Task<Result<KeyPlacement::Fit>> KeyPlacement::read(std::shared_ptr<Transport> transport, QString topic,
                                                          Partitioner preferred)
{
    constexpr qint64 sampleSize = 500;
    constexpr std::size_t mostPartitions = 8;
    constexpr qsizetype stepBytes = 4 << 20;
    const auto offsets = co_await transport->offsets(topic);
    if (!offsets && isLinkError(offsets.error()))
        co_return fail(offsets.error());
    auto ranges = offsets.value_or(std::vector<OffsetRange>());
    const int partitions = int(ranges.size());
    std::erase_if(ranges, [](const OffsetRange &range) { return range.begin >= range.end; });
    ranges.resize(std::min(ranges.size(), mostPartitions));
    for (OffsetRange &range : ranges)
        range.begin = std::max(range.begin, range.end - sampleSize / std::ssize(ranges));
    KeyPlacement placement;
    const auto fetch = ranges.empty() ? nullptr : transport->fetch(topic, ranges);
    for (std::size_t steps = 0; fetch && steps < mostPartitions; ++steps) {
        const auto step = co_await fetch->next(sampleSize, stepBytes);
        if (!step && isLinkError(step.error()))
            co_return fail(step.error());
        if (!step)
            break;
        for (const Record &record : step->records)
            placement.add(record);
        if (step->atEnd)
            break;
    }
    co_return placement.bestFit(preferred, partitions);
}

void KeyPlacement::add(const Record &record)
{
    if (!record.key || record.key->isEmpty())
        return;
    const auto isRedriveId
        = [](const RecordHeader &header) { return QLatin1StringView(header.name) == redriveIdHeader; };
    Keys &keys = std::ranges::any_of(record.headers, isRedriveId) ? m_redriven : m_produced;
    keys.emplace_back(QByteArray(record.key->constData(), record.key->size()), record.partition);
}

KeyPlacement::Fit KeyPlacement::bestFit(Partitioner preferred, int partitions) const
{
    const auto misplaced = [partitions](const Keys &keys, Partitioner partitioner) {
        return std::ranges::count_if(keys, [&](const auto &placed) {
            return predictedPartition(partitioner, placed.first, partitions) != placed.second;
        });
    };
    const auto rank = [&](Partitioner each) {
        return std::tuple(misplaced(m_produced, each), misplaced(m_redriven, each), each != preferred);
    };
    const Partitioner best = std::ranges::min({Partitioner::Murmur2, Partitioner::Crc32, Partitioner::Fnv1a}, {}, rank);
    if (m_produced.empty())
        return {best};
    // Some may be from before partitions were added.
    const bool matches = misplaced(m_produced, best) * 4 <= std::ssize(m_produced);
    return {matches ? best : preferred, matches};
}

} // namespace dlo::kafka
