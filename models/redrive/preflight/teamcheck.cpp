// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/teamcheck.h"

#include "base/core/job.h"
#include "brokers/findingtypes.h"
#include "redrive/team/teamclaims.h"
#include "messages/diagnosis/cause.h"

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
        co_return findings().add(Finding(finding::teamUnreachable)
                                     .because(claims.error().serverText.endsWith(u'.')
                                                  ? claims.error().serverText
                                                  : QString(claims.error().serverText + u'.')));
    for (const ColleagueClaim &claim : *claims) {
        Finding::Rows rows;
        for (const ClaimKey &key : claim.keys)
            std::ranges::copy(rowsByKey.value(key), std::back_inserter(rows));
        findings().addRows(claim.isUnfinished ? finding::colleagueUnfinished : finding::colleagueSending, rows,
                           {claim.who, claim.computer});
    }
    if (guard)
        co_await findWaitingRuns(guard->colleagueRuns());
}

//! A run that is not sending holds no claims, so only its causes are known.
QCoro::Task<> TeamCheck::findWaitingRuns(std::vector<RunProgress> runs)
{
    std::erase_if(runs, [this](const RunProgress &run) {
        return run.broker != context().origin.broker || run.state == RunProgress::State::Running;
    });
    if (runs.empty() || plan().action == RedriveAction::Push)
        co_return;
    const auto sort = [this, decoder = MessageDecoder::of(context().broker)] {
        QHash<RunProgress::Place, Finding::Rows> found;
        for (const auto row : m_rows) {
            const LetterEntry message = plan().letters.entry(row);
            found[{message.queue(), causeOf(message, decoder)}].push_back(row);
        }
        return found;
    };
    const auto rowsByCause = co_await onWorker(sort);
    for (const RunProgress &run : runs) {
        Finding::Rows rows;
        for (const auto &[place, ofCause] : rowsByCause.asKeyValueRange()) {
            if (run.countOf(place.first, place.second) > 0)
                std::ranges::copy(ofCause, std::back_inserter(rows));
        }
        std::ranges::sort(rows);
        findings().addRows(finding::colleagueWaiting, rows, {run.who, run.computer});
    }
}

} // namespace dlo
