// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/redrive/fixes/fixactions.h"

#include <QString>

class QMainWindow;
class QSettings;

namespace dlo {

class BulkRedriveController;
class ChangeTracker;
class CloseGuard;
class ClosingController;
class ConnectionBand;
class ConnectionController;
class ConnectionTreePane;
class DecryptionKeys;
class ExportController;
class DecisionStore;
class HistoryController;
class LetterActions;
class MaskingController;
class MoveController;
class PurgeController;
class RestoreController;
class RunCard;
class RunsController;
class Session;
class StatusLine;
class WindowActions;
class WindowLayout;
class WindowNotice;
class Workspace;

//! The actions, bars and controllers that exist on every page of the main window, which owns them.
struct WindowServices
{
    WindowServices(QMainWindow &owner, Workspace &openWorkspace, QSettings &windowSettings);

    [[nodiscard]] QString dataFile(const QString &name) const;
    void setSession(Session *session) const; //!< null: none

    QMainWindow &window;
    Workspace &workspace;
    QSettings &settings;
    WindowLayout *layout; //!< first, so that the pages are destroyed before what they use
    DecryptionKeys *keys;
    DecisionStore *notes;
    ChangeTracker *changes;
    WindowActions *actions;
    LetterActions *letterActions;
    FixActions fixActions;
    ConnectionBand *band;
    ConnectionTreePane *tree;
    StatusLine *statusLine;
    ConnectionController *connections;
    BulkRedriveController *redrives;
    RestoreController *restores;
    RunsController *runs;
    RunCard *runCard;
    WindowNotice *notice;
    ExportController *exports;
    MaskingController *masking;
    ClosingController *closing;
    CloseGuard *closeGuard;
    PurgeController *purge;
    MoveController *moves;
    HistoryController *history;

private:
    void shareKeys() const;
    void connectTree() const;
    void connectRuns() const;
};

} // namespace dlo
