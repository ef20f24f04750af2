// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/keyhistory.h"

#include "brokers/kafka/kafkaletter.h"

#include <QDeadlineTimer>

#include <algorithm>

namespace dlo::kafka {

namespace {

size_t contentHash(QByteArrayView key, QByteArrayView value)
{
    constexpr qsizetype quickToHash = 65'536;
    return qHashMulti(0, key, value.size(), value.left(quickToHash));
}

//! Keeps the newest part of each range, so that they have about \a most records together. False if any was cut.
bool limitRanges(std::vector<OffsetRange> &ranges, qint64 most)
{
    qint64 total = 0;
    for (const OffsetRange &range : ranges)
        total += range.end - range.begin;
    if (total <= most)
        return true;
    for (OffsetRange &range : ranges)
        range.begin = range.end - 1 - qint64(double(range.end - range.begin - 1) * double(most) / double(total));
    return false;
}

} // namespace

void KeyHistory::addCopy(quint32 row, QByteArrayView key, QByteArrayView uneditedValue, const Original &original)
{
    const Copy &copy = m_copies.emplace_back(row, qHash(key), contentHash(key, uneditedValue), original);
    m_keys.insert(copy.key);
    if (original.offset >= 0)
        m_positions.insert({original.partition, original.offset});
    else
        m_unplaced[copy.content].time = std::max(m_unplaced[copy.content].time, original.time);
}

QCoro::Task<Result<std::vector<OffsetRange>>> KeyHistory::rangesSinceOriginals(std::shared_ptr<KafkaConnection> kafka,
                                                                               QString topic) const
{
    constexpr EpochMs usualLag = 600'000; // between a record and its failure
    QHash<int, qint64> firsts;
    for (const auto &[partition, offset] : m_positions)
        firsts.insert(partition, std::min(firsts.value(partition, offset), offset));
    auto listing = kafka->transport->offsets(topic);
    if (!m_unplaced.isEmpty()) {
        const EpochMs earliest = std::ranges::min(m_unplaced, {}, &Original::time).time.value_or(0);
        const auto byTime = co_await kafka->transport->offsetsAt(topic, std::max<EpochMs>(0, earliest - usualLag));
        if (!byTime)
            co_return fail(byTime.error());
        for (int partition = 0; const qint64 offset : *byTime) {
            if (offset >= 0)
                firsts.insert(partition, std::min(firsts.value(partition, offset), offset));
            ++partition;
        }
    }
    auto ranges = co_await listing;
    if (!ranges)
        co_return ranges;
    for (OffsetRange &range : *ranges)
        range.begin = std::max(range.begin, firsts.value(range.partition, range.end));
    std::erase_if(*ranges, [](const OffsetRange &range) { return range.begin >= range.end; });
    co_return ranges;
}

QCoro::Task<bool> KeyHistory::read(std::shared_ptr<KafkaConnection> kafka, QString topic)
{
    constexpr qint64 mostRecords = 50'000;
    constexpr qsizetype stepRecords = 2000;
    constexpr qsizetype stepBytes = 4 << 20;
    auto ranges = co_await rangesSinceOriginals(kafka, topic);
    if (!ranges || ranges->empty())
        co_return ranges.has_value();
    const bool isWhole = limitRanges(*ranges, mostRecords);
    const auto fetch = kafka->transport->fetch(topic, *ranges);
    std::optional<QDeadlineTimer> limit; // starts once the connections are made
    while (!limit || !limit->hasExpired()) {
        const auto step = co_await fetch->next(stepRecords, stepBytes);
        if (!step)
            co_return false;
        for (const Record &record : step->records)
            addRecord(record);
        if (step->atEnd)
            co_return isWhole;
        if (!limit)
            limit.emplace(std::chrono::seconds(3));
    }
    co_return false;
}

void KeyHistory::addRecord(const Record &record)
{
    constexpr size_t sampleSize = 500;
    const auto isRedriveId
        = [](const RecordHeader &header) { return QLatin1StringView(header.name) == redriveIdHeader; };
    if (!record.key)
        return;
    const bool isRedriven = std::ranges::any_of(record.headers, isRedriveId);
    if (!isRedriven && m_placedKeys.size() < sampleSize && !record.key->isEmpty())
        m_placedKeys.emplace_back(QByteArray(record.key->constData(), record.key->size()), record.partition);
    const size_t key = qHash(QByteArrayView(*record.key));
    if (isRedriven && m_keys.contains(key))
        m_redriven.insert({record.partition, record.offset});
    if (!m_keys.contains(key) || m_positions.contains({record.partition, record.offset}))
        return;
    const size_t content = contentHash(*record.key, record.value.value_or(QByteArray()));
    const auto original = m_unplaced.find(content);
    if (original != m_unplaced.end() && (!original->time || record.timestamp <= original->time))
        *original = {record.partition, record.offset, original->time};
    else
        m_others.push_back({key, content, {record.partition, record.offset, record.timestamp}});
}

void KeyHistory::addFailed(const DeadLetter &letter, const QString &topic)
{
    const MessageOrigin origin = letter.origin();
    const auto key = std::ranges::find(letter.headers, recordKeyRow, &Header::name);
    if (!letter.sourceQueue.isEmpty() && letter.sourceQueue != topic)
        return;
    if (!origin.partition.isEmpty() && !origin.position.isEmpty()) {
        m_positions.insert({origin.partition.toInt(), origin.position.toLongLong()});
    } else if (key != letter.headers.end() && key->value) {
        if (const size_t content = contentHash(*key->value, letter.payload.view()); !m_unplaced.contains(content))
            ++m_failedContents[content];
    }
}

Finding::Rows KeyHistory::superseded() const
{
    // An earlier copy is newer only than another copy. Otherwise its own original has been compared.
    QHash<std::pair<size_t, bool>, Original> latestByKey; // and by whether copies count
    for (auto failed = m_failedContents; const auto &[key, content, place] : m_others) {
        if (m_positions.contains({place.partition, place.offset})
            || (failed.contains(content) && failed[content]-- > 0))
            continue;
        for (const bool withCopies : {true, false}) {
            Original &latest = latestByKey[{key, withCopies}];
            if ((withCopies || !m_redriven.contains({place.partition, place.offset}))
                && (latest.partition == place.partition || latest.time <= place.time))
                latest = place;
        }
    }
    Finding::Rows rows;
    for (const Copy &copy : m_copies) {
        const Original original = copy.original.offset >= 0 ? copy.original : m_unplaced.value(copy.content);
        const Original latest
            = latestByKey.value({copy.key, m_redriven.contains({original.partition, original.offset})});
        const bool isNewer = original.partition == latest.partition ? latest.offset > original.offset
                                                                    : original.time && latest.time > original.time;
        if (isNewer)
            rows.push_back(copy.row);
    }
    return rows;
}

std::optional<bool> KeyHistory::follows(Partitioner partitioner, int partitions) const
{
    if (m_placedKeys.empty())
        return std::nullopt;
    const auto misplaced = std::ranges::count_if(m_placedKeys, [&](const auto &placed) {
        return predictedPartition(partitioner, placed.first, partitions) != placed.second;
    });
    return misplaced * 4 <= std::ssize(m_placedKeys); // some may be from before partitions were added
}

} // namespace dlo::kafka
