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

    RunSequence(Session &session, BulkRedriveController &redrives, std::deque<Step> steps);
    void start();

Q_SIGNALS:
    //! Only for several runs, whose cards replace each other.
    void ended(qint64 notDone);

private:
    void startNext();
    void onState();

    Session &m_session;
    QPointer<BulkRedriveController> m_redrives;
    std::deque<Step> m_steps;
    QPointer<RedriveRunner> m_run;
    qint64 m_notDone = 0;
    bool m_hasSeveral;
    bool m_isOver = false;
};

} // namespace dlo
