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

/*! Plans and files: opens a plan, makes one of an import or an edited export (all end in a PlanReview) and saves the
   plan of an open review. Files are read and written on a worker. GUI thread. */
class PlanController : public QObject
{
    Q_OBJECT
public:
    //! \a flow asks and runs. Dialogs belong to \a window.
    PlanController(BulkRedriveController &flow, QWidget *window);

    //! For which plans are opened; the same as the flow's. Closes what is being read.
    void setSession(Session *session);

    void openPlan(); //!< asks for the file
    void importLetters(); //!< the same
    void applyEditedExport(); //!< the same
    void openPlanFile(const QString &file);
    void importFile(const QString &file);
    void applyEditedFile(const QString &file); //!< to the open messages in the list
    void savePlan(PlanReview *question);

private:
    using Opened = std::expected<SavedPlan, PlanFault>;

    void chooseFile(const QString &title, void (PlanController::*then)(const QString &file));
    void takePlan(FileWorkDialog *dialog, SavedPlan plan);
    void takeEditedExport(FileWorkDialog *dialog, const EditedExport::Fix &fix);
    [[nodiscard]] QString folder() const;

    BulkRedriveController &m_flow;
    QWidget *m_window;
    QPointer<Session> m_session;
    QPointer<FileWorkDialog> m_reading;
    QString m_folder; //!< of the last file
};

} // namespace dlo
