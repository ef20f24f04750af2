// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/plancontroller.h"

#include "base/core/job.h"
#include "redrive/plan/planreader.h"
#include "session/fileconnection.h"
#include "session/session.h"
#include "views/common/dialogparts.h"
#include "views/common/text/visibletext.h"
#include "views/common/windowactions.h"
#include "views/redrive/importdialog.h"
#include "views/redrive/bulkredrivecontroller.h"
#include "views/review/planreview.h"
#include "views/common/text/planfiletexts.h"
#include "views/redrive/saveplandialog.h"
#include "views/review/send/reviewdialog.h"

#include <QAction>
#include <QFileDialog>
#include <QFileInfo>
#include <ranges>

using namespace Qt::StringLiterals;

namespace dlo {

PlanController::PlanController(const WindowActions &actions, BulkRedriveController &flow, QWidget *window)
    : QObject(window)
    , m_actions(actions)
    , m_flow(flow)
    , m_window(window)
{
    connect(actions.openPlan, &QAction::triggered, this,
            [this] { chooseFile(tr("Open plan"), &PlanController::openPlanFile); });
    connect(actions.importLetters, &QAction::triggered, this,
            [this] { chooseFile(tr("Import messages"), &PlanController::importFile); });
    connect(actions.applyEditedExport, &QAction::triggered, this,
            [this] { chooseFile(tr("Apply edited export"), &PlanController::applyEditedFile); });
    connect(actions.showProgress, &QAction::triggered, &flow, &BulkRedriveController::showProgress);
    connect(&flow, &BulkRedriveController::moveRequested, actions.moveAll, &QAction::trigger);
    connect(&flow, &BulkRedriveController::saveRequested, this, &PlanController::savePlan);
    connect(&flow, &BulkRedriveController::lineChanged, this, &PlanController::reflect);
    reflect();
}

void PlanController::reflect()
{
    const bool has = !m_flow.line().isEmpty();
    if (has != m_actions.showProgress->isEnabled())
        WindowActions::permit(m_actions.showProgress,
                              has ? QString() : tr("This connection has no run or server-side redrive."));
    if (m_session != m_flow.session())
        delete m_reading; // it was for the one before
    m_session = m_flow.session();
    const bool isConnection = m_session && !isFileConnection(m_session->profile());
    for (auto *action : {m_actions.openPlan, m_actions.importLetters, m_actions.applyEditedExport})
        WindowActions::permit(action, isConnection ? QString() : tr("No connection is open."));
}

QString PlanController::folder() const
{
    return m_folder.isEmpty() ? documentsFolder() : m_folder;
}

void PlanController::chooseFile(const QString &title, void (PlanController::*then)(const QString &file))
{
    if (!m_session)
        return;
    auto *dialog = openFileDialog("planChooseFile", m_window, title, folder(),
                                  tr("Plans and messages (*.jsonl *.json *.ndjson);;All files (*)"));
    connect(dialog, &QFileDialog::fileSelected, this, then);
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
        return std::make_shared<const Opened>(openPlan({.file = file}, work->stop.get_token(), &work->done));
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

void PlanController::applyEditedFile(const QString &file)
{
    if (!m_session || !m_session->client())
        return;
    delete m_reading;
    m_folder = QFileInfo(file).absolutePath();
    auto *dialog = new FileWorkDialog(tr("Apply edited export"), m_window);
    m_reading = dialog;
    const auto work = dialog->begin(tr("Reading %1…").arg(visible(QFileInfo(file).fileName())), 0);
    onWorker([work, file, listed = m_session->letters().store().snapshot(),
              rules = RepublishRules::of(m_session->client())] {
        return EditedExport::read(file, userfile::Source::RegularFile, work->stop.get_token())
            .and_then([&](const EditedExport &edited) {
                std::vector<DeadLetter> candidates;
                for (const LetterEntry &entry : *listed) {
                    if (entry.handling().isOpen() && edited.has(entry.key()))
                        candidates.push_back(entry.letter());
                }
                return edited.fixFor(std::move(candidates), rules);
            });
    }).then(dialog, [this, dialog, work](const std::expected<EditedExport::Fix, FileFault> &fix) {
        if (work->stop.stop_requested())
            dialog->deleteLater();
        else if (fix)
            takeEditedExport(dialog, *fix);
        else
            dialog->end(Banner::Kind::Error, {tr("Could not apply the file."), fix.error().sentence()});
    });
    dialog->show();
}

void PlanController::takeEditedExport(FileWorkDialog *dialog, const EditedExport::Fix &fix)
{
    constexpr std::size_t shownProblems = 3;
    if (!m_session)
        return;
    QStringList lines;
    if (fix.unchanged > 0)
        lines += tr("%Ln unchanged row(s) left out.", nullptr, int(fix.unchanged));
    if (!fix.ignoredHeaders.isEmpty())
        lines += tr("Edits of failure headers are not applied, because a redrive leaves those out: %1")
                     .arg(visible(fix.ignoredHeaders.join(u", ")));
    if (!fix.problems.empty())
        lines += tr("%Ln row(s) cannot be applied, and their messages stay:", nullptr, int(fix.problems.size()));
    for (FileFault problem : fix.problems | std::views::take(shownProblems)) {
        problem.file = QFileInfo(problem.file).fileName();
        lines += problem.sentence();
    }
    if (fix.letters.empty())
        return dialog->end(Banner::Kind::Warning,
                           {tr("The file changes none of the listed messages."), lines.join(u'\n')});
    dialog->deleteLater();
    auto *review = new PlanReview(PlanChoices{.action = RedriveAction::Republish, .change = fix.change},
                                  PlannedLetters(fix.letters), m_session, m_window);
    review->dialog()->setNotice(lines.join(u'\n'));
    m_flow.review(review);
}

void PlanController::savePlan(PlanReview *question)
{
    if (!question->session())
        return;
    auto *dialog = new SavePlanDialog(question->planToSave(), folder(), question->dialog(),
                                      MessageDecoder::of(question->session()->client()));
    connect(dialog, &SavePlanDialog::saved, this,
            [this](const QString &file) { m_folder = QFileInfo(file).absolutePath(); });
    dialog->open();
}

} // namespace dlo
