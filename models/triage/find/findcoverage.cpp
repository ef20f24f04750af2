// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/find/findcoverage.h"

#include "base/core/enumcodes.h"

#include <algorithm>
#include <array>

namespace dlo {

bool FindGap::canRetry() const
{
    return needsRenewal() || (error && error->deliveriesLeft)
        || std::ranges::contains(std::array{Reason::NeedsSignIn, Reason::Failed, Reason::Cancelled, Reason::Unseen,
                                            Reason::HistoryFailed, Reason::HistoryLocked},
                                 reason);
}

bool FindCoverage::isComplete() const
{
    return !isRunning && std::ranges::all_of(gaps, &FindGap::isNote);
}

bool FindCoverage::needsConfirmation() const
{
    return std::ranges::any_of(gaps, &FindGap::needsConfirmation);
}

bool FindCoverage::canRetry() const
{
    return std::ranges::any_of(gaps, &FindGap::canRetry);
}

QStringList FindCoverage::connectionsWith(FindGap::Reason reason) const
{
    QStringList ids;
    for (const FindGap &gap : gaps) {
        if (gap.reason == reason && !gap.connection.isEmpty() && !ids.contains(gap.connection))
            ids += gap.connection;
    }
    return ids;
}

QString codeName(FindGap::Reason reason)
{
    return enumCodes<FindGap::Reason>().at(qsizetype(reason));
}

FindGap::Reason gapReasonOf(const Error &error)
{
    if (isReadRisk(error))
        return FindGap::Reason::ReadRisk;
    if (error.kind == ErrorKind::Auth || error.code == ErrorCode::SignInRequired)
        return FindGap::Reason::NeedsSignIn;
    return error.kind == ErrorKind::Forbidden ? FindGap::Reason::Denied : FindGap::Reason::Failed;
}

} // namespace dlo
