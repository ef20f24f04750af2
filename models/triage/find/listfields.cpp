// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/find/listfields.h"

#include "messages/search/fieldproposal.h"

#include <algorithm>
#include <map>
#include <ranges>

namespace dlo {

ListFields::ListFields(const MergeInput &input, const std::vector<FindHits> &messages)
    : m_query(input.query)
{
    if (m_query.field()) {
        m_chosen = m_query.field()->text();
        return;
    }
    tally(input, messages);
    m_isProposed = input.field.isEmpty();
    m_chosen = m_isProposed ? propose() : input.field;
    if (m_isProposed && m_query.isFieldNamed() && fieldSubject(m_chosen) != fieldSubject(m_query.header()))
        m_chosen = m_query.header();
    const auto same
        = std::ranges::find(m_choices, keyOf(m_chosen), [this](const FindField &each) { return keyOf(each.path); });
    if (!m_chosen.isEmpty() && same != m_choices.end())
        m_chosen = same->path;
}

QString ListFields::keyOf(const QString &field) const
{
    const auto known = m_keys.constFind(field);
    return known != m_keys.cend() ? *known : *m_keys.insert(field, fieldKey(field));
}

//! A message that is named by /orderId is not the order in its /replaces/orderId.
bool ListFields::refersToOtherMessage(const FindHit &hit, const FieldMatch &match) const
{
    return hit.name.field.startsWith(u'/') && match.field.count(u'/') > hit.name.field.count(u'/')
        && keyOf(hit.name.field) == keyOf(match.field);
}

bool ListFields::counts(const FindHit &hit, const FieldMatch &match) const
{
    if (match.isNear)
        return false;
    if (m_query.field())
        return true;
    if (m_isProposed && !m_query.needsField(match.value))
        return hit.name.field.isEmpty() || !isChosen(hit.name.field)
            || !(isReferenceBeside(match.field, hit.name.field) || refersToOtherMessage(hit, match));
    if (m_chosen.isEmpty() || refersToOtherMessage(hit, match))
        return false;
    return isChosen(match.field) || (m_isProposed && matchesSameSubject(hit, match, m_chosen));
}

void ListFields::tally(const MergeInput &input, const std::vector<FindHits> &messages)
{
    struct Tally
    {
        QSet<qsizetype> values;
        std::map<QString, qsizetype> spellings;
    };
    std::map<QString, Tally> tallies;
    for (const QString &field : input.headerFields)
        tallies[keyOf(field)].spellings.emplace(field, 0);
    for (const auto &hit : messages | std::views::join) {
        m_identifyingKeys.insert(keyOf(hit->name.field));
        for (const FieldMatch &match : hit->matches) {
            if (match.isNear || refersToOtherMessage(*hit, match))
                continue;
            Tally &each = tallies[keyOf(match.field)];
            each.values.insert(match.value);
            ++each.spellings[match.field];
        }
    }
    for (const Tally &each : tallies | std::views::values) {
        const auto usual
            = std::ranges::max_element(each.spellings, {}, [](const auto &spelling) { return spelling.second; });
        m_choices.push_back({usual->first, each.values.size()});
    }
    std::ranges::stable_sort(m_choices, std::greater(), &FindField::values);
}

//! The values in a queue's identifying field count double, because other numeric IDs may equal them by chance.
QString ListFields::propose() const
{
    std::vector<FieldTally> tallies;
    tallies.reserve(m_choices.size());
    for (const FindField &each : m_choices)
        tallies.push_back({each.path, each.values * (m_identifyingKeys.contains(keyOf(each.path)) ? 2 : 1)});
    return proposeField(m_query.header(), tallies);
}

bool isReferenceBeside(const QString &field, const QString &ownField)
{
    return field.startsWith(u'/') && fieldSubject(field) != fieldSubject(ownField);
}

bool matchesSameSubject(const FindHit &hit, const FieldMatch &match, const QString &field)
{
    const QString subject = fieldSubject(field);
    if (subject.isEmpty() || fieldSubject(match.field) != subject)
        return false;
    return hit.name.field == match.field || (isIdentifierName(match.field) && fieldSubject(hit.name.field) != subject);
}

} // namespace dlo
