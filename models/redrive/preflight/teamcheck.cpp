// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/teamcheck.h"

#include "base/core/job.h"
#include "brokers/findingtypes.h"
#include "redrive/team/teamclaims.h"

namespace dlo {

QCoro::Task<> TeamCheck::finish()
{
    const QPointer guard = TeamGuard::of(context().journal, context().origin.broker);
    if (!guard || m_rows.empty())
        co_return;
    const auto rowsByKey = co_await onWorker([this] {
        const bool isWhole = TeamClaims::claimsQueues(can(), plan().letters.size());
        QHash<ClaimKey, Finding::Rows> found;
        for (const auto row : m_rows)
            found[TeamClaims::keyOf(plan().letters.key(row), isWhole)].push_back(row);
        return found;
    });
    if (!guard)
        co_return;
    const TeamGuard::Request request{.broker = context().origin.broker, .keys = rowsByKey.keys()};
    const auto claims = co_await guard->claim(request);
    if (!claims)
        co_return findings().add(Finding(finding::teamUnreachable).because(claims.error().serverText));
    for (const ColleagueClaim &claim : *claims) {
        Finding::Rows rows;
        for (const ClaimKey &key : claim.keys)
            std::ranges::copy(rowsByKey.value(key), std::back_inserter(rows));
        findings().addRows(claim.isUnfinished ? finding::colleagueUnfinished : finding::colleagueSending, rows,
                           {claim.who, claim.computer});
    }
}

} // namespace dlo
