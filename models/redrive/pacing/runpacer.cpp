// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/pacing/runpacer.h"

#include "base/core/errorcode.h"

#include <QDateTime>
#include <QScopeGuard>

namespace dlo {

RunPacer::Halt RunPacer::haltFor(const Error &error)
{
    if (error.kind == ErrorKind::Network || error.kind == ErrorKind::Timeout)
        return {HaltReason::Network, error};
    if (error.kind == ErrorKind::Cancelled)
        return {HaltReason::NotConnected};
    if (error.code == ErrorCode::NotSeen)
        return {HaltReason::HeldByAnother, error};
    return {error.component == Component::Journal ? HaltReason::Journal : HaltReason::PacingUnchecked, error};
}

RunPacer::RunPacer(const RedrivePlan &plan, Journal &journal, const QString &brokerKey)
    : m_rule(plan.pace, std::ssize(plan.letters))
    , m_watch(journal, brokerKey)
    , m_isPaced(plan.pace.isPaced)
{
    if (m_isPaced) // it may be the rest of a run
        m_takeBack = FailedCopies::Occasion::Resume;
    if (const auto &canary = plan.pace.canary)
        m_canary.emplace(*canary, CanaryWatch(journal, brokerKey));
    beginStep(m_canary ? Step::Canary : Step::Growing);
}

void RunPacer::beginStep(Step step, PaceRule::Evidence ofLast)
{
    m_step = step == Step::Canary || m_isPaced ? step : Step::Rest;
    m_phase = Phase::Sending;
    m_current = {};
    m_notSent = 0;
    if (ofLast != PaceRule::Evidence::Brief)
        m_watch.beginStep();
}

void RunPacer::setPaced(bool isPaced)
{
    m_isPaced = isPaced;
    if (isPaced || m_step == Step::Canary)
        return;
    interrupt();
    m_step = Step::Rest;
    m_phase = Phase::Sending;
    m_takeBack.reset();
    m_rule.restart();
}

bool RunPacer::needsPreparing() const
{
    return m_step == Step::Canary || (m_step != Step::Rest && !m_isWatching);
}

QCoro::Task<> RunPacer::prepare(QPointer<Broker> broker, std::shared_ptr<const RedrivePlan> plan, qint64 run)
{
    if (m_canary && m_step == Step::Canary)
        co_return co_await m_canary->prepare(broker, plan, run);
    if (!needsPreparing())
        co_return;
    const bool hasConsumers = co_await m_watch.begin(broker, plan, run);
    m_isWatching = !broker.isNull();
    if (!hasConsumers)
        setPaced(false);
}

qsizetype RunPacer::size() const
{
    if (m_canary && m_step == Step::Canary)
        return m_canary->size();
    return m_step == Step::Probe ? 1 : m_rule.nextSize();
}

bool RunPacer::allowsAnother(qsizetype underWay) const
{
    return m_step == Step::Rest || std::max(m_current.sent, m_step == Step::Canary ? m_notSent : 0) + underWay < size();
}

void RunPacer::noteBegun(Time now)
{
    if (m_current.sentSince == 0)
        m_current = {.sentSince = QDateTime::currentMSecsSinceEpoch() - 1, .begunAt = now};
}

void RunPacer::noteSent(quint32 row, const JournalEntry &entry, const Verdict &verdict, const DeadLetter &original)
{
    if (m_step == Step::Rest || m_phase != Phase::Sending)
        return;
    if (m_current.sent++ == 0 || entry.id < m_current.firstEntry)
        m_current.firstEntry = entry.id;
    if (m_canary && m_step == Step::Canary)
        m_canary->noteSent(verdict, original);
    else
        m_watch.noteSent(entry, verdict, original);
    if (m_step == Step::Probe)
        m_watch.failedCopies().noteProbe(row);
}

RunPacer::Halt RunPacer::endStep(Time now, bool isLast, bool findsAll)
{
    const bool isCanary = m_step == Step::Canary;
    if (isCanary && m_notSent >= size()) {
        m_notSent = 0;
        return {HaltReason::CanaryFailed};
    }
    if (m_step == Step::Rest || m_current.sent < (isLast ? 1 : size()))
        return {};
    m_phase = Phase::Waiting;
    if (m_canary && isCanary) {
        m_canary->beginWait(now);
        m_due = m_canary->nextCheck(now);
        return {};
    }
    m_current.endedAt = now;
    m_watch.setFindsAll(findsAll);
    m_rule.addStep(m_current);
    const StepWait::Brief brief{.begunAt = m_current.begunAt, .sent = m_current.sent, .commitLag = m_commitLag};
    m_wait = StepWait({.sentAt = now,
                       .tolerance = m_rule.allowance() / 2,
                       .retryTime = m_watch.retryTime(),
                       .awaitsRetryTime = m_step == Step::Probe,
                       .brief = !isLast && m_rule.allowsBriefWait() ? std::optional(brief) : std::nullopt});
    m_due = m_wait.nextLook(now);
    return {};
}

void RunPacer::beginLastRound()
{
    if (m_step == Step::Canary || m_step == Step::Rest || std::exchange(m_hasBegunLastRound, true))
        return;
    m_takeBack = FailedCopies::Occasion::End;
    beginStep(Step::Growing);
}

bool RunPacer::isBriefWait(Time now) const
{
    return m_step != Step::Canary && m_step != Step::Rest
        && (m_phase == Phase::Sending || std::max(now, m_due) - m_wait.sentAt() < std::chrono::minutes(1));
}

void RunPacer::interrupt()
{
    ++m_interruptions;
    if (m_phase == Phase::Checking)
        m_phase = Phase::Waiting;
}

QCoro::Task<std::optional<RunPacer::Halt>> RunPacer::check(QPointer<Broker> broker, std::function<Time()> clock)
{
    m_phase = Phase::Checking;
    const auto isCurrent = [this, interruptions = m_interruptions] { return interruptions == m_interruptions; };
    const Time now = clock();
    co_await Turns::enter(m_turns);
    const auto leave = qScopeGuard([turns = m_turns] { Turns::leave(turns); });
    if (!isCurrent())
        co_return std::nullopt;
    if (m_canary && m_step == Step::Canary) {
        const auto failures = co_await m_canary->check(broker, now);
        if (!isCurrent())
            co_return std::nullopt;
        if (!failures || *failures)
            co_return concludeCanary(failures.transform([](std::optional<int> count) { return count.value_or(0); }));
        m_phase = Phase::Waiting;
        m_due = m_canary->nextCheck(clock());
        co_return Halt();
    }
    const auto state = co_await m_watch.look(broker, &m_wait, &m_rule, now);
    if (!isCurrent())
        co_return std::nullopt;
    // The consumers of a log show their progress only when they commit, which many do by a timer.
    const bool isLog = broker && broker->info().capabilities.settlement == Settlement::MarkHandled;
    if (const Time waited = now - m_wait.sentAt(); isLog && state == StepWait::State::Passed
        && m_wait.evidence(now) == PaceRule::Evidence::Clean && waited > std::chrono::seconds(1))
        m_commitLag = std::max(m_commitLag, waited);
    co_return concludeStep(state, clock());
}

RunPacer::Halt RunPacer::concludeCanary(const Result<int> &failures)
{
    beginStep(Step::Growing);
    if (!failures)
        return {HaltReason::CanaryUnchecked, failures.error()};
    m_canaryFailures = *failures;
    m_hasFailed = *failures > 0;
    return {m_hasFailed ? HaltReason::CanaryDied : HaltReason::None};
}

RunPacer::Halt RunPacer::concludeStep(const Result<StepWait::State> &state, Time now)
{
    m_phase = Phase::Waiting;
    m_due = m_wait.nextLook(now);
    if (!state)
        return haltFor(state.error());
    if (*state == StepWait::State::Waiting)
        return {};
    if (*state == StepWait::State::Stalled && !m_rule.isAboveLimit())
        return {HaltReason::ConsumerStalled};
    const PaceRule::Evidence evidence = m_wait.evidence(now);
    if (m_step == Step::Probe) { // it leaves the cause of the pause as it was
        m_hasFailed = m_rule.isAboveLimit();
        m_rule.restart();
    } else if (!m_isLastRound) {
        const PaceRule::Decision decision = m_rule.decide(now, evidence);
        m_hasFailed = decision == PaceRule::Decision::Pause;
        if (decision == PaceRule::Decision::SlowDown)
            m_takeBack = FailedCopies::Occasion::SlowDown;
    }
    m_hasProbeFailed = m_hasFailed && m_step == Step::Probe;
    beginStep(Step::Growing, evidence);
    return {m_hasFailed ? HaltReason::FailedAgain : HaltReason::None};
}

void RunPacer::resume(Time now, bool probes)
{
    if (!probes)
        failedCopies().resetSends();
    m_wait.resume(now);
    m_due = m_step == Step::Canary ? m_due : now;
    const bool hasUnsentProbe = m_step == Step::Probe && m_current.sent == 0;
    if (!(std::exchange(m_hasFailed, false) || hasUnsentProbe) || !m_isPaced)
        return;
    m_rule.restart();
    m_takeBack = FailedCopies::Occasion::Resume;
    beginStep(probes ? Step::Probe : Step::Growing);
}

QCoro::Task<std::expected<FailedCopies::ByRow, RunPacer::Halt>> RunPacer::takeBack(
    QPointer<Broker> broker, std::shared_ptr<const RedrivePlan> plan, qint64 run)
{
    if (m_step == Step::Probe) {
        const auto isSafe = co_await m_watch.arrivals().keepFailures(broker);
        if (!isSafe)
            co_return std::unexpected(haltFor(isSafe.error()));
        if (!*isSafe || !plan->unverifiable.isEmpty())
            co_return std::unexpected(Halt{HaltReason::RetryUnsafe});
        ++m_probes;
    }
    const auto occasion = m_takeBack.value_or(FailedCopies::Occasion::Resume);
    auto copies = co_await failedCopies().take(broker, plan, run, occasion);
    if (copies) {
        m_takeBack.reset();
        m_isLastRound = occasion == FailedCopies::Occasion::End && !copies->isEmpty();
    }
    co_return std::move(copies).transform_error(haltFor);
}

quint32 RunPacer::chooseProbe(const std::vector<quint32> &choices)
{
    const auto probesLeftOf = [this](quint32 row) { return failedCopies().probesLeft(row); };
    m_probesLeft = -1; // this one
    for (const quint32 row : choices)
        m_probesLeft += probesLeftOf(row);
    return std::ranges::max(choices, {}, probesLeftOf);
}

std::optional<qsizetype> RunPacer::probesLeft() const
{
    return m_hasProbeFailed ? std::optional(m_probesLeft) : std::nullopt;
}

std::optional<Verification> RunPacer::canaryStatus() const
{
    return m_canary ? m_canary->status() : std::nullopt;
}

} // namespace dlo
