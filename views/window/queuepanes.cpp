// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/queuepanes.h"

#include "triage/workspace/workspace.h"
#include "views/overview/causes/causespane.h"
#include "views/common/windowactions.h"
#include "views/connections/connectionband.h"
#include "views/connections/connectioncontroller.h"
#include "views/connections/connectiontreepane.h"
#include "views/connections/consumers/consumergroupscontroller.h"
#include "views/overview/depth/depthpane.h"
#include "views/messages/drafts/draftsnotice.h"
#include "views/messages/export/exportcontroller.h"
#include "views/messages/export/lettercopy.h"
#include "views/messages/export/ticketcontroller.h"
#include "views/redrive/fixes/fixcontroller.h"
#include "views/redrive/fixes/nextstepcontroller.h"
#include "views/messages/message/letteractions.h"
#include "views/messages/message/letterpane.h"
#include "views/messages/list/causescontroller.h"
#include "views/messages/list/lettercolumns.h"
#include "views/messages/list/letterspane.h"
#include "views/messages/list/lettertableview.h"
#include "views/messages/list/reopencontroller.h"
#include "views/messages/masking/maskingcontroller.h"
#include "views/redrive/bulkredrivecontroller.h"
#include "views/redrive/restorecontroller.h"
#include "views/window/sharing/incidentcontroller.h"
#include "views/window/sharing/linkcontroller.h"
#include "views/redrive/history/historycontroller.h"
#include "views/window/tray/closeguard.h"
#include "views/window/depthcontroller.h"
#include "views/window/queueheading.h"
#include "views/window/queuepage.h"
#include "views/window/statusline.h"
#include "views/window/summaryfooter.h"
#include "views/window/windowlayout.h"
#include "views/window/windownotice.h"
#include "views/window/causerouter.h"
#include "messages/groups/searchline.h"
#include "views/messages/list/filterbar.h"
#include "views/messages/list/liststatus.h"
#include "views/messages/message/decryptioncontroller.h"
#include "views/review/redrivecontroller.h"

#include <QLineEdit>
#include <QMainWindow>
#include <QMenu>

using namespace Qt::StringLiterals;

namespace dlo {

// The panes have no parent at first, so that they enter the tab order as the page places them.
QueuePanes::QueuePanes(const WindowServices &services, LinkController &links, ConsumerGroupsController &consumers,
                       CauseRouter &router, CauseList *allQueues)
    : QObject(&services.window)
    , m_services(services)
    , m_heading(new QueueHeading(*services.changes))
    , m_chart(new DepthPane(services.workspace.depths(), services.settings, nullptr))
    , m_causes(new CausesPane(services.settings, nullptr))
    , m_footer(new SummaryFooter(services.workspace.journal(), *services.runCard))
    , m_list(new LettersPane(services.settings))
    , m_message(new LetterPane(nullptr, services.letterActions))
    , m_page(new QueuePage({.heading = m_heading,
                            .chartTools = m_chart->tools(),
                            .chart = m_chart,
                            .causes = m_causes,
                            .summaryFooter = m_footer,
                            .list = m_list,
                            .message = m_message,
                            .consumerGroups = consumers.pane()},
                           services.layout->sizes(), &services.window))
    , m_depth(new DepthController(services.workspace, *m_chart, *m_list, this))
    , m_fixes(new FixController(m_services.fixActions, services.workspace, *m_message, *services.redrives,
                                *services.notes, &services.window))
    , m_copy(new LetterCopy(services.actions->copyAsLetters, services.actions->copyAsTable, *m_list, this))
{
    connectList();
    connectMessage();
    connectSummary(router, allQueues);
    connectSharing(links);
    connect(m_fixes, &FixController::messageRequested, m_list, &LettersPane::showLetter);
    connect(m_footer, &SummaryFooter::blockingMessageRequested, this, [this, &consumers](const Blockage &blockage) {
        if (Session *session = m_services.workspace.current())
            consumers.showBlockingMessage(*session, blockage);
    });
    connect(services.layout, &WindowLayout::changed, this, &QueuePanes::updateForTab);
    setSession(services.workspace.current());
    updateForTab();
}

void QueuePanes::connectList()
{
    const WindowActions &actions = *m_services.actions;
    LetterActions *letterActions = m_services.letterActions;
    LetterTableView *table = m_list->table();
    letterActions->addTo(table);
    table->insertAction(letterActions->resolve(), actions.reopen);
    table->addActions({actions.copyLink, actions.copyForTicket, actions.copyAsLetters, actions.copyAsTable,
                       actions.exportLetters, table->columns().menuAction()});
    m_services.statusLine->addLeading(m_list->status(), 400);

    // These depend on the list's filter or selection, which must be visible before they act.
    for (const QAction *action : {actions.exportLetters, actions.readRange})
        connect(action, &QAction::triggered, this, &QueuePanes::showMessages);
    m_services.exports->setList(*m_list);
    connect(actions.readRange, &QAction::triggered, m_list, &LettersPane::openRangeChoices);
    connect(new ReopenController(actions.reopen, m_services.workspace, *m_list, &m_services.window),
            &ReopenController::notified, m_services.notice, &WindowNotice::showOutcome);
    connect(letterActions, &LetterActions::severalRequested, this,
            [this, table](RedriveAction action) { m_services.redrives->ask(action, table->selectedLetters()); });
    connect(letterActions, &LetterActions::methodLeftOpen, m_services.redrives,
            &BulkRedriveController::avoidHarmfulReplay);
    connect(m_list, &LettersPane::letterChosen, m_message, &LetterPane::showLetter);
    connect(m_list, &LettersPane::severalChosen, m_message, &LetterPane::showSeveral);
    connect(m_list, &LettersPane::rebindRequested, m_services.connections, &ConnectionController::askRebind);
    connect(m_list, &LettersPane::retryRequested, m_services.connections, &ConnectionController::reconnect);
    connect(m_list, &LettersPane::editRequested, letterActions->edit(), &QAction::trigger);
    connect(table, &LetterTableView::selectionDropped, this, [this] {
        m_services.statusLine->showMessage(tr("Selection cleared: it would be split into thousands of ranges."),
                                           15'000);
    });
}

void QueuePanes::connectMessage()
{
    Workspace &workspace = m_services.workspace;
    m_message->setAccessibleName(WindowLayout::title(Pane::Message));
    m_message->redriveController().setSettings(&m_services.settings);
    m_message->decryption().setKeys(m_services.keys);
    m_message->redriveController().setNotes(m_services.notes);
    m_message->setArchive(&m_services.history->archive());
    m_services.masking->setLetterPane(*m_message);
    m_services.closeGuard->setLetterPane(*m_message);
    connect(m_message, &LetterPane::keptRequested, m_services.history, &HistoryController::showEntry);
    connect(m_services.history, &HistoryController::resolved, m_message, &LetterPane::showVerdict);
    connect(m_message, &LetterPane::letterRequested, this, &QueuePanes::showMessages);
    connect(m_message, &LetterPane::letterRequested, m_list, &LettersPane::showLetter);
    connect(m_message, &LetterPane::undoRequested, m_services.restores, &RestoreController::undoDelete);
    connect(m_message, &LetterPane::exportRequested, m_services.actions->exportLetters, &QAction::trigger);
    connect(m_message, &LetterPane::letterHandled, this, [&workspace] {
        if (Session *session = workspace.current())
            session->depth().sampleNow(); // so that the chart shows what the action did
    });
    connect(m_services.actions->decryptionKeys, &QAction::triggered, &m_message->decryption(),
            &DecryptionController::openKeysDialog);

    auto *drafts
        = new DraftsNotice(workspace, *m_list, *m_message, m_services.dataFile(u"drafts.sqlite"_s), &m_services.window);
    m_services.layout->addNotice(drafts);
    connect(m_services.actions->drafts, &QAction::triggered, drafts, &DraftsNotice::openDialog);
    connect(drafts, &DraftsNotice::connectRequested, m_services.connections, &ConnectionController::connectTo);
    connect(drafts, &DraftsNotice::messageRequested, this, [this] { m_services.layout->show(Pane::Message); });
}

void QueuePanes::connectSummary(CauseRouter &router, CauseList *allQueues)
{
    m_chart->setKeys(m_services.tree->selectedKeys());
    connect(m_services.tree, &ConnectionTreePane::depthOf, m_chart, &DepthPane::setKeys);
    connect(m_depth, &DepthController::messagesRequested, this, &QueuePanes::showMessages);

    m_causes->setOverviewTable(allQueues);
    m_chart->setChangeTracker(*m_services.changes);
    m_chart->link(m_causes->list());
    m_chart->link(*allQueues);
    m_services.redrives->setListFilter([this] {
        return searchline::without(m_list->filterBar().text(), m_causes->causeClause())
            .value_or(m_list->filterBar().text());
    });
    m_causes->list().menu()->addActions({m_services.actions->copyCauseLink, m_services.actions->copyForTicket});
    auto *causes = new CausesController(m_services.workspace, *m_causes, *m_list, *m_services.notes, this);
    causes->setChangeTracker(*m_services.changes);
    connect(causes, &CausesController::redriveRequested, m_services.redrives, &BulkRedriveController::ask);
    connect(causes, &CausesController::redriveRequested, m_services.redrives,
            &BulkRedriveController::avoidHarmfulReplay);
    connect(causes, &CausesController::requested, &router, &CauseRouter::take);
    connect(causes, &CausesController::messagesRequested, this, &QueuePanes::showMessages);
    connect(causes, &CausesController::notified, m_services.notice, &WindowNotice::showOutcome);
    auto *steps
        = new NextStepController(m_services.workspace, *m_causes, *m_fixes, *m_services.redrives, &m_services.window);
    connect(steps, &NextStepController::notified, m_services.notice, &WindowNotice::showOutcome);
}

//! After connectList(), because the ticket reads the selected message from the message pane.
void QueuePanes::connectSharing(LinkController &links)
{
    const auto *ticket = new TicketController(*m_services.actions, m_services.workspace, *m_list, *m_message,
                                              *m_services.notes, m_services.settings, &m_services.window);
    m_incidents = new IncidentController(m_services.workspace,
                                         {.notes = *m_services.notes,
                                          .fixes = *m_fixes,
                                          .links = links,
                                          .exports = *m_services.exports,
                                          .saveAction = *m_services.actions->saveIncident,
                                          .exportAction = *m_services.actions->exportLetters},
                                         &m_services.window);
    links.acceptLinksIn(m_list->findChild<QLineEdit *>(u"letterFilter"_s));
    m_services.band->addIndicator(m_incidents->indicator());
    m_services.closeGuard->setUnsavedIncidentCheck([this] { return m_incidents->hasUnsavedWork(); });
    connect(m_incidents, &IncidentController::notified, m_services.notice, &WindowNotice::showOutcome);
    const auto showStatus = [this](const QString &text) { m_services.statusLine->showMessage(text, 10'000); };
    connect(ticket, &TicketController::told, this, showStatus);
    connect(m_copy, &LetterCopy::told, this, showStatus);
}

void QueuePanes::setSession(Session *session)
{
    m_heading->setSession(session);
    m_footer->setSession(session);
    m_list->setSession(session);
    m_copy->setSession(session);
    m_message->setSession(session);
}

void QueuePanes::setAlerts(AlertWatch &alerts)
{
    m_depth->setAlerts(alerts);
}

void QueuePanes::showMessages()
{
    m_services.layout->show(Pane::Messages);
}

void QueuePanes::updateForTab()
{
    const bool isOnMessages = m_services.layout->isShown(Pane::Messages);
    m_heading->setFiguresVisible(!isOnMessages); // The status bar has the count there.
    m_list->status()->setVisible(isOnMessages || m_services.layout->isShown(Pane::Causes));
}

} // namespace dlo
