// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/dlq/indexrefresher.h"

#include "brokers/queueroles.h"
#include "monitoring/dlq/historystore.h"
#include "monitoring/dlq/removallog.h"

#include <QDateTime>

#include <algorithm>
#include <ranges>
#include <utility>

using namespace std::chrono_literals;

namespace dlo {

namespace {

constexpr qint64 maxCountedMessages = 1'000'000;
constexpr qint64 cheapToRead = 100; //!< messages

} // namespace

void IndexRefresher::Dlq::request(Scope scope)
{
    (scope == Scope::All ? needsAll : scope == Scope::Newest ? needsNewest : needsHandled) = true;
    requestedAt = QDateTime::currentMSecsSinceEpoch();
}

void IndexRefresher::Dlq::setCurrent()
{
    needsCheck = needsNewest = needsAll = hasShrunk = isRequired = hasConsent = false;
    failedScope.reset();
    differsSince.reset();
    newRecords.reset();
    highestDepth = depth.value_or(0);
}

IndexRefresher::IndexRefresher(IndexContext &context, HistoryStore &store, QueueTest isUpdating,
                               std::function<void(DlqRead)> receiver)
    : m_context(context)
    , m_store(store)
    , m_isUpdating(std::move(isUpdating))
    , m_receiver(std::move(receiver))
{
    m_soon.setSingleShot(true);
    connect(&m_soon, &QTimer::timeout, this, &IndexRefresher::plan);
    connect(&store, &HistoryStore::loaded, this, &IndexRefresher::onLoaded);
    connect(&context.depth, &DepthSampler::sampled, this, &IndexRefresher::onDepths);
    connect(&context.list, &LetterLoader::changed, this, [this] {
        const LetterQuery &query = m_context.list.query();
        if (query.queue && query.group && m_context.list.state() == LetterLoader::State::Complete)
            require(*query.queue);
        schedule();
    });
}

void IndexRefresher::start()
{
    m_isStarted = true;
    schedule();
}

void IndexRefresher::setMonitored(QueueTest isMonitored, QueueTest isCounted)
{
    m_isMonitored = std::move(isMonitored);
    m_isCounted = std::move(isCounted);
    schedule();
}

void IndexRefresher::schedule()
{
    m_soon.start(0);
}

const IndexRefresher::Dlq &IndexRefresher::dlqOf(const QString &queue) const
{
    static const Dlq unknown;
    const auto found = m_dlqs.find(queue);
    return found == m_dlqs.end() ? unknown : found->second;
}

//! The list of one group needs the other groups' messages for its siblings.
bool IndexRefresher::isRequired(const QString &queue) const
{
    const LetterQuery &listed = m_context.list.query();
    return dlqOf(queue).isRequired
        || (listed.group && listed.queue == queue && m_context.canReadFreely() && m_context.can().lettersHaveGroups());
}

bool IndexRefresher::isEnabled(const QString &queue) const
{
    return m_isStarted || isMonitored(queue) || isRequired(queue);
}

bool IndexRefresher::canContinue() const
{
    return m_context.can().newestFirst && m_context.can().identity == Identity::Strong && m_context.canReadUnasked();
}

//! The broker's polls report each new record, through noteRecords().
bool IndexRefresher::isToldOfRecords(const QString &queue) const
{
    return m_isStarted && !m_store.entry(queue).bookmark.position.isEmpty();
}

DlqIndex::State IndexRefresher::state(const QString &queue) const
{
    using enum DlqIndex::State;
    const Dlq &dlq = dlqOf(queue);
    const bool isUnread = !m_store.history({queue, {}});
    if (dlq.hasConsent)
        return Pending;
    if (dlq.failedScope)
        return Unreadable;
    if (dlq.isScanning || (isUnread && (m_polledAt == 0 || dlq.hasNewDepth)))
        return Pending;
    if (!dlq.isOutdated())
        return Current;
    if (!m_context.canReadUnasked())
        return m_context.can().can(Ability::ListLetters) ? NeedsConsent : Unreadable;
    return Pending;
}

bool IndexRefresher::mayHaveShrunk(const QString &queue) const
{
    const Dlq &dlq = dlqOf(queue);
    return dlq.hasShrunk || dlq.needsCheck || (dlq.depth && dlq.depth < dlq.comparedDepth);
}

bool IndexRefresher::isPending(const QString &queue) const
{
    const Dlq &dlq = dlqOf(queue);
    return dlq.isScanning || (!dlq.failedScope && dlq.isOutdated() && nextRead(queue, dlq));
}

bool IndexRefresher::isIdle() const
{
    return std::ranges::none_of(m_dlqs, [this](const auto &each) {
        return each.second.hasNewDepth || each.second.isScanning || nextRead(each.first, each.second);
    });
}

void IndexRefresher::onLoaded()
{
    for (const QString &queue : m_store.queues()) {
        const auto bookmark = m_store.entry(queue).bookmark;
        Dlq &dlq = m_dlqs[queue];
        dlq.readDepth = dlq.comparedDepth = bookmark.depth;
        dlq.highestDepth = bookmark.depth.value_or(0);
        dlq.needsHandled = !bookmark.hasHandled;
        dlq.needsCheck = m_context.canReadFreely() && !isToldOfRecords(queue);
    }
}

void IndexRefresher::onDepths()
{
    const DepthSampler &sampler = m_context.depth;
    if (sampler.error())
        return;
    const bool followsGap = m_polledAt != 0 && sampler.sampledAt() - m_polledAt > sampler.gapLimit();
    m_polledAt = sampler.sampledAt();
    QSet<QString> polled;
    for (const DepthReading &reading : sampler.readings()) {
        polled += reading.queue;
        if (!reading.group.isEmpty() || sampler.isCarriedOver(reading.queue))
            continue;
        Dlq &dlq = m_dlqs[reading.queue];
        dlq.depth = reading.depth;
        dlq.countedInPoll = sampler.asked();
        dlq.countedAt = sampler.askedAt() - (reading.isCurrent ? 0 : EpochMs(1000) * m_context.can().depthLagSeconds);
        dlq.hasNewDepth = true;
        if (followsGap && m_context.canReadFreely() && !isToldOfRecords(reading.queue))
            dlq.needsCheck = true;
    }
    dropDeleted(polled);
    schedule();
}

void IndexRefresher::dropDeleted(const QSet<QString> &polled)
{
    if (m_context.broker && m_context.broker->info().listGap())
        return;
    const std::vector<Queue> &queues = m_context.list.queues();
    std::erase_if(m_dlqs, [&](const auto &each) {
        const auto &[name, dlq] = each;
        if (polled.contains(name) || dlq.isScanning)
            return false;
        const auto listed = std::ranges::find(queues, name, &Queue::name);
        // A stored index waits until the queues are listed and their roles are known.
        const bool isAwaited
            = dlq.countedInPoll == 0 && (listed == queues.end() ? queues.empty() : listed->isRoleUncertain);
        const bool isGone = !isAwaited && (listed == queues.end() || isLiveQueue(m_context.can(), queues, name));
        if (isGone)
            m_store.remove(name);
        return isGone;
    });
}

//! The journal has the messages that other actions remove.
void IndexRefresher::noteAction(const Verdict &verdict)
{
    const auto found = m_dlqs.find(verdict.letter.queue);
    if (found == m_dlqs.end())
        return;
    Dlq &dlq = found->second;
    dlq.readDepth = dlq.wholeDepth = std::nullopt;
    if (isOfAll(verdict.action) && verdict.outcome != Outcome::Refused) {
        dlq.hasShrunk = true;
        dlq.request(Scope::All);
        schedule();
    }
}

void IndexRefresher::noteListed(DlqRead &read)
{
    if (!read.group.isEmpty())
        return;
    if (read.extent != DlqRead::Extent::Whole && m_context.canReadUnasked())
        return invalidate(read.queue);
    Dlq &dlq = m_dlqs[read.queue];
    if (read.startedAt < dlq.requestedAt && m_store.history({read.queue, {}}))
        return;
    dlq.setCurrent();
    dlq.unseen = 0;
    dlq.readInPoll = m_context.depth.asked();
    read.coveredDepth = dlq.readDepth = m_context.canReadUnasked() ? std::nullopt : dlq.depth;
}

void IndexRefresher::noteRecords(const QString &queue, qint64 count, bool isRewritten)
{
    Dlq &dlq = m_dlqs[queue];
    dlq.newRecords = dlq.newRecords.value_or(0) + count;
    dlq.request(isRewritten || !m_store.history({queue, {}}) ? Scope::All : Scope::Newest);
    schedule();
}

void IndexRefresher::invalidate(const QString &queue)
{
    if (m_context.canReadUnasked() && dlqOf(queue).depth > 0) {
        m_dlqs[queue].request(Scope::All);
        schedule();
    }
}

void IndexRefresher::checkNewest()
{
    for (auto &[queue, dlq] : m_dlqs) {
        if (m_context.canReadFreely() && dlq.depth > 0 && isEnabled(queue) && !isToldOfRecords(queue))
            dlq.request(Scope::Newest);
    }
    schedule();
}

void IndexRefresher::require(const QString &queue)
{
    if (!m_context.canReadFreely() || !m_context.can().lettersHaveGroups())
        return;
    Dlq &dlq = m_dlqs[queue];
    dlq.isRequired = dlq.hasNewDepth = true;
    schedule();
}

void IndexRefresher::readOnce(const QString &queue)
{
    Dlq &dlq = m_dlqs[queue];
    dlq.hasConsent = true;
    dlq.nextRead = dlq.nextReadOfAll = QDeadlineTimer(0);
    dlq.request(Scope::All);
    schedule();
}

void IndexRefresher::recordEmpty(const QString &queue, const Dlq &dlq)
{
    const EpochMs age = m_context.depth.now() - dlq.countedAt;
    m_receiver({.queue = queue,
                .extent = DlqRead::Extent::Whole,
                .startedAt = QDateTime::currentMSecsSinceEpoch() - age,
                .readAt = m_polledAt});
}

void IndexRefresher::compare(const QString &queue, Dlq &dlq)
{
    dlq.hasNewDepth = false;
    if (dlq.depth && std::exchange(dlq.comparedDepth, dlq.depth) != dlq.depth && dlq.depth != dlq.wholeDepth)
        dlq.wholeDepth.reset();
    const auto history = m_store.history({queue, {}});
    const qint64 count = history ? history->count() : 0;
    const bool isAfterRead = !history || dlq.countedAt >= history->readAt;
    const bool canRead = m_context.canReadUnasked();
    if (dlq.depth == 0 && (count == 0 || isAfterRead) && !dlq.newRecords) {
        if (!history || !history->isComplete || count > 0 || dlq.isOutdated())
            recordEmpty(queue, dlq);
        dlq.setCurrent();
        dlq.readDepth = 0;
        return;
    }
    if (!history || dlq.failedScope)
        dlq.request(history ? *dlq.failedScope : Scope::All);
    if (!history)
        return;
    if (isEnabled(queue) && canRead) {
        // Others may remove as many as arrive, which no depth shows.
        const auto maxAge
            = isCounted(queue) ? std::min<std::chrono::milliseconds>(1min, m_pace.refresh) : m_pace.refresh;
        const bool isOld = m_context.canReadFreely() && !isToldOfRecords(queue)
            && std::abs(m_polledAt - history->readAt) >= maxAge.count();
        if (isOld || (!dlq.depth && isMonitored(queue)))
            dlq.request(Scope::Newest);
    }
    if (!dlq.depth)
        return;
    if (history->isComplete && *dlq.depth - dlq.unseen == count) {
        // The depth has caught up with an action. Otherwise, a depth that is back where it was hides other messages.
        if (!canRead && !dlq.hasConsent && !dlq.readDepth)
            dlq.setCurrent();
        dlq.readDepth = dlq.depth;
        dlq.hasShrunk = dlq.hasShrunk && dlq.needsAll;
        dlq.isRequired = dlq.isRequired && dlq.isOutdated();
        dlq.differsSince.reset();
        return;
    }
    // An earlier start or a command has removed messages since the read, so the same depth now means arrivals.
    if (const auto &removals = history->ownRemovals; !removals.empty() && removals.back() > history->readAt
        && dlq.countedAt > removals.back() && *dlq.depth - dlq.unseen > count)
        dlq.readDepth.reset();
    if (dlq.depth != dlq.readDepth && (canRead ? dlq.readInPoll < dlq.countedInPoll : isAfterRead))
        dlq.request(Scope::Newest);
    if (isAfterRead && dlq.depth != dlq.wholeDepth)
        compareRemovals(queue, dlq, *history);
}

//! For a difference that reading the newest messages does not settle.
void IndexRefresher::compareRemovals(const QString &queue, Dlq &dlq, const FailureHistory &history)
{
    constexpr std::chrono::milliseconds longestDifference = 1h;
    // A DLQ that has lost a tenth of its messages is read again.
    constexpr qint64 readsPerRemoval = 10;
    const qint64 count = history.count();
    const qint64 depth = *dlq.depth - dlq.unseen;
    dlq.highestDepth = std::max(dlq.highestDepth, depth);
    const qint64 removed = (history.isComplete ? count : std::max(count, dlq.highestDepth)) - depth;
    dlq.hasShrunk = dlq.hasShrunk || removed > 0;
    const bool hasReadNewest = dlq.depth == dlq.readDepth;
    const bool isLog = !m_store.entry(queue).bookmark.position.isEmpty(); // any read of it finds the removals
    if (!m_context.canReadUnasked() || (!hasReadNewest && (isLog || removed <= 0)))
        return;
    bool isDue = history.isComplete || (isCounted(queue) && depth <= maxCountedMessages); // some are not at the start
    if (removed > 0) {
        dlq.differsSince = dlq.differsSince.value_or(m_polledAt);
        isDue = count <= std::max(cheapToRead, readsPerRemoval * removed) || isMonitored(queue)
            || (history.isComplete && isRequired(queue))
            || std::abs(m_polledAt - *dlq.differsSince) >= longestDifference.count();
    }
    if (isDue)
        dlq.request(Scope::All);
}

std::optional<IndexRefresher::NextRead> IndexRefresher::nextRead(const QString &queue, const Dlq &dlq) const
{
    using enum ScheduledJob::Priority;
    const Capabilities &can = m_context.can();
    const bool needsHandled
        = dlq.needsHandled && m_isStarted && can.readsRanges && dlq.depth > 0 && !dlq.failedScope && !dlq.hasConsent;
    if ((!dlq.isOutdated() && !needsHandled) || !m_context.broker)
        return std::nullopt;
    // The poll that reports new records knows their topic to be a DLQ, before the queues are listed.
    const bool isLive = (dlq.newRecords ? isKnownLiveQueue : isLiveQueue)(can, m_context.list.queues(), queue);
    if (dlq.hasConsent && !isLive)
        return NextRead{.priority = Alert};
    if (isLive || !m_context.canReadUnasked() || !isEnabled(queue) || (m_context.depth.error() && !dlq.newRecords))
        return std::nullopt;
    if (!dlq.isOutdated())
        return NextRead{.scope = Scope::Handled};
    const bool isRead = m_store.history({queue, {}}) != nullptr;
    const bool readsNewest = isRead && canContinue() && (dlq.needsNewest || dlq.needsCheck)
        && !(dlq.needsAll && dlq.nextReadOfAll.hasExpired());
    const bool isSmall = dlq.depth.or_else([&dlq] { return dlq.newRecords; }).value_or(0) <= cheapToRead;
    const bool isChange = readsNewest ? dlq.needsNewest : isSmall || isRequired(queue);
    return NextRead{.scope = readsNewest ? Scope::Newest : Scope::All,
                    .at = readsNewest ? dlq.nextRead : std::max(dlq.nextRead, dlq.nextReadOfAll),
                    .priority = isMonitored(queue) ? Alert
                        : isChange                 ? Change
                                                   : Backlog};
}

void IndexRefresher::plan()
{
    const bool mayStart
        = m_context.canReadFreely() || std::ranges::none_of(m_dlqs | std::views::values, &Dlq::isScanning);
    for (auto &[queue, dlq] : m_dlqs) {
        if (dlq.isScanning)
            continue;
        const bool isWaiting = m_isUpdating(queue);
        if (dlq.hasNewDepth && !isWaiting)
            compare(queue, dlq);
        const auto next = isWaiting || !mayStart ? std::nullopt : nextRead(queue, dlq);
        if (!next) {
            if (dlq.job)
                dlq.job->stop();
            continue;
        }
        if (!dlq.job)
            dlq.job = std::make_unique<ScheduledJob>([this, queue] { scan(queue); }, m_context.scheduler);
        // Unread queues come first, the smallest in front, and then those that have waited longest.
        const auto history = m_store.history({queue, {}});
        const qint64 rank = history ? history->readAt : dlq.depth.value_or(dlq.newRecords.value_or(0));
        dlq.job->setPriority(next->priority, next->scope == Scope::Handled ? std::numeric_limits<qint64>::max() : rank);
        dlq.job->start(next->at.remainingTime() * 1ms);
    }
    Q_EMIT stateChanged();
}

DlqReader IndexRefresher::readerFor(const QString &queue, const Dlq &dlq, Scope scope) const
{
    DlqReader reader{.query = {.queue = queue},
                     .record = std::bind_front(&recordWithCauses, QPointer(&m_context), scope != Scope::Handled)};
    if (m_context.can().reading == ReadEffect::Audited)
        reader.budget.messages = DlqReader::maxAuditedMessages;
    else if (dlq.hasConsent || isCounted(queue))
        reader.budget = {.messages = maxCountedMessages};
    if (scope == Scope::Handled) {
        reader.query.range = {.states = StateFilter::Handled,
                              .since = m_polledAt - std::chrono::milliseconds(RemovalLog::maxAge).count()};
        return reader;
    }
    qint64 expected = std::max(dlq.depth.value_or(0), dlq.newRecords.value_or(0));
    if (scope == Scope::Newest) {
        const HistoryStore::Entry entry = m_store.entry(queue);
        const FailureHistory &history = *entry.groups.value(QString());
        expected -= history.isComplete ? history.count() : dlq.readDepth.value_or(expected);
        expected = dlq.newRecords.value_or(expected);
        reader.query.after = entry.bookmark.position;
        reader.known = reader.query.after.isEmpty() ? entry.records : nullptr;
    }
    if (dlq.depth || dlq.newRecords || scope == Scope::Newest)
        reader.query.expected = std::clamp<qint64>(expected, 1, reader.budget.messages);
    return reader;
}

QCoro::Task<> IndexRefresher::scan(QString queue)
{
    const QPointer self(this);
    Dlq &dlq = m_dlqs[queue]; // it is not erased during a scan
    const bool isSecond
        = !m_context.canReadFreely() && std::ranges::any_of(m_dlqs | std::views::values, &Dlq::isScanning);
    const auto next = isSecond || m_isUpdating(queue) ? std::nullopt : nextRead(queue, dlq);
    if (!next) {
        const Error cancelled = closedError();
        dlq.job->finish(&cancelled);
        co_return;
    }
    const Scope scope = next->scope;
    const DlqReader reader = readerFor(queue, dlq, scope);
    const auto depth = dlq.newRecords ? std::nullopt : dlq.depth;
    if (scope == Scope::Handled) {
        dlq.needsHandled = false;
    } else {
        dlq.needsCheck = dlq.needsNewest = false;
        dlq.needsAll &= scope == Scope::Newest;
        dlq.newRecords.reset();
        dlq.readInPoll = m_context.depth.asked();
    }
    dlq.isScanning = true;
    auto outcome = co_await readDlq(m_context.broker, reader);
    if (!self)
        co_return;
    dlq.isScanning = dlq.hasConsent = false;
    schedule();

    constexpr int auditedFactor = 60;
    constexpr int fullBudgetFactor = 20;
    const bool isFree = m_context.canReadFreely();
    const auto interval = m_pace.ofAQueue * (isFree ? 1 : auditedFactor);
    if (const auto &error = outcome.scan.error; error && outcome.scan.end != DlqScan::End::EndlessPages) {
        dlq.job->finish(&*error);
        if (error->kind == ErrorKind::Cancelled) {
            dlq.request(scope);
            dlq.nextRead = QDeadlineTimer(1s);
        } else if (scope != Scope::Handled) {
            dlq.failedScope = scope;
            dlq.nextRead = QDeadlineTimer(dlq.job->backOff(interval / 2, m_pace.refresh));
        }
        co_return;
    }
    dlq.job->finish();
    DlqRead &read = outcome.read;
    read.readAt = m_context.depth.now();
    if (scope != Scope::Handled) {
        if (reader.known && !read.records.rows.empty() && !reader.known->find(read.records.rows.front().id))
            dlq.wholeDepth.reset(); // as many have left as have arrived
        dlq.failedScope.reset();
        dlq.nextRead = QDeadlineTimer(isFree ? 0ms : interval);
        dlq.unseen = read.position ? outcome.scan.unseen : 0;
        read.coveredDepth = dlq.readDepth = depth;
        read.depth = read.position ? std::nullopt : m_context.depthOf(queue);
    }
    if (scope != Scope::Handled && read.extent != DlqRead::Extent::Newest) {
        dlq.hasShrunk = dlq.hasShrunk && dlq.needsAll;
        dlq.isRequired = false;
        dlq.differsSince.reset();
        dlq.wholeDepth = depth;
        dlq.highestDepth = depth.value_or(0);
        dlq.nextReadOfAll = QDeadlineTimer(m_pace.ofAQueue * std::max(1, int(fullBudgetFactor * outcome.cost)));
    }
    m_receiver(std::move(read));
}

} // namespace dlo
