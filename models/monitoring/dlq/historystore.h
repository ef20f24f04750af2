// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/capabilities.h"
#include "monitoring/depth/failurehistory.h"
#include "monitoring/dlq/dlqtimeline.h"
#include "base/storage/serialworker.h"

#include <QTimer>

namespace dlo {

class IndexContext;

//! Turns reads and journal entries into the histories of a connection and stores them, on a thread of its own. GUI
//! thread.
class HistoryStore final : public QObject
{
    Q_OBJECT
public:
    struct Entry
    {
        QMap<QString, SharedFailureHistory> groups = {}; //!< the empty name stands for the queue
        std::shared_ptr<const FailureRecords> records = nullptr;
        DlqTimeline::Bookmark bookmark = {};
        DlqTimeline::SharedMessages sharedMessages = {};
        bool isProvisional = false; //!< its causes may still be renamed, so none was remembered
    };

    //! \a awaitsSamples: whether healthy samples are about to rename the causes of a queue.
    HistoryStore(IndexContext &context, std::function<bool(const QString &)> awaitsSamples);
    ~HistoryStore() override;

    void load(); //!< what is stored for the connection's broker, unless that was done
    void discardStored(); //!< its causes are out of date
    void add(DlqRead read);
    void addRemovals(RemovalsByQueue removals, bool replacesEarlier);
    void remove(const QString &queue);
    void confirmCauses(); //!< of the provisional entries that no longer await samples

    [[nodiscard]] Entry entry(const QString &queue) const { return m_entries.value(queue); }
    [[nodiscard]] SharedFailureHistory history(const DepthKey &key) const;
    [[nodiscard]] QStringList queues() const { return m_entries.keys(); }
    [[nodiscard]] bool isUpdating(const QString &queue) const;
    [[nodiscard]] bool isIdle() const { return m_waiting.empty() && !m_isBuilding && !m_isLoading; }
    [[nodiscard]] bool isLoading() const { return m_isLoading; }

Q_SIGNALS:
    void loaded(); //!< before the first updated()
    void updated(const QStringList &queues);

private:
    struct Update
    {
        std::vector<DlqRead> reads;
        std::vector<JournalRemovals> removals;
        bool clearsRemovals = false;
        bool clearsAll = false;
        bool awaitsSamples = false;
    };
    struct WorkerState;

    [[nodiscard]] Update &updateOf(const QString &queue);
    void build();

    IndexContext &m_context;
    std::function<bool(const QString &)> m_awaitsSamples;
    QHash<QString, Entry> m_entries;
    SharedFailureHistory m_total;
    std::map<QString, Update> m_waiting;
    QSet<QString> m_building;
    QString m_brokerKey; //!< that was loaded
    bool m_needsLoad = false;
    bool m_isLoading = false;
    bool m_isBuilding = false;
    QTimer m_soon;
    std::unique_ptr<WorkerState> m_state;
    SerialWorker m_worker{QStringLiteral("failures")};
};

} // namespace dlo
