// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "depth/depthpoint.h"

#include <QHash>
#include <QObject>
#include <QSet>

#include <memory>

class QAction;
class QSettings;
class QWidget;

namespace dlo {

class ConnectionTreePane;
class DepthKeeper;
class OverviewWindow;
class Workspace;

/*! The overview beside the main window: made when it is first asked for, a window of its own that neither keeps the
   program running nor stands above the main window. What is chosen in it is selected in the tree, and the main window
   comes to the front. It remembers where it was. */
class OverviewController final : public QObject
{
    Q_OBJECT
public:
    //! \a open: the action that shows it. Lives in \a window, the main one.
    OverviewController(QAction *open, Workspace &workspace, ConnectionTreePane &tree, QSettings &settings,
                       QWidget *window);
    ~OverviewController() override;

    void show();
    //! See OverviewModel::setAlerting(); kept for when there is a window.
    void setAlerting(const QString &profileId, const QSet<DepthKey> &keys);
    //! Where the charts of what was before come from; null: from nowhere. It outlives the window. Before show().
    void setKeeper(DepthKeeper *keeper) { m_keeper = keeper; }
    [[nodiscard]] OverviewWindow *window() const { return m_overview.get(); } //!< null: it was not shown yet

private:
    void make();
    void choose(const QString &profileId, const QString &queue, const QString &group);

    Workspace &m_workspace;
    ConnectionTreePane &m_tree;
    QSettings &m_settings;
    QWidget *m_main;
    DepthKeeper *m_keeper = nullptr;
    std::unique_ptr<OverviewWindow> m_overview;
    QHash<QString, QSet<DepthKey>> m_alerting;
};

} // namespace dlo
