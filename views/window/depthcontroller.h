// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QObject>
#include <QPointer>

class QSettings;

namespace dlo {

class AlertWatch;
class DepthKeeper;
class DepthPane;
class DepthStrip;
class LettersPane;
class OverviewController;
class RunMarks;
class Session;
class Workspace;

/*! The ways between the depths and the rest of the window: the kept history for the chart and the overview, what is
   marked in them, and the letters of a time that was chosen in the chart. GUI thread. */
class DepthController final : public QObject
{
    Q_OBJECT
public:
    //! All outlive this.
    DepthController(Workspace &workspace, QSettings &settings, DepthPane &pane, LettersPane &letters,
                    OverviewController &overview, QObject *parent);
    ~DepthController() override;

    //! The one-line summary of the chart. The caller places it in a layout, which then owns it.
    [[nodiscard]] DepthStrip *strip() const;
    void setKeeper(DepthKeeper &keeper);
    //! Alerts are marked in the chart and the overview, and the limits of the rules drawn.
    void setAlerts(AlertWatch &alerts);

private:
    void follow(Session *session);
    void reflectAlerts();
    void reflectLimits();
    void reflectOverview();

    Workspace &m_workspace;
    DepthPane &m_pane;
    OverviewController &m_overview;
    RunMarks *m_marks;
    QPointer<DepthStrip> m_strip;
    AlertWatch *m_alerts = nullptr;
};

} // namespace dlo
