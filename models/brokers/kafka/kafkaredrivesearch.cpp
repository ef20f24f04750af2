// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/kafkaredrivesearch.h"

#include "brokers/brokerclock.h"
#include "brokers/kafka/kafkacopy.h"
#include "brokers/kafka/topiccensus.h"

#include <QDateTime>
#include <QElapsedTimer>

#include <algorithm>

namespace dlo::kafka {

namespace {

qint64 offsetsIn(const OffsetRange &range)
{
    return range.end - range.begin;
}

//! Cuts the oldest offsets off the longest ranges, until they have about \a most together.
void keepNewest(std::vector<OffsetRange> &ranges, qint64 most)
{
    std::ranges::sort(ranges, {}, offsetsIn);
    for (qint64 left = std::ssize(ranges); OffsetRange & range : ranges) {
        range.begin = std::max(range.begin, range.end - std::max<qint64>(most / left--, 1));
        most -= offsetsIn(range);
    }
}

} // namespace

KafkaRedriveSearch::KafkaRedriveSearch(std::shared_ptr<KafkaConnection> kafka, std::shared_ptr<CopyLogs> logs,
                                       qsizetype messages)
    : m_kafka(std::move(kafka))
    , m_logs(std::move(logs))
    , m_messages(messages)
    , m_timeLeft(longestRead + std::chrono::microseconds(100) * messages)
{ }

QCoro::Task<bool> KafkaRedriveSearch::read(QString queue, Scope scope)
{
    // For so few, only their own partitions are searched in depth.
    constexpr qsizetype fewMessages = 20;
    if (m_messages > fewMessages)
        scope.partitions = {QString()};
    Searched &searched = m_searched[queue];
    if (const auto &before = searched.scope) {
        const bool isEarlier = scope.since < before->since;
        if (!isEarlier && (before->partitions.contains(QString()) || before->partitions.contains(scope.partitions)))
            co_return std::as_const(searched.isComplete);
        // Goes back further than asked, or each batch of a plan that is not sorted by time would need a round trip.
        const EpochMs age = std::max<EpochMs>(0, QDateTime::currentMSecsSinceEpoch() - before->since);
        scope.since = isEarlier ? std::min(scope.since, before->since - age / 4) : before->since;
        scope.partitions.unite(before->partitions);
    }
    searched.scope = std::move(scope);
    m_failures.remove(queue);
    searched.isComplete = co_await search(queue, &searched);
    co_return std::as_const(searched.isComplete);
}

std::vector<RedriveSearch::Copy> KafkaRedriveSearch::candidates(const PushItem &item) const
{
    const auto found = m_searched.find(item.to.queue);
    return found != m_searched.end() && found->second.log ? found->second.log->candidates(item) : std::vector<Copy>();
}

void KafkaRedriveSearch::noteError(const QString &topic, const Error &error)
{
    if (isTransient(error))
        m_failures.insert(topic, error);
}

QCoro::Task<bool> KafkaRedriveSearch::search(QString topic, Searched *searched)
{
    const Scope &scope = *searched->scope;
    const qint64 most = mostRecords + 2 * m_messages;
    auto stretch = co_await stretchSince(topic, scope.since);
    std::shared_ptr<CopyLog> &log = (*m_logs)[topic];
    if (stretch && (!log || !log->isOf(stretch->topicId) || log->size() > 2 * most))
        log = std::make_shared<CopyLog>(stretch->topicId, m_kafka->witness->era({topic, stretch->topicId}));
    searched->log = log; // what the preview has found still counts if the run cannot read
    if (!stretch) {
        noteError(topic, stretch.error());
        co_return false;
    }

    std::vector<OffsetRange> &ranges = stretch->ranges;
    const qint64 wanted = offsetCount(ranges);
    if (wanted > quickToRead && !scope.partitions.contains(QString())) {
        std::erase_if(ranges, [&scope](const OffsetRange &range) {
            return !scope.partitions.contains(QString::number(range.partition));
        });
    }
    keepNewest(ranges, most);
    const bool isRead = co_await readBackwards(topic, ranges, searched->log);
    co_return isRead && stretch->isWhole &&offsetCount(ranges) == wanted
        && !(stretch->isCompacted && searched->log->hasHoles());
}

QCoro::Task<Result<KafkaRedriveSearch::Stretch>> KafkaRedriveSearch::stretchSince(QString topic, EpochMs since)
{
    constexpr EpochMs clockMargin = BrokerClock::assumedSkew; // a copy has the time of its sender's computer
    Transport &transport = *m_kafka->transport;
    auto describing = m_kafka->topic(topic, Freshness::Fresh);
    auto configuring = m_kafka->config(topic);
    auto seeking = transport.offsetsAt(topic, std::max(since, clockMargin) - clockMargin);
    auto counting = transport.highWatermarks(topic);
    auto log = co_await transport.offsets(topic);
    const auto written = co_await counting;
    const auto firsts = co_await seeking;
    const auto config = co_await configuring;
    const auto info = co_await describing;
    const auto isHidden = [&written](const OffsetRange &range) {
        return range.partition < std::ssize(*written) && range.end < (*written)[size_t(range.partition)];
    };
    if (log && written && std::ranges::any_of(*log, isHidden)) // or records have arrived between the two requests
        log = co_await transport.offsets(topic);
    if (!info || !log)
        co_return fail(info ? log.error() : info.error());
    if (!firsts || !written)
        co_return fail(firsts ? written.error() : firsts.error());
    if (info->topic.id.isEmpty()) {
        if (const auto followed = co_await m_kafka->witness->follow(info->topic, *log); !followed)
            co_return fail(followed.error());
    }

    Stretch stretch{.isWhole = std::ranges::none_of(*log, isHidden),
                    .isCompacted = isCompacted(config.value_or(TopicConfig())),
                    .topicId = info->topic.id};
    for (OffsetRange range : *log) {
        qint64 first = range.partition < std::ssize(*firsts) ? (*firsts)[size_t(range.partition)] : range.begin;
        first = first < 0 ? range.end : first;
        // An older record before the range shows that nothing was removed from its start.
        stretch.isWhole = stretch.isWhole && (range.begin == 0 || first > range.begin);
        range.begin = std::max(range.begin, first);
        if (range.begin < range.end)
            stretch.ranges.push_back(range);
    }
    co_return stretch;
}

//! A slice is read from its start, so the first is small: time must not run out before the newest copies. The slices
//! grow, because each costs a few round trips.
QCoro::Task<bool> KafkaRedriveSearch::readBackwards(QString topic, std::vector<OffsetRange> ranges,
                                                    std::shared_ptr<CopyLog> log)
{
    constexpr qint64 firstSlice = 500;
    constexpr qsizetype stepRecords = 2000;
    constexpr qsizetype stepBytes = 4 << 20;
    QElapsedTimer sinceStep; // starts once the connections are made
    for (qint64 most = firstSlice + m_messages;; most = std::min(most * 4, mostRecords)) {
        std::vector<OffsetRange> slice;
        for (const OffsetRange &range : ranges) {
            if (const OffsetRange unread = log->newestUnread(range, most); unread.begin < unread.end)
                slice.push_back(unread);
        }
        if (slice.empty())
            co_return true;
        keepNewest(slice, most);
        const auto fetch = m_kafka->transport->fetch(topic, slice);
        qint64 records = 0;
        for (bool atEnd = false; !atEnd;) {
            if (m_timeLeft.count() <= 0)
                co_return false;
            const auto step = co_await fetch->next(stepRecords, stepBytes);
            if (sinceStep.isValid())
                m_timeLeft -= sinceStep.durationElapsed();
            sinceStep.start();
            if (!step) {
                noteError(topic, step.error());
                co_return false;
            }
            for (const Record &record : step->records)
                log->add(record);
            if (log->topicId().isEmpty() && !step->records.empty()) {
                const Record &last = step->records.back();
                m_kafka->witness->note({.name = topic}, {last.partition, last.offset, last.offset + 1},
                                       {{last.offset, stampOf(last)}});
            }
            if (!step->expired.empty() || !step->unstable.empty())
                co_return false;
            records += std::ssize(step->records);
            atEnd = step->atEnd;
        }
        log->noteRead(slice, records);
    }
}

} // namespace dlo::kafka
