// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/redriveresult.h"

#include "journal/trash/trashencryption.h"
#include "journal/journal.h"
#include "brokers/endpointoptions.h"
#include "brokers/lease.h"
#include "base/core/errorcode.h"
#include "journal/outcometable.h"

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

QString nameOf(ErrorKind kind)
{
    constexpr std::array names{"network"_L1,   "timeout"_L1,       "tls"_L1,       "auth"_L1,         "forbidden"_L1,
                               "not-found"_L1, "route-missing"_L1, "conflict"_L1,  "rate-limited"_L1, "unavailable"_L1,
                               "rejected"_L1,  "malformed"_L1,     "too-large"_L1, "cancelled"_L1};
    static_assert(names.size() == size_t(ErrorKind::Cancelled) + 1);
    return names[size_t(kind)];
}

LetterRefusal codeFor(const Verdict &verdict)
{
    if (verdict.code != VerdictCode::None || !verdict.error)
        return {verdict.code, verdict.detail};
    return {.detail = verdict.error->code.isEmpty() ? nameOf(verdict.error->kind) : verdict.error->code.text()};
}

//! What the whole run is in trouble with.
HaltReason haltFor(const Verdict &verdict)
{
    switch (verdict.code) {
    case VerdictCode::ReadOnly:
        return HaltReason::ReadOnly;
    case VerdictCode::NotConnected:
        return HaltReason::NotConnected;
    case VerdictCode::OtherAccount:
        return HaltReason::OtherAccount;
    case VerdictCode::Journal:
        return HaltReason::Journal;
    case VerdictCode::PlanFileChanged:
        return HaltReason::PlanFileChanged;
    case VerdictCode::PlanFileNotRead:
        return HaltReason::PlanFileNotRead;
    case VerdictCode::GoneMeanwhile:
        return HaltReason::SecondOperator;
    case VerdictCode::ClaimedByColleague:
        return HaltReason::ClaimedByColleague;
    case VerdictCode::TeamUnreachable:
        return HaltReason::TeamUnreachable;
    case VerdictCode::Buffered:
        return HaltReason::Buffering;
    default:
        break;
    }
    if (!verdict.error)
        return HaltReason::None;
    if (isJournalTrouble(verdict.error->code) || isTrashKeyError(*verdict.error))
        return HaltReason::Journal;
    if (isIdentityError(*verdict.error))
        return HaltReason::OtherAccount;
    if (verdict.error->code == leaseLostError().code)
        return HaltReason::LeaseLost;
    if (verdict.error->code == codeName(HaltReason::DestinationFull))
        return HaltReason::DestinationFull;
    if (verdict.error->code.text().endsWith(u"quota_exceeded")) // every further message would be refused too
        return HaltReason::RateLimited;
    switch (verdict.error->kind) {
    case ErrorKind::Auth:
        return HaltReason::Auth;
    case ErrorKind::Tls:
        return HaltReason::Tls;
    case ErrorKind::Cancelled:
        return HaltReason::NotConnected;
    case ErrorKind::RateLimited:
        return verdict.outcome == Outcome::SentNotRemoved ? HaltReason::RateLimited : HaltReason::None;
    case ErrorKind::Forbidden:
    case ErrorKind::RouteMissing: // to go on would copy the whole queue
        return verdict.outcome == Outcome::SentNotRemoved ? HaltReason::CannotRemove : HaltReason::None;
    default:
        return HaltReason::None;
    }
}

HaltReason troubleOf(const Error &error)
{
    switch (error.kind) {
    case ErrorKind::Network:
    case ErrorKind::Timeout:
        // Of a list that is too long the broker knows nothing.
        return error.code == ErrorCode::ListTooLong ? HaltReason::None : HaltReason::Network;
    case ErrorKind::RateLimited:
        return HaltReason::RateLimited;
    case ErrorKind::Unavailable:
        return HaltReason::Unavailable;
    case ErrorKind::Conflict: // passes with the visibility time-out; after a crash it is our own doing
        return error.code == ErrorCode::HeldByAnother ? HaltReason::HeldByAnother : HaltReason::None;
    default:
        return HaltReason::None;
    }
}
} // namespace

RetryDecision ruleOn(const Verdict &verdict)
{
    RetryDecision ruling{.state = statesOf(verdict.outcome).row, .why = codeFor(verdict)};
    const bool nothingHappened = verdict.outcome == Outcome::Refused || verdict.outcome == Outcome::Failed;
    if (nothingHappened && verdict.code == VerdictCode::Cancelled) {
        ruling.state = RowState::NotStarted;
        return ruling;
    }
    const bool skipped = verdict.code == VerdictCode::Busy || verdict.code == VerdictCode::Claimed
        || verdict.code == VerdictCode::Unresolved || verdict.code == VerdictCode::SideEffects;
    if (nothingHappened && skipped) {
        ruling.state = RowState::Skipped;
        return ruling;
    }
    ruling.halt = haltFor(verdict);
    if (nothingHappened && ruling.halt != HaltReason::None) {
        ruling.state = RowState::NotStarted;
        return ruling;
    }
    if (verdict.error) {
        ruling.trouble = troubleOf(*verdict.error);
        ruling.mayTryAgain = verdict.outcome == Outcome::Failed && !verdict.error->mayHaveHappened
            && ruling.trouble != HaltReason::None;
        // A broker that asks for a wait has said nothing about the message, so this was no attempt.
        if (ruling.mayTryAgain && (ruling.trouble == HaltReason::RateLimited || verdict.error->retryAfter)) {
            ruling.state = RowState::NotStarted;
            ruling.mayTryAgain = false;
        }
    }
    return ruling;
}

} // namespace dlo
