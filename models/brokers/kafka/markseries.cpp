// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/markseries.h"

#include <algorithm>
#include <functional>

namespace dlo::kafka {

namespace {

constexpr QChar seriesSeparator = u'@'; // in no topic name and no topic ID

enum class SeriesOwner : std::uint8_t
{
    ThisTopic,
    AnotherTopic,
    Unknown
};

//! For each partition with marks within \a log: a range that begins at the lowest, and is as long as they are many.
std::vector<OffsetRange> extentOfMarks(const TopicMarks &marks, const std::vector<OffsetRange> &log)
{
    std::vector<OffsetRange> extent;
    for (const OffsetRange &range : log) {
        if (const auto lowest = marks.offsets(range, 1); !lowest.empty())
            extent.push_back({range.partition, lowest.front(), lowest.front() + marks.count(range)});
    }
    return extent;
}

/*! Moves the beginning of \a unchecked up to the lowest mark whose record has to be read, or to its end if the
    partition has no more to say. True: it has a marked record. A gap, as after compaction, proves nothing. */
bool hasLowestMarkedRecord(const LogWitness &witness, const TopicRef &topic, const TopicMarks &marks,
                           OffsetRange &unchecked)
{
    for (auto next = marks.offsets(unchecked, 1); !next.empty(); next = marks.offsets(unchecked, 1)) {
        unchecked.begin = next.front();
        const auto record = witness.known(topic, unchecked.partition, unchecked.begin);
        if (!record)
            return false;
        if (*record != 0 && mayBeSameRecord(*record, marks.stamp(unchecked.partition, unchecked.begin)))
            return true;
        unchecked.begin = *record == 0 ? unchecked.begin + 1 : unchecked.end;
    }
    unchecked.begin = unchecked.end;
    return false;
}

QCoro::Task<Result<SeriesOwner>> findSeriesOwner(std::shared_ptr<LogWitness> witness, TopicRef topic,
                                                 std::vector<OffsetRange> log, TopicMarks marks)
{
    constexpr qint64 longestRead = 32'768; // offsets
    std::vector<OffsetRange> previous;
    for (qint64 length = 1;; length = std::min(8 * length, longestRead)) {
        std::vector<OffsetRange> ranges;
        for (OffsetRange &range : log) {
            if (hasLowestMarkedRecord(*witness, topic, marks, range))
                co_return SeriesOwner::ThisTopic;
            if (range.begin < range.end)
                ranges.push_back({range.partition, range.begin, std::min(range.end, range.begin + length)});
        }
        if (ranges.empty())
            co_return SeriesOwner::AnotherTopic;
        // Without progress, the topic cannot be read.
        if (std::exchange(previous, log) == log)
            co_return SeriesOwner::Unknown;
        if (const auto read = co_await witness->read(topic, std::move(ranges)); !read)
            co_return fail(read.error());
    }
}

} // namespace

QString MarkSeries::prefixOf(const QString &topic)
{
    return topic + seriesSeparator;
}

QString MarkSeries::topicOf(const QString &log)
{
    return log.first(std::max<qsizetype>(log.indexOf(seriesSeparator), 0));
}

void MarkSeries::follow(const LogWitness::Era &era)
{
    if (m_era.expired()) {
        *this = {};
        m_era = era;
    }
}

QCoro::Task<Result<QStringList>> MarkSeries::identify(std::shared_ptr<LogWitness> witness, TopicRef topic,
                                                      std::vector<OffsetRange> log, QMap<QString, TopicMarks> all)
{
    const QStringList names = all.keys();
    for (LogWitness::Era era; era.expired();) { // again if the topic is replaced meanwhile
        era = witness->era(topic);
        follow(era);
        for (const QString &name : names) {
            if (m_own.contains(name))
                continue;
            const auto extent = extentOfMarks(all.value(name), log);
            if (extent.empty() || m_foreign.value(name) == extent)
                continue;
            const auto owner = co_await findSeriesOwner(witness, topic, log, all.value(name));
            if (!owner)
                co_return fail(owner.error());
            if (era.expired())
                break;
            m_foreign.remove(name);
            if (*owner == SeriesOwner::AnotherTopic)
                m_foreign.insert(name, extent);
            else if (*owner == SeriesOwner::ThisTopic && !m_own.contains(name))
                m_own.append(name);
        }
    }
    std::ranges::sort(m_own, std::greater(), [&](const QString &name) {
        const TopicMarks marks = all.value(name);
        qint64 count = 0;
        for (const OffsetRange &range : log)
            count += marks.count(range);
        return std::pair(count, name);
    });
    co_return std::as_const(m_own);
}

QString MarkSeries::choose(LogWitness &witness, const RecordRef &record, const QStringList &taken)
{
    follow(witness.era(record.topic));
    const auto newName = [&] {
        QString name = prefixOf(record.topic.name)
            + QStringLiteral("%1-%2-%3").arg(record.stamp, 0, 16).arg(record.partition).arg(record.offset);
        while (taken.contains(name) || m_own.contains(name) || name == m_unconfirmed)
            name += u'+';
        return name;
    };
    const Stamp there = witness.known(record.topic, record.partition, record.offset).value_or(0);
    if (there == 0 || !mayBeSameRecord(there, record.stamp)) {
        if (m_unconfirmed.isEmpty() || m_own.contains(m_unconfirmed))
            m_unconfirmed = newName();
        return m_unconfirmed;
    }
    if (m_own.isEmpty())
        m_own.append(newName());
    return m_own.constFirst();
}

} // namespace dlo::kafka
