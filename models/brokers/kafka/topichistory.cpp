// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/topichistory.h"

#include "brokers/dlqscan.h"
#include "brokers/kafka/kafkaconnection.h"
#include "brokers/kafka/kafkacopy.h"
#include "brokers/kafka/kafkaletter.h"
#include "brokers/kafka/kafkareader.h"

#include <QCoroFuture>
#include <QDeadlineTimer>
#include <QSet>
#include <QtConcurrentRun>

#include <algorithm>

namespace dlo::kafka {

namespace {

//! Records of one topic: by their positions, or by their contents where a dead letter names no position.
class FailedRecords
{
public:
    void add(const DeadLetter &letter, const QString &topic)
    {
        const MessageOrigin origin = letter.origin();
        if (origin.queue == topic && !origin.partition.isEmpty() && !origin.position.isEmpty()) {
            m_positions.insert({origin.partition.toInt(), origin.position.toLongLong()});
            return;
        }
        const Header *key = findRecordRow(letter.headers, keyRow);
        ++m_contents[contentOf(key ? key->value : std::nullopt, letter.payload.view())];
        m_earliestUnplaced = std::min(m_earliestUnplaced, letter.enqueuedAt.value_or(letter.failedAt.value_or(0)));
    }

    //! A dead letter without a position stands for one record, so this uses it up.
    bool take(const Record &record)
    {
        if (m_positions.contains({record.partition, record.offset}))
            return true;
        return !m_contents.isEmpty() && m_contents[contentOf(record.key, record.value.value_or(QByteArray()))]-- > 0;
    }

    [[nodiscard]] const QSet<std::pair<int, qint64>> &positions() const { return m_positions; }
    [[nodiscard]] std::optional<EpochMs> earliestUnplaced() const
    {
        return m_contents.isEmpty() ? std::nullopt : std::optional(m_earliestUnplaced);
    }

private:
    static size_t contentOf(const std::optional<QByteArray> &key, QByteArrayView value)
    {
        return qHashMulti(0, key.value_or(QByteArray()), value);
    }

    QSet<std::pair<int, qint64>> m_positions;
    QHash<size_t, int> m_contents;
    EpochMs m_earliestUnplaced = std::numeric_limits<EpochMs>::max();
};

//! What a read looks for.
struct HistoryScope
{
    FailedRecords originals = {};
    QSet<QByteArray> keys = {};
    bool hasKeyless = false; //!< so any record may matter
    QSet<QString> dlqs = {};

    static HistoryScope of(const std::vector<DeadLetter> &failed, const QString &topic)
    {
        HistoryScope scope;
        for (const DeadLetter &letter : failed) {
            scope.originals.add(letter, topic);
            if (letter.isLogRecord())
                scope.dlqs.insert(letter.address.queue);
            if (const Header *key = findRecordRow(letter.headers, keyRow); key && key->value)
                scope.keys.insert(*key->value);
            else
                scope.hasKeyless = true;
        }
        return scope;
    }
};

QCoro::Task<Result<std::vector<OffsetRange>>> rangesSince(std::shared_ptr<KafkaConnection> kafka, QString topic,
                                                          const FailedRecords *originals)
{
    constexpr EpochMs usualLag = 600'000; // between a record and its failure
    QHash<int, qint64> firsts;
    for (const auto &[partition, offset] : originals->positions())
        firsts.insert(partition, std::min(firsts.value(partition, offset), offset));
    auto listing = kafka->transport->offsets(topic);
    if (const auto earliest = originals->earliestUnplaced()) {
        const auto byTime = co_await kafka->transport->offsetsAt(topic, std::max<EpochMs>(0, *earliest - usualLag));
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

//! Fetched::atEnd is false after an error or at a limit.
QCoro::Task<Fetched> fetchHistory(std::shared_ptr<KafkaConnection> kafka, QString topic, const HistoryScope *scope)
{
    constexpr qint64 mostRead = 500'000;
    constexpr std::size_t mostKept = 50'000;
    constexpr qsizetype mostKeptBytes = 64 << 20;
    constexpr qsizetype stepRecords = 2000;
    constexpr qsizetype stepBytes = 4 << 20;
    const auto ranges = co_await rangesSince(kafka, topic, &scope->originals);
    Fetched kept{.atEnd = ranges && ranges->empty()};
    if (!ranges || kept.atEnd)
        co_return kept;
    const auto fetch = kafka->transport->fetch(topic, *ranges);
    QDeadlineTimer limit(QDeadlineTimer::Forever); // starts once the connections are made
    qsizetype bytes = 0;
    for (qint64 read = 0; !kept.atEnd && !limit.hasExpired() && read < mostRead && kept.records.size() < mostKept
         && bytes < mostKeptBytes;) {
        auto step = co_await fetch->next(stepRecords, stepBytes);
        if (!step)
            break;
        if (limit.isForever())
            limit.setRemainingTime(std::chrono::seconds(3));
        read += std::ssize(step->records);
        kept.atEnd = step->atEnd;
        for (Record &record : step->records) {
            if (!scope->hasKeyless && !(record.key && scope->keys.contains(*record.key)))
                continue;
            bytes += record.value.value_or(QByteArray()).size();
            kept.records.push_back(std::move(record));
        }
    }
    co_return kept;
}

//! A record that failed and was not redriven has not been processed. What cannot be read in time counts as processed.
QCoro::Task<FailedRecords> unprocessedRecords(std::shared_ptr<KafkaConnection> kafka, QString topic, QSet<QString> dlqs)
{
    FailedRecords failed;
    const QDeadlineTimer limit(std::chrono::seconds(5));
    const auto open
        = [&kafka](const LetterQuery &query, ReadAhead ahead) { return makeReader(kafka, query, ahead, {}); };
    const auto visit = [&](const DeadLetter &letter) {
        if (letter.handling.state != HandledState::Redriven
            && (letter.sourceQueue.isEmpty() || letter.sourceQueue == topic))
            failed.add(letter, topic);
    };
    for (const QString &dlq : std::as_const(dlqs)) {
        DlqScan scan(open,
                     {.query = {.queue = dlq, .range = {.states = StateFilter::All}},
                      .ahead = ReadAhead::Allowed,
                      .budget = {.deadline = limit}});
        std::ignore = co_await scan.forEach(visit);
    }
    co_return failed;
}

std::vector<SourceEvent> eventsOf(std::vector<Record> records, FailedRecords failed, const DeadLetter &example)
{
    std::vector<SourceEvent> events;
    for (Record &record : records) {
        SourceEvent &event = events.emplace_back();
        event.hasFailed = failed.take(record);
        DeadLetter &message = event.message;
        message = {.address = {.queue = example.address.queue, .partition = QString::number(record.partition)},
                   .enqueuedAt = record.timestamp,
                   .sourceQueue = example.sourceQueue,
                   .sequence = QString::number(record.offset),
                   .payload = Slice::of(std::move(record.value).value_or(QByteArray()))};
        for (const RecordHeader &header : record.headers)
            message.headers.push_back({QString::fromUtf8(header.name), rowtype::bytes, header.value});
        if (record.key)
            message.headers.push_back({keyRow, rowtype::record, record.key});
        event.isCopy = findHeader(message.headers, redriveIdHeader) != nullptr;
    }
    return events;
}

} // namespace

QCoro::Task<SourceEvents> TopicHistory::read(QString topic, Failed failed)
{
    const auto kafka = m_kafka; // this object may be destroyed meanwhile
    const auto config = co_await kafka->config(topic, Freshness::Cached);
    auto scoping = QtConcurrent::run([&] { return HistoryScope::of(*failed, topic); });
    const HistoryScope scope = co_await qCoro(scoping).takeResult();
    Fetched kept = co_await fetchHistory(kafka, topic, &scope);
    FailedRecords unprocessed = scope.originals;
    const auto isOriginal = [originals = scope.originals](const Record &each) mutable { return originals.take(each); };
    if (!std::ranges::all_of(kept.records, isOriginal))
        unprocessed = co_await unprocessedRecords(kafka, topic, scope.dlqs);
    auto converting
        = QtConcurrent::run([&] { return eventsOf(std::move(kept.records), unprocessed, failed->front()); });
    auto events = co_await qCoro(converting).takeResult();
    co_return SourceEvents{std::move(events), kept.atEnd, config && isCompacted(*config)};
}

} // namespace dlo::kafka
