// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/topicposition.h"

#include "brokers/kafka/kafkaconnection.h"

#include <QIODevice>

#include <utility>

namespace dlo::kafka {

namespace {

constexpr char positionLayout = 1; //!< the first byte of a token

} // namespace

TopicPosition::TopicPosition(TopicLog log, std::vector<LastSeen> seen, TopicCensus census, bool continuesEarlier)
    : m_log(std::move(log))
    , m_seen(std::move(seen))
    , m_census(std::move(census))
    , m_continuesEarlier(continuesEarlier)
{ }

QByteArray TopicPosition::token() const
{
    if (mayHaveLostRecords())
        return {1, ~positionLayout}; // a position in no log
    QHash<int, qint64> ends;
    for (const OffsetRange &range : m_log.partitions)
        ends.insert(range.partition, range.end);
    QByteArray bytes;
    QDataStream stream(&bytes, QIODevice::WriteOnly);
    stream << qint8(positionLayout) << m_log.topic.id << ends << qint32(m_seen.size());
    for (const LastSeen &last : m_seen)
        stream << last.range.partition << last.range.begin << last.range.end << last.stamp;
    m_census.save(stream);
    return bytes;
}

QCoro::Task<std::optional<QHash<int, qint64>>> TopicPosition::endsOf(std::shared_ptr<KafkaConnection> connection,
                                                                     QByteArray token, TopicLog log,
                                                                     bool restoresCensus)
{
    if (!token.startsWith(positionLayout))
        co_return std::nullopt;
    QDataStream stream(token.sliced(1));
    QString topicId;
    QHash<int, qint64> ends;
    qint32 count = 0;
    stream >> topicId >> ends >> count;
    std::vector<LastSeen> seen(std::size_t(std::clamp<qsizetype>(count, 0, ends.size())));
    for (LastSeen &last : seen)
        stream >> last.range.partition >> last.range.begin >> last.range.end >> last.stamp;
    const auto isShorter = [&ends](const OffsetRange &range) { return range.end < ends.value(range.partition); };
    if (stream.status() != QDataStream::Ok || topicId != log.topic.id || ends.size() > std::ssize(log.partitions)
        || std::ranges::any_of(log.partitions, isShorter))
        co_return std::nullopt;
    // Without an ID, only a record shows that the offsets to skip are those of the same topic.
    const auto skipsRecords = [&ends](const OffsetRange &range) { return range.begin < ends.value(range.partition); };
    const auto isEvidence = [&log](const LastSeen &last) {
        const auto range = std::ranges::find(log.partitions, last.range.partition, &OffsetRange::partition);
        return last.stamp != 0 && range != log.partitions.end() && range->begin <= last.range.begin;
    };
    if (topicId.isEmpty() && std::ranges::any_of(log.partitions, skipsRecords)
        && std::ranges::none_of(seen, isEvidence))
        co_return std::nullopt;
    const auto isIntact = co_await connection->witness->stillHas(log.topic, log.partitions, std::move(seen));
    if (!isIntact.value_or(false) || log.era.expired())
        co_return std::nullopt;
    if (restoresCensus) {
        TopicCensus &census = connection->census[log.topic.name];
        census.restore(stream);
        census.follow(log.era, log.partitions);
    }
    co_return ends;
}

std::optional<Handling> TopicPosition::stateOf(int partition, qint64 offset) const
{
    if (partition < 0 || partition >= std::ssize(m_log.partitions)
        || offset < m_log.partitions[size_t(partition)].begin)
        return std::nullopt;
    return m_log.marks.handling(partition, offset);
}

} // namespace dlo::kafka
