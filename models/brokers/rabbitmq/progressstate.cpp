// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/progressstate.h"

#include <algorithm>

namespace dlo::rabbitmq {

namespace {

void visitStored(MessageCounters &value, const auto &visit)
{
    visit(u"published", value.published);
    visit(u"delivered", value.delivered);
    visit(u"redelivered", value.redelivered);
    visit(u"acknowledged", value.acknowledged);
    visit(u"autoAcknowledged", value.autoAcknowledged);
}

void visitStored(DelayQueueState &value, const auto &visit)
{
    visit(u"depth", value.depth);
    visit(u"published", value.published);
    visit(u"arrivals", value.arrivals);
    visit(u"unrelatedArrivals", value.unrelatedArrivals);
    visit(u"arrivedAt", value.arrivedAt);
    visit(u"suspectedAt", value.suspectedAt);
    visit(u"wasSuspected", value.wasSuspected);
}

void visitStored(ProgressBaseline &value, const auto &visit)
{
    visit(u"isKnown", value.isKnown);
    visit(u"ready", value.ready);
    visit(u"unacknowledged", value.unacknowledged);
    visit(u"hasConsumer", value.hasConsumer);
    visit(u"counters", value.counters);
    visit(u"delayQueues", value.delayQueues);
}

void visitStored(TripState &value, const auto &visit)
{
    visit(u"startedAt", value.startedAt);
    visit(u"measuredAt", value.measuredAt);
    visit(u"backlog", value.backlog);
    visit(u"prefetched", value.prefetched);
    visit(u"ahead", value.ahead);
    visit(u"lowestDepth", value.lowestDepth);
    visit(u"advancedAt", value.advancedAt);
    visit(u"endedAt", value.endedAt);
    visit(u"wasEmpty", value.wasEmpty);
}

void visitStored(ProgressState &value, const auto &visit)
{
    visit(u"sampledAt", value.sampledAt);
    visit(u"depth", value.depth);
    visit(u"counters", value.counters);
    visit(u"changedAt", value.changedAt);
    visit(u"activeAt", value.activeAt);
    visit(u"redeliveredAt", value.redeliveredAt);
    visit(u"wasReset", value.wasReset);
    visit(u"wasAttended", value.wasAttended);
    visit(u"isLongAgo", value.isLongAgo);
    visit(u"trip", value.trip);
    visit(u"leftAt", value.leftAt);
    visit(u"mayReturn", value.mayReturn);
    visit(u"delayQueues", value.delayQueues);
    visit(u"isAccountedFor", value.isAccountedFor);
    visit(u"hasLoss", value.hasLoss);
    visit(u"isEstimated", value.isEstimated);
    visit(u"hasPassed", value.hasPassed);
}

void visitStored(DelayQueueStates &queues, const auto &visit)
{
    for (auto [name, state] : queues.asKeyValueRange())
        visit(name, state);
}

template <typename T>
QJsonValue toStored(T value)
{
    if constexpr (std::is_integral_v<T>) {
        return value;
    } else {
        QJsonObject json;
        visitStored(value, [&json](QStringView key, const auto &member) { json.insert(key, toStored(member)); });
        return json;
    }
}

template <typename T>
T fromStored(const QJsonValue &json)
{
    if constexpr (std::is_same_v<T, bool>) {
        return json.toBool();
    } else if constexpr (std::is_integral_v<T>) {
        return std::clamp<qint64>(json.toInteger(), 0, qint64(1) << 53); // so that sums cannot overflow
    } else {
        T value;
        if constexpr (std::is_same_v<T, DelayQueueStates>) {
            for (const QString &name : json.toObject().keys())
                value.insert(name, {});
        }
        visitStored(value, [&json]<typename Member>(QStringView key, Member &member) {
            member = fromStored<Member>(json[key]);
        });
        return value;
    }
}

} // namespace

ProgressBaseline ProgressBaseline::of(const ProgressSample &sample)
{
    ProgressBaseline baseline{.isKnown = true,
                              .ready = std::min(sample.ready, sample.reportedReady),
                              .unacknowledged = sample.unacknowledged.value_or(0),
                              .hasConsumer = sample.hasConsumer,
                              .counters = sample.counters.value_or(MessageCounters())};
    for (const DelayQueueSample &queue : sample.delayQueues)
        baseline.delayQueues.insert(queue.name, {.depth = queue.depth, .published = queue.published.value_or(0)});
    return baseline;
}

ProgressBaseline ProgressBaseline::fromJson(const QJsonObject &json)
{
    auto baseline = fromStored<ProgressBaseline>(json);
    // What entered a delay queue during a canary that has held is not a copy.
    if (const auto later = fromStored<ProgressBaseline>(json[u"afterCanary"]); later.isKnown)
        baseline.delayQueues = later.delayQueues;
    return baseline;
}

QJsonObject ProgressBaseline::toJson() const
{
    return toStored(*this).toObject();
}

ProgressState ProgressState::fromJson(const QJsonObject &json)
{
    return fromStored<ProgressState>(json);
}

QJsonObject ProgressState::toJson() const
{
    return toStored(*this).toObject();
}

} // namespace dlo::rabbitmq
