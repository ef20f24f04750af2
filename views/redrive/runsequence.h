// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/pacing/runreach.h"
#include "views/redrive/bulkredrivecontroller.h"

#include <deque>

namespace dlo {

/*! Starts confirmed plans on one connection, each when the earlier ones that share a queue with it have ended or
   halted. Stopping a run stops the rest. It belongs to the session, and deletes itself at the end. GUI thread. */
class RunSequence final : public QObject
{
    Q_OBJECT
public:
    struct Step
    {
        SavedPlan plan = {};
        std::optional<EpochMs> at = std::nullopt;
        BulkRedriveController::Recorder record = {};
    };

    using Totals = SequenceTotals;

    RunSequence(Session &session, BulkRedriveController &redrives, std::deque<Step> steps);
    QCoro::Task<> start();

Q_SIGNALS:
    void ended(const dlo::RunSequence::Totals &totals);

private:
    struct Entry
    {
        Step step = {};
        RunReach reach = {.isKnown = false};
        QPointer<RedriveRunner> run = {};
        bool isStarted = false;
        bool isOver = false;
    };

    void advance();
    void noteState(Entry &entry);
    void begin(Entry &entry);

    Session &m_session;
    QPointer<BulkRedriveController> m_redrives;
    std::vector<Entry> m_entries;
    Totals m_totals;
    bool m_isStopped = false;
    bool m_isOver = false;
};

} // namespace dlo
