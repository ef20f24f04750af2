// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/letterwindow.h"

#include "base/core/job.h"
#include "brokers/kafka/kafkaconnection.h"
#include "brokers/kafka/sourcecomparison.h"

#include <algorithm>

namespace dlo::kafka {

namespace {

constexpr qsizetype windowStepRecords = 2048;
constexpr qsizetype windowStepBytes = qsizetype(4) * 1024 * 1024;

qint64 memoryAsLetter(const Record &record)
{
    constexpr qint64 perHeader = sizeof(Header) + 32;
    qint64 bytes = qint64(sizeof(DeadLetter)) + (record.key ? record.key->size() : 0)
        + (record.value ? record.value->size() : 0);
    for (const RecordHeader &header : record.headers)
        bytes += perHeader + (header.value ? header.value->size() : 0);
    return bytes;
}

bool isWantedRecord(const Record &record, const ReadRange &wanted, const TopicMarks &marks)
{
    if (wanted.since && (!record.timestamp || *record.timestamp < *wanted.since))
        return false;
    if (wanted.until && (!record.timestamp || *record.timestamp >= *wanted.until))
        return false;
    return wanted.states == StateFilter::All
        || marks.contains(record.partition, record.offset) == (wanted.states == StateFilter::Handled);
}

std::vector<Record> toCompare(const std::vector<Record> &records, const WindowRequest &request)
{
    std::vector<Record> chosen;
    std::ranges::copy_if(records, std::back_inserter(chosen), [&request](const Record &record) {
        return !request.mostOpen && needsSourceComparison(record)
            && isWantedRecord(record, request.wanted, request.log.marks);
    });
    return chosen;
}

using WindowParts = std::map<int, LetterWindow::Part>;

//! Adds \a records to \a parts.
WindowParts withRecords(WindowParts parts, std::vector<Record> records, const LetterContext &context,
                        const WindowRequest &request)
{
    const ReadRange &wanted = request.wanted;
    const TopicMarks &marks = request.log.marks;
    std::map<int, std::vector<Record>> partitions;
    for (Record &record : records) {
        LetterWindow::Part &part = parts[record.partition];
        part.records.push_back({record.offset, stampOf(record)});
        part.bytes += memoryAsLetter(record);
        if (!marks.contains(record.partition, record.offset) && part.open++ == 0 && record.timestamp)
            part.firstOpen = {record.offset, *record.timestamp};
        if (!request.mostOpen && isWantedRecord(record, wanted, marks))
            partitions[record.partition].push_back(std::move(record));
    }
    for (auto &[partition, kept] : partitions) {
        std::vector<Handling> states;
        if (wanted.states != StateFilter::Open) {
            states.reserve(kept.size());
            for (const Record &record : kept)
                states.push_back(marks.handling(partition, record.offset));
        }
        parts[partition].chunks.push_back(toBlock(std::move(kept), context, std::move(states)));
    }
    return parts;
}

bool isWindowFull(const WindowParts &parts, const WindowRequest &request)
{
    qint64 bytes = 0;
    qint64 open = 0;
    for (const auto &[partition, part] : parts) {
        bytes += part.bytes;
        open += part.open;
    }
    return request.mostOpen ? open >= request.mostOpen || request.deadline.hasExpired() : bytes > request.mostBytes;
}

void noteWindow(KafkaConnection &connection, const WindowRequest &request, LetterWindow &window, const Fetched &last)
{
    TopicCensus &census = connection.census[request.log.topic.name];
    for (OffsetRange range : request.ranges) {
        const LetterWindow::Part &part = window.partitions[range.partition];
        if (!last.atEnd || std::ranges::contains(last.unstable, range.partition, &OffsetRange::partition))
            range.end = part.records.empty() ? range.begin : part.records.back().offset + 1;
        census.note(range, part.records);
        connection.witness->note(request.log.topic, range, part.records);
        const auto known = census.firstOpen.constFind(range.partition);
        if (part.firstOpen && (known == census.firstOpen.cend() || *known > *part.firstOpen))
            census.firstOpen.insert(range.partition, *part.firstOpen);
    }
}

} // namespace

QCoro::Task<Result<LetterWindow>> readWindow(std::shared_ptr<KafkaConnection> connection, WindowRequest request,
                                             std::weak_ptr<const void> owner)
{
    const TopicLog &log = request.log;
    LetterContext context{log.topic, retentionMs(log.config), connection->failureRules(), usesAppendTime(log.config)};
    auto fetch = connection->transport->fetch(log.topic.name, request.ranges);
    LetterWindow window;
    auto step = co_await fetch->next(windowStepRecords, windowStepBytes);
    while (step && !owner.expired()) {
        std::optional<QCoro::Task<Result<Fetched>>> next; // runs while the worker builds this step's letters
        if (!step->atEnd && !isWindowFull(window.partitions, request))
            next = fetch->next(windowStepRecords, windowStepBytes);
        if (!step->records.empty()) {
            auto rows = co_await compareWithSources(connection->transport, toCompare(step->records, request), context);
            if (!rows)
                co_return fail(rows.error());
            context.sourceRows = *std::move(rows);
            window.partitions = co_await onWorker(
                [parts = std::move(window.partitions), records = std::move(step->records), context, request] mutable {
                    return withRecords(std::move(parts), std::move(records), context, request);
                });
        }
        if (!next)
            break;
        step = co_await std::move(*next);
    }
    if (owner.expired())
        co_return fail(closedError());
    window.isTooLarge = step && !step->atEnd;
    if (window.isTooLarge && !request.mostOpen)
        co_return window;
    fetch.reset();
    // A recreated topic may look like a truncated or missing one.
    if (!step && step.error().kind != ErrorKind::Conflict && step.error().kind != ErrorKind::NotFound)
        co_return fail(step.error());
    if (const auto same = co_await confirmTopic(connection, log.topic); !same)
        co_return fail(same.error());
    if (!step)
        co_return fail(step.error());

    for (const OffsetRange &range : step->expired)
        window.expired += range.end - range.begin - log.marks.count(range);
    for (const OffsetRange &range : step->unstable)
        window.unstable += range.end - range.begin;
    // These records must not vouch for older ones that the log has lost since it was opened.
    if (!log.era.expired()) {
        if (const auto confirmed = co_await connection->witness->confirm(log.topic, log.partitions); !confirmed)
            co_return fail(confirmed.error());
    }
    if (!log.era.expired())
        noteWindow(*connection, request, window, *step);
    else if (log.topic.id.isEmpty()) // then nothing else shows that it was recreated
        co_return fail({.kind = ErrorKind::Conflict, .code = errors::recreatedInRead, .serverText = log.topic.name});
    co_return window;
}

} // namespace dlo::kafka
