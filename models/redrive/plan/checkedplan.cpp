// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/plan/checkedplan.h"

#include "redrive/preflight/plancheck.h"

namespace dlo {

SavedPlan planAfter(const PlanCheck &check, SavedPlan plan)
{
    plan.letters = check.letters();
    plan.unverifiable = check.report().unverifiable;
    return plan;
}

RunKeeper::Rest restAfter(const PlanCheck &check, RunKeeper::Rest rest)
{
    rest.plan = planAfter(check, std::move(rest.plan));
    rest.before.set(RowState::NotStarted, check.leftOutCount());
    return rest;
}

SavedPlan storedAfter(const PlanCheck &check, SavedPlan plan, const Capabilities &can)
{
    QSet<quint32> unseen;
    for (const Finding &harm : check.leftOut()) {
        if (harm.type().needsList && can.reading != ReadEffect::None)
            unseen.unite({harm.rows().begin(), harm.rows().end()});
    }
    if (!unseen.isEmpty())
        plan.letters = plan.letters.without(unseen);
    return plan;
}

} // namespace dlo
