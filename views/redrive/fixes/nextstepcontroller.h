// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/job.h"
#include "triage/repair/causestep.h"
#include "views/common/sessioncontroller.h"

#include <QSet>
#include <QTimer>

namespace dlo {

class BulkRedriveController;
class CausesPane;
class FixController;

//! Finds the next step for the visible rows of a CausesPane, on a worker, and opens its review. GUI thread.
class NextStepController final : public SessionController
{
    Q_OBJECT
public:
    NextStepController(Workspace &workspace, CausesPane &pane, FixController &fixes, BulkRedriveController &redrives,
                       QWidget *window);

private:
    void sessionChanged() override;
    void updateUi() override;
    void forget();
    void invalidate();
    void search();
    void showSteps(const CauseSteps &found);
    void take(const QByteArray &key);
    void review(const QByteArray &key, const CauseStep &step);
    [[nodiscard]] QString notice(const CauseStep &step) const;

    CausesPane &m_pane;
    FixController &m_fixes;
    BulkRedriveController &m_redrives;
    QWidget *m_window;
    QSet<QByteArray> m_searched; //!< since the messages or the fixes last changed
    QTimer m_searchSoon;
    LatestJob<CauseSteps> m_search;
    LatestJob<CauseStep> m_taking;
};

} // namespace dlo
