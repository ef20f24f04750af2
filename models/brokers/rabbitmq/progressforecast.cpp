// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/progressforecast.h"

#include "brokers/rabbitmq/delayqueues.h"
#include "brokers/rabbitmq/progressrule.h"

#include <QCoreApplication>

#include <algorithm>

namespace dlo::rabbitmq {

namespace {

class RabbitForecast
{
    Q_DECLARE_TR_FUNCTIONS(RabbitForecast)
public:
    static std::optional<ProgressForecast> obstacle(const QString &queue, const ProgressSample &sample);
    static ProgressForecast duration(const DestinationCopies &planned, const ProgressSample &sample);
};

std::optional<ProgressForecast> RabbitForecast::obstacle(const QString &queue, const ProgressSample &sample)
{
    using enum ConsumerProgress::Status;
    if (sample.type == QueueType::Stream) {
        return ProgressForecast{.outcome = {NoConsumptionCounts, queue},
                                .reason = tr("RabbitMQ does not report how far the consumers of a stream have read"),
                                .advice = tr("Check the consumer's log before you resume the run.")};
    }
    if (!sample.unacknowledged)
        return ProgressForecast{.outcome = {NoCounts, queue}};
    if (!sample.counters && (sample.depth() > 0 || sample.discards || !sample.hasConsumer)) {
        return ProgressForecast{.outcome = {NoConsumptionCounts, queue},
                                .reason = tr("RabbitMQ's statistics have no delivery and acknowledgement counts"),
                                .advice = tr("Turn on its metrics collector and message rates, or check the consumer's "
                                             "log before you resume the run.")};
    }
    if (!sample.hasConsumer)
        return ProgressForecast{.outcome = {NoConsumer, queue}};
    return std::nullopt;
}

ProgressForecast RabbitForecast::duration(const DestinationCopies &planned, const ProgressSample &sample)
{
    const auto seconds = [](EpochMs ms) { return int(std::min<EpochMs>(ms / 1000, std::numeric_limits<int>::max())); };
    ProgressForecast forecast{.outcome = {.queue = planned.queue},
                              .durationMs = reportLagMs,
                              .reason = tr("RabbitMQ's statistics are a few seconds late")};
    QStringList assumptions;
    const MessageCounters counters = sample.counters.value_or(MessageCounters());
    const EpochMs grace = gracePeriodOf(planned, counters.autoAcknowledged > counters.acknowledged);
    if (grace > 0) {
        forecast.reason = tr("the consumer may acknowledge a message before it processes it");
        assumptions
            += tr("A message is assumed to fail within %n second(s) of its acknowledgement.", nullptr, seconds(grace));
    }
    std::vector<DelayQueueSample> inUse = sample.delayQueues;
    std::erase_if(inUse, [](const DelayQueueSample &queue) { return queue.depth == 0; });
    const EpochMs delays = delayqueues::longestWait(inUse, planned);
    if (delays > grace)
        forecast.reason = tr("other messages that enter a delay queue at the same time cannot be told from the canary");
    const EpochMs elsewhere = std::max(grace, delays);
    if (elsewhere > 0)
        forecast.durationMs += elsewhere + settledMs + 2 * sample.depthLagMs();
    if (std::ranges::any_of(sample.delayQueues, &DelayQueueSample::isShared)) {
        assumptions += tr(
            "A message that enters a shared delay queue while the canary is being processed is taken for a retry, and "
            "a long delay pauses the run. If that queue is busy, retries are assumed to end within %n second(s).",
            nullptr, seconds(delayqueues::longestWait(sample.delayQueues, planned)));
    }
    const EpochMs retryTime = retryTimeOf(planned);
    if (sample.depth() > 0) {
        forecast.durationMs += (retryTime + 3 * settledMs) * (elsewhere > 0 ? 2 : 1);
        forecast.reason = tr("a busy queue does not show which messages its consumers still hold");
    }
    assumptions += tr("Unless the queue is seen empty, a message is assumed to fail within %n second(s).", nullptr,
                      seconds(retryTime));
    if (planned.retryTimeMs > forecast.durationMs) {
        forecast.durationMs = retryTime;
        forecast.reason = tr("that is the queue's retry time");
    }
    if (sample.hasPriorities && sample.ready > 0)
        assumptions += tr("The queue has priorities, so the canary waits until no message is ready.");
    if (!sample.counters)
        assumptions += tr("RabbitMQ's statistics have no acknowledgement counts (the metrics collector or message "
                          "rates are off), so the queue must be seen empty.");
    if (!planned.retryTimeMs && (sample.depth() > 0 || retryTime > assumedRetryTimeMs))
        forecast.advice = tr("If its consumer takes longer or gives up sooner, set the queue's retry time.");
    forecast.assumption = assumptions.join(u' ');
    return forecast;
}

} // namespace

ProgressForecast forecastProgress(const DestinationCopies &planned, const ProgressSample &sample)
{
    return RabbitForecast::obstacle(planned.queue, sample).value_or(RabbitForecast::duration(planned, sample));
}

} // namespace dlo::rabbitmq
