// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "alerts/knownerrors.h"

#include <algorithm>

namespace dlo {

std::vector<SeenError> KnownErrors::take(const std::vector<SeenError> &seen)
{
    std::vector<SeenError> fresh;
    const bool first = !m_since;
    for (const auto &each : seen) {
        if (first)
            m_since = std::max(m_since.value_or(0), each.newest.value_or(0));
        if (m_known.contains(each.signature) || m_known.size() >= most)
            continue;
        const bool wasReported = m_known.intersects(each.legacySignatures);
        m_known.insert(each.signature);
        if (!first && !wasReported && (!each.newest || *each.newest > *m_since))
            fresh.push_back(each);
    }
    if (!m_since)
        m_since = 0;
    return fresh;
}

void KnownErrors::takeNone()
{
    if (!m_since)
        m_since = 0;
}

} // namespace dlo
