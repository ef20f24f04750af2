// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/failures/historystore.h"

#include "core/workerresult.h"
#include "session/failures/dlqtimeline.h"
#include "session/session.h"

#include <ranges>

namespace dlo {

struct HistoryStore::WorkerState
{
    KnownCauses known;
    std::map<QString, DlqTimeline> timelines = {};
    QHash<QString, Entry> entries = {};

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
        Entry entry{.records = timeline.records(),
                    .isProvisional = update.awaitsSamples && timeline.records()->needsSamples()};
        auto groups = timeline.build(clock);
        for (auto &[group, built] : groups | std::views::reverse) { // the queue itself comes last
            if (!entry.isProvisional)
                known.learn({queue, group}, built.history, built.traits);
            known.annotate({queue, group}, built.history);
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
        sum.rankCauses();
        return std::make_shared<const FailureHistory>(std::move(sum));
    }
};

HistoryStore::HistoryStore(Session &session, std::function<bool(const QString &)> awaitsSamples)
    : m_session(session)
    , m_awaitsSamples(std::move(awaitsSamples))
{
    m_soon.setSingleShot(true);
    connect(&m_soon, &QTimer::timeout, this, &HistoryStore::build);
}

HistoryStore::~HistoryStore() = default;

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
    if (groups.contains(key.second) || !ofQueue || !m_session.info().capabilities.lettersHaveGroups())
        return groups.value(key.second);
    return std::make_shared<const FailureHistory>(
        FailureHistory{.readAt = ofQueue->readAt, .isComplete = ofQueue->isComplete});
}

bool HistoryStore::isUpdating(const QString &queue) const
{
    return m_waiting.contains(queue) || m_building.contains(queue);
}

void HistoryStore::build()
{
    if (m_waiting.empty() || !m_building.isEmpty())
        return;
    for (auto &[queue, update] : m_waiting) {
        update.awaitsSamples = m_awaitsSamples(queue);
        m_building += queue;
    }
    QStringList dlqs;
    for (const DepthReading &reading : m_session.depth().readings()) {
        if (reading.depth != 0)
            dlqs += reading.queue;
    }
    const QString file = m_session.profile().temporary
        ? QString()
        : KnownCauses::fileFor(m_session.journal().file(), m_session.addressKey());
    auto work = [this, file, dlqs, updates = std::exchange(m_waiting, {}),
                 identity = m_session.info().capabilities.identity, clock = m_session.brokerClock()] mutable {
        if (!m_state)
            m_state = std::make_unique<WorkerState>(KnownCauses(file));
        for (auto &[queue, update] : updates)
            m_state->apply(queue, update, identity, clock);
        return std::pair(m_state->entries, m_state->total(dlqs));
    };
    WorkerResult(m_worker.run(std::move(work))).then(this, [this](const auto &result) {
        std::tie(m_entries, m_total) = result;
        m_worker.post([this] { m_state->known.save(); }); // not earlier: a cause that was never reported must stay new
        m_soon.start(0);
        Q_EMIT updated(std::exchange(m_building, {}).values());
    });
}

} // namespace dlo
