// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/consumers/consumergroupscontroller.h"

#include "triage/workspace/workspace.h"
#include "views/common/text/visibletext.h"
#include "views/connections/connectiontreepane.h"
#include "views/connections/consumers/blockingmessagedialog.h"
#include "views/connections/consumers/consumergroupspane.h"
#include "views/redrive/bulkredrivecontroller.h"
#include "views/redrive/purgedialog.h"
#include "views/messages/export/exportcontroller.h"
#include "views/redrive/purgecontroller.h"

#include <numeric>
#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

LetterList unfilteredLetters(const LetterStore &store)
{
    std::vector<quint32> rows(size_t(store.size()));
    std::iota(rows.begin(), rows.end(), 0U);
    return {store.entries(), std::move(rows)};
}

QString queryTitle(const LetterQuery &query)
{
    const QString queue = visible(query.queue.value_or(QString()));
    return query.group ? queue + u" › "_s + sentences::groupName(*query.group) : queue;
}

} // namespace

ConsumerGroupsController::ConsumerGroupsController(Workspace &workspace, ConnectionTreePane &tree,
                                                   BulkRedriveController &many, ExportController &exports,
                                                   PurgeController &purge, QWidget *window)
    : SessionController(window)
    , m_tree(tree)
    , m_many(many)
    , m_exports(exports)
    , m_purge(purge)
    , m_window(window)
    , m_treeActions(new DeadLetterActions(u"tree"_s, this))
{
    tree.setPlaceActions(m_treeActions->all());
    connect(m_treeActions, &DeadLetterActions::requested, this,
            [this](Kind kind) { request(kind, m_tree.currentQueue(), m_tree.currentGroup()); });
    connect(&tree, &ConnectionTreePane::currentProfileChanged, this, &ConsumerGroupsController::followTree);
    connect(&purge, &PurgeController::deleteRequested, this,
            [this](const QString &queue, const QString &group) { request(Kind::Purge, queue, group, true); });
    follow(workspace);
}

QWidget *ConsumerGroupsController::pane()
{
    if (m_pane)
        return m_pane;
    m_pane = new ConsumerGroupsPane(m_window);
    connect(&m_pane->groupActions(), &DeadLetterActions::requested, this,
            [this](Kind kind) { request(kind, m_pane->selectedQueue(), m_pane->selectedGroup()); });
    connect(m_pane, &ConsumerGroupsPane::selectionChanged, this, &ConsumerGroupsController::updateUi);
    connect(m_pane, &ConsumerGroupsPane::cancelRequested, this, &ConsumerGroupsController::dropRequest);
    connect(m_pane, &ConsumerGroupsPane::blockingMessageRequested, this, [this](const Blockage &blockage) {
        if (m_session)
            showBlockingMessage(*m_session, blockage);
    });
    followTree();
    continueRequest();
    return m_pane;
}

void ConsumerGroupsController::showBlockingMessage(Session &session, const Blockage &blockage)
{
    auto *dialog = new BlockingMessageDialog(session, blockage, m_window);
    connect(dialog, &BlockingMessageDialog::decodersRequested, this, &ConsumerGroupsController::decodersRequested);
    dialog->open();
}

void ConsumerGroupsController::sessionChanged()
{
    dropRequest();
    if (m_session) {
        connect(&m_session->depth(), &DepthSampler::sampled, this, &ConsumerGroupsController::updateUi);
        connect(&m_session->loader(), &LetterLoader::changed, this, &ConsumerGroupsController::continueRequest);
    }
    followTree();
}

void ConsumerGroupsController::followTree()
{
    if (m_pane && m_session && m_session->profile().id == m_tree.currentProfileId())
        m_pane->setScope(m_session, m_tree.currentQueue(), m_tree.currentGroup());
    else if (m_pane)
        m_pane->setScope(m_session, {}, {});
    updateUi();
}

void ConsumerGroupsController::updateUi()
{
    const bool hasPurge = !m_session || m_session->policy().exists(Ability::Remove);
    m_treeActions->action(Kind::Purge)->setVisible(hasPurge);
    m_treeActions->permit([this](Kind kind) { return whyNot(kind, m_tree.currentQueue(), m_tree.currentGroup()); });
    if (!m_pane)
        return;
    m_pane->groupActions().action(Kind::Purge)->setVisible(hasPurge);
    m_pane->groupActions().permit([this](Kind kind) {
        return m_pane->selectedGroup().isEmpty() ? tr("Select a consumer group.")
                                                 : whyNot(kind, m_pane->selectedQueue(), m_pane->selectedGroup());
    });
}

QString ConsumerGroupsController::whyNot(Kind kind, const QString &queue, const QString &group) const
{
    if (!m_session || m_session->state() != Session::State::Ready)
        return sentences::whyNot(Reason::NotProbed);
    if (queue.isEmpty())
        return tr("Select a queue or consumer group first.");
    if (m_session->isUnreachable() && kind != Kind::ShowMessages)
        return tr("The broker is offline.");
    const QString listed = m_session->catalogue().listedFor(queue);
    Reason reason = Reason::None;
    if (kind == Kind::Redrive)
        reason = m_session->policy().may(m_session->policy().preferredRedrive(), nullptr).reason;
    if (kind != Kind::Purge && (reason == Reason::None || reason == Reason::NothingSelected))
        reason = m_session->info().capabilities.can(Ability::ListLetters).reason;
    QString why = kind == Kind::Purge ? PurgeDialog::whyNot(*m_session, listed, group) : sentences::whyNot(reason);
    if (why.isEmpty() && kind != Kind::ShowMessages && m_session->counts().of(listed, group) == 0)
        why = tr("There are no dead letters.");
    return why;
}

void ConsumerGroupsController::request(Kind kind, const QString &queue, const QString &group, bool wasAsked)
{
    dropRequest();
    if (const QString why = whyNot(kind, queue, group); !why.isEmpty())
        return refuse(why);
    const LetterQuery query{.queue = m_session->catalogue().listedFor(queue),
                            .group = group.isEmpty() ? std::nullopt : std::optional(group)};
    LetterLoader &loader = m_session->loader();
    const bool wasListed = loader.query() == query;
    if (!loader.query().range.isDefault()) // these actions are for all open letters
        loader.load(query);
    if (!m_tree.selectPlace(m_session->profile().id, queue, group) || loader.query() != query)
        return refuse(tr("%1 is no longer listed.").arg(queryTitle(query)));
    if (kind == Kind::ShowMessages || (kind == Kind::Purge && !wasAsked)) {
        Q_EMIT messagesRequested(); // without a filter, so that "Export first…" gets all that a purge deletes
        if (kind == Kind::Purge)
            m_purge.open();
        return;
    }
    // Where reading has side effects, the list that the user has read is not read again.
    if (wasListed && loader.state() != LetterLoader::State::Loading && m_session->policy().mayReadUnasked())
        loader.refresh();
    m_waiting = {.kind = kind, .query = query};
    continueRequest();
}

void ConsumerGroupsController::continueRequest()
{
    if (!m_waiting || !m_session)
        return;
    const LetterLoader &loader = m_session->loader();
    if (loader.query() != m_waiting->query)
        return dropRequest(); // the user has moved on
    const Request request = *m_waiting;
    const QString title = queryTitle(request.query);
    if (loader.state() == LetterLoader::State::Loading) {
        if (m_pane)
            m_pane->setProgress(tr("Loading all dead letters of %1…").arg(title));
        return;
    }
    dropRequest();
    if (loader.state() == LetterLoader::State::Held) {
        Q_EMIT messagesRequested();
        refuse(tr("Load the messages of %1 first, then try again.").arg(title));
    } else if (!loader.tellsAll() && request.kind == Kind::Purge && m_session->letters().total() > 0) {
        Q_EMIT notified(Banner::Kind::Warning,
                        {tr("Not all dead letters of %1 could be loaded. The others stay in the DLQ.").arg(title),
                         tr("Purge again, or have the broker delete them without a copy.")});
        carryOut(request);
    } else if (!loader.tellsAll()) {
        refuse(tr("Not all dead letters of %1 could be loaded. Try again, or select messages in the list.").arg(title));
    } else if (m_session->letters().total() == 0) {
        refuse(tr("There are no dead letters."));
    } else {
        carryOut(request);
    }
}

void ConsumerGroupsController::carryOut(const Request &request)
{
    const LetterList letters = unfilteredLetters(m_session->letters().store());
    if (request.kind == Kind::Export) {
        m_exports.openForPlace(queryTitle(request.query), letters);
    } else if (request.kind == Kind::Purge) {
        m_many.ask(RedriveAction::Remove, letters);
    } else {
        m_many.ask(m_session->policy().preferredRedrive(), letters);
        m_many.avoidHarmfulReplay();
    }
}

void ConsumerGroupsController::dropRequest()
{
    m_waiting.reset();
    if (m_pane)
        m_pane->setProgress({});
}

void ConsumerGroupsController::refuse(const QString &reason)
{
    Q_EMIT notified(Banner::Kind::Warning, {tr("The action was not started."), reason});
}

} // namespace dlo
