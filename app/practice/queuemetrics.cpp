// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "practice/queuemetrics.h"

#include "practice/entities.h"

#include <algorithm>
#include <utility>

namespace dlo::practice {

QueueMetrics::Counters &QueueMetrics::Counters::operator+=(const Counters &other)
{
    for (const auto sum : {&Counters::pushRequests, &Counters::pushMessages, &Counters::popMessages,
                           &Counters::popEmpty, &Counters::ackRequests, &Counters::ackSuccess, &Counters::ackFailed,
                           &Counters::transactions, &Counters::partitionsCreated, &Counters::sumLagMs})
        this->*sum += other.*sum;
    maxLagMs = std::max(maxLagMs, other.maxLagMs);
    return *this;
}

void QueueMetrics::add(const Queue &queue, qint64 us, const Counters &counters)
{
    if (m_withheldSince)
        m_withheld[queue.shownName()] += counters;
    else // Queen 3 writes at the half minute, into the bucket of that time
        m_published[{(us + minuteUs / 2) / minuteUs * minuteUs, queue.shownName()}] += counters;
}

void QueueMetrics::forget(const Queue &queue)
{
    std::erase_if(m_published, [&queue](const auto &entry) { return entry.first.second == queue.name; });
    m_withheld.erase(queue.name);
}

void QueueMetrics::backdate(const Queue &queue, qint64 byUs)
{
    for (const auto &[key, counters] : std::exchange(m_published, {})) {
        const qint64 us = key.first - (key.second == queue.name ? byUs : 0);
        m_published[{us - us % minuteUs, key.second}] += counters;
    }
}

void QueueMetrics::withhold(qint64 us)
{
    m_withheldSince = publishedUntil(us);
}

void QueueMetrics::publish(qint64 us)
{
    m_withheldSince.reset();
    for (const auto &[queue, counters] : std::exchange(m_withheld, {}))
        m_published[{us - us % minuteUs, queue}] += counters;
}

} // namespace dlo::practice
