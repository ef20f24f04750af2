// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/overviewcontroller.h"

#include "views/overview/overviewpast.h"
#include "views/overview/overviewwindow.h"
#include "views/connections/connectiontreepane.h"

#include <QAction>
#include <QSettings>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {
constexpr auto placeKey = "overview/geometry"_L1;
}

OverviewController::OverviewController(QAction *open, Workspace &workspace, ConnectionTreePane &tree,
                                       QSettings &settings, QWidget *window)
    : QObject(window)
    , m_workspace(workspace)
    , m_tree(tree)
    , m_settings(settings)
    , m_main(window)
{
    connect(open, &QAction::triggered, this, &OverviewController::show);
}

OverviewController::~OverviewController()
{
    if (m_overview)
        m_settings.setValue(placeKey, m_overview->saveGeometry());
}

void OverviewController::show()
{
    if (!m_overview)
        make();
    m_overview->show();
    m_overview->raise();
    m_overview->activateWindow();
}

void OverviewController::make()
{
    m_overview = std::make_unique<OverviewWindow>(m_workspace);
    m_overview->setWindowIcon(m_main->windowIcon());
    m_overview->setAttribute(Qt::WA_QuitOnClose, false);
    m_overview->restoreGeometry(m_settings.value(placeKey).toByteArray());
    for (auto alerting = m_alerting.cbegin(); alerting != m_alerting.cend(); ++alerting)
        m_overview->model().setAlerting(alerting.key(), alerting.value());
    connect(m_overview.get(), &OverviewWindow::queueChosen, this, &OverviewController::choose);
    if (m_keeper != nullptr)
        new OverviewPast(m_workspace, *m_keeper, m_overview->model());
}

void OverviewController::setAlerting(const QString &profileId, const QSet<DepthKey> &keys)
{
    m_alerting.insert(profileId, keys);
    if (m_overview)
        m_overview->model().setAlerting(profileId, keys);
}

void OverviewController::choose(const QString &profileId, const QString &queue, const QString &group)
{
    m_tree.selectNearest(profileId, queue, group);
    if (m_main->isMinimized())
        m_main->showNormal();
    m_main->show();
    m_main->raise();
    m_main->activateWindow();
}

} // namespace dlo
