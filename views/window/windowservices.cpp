// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/windowservices.h"

#include "session/decryptionkeys.h"
#include "triage/notes/decisionstore.h"
#include "triage/workspace/workspace.h"
#include "views/common/windowactions.h"
#include "views/connections/connectionband.h"
#include "views/connections/connectioncontroller.h"
#include "views/connections/connectiontreepane.h"
#include "views/messages/export/exportcontroller.h"
#include "views/messages/message/letteractions.h"
#include "views/messages/list/autorefreshcontroller.h"
#include "views/messages/masking/maskingcontroller.h"
#include "views/redrive/bulkredrivecontroller.h"
#include "views/redrive/movecontroller.h"
#include "views/redrive/plancontroller.h"
#include "views/redrive/purgecontroller.h"
#include "views/redrive/restorecontroller.h"
#include "views/redrive/runcard.h"
#include "views/redrive/history/runscontroller.h"
#include "views/common/text/componentsentences.h"
#include "views/redrive/history/historycontroller.h"
#include "views/window/tray/closeguard.h"
#include "views/window/tray/closingcontroller.h"
#include "views/window/statusline.h"
#include "views/window/windowlayout.h"
#include "views/window/windownotice.h"
#include "triage/watch/changetracker.h"

#include <QFileInfo>
#include <QMainWindow>

using namespace Qt::StringLiterals;

namespace dlo {

WindowServices::WindowServices(QMainWindow &owner, Workspace &openWorkspace, QSettings &windowSettings)
    : window(owner)
    , workspace(openWorkspace)
    , settings(windowSettings)
    , layout(new WindowLayout(window, settings))
    , keys(new DecryptionKeys(settings, workspace.secrets(), &window))
    , notes(&workspace.decisions())
    , changes(new ChangeTracker(workspace, *notes, dataFile(u"visits.json"_s), &window))
    , actions(new WindowActions(&window))
    , letterActions(new LetterActions(&window))
    , fixActions(&window)
    , band(new ConnectionBand(actions->refresh, actions->unlock, actions->lock, &window))
    , tree(new ConnectionTreePane(workspace, &window))
    , statusLine(new StatusLine(&window))
    , connections(new ConnectionController(workspace, *actions, &window))
    , redrives(new BulkRedriveController(workspace.journal(), &window))
    , restores(new RestoreController(workspace, *redrives, &window))
    , runs(new RunsController(workspace.journal(), &window))
    , runCard(new RunCard(workspace, *redrives, &window))
    , notice(new WindowNotice(*runs, &window))
    , exports(new ExportController(actions->exportLetters, settings, &window))
    , masking(new MaskingController(workspace, settings, &window))
    , closing(new ClosingController(workspace, *exports, &window))
    , closeGuard(new CloseGuard(workspace, *closing, &window))
    , purge(new PurgeController(actions->purge, *exports, &window))
    , moves(new MoveController(*actions, &window))
    , history(new HistoryController(workspace, settings, *redrives, *runs, &window))
{
    history->setKeyRing(keys->ring());
    shareKeys();
    connectTree();
    connectRuns();
}

QString WindowServices::dataFile(const QString &name) const
{
    return QFileInfo(workspace.journal().file()).absolutePath() + u'/' + name;
}

//! A search reads and redrives on connections that have never been the current one.
void WindowServices::shareKeys() const
{
    const auto share = [source = QPointer(keys)](Session *session) {
        session->runs().setKeySource([source] { return DecryptionKeys::values(source); });
        session->setKeyRing(source->ring());
        QObject::connect(source, &DecryptionKeys::changed, session, &Session::reloadDecoders);
    };
    QObject::connect(&workspace, &Workspace::sessionOpened, keys, share);
    std::ranges::for_each(workspace.sessions(), share);
}

void WindowServices::connectTree() const
{
    tree->setActions({actions->connectNow, actions->disconnectNow, actions->editConnection, actions->removeConnection,
                      actions->refresh});
    tree->setNewConnectionAction(actions->newConnection);
    new AutoRefreshController(actions->autoRefresh, workspace, &window);
    QObject::connect(tree, &ConnectionTreePane::currentProfileChanged, connections,
                     [controller = connections, pane = tree] { controller->setSelected(pane->currentProfileId()); });
    QObject::connect(tree, &ConnectionTreePane::connectRequested, connections, &ConnectionController::connectTo);
    QObject::connect(connections, &ConnectionController::failed, notice, &WindowNotice::showError);
    QObject::connect(connections, &ConnectionController::attempted, notice, &WindowNotice::forgetError);
    QObject::connect(&workspace, &Workspace::keychainFailed, notice,
                     [banner = notice](SecretOperation operation, const Error &error) {
                         banner->showOutcome(Banner::Kind::Warning, sentences::ofPassword(operation, error));
                     });
}

void WindowServices::connectRuns() const
{
    new PlanController(*actions, *redrives, &window);
    redrives->setNotes(notes);
    runCard->setUnfinishedAction(letterActions->unfinished());
    QObject::connect(actions->history, &QAction::triggered, history, &HistoryController::show);
    QObject::connect(actions->trash, &QAction::triggered, history, &HistoryController::showTrash);
    QObject::connect(letterActions->unfinished(), &QAction::triggered, history, &HistoryController::showUnfinished);
    QObject::connect(notice, &WindowNotice::unfinishedRequested, history, &HistoryController::showUnfinished);
    QObject::connect(tree, &ConnectionTreePane::historyRequested, history, &HistoryController::show);
    QObject::connect(history, &HistoryController::retentionRequested, actions->preferences, &QAction::trigger);
    QObject::connect(history, &HistoryController::restoreRequested, restores, &RestoreController::restore);
    QObject::connect(history, &HistoryController::redriveRequested, restores, &RestoreController::redrive);
    QObject::connect(history, &HistoryController::connectRequested, connections, &ConnectionController::connectTo);
    QObject::connect(purge, &PurgeController::notified, notice, &WindowNotice::showOutcome);
    QObject::connect(restores, &RestoreController::notified, notice, &WindowNotice::showOutcome);
    QObject::connect(restores, &RestoreController::connectRequested, connections, &ConnectionController::connectTo);
    QObject::connect(moves, &MoveController::notified, notice, &WindowNotice::showOutcome);
    QObject::connect(moves, &MoveController::exportRequested, exports, &ExportController::openForAll);
    QObject::connect(moves, &MoveController::progressRequested, redrives, &BulkRedriveController::showMove);
    QObject::connect(moves, &MoveController::progressRequested, notice, &WindowNotice::forgetError);
    QObject::connect(moves, &MoveController::started, notice, &WindowNotice::forgetError);
}

void WindowServices::setSession(Session *session) const
{
    band->setSession(session);
    letterActions->setSession(session);
    redrives->setSession(session);
    runs->setSession(session);
    exports->setSession(session);
    purge->setSession(session);
    moves->setSession(session);
    notice->setSession(session);
}

} // namespace dlo
