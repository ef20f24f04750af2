// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/progress/countreader.h"

namespace dlo {

QCoro::Task<QJsonObject> CountReader::baseline(DestinationCopies planned, EpochMs /*now*/)
{
    const QStringList destination{planned.queue};
    const auto samples = co_await readSamples(destination);
    co_return samples ? CountEstimate::baseline(samples->value(planned.queue)) : QJsonObject();
}

QCoro::Task<Result<void>> CountReader::read(QSet<failurequeues::Route> routes)
{
    QStringList destinations;
    for (const failurequeues::Route &route : std::as_const(routes))
        destinations += route.second;
    destinations.removeDuplicates();
    auto samples = co_await readSamples(destinations);
    co_return std::move(samples).transform([this](Samples all) { m_samples = std::move(all); });
}

QCoro::Task<Result<ConsumerProgress>> CountReader::progressOf(const DestinationCopies *copies, ProgressHistory *history,
                                                              EpochMs now)
{
    CountSample sample = m_samples.value(copies->queue);
    sample.hasOldMessages = co_await hasOldMessages(copies, &sample, history, now);
    CountEstimate estimate(*copies, sample, *history, now);
    const ConsumerProgress progress = estimate.judge();
    if (!estimate.canConfirmAtOnce())
        co_return progress;
    const QStringList destination{copies->queue};
    const auto again = co_await readSamples(destination);
    if (!again)
        co_return fail(again.error());
    co_return CountEstimate(*copies, again->value(copies->queue), *history, now).judge();
}

QCoro::Task<Result<ProgressForecast>> CountReader::forecast(const DestinationCopies *planned)
{
    co_return CountEstimate::forecast(*planned, m_samples.value(planned->queue));
}

QCoro::Task<Result<ConsumerBacklog>> CountReader::backlog(const DestinationCopies *copies)
{
    constexpr EpochMs usualLagMs = 2000; // a verdict allows for much more
    const QStringList destination{copies->queue};
    const auto samples = co_await readSamples(destination);
    if (!samples)
        co_return fail(samples.error());
    const CountSample sample = samples->value(copies->queue);
    if (!sample.destination.pending && !sample.destination.deadLetters)
        co_return ConsumerBacklog{.status = ConsumerProgress::Status::NoCounts};
    ConsumerBacklog found{.messages = failurequeues::messagesIn(sample.destination),
                          .lagMs = std::min(sample.lagMs, usualLagMs),
                          .retryTimeMs = sample.destination.timeToDlqMs.value_or(0)};
    for (const Queue &queue : sample.retryQueues)
        found.messages += failurequeues::messagesIn(queue);
    co_return found;
}

QCoro::Task<std::optional<bool>> CountReader::hasOldMessages(const DestinationCopies * /*copies*/,
                                                             const CountSample * /*sample*/,
                                                             ProgressHistory * /*history*/, EpochMs /*now*/)
{
    co_return std::nullopt;
}

} // namespace dlo
