// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// Receive, push, delete: the steps at brokers that remove by receipt (brokers-http.md 1.6, 2.4).

#include "redrive/redrivesteps.h"

#include <QScopeGuard>

using namespace Qt::StringLiterals;

namespace dlo {

// NOLINTBEGIN(performance-unnecessary-value-param): a coroutine outlives references

QCoro::Task<Result<bool>> Redriver::Steps::reserve(Steps steps, DeadLetter letter)
{
    // The search for one that is gone receives all others: a list that does no harm is asked first.
    if (steps.broker() && steps.m_broker->info().capabilities.reading != ReadEffect::Received) {
        if (auto listed = co_await isListed(steps, letter); !listed.value_or(false))
            co_return listed;
    }
    if (!steps.broker())
        co_return fail({.kind = ErrorKind::Cancelled, .code = u"not-connected"_s});
    co_return co_await steps.m_broker->reserve(std::move(letter));
}

QCoro::Task<Result<bool>> Redriver::Steps::isThere(Steps steps, DeadLetter letter)
{
    const auto *can = steps.broker() ? &steps.m_broker->info().capabilities : nullptr;
    return can && can->removesByReceipt && can->reading == ReadEffect::Received ? reserve(steps, letter)
                                                                                : isListed(steps, letter);
}

void Redriver::Steps::release(const DeadLetter &letter) const
{
    if (m_broker)
        m_broker->release(letter);
}

QCoro::Task<Verdict> Redriver::Steps::pushReserved(Steps steps, qint64 id, DeadLetter letter, Message message,
                                                   Verdict verdict)
{
    if (const auto code = steps.notNow(); code != VerdictCode::None)
        co_return notStarted(verdict, co_await giveUp(steps, id, code, false));
    const auto releasing = qScopeGuard([&] { steps.release(letter); });
    // Before the journal says "sending": a search takes long, and a crash in it must leave nothing in doubt.
    auto held = co_await reserve(steps, letter);
    if (held.value_or(false)) {
        if (const auto started = co_await start(steps, id, Step::Sending); !started)
            co_return notStarted(verdict, started.error());
        held = co_await steps.m_broker->reserve(letter); // the wait for its turn may have outlasted the receipt
        if (const auto code = steps.notNow(); code != VerdictCode::None)
            co_return notStarted(verdict, co_await giveUp(steps, id, code, true));
    }
    if (!held) {
        Error error = held.error();
        error.mayHaveHappened = false; // nothing was pushed
        verdict.outcome = error.kind == ErrorKind::Conflict ? Outcome::Failed : outcomeOf(error);
        verdict.error = std::move(error);
        co_return co_await conclude(steps, id, verdict);
    }
    if (!*held)
        co_return co_await concludeGone(steps, id, verdict);
    co_return co_await push(steps, id, letter, std::move(message), true, false, verdict);
}

// NOLINTEND(performance-unnecessary-value-param)

} // namespace dlo
