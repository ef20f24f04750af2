// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/dlq/historystore.h"

#include "base/core/job.h"
#include "messages/diagnosis/cause/causekey.h"
#include "monitoring/dlq/indexcontext.h"
#include "monitoring/dlq/indexfile.h"
#include "monitoring/dlq/maskedcauses.h"
#include "monitoring/dlq/removallog.h"
#include "journal/journal.h"

#include <QCoreApplication>
#include <QDateTime>
#include <ranges>

namespace dlo {

struct HistoryStore::WorkerState
{
    KnownCauses known;
    std::map<QString, DlqTimeline> timelines = {};
    QHash<QString, Entry> entries = {};
    std::unique_ptr<IndexFile> file = nullptr; //!< null: nothing is stored
    IndexFile::Row stamp = {}; //!< identity, settings and masks
    QSet<QString> unsaved = {};
    QHash<QString, QDeadlineTimer> nextSave = {}; //!< of the stored ones

    //! Returns the queues.
    QStringList load(const BrokerIdentity &identity)
    {
        QStringList queues;
        for (const IndexFile::Row &row : file ? file->load() : std::vector<IndexFile::Row>()) {
            nextSave.insert(row.queue, QDeadlineTimer(0));
            if (row.settings != stamp.settings || (row.masks != stamp.masks && !stamp.masks.isEmpty())
                || identity.contradicts(row.identity))
                continue;
            if (auto timeline = DlqTimeline::load(row.data, QDateTime::currentMSecsSinceEpoch())) {
                timelines[row.queue] = *std::move(timeline);
                queues += row.queue;
            }
        }
        return queues;
    }

    //! A long index is written at most once a minute, unless \a isLast.
    void save(bool isLast)
    {
        constexpr size_t fewRows = 2000;
        known.save();
        const EpochMs now = QDateTime::currentMSecsSinceEpoch();
        for (const QString &queue : file ? std::exchange(unsaved, {}) : QSet<QString>()) {
            const DlqTimeline &timeline = timelines[queue];
            const Entry entry = entries.value(queue);
            if (entry.isProvisional
                || (!isLast && timeline.records()->rows.size() > fewRows && !nextSave.value(queue).hasExpired())) {
                unsaved += queue;
                continue;
            }
            IndexFile::Row row = stamp;
            row.queue = queue;
            row.data = timeline.save(now - std::chrono::milliseconds(RemovalLog::maxAge).count());
            if (const auto history = entry.groups.value(QString()); history && !row.data.isEmpty()) {
                row.readAt = history->readAt;
                file->save(row);
                nextSave.insert(queue, QDeadlineTimer(std::chrono::minutes(1)));
            } else if (nextSave.remove(queue)) {
                file->remove(queue);
            }
        }
    }

    void apply(const QString &queue, Update &update, Identity identity, const BrokerClock &clock)
    {
        DlqTimeline &timeline = timelines[queue];
        if (update.clearsAll)
            timeline = {};
        timeline.setIdentity(identity);
        if (update.clearsRemovals)
            timeline.clearRemovals();
        for (const JournalRemovals &removals : update.removals)
            timeline.addRemovals(removals);
        for (DlqRead &read : update.reads)
            timeline.apply(std::move(read));
        if (update.clearsAll || !update.reads.empty())
            unsaved += queue;
        Entry entry{.records = timeline.records(),
                    .bookmark = timeline.bookmark(),
                    .sharedMessages = timeline.sharedMessages(),
                    .isProvisional = update.awaitsSamples && timeline.records()->needsSamples()};
        auto groups = timeline.build(clock);
        for (auto &[group, built] : groups | std::views::reverse) { // the queue itself comes last
            if (!entry.isProvisional)
                known.learn({queue, group}, built.history, built.traits);
            known.annotate({queue, group}, built.history);
            for (CauseHistory &cause : built.history.causes)
                cause.queues = cause.count > 0 ? QStringList{queue} : QStringList();
            entry.groups.insert(group, std::make_shared<const FailureHistory>(std::move(built.history)));
        }
        if (groups.empty())
            entries.remove(queue);
        else
            entries.insert(queue, entry);
    }

    [[nodiscard]] SharedFailureHistory total(const QStringList &dlqs) const
    {
        if (entries.isEmpty())
            return nullptr;
        FailureHistory sum;
        sum.isComplete = std::ranges::all_of(dlqs, [this](const QString &queue) { return entries.contains(queue); });
        for (const Entry &entry : entries) {
            if (const auto history = entry.groups.value(QString()))
                sum.add(*history);
            else
                sum.isComplete = false;
        }
        for (const Entry &entry : entries) { // it is as old as its oldest part
            if (const auto history = entry.groups.value(QString()); history && history->count() > 0)
                sum.readAt = std::min(sum.readAt, history->readAt);
        }
        sum.rankCauses();
        return std::make_shared<const FailureHistory>(std::move(sum));
    }
};

HistoryStore::HistoryStore(IndexContext &context, std::function<bool(const QString &)> awaitsSamples)
    : m_context(context)
    , m_awaitsSamples(std::move(awaitsSamples))
{
    m_soon.setSingleShot(true);
    connect(&m_soon, &QTimer::timeout, this, &HistoryStore::build);
}

HistoryStore::~HistoryStore()
{
    m_worker.post([this, hasUnreported = m_isBuilding] {
        if (m_state && !hasUnreported)
            m_state->save(true);
        m_state.reset(); // the database belongs to this thread
    });
}

void HistoryStore::load()
{
    if (std::exchange(m_brokerKey, m_context.connection.brokerKey) == m_context.connection.brokerKey)
        return;
    m_needsLoad = m_isLoading = true;
    build();
}

void HistoryStore::discardStored()
{
    m_worker.post([this] {
        if (!m_state || !m_state->file)
            return;
        m_state->unsaved.clear();
        m_state->file->remove({});
    });
}

HistoryStore::Update &HistoryStore::updateOf(const QString &queue)
{
    m_soon.start(0);
    return m_waiting[queue];
}

void HistoryStore::add(DlqRead read)
{
    Update &update = updateOf(read.queue);
    update.reads.push_back(std::move(read));
}

void HistoryStore::addRemovals(RemovalsByQueue removals, bool replacesEarlier)
{
    for (auto &[queue, ofQueue] : removals) {
        Update &update = updateOf(queue);
        if (replacesEarlier) {
            update.clearsRemovals = true;
            update.removals.clear();
        }
        update.removals.push_back(std::move(ofQueue));
    }
}

void HistoryStore::remove(const QString &queue)
{
    (updateOf(queue) = Update()).clearsAll = true;
}

void HistoryStore::confirmCauses()
{
    for (const auto &[queue, entry] : std::as_const(m_entries).asKeyValueRange()) {
        if (entry.isProvisional && !isUpdating(queue) && !m_awaitsSamples(queue))
            std::ignore = updateOf(queue);
    }
}

SharedFailureHistory HistoryStore::history(const DepthKey &key) const
{
    if (key.first.isEmpty())
        return m_total;
    const auto groups = entry(key.first).groups;
    const auto ofQueue = groups.value(QString());
    if (groups.contains(key.second) || !ofQueue || !m_context.can().lettersHaveGroups())
        return groups.value(key.second);
    return std::make_shared<const FailureHistory>(
        FailureHistory{.readAt = ofQueue->readAt, .isComplete = ofQueue->isComplete});
}

bool HistoryStore::isUpdating(const QString &queue) const
{
    return m_isLoading || m_waiting.contains(queue) || m_building.contains(queue);
}

void HistoryStore::build()
{
    if ((m_waiting.empty() && !m_needsLoad) || m_isBuilding)
        return;
    m_isBuilding = true;
    for (auto &[queue, update] : m_waiting) {
        update.awaitsSamples = m_awaitsSamples(queue);
        m_building += queue;
    }
    QStringList dlqs;
    for (const DepthReading &reading : m_context.depth.readings()) {
        if (reading.depth != 0)
            dlqs += reading.queue;
    }
    const IndexedConnection &connection = m_context.connection;
    const MaskRules masks = m_context.masks();
    const IndexFile::Row stamp{.identity = m_context.info.identity.toString(),
                               .settings
                               = QStringList{QCoreApplication::applicationVersion(), QString::fromLatin1(qVersion()),
                                             CauseKey::versioned(QStringLiteral("-")), connection.failureMapping,
                                             QString::number(FailureRecords::layout)}
                                     .join(u' '),
                               .masks = masks.ids().join(u'\n')};
    const bool loads = std::exchange(m_needsLoad, false);
    auto work = [this, loads, connection, stamp, dlqs, journal = m_context.journal.file(), info = m_context.info,
                 updates = std::exchange(m_waiting, {}), clock = clockOf(m_context.broker)] mutable {
        if (m_state && loads)
            m_state->save(true);
        if (!m_state || loads) {
            m_state = std::make_unique<WorkerState>(
                KnownCauses(connection.isTemporary ? QString() : KnownCauses::fileFor(journal, connection.addressKey)));
            if (!connection.isTemporary && !connection.brokerKey.isEmpty())
                m_state->file = std::make_unique<IndexFile>(IndexFile::beside(journal), connection.brokerKey);
        }
        if (std::exchange(m_state->stamp, stamp).masks != stamp.masks)
            std::ranges::for_each(m_state->timelines | std::views::values, &DlqTimeline::forgetMaskedTexts);
        for (const QString &queue : loads ? m_state->load(info.identity) : QStringList())
            updates.try_emplace(queue);
        for (auto &[queue, update] : updates)
            m_state->apply(queue, update, info.capabilities.identity, clock);
        return std::pair(m_state->entries, m_state->total(dlqs));
    };
    m_worker.run(std::move(work)).then(this, [this, loads, masks](const auto &result) {
        std::tie(m_entries, m_total) = result;
        m_worker.post([this] { m_state->save(false); }); // not earlier: a cause that was never reported must stay new
        m_soon.start(0);
        m_isBuilding = false;
        if (loads) {
            m_isLoading = m_needsLoad;
            for (const auto &[queue, entry] : std::as_const(m_entries).asKeyValueRange()) {
                m_building += queue;
                publishMaskedCauses(m_context.connection.id, queue, *entry.records, masks);
            }
            Q_EMIT loaded();
        }
        Q_EMIT updated(std::exchange(m_building, {}).values());
    });
}

} // namespace dlo
