// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/kafka/sourcecomparison.h"

#include "base/core/job.h"
#include "brokers/failures/writerencoding.h"

#include <algorithm>
#include <map>
#include <tuple>

namespace dlo::kafka {

namespace {

//! Dead letters by the partition and offset of their source record.
using BySourcePosition = std::multimap<std::pair<int, qint64>, Record>;
//! By source topic, group, whether the value may be encoded, and its type. A writer treats such records alike.
using ByWriter = std::map<std::tuple<QString, QString, bool, std::optional<QByteArray>>, BySourcePosition>;

std::optional<QByteArray> lastHeaderOf(const Record &record, QLatin1StringView name)
{
    const auto found
        = std::ranges::find(record.headers.rbegin(), record.headers.rend(), QByteArrayView(name), &RecordHeader::name);
    return found == record.headers.rend() ? std::nullopt : found->value;
}

bool mayBeEncodedPart(const std::optional<QByteArray> &part)
{
    return part && failures::mayBeWriterEncoded(*part);
}

//! Which parts only the source record can tell about, as the value of failures::sourceMissingRow.
QByteArray undecidedParts(const Record &letter)
{
    QByteArrayList parts;
    const auto type = lastHeaderOf(letter, failures::springTypeHeader);
    if (mayBeEncodedPart(letter.value) && (type == "[B" || type == "java.lang.String"))
        parts += "value";
    // Kafka has serializers of its own for the JDK's types.
    const QByteArray keyType = lastHeaderOf(letter, failures::springKeyTypeHeader).value_or(QByteArray());
    if (letter.key && (keyType == "[B" || keyType.startsWith("java.lang.") || keyType == "java.util.UUID"))
        parts += "key";
    return parts.join(',');
}

ByWriter byWriter(const std::vector<Record> &records, const LetterContext &context)
{
    ByWriter writers;
    for (const Record &record : records) {
        const DeadLetter letter = toLetter(record, context);
        if (const auto position = sourcePositionOf(letter)) {
            const bool hasValue = mayBeEncodedPart(record.value);
            const auto type = hasValue ? lastHeaderOf(record, failures::springTypeHeader) : std::nullopt;
            writers[{letter.sourceQueue, letter.statedGroup, hasValue, type}].emplace(*position, record);
        }
    }
    return writers;
}

//! For each partition, the first of \a wanted and those close behind it.
std::vector<OffsetRange> nextSourceRanges(const BySourcePosition &wanted, qint64 longest)
{
    std::vector<OffsetRange> ranges;
    for (const auto &[position, record] : wanted) {
        const auto [partition, offset] = position;
        if (ranges.empty() || ranges.back().partition != partition)
            ranges.push_back({partition, offset, offset + 1});
        else if (offset < ranges.back().begin + longest)
            ranges.back().end = offset + 1;
    }
    return ranges;
}

struct SourceMatches
{
    SourceRows rows = {};
    bool hasUnchanged = false;
};

std::vector<Header> sourceRowsOf(const Record &letter, const Record &source)
{
    const auto addedTo = [&](const std::optional<QByteArray> Record::*part) {
        return letter.*part && source.*part ? failures::addedEncodings(*(letter.*part), *(source.*part)) : QByteArray();
    };
    std::vector<Header> rows;
    const auto add = [&rows](QLatin1StringView name, const std::optional<QByteArray> &value) {
        if (value)
            rows.push_back({name, rowtype::origin, value});
    };
    const QByteArray added = addedTo(&Record::value);
    if (!added.isEmpty()) {
        add(failures::addedEncodingsRow, added);
        add(failures::sourceTypeRow, lastHeaderOf(source, failures::springTypeHeader));
    }
    // A key of any type may have been written as JSON. Then only the value shows that this is the source record.
    const bool isReserialized = (!added.isEmpty() || letter.value == source.value) && letter.key != source.key
        && lastHeaderOf(letter, failures::springKeyTypeHeader);
    if (source.key && (isReserialized || !addedTo(&Record::key).isEmpty())) {
        add(failures::sourceKeyRow, source.key);
        add(failures::sourceKeyTypeRow, lastHeaderOf(source, failures::springKeyTypeHeader));
    }
    return rows;
}

SourceMatches matchSources(const BySourcePosition &letters, const std::vector<Record> &sources)
{
    SourceMatches matches;
    for (const Record &source : sources) {
        const auto [first, end] = letters.equal_range({source.partition, source.offset});
        for (const auto &[position, letter] : std::ranges::subrange(first, end)) {
            if (auto rows = sourceRowsOf(letter, source); !rows.empty())
                matches.rows.emplace(std::pair(letter.partition, letter.offset), std::move(rows));
            else if (mayBeEncodedPart(letter.value) ? letter.value == source.value : letter.key == source.key)
                matches.hasUnchanged = true;
        }
    }
    return matches;
}

//! Trying again would give the same.
Result<SourceMatches> matchesDespite(const Error &error, SourceMatches matches)
{
    const bool lasts
        = error.kind == ErrorKind::Forbidden || error.kind == ErrorKind::NotFound || error.kind == ErrorKind::Conflict;
    return lasts ? Result<SourceMatches>(std::move(matches)) : fail(error);
}

QCoro::Task<Result<SourceMatches>> compareOfWriter(std::shared_ptr<Transport> transport, QString topic,
                                                   BySourcePosition wanted)
{
    constexpr qint64 longestRange = 500;
    const auto log = co_await transport->offsets(topic);
    if (!log)
        co_return matchesDespite(log.error(), {});
    const auto isIn = [](const std::vector<OffsetRange> &ranges, std::pair<int, qint64> position) {
        const auto range = std::ranges::find(ranges, position.first, &OffsetRange::partition);
        return range != ranges.end() && position.second >= range->begin && position.second < range->end;
    };
    std::erase_if(wanted, [&](const auto &each) { return !isIn(*log, each.first); });

    SourceMatches all;
    while (!wanted.empty() && !all.hasUnchanged) {
        const auto ranges = nextSourceRanges(wanted, all.rows.empty() ? 1 : longestRange);
        auto sources = co_await transport->fetchFew(topic, ranges);
        if (!sources)
            co_return matchesDespite(sources.error(), std::move(all));
        auto matches = co_await onWorker(matchSources, wanted, *std::move(sources));
        all.rows.merge(matches.rows);
        all.hasUnchanged = all.rows.empty() && matches.hasUnchanged; // its producer sends strings
        std::erase_if(wanted, [&](const auto &each) { return isIn(ranges, each.first); });
    }
    co_return all;
}

} // namespace

QCoro::Task<Result<SourceRows>> compareWithSources(std::shared_ptr<Transport> transport, std::vector<Record> records,
                                                   LetterContext context)
{
    SourceRows rows;
    if (records.empty())
        co_return rows;
    auto writers = co_await onWorker(byWriter, std::move(records), std::move(context));
    for (const auto &[writer, letters] : writers) {
        auto found = co_await compareOfWriter(transport, std::get<0>(writer), letters);
        if (!found)
            co_return fail(found.error());
        rows.merge(found->rows);
        for (const auto &[position, letter] : letters) {
            const QByteArray parts = found->hasUnchanged ? QByteArray() : undecidedParts(letter);
            if (!parts.isEmpty())
                rows.try_emplace({letter.partition, letter.offset},
                                 std::vector<Header>{{failures::sourceMissingRow, rowtype::origin, parts}});
        }
    }
    co_return rows;
}

bool needsSourceComparison(const Record &record)
{
    return !record.headers.empty()
        && (mayBeEncodedPart(record.value) || mayBeEncodedPart(record.key)
            || lastHeaderOf(record, failures::springKeyTypeHeader));
}

} // namespace dlo::kafka
