// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/queueactions.h"

#include "redrive/recovery.h"

#include <QDeadlineTimer>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! How far the broker's clock, by which letters fail and moves begin, and ours may be apart.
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

Left leftOf(const LetterPage &page, EpochMs at)
{
    bool unclear = !page.tellsAll();
    for (const DeadLetter &letter : page.letters) {
        const auto failed = letter.failedAt;
        if (failed && *failed < at - clocksApart.count())
            return Left::Older;
        unclear = unclear || !failed || *failed <= at + clocksApart.count();
    }
    return unclear ? Left::Unclear : Left::Nothing;
}

} // namespace

QCoro::Task<> QueueActions::purge()
{
    Purger *purger = m_action.broker()->purger();
    if (!purger)
        co_return co_await m_action.conclude(missingAbilityError());
    const auto purged = co_await purger->purge(m_verdict.letter.queue, groupOf(m_verdict.letter));
    if (!purged)
        co_return co_await m_action.conclude(purged.error());
    m_verdict.removed = true;
    m_verdict.rowsRemoved = purged->rows;
    co_await m_action.conclude(Outcome::Done);
}

QCoro::Task<> QueueActions::move(const MoveRequest &request)
{
    QueueMover *mover = m_action.broker()->mover();
    if (!mover)
        co_return co_await m_action.conclude(missingAbilityError());
    const auto begun = co_await mover->startMove(request);
    if (!begun)
        co_return co_await m_action.conclude(begun.error());
    m_verdict.move = *begun;
    co_await m_action.conclude(Outcome::Done, begun->joined ? VerdictCode::MoveJoined : VerdictCode::None);
}

QCoro::Task<> QueueActions::resolvePurge(const JournalEntry &entry)
{
    if (!m_action.broker())
        co_return co_await m_action.conclude(Outcome::Unknown, VerdictCode::NotConnected);
    const QDeadlineTimer limit(m_action.resources().lookLimit);
    auto reader
        = m_action.broker()->read({.queue = entry.letter.queue, .group = groupOf(entry.letter)}, ReadAhead::None);
    auto left = Left::Nothing;
    std::optional<Error> error;
    while (!reader->atEnd() && !error && left != Left::Older) {
        const auto page = co_await reader->next();
        left = page ? std::max(left, leftOf(*page, entry.at)) : left;
        if (!page)
            error = page.error();
        else if (limit.hasExpired())
            error = Error{.kind = ErrorKind::Timeout, .code = u"list-too-long"_s, .component = Component::Program};
    }
    reader.reset();
    if (left == Left::Older)
        co_await concludeNotHappened(entry, VerdictCode::StillThere);
    else if (error)
        co_await m_action.conclude(Outcome::Unknown, {}, error);
    else if (left == Left::Unclear)
        co_await m_action.conclude(Outcome::Unknown, VerdictCode::PurgeUnproven);
    else
        co_await m_action.conclude(Outcome::Done, VerdictCode::WasGone);
}

QCoro::Task<> QueueActions::resolveMove(const JournalEntry &entry)
{
    if (!m_action.broker())
        co_return co_await m_action.conclude(Outcome::Unknown, VerdictCode::NotConnected);
    QueueMover *mover = m_action.broker()->mover();
    if (!mover)
        co_return co_await m_action.conclude(Outcome::Unknown, {}, missingAbilityError());
    const auto known = co_await mover->moves(entry.letter.queue);
    if (!known)
        co_return co_await m_action.conclude(Outcome::Unknown, {}, known.error());
    const auto found = std::ranges::find_if(*known, [&](const MoveTask &task) {
        return task.startedAt ? *task.startedAt >= entry.at - clocksApart.count() : !task.hasEnded();
    });
    if (found == known->end())
        co_return co_await concludeNotHappened(entry, VerdictCode::NoMove);
    // One that began before and has ended, or goes elsewhere, may be an earlier one or somebody else's.
    if (found->destination.value_or(QString()) != entry.to.queue || (found->hasEnded() && found->startedAt < entry.at))
        co_return co_await m_action.conclude(Outcome::Unknown, VerdictCode::OtherMove);
    m_verdict.move = *found;
    co_await m_action.conclude(Outcome::Done, VerdictCode::MoveFound);
}

//! The broker shows no trace of the request, which proves nothing while it may still be on its way.
QCoro::Task<> QueueActions::concludeNotHappened(const JournalEntry &entry, VerdictCode code)
{
    const bool settled = ageOf(entry) >= Redriver::replaySettles;
    co_await m_action.conclude(settled ? Outcome::Failed : Outcome::Unknown, settled ? code : VerdictCode::TooEarly);
}

} // namespace dlo
