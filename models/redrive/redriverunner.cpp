// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/redriverunner.h"

#include "redrive/canarytrial.h"
#include "redrive/haltpolicy.h"
#include "redrive/letterlook.h"
#include "redrive/payloadrecovery.h"
#include "redrive/preconditions.h"
#include "redrive/runscheduler.h"
#include "redrive/runtally.h"
#include "redrive/selection.h"
#include "redrive/sendwindow.h"
#include "redrive/serverredrivecheck.h"
#include "redrive/outcomes.h"

#include <QCoroFuture>
#include <QPointer>
#include <QtConcurrentRun>

#include <algorithm>
#include <cmath>
#include <utility>

namespace dlo {

namespace {

//! The list of dead letters in which a letter is looked for before it is pushed is at most so old.
constexpr std::chrono::seconds listAge{30};
//! In a longer back-off the waiting letters go back: the list that they were looked for in would be old by then.
constexpr std::chrono::seconds longestHold{5};
constexpr std::chrono::milliseconds signalPace{50};
constexpr std::chrono::seconds startCheck{1};
//! Begun before the event loop turns again.
constexpr int mostLaunches = 16;

RedrivePlan checked(RedrivePlan plan)
{
    RedrivePace &pace = plan.pace;
    pace.atOnce = std::clamp(pace.atOnce, 1, RedrivePace::mostAtOnce);
    pace.attempts = std::max(1, pace.attempts);
    if (pace.perSecond && !(*pace.perSecond > 0))
        pace.perSecond.reset();
    if (pace.failureLimit)
        pace.failureLimit->among = std::max(1, pace.failureLimit->among);
    if (pace.canary)
        pace.canary->letters = std::max(1, pace.canary->letters);
    return plan;
}

//! The broker remembers ids for ever, so what is pushed for several groups is one message to it.
bool sharesIds(const RedrivePlan &plan, const Broker *broker)
{
    return broker && plan.pushes() && broker->info().capabilities.deduplication == Deduplication::Forever;
}

bool removesOthers(const RedrivePlan &plan, const Broker *broker)
{
    return broker
        && preconditions::reach(broker->info().capabilities, plan.action, plan.removeOriginal) != RemovalReach::RowOnly;
}

SendWindow::Doubt doubtOf(const RedrivePlan &plan, const Broker *broker)
{
    if (broker && broker->info().capabilities.pushed.isFindable)
        return SendWindow::Doubt::ResolvedTogether;
    const bool resolvable = !broker || preconditions::isDoubtResolvable(broker->info().capabilities, plan.action);
    return resolvable ? SendWindow::Doubt::Resolvable : SendWindow::Doubt::ForUser;
}

// NOLINTNEXTLINE(performance-unnecessary-value-param): a coroutine outlives references
QCoro::Task<> setSelection(QFuture<std::shared_ptr<const Selection>> made, std::shared_ptr<LetterLook> look)
{
    look->setSelection(co_await made);
}

} // namespace

RedriveRunner::RedriveRunner(RedrivePlan plan, const Redriver::Origin &origin, Journal &journal,
                             std::unique_ptr<RedriveClock> clock, QObject *parent)
    : QObject(parent)
    , m_plan(std::make_shared<RedrivePlan>(checked(std::move(plan))))
    , m_clock(clock ? std::move(clock) : std::make_unique<SystemRedriveClock>())
    , m_redriver(origin, journal)
    , m_tally(std::make_unique<RunTally>(m_plan->letters.size()))
    , m_policy(std::make_unique<HaltPolicy>(m_plan->pace.failureLimit))
    , m_canary(std::make_shared<CanaryTrial>(m_plan->pace.canary, CanaryWatch(journal, origin.broker)))
    , m_lastTold(m_clock->now() - signalPace)
{
    const auto flow = [this] {
        if (!isSending() || heldFor() > longestHold)
            return SendWindow::Flow::Closed;
        return isHeld() ? SendWindow::Flow::Held : SendWindow::Flow::Open;
    };
    m_window = std::make_unique<SendWindow>(m_plan->pace, *m_clock, flow, [this] { pump(); });
}

RedriveRunner::~RedriveRunner()
{
    m_closing = true;
    m_window->refuseWaiting();
    m_window->releaseRemovals();
}

void RedriveRunner::tolerateDuplicates()
{
    m_policy->tolerateDuplicates();
}

void RedriveRunner::start()
{
    if (m_state != State::Ready)
        return;
    m_startsAt.reset();
    m_state = State::Running;
    m_tally->restartRate(m_clock->now());
    prepare();
    checkBeforeSending();
}

void RedriveRunner::startAt(EpochMs at)
{
    if (m_state != State::Ready)
        return;
    const QPointer<RedriveRunner> self(this);
    m_startsAt = at;
    Q_EMIT stateChanged();
    if (self)
        pump();
}

//! The lanes and the selection each go through all letters, on workers and side by side.
QCoro::Task<> RedriveRunner::prepare()
{
    const QPointer<RedriveRunner> self(this);
    const Broker *broker = m_redriver.broker();
    const auto order = broker ? RedriveLanes::orderOf(broker->info().capabilities) : RedriveLanes::Order::OfPlan;
    // Only these look letters up in the selection: the others need not wait for it.
    const bool needsSelection = !broker || m_plan->pushes() || removesOthers(*m_plan, broker);
    auto ordering = QtConcurrent::run([plan = m_plan, order] { return RedriveLanes(*plan, order); });
    auto selecting = QtConcurrent::run([plan = m_plan] { return std::make_shared<const Selection>(plan->letters); });
    auto selected = setSelection(selecting, m_redriver.look());
    auto lanes = co_await qCoro(ordering).takeResult();
    if (needsSelection)
        co_await selected;
    if (!self)
        co_return;
    for (const Row row : lanes.repeated())
        m_tally->put(row, RowState::Repeated);
    m_scheduler = std::make_unique<RunScheduler>(std::move(lanes));
    pump();
}

//! At the start and after every wait, since the preview may be hours old.
QCoro::Task<> RedriveRunner::checkBeforeSending()
{
    const QPointer<RedriveRunner> self(this);
    const auto trial = m_canary;
    const QPointer<Broker> broker = m_redriver.broker();
    if (m_state != State::Running || !broker || !broker->info().capabilities.deadLetterQueues
        || std::exchange(m_isChecking, true))
        co_return pump();
    pump();
    Observation<> isMoving(false);
    if (self && m_plan->action != RedriveAction::Push)
        isMoving = co_await isServerRedriveRunning(broker, m_plan->letters);
    if (!self)
        co_return;
    // Credentials that may never look get a warning in the preview instead.
    const ErrorKind kind = isMoving.reason().kind;
    if (isMoving.value() == Observed::Yes)
        halt(HaltReason::ServerRedrive);
    else if (isMoving.value() == Observed::Unknown && outcomeOf({.kind = kind}) == Outcome::Failed)
        halt(kind == ErrorKind::Network ? HaltReason::Network : HaltReason::Unavailable, isMoving.reason());
    else
        co_await trial->prepare(broker, m_plan);
    if (!self)
        co_return;
    m_isChecking = false;
    pump();
}

void RedriveRunner::pause()
{
    const QPointer<RedriveRunner> self(this);
    halt(HaltReason::None);
    if (self)
        pump();
}

void RedriveRunner::resume()
{
    if (m_state != State::Paused)
        return;
    if (m_haltReason == HaltReason::OrderInDoubt) {
        for (const Row row : std::exchange(m_inDoubt, {}))
            m_scheduler->lanes().ended(row);
    }
    if (std::exchange(m_haltReason, HaltReason::None) == HaltReason::SecondOperator)
        tolerateDuplicates();
    m_haltError.reset();
    // It is not the letters that were at fault: they have all their tries again.
    for (const Row row : m_scheduler ? m_scheduler->takeParked() : std::vector<Row>()) {
        m_tally->edit(row).attempts = 0;
        m_scheduler->retry(row);
    }
    m_policy->reset(m_window->latestNumber());
    m_tally->restartRate(m_clock->now());
    m_state = m_canary->phase() == CanaryTrial::Phase::Waiting ? State::Watching : State::Running;
    checkBeforeSending();
}

void RedriveRunner::cancel()
{
    if (m_state == State::Cancelling || m_state == State::Cancelled || m_state == State::Finished)
        return;
    stopSending(State::Cancelling);
    pump();
}

void RedriveRunner::halt(HaltReason reason, const std::optional<Error> &error)
{
    if (m_state != State::Running && m_state != State::Watching)
        return;
    m_haltReason = reason;
    m_haltError = error;
    stopSending(State::Pausing);
}

void RedriveRunner::stopSending(State state)
{
    m_state = state;
    m_startsAt.reset();
    m_canary->interrupt();
    refuseWaiting();
}

void RedriveRunner::refuseWaiting()
{
    const QPointer<RedriveRunner> self(this);
    const bool was = std::exchange(m_pumping, true);
    m_window->refuseWaiting();
    if (self)
        m_pumping = was;
}

//! Does all that can be done now. Calls from within are folded into the one in progress.
void RedriveRunner::pump()
{
    m_pumpAgain = true;
    if (m_closing || m_pumping)
        return;
    if (m_startsAt && m_clock->wallClock() >= *m_startsAt)
        return start();
    const QPointer<RedriveRunner> self(this);
    m_pumping = true;
    int launches = 0;
    while (self && std::exchange(m_pumpAgain, false)) {
        while (self && m_window->openNext()) { }
        while (self && launches < mostLaunches && mayLaunch()) {
            const auto row = m_scheduler->next(m_clock->now());
            if (!row)
                break;
            ++launches;
            carryOut(*row);
        }
        if (self && underWay() == 0)
            onIdle();
    }
    if (!self)
        return;
    m_pumping = false;
    report();
}

bool RedriveRunner::mayLaunch() const
{
    if (!isSending() || isHeld())
        return false;
    const RedrivePace &pace = m_plan->pace;
    // Enough that no request waits for the journal, but no more than soon can go: what has been looked for in the list
    // should not grow old.
    const int batch = m_window->writeLimit();
    const int most = std::min(3 * batch, std::max(1, int(std::min(2 * pace.perSecond.value_or(1e6), 1e6))));
    return m_window->ahead() < most && underWay() < qsizetype(6) * batch && m_canary->allowsAnother(underWay());
}

//! One attempt at one letter.
QCoro::Task<> RedriveRunner::carryOut(Row row)
{
    if (m_scheduler->lanes().isStopped(row))
        co_return m_tally->put(row, RowState::Skipped, {VerdictCode::PartitionStopped});
    const QPointer<RedriveRunner> self(this);
    const auto plan = m_plan;
    const DeadLetter letter = plan->letters[row];
    const LetterKey key = letter.key();
    const Broker *broker = m_redriver.broker();
    const bool exclusive = sharesIds(*plan, broker) || removesOthers(*plan, broker);
    if (exclusive && !m_scheduler->lockMessage(key, row))
        co_return;
    m_tally->edit(row).attempts = std::uint8_t(std::min(255, m_tally->row(row).attempts + 1));
    m_tally->put(row, RowState::UnderWay);
    m_window->setDoubt(doubtOf(*plan, broker));
    const auto gate = m_window->enter();

    std::expected<RedriveRequest, LetterRefusal> request;
    const auto rules = RepublishRules::of(broker, plan->ids);
    if (!broker && plan->payload && plan->pushes()) { // what the change applies to depends on the broker's rules
        request = std::unexpected(LetterRefusal{VerdictCode::NotConnected});
    } else if (plan->needsWorker(letter)) {
        auto future = QtConcurrent::run([plan, letter, rules] { return plan->requestFor(letter, rules); });
        request = co_await qCoro(future).takeResult();
        if (!self || m_closing)
            co_return;
    } else {
        request = plan->requestFor(letter, rules);
    }
    std::optional<Verdict> verdict;
    if (!request && m_redriver.look()->wasTakenAlong(key)) {
        verdict = Verdict{.action = plan->action,
                          .outcome = Outcome::Gone,
                          .letter = key,
                          .letterGone = true,
                          .code = VerdictCode::TakenAlong};
    } else if (!request && PayloadRecovery::mayHelp(request.error().code, letter)) {
        auto recovered = co_await PayloadRecovery::request({plan, m_redriver.broker(), m_redriver.look()}, row);
        if (!self || m_closing)
            co_return;
        if (recovered)
            request = *std::move(recovered);
        else if (recovered.error().code != VerdictCode::None)
            request = std::unexpected(LetterRefusal{recovered.error().code, recovered.error().detail});
        else
            verdict = std::move(recovered).error();
    }
    if (request && !gate->isClosed()) {
        RedriveCourse course{.gate = gate, .lookAge = listAge, .run = m_run, .plannedAt = plan->madeAt};
        verdict = co_await m_redriver.execute(std::move(*request), std::move(course));
        if (!self || m_closing)
            co_return;
    }
    if (exclusive)
        m_scheduler->unlockMessage(key);
    m_window->leave(*gate);
    if (verdict)
        onVerdict(row, gate->number(), *verdict);
    else if (request)
        putBack(row); // it was paused meanwhile: the journal need not know
    else
        onNotPrepared(row, request.error());
    if (self)
        pump();
}

void RedriveRunner::onVerdict(Row row, quint64 number, const Verdict &verdict)
{
    const QPointer<RedriveRunner> self(this);
    const RedriveRuling ruling = ruleOn(verdict);
    m_tally->noteSideEffects(verdict);
    if (ruling.state == RowState::NotStarted) {
        putBack(row, ruling.why);
    } else {
        m_tally->edit(row).verdict = std::make_shared<const Verdict>(verdict);
        if (m_policy->noteResponse(verdict, ruling, number, m_window->latestNumber(), m_clock->now()))
            failParked();
        if (ruling.mayTryAgain)
            tryAgain(row, ruling);
        else
            end(row, ruling.state, ruling.why);
    }
    if (self && m_policy->noteDuplicates(verdict, sharesIds(*m_plan, m_redriver.broker())))
        halt(HaltReason::SecondOperator);
    if (self && ruling.halt != HaltReason::None)
        halt(ruling.halt, verdict.error);
    if (self && ruling.trouble != HaltReason::None && m_policy->isTroubleLasting())
        halt(ruling.trouble, verdict.error);
    if (self && heldFor() > longestHold)
        refuseWaiting();
}

//! It could not be had, or there is nothing to push for it.
void RedriveRunner::onNotPrepared(Row row, const LetterRefusal &why)
{
    if (const auto reason = ruleOn({.outcome = Outcome::Refused, .code = why.code}).halt; reason != HaltReason::None) {
        putBack(row);
        return halt(reason);
    }
    m_tally->edit(row).attempts = 0;
    end(row, RowState::Refused, why);
}

//! As if it had not been tried: it is the first to go when the run goes on.
void RedriveRunner::putBack(Row row, const LetterRefusal &why)
{
    --m_tally->edit(row).attempts;
    m_tally->put(row, RowState::NotStarted, why);
    m_scheduler->retry(row);
}

void RedriveRunner::tryAgain(Row row, const RedriveRuling &ruling)
{
    const int attempts = m_tally->row(row).attempts;
    m_tally->put(row, RowState::NotStarted, ruling.why);
    if (attempts < m_plan->pace.attempts)
        m_scheduler->retry(row, m_clock->now() + HaltPolicy::backOff(attempts, ruling.trouble));
    else if (m_policy->trouble() > 0)
        m_scheduler->park(row);
    else
        end(row, RowState::Failed, ruling.why);
}

void RedriveRunner::failParked()
{
    for (const Row row : m_scheduler->takeParked())
        end(row, RowState::Failed, {m_tally->row(row).code, m_tally->row(row).detail});
}

void RedriveRunner::end(Row row, RowState state, const LetterRefusal &why)
{
    m_tally->put(row, state, why);
    m_tally->noteEnded(m_clock->now());
    // Resolving an unknown outcome may send the message, so those behind it wait.
    const bool keepsOrder
        = m_plan->pace.keepOrder && !m_plan->pace.stopPartition && m_plan->action != RedriveAction::Remove;
    if (keepsOrder && state == RowState::Unknown
        && doubtOf(*m_plan, m_redriver.broker()) != SendWindow::Doubt::ForUser) {
        m_inDoubt.push_back(row);
    } else {
        m_scheduler->lanes().ended(row);
        if (keepsOrder && (state == RowState::Done || state == RowState::SentNotRemoved))
            m_scheduler->lanes().noteSent(row);
        else if (keepsOrder && isFailure(state) && why.code != VerdictCode::SentBefore && state != RowState::Duplicate)
            m_scheduler->lanes().noteNotSent(row);
    }
    const bool notSent = state == RowState::Skipped || (isFailure(state) && state != RowState::SentNotRemoved);
    if (m_plan->pace.stopPartition && notSent) {
        for (const Row other : m_scheduler->lanes().stop(row))
            m_tally->put(other, RowState::Skipped, {VerdictCode::PartitionStopped});
    }
    if (m_tally->row(row).attempts == 0 || why.code == VerdictCode::SentBefore)
        return; // nothing was tried
    if (m_canary->phase() == CanaryTrial::Phase::Sending)
        m_canary->noteEnded(m_tally->row(row), m_plan->letters[row]);
    if (state != RowState::Skipped && m_policy->noteEnded(isFailure(state)))
        halt(HaltReason::FailureLimit);
}

//! What follows when nothing is under way.
void RedriveRunner::onIdle()
{
    const Time now = m_clock->now();
    if (isSending() && !m_scheduler->nextDue(now)) { // no other letter can show whether the broker answers again
        if (!m_scheduler->hasMore())
            failParked();
        const Time later = std::max(m_policy->heldUntil(), now + HaltPolicy::backOff(m_policy->trouble()));
        for (const Row row : m_scheduler->takeParked())
            m_scheduler->retry(row, later); // those behind them wait for their end
    }
    if (isSending() && !m_inDoubt.empty() && m_scheduler->hasMore() && !m_scheduler->nextDue(now))
        halt(HaltReason::OrderInDoubt);
    if (isSending() && m_scheduler->hasMore() && m_canary->phase() == CanaryTrial::Phase::Sending) {
        if (!m_canary->review(now))
            halt(HaltReason::CanaryFailed);
        else if (m_canary->phase() == CanaryTrial::Phase::Waiting)
            m_state = State::Watching;
    }
    if (m_state == State::Pausing && m_haltReason == HaltReason::SecondOperator && !m_scheduler->hasMore()
        && !m_scheduler->hasParked()) {
        m_haltReason = HaltReason::None; // there is nothing left to hold back
        m_state = State::Running;
    }
    if (m_state == State::Pausing)
        m_state = State::Paused;
    else if (m_state == State::Cancelling)
        m_state = State::Cancelled;
    else if (isSending() && !m_scheduler->hasMore())
        m_state = State::Finished;
    if (!isSending() || heldFor() > longestHold)
        m_redriver.releaseLease();
    if (m_state == State::Watching && m_canary->phase() == CanaryTrial::Phase::Waiting && m_canary->due() <= now)
        checkCanary();
}

QCoro::Task<> RedriveRunner::checkCanary()
{
    const QPointer<RedriveRunner> self(this);
    const auto trial = m_canary; // Canary::look must outlive its call
    const auto died = co_await trial->check(m_redriver.broker());
    if (!self || m_canary->phase() != CanaryTrial::Phase::Checking)
        co_return; // stopped meanwhile
    m_canary->finish(died.value_or(0));
    if (!died)
        halt(HaltReason::CanaryUnchecked, died.error());
    else if (*died > 0)
        halt(HaltReason::CanaryDied);
    else
        m_state = State::Running;
    m_tally->restartRate(m_clock->now());
    checkBeforeSending();
}

//! The last thing a call does: whoever is told may delete this.
void RedriveRunner::report()
{
    const QPointer<RedriveRunner> self(this);
    const bool otherState = m_told != m_state;
    const Time now = m_clock->now();
    if (m_tally->hasChanges() && (otherState || now - m_lastTold >= signalPace)) {
        m_lastTold = now;
        Q_EMIT progressed(m_tally->takeChanges());
    }
    if (self && otherState && m_told != m_state) {
        m_told = m_state;
        Q_EMIT stateChanged();
    }
    if (self)
        setAlarm();
}

void RedriveRunner::setAlarm()
{
    const Time now = m_clock->now();
    std::optional<Time> next = m_alarm;
    const auto consider = [&next](std::optional<Time> at) { next = at && (!next || *at < *next) ? at : next; };
    if (m_tally->hasChanges())
        consider(m_lastTold + signalPace);
    if (m_state == State::Watching && m_canary->phase() == CanaryTrial::Phase::Waiting)
        consider(m_canary->due());
    if (m_startsAt) // timers know nothing of what happens to the wall clock meanwhile
        consider(now + std::clamp<Time>(std::chrono::milliseconds(*m_startsAt - m_clock->wallClock()), {}, startCheck));
    if (isSending())
        consider(isHeld() ? m_policy->heldUntil() : m_window->nextDue());
    if (mayLaunch())
        consider(m_scheduler->nextDue(now));
    if (!next || next == m_alarm)
        return;
    m_alarm = next;
    m_clock->wake(*next, [this] {
        m_alarm.reset();
        pump();
    });
}

const RedriveCounts &RedriveRunner::counts() const
{
    return m_tally->counts();
}

const QMap<QString, qsizetype> &RedriveRunner::alsoRemoved() const
{
    return m_tally->alsoRemoved();
}

const RedriveRow &RedriveRunner::row(qsizetype index) const
{
    return m_tally->row(std::size_t(index));
}

qsizetype RedriveRunner::overtaken() const
{
    return m_scheduler ? m_scheduler->lanes().overtaken() : 0;
}

int RedriveRunner::canaryDied() const
{
    return m_canary->died();
}

double RedriveRunner::rate() const
{
    return m_tally->rate(m_clock->now());
}

std::optional<std::chrono::seconds> RedriveRunner::timeLeft() const
{
    const double pace = rate();
    const auto left = counts().matched() - counts().ended();
    if (left == 0)
        return std::chrono::seconds(0);
    if (pace <= 0)
        return std::nullopt;
    return std::chrono::seconds(qint64(std::ceil(double(left) / pace)));
}

std::chrono::milliseconds RedriveRunner::heldFor() const
{
    return std::max(std::chrono::milliseconds(0),
                    std::chrono::ceil<std::chrono::milliseconds>(m_policy->heldUntil() - m_clock->now()));
}

RedrivePlan RedriveRunner::planFor(const QList<RowState> &states) const
{
    RedrivePlan plan = *m_plan;
    std::vector<Row> rows;
    for (Row row = 0; row < plan.letters.size(); ++row) {
        if (states.contains(m_tally->row(row).state))
            rows.push_back(row);
    }
    plan.letters = m_plan->letters.only(std::move(rows));
    return plan;
}

} // namespace dlo
