// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/windowactions.h"

#include "views/common/icons.h"
#include "views/common/namedparts.h"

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
    , newConnection(add("actionNewConnection", "new", tr("&New connection…"), QKeySequence::New,
                        tr("Add a connection to a broker")))
    , editConnection(add("actionEditConnection", "edit", tr("&Edit connection…"), keys("Ctrl+Shift+E"),
                         tr("Edit the selected connection")))
    , removeConnection(add("actionRemoveConnection", "remove", tr("Re&move connection…"), keys("Ctrl+Shift+Backspace"),
                           tr("Remove the selected connection; nothing changes on the broker")))
    , connectNow(add("actionConnect", "connect", tr("&Connect"), keys("Ctrl+O"), tr("Open the selected connection")))
    , disconnectNow(
          add("actionDisconnect", "disconnect", tr("&Disconnect"), keys("Ctrl+W"), tr("Close the selected connection")))
    , decryptionKeys(add("actionKeys", "key", tr("Decryption &keys…"), keys("Ctrl+Shift+K"),
                         tr("Manage the keys that decrypt payloads")))
    , team(add("actionTeam", "group", tr("Tea&m…"), keys("Ctrl+Alt+G"),
               tr("Share decisions and history with your colleagues")))
    , drafts(add("actionDrafts", "edit", tr("&Drafts…"), keys("Ctrl+Shift+D"), tr("Show unsent payload edits")))
    , copyAsLetters(add("actionCopyAsLetters", "copy", tr("Copy as &JSONL"), keys("Ctrl+Alt+C"),
                        tr("Copy the selected messages, or all shown, with their metadata")))
    , copyAsTable(add("actionCopyAsTable", "copy", tr("Copy as C&SV"), keys("Ctrl+Alt+S"),
                      tr("Copy the selected messages, or all shown, as spreadsheet rows")))
    , copyLink(add("actionCopyLink", "link", tr("Copy &link"), keys("Ctrl+Alt+B"),
                   tr("Copy a link to the selected message, or else to this list and its filter")))
    , copyCauseLink(add("actionCopyCauseLink", "link", tr("Copy lin&k to failure cause"), keys("Ctrl+Alt+Shift+L"),
                        tr("Copy a link that shows a colleague the messages with this failure cause")))
    , copyForTicket(add("actionCopyForTicket", "copy", tr("Copy for t&icket"), keys("Ctrl+Alt+K"),
                        tr("Copy the failure cause, counts, a masked sample and the actions taken as Markdown")))
    , saveIncident(add("actionSaveIncident", "export", tr("Save i&ncident file…"), keys("Ctrl+Alt+I"),
                       tr("Save masked messages with their notes, fixes and runs for a colleague")))
    , readRange(add("actionReadRange", "history", tr("States and time ran&ge"), keys("Ctrl+Alt+H"),
                    tr("Choose the states and the time range to read from the broker")))
    , exportLetters(add("actionExport", "export", tr("E&xport…"), keys("Ctrl+Shift+S"),
                        tr("Export the selected messages, or all shown, to a file")))
    , preferences(add("actionPreferences", "preferences", tr("Prefere&nces…"), keys("Ctrl+,"),
                      tr("Set the theme, language, time zone, payload cache, trash retention and autostart")))
    , practice(add("actionPractice", "practice", tr("&Practice mode"), keys("Ctrl+Shift+M"),
                   tr("Try every feature on a simulated broker")))
    , startPage(add("actionStartPage", "letter", tr("&Start page"), keys("Alt+Home"), tr("Show the start page")))
    , quit(add("actionQuit", "quit", tr("&Quit"), QKeySequence(Qt::CTRL | Qt::Key_Q), tr("Quit Dead Letter Office")))
    , refresh(add("actionRefresh", "refresh", tr("&Refresh"), keys("F5"),
                  tr("Reload queues, consumer groups and messages")))
    , autoRefresh(add("actionAutoRefresh", "refresh", tr("Aut&o-refresh"), keys("Ctrl+F5"),
                      tr("Keep this connection's list up to date; a broker that audits reads logs each refresh")))
    , showProgress(add("actionShowRun", "run", tr("Show pro&gress"), keys("Ctrl+Shift+G"),
                       tr("Show the progress of this connection's run and server-side redrives")))
    , history(add("actionHistory", "history", tr("&History"), keys("Ctrl+Shift+J"),
                  tr("List all actions with their messages, to resume, resolve or undo them")))
    , trash(add("actionTrash", "delete", tr("&Trash"), keys("Ctrl+Shift+H"),
                tr("Browse deleted, republished and replayed messages, republish them or empty the trash")))
    , reopen(add("actionReopen", "revert", tr("Reopen &messages…"), keys("Ctrl+Alt+E"),
                 tr("Make the selected redriven or discarded messages open again")))
    , purge(add("actionPurge", "purge", tr("Purge DL&Q…"), keys("Ctrl+Alt+P"),
                tr("Move all dead letters of a queue or consumer group to the trash")))
    , moveAll(add("actionMoveAll", "replay-elsewhere", tr("Start ser&ver-side redrive…"), keys("Ctrl+Alt+V"),
                  tr("Have the broker redrive a whole DLQ, and track its progress")))
    , queueSettings(add("actionQueueSettings", "queue", tr("Queue &settings…"), keys("Ctrl+Alt+Q"),
                        tr("Set the queue's DLQ mark, retry time, redrive policy, decoders and schema")))
    , addQueue(add("actionAddQueue", "new", tr("&Add queue…"), keys("Ctrl+Shift+N"),
                   tr("Add a queue to a connection that cannot list its queues")))
    , removeQueue(add("actionRemoveQueue", "remove", tr("Remo&ve added queue"), keys("Ctrl+Alt+X"),
                      tr("Remove the selected queue from this connection; nothing changes on the broker")))
    , openPlan(add("actionOpenPlan", "open", tr("&Open plan…"), keys("Ctrl+Alt+O"),
                   tr("Open a saved plan for this connection")))
    , importLetters(add("actionImportLetters", "import", tr("&Import messages…"), keys("Ctrl+Shift+I"),
                        tr("Publish messages from a file to this connection's queues")))
    , applyEditedExport(add("actionApplyEditedExport", "import", tr("Apply &edited export…"), keys("Ctrl+Alt+Shift+I"),
                            tr("Repair the listed messages with an export whose payloads you have edited")))
    , findLetters(add("actionFindLetters", "find", tr("&Find"), QKeySequence::Find,
                      tr("Filter the messages, or find text in the payload editor")))
    , findQueue(add("actionFindQueue", "find", tr("&Search"), keys("Ctrl+K"),
                    tr("Find a message, queue or consumer group in all connections")))
    , unlock(add("actionUnlock", "unlock", tr("Unloc&k…"), keys("Ctrl+L"),
                 tr("Allow sending and deleting on this connection for 15 minutes")))
    , lock(add("actionLock", "lock", tr("&Lock"), keys("Ctrl+Shift+L"), tr("Make this connection read-only again")))
    , alertRules(add("actionAlertRules", "alert", tr("Alert r&ules…"), keys("Ctrl+Alt+A"),
                     tr("Set alert conditions and notifications")))
    , alertForQueue(add("actionAlertForQueue", "alert", tr("New &alert for this queue…"), keys("Ctrl+Alt+N"),
                        tr("Create an alert rule for the selected queue or consumer group")))
    , overview(add("actionOverview", "overview", tr("&Overview in a separate window"), keys("Ctrl+Shift+W"),
                   tr("Show all connections and the most urgent problems in a separate window")))
    , zoomIn(add("actionZoomIn", "zoom-in", tr("Zoom &in"), QKeySequence::ZoomIn, tr("Increase the text size")))
    , zoomOut(add("actionZoomOut", "zoom-out", tr("Zoom ou&t"), QKeySequence::ZoomOut, tr("Decrease the text size")))
    , zoomReset(
          add("actionZoomReset", "zoom-reset", tr("Reset &zoom"), keys("Ctrl+0"), tr("Restore the default text size")))
    , resetLayout(add("actionResetLayout", "layout", tr("&Reset layout"), keys("Ctrl+Alt+0"),
                      tr("Restore the default panes and columns")))
    , manual(add("actionManual", "help", tr("&Manual"), keys("F1"),
                 tr("Read and search the manual, with all keyboard shortcuts")))
    , commandPalette(add("actionCommandPalette", "keyboard", tr("&Command palette…"), keys("Ctrl+Shift+P"),
                         tr("Find and run any command")))
    , about(add("actionAbout", "info", tr("&About Dead Letter Office"), keys("Shift+F1"),
                tr("Version, licence and libraries")))
{
    newConnection->setMenuRole(QAction::NoRole);
    quit->setMenuRole(QAction::QuitRole);
    preferences->setMenuRole(QAction::PreferencesRole);
    about->setMenuRole(QAction::AboutRole);
}

QAction *WindowActions::add(const char *name, const char *icon, const QString &text, const QKeySequence &sequence,
                            const QString &tip)
{
    QAction *action = iconAction(name, lineIcon(QString::fromLatin1(icon)), text, sequence, this);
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
        action->setToolTip(tr("%1\nUnavailable: %2").arg(action->statusTip(), reason));
}

QString WindowActions::whyDisabled(const QAction &action)
{
    const QString reason = action.toolTip().section(u'\n', 1); // as permit() writes it
    return reason.isEmpty() ? tr("Unavailable at the moment.") : reason;
}

} // namespace dlo
