// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// What went well, or had gone already.

#include "views/common/verdictparts.h"

#include "views/common/visibletext.h"
#include "views/common/sentencescontext.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::sentences {

namespace {

//! How many dead letters of other groups went along; nothing when the broker did not say.
std::optional<qint64> othersTold(const Verdict &verdict)
{
    return verdict.rowsRemoved ? std::optional(std::max<qint64>(0, *verdict.rowsRemoved - 1)) : std::nullopt;
}

//! Of those that were known names, if the count that the broker told fits them.
QString namesThatWent(const Verdict &verdict)
{
    QStringList names;
    for (const auto &group : verdict.otherGroups)
        names.append(groupName(group));
    const auto list = names.join(u", "_s);
    if (verdict.otherGroupsMayBeMore && !othersTold(verdict))
        return Tr::tr("Dead letters of other consumer groups for the same message went with it: %1, and perhaps more.")
            .arg(list);
    return names.size() == 1 ? Tr::tr("The dead letter of %1 for the same message went with it.").arg(list)
                             : Tr::tr("The dead letters of %1 for the same message went with it.").arg(list);
}

//! Whose dead letters of the same message went along with the one that was removed; empty: nobody's.
QString othersThatWent(const Verdict &verdict)
{
    if (!verdict.removed || !verdict.takesOthers)
        return {};
    const auto told = othersTold(verdict);
    if (!verdict.otherGroups.isEmpty() && told.value_or(verdict.otherGroups.size()) == verdict.otherGroups.size())
        return namesThatWent(verdict);
    if (told == 1)
        return Tr::tr("The dead letter of another consumer group for the same message went with it.");
    if (told > 1)
        return Tr::tr("%1 dead letters of other consumer groups for the same message went with it.").arg(*told);
    return !told && verdict.otherGroupsMayBeMore
        ? Tr::tr("If other consumer groups had a dead letter of the same message, it went with it.")
        : QString();
}

//! What became of the dead letter itself, after a message was sent. Empty where the verdict does not tell.
QString removal(const Verdict &verdict)
{
    if (verdict.removed)
        return Tr::tr("The dead letter was removed.");
    const bool kept = verdict.action == RedriveAction::Republish && !verdict.letterGone;
    return kept ? Tr::tr("The dead letter was kept.") : QString();
}

//! Where it went, what became of the dead letter, and how to find the message again.
QString sentTo(const Verdict &verdict)
{
    const auto place = placeOf(verdict);
    QStringList parts{verdict.action == RedriveAction::Replay     ? Tr::tr("Replayed to %1.").arg(place)
                          : verdict.action == RedriveAction::Push ? Tr::tr("Sent to %1.").arg(place)
                                                                  : Tr::tr("Republished to %1.").arg(place)};
    for (const auto &what : {removal(verdict), othersThatWent(verdict)}) {
        if (!what.isEmpty())
            parts.append(what);
    }
    if (verdict.letter.group.isEmpty() && !verdict.newMessageId.isEmpty()) // SQS and EZGH know it by nothing else
        parts.append(Tr::tr("The new message id is %1.").arg(visible(verdict.newMessageId)));
    else if (!verdict.newTransactionId.isEmpty())
        parts.append(Tr::tr("The new transaction id is %1.").arg(visible(verdict.newTransactionId)));
    return parts.join(u' ');
}

//! Two messages where one was meant: said of an action that otherwise went well.
Message removed(const Verdict &verdict)
{
    if (verdict.code == VerdictCode::WasGone)
        return {Tr::tr("The dead letter is no longer in the list: it is deleted, by this action or by somebody else."),
                {}};
    if (verdict.code == VerdictCode::SettledByHand)
        return {Tr::tr("Noted in the journal, as you said: the dead letter was deleted."), {}};
    const auto others = othersThatWent(verdict);
    if (others.isEmpty())
        return {Tr::tr("Deleted. The dead letter is kept in the journal file; a payload that had been decrypted is not "
                       "kept."),
                {}};
    return {Tr::tr("Deleted. %1 They are kept in the trash; a payload that had been decrypted is not.").arg(others),
            {}};
}

} // namespace

Message goneMeanwhile(const Verdict &verdict)
{
    return {Tr::tr("The message was sent to %1, but somebody else removed or replayed the dead letter meanwhile: there "
                   "may be two copies.")
                .arg(placeOf(verdict)),
            Tr::tr("Look in the destination whether the message is there twice.")};
}

Message goneUnproven(const Verdict &verdict)
{
    if (verdict.action == RedriveAction::Remove)
        return {Tr::tr("The dead letter is no longer in the list. Whether this action or somebody else removed it "
                       "cannot be proven."),
                Tr::tr("If it matters, ask who else works on this queue.")};
    return {Tr::tr("The dead letter is no longer in the list, which does not prove that the message reached %1: "
                   "somebody else may have removed it.")
                .arg(placeOf(verdict)),
            verdict.outcome == Outcome::Unknown
                ? lookThere(verdict)
                : Tr::tr("Look for the message in %1 before you believe that it arrived.").arg(placeOf(verdict))};
}

Message ofDone(const Verdict &verdict)
{
    const auto &code = verdict.code;
    if (code == VerdictCode::GoneMeanwhile)
        return goneMeanwhile(verdict);
    if (code == VerdictCode::GoneUnproven)
        return goneUnproven(verdict);
    if (verdict.action == RedriveAction::Remove)
        return removed(verdict);
    const auto again = Tr::tr("If the consumer rejects it again, it comes back as a new dead letter.");
    if (code == VerdictCode::SettledByHand)
        return {Tr::tr("Noted in the journal, as you said: the message arrived in %1.").arg(placeOf(verdict)), {}};
    if (code == VerdictCode::RemovalDeferred)
        return {Tr::tr("Sent to %1. The dead letter shares its transaction id with another selected message, and is "
                       "removed together with that one.")
                    .arg(placeOf(verdict)),
                again};
    if (code == VerdictCode::ReplayFound)
        return {Tr::tr("The message that the replay made is there, so it took place. %1").arg(sentTo(verdict)), again};
    if (code == VerdictCode::AlreadyThere)
        return {Tr::tr("The message was there already from an earlier attempt; no second copy was made. %1")
                    .arg(sentTo(verdict)),
                again};
    if (code == VerdictCode::SameId)
        return {Tr::tr("%1 It has the id of an earlier attempt: if the broker still remembered that one, it stored no "
                       "second copy. It does not tell.")
                    .arg(sentTo(verdict)),
                again};
    if (code == VerdictCode::SentNow)
        return {Tr::tr("The first attempt had not been stored, so the message was sent now. %1").arg(sentTo(verdict)),
                again};
    if (code == VerdictCode::WasGone)
        return {
            verdict.action == RedriveAction::Replay
                ? Tr::tr("The dead letter is no longer in the list, as it is after a replay. %1").arg(sentTo(verdict))
                : Tr::tr("%1 The dead letter was gone already when it was to be removed.").arg(sentTo(verdict)),
            again};
    return {sentTo(verdict), again};
}

namespace {
Message goneByUs(const EarlierTaking &earlier)
{
    const auto when = localTime(earlier.at);
    const auto run = earlier.run > 0 ? Tr::tr(" (run %1)").arg(earlier.run) : QString();
    const auto next = Tr::tr("Its history tells more. Refresh to see what is left.");
    if (earlier.alongWithAnother)
        return {Tr::tr("It went with another dead letter of the same message, which this program removed on %1%2. "
                       "Nothing was done now.")
                    .arg(when, run),
                next};
    switch (earlier.action) {
    case RedriveAction::Replay:
        return {Tr::tr("This program replayed it on %1%2. Nothing was done now.").arg(when, run), next};
    case RedriveAction::Purge:
        return {Tr::tr("This program purged its dead letters on %1. Nothing was done now.").arg(when), next};
    case RedriveAction::Remove:
        return {Tr::tr("This program deleted it on %1%2. Nothing was done now.").arg(when, run), next};
    case RedriveAction::MoveAll: // does not say which letters it takes
    case RedriveAction::Republish:
    case RedriveAction::Push:
        break;
    }
    return {Tr::tr("This program republished and removed it on %1%2. Nothing was done now.").arg(when, run), next};
}
} // namespace

Message ofGone(const Verdict &verdict)
{
    if (verdict.earlier)
        return goneByUs(*verdict.earlier);
    if (verdict.code == VerdictCode::GoneMeanwhile)
        return goneMeanwhile(verdict);
    if (verdict.code == VerdictCode::GoneUnproven)
        return goneUnproven(verdict);
    if (verdict.code == VerdictCode::TakenAlong)
        return {
            Tr::tr("It goes with another dead letter of the same transaction id, whose removal takes it along. Nothing "
                   "is sent for it."),
            {}};
    return {Tr::tr("Someone else had already replayed or removed this dead letter. Nothing was done here."),
            Tr::tr("Refresh to see what is left.")};
}

} // namespace dlo::sentences
