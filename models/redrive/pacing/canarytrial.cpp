// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/pacing/canarytrial.h"

#include "redrive/planneddestinations.h"

#include <QDateTime>

namespace dlo {

CanaryTrial::CanaryTrial(Canary canary, CanaryWatch watch)
    : m_canary(canary)
    , m_watch(std::move(watch))
{ }

QCoro::Task<> CanaryTrial::prepare(QPointer<Broker> broker, std::shared_ptr<const RedrivePlan> plan, qint64 run)
{
    if (!m_sent.empty() || !broker || std::ssize(plan->letters) <= m_canary.letters)
        co_return;
    m_isVolatile = broker->failureFinder()->isVolatile();
    const auto destinations = co_await plannedDestinations(broker, plan);
    QSet<CanaryWatch::Route> routes;
    CanaryWatch::FailedGroups groups;
    for (const DestinationCopies &copies : destinations) {
        routes.unite(copies.routes());
        groups.insert(copies.queue, copies.groups);
    }
    m_watch.setFailedGroups(groups);
    m_watch.setRun(run, plan->madeAt);
    // A broker without DLQs of their own records the failures itself, under the IDs that were sent.
    if (broker && broker->info().capabilities.deadLetterQueues)
        co_await m_watch.takeBaseline(broker, routes);
}

CanaryTrial::Time CanaryTrial::nextCheck(Time now) const
{
    using namespace std::chrono_literals;
    const Time waitEnd = m_sentAt + m_canary.wait;
    // A broker that loses messages in a restart is polled often, so that one is noticed.
    const Time usual = m_isVolatile ? Time(2s) : std::clamp<Time>((now - m_sentAt) / 10, 1s, 30s);
    const Time next = now + std::max(usual, now - m_checkedAt);
    return std::min(next, m_nextSearch ? limit() : waitEnd);
}

CanaryTrial::Time CanaryTrial::limit() const
{
    constexpr int waits = 10;
    return std::max<Time>(m_sentAt + m_canary.wait * waits, m_estimatedEnd);
}

void CanaryTrial::extendLimit(const Verification &status, Time now)
{
    using namespace std::chrono_literals;
    if (!status.until)
        return;
    const Time end = now + std::chrono::milliseconds(*status.until - QDateTime::currentMSecsSinceEpoch());
    // A retry time is awaited whole, as the preview has said. The end of a backlog is only a projection.
    const Time decidingTime = status.reason == Verification::Reason::Backlog ? end : now;
    if (decidingTime - m_sentAt <= 15min)
        m_estimatedEnd = std::max<Time>(m_estimatedEnd, end + 15s + (end - m_sentAt) / 10);
}

//! Searches the DLQs at the end of the wait, at intervals, when the consumers have passed, and at the limit.
QCoro::Task<Result<std::optional<int>>> CanaryTrial::check(QPointer<Broker> broker, Time now)
{
    using State = Verification::State;
    m_checkedAt = now;
    const bool hasWaited = now >= m_sentAt + m_canary.wait;
    bool searches = hasWaited && (!m_nextSearch || now >= std::min(*m_nextSearch, limit()));
    Result<Verification> status;
    if (!searches) {
        status = co_await m_watch.progress(broker, m_sent);
        searches = hasWaited && status && status->state() != State::Waiting;
    }
    if (!searches && m_isVolatile && broker) { // a restart loses transient dead letters
        Result<void> reached = status.transform([](const auto &) { });
        if (const auto error = status ? status->error : std::nullopt)
            reached = fail(*error);
        else if (status && status->reason == Verification::Reason::None)
            reached = (co_await broker->depth()).transform([](const auto &) { });
        if (!reached && reached.error().kind == ErrorKind::Network)
            m_outage = reached.error();
    }
    if (searches) {
        status = co_await m_watch.check(broker, m_sent);
        // Ever less often, because a read may count as a delivery.
        m_nextSearch = now + std::max<Time>(std::chrono::minutes(5), (now - m_sentAt) * 2 / 3);
    }
    m_status = status ? std::optional(*status) : std::nullopt;
    if (status)
        extendLimit(*status, now);
    if (!searches)
        co_return std::nullopt;
    if (!status)
        co_return fail(status.error());
    if (status->state() == State::FailedAgain)
        co_return int(status->failedAgain);
    if (m_outage) {
        m_status.reset();
        co_return fail(*m_outage);
    }
    if (status->state() == State::Held)
        co_return 0;
    if (status->state() == State::Waiting && now < limit())
        co_return std::nullopt;
    co_return fail(CanaryWatch::errorOf(*status));
}

} // namespace dlo
