// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/sqs/sqsdrain.h"

#include "base/core/errorcode.h"

#include <algorithm>

namespace dlo::sqs {

namespace {

constexpr int mostReceivers = 32;
//! A small queue, or a search that succeeds early, needs no second receiver.
constexpr int receivesAlone = 4;
//! Concurrent long polls that must all be empty. They take no longer than one.
constexpr int finalPolls = 3;
constexpr int mostRepeats = 10;
//! Rounds of final polls that may bring more than was counted. A queue that is being filled never runs empty.
constexpr int mostSurprises = 20;

} // namespace

struct SqsDrain::Round
{
    std::function<bool()> enough;
    bool isEnough = false;
    int pending = 0;
    qint64 messages = 0;
    std::optional<Error> error = std::nullopt;
    Wakeup done = {};
};

SqsDrain::SqsDrain(std::shared_ptr<SqsHold> hold)
    : m_hold(std::move(hold))
    , m_expected(m_hold->size() + m_hold->facts().visible.value_or(0))
    , m_outstanding(m_hold->facts().visible.value_or(0))
{ }

int SqsDrain::concurrency() const
{
    const qint64 room = (m_hold->patience().maxHeld - m_hold->size()) / mostPerCall;
    // More receivers at once for what the count promises. Any others would wait out their long polls.
    const qint64 counted = std::min<qint64>(m_outstanding / mostPerCall, qint64(m_streak) * 4);
    const qint64 wanted = std::max<qint64>(m_streak - receivesAlone + 1, counted);
    return int(std::clamp<qint64>(std::min(wanted, room), 1, mostReceivers));
}

//! A long poll asks all of SQS's servers, but takes its full time if there is nothing.
std::chrono::seconds SqsDrain::usualWait() const
{
    return m_hold->size() < m_expected ? m_hold->patience().poll : std::chrono::seconds(0);
}

std::optional<UnseenReason> SqsDrain::obstacle() const
{
    if (m_overLimit || m_hold->size() >= m_hold->patience().maxHeld)
        return UnseenReason::InFlightLimit;
    if (m_repeats >= mostRepeats)
        return UnseenReason::VisibilityExpired;
    return std::nullopt;
}

SqsDrain::End SqsDrain::assess(const QueueFacts &now) const
{
    const QueueFacts &start = m_hold->facts();
    const qint64 held = m_hold->heldCount();
    const qint64 visible = now.visible.value_or(0);
    const qint64 hidden = std::max<qint64>(0, now.inFlight.value_or(0) - held) + now.delayed.value_or(0);
    End end{.facts = now,
            .missed = std::max<qint64>(0, now.lying().value_or(0) - held),
            .countIsStale = now.lying().value_or(0) < held};
    // The two counts lag separately, so held messages may still be counted as visible too.
    if (!now.fifo && held >= start.lying().value_or(0) && visible <= start.visible.value_or(0))
        end.missed = std::min(end.missed, hidden);
    if (m_hold->loss() == SqsHold::Loss::Likely || !now.lying()) // without a count, any number may be hidden
        end.missed = std::max<qint64>(end.missed, 1);

    if (visible > 0 && now.inFlight.value_or(0) >= m_hold->patience().maxHeld)
        end.reason = UnseenReason::InFlightLimit; // long polls are empty at the limit, without an error
    else if (m_hold->loss() != SqsHold::Loss::None)
        end.reason = UnseenReason::LostResponse;
    else if (hidden == 0 && !(now.fifo && held > 0))
        end.reason = UnseenReason::NotDelivered;
    else
        end.isBehindGroups = hidden == 0 && now.lying();
    return end;
}

//! A receive that brings messages is followed by more; an empty one is not.
QCoro::Task<> SqsDrain::receiveOnce(std::shared_ptr<Round> round, std::chrono::seconds wait)
{
    ++round->pending;
    const auto caught = co_await m_hold->receive(wait);
    if (!caught && caught.error().code.brokerCode().endsWith(u"OverLimit")) {
        m_overLimit = m_hold->size() > 0;
        if (!m_overLimit) // the messages in flight are all someone else's
            round->error = Error{.kind = ErrorKind::Conflict,
                                 .httpStatus = caught.error().httpStatus,
                                 .code = ErrorCode::InFlightLimit,
                                 .serverText = caught.error().serverText};
    } else if (!caught) {
        round->error = round->error.value_or(caught.error());
    } else if (caught->messages == 0) {
        m_streak /= 2;
    } else {
        round->messages += caught->messages;
        m_outstanding -= caught->unmet;
        m_streak = std::min(m_streak + 1, mostReceivers + receivesAlone);
        m_repeats = caught->unmet == 0 ? m_repeats + 1 : 0;
        round->isEnough = round->enough();
        while (!round->isEnough && !round->error && !obstacle() && round->pending <= concurrency())
            receiveOnce(round, usualWait());
    }
    if (--round->pending == 0)
        round->done.open();
}

QCoro::Task<> SqsDrain::receiveRound(std::shared_ptr<Round> round, int requests, std::chrono::seconds wait)
{
    ++round->pending; // a request may fail before the next is made
    for (int i = 0; i < requests && !round->error; ++i)
        receiveOnce(round, wait);
    if (--round->pending > 0)
        co_await round->done;
}

//! Nothing has shown that the queue is empty, so something counts as missed whatever the count says.
QCoro::Task<Result<std::optional<SqsDrain::End>>> SqsDrain::stop(UnseenReason reason)
{
    const auto now = co_await m_hold->recount();
    if (!now)
        co_return fail(now.error());
    const qint64 received = m_hold->size();
    co_return End{.facts = *now, .missed = std::max<qint64>(1, now->lying().value_or(0) - received), .reason = reason};
}

QCoro::Task<Result<std::optional<SqsDrain::End>>> SqsDrain::run(std::function<bool()> enough)
{
    if (enough())
        co_return std::nullopt;
    int patience = 0; // 0: ordinary receives; else final polls that wait this many times Patience::poll
    for (int surprises = 0;;) {
        if (const auto reason = obstacle())
            co_return co_await stop(*reason);
        const auto round = std::make_shared<Round>(enough);
        const auto wait = patience == 0 ? usualWait() : m_hold->patience().poll * patience;
        const auto polls = patience == 0 ? concurrency() : finalPolls;
        co_await receiveRound(round, polls, wait);
        if (round->error)
            co_return fail(*round->error);
        if (round->isEnough)
            co_return std::nullopt;
        const bool broughtSome = round->messages > 0;
        if (patience == 0 || obstacle() || (broughtSome && m_hold->size() <= m_expected)) {
            patience = 1;
            continue;
        }
        const auto now = co_await m_hold->recount();
        if (!now)
            co_return fail(now.error());
        const End end = assess(*now);
        if (broughtSome) {
            // If the count has grown to exactly what is held, these were new arrivals and the drain has caught up.
            if (++surprises > 1 && now->lying() > m_hold->facts().lying() && now->lying() == m_hold->heldCount())
                co_return end;
            if (surprises >= mostSurprises)
                co_return co_await stop(UnseenReason::NotDelivered);
            patience = 1;
        } else if (patience == 1 && end.missed > 0
                   && (end.reason == UnseenReason::NotDelivered
                       || (end.isBehindGroups && now->lying() > m_hold->facts().lying()))) {
            patience = 2; // they may have become visible since the last poll
        } else {
            co_return end;
        }
    }
}

} // namespace dlo::sqs
