// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/plan/editedexport.h"
#include "redrive/plan/planfault.h"
#include "redrive/plan/savedplan.h"

#include <QObject>
#include <QPointer>

#include <expected>

class QWidget;

namespace dlo {

class FileWorkDialog;
class BulkRedriveController;
class PlanReview;
class Session;
class WindowActions;

/*! The window's commands for the plans of the current connection: opens a plan, makes one of an import or an edited
   export (all end in a PlanReview), saves the plan of an open review, and shows the progress of its run. Files are read
   and written on a worker. GUI thread. */
class PlanController : public QObject
{
    Q_OBJECT
public:
    //! \a flow asks and runs. Dialogs belong to \a window.
    PlanController(const WindowActions &actions, BulkRedriveController &flow, QWidget *window);

    void openPlanFile(const QString &file);
    void importFile(const QString &file);
    void applyEditedFile(const QString &file); //!< to the open messages in the list
    void savePlan(PlanReview *question);

private:
    using Opened = std::expected<SavedPlan, PlanFault>;

    void reflect();
    void chooseFile(const QString &title, void (PlanController::*then)(const QString &file));
    void takePlan(FileWorkDialog *dialog, SavedPlan plan);
    void takeEditedExport(FileWorkDialog *dialog, const EditedExport::Fix &fix);
    [[nodiscard]] QString folder() const;

    const WindowActions &m_actions;
    BulkRedriveController &m_flow;
    QWidget *m_window;
    QPointer<Session> m_session;
    QPointer<FileWorkDialog> m_reading;
    QString m_folder; //!< of the last file
};

} // namespace dlo
