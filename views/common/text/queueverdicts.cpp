// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/verdictparts.h"

#include "views/common/text/visibletext.h"
#include "views/common/text/sentencescontext.h"

using namespace Qt::StringLiterals;

namespace dlo::sentences {

namespace {

//! "orders", "orders › billing".
QString whose(const LetterKey &all)
{
    return all.group.isEmpty() ? visible(all.queue) : visible(all.queue) + u" › "_s + groupName(all.group);
}

Message done(const Verdict &verdict)
{
    const auto of = whose(verdict.letter);
    if (verdict.code == VerdictCode::WasGone)
        return {
            Tr::tr(
                "No dead letters from before the purge remain in %1. They were purged, or someone else deleted them.")
                .arg(of),
            {}};
    if (verdict.code == VerdictCode::SettledByHand)
        return {Tr::tr("Resolved manually in the journal: the dead letters of %1 were purged.").arg(of), {}};
    if (!verdict.rowsRemoved)
        return {Tr::tr("Purged the dead letters of %1. The broker did not report how many.").arg(of), {}};
    if (*verdict.rowsRemoved == 0)
        return {Tr::tr("No dead letters to purge in %1.").arg(of), {}};
    return {Tr::tr("Purged %Ln dead letter(s) from %1.", nullptr, int(*verdict.rowsRemoved)).arg(of), {}};
}

Message queueActionRefused(const Verdict &verdict)
{
    const bool isPurge = verdict.action == RedriveAction::Purge;
    const QString lead = isPurge ? Tr::tr("Nothing was purged") : Tr::tr("Redrive not started");
    const auto &code = verdict.code;
    if (code == VerdictCode::ReadOnly)
        return {Tr::tr("%1: this connection is read-only.").arg(lead), Tr::tr("Unlock it and try again.")};
    if (code == VerdictCode::NotConnected)
        return {Tr::tr("%1: not connected to the broker.").arg(lead), Tr::tr("Reconnect.")};
    if (code == VerdictCode::NotPermitted)
        return {Tr::tr("%1: the broker or the credentials do not allow it.").arg(lead), {}};
    if (code == VerdictCode::Busy || code == VerdictCode::Claimed)
        return {Tr::tr("%1: an action on a message in this queue is in progress, here or in another window or process.")
                    .arg(lead),
                Tr::tr("Wait for it to finish, then try again.")};
    if (code == VerdictCode::ClaimedByColleague)
        return {Tr::tr("%1: a colleague has claimed messages of this queue.").arg(lead),
                Tr::tr("Wait for them to finish, then try again.")};
    if (code == VerdictCode::TeamUnreachable)
        return {Tr::tr("%1: the team database cannot be reached.").arg(lead), Tr::tr("Try again.")};
    if (code == VerdictCode::Unresolved)
        return {Tr::tr("%1: an earlier action on this queue has an unknown outcome.").arg(lead),
                Tr::tr("Resolve it first under “History”.")};
    if (code == VerdictCode::Settled)
        return {Tr::tr("The action has already been resolved, possibly together with another one."), {}};
    if (code == VerdictCode::OtherBroker)
        return {Tr::tr("Nothing was done: the action was started on another broker."),
                Tr::tr("Connect to that broker to resolve it.")};
    if (code == VerdictCode::Journal)
        return {Tr::tr("%1: the journal is unavailable.").arg(lead),
                Tr::tr("Check the data folder's free space and permissions.")};
    const auto why = verdict.error ? ofError(*verdict.error) : Message{};
    const QString what = isPurge ? Tr::tr("The purge was refused. Nothing changed. %1")
                                 : Tr::tr("The server-side redrive was refused. Nothing changed. %1");
    return {what.arg(why.what).trimmed(), why.next};
}

Message purgeFailed(const Verdict &verdict)
{
    if (verdict.code == VerdictCode::StillThere)
        return {Tr::tr("Dead letters from before the purge remain in %1, so the purge did not take effect.")
                    .arg(whose(verdict.letter)),
                Tr::tr("It is safe to try again.")};
    if (verdict.code == VerdictCode::SettledByHand)
        return {Tr::tr("Resolved manually in the journal: nothing was purged."), Tr::tr("You can try again.")};
    const auto why = verdict.error ? ofError(*verdict.error) : Message{};
    return {Tr::tr("The purge failed. Nothing changed. %1").arg(why.what).trimmed(),
            Tr::tr("It is safe to try again.")};
}

Message purgeUnknown(const Verdict &verdict)
{
    const auto settle = Tr::tr("Check the DLQ, then record the outcome under “History”.");
    if (verdict.code == VerdictCode::TooEarly)
        return {
            Tr::tr("Dead letters from before the purge remain, but the request is recent and may still take effect."),
            Tr::tr("Wait a moment, then resolve it again.")};
    if (verdict.code == VerdictCode::PurgeUnproven)
        return {Tr::tr("Dead letters from about the time of the purge remain. They do not show whether the purge ran "
                       "before they failed or did not run at all."),
                settle};
    return {Tr::tr("It is unknown whether the dead letters of %1 were purged. %2")
                .arg(whose(verdict.letter), because(verdict).trimmed())
                .trimmed(),
            Tr::tr("Refresh and check the DLQ, then resolve the outcome under “History”.")};
}

Message moveBegun(const Verdict &verdict)
{
    const auto of = visible(verdict.letter.queue);
    const auto look = Tr::tr("The server-side redrive dialog shows its progress.");
    if (verdict.code == VerdictCode::MoveJoined)
        return {Tr::tr("A server-side redrive of %1 was already running, and the broker allows only one at a time. "
                       "That redrive is shown; its destination may differ.")
                    .arg(of),
                look};
    if (verdict.code == VerdictCode::SettledByHand)
        return {Tr::tr("Resolved manually in the journal: the server-side redrive of %1 started.").arg(of), {}};
    if (verdict.to.queue.isEmpty())
        return {Tr::tr("Started a server-side redrive from %1 to the source queues.").arg(of), look};
    return {Tr::tr("Started a server-side redrive from %1 to %2.").arg(of, visible(verdict.to.queue)), look};
}

Message moveFailed(const Verdict &verdict)
{
    const auto why = verdict.error ? ofError(*verdict.error) : Message{};
    return {Tr::tr("The server-side redrive failed to start. Nothing changed. %1").arg(why.what).trimmed(),
            Tr::tr("It is safe to try again.")};
}

Message moveUnknown(const Verdict &verdict)
{
    if (verdict.code == VerdictCode::TooEarly)
        return {Tr::tr("The broker reports no matching server-side redrive, but the request is recent and it may still "
                       "start."),
                Tr::tr("Wait a moment, then resolve it again.")};
    if (verdict.code == VerdictCode::OtherMove)
        return {Tr::tr("The broker reports a server-side redrive at about that time, but it may be a different one."),
                Tr::tr("Check the queue, then record the outcome under “History”.")};
    return {Tr::tr("It is unknown whether the server-side redrive of %1 started. %2")
                .arg(visible(verdict.letter.queue), because(verdict).trimmed())
                .trimmed(),
            Tr::tr("Resolve the outcome under “History”.")};
}

} // namespace

Message ofQueueAction(const Verdict &verdict)
{
    const bool isPurge = verdict.action == RedriveAction::Purge;
    if (verdict.outcome == Outcome::Done)
        return isPurge ? done(verdict) : moveBegun(verdict);
    if (verdict.outcome == Outcome::Refused)
        return queueActionRefused(verdict);
    if (verdict.outcome == Outcome::Failed)
        return isPurge ? purgeFailed(verdict) : moveFailed(verdict);
    return isPurge ? purgeUnknown(verdict) : moveUnknown(verdict);
}

} // namespace dlo::sentences
