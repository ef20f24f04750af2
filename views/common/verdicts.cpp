// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/sentences.h"

#include "redrive/journal.h"
#include "views/common/headersentences.h"
#include "views/common/verdictparts.h"
#include "views/common/visibletext.h"
#include "views/common/sentencescontext.h"
#include "views/common/preflightsentences.h"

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
        return Tr::tr("Refresh and look, then say under “Unfinished actions” how it ended.");
    return verdict.newTransactionId.isEmpty()
        ? Tr::tr("Look for the message in %1, then say under “Unfinished actions” whether it arrived.")
              .arg(placeOf(verdict))
        : Tr::tr("Look for the transaction id %2 in %1, then say under “Unfinished actions” whether it arrived.")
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
        return Message{Tr::tr("Nothing was done: this connection is read-only."),
                       Tr::tr("Unlock it, then do it again.")};
    if (code == VerdictCode::NotConnected)
        return Message{Tr::tr("Nothing was done: there is no connection to the broker."),
                       Tr::tr("Connect again, then look at the dead letter once more.")};
    if (code == VerdictCode::NotPermitted)
        return Message{Tr::tr("Nothing was done: this broker or this credential does not allow it."), {}};
    if (code == VerdictCode::OtherBroker)
        return Message{Tr::tr("Nothing was done: that action was begun at another broker."),
                       Tr::tr("Open a connection to that broker and find out there.")};
    if (code == VerdictCode::NoDestination)
        return Message{Tr::tr("Nothing was sent: no queue was named to send it to."), Tr::tr("Name a queue.")};
    if (code == VerdictCode::NoSource)
        return Message{Tr::tr("Nothing was sent: the broker does not tell which queue it came from."),
                       Tr::tr("Name a queue.")};
    if (code == VerdictCode::Settled)
        return Message{Tr::tr("Nothing was done: that action has been settled meanwhile, nothing of it is open."), {}};
    if (code == VerdictCode::SentBefore)
        return Message{Tr::tr("Nothing was sent: the journal knows that this message was sent before, for this or "
                              "another consumer group. Sending it "
                              "again makes a second copy."),
                       Tr::tr("If you do want a second copy, send it again knowingly.")};
    if (code == VerdictCode::Busy)
        return Message{Tr::tr("Nothing was sent: an action on this dead letter is already under way."), {}};
    if (code == VerdictCode::Claimed)
        return Message{Tr::tr("Nothing was sent: another window is working on this dead letter."),
                       Tr::tr("Wait until that is done, then refresh.")};
    if (code == VerdictCode::Unresolved)
        return Message{Tr::tr("Nothing was sent: an earlier action on this dead letter has an unknown outcome."),
                       Tr::tr("Find out first what happened.")};
    if (code == VerdictCode::ReceivingMovesLetters)
        return Message{Tr::tr("Nothing was sent. %1").arg(whyNot(Reason::ReceivingMovesLetters)), {}};
    if (code == VerdictCode::NotAddressable)
        return Message{Tr::tr("Nothing was sent. %1").arg(whyNot(Reason::CannotBeAddressed)), {}};
    return std::nullopt;
}

Message refused(const Verdict &verdict)
{
    if (const auto known = refusedHere(verdict.code))
        return *known;
    if (const auto why = ofRefusal({verdict.code}); !why.isEmpty())
        return {Tr::tr("Nothing was done. %1").arg(why), {}};
    if (verdict.code == VerdictCode::Journal && (!verdict.error || isJournalTrouble(verdict.error->code)))
        return {Tr::tr("Nothing was sent: the journal cannot be used."),
                verdict.error && canBeKeptAside(*verdict.error)
                    ? Tr::tr("Do what the message at the top of the window says of the journal.")
                    : Tr::tr("Check the free space and the rights of the program's data folder.")};
    if (verdict.code == VerdictCode::BrokerRule && headerrules::isProblem(verdict.detail))
        return {Tr::tr("Nothing was sent, because of a header. %1").arg(headerProblem(verdict.detail)),
                Tr::tr("Correct the headers, then send it again.")};
    if (verdict.code == VerdictCode::BrokerRule)
        return {Tr::tr("Nothing was sent. %1").arg(refusal({verdict.detail, 0})), {}};
    return {Tr::tr("Refused, nothing happened.%1").arg(because(verdict)), adviceOf(verdict)};
}

Message failed(const Verdict &verdict)
{
    if (verdict.code == VerdictCode::StillThere)
        return {Tr::tr("The dead letter is still in the list, so the replay did not take place."),
                Tr::tr("It is safe to try again.")};
    if (verdict.code == VerdictCode::SettledByHand)
        return {verdict.action == RedriveAction::Remove
                    ? Tr::tr("Noted in the journal, as you said: the dead letter was not deleted.")
                    : Tr::tr("Noted in the journal, as you said: the message did not arrive."),
                Tr::tr("It can be tried again.")};
    if (verdict.code == VerdictCode::NotAddressable)
        return {Tr::tr("The dead letter is still in the list and cannot be removed from here. %1")
                    .arg(whyNot(Reason::CannotBeAddressed)),
                {}};
    if (verdict.code == VerdictCode::NotConnected)
        return {Tr::tr("The connection was closed before anything was sent."), Tr::tr("It is safe to try again.")};
    if (verdict.code == VerdictCode::ReadOnly)
        return {Tr::tr("The connection was locked before anything was sent."), Tr::tr("Unlock it and try again.")};
    return {Tr::tr("It did not work, and nothing happened: the dead letter was left alone.%1").arg(because(verdict)),
            verdict.error && verdict.error->code == "not-reached"_L1 ? ofError(*verdict.error).next
                                                                     : Tr::tr("It is safe to try again.")};
}

Message duplicate(const Verdict &verdict)
{
    const auto place = placeOf(verdict);
    const auto id = verdict.newTransactionId.isEmpty()
        ? QString()
        : Tr::tr(" (transaction id %1)").arg(visible(verdict.newTransactionId));
    const auto next = Tr::tr("Look at the message there. If it is as you want it, delete the dead letter.");
    if (verdict.code == VerdictCode::SentWithOther)
        return {Tr::tr("Its message is sent once in this run, for another consumer group's dead letter. It is removed "
                       "together with that one."),
                {}};
    // That id is made by a broker of the row, whoever asks for the replay.
    if (verdict.action == RedriveAction::Replay)
        return {Tr::tr("%1 already holds the message of this replay%2, from an earlier attempt or somebody else's. No "
                       "second copy was made, and the dead letter was left alone.")
                    .arg(place, id),
                next};
    return {
        Tr::tr("%1 holds this message once%2. This dead letter was not sent before, as the journal has it: another "
               "consumer group's of the same message was, somebody else sent the same repair, or a proxy repeated the "
               "request. No second copy was made, and the dead letter was left alone.")
            .arg(place, id),
        next};
}

Message sentNotRemoved(const Verdict &verdict)
{
    const auto finish = Tr::tr("Finish the removal; do not send it again.");
    const auto place = placeOf(verdict);
    const auto &code = verdict.code;
    const bool ofJournal = !verdict.error || isJournalTrouble(verdict.error->code);
    if (verdict.error && verdict.error->mayHaveHappened)
        return {Tr::tr("The message was sent to %1. Whether the dead letter was removed is not known.%2")
                    .arg(place, because(verdict)),
                finish};
    if (code == VerdictCode::Journal && ofJournal && verdict.action == RedriveAction::Republish)
        return {Tr::tr("The message was sent to %1. The journal could not be written, so the removal of the dead "
                       "letter was not begun.")
                    .arg(place),
                Tr::tr("Check the free space and the rights of the program's data folder, then finish the removal; do "
                       "not send it again.")};
    if (code == VerdictCode::NotConnected)
        return {Tr::tr("The message was sent to %1. The connection was closed before the dead letter was removed.")
                    .arg(place),
                finish};
    if (code == VerdictCode::NotAddressable)
        return {Tr::tr("The message was sent to %1. The dead letter cannot be removed from here. %2")
                    .arg(place, whyNot(Reason::CannotBeAddressed)),
                Tr::tr("Do not send it again. Settle it under “Unfinished actions” once it has been dealt with.")};
    if (code == VerdictCode::SettledByHand)
        return {Tr::tr("Noted in the journal, as you said: the message arrived in %1. The dead letter has not been "
                       "removed yet.")
                    .arg(place),
                finish};
    if (code == VerdictCode::AlreadyThere)
        return {Tr::tr("The message was there already from an earlier attempt; no second copy was made. The dead "
                       "letter was not removed.%1")
                    .arg(because(verdict)),
                finish};
    if (code == VerdictCode::SentNow)
        return {Tr::tr("The first attempt had not been stored, so the message was sent to %1 now. The dead letter was "
                       "not removed.%2")
                    .arg(place, because(verdict)),
                finish};
    if (code == VerdictCode::GoneMeanwhile)
        return goneMeanwhile(verdict);
    if (code == VerdictCode::GoneUnproven)
        return goneUnproven(verdict);
    return {Tr::tr("The message was sent to %1, but the dead letter was not removed.%2").arg(place, because(verdict)),
            finish};
}

//! What resolve() learnt and still does not know.
std::optional<Message> stillUnknown(const Verdict &verdict)
{
    const auto &code = verdict.code;
    const auto look = lookThere(verdict);
    if (code == VerdictCode::Buffered)
        return Message{Tr::tr("The broker took the message into a buffer and has not stored it yet: it may never "
                              "arrive. The dead letter was left alone."),
                       Tr::tr("Find out what happened before you send it again.")};
    if (code == VerdictCode::StillThere)
        return Message{Tr::tr("The dead letter is still in the list. On this broker that does not tell whether a copy "
                              "was sent."),
                       look};
    if (code == VerdictCode::JournalBehind)
        return Message{Tr::tr("Nothing was sent, but that could not be written to the journal, which counts this "
                              "action as unknown."),
                       Tr::tr("Check the free space and the rights of the program's data folder, then find out under "
                              "“Unfinished actions”.")};
    if (code == VerdictCode::TooEarly)
        return Message{Tr::tr("The dead letter is still in the list, but the replay was begun so short ago that it may "
                              "yet take place."),
                       Tr::tr("Wait a moment and find out again.")};
    if (code == VerdictCode::ReadOnly)
        return Message{Tr::tr("The connection was locked before it was found out what happened. Nothing was sent."),
                       Tr::tr("Unlock it and find out then.")};
    if (code == VerdictCode::RowGone)
        return Message{Tr::tr("The dead letter is no longer in the list: somebody removed or replayed it. Whether the "
                              "message of this action arrived is not known, and it was not sent again."),
                       look};
    if (code == VerdictCode::TooLate)
        return Message{Tr::tr("To find out, the same message would have to be sent again under the same id. The broker "
                              "may not know that id any more, or keeps no ids, so that a second copy could result. "
                              "Nothing was sent."),
                       look};
    if (code == VerdictCode::PayloadNotKept)
        return Message{Tr::tr("The payload of this action was encrypted and is not kept, so the same message cannot "
                              "be sent again to find out. Nothing was sent."),
                       look};
    if (code == VerdictCode::OtherTransaction)
        return Message{Tr::tr("The broker answered for another transaction id than the one that was sent, so it is "
                              "not known whether the message was stored."),
                       look};
    if (code == VerdictCode::NotConnected)
        return Message{Tr::tr("The connection was closed before it was found out what happened."),
                       Tr::tr("Connect again and find out then.")};
    if (code == VerdictCode::GoneMeanwhile)
        return goneMeanwhile(verdict);
    if (code == VerdictCode::GoneUnproven)
        return goneUnproven(verdict);
    return std::nullopt;
}

Message unknown(const Verdict &verdict)
{
    if (const auto known = stillUnknown(verdict))
        return *known;
    if (verdict.action == RedriveAction::Remove)
        return {Tr::tr("It is not known whether the dead letter was deleted.") + because(verdict),
                Tr::tr("Find out what happened before you do anything else with it.")};
    return {Tr::tr("It is not known whether the message was sent.") + because(verdict),
            Tr::tr("Find out what happened before you send it again.")};
}

Message ofOutcome(const Verdict &verdict)
{
    if (verdict.action == RedriveAction::Purge)
        return ofPurge(verdict);
    if (verdict.action == RedriveAction::MoveAll)
        return ofMoveAll(verdict);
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
        message.what = Tr::tr("%1 The journal could not be written and still counts this action as unfinished.")
                           .arg(message.what);
    return message;
}

} // namespace dlo::sentences
