// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/messages/export/exportcontroller.h"

#include "messages/exchange/letterline.h"
#include "messages/exchange/handledcolumns.h"
#include "triage/sharing/filebroker.h"
#include "views/common/dialogparts.h"
#include "views/messages/export/exportdialog.h"
#include "views/messages/list/lettercolumns.h"
#include "views/messages/export/lettercsvcolumns.h"
#include "views/messages/list/letterspane.h"
#include "views/messages/list/lettertableview.h"
#include "views/common/windowactions.h"

#include <QAction>
#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace dlo {

ExportController::ExportController(QAction *action, QSettings &settings, QWidget *window)
    : SessionController(window)
    , m_action(action)
    , m_settings(settings)
    , m_window(window)
{
    updateUi();
}

void ExportController::setList(LettersPane &pane)
{
    m_pane = &pane;
    connect(m_action, &QAction::triggered, this,
            [this] { open(m_pane->table()->selectedLetters(), m_pane->table()->shownLetters(), {}); });
    connect(&pane, &LettersPane::shownChanged, this, &ExportController::updateUi);
    updateUi();
}

void ExportController::updateUi()
{
    QString reason;
    if (!m_session)
        reason = tr("No connection is open.");
    else if (m_session->letters().rowCount() == 0)
        reason = tr("The message list is empty.");
    WindowActions::permit(m_action, reason);
}

void ExportController::openForAll()
{
    if (m_pane)
        open({}, m_pane->table()->shownLetters(), {});
}

void ExportController::openForPlace(const QString &place, const LetterList &letters)
{
    open({}, letters, place);
}

void ExportController::open(const LetterList &selected, const LetterList &all, const QString &place)
{
    if (m_dialog && m_dialog->isExporting())
        return raiseWindow(m_dialog);
    delete m_dialog;
    if (!m_session || !m_pane || all.empty())
        return;
    const LetterLoader &loader = m_session->loader();
    ExportDialog::Offer offer{
        .connection = m_session->profile(),
        .selected = selected,
        .shown = all,
        .head = headOf(*m_session),
        .columns = columnsOf(*m_pane, *m_session),
        .decoder = m_session->letters().decoder(),
        .isComplete = loader.state() == LetterLoader::State::Complete && loader.unseen().value_or(0) == 0,
        .unreadable = loader.unreadable(),
        .place = place,
    };
    if (!place.isEmpty())
        offer.head.filter.clear();
    m_dialog = new ExportDialog(std::move(offer), m_settings, m_window);
    connect(m_dialog, &ExportDialog::ended, this, &ExportController::ended);
    Q_EMIT opening(m_dialog);
    m_dialog->show();
}

LettersHead ExportController::headOf(Session &session)
{
    const BrokerInfo &info = session.info();
    const FileBroker *file = FileBroker::of(&session);
    return {.program = QCoreApplication::applicationVersion(),
            .source = file ? file->summary().incident.head.source
                           : LettersSource{.connection = session.profile().name,
                                           .address = addressWithoutSecrets(session.profile().url),
                                           .product = info.product,
                                           .generation = info.generation,
                                           .version = info.version},
            .query = session.loader().query(),
            .filter
            = session.letters().filter().left(LetterSearch::maxText)}; // a list can exceed the file's first line
}

std::shared_ptr<const CsvColumns> ExportController::columnsOf(LettersPane &pane, const Session &session)
{
    const LetterColumns &shown = pane.table()->columns();
    return withHandledColumns(session.info().capabilities,
                              LetterCsvColumns::of(shown.paths(), shown.showsExpiry(), session.letters().decoder()));
}

bool ExportController::isExporting() const
{
    return m_dialog && m_dialog->isExporting();
}

int ExportController::percent() const
{
    return m_dialog ? m_dialog->percent() : 0;
}

void ExportController::stop()
{
    if (isExporting())
        m_dialog->reject();
}

} // namespace dlo
