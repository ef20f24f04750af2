// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/planscope.h"

#include "plan/changescope.h"
#include "redrive/fidelity.h"
#include <QtConcurrentRun>

namespace dlo {

PlanScope scopeOf(const PlannedLetters &candidates, const std::optional<Change> &fix, RedriveAction action,
                  const Capabilities &can, const RepublishRules &rules, const std::vector<Queue> &queues,
                  const std::optional<Destination> &to, const RedrivePlan::LetterFor &whole)
{
    PlanScope scope{.letters = candidates, .pace = defaultPace(action, can, candidates, queues, to)};
    if (fix) {
        std::vector<quint32> matching;
        for (quint32 row = 0; row < candidates.size(); ++row)
            (effectOfFix(*fix, LetterEntry::of(candidates[row]), rules) == FixEffect::Repaired ? matching
                                                                                               : scope.leftAloneRows)
                .push_back(row);
        scope.letters = candidates.only(std::move(matching));
        scope.leftAlone = candidates.only(scope.leftAloneRows);
    }
    const auto unlike = QtConcurrent::run(unlikeInFidelity, scope.letters, can.headers);
    if (action == RedriveAction::Republish || action == RedriveAction::Push)
        scope.decoders = DecoderUse::of(candidates, rules);
    scope.totals = totalsOf(scope.letters, rules, whole);
    scope.unlike = unlike.result();
    return scope;
}

} // namespace dlo
