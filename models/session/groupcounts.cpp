// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/groupcounts.h"

#include "letters/letterstore.h"

namespace dlo {

bool GroupCounts::count(const LetterStore &list, const LetterQuery &query)
{
    if (query.group || !query.range.isDefault())
        return false;
    const auto before = m_queues;
    if (query.queue) {
        m_queues.remove(*query.queue);
        m_partial.remove(*query.queue);
    } else {
        m_queues.clear();
        m_partial.clear();
    }
    for (const auto &[of, count] : list.counts().asKeyValueRange()) {
        Counts &counts = m_queues[of.first];
        counts.groups[of.second] += count;
        counts.total += count;
    }
    return m_queues != before;
}

void GroupCounts::count(const QString &queue, const QSet<LetterKey> &letters)
{
    m_partial.remove(queue);
    Counts &counts = m_queues[queue];
    counts = {};
    for (const LetterKey &letter : letters)
        ++counts.groups[letter.group];
    counts.total = letters.size();
}

bool GroupCounts::countGroup(const QString &queue, const QString &group, qint64 count, qint64 queueDepth)
{
    if (of(queue, group, queueDepth) == count)
        return false;
    Counts &counts = m_partial[queue];
    if (counts.total != queueDepth)
        counts = {.groups = {}, .total = queueDepth};
    counts.groups.insert(group, count);
    return true;
}

void GroupCounts::remove(const LetterKey &letter)
{
    m_partial.remove(letter.queue);
    const auto queue = m_queues.find(letter.queue);
    if (queue == m_queues.end())
        return;
    const auto group = queue->groups.find(letter.group);
    if (group == queue->groups.end() || *group == 0)
        return;
    --*group;
    --queue->total;
}

std::optional<qint64> GroupCounts::of(const QString &queue, const QString &group,
                                      std::optional<qint64> queueDepth) const
{
    if (const Counts partial = m_partial.value(queue); partial.total == queueDepth && partial.groups.contains(group))
        return partial.groups.value(group);
    const auto counts = m_queues.constFind(queue);
    if (counts == m_queues.cend())
        return queueDepth == 0 ? queueDepth : std::nullopt; // none in the queue, none in its groups
    if (queueDepth && *queueDepth != counts->total)
        return std::nullopt;
    return counts->groups.value(group, 0);
}

} // namespace dlo
