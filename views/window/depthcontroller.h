// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QObject>

namespace dlo {

class AlertWatch;
class DepthPane;
class LettersPane;
class RunMarks;
class Session;
class Workspace;

//! Gives the chart the current session with its runs, alerts and thresholds, and filters the list to a selected period.
class DepthController final : public QObject
{
    Q_OBJECT
public:
    DepthController(Workspace &workspace, DepthPane &pane, LettersPane &letters, QObject *parent);

    void setAlerts(AlertWatch &alerts);

Q_SIGNALS:
    void messagesRequested();

private:
    void follow(Session *session);
    void filterList(qint64 from, qint64 to);
    void updateAlerts();
    void updateThresholds();

    Workspace &m_workspace;
    DepthPane &m_pane;
    LettersPane &m_letters;
    RunMarks *m_marks;
    AlertWatch *m_alerts = nullptr;
    QMetaObject::Connection m_listConnection;
};

} // namespace dlo
