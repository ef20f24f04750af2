// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "redrive/plan/planscope.h"

#include "messages/diagnosis/cause.h"

#include <QSet>

#include <algorithm>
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
    const auto causeAt = [&](quint32 row) {
        const LetterEntry entry = scope.letters.entry(row);
        return QStringList{entry.queue(), entry.failedGroup(), causeOf(entry, rules.decoder())};
    };
    const auto entryOfCause = [&](size_t row) {
        const LetterEntry entry = stop.stop_requested() ? LetterEntry() : scope.letters.entry(row);
        return entry && (!choices.cause || hasCause(entry, *choices.cause, rules.decoder())) ? entry : LetterEntry();
    };
    std::vector<std::pair<quint32, FixEffect>> effects;
    const auto found = effectsOfFix(choices.change, scope.letters.size(), entryOfCause, rules, &scope.letters);
    for (quint32 row = 0; const auto effect : found) {
        if (effect)
            effects.emplace_back(row, *effect);
        ++row;
    }
    QSet<QStringList> repairedCauses;
    if (std::ranges::any_of(effects, [](const auto &each) { return each.second >= FixEffect::Unneeded; })) {
        for (const auto &[row, effect] : effects) {
            if (effect == FixEffect::Repaired)
                repairedCauses += causeAt(row);
        }
    }
    std::vector<quint32> kept;
    for (const auto &[row, effect] : effects) {
        const bool isOfRepairedBatch = effect >= FixEffect::Unneeded && repairedCauses.contains(causeAt(row));
        const bool goesUnchanged = isOfRepairedBatch && effect == FixEffect::Unneeded;
        (effect == FixEffect::Repaired || goesUnchanged ? kept : scope.leftOut).push_back(row);
        if (isOfRepairedBatch)
            ++(goesUnchanged ? scope.unchanged : scope.spared);
        if (effect == FixEffect::StillInvalid)
            scope.stillInvalid.push_back(row);
    }
    scope.ofCause = std::ssize(effects);
    scope.fix = choices.change;
    scope.letters = scope.letters.only(std::move(kept));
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
