// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/depthestimate.h"

#include <algorithm>

namespace dlo {

DepthEstimate::Change &DepthEstimate::changeAt(Moment now)
{
    if (m_changes.empty() || m_changes.back().moment.poll != now.poll)
        m_changes.emplace_back();
    m_sinceZero.reset();
    m_changes.back().moment = now;
    return m_changes.back();
}

void DepthEstimate::remove(Moment now)
{
    mayHaveRemoved(now);
    // A removal from an empty queue shows that the count was wrong.
    m_count = m_count > 0 ? std::optional(*m_count - 1) : std::nullopt;
}

void DepthEstimate::mayHaveRemoved(Moment now)
{
    ++changeAt(now).removed;
}

void DepthEstimate::invalidate(Moment now)
{
    changeAt(now).isUnbounded = true;
    m_beforeInvalidation = m_count.value_or(m_beforeInvalidation);
    m_count.reset();
}

void DepthEstimate::setCounted(Moment now, qint64 count)
{
    if (m_count > count) // more went than the actions reported
        changeAt(now).isUnbounded = true;
    m_count = count;
    m_sinceZero = m_sinceZero.transform([](int) { return 0; });
}

void DepthEstimate::addSample(Moment asOf, std::optional<qint64> depth, qint64 inFlight)
{
    m_expectsRemovals = inFlight > 0 && !m_changes.empty();
    std::erase_if(m_changes, [asOf](const Change &change) {
        return change.moment.poll < asOf.poll && change.moment.at <= asOf.at;
    });
    if (!depth)
        return;
    // An approximate count can jump back briefly. If it stays up after a zero, messages have arrived.
    m_sinceZero = *depth == 0 ? std::optional(0) : m_sinceZero.transform([](int samples) { return samples + 1; });
    const qint64 arrived = m_sinceZero >= 3 ? *depth : 0;
    if (!m_count) {
        if (*depth < m_beforeInvalidation) // the broker has noticed the change
            m_count = depth;
        return;
    }
    qint64 least = *depth;
    for (const Change &change : m_changes)
        least = change.isUnbounded ? 0 : least - change.removed;
    m_count = std::min(std::max(m_count == 0 ? arrived : *m_count, least), *depth + inFlight);
}

} // namespace dlo
