// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/queen/queendeliveries.h"

#include "brokers/progress/blockagetracker.h"
#include "brokers/queen/queenjson.h"

#include <algorithm>
#include <ranges>

namespace dlo::queen {

namespace {

constexpr EpochMs metricsFlushMs = 60'000;

//! Averages have a fraction, and are null without deliveries.
qint64 metricIn(const JsonMembers &members, QByteArrayView key)
{
    return qint64(std::clamp(members.value(key).raw().toDouble(), 0.0, 1e12));
}

} // namespace

Result<DeliveryHistory> DeliveryHistory::read(const QByteArray &body, Generation /*generation*/)
{
    const auto list = JsonList::read(body, "series");
    if (!list)
        return fail(list.error());
    DeliveryHistory history{.bucketMs = std::max<qint64>(1, metricIn(list->members, "bucketMinutes")) * 60'000};
    for (const JsonValue &row : list->rows) {
        JsonMembers members(row);
        const auto at = members.time("bucket");
        if (!at || !members.count("ackSuccess"))
            return fail(wrongMember(QStringLiteral("series")));
        history.buckets.push_back({.at = *at,
                                   .delivered = metricIn(members, "popMessages"),
                                   .completed = metricIn(members, "ackSuccess"),
                                   .rejected = metricIn(members, "ackFailed"),
                                   .maxAgeMs = metricIn(members, "maxLagMs"),
                                   .meanAgeMs = metricIn(members, "avgLagMs")});
    }
    std::ranges::sort(history.buckets, {}, &Bucket::at);
    return history;
}

std::optional<DeliveryHistory::Repeats> DeliveryHistory::repeats(Outcome outcome, EpochMs createdAt, EpochMs leaseMs,
                                                                 EpochMs now) const
{
    const bool isStrict = outcome == Outcome::Expired;
    EpochMs first = now;
    EpochMs longestPause = 0;
    int count = 0;
    for (const Bucket &bucket : buckets | std::views::reverse) {
        const EpochMs pause = first - bucket.at - bucketMs - leaseMs;
        if (bucket.at + bucketMs <= createdAt || pause > longestRestartMs)
            break;
        const qint64 open = bucket.delivered - bucket.completed - (isStrict ? bucket.rejected : 0);
        const EpochMs age = bucket.at - createdAt;
        if (bucket.delivered == 0 || bucket.maxAgeMs < age - metricsFlushMs) {
            if (isStrict && open < 0)
                break; // An earlier delivery was acknowledged after all.
            continue;
        }
        const bool isOldest = bucket.maxAgeMs <= age + bucketMs;
        // In a busy queue, the messages in flight outnumber one repeat, but its age stands out.
        const bool standsOut = isOldest && bucket.meanAgeMs < bucket.maxAgeMs / 4;
        if (isStrict ? open <= 0 || !isOldest : open <= 0 && !standsOut)
            break;
        if (count++ > 0)
            longestPause = std::max(longestPause, pause);
        first = bucket.at;
    }
    // One or two deliveries around a long pause are a consumer that was stopped and started.
    if (count == 0 || (count < 3 && now - first > count * (leaseMs + bucketMs) + metricsFlushMs))
        return std::nullopt;
    return Repeats{.since = first - metricsFlushMs <= createdAt ? createdAt : first + bucketMs - metricsFlushMs,
                   .longestPauseMs = longestPause};
}

DeliveryHistory::Bucket DeliveryHistory::totalAfter(EpochMs time) const
{
    Bucket total;
    for (const Bucket &bucket : buckets) {
        if (bucket.at - metricsFlushMs < time)
            continue;
        total.delivered += bucket.delivered;
        total.completed += bucket.completed;
        total.rejected += bucket.rejected;
    }
    return total;
}

} // namespace dlo::queen
