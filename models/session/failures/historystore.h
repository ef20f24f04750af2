// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/capabilities.h"
#include "depth/failurehistory.h"
#include "session/failures/failurerecords.h"
#include "storage/serialworker.h"

#include <QTimer>

namespace dlo {

class Session;

//! Turns reads and journal entries into the histories of a connection, on a thread of its own. GUI thread.
class HistoryStore final : public QObject
{
    Q_OBJECT
public:
    struct Entry
    {
        QMap<QString, SharedFailureHistory> groups = {}; //!< the empty name stands for the queue
        std::shared_ptr<const FailureRecords> records = nullptr;
        bool isProvisional = false; //!< its causes may still be renamed, so none was remembered
    };

    //! \a awaitsSamples: whether healthy samples are about to rename the causes of a queue.
    HistoryStore(Session &session, std::function<bool(const QString &)> awaitsSamples);
    ~HistoryStore() override;

    void add(DlqRead read);
    void addRemovals(RemovalsByQueue removals, bool replacesEarlier);
    void remove(const QString &queue);
    void confirmCauses(); //!< of the provisional entries that no longer await samples

    [[nodiscard]] Entry entry(const QString &queue) const { return m_entries.value(queue); }
    [[nodiscard]] SharedFailureHistory history(const DepthKey &key) const;
    [[nodiscard]] QStringList queues() const { return m_entries.keys(); }
    [[nodiscard]] bool isUpdating(const QString &queue) const;
    [[nodiscard]] bool isIdle() const { return m_waiting.empty() && m_building.isEmpty(); }

Q_SIGNALS:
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

    Session &m_session;
    std::function<bool(const QString &)> m_awaitsSamples;
    QHash<QString, Entry> m_entries;
    SharedFailureHistory m_total;
    std::map<QString, Update> m_waiting;
    QSet<QString> m_building;
    QTimer m_soon;
    std::unique_ptr<WorkerState> m_state;
    SerialWorker m_worker{QStringLiteral("failures")};
};

} // namespace dlo
