// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/export/ticketcontroller.h"

#include "messages/diagnosis/cause.h"
#include "base/core/job.h"
#include "messages/groups/groupby.h"
#include "payload/masking/displaymask.h"
#include "payload/masking/maskstore.h"
#include "triage/history/redrivesummary.h"
#include "triage/notes/decisionstore.h"
#include "triage/workspace/workspace.h"
#include "triage/sharing/filebroker.h"
#include "views/common/dialogparts.h"
#include "views/messages/message/letterpane.h"
#include "views/messages/list/letterspane.h"
#include "views/messages/list/lettertableview.h"
#include "views/common/windowactions.h"

#include <QAction>
#include <QClipboard>
#include <QDateTime>
#include <QGuiApplication>
#include <QMessageBox>
#include <QPushButton>

using namespace Qt::StringLiterals;

namespace dlo {

TicketController::TicketController(const WindowActions &actions, Workspace &workspace, LettersPane &letters,
                                   const LetterPane &letter, const DecisionStore &notes, const QSettings &settings,
                                   QWidget *window)
    : QObject(window)
    , m_workspace(workspace)
    , m_letters(letters)
    , m_letter(letter)
    , m_notes(notes)
    , m_settings(settings)
    , m_window(window)
    , m_action(actions.copyForTicket)
    , m_causeLink(actions.copyCauseLink)
{
    connect(m_causeLink, &QAction::triggered, this, &TicketController::copyCauseLink);
    connect(m_action, &QAction::triggered, this, &TicketController::start);
    connect(&letters, &LettersPane::letterChosen, this, &TicketController::rememberSample);
    connect(&letters, &LettersPane::severalChosen, this, &TicketController::rememberSample);
    connect(&workspace, &Workspace::currentChanged, this, [this] {
        ++m_generation;
        m_sample.reset(); // the panes may still show the previous connection
        updateAction();
    });
    updateAction();
}

void TicketController::updateAction()
{
    const QString reason = m_sample ? QString() : tr("Select a failure cause or a message first.");
    WindowActions::permit(m_action, reason);
    Session *session = m_workspace.current();
    const bool hasBroker = !session || !linkToList(*session).kind.isEmpty();
    WindowActions::permit(m_causeLink, hasBroker ? reason : tr("This file names no broker."));
}

void TicketController::rememberSample()
{
    if (Session *session = m_workspace.current()) {
        const LetterTableView *table = m_letters.table();
        const QItemSelection selection
            = table->selectionModel() ? table->selectionModel()->selection() : QItemSelection();
        if (auto shown = m_letter.letter())
            m_sample = std::move(shown);
        else if (!selection.isEmpty() && table->model() == &session->letters())
            m_sample = session->letters().letter(selection.first().top());
    }
    updateAction();
}

//! They apply also while the screen is revealed.
MaskRules TicketController::rulesOf(const QString &connection) const
{
    return maskstore::loadForHandOver(m_settings, connection) + DisplayMask::instance().rules(connection);
}

void TicketController::start()
{
    rememberSample(); // its details may have arrived since it was selected
    Session *session = m_workspace.current();
    if (!session || !m_sample)
        return;
    const Ticket ticket{.connection = session->profile().name,
                        .at = QDateTime::currentMSecsSinceEpoch(),
                        .sample = *m_sample,
                        .rules = rulesOf(session->profile().id),
                        .decoder = session->letters().decoder(),
                        .loaded = session->letters().store().snapshot(),
                        .isListComplete = session->loader().state() == LetterLoader::State::Complete
                            && session->loader().query().range.isDefault(),
                        .link = linkToList(*session)};
    if (ticket.hasDecryptedSample())
        askAboutDecrypted(ticket);
    else
        copy(ticket);
}

void TicketController::copyCauseLink()
{
    rememberSample();
    Session *session = m_workspace.current();
    if (!session || !m_sample)
        return;
    onWorker(linkToCause, linkToList(*session), *m_sample, rulesOf(session->profile().id), session->letters().decoder())
        .then(this, [this, generation = ++m_generation](const DeepLink &link) {
            if (generation != m_generation)
                return;
            QGuiApplication::clipboard()->setText(link.toString());
            Q_EMIT told(link.cause.isEmpty()
                            ? tr("Copied a link to one message, because the failure cause contains masked data.")
                            : tr("Link to the failure cause copied."));
        });
}

void TicketController::askAboutDecrypted(const Ticket &ticket)
{
    auto *box
        = questionBox("ticketDecrypted", QMessageBox::Question, tr("Copy for ticket"),
                      tr("The sample message was decrypted. Include its payload and headers in the ticket?"), m_window);
    box->setInformativeText(tr("The masking rules apply either way."));
    QPushButton *omit = addAnswer(box, "ticketOmit", tr("&Omit"), QMessageBox::AcceptRole);
    QPushButton *include = addAnswer(box, "ticketInclude", tr("&Include"), QMessageBox::AcceptRole);
    box->setDefaultButton(omit);
    connect(box, &QMessageBox::buttonClicked, this,
            [this, chosen = ticket, omit, include, generation = m_generation](const QAbstractButton *button) mutable {
                chosen.includesDecrypted = button == include;
                if (generation == m_generation && (button == omit || button == include))
                    copy(chosen);
            });
    box->open();
}

QCoro::Task<void> TicketController::copy(Ticket ticket)
{
    const QPointer self(this);
    const QPointer journal(&m_workspace.journal());
    const auto generation = ++m_generation;
    const ConnectionNotes notes = m_notes.causeNotes(m_workspace.current()->decisionScope());
    const auto actions = co_await readCauseActions(journal, m_workspace.current()->broker(),
                                                   ticket.sample.address.queue, std::nullopt, ticket.decoder);
    const auto described = co_await onWorker([ticket, notes] {
        const LetterEntry sample = LetterEntry::of(ticket.sample);
        const FailureCause &found = failureCauseOf(sample, ticket.decoder);
        return std::pair(found, notes.find(sample.queue(), found.key, otherNamesOf(sample, ticket.decoder)));
    });
    const FailureCause &cause = described.first;
    ticket.note = described.second;

    if (actions) {
        ticket.actions = *actions;
        std::erase_if(ticket.actions->actions, [&cause](const CauseAction &action) { return !action.concerns(cause); });
        ticket.actions = co_await redrivesummary::withVerdicts(journal, *ticket.actions);
    }
    const QString text = co_await onWorker(ticketText, ticket);
    if (!self || generation != m_generation)
        co_return;
    QGuiApplication::clipboard()->setText(text);
    Q_EMIT told(tr("Ticket text copied with the masking rules applied."));
}

} // namespace dlo
