// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/progressrule.h"

#include "brokers/rabbitmq/delayqueues.h"

#include <algorithm>

namespace dlo::rabbitmq {

namespace {

//! Applies one sample to the state.
class ProgressCheck
{
public:
    ProgressCheck(const DestinationCopies &copies, ProgressBaseline baseline, const ProgressSample &sample,
                  ProgressState &state)
        : m_copies(copies)
        , m_baseline(std::move(baseline))
        , m_sample(sample)
        , m_previous(state)
        , m_state(state)
        , m_now(sample.at)
    { }

    ConsumerProgress run();

private:
    using Status = ConsumerProgress::Status;
    using Wait = std::optional<ConsumerProgress>; //!< empty: this step is complete

    //! Between the acknowledgement of a failed message and its arrival in another queue.
    static constexpr EpochMs handOverMs = 1'000;

    void noteSample();
    Wait followTrip();
    void countBacklog();
    [[nodiscard]] Wait awaitBacklog() const;
    [[nodiscard]] Wait awaitSlowFailure() const;
    void watchDelayQueues();
    Wait awaitReturns();
    void balanceCounters();
    Wait awaitEvidence();
    Wait withoutCounters();

    [[nodiscard]] ConsumerProgress answer(Status status, std::optional<EpochMs> until = std::nullopt) const
    {
        const bool areConsumed = status == Status::InFlight && m_state.trip.endedAt > 0 && m_state.isAccountedFor;
        return {.status = status,
                .queue = m_copies.queue,
                .ahead = areConsumed ? std::optional<qint64>(0) : std::nullopt,
                .until = until > m_now ? until : std::nullopt};
    }
    [[nodiscard]] EpochMs retryTime() const { return retryTimeOf(m_copies); }
    [[nodiscard]] EpochMs gracePeriod() const
    {
        return m_state.isLongAgo ? 0 : gracePeriodOf(m_copies, m_added.autoAcknowledged > 0);
    }
    [[nodiscard]] bool hasUnsettledDeliveries() const { return m_added.delivered > m_added.consumed(); }
    //! The traffic has stopped, and what it has left behind may be the copies.
    [[nodiscard]] bool hasRemainder() const
    {
        const qint64 depth = m_sample.depth();
        const qint64 extra = depth >= m_baseline.unacknowledged ? depth - m_baseline.unacknowledged : depth;
        return !m_state.trip.wasEmpty && m_now - m_state.changedAt >= settledMs && extra > 0 && extra <= m_copies.count;
    }

    const DestinationCopies &m_copies;
    ProgressBaseline m_baseline;
    const ProgressSample &m_sample;
    const ProgressState m_previous;
    ProgressState &m_state;
    const EpochMs m_now;
    MessageCounters m_added; //!< since the baseline, which may itself have been late
};

ConsumerProgress ProgressCheck::run()
{
    noteSample();
    if (m_state.trip.endedAt > 0 && hasRemainder()) {
        m_state.trip.endedAt = 0;
        m_state.hasPassed = false;
    }
    if (m_state.hasPassed) {
        m_state.trip.wasEmpty = m_state.trip.wasEmpty || m_sample.depth() == 0;
    } else {
        const Wait inQueue = followTrip();
        watchDelayQueues();
        balanceCounters();
        if (const Wait wait
            = inQueue.or_else([this] { return awaitReturns(); }).or_else([this] { return awaitEvidence(); }))
            return *wait;
        // The user knows better than the originals whether this consumer acknowledges first.
        if (const EpochMs until = m_copies.lastSentAt + m_copies.retryTimeMs.value_or(0); m_now < until)
            return answer(Status::InFlight, until);
        m_state.hasPassed = true;
    }
    return {.queue = m_copies.queue,
            .isEstimated = m_state.isEstimated || !m_state.trip.wasEmpty || !m_baseline.isKnown
                || gracePeriodOf(m_copies, m_added.autoAcknowledged > 0) > 0};
}

void ProgressCheck::noteSample()
{
    const bool isFirst = m_previous.sampledAt == 0;
    const MessageCounters counters = m_sample.counters.value_or(MessageCounters());
    const MessageCounters last = isFirst ? m_baseline.counters : m_previous.counters;
    if (isFirst) {
        m_state.trip.startedAt = m_copies.lastSentAt;
        m_state.delayQueues = m_baseline.delayQueues;
        m_state.wasAttended = m_baseline.isKnown ? m_baseline.hasConsumer : m_sample.hasConsumer;
    }
    if (counters.published < last.published || counters.delivered < last.delivered
        || counters.consumed() < last.consumed()) {
        m_state.wasReset = true;
        m_state.trip.measuredAt = 0;
    }
    if (m_state.wasReset)
        m_baseline = {};
    const MessageCounters &base = m_baseline.counters;
    m_added = {counters.published - base.published, counters.delivered - base.delivered,
               counters.redelivered - base.redelivered, counters.acknowledged - base.acknowledged,
               counters.autoAcknowledged - base.autoAcknowledged};
    if (isFirst) {
        constexpr qint64 manyTimes = 10;
        const qint64 backlog = m_baseline.ready + m_baseline.unacknowledged + m_copies.count + m_sample.depth();
        const bool hasTurnedOver = !m_sample.hasPriorities && m_added.consumed() / manyTimes >= backlog;
        m_state.isLongAgo = m_baseline.hasConsumer && (m_sample.depth() == 0 || hasTurnedOver)
            && m_now - m_copies.lastSentAt > manyTimes * std::max(retryTime(), assumedRetryTimeMs);
    }
    if (isFirst || counters != last || m_sample.depth() != m_previous.depth)
        m_state.changedAt = m_now;
    if (counters.redelivered > last.redelivered)
        m_state.redeliveredAt = m_now;
    if (m_sample.depth() > 0 && m_state.leftAt == 0)
        m_state.wasAttended = !m_sample.isUnattended();
    m_state.sampledAt = m_now;
    m_state.depth = m_sample.depth();
    m_state.counters = counters;
}

ProgressCheck::Wait ProgressCheck::followTrip()
{
    TripState &trip = m_state.trip;
    if (trip.endedAt > 0)
        return std::nullopt;
    if (m_sample.isUnattended()) { // a consumer that stops returns what it held
        trip = {.startedAt = trip.startedAt};
        return ConsumerProgress{.status = Status::NoConsumer, .queue = m_copies.queue, .ahead = m_sample.ready};
    }
    // If the counters contradict an empty queue, its report may be overdue.
    const EpochMs currentAt = trip.startedAt + m_sample.depthLagMs() * (hasUnsettledDeliveries() ? 2 : 1);
    if (m_now < currentAt)
        return answer(Status::InFlight, currentAt);
    trip.wasEmpty = m_sample.depth() == 0;
    if (!trip.wasEmpty) {
        countBacklog();
        if (Wait wait = trip.ahead > 0 && !m_state.isLongAgo ? awaitBacklog() : awaitSlowFailure())
            return wait;
    }
    trip.endedAt = m_now;
    if (m_state.leftAt == 0)
        m_state.leftAt = m_now;
    return std::nullopt;
}

void ProgressCheck::countBacklog()
{
    TripState &trip = m_state.trip;
    // Where messages overtake, acknowledgements say nothing about a copy that is still ready.
    const bool mayBeOvertaken = m_sample.hasPriorities && trip.prefetched < trip.backlog;
    if (trip.measuredAt == 0 || (mayBeOvertaken && m_sample.ready == 0)) {
        trip.measuredAt = trip.advancedAt = m_now;
        trip.ahead = trip.lowestDepth = trip.backlog = m_sample.depth();
        trip.prefetched = *m_sample.unacknowledged;
    }
    trip.lowestDepth = std::min(trip.lowestDepth, m_sample.depth());
    // Earlier increments may be for messages that had left before the backlog was measured.
    const bool counts = m_previous.sampledAt >= trip.measuredAt + reportLagMs && !mayBeOvertaken;
    const qint64 consumed = counts ? m_state.counters.consumed() - m_previous.counters.consumed() : 0;
    const qint64 ahead = std::clamp<qint64>(trip.ahead - consumed, 0, m_sample.depth());
    if (ahead < std::exchange(trip.ahead, ahead))
        trip.advancedAt = m_now;
}

ProgressCheck::Wait ProgressCheck::awaitBacklog() const
{
    const TripState &trip = m_state.trip;
    const bool areAllDelivered = m_sample.ready == 0;
    // A consumer may keep other messages for hours, as Celery does with scheduled tasks.
    if (areAllDelivered && m_sample.depth() <= m_baseline.unacknowledged && m_added.consumed() >= m_copies.count
        && !hasRemainder()) {
        const EpochMs until = m_state.changedAt + std::max(retryTime(), settledMs);
        return m_now < until ? Wait(answer(Status::InFlight, until)) : std::nullopt;
    }
    const bool mayBeOnlyCopies = m_sample.depth() <= m_copies.count;
    constexpr EpochMs longestStandstill = 30'000;
    if (!m_sample.counters && !mayBeOnlyCopies) {
        if (m_now - trip.advancedAt >= longestStandstill)
            return answer(Status::NoConsumptionCounts);
        return ConsumerProgress{.status = Status::Backlog,
                                .queue = m_copies.queue,
                                .ahead = trip.ahead,
                                .until = trip.advancedAt + longestStandstill};
    }
    EpochMs until = m_added.consumed() > 0 ? trip.measuredAt + reportLagMs + settledMs : 0;
    if (const qint64 done = trip.backlog - trip.ahead; done > 0) {
        const double remaining = double(trip.advancedAt - trip.measuredAt) * double(trip.ahead) / double(done);
        until = std::max(until, trip.advancedAt + reportLagMs + EpochMs(std::min(remaining, 1e12)));
    }
    if (areAllDelivered && mayBeOnlyCopies)
        return answer(Status::InFlight, std::max(until, trip.advancedAt + m_copies.retryTimeMs.value_or(0)));
    ConsumerProgress waiting = answer(Status::Backlog, until);
    waiting.ahead = trip.ahead;
    return waiting;
}

//! While other messages pass it, a consumer may be working on a copy until a timeout fails it, or keep requeueing it.
ProgressCheck::Wait ProgressCheck::awaitSlowFailure() const
{
    const TripState &trip = m_state.trip;
    const double prefetched = double(trip.prefetched) / double(std::max<qint64>(trip.backlog, 1));
    const EpochMs until = trip.advancedAt
        + EpochMs(double(trip.advancedAt - trip.measuredAt) * std::min(prefetched, 1.0)) + retryTime();
    const bool holdsNothing = m_sample.unacknowledged == 0 && m_now > trip.advancedAt + m_sample.depthLagMs()
        && m_state.counters.consumed() > m_previous.counters.consumed();
    if (m_now < until && !holdsNothing && !m_state.isLongAgo)
        return answer(Status::InFlight, until);
    if (hasRemainder() || m_now - m_state.redeliveredAt < settledMs)
        return answer(Status::InFlight, until + settledMs);
    // A consumer that holds copies between attempts, as Celery does, keeps the depth above what it was before.
    constexpr EpochMs longestBackOff = 900'000;
    const qint64 surplus = trip.lowestDepth - m_baseline.ready - m_baseline.unacknowledged;
    const bool mayHoldCopies = m_baseline.isKnown && surplus > 0 && surplus <= m_copies.count && !holdsNothing;
    const EpochMs latest = until - retryTime() + assumedRetryTimeMs + longestBackOff;
    if (mayHoldCopies && !m_copies.retryTimeMs && !m_state.isLongAgo && m_now < latest)
        return answer(Status::InFlight, latest);
    return std::nullopt;
}

void ProgressCheck::watchDelayQueues()
{
    const TripState &trip = m_state.trip;
    const EpochMs heldUntil
        = trip.endedAt == 0 ? m_now : std::max(trip.endedAt + handOverMs, m_state.leftAt + gracePeriod());
    const bool isRecent = m_previous.sampledAt < heldUntil + reportLagMs;
    const bool hasDelivered
        = m_state.counters.delivered > m_previous.counters.delivered && m_added.delivered > m_copies.count;
    if (m_sample.depth() > 0 || hasDelivered || !m_sample.counters)
        m_state.activeAt = m_now;
    const bool mayHaveReturned = m_previous.sampledAt < m_state.activeAt + reportLagMs;
    const bool hasRejected = trip.endedAt > 0 && (hasUnsettledDeliveries() || !trip.wasEmpty || !m_sample.counters);
    delayqueues::observe(
        m_state.delayQueues, m_sample,
        {.mayHaveFailed = m_previous.sampledAt < heldUntil,
         .mayBeCountedNow = isRecent,
         .mayHaveReturned = mayHaveReturned,
         .mayBeRejected = m_sample.rejectsIntoDelayQueue && hasRejected && (isRecent || mayHaveReturned)});
    // A quorum queue's depth can be from the moment at which a copy was in a delay queue.
    if (m_state.leftAt == 0 && m_sample.depthLagMs() > 0
        && std::ranges::any_of(m_state.delayQueues, &DelayQueueState::wasSuspected))
        m_state.mayReturn = true;
}

ProgressCheck::Wait ProgressCheck::awaitReturns()
{
    Wait wait = delayqueues::waitOf(m_state.delayQueues, m_sample, m_copies, m_state.leftAt);
    if (const EpochMs until = m_state.leftAt + gracePeriod(); !wait && m_now < until)
        wait = answer(Status::InFlight, until);
    const bool hasEnded = std::exchange(m_state.mayReturn, wait.has_value()) && !wait;
    if (hasEnded) {
        m_state.trip = {.startedAt = m_now};
        wait = followTrip();
    }
    if (wait)
        return wait;

    // Queues are read one after the other, so one sample can miss a message that moves between them.
    const bool mayMove = !m_sample.delayQueues.empty() || (!m_copies.wasMovedByPolicy && !m_state.isLongAgo);
    const bool mayHideArrival = std::ranges::any_of(m_sample.delayQueues, &DelayQueueSample::depth);
    const EpochMs until = m_state.trip.endedAt + handOverMs + (mayHideArrival ? reportLagMs : 0);
    if (mayMove && m_now < until)
        return answer(Status::InFlight, until);
    m_state.isEstimated
        = m_state.isEstimated || std::ranges::any_of(m_state.delayQueues, &DelayQueueState::suspectedAt);
    return std::nullopt;
}

//! Messages that expire, overflow or are purged are published but never delivered. A late baseline adds equally to
//! both.
void ProgressCheck::balanceCounters()
{
    const TripState &trip = m_state.trip;
    const EpochMs reachedAt = trip.measuredAt > 0 && trip.ahead == 0 ? trip.advancedAt : trip.endedAt;
    if (m_state.isAccountedFor || reachedAt == 0 || m_now < m_copies.lastSentAt + reportLagMs
        || m_added.consumed() < m_copies.count)
        return;
    const bool areNewerReady = m_sample.ready > 0 && m_now >= reachedAt + reportLagMs;
    const qint64 missing = m_baseline.ready + m_added.published - m_added.delivered
        - (areNewerReady ? std::max(m_sample.ready, m_sample.reportedReady) : 0);
    // The counts are not of the same instant, so on a busy queue they never agree exactly.
    const qint64 tolerance = m_state.hasLoss || m_now < reachedAt + reportLagMs
        ? 0
        : std::max<qint64>(0, m_added.delivered - m_copies.count) / 20;
    m_state.isAccountedFor = missing <= tolerance;
    m_state.isEstimated = m_state.isEstimated || (m_state.isAccountedFor && missing > 0);
}

ProgressCheck::Wait ProgressCheck::awaitEvidence()
{
    if (m_state.isAccountedFor)
        return std::nullopt;
    if (!m_sample.counters)
        return withoutCounters();
    // Custom sample retention policies can make the counters a minute late.
    constexpr EpochMs longestLag = 60'000 + reportLagMs;
    const bool showsCopies = m_baseline.isKnown && m_added.published >= m_copies.count;
    const bool hasOtherTraffic = m_added.published > m_copies.count && m_added.consumed() >= m_copies.count;
    EpochMs until = m_state.trip.endedAt + settledMs * (hasOtherTraffic ? 2 : 1);
    if (m_baseline.isKnown && !showsCopies)
        until = std::max(until, m_copies.lastSentAt + longestLag);
    if (m_now < until)
        return answer(Status::InFlight, until);
    // Deliveries over AMQP 1.0 and MQTT are not counted.
    const bool hasUncountedConsumer
        = m_state.wasAttended && m_sample.hasConsumer && m_added.delivered == 0 && m_added.consumed() == 0;
    if (!m_state.hasLoss && (!showsCopies || hasUncountedConsumer))
        return withoutCounters();
    m_state.hasLoss = true;
    return answer(Status::NotConsumed);
}

//! An estimate needs a consumer, and no other way out of the queue than a purge.
ProgressCheck::Wait ProgressCheck::withoutCounters()
{
    if (!m_state.wasAttended || !m_sample.hasConsumer || m_sample.discards)
        return answer(Status::NoConsumptionCounts);
    m_state.isEstimated = true;
    return std::nullopt;
}

} // namespace

ConsumerProgress judgeProgress(const DestinationCopies &copies, const ProgressBaseline &baseline,
                               const ProgressSample &sample, ProgressState &state)
{
    using enum ConsumerProgress::Status;
    if (sample.type == QueueType::Stream)
        return {.status = NoConsumptionCounts, .queue = copies.queue};
    if (sample.unacknowledged)
        return ProgressCheck(copies, baseline, sample, state).run();
    if (state.hasPassed)
        return {.queue = copies.queue, .isEstimated = true};
    if (sample.isUnattended())
        return {.status = NoConsumer, .queue = copies.queue, .ahead = sample.ready};
    return {.status = NoCounts, .queue = copies.queue};
}

EpochMs retryTimeOf(const DestinationCopies &copies)
{
    // A Celery worker holds a task between attempts, so no delay queue shows it. Tasks do not record their delay.
    constexpr EpochMs defaultCeleryDelay = 180'000;
    constexpr int mostRetries = 10;
    const bool isCelery = copies.headerNames.contains(u"task") && copies.headerNames.contains(u"lang");
    const EpochMs delays = isCelery ? defaultCeleryDelay * std::clamp(copies.retries, 0, mostRetries) : 0;
    return copies.retryTimeOr(assumedRetryTimeMs + delays);
}

EpochMs gracePeriodOf(const DestinationCopies &copies, bool isAutoAcknowledged)
{
    // A consumer may acknowledge before it processes, as Celery does.
    constexpr EpochMs assumedProcessingMs = 60'000;
    if (copies.wasMovedByPolicy && !isAutoAcknowledged) // this consumer rejects what fails
        return 0;
    // MassTransit, NServiceBus, Rebus, Spring AMQP and Symfony acknowledge a failure after they have moved it.
    static const QRegularExpression frameworks(
        QStringLiteral("^(MT-|NServiceBus\\.|rbs2-|x-exception-|X-Message-Stamp-)"));
    const bool acknowledgesLast = !isAutoAcknowledged && !copies.headerNames.filter(frameworks).isEmpty();
    return acknowledgesLast ? copies.retryTimeMs.value_or(0) : copies.retryTimeOr(assumedProcessingMs);
}

} // namespace dlo::rabbitmq
