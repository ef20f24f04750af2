// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/redrive/runstatus.h"

#include <QFrame>
#include <QPointer>
#include <QTimer>

class QAction;
class QLabel;
class QProgressBar;
class QToolButton;

namespace dlo {

class RepeatFailureTracker;
class RepeatFailureMonitor;
class LatestRedrive;
class BulkRedriveController;
class PlainLabel;
class ProgressList;
class ProgressPane;
class RunPane;
class Session;
class Workspace;

/*! One line about the current connection: the progress of its run or server-side redrive, and afterwards whether the
    latest redrive stayed fixed. Hidden while there is nothing to report. It stretches, and elides its text when it
    must. objectName "runCard", with the label "runCardText". */
class RunCard final : public QFrame
{
    Q_OBJECT
public:
    RunCard(Workspace &workspace, BulkRedriveController &flow, QWidget *parent);
    //! A card with the same settings that stays with \a session, whichever connection is current.
    [[nodiscard]] RunCard *copyFor(Session *session, QWidget *parent) const;
    void setSuppressed(bool suppressed); //!< hides it while another card reports the same

    //! What checks for repeat failures. Without it, the card reports only checks that are in the journal.
    void setWatch(RepeatFailureMonitor &watch);
    //! Offered as "Resolve…" while outcomes are unknown. Not owned.
    void setUnfinishedAction(QAction *action);
    [[nodiscard]] const RunStatus &status() const { return m_status; }
    [[nodiscard]] bool reports(const RedriveId &redrive) const;

    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    QToolButton *addButton(const char *name, const QString &text);
    void watch(Session *session);
    [[nodiscard]] Session *shownSession() const;
    [[nodiscard]] ProgressList *progress() const; //!< may be null
    [[nodiscard]] RunPane *latestRun() const; //!< may be null
    void buildLayout();
    void connectButtons();
    [[nodiscard]] RepeatFailureTracker *follower() const;
    //! The pane to report, or null if the journal's latest redrive matters more.
    [[nodiscard]] ProgressPane *shownPane() const;
    [[nodiscard]] std::vector<RedriveId> checkable() const; //!< the redrives that "Check now" is for
    void refresh();
    void showButtons(const ProgressPane *pane);
    void showStatus(const RunStatus &status);
    void applyColours();
    void showDetails();

    QPointer<Workspace> m_workspace;
    QPointer<BulkRedriveController> m_flow;
    std::optional<QPointer<Session>> m_ownSession; //!< nothing: it follows the current connection
    bool m_isSuppressed = false;
    QPointer<RepeatFailureMonitor> m_watch;
    QPointer<QAction> m_unfinished;
    LatestRedrive *m_latest;
    RunStatus m_status;
    QColor m_fill; //!< invalid: none
    QLabel *m_icon;
    PlainLabel *m_text;
    QProgressBar *m_bar;
    QToolButton *m_pause = nullptr;
    QToolButton *m_stop = nullptr;
    QToolButton *m_check = nullptr;
    QToolButton *m_resolve = nullptr;
    QToolButton *m_undo = nullptr;
    QToolButton *m_details = nullptr;
    QTimer m_tick;
};

} // namespace dlo
