// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QMainWindow>

class QSettings;

namespace dlo {

class ActivityPane;
class AlertTray;
class AlertWatch;
class CausesController;
class CloseGuard;
class ClosingController;
class ConnectionBand;
class ConnectionController;
class ConnectionTreePane;
class DecryptionKeys;
class DepthController;
class DepthKeeper;
class DepthPane;
class RepeatFailureMonitor;
class EditCommands;
struct Error;
class ExportController;
class FileController;
class FixController;
class FirstStepNotice;
class LastPlace;
class GroupNotes;
class IncidentController;
class LinkController;
class LetterPane;
class BulkRedriveController;
class MaskingController;
class RunsController;
class LetterCopy;
class LettersPane;
class OverviewController;
class MoveController;
class PaneNavigator;
class PurgeController;
class RepeatBadges;
class RunCard;
class Session;
class TicketController;
class TrashController;
class WindowActions;
class WindowLayout;
class LimitationNotice;
class WindowNotice;
class Workspace;

namespace sentences {
struct Message;
}

/*! Creates the panes and the classes behind the menus, and connects them with one another. WindowLayout places the
    panes. objectName "mainWindow". */
class MainWindow final : public QMainWindow
{
    Q_OBJECT
public:
    MainWindow(Workspace &workspace, QSettings &settings, QWidget *parent = nullptr);
    ~MainWindow() override;

    void showStartPage();
    //! Comes to the front and opens a dlo:// link or a file, if any, once no dialog is waiting for an answer.
    void openLinkOrFile(const QString &target);
    //! The desktop may end the process without closing the window. False: work would be lost, and the user is asked.
    [[nodiscard]] bool prepareForSignOut();
    //! Alerts get a pane beside depth and activity, their actions, and the tray. At most once, before the window is
    //! shown; \a watch outlives the window.
    void setAlerts(AlertWatch &watch);
    //! Where the chart and the overview have the past from; outlives the window.
    void setDepthKeeper(DepthKeeper &keeper);
    //! Tells the verification card whether redriven messages failed again.
    void setRepeatFailureMonitor(RepeatFailureMonitor &watch);
    [[nodiscard]] AlertTray *alertTray() const { return m_alertTray; } //!< null: no alerts were set
    //! A trouble of the program itself, not of one connection.
    void showError(const Error &error);
    //! In a banner of its own, which stays until the user closes it.
    void showWarning(const sentences::Message &message);
    void suggestFirstStep(const QString &practiceId);
    [[nodiscard]] LastPlace &lastPlace() { return *m_lastPlace; }
    [[nodiscard]] DecryptionKeys &decryptionKeys() { return *m_keys; }
    [[nodiscard]] LetterPane *letterPane() const { return m_letter; }
    [[nodiscard]] OverviewController *overview() const { return m_overview; }

Q_SIGNALS:
    //! Somebody wants to practise; whoever made this window starts the practice broker and opens a connection to it.
    void practiceRequested();

protected:
    void closeEvent(QCloseEvent *event) override;

private:
    [[nodiscard]] QString dataFile(const QString &name) const;
    void bringToFront();
    void saveSettings();
    void addConnectionPanes();
    void addMessagePanes();
    void addCausesAndConsumerGroups();
    void addStatusLine();
    void addSharing();
    void addMenusAndBars();
    void connectRuns();
    void showBrokerFeatures();
    void connectWindowActions();
    void connectPreferences();
    void showSession(Session *session);

    Workspace &m_workspace;
    QSettings &m_settings;
    DecryptionKeys *m_keys;
    GroupNotes *m_notes;
    WindowActions *m_actions;
    EditCommands *m_edit;
    WindowLayout *m_layout;
    PaneNavigator *m_navigator;
    ConnectionTreePane *m_tree;
    LettersPane *m_letters;
    LetterPane *m_letter;
    DepthPane *m_depth;
    ActivityPane *m_activity;
    ConnectionBand *m_band;
    ConnectionController *m_controller;
    BulkRedriveController *m_many;
    RunsController *m_runs;
    RunCard *m_runCard;
    WindowNotice *m_notice;
    LimitationNotice *m_limitation = nullptr;
    FirstStepNotice *m_firstStep = nullptr;
    LastPlace *m_lastPlace = nullptr;
    CausesController *m_causes = nullptr;
    RepeatBadges *m_badges = nullptr;
    ExportController *m_export;
    LetterCopy *m_copy;
    MaskingController *m_masking;
    TicketController *m_ticket = nullptr;
    ClosingController *m_closing;
    CloseGuard *m_closeGuard;
    PurgeController *m_purge;
    MoveController *m_moves;
    TrashController *m_trash;
    OverviewController *m_overview;
    DepthController *m_depthFlow;
    FixController *m_fixes = nullptr;
    LinkController *m_links = nullptr;
    FileController *m_files = nullptr;
    IncidentController *m_incidents = nullptr;
    AlertTray *m_alertTray = nullptr;
};

} // namespace dlo
