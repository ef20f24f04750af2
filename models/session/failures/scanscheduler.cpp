// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/failures/scanscheduler.h"

#include "brokers/queueroles.h"
#include "session/failures/historystore.h"
#include "session/failures/listclassifier.h"
#include "session/failures/removallog.h"
#include "session/session.h"

#include <QDateTime>
#include <QElapsedTimer>

using namespace std::chrono_literals;

namespace dlo {

void ScanScheduler::Dlq::request(Scope scope)
{
    (scope == Scope::All ? needsAll : scope == Scope::Newest ? needsNewest : needsHandled) = true;
    requestedAt = QDateTime::currentMSecsSinceEpoch();
}

ScanScheduler::ScanScheduler(Session &session, HistoryStore &store, QueueTest isUpdating,
                             std::function<void(DlqRead)> receiver)
    : m_session(session)
    , m_store(store)
    , m_isUpdating(std::move(isUpdating))
    , m_receiver(std::move(receiver))
{
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, &ScanScheduler::dispatch);
    connect(&session.depth(), &DepthSampler::sampled, this, &ScanScheduler::onDepths);
    connect(&session, &Session::acted, this, &ScanScheduler::onAction);
    connect(&session, &Session::dataChanged, this, &ScanScheduler::schedule);
    connect(&session.loader(), &LetterLoader::changed, this, &ScanScheduler::schedule);
}

void ScanScheduler::start()
{
    m_isStarted = true;
    schedule();
}

void ScanScheduler::setMonitored(QueueTest isMonitored)
{
    m_isMonitored = std::move(isMonitored);
    schedule();
}

void ScanScheduler::schedule()
{
    m_timer.start(0);
}

bool ScanScheduler::canScan() const
{
    return m_session.can(Ability::ListLetters) && m_session.info().capabilities.reading != ReadEffect::Received;
}

//! An alert must not wait for the end of a long run.
bool ScanScheduler::mustYield(const QString &queue) const
{
    return (isListWorthAwaiting(m_session.loader()) || m_session.isBusy()) && !isMonitored(queue);
}

FailureSurvey::State ScanScheduler::state(const QString &queue) const
{
    using enum FailureSurvey::State;
    const Dlq dlq = m_dlqs.value(queue);
    const bool isUnread = !m_store.history({queue, {}});
    if (dlq.failures > 0)
        return Unreadable;
    if (isScanning(queue) || (isUnread && (m_polledAt == 0 || dlq.hasNewDepth)))
        return Pending;
    if (!dlq.isOutdated())
        return Current;
    if (!canScan())
        return m_session.can(Ability::ListLetters) ? NeedsConsent : Unreadable;
    return Pending;
}

bool ScanScheduler::mayHaveShrunk(const QString &queue) const
{
    const Dlq dlq = m_dlqs.value(queue);
    return dlq.hasShrunk || (dlq.depth && dlq.depth < dlq.comparedDepth);
}

bool ScanScheduler::isIdle() const
{
    for (const auto &[queue, dlq] : m_dlqs.asKeyValueRange()) {
        if (dlq.hasNewDepth || nextScan(queue, dlq))
            return false;
    }
    return m_scanning.isEmpty();
}

void ScanScheduler::onDepths()
{
    const DepthSampler &sampler = m_session.depth();
    if (sampler.error())
        return;
    const bool followsGap = m_polledAt != 0 && sampler.sampledAt() - m_polledAt > sampler.gapLimit();
    m_polledAt = sampler.sampledAt();
    const Capabilities &can = m_session.info().capabilities;
    QSet<QString> missing(m_dlqs.keyBegin(), m_dlqs.keyEnd());
    for (const DepthReading &reading : sampler.readings()) {
        missing.remove(reading.queue);
        if (!reading.group.isEmpty() || sampler.isCarriedOver(reading.queue))
            continue;
        Dlq &dlq = m_dlqs[reading.queue];
        dlq.depth = reading.depth;
        dlq.countedAt = sampler.askedAt() - (reading.isCurrent ? 0 : EpochMs(1000) * can.depthLagSeconds);
        dlq.hasNewDepth = true;
        if (followsGap)
            dlq.request(Scope::Newest);
    }
    for (const QString &queue : std::as_const(missing)) {
        if (!std::ranges::contains(m_session.queues(), queue, &Queue::name)
            || isLiveQueue(can, m_session.queues(), queue)) {
            m_dlqs.remove(queue);
            m_store.remove(queue);
        }
    }
    schedule();
}

//! The journal has the messages that other actions remove.
void ScanScheduler::onAction(const Verdict &verdict)
{
    const auto dlq = m_dlqs.find(verdict.letter.queue);
    if (dlq == m_dlqs.end())
        return;
    dlq->readDepth.reset();
    if (isOfAll(verdict.action) && verdict.outcome != Outcome::Refused) {
        dlq->hasShrunk = true;
        dlq->request(Scope::All);
        schedule();
    }
}

void ScanScheduler::noteListed(const DlqRead &read)
{
    if (!read.group.isEmpty())
        return;
    if (read.extent != DlqRead::Extent::Whole && canScan())
        return invalidate(read.queue);
    Dlq &dlq = m_dlqs[read.queue];
    if (read.startedAt < dlq.requestedAt && m_store.history({read.queue, {}}))
        return;
    dlq.needsAll = dlq.needsNewest = dlq.hasShrunk = false;
    dlq.failures = 0;
    dlq.readAllAt = std::max(dlq.readAllAt, read.readAt);
    if (!canScan())
        dlq.readDepth = dlq.depth;
}

void ScanScheduler::invalidate(const QString &queue)
{
    if (canScan() && m_dlqs.value(queue).depth > 0) {
        m_dlqs[queue].request(Scope::All);
        schedule();
    }
}

void ScanScheduler::recordEmpty(const QString &queue, const Dlq &dlq)
{
    const EpochMs age = m_session.depth().now() - dlq.countedAt;
    m_receiver({.queue = queue,
                .extent = DlqRead::Extent::Whole,
                .startedAt = QDateTime::currentMSecsSinceEpoch() - age,
                .readAt = m_polledAt});
}

void ScanScheduler::compare(const QString &queue, Dlq &dlq)
{
    dlq.hasNewDepth = false;
    const auto history = m_store.history({queue, {}});
    const qint64 count = history ? history->count() : 0;
    const bool isAfterRead = !history || dlq.countedAt >= history->readAt;
    const auto before = dlq.depth ? std::exchange(dlq.comparedDepth, dlq.depth) : std::nullopt;
    if (dlq.depth == 0 && (count == 0 || isAfterRead)) {
        if (!history || !history->isComplete || count > 0 || dlq.isOutdated())
            recordEmpty(queue, dlq);
        dlq.needsAll = dlq.needsNewest = dlq.hasShrunk = false;
        dlq.failures = 0;
        dlq.readDepth = 0;
        return;
    }
    // Others may remove as many as arrive, which no depth shows.
    const bool isOld = isMonitored(queue) && m_session.canReadFreely()
        && std::abs(m_polledAt - dlq.readAllAt) >= m_pace.refresh.count();
    if (!history || dlq.failures > 0 || isOld)
        dlq.request(Scope::All);
    if (!dlq.depth && isMonitored(queue) && canScan())
        dlq.request(Scope::Newest);
    if (!history || !dlq.depth)
        return;
    if (history->isComplete && dlq.depth == count) {
        if (!canScan())
            dlq.needsAll = dlq.needsNewest = dlq.hasShrunk = false;
        return;
    }
    const bool hasChanged = before && dlq.depth != before;
    const bool isUnexplained = isAfterRead && dlq.depth != dlq.readDepth;
    if (history->isComplete ? dlq.depth < count : dlq.depth < before) {
        if (dlq.depth < before || isUnexplained) {
            dlq.hasShrunk = true;
            dlq.request(Scope::All);
        }
    } else if (hasChanged || !before) {
        if (canScan() || isAfterRead)
            dlq.request(Scope::Newest);
    } else if (history->isComplete && isUnexplained && !dlq.needsNewest) {
        dlq.request(Scope::All); // some arrivals are not at the start of the list
    }
}

std::optional<std::pair<ScanScheduler::Scope, QDeadlineTimer>> ScanScheduler::nextScan(const QString &queue,
                                                                                       const Dlq &dlq) const
{
    const Capabilities &can = m_session.info().capabilities;
    const bool needsHandled = dlq.needsHandled && m_isStarted && can.readsRanges && dlq.depth > 0 && dlq.failures == 0;
    if ((!dlq.isOutdated() && !needsHandled) || !m_session.isReady() || m_session.isUnreachable() || !canScan()
        || !isEnabled(queue) || isLiveQueue(can, m_session.queues(), queue))
        return std::nullopt;
    if (!dlq.isOutdated())
        return std::pair(Scope::Handled, QDeadlineTimer(0));
    const bool canContinue = can.newestFirst && can.identity == Identity::Strong && m_store.history({queue, {}});
    if (canContinue && dlq.needsNewest && !(dlq.needsAll && dlq.nextReadOfAll.hasExpired()))
        return std::pair(Scope::Newest, dlq.nextRead);
    return std::pair(Scope::All, std::max(dlq.nextRead, dlq.nextReadOfAll));
}

void ScanScheduler::dispatch()
{
    // Unread queues come first, the smallest in front, and then those that have waited longest.
    std::vector<std::tuple<bool, EpochMs, qint64, QString, Scope>> due;
    QDeadlineTimer wake(QDeadlineTimer::Forever);
    for (const auto &[queue, dlq] : m_dlqs.asKeyValueRange()) {
        if (isScanning(queue) || m_isUpdating(queue))
            continue;
        if (dlq.hasNewDepth)
            compare(queue, dlq);
        const auto next = nextScan(queue, dlq);
        if (!next)
            continue;
        const auto history = m_store.history({queue, {}});
        const QDeadlineTimer at = mustYield(queue) ? QDeadlineTimer(1s) : std::max(next->second, m_pause);
        if (at.hasExpired())
            due.emplace_back(next->first == Scope::Handled, history ? history->readAt : 0, dlq.depth.value_or(0), queue,
                             next->first);
        else
            wake = std::min(wake, at);
    }
    if (!wake.isForever())
        m_timer.start(std::min<std::chrono::milliseconds>(wake.remainingTime() * 1ms, 1h));
    std::ranges::sort(due);
    for (const auto &[isHandled, readAt, depth, queue, scope] : due) {
        const qsizetype atOnce = readAt == 0 && m_initialBudget > 0 && m_session.canReadFreely() ? 3 : 1;
        if (m_scanning.size() < atOnce)
            scan(queue, scope);
    }
    Q_EMIT stateChanged();
}

QCoro::Task<> ScanScheduler::scan(QString queue, Scope scope)
{
    const QPointer self(this);
    BackgroundRead request{.query = {.queue = queue},
                           .mayContinue = [self, queue] { return self && !self->mustYield(queue); }};
    const bool isFirstRead = scope == Scope::Handled || !m_store.history({queue, {}});
    const auto depth = m_dlqs[queue].depth;
    if (scope == Scope::Handled) {
        m_dlqs[queue].needsHandled = false;
        request.query.range = {.states = StateFilter::Handled,
                               .since = m_polledAt - std::chrono::milliseconds(RemovalLog::maxAge).count()};
    } else {
        m_dlqs[queue].needsNewest = false;
        m_dlqs[queue].needsAll &= scope == Scope::Newest;
        request.known = scope == Scope::Newest ? m_store.entry(queue).records : nullptr;
    }
    m_scanning += queue;
    QElapsedTimer elapsed;
    elapsed.start();
    auto outcome = co_await readInBackground(&m_session, std::move(request));
    if (!self)
        co_return;
    m_scanning -= queue;
    schedule();
    pauseAfter(elapsed.elapsed() * 1ms, outcome.cost, isFirstRead);

    constexpr int auditedFactor = 60;
    constexpr int fullBudgetFactor = 20;
    const auto interval = m_pace.ofAQueue * (m_session.canReadFreely() ? 1 : auditedFactor);
    Dlq &dlq = m_dlqs[queue];
    if (!outcome.read) {
        const Error &error = outcome.read.error();
        m_pause = std::max(m_pause, QDeadlineTimer(error.retryAfter.value_or(0ms)));
        if (error.kind == ErrorKind::Cancelled) {
            dlq.request(scope);
            m_pause = std::max(m_pause, QDeadlineTimer(1s));
        } else if (scope != Scope::Handled) {
            const auto backoff = interval * (1 << std::min(dlq.failures++, 10));
            dlq.nextRead = QDeadlineTimer(std::max(interval, std::min(backoff, m_pace.refresh)));
        }
        co_return;
    }
    if (scope != Scope::Handled) {
        dlq.failures = 0;
        dlq.nextRead = QDeadlineTimer(interval);
    }
    if (scope != Scope::Handled && outcome.read->extent != DlqRead::Extent::Newest) {
        dlq.hasShrunk = dlq.hasShrunk && dlq.needsAll;
        dlq.readDepth = depth;
        dlq.readAllAt = outcome.read->readAt;
        dlq.nextReadOfAll = QDeadlineTimer(m_pace.ofAQueue * int(fullBudgetFactor * outcome.cost));
    }
    m_receiver(*std::move(outcome.read));
}

//! Keeps the background reads to a tenth of the time.
void ScanScheduler::pauseAfter(std::chrono::milliseconds duration, double cost, bool isFirstRead)
{
    std::chrono::milliseconds pause = 9 * duration;
    if (isFirstRead)
        m_initialBudget -= cost;
    if (isFirstRead && m_initialBudget > 0)
        pause = 0ms;
    m_pause = std::max(m_pause, QDeadlineTimer(std::min(pause, m_pace.longestPause)));
}

} // namespace dlo
