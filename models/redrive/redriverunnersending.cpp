// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// Letters on their way out.

#include "redrive/redriverunner.h"

#include "redrive/redriveturn.h"
#include "redrive/payloadrecovery.h"
#include "redrive/preconditions.h"

#include <QCoroFuture>
#include <QPointer>
#include <QtConcurrentRun>

#include <algorithm>
#include <utility>

namespace dlo {

namespace {

//! Begun before the event loop turns again.
constexpr int mostLaunches = 16;

} // namespace

void RedriveRunner::pump()
{
    if (m_closing)
        return;
    if (m_pumping) {
        m_pumpAgain = true;
        return;
    }
    if (m_startsAt && m_clock->wallClock() >= *m_startsAt)
        return start();
    const QPointer<RedriveRunner> self(this);
    m_pumping = true;
    int launches = 0;
    do {
        m_pumpAgain = false;
        while (self && openNextGate()) { }
        while (self && launches < mostLaunches && mayLaunch()) {
            const auto row = nextRow();
            if (!row)
                break;
            ++launches;
            launch(*row);
        }
        if (self)
            settle();
    } while (self && m_pumpAgain);
    if (!self)
        return;
    m_pumping = false;
    report();
}

//! Lets the first through of the queue that may go.
bool RedriveRunner::openNextGate()
{
    const RedrivePace &pace = m_plan->pace;
    const bool room = m_requests < pace.atOnce;
    if (room && !m_finishers.empty()) {
        ++m_requests;
        m_finishers.front()->setPlace(Turn::Place::Asking);
        letThrough(m_finishers, {});
        return true;
    }
    if (!isSending() || isHeld())
        return false;
    const Time now = m_clock->now();
    if (room && !m_senders.empty() && m_pacer.due(now) <= now) {
        m_pacer.take(now);
        --m_written;
        --m_ahead;
        ++m_requests;
        m_senders.front()->setPlace(Turn::Place::Asking);
        m_senders.front()->setNumber(++m_turns);
        letThrough(m_senders, {});
        return true;
    }
    if (!m_writers.empty() && mayWriteAhead() && m_pacer.due(now, m_written) <= now + writeAhead) {
        ++m_written;
        m_writers.front()->setPlace(Turn::Place::Written);
        letThrough(m_writers, {});
        return true;
    }
    return false;
}

//! What the journal has as being sent is in doubt after a crash. Where only a person can settle that, no more is
//! written than can be sent at once.
bool RedriveRunner::mayWriteAhead() const
{
    const Broker *broker = m_redriver.broker();
    const bool resolvable = !broker || preconditions::isDoubtResolvable(broker->info().capabilities, m_plan->action);
    return m_written + (resolvable ? 0 : m_requests) < m_plan->pace.atOnce;
}

void RedriveRunner::letThrough(std::deque<TurnPtr> &queue, VerdictCode code)
{
    const TurnPtr turn = std::move(queue.front());
    queue.pop_front();
    turn->open(code);
}

bool RedriveRunner::mayLaunch() const
{
    if (!isSending() || isHeld())
        return false;
    const RedrivePace &pace = m_plan->pace;
    // Enough that no request waits for the journal, but no more than soon can go: what has been looked for in the list
    // should not grow old.
    const int most = std::min(3 * pace.atOnce, std::max(1, int(std::min(2 * pace.perSecond.value_or(1e6), 1e6))));
    if (m_ahead >= most || underWay() >= qsizetype(6) * pace.atOnce)
        return false;
    return m_canary != CanaryStep::Sending
        || std::max(qsizetype(m_canarySent.size()), qsizetype(m_canaryBad)) + underWay() < pace.canary->letters;
}

std::optional<RedriveRunner::Row> RedriveRunner::nextRow()
{
    while (!m_again.empty() && m_again.top().first <= m_clock->now()) {
        const Row row = m_again.top().second;
        m_again.pop();
        if (m_lanes.isStopped(row))
            put(row, RowState::Skipped, {VerdictCode::PartitionStopped});
        else if (mayBegin(row))
            return row;
    }
    while (m_lanes.hasNext()) {
        if (const Row row = m_lanes.next(); mayBegin(row))
            return row;
    }
    return std::nullopt;
}

//! False: it has its turn after another one of the same message.
bool RedriveRunner::mayBegin(Row row)
{
    const Broker *broker = m_redriver.broker();
    if (!broker)
        return true;
    const Capabilities &can = broker->info().capabilities;
    // Where rows are numbered as their messages, what is pushed for several groups is one message to the broker.
    const bool together = (m_plan->pushes() && can.dedupForever)
        || preconditions::reach(can, m_plan->action, m_plan->removeOriginal) != RemovalReach::RowOnly;
    return !together || m_siblings.enter(m_plan->letters[row].key(), row);
}

void RedriveRunner::letSiblingsGo(Row row)
{
    for (const Row sibling : m_siblings.leave(m_plan->letters[row].key()))
        m_again.emplace(Time(0), sibling);
}

void RedriveRunner::launch(Row row)
{
    RedriveRow &entry = m_rows[row];
    entry.attempts = std::uint8_t(std::min(255, entry.attempts + 1));
    put(row, RowState::UnderWay);
    ++m_ahead;
    carryOut(row, std::make_shared<Turn>(this, ++m_turns));
}

QCoro::Task<void> RedriveRunner::carryOut(Row row, TurnPtr turn)
{
    const QPointer<RedriveRunner> self(this);
    const auto plan = m_plan;
    std::expected<RedriveRequest, LetterRefusal> request;
    const DeadLetter letter = plan->letters[row];
    if (plan->needsWorker(letter)) {
        auto future = QtConcurrent::run([plan, letter] { return plan->requestFor(letter); });
        request = co_await qCoro(future).takeResult();
        if (!self || m_closing)
            co_return;
    } else {
        request = plan->requestFor(letter);
    }
    std::optional<Verdict> verdict;
    if (!request && m_redriver.look()->wasTakenAlong(letter.key())) {
        verdict = Verdict{.action = plan->action,
                          .outcome = Outcome::Gone,
                          .letter = letter.key(),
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
    if (request && turn->refusal() == VerdictCode::None) {
        verdict = co_await m_redriver.execute(std::move(*request), {.gate = turn, .lookAge = listAge, .run = m_run});
        if (!self || m_closing)
            co_return;
    }
    letSiblingsGo(row);
    if (verdict)
        co_return onVerdict(row, turn, *verdict);
    if (request)
        putBack(row, turn); // it was paused meanwhile: the journal need not know
    else
        onNotPrepared(row, turn, request.error());
    if (self)
        pump();
}

//! What was pushed waits on: it is to be finished.
void RedriveRunner::refuseWaiting()
{
    const QPointer<RedriveRunner> self(this);
    const bool was = std::exchange(m_pumping, true);
    while (self && !m_senders.empty())
        letThrough(m_senders, VerdictCode::Cancelled);
    while (self && !m_writers.empty())
        letThrough(m_writers, VerdictCode::Cancelled);
    if (self)
        m_pumping = was;
}

//! The turn is over.
void RedriveRunner::leave(Turn &turn)
{
    const auto place = turn.place();
    if (place == Turn::Place::Before || place == Turn::Place::Written)
        --m_ahead;
    if (place == Turn::Place::Written)
        --m_written;
    if (place == Turn::Place::Asking)
        --m_requests;
    turn.setPlace(Turn::Place::Between);
}

} // namespace dlo
