// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/send/batchsender.h"

#include "core/wakeup.h"
#include "redrive/send/brokerrequests.h"
#include "redrive/send/sendcontext.h"
#include "redrive/send/settlementprotocol.h"

#include <QCoreApplication>
#include <QElapsedTimer>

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

bool isInterrupted(const Action &action)
{
    return action.isLaneInterrupted && *action.isLaneInterrupted;
}

VerdictCode stopReasonOf(const Action &action)
{
    return isInterrupted(action) ? VerdictCode::Cancelled : action.context->stopReason();
}

} // namespace

BatchSender::BatchSender(Journal *journal, std::shared_ptr<SendWindow> window, Listener listener)
    : m_journal(journal)
    , m_window(std::move(window))
    , m_listener(std::move(listener))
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
    for (const auto &action : batch)
        m_added.emplace_back(action)->number = ++m_latestNumber;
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
        startSettlements();
        startRequests();
        if (isCommitDue())
            commit();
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
    for (const auto &action : m_actions) {
        if (!isUnsent(action) || action->isWaiting)
            continue;
        if (std::exchange(context, action->context.get()) != action->context.get())
            reason = context->stopReason();
        if (reason != VerdictCode::None || isInterrupted(*action))
            action->cancel(reason == VerdictCode::None ? VerdictCode::Cancelled : reason);
    }
}

//! The original of an accepted copy is settled even after a pause or a lock.
void BatchSender::startSettlements()
{
    const auto own = m_window->deleteConcurrency();
    int places = own ? *own - deleting() : m_window->concurrency() - inFlight();
    for (const auto &action : m_actions) {
        if (isReadyAt(*action, ActionStage::Settling) && (!settlesByRequest(*action) || places-- > 0))
            settle(action);
    }
}

void BatchSender::startRequests()
{
    int places = m_window->concurrency() - inFlight();
    for (const auto &action : m_actions) {
        if (!isUnsent(action))
            continue;
        const bool isReady = isReadyAt(*action, ActionStage::Checked) && action->isIntentJournalled;
        if (action->isLaneInterrupted && (!isReady || m_rechecking > 0))
            return; // nothing may overtake it
        if (!isReady)
            continue;
        if (places-- <= 0 || !m_window->tryTake())
            return;
        request(action);
    }
}

//! A commit costs as much as many messages, so it waits a little while the broker has enough to do.
bool BatchSender::isCommitDue()
{
    constexpr std::chrono::milliseconds longestWait{5};
    const bool isBrokerBusy
        = inFlight() > 0 && m_window->room(journalledAhead(), inFlight()) < m_window->batchSize() * 3 / 4;
    if (m_window->flow() != SendWindow::Flow::Open || m_isClosing
        || (m_writes == 0 && (!isBrokerBusy || m_hasWaited))) {
        m_hasWaited = m_isClosing = false;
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
            const bool waits = SettlementProtocol::of(*action).isDestructive();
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
    for (const auto &action : m_actions) {
        if (!isUnsent(action) || action->isIntentJournalled)
            continue;
        const bool isCheckedFirst = isReadyAt(*action, ActionStage::Prepared)
            && SettlementProtocol::of(*action).checkOf(*action) == SettlementProtocol::Check::BeforeIntent;
        if (isCheckedFirst || action->isWaiting) {
            room = action->isLaneInterrupted ? 0 : room; // nothing may overtake it
        } else if (room-- > 0 && m_window->isDueSoon(journalled++)) {
            action->isIntentJournalled = true;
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

Batch BatchSender::takeFinished()
{
    Batch finished;
    std::erase_if(m_actions, [&finished](const auto &action) {
        return isReadyAt(*action, ActionStage::Finished) && finished.emplace_back(action);
    });
    for (const auto &action : finished) {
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
        claims.push_back({&action->entry, &action->request.letter});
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
    const SettlementProtocol &protocol = SettlementProtocol::of(*action);
    if (const VerdictCode reason = stopReasonOf(*action); reason != VerdictCode::None)
        action->cancel(reason);
    else if (!action->isIntentJournalled || protocol.checkOf(*action) == SettlementProtocol::Check::AfterIntent)
        co_await protocol.check(action.get());
    action->stage = std::max(action->stage, ActionStage::Checked);
    resume(*action);
}

QCoro::Task<> BatchSender::request(std::shared_ptr<Action> action)
{
    const auto self = shared_from_this();
    action->isWaiting = true;
    action->stage = ActionStage::Requested;
    action->number = ++m_latestNumber;
    if (const auto &protocol = SettlementProtocol::of(*action);
        protocol.checkExpires() && action->isReserved && !action->isRecovery) {
        ++m_rechecking;
        co_await protocol.check(action.get());
        --m_rechecking;
    }
    const VerdictCode reason = stopReasonOf(*action);
    if (!action->isOver() && reason != VerdictCode::None)
        action->cancel(reason);
    if (!action->isOver()) {
        action->message.isIndependent = !m_window->isAutomatic() && !action->isLaneInterrupted;
        QElapsedTimer duration;
        duration.start();
        co_await brokerrequests::send(action.get());
        m_window->noteResponse(std::chrono::ceil<SendWindow::Time>(duration.durationElapsed()), action->verdict.error);
    }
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
    co_await brokerrequests::settle(action.get());
    if (action->verdict.error)
        m_window->noteResponse({}, action->verdict.error);
    resume(*action);
}

//! A run collects the responses of one turn of the event loop. On closing, there may be no further turn.
void BatchSender::resume(Action &action)
{
    action.isWaiting = false;
    m_isClosing = m_isClosing || (action.verdict.error && action.verdict.error->kind == ErrorKind::Cancelled)
        || m_window->flow() == SendWindow::Flow::Closed;
    if (m_isClosing || m_isAdvancing || !action.context->options.window)
        return advance();
    const auto later = [weak = weak_from_this()] {
        if (const auto self = weak.lock(); self && self->m_hasChanged)
            self->advance();
    };
    if (!std::exchange(m_hasChanged, true))
        QMetaObject::invokeMethod(QCoreApplication::instance(), later, Qt::QueuedConnection);
}

} // namespace dlo
