// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/verdict.h"
#include "views/common/sentences.h"
#include "views/common/visibletext.h"
#include "views/common/sentencescontext.h"

using namespace Qt::StringLiterals;

namespace dlo::sentences {

namespace {

Message moveBegun(const Verdict &verdict)
{
    const auto of = visible(verdict.letter.queue);
    const auto look = Tr::tr("“Move all by the broker” shows how far it is.");
    if (verdict.code == VerdictCode::MoveJoined)
        return {Tr::tr("A move of the dead letters of %1 was under way already, and the broker has one at a time: that "
                       "one is shown. It may have another destination.")
                    .arg(of),
                look};
    if (verdict.code == VerdictCode::SettledByHand)
        return {Tr::tr("Noted in the journal, as you said: the broker began to move the dead letters of %1.").arg(of),
                {}};
    if (verdict.to.queue.isEmpty())
        return {Tr::tr("The broker began to move the dead letters of %1 back to the queues they came from.").arg(of),
                look};
    return {Tr::tr("The broker began to move the dead letters of %1 to %2.").arg(of, visible(verdict.to.queue)), look};
}

Message moveRefused(const Verdict &verdict)
{
    const auto &code = verdict.code;
    if (code == VerdictCode::ReadOnly)
        return {Tr::tr("Nothing was moved: this connection is read-only."), Tr::tr("Unlock it, then do it again.")};
    if (code == VerdictCode::NotConnected)
        return {Tr::tr("Nothing was moved: there is no connection to the broker."), Tr::tr("Connect again.")};
    if (code == VerdictCode::NotPermitted)
        return {Tr::tr("Nothing was moved: this broker or this credential does not allow it."), {}};
    if (code == VerdictCode::Busy || code == VerdictCode::Claimed)
        return {Tr::tr("Nothing was moved: an action on a dead letter of this queue is under way, here or in another "
                       "window or program."),
                Tr::tr("Wait until that is done, then do it again.")};
    if (code == VerdictCode::Unresolved)
        return {Tr::tr("Nothing was moved: an earlier action on this queue has an unknown outcome."),
                Tr::tr("Find out first what happened, under “Unfinished actions”.")};
    if (code == VerdictCode::Journal)
        return {Tr::tr("Nothing was moved: the journal cannot be used."),
                Tr::tr("Check the free space and the rights of the program's data folder.")};
    const auto why = verdict.error ? ofError(*verdict.error) : Message{};
    return {Tr::tr("The move was refused, nothing happened. %1").arg(why.what).trimmed(), why.next};
}

Message moveUnknown(const Verdict &verdict)
{
    if (verdict.code == VerdictCode::TooEarly)
        return {Tr::tr("The broker tells of no such move, but it was asked for so short ago that it may yet begin."),
                Tr::tr("Wait a moment and find out again.")};
    if (verdict.code == VerdictCode::OtherMove)
        return {Tr::tr("The broker tells of a move at about that time, but it may be another one."),
                Tr::tr("Look at the queue, then say under “Unfinished actions” how it ended.")};
    auto why = verdict.error ? *verdict.error : Error{};
    why.mayHaveHappened = false; // that is what the sentence says
    return {Tr::tr("It is not known whether the broker has begun to move the dead letters of %1. %2")
                .arg(visible(verdict.letter.queue), verdict.error ? ofError(why).what : QString())
                .trimmed(),
            Tr::tr("Under “Unfinished actions” it can be found out what happened.")};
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
        return {Tr::tr("The broker did not begin to move them, and nothing happened. %1").arg(why.what).trimmed(),
                Tr::tr("It is safe to do it again.")};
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
