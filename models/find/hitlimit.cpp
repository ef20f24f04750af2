// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "find/hitlimit.h"

#include "letters/search/fieldproposal.h"

#include <algorithm>

namespace dlo {

HitLimit::HitLimit(FindQuery query, qsizetype maxPartialMatches)
    : m_query(std::move(query))
    , m_isPerField(m_query.isList() && !m_query.field())
    , m_maxPartialMatches(maxPartialMatches)
{ }

HitLimit::Allowance &HitLimit::allowanceFor(const FieldMatch &match)
{
    const std::pair key(m_isPerField ? match.field : QString(), match.rank);
    if (const auto known = m_allowances.find(key); known != m_allowances.end())
        return *known;
    const bool isWanted = m_isPerField ? !proposeField(m_query.header(), {{match.field, 1}}).isEmpty()
                                       : match.isExact || m_query.isList();
    return *m_allowances.insert(key, {.left = isWanted ? maxExactMatches : m_maxPartialMatches});
}

bool HitLimit::checkRoom(const std::vector<FieldMatch> &matches)
{
    if (std::ranges::any_of(matches, [this](const FieldMatch &match) { return allowanceFor(match).left > 0; }))
        return true;
    for (const FieldMatch &match : matches)
        allowanceFor(match).wasExceeded = true;
    return false;
}

bool HitLimit::hasRoomFor(const std::vector<FieldMatch> &matches)
{
    const QMutexLocker lock(&m_mutex);
    return checkRoom(matches);
}

bool HitLimit::take(const std::vector<FieldMatch> &matches, const void *reader)
{
    const QMutexLocker lock(&m_mutex);
    if (!checkRoom(matches))
        return false;
    for (const FieldMatch &match : matches) {
        Allowance &allowance = allowanceFor(match);
        --allowance.left;
        ++allowance.taken[reader];
    }
    return true;
}

void HitLimit::release(const void *reader)
{
    const QMutexLocker lock(&m_mutex);
    for (Allowance &allowance : m_allowances)
        allowance.left += allowance.taken.take(reader);
}

bool HitLimit::wasExceeded(const QString &field) const
{
    const QMutexLocker lock(&m_mutex);
    for (const auto &[key, allowance] : m_allowances.asKeyValueRange()) {
        if (allowance.wasExceeded && (!m_isPerField || fieldKey(key.first) == fieldKey(field)))
            return true;
    }
    return false;
}

} // namespace dlo
