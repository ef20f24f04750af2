// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/result.h"

#include <QCoroTask>
#include <QPointer>
#include <QTimer>

namespace dlo {

class RedriveRunner;
class Session;

//! While a run is paused by a lost link, waits for its broker and resolves what it can. Belongs to the run.
class LinkRecovery final : public QObject
{
public:
    LinkRecovery(Session &session, RedriveRunner &run);

    //! UnfinishedBatch::resolveRun() on \a session.
    static QCoro::Task<Result<void>> resolve(QPointer<Session> session, qint64 run);

private:
    void retry();
    QCoro::Task<Result<void>> restore();

    Session &m_session;
    RedriveRunner &m_run;
    bool m_hadOutage; //!< one of the broker's ports was unusable from the start
    int m_failedResolves = 0;
    QTimer m_retry;
};

} // namespace dlo
