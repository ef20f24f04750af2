// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

// What watches, in the window.

#include "views/window/mainwindow.h"

#include "views/alerts/alertspane.h"
#include "views/window/alertsflow.h"
#include "views/window/alerttray.h"
#include "views/window/connectioncontroller.h"
#include "views/connections/connectiontreepane.h"
#include "views/window/depthflow.h"
#include "views/window/windowactions.h"

#include <QDockWidget>
#include <QMenu>
#include <QMenuBar>

using namespace Qt::StringLiterals;

namespace dlo {

void MainWindow::setAlerts(AlertWatch &watch)
{
    auto *pane = new AlertsPane(watch, this);
    auto *dock = addDock(pane, u"dockAlerts"_s, tr("Alerts"), "alert", Qt::BottomDockWidgetArea);
    auto *view = menuBar()->findChild<QMenu *>(u"menuView"_s);
    view->insertAction(view->actions().value(view->actions().indexOf(m_docks.last()->toggleViewAction()) + 1),
                       dock->toggleViewAction());
    m_docks.append(dock);
    m_actions->alertRules->setVisible(true);
    m_actions->alertForQueue->setVisible(true);
    m_tree->addTreeAction(m_actions->alertForQueue);
    const auto raise = [this](QDockWidget *shown) {
        leaveStartPage();
        shown->show();
        shown->raise();
    };
    auto *flow = new AlertsFlow(watch, *m_actions, *m_tree, *pane, this);
    connect(flow, &AlertsFlow::connectRequested, m_controller, &ConnectionController::connectTo);
    connect(flow, &AlertsFlow::chartRequested, this, [this, raise] { raise(m_docks[2]); });
    m_alertTray = new AlertTray(watch, *m_closing, this);
    connect(m_alertTray, &AlertTray::lettersRequested, flow, &AlertsFlow::showLetters);
    connect(m_alertTray, &AlertTray::alertsRequested, this, [raise, dock] { raise(dock); });
    m_depthFlow->setAlerts(watch);
    const bool start = onStartPage();
    leaveStartPage(); // what is kept of the layout meanwhile does not know the pane
    restoreLayout();
    if (start)
        showStartPage();
}

void MainWindow::setDepthKeeper(DepthKeeper &keeper)
{
    m_depthFlow->setKeeper(keeper);
}

} // namespace dlo
