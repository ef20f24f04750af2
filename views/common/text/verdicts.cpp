// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/sentences.h"

#include "journal/journal.h"
#include "views/common/text/headersentences.h"
#include "views/common/text/verdictparts.h"
#include "views/common/text/visibletext.h"
#include "views/common/text/sentencescontext.h"
#include "views/common/text/preflightsentences.h"
#include "base/core/errorcode.h"

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo::sentences {

QString placeOf(const Verdict &verdict)
{
    return destination(verdict.to.queue.isEmpty() ? Destination{verdict.letter.queue, {}} : verdict.to);
}

QString because(const Verdict &verdict)
{
    if (!verdict.error)
        return {};
    auto error = *verdict.error;
    error.mayHaveHappened = false;
    return u' ' + ofError(error).what;
}

QString lookThere(const Verdict &verdict)
{
    if (verdict.action == RedriveAction::Remove)
        return Tr::tr("Refresh and check the DLQ, then record the outcome under “History”.");
    return verdict.newTransactionId.isEmpty()
        ? Tr::tr("Look for the message in %1, then record whether it arrived under “History”.").arg(placeOf(verdict))
        : Tr::tr("Look for the ID %2 in %1, then record whether it arrived under “History”.")
              .arg(placeOf(verdict), visible(verdict.newTransactionId));
}

namespace {

QString adviceOf(const Verdict &verdict)
{
    return verdict.error ? ofError(*verdict.error).next : QString();
}

//! Refusals of ours, before any request.
std::optional<Message> refusedHere(VerdictCode code)
{
    if (code == VerdictCode::ReadOnly)
        return Message{Tr::tr("Nothing was done: this connection is read-only."), Tr::tr("Unlock it and try again.")};
    if (code == VerdictCode::NotConnected)
        return Message{Tr::tr("Nothing was done: not connected to the broker."),
                       Tr::tr("Reconnect, then check the message again.")};
    if (code == VerdictCode::NotPermitted)
        return Message{Tr::tr("Nothing was done: the broker or the credentials do not allow it."), {}};
    if (code == VerdictCode::OtherBroker)
        return Message{Tr::tr("Nothing was done: the action was started on another broker."),
                       Tr::tr("Connect to that broker to resolve it.")};
    if (code == VerdictCode::NoDestination)
        return Message{Tr::tr("Nothing was sent: no destination queue was specified."), Tr::tr("Specify a queue.")};
    if (code == VerdictCode::NoSource)
        return Message{Tr::tr("Nothing was sent: the broker does not report the source queue."),
                       Tr::tr("Specify a queue.")};
    if (code == VerdictCode::Settled)
        return Message{Tr::tr("The action has already been resolved, possibly together with another one."), {}};
    if (code == VerdictCode::SentBefore)
        return Message{Tr::tr("Nothing was sent: the journal shows that this message, or one with the same origin, was "
                              "already sent. Sending it again creates a duplicate."),
                       Tr::tr("If you want a duplicate, redrive it again and select “Send anyway”.")};
    if (code == VerdictCode::Busy)
        return Message{Tr::tr("Nothing was sent: an action on this message is already in progress."), {}};
    if (code == VerdictCode::Claimed)
        return Message{Tr::tr("Nothing was sent: another window is processing this message."),
                       Tr::tr("Wait for it to finish, then refresh.")};
    if (code == VerdictCode::ClaimedByColleague)
        return Message{Tr::tr("Nothing was sent: a colleague has claimed this message."),
                       Tr::tr("Wait for them to finish, then refresh.")};
    if (code == VerdictCode::TeamUnreachable)
        return Message{Tr::tr("Nothing was sent: the team database cannot be reached."), Tr::tr("Try again.")};
    if (code == VerdictCode::Unresolved)
        return Message{Tr::tr("Nothing was sent: an earlier action on this message has an unknown outcome."),
                       Tr::tr("Resolve it first.")};
    if (code == VerdictCode::ReceivingMovesLetters)
        return Message{Tr::tr("Nothing was sent. %1").arg(whyNot(Reason::ReceivingMovesLetters)), {}};
    if (code == VerdictCode::NotAddressable)
        return Message{Tr::tr("Nothing was sent. %1").arg(whyNot(Reason::CannotBeAddressed)), {}};
    return std::nullopt;
}

QString ambiguousIdentity()
{
    return Tr::tr("This broker cannot tell the dead letter from an identical one, so the DLQ does not show what "
                  "happened. Nothing more was sent or deleted.");
}

//! For an entry whose message may exist only in the trash.
std::optional<Message> ofSavedCopy(const Verdict &verdict)
{
    const bool isClosed = verdict.outcome == Outcome::Done || verdict.outcome == Outcome::Gone;
    const QString restore = isClosed
        ? Tr::tr("If the message is missing, republish it from the trash.")
        : Tr::tr("Resolve this action. If the message is missing, republish it from the trash.");
    switch (verdict.code) {
    case VerdictCode::SavedCopy:
        return Message{Tr::tr("The dead letter is no longer in the DLQ, and its copy may not have arrived. Someone "
                              "else may have redriven it. The message "
                              "is saved in the trash."),
                       isClosed ? restore
                                : Tr::tr("Check the destination. If the message is missing, mark it as not sent and "
                                         "republish it from the trash.")};
    case VerdictCode::RescueUnknown:
        return Message{Tr::tr("The message was on its last delivery, and it is unknown whether it was renewed in the "
                              "DLQ. It is saved in the trash."),
                       restore};
    case VerdictCode::RescueFailed:
        return Message{Tr::tr("The message was on its last delivery and was not renewed, so the broker has probably "
                              "dropped it from the DLQ. It is saved in the trash."),
                       restore};
    case VerdictCode::RescueDoubled:
        return Message{Tr::tr("The message was on its last delivery and was renewed, but the original may still be in "
                              "the DLQ. It is also saved in the trash."),
                       Tr::tr("Check the DLQ for a duplicate.")};
    default:
        return std::nullopt;
    }
}

Message refused(const Verdict &verdict)
{
    if (verdict.code == VerdictCode::SentBefore && verdict.earlier)
        return {Tr::tr("Nothing was sent: someone else redrove this message to %1 at %2. Sending it again creates a "
                       "duplicate.")
                    .arg(visible(verdict.to.queue), localTime(verdict.earlier->at)),
                Tr::tr("If you want a duplicate, redrive it again and select “Send anyway”.")};
    if (const auto known = refusedHere(verdict.code))
        return *known;
    if (const auto why
        = ofRefusal({verdict.code, verdict.code == VerdictCode::DoesNotApply ? verdict.detail : QString()});
        !why.isEmpty())
        return {Tr::tr("Nothing was done. %1").arg(why), {}};
    if (verdict.code == VerdictCode::Journal && (!verdict.error || isJournalTrouble(verdict.error->code)))
        return {Tr::tr("Nothing was sent: the journal is unavailable."),
                verdict.error && canBeKeptAside(*verdict.error)
                    ? Tr::tr("See the journal notice at the top of the window.")
                    : Tr::tr("Check the data folder's free space and permissions.")};
    if (verdict.code == VerdictCode::BrokerRule && headerrules::isProblem(verdict.detail))
        return {Tr::tr("Nothing was sent: a header is invalid. %1").arg(headerProblem(verdict.detail)),
                Tr::tr("Correct the headers and try again.")};
    if (verdict.code == VerdictCode::BrokerRule)
        return {Tr::tr("Nothing was sent. %1").arg(refusal({verdict.detail, verdict.offset})), {}};
    return {Tr::tr("Refused. Nothing changed.%1").arg(because(verdict)), adviceOf(verdict)};
}

Message failed(const Verdict &verdict)
{
    if (verdict.code == VerdictCode::NotStored)
        return {Tr::tr("A check with the broker showed that the message did not arrive.%1").arg(because(verdict)),
                Tr::tr("You can send it again, after any earlier messages of its run.")};
    if (verdict.code == VerdictCode::StillThere)
        return {Tr::tr("The message is still in the DLQ, so it was not replayed."), Tr::tr("It is safe to try again.")};
    if (verdict.code == VerdictCode::SettledByHand)
        return {verdict.action == RedriveAction::Remove
                    ? Tr::tr("Resolved manually in the journal: the dead letter was not deleted.")
                    : Tr::tr("Resolved manually in the journal: the message did not arrive."),
                Tr::tr("You can try again.")};
    if (verdict.code == VerdictCode::NotAddressable)
        return {Tr::tr("The message is still in the DLQ and cannot be deleted from here. %1")
                    .arg(whyNot(Reason::CannotBeAddressed)),
                {}};
    if (verdict.code == VerdictCode::NotConnected)
        return {Tr::tr("The connection was closed before anything was sent."), Tr::tr("It is safe to try again.")};
    if (verdict.code == VerdictCode::ReadOnly)
        return {Tr::tr("The connection was locked before anything was sent."), Tr::tr("Unlock it and try again.")};
    return {Tr::tr("The action failed. Nothing changed, and the dead letter was kept.%1").arg(because(verdict)),
            verdict.error && verdict.error->code == ErrorCode::NotReached ? ofError(*verdict.error).next
                                                                          : Tr::tr("It is safe to try again.")};
}

Message duplicate(const Verdict &verdict)
{
    const auto place = placeOf(verdict);
    const auto id
        = verdict.newTransactionId.isEmpty() ? QString() : Tr::tr(" (ID %1)").arg(visible(verdict.newTransactionId));
    const auto next = Tr::tr("Check the message in the destination. If it is correct, delete the dead letter.");
    if (verdict.code == VerdictCode::SentWithOther)
        return {Tr::tr("This run sends the message once, for another consumer group's dead letter."), {}};
    // That id is made by a broker of the row, whoever asks for the replay.
    if (verdict.action == RedriveAction::Replay)
        return {Tr::tr("%1 already contains the replayed message%2, from an earlier attempt or someone else's replay. "
                       "No duplicate was created, and the dead letter was kept.")
                    .arg(place, id),
                next};
    return {Tr::tr("%1 already contains one copy of this message%2. The journal shows no earlier send of this dead "
                   "letter: it was sent for another consumer group, someone else sent the same fix, or a proxy "
                   "repeated the request. No duplicate was created, and the dead letter was kept.")
                .arg(place, id),
            next};
}

Message sentNotRemoved(const Verdict &verdict)
{
    const auto finish = Tr::tr("Finish deleting the dead letter. Do not send it again.");
    const auto place = placeOf(verdict);
    const auto &code = verdict.code;
    if (code == VerdictCode::RemovalDeferred) // also in a dry run
        return {Finding(finding::removalDeferred).text(), {}};
    const bool ofJournal = !verdict.error || isJournalTrouble(verdict.error->code);
    if (verdict.error && verdict.error->mayHaveHappened)
        return {Tr::tr("The message was sent to %1. It is unknown whether the dead letter was deleted.%2")
                    .arg(place, because(verdict)),
                finish};
    if (code == VerdictCode::Journal && ofJournal && verdict.action == RedriveAction::Republish)
        return {
            Tr::tr(
                "The message was sent to %1. The dead letter was not deleted because the journal could not be written.")
                .arg(place),
            Tr::tr("Check the data folder's free space and permissions, then finish deleting the dead letter. Do not "
                   "send it again.")};
    if (code == VerdictCode::NotConnected)
        return {Tr::tr("The message was sent to %1. The connection was closed before the dead letter was deleted.")
                    .arg(place),
                finish};
    if (code == VerdictCode::AmbiguousIdentity)
        return {Tr::tr("The message was sent to %1. %2").arg(place, ambiguousIdentity()),
                Tr::tr("Do not send it again. Once it has been handled, resolve it under “History”.")};
    if (code == VerdictCode::NotAddressable)
        return {Tr::tr("The message was sent to %1. The dead letter cannot be deleted from here. %2")
                    .arg(place, whyNot(Reason::CannotBeAddressed)),
                Tr::tr("Do not send it again. Once it has been handled, resolve it under “History”.")};
    if (code == VerdictCode::SettledByHand)
        return {Tr::tr("Resolved manually in the journal: the message arrived in %1. The dead letter has not been "
                       "deleted yet.")
                    .arg(place),
                finish};
    if (code == VerdictCode::AlreadyThere)
        return {Tr::tr("The message had already arrived from an earlier attempt, and no duplicate was created. The "
                       "dead letter was not deleted.%1")
                    .arg(because(verdict)),
                finish};
    if (code == VerdictCode::SentNow)
        return {Tr::tr("The first attempt was not stored, so the message has now been sent to %1. The dead letter was "
                       "not deleted.%2")
                    .arg(place, because(verdict)),
                finish};
    if (const auto vanished = ofVanished(verdict))
        return *vanished;
    return {Tr::tr("The message was sent to %1, but the dead letter was not deleted.%2").arg(place, because(verdict)),
            finish};
}

//! What resolve() learnt and still does not know.
std::optional<Message> stillUnknown(const Verdict &verdict)
{
    const auto &code = verdict.code;
    const auto look = lookThere(verdict);
    if (code == VerdictCode::CopyHidden)
        return Message{Tr::tr("An open transaction hides the end of the destination, where the copy may be."),
                       Tr::tr("Resolve the outcome again when the transaction has ended.")};
    if (code == VerdictCode::CopyUnprovable)
        return Message{Tr::tr("No copy from this attempt is in the destination, but that does not prove that none "
                              "arrived. It was not sent again."),
                       look};
    if (code == VerdictCode::ScanFailed)
        return Message{Tr::tr("The destination could not be scanned for the copy.%1").arg(because(verdict)), look};
    if (code == VerdictCode::Buffered && verdict.action == RedriveAction::Replay)
        return Message{
            Tr::tr("The broker removed the dead letter, but the copy is only in its spool and may never arrive."),
            Tr::tr("Resolve the outcome when the broker has left maintenance mode or its database is back.")};
    if (code == VerdictCode::Buffered)
        return Message{Tr::tr("The broker buffered the message but has not stored it yet, so it may never arrive. The "
                              "dead letter was kept."),
                       Tr::tr("Resolve the outcome before sending it again.")};
    if (code == VerdictCode::StillThere)
        return Message{
            Tr::tr("The message is still in the DLQ. On this broker, that does not show whether a copy was sent."),
            look};
    if (code == VerdictCode::JournalBehind)
        return Message{
            Tr::tr("Nothing was sent, but the journal could not be updated and lists the outcome as unknown."),
            Tr::tr("Check the data folder's free space and permissions, then resolve the outcome under “History”.")};
    if (code == VerdictCode::TooEarly)
        return Message{
            Tr::tr("The message is still in the DLQ, but the replay request is recent and may still take effect."),
            Tr::tr("Wait a moment, then resolve it again.")};
    if (code == VerdictCode::ReadOnly)
        return Message{Tr::tr("The connection was locked before the outcome was resolved. Nothing was sent."),
                       Tr::tr("Unlock it, then resolve the outcome.")};
    if (code == VerdictCode::AmbiguousIdentity)
        return Message{ambiguousIdentity(), look};
    if (code == VerdictCode::RowGone)
        return Message{
            Tr::tr("The dead letter was not found in the DLQ. It may have been redriven or deleted. It is unknown "
                   "whether this action's message arrived, and it was not sent again."),
            look};
    if (code == VerdictCode::TooLate)
        return Message{
            Tr::tr("No confirmation was recorded, so it is unknown whether the message arrived. It was not sent again, "
                   "because the broker might not detect a duplicate."),
            look};
    if (code == VerdictCode::PayloadNotKept)
        return Message{Tr::tr("The payload was encrypted and was not kept, or its key is unavailable, so the message "
                              "cannot be resent to resolve "
                              "the outcome. Nothing was sent."),
                       look};
    if (code == VerdictCode::OtherTransaction)
        return Message{Tr::tr("The broker responded with a different transaction ID, so it is unknown whether the "
                              "message was stored."),
                       look};
    if (code == VerdictCode::NotConnected)
        return Message{Tr::tr("The connection was closed before the outcome was resolved."),
                       Tr::tr("Reconnect, then resolve the outcome.")};
    return ofVanished(verdict);
}

Message unknown(const Verdict &verdict)
{
    if (const auto known = stillUnknown(verdict))
        return *known;
    if (verdict.action == RedriveAction::Remove)
        return {Tr::tr("It is unknown whether the dead letter was deleted.") + because(verdict),
                Tr::tr("Resolve the outcome before any further action on it.")};
    return {Tr::tr("It is unknown whether the message was sent.") + because(verdict),
            Tr::tr("Resolve the outcome before sending it again.")};
}

//! The outcomes whose usual text speaks of deleting, for a broker that only marks its records.
std::optional<Message> ofMarking(const Verdict &verdict)
{
    const bool discards = verdict.action == RedriveAction::Remove;
    const bool mayBeSentTwice = verdict.code == VerdictCode::GoneMeanwhile || verdict.code == VerdictCode::GoneUnproven;
    if (mayBeSentTwice && !discards)
        return std::nullopt;
    if (verdict.outcome == Outcome::SentNotRemoved)
        return Message{Tr::tr("The message was sent to %1, but the dead letter may not be marked as redriven yet.%2")
                           .arg(placeOf(verdict), because(verdict)),
                       Tr::tr("Resolve it under “History”. Do not send it again.")};
    if (verdict.outcome == Outcome::Gone)
        return Message{Tr::tr("The message is already handled, or retention removed it. Nothing was done."),
                       Tr::tr("Refresh to update the list.")};
    if (discards && verdict.outcome == Outcome::Unknown)
        return Message{Tr::tr("It is unknown whether the dead letter was marked as discarded.") + because(verdict),
                       Tr::tr("Resolve the outcome before any further action on it.")};
    if (discards && verdict.outcome == Outcome::Done && verdict.code == VerdictCode::None)
        return Message{Tr::tr("Discarded. The message stays on the broker until retention removes it."), {}};
    if (discards && verdict.outcome == Outcome::Done)
        return Message{Tr::tr("The message is no longer open."), {}};
    return std::nullopt;
}

Message ofOutcome(const Verdict &verdict)
{
    if (verdict.action == RedriveAction::Purge || verdict.action == RedriveAction::MoveAll)
        return ofQueueAction(verdict);
    if (const auto marked = verdict.settlement == Settlement::MarkHandled ? ofMarking(verdict) : std::nullopt)
        return *marked;
    switch (verdict.outcome) {
    case Outcome::Done:
        return ofDone(verdict);
    case Outcome::Refused:
        return refused(verdict);
    case Outcome::Failed:
        return failed(verdict);
    case Outcome::Gone:
        return ofGone(verdict);
    case Outcome::Duplicate:
        return duplicate(verdict);
    case Outcome::SentNotRemoved:
        return sentNotRemoved(verdict);
    case Outcome::Unknown:
        return unknown(verdict);
    }
    return {};
}
} // namespace

Message ofVerdict(const Verdict &verdict)
{
    if (auto saved = ofSavedCopy(verdict))
        return *std::move(saved);
    auto message = ofOutcome(verdict);
    // What held back a removal that resolve() was to finish.
    if (const auto why = ofRefusal({verdict.code}); !why.isEmpty() && verdict.outcome != Outcome::Refused)
        message.what += u' ' + why;
    // Told by everything that ended after its last line could not be written; where nothing was begun, or the removal
    // not, that is the sentence itself.
    const bool ownSentence = verdict.outcome == Outcome::Refused
        || (verdict.outcome == Outcome::SentNotRemoved && verdict.action == RedriveAction::Republish
            && (!verdict.error || (isJournalTrouble(verdict.error->code) && !verdict.error->mayHaveHappened)));
    if (verdict.code == VerdictCode::Journal && !ownSentence)
        message.what = Tr::tr("%1 The journal could not be updated and still lists this action as unfinished.")
                           .arg(message.what);
    return message;
}

QString summaryOf(const Verdict &verdict)
{
    if (verdict.outcome != Outcome::Done || verdict.code != VerdictCode::None)
        return {};
    constexpr qsizetype longestId = 20;
    constexpr qsizetype longestName = 31; // shorter than any UUID
    const auto &key = verdict.letter;
    const auto &whole = !verdict.name.isEmpty() ? verdict.name
        : key.transactionId.isEmpty()           ? key.rowId
                                                : key.transactionId;
    const auto id = visible(whole.size() > longestName ? whole.left(longestId - 1) + u'…' : whole);
    QString summary;
    if (verdict.action == RedriveAction::Replay)
        summary = Tr::tr("Replayed %1.", "a message ID").arg(id);
    else if (verdict.action == RedriveAction::Remove && verdict.settlement == Settlement::MarkHandled)
        summary = Tr::tr("Discarded %1.", "a message ID").arg(id);
    else if (verdict.action == RedriveAction::Remove)
        summary = Tr::tr("Deleted %1.", "a message ID").arg(id);
    else if (verdict.action != RedriveAction::Republish)
        return {};
    else if (verdict.removed || verdict.letterGone)
        summary = Tr::tr("Republished %1.", "a message ID").arg(id);
    else
        summary = Tr::tr("Republished %1. Original kept.", "a message ID").arg(id);
    if (!verdict.removed || !verdict.takesOthers)
        return summary;

    // The side effect belongs in the line. If it cannot be named exactly, the full text explains what is known.
    const qint64 named = verdict.otherGroups.size();
    if (verdict.rowsRemoved ? *verdict.rowsRemoved != named + 1 : verdict.otherGroupsMayBeMore)
        return {};
    if (named == 0)
        return summary;
    QStringList groups;
    for (const auto &group : verdict.otherGroups)
        groups.append(groupName(group));
    return Tr::tr("%1 Also deleted in: %2", "a result; consumer groups").arg(summary, groups.join(u", "_s));
}

} // namespace dlo::sentences
