// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/kafkacopy.h"
#include "brokers/kafka/kafkaletter.h"
#include "brokers/kafka/kafkaredrivesearch.h"
#include "brokers/kafka/kafkasender.h"
#include "base/core/errorcode.h"

#include <QCoroTimer>
#include <QDateTime>
#include <QDeadlineTimer>

#include <algorithm>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace dlo::kafka {

namespace {

//! For a clock that was corrected, and for the clocks of several brokers.
constexpr EpochMs scanClockMargin = 60'000;
constexpr std::chrono::minutes scanTimeLimit{5};
constexpr qsizetype scanStepRecords = 2000;
constexpr qsizetype scanStepBytes = 4 << 20;

using ScanRanges = std::vector<OffsetRange>;

//! Passes each record to \a take, and returns the last step.
QCoro::Task<Result<Fetched>> visitRecords(std::shared_ptr<KafkaConnection> kafka, QString topic, ScanRanges ranges,
                                          std::function<void(const Record &)> take)
{
    std::erase_if(ranges, [](const OffsetRange &range) { return range.begin >= range.end; });
    if (ranges.empty())
        co_return Fetched{.atEnd = true};
    const auto fetch = kafka->transport->fetch(topic, std::move(ranges));
    for (const QDeadlineTimer limit(scanTimeLimit); !limit.hasExpired();) {
        auto step = co_await fetch->next(scanStepRecords, scanStepBytes);
        if (step)
            std::ranges::for_each(step->records, take);
        if (!step || step->atEnd)
            co_return step;
    }
    co_return fail({.kind = ErrorKind::Timeout, .code = ErrorCode::ListTooLong});
}

/*! \a time as the broker's clock had it, at the earliest. That clock is now past the topic's newest record, which
    bounds how far it is behind ours. */
QCoro::Task<Result<EpochMs>> byBrokerClock(std::shared_ptr<KafkaConnection> kafka, QString topic, ScanRanges log,
                                           EpochMs time)
{
    constexpr qint64 tail = 4; // the last offsets may be transaction markers
    for (OffsetRange &range : log)
        range.begin = std::max(range.begin, range.end - tail);
    EpochMs newest = 0;
    const std::function<void(const Record &)> take
        = [&newest](const Record &record) { newest = std::max(newest, record.timestamp.value_or(0)); };
    if (const auto read = co_await visitRecords(kafka, topic, log, take); !read)
        co_return fail(read.error());
    co_return time - std::max<EpochMs>(0, QDateTime::currentMSecsSinceEpoch() - newest);
}

//! The readable offsets. Waits briefly for transactions that are open now, and notes in \a scan those that stay open.
QCoro::Task<Result<ScanRanges>> stableLog(std::shared_ptr<KafkaConnection> kafka, QString topic, CopyScan *scan)
{
    constexpr int tries = 5;
    const auto ends = co_await kafka->transport->highWatermarks(topic);
    if (!ends)
        co_return fail(ends.error());
    for (int attempt = 1;; ++attempt) {
        auto log = co_await kafka->transport->offsets(topic);
        if (!log)
            co_return log;
        scan->gaps.clear();
        for (std::size_t i = 0; i < std::min(log->size(), ends->size()); ++i) {
            if ((*log)[i].end < (*ends)[i])
                scan->gaps.insert(QString::number(i), CopyScan::Gap::Hidden);
        }
        if (scan->gaps.isEmpty() || attempt == tries)
            co_return log;
        co_await QCoro::sleepFor(100ms);
    }
}

void noteCopy(CopyScan &scan, const QString &topic, const Record &record)
{
    QString id;
    EpochMs sentAt = 0;
    for (const RecordHeader &header : record.headers) {
        if (QLatin1StringView(header.name) == redriveIdHeader)
            id = QString::fromUtf8(header.value.value_or(QByteArray()));
        else if (QLatin1StringView(header.name) == redrivenAtHeader)
            sentAt = header.value.value_or(QByteArray()).toLongLong();
    }
    if (!id.isEmpty())
        scan.copies[id].append({sentAt, copyId(topic, record.partition, record.offset)});
}

QCoro::Task<Result<CopyScan>> scanForCopies(std::shared_ptr<KafkaConnection> kafka, QString topic, EpochMs since)
{
    CopyScan scan;
    const auto log = co_await stableLog(kafka, topic, &scan);
    if (!log)
        co_return fail(log.error());
    // What cannot be looked up is taken to be the worse case.
    const TopicConfig config = (co_await kafka->config(topic, Freshness::Fresh)).value_or(TopicConfig());
    Result<EpochMs> from = since;
    if (config.value(u"message.timestamp.type"_s) != "CreateTime"_L1)
        from = co_await byBrokerClock(kafka, topic, *log, since);
    if (!from)
        co_return fail(from.error());
    const auto firsts = co_await kafka->transport->offsetsAt(topic, std::max<EpochMs>(0, *from - scanClockMargin));
    if (!firsts)
        co_return fail(firsts.error());

    const auto retention = retentionMs(config);
    const bool mayHaveExpired = retention && QDateTime::currentMSecsSinceEpoch() - since >= *retention;
    const auto noteGap = [&scan](int partition, CopyScan::Gap gap) {
        if (!scan.gaps.contains(QString::number(partition)))
            scan.gaps.insert(QString::number(partition), gap);
    };
    ScanRanges ranges = *log;
    for (std::size_t i = 0; i < ranges.size(); ++i) {
        OffsetRange &range = ranges[i];
        qint64 first = i < firsts->size() ? (*firsts)[i] : range.begin;
        first = first < 0 ? range.end : std::min(first, range.end);
        // An older record just before the range shows that nothing was removed from its start.
        if (range.begin > 0 && (first <= range.begin || mayHaveExpired))
            noteGap(range.partition, CopyScan::Gap::Removed);
        range.begin = std::max(range.begin, first - 1);
    }
    QHash<int, qint64> counts;
    const std::function<void(const Record &)> take = [&](const Record &record) {
        ++counts[record.partition];
        noteCopy(scan, topic, record);
    };
    const auto last = co_await visitRecords(kafka, topic, ranges, take);
    if (!last)
        co_return fail(last.error());
    for (const OffsetRange &range : last->unstable)
        noteGap(range.partition, CopyScan::Gap::Hidden);
    for (const OffsetRange &range : last->expired)
        noteGap(range.partition, CopyScan::Gap::Removed);
    const bool mayCompact = isCompacted(config) || !config.contains(u"cleanup.policy"_s);
    for (const OffsetRange &range : ranges) {
        if (mayCompact && counts.value(range.partition) < range.end - range.begin)
            noteGap(range.partition, CopyScan::Gap::Removed);
    }
    co_return scan;
}

/*! A lone broker has only to work off its request queue. With replicas, a record stays invisible until a stalled
    follower leaves the in-sync set: at most 1.5 times replica.lag.time.max.ms, which is 30 s by default. */
QCoro::Task<Result<std::chrono::milliseconds>> settleTimeOf(std::shared_ptr<KafkaConnection> kafka)
{
    const auto cluster = co_await kafka->transport->cluster();
    if (!cluster)
        co_return fail(cluster.error());
    co_return std::chrono::milliseconds(cluster->brokers.size() == 1 ? 3s : 45s);
}

class KafkaCopyFinder final : public CopyFinder
{
public:
    explicit KafkaCopyFinder(std::shared_ptr<KafkaConnection> kafka)
        : m_kafka(std::move(kafka))
    { }

    [[nodiscard]] EpochMs earliestTime(EpochMs sentAt, const std::vector<Header> &headers) const override
    {
        const auto record = toRecord({}, headers);
        return std::min(sentAt, record ? record->timestamp.value_or(sentAt) : sentAt);
    }
    QCoro::Task<Result<CopyScan>> scan(QString queue, EpochMs since) override
    {
        return scanForCopies(m_kafka, std::move(queue), since);
    }
    QCoro::Task<Result<std::chrono::milliseconds>> settleTime() override { return settleTimeOf(m_kafka); }
    //! A shared ledger also knows which records were reopened in order to be sent again.
    [[nodiscard]] std::shared_ptr<RedriveSearch> searchRedrives(qsizetype messages) override
    {
        if (!m_kafka->ledgerTopic.isEmpty())
            return nullptr;
        return std::make_shared<KafkaRedriveSearch>(m_kafka, m_logs, messages);
    }

private:
    std::shared_ptr<KafkaConnection> m_kafka;
    std::shared_ptr<CopyLogs> m_logs = std::make_shared<CopyLogs>();
};

} // namespace

std::unique_ptr<CopyFinder> makeCopyFinder(std::shared_ptr<KafkaConnection> kafka)
{
    return std::make_unique<KafkaCopyFinder>(std::move(kafka));
}

} // namespace dlo::kafka
