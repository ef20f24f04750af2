// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/queuesettings/queuesettingscontroller.h"

#include "session/profilestore.h"
#include "session/schemastore.h"
#include "triage/workspace/workspace.h"
#include "views/common/windowactions.h"
#include "views/connections/connectiontreepane.h"
#include "views/messages/message/letterpane.h"
#include "views/connections/queuesettings/answerssection.h"
#include "views/connections/queuesettings/decoderssection.h"
#include "views/connections/queuesettings/marksection.h"
#include "views/connections/queuesettings/policysection.h"
#include "views/connections/queuesettings/queuedialog.h"
#include "views/connections/queuesettings/retrytimesection.h"
#include "views/connections/queuesettings/schemasection.h"
#include "views/common/text/sentences.h"
#include "views/common/text/visibletext.h"
#include "views/editor/payload/schemaview.h"

#include <QApplication>

using namespace Qt::StringLiterals;

namespace dlo {

QueueSettingsController::QueueSettingsController(Workspace &workspace, const WindowActions &actions,
                                                 ConnectionTreePane &tree, QWidget *window)
    : QObject(window)
    , m_workspace(workspace)
    , m_actions(actions)
    , m_tree(tree)
    , m_window(window)
    , m_markListed(new QAction(tr("Mark as DLQ…"), this))
    , m_schemas(new SchemaStore(SchemaStore::folderBeside(workspace.journal().file()), this))
{
    m_markListed->setObjectName(u"lettersMarkQueue"_s);
    connect(m_markListed, &QAction::triggered, this, [this] {
        if (Session *session = m_workspace.current())
            openSettings(session, session->loader().query().queue.value_or(QString()), Start::MarkAsDlq);
    });
    connect(actions.queueSettings, &QAction::triggered, this,
            [this] { openSettings(selectedSession(), selectedQueue(), Start::FirstTab); });
    connect(actions.addQueue, &QAction::triggered, this, [this] {
        if (Session *session = selectedSession(); session && !m_dialog) {
            auto *section = new AddQueueSection(*session, m_workspace.profiles());
            open(tr("Add queue"), sentences::connection(session->profile()), *session, {section}, section);
        }
    });
    connect(actions.removeQueue, &QAction::triggered, this, &QueueSettingsController::removeQueue);
    connect(&tree, &ConnectionTreePane::addQueueRequested, actions.addQueue, &QAction::trigger);
    connect(&tree, &ConnectionTreePane::currentProfileChanged, this, [this] {
        m_savedQueue.clear(); // the user has moved on
        updateActions();
    });
    connect(&workspace, &Workspace::sessionClosing, this, &QueueSettingsController::updateActions,
            Qt::QueuedConnection);
    tree.setQueueActions({actions.queueSettings, actions.removeQueue}, actions.addQueue);
    workspace.forEachSession(this, &QueueSettingsController::watch);
    updateActions();
}

void QueueSettingsController::setLetterPane(LetterPane &pane)
{
    m_letterPane = &pane;
    pane.schemaView().setStore(m_schemas);
    connect(&pane, &LetterPane::decodersRequested, this, [this](const QString &queue) {
        openDecoders(m_workspace.current(), queue, m_letterPane->shownDecoders());
    });
}

Session *QueueSettingsController::selectedSession() const
{
    Session *session = m_workspace.session(m_tree.currentProfileId());
    return session && session->isReady() ? session : nullptr;
}

//! A link can list a queue that is not in the tree.
QString QueueSettingsController::selectedQueue() const
{
    Session *session = selectedSession();
    if (!session)
        return {};
    return m_tree.currentQueue().isEmpty() ? session->loader().query().queue.value_or(QString())
                                           : m_tree.currentQueue();
}

void QueueSettingsController::watch(Session *session)
{
    connect(session, &Session::stateChanged, this, &QueueSettingsController::updateActions);
    connect(session, &Session::dataChanged, this, &QueueSettingsController::updateActions);
    connect(&session->loader(), &LetterLoader::changed, this, &QueueSettingsController::updateActions);
    connect(session, &Session::dataChanged, this, &QueueSettingsController::selectSavedQueue, Qt::QueuedConnection);
}

void QueueSettingsController::updateActions()
{
    const Session *session = selectedSession();
    const auto unless = [](bool possible, const QString &reason) { return possible ? QString() : reason; };
    WindowActions::permit(m_actions.queueSettings, unless(!selectedQueue().isEmpty(), tr("Select a queue.")));
    for (QAction *action : {m_actions.addQueue, m_actions.removeQueue})
        action->setVisible(session && session->policy().hasDlqs());
    if (!session || !session->policy().hasDlqs())
        return;
    WindowActions::permit(m_actions.addQueue,
                          unless(!session->can(Ability::ListQueues), tr("This connection lists all its queues.")));
    const QString queue = m_tree.currentQueue();
    const bool added = !queue.isEmpty() && queuemarking::isAdded(session->profile().options, *session->client(), queue);
    WindowActions::permit(m_actions.removeQueue, unless(added, tr("Select a queue that you added.")));
}

void QueueSettingsController::openDecoders(Session *session, const QString &queue, const std::vector<DecoderId> &shown)
{
    openSettings(session, queue, Start::Decoders, shown);
}

void QueueSettingsController::openSettings(Session *session, const QString &queue, Start start,
                                           const std::vector<DecoderId> &shown)
{
    if (!session || !session->client() || queue.isEmpty() || m_dialog)
        return;
    const auto message = m_letterPane && session == m_workspace.current() ? m_letterPane->letter() : std::nullopt;
    const bool showsMessage = message && message->address.queue == queue;
    QList<QueueSection *> sections;
    QueueSection *first = nullptr;
    if (!session->profile().url.isLocalFile()) {
        if (session->policy().hasDlqs()) {
            auto *mark = new MarkSection(queue, *session, m_workspace.profiles());
            if (start == Start::MarkAsDlq)
                mark->choose(MarkSection::Mark::DeadLetters);
            sections.append(mark);
        }
        sections.append(new RetryTimeSection(queue, *session, m_workspace.profiles()));
        if (auto *answers = AnswersSection::create(queue, *session, m_workspace.decisions()))
            sections.append(answers);
    }
    if (session->policy().exists(Ability::SetPolicy))
        sections.append(new PolicySection(queue, *session));
    if (session->client()->decoders()) {
        const bool hasSource = showsMessage && !message->sourceQueue.isEmpty();
        sections.append(new DecodersSection(hasSource ? QStringList{queue, message->sourceQueue} : QStringList{queue},
                                            shown, *session));
        first = start == Start::Decoders ? sections.last() : nullptr;
    }
    sections.append(new SchemaSection(queue, showsMessage ? m_letterPane->schemaView().sample() : std::nullopt,
                                      *m_schemas, *session));
    open(tr("Queue settings"), visible(queue) + u" · "_s + sentences::connection(session->profile()), *session,
         sections, first ? first : sections.first());
}

void QueueSettingsController::open(const QString &title, const QString &subject, Session &session,
                                   const QList<QueueSection *> &sections, QueueSection *first)
{
    QWidget *modal = QApplication::activeModalWidget();
    m_dialog = new QueueDialog(title, subject, session, modal ? modal : m_window);
    for (QueueSection *section : sections) {
        m_dialog->addSection(section);
        connect(section, &QueueSection::queueSaved, this, [this, id = session.profile().id](const QString &queue) {
            m_savedProfile = id;
            m_savedQueue = queue;
        });
    }
    connect(m_dialog, &QDialog::finished, this, [this] {
        m_dialog.clear();
        selectSavedQueue();
    });
    m_dialog->showSection(first);
    m_dialog->open();
}

void QueueSettingsController::selectSavedQueue()
{
    if (!m_dialog && !m_savedQueue.isEmpty() && m_tree.selectPlace(m_savedProfile, QString(m_savedQueue), {}))
        m_savedQueue.clear();
}

void QueueSettingsController::removeQueue()
{
    const Session *session = selectedSession();
    if (!session)
        return;
    const QString queue = m_tree.currentQueue();
    const auto saved = m_workspace.profiles().changeOptions(QString(session->profile().id), [&](auto &options) {
        queuemarking::removeAdded(options, *session->client(), queue);
    });
    if (!saved)
        Q_EMIT failed(saved.error());
}

} // namespace dlo
