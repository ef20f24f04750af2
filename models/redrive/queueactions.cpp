// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/queueactions.h"

#include "brokers/dlqscan.h"
#include "redrive/recovery.h"
#include "base/core/errorcode.h"

#include <QDeadlineTimer>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::queueactions {

namespace {

//! Allows for the request's delay, and for a clock that has drifted since.
constexpr std::chrono::milliseconds clocksApart = std::chrono::minutes(5);

std::optional<QString> groupOf(const LetterKey &all)
{
    return all.group.isEmpty() ? std::nullopt : std::optional(all.group);
}

//! What the letters that are left say about a purge, in rising order of weight.
enum class Left : std::uint8_t
{
    Nothing, //!< or only what failed later
    Unclear,
    Older, //!< it did not take place, or not yet
};

Left leftOf(const std::vector<DeadLetter> &letters, EpochMs sentAt, const BrokerClock &clock)
{
    const EpochMs at = clock.fromLocal(sentAt);
    const EpochMs margin = std::max<EpochMs>(clocksApart.count(), clock.uncertainty());
    bool unclear = false;
    for (const DeadLetter &letter : letters) {
        const auto failed = letter.failedAt;
        if (failed && *failed < at - margin)
            return Left::Older;
        unclear = unclear || !failed || *failed <= at + margin;
    }
    return unclear ? Left::Unclear : Left::Nothing;
}

//! The broker shows no trace of the request, which proves nothing while it may still be on its way.
void concludeNotHappened(Action *action, VerdictCode code)
{
    const bool settled = ageOf(action->entry) >= Redriver::replaySettles;
    action->conclude(settled ? Outcome::Failed : Outcome::Unknown, settled ? code : VerdictCode::TooEarly);
}

} // namespace

QCoro::Task<> purge(Action *action)
{
    Purger *purger = action->context->broker()->purger();
    if (!purger)
        co_return action->conclude(missingAbilityError());
    const auto purged = co_await purger->purge(action->verdict.letter.queue, groupOf(action->verdict.letter));
    if (!purged)
        co_return action->conclude(purged.error());
    action->verdict.removed = true;
    action->verdict.rowsRemoved = purged->rows;
    action->conclude(Outcome::Done);
}

QCoro::Task<> move(Action *action)
{
    QueueMover *mover = action->context->broker()->mover();
    if (!mover)
        co_return action->conclude(missingAbilityError());
    const auto begun = co_await mover->startMove(action->move.value_or(MoveRequest()));
    if (!begun)
        co_return action->conclude(begun.error());
    action->verdict.move = *begun;
    action->conclude(Outcome::Done, begun->joined ? VerdictCode::MoveJoined : VerdictCode::None);
}

QCoro::Task<> resolvePurge(Action *action)
{
    const JournalEntry &entry = action->entry;
    if (!action->context->broker())
        co_return action->conclude(Outcome::Unknown, VerdictCode::NotConnected);
    const QDeadlineTimer limit(action->context->listTimeout);
    DlqScan scan(
        action->context->broker(),
        {.query = {.queue = entry.letter.queue, .group = groupOf(entry.letter)}, .budget = {.deadline = limit}});
    const BrokerClock clock = action->context->broker()->clock();
    auto left = Left::Nothing;
    while (const auto letters = co_await scan.next()) {
        left = std::max(left, leftOf(*letters, entry.at, clock));
        if (left == Left::Older)
            scan.cancel();
    }
    if (left == Left::Older)
        concludeNotHappened(action, VerdictCode::StillThere);
    else if (const auto &error = scan.outcome().error)
        action->conclude(Outcome::Unknown, {}, error);
    else if (left == Left::Unclear || !scan.outcome().isComplete())
        action->conclude(Outcome::Unknown, VerdictCode::PurgeUnproven);
    else
        action->conclude(Outcome::Done, VerdictCode::WasGone);
}

QCoro::Task<> resolveMove(Action *action)
{
    const JournalEntry &entry = action->entry;
    if (!action->context->broker())
        co_return action->conclude(Outcome::Unknown, VerdictCode::NotConnected);
    QueueMover *mover = action->context->broker()->mover();
    if (!mover)
        co_return action->conclude(Outcome::Unknown, {}, missingAbilityError());
    const EpochMs sentAt = action->context->broker()->clock().fromLocal(entry.at);
    const auto known = co_await mover->moves(entry.letter.queue);
    if (!known)
        co_return action->conclude(Outcome::Unknown, {}, known.error());
    const auto found = std::ranges::find_if(*known, [&](const MoveTask &task) {
        return task.startedAt ? *task.startedAt >= sentAt - clocksApart.count() : !task.hasEnded();
    });
    if (found == known->end())
        co_return concludeNotHappened(action, VerdictCode::NoMove);
    // One that began before and has ended, or goes elsewhere, may be an earlier one or somebody else's.
    if (found->destination.value_or(QString()) != entry.to.queue || (found->hasEnded() && found->startedAt < sentAt))
        co_return action->conclude(Outcome::Unknown, VerdictCode::OtherMove);
    action->verdict.move = *found;
    action->conclude(Outcome::Done, VerdictCode::MoveFound);
}

} // namespace dlo::queueactions
