// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/runrecord.h"
#include "redrive/preflight/journalqueries.h"
#include "views/overview/depth/depthmark.h"

#include <QCoroTask>
#include <QHash>
#include <QList>
#include <QObject>
#include <QPointer>
#include <QTimer>

namespace dlo {

class DepthPane;
class Journal;
class Session;

//! Marks the start of each run of the sessions' brokers in the depth chart, together with the alerts. Reads the journal
//! only while the chart is visible.
class RunMarks : public QObject
{
    Q_OBJECT
public:
    //! Both must outlive this.
    RunMarks(Journal &journal, DepthPane &pane, QObject *parent = nullptr);

    void setSession(Session *session); //!< null: none
    void setSessions(const QList<Session *> &sessions);
    //! Alerts of the same broker.
    void setAlerts(const QList<DepthMark> &alerts);
    [[nodiscard]] QList<DepthMark> marks() const; //!< which count the messages of the queues that the chart shows

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    //! The queues of a run, and its progress when they were looked up.
    struct Scope
    {
        journalqueries::RunShares shares = {};
        RunRecord::State state = RunRecord::State::Open;
        qsizetype ended = 0;
        qint64 failedAgain = 0;
    };

    [[nodiscard]] bool knowsScopeOf(const RunRecord &run) const;
    [[nodiscard]] DepthMark markOf(const RunRecord &run) const;
    void refresh();
    QCoro::Task<void> read();
    void show();

    Journal &m_journal;
    DepthPane &m_pane;
    QList<QPointer<Session>> m_sessions;
    QList<RunRecord> m_runs;
    QList<DepthMark> m_alerts;
    QTimer m_soon;
    QHash<qint64, Scope> m_scopes; //!< by run
    bool m_reading = false;
};

} // namespace dlo
