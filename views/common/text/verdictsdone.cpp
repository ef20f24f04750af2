// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// What went well, or had gone already.

#include "views/common/text/verdictparts.h"

#include "views/common/text/visibletext.h"
#include "views/common/text/sentencescontext.h"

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
        return Tr::tr("Also deleted other consumer groups' dead letters with the same transaction ID: "
                      "%1, and possibly more.")
            .arg(list);
    return Tr::tr("Also deleted the dead letter(s) of %1 with the same transaction ID.", nullptr, int(names.size()))
        .arg(list);
}

//! Whose dead letters of the same message went along with the one that was removed; empty: nobody's.
QString othersThatWent(const Verdict &verdict)
{
    if (!verdict.removed || !verdict.takesOthers)
        return {};
    const auto told = othersTold(verdict);
    if (!verdict.otherGroups.isEmpty() && told.value_or(verdict.otherGroups.size()) == verdict.otherGroups.size())
        return namesThatWent(verdict);
    if (told && *told > 0)
        return Tr::tr(
            "Also deleted %Ln other dead letter(s) with the same transaction ID. The trash has their messages.",
            nullptr, int(*told));
    return !told && verdict.otherGroupsMayBeMore
        ? Tr::tr("Any dead letters of other consumer groups with the same transaction ID were also deleted.")
        : QString();
}

//! What became of the dead letter itself, after a message was sent. Empty where the verdict does not tell.
QString removal(const Verdict &verdict)
{
    if (verdict.removed && verdict.settlement == Settlement::MarkHandled)
        return Tr::tr("The dead letter was marked as redriven.");
    if (verdict.removed)
        return Tr::tr("The dead letter was deleted.");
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
        parts.append(Tr::tr("New message ID: %1.").arg(visible(verdict.newMessageId)));
    else if (!verdict.newTransactionId.isEmpty() && verdict.letter.group.isEmpty())
        parts.append(Tr::tr("Redrive ID: %1.").arg(visible(verdict.newTransactionId)));
    else if (!verdict.newTransactionId.isEmpty())
        parts.append(Tr::tr("New transaction ID: %1.").arg(visible(verdict.newTransactionId)));
    return parts.join(u' ');
}

Message removed(const Verdict &verdict)
{
    if (verdict.code == VerdictCode::WasGone)
        return {Tr::tr("The message is no longer in the DLQ. It was deleted by this action or by someone else."), {}};
    if (verdict.code == VerdictCode::SettledByHand)
        return {Tr::tr("Resolved manually in the journal: the dead letter was deleted."), {}};
    const auto others = othersThatWent(verdict);
    if (others.isEmpty())
        return {
            Tr::tr(
                "Deleted. A copy is kept in the trash; decrypted payloads only if the connection is set to keep them."),
            {}};
    return {
        Tr::tr(
            "Deleted. %1 Copies are kept in the trash; decrypted payloads only if the connection is set to keep them.")
            .arg(others),
        {}};
}

} // namespace

std::optional<Message> ofVanished(const Verdict &verdict)
{
    if (verdict.code == VerdictCode::GoneMeanwhile)
        return Message{
            Tr::tr("The message was sent to %1, but the dead letter was then not found in the DLQ. If someone else "
                   "redrove it, there may be a duplicate.")
                .arg(placeOf(verdict)),
            Tr::tr("Check the destination for a duplicate.")};
    if (verdict.code != VerdictCode::GoneUnproven)
        return std::nullopt;
    if (verdict.action == RedriveAction::Remove)
        return Message{
            Tr::tr(
                "The message is no longer in the DLQ. It is unknown whether this action or someone else deleted it."),
            Tr::tr("If necessary, check who else works on this queue.")};
    return Message{
        Tr::tr("The dead letter is no longer in the DLQ, but this does not prove that the message reached %1. "
               "Someone else may have deleted it.")
            .arg(placeOf(verdict)),
        verdict.outcome == Outcome::Unknown
            ? lookThere(verdict)
            : Tr::tr("Check %1 to confirm that the message arrived.").arg(placeOf(verdict))};
}

Message ofDone(const Verdict &verdict)
{
    const auto &code = verdict.code;
    if (const auto vanished = ofVanished(verdict))
        return *vanished;
    if (verdict.action == RedriveAction::Remove)
        return removed(verdict);
    const auto again = Tr::tr("If it fails again, it returns as a new dead letter.");
    if (code == VerdictCode::SettledByHand)
        return {Tr::tr("Resolved manually in the journal: the message arrived in %1.").arg(placeOf(verdict)), {}};
    if (code == VerdictCode::RemovalDeferred)
        return {Tr::tr("Sent to %1. The dead letter shares its transaction ID with another selected message and is "
                       "deleted together with it.")
                    .arg(placeOf(verdict)),
                again};
    if (code == VerdictCode::ReplayFound)
        return {Tr::tr("The replayed message was found, so the replay succeeded. %1").arg(sentTo(verdict)), again};
    if (code == VerdictCode::AlreadyThere)
        return {Tr::tr("The message had already arrived from an earlier attempt, and no duplicate was created. %1")
                    .arg(sentTo(verdict)),
                again};
    if (code == VerdictCode::SameId)
        return {Tr::tr("%1 The message has the same ID as an earlier attempt. If the broker still remembered that ID, "
                       "it stored no duplicate, but it does not report this.")
                    .arg(sentTo(verdict)),
                again};
    if (code == VerdictCode::SentNow)
        return {Tr::tr("The first attempt was not stored, so the message has now been sent. %1").arg(sentTo(verdict)),
                again};
    if (code == VerdictCode::WasGone && verdict.settlement == Settlement::MarkHandled)
        return {Tr::tr("%1 The dead letter was already marked as handled.").arg(sentTo(verdict)), again};
    if (code == VerdictCode::WasGone && verdict.earlier)
        return {
            Tr::tr("%1 The dead letter has left the DLQ, as expected after its acknowledgement.").arg(sentTo(verdict)),
            again};
    if (code == VerdictCode::WasGone)
        return {verdict.action == RedriveAction::Replay
                    ? Tr::tr("The message is no longer in the DLQ, as expected after a replay. %1").arg(sentTo(verdict))
                    : Tr::tr("%1 The dead letter had already left the DLQ before it could be deleted. If someone else "
                             "redrove it, there is a duplicate.")
                          .arg(sentTo(verdict)),
                again};
    return {sentTo(verdict), again};
}

namespace {
Message goneByUs(const PriorRemoval &earlier)
{
    const auto when = localTime(earlier.at);
    const auto run = earlier.run > 0 ? Tr::tr(" (run %1)").arg(earlier.run) : QString();
    const auto next = Tr::tr("See the message's history for details. Refresh to update the list.");
    if (earlier.alongWithAnother)
        return {Tr::tr("Dead Letter Office already deleted it on %1%2, together with another dead letter for the same "
                       "message. Nothing was done this time.")
                    .arg(when, run),
                next};
    switch (earlier.action) {
    case RedriveAction::Replay:
        return {Tr::tr("Dead Letter Office already replayed it on %1%2. Nothing was done this time.").arg(when, run),
                next};
    case RedriveAction::Purge:
        return {Tr::tr("Dead Letter Office already purged its DLQ on %1. Nothing was done this time.").arg(when), next};
    case RedriveAction::Remove:
        return {Tr::tr("Dead Letter Office already deleted it on %1%2. Nothing was done this time.").arg(when, run),
                next};
    case RedriveAction::MoveAll: // does not say which letters it takes
    case RedriveAction::Republish:
    case RedriveAction::Push:
        break;
    }
    return {Tr::tr("Dead Letter Office already republished and deleted it on %1%2. Nothing was done this time.")
                .arg(when, run),
            next};
}
} // namespace

Message ofGone(const Verdict &verdict)
{
    if (verdict.earlier)
        return goneByUs(*verdict.earlier);
    if (const auto vanished = ofVanished(verdict))
        return *vanished;
    if (verdict.code == VerdictCode::TakenAlong)
        return {Tr::tr("It is deleted together with another dead letter that has the same transaction ID. Nothing is "
                       "sent for it."),
                {}};
    return {Tr::tr("The message was not found in the DLQ. It may have been redriven or deleted. Nothing was done."),
            Tr::tr("Refresh to update the list.")};
}

} // namespace dlo::sentences
