// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/destinationlog.h"

#include "brokers/kafka/kafkacopy.h"

#include <algorithm>

namespace dlo::kafka {

namespace {

constexpr qint64 markerProbeOffsets = 32;
constexpr qint64 compactionProbeOffsets = 500; //!< of each partition, in each check

void addEveryOffset(DestinationLog::Offsets &offsets, const std::vector<OffsetRange> &ranges)
{
    for (const OffsetRange &range : ranges) {
        for (qint64 offset = range.begin; offset < range.end; ++offset)
            offsets[range.partition] += offset;
    }
}

} // namespace

DestinationLog::DestinationLog(std::shared_ptr<KafkaConnection> kafka, QString topic)
    : m_kafka(std::move(kafka))
    , m_topic(std::move(topic))
{ }

QCoro::Task<Result<void>> DestinationLog::open()
{
    auto configRequest = m_kafka->config(m_topic);
    auto writtenRequest = m_kafka->transport->highWatermarks(m_topic);
    const auto stable = co_await m_kafka->transport->offsets(m_topic);
    const auto written = co_await writtenRequest;
    const auto config = co_await configRequest;
    if (!stable || !written)
        co_return fail(stable ? written.error() : stable.error());
    m_stable = *stable;
    m_written = *written;
    m_isCompacted = config && isCompacted(*config);
    co_return {};
}

qint64 DestinationLog::firstOffset(int partition) const
{
    return size_t(partition) < m_stable.size() ? m_stable[size_t(partition)].begin : 0;
}

qint64 DestinationLog::writtenEnd(int partition) const
{
    return size_t(partition) < m_written.size() ? m_written[size_t(partition)] : 0;
}

QCoro::Task<Result<DestinationLog::Offsets>> DestinationLog::recordsIn(std::vector<OffsetRange> ranges)
{
    constexpr qsizetype stepBytes = qsizetype(4) * 1024 * 1024;
    for (OffsetRange &range : ranges) {
        range.begin = std::max(range.begin, firstOffset(range.partition));
        range.end = std::min(range.end, writtenEnd(range.partition));
    }
    std::erase_if(ranges, [](const OffsetRange &range) { return range.begin >= range.end; });
    Offsets found;
    const auto fetch = m_kafka->transport->fetch(m_topic, ranges);
    for (bool atEnd = ranges.empty(); !atEnd;) {
        const auto step = co_await fetch->next(compactionProbeOffsets, stepBytes);
        if (!step && step.error().kind != ErrorKind::Forbidden)
            co_return fail(step.error());
        addEveryOffset(found, step ? step->unstable : ranges);
        if (!step)
            break;
        for (const Record &record : step->records)
            found[record.partition] += record.offset;
        atEnd = step->atEnd;
    }
    co_return found;
}

QCoro::Task<Result<QMap<int, qint64>>> DestinationLog::lastRecords()
{
    std::vector<OffsetRange> tails;
    for (const OffsetRange &range : m_stable) {
        if (const qint64 end = writtenEnd(range.partition); end > 0)
            tails.push_back({range.partition, end - markerProbeOffsets, end});
    }
    const auto records = co_await recordsIn(tails);
    if (!records)
        co_return fail(records.error());
    QMap<int, qint64> last;
    for (const OffsetRange &tail : tails)
        last[tail.partition] = std::ranges::max(records->value(tail.partition, {tail.end - 1}));
    co_return last;
}

QCoro::Task<Result<QMap<int, qint64>>> DestinationLog::lastRemoved(Offsets offsets)
{
    std::vector<OffsetRange> probes;
    QMap<int, qint64> probedEnds;
    for (const auto &[partition, wanted] : offsets.asKeyValueRange()) {
        if (!m_isCompacted || wanted.isEmpty())
            continue;
        const auto [first, last] = std::ranges::minmax(wanted);
        probedEnds[partition] = std::min(last + 1, first + compactionProbeOffsets);
        probes.push_back({partition, first, probedEnds[partition]});
    }
    const auto records = co_await recordsIn(probes);
    if (!records)
        co_return fail(records.error());
    QMap<int, qint64> removed;
    for (const auto &[partition, wanted] : offsets.asKeyValueRange()) {
        const QList<qint64> present = records->value(partition);
        const qint64 probedEnd = probedEnds.value(partition);
        for (const qint64 offset : std::as_const(wanted)) {
            if (offset < firstOffset(partition) || offset >= writtenEnd(partition)
                || (offset < probedEnd && !present.contains(offset)))
                removed[partition] = std::max(removed.value(partition), offset);
        }
    }
    co_return removed;
}

QCoro::Task<Result<bool>> DestinationLog::hasRecordsFrom(int partition, qint64 offset)
{
    const std::vector<OffsetRange> next{{partition, offset, offset + markerProbeOffsets}};
    const auto records = co_await recordsIn(next);
    co_return records.transform([](const Offsets &found) { return !found.isEmpty(); });
}

} // namespace dlo::kafka
