// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/plancontroller.h"

#include "core/workerresult.h"
#include "plan/planreader.h"
#include "session/session.h"
#include "views/text/visibletext.h"
#include "views/redrive/importdialog.h"
#include "views/redrive/bulkredrivecontroller.h"
#include "views/redrive/planreview.h"
#include "views/text/planfiletexts.h"
#include "views/redrive/saveplandialog.h"
#include "views/send/reviewdialog.h"

#include <QDir>
#include <QFileDialog>
#include <QFileInfo>
#include <QStandardPaths>

using namespace Qt::StringLiterals;

namespace dlo {

PlanController::PlanController(BulkRedriveController &flow, QWidget *window)
    : QObject(window)
    , m_flow(flow)
    , m_window(window)
{
    connect(&flow, &BulkRedriveController::saveRequested, this, &PlanController::savePlan);
}

void PlanController::setSession(Session *session)
{
    if (m_session == session)
        return;
    delete m_reading; // it was for the one before
    m_session = session;
}

QString PlanController::folder() const
{
    if (!m_folder.isEmpty())
        return m_folder;
    const auto documents = QStandardPaths::writableLocation(QStandardPaths::DocumentsLocation);
    return QFileInfo(documents).isDir() ? documents : QDir::homePath();
}

void PlanController::openPlan()
{
    chooseFile(tr("Open plan"), &PlanController::openPlanFile);
}

void PlanController::importLetters()
{
    chooseFile(tr("Import messages"), &PlanController::importFile);
}

void PlanController::chooseFile(const QString &title, void (PlanController::*then)(const QString &file))
{
    if (!m_session)
        return;
    auto *dialog
        = new QFileDialog(m_window, title, folder(), tr("Plans and messages (*.jsonl *.json *.ndjson);;All files (*)"));
    dialog->setObjectName("planChooseFile"_L1);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    connect(dialog, &QFileDialog::fileSelected, this, [this, then](const QString &file) { (this->*then)(file); });
    dialog->open();
}

void PlanController::importFile(const QString &file)
{
    if (!m_session || !m_session->client())
        return;
    delete m_reading;
    m_folder = QFileInfo(file).absolutePath();
    auto *dialog = new ImportDialog(file, m_session, m_window);
    m_reading = dialog;
    connect(dialog, &ImportDialog::chosen, &m_flow, &BulkRedriveController::askPlan);
    dialog->show();
}

void PlanController::openPlanFile(const QString &file)
{
    if (!m_session)
        return;
    delete m_reading;
    m_folder = QFileInfo(file).absolutePath();
    auto *dialog = new FileWorkDialog(tr("Open plan"), m_window);
    m_reading = dialog;
    const auto work = dialog->begin(tr("Reading %1…").arg(visible(QFileInfo(file).fileName())), QFileInfo(file).size());
    onWorker([work, file] {
        return std::make_shared<const Opened>(dlo::openPlan({.file = file}, work->stop.get_token(), &work->done));
    }).then(dialog, [this, dialog](const std::shared_ptr<const Opened> &opened) {
        if (*opened)
            return takePlan(dialog, **opened);
        const auto &fault = opened->error();
        const bool stopped = fault.error.kind == ErrorKind::Cancelled;
        dialog->end(stopped ? Banner::Kind::Info : Banner::Kind::Error, planfiletexts::ofFault(fault));
    });
    dialog->show();
}

void PlanController::takePlan(FileWorkDialog *dialog, SavedPlan plan)
{
    if (!m_session)
        return;
    const bool isElsewhere = !m_session->isBrokerOf(plan.head.broker, plan.head.account);
    if (plan.letters.empty())
        return dialog->end(Banner::Kind::Warning, planfiletexts::noLetters());
    if (isElsewhere && plan.head.action == RedriveAction::Remove)
        return dialog->end(Banner::Kind::Error, planfiletexts::nothingToDoHere(plan.head));
    if (isElsewhere)
        plan.head.action = RedriveAction::Push; // nothing else can be done with letters that are not here
    dialog->deleteLater();
    m_flow.askPlan(plan, planfiletexts::noticeOfPlan(plan, isElsewhere));
}

void PlanController::savePlan(PlanReview *question)
{
    if (!question->session())
        return;
    auto *dialog = new SavePlanDialog(question->plan(), folder(), question->dialog());
    connect(dialog, &SavePlanDialog::saved, this,
            [this](const QString &file) { m_folder = QFileInfo(file).absolutePath(); });
    dialog->open();
}

} // namespace dlo
