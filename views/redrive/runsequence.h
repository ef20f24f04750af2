// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/redrive/bulkredrivecontroller.h"

#include <deque>

namespace dlo {

/*! Starts confirmed plans on one connection, each when the one before it has ended or halted. Stopping a run drops the
    rest. It belongs to the session, and deletes itself at the end. GUI thread. */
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

    struct Totals
    {
        qint64 redriven = 0;
        qint64 deleted = 0;
        qint64 notDone = 0;
    };

    RunSequence(Session &session, BulkRedriveController &redrives, std::deque<Step> steps);
    void start();

Q_SIGNALS:
    void ended(const dlo::RunSequence::Totals &totals);

private:
    void startNext();
    void onState();

    Session &m_session;
    QPointer<BulkRedriveController> m_redrives;
    std::deque<Step> m_steps;
    QPointer<RedriveRunner> m_run;
    Totals m_totals;
    bool m_isOver = false;
};

} // namespace dlo
