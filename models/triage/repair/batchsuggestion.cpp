// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/repair/batchsuggestion.h"

#include <algorithm>

namespace dlo {

namespace {

bool haveSameFaults(const Culprit &one, const Culprit &other)
{
    const auto ruleOf = [](const PayloadFault &fault) { return std::pair(fault.field, fault.violation.rule); };
    return std::ranges::equal(one.diagnosis.faults, other.diagnosis.faults, {}, ruleOf, ruleOf);
}

//! Those whose fault is only in other fields have valid values, which say nothing about the fix.
QByteArrayList payloadsLike(const Culprit &culprit, const std::vector<Culprit> &all)
{
    QByteArrayList payloads;
    for (const Culprit &other : all) {
        const auto isShared = [&other](const PayloadFault &fault) {
            return std::ranges::contains(other.diagnosis.faults, fault.field, &PayloadFault::field);
        };
        if (other.diagnosis.faults.empty() || std::ranges::any_of(culprit.diagnosis.faults, isShared))
            payloads += other.text;
    }
    return payloads;
}

//! What each reading makes of the payloads that it is meant for.
using WantedResults = std::vector<std::pair<QByteArray, QList<std::optional<QByteArray>>>>;

bool givesOnly(const Readings &readings, const WantedResults &wanted)
{
    return std::ranges::all_of(wanted, [&readings](const auto &each) {
        return std::ranges::all_of(
            readings, [&each](const FixSteps &steps) { return each.second.contains(resultOf(steps, each.first)); });
    });
}

} // namespace

std::optional<Suggestion> suggestFixForAll(const std::vector<Culprit> &culprits, const Expectations &expected)
{
    constexpr size_t mostKinds = 20;
    std::vector<std::vector<const Culprit *>> kinds;
    for (const Culprit &culprit : culprits) {
        const auto kind
            = std::ranges::find_if(kinds, [&](const auto &each) { return haveSameFaults(*each.front(), culprit); });
        if (kind != kinds.end())
            kind->push_back(&culprit);
        else if (kinds.size() < mostKinds)
            kinds.push_back({&culprit});
    }
    std::optional<Suggestion> all;
    WantedResults wanted;
    for (const auto &kind : kinds) {
        const Culprit &first = *kind.front();
        auto own = suggestFix(first.text, first.diagnosis, payloadsLike(first, culprits), expected);
        if (kinds.size() == 1 || (own && own->isInsideQuotes && !all))
            return own;
        if (!own || own->isInsideQuotes)
            continue;
        WantedResults withOwn = wanted;
        for (const Culprit *culprit : kind) {
            auto &results = withOwn.emplace_back(culprit->text, QList<std::optional<QByteArray>>()).second;
            for (const FixSteps &steps : own->readings)
                results.append(resultOf(steps, culprit->text));
        }
        if (all) {
            own->readings = combined(all->readings, own->readings);
            if (own->readings.empty() || !givesOnly(own->readings, withOwn))
                continue;
            own->evidence = all->evidence;
            own->needsAnswer |= all->needsAnswer;
        }
        all = std::move(own);
        wanted = std::move(withOwn);
    }
    return all;
}

} // namespace dlo
