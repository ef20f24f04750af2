// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/queuemarkcontroller.h"

#include "session/profilestore.h"
#include "session/workspace.h"
#include "views/connections/connectiontreepane.h"
#include "views/connections/queuedialog.h"
#include "views/connections/retrytimedialog.h"
#include "views/common/windowactions.h"

#include <QAction>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

QueueMarkController::QueueMarkController(Workspace &workspace, const WindowActions &actions, ConnectionTreePane &tree,
                                         QWidget *window)
    : QObject(window)
    , m_workspace(workspace)
    , m_actions(actions)
    , m_tree(tree)
    , m_window(window)
    , m_markListed(new QAction(tr("Mark as DLQ…"), this))
{
    m_markListed->setObjectName(u"lettersMarkQueue"_s);
    connect(m_markListed, &QAction::triggered, this, [this] {
        if (Session *session = m_workspace.current())
            openMarkDialog(session, session->loader().query().queue.value_or(QString()));
    });
    connect(actions.markQueue, &QAction::triggered, this,
            [this] { openMarkDialog(selectedSession(), m_tree.currentQueue()); });
    connect(actions.unmarkQueue, &QAction::triggered, this, [this] {
        changeSelected([](queuemarking::Options &options, const Broker &broker, const QString &queue) {
            queuemarking::unmark(options, &broker, queue);
        });
    });
    connect(actions.retryTime, &QAction::triggered, this, [this] {
        if (const Session *session = selectedSession())
            (new RetryTimeDialog(m_tree.currentQueue(), *session, m_workspace.profiles(), m_window))->open();
    });
    connect(actions.addQueue, &QAction::triggered, this, [this] {
        if (Session *session = selectedSession(); session && !m_dialog)
            open(new AddQueueDialog(*session, m_workspace.profiles(), m_window), *session);
    });
    connect(actions.removeQueue, &QAction::triggered, this, [this] { changeSelected(queuemarking::removeAdded); });
    connect(&tree, &ConnectionTreePane::addQueueRequested, actions.addQueue, &QAction::trigger);
    connect(&tree, &ConnectionTreePane::currentProfileChanged, this, [this] {
        m_savedQueue.clear(); // the user has moved on
        reflect();
    });
    connect(&workspace, &Workspace::sessionClosing, this, &QueueMarkController::reflect, Qt::QueuedConnection);
    tree.setQueueActions({actions.markQueue, actions.unmarkQueue, actions.retryTime, actions.removeQueue},
                         actions.addQueue);
    workspace.forEachSession(this, &QueueMarkController::watch);
    reflect();
}

Session *QueueMarkController::selectedSession() const
{
    Session *session = m_workspace.session(m_tree.currentProfileId());
    return session && session->isReady() ? session : nullptr;
}

void QueueMarkController::watch(Session *session)
{
    connect(session, &Session::stateChanged, this, &QueueMarkController::reflect);
    connect(session, &Session::dataChanged, this, &QueueMarkController::reflect);
    connect(session, &Session::dataChanged, this, &QueueMarkController::selectSavedQueue, Qt::QueuedConnection);
}

void QueueMarkController::reflect()
{
    const Session *session = selectedSession();
    const QString queue = m_tree.currentQueue();
    const bool marked = session && std::ranges::any_of(session->queues(), [&queue](const Queue &each) {
                            return each.marked && each.name == queue;
                        });
    m_actions.markQueue->setText(marked ? tr("&Set default destination…") : tr("Mark a&s DLQ…"));
    for (QAction *action : {m_actions.markQueue, m_actions.unmarkQueue, m_actions.addQueue, m_actions.removeQueue})
        action->setVisible(session && session->policy().hasDlqs());
    const auto unless = [](bool possible, const QString &reason) { return possible ? QString() : reason; };
    const bool isOfConnection = session && !session->profile().url.isLocalFile();
    WindowActions::permit(m_actions.retryTime, unless(isOfConnection && !queue.isEmpty(), tr("Select a queue.")));
    if (!m_actions.markQueue->isVisible())
        return;
    WindowActions::permit(m_actions.markQueue, unless(!queue.isEmpty(), tr("Select a queue.")));
    WindowActions::permit(m_actions.unmarkQueue,
                          unless(marked || liveQueues(session->profile().options).contains(queue),
                                 tr("Select a queue that you marked.")));
    WindowActions::permit(m_actions.addQueue,
                          unless(!session->can(Ability::ListQueues), tr("This connection lists all its queues.")));
    const bool added = !queue.isEmpty() && queuemarking::isAdded(session->profile().options, *session->client(), queue);
    WindowActions::permit(m_actions.removeQueue, unless(added, tr("Select a queue that you added.")));
}

void QueueMarkController::openMarkDialog(Session *session, const QString &queue)
{
    if (session && !queue.isEmpty() && !m_dialog)
        open(new MarkDialog(queue, *session, m_workspace.profiles(), m_window), *session);
}

void QueueMarkController::open(QueueDialog *dialog, const Session &session)
{
    m_dialog = dialog;
    connect(dialog, &QDialog::finished, this, [this, dialog, id = session.profile().id](int result) {
        m_dialog.clear();
        if (result != QDialog::Accepted)
            return;
        m_savedProfile = id;
        m_savedQueue = dialog->savedQueue();
        selectSavedQueue();
    });
    dialog->open();
}

void QueueMarkController::selectSavedQueue()
{
    if (!m_savedQueue.isEmpty() && m_tree.selectPlace(m_savedProfile, QString(m_savedQueue), {}))
        m_savedQueue.clear();
}

void QueueMarkController::changeSelected(void (*edit)(queuemarking::Options &, const Broker &, const QString &))
{
    const Session *session = selectedSession();
    if (!session)
        return;
    const QString id = session->profile().id;
    const QString queue = m_tree.currentQueue();
    const auto saved
        = m_workspace.profiles().changeOptions(id, [&](auto &options) { edit(options, *session->client(), queue); });
    if (!saved)
        Q_EMIT failed(saved.error());
}

} // namespace dlo
