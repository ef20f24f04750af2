// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/windowactions.h"

#include "views/common/icons.h"

namespace dlo {

namespace {
using namespace Qt::StringLiterals;

QKeySequence keys(const char *text)
{
    return QKeySequence(QString::fromLatin1(text), QKeySequence::PortableText);
}
} // namespace

// Members are made in the order of the class: connections, reading, protection, looks, help.
WindowActions::WindowActions(QObject *parent)
    : QObject(parent)
    , newConnection(add("actionNewConnection", "new", tr("&New connection…"), QKeySequence::New, tr("Add a broker")))
    , editConnection(add("actionEditConnection", "edit", tr("&Edit connection…"), keys("Ctrl+Shift+E"),
                         tr("Change the selected connection")))
    , removeConnection(add("actionRemoveConnection", "remove", tr("&Remove connection…"), keys("Ctrl+Shift+Backspace"),
                           tr("Forget the selected connection; nothing changes at the broker")))
    , connectNow(add("actionConnect", "connect", tr("&Connect"), keys("Ctrl+O"), tr("Open the selected connection")))
    , disconnectNow(
          add("actionDisconnect", "disconnect", tr("&Disconnect"), keys("Ctrl+W"), tr("Close the selected connection")))
    , decryptionKeys(add("actionKeys", "key", tr("Decryption &keys…"), keys("Ctrl+Shift+K"),
                         tr("The keys with which this program opens encrypted payloads")))
    , drafts(add("actionDrafts", "edit", tr("&Drafts…"), keys("Ctrl+Shift+D"),
                 tr("What you typed over payloads and did not send")))
    , copyAsLetters(
          add("actionCopyAsLetters", "copy", tr("Copy as &letters (JSONL)"), keys("Ctrl+Alt+C"),
              tr("Copy the selected dead letters, or all that are shown, with everything that is known of them")))
    , copyAsTable(add("actionCopyAsTable", "copy", tr("Copy as &table (CSV)"), keys("Ctrl+Alt+S"),
                      tr("Copy the selected dead letters, or all that are shown, as rows for a spreadsheet")))
    , exportLetters(add("actionExport", "export", tr("E&xport…"), keys("Ctrl+Shift+S"),
                        tr("Write the selected dead letters, or all in the list, to a file")))
    , memory(add("actionMemory", "letter", tr("&Memory for letters…"), keys("Ctrl+Alt+M"),
                 tr("How much memory payloads may take before they go into a temporary file")))
    , practice(add("actionPractice", "practice", tr("&Practice"), keys("Ctrl+Shift+P"),
                   tr("Try everything on a broker that runs inside this program")))
    , startPage(add("actionStartPage", "letter", tr("&Start page"), keys("Alt+Home"), tr("Go back to the start page")))
    , quit(add("actionQuit", "quit", tr("&Quit"), QKeySequence(Qt::CTRL | Qt::Key_Q),
               tr("Close the window and end the program")))
    , refresh(
          add("actionRefresh", "refresh", tr("&Refresh"), keys("F5"), tr("Read queues, groups and dead letters again")))
    , autoRefresh(
          add("actionAutoRefresh", "refresh", tr("Refresh a&utomatically"), keys("Ctrl+F5"),
              tr("Keep the list of this connection up to date; a broker that audits readings writes down each one")))
    , showProgress(add("actionShowRun", "run", tr("Show the r&un or move"), keys("Ctrl+Shift+G"),
                       tr("Show how far the run and the broker's moves of this connection are")))
    , listRuns(add("actionListRuns", "activity", tr("Ru&ns…"), keys("Ctrl+Shift+J"),
                   tr("List all runs, and go on with one that was interrupted")))
    , trash(add("actionTrash", "delete", tr("&Trash and history…"), keys("Ctrl+Shift+H"),
                tr("Find what was deleted, republished or replayed here, put it back, or empty the trash")))
    , purge(add("actionPurge", "purge", tr("&Purge dead letters…"), keys("Ctrl+Alt+P"),
                tr("Have the broker remove all dead letters of a queue, or of one group of it")))
    , moveAll(add("actionMoveAll", "replay-elsewhere", tr("&Move all by the broker…"), keys("Ctrl+Alt+V"),
                  tr("Have the broker itself move all letters of a dead-letter queue back, and see how far it is")))
    , redrivePolicy(add("actionRedrivePolicy", "queue", tr("Redrive &policy…"), keys("Ctrl+Alt+Y"),
                        tr("Say where messages of a queue go once they were received too often")))
    , openPlan(add("actionOpenPlan", "open", tr("&Open plan…"), keys("Ctrl+Alt+O"),
                   tr("Open a file with dead letters and what is to be done to them, for this connection")))
    , importLetters(add("actionImportLetters", "import", tr("&Import letters…"), keys("Ctrl+Shift+I"),
                        tr("Put dead letters from a file into queues of this connection")))
    , findLetters(add("actionFindLetters", "find", tr("&Find in the dead letters"), QKeySequence::Find,
                      tr("Go to the filter line")))
    , findQueue(add("actionFindQueue", "tree", tr("Find a &queue or group"), keys("Ctrl+K"),
                    tr("Go to the search above the tree")))
    , unlock(add("actionUnlock", "unlock", tr("&Unlock…"), keys("Ctrl+L"),
                 tr("Allow sending and deleting on this connection for 15 minutes")))
    , lock(add("actionLock", "lock", tr("&Lock"), keys("Ctrl+Shift+L"),
               tr("Allow nothing to be sent or deleted any more")))
    , alertRules(add("actionAlertRules", "alert", tr("Alert r&ules…"), keys("Ctrl+Alt+A"),
                     tr("Say when you want to be alerted, and how")))
    , alertForQueue(add("actionAlertForQueue", "alert", tr("New &alert for this queue…"), keys("Ctrl+Alt+N"),
                        tr("Begin a rule for the queue or group that is selected in the tree")))
    , overview(add("actionOverview", "overview", tr("&Overview"), keys("Ctrl+Shift+W"),
                   tr("Show all connections and what is most urgent, for a second screen")))
    , zoomIn(add("actionZoomIn", "zoom-in", tr("&Larger text"), QKeySequence::ZoomIn, tr("Make the text larger")))
    , zoomOut(add("actionZoomOut", "zoom-out", tr("&Smaller text"), QKeySequence::ZoomOut, tr("Make the text smaller")))
    , zoomReset(add("actionZoomReset", "zoom-reset", tr("&Normal text"), keys("Ctrl+0"),
                    tr("Make the text as large as at first")))
    , resetLayout(add("actionResetLayout", "layout", tr("&Reset the layout"), keys("Ctrl+Alt+0"),
                      tr("Put all panes and columns where they were at first")))
    , shortcuts(add("actionShortcuts", "keyboard", tr("&Keyboard shortcuts"), keys("F1"),
                    tr("List every action with its keys")))
    , about(add("actionAbout", "info", tr("&About Dead Letter Office"), keys("Shift+F1"),
                tr("Version, licence and libraries")))
{
    newConnection->setMenuRole(QAction::NoRole);
    quit->setMenuRole(QAction::QuitRole);
    about->setMenuRole(QAction::AboutRole);
}

QAction *WindowActions::add(const char *name, const char *icon, const QString &text, const QKeySequence &sequence,
                            const QString &tip)
{
    auto *action = new QAction(lineIcon(QString::fromLatin1(icon)), text, this);
    action->setObjectName(QString::fromLatin1(name));
    action->setShortcut(sequence);
    describe(action, tip);
    return action;
}

void WindowActions::describe(QAction *action, const QString &tip)
{
    const QString shortcut = action->shortcut().toString(QKeySequence::NativeText);
    action->setStatusTip(tip);
    action->setToolTip(shortcut.isEmpty() ? tip
                                          : tr("%1 (%2)", "what an action does, and its keys").arg(tip, shortcut));
}

void WindowActions::permit(QAction *action, const QString &reason)
{
    action->setEnabled(reason.isEmpty());
    describe(action, action->statusTip());
    if (!reason.isEmpty())
        action->setToolTip(tr("%1\nNot possible: %2").arg(action->statusTip(), reason));
}

} // namespace dlo
