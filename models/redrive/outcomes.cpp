// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/outcomes.h"

#include "brokers/lease.h"
#include "journal/journal.h"

namespace dlo {

Outcome outcomeOf(const Error &error)
{
    if (error.mayHaveHappened)
        return Outcome::Unknown;
    switch (error.kind) {
    case ErrorKind::Conflict:
        return error.code == leaseLostError().code ? Outcome::Failed : Outcome::Refused;
    case ErrorKind::Auth:
    case ErrorKind::Forbidden:
    case ErrorKind::NotFound:
    case ErrorKind::RouteMissing:
    case ErrorKind::Rejected:
    case ErrorKind::TooLarge:
        return Outcome::Refused;
    case ErrorKind::Network:
    case ErrorKind::Timeout:
    case ErrorKind::Tls:
    case ErrorKind::RateLimited:
    case ErrorKind::Unavailable:
    case ErrorKind::Malformed:
    case ErrorKind::Cancelled:
        break;
    }
    return Outcome::Failed;
}

VerdictCode codeOf(const Error &error)
{
    return isJournalTrouble(error.code) ? VerdictCode::Journal : verdictCodeOf(error.code.text());
}

Verdict notBegun(Verdict verdict, const Error &error)
{
    // With mayHaveHappened nothing was sent either, but the journal has it as begun and cannot be corrected.
    const VerdictCode code = error.mayHaveHappened ? VerdictCode::JournalBehind : codeOf(error);
    verdict.outcome = error.mayHaveHappened ? Outcome::Unknown : Outcome::Refused;
    verdict.code = code == VerdictCode::Claimed ? VerdictCode::Busy : code;
    verdict.error = error;
    return verdict;
}

} // namespace dlo
