// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QObject>
#include <QPointer>

namespace dlo {

class PlanCheck;
class RedriveRunner;
class Session;

/*! Checks a run again when it is about to start long after its review, because it was scheduled or interrupted. The
    run loses the messages that are left out now. If the check cannot finish, nothing is sent, and the start is put off
    by a minute. Belongs to the run. GUI thread. */
class StartCheck final : public QObject
{
    Q_OBJECT
public:
    StartCheck(RedriveRunner &run, Session &session); //!< \a run is not started

Q_SIGNALS:
    void ended(const dlo::PlanCheck &check); //!< it has finished or stopped, and nothing was sent yet

private:
    void begin();
    void end();

    RedriveRunner &m_run;
    Session &m_session; //!< owns the run
    QPointer<PlanCheck> m_check; //!< while it runs
};

} // namespace dlo
