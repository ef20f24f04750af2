// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/send/transactionchain.h"

#include "journal/entries/brokertransactions.h"
#include "redrive/send/sendcontext.h"

#include <QDateTime>
#include <QElapsedTimer>

#include <algorithm>

namespace dlo {

namespace {

bool awaitsSettlement(const std::shared_ptr<Action> &action)
{
    return action->stage == Action::Stage::Settling;
}

bool mustNotGo(const std::shared_ptr<Action> &action)
{
    return action->isOver() || action->stopReason() != VerdictCode::None;
}

void cancelCopies(const Batch &copies, VerdictCode reason)
{
    for (const auto &action : copies) {
        if (!action->isOver())
            action->cancel(reason);
    }
}

void applyCommit(const Result<RefusedCopies> &refused, const Batch &copies, const Batch &settled)
{
    for (std::size_t index = 0; index < copies.size(); ++index) {
        if (refused && !refused->contains(index))
            copies[index]->stage = Action::Stage::Accepted;
        else
            copies[index]->conclude(refused ? refused->at(index) : refused.error());
    }
    for (const auto &action : settled) {
        action->verdict.letterGone = action->verdict.removed = refused.has_value();
        if (refused)
            action->conclude(Outcome::Done);
        else if (refused.error().mayHaveHappened)
            action->conclude(Outcome::SentNotRemoved, {}, refused.error());
    }
}

} // namespace

TransactionChain::TransactionChain(SendWindow &window, std::function<void()> onReleased)
    : m_window(window)
    , m_onReleased(std::move(onReleased))
{
    // The next copy may be far off, or its reservation may be waiting for these to end.
    constexpr std::chrono::seconds longestHoldBack{3};
    m_holdTimer.setSingleShot(true);
    m_holdTimer.setInterval(longestHoldBack);
    m_holdTimer.callOnTimeout([this] {
        releaseIf(awaitsSettlement);
        m_onReleased();
    });
}

void TransactionChain::add(const std::shared_ptr<Action> &action)
{
    if (action->stage != Action::Stage::Prepared || action->request.action != RedriveAction::Republish
        || !action->request.removes() || !action->context->options.window
        || !action->context->lease->transactionalSender())
        return;
    action->awaitsTransaction = m_toSkip == 0;
    if (action->awaitsTransaction)
        m_waiting.push_back(action);
    else
        --m_toSkip;
}

void TransactionChain::releaseIf(const std::function<bool(const std::shared_ptr<Action> &)> &condition)
{
    for (const auto &action : m_held)
        action->isHeldBack = !action->isOver() && !condition(action);
    std::erase_if(m_held, [](const auto &action) { return !action->isHeldBack; });
}

void TransactionChain::releaseUnneeded()
{
    std::erase_if(m_waiting, [](const auto &action) { return !action->awaitsTransaction || action->isOver(); });
    if (m_isBusy)
        return;
    const bool isClosed = m_window.flow() == SendWindow::Flow::Closed;
    if (isClosed)
        m_toSkip = 0;
    // The control is needed until the result of its transaction is on disk.
    const bool hasEnded
        = (isClosed || m_waiting.empty()) && !std::ranges::contains(m_held, Action::Stage::Accepted, &Action::stage);
    releaseIf(
        [hasEnded](const auto &action) { return awaitsSettlement(action) && (hasEnded || action->hasSeenOutage); });
    if (std::ranges::none_of(m_held, awaitsSettlement))
        m_holdTimer.stop();
    else if (!m_holdTimer.isActive())
        m_holdTimer.start();
}

Batch TransactionChain::next(const Batch &actions)
{
    Batch ready;
    if (m_waiting.empty() || m_window.flow() != SendWindow::Flow::Open)
        return ready;
    for (const auto &action : m_waiting) {
        if (action->stage != Action::Stage::Checked || action->isWaiting) {
            if (action->isLaneInterrupted)
                break; // nothing may overtake it
            continue;
        }
        if (std::ssize(ready) >= m_window.concurrency())
            break;
        // Also during a transaction, or a distant broker would get less than the rate.
        if (m_isActive && !action->hasPassedRateLimit && !m_window.tryTake())
            break;
        action->hasPassedRateLimit = m_isActive;
        ready.push_back(action);
    }
    // Pushes take another connection, and an accepted copy must be on its way to the journal.
    const auto goesFirst = [](const auto &action) {
        return (action->stage <= Action::Stage::Requested && !action->awaitsTransaction)
            || (action->stage == Action::Stage::Accepted && !action->isWaiting);
    };
    if (m_isBusy || (m_isActive && std::ranges::any_of(actions, goesFirst)))
        ready.clear();
    return ready;
}

QCoro::Task<> TransactionChain::send(Batch copies)
{
    const auto context = copies.front()->context;
    m_isBusy = true;
    m_holdTimer.stop();
    co_await dispatch(context.get(), std::move(copies));
    m_isBusy = false;
}

QCoro::Task<> TransactionChain::dispatch(const SendContext *context, Batch copies)
{
    TransactionalSender &sender = *context->lease->transactionalSender();
    const QString dlq = copies.front()->request.letter.address.queue;
    std::vector<PushItem> messages;
    std::vector<std::size_t> futureWitnesses;
    for (const auto &action : copies) {
        const auto place = sender.placeOf(action->request.letter);
        if (!place || action->request.letter.address.queue != dlq)
            co_return suspend();
        if (place->isWitness)
            futureWitnesses.push_back(messages.size());
        messages.push_back(action->message);
    }
    if (!m_isActive && futureWitnesses.empty())
        co_return suspend();
    auto draft = co_await sender.draft(dlq, std::move(messages));
    if (!draft && isOutage(draft.error()))
        co_return copies.front()->conclude(draft.error());
    if (!draft || draft->fit == TransactionalSender::Fit::No)
        co_return suspend();
    if (!std::exchange(m_isActive, true) || std::ranges::any_of(copies, mustNotGo))
        co_return;
    if (draft->fit == TransactionalSender::Fit::NotYet)
        co_return pushFirst(copies);
    if (Originals originals = chooseOriginals(sender, dlq); !originals.witnesses.isEmpty())
        co_return co_await commit(context, std::move(copies), std::move(originals), *std::move(draft));
    if (futureWitnesses.empty())
        co_return suspend();
    constexpr std::size_t enoughToStart = 4;
    if (futureWitnesses.size() > enoughToStart)
        copies.resize(futureWitnesses[enoughToStart]);
    pushFirst(copies);
}

//! The group with the most witnesses, because others are least likely to remove just those.
TransactionChain::Originals TransactionChain::chooseOriginals(const TransactionalSender &sender,
                                                              const QString &dlq) const
{
    std::map<quint64, std::map<quint64, std::pair<std::shared_ptr<Action>, bool>>> groups;
    for (const auto &action : m_held) {
        const DeadLetter &letter = action->request.letter;
        if (const auto place = sender.placeOf(letter); place && !action->isOver() && letter.address.queue == dlq)
            groups[place->group][place->position] = {action, place->isWitness};
    }
    Originals best;
    for (const auto &[group, members] : groups) {
        Originals originals;
        for (const auto &[position, member] : members) {
            const auto &[action, isWitness] = member;
            if (isWitness && !originals.control) {
                originals.control = action;
                continue;
            }
            originals.settled.push_back(action);
            if (isWitness)
                originals.witnesses += action->entry.id;
        }
        if (originals.witnesses.size() > best.witnesses.size())
            best = std::move(originals);
    }
    return best;
}

//! Journals the transaction and the intent to send its copies. Without an ID, they are all over.
QCoro::Task<std::optional<qint64>> TransactionChain::record(Journal *journal, Batch copies, Originals originals,
                                                            QString routes)
{
    BrokerTransaction transaction{.at = QDateTime::currentMSecsSinceEpoch(),
                                  .witnesses = originals.witnesses,
                                  .control = originals.control->entry.id,
                                  .previousWitness = m_previousWitness,
                                  .routes = std::move(routes)};
    std::vector<EntryUpdate> intents;
    for (const auto &action : copies) {
        action->stage = Action::Stage::Requested;
        action->isIntentJournalled = true;
        transaction.copies += action->entry.id;
        intents.push_back({.id = action->entry.id, .step = Step::Sending});
    }
    auto adding = brokertransactions::add(journal, transaction);
    Journal::BatchResult results = fail(noJournalError());
    if (journal)
        results = co_await journal->updateAll(std::move(intents));
    const auto id = co_await adding;
    for (std::size_t index = 0; const auto &action : copies) {
        if (const auto written = results ? (*results)[index++] : fail(results.error()); !written)
            action->abort(written.error());
    }
    // The journal works in order, so by now it has the acceptance of each original's copy, or has failed.
    if (id && std::ranges::none_of(copies, mustNotGo) && awaitsSettlement(originals.control)
        && std::ranges::all_of(originals.settled, awaitsSettlement))
        co_return *id;
    cancelCopies(copies, id ? VerdictCode::Cancelled : VerdictCode::Journal);
    co_return std::nullopt;
}

QCoro::Task<> TransactionChain::commit(const SendContext *context, Batch copies, Originals originals,
                                       TransactionalSender::Draft draft)
{
    holdBack(copies);
    const auto id = co_await record(context->journal, copies, originals, draft.routes);
    if (!id)
        co_return;
    QStringList rows;
    for (const auto &action : originals.settled)
        rows += action->request.letter.rowId;
    QElapsedTimer timer;
    timer.start();
    auto committing = draft.commit(rows);
    // Only now, so that the transaction does not wait for their round trip.
    releaseIf([&originals](const auto &action) {
        return awaitsSettlement(action) && action != originals.control
            && !std::ranges::contains(originals.settled, action);
    });
    m_onReleased();
    const auto refused = co_await committing;
    const auto duration = std::chrono::ceil<SendWindow::Time>(timer.durationElapsed());
    if (refused)
        m_previousWitness = originals.witnesses.constLast();
    // A broker that reports a failure may have settled the witnesses without storing every copy.
    const bool mayBePartial = refused ? !refused->empty()
                                      : refused.error().mayHaveHappened && !isLinkError(refused.error())
            && refused.error().kind != ErrorKind::Cancelled;
    if (mayBePartial)
        std::ignore = co_await brokertransactions::decide(context->journal, *id, BrokerTransaction::State::Unprovable);
    applyCommit(refused, copies, originals.settled);
    for (const auto &action : copies)
        m_window.noteResponse(duration, action->verdict.error);
}

void TransactionChain::holdBack(const Batch &copies)
{
    for (const auto &action : copies) {
        action->awaitsTransaction = false;
        m_held.emplace_back(action)->isHeldBack = true;
    }
}

//! Hands \a copies back, and keeps their originals for the next transaction.
void TransactionChain::pushFirst(const Batch &copies)
{
    releaseIf([this](const auto &action) { return action != m_held.back(); });
    holdBack(copies);
}

//! Hands everything back for a while, because each change between pushes and transactions costs round trips.
void TransactionChain::suspend()
{
    constexpr int skippedBatches = 8;
    for (const auto &action : std::exchange(m_waiting, {}))
        action->awaitsTransaction = false;
    releaseIf([](const auto &) { return true; });
    m_toSkip = skippedBatches * m_window.concurrency();
    m_isActive = false;
}

} // namespace dlo
