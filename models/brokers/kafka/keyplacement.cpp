// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/keyplacement.h"

#include "brokers/kafka/kafkaletter.h"

#include <algorithm>

namespace dlo::kafka {

QCoro::Task<KeyPlacement> KeyPlacement::read(std::shared_ptr<KafkaConnection> kafka, QString topic)
{
    constexpr qint64 sampleSize = 500;
    constexpr std::size_t mostPartitions = 8;
    constexpr qsizetype stepBytes = 4 << 20;
    auto ranges = (co_await kafka->transport->offsets(topic)).value_or(std::vector<OffsetRange>());
    std::erase_if(ranges, [](const OffsetRange &range) { return range.begin >= range.end; });
    ranges.resize(std::min(ranges.size(), mostPartitions));
    for (OffsetRange &range : ranges)
        range.begin = std::max(range.begin, range.end - sampleSize / std::ssize(ranges));
    KeyPlacement placement;
    const auto fetch = ranges.empty() ? nullptr : kafka->transport->fetch(topic, ranges);
    for (std::size_t steps = 0; fetch && steps < mostPartitions; ++steps) {
        const auto step = (co_await fetch->next(sampleSize, stepBytes)).value_or(Fetched{.atEnd = true});
        for (const Record &record : step.records)
            placement.add(record);
        if (step.atEnd)
            break;
    }
    co_return placement;
}

void KeyPlacement::add(const Record &record)
{
    const auto isRedriveId
        = [](const RecordHeader &header) { return QLatin1StringView(header.name) == redriveIdHeader; };
    if (record.key && !record.key->isEmpty() && std::ranges::none_of(record.headers, isRedriveId))
        m_keys.emplace_back(QByteArray(record.key->constData(), record.key->size()), record.partition);
}

std::optional<bool> KeyPlacement::follows(Partitioner partitioner, int partitions) const
{
    if (m_keys.empty())
        return std::nullopt;
    const auto misplaced = std::ranges::count_if(m_keys, [&](const auto &placed) {
        return predictedPartition(partitioner, placed.first, partitions) != placed.second;
    });
    return misplaced * 4 <= std::ssize(m_keys); // some may be from before partitions were added
}

} // namespace dlo::kafka
