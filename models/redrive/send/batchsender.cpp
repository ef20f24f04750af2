// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/send/batchsender.h"

#include "base/core/requestthrottle.h"
#include "base/core/wakeup.h"
#include "redrive/send/brokerrequests.h"
#include "redrive/send/sendcontext.h"
#include "redrive/send/settlementprotocol.h"

#include <QCoreApplication>
#include <QElapsedTimer>
#include <QVarLengthArray>

#include <algorithm>

namespace dlo {

namespace {

using ActionStage = Action::Stage;

bool isUnsent(const std::shared_ptr<Action> &action)
{
    return action->stage < ActionStage::Requested;
}

bool isReadyAt(const Action &action, ActionStage stage)
{
    return action.stage == stage && !action.isWaiting;
}

//! Acknowledgements and marks are written together, so only a delete takes a place in the window.
bool settlesByRequest(const Action &action)
{
    return action.context->can.settlement == Settlement::Delete;
}

} // namespace

BatchSender::BatchSender(Journal *journal, std::shared_ptr<SendWindow> window, Listener listener)
    : m_journal(journal)
    , m_window(std::move(window))
    , m_listener(std::move(listener))
    , m_chain(*m_window, [this] { advance(); })
{
    m_commitTimer.setSingleShot(true);
    m_commitTimer.callOnTimeout([this] {
        m_hasWaited = true;
        advance();
    });
}

QCoro::Task<Verdict> BatchSender::send(std::shared_ptr<Action> action)
{
    const auto finished = std::make_shared<Wakeup>();
    const auto listener = [finished](const Batch &batch) {
        if (!batch.empty())
            finished->open();
    };
    Journal *journal = action->context ? action->context->journal.data() : nullptr;
    std::make_shared<BatchSender>(journal, std::make_shared<SendWindow>(), listener)->add({action});
    co_await *finished;
    co_return Verdict(action->verdict);
}

void BatchSender::add(const Batch &batch)
{
    for (const auto &action : batch) {
        m_added.emplace_back(action)->number = ++m_latestNumber;
        m_chain.add(action);
    }
    advance();
}

void BatchSender::advance()
{
    m_hasChanged = true;
    if (std::exchange(m_isAdvancing, true))
        return;
    const auto self = shared_from_this();
    while (std::exchange(m_hasChanged, false)) {
        std::ranges::move(std::exchange(m_added, {}), std::back_inserter(m_actions));
        m_window->clearDue();
        cancelUnsent();
        m_chain.releaseUnneeded();
        startSettlements();
        if (!m_outageCause)
            startRequests();
        if (isCommitDue())
            commit();
        if (Batch batch = m_outageCause ? Batch() : m_chain.next(m_actions); !batch.empty())
            transact(std::move(batch));
        m_listener(takeFinished());
    }
    m_isAdvancing = false;
}

int BatchSender::unsent() const
{
    return int(std::ranges::count_if(m_actions, isUnsent) + std::ssize(m_added));
}

int BatchSender::journalledAhead() const
{
    return int(std::ranges::count_if(
        m_actions, [](const auto &action) { return isUnsent(action) && action->isIntentJournalled; }));
}

int BatchSender::deleting() const
{
    return int(std::ranges::count_if(m_actions, [](const auto &action) {
        return action->stage == ActionStage::Settling && action->isWaiting && settlesByRequest(*action);
    }));
}

int BatchSender::inFlight() const
{
    return int(std::ranges::count(m_actions, ActionStage::Requested, &Action::stage))
        + (m_window->deleteConcurrency() ? 0 : deleting());
}

void BatchSender::cancelUnsent()
{
    const SendContext *context = nullptr;
    VerdictCode reason = VerdictCode::None;
    bool isStopped = false;
    // Otherwise the journal would say that a message is being sent for as long as the back-off lasts.
    const bool revokesIntents = m_window->isResolvedManually() && m_window->flow() == SendWindow::Flow::Held;
    // Recovery counts from the intent how long a replay may still take effect.
    const EpochMs staleBefore = m_window->sendsLanesInTurn() && m_window->isJournalledAhead()
        ? m_window->wallClock() - std::chrono::milliseconds(Redriver::replaySettles).count() / 4
        : 0;
    for (const auto &action : m_actions) {
        if (action->stage > ActionStage::Requested)
            continue;
        if (std::exchange(context, action->context.get()) != action->context.get())
            reason = context->stopReason();
        isStopped = isStopped || reason != VerdictCode::None;
        const bool isPutBack = action->isInterrupted()
            || (action->isIntentJournalled && (revokesIntents || action->intentAt < staleBefore));
        if (isUnsent(action) && !action->isWaiting && (reason != VerdictCode::None || isPutBack))
            action->cancel(reason == VerdictCode::None ? VerdictCode::Cancelled : reason);
    }
    if (isStopped)
        withdraw();
}

void BatchSender::withdraw()
{
    std::exchange(m_withdrawal, {}).request_stop();
}

//! Only the actions that are here now are affected, so the sender works as usual when the run continues.
void BatchSender::noteOutage(const Action &failed, bool isRepeated)
{
    if (!failed.verdict.error || !isOutage(*failed.verdict.error) || failed.outage)
        return;
    Error error = *failed.verdict.error;
    error.mayHaveHappened = false;
    // One broken connection says little about the next, so the removals are tried until one of them fails too.
    const bool isLasting = isRepeated || error.kind != ErrorKind::Network;
    for (const auto &action : m_actions) {
        action->hasSeenOutage = true;
        if (isLasting)
            action->outage = error;
    }
    m_outageCause = &failed;
    withdraw();
}

//! The original of an accepted copy is settled even after a pause or a lock.
void BatchSender::startSettlements()
{
    const auto own = m_window->deleteConcurrency();
    int places = own ? *own - deleting() : m_window->concurrency() - inFlight();
    for (const auto &action : m_actions) {
        if (!isReadyAt(*action, ActionStage::Settling) || action->isHeldBack)
            continue;
        if (action->outage && settlementprotocol::isDestructive(*action)) // a mark may need no link
            action->conclude(Outcome::SentNotRemoved, {}, action->outage);
        else if (!settlesByRequest(*action) || places-- > 0)
            settle(action);
    }
}

void BatchSender::startRequests()
{
    int places = m_window->concurrency() - inFlight();
    QVarLengthArray<const bool *> busyLanes;
    for (const auto &action : m_actions) {
        const bool *lane = m_window->sendsLanesInTurn() ? action->isLaneInterrupted.get() : nullptr;
        if (lane && action->stage == ActionStage::Requested)
            busyLanes += lane;
        if (!isUnsent(action) || busyLanes.contains(lane))
            continue;
        const bool isReady = isReadyAt(*action, ActionStage::Checked) && action->isIntentJournalled;
        if (action->isLaneInterrupted && (!isReady || m_rechecking > 0))
            return; // nothing may overtake it
        if (!isReady)
            continue;
        if (places-- <= 0 || !(action->hasPassedRateLimit || m_window->tryTake()))
            return;
        if (lane)
            busyLanes += lane;
        request(action);
    }
}

//! A commit costs as much as many messages, so it waits a little while the broker has enough to do.
bool BatchSender::isCommitDue()
{
    const std::chrono::milliseconds longestWait{m_window->isJournalledAhead() ? 100 : 5};
    const int journalled = journalledAhead();
    const int requests = inFlight();
    const bool isBrokerBusy = requests > 0
        && (m_window->room(journalled, requests) < m_window->batchSize() * 3 / 4
            || (m_window->isJournalledAhead() && journalled > std::ssize(m_actions) / 4));
    if (m_window->flow() != SendWindow::Flow::Open || m_commitsAtOnce
        || (m_writes == 0 && (!isBrokerBusy || m_hasWaited))) {
        m_hasWaited = m_commitsAtOnce = false;
        m_commitTimer.stop();
        return true;
    }
    if (m_writes == 0 && !m_commitTimer.isActive())
        m_commitTimer.start(longestWait);
    return false;
}

//! One transaction: the results of the last requests, then the intent to make the next ones.
void BatchSender::commit()
{
    Batch updated;
    std::vector<EntryUpdate> updates;
    for (const auto &action : m_actions) {
        if (isReadyAt(*action, ActionStage::Concluded)) {
            updates.push_back(action->finalUpdate());
            updated.push_back(action);
        } else if (isReadyAt(*action, ActionStage::Accepted)) {
            updates.push_back(action->acceptedUpdate());
            const bool waits = settlementprotocol::isDestructive(*action);
            updated.push_back(waits ? action : nullptr);
            if (!waits) {
                action->stage = ActionStage::Settling;
                m_hasChanged = true;
            }
        }
    }
    Batch claimed;
    for (const auto &action : admit()) {
        if (action->stage == ActionStage::Prepared) {
            claimed.push_back(action);
        } else {
            updates.push_back({.id = action->entry.id, .step = action->firstStep()});
            updated.push_back(action);
        }
    }
    if (!updated.empty())
        update(std::move(updated), std::move(updates));
    if (!claimed.empty())
        claim(std::move(claimed));
}

//! The actions whose intent fits into the window, and those that are claimed without it, to be checked first.
Batch BatchSender::admit()
{
    int journalled = journalledAhead();
    int room = m_window->room(journalled, inFlight());
    Batch admitted;
    bool isFirst = true;
    for (const auto &action : m_actions) {
        if (!isUnsent(action) || action->isIntentJournalled)
            continue;
        const bool isCheckedFirst = isReadyAt(*action, ActionStage::Prepared)
            && settlementprotocol::checkOf(*action) == settlementprotocol::Check::BeforeIntent;
        if (isCheckedFirst || action->isWaiting || action->awaitsTransaction) {
            room = action->isLaneInterrupted ? 0 : room; // nothing may overtake it
        } else if (room-- > 0 && (action->hasPassedRateLimit || m_window->isDueSoon(journalled++))
                   && takeSlot(*action, std::exchange(isFirst, false))) {
            action->isIntentJournalled = true;
            action->intentAt = m_window->wallClock();
        } else if (action->stage == ActionStage::Prepared) {
            break;
        } else {
            room = 0;
        }
        if (isCheckedFirst || action->isIntentJournalled)
            admitted.push_back(action);
    }
    return admitted;
}

//! Pushes that are admitted together share a slot, because the client combines them. A delete waits in the client.
bool BatchSender::takeSlot(const Action &action, bool isFirst)
{
    const auto throttle = m_window->throttleToAwait();
    if (!throttle || !throttle->needsSlot() || action.request.action == RedriveAction::Remove)
        return true;
    if ((!isFirst && action.request.pushes()) || std::exchange(m_hasSlot, false))
        return true;
    if (!std::exchange(m_awaitsSlot, true))
        awaitSlot(throttle);
    return false;
}

QCoro::Task<> BatchSender::awaitSlot(std::shared_ptr<RequestThrottle> throttle)
{
    const auto self = shared_from_this();
    const auto slot = co_await throttle->awaitSlot();
    m_awaitsSlot = false;
    m_hasSlot = slot.has_value();
    const auto next = std::ranges::find_if(m_actions, [](const auto &action) {
        return isUnsent(action) && !action->isWaiting && !action->isIntentJournalled;
    });
    if (!slot && next != m_actions.end())
        (*next)->conclude(slot.error());
    advance();
}

Batch BatchSender::takeFinished()
{
    Batch finished;
    std::erase_if(m_actions, [&finished](const auto &action) {
        return isReadyAt(*action, ActionStage::Finished) && finished.emplace_back(action);
    });
    for (const auto &action : finished) {
        if (action.get() == m_outageCause) {
            m_outageCause = nullptr;
            m_hasChanged = true;
        }
        if (!action->context)
            continue;
        const SendContext &context = *action->context;
        if (action->isReserved)
            context.lease->release(action->request.letter);
        if (action->verdict.outcome != Outcome::Unknown)
            context.unwritten->remove(action->entry.id);
        const auto redriver = context.redriver;
        action->context.reset(); // a single action's lease ends before its verdict is announced
        if (redriver)
            redriver->noteFinished(action->verdict);
    }
    return finished;
}

QCoro::Task<> BatchSender::claim(Batch batch)
{
    const auto self = shared_from_this();
    std::vector<EntryClaim> claims;
    for (const auto &action : batch) {
        action->isWaiting = true;
        action->entry.step = action->isIntentJournalled ? action->firstStep() : Step::Planned;
        const bool isInOrder = action->request.action != RedriveAction::Remove;
        claims.push_back({&action->entry, action->kept ? &*action->kept : &action->request.letter,
                          isInOrder ? action->isLaneInterrupted.get() : nullptr});
    }
    Journal::BatchResult ids = fail(noJournalError());
    ++m_writes;
    if (m_journal)
        ids = co_await m_journal->claimAll(std::move(claims));
    --m_writes;
    for (std::size_t index = 0; const auto &action : batch) {
        const auto id = ids ? (*ids)[index++] : fail(ids.error());
        if (!id) {
            action->abort(id.error());
            action->isWaiting = false;
            continue;
        }
        action->entry.id = *id;
        action->stage = ActionStage::Claimed;
        if (action->request.pushes())
            action->context->unwritten->insert(*id, action->message);
        check(action);
    }
    advance();
}

//! A null action does not wait for its update.
QCoro::Task<> BatchSender::update(Batch batch, std::vector<EntryUpdate> updates)
{
    const auto self = shared_from_this();
    for (const auto &action : batch) {
        if (action)
            action->isWaiting = true;
    }
    Journal::BatchResult results = fail(noJournalError());
    ++m_writes;
    if (m_journal)
        results = co_await m_journal->updateAll(std::move(updates));
    --m_writes;
    for (std::size_t index = 0; const auto &action : batch) {
        const auto written = results ? (*results)[index++] : fail(results.error());
        if (!action)
            continue;
        if (!written && (m_journal || action->stage != ActionStage::Concluded))
            action->abort(written.error());
        else if (action->stage == ActionStage::Accepted)
            action->stage = ActionStage::Settling;
        else if (action->stage == ActionStage::Concluded)
            action->stage = ActionStage::Finished;
        action->isWaiting = false;
    }
    advance();
}

QCoro::Task<> BatchSender::check(std::shared_ptr<Action> action)
{
    const auto self = shared_from_this();
    if (const VerdictCode reason = action->stopReason(); reason != VerdictCode::None)
        action->cancel(reason);
    else if (!action->isIntentJournalled
             || settlementprotocol::checkOf(*action) == settlementprotocol::Check::AfterIntent)
        co_await settlementprotocol::check(action.get());
    action->stage = std::max(action->stage, ActionStage::Checked);
    resume(*action);
}

QCoro::Task<> BatchSender::request(std::shared_ptr<Action> action)
{
    const auto self = shared_from_this();
    action->isWaiting = true;
    action->stage = ActionStage::Requested;
    action->number = ++m_latestNumber;
    if (settlementprotocol::checkExpires(*action) && action->isReserved && !action->isRecovery) {
        ++m_rechecking;
        co_await settlementprotocol::check(action.get());
        --m_rechecking;
    }
    const VerdictCode reason = action->stopReason();
    if (!action->isOver() && reason != VerdictCode::None)
        action->cancel(reason);
    if (!action->isOver()) {
        action->message.isIndependent = !m_window->isAutomatic() && !action->isLaneInterrupted;
        action->message.withdrawal = m_withdrawal.get_token();
        const auto throttle = m_window->throttleToAwait();
        const auto delegation = throttle ? throttle->delegateWaiting() : nullptr;
        QElapsedTimer duration;
        duration.start();
        co_await brokerrequests::send(action.get());
        m_window->noteResponse(std::chrono::ceil<SendWindow::Time>(duration.durationElapsed()), action->verdict.error);
    }
    if (action->stage == ActionStage::Accepted) // so the link works again
        action->outage.reset();
    const bool isDone = action->isOver() && action->verdict.outcome == Outcome::Done;
    const bool isStored
        = (isDone || action->stage == ActionStage::Accepted) && action->verdict.code == VerdictCode::None;
    resume(*action);
    if (isStored && action->onStored)
        action->onStored();
}

QCoro::Task<> BatchSender::settle(std::shared_ptr<Action> action)
{
    const auto self = shared_from_this();
    action->isWaiting = true;
    const bool followsOutage = action->hasSeenOutage;
    co_await brokerrequests::settle(action.get());
    noteOutage(*action, followsOutage);
    if (action->verdict.error)
        m_window->noteResponse({}, action->verdict.error);
    resume(*action);
}

QCoro::Task<> BatchSender::transact(Batch batch)
{
    const auto self = shared_from_this();
    for (const auto &action : batch) {
        action->isWaiting = true;
        action->number = ++m_latestNumber;
        action->message.withdrawal = m_withdrawal.get_token();
    }
    co_await m_chain.send(batch);
    for (const auto &action : batch) {
        noteOutage(*action);
        action->isWaiting = false;
    }
    std::erase_if(batch,
                  [](const auto &action) { return action->stage != ActionStage::Accepted || !action->onStored; });
    m_commitsAtOnce = true; // the next transaction waits for this commit
    advance();
    for (const auto &action : batch)
        action->onStored();
}

//! A run collects the responses of one turn of the event loop. On closing, there may be no further turn.
void BatchSender::resume(Action &action)
{
    noteOutage(action);
    action.isWaiting = false;
    m_commitsAtOnce = m_commitsAtOnce || (action.verdict.error && action.verdict.error->kind == ErrorKind::Cancelled)
        || m_window->flow() == SendWindow::Flow::Closed;
    if (m_commitsAtOnce || m_isAdvancing || !action.context->options.window)
        return advance();
    const auto later = [weak = weak_from_this()] {
        if (const auto self = weak.lock(); self && self->m_hasChanged)
            self->advance();
    };
    if (!std::exchange(m_hasChanged, true))
        QMetaObject::invokeMethod(QCoreApplication::instance(), later, Qt::QueuedConnection);
}

} // namespace dlo
