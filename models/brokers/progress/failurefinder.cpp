// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/progress/failurefinder.h"

#include "brokers/queueroles.h"

namespace dlo {

FailureFinder::FailureFinder(Broker &broker)
    : m_broker(&broker)
    , m_can(broker.info().capabilities)
    , m_clock(broker.clock())
{ }

QCoro::Task<Result<void>> FailureFinder::load(QSet<failurequeues::Route> routes)
{
    auto listing = co_await failurequeues::list(m_broker, std::move(routes));
    co_return std::move(listing).transform([this](auto all) { m_listing = std::move(all); });
}

QStringList FailureFinder::dlqsOf(const DestinationCopies &copies, bool takesAnyOrigin) const
{
    QStringList dlqs = repeatFailureQueuesOf(m_can, m_listing.queues, {}, copies.queue);
    for (const Queue &queue : m_listing.queues) {
        if (copies.origins.contains(queue.name) && queue.name != copies.queue
            && (takesAnyOrigin || m_can.reading == ReadEffect::None || queue.isDeadLetterQueue()))
            dlqs += queue.name;
    }
    dlqs.removeDuplicates();
    return dlqs;
}

bool FailureFinder::losesFailures(const DestinationCopies &copies) const
{
    const Queue queue = m_listing.queue(copies.queue);
    return copies.dropsSecondFailure
        || (queue.pending
            && ((copies.wasMovedByPolicy && m_listing.lacksPolicy(queue.name))
                || queue.deadLetterFault != DeadLetterFault::None));
}

QCoro::Task<Result<bool>> FailureFinder::keepsFailures(const DestinationCopies *copies)
{
    const QString queue = copies->queue;
    if (losesFailures(*copies) || (copies->wasMovedByPolicy && m_listing.lacksPolicy(queue)))
        co_return false;
    if (repeatFailureQueuesOf(m_can, m_listing.queues, {}, queue).isEmpty()
        && (!copies->failedHere || dlqsOf(*copies, true).isEmpty()))
        co_return false;
    if (!m_mayDropFailures.contains(queue)) {
        if (!m_broker)
            co_return fail(closedError());
        const auto drops = co_await m_broker->mayDropFailures(queue);
        if (!drops)
            co_return fail(drops.error());
        m_mayDropFailures.insert(queue, *drops);
    }
    co_return !m_mayDropFailures.value(queue);
}

EpochMs FailureFinder::earliestFailure(const DestinationCopies &copies, const Search &search) const
{
    // A copy fails after its original. The send time only shortens the read, and allows for a clock that has changed
    // since, or for any time zone if the clock is unknown.
    constexpr EpochMs hour = 3'600'000;
    const EpochMs limit = search.sentAt - (m_clock.isKnown() ? hour : 13 * hour);
    const bool isOfOtherClock = copies.newestFailureAt > m_clock.fromLocal(copies.lastSentAt); // as in an import
    return isOfOtherClock ? limit : std::max(limit, copies.newestFailureAt);
}

FailureFinder::Targets FailureFinder::targetsOf(const DestinationCopies &copies, const Search &search) const
{
    const EpochMs since = earliestFailure(copies, search);
    Targets targets;
    for (const QString &dlq : dlqsOf(copies, search.takesAnyOrigin))
        targets.try_emplace(dlq, Place::OwnDlq, since);
    if (search.hasHeld)
        return targets;
    for (const Queue &queue : m_listing.queues) {
        const bool isUnchanged = queue.deadLetters == 0
            || (search.baselineAt && queue.deadLetters == search.baselineDepths.value(queue.name));
        if (queue.isDeadLetterQueue() && !isUnchanged && m_listing.mayServe(queue, copies.queue))
            targets.try_emplace(queue.name, Place::OtherDlq, since);
    }
    return targets;
}

QString FailureFinder::unreadErrorQueue(const DestinationCopies &copies, const Search &search) const
{
    using namespace failurequeues;
    // Its name alone is no evidence: nobody must consume it.
    const auto found = std::ranges::find_if(m_listing.queues, [&](const Queue &queue) {
        const qint64 ready = readyIn(queue);
        return !queue.isDeadLetterQueue() && !copies.origins.contains(queue.name) && !isConsumed(queue)
            && (!queue.pending || (ready > 0 && ready != search.baselineDepths.value(queue.name)))
            && !isForRetries(queue)
            && m_listing.mayServe(queue, copies.queue)
            // Without a baseline, old messages look the same as new ones. The originals show where failures go.
            && (search.baselineAt || !copies.failedHere || !isAboutSomethingElse(queue.name, copies.queue));
    });
    return found == m_listing.queues.end() ? QString() : found->name;
}

bool FailureFinder::isInListOfAll(const QString &queue) const
{
    return !isLiveQueue(m_can, m_listing.queues, queue);
}

bool FailureFinder::isHarmlessToRead(const QString &queue, bool isDue) const
{
    return m_can.reading == ReadEffect::None
        || (isDue && m_can.reading == ReadEffect::Received && m_listing.queue(queue).deadLetters == 0);
}

QCoro::Task<FailureFinder::Offsets> FailureFinder::endOffsets(QString /*queue*/)
{
    co_return {};
}

QCoro::Task<Result<FailureFinder::Level>> FailureFinder::levelOf(QString dlq)
{
    if (!m_broker)
        co_return fail(closedError());
    if (!m_can.deadLetterQueues)
        co_return Level();
    const QStringList names{dlq};
    co_return (co_await m_broker->queuesNamed(names)).transform([this](const std::vector<Queue> &found) {
        return Level{.messages = found.empty() ? 0 : failurequeues::messagesIn(found.front()),
                     .lagMs = m_can.depthLagSeconds * EpochMs(1000)};
    });
}

QCoro::Task<Result<void>> FailureFinder::read(QString queue, Target target, Visit visit)
{
    return failurequeues::visitQueue(m_broker, std::move(queue), std::move(visit), target.since, StateFilter::All,
                                     std::move(target.partitions));
}

QCoro::Task<Result<void>> FailureFinder::completeRead(QString /*queue*/, Target /*target*/, Visit /*visit*/,
                                                      Result<void> listed)
{
    co_return listed;
}

QCoro::Task<FailureFinder::Restart> FailureFinder::restartSince(const DestinationCopies * /*copies*/)
{
    co_return Restart::NothingLost;
}

QCoro::Task<std::optional<EpochMs>> FailureFinder::startedAt()
{
    co_return std::nullopt;
}

} // namespace dlo
