// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/find/dlqdiscovery.h"
#include "triage/find/dlqreading.h"

#include <map>

namespace dlo {

/*! Decides when, and through which connection, each DLQ of a search is read. Each connection has its own limit of
    concurrent reads. A DLQ that several connections reach is read by one, and by the next only if that fails. GUI
   thread. */
class DlqScheduler final : public QObject
{
    Q_OBJECT
public:
    DlqScheduler(FindQuery query, std::shared_ptr<HitLimit> limit, Journal &journal);

    void setSource(const FindSource &source);
    void confirmReads();
    void retry();
    void cancel();

    [[nodiscard]] bool isRunning() const;
    void addTo(FindCoverage &coverage) const;
    void addTo(MergeInput &input) const;

Q_SIGNALS:
    void found(const dlo::FindHits &hits);
    void progressed();
    void masksChanged();

private:
    struct Connection
    {
        DlqDiscovery discovery;
        QString cluster; //!< equal for connections to one broker; empty until it has connected
        QString identity;
    };

    struct Dlq
    {
        std::unique_ptr<DlqReading> reading = nullptr;
        QList<const Connection *> connections = {}; //!< those that list it
        QSet<const Connection *> tried = {};
        bool isConfirmed = false;

        [[nodiscard]] bool isAllowed() const;
        [[nodiscard]] bool isFinished() const;
    };

    [[nodiscard]] const Connection *otherConnectionTo(const FindSource &source) const; //!< to the same broker
    void addTargets(const Connection *connection, const std::vector<DlqTarget> &targets);
    void startReads();
    [[nodiscard]] const Connection *nextReaderOf(const Dlq &dlq) const;
    [[nodiscard]] std::vector<FindGap> gapsOf(const Dlq &dlq) const;

    FindQuery m_query;
    std::shared_ptr<HitLimit> m_limit;
    Journal &m_journal;
    std::map<QString, Connection> m_connections; //!< by profile ID
    std::vector<Dlq> m_dlqs;
    QHash<std::pair<QString, QString>, size_t> m_dlqIndex; //!< by cluster and queue
    QSet<QString> m_confirmed; //!< profile IDs
    bool m_isCancelled = false;
};

} // namespace dlo
