// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/depth/depthsampler.h"
#include "triage/workspace/queuetreemodel.h"
#include "views/connections/connectiontreeproxy.h"

#include <QSet>
#include <QTimer>
#include <QWidget>

#include <functional>
#include <optional>

class QAction;
class QLineEdit;
class QStackedLayout;
class QToolButton;

namespace dlo {

class Session;
class SidebarTree;
class Workspace;

/*! The sidebar: Overview and History, then connections → queues → consumer groups with their counts. Selecting a queue
   or a group shows its letters, selecting a connection shows all of its letters; Enter or a double click on a closed
   connection opens it. */
class ConnectionTreePane final : public QWidget
{
    Q_OBJECT
public:
    explicit ConnectionTreePane(Workspace &workspace, QWidget *parent = nullptr);

    //! \a contextMenu is offered on connections.
    void setActions(const QList<QAction *> &contextMenu);
    void setPlaceActions(const QList<QAction *> &actions); //!< first in the context menu of queues and groups
    void addTreeAction(QAction *action); //!< one more in that menu
    //! Last in the context menu of queues, and \a add in that of connections; each only while it is enabled.
    void setQueueActions(const QList<QAction *> &actions, QAction *add);
    void setFiringAlerts(const QList<TreeAlert> &alerts);
    [[nodiscard]] QString currentProfileId() const; //!< empty: nothing is selected
    [[nodiscard]] QString currentQueue() const; //!< empty: a connection is selected, or nothing
    [[nodiscard]] QString currentGroup() const; //!< empty: none is
    void selectConnection(const QString &profileId);
    //! A queue, or a group of it, or with neither the connection; what hides it from being found is taken away. False:
    //! it is not in the tree (yet), nothing was selected.
    bool selectPlace(const QString &profileId, const QString &queue, const QString &group);
    //! The same; what is above it when it is not there.
    void selectNearest(const QString &profileId, const QString &queue, const QString &group);
    /*! Selects the connection now, and the queue or group once the connection has listed it; the caller opens the
        connection. If the list lacks it, selects the nearest row. Then calls \a done, with whether it was found.
        Selecting another row first, or calling this again, cancels it. */
    void selectWhenListed(const QString &profileId, const QString &queue, const QString &group,
                          std::function<void(bool found)> done = {});
    //! The next time this connection opens, it is not selected.
    void keepSelectionWhenOpened(const QString &profileId);
    [[nodiscard]] QList<DepthSampler::SeriesKey> selectedKeys() const; //!< see depthOf()
    void selectDeepestQueue(const QString &profileId);
    void focusFind(); //!< shows the name filter, which hides again when it is empty and loses the focus
    //! True highlights the Overview entry instead of the tree's selection, and cancels selectWhenListed().
    void setOverviewShown(bool shown);
    void setHistoryShown(bool shown); //!< likewise
    void setSearchShown(bool shown); //!< likewise, but highlights nothing
    void setNewConnectionAction(QAction *action);

    QSize sizeHint() const override;

Q_SIGNALS:
    void overviewRequested();
    void historyRequested();
    void placeActivated(); //!< the user chose a row of an open connection, which may already have been current
    void placeSelected(); //!< selectPlace() found its row
    void currentProfileChanged();
    void listFocusRequested(); //!< Enter in the find field has selected a row
    void connectRequested(const QString &profileId);
    void addQueueRequested(); //!< for the selected connection, which cannot list its queues
    //! What the depth chart is to show: the selected queues and groups; empty: the connection as a whole.
    void depthOf(const QList<dlo::DepthSampler::SeriesKey> &keys);

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void addPageButton(QToolButton *button, const QString &name, const QString &text);
    void updateSelectionShown();
    struct Awaited
    {
        QString profileId;
        QString queue;
        QString group;
        std::function<void(bool)> done;
    };
    void selectAwaited();
    void keepCurrentInView();
    void followSelectedPlace();
    void buildTree();
    void buildFooter();
    void updateFindVisibility();
    void activateCurrent();
    void sizeColumns();
    QWidget *buildEmptyState();
    void buildUnlistedHint();
    void updateUnlistedHint();
    void showCurrent();
    void showSelectedDepths();
    void watch(Session *session);
    void updateEmptyState();
    void expandReady();
    void expandDeepestQueue(const QModelIndex &connection);
    void filter(const QString &words);
    void rememberExpanded(const QModelIndex &parent, QList<QPersistentModelIndex> &into) const;
    void select(const QModelIndex &index);
    void acceptMatch();
    void showMenu(const QPoint &at);

    Workspace &m_workspace;
    QueueTreeModel m_model;
    ConnectionTreeProxy m_proxy;
    QToolButton *m_overview;
    QToolButton *m_history;
    bool m_isSearchShown = false;
    SidebarTree *m_tree;
    QStackedLayout *m_stack;
    QWidget *m_unlisted; //!< shown for a connection that cannot list its queues
    QLineEdit *m_find;
    QToolButton *m_newConnection;
    QToolButton *m_showFind;
    QTimer m_sizing;
    std::optional<Awaited> m_awaited;
    bool m_isSelecting = false; //!< inside select()
    bool m_followsPlace = false; //!< from selectPlace() until the user scrolls or clicks
    bool m_isRestoring = false; //!< the program is selecting a row, not the user
    QSet<QString> m_openingInBackground;
    QSet<QString> m_opened; //!< profile ids whose queues were opened out
    QSet<QString> m_deepestOpened; //!< profile ids whose queue with the most dead letters was
    std::optional<QList<QPersistentModelIndex>> m_expandedBeforeFind; //!< of m_model; set while the tree is filtered
    QList<QAction *> m_connectionActions;
    QList<QAction *> m_placeActions;
    QList<QAction *> m_queueActions;
    QList<QAction *> m_addActions;
};

} // namespace dlo
