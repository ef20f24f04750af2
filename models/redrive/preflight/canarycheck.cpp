// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/canarycheck.h"

#include "brokers/progress/failurefinder.h"
#include "brokers/progress/progressreader.h"

namespace dlo {

void CanaryCheck::add(const CheckedMessage &message)
{
    if (!plan().pace.canary || !message.isSent())
        return;
    ++m_sent;
    m_isPolled |= message.isPolled;
    DestinationCopies &copies = m_destinations[message.queue()];
    copies.queue = message.queue();
    QStringList otherGroups;
    for (const TakenAlong &other : message.removal.takenAlong)
        otherGroups += other.letter.failedGroup();
    copies.addPlanned(message.letter(), message.verdict.to.partition, otherGroups);
    copies.dropsSecondFailure = copies.dropsSecondFailure || message.dropsSecondFailure;
}

QCoro::Task<> CanaryCheck::finish()
{
    const auto canary = plan().pace.canary;
    if (!canary || canary->look || m_sent <= canary->letters || !broker())
        co_return;
    if (!co_await checkDestinations(canary->wait))
        addObstacle({.reason = Verification::Reason::ReadFailed, .queue = m_destinations.begin()->first});
}

QCoro::Task<Result<void>> CanaryCheck::checkDestinations(std::chrono::milliseconds wait)
{
    QSet<failurequeues::Route> routes;
    for (auto &[queue, copies] : m_destinations) {
        copies.retryTimeMs = retryTimeMsOf(broker()->retryTimes(), queue);
        routes.unite(copies.routes());
    }
    const auto reader = broker()->progressReader();
    const auto finder = broker()->failureFinder();
    auto read = co_await finder->load(routes);
    if (read && reader)
        read = co_await reader->read(routes);
    if (!read)
        co_return read;
    ProgressForecast worst;
    for (const auto &[queue, copies] : m_destinations) {
        if (!(co_await finder->keepsFailures(&copies)).value_or(true)) {
            addObstacle({.reason = Verification::Reason::NoDlq, .queue = queue});
            co_return {};
        }
        Result<ProgressForecast> forecast
            = ProgressForecast{.outcome = {.status = ConsumerProgress::Status::NoCounts, .queue = queue}};
        if (reader)
            forecast = co_await reader->forecast(&copies);
        if (!forecast)
            co_return fail(forecast.error());
        if (m_isPolled && forecast->outcome.status == ConsumerProgress::Status::NoConsumer)
            continue;
        if (std::tie(forecast->outcome.status, forecast->durationMs)
            >= std::tie(worst.outcome.status, worst.durationMs))
            worst = *forecast;
    }
    addForecast(worst, wait);
    co_return {};
}

void CanaryCheck::addObstacle(const Verification &obstacle)
{
    findings().add(Finding(finding::canaryUnverifiable, 0, {obstacle.reasonText()}).because(obstacle.advice()));
}

void CanaryCheck::addForecast(const ProgressForecast &forecast, std::chrono::milliseconds wait)
{
    if (forecast.outcome.status != ConsumerProgress::Status::Passed) {
        if (forecast.reason.isEmpty())
            addObstacle(Verification::of(forecast.outcome));
        else
            findings().add(Finding(finding::canaryUnverifiable, 0, {forecast.reason}).because(forecast.advice));
        return;
    }
    const std::chrono::milliseconds duration(forecast.durationMs);
    QStringList details{forecast.assumption, forecast.advice};
    if (duration > wait && !forecast.reason.isEmpty())
        details.prepend(tr("That is because %1.").arg(forecast.reason));
    else if (duration <= wait && forecast.assumption.isEmpty())
        return;
    details.removeAll(QString());
    const qint64 seconds = std::chrono::ceil<std::chrono::seconds>(std::max(duration, wait)).count();
    const QString time = seconds > 120 ? tr("%1 min").arg((seconds + 59) / 60) : tr("%1 s").arg(seconds);
    findings().add(Finding(finding::canaryDuration, 0, {time}).because(details.join(u' ')));
}

} // namespace dlo
