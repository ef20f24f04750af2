// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/decisions/conditions/conditionreview.h"

#include "triage/decisions/conditions/conditionmatch.h"
#include "triage/decisions/conditions/widening.h"
#include "triage/decisions/coverage.h"

#include <algorithm>

namespace dlo {

namespace {

//! The reason for a delete and the run settings can still be edited after the conditions have been shown.
Conditions continuedConditions(const Decision &decision, const Decisions &earlier)
{
    auto continued = std::ranges::find_if(earlier, std::bind_front(&Decision::doesTheSameAs, &decision));
    if (continued == earlier.end()) {
        continued = std::ranges::find_if(earlier, [&decision](const Decision &other) {
            return other.kind == decision.kind && other.claim() == decision.claim();
        });
    }
    return continued == earlier.end() ? Conditions() : continued->conditions();
}

} // namespace

ConditionReview::ConditionReview(const Decision &decision, Decisions earlier, const RepublishRules &rules,
                                 const MaskRules &masks)
    : m_earlier(std::move(earlier))
    , m_rules(rules)
    , m_fix(decision.head().change)
    , m_key(ConditionKey::load())
    , m_conditions(continuedConditions(decision, m_earlier))
    , m_tally(m_fix, rules, masks)
    , m_isNeeded(decision.hasConditions())
    , m_isDelete(decision.kind == Decision::Kind::Delete)
{
    if (!m_conditions.keyCheck.isEmpty() && m_conditions.keyCheck != m_key.check()) {
        std::erase_if(m_conditions.likenesses, std::mem_fn(&Likeness::hasHashes));
        m_conditions.keyCheck.clear();
    }
    std::erase_if(m_earlier, [&decision](const Decision &other) {
        return other.claim().isEmpty() || other.claim() == decision.claim();
    });
}

void ConditionReview::add(const LetterEntry &letter, const MessageKind &kind)
{
    if (!m_isNeeded)
        return;
    // Among those that are covered already, the new ones would seem to share nothing.
    if (const MessageValues values = MessageValues::of(letter, m_rules.decoder()).withRemoved(letter, m_fix, m_rules);
        !meetsConditions(values, m_conditions, m_key))
        m_tally.add(letter, values);
    for (const Decision &other : m_earlier) {
        if (m_isDelete && gapIn(other, kind) == CauseShare::Reason::NotReviewed
            && !m_conditions.takesOver.contains(other.claim()))
            m_conditions.takesOver += other.claim();
    }
}

Conditions ConditionReview::finish(const QStringList &removed)
{
    if (!m_isNeeded)
        return {};
    for (Likeness &added : m_tally.finish())
        widenConditions(m_conditions, std::move(added));
    m_conditions.keyCheck = ConditionKey::load().check();
    QStringList own = m_conditions.names();
    own.removeIf([&removed](const QString &name) { return !removed.contains(name); });
    m_conditions.remove(own);
    return m_conditions;
}

} // namespace dlo
