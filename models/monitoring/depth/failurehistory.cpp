// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/failurehistory.h"

#include <QHash>

#include <algorithm>
#include <span>

namespace dlo {

namespace {

constexpr std::array causeTimes{&CauseHistory::arrivals,     &CauseHistory::departures,   &CauseHistory::lastSeen,
                                &CauseHistory::foundMissing, &CauseHistory::untimedFound, &CauseHistory::untimedGone};

void mergeSortedTimes(std::vector<EpochMs> &times, const std::vector<EpochMs> &more)
{
    const auto middle = times.insert(times.end(), more.begin(), more.end());
    std::ranges::inplace_merge(times, middle);
}

} // namespace

qint64 timesUpTo(const std::vector<EpochMs> &times, EpochMs until)
{
    return std::ranges::upper_bound(times, until) - times.begin();
}

qint64 CauseHistory::depthAt(EpochMs time) const
{
    return timesUpTo(arrivals, time) - timesUpTo(departures, time);
}

qint64 CauseHistory::doubtfulAt(EpochMs time) const
{
    return timesUpTo(lastSeen, time) - timesUpTo(foundMissing, time);
}

CauseHistory CauseHistory::sumOf(const std::vector<const CauseHistory *> &parts)
{
    CauseHistory sum;
    for (const CauseHistory *part : parts)
        sum.count += part->count;
    for (const auto times : causeTimes) {
        for (const CauseHistory *part : parts)
            std::ranges::copy(part->*times, std::back_inserter(sum.*times));
        if (parts.size() > 1)
            std::ranges::stable_sort(sum.*times); // which is quick for sorted stretches
    }
    return sum;
}

qint64 CauseHistory::arrivedBetween(EpochMs after, EpochMs until) const
{
    return std::max<qint64>(0, timesUpTo(arrivals, until) - timesUpTo(arrivals, after));
}

qint64 FailureHistory::count() const
{
    qint64 sum = 0;
    for (const CauseHistory &cause : causes)
        sum += cause.count;
    return sum;
}

qint64 FailureHistory::depthAt(EpochMs time) const
{
    qint64 sum = 0;
    for (const CauseHistory &cause : causes)
        sum += cause.depthAt(time);
    return sum;
}

qint64 FailureHistory::arrivedAfter(EpochMs time) const
{
    qint64 sum = 0;
    for (const CauseHistory &cause : causes)
        sum += cause.arrivedBetween(time, std::numeric_limits<EpochMs>::max()); // the broker's clock may be ahead
    return sum;
}

qint64 FailureHistory::removedAfter(EpochMs time) const
{
    return std::ssize(ownRemovals) - timesUpTo(ownRemovals, time);
}

void FailureHistory::add(const FailureHistory &other)
{
    readAt = std::max(readAt, other.readAt);
    isComplete = isComplete && other.isComplete;
    if (other.causes.empty())
        return;
    if (other.count() > 0)
        oldest = count() > 0 ? std::min(oldest, other.oldest) : other.oldest;
    untimed += other.untimed;
    mergeSortedTimes(expiries, other.expiries);
    QHash<QByteArray, const CauseHistory *> unmatched;
    for (const CauseHistory &cause : other.causes)
        unmatched.insert(cause.key, &cause);
    for (CauseHistory &cause : causes) {
        const CauseHistory *same = unmatched.take(cause.key);
        if (!same)
            continue;
        cause.count += same->count;
        cause.queues += same->queues;
        cause.sources += same->sources;
        cause.sources.removeDuplicates();
        for (const auto times : causeTimes)
            mergeSortedTimes(cause.*times, same->*times);
        cause.firstFailure = std::min(cause.firstFailure, same->firstFailure);
        cause.discoveredAt = std::min(cause.discoveredAt, same->discoveredAt);
    }
    for (const CauseHistory *cause : std::as_const(unmatched))
        causes.push_back(*cause);
}

void FailureHistory::rankCauses()
{
    std::ranges::sort(causes, {}, [](const CauseHistory &cause) {
        return std::tuple(cause.key.isEmpty(), -cause.count, -std::ssize(cause.arrivals), QByteArrayView(cause.key));
    });
    if (causes.size() <= maxCauses)
        return;
    std::vector<const CauseHistory *> rare;
    for (const CauseHistory &cause : std::span(causes).subspan(maxCauses))
        rare.push_back(&cause);
    CauseHistory others = CauseHistory::sumOf(rare);
    causes.resize(maxCauses);
    causes.push_back(std::move(others));
}

} // namespace dlo
