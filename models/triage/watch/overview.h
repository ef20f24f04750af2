// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/blockage.h"
#include "monitoring/depth/forecast.h"
#include "monitoring/dlq/dlqindex.h"
#include "triage/watch/changetracker.h"

namespace dlo {

//! A queue, or a connection whose queues cannot be seen.
struct OverviewRow
{
    enum class State : std::uint8_t
    {
        Current,
        Closed,
        Connecting,
        Offline,
        LoginRejected,
        Stale //!< connected, but no depths have arrived for a while
    };

    QString profileId = {};
    QString connectionName = {};
    QString queue = {}; //!< empty in the row of a connection
    State state = State::Current; //!< of the connection
    std::optional<EpochMs> updatedAt = std::nullopt; //!< in the row of a connection: its last known depth
    bool isLiveQueue = false; //!< it has no DLQ depth
    std::optional<qint64> depth = std::nullopt; //!< the last known one, unless the state is Current
    QueueChange change = {};
    DlqIndex::State causes = DlqIndex::State::Current;
    bool isPartlyRead = false; //!< older messages were not read, so a new cause may be missing
    std::vector<Blockage> blockages = {};
    QStringList alerts = {}; //!< the names of the rules that fire and are not acknowledged
    qint64 expiring = 0; //!< messages that the broker drops within a day
    EpochMs firstExpiry = 0;
    std::vector<CauseNote> notes = {}; //!< with a ticket
    Forecast forecast = {};
    QString broker = {}; //!< Session::broker()
    DecisionsByCause decisions = {};

    [[nodiscard]] bool hasNews() const;
    [[nodiscard]] bool isEmpty() const { return depth == 0 && blockages.empty() && alerts.isEmpty(); }
    [[nodiscard]] static bool ranksBefore(const OverviewRow &one, const OverviewRow &other);
};

//! The state of all connections at one time.
struct Overview
{
    EpochMs now = 0;
    std::vector<OverviewRow> rows = {}; //!< ranked, with the empty queues last
    ChangeTracker::Period period = ChangeTracker::Period::SinceLastVisit;
    std::optional<EpochMs> since = std::nullopt; //!< empty if it differs between the connections
    int changedQueues = 0; //!< DlqIndex::changedQueues()
    QStringList firstVisits = {}; //!< connections that show the last day instead of \c period

    // The totals leave out the practice broker while a real one is open.
    qint64 arrived = 0;
    int newCauses = 0;
    int returnedCauses = 0;
    int blockedGroups = 0;
    int unknownQueues = 0; //!< whose change is not fully known
    int checkedConnections = 0;
    int loadingConnections = 0;
    int uncheckedConnections = 0; //!< closed, offline or stale
};

} // namespace dlo
