// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/groupmonitor.h"

#include "session/session.h"

namespace dlo {

GroupMonitor::GroupMonitor(Session &session)
    : m_session(session)
{
    connect(&m_census, &QueueCensus::counted, this, [this](const QString &queue) {
        if (const auto *letters = m_census.letters(queue))
            Q_EMIT counted(queue, *letters);
    });
    connect(&session, &Session::dataChanged, this, &GroupMonitor::record);
    connect(&session.depth(), &DepthSampler::sampled, this, &GroupMonitor::record);
}

void GroupMonitor::setBroker(Broker *broker)
{
    m_census.setBroker(broker);
    m_countedDepths.clear();
    m_history.clear();
}

void GroupMonitor::countMissing(const QString &queue)
{
    const Capabilities &can = m_session.info().capabilities;
    // A list that is still loading may bring the counts along.
    if (can.can(Ability::GroupDepth) || !can.can(Ability::ListLetters) || can.reading != ReadEffect::None
        || m_session.loader().state() == LetterLoader::State::Loading)
        return;
    for (const ConsumerGroup &group : m_session.groups()) {
        if ((!queue.isEmpty() && group.queue != queue) || m_session.deadLetters(group.queue, group.name))
            continue;
        const auto depth = m_session.deadLetters(group.queue);
        if (!depth || m_countedDepths.value(group.queue, -1) == *depth)
            continue;
        m_countedDepths.insert(group.queue, *depth);
        m_census.want(group.queue, depth);
    }
}

const DepthSeries *GroupMonitor::history(const QString &queue, const QString &group) const
{
    if (const DepthSeries *sampled = m_session.depth().series(queue, group))
        return sampled;
    const auto recorded = m_history.constFind({queue, group});
    return recorded != m_history.cend() ? &*recorded : nullptr;
}

//! At most one count for each sample of the queue depths.
void GroupMonitor::record()
{
    constexpr qsizetype samplesKept = 1024;
    const DepthSampler &sampler = m_session.depth();
    const EpochMs at = sampler.sampledAt();
    if (at == 0 || m_session.info().capabilities.can(Ability::GroupDepth))
        return;
    if (sampler.error()) {
        for (DepthSeries &series : m_history)
            series.add(at, std::nullopt);
        return;
    }
    for (const ConsumerGroup &group : m_session.groups()) {
        const auto count = m_session.deadLetters(group.queue, group.name);
        if (!count)
            continue;
        auto series = m_history.find({group.queue, group.name});
        if (series == m_history.end())
            series = m_history.insert({group.queue, group.name}, DepthSeries(samplesKept, sampler.gapLimit()));
        series->add(at, count);
    }
}

} // namespace dlo
