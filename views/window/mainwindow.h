// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/search/findactions.h"
#include "views/window/pane.h"
#include "views/window/windowservices.h"

#include <QMainWindow>

class QSettings;

namespace dlo {

class ActivityPane;
class AlertTray;
class AlertWatch;
class CauseRouter;
class ConsumerGroupsController;
class EditCommands;
class FileController;
class FindController;
class FirstStepNotice;
class LastPlace;
class LetterPane;
class LimitationNotice;
class LinkController;
class OverviewController;
class PaneNavigator;
class PresenceMonitor;
class QueueSettingsController;
class QueuePanes;
class RepeatBadges;
class RepeatFailureMonitor;
class TextZoom;
class UpdatedLabel;
struct Error;

namespace sentences {
struct Message;
}

/*! Decides which page and tab each request leads to. WindowServices has what exists from the start, QueuePanes is
    created on first need, and WindowLayout places both. objectName "mainWindow". */
class MainWindow final : public QMainWindow
{
    Q_OBJECT
public:
    MainWindow(Workspace &workspace, QSettings &settings, QWidget *parent = nullptr);
    ~MainWindow() override;

    void showStartPage();
    void showPane(Pane pane); //!< with its page and tab
    //! Comes to the front and opens a dlo:// link or a file, if any, once no dialog is waiting for an answer.
    void openLinkOrFile(const QString &target);
    void search(const QString &text); //!< in all connections and the history, for a filter or a list of values
    //! The desktop may end the process without closing the window. False: work would be lost, and the user is asked.
    [[nodiscard]] bool prepareForSignOut();
    //! Alerts get a pane beside Activity, their actions, and the tray. At most once, before the window is
    //! shown; \a watch outlives the window.
    void setAlerts(AlertWatch &watch);
    //! Tells the verification card whether redriven messages failed again.
    void setRepeatFailureMonitor(RepeatFailureMonitor &watch);
    [[nodiscard]] AlertTray *alertTray() const { return m_alertTray; } //!< null: no alerts were set
    //! A trouble of the program itself, not of one connection.
    void showError(const Error &error);
    //! In a banner of its own, which stays until the user closes it.
    void showWarning(const sentences::Message &message);
    void suggestFirstStep(const QString &practiceId);
    [[nodiscard]] LastPlace &lastPlace() { return *m_lastPlace; }
    [[nodiscard]] DecryptionKeys &decryptionKeys() { return *m_services.keys; }
    [[nodiscard]] LetterPane *letterPane(); //!< builds the queue page if necessary
    [[nodiscard]] OverviewController *overview() const { return m_overview; }

Q_SIGNALS:
    //! Somebody wants to practise; whoever made this window starts the practice broker and opens a connection to it.
    void practiceRequested();

protected:
    void closeEvent(QCloseEvent *event) override;

private:
    void addPages();
    void addNotices();
    void addBars();
    void gateActions();
    void connectTree();
    void connectOverview();
    void connectLinksAndFiles();
    void connectQueueActions();
    void connectWindowActions();
    void connectPalette();
    void connectPreferences();
    [[nodiscard]] QWidget *createOverviewPage();
    [[nodiscard]] QWidget *createQueuePage();
    [[nodiscard]] QWidget *createFindPage();
    void followFindPage();
    QueuePanes &queuePanes(); //!< builds them if necessary
    void showQueuePage(); //!< on its current tab
    void focusQueuePage();
    void openPlace(const QString &profileId, const QString &queue, const QString &group);
    void showSession(Session *session);
    void showBrokerFeatures();
    void bringToFront();
    void saveSettings();

    WindowServices m_services;
    Workspace &m_workspace;
    WindowLayout *m_layout;
    WindowActions *m_actions;
    EditCommands *m_edit;
    PaneNavigator *m_navigator;
    TextZoom *m_zoom;
    OverviewController *m_overview;
    PresenceMonitor *m_presence;
    LastPlace *m_lastPlace;
    QueueSettingsController *m_queueSettings;
    ConsumerGroupsController *m_consumers;
    LinkController *m_links;
    CauseRouter *m_causes;
    FileController *m_files;
    RepeatBadges *m_badges;
    FirstStepNotice *m_firstStep;
    LimitationNotice *m_limitation;
    UpdatedLabel *m_updated;
    FindActions m_findActions{this};
    FindController *m_find = nullptr;
    QueuePanes *m_queuePanes = nullptr;
    ActivityPane *m_activity = nullptr;
    AlertWatch *m_alerts = nullptr;
    AlertTray *m_alertTray = nullptr;
};

} // namespace dlo
