// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/team/followedrun.h"

#include <QPointer>
#include <QTimer>

namespace dlo {

class Team;

//! The runs that have messages left: those of this process, which it announces to the team, and the colleagues'. GUI
//! thread.
class ActiveRuns final : public QObject
{
    Q_OBJECT
public:
    explicit ActiveRuns(Team &team);

    void follow(RedriveRunner &run, const MaskRules &masks);
    [[nodiscard]] const std::vector<RunProgress> &all() const { return m_all; } //!< ours first

Q_SIGNALS:
    void changed();

private:
    void updateSoon();
    void update();

    Team &m_team;
    std::vector<QPointer<FollowedRun>> m_own;
    std::vector<RunProgress> m_all;
    QTimer m_soon;
};

} // namespace dlo
