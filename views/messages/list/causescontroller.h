// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/job.h"
#include "messages/groups/causealiases.h"
#include "messages/list/letterlist.h"
#include "triage/notes/connectionnotes.h"
#include "views/overview/causes/causespane.h"
#include "views/common/sessioncontroller.h"

#include <QString>

namespace dlo {

class ChangeTracker;
class DecisionStore;
struct CauseEdit;
class LettersPane;
class Workspace;

/*! Connects the failure causes to the rest of the window: which messages are grouped, the filter term that shows a
   cause in the list, the actions on its messages, and the notes. GUI thread. */
class CausesController final : public SessionController
{
    Q_OBJECT
public:
    //! All outlive this.
    CausesController(Workspace &workspace, CausesPane &pane, LettersPane &letters, DecisionStore &notes,
                     QObject *parent);

    void setChangeTracker(ChangeTracker &tracker); //!< for "New" and "Came back"

Q_SIGNALS:
    void requested(const dlo::CauseRequest &request); //!< for CauseRouter
    void messagesRequested(); //!< the list is about to take the focus
    //! The user chose \a action for \a letters, the messages of one failure cause. For BulkRedriveController::ask().
    void redriveRequested(dlo::RedriveAction action, const dlo::LetterList &letters);

private:
    void sessionChanged() override;
    void filter(const QString &clause, CausesPane::Then then);
    void finishFilter();
    void selectOldest();
    void followCause();
    void updateChanges();
    void updateListState();
    void forward(CauseRequest request);
    void showFaultField();
    void dropEmptiedCause();
    void updateUi() override;
    void collect(RedriveAction action, const QByteArray &key);
    [[nodiscard]] ConnectionNotes storedNotes() const;
    void findAliasNotes();
    void updateNotes();
    void keepNote(const QByteArray &key, const CauseEdit &edit);

    CausesPane &m_pane;
    LettersPane &m_letters;
    DecisionStore *m_notes;
    QAction *m_refresh;
    QAction *m_resume;
    QAction *m_load;
    QPointer<ChangeTracker> m_tracker;
    QString m_awaitedFilter; //!< m_then follows once it is in force
    CausesPane::Then m_then = CausesPane::Then::Nothing;
    QString m_causeClause; //!< of the failure cause that was chosen last
    LatestJob<LetterEntry> m_findingOldest;
    LatestJob<QString> m_findingField;
    LatestJob<LetterList> m_collecting;
    LatestJob<CauseAliases> m_findingAliases;
    CauseAliases m_aliases; //!< causes that show notes which are stored under an alias
};

} // namespace dlo
