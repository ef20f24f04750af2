// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/plan/planchoices.h"

#include <algorithm>

namespace dlo {

bool listsOldestFirst(const Capabilities &can)
{
    return can.deadLetterQueues && !can.newestFirst;
}

RedriveAction preferredRedrive(const Capabilities &can)
{
    return can.can(Ability::Replay) ? RedriveAction::Replay : RedriveAction::Republish;
}

RunOptions strictestOf(RunOptions one, const RunOptions &other)
{
    one.concurrency = std::min(one.concurrency, other.concurrency);
    one.isAutomatic &= other.isAutomatic;
    if (other.perSecond)
        one.perSecond = std::min(one.perSecond.value_or(*other.perSecond), *other.perSecond);
    one.keepOrder |= other.keepOrder;
    one.stopPartition |= other.stopPartition;
    one.attempts = std::min(one.attempts, other.attempts);
    if (const auto &limit = other.failureLimit) {
        const FailureLimit own = one.failureLimit.value_or(*limit);
        one.failureLimit = FailureLimit{std::min(own.share, limit->share), std::min(own.among, limit->among)};
    }
    if (const auto &canary = other.canary) {
        const Canary own = one.canary.value_or(*canary);
        one.canary = Canary{std::min(own.letters, canary->letters), std::max(own.wait, canary->wait)};
    }
    one.isPaced |= other.isPaced;
    one.retryFor = std::max(one.retryFor, other.retryFor);
    return one;
}

PlanChoices PlanChoices::of(const PlanHead &head)
{
    return {.action = head.action,
            .name = head.name,
            .reason = head.reason,
            .change = head.change,
            .changeSource = ChangeSource::Plan,
            .to = head.to,
            .keepsOriginals = !head.removeOriginal,
            .overrides = head.overrides,
            .copy = head.copy,
            .pace = head.pace,
            .parts = head.parts,
            .followsDecisions = head.followsDecisions};
}

RedriveAction PlanChoices::actionOn(const Capabilities &can) const
{
    const bool needsCopy = !change.isNone() || keepsOriginals.has_value() || copy != CopyOptions()
        || (to && !can.can(Ability::ReplayElsewhere));
    return action.value_or(needsCopy ? RedriveAction::Republish : preferredRedrive(can));
}

} // namespace dlo
