// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "plan/planchoices.h"

namespace dlo {

bool listsOldestFirst(const Capabilities &can)
{
    return can.deadLetterQueues && !can.newestFirst;
}

RedriveAction preferredRedrive(const Capabilities &can)
{
    return can.can(Ability::Replay) ? RedriveAction::Replay : RedriveAction::Republish;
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
            .pace = head.pace};
}

RedriveAction PlanChoices::actionOn(const Capabilities &can) const
{
    const bool needsCopy = !change.isNone() || keepsOriginals.has_value() || copy != CopyOptions()
        || (to && !can.can(Ability::ReplayElsewhere));
    return action.value_or(needsCopy ? RedriveAction::Republish : preferredRedrive(can));
}

} // namespace dlo
