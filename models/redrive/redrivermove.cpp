// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// All dead letters of a queue, moved by the broker itself.

#include "redrive/redrivesteps.h"

#include "redrive/queuesteps.h"

#include <QDateTime>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

QCoro::Task<Verdict> Redriver::moveAll(MoveRequest request)
{
    const QPointer<Redriver> self(this);
    DeadLetter all;
    all.address.queue = request.queue;
    const auto ability = request.destination ? Ability::MoveAllElsewhere : Ability::MoveAll;
    Verdict verdict = blank(RedriveAction::MoveAll, all.key(), {request.destination.value_or(QString()), {}});
    if (auto no = refusal(verdict, {ability}))
        co_return *std::move(no);
    if (request.queue.isEmpty() || (request.destination && request.destination->isEmpty()))
        co_return ended(verdict, Outcome::Refused, VerdictCode::NoDestination);
    if (std::ranges::any_of(m_busy, [&](const LetterKey &key) { return key.queue == request.queue; }))
        co_return ended(verdict, Outcome::Refused, VerdictCode::Busy);
    enter(verdict.letter);
    const Steps steps = this->steps();
    const auto id = co_await Steps::begin(steps, entryFor(verdict), all, Step::Sending);
    if (id)
        verdict = co_await Steps::moveAll(steps, *id, std::move(request), verdict);
    else
        verdict = ended(verdict, Outcome::Refused,
                        id.error().code == "claimed"_L1 ? VerdictCode::Busy : codeOf(id.error()), id.error());
    if (self)
        leave(verdict);
    co_return verdict;
}

QCoro::Task<Verdict> Redriver::Steps::moveAll(Steps steps, qint64 id, MoveRequest request, Verdict verdict)
{
    auto begun = co_await steps.m_broker->startMove(std::move(request));
    if (!begun)
        co_return co_await conclude(steps, id, ended(verdict, outcomeOf(begun.error()), {}, begun.error()));
    const bool joined = begun->joined;
    verdict.move = *std::move(begun);
    co_return co_await conclude(steps, id,
                                ended(verdict, Outcome::Done, joined ? VerdictCode::MoveJoined : VerdictCode::None));
}

//! Never begun again: what has come since would be moved too.
QCoro::Task<Verdict> Redriver::Steps::resolveMove(Steps steps, JournalEntry entry, Verdict verdict)
{
    if (!steps.broker())
        co_return co_await conclude(steps, entry.id, ended(verdict, Outcome::Unknown, VerdictCode::NotConnected));
    const auto known = co_await steps.m_broker->moves(entry.letter.queue);
    if (!known)
        co_return co_await conclude(steps, entry.id, ended(verdict, Outcome::Unknown, {}, known.error()));
    const auto found = std::ranges::find_if(*known, [&](const MoveTask &task) {
        return task.startedAt ? *task.startedAt >= entry.at - clocksApart.count() : !task.hasEnded();
    });
    // One that began before and has ended, or goes elsewhere, may be an earlier one or somebody else's.
    if (found != known->end()
        && (found->destination.value_or(QString()) != entry.to.queue
            || (found->hasEnded() && found->startedAt < entry.at)))
        co_return co_await conclude(steps, entry.id, ended(verdict, Outcome::Unknown, VerdictCode::OtherMove));
    if (found != known->end()) {
        verdict.move = *found;
        co_return co_await conclude(steps, entry.id, ended(verdict, Outcome::Done, VerdictCode::MoveFound));
    }
    const std::chrono::milliseconds age(QDateTime::currentMSecsSinceEpoch() - entry.at);
    co_return co_await conclude(steps, entry.id,
                                age >= Redriver::replaySettles
                                    ? ended(verdict, Outcome::Failed, VerdictCode::NoMove)
                                    : ended(verdict, Outcome::Unknown, VerdictCode::TooEarly));
}

} // namespace dlo
