// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/progress/countestimate.h"

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

namespace counted {

constexpr EpochMs confirmation = 2000; //!< between two empty samples
constexpr EpochMs briefStall = 20'000; //!< a consumer that polls can leave messages ready for so long
constexpr EpochMs longStall = 60'000;
constexpr EpochMs longestBackOff = 900'000; //!< beyond the retry time, while other traffic may explain the counts
constexpr EpochMs withdrawalPeriod = 900'000; //!< messages that appear later are newer traffic
constexpr int usualAttempts = 3;

bool isCounted(const Queue &queue)
{
    return queue.pending || queue.deadLetters;
}

bool isUnattended(const Queue &queue)
{
    return failurequeues::readyIn(queue) > 0 && queue.inFlight.value_or(0) == 0;
}

EpochMs retryTime(const DestinationCopies &copies, const Queue &queue)
{
    constexpr EpochMs usualTimeout = 30'000;
    const int attempts = queue.policy ? queue.policy->maxReceiveCount : usualAttempts;
    return copies.retryTimeOr(queue.timeToDlqMs.value_or(usualTimeout * attempts));
}

//! What \a retryQueues add to the retry time. The user's time includes them.
EpochMs retryDelays(const DestinationCopies &copies, const std::vector<Queue> &retryQueues)
{
    // SQS's maximum, assumed where the delay is unknown.
    constexpr EpochMs longestMessageDelay = 900'000;
    EpochMs delay = 0;
    for (const Queue &queue : retryQueues)
        delay = std::max(delay, queue.retryDelayMs.value_or(longestMessageDelay));
    return copies.retryTimeMs ? 0 : delay * usualAttempts;
}

//! A message that expires is counted for the whole retention period, or somewhat less if the lag changes.
bool allowsExpiry(const CountSample &sample, EpochMs occupied)
{
    const qint64 retention = sample.destination.retentionSeconds.value_or(0);
    return retention > 0 && occupied / 1000 >= retention - std::min(sample.lagMs / 1000, retention / 3);
}

QString durationText(EpochMs duration)
{
    const qint64 seconds = duration / 1000;
    return seconds > 120 && seconds % 60 == 0 ? CountEstimate::tr("%1 min").arg(seconds / 60)
                                              : CountEstimate::tr("%1 s").arg(seconds);
}

} // namespace counted

} // namespace

auto CountEstimate::State::numbers()
{
    return std::to_array<std::pair<QLatin1StringView, qint64 State::*>>({
        {"sampledAt"_L1, &State::sampledAt},
        {"depth"_L1, &State::depth},
        {"usualDepth"_L1, &State::usualDepth},
        {"rises"_L1, &State::rises},
        {"fellAt"_L1, &State::fellAt},
        {"stalledSince"_L1, &State::stalledSince},
        {"lastEmptyAt"_L1, &State::lastEmptyAt},
        {"longestOccupied"_L1, &State::longestOccupied},
        {"retryingAt"_L1, &State::retryingAt},
        {"firstEmptyAt"_L1, &State::firstEmptyAt},
        {"measuredAt"_L1, &State::measuredAt},
        {"backlog"_L1, &State::backlog},
        {"ahead"_L1, &State::ahead},
        {"inFlightMs"_L1, &State::inFlightMs},
        {"lowestDepth"_L1, &State::lowestDepth},
        {"reachedAt"_L1, &State::reachedAt},
        {"passedAt"_L1, &State::passedAt},
    });
}

CountEstimate::State CountEstimate::State::fromJson(const QJsonObject &json)
{
    State state;
    for (const auto &[name, member] : numbers())
        state.*member = std::max<qint64>(0, json[name].toInteger());
    const QJsonObject retries = json["unrelatedRetries"_L1].toObject();
    for (auto each = retries.begin(); each != retries.end(); ++each)
        state.unrelatedRetries.insert(each.key(), each.value().toInteger());
    return state;
}

QJsonObject CountEstimate::State::toJson() const
{
    QJsonObject retries;
    for (const auto &[queue, count] : unrelatedRetries.asKeyValueRange())
        retries[queue] = count;
    QJsonObject json{{u"unrelatedRetries"_s, retries}};
    for (const auto &[name, member] : numbers()) {
        if (this->*member != 0)
            json[name] = this->*member;
    }
    return json;
}

QJsonObject CountEstimate::baseline(const CountSample &sample)
{
    State state;
    state.depth = state.usualDepth = failurequeues::messagesIn(sample.destination);
    for (const Queue &queue : sample.retryQueues)
        state.unrelatedRetries.insert(queue.name, failurequeues::messagesIn(queue));
    return state.toJson();
}

ProgressForecast CountEstimate::forecast(const DestinationCopies &planned, const CountSample &sample)
{
    using enum ConsumerProgress::Status;
    const Queue &queue = sample.destination;
    if (!counted::isCounted(queue))
        return {.outcome = {.status = NoCounts, .queue = queue.name}};
    std::vector<Queue> busy = sample.retryQueues;
    std::erase_if(busy, [](const Queue &each) { return failurequeues::messagesIn(each) == 0; });
    const EpochMs retryTime = counted::retryTime(planned, queue) + counted::retryDelays(planned, busy);
    const EpochMs shortest = sample.delayMs + sample.lagMs;
    ProgressForecast forecast{
        .outcome = {.queue = queue.name, .isEstimated = true},
        .durationMs = shortest + std::max(retryTime, counted::confirmation),
        .reason = tr("the counts of “%1” take up to %2 to show a delivery, and unless it is then seen empty, a failing "
                     "message needs time to reach the DLQ")
                      .arg(queue.name, counted::durationText(shortest)),
        .advice = planned.retryTimeMs
            ? QString()
            : tr("If its consumer takes longer or gives up sooner, set the queue's retry time."),
        .assumption = tr("A message that keeps failing in “%1” is assumed to reach the DLQ within %2.")
                          .arg(queue.name, counted::durationText(retryTime))};
    if (counted::allowsExpiry(sample, failurequeues::messagesIn(queue) > 0 ? forecast.durationMs : sample.delayMs)) {
        forecast.outcome.status = NotConsumed;
        forecast.reason
            = tr("messages in “%1” can expire before its counts show that they were consumed").arg(queue.name);
        forecast.advice = tr("Raise the queue's retention period.");
    }
    return forecast;
}

bool CountEstimate::hasPassed(const ProgressHistory &history)
{
    return State::fromJson(history.samples["counts"_L1].toObject()).passedAt > 0;
}

CountEstimate::CountEstimate(const DestinationCopies &copies, const CountSample &sample, ProgressHistory &history,
                             EpochMs now)
    : m_copies(copies)
    , m_sample(sample)
    , m_history(history)
    , m_now(now)
    , m_depth(failurequeues::messagesIn(sample.destination))
    , m_ready(failurequeues::readyIn(sample.destination))
    , m_inFlight(sample.destination.inFlight.value_or(0))
    , m_state(State::fromJson(history.samples.value("counts"_L1).toObject(history.baseline)))
{ }

ConsumerProgress CountEstimate::judge()
{
    if (!counted::isCounted(m_sample.destination))
        return m_state.passedAt > 0 ? pass() : report(ConsumerProgress::Status::NoCounts);
    noteCounts();
    noteRetryQueues();
    ConsumerProgress progress = decide();
    m_state.sampledAt = m_now;
    m_state.depth = m_depth;
    m_history.samples["counts"_L1] = m_state.toJson();
    return progress;
}

bool CountEstimate::canConfirmAtOnce() const
{
    return m_state.passedAt == 0 && m_state.firstEmptyAt > 0 && m_depth == 0 && m_now >= countedAt() + m_sample.lagMs;
}

//! From then on, the counts are of a time when the copies could be received.
EpochMs CountEstimate::countedAt() const
{
    return m_copies.lastSentAt + m_sample.delayMs + m_sample.lagMs;
}

bool CountEstimate::hasTraffic() const
{
    constexpr int ownRises = 2; // late counts show the originals, and then the copies
    return m_state.rises > ownRises || m_depth > m_state.usualDepth + m_copies.count;
}

bool CountEstimate::isStalledFor(EpochMs duration) const
{
    return m_state.stalledSince > 0 && m_now - m_state.stalledSince >= duration;
}

void CountEstimate::noteCounts()
{
    if (m_depth > m_state.depth)
        ++m_state.rises;
    if (m_depth < m_state.depth)
        m_state.fellAt = m_now;
    if (!counted::isUnattended(m_sample.destination))
        m_state.stalledSince = 0;
    else if (m_state.stalledSince == 0 || m_depth < m_state.depth)
        m_state.stalledSince = m_now;

    if (m_state.passedAt == 0 && m_state.stalledSince > 0 && m_ready >= m_copies.count)
        m_state.firstEmptyAt = 0; // that count may have been wrong
    if (m_state.passedAt == 0 && m_state.firstEmptyAt == 0) {
        const EpochMs occupied = m_now - std::max(m_state.lastEmptyAt, m_copies.firstSentAt);
        m_state.longestOccupied = std::max(m_state.longestOccupied, occupied);
    }
    if (m_depth == 0) {
        m_state.lastEmptyAt = m_now;
        m_state.usualDepth = 0;
    }
}

//! What a retry queue held before the redrive is no copy. Once it has grown, any of its messages can be one.
void CountEstimate::noteRetryQueues()
{
    for (const Queue &queue : m_sample.retryQueues) {
        const qint64 depth = failurequeues::messagesIn(queue);
        qint64 &unrelated = m_state.unrelatedRetries[queue.name];
        const bool isBusy = depth > unrelated || !counted::isCounted(queue);
        unrelated = isBusy ? 0 : depth;
        if (isBusy) {
            m_busyRetryQueues.push_back(queue);
            m_state.retryingAt = m_now;
        }
    }
}

//! As many messages as there were copies are ready, and nobody takes them. Any other number is newer traffic.
bool CountEstimate::haveCopiesReappeared() const
{
    const bool wasSeenEmpty = m_state.firstEmptyAt > 0; // otherwise, only some may have returned from a consumer
    return (wasSeenEmpty ? m_ready == m_copies.count : m_ready <= m_copies.count)
        && isStalledFor(hasTraffic() || !wasSeenEmpty ? counted::briefStall : 0)
        && m_now - m_state.passedAt < counted::withdrawalPeriod && m_sample.hasOldMessages.value_or(true);
}

ConsumerProgress CountEstimate::decide()
{
    using enum ConsumerProgress::Status;
    if (m_state.passedAt > 0) {
        if (!haveCopiesReappeared())
            return pass();
        m_state.passedAt = m_state.firstEmptyAt = m_state.measuredAt = 0;
    }
    if (m_now < countedAt())
        return report(InFlight, countedAt() + counted::confirmation);
    if (counted::allowsExpiry(m_sample, m_state.longestOccupied)
        && (m_now - m_copies.lastSentAt) / 1000 >= m_sample.destination.retentionSeconds)
        return report(NotConsumed);
    advanceBacklog();
    if (m_busyRetryQueues.empty() && !m_sample.hasOldMessages.value_or(m_depth > 0))
        return confirmEmpty();
    return m_state.reachedAt == 0 ? awaitBacklog() : awaitRetries();
}

ConsumerProgress CountEstimate::confirmEmpty()
{
    if (m_state.firstEmptyAt == 0 || m_state.firstEmptyAt < m_state.retryingAt)
        m_state.firstEmptyAt = m_now;
    else if (m_now - m_state.firstEmptyAt >= counted::confirmation || canConfirmAtOnce())
        return pass();
    return report(ConsumerProgress::Status::InFlight, m_state.firstEmptyAt + counted::confirmation);
}

void CountEstimate::advanceBacklog()
{
    // A consumer that stops returns what it held, so the copies may be ready again.
    if (m_state.measuredAt == 0 || isStalledFor(counted::longStall)) {
        m_state.measuredAt = m_now;
        const bool isNextBatch = m_ready <= m_inFlight && m_depth <= m_state.usualDepth;
        m_state.backlog = m_ready;
        m_state.ahead = isNextBatch ? 0 : m_ready;
        m_state.lowestDepth = m_depth;
        m_state.reachedAt = m_state.inFlightMs = 0;
    } else {
        // Steady counts show no rate. But no message stays in flight for longer than the retry time.
        constexpr EpochMs longestGap = 30'000;
        const EpochMs longest = std::max<EpochMs>(1000, counted::retryTime(m_copies, m_sample.destination));
        m_state.inFlightMs += m_inFlight * std::clamp<EpochMs>(m_now - m_state.sampledAt, 0, longestGap);
        const qint64 consumed = std::max(m_state.depth - m_depth, m_state.inFlightMs / longest);
        m_state.inFlightMs %= longest;
        m_state.ahead = std::clamp<qint64>(m_state.ahead - consumed, 0, m_ready);
        m_state.lowestDepth = std::min(m_state.lowestDepth, m_depth);
    }
    // Other FIFO groups pass one that is blocked, so what they consume says nothing about it.
    const bool mayBeBlocked = m_sample.destination.fifo.value_or(false) && m_ready > 0 && m_depth > m_state.usualDepth;
    if (m_state.reachedAt == 0 && m_state.ahead == 0 && !mayBeBlocked)
        m_state.reachedAt = m_now;
}

ConsumerProgress CountEstimate::awaitBacklog() const
{
    using enum ConsumerProgress::Status;
    ConsumerProgress progress = report(isStalledFor(counted::briefStall) ? NoConsumer : Backlog);
    progress.ahead = m_state.ahead > 0 ? m_state.ahead : m_ready;
    if (progress.status == NoConsumer || (m_inFlight == 0 && m_state.fellAt == 0))
        return progress;
    // Until a rate is known: by then, a message in flight must have left.
    const EpochMs firstStep = m_inFlight > 0 ? counted::retryTime(m_copies, m_sample.destination) : 0;
    progress.until = m_state.measuredAt + std::max(firstStep, counted::briefStall);
    if (const qint64 consumed = m_state.backlog - m_state.ahead; consumed > 0 && m_state.ahead > 0)
        progress.until = m_now + (m_now - m_state.measuredAt) * m_state.ahead / consumed;
    return progress;
}

//! The copies have been received, and the queue is never empty.
ConsumerProgress CountEstimate::awaitRetries()
{
    using enum ConsumerProgress::Status;
    const EpochMs retryTime = counted::retryTime(m_copies, m_sample.destination);
    const EpochMs lastReturn = m_state.reachedAt + counted::retryDelays(m_copies, m_sample.retryQueues);
    for (const Queue &queue : m_busyRetryQueues) {
        if (m_now < lastReturn + retryTime)
            return {.status = InRetryQueue, .queue = queue.name, .until = lastReturn + retryTime};
        if (counted::isUnattended(queue))
            return {.status = InRetryQueue, .queue = queue.name};
    }
    const EpochMs end = std::clamp(m_state.retryingAt, m_state.reachedAt, lastReturn) + retryTime;
    if (m_now < end)
        return report(InFlight, end);

    // Only a receive moves a message to the DLQ, so the consumers must still be at work.
    const bool isKeepingUp = m_inFlight > 0 && (m_ready <= m_state.backlog || m_state.fellAt > m_state.reachedAt);
    if (m_ready > 0 && m_depth >= m_state.depth && !isKeepingUp)
        return report(InFlight, end + counted::longStall);
    if (m_sample.hasOldMessages.value_or(false))
        return report(InFlight, end + counted::longestBackOff);

    // A consumer that backs off hides a copy for longer than the queue's settings say, so the depth never returns to
    // what it was. A surplus beyond the number of copies is a change in traffic.
    const qint64 surplus = m_state.lowestDepth - m_state.usualDepth;
    if (surplus > 0 && surplus <= m_copies.count) {
        const EpochMs extended = end + (m_copies.retryTimeMs ? 0 : counted::longestBackOff);
        if (m_now < extended || !hasTraffic())
            return report(InFlight, extended);
    }
    return pass();
}

ConsumerProgress CountEstimate::pass()
{
    if (m_state.passedAt == 0) {
        if (counted::allowsExpiry(m_sample, m_state.longestOccupied))
            return report(ConsumerProgress::Status::NotConsumed);
        m_state.passedAt = m_now;
    }
    return {.queue = m_copies.queue, .isEstimated = true};
}

ConsumerProgress CountEstimate::report(ConsumerProgress::Status status, std::optional<EpochMs> until) const
{
    return {.status = status, .queue = m_copies.queue, .until = until > m_now ? until : std::nullopt};
}

} // namespace dlo
