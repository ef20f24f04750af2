// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "letters/groups/failurecounts.h"

#include "letters/groups/chunks.h"

#include <algorithm>
#include <array>
#include <limits>
#include <numeric>

namespace dlo {

namespace {

constexpr EpochMs timeNotKnown = std::numeric_limits<EpochMs>::min();
constexpr EpochMs furthest = 8'640'000'000'000'000; // what ECMAScript calls a time; beyond it is none
constexpr size_t countsBetweenLooks = 256; // letters

constexpr EpochMs second = 1000;
constexpr EpochMs minute = 60 * second;
constexpr EpochMs hour = 60 * minute;
constexpr EpochMs day = 24 * hour;
constexpr std::array widths{second, 2 * second, 5 * second, 10 * second, 15 * second, 30 * second,
                            minute, 2 * minute, 5 * minute, 10 * minute, 15 * minute, 30 * minute,
                            hour,   2 * hour,   3 * hour,   6 * hour,    12 * hour,   day};

//! The whole number of times that \a step goes into \a value, downwards also below zero.
EpochMs floorDiv(EpochMs value, EpochMs step)
{
    return value / step - (value % step < 0 ? 1 : 0);
}

EpochMs bucketsBetween(EpochMs first, EpochMs last, EpochMs width)
{
    return floorDiv(last, width) - floorDiv(first, width) + 1;
}

EpochMs widthFor(EpochMs first, EpochMs last)
{
    constexpr auto most = EpochMs(FailureCounts::mostBuckets);
    const auto fits = [&](EpochMs width) { return bucketsBetween(first, last, width) <= most; };
    const auto *const found = std::ranges::find_if(widths, fits);
    if (found != widths.end())
        return *found;
    EpochMs days = (last - first) / day / most + 1;
    while (!fits(days * day))
        ++days;
    return days * day;
}

struct Times
{
    EpochMs first = std::numeric_limits<EpochMs>::max();
    EpochMs last = std::numeric_limits<EpochMs>::min();
    qint64 letters = 0;
    qint64 unknown = 0;
};

//! Writes when each failed, and tells the ends.
Times readTimes(const LetterSnapshot &snapshot, const Chunk &chunk, std::vector<EpochMs> &failedAt,
                const std::atomic_bool &cancelled)
{
    Times times;
    for (size_t row = chunk.from; row < chunk.to; ++row) {
        if (row % countsBetweenLooks == 0 && cancelled)
            return times;
        const LetterEntry &letter = (*snapshot.letters)[row];
        if (!snapshot.has(letter))
            continue;
        const auto at = snapshot.usesSendTime ? letter.ageFrom() : letter.failureTime();
        if (!at || *at < -furthest || *at > furthest) {
            ++times.unknown;
            continue;
        }
        failedAt[row] = *at;
        ++times.letters;
        times.first = std::min(times.first, *at);
        times.last = std::max(times.last, *at);
    }
    return times;
}

} // namespace

size_t FailureCounts::bucketAt(EpochMs at) const
{
    if (counts.empty() || at < from)
        return 0;
    return std::min(size_t((at - from) / width), counts.size() - 1);
}

qint64 FailureCounts::count(size_t first, size_t last) const
{
    const size_t end = std::min(last + 1, counts.size());
    return first >= end ? 0 : std::accumulate(counts.begin() + qsizetype(first), counts.begin() + qsizetype(end), 0LL);
}

std::optional<FailureCounts> countFailures(const LetterSnapshot &snapshot, QThreadPool &pool,
                                           const std::atomic_bool &cancelled)
{
    const auto chunks = chunksOf(snapshot.letters->size(), pool);
    std::vector<EpochMs> failedAt(snapshot.letters->size(), timeNotKnown);
    std::vector<Times> parts(chunks.size());
    forEachChunk(pool, chunks,
                 [&](const Chunk &chunk) { parts[chunk.number] = readTimes(snapshot, chunk, failedAt, cancelled); });
    if (cancelled)
        return std::nullopt;
    FailureCounts result;
    Times all;
    for (const Times &part : parts) {
        all.first = std::min(all.first, part.first);
        all.last = std::max(all.last, part.last);
        result.letters += part.letters;
        result.unknown += part.unknown;
    }
    if (result.letters == 0)
        return result;
    result.width = widthFor(all.first, all.last);
    result.from = floorDiv(all.first, result.width) * result.width;
    result.counts.resize(size_t(bucketsBetween(all.first, all.last, result.width)));
    for (const EpochMs at : failedAt) {
        if (at != timeNotKnown)
            ++result.counts[result.bucketAt(at)];
    }
    return result;
}

} // namespace dlo
