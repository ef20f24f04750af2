// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/dlq/dlqindex.h"

#include "base/core/job.h"
#include "brokers/queueroles.h"
#include "monitoring/dlq/historystore.h"
#include "monitoring/dlq/indexdepthreader.h"
#include "monitoring/dlq/indexrefresher.h"
#include "monitoring/dlq/listclassifier.h"
#include "monitoring/dlq/removallog.h"

namespace dlo {

DlqIndex::DlqIndex(IndexSources sources)
    : m_context(std::move(sources))
    , m_store(std::make_unique<HistoryStore>(m_context, std::bind_front(&DlqIndex::awaitsSamples, this)))
    , m_list(std::make_unique<ListClassifier>(m_context, std::bind_front(&DlqIndex::addListed, this)))
    , m_removals(std::make_unique<RemovalLog>(m_context, *m_store))
    , m_refresher(std::make_unique<IndexRefresher>(m_context, *m_store, std::bind_front(&DlqIndex::isUpdating, this),
                                                   std::bind_front(&DlqIndex::addRead, this)))
{
    connect(m_store.get(), &HistoryStore::loaded, this, [this] {
        m_removals->reload();
        if (!m_store->queues().isEmpty())
            m_removals->update();
    });
    connect(m_store.get(), &HistoryStore::updated, this, [this](const QStringList &queues) {
        proceed();
        announce(queues);
    });
    connect(m_list.get(), &ListClassifier::finished, this, &DlqIndex::proceed);
    connect(m_removals.get(), &RemovalLog::finished, this, &DlqIndex::proceed);
    connect(m_refresher.get(), &IndexRefresher::stateChanged, this, [this] { announce({}); });
    connect(&DisplayMask::instance(), &DisplayMask::changed, this, [this] {
        if (std::exchange(m_masks, m_context.masks()) != m_context.masks() && !m_masks.isEmpty())
            reclassify();
    });
}

DlqIndex::~DlqIndex()
{
    if (m_depthReader)
        m_depthReader->close();
}

void DlqIndex::setBroker(Broker *broker, const IndexedConnection &connection)
{
    m_context.connection = connection;
    m_masks = m_context.masks();
    if (std::exchange(m_context.broker, broker) == broker)
        return;
    if (const auto former = std::exchange(m_depthReader, nullptr))
        former->close();
    if (broker)
        m_store->load();
    offerDepthReader();
    m_refresher->schedule();
}

void DlqIndex::offerDepthReader()
{
    if (!m_context.broker || !m_refresher->isStarted() || m_depthReader)
        return;
    m_depthReader = std::make_shared<IndexDepthReader>(*m_store, *m_refresher);
    m_context.broker->setDepthReader(m_depthReader);
}

void DlqIndex::start()
{
    m_refresher->start();
    offerDepthReader();
}

void DlqIndex::setPace(const Pace &pace)
{
    m_refresher->setPace(pace);
    m_context.scheduler->setLongestPause(pace.longestPause);
}

void DlqIndex::setMonitored(QueueTest isMonitored, QueueTest isCounted)
{
    m_refresher->setMonitored(std::move(isMonitored), std::move(isCounted));
}

void DlqIndex::require(const QString &queue)
{
    m_refresher->require(queue);
}

void DlqIndex::checkNewest()
{
    m_refresher->checkNewest();
}

QStringList DlqIndex::changedQueues() const
{
    QStringList queues;
    if (!m_context.broker || m_context.canReadUnasked() || !m_context.can().can(Ability::ListLetters))
        return queues;
    for (const DepthReading &reading : m_context.depth.readings()) {
        if (const State now = state(reading.queue); reading.depth != 0 && reading.group.isEmpty()
            && (now == State::NeedsConsent || now == State::Unreadable)
            && !isLiveQueue(m_context.can(), m_context.list.queues(), reading.queue))
            queues += reading.queue;
    }
    return queues;
}

void DlqIndex::readChanged()
{
    for (const QString &queue : changedQueues())
        m_refresher->readOnce(queue);
    announce({});
}

void DlqIndex::noteAction(const Verdict &verdict)
{
    m_actedOn += verdict.letter.queue;
    m_removals->update();
    m_refresher->noteAction(verdict);
}

bool DlqIndex::wantsMessages(const QString &queue) const
{
    constexpr qint64 mostMessages = 5000;
    const auto depth = m_context.depthOf(queue);
    return !m_context.canReadUnasked() && depth && *depth <= mostMessages;
}

QCoro::Task<> DlqIndex::addMessages(QString queue, std::vector<LetterEntry> letters, EpochMs startedAt, bool isWhole)
{
    const QPointer self(this);
    DlqRead read{.queue = std::move(queue),
                 .extent = isWhole ? DlqRead::Extent::Whole : DlqRead::Extent::Part,
                 .startedAt = startedAt,
                 .readAt = m_context.depth.now()};
    co_await onWorker([&letters] {
        QSet<quint64> seen;
        std::erase_if(letters, [&seen](const LetterEntry &letter) {
            const qsizetype before = seen.size();
            seen.insert(FailureRecord::idOf(letter));
            return seen.size() == before;
        });
    });
    auto *context = self ? &m_context : nullptr;
    co_await recordWithCauses(context, true, std::move(letters), &read.records);
    if (self)
        addListed(std::move(read));
}

std::optional<qint64> DlqIndex::groupCount(const DepthKey &key, std::optional<qint64> queueDepth) const
{
    if (queueDepth == 0)
        return 0;
    const auto all = history({key.first, {}});
    if (!m_context.can().lettersHaveGroups() || !all || !all->isComplete || m_refresher->isUnverified(key.first)
        || queueDepth.value_or(all->count()) != all->count())
        return std::nullopt;
    return history(key)->count();
}

EpochMs DlqIndex::wholeReadAt(const QString &queue) const
{
    return m_store->entry(queue).bookmark.wholeAt;
}

SiblingGroups DlqIndex::siblings(const LetterKey &letter, std::optional<qint64> queueDepth) const
{
    if (letter.group.isEmpty() || letter.transactionId.isEmpty())
        return {};
    SiblingGroups found{.complete
                        = m_context.list.hasAllOf(letter.queue) || groupCount({letter.queue, {}}, queueDepth) > 0};
    if (const auto unlisted = unlistedSiblings())
        found.groups = unlisted(letter);
    for (const LetterEntry &other : m_context.letters.store().siblings(letter))
        found.groups += other.group();
    found.groups.removeDuplicates();
    found.groups.sort();
    return found;
}

std::function<QStringList(const LetterKey &)> DlqIndex::unlistedSiblings() const
{
    QHash<QString, DlqTimeline::SharedMessages> byQueue;
    for (const QString &queue : m_store->queues()) {
        if (const auto shared = m_store->entry(queue).sharedMessages;
            !shared.isEmpty() && !m_context.list.hasAllOf(queue) && !m_refresher->isUnverified(queue))
            byQueue.insert(queue, shared);
    }
    if (byQueue.isEmpty())
        return nullptr;
    return [byQueue](const LetterKey &letter) {
        QStringList groups
            = byQueue.value(letter.queue).value(FailureRecord::addressOf(letter.partitionId, letter.transactionId));
        groups.removeAll(letter.group);
        return groups;
    };
}

SharedFailureHistory DlqIndex::history(const DepthKey &key) const
{
    return m_store->history(key);
}

DlqIndex::State DlqIndex::state(const QString &queue) const
{
    if (m_list->willDeliver(queue) || m_store->isUpdating(queue) || m_store->entry(queue).isProvisional)
        return State::Pending;
    return m_refresher->state(queue);
}

QList<DepthKey> DlqIndex::keys(const QString &queue) const
{
    QList<DepthKey> keys;
    for (const QString &group : m_store->entry(queue).groups.keys())
        keys.emplace_back(queue, group);
    return keys;
}

bool DlqIndex::mayHaveShrunk(const QString &queue) const
{
    return m_actedOn.contains(queue) || m_store->isUpdating(queue) || m_refresher->mayHaveShrunk(queue);
}

bool DlqIndex::isIdle() const
{
    return m_store->isIdle() && m_list->isIdle() && m_removals->isIdle() && m_refresher->isIdle()
        && std::ranges::none_of(m_store->queues(),
                                [this](const QString &queue) { return m_store->entry(queue).isProvisional; });
}

bool DlqIndex::isUpdating(const QString &queue) const
{
    return m_list->willDeliver(queue) || m_store->isUpdating(queue)
        || (m_actedOn.contains(queue) && !m_context.isActing());
}

bool DlqIndex::awaitsSamples(const QString &queue) const
{
    return m_unsampled.contains(queue) || m_context.samples.isLoading(queue) || !m_list->isIdle();
}

void DlqIndex::addRead(DlqRead read)
{
    m_store->add(std::move(read));
    m_removals->update();
}

void DlqIndex::addListed(DlqRead read)
{
    m_refresher->noteListed(read);
    // The list of all queues is not sampled by itself, so its causes would differ from those of a single queue.
    if (m_refresher->isEnabled(read.queue) && read.records.needsSamples() && m_context.samples.isDue(read.queue)
        && !m_unsampled.contains(read.queue)) {
        m_unsampled += read.queue;
        if (m_unsampled.size() == 1)
            sampleNext();
    }
    addRead(std::move(read));
}

void DlqIndex::sampleNext()
{
    QCoro::connect(m_context.samples.prepare(m_unsampled.first(), {}), this, [this] {
        if (const QString queue = m_unsampled.takeFirst();
            m_context.samples.isDue(queue) && !m_context.samples.isLoading(queue))
            m_refresher->invalidate(queue); // the list has been replaced
        if (!m_unsampled.isEmpty())
            sampleNext();
        proceed();
    });
}

void DlqIndex::noteSamplesChanged(const QString &queue)
{
    if (m_removals->needsSamples(queue))
        m_removals->reload();
    const auto records = m_store->entry(queue).records;
    if (!isUpdating(queue) && (!records || !records->needsSamples()))
        return;
    m_list->update();
    if (!m_list->willDeliver(queue) && !m_refresher->isScanning(queue))
        m_refresher->invalidate(queue);
}

void DlqIndex::reclassify()
{
    m_store->discardStored();
    m_removals->reload();
    m_list->update();
    for (const QString &queue : m_store->queues()) {
        if (!m_list->willDeliver(queue))
            m_refresher->invalidate(queue);
    }
}

void DlqIndex::retest(const QString &queue)
{
    if (m_context.list.query().queue.value_or(queue) == queue)
        m_list->update();
    if (!m_list->willDeliver(queue))
        m_refresher->invalidate(queue);
}

void DlqIndex::proceed()
{
    if (m_removals->isIdle())
        m_actedOn.clear();
    m_store->confirmCauses();
    m_refresher->schedule();
}

void DlqIndex::announce(const QStringList &updated)
{
    QSet<QString> changes(updated.begin(), updated.end());
    QStringList queues = m_store->queues();
    std::ranges::transform(m_context.depth.readings(), std::back_inserter(queues), &DepthReading::queue);
    for (const QString &queue : std::as_const(queues)) {
        if (const State now = state(queue); std::exchange(m_announced[queue], now) != now)
            changes += queue;
    }
    const QPointer self(this);
    for (const QString &queue : std::as_const(changes)) {
        if (self)
            Q_EMIT changed(queue);
    }
}

} // namespace dlo
