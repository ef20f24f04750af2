// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/topichistory.h"

#include "base/core/job.h"
#include "brokers/dlqscan.h"
#include "brokers/kafka/kafkaconnection.h"
#include "brokers/kafka/kafkacopy.h"
#include "brokers/kafka/kafkaletter.h"
#include "brokers/kafka/kafkareader.h"

#include <QSet>

#include <algorithm>

namespace dlo::kafka {

namespace {

//! Records of one topic: by their positions, or by their contents where a dead letter names no position.
class FailedRecords
{
public:
    using Counts = QHash<size_t, int>; //!< by content

    void add(const DeadLetter &letter, const QString &topic)
    {
        if (const auto position = sourcePositionOf(letter); position && letter.origin().queue == topic) {
            m_positions.insert(*position);
            return;
        }
        const Header *key = findRecordRow(letter.headers, keyRow);
        ++m_contents[contentOf(key ? key->value : std::nullopt, letter.payload.view())];
        m_earliestUnplaced = std::min(m_earliestUnplaced, letter.enqueuedAt.value_or(letter.failedAt.value_or(0)));
    }

    //! A dead letter without a position stands for one record, so this counts it in \a used.
    bool take(const Record &record, Counts &used) const
    {
        if (m_positions.contains({record.partition, record.offset}))
            return true;
        const size_t content = m_contents.isEmpty() ? 0 : contentOf(record.key, record.value.value_or(QByteArray()));
        if (used.value(content) >= m_contents.value(content))
            return false;
        ++used[content];
        return true;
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
    Counts m_contents;
    EpochMs m_earliestUnplaced = std::numeric_limits<EpochMs>::max();
};

//! What a read looks for.
struct HistoryScope
{
    FailedRecords originals = {};
    QSet<QByteArray> keys = {};
    bool hasKeyless = false; //!< so any record may matter
    QSet<QString> dlqs = {};

    static HistoryScope of(const SourceHistory::Request &request)
    {
        HistoryScope scope;
        for (std::size_t at = 0; at < request.failedCount && !request.stop.stop_requested(); ++at) {
            const DeadLetter letter = request.failed(at);
            scope.originals.add(letter, request.queue);
            if (letter.isLogRecord())
                scope.dlqs.insert(letter.address.queue);
            if (const Header *key = findRecordRow(letter.headers, keyRow); key && key->value)
                scope.keys.insert(*key->value);
            else
                scope.hasKeyless = true;
        }
        return scope;
    }

    [[nodiscard]] bool isOther(const Record &record) const
    {
        return !hasKeyless && !(record.key && keys.contains(*record.key));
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

//! A record that failed and was not redriven has not been processed. What cannot be read counts as processed.
QCoro::Task<FailedRecords> unprocessedRecords(std::shared_ptr<KafkaConnection> kafka, QString topic,
                                              const HistoryScope *scope, std::stop_token stop)
{
    if (scope->dlqs.isEmpty())
        co_return scope->originals;
    FailedRecords failed;
    const auto open
        = [&kafka](const LetterQuery &query, ReadAhead ahead) { return makeReader(kafka, query, ahead, {}); };
    const auto visit = [&](const DeadLetter &letter) {
        if (letter.handling.state != HandledState::Redriven
            && (letter.sourceQueue.isEmpty() || letter.sourceQueue == topic))
            failed.add(letter, topic);
    };
    for (const QString &dlq : scope->dlqs) {
        DlqScan scan(open,
                     {.query = {.queue = dlq, .range = {.states = StateFilter::All}},
                      .ahead = ReadAhead::Allowed,
                      .isWanted = [stop] { return !stop.stop_requested(); }});
        std::ignore = co_await scan.forEach(visit);
    }
    co_return failed;
}

std::vector<SourceEvent> eventsOf(std::vector<Record> records, const FailedRecords &failed, FailedRecords::Counts &used,
                                  const DeadLetter &example)
{
    std::vector<SourceEvent> events;
    for (Record &record : records) {
        SourceEvent &event = events.emplace_back();
        event.rank = record.offset;
        event.hasFailed = failed.take(record, used);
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

QCoro::Task<SourceHistory::Outcome> TopicHistory::read(Request request)
{
    constexpr qsizetype stepRecords = 2000;
    constexpr qsizetype stepBytes = 4 << 20;
    const auto kafka = m_kafka; // this object may be destroyed meanwhile
    const auto config = co_await kafka->config(request.queue, Freshness::Cached);
    const HistoryScope scope = co_await onWorker([&request] { return HistoryScope::of(request); });
    const auto ranges = co_await rangesSince(kafka, request.queue, &scope.originals);
    Outcome outcome{.isComplete = ranges && ranges->empty(),
                    .isCompacted = config && isCompacted(*config),
                    .hasFailed = !ranges && isTransient(ranges.error())};
    if (!ranges || outcome.isComplete)
        co_return outcome;
    const auto fetch = kafka->transport->fetch(request.queue, *ranges);
    std::optional<FailedRecords> unprocessed; // the DLQ is read only for a record that is no original
    FailedRecords::Counts used;
    while (!outcome.isComplete && !request.stop.stop_requested()) {
        auto step = co_await fetch->next(stepRecords, stepBytes);
        if (!step) {
            outcome.hasFailed = isTransient(step.error());
            outcome.hasGivenUp = step.error().kind != ErrorKind::Forbidden; // reading the source is optional
            break;
        }
        request.progressed(std::ssize(step->records));
        std::erase_if(step->records, [&scope](const Record &each) { return scope.isOther(each); });
        const auto isOriginal
            = [&scope, tried = used](const Record &each) mutable { return scope.originals.take(each, tried); };
        if (!unprocessed && !std::ranges::all_of(step->records, isOriginal))
            unprocessed = co_await unprocessedRecords(kafka, request.queue, &scope, request.stop);
        co_await onWorker([&] {
            request.take(eventsOf(std::move(step->records), unprocessed ? *unprocessed : scope.originals, used,
                                  request.failed(0)));
        });
        outcome.isComplete = step->atEnd;
    }
    co_return outcome;
}

} // namespace dlo::kafka
