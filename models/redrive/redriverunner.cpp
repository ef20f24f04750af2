// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/redriverunner.h"

#include "base/core/job.h"
#include "base/core/requestthrottle.h"
#include "journal/trash/trashencryption.h"
#include "journal/outcometable.h"
#include "journal/runtable.h"
#include "redrive/foreigncopies.h"
#include "redrive/haltpolicy.h"
#include "redrive/originalplaces.h"
#include "redrive/pacing/returnedmessages.h"
#include "redrive/pacing/runpacer.h"
#include "redrive/planneddestinations.h"
#include "redrive/preflight/presencecheck.h"
#include "redrive/payloadrecovery.h"
#include "redrive/preconditions.h"
#include "redrive/restcheck.h"
#include "redrive/runscheduler.h"
#include "redrive/runtally.h"
#include "redrive/selection.h"
#include "redrive/send/batchsender.h"
#include "redrive/serverredrivecheck.h"
#include "redrive/ordertracker.h"
#include "redrive/outcomes.h"
#include "redrive/verification/progressbaselines.h"
#include "redrive/team/teamclaims.h"

#include <QDateTime>
#include <QPointer>

#include <algorithm>
#include <cmath>
#include <utility>

namespace dlo {

namespace {

//! The maximum age of the cached list for a presence check.
constexpr auto listAge = SendOptions::sharedListAge;
//! A longer back-off requeues the waiting messages, because their presence checks would be stale.
constexpr std::chrono::seconds longestHold{5};
constexpr std::chrono::milliseconds progressInterval{50};
constexpr std::chrono::seconds startCheck{1};
constexpr std::chrono::milliseconds resolutionPoll{500};
//! Per turn of the event loop.
constexpr int maxLaunches = 128;

RedrivePlan checked(RedrivePlan plan)
{
    RunOptions &pace = plan.pace;
    pace.concurrency = std::clamp(pace.concurrency, 1, RunOptions::mostConcurrency);
    pace.attempts = std::max(1, pace.attempts);
    if (pace.perSecond && !(*pace.perSecond > 0))
        pace.perSecond.reset();
    if (pace.failureLimit)
        pace.failureLimit->among = std::max(1, pace.failureLimit->among);
    if (pace.canary)
        pace.canary->letters = std::max(1, pace.canary->letters);
    pace.isPaced = pace.isPaced && plan.action != RedriveAction::Remove;
    if (!pace.isPaced)
        pace.retryFor.reset();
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

//! Someone else has dealt with its message, which may have failed again since.
bool wasTakenByAnother(const RedriveRow &row)
{
    return (row.state == RowState::Gone && row.code != VerdictCode::TakenAlong)
        || (row.state == RowState::Refused && row.code == VerdictCode::SentBefore);
}

//! Any thread.
void makeRequest(Action &action, const RedrivePlan &plan, const RepublishRules &rules)
{
    const MessageMemo memo(plan.letters.memoOf(action.row));
    auto request = plan.requestFor(action.request.letter, rules);
    action.lacksRequest = !request;
    if (request)
        action.request = *std::move(request);
    else
        action.verdict = {.code = request.error().code, .detail = request.error().detail};
}

//! Gets a payload that the plan lacks, or else concludes the action.
QCoro::Task<> recoverRequest(Action *action, PayloadRecovery from)
{
    const LetterKey key = action->request.letter.key();
    if (from.presence->wasTakenAlong(key)) {
        action->lacksRequest = false;
        action->verdict = {.action = from.plan->action, .letter = key, .letterGone = true};
        co_return action->conclude(Outcome::Gone, VerdictCode::TakenAlong);
    }
    if (action->lacksRequest && !PayloadRecovery::mayHelp(action->verdict.code, action->request.letter))
        co_return action->conclude(Outcome::Refused);
    auto recovered = co_await PayloadRecovery::request(from, action->row);
    action->lacksRequest = !recovered && recovered.error().code != VerdictCode::None;
    if (recovered) {
        action->request = *std::move(recovered);
    } else {
        action->verdict = recovered.error();
        action->conclude(action->verdict.outcome);
    }
}

} // namespace

RedriveRunner::RedriveRunner(RedrivePlan plan, const Redriver::Origin &origin, Journal &journal,
                             std::unique_ptr<RedriveClock> clock, QObject *parent)
    : QObject(parent)
    , m_plan(std::make_shared<RedrivePlan>(checked(std::move(plan))))
    , m_clock(clock ? std::move(clock) : std::make_unique<SystemRedriveClock>())
    , m_journal(journal)
    , m_redriver(origin, journal)
    , m_tally(std::make_unique<RunTally>(m_plan->letters.size()))
    , m_policy(std::make_unique<HaltPolicy>(m_plan->pace.failureLimit))
    , m_pacer(std::make_shared<RunPacer>(*m_plan, journal, origin.broker))
    , m_retries(m_plan->pace.retryFor)
    , m_lastProgress(m_clock->now() - progressInterval)
    , m_chosenAt(m_plan->madeAt > 0 ? m_plan->madeAt : QDateTime::currentMSecsSinceEpoch())
{
    connect(this, &RedriveRunner::stateChanged, this, [this] {
        if (m_state != State::Running && m_state != State::Watching)
            m_teamClaims.reset();
    });
    const auto flow = [this] {
        if (!isSending() || heldFor() > longestHold)
            return SendWindow::Flow::Closed;
        return isHeld() ? SendWindow::Flow::Held : SendWindow::Flow::Open;
    };
    m_window = std::make_shared<SendWindow>(m_plan->pace, *m_clock, flow);
    m_sender = std::make_shared<BatchSender>(&journal, m_window, [self = QPointer(this)](const Batch &finished) {
        if (self && !self->m_closing)
            self->onFinished(finished);
    });
    m_resolutionTimer.callOnTimeout(this, [this] {
        if (m_openEntries.isEmpty())
            m_resolutionTimer.stop();
        else if (m_state != State::Running && underWay() == 0 && m_resolutionReads == 0)
            readResolutions();
    });
}

RedriveRunner::~RedriveRunner()
{
    m_closing = true;
    m_pacer->interrupt();
    m_window->setStopping(underWay() > 0);
    m_window->close();
    m_sender->advance();
}

void RedriveRunner::tolerateDuplicates()
{
    m_policy->tolerateDuplicates();
}

void RedriveRunner::narrowTo(PlannedLetters letters, QSet<QString> unverifiable)
{
    m_plan->letters = std::move(letters);
    m_plan->unverifiable = std::move(unverifiable);
    m_tally = std::make_unique<RunTally>(m_plan->letters.size());
    m_pacer = std::make_shared<RunPacer>(*m_plan, m_journal, m_redriver.origin().broker);
}

void RedriveRunner::setRestCheck(MakeCheck make)
{
    m_restCheck = std::make_shared<RestCheck>(std::move(make));
}

//! Without pacing, the DLQ is read once more only if messages turn out to be missing.
void RedriveRunner::noteWaited()
{
    m_looksAtEnd
        = m_restCheck && (m_plan->action == RedriveAction::Replay || m_plan->action == RedriveAction::Republish);
    m_isLookDue = m_isLookDue || (m_looksAtEnd && m_pacer->isPaced());
}

void RedriveRunner::start()
{
    if (m_state != State::Ready)
        return;
    if (m_startGate)
        return m_startGate();
    if (std::exchange(m_startsAt, std::nullopt))
        noteWaited();
    m_state = State::Running;
    m_tally->restartRate(m_clock->now());
    const QPointer<RedriveRunner> self(this);
    checkBeforeSending(); // first, since prepare() may finish at once and start sending
    if (self)
        prepare();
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

QCoro::Task<> RedriveRunner::prepare()
{
    const QPointer<RedriveRunner> self(this);
    const Broker *broker = m_redriver.broker();
    const auto order = broker ? RedriveLanes::orderOf(broker->info().capabilities) : RedriveLanes::Order::OfPlan;
    const FailureRules rules = broker ? broker->failureRules() : FailureRules();
    OriginalPlaces places;
    if (m_plan->pace.keepOrder && m_plan->letters.size() > 1)
        places = co_await OriginalPlaces::read(&m_journal, m_redriver.origin().broker, rules);
    if (!self)
        co_return;
    auto [lanes, selection] = co_await onWorker([plan = m_plan, order, places] {
        RedriveLanes made(*plan, order);
        made.restorePlaces(plan->letters, places, order);
        return std::pair(std::move(made), std::make_shared<const Selection>(plan->letters));
    });
    if (!self)
        co_return;
    m_redriver.presence()->setSelection(selection);
    for (const Row row : lanes.repeated())
        m_tally->put(row, RowState::Repeated);
    broker = m_redriver.broker();
    // Stopping at the first failure needs each response before the next request.
    if (broker && broker->info().capabilities.pushed.keepsOrder && m_plan->pushes() && m_plan->pace.keepOrder
        && !m_plan->pace.stopPartition) {
        // Where nothing is held, only the first delete can show that a colleague is sending the same messages.
        lanes.enablePipelining(broker->info().capabilities.settlement == Settlement::Delete && m_plan->removeOriginal);
    } else if (broker && m_plan->pace.keepOrder && !m_plan->pace.stopPartition && m_plan->pace.isAutomatic
               && SendWindow::replaysAhead(broker->info().capabilities, m_plan->action)) {
        constexpr int replaysPerLane = 16;
        lanes.enablePipelining(false);
        lanes.takeTurns(replaysPerLane);
    }
    m_scheduler = std::make_unique<RunScheduler>(std::move(lanes));
    m_order = std::make_unique<OrderTracker>(*m_plan, m_scheduler->lanes(), *m_tally);
    pump();
}

//! At the start and after every wait, since the preview may be hours old.
QCoro::Task<> RedriveRunner::checkBeforeSending()
{
    const QPointer<RedriveRunner> self(this);
    const auto pacer = m_pacer;
    const QPointer<Broker> broker = m_redriver.broker();
    const bool hasCanaryHeld = pacer->step() != RunPacer::Step::Canary
        && pacer->canaryStatus().transform(&Verification::state) == Verification::State::Held
        && counts().of(RowState::Done) <= m_plan->pace.canary.value_or(Canary()).letters;
    const bool needsBaselines = broker && m_run != 0 && m_plan->action != RedriveAction::Remove
        && ((counts().of(RowState::Done) == 0 && m_plan->failedCopies.isEmpty()) || hasCanaryHeld)
        && progressbaselines::areNeeded(*broker);
    if (m_state != State::Running || !broker
        || (!needsBaselines && !broker->info().capabilities.deadLetterQueues && !pacer->needsPreparing())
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
        halt(HaltReason::ServerRedriveRunning);
    else if (isMoving.value() == Observed::Unknown && outcomeOf({.kind = kind}) == Outcome::Failed)
        halt(kind == ErrorKind::Network ? HaltReason::Network : HaltReason::Unavailable, isMoving.reason());
    else
        co_await pacer->prepare(broker, m_plan, m_run);
    if (self && broker && needsBaselines && m_state == State::Running) {
        const QPointer<Journal> journal(&m_journal);
        const auto run = hasCanaryHeld ? progressbaselines::AfterCanary{m_run} : progressbaselines::Owner(m_run);
        auto destinations = co_await plannedDestinations(broker, m_plan);
        co_await progressbaselines::record(broker, journal, run, std::move(destinations));
    }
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
    proceed(false);
}

void RedriveRunner::sendRest()
{
    m_retries = {};
    m_pacer->setPaced(false);
    m_window->setRate(m_pacer->perSecond(), *m_clock);
    if (m_state != State::Watching || m_pacer->phase() != RunPacer::Phase::Sending)
        return m_state == State::Paused ? resume() : pump();
    m_state = State::Running;
    checkBeforeSending();
}

bool RedriveRunner::mayRetry() const
{
    using enum HaltReason;
    const bool hasFailed = m_haltReason == FailedAgain || m_haltReason == CanaryDied;
    const auto passing = {ConsumerStalled, HeldByAnother, Network, NotConnected, Unavailable, RateLimited};
    return m_state == State::Paused
        && (hasFailed || (m_pacer->isPaced() && std::ranges::contains(passing, m_haltReason)));
}

void RedriveRunner::retryFor(std::chrono::milliseconds duration)
{
    if (!mayRetry())
        return;
    m_pacer->setPaced(true);
    m_pacer->failedCopies().resetSends();
    m_retries = RetrySchedule(duration);
    m_retries.notePaused(m_clock->wallClock());
    const QPointer<RedriveRunner> self(this);
    Q_EMIT stateChanged();
    if (self)
        pump();
}

bool RedriveRunner::isInBackground() const
{
    const bool isActive = m_state == State::Running || m_state == State::Watching;
    return m_startsAt || m_retries.due() || (isActive && m_pacer->step() == RunPacer::Step::Probe);
}

void RedriveRunner::proceed(bool probes)
{
    if (m_state != State::Paused)
        return;
    m_retries.noteResumed();
    m_pacer->resume(m_clock->now(), probes);
    noteWaited();
    if (m_restCheck)
        m_restCheck->setDue();
    m_window->setRate(m_pacer->perSecond(), *m_clock);
    if (m_link == Link::Restored || !m_restoreLink)
        m_link = Link::Up;
    m_linkError.reset();
    if (!m_openEntries.isEmpty())
        readResolutions(m_haltReason == HaltReason::OrderInDoubt);
    if (std::exchange(m_haltReason, HaltReason::None) == HaltReason::SecondOperator)
        tolerateDuplicates();
    m_haltError.reset();
    // The broker was at fault, so these messages get all their attempts back.
    for (const Row row : m_scheduler ? m_scheduler->takeParked() : std::vector<Row>()) {
        m_tally->edit(row).attempts = 0;
        m_scheduler->retry(row);
    }
    m_policy->reset(m_sender->latestNumber());
    m_tally->restartRate(m_clock->now());
    m_state = m_pacer->phase() == RunPacer::Phase::Waiting ? State::Watching : State::Running;
    const QPointer<RedriveRunner> self(this);
    checkBeforeSending();
    if (self)
        restoreLink();
}

QCoro::Task<> RedriveRunner::restoreLink()
{
    if (m_link != Link::Lost || !m_restoreLink || std::exchange(m_isRestoring, true))
        co_return;
    const QPointer<RedriveRunner> self(this);
    const auto restored = co_await m_restoreLink();
    if (self && restored && !m_openEntries.isEmpty())
        co_await readResolutions();
    if (!self)
        co_return;
    m_isRestoring = false;
    if (restored) {
        m_link = m_state == State::Paused || m_state == State::Pausing ? Link::Restored : Link::Up;
    } else {
        HaltReason reason = ruleOn({.outcome = Outcome::Failed, .error = restored.error()}).halt;
        if (reason == HaltReason::None)
            reason = restored.error().code == ErrorCode::NotSeen ? HaltReason::HeldByAnother : HaltReason::Network;
        if (m_state == State::Paused) {
            m_haltReason = reason;
            m_haltError = restored.error();
        }
        halt(reason, restored.error());
    }
    if (self)
        Q_EMIT progressed({});
    if (self)
        pump();
}

//! Reads the journal, because another process may have resolved the entries. Nothing is sent meanwhile.
QCoro::Task<> RedriveRunner::readResolutions(bool skipsUnresolved)
{
    const QPointer<RedriveRunner> self(this);
    ++m_resolutionReads;
    const auto entries = co_await m_journal.entries(m_openEntries.keys());
    if (!self)
        co_return;
    for (const JournalEntry &entry : entries.value_or(std::vector<JournalEntry>())) {
        if (m_openEntries.contains(entry.id))
            onResolved(isOpen(entry.step) ? m_openEntries.value(entry.id) : m_openEntries.take(entry.id), entry);
    }
    if (skipsUnresolved)
        m_order->releaseHeldLanes();
    if (m_haltReason == HaltReason::OrderInDoubt && !m_order->isHeldBack())
        m_haltReason = HaltReason::None;
    --m_resolutionReads;
    pump();
}

void RedriveRunner::onResolved(Row row, const JournalEntry &entry)
{
    const RowState before = m_tally->row(row).state;
    const RowState state = runtable::stateOf(entry.action, entry.step);
    if (state == before || (before != RowState::Unknown && state != RowState::Done))
        return;
    m_tally->noteResolved(row, entry);
    m_order->noteResolved(row, state, m_state != State::Finished && m_state != State::Cancelled);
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
    if (error && (reason == HaltReason::Network || reason == HaltReason::OtherAccount || reason == HaltReason::Auth))
        m_link = Link::Lost;
    stopSending(State::Pausing);
}

void RedriveRunner::stopSending(State state)
{
    m_state = state;
    m_startsAt.reset();
    m_retries.noteResumed();
    m_pacer->interrupt();
    m_window->setStopping(underWay() > 0);
    const QPointer<RedriveRunner> self(this);
    const bool was = std::exchange(m_pumping, true);
    m_sender->advance();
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
    if (const auto due = m_retries.due(); due && m_clock->wallClock() >= *due)
        return proceed(true);
    const QPointer<RedriveRunner> self(this);
    m_pumping = true;
    while (self && std::exchange(m_pumpAgain, false)) {
        if (mayLaunch() && m_launches < maxLaunches)
            launch(takeBatch());
        if (self && underWay() == 0)
            onIdle();
    }
    if (!self)
        return;
    m_pumping = false;
    report();
}

bool RedriveRunner::isSending() const
{
    return m_scheduler && m_state == State::Running && !m_isChecking && m_resolutionReads == 0 && m_link == Link::Up
        && !m_closing && !m_pacer->mustTakeBack() && !m_isLookDue && !(m_restCheck && m_restCheck->isDue());
}

//! Enough that no request waits for its preparation, but so few that no presence check grows old.
int RedriveRunner::maxUnsent() const
{
    return int(std::clamp(2 * m_pacer->perSecond().value_or(1e6), 1.0, 3.0 * m_window->batchSize()));
}

bool RedriveRunner::mayLaunch() const
{
    return isSending() && !isHeld() && !m_isLaunching && underWay() < qsizetype(6) * m_window->batchSize()
        && m_pacer->allowsAnother(underWay()) && m_sender->unsent() <= maxUnsent() * 2 / 3;
}

Batch RedriveRunner::takeBatch()
{
    const Broker *broker = m_redriver.broker();
    if (broker)
        m_window->setBroker(broker->info().capabilities, m_plan->action);
    m_window->setThrottle(throttleOf(m_redriver.broker()));
    const bool isExclusive = sharesIds(*m_plan, broker) || removesOthers(*m_plan, broker);
    Batch batch;
    for (int left = std::min(maxLaunches, maxUnsent() - m_sender->unsent());
         left > 0 && m_pacer->allowsAnother(underWay()); --left) {
        const auto row = m_scheduler->next(m_clock->now());
        if (!row)
            break;
        ++m_launches;
        if (m_scheduler->lanes().isStopped(*row)) {
            m_tally->put(*row, RowState::Skipped, {VerdictCode::PartitionStopped});
        } else if (const QString harm = m_restCheck ? m_restCheck->harmOf(*row) : QString(); !harm.isEmpty()) {
            m_tally->edit(*row).attempts = 0;
            end(*row, RowState::Skipped, {VerdictCode::BrokerRule, harm});
        } else if (!isExclusive || m_scheduler->lockMessage(m_plan->letters.key(*row), *row)) {
            m_tally->edit(*row).attempts = std::uint8_t(std::min(255, m_tally->row(*row).attempts + 1));
            m_tally->put(*row, RowState::UnderWay);
            m_pacer->noteBegun(m_clock->now());
            Action &action = *batch.emplace_back(std::make_shared<Action>());
            action.request.letter = m_plan->letters[*row];
            action.plan = m_plan;
            action.row = *row;
            action.isLaneInterrupted = m_scheduler->lanes().interruptionOf(*row);
            if (m_plan->pace.keepOrder && !action.isLaneInterrupted) {
                action.onStored = [self = QPointer(this), row = *row] {
                    if (self)
                        self->releaseLane(row);
                };
            }
        }
    }
    return batch;
}

//! Not those that are left out, which a colleague may be sending.
std::vector<RedriveRunner::Row> RedriveRunner::rowsToClaim() const
{
    std::vector<Row> rows;
    if (!TeamGuard::of(&m_journal, m_redriver.origin().broker))
        return rows;
    for (Row row = 0; row < m_plan->letters.size(); ++row) {
        const RowState state = m_tally->row(row).state;
        if ((state == RowState::NotStarted || state == RowState::UnderWay)
            && (!m_restCheck || m_restCheck->harmOf(row).isEmpty()))
            rows.push_back(row);
    }
    return rows;
}

//! Prepares \a batch and hands it to the sender.
QCoro::Task<> RedriveRunner::launch(Batch batch)
{
    if (batch.empty())
        co_return;
    const QPointer<RedriveRunner> self(this);
    m_isLaunching = true;
    const PayloadRecovery from{m_plan, m_redriver.broker(), m_redriver.presence()};
    const auto makeRequests = [&, rules = RepublishRules::of(from.broker, m_plan->ids)] {
        for (const auto &action : batch)
            makeRequest(*action, *from.plan, rules);
    };
    if (!from.broker) { // what a change applies to depends on the broker's rules
        for (const auto &action : batch)
            action->conclude(Outcome::Refused, VerdictCode::NotConnected);
    } else if (std::ranges::any_of(
                   batch, [this](const auto &action) { return m_plan->needsWorker(action->request.letter); })) {
        co_await onWorker(makeRequests);
    } else {
        makeRequests();
    }
    if (!self)
        co_return;
    // Only the payload shows whether a replay that reprints it would round a number.
    const bool reprints = m_plan->action == RedriveAction::Replay && from.broker
        && from.broker->info().capabilities.replayed.of(Trait::Payload).why == FateReason::BrokerReprints;
    const auto lacksPayload = [this, reprints](const Action &action) {
        if (action.isOver() || !PayloadRecovery::readsForTrash(*m_plan, action.request.letter))
            return false;
        const TrashEncryption &encryption = TrashEncryption::of(m_journal);
        return reprints || (encryption.encrypts(m_redriver.origin().connection) && !encryption.lacksKey());
    };
    std::vector<QCoro::Task<>> recoveries;
    for (const auto &action : batch) {
        if (self && (action->lacksRequest || lacksPayload(*action)))
            recoveries.push_back(recoverRequest(action.get(), from));
    }
    for (const auto &recovery : recoveries)
        co_await recovery;
    if (!self)
        co_return;
    const bool isSending = m_state == State::Running || m_state == State::Watching;
    if ((!m_teamClaims || m_teamClaims->isLapsed()) && isSending)
        m_teamClaims = std::make_shared<TeamClaims>(m_plan, rowsToClaim());
    const SendOptions options{
        .window = m_window, .listAge = listAge, .run = m_run, .plannedAt = m_plan->madeAt, .teamClaims = m_teamClaims};
    co_await m_redriver.prepare(batch, options);
    if (!self)
        co_return;
    if (!m_foreignCopies)
        m_foreignCopies
            = std::make_shared<ForeignCopies>(&m_journal, m_redriver.origin().broker, std::ssize(m_plan->letters));
    const auto copies = m_foreignCopies; // it must outlive its call
    co_await copies->refuseRedriven(batch);
    if (!self)
        co_return;
    m_isLaunching = false;
    m_sender->add(batch);
}

//! The next message does not wait for the delete of this one, and is journalled in the same commit as its result.
void RedriveRunner::releaseLane(Row row)
{
    if (m_tally->row(row).state != RowState::UnderWay)
        return;
    m_order->noteStored(row);
    pump();
}

void RedriveRunner::onFinished(const Batch &batch)
{
    const QPointer<RedriveRunner> self(this);
    for (const auto &action : batch) {
        m_scheduler->unlockMessage(m_plan->letters.key(action->row));
        if (action->wasOvertaken)
            m_order->noteSentLate(action->row);
        if (isOpen(statesOf(action->verdict.outcome).step) && action->verdict.code != VerdictCode::RemovalDeferred) {
            m_openEntries.insert(action->entry.id, action->row);
            m_resolutionTimer.start(resolutionPoll);
        }
        if (const Outcome outcome = action->verdict.outcome;
            outcome == Outcome::Done || outcome == Outcome::SentNotRemoved)
            m_pacer->noteSent(action->row, action->entry, action->verdict, action->request.letter);
        if (action->lacksRequest)
            onNotPrepared(action->row, {action->verdict.code, action->verdict.detail});
        else
            onVerdict(action->row, action->number, action->verdict);
        if (!self)
            return;
    }
    pump();
}

void RedriveRunner::onVerdict(Row row, quint64 number, const Verdict &verdict)
{
    const QPointer<RedriveRunner> self(this);
    RetryDecision decision = ruleOn(verdict);
    if (decision.state == RowState::Refused && verdict.error && isHeldByConsumer(*verdict.error)) {
        decision.state = RowState::NotStarted; // or later messages would overtake it once the consumer has gone
        decision.halt = HaltReason::HeldByAnother;
    }
    m_tally->noteSideEffects(row, verdict);
    if (decision.trouble == HaltReason::Network) {
        m_linkError = verdict.error;
        m_linkErrorNumber = m_sender->latestNumber();
    }
    // Each further message would wait for its own timeout, and held messages are lost with their connection.
    if (decision.trouble == HaltReason::Network
        && (verdict.error->kind == ErrorKind::Timeout || verdict.settlement == Settlement::Acknowledge))
        halt(HaltReason::Network, verdict.error);
    if (!self)
        return;
    if (decision.state == RowState::NotStarted || decision.mayTryAgain)
        m_order->noteAttemptFailed(row);
    if (decision.state == RowState::NotStarted) {
        if (decision.trouble != HaltReason::None)
            m_policy->noteResponse(verdict, decision, number, m_sender->latestNumber(), m_clock->now());
        putBack(row, decision.why);
    } else {
        m_tally->edit(row).verdict = std::make_shared<const Verdict>(verdict);
        const bool wasOutage = m_policy->trouble() > 1 || m_scheduler->parked() > 1;
        if (m_policy->noteResponse(verdict, decision, number, m_sender->latestNumber(), m_clock->now())) {
            if (number > m_linkErrorNumber)
                m_linkError.reset();
            failParked(wasOutage);
        }
        if (decision.mayTryAgain)
            tryAgain(row, decision);
        else
            end(row, decision.state, decision.why);
    }
    if (self && m_policy->noteDuplicates(verdict, sharesIds(*m_plan, m_redriver.broker())))
        halt(HaltReason::SecondOperator);
    if (self && decision.halt != HaltReason::None)
        halt(decision.halt, verdict.error);
    if (self && decision.trouble != HaltReason::None && m_policy->isTroubleLasting(decision.trouble))
        halt(decision.trouble, verdict.error);
    if (self && heldFor() > longestHold)
        m_sender->advance();
}

//! The message could not be loaded, or has no payload to send.
void RedriveRunner::onNotPrepared(Row row, const LetterRefusal &why)
{
    if (const auto reason = ruleOn({.outcome = Outcome::Refused, .code = why.code}).halt; reason != HaltReason::None) {
        putBack(row);
        return halt(reason);
    }
    m_tally->edit(row).attempts = 0;
    end(row, RowState::Refused, why);
}

//! The attempt does not count, and the message goes first when the run continues.
void RedriveRunner::putBack(Row row, const LetterRefusal &why)
{
    --m_tally->edit(row).attempts;
    m_tally->put(row, RowState::NotStarted, why);
    m_scheduler->retry(row);
}

void RedriveRunner::tryAgain(Row row, const RetryDecision &decision)
{
    const int attempts = m_tally->row(row).attempts;
    m_tally->put(row, RowState::NotStarted, decision.why);
    if (attempts < m_plan->pace.attempts)
        m_scheduler->retry(row, m_clock->now() + HaltPolicy::backOff(attempts, decision.trouble));
    else if (m_policy->trouble() > 0)
        m_scheduler->park(row);
    else
        end(row, RowState::Failed, decision.why);
}

//! A message that spent its attempts on an unreachable broker gets one more.
void RedriveRunner::failParked(bool afterOutage)
{
    for (const Row row : m_scheduler->takeParked()) {
        const RedriveRow &parked = m_tally->row(row);
        const auto &error = parked.verdict->error;
        if (afterOutage && error && error->kind == ErrorKind::Network && parked.attempts <= m_plan->pace.attempts)
            m_scheduler->retry(row);
        else
            end(row, RowState::Failed, {parked.code, parked.detail});
    }
}

void RedriveRunner::end(Row row, RowState state, const LetterRefusal &why)
{
    m_tally->put(row, state, why);
    m_tally->noteEnded(m_clock->now());
    m_order->noteEnded(row, !m_window->isResolvedManually());
    if (m_tally->row(row).attempts == 0 || why.code == VerdictCode::SentBefore)
        return; // nothing was tried
    if (isFailure(state) && state != RowState::SentNotRemoved)
        m_pacer->noteNotSent();
    if (state != RowState::Skipped && m_policy->noteEnded(isFailure(state) && why.code != VerdictCode::RemovalDeferred))
        halt(m_linkError ? HaltReason::Network : HaltReason::FailureLimit, m_linkError);
}

void RedriveRunner::onIdle()
{
    const State before = m_state;
    const Time now = m_clock->now();
    if (isSending() && !m_scheduler->nextDue(now)) { // no other letter can show whether the broker answers again
        if (!m_scheduler->hasMore())
            failParked();
        const Time later = std::max(m_policy->heldUntil(), now + HaltPolicy::backOff(m_policy->trouble()));
        for (const Row row : m_scheduler->takeParked())
            m_scheduler->retry(row, later); // those behind them wait for their end
    }
    if (isSending() && m_order->isHeldBack() && m_scheduler->hasMore() && !m_scheduler->nextDue(now))
        halt(m_linkError ? HaltReason::Network : HaltReason::OrderInDoubt, m_linkError);
    // Some of these may turn out not to have been sent, and an ended run could not send them.
    if (isSending() && m_linkError && !m_scheduler->hasMore() && counts().of(RowState::Unknown) > 0)
        halt(HaltReason::Network, m_linkError);
    if (isSending())
        endStep();
    m_window->setStopping(false);
    if (m_state == State::Pausing && m_haltReason == HaltReason::SecondOperator && !m_scheduler->hasMore()
        && m_scheduler->parked() == 0) {
        m_haltReason = HaltReason::None; // there is nothing left to hold back
        m_state = State::Running;
    }
    if (m_state == State::Pausing) {
        m_state = State::Paused;
        if (mayRetry())
            m_retries.notePaused(m_clock->wallClock(), m_pacer->probesLeft());
    } else if (m_state == State::Cancelling) {
        m_state = State::Cancelled;
    } else if (isSending() && !m_scheduler->hasMore()) {
        finish();
    }
    if (m_state != before && m_run != 0)
        progressbaselines::recordReceipts(m_redriver.broker(), &m_journal, m_run, m_plan->madeAt);
    const bool isBetweenSteps = (m_state == State::Watching || m_state == State::Running) && m_pacer->isBriefWait(now);
    if ((!isSending() && !isBetweenSteps) || heldFor() > longestHold)
        m_redriver.releaseLease();
    if (m_state == State::Watching && m_pacer->phase() == RunPacer::Phase::Waiting && m_pacer->due() <= now)
        checkStep();
    else if (m_state == State::Running && m_scheduler && !m_isChecking && m_link == Link::Up)
        prepareSending();
}

//! Unless the run has waited, and messages of it may still be in the DLQ.
void RedriveRunner::finish()
{
    if (m_retries.isOn())
        m_pacer->beginLastRound();
    m_isLookDue
        = std::exchange(m_looksAtEnd, false) && counts().of(RowState::Gone) + counts().of(RowState::Refused) > 0;
    if (isSending())
        m_state = State::Finished;
    else
        m_redriver.releaseLease(); // what it holds would be hidden from the search
}

void RedriveRunner::prepareSending()
{
    if (m_pacer->mustTakeBack())
        takeBackFailedCopies();
    else if (m_resolutionReads == 0 && m_isLookDue)
        lookForMessages();
    else if (m_resolutionReads == 0 && m_restCheck && m_restCheck->isDue())
        checkRest();
}

QCoro::Task<> RedriveRunner::checkRest()
{
    const QPointer<RedriveRunner> self(this);
    const auto restCheck = m_restCheck;
    m_isChecking = true;
    const QPointer<PlanCheck> check = co_await restCheck->run(*m_plan, *m_tally, this);
    if (!self)
        co_return;
    m_isChecking = false;
    if (check && check->state() == PlanCheck::State::Finished)
        Q_EMIT restChecked(*check);
    else if (check)
        halt(check->preflight().haltReason(), check->preflight().haltError());
    if (self)
        pump();
}

//! Nothing is left to hold back after the last step, so it is watched only where failures are expected.
void RedriveRunner::endStep()
{
    const bool isLast = !m_scheduler->hasMore();
    if (isLast && !m_retries.isOn() && !m_pacer->rule().slowedTo())
        return;
    if (const auto stop = m_pacer->endStep(m_clock->now(), isLast, isLast && m_retries.isOn());
        stop.reason != HaltReason::None)
        return halt(stop.reason);
    if (m_pacer->phase() != RunPacer::Phase::Waiting)
        return;
    m_state = State::Watching;
    const auto next = m_scheduler->lanes().peek();
    if (next && m_pacer->isBriefWait(m_clock->now()) && removesLetter(m_plan->action, m_plan->removeOriginal))
        m_redriver.reserveAhead(m_plan->letters[*next]);
}

QCoro::Task<> RedriveRunner::checkStep()
{
    const QPointer<RedriveRunner> self(this);
    const auto pacer = m_pacer; // it must outlive its call
    const auto rate = pacer->perSecond();
    const auto stop = co_await pacer->check(m_redriver.broker(), [this] { return m_clock->now(); });
    if (!self || !stop)
        co_return; // stopped meanwhile
    if (stop->reason == HaltReason::None && pacer->phase() == RunPacer::Phase::Waiting) {
        if (!pacer->isBriefWait(m_clock->now()))
            m_redriver.releaseLease();
        setAlarm();
        Q_EMIT progressed({});
        co_return;
    }
    m_window->setRate(pacer->perSecond(), *m_clock);
    if (stop->reason == HaltReason::None)
        m_state = State::Running;
    else
        halt(stop->reason, stop->error);
    if (self && pacer->perSecond() && (!rate || pacer->perSecond() < rate))
        Q_EMIT slowedDown();
    if (!self)
        co_return;
    m_tally->restartRate(m_clock->now());
    checkBeforeSending();
}

//! Each takes the row of its original, so that it keeps its place and the message is counted once.
QCoro::Task<> RedriveRunner::replaceMessages(QHash<Row, DeadLetter> byRow)
{
    if (byRow.isEmpty())
        co_return;
    const QPointer<RedriveRunner> self(this);
    for (const Row row : byRow.keys()) {
        if (m_tally->row(row).state != RowState::NotStarted)
            m_scheduler->lanes().requeue(row);
        m_tally->put(row, RowState::NotStarted);
        m_tally->edit(row) = {};
    }
    m_plan->replaceLetters(std::move(byRow));
    const auto selection
        = co_await onWorker([all = m_plan->letters] { return std::make_shared<const Selection>(all); });
    if (!self)
        co_return;
    m_redriver.presence()->setSelection(selection);
    m_redriver.presence()->forgetLists();
    if (m_restCheck)
        m_restCheck->setDue();
}

QCoro::Task<> RedriveRunner::takeBackFailedCopies()
{
    const QPointer<RedriveRunner> self(this);
    const auto pacer = m_pacer;
    m_isChecking = true;
    auto copies = co_await pacer->takeBack(m_redriver.broker(), m_plan, m_run);
    if (!self)
        co_return;
    RedriveLanes &lanes = m_scheduler->lanes();
    if (copies && m_state != State::Cancelled && m_state != State::Cancelling) {
        copies->removeIf([&](const auto &copy) {
            const RowState state = m_tally->row(copy.key()).state;
            return lanes.isStopped(copy.key()) || (state != RowState::Done && state != RowState::NotStarted);
        });
        for (const auto &[row, copy] : std::as_const(*copies).asKeyValueRange()) {
            m_plan->failedCopies.insert(copy.key());
            if (pacer->failedCopies().wasOvertaken(row))
                m_order->noteSentLate(row);
        }
        co_await replaceMessages(*copies);
        if (!self)
            co_return;
    }
    m_isChecking = false;
    if (!copies)
        halt(copies.error().reason, copies.error().error);
    else if (const auto choices = lanes.choices(); pacer->step() == RunPacer::Step::Probe && !choices.empty())
        lanes.beginWith(pacer->chooseProbe(choices));
    if (self)
        pump();
}

QCoro::Task<> RedriveRunner::lookForMessages()
{
    const QPointer<RedriveRunner> self(this);
    m_isChecking = true;
    Finding::Rows rows;
    for (Row row = 0; row < m_plan->letters.size(); ++row) {
        const RedriveRow &each = m_tally->row(row);
        if ((each.state == RowState::NotStarted || wasTakenByAnother(each)) && !m_scheduler->lanes().isStopped(row))
            rows.push_back(row);
    }
    const auto found = co_await findReturnedMessages(m_redriver.broker(), m_plan, std::move(rows), m_chosenAt);
    if (!self || m_state == State::Cancelled || m_state == State::Cancelling)
        co_return;
    QHash<Row, DeadLetter> letters;
    QHash<LetterKey, LetterKey> failures;
    for (const auto all = found.value_or(ReturnedMessages()); const auto &[row, message] : all.asKeyValueRange()) {
        const LetterKey key = m_plan->letters.key(row);
        if (m_redriver.presence()->wasTakenAlong(key)) // the run has sent it for another consumer group
            continue;
        letters.insert(row, message.letter);
        if (m_plan->failedCopies.contains(key))
            m_plan->failedCopies.insert(*failures.insert(key, message.letter.key()));
        if (message.isChanged)
            m_restCheck->exclude(row, ReturnedMessage::changedCode);
        else if (wasTakenByAnother(m_tally->row(row)))
            m_order->noteReturned(row);
    }
    if (!failures.isEmpty())
        std::ignore = co_await noteFailuresMoved(&m_journal, m_run, failures); // or else they still count as failed
    if (self)
        co_await replaceMessages(letters);
    if (!self)
        co_return;
    m_isChecking = false;
    m_isLookDue = !found;
    if (!found)
        halt(RunPacer::haltFor(found.error()).reason, found.error());
    if (self)
        pump();
}

//! Call this last: a slot may delete the runner.
void RedriveRunner::report()
{
    const QPointer<RedriveRunner> self(this);
    const bool otherState = m_reportedState != m_state;
    const Time now = m_clock->now();
    if (m_tally->hasChanges() && (otherState || now - m_lastProgress >= progressInterval)) {
        m_lastProgress = now;
        Q_EMIT progressed(m_tally->takeChanges());
    }
    if (self && otherState && m_reportedState != m_state) {
        m_reportedState = m_state;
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
        consider(m_lastProgress + progressInterval);
    if (m_state == State::Watching && m_pacer->phase() == RunPacer::Phase::Waiting)
        consider(m_pacer->due());
    if (const auto at = m_startsAt ? m_startsAt : m_retries.due()) // timers know nothing of changes to the wall clock
        consider(now + std::clamp<Time>(std::chrono::milliseconds(*at - m_clock->wallClock()), {}, startCheck));
    if (isSending())
        consider(isHeld() ? m_policy->heldUntil() : m_window->nextDue());
    if (mayLaunch())
        consider(m_scheduler->nextDue(now));
    if (!next || next == m_alarm)
        return;
    m_alarm = next;
    m_clock->wake(*next, [this] {
        m_alarm.reset();
        m_launches = 0;
        m_sender->advance();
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

bool RedriveRunner::finishedWithinCanary() const
{
    return m_state == State::Finished && m_pacer->step() == RunPacer::Step::Canary && counts().of(RowState::Done) > 0;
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

bool RedriveRunner::isThrottled() const
{
    const RequestThrottle *throttle = throttleOf(m_redriver.broker());
    return throttle && throttle->isLimiting();
}

RedrivePlan RedriveRunner::planFor(const QList<RowState> &states) const
{
    RedrivePlan plan = *m_plan;
    std::vector<Row> rows;
    for (Row row = 0; row < plan.letters.size(); ++row) {
        if (states.contains(m_tally->row(row).state) && !plan.failedCopies.contains(plan.letters.key(row)))
            rows.push_back(row);
    }
    plan.letters = m_plan->letters.only(std::move(rows));
    return plan;
}

} // namespace dlo
