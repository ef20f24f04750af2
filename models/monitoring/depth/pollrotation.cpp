// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/depth/pollrotation.h"

#include <algorithm>

namespace dlo {

namespace {

qsizetype queuesPerTurn(qsizetype others)
{
    const qsizetype share = (others + PollRotation::intervalsPerRound - 1) / PollRotation::intervalsPerRound;
    return std::min(others, std::max(share, PollRotation::leastPerTurn));
}

} // namespace

void PollRotation::setQueues(const QStringList &queues)
{
    QSet<QString> added(queues.cbegin(), queues.cend());
    m_waiting.removeIf([&added](const QString &queue) { return !added.remove(queue); });
    for (const QString &queue : queues) {
        if (added.remove(queue))
            m_waiting += queue;
    }
}

QStringList PollRotation::next(const QSet<QString> &favoured, EpochMs now, EpochMs interval)
{
    const EpochMs elapsed = now - m_turnedAt.value_or(now);
    const EpochMs turns = std::clamp<EpochMs>((elapsed + interval / 2) / interval, 0, intervalsPerRound);
    // A new rotation, a clock that was set back and a long sleep start the count again.
    const bool restarts = !m_turnedAt || elapsed < -interval || turns == intervalsPerRound;
    m_turnedAt = restarts ? now : *m_turnedAt + turns * interval;

    const qsizetype others = std::ranges::count_if(m_waiting, [&](const QString &q) { return !favoured.contains(q); });
    qsizetype left = others <= leastPerTurn ? others : turns * queuesPerTurn(others);
    if (others == size())
        left = std::max<qsizetype>(left, 1); // a poll without a request would not notice an outage
    QStringList chosen;
    QStringList skipped;
    for (const QString &queue : std::as_const(m_waiting))
        (favoured.contains(queue) || left-- > 0 ? chosen : skipped) += queue;
    m_waiting = skipped + chosen;
    return chosen;
}

qsizetype PollRotation::requestsPerInterval(const QSet<QString> &favoured) const
{
    const qsizetype others = std::ranges::count_if(m_waiting, [&](const QString &q) { return !favoured.contains(q); });
    return size() - others + queuesPerTurn(others);
}

} // namespace dlo
