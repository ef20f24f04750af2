// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/sharing/incidentwriter.h"
#include "views/common/sessioncontroller.h"

#include <QCoroTask>

class QAction;
class QToolButton;

namespace dlo {

class ExportController;
class ExportDialog;
class FixController;
class DecisionStore;
class LinkController;
class Workspace;

/*! Carries notes, fixes and runs between connections and incident files: collects them for the export dialog, shows
   those of an opened file, and adds them to the connection that the file came from. */
class IncidentController final : public SessionController
{
    Q_OBJECT
public:
    struct Parts
    {
        DecisionStore &notes;
        FixController &fixes;
        LinkController &links;
        ExportController &exports;
        QAction &saveAction;
        QAction &exportAction;
    };
    IncidentController(Workspace &workspace, const Parts &parts, QWidget *window);

    [[nodiscard]] QWidget *indicator() const; //!< for the connection band
    void showNotesOf(Session *file); //!< that has just been opened
    //! Notes or fixes that were made in an open file are in no incident file yet.
    [[nodiscard]] bool hasUnsavedWork() const;

private:
    //! What the user has done in an open file.
    struct Work
    {
        std::vector<SavedFix> fixes = {};
        bool hasUnsavedFix = false;
        ConnectionNotes savedNotes = {};
    };

    void updateUi() override;
    void save();
    void addFix(const SavedFix &fix);
    QCoro::Task<void> supply(QPointer<ExportDialog> dialog);
    void showIncident();
    void askForSource(const Incident &incident);
    void continueOn(const QString &profileId, const Incident &incident);
    [[nodiscard]] ConnectionNotes notesOf(const QString &profileId) const;

    Workspace &m_workspace;
    Parts m_parts;
    QWidget *m_window;
    QToolButton *m_indicator;
    QHash<QString, Work> m_work; //!< by profile ID
    bool m_isSaving = false; //!< the dialog that is opening is for an incident file
};

} // namespace dlo
