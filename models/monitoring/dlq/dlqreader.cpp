// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/dlq/dlqreader.h"

#include "base/core/job.h"
#include "messages/diagnosis/cause.h"
#include "monitoring/dlq/indexcontext.h"
#include "monitoring/dlq/maskedcauses.h"
#include "messages/groups/maskedgroups.h"

#include <QDateTime>

#include <algorithm>
#include <ranges>
#include <span>

namespace dlo {

namespace {

//! The first \a count messages, if the causes of \a letters depend on healthy samples. For a worker.
std::vector<DeadLetter> lettersForSamples(const std::vector<LetterEntry> &letters, size_t count)
{
    std::vector<DeadLetter> first;
    const auto needsThem = [](const LetterEntry &letter) { return dependsOnSamples(causeOfError(letter.error())); };
    if (std::ranges::any_of(letters, needsThem))
        std::ranges::transform(letters | std::views::take(count), std::back_inserter(first), &LetterEntry::letter);
    return first;
}

bool reachesEarlierFailures(std::span<const FailureRecord> page, const DlqReader &reader, const Capabilities &can)
{
    if (page.empty())
        return false;
    if (!reader.since)
        return reader.known && reader.known->find(page.back().id);
    const auto isUntimed = [&reader](const FailureRecord &record) {
        return !record.hasFailureTime() && (record.leftAt <= 1 || record.leftAt >= *reader.since);
    };
    return std::ranges::any_of(page, isUntimed)
        || (can.newestFirst && !can.readsRanges && page.back().time < *reader.since);
}

//! A range skips old records, and would also skip new ones that have the timestamp of their source.
bool maySkipByTime(const FailureRecords &records)
{
    constexpr size_t checkedRecords = 2000;
    return records.rows.size() >= checkedRecords && std::ranges::all_of(records.rows, [](const FailureRecord &record) {
               return record.timeKind == FailureRecord::Time::Broker;
           });
}

DlqRead::Extent extentOf(const DlqScan::Outcome &scan, const LetterQuery &query, bool reachedEarlier)
{
    using enum DlqRead::Extent;
    const auto &position = scan.report.position;
    if (query.range.states == StateFilter::Handled)
        return Handled;
    // What an open transaction hides comes after the position, so the next read gets it.
    if (position ? scan.unreadable > 0 : scan.hasGaps())
        return Part;
    if (scan.reachedLastPage())
        return position && position->continuesEarlier() ? Newest : Whole;
    return reachedEarlier ? Newest : Part;
}

} // namespace

QCoro::Task<> recordWithCauses(QPointer<IndexContext> context, bool maySample, std::vector<LetterEntry> letters,
                               FailureRecords *records)
{
    if (context && maySample && !letters.empty() && !records->needsSamples()) {
        auto first = co_await onWorker(
            [&letters, count = context->samples.surveySize()] { return lettersForSamples(letters, count); });
        if (context && !first.empty())
            co_await context->samples.prepare(letters.front().queue(), std::move(first));
    }
    if (!context)
        co_return;
    if (context->readObserver && !context->canReadFreely())
        context->readObserver(letters);
    const auto masked = co_await onWorker([&letters, records, decoder = context->letters.decoder(),
                                           masks = context->masks(), tests = context->kindTests()] {
        for (const LetterEntry &letter : letters)
            records->addWithKind(letter, decoder, tests);
        auto byQueue = maskCauses(std::exchange(letters, {}), masks, decoder);
        for (const MaskedCauses &causes : std::as_const(byQueue))
            records->setMaskedTexts(causes.texts);
        return byQueue;
    });
    if (context)
        publishMaskedCauses(context->connection.id, masked);
}

QCoro::Task<DlqReader::Outcome> readDlq(QPointer<Broker> broker, DlqReader reader)
{
    const Capabilities can = broker ? broker->info().capabilities : Capabilities();
    DlqRead read{.queue = reader.query.queue.value_or(QString()), .startedAt = QDateTime::currentMSecsSinceEpoch()};
    const auto begin = [&](ReadAhead ahead) {
        return std::make_unique<DlqScan>(
            broker, DlqScan::Request{.query = reader.query, .ahead = ahead, .budget = reader.budget});
    };
    auto scan = begin(ReadAhead::None);
    bool reachedEarlier = false;
    while (auto letters = co_await scan->nextEntries()) {
        const size_t before = read.records.rows.size();
        co_await reader.record(*std::move(letters), &read.records);
        reachedEarlier = reachesEarlierFailures(std::span(read.records.rows).subspan(before), reader, can);
        if (reachedEarlier || scan->outcome().end != DlqScan::End::NotReached)
            break;
        if (reader.since && can.readsRanges && !reader.query.range.since && maySkipByTime(read.records)) {
            reader.query.range.since = reader.since;
            read.records = {};
            scan = begin(ReadAhead::Allowed);
        }
    }
    const DlqScan::Outcome &scanned = scan->outcome();
    read.extent = extentOf(scanned, reader.query, reachedEarlier);
    if (reader.query.range.isDefault()) {
        read.position = scanned.report.position;
        read.isOfOtherLog = read.position && !reader.query.after.isEmpty() && !read.position->continuesEarlier();
    }
    const qint64 usual = can.reading == ReadEffect::Audited ? DlqReader::maxAuditedMessages : DlqReader::maxMessages;
    const double cost = std::max(double(scanned.read + scanned.unreadable) / double(usual),
                                 double(scanned.bytes) / DlqReader::maxBytes);
    co_return {std::move(read), scanned, cost};
}

} // namespace dlo
