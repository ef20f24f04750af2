// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/pacingcheck.h"

#include "brokers/progress/failurefinder.h"
#include "brokers/progress/progressreader.h"
#include "redrive/pacing/pacerule.h"

#include <ranges>

namespace dlo {

void PacingCheck::add(const CheckedMessage &message)
{
    constexpr qsizetype pacingSample = 10'000;
    const RunOptions &pace = plan().pace;
    if (!message.isSent() || !(pace.canary || (pace.isPaced && m_sent < pacingSample && !context().isRestore(message))))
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

QCoro::Task<> PacingCheck::finish()
{
    if (plan().pace.isPaced && (m_sent > PaceRule::firstSize || (m_sent > 0 && plan().pace.retryFor)))
        co_await checkConsumers();
    const auto canary = plan().pace.canary;
    if (!canary || m_sent <= canary->letters || !broker())
        co_return;
    if (!co_await checkDestinations(canary->wait))
        addObstacle({.reason = Verification::Reason::ReadFailed, .queue = m_destinations.begin()->first});
}

QCoro::Task<> PacingCheck::checkConsumers()
{
    constexpr int mostChecked = 20; // destinations
    const auto reader = broker() ? broker()->progressReader() : nullptr;
    for (const auto &[queue, copies] : m_destinations | std::views::take(mostChecked)) {
        ConsumerBacklog backlog{.status = ConsumerProgress::Status::NoCounts};
        if (reader)
            backlog = (co_await reader->backlog(&copies)).value_or(backlog);
        if (!broker())
            co_return;
        backlog.retryTimeMs = retryTimeMsOf(broker()->retryTimes(), queue).value_or(backlog.retryTimeMs);
        const bool isStopped = backlog.status == ConsumerProgress::Status::NoConsumer && !m_isPolled;
        const QString limit = isStopped ? tr("It has no active consumer, so the run waits after its first messages.")
                                        : limitOf(backlog);
        if (!limit.isEmpty())
            findings().add(Finding(finding::pacingLimited, 0, {queue}).because(limit).advisesIf(isStopped));
    }
}

//! Empty if pacing sees all that it needs.
QString PacingCheck::limitOf(const ConsumerBacklog &backlog)
{
    const qint64 farBehind = backlog.consumed ? 1000 : 100; // a depth alone does not show when they have passed
    constexpr EpochMs minute = 60'000;
    if (!backlog.isVisible())
        return tr("Its consumers cannot be observed, so a slow failure is noticed only after more was sent.");
    if (backlog.messages >= farBehind)
        return tr("%Ln message(s) are ahead of the copies, so failures are noticed late.", nullptr,
                  int(std::min<qint64>(backlog.messages, std::numeric_limits<int>::max())));
    if (backlog.retryTimeMs >= minute)
        return tr("A failing message takes about %1 min to reach the DLQ, so failures are noticed late.")
            .arg((backlog.retryTimeMs + minute / 2) / minute);
    return {};
}

QCoro::Task<Result<void>> PacingCheck::checkDestinations(std::chrono::milliseconds wait)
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

void PacingCheck::addObstacle(const Verification &obstacle)
{
    findings().add(Finding(finding::canaryUnverifiable, 0, {obstacle.reasonText()}).because(obstacle.advice()));
}

void PacingCheck::addForecast(const ProgressForecast &forecast, std::chrono::milliseconds wait)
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
