// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "plan/planscope.h"

#include "diagnosis/cause.h"

#include <numeric>

namespace dlo {

namespace {

bool needsDecoderUse(const PlanChoices &choices)
{
    return !choices.change.isNone() && choices.changeSource != PlanChoices::ChangeSource::Plan;
}

void keepRepaired(PlanScope &scope, const PlanChoices &choices, const RepublishRules &rules,
                  const std::stop_token &stop)
{
    std::vector<quint32> repaired;
    for (quint32 row = 0; row < scope.letters.size() && !stop.stop_requested(); ++row) {
        const LetterEntry entry = scope.letters.entry(row);
        if (choices.cause && !hasCause(entry, *choices.cause, rules.decoder()))
            continue;
        ++scope.ofCause;
        const FixEffect effect = effectOfFix(choices.change, entry, rules);
        (effect == FixEffect::Repaired ? repaired : scope.leftOut).push_back(row);
        if (effect == FixEffect::StillInvalid)
            scope.stillInvalid.push_back(row);
    }
    scope.fix = choices.change;
    scope.letters = scope.letters.only(std::move(repaired));
}

//! None of the oldest overtakes a message that stays.
PlannedLetters oldestOf(const PlannedLetters &letters, size_t count, const Capabilities &can)
{
    std::vector<quint32> rows(count);
    std::iota(rows.begin(), rows.end(), listsOldestFirst(can) ? 0 : quint32(letters.size() - count));
    return letters.only(std::move(rows));
}

} // namespace

PlanScope PlanScope::of(const SavedPlan &selected, const PlanChoices &choices, const Capabilities &can,
                        const RepublishRules &rules, const std::stop_token &stop)
{
    PlanScope scope{.letters = selected.letters};
    if (choices.onlyRepaired)
        keepRepaired(scope, choices, rules, stop);
    if (choices.limit && *choices.limit < std::ssize(scope.letters))
        scope.letters = oldestOf(scope.letters, size_t(*choices.limit), can);
    if (needsDecoderUse(choices))
        scope.decoders = DecoderUse::of(scope.letters.empty() ? selected.letters : scope.letters, rules);
    scope.totals = totalsOf(scope.letters, rules, selected.whole);
    return scope;
}

bool PlanScope::holdsFor(const PlanChoices &choices) const
{
    return (!choices.onlyRepaired || fix == choices.change) && (decoders || !needsDecoderUse(choices));
}

} // namespace dlo
