// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/find/hitlimit.h"

#include "messages/search/fieldproposal.h"

#include <algorithm>
#include <ranges>

namespace dlo {

HitLimit::HitLimit(FindQuery query, qsizetype maxPartialMatches)
    : m_query(std::move(query))
    , m_maxPartialMatches(maxPartialMatches)
{ }

HitLimit::Allowance &HitLimit::allowanceFor(const FieldMatch &match)
{
    const bool isPerField = !match.isNear && m_query.needsField(match.value);
    const std::pair key(isPerField ? match.field : QString(), match.isNear ? MatchRank::Part : match.rank);
    if (const auto known = m_allowances.find(key); known != m_allowances.end())
        return *known;
    bool isWanted = match.isExact || m_query.isList();
    if (isPerField)
        isWanted = !proposeField(m_query.header(), {{match.field, 1}}).isEmpty();
    return *m_allowances.insert(key, {.left = isWanted ? maxExactMatches : m_maxPartialMatches});
}

bool HitLimit::checkRoom(const std::vector<FieldMatch> &matches, const void *reader)
{
    auto needed = matches | std::views::filter([&counts = m_nearCounts[reader]](const FieldMatch &match) {
                      return !match.isNear || counts.value({match.value, match.rank}) < maxNearMatches;
                  });
    if (std::ranges::any_of(needed, [this](const FieldMatch &match) { return allowanceFor(match).left > 0; }))
        return true;
    for (const FieldMatch &match : needed)
        allowanceFor(match).wasExceeded = true;
    return false;
}

bool HitLimit::hasRoomFor(const std::vector<FieldMatch> &matches, const void *reader)
{
    const QMutexLocker lock(&m_mutex);
    return checkRoom(matches, reader);
}

bool HitLimit::take(const std::vector<FieldMatch> &matches, const void *reader)
{
    const QMutexLocker lock(&m_mutex);
    if (!checkRoom(matches, reader))
        return false;
    for (const FieldMatch &match : matches) {
        if (match.isNear && ++m_nearCounts[reader][{match.value, match.rank}] > maxNearMatches)
            continue;
        Allowance &allowance = allowanceFor(match);
        --allowance.left;
        ++allowance.taken[reader];
    }
    return true;
}

void HitLimit::release(const void *reader)
{
    const QMutexLocker lock(&m_mutex);
    m_nearCounts.remove(reader);
    for (Allowance &allowance : m_allowances)
        allowance.left += allowance.taken.take(reader);
}

bool HitLimit::wasExceeded(const QString &field) const
{
    const QMutexLocker lock(&m_mutex);
    for (const auto &[key, allowance] : m_allowances.asKeyValueRange()) {
        if (allowance.wasExceeded && (key.first.isEmpty() || fieldKey(key.first) == fieldKey(field)))
            return true;
    }
    return false;
}

} // namespace dlo
