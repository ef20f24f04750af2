// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/preflight/resendcheck.h"

#include "brokers/findingtypes.h"
#include "redrive/pacing/failedcopies.h"
#include "redrive/pacing/pacerule.h"

#include <QCoreApplication>

#include <ranges>

namespace dlo {

namespace {

class ResendTr
{
    Q_DECLARE_TR_FUNCTIONS(ResendCheck)
};

//! The second is the finding of a broker whose route leads to several queues.
bool reachesOtherConsumers(const Finding &found)
{
    return (&found.type() == &finding::allGroups && found.isHarm()) || found.code() == u"other-queues";
}

bool mayResend(const RedrivePlan &plan)
{
    const RunOptions &pace = plan.pace;
    return plan.action != RedriveAction::Remove && removesLetter(plan.action, plan.removeOriginal)
        && (pace.retryFor || pace.canary || (pace.isPaced && std::ssize(plan.letters) > PaceRule::firstSize));
}

Finding::Rows failedCopiesAmong(const RedrivePlan &plan, const Finding &found)
{
    Finding::Rows rows;
    const auto isCopy = [&plan](quint32 row) { return plan.failedCopies.contains(plan.letters.key(row)); };
    if (found.rows().empty())
        std::ranges::copy_if(std::views::iota(0U, quint32(plan.letters.size())), std::back_inserter(rows), isCopy);
    else
        std::ranges::copy_if(found.rows(), std::back_inserter(rows), isCopy);
    return rows;
}

} // namespace

Findings resendFindings(const RedrivePlan &plan, const Findings &found)
{
    Findings added;
    const bool isShared = std::ranges::any_of(found, reachesOtherConsumers);
    if (mayResend(plan) && (plan.pace.retryFor || isShared || found.contains(finding::groupsUnchecked))) {
        const QString detail = isShared
            ? ResendTr::tr("One that other consumers get too is sent only once, unless they are marked as tolerating "
                           "repeats.")
            : QString();
        added.add(Finding(finding::resendLimit, 0, {QString::number(FailedCopies::mostSends)}).because(detail));
    }
    for (const Finding &shared : found) {
        if (plan.failedCopies.isEmpty() || !reachesOtherConsumers(shared))
            continue;
        if (Finding::Rows rows = failedCopiesAmong(plan, shared); !rows.empty())
            added.add(
                Finding::about(finding::repeatedCopy, std::move(rows)).concerning(shared.queue(), shared.subjects()));
    }
    return added;
}

} // namespace dlo
