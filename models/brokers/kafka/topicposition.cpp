// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/topicposition.h"

#include <QIODevice>

#include <utility>

namespace dlo::kafka {

TopicPosition::TopicPosition(TopicLog log, TopicCensus census, bool continuesEarlier)
    : m_log(std::move(log))
    , m_census(std::move(census))
    , m_continuesEarlier(continuesEarlier)
{ }

QByteArray TopicPosition::token() const
{
    QHash<int, qint64> ends;
    for (const OffsetRange &range : m_log.partitions)
        ends.insert(range.partition, range.end);
    QByteArray bytes;
    QDataStream stream(&bytes, QIODevice::WriteOnly);
    stream << m_log.topic.id << ends;
    m_census.save(stream);
    return bytes;
}

std::optional<QHash<int, qint64>> TopicPosition::endsOf(const QByteArray &token, const TopicLog &log,
                                                        TopicCensus *census)
{
    QDataStream stream(token);
    QString topicId;
    QHash<int, qint64> ends;
    stream >> topicId >> ends;
    const auto isShorter = [&ends](const OffsetRange &range) { return range.end < ends.value(range.partition); };
    if (stream.status() != QDataStream::Ok || topicId != log.topic.id || ends.size() > std::ssize(log.partitions)
        || std::ranges::any_of(log.partitions, isShorter))
        return std::nullopt;
    if (census) {
        census->restore(stream);
        census->follow(log.topic.id, log.partitions);
    }
    return ends;
}

std::optional<Handling> TopicPosition::stateOf(int partition, qint64 offset) const
{
    if (partition < 0 || partition >= std::ssize(m_log.partitions)
        || offset < m_log.partitions[size_t(partition)].begin)
        return std::nullopt;
    return m_log.marks.handling(partition, offset);
}

} // namespace dlo::kafka
