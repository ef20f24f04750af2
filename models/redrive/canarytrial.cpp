// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/canarytrial.h"

#include "redrive/planneddestinations.h"
#include "redrive/runtally.h"

#include <QDateTime>

namespace dlo {

CanaryTrial::CanaryTrial(const std::optional<Canary> &canary, CanaryWatch watch)
    : m_canary(canary.value_or(Canary()))
    , m_phase(canary ? Phase::Sending : Phase::Over)
    , m_watch(std::move(watch))
{ }

QCoro::Task<> CanaryTrial::prepare(QPointer<Broker> broker, std::shared_ptr<const RedrivePlan> plan, qint64 run)
{
    if (m_phase != Phase::Sending || !m_sent.empty() || !broker || std::ssize(plan->letters) <= m_canary.letters)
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

bool CanaryTrial::allowsAnother(qsizetype underWay) const
{
    return m_phase != Phase::Sending || std::max(int(m_sent.size()), m_failed) + underWay < m_canary.letters;
}

void CanaryTrial::noteEnded(const RedriveRow &row, const DeadLetter &letter)
{
    if ((row.state == RowState::Done || row.state == RowState::SentNotRemoved) && row.verdict)
        m_sent.push_back({*row.verdict, letter});
    else if (isFailure(row.state))
        ++m_failed;
}

bool CanaryTrial::review(Time now)
{
    if (m_failed >= m_canary.letters) {
        m_failed = 0;
        return false;
    }
    if (int(m_sent.size()) >= m_canary.letters) {
        m_sentAt = m_checkedAt = now;
        keepWaiting(now);
    }
    return true;
}

void CanaryTrial::keepWaiting(Time now)
{
    using namespace std::chrono_literals;
    m_phase = Phase::Waiting;
    const Time waitEnd = m_sentAt + m_canary.wait;
    // A broker that loses messages in a restart is polled often, so that one is noticed.
    const Time usual = m_isVolatile ? Time(2s) : std::clamp<Time>((now - m_sentAt) / 10, 1s, 30s);
    const Time next = now + std::max(usual, now - m_checkedAt);
    if (m_canary.look)
        m_due = waitEnd;
    else
        m_due = std::min(next, m_nextSearch ? limit() : waitEnd);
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

QCoro::Task<Result<std::optional<int>>> CanaryTrial::check(QPointer<Broker> broker, Time now)
{
    m_phase = Phase::Checking;
    if (!m_canary.look) {
        co_await Turns::enter(m_turns);
        auto failed = co_await verify(broker, now);
        Turns::leave(m_turns);
        co_return failed;
    }
    std::vector<Verdict> verdicts;
    std::ranges::transform(m_sent, std::back_inserter(verdicts), &CanaryWatch::Sent::verdict);
    co_return (co_await m_canary.look(verdicts)).transform([](int failed) { return std::optional(failed); });
}

//! Searches the DLQs at the end of the wait, at intervals, when the consumers have passed, and at the limit.
QCoro::Task<Result<std::optional<int>>> CanaryTrial::verify(QPointer<Broker> broker, Time now)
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

void CanaryTrial::finish(int died)
{
    m_phase = Phase::Over;
    m_died = died;
}

} // namespace dlo
