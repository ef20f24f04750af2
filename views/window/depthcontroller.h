// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QObject>

#include <functional>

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
    //! \a letters is first called when the user selects a period.
    DepthController(Workspace &workspace, DepthPane &pane, std::function<LettersPane &()> letters, QObject *parent);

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
    std::function<LettersPane &()> m_letters;
    RunMarks *m_marks;
    AlertWatch *m_alerts = nullptr;
    QMetaObject::Connection m_listConnection;
};

} // namespace dlo
