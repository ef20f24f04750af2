// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/journal.h"
#include "views/common/sentences.h"
#include "views/common/visibletext.h"
#include "views/common/sentencescontext.h"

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

Message purgeRefused(const Verdict &verdict)
{
    const auto &code = verdict.code;
    if (code == VerdictCode::ReadOnly)
        return {Tr::tr("Nothing was purged: this connection is read-only."), Tr::tr("Unlock it and try again.")};
    if (code == VerdictCode::NotConnected)
        return {Tr::tr("Nothing was purged: not connected to the broker."), Tr::tr("Reconnect.")};
    if (code == VerdictCode::NotPermitted)
        return {Tr::tr("Nothing was purged: the broker or the credentials do not allow it."), {}};
    if (code == VerdictCode::Busy || code == VerdictCode::Claimed)
        return {Tr::tr("Nothing was purged: an action on a message in this queue is in progress, here or in another "
                       "window or process."),
                Tr::tr("Wait for it to finish, then try again.")};
    if (code == VerdictCode::Unresolved)
        return {Tr::tr("Nothing was purged: an earlier action on this queue has an unknown outcome."),
                Tr::tr("Resolve it first under “Unfinished actions”.")};
    if (code == VerdictCode::Settled)
        return {Tr::tr("Nothing was done: the action has already been resolved."), {}};
    if (code == VerdictCode::OtherBroker)
        return {Tr::tr("Nothing was done: the action was started on another broker."),
                Tr::tr("Connect to that broker to resolve it.")};
    if (code == VerdictCode::Journal)
        return {Tr::tr("Nothing was purged: the journal is unavailable."),
                Tr::tr("Check the data folder's free space and permissions.")};
    const auto why = verdict.error ? ofError(*verdict.error) : Message{};
    return {Tr::tr("The purge was refused. Nothing changed. %1").arg(why.what).trimmed(), why.next};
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
    const auto settle = Tr::tr("Check the DLQ, then record the outcome under “Unfinished actions”.");
    if (verdict.code == VerdictCode::TooEarly)
        return {
            Tr::tr("Dead letters from before the purge remain, but the request is recent and may still take effect."),
            Tr::tr("Wait a moment, then resolve it again.")};
    if (verdict.code == VerdictCode::PurgeUnproven)
        return {Tr::tr("Dead letters from about the time of the purge remain. They do not show whether the purge ran "
                       "before they failed or did not run at all."),
                settle};
    auto why = verdict.error ? *verdict.error : Error{};
    why.mayHaveHappened = false; // that is what the sentence says
    const auto because = verdict.error ? ofError(why).what : QString();
    return {Tr::tr("It is unknown whether the dead letters of %1 were purged. %2")
                .arg(whose(verdict.letter), because)
                .trimmed(),
            Tr::tr("Refresh and check the DLQ, then resolve the outcome under “Unfinished actions”.")};
}

} // namespace

Message ofPurge(const Verdict &verdict)
{
    switch (verdict.outcome) {
    case Outcome::Done:
        return done(verdict);
    case Outcome::Refused:
        return purgeRefused(verdict);
    case Outcome::Failed:
        return purgeFailed(verdict);
    case Outcome::Gone:
    case Outcome::Duplicate:
    case Outcome::SentNotRemoved:
    case Outcome::Unknown:
        break;
    }
    return purgeUnknown(verdict);
}

} // namespace dlo::sentences
