// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/send/action.h"

#include "journal/redriveresult.h"
#include "redrive/outcomes.h"
#include "journal/outcometable.h"
#include "redrive/send/sendcontext.h"

namespace dlo {

namespace {

//! The run pauses at such a message, so the journal must not record it as refused for good.
bool isLeftForResume(const Verdict &verdict)
{
    const RowState state = ruleOn(verdict).state;
    return state == RowState::NotStarted
        || (state == RowState::Refused && verdict.error && isHeldByConsumer(*verdict.error));
}

QString noteOf(const Verdict &verdict)
{
    if (verdict.code != VerdictCode::None)
        return codeName(verdict);
    if (verdict.action == RedriveAction::Purge && verdict.rowsRemoved)
        return QString::number(*verdict.rowsRemoved);
    if (!verdict.error)
        return {};
    return verdict.error->serverText.isEmpty() ? verdict.error->code.text() : verdict.error->serverText;
}

} // namespace

bool mayHaveHiddenCopy(const JournalEntry &entry)
{
    const VerdictCode code = verdictCodeOf(entry.note);
    return code == VerdictCode::Buffered || code == VerdictCode::OtherTransaction;
}

bool isOutage(const Error &error)
{
    return (isLinkError(error) && error.code != ErrorCode::ListTooLong) || isIdentityError(error);
}

bool isHeldByConsumer(const Error &error)
{
    return error.code == QLatin1StringView("reading-competes-with-consumers");
}

VerdictCode Action::stopReason() const
{
    return isInterrupted() ? VerdictCode::Cancelled : context->stopReason();
}

EntryUpdate Action::acceptedUpdate()
{
    entry.newMessageId = verdict.newMessageId;
    return {.id = entry.id, .step = Step::Removing, .sent = {{}, entry.newMessageId}};
}

EntryUpdate Action::finalUpdate() const
{
    // A resumed run retries Failed entries, so a refusal that halts the whole run is stored as one.
    const bool isPutBack = isCancelled || (entry.run != 0 && !isRecovery && isLeftForResume(verdict));
    // Recovery must know that a missing original is explained by our own acknowledgement.
    const bool mayBeAcknowledged = verdict.outcome == Outcome::SentNotRemoved
        && verdict.settlement == Settlement::Acknowledge
        && (entry.step == Step::Removing || (verdict.error && verdict.error->mayHaveHappened));
    const Step step = mayBeAcknowledged ? Step::Removing : statesOf(verdict.outcome).step;
    const bool hasNewId = verdict.newTransactionId != entry.newTransactionId;
    return {.id = entry.id,
            .step = isPutBack ? Step::Failed : step,
            .note = step == Step::Unknown && mayHaveHiddenCopy(entry) ? entry.note : noteOf(verdict),
            .releases = true,
            .sent = {hasNewId ? verdict.newTransactionId : QString(),
                     verdict.newMessageId == entry.newMessageId ? QString() : verdict.newMessageId}};
}

void Action::conclude(Outcome outcome, VerdictCode code, const std::optional<Error> &error)
{
    verdict.outcome = outcome;
    if (code != VerdictCode::None)
        verdict.code = code;
    if (error)
        verdict.error = error;
    stage = entry.id == 0 ? Stage::Finished : Stage::Concluded;
    const RetryDecision decision = ruleOn(verdict);
    if (decision.mayTryAgain || decision.halt != HaltReason::None || isLeftForResume(verdict)
        || outcome == Outcome::Unknown || verdict.code == VerdictCode::Busy)
        interruptLane();
}

void Action::conclude(const Error &error)
{
    if (error.code == ErrorCode::Withdrawn)
        return cancel(VerdictCode::Cancelled);
    conclude(outcomeOf(error), {}, error);
}

void Action::cancel(VerdictCode reason)
{
    if (isRecovery) // the earlier attempt is as unknown as before
        return conclude(Outcome::Unknown, reason);
    isCancelled = true;
    conclude(Outcome::Refused, reason, Error{.kind = ErrorKind::Cancelled, .code = codeName(reason)});
}

void Action::abort(const Error &error)
{
    if (stage == Stage::Concluded && isCancelled && isIntentJournalled) {
        Error unknown = error; // the next start will find it as Sending
        unknown.mayHaveHappened = true;
        verdict = notBegun(verdict, unknown);
    } else if (stage == Stage::Concluded) {
        verdict.code = verdict.code == VerdictCode::None ? VerdictCode::Journal : verdict.code;
    } else if (stage == Stage::Accepted || isRecovery) {
        conclude(stage == Stage::Accepted ? Outcome::SentNotRemoved : Outcome::Unknown, VerdictCode::Journal, error);
    } else {
        verdict = notBegun(verdict, error);
        conclude(verdict.outcome);
    }
    stage = Stage::Finished;
}

void Action::interruptLane() const
{
    if (isLaneInterrupted)
        *isLaneInterrupted = true;
}

} // namespace dlo
