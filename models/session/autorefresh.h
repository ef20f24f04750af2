// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/requestscheduler.h"

#include <QCoroTask>
#include <QDeadlineTimer>
#include <QElapsedTimer>
#include <QObject>

namespace dlo {

class Session;

/*! Keeps the shown list of a session up to date, at the pace of its depths; off at first. New letters are taken from
   the head of the list. No broker tells which have gone, so all is read again when the depth is below the list or not
   known; such readings take a tenth of the time at most. A list that was stopped, or never asked for, is left alone.
   GUI thread. */
class AutoRefresh final : public QObject
{
    Q_OBJECT
public:
    explicit AutoRefresh(Session &session);

    //! Not where each reading counts as a delivery (ReadEffect::Received).
    [[nodiscard]] bool isPossible() const;
    void setOn(bool on);
    [[nodiscard]] bool isOn() const { return m_job.isActive(); }
    //! What is done at each beat. A reading of all may go on after its end.
    QCoro::Task<void> look();

private:
    void timeReading();

    Session &m_session;
    ScheduledJob m_job;
    QElapsedTimer m_reading; //!< valid while all is read
    QDeadlineTimer m_rest{0}; //!< until all may be read again
    bool m_catchingUp = false;
};

} // namespace dlo
