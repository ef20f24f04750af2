// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/deadlettercounts.h"

#include "brokers/queueroles.h"
#include "monitoring/dlq/dlqindex.h"
#include "session/session.h"

#include <algorithm>

namespace dlo {

DeadLetterCounts::DeadLetterCounts(Session &session)
    : m_session(session)
{
    connect(&session.index(), &DlqIndex::changed, this, &DeadLetterCounts::takeIndex);

    m_announcement.setSingleShot(true);
    m_announcement.setInterval(std::chrono::milliseconds(250));
    connect(&m_announcement, &QTimer::timeout, this, &DeadLetterCounts::changed);
    connect(&session.loader(), &LetterLoader::changed, this, &DeadLetterCounts::takeList);
    connect(&session.depth(), &DepthSampler::sampled, this, &DeadLetterCounts::takeSample);
    connect(&session, &Session::dataChanged, this, &DeadLetterCounts::record);
    connect(&session.depth(), &DepthSampler::sampled, this, &DeadLetterCounts::record);
}

std::optional<qint64> DeadLetterCounts::of(const QString &queue, const QString &group) const
{
    if (const auto estimate = m_estimates.constFind({queue, group});
        estimate != m_estimates.cend() && !isKnownLiveQueue(m_session.info().capabilities, m_session.queues(), queue))
        return std::max(estimate->count(), listed(queue, group));
    if (const auto count = reported(queue, group); count || group.isEmpty())
        return count;
    const auto depth = of(queue);
    return depth || !m_estimates.contains({queue, {}}) ? m_session.index().groupCount({queue, group}, depth)
                                                       : std::nullopt;
}

std::optional<qint64> DeadLetterCounts::reported(const QString &queue, const QString &group) const
{
    // A queue that is no longer marked as a DLQ still has its samples.
    if (const DepthSeries *series = m_session.depth().series(queue, group); series && series->last())
        return isKnownLiveQueue(m_session.info().capabilities, m_session.queues(), queue) ? std::nullopt
                                                                                          : series->last();
    if (m_session.isUnreachable() && m_session.depth().series(queue, group))
        return std::nullopt; // the queue list is older than the samples
    const auto &depths = m_session.catalogue().depths();
    const auto found = depths.constFind({queue, group});
    return found != depths.cend() ? std::optional(*found) : std::nullopt;
}

std::optional<qint64> DeadLetterCounts::listed(const QString &queue, const QString &group) const
{
    const LetterQuery &query = m_session.loader().query();
    if (!m_session.loader().tellsAll() || query.queue.value_or(queue) != queue || query.group.value_or(group) != group)
        return std::nullopt;
    qint64 sum = 0;
    for (const auto &[key, count] : m_session.letters().store().counts().asKeyValueRange()) {
        if (key.first == queue && (group.isEmpty() || key.second == group))
            sum += count;
    }
    return sum;
}

bool DeadLetterCounts::isListEstimated() const
{
    const auto &queue = m_session.loader().query().queue;
    return queue ? m_estimates.contains({*queue, {}}) : !m_estimates.isEmpty();
}

bool DeadLetterCounts::isListOutdated()
{
    const LetterLoader &loader = m_session.loader();
    if (!loader.tellsAll())
        return false;
    const qint64 known = m_session.letters().total() + std::max<qint64>(loader.total().value_or(0) - loader.read(), 0);
    if (!m_session.isBusy() && m_session.depth().sampledAt() > loader.readAt() && ofList().value_or(known) != known)
        m_outdatedRead = loader.readAt();
    return m_outdatedRead == loader.readAt();
}

DepthEstimate::Moment DeadLetterCounts::now() const
{
    return {.poll = m_session.depth().asked(), .at = m_session.depth().now()};
}

void DeadLetterCounts::noteAction(const Verdict &verdict)
{
    const LetterKey &letter = verdict.letter;
    const bool isUncertain = verdict.outcome == Outcome::Unknown || verdict.outcome == Outcome::SentNotRemoved;
    if (verdict.action == RedriveAction::Purge && (isUncertain || verdict.outcome == Outcome::Done))
        invalidate(letter.queue, letter.group);
    // One that was taken along has been counted with the removal that took it.
    if (isOfAll(verdict.action) || verdict.action == RedriveAction::Push || verdict.code == VerdictCode::TakenAlong)
        return;
    QStringList groups{letter.group};
    if (verdict.takesOthers && (verdict.removed || isUncertain))
        groups += verdict.otherGroups;
    if (verdict.removed)
        change(letter.queue, groups, &DepthEstimate::remove);
    else if (isUncertain || (verdict.letterGone && !verdict.earlier)) // the depth may show that already
        change(letter.queue, groups, &DepthEstimate::mayHaveRemoved);
}

void DeadLetterCounts::invalidate(const QString &queue, const QString &group)
{
    QStringList groups{group};
    for (const DepthKey &key : m_session.depth().keys() + m_estimates.keys()) {
        if (group.isEmpty() && key.first == queue)
            groups.append(key.second);
    }
    change(queue, groups, &DepthEstimate::invalidate);
}

//! Applies \a how to each of \a groups, and to the queue once for each of them.
void DeadLetterCounts::change(const QString &queue, const QStringList &groups,
                              void (DepthEstimate::*how)(DepthEstimate::Moment))
{
    // All estimates start before any changes, because a counted group is known only while the queue's total fits.
    for (const QString &group : groups + QStringList{QString()}) {
        if (!m_estimates.contains({queue, group}))
            m_estimates.insert({queue, group}, DepthEstimate(of(queue, group)));
    }
    for (const QString &group : groups) {
        (m_estimates[{queue, {}}].*how)(now());
        if (!group.isEmpty())
            (m_estimates[{queue, group}].*how)(now());
    }
    if (!m_announcement.isActive())
        m_announcement.start();
}

void DeadLetterCounts::takeSample()
{
    const DepthSampler &sampler = m_session.depth();
    const EpochMs lag = EpochMs(1000) * m_session.info().capabilities.depthLagSeconds;
    for (const auto &[key, estimate] : m_estimates.asKeyValueRange()) {
        const DepthSeries *series = sampler.series(key.first, key.second);
        if (sampler.isCarriedOver(key.first))
            continue;
        const auto reading = std::ranges::find(sampler.readings(), key.first, &DepthReading::queue);
        const bool isCurrent = series && reading != sampler.readings().end() && reading->isCurrent;
        estimate.addSample({sampler.asked(), sampler.askedAt() - (isCurrent ? 0 : lag)},
                           series ? series->last() : std::nullopt, m_session.actionsInFlight());
    }
    m_estimates.removeIf([](QHash<DepthKey, DepthEstimate>::iterator each) { return each->isSettled(); });
}

void DeadLetterCounts::takeList()
{
    bool isCovered = false;
    for (const auto &[key, estimate] : m_estimates.asKeyValueRange()) {
        if (const auto count = listed(key.first, key.second)) {
            estimate.setCounted(now(), *count);
            isCovered = true;
        }
    }
    if (isCovered)
        Q_EMIT changed();
}

void DeadLetterCounts::takeIndex(const QString &queue)
{
    if (!m_session.info().capabilities.lettersHaveGroups())
        return;
    const DlqIndex &index = m_session.index();
    const bool isNewRead = std::exchange(m_wholeReads[queue], index.wholeReadAt(queue)) != index.wholeReadAt(queue);
    for (const auto &[key, estimate] : m_estimates.asKeyValueRange()) {
        // The read may have begun before the action, so it never raises an estimate.
        if (const auto count = isNewRead && key.first == queue ? index.groupCount(key, std::nullopt) : std::nullopt)
            estimate.setCounted(now(), std::min(*count, estimate.count().value_or(*count)));
    }
    if (!m_announcement.isActive())
        m_announcement.start();
}

std::optional<qint64> DeadLetterCounts::ofList() const
{
    if (!m_session.loader().query().range.isDefault())
        return std::nullopt; // a depth counts all open letters
    if (const LetterQuery &query = m_session.loader().query(); query.queue)
        return of(*query.queue, query.group.value_or(QString()));
    if ((m_session.queues().empty() && m_session.letters().total() > 0) || m_session.info().listGap())
        return std::nullopt; // the queue list has not arrived, or not whole
    std::optional<qint64> depth = 0;
    for (const Queue &queue : m_session.queues()) {
        const auto part = of(queue.name);
        depth = depth && part ? std::optional(*depth + *part) : std::nullopt;
    }
    return depth;
}

void DeadLetterCounts::reset()
{
    m_history.clear();
    m_estimates.clear();
}

void DeadLetterCounts::countMissing(const QString &queue)
{
    if (m_session.can(Ability::GroupDepth))
        return;
    for (const ConsumerGroup &group : m_session.catalogue().groups()) {
        if ((queue.isEmpty() || group.queue == queue) && !of(group.queue, group.name) && of(group.queue))
            m_session.index().require(group.queue);
    }
}

const DepthSeries *DeadLetterCounts::history(const QString &queue, const QString &group) const
{
    if (const DepthSeries *sampled = m_session.depth().series(queue, group))
        return sampled;
    const auto recorded = m_history.constFind({queue, group});
    return recorded != m_history.cend() ? &*recorded : nullptr;
}

//! At most one count for each sample of the queue depths.
void DeadLetterCounts::record()
{
    constexpr qsizetype samplesKept = 1024;
    const DepthSampler &sampler = m_session.depth();
    const EpochMs at = sampler.sampledAt();
    if (at == 0 || m_session.can(Ability::GroupDepth) || !m_session.info().capabilities.lettersHaveGroups())
        return;
    if (sampler.error()) {
        for (DepthSeries &series : m_history)
            series.add(at, std::nullopt);
        return;
    }
    for (const ConsumerGroup &group : m_session.catalogue().groups()) {
        const auto count = of(group.queue, group.name);
        if (!count)
            continue;
        auto series = m_history.find({group.queue, group.name});
        if (series == m_history.end())
            series = m_history.insert({group.queue, group.name}, DepthSeries(samplesKept, sampler.gapLimit()));
        series->add(at, count);
    }
}

} // namespace dlo
