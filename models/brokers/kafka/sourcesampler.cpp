// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/sourcesampler.h"

#include "base/core/job.h"
#include "brokers/kafka/kafkagroups.h"
#include "brokers/kafka/kafkaletter.h"

#include <QSet>

#include <map>
#include <ranges>
#include <set>

namespace dlo::kafka {

namespace {

constexpr qint64 sampledRecords = 200; //!< at one place of a source topic
constexpr int sampledTopics = 8;
constexpr qint64 comparedDeadLetters = 5000; //!< read to recognise the failed records of a sample
constexpr qsizetype sampledBytes = qsizetype(16) * 1024 * 1024; //!< of each read

//! Up to the commit of the group that \a failed names, or else the lowest of all groups; at least up to a failure.
std::vector<OffsetRange> passedRanges(std::vector<OffsetRange> ranges, const std::vector<GroupInfo> &groups,
                                      const std::vector<DeadLetter> &failed)
{
    const QString &name = failed.front().failedGroup();
    QMap<int, qint64> passed;
    for (const GroupInfo &group : groups) {
        if (name.isEmpty() ? isConsoleConsumer(group.name) : group.name != name)
            continue;
        for (const auto &[partition, offset] : committedOffsets(group, failed.front().sourceQueue).asKeyValueRange())
            passed.insert(partition, std::min(offset, passed.value(partition, offset)));
    }
    for (const DeadLetter &letter : failed) {
        if (const auto position = sourcePositionOf(letter))
            passed.insert(position->first, std::max(position->second, passed.value(position->first)));
    }
    for (OffsetRange &range : ranges)
        range.end = std::min(range.end, passed.value(range.partition));
    std::erase_if(ranges, [](const OffsetRange &range) { return range.begin >= range.end; });
    return ranges;
}

//! The part of each range around the first of \a failed, or else its end.
std::vector<OffsetRange> rangesToSample(std::vector<OffsetRange> ranges, const std::vector<DeadLetter> &failed)
{
    constexpr std::size_t mostPartitions = 8;
    QMap<int, qint64> firstFailed;
    for (const DeadLetter &letter : failed) {
        if (const auto position = sourcePositionOf(letter)) {
            const auto [partition, offset] = *position;
            firstFailed.insert(partition, std::min(offset, firstFailed.value(partition, offset)));
        }
    }
    std::ranges::stable_partition(ranges,
                                  [&](const OffsetRange &range) { return firstFailed.contains(range.partition); });
    ranges.resize(std::min(ranges.size(), mostPartitions));
    for (OffsetRange &range : ranges) {
        const qint64 share = sampledRecords / std::ssize(ranges);
        const qint64 middle = std::clamp(firstFailed.value(range.partition, range.end), range.begin, range.end);
        range.begin = std::max(range.begin, std::min(middle - share / 2, range.end - share));
        range.end = std::min(range.end, range.begin + share);
    }
    return ranges;
}

//! Fetched::atEnd is false if it stopped at sampledBytes.
QCoro::Task<Result<Fetched>> fetchSampled(std::shared_ptr<KafkaConnection> kafka, QString topic,
                                          std::vector<OffsetRange> ranges)
{
    constexpr qsizetype stepRecords = 1000;
    Fetched all{.atEnd = ranges.empty()};
    const auto fetch = all.atEnd ? nullptr : kafka->transport->fetch(topic, ranges);
    for (qsizetype bytes = 0; !all.atEnd && bytes < sampledBytes;) {
        auto step = co_await fetch->next(stepRecords, sampledBytes / 4);
        if (!step)
            co_return step;
        all.atEnd = step->atEnd;
        for (Record &record : step->records) {
            bytes += record.value.value_or(QByteArray()).size();
            all.records.push_back(std::move(record));
        }
    }
    co_return all;
}

//! About \a most records from \a since on, handled ones too. Fetched::atEnd is false if there are more.
QCoro::Task<Result<Fetched>> fetchFailures(std::shared_ptr<KafkaConnection> kafka, QString dlq, EpochMs since,
                                           qint64 most)
{
    constexpr EpochMs clockSkew = 60'000;
    auto listing = kafka->transport->offsets(dlq);
    const auto firsts = co_await kafka->transport->offsetsAt(dlq, std::max(since, clockSkew) - clockSkew);
    auto ranges = co_await listing;
    if (!ranges || !firsts)
        co_return fail(ranges ? firsts.error() : ranges.error());
    for (auto [range, first] : std::views::zip(*ranges, *firsts))
        range.begin = first < 0 ? range.end : first;
    std::erase_if(*ranges, [](const OffsetRange &range) { return range.begin >= range.end; });
    std::vector<OffsetRange> limited = *ranges;
    for (OffsetRange &range : limited)
        range.end = std::min(range.end, range.begin + 1 + most / std::ssize(limited));
    auto fetched = co_await fetchSampled(kafka, dlq, limited);
    if (fetched && limited != *ranges)
        fetched->atEnd = false;
    co_return fetched;
}

//! The dead letters that may be from \a topic. For a worker.
std::vector<DeadLetter> failuresOfTopic(const Fetched &failures, const QString &topic, const LetterContext &dlq)
{
    std::vector<DeadLetter> letters;
    for (const Record &record : failures.records) {
        if (DeadLetter letter = toLetter(record, dlq); letter.sourceQueue.isEmpty() || letter.sourceQueue == topic)
            letters.push_back(std::move(letter));
    }
    return letters;
}

//! A failed record is recognised by its offset or by its payload. For a worker.
std::vector<DeadLetter> samplesWithout(const Fetched &failures, const std::vector<Record> &records,
                                       const QString &topic, const LetterContext &dlq)
{
    std::map<int, std::set<qint64>> failed;
    QSet<QByteArray> payloads;
    for (const DeadLetter &letter : failuresOfTopic(failures, topic, dlq)) {
        if (const auto position = sourcePositionOf(letter))
            failed[position->first].insert(position->second);
        const auto original = dlq.rules.mayBeWrapped(letter)
            ? dlq.rules.read(letter.headers, letter.payload.view()).wrapped
            : std::nullopt;
        payloads.insert(original ? original->payload : letter.payload.bytes());
    }
    for (const Record &record : records) {
        if (record.value && payloads.contains(*record.value))
            failed[record.partition].insert(record.offset);
    }
    std::vector<DeadLetter> samples;
    for (const Record &record : records) {
        const std::set<qint64> &offsets = failed[record.partition];
        // Beyond the last failure that was read, a record may be among those that were not.
        const bool isDecided = failures.atEnd || offsets.upper_bound(record.offset) != offsets.end();
        if (!record.value || !isDecided || offsets.contains(record.offset))
            continue;
        DeadLetter sample{
            .address = {.queue = dlq.topic.name}, .sourceQueue = topic, .payload = Slice::of(*record.value)};
        for (const RecordHeader &header : record.headers)
            sample.headers.push_back({QString::fromUtf8(header.name), rowtype::bytes, header.value});
        samples.push_back(std::move(sample));
    }
    return samples;
}

struct SampledTopic
{
    std::shared_ptr<KafkaConnection> kafka = nullptr;
    LetterContext dlq = {};
    QString name = {};
    std::vector<OffsetRange> passed = {}; //!< by the consumer
};

QCoro::Task<Result<std::vector<DeadLetter>>> sampleRanges(SampledTopic topic, std::vector<OffsetRange> ranges)
{
    const auto fetched = co_await fetchSampled(topic.kafka, topic.name, ranges);
    if (!fetched || fetched->records.empty())
        co_return fetched.transform([](const Fetched &) { return std::vector<DeadLetter>(); });
    const EpochMs since = std::ranges::min_element(fetched->records, {}, &Record::timestamp)->timestamp.value_or(0);
    const auto failures = co_await fetchFailures(topic.kafka, topic.dlq.topic.name, since, comparedDeadLetters);
    if (!failures)
        co_return fail(failures.error());
    co_return co_await onWorker(samplesWithout, *failures, fetched->records, topic.name, topic.dlq);
}

//! Around \a failed. In a long run of failures, the newest records or those before the oldest dead letters.
QCoro::Task<std::vector<DeadLetter>> sampleTopic(SampledTopic topic, std::vector<DeadLetter> failed)
{
    constexpr std::size_t enough = 20;
    enum class Place : std::uint8_t
    {
        Listed,
        Newest,
        Oldest
    };
    std::vector<DeadLetter> best;
    std::vector<std::vector<OffsetRange>> tried;
    for (const Place place : std::array{Place::Listed, Place::Newest, Place::Oldest}) {
        if (place == Place::Newest)
            failed.clear();
        if (place == Place::Oldest) {
            const auto oldest = co_await fetchFailures(topic.kafka, topic.dlq.topic.name, 0, sampledRecords);
            failed = co_await onWorker(failuresOfTopic, oldest.value_or(Fetched()), topic.name, topic.dlq);
        }
        const auto ranges = rangesToSample(topic.passed, failed);
        if (std::ranges::contains(tried, ranges))
            continue;
        tried.push_back(ranges);
        const auto samples = co_await sampleRanges(topic, ranges);
        if (samples && samples->size() > best.size())
            best = *samples;
        if (!samples || best.size() >= enough || std::ranges::is_permutation(ranges, topic.passed))
            break;
    }
    co_return best;
}

} // namespace

QCoro::Task<std::vector<DeadLetter>> SourceSampler::sample(std::vector<DeadLetter> failed)
{
    const auto kafka = m_kafka; // this object may be destroyed meanwhile
    const LetterContext dlq{.topic = {.name = failed.front().address.queue}, .rules = kafka->failureRules()};
    std::map<QString, std::vector<DeadLetter>> bySource;
    for (DeadLetter &letter : failed) {
        if (const QString source = letter.sourceQueue; !source.isEmpty() && source != dlq.topic.name)
            bySource[source].push_back(std::move(letter));
    }
    std::vector<DeadLetter> samples;
    std::optional<std::vector<GroupInfo>> groups;
    for (const auto &[topic, letters] : bySource | std::views::take(sampledTopics)) {
        const auto partitions = co_await kafka->transport->offsets(topic);
        if (!partitions)
            continue;
        if (!groups)
            groups = (co_await kafka->transport->groups()).value_or(std::vector<GroupInfo>());
        const SampledTopic source{kafka, dlq, topic, passedRanges(*partitions, *groups, letters)};
        auto healthy = co_await sampleTopic(source, letters);
        std::ranges::move(healthy, std::back_inserter(samples));
    }
    co_return samples;
}

} // namespace dlo::kafka
