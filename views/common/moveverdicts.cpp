// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/verdict.h"
#include "views/common/sentences.h"
#include "views/common/visibletext.h"
#include "views/common/sentencescontext.h"

using namespace Qt::StringLiterals;

namespace dlo::sentences {

namespace {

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

Message moveRefused(const Verdict &verdict)
{
    const auto &code = verdict.code;
    if (code == VerdictCode::ReadOnly)
        return {Tr::tr("Redrive not started: this connection is read-only."), Tr::tr("Unlock it and try again.")};
    if (code == VerdictCode::NotConnected)
        return {Tr::tr("Redrive not started: not connected to the broker."), Tr::tr("Reconnect.")};
    if (code == VerdictCode::NotPermitted)
        return {Tr::tr("Redrive not started: the broker or the credentials do not allow it."), {}};
    if (code == VerdictCode::Busy || code == VerdictCode::Claimed)
        return {Tr::tr("Redrive not started: an action on a message in this queue is in progress, here or in another "
                       "window or process."),
                Tr::tr("Wait for it to finish, then try again.")};
    if (code == VerdictCode::Unresolved)
        return {Tr::tr("Redrive not started: an earlier action on this queue has an unknown outcome."),
                Tr::tr("Resolve it first under “Unfinished actions”.")};
    if (code == VerdictCode::Journal)
        return {Tr::tr("Redrive not started: the journal is unavailable."),
                Tr::tr("Check the data folder's free space and permissions.")};
    const auto why = verdict.error ? ofError(*verdict.error) : Message{};
    return {Tr::tr("The server-side redrive was refused. Nothing changed. %1").arg(why.what).trimmed(), why.next};
}

Message moveUnknown(const Verdict &verdict)
{
    if (verdict.code == VerdictCode::TooEarly)
        return {Tr::tr("The broker reports no matching server-side redrive, but the request is recent and it may still "
                       "start."),
                Tr::tr("Wait a moment, then resolve it again.")};
    if (verdict.code == VerdictCode::OtherMove)
        return {Tr::tr("The broker reports a server-side redrive at about that time, but it may be a different one."),
                Tr::tr("Check the queue, then record the outcome under “Unfinished actions”.")};
    auto why = verdict.error ? *verdict.error : Error{};
    why.mayHaveHappened = false; // that is what the sentence says
    return {Tr::tr("It is unknown whether the server-side redrive of %1 started. %2")
                .arg(visible(verdict.letter.queue), verdict.error ? ofError(why).what : QString())
                .trimmed(),
            Tr::tr("Resolve the outcome under “Unfinished actions”.")};
}

} // namespace

Message ofMoveAll(const Verdict &verdict)
{
    switch (verdict.outcome) {
    case Outcome::Done:
        return moveBegun(verdict);
    case Outcome::Refused:
        return moveRefused(verdict);
    case Outcome::Failed: {
        const auto why = verdict.error ? ofError(*verdict.error) : Message{};
        return {Tr::tr("The server-side redrive failed to start. Nothing changed. %1").arg(why.what).trimmed(),
                Tr::tr("It is safe to try again.")};
    }
    case Outcome::Gone:
    case Outcome::Duplicate:
    case Outcome::SentNotRemoved:
    case Outcome::Unknown:
        break;
    }
    return moveUnknown(verdict);
}

} // namespace dlo::sentences
