// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "plan/savedplan.h"
#include "views/redrive/planscope.h"

#include <QObject>
#include <QPointer>

#include <optional>

class QCheckBox;
class QPushButton;
class QWidget;

namespace dlo {

class AdvancedForm;
class PlainLabel;
class PreflightPanel;
class ReviewDialog;
class SamplesView;
class SavedFixes;
class SaveFixForm;
class SentBeforeForm;
class Session;
class StepList;
struct SavedFix;

/*! Reviews a bulk action in a ReviewDialog named "plan", with its change, sample diffs and run settings. The messages
   are fixed when it opens. The dialog owns it, and \a window is the dialog's parent. */
class PlanReview final : public QObject
{
    Q_OBJECT
public:
    //! \a letters as the broker listed them; at least one.
    PlanReview(RedriveAction action, PlannedLetters letters, Session *session, QWidget *window);
    //! With the settings of \a plan, which has at least one message.
    PlanReview(const SavedPlan &plan, Session *session, QWidget *window);
    //! Republishes \a letters with \a change.
    PlanReview(const Change &change, PlannedLetters letters, Session *session, QWidget *window);
    //! Republishes those of \a similar that \a fix matches, and offers to save the fix in \a store.
    PlanReview(const SavedFix &fix, PlannedLetters similar, SavedFixes &store, Session *session, QWidget *window);

    [[nodiscard]] ReviewDialog *dialog() const { return m_dialog; }
    [[nodiscard]] Session *session() const;
    [[nodiscard]] RedriveAction action() const { return m_given.head.action; }
    [[nodiscard]] bool isChecking() const; //!< the result of the dry run is still to come
    [[nodiscard]] QString whyNot() const; //!< empty: it may be confirmed now
    void setObstacle(const QString &text); //!< the caller's own reason against confirming; empty: none
    //! As the fields are now.
    [[nodiscard]] SavedPlan plan() const;
    //! The same, to be run now: with no side effects but those that are shown.
    [[nodiscard]] SavedPlan confirmedPlan() const;
    [[nodiscard]] std::optional<EpochMs> startsAt() const; //!< nothing: immediately

    //! The message that a fix was made on, whose diff is right in any case.
    void setEdited(const LetterKey &letter);
    //! Adds a step that takes \a fields (JSON Pointers) from a CSV file, and opens it with the button for the template.
    void prepareLookup(const QStringList &fields);

Q_SIGNALS:
    void changed(); //!< whyNot() or the dry run
    void saveRequested();
    void moveRequested(); //!< a server-side redrive of the listed queue, instead of this plan
    void replacementRequested(const dlo::SavedPlan &plan); //!< to be reviewed instead of this plan

private:
    PlanReview(SavedPlan given, bool isFromFile, Session *session, QWidget *window);
    void buildFields(const SavedFix *fix = nullptr, SavedFixes *store = nullptr);
    void addOffers();
    void connectFields();

    void takeChange();
    void markChange();
    void findScope();
    void takeScope(const PlanScope &scope);
    void takeDefaults();
    void offerToMarkPassed();
    void markPassed(const ConsumerGroup &group);
    void leaveOut(const QSet<quint32> &rows);
    void keepOrderFor(const QString &destination);
    void chooseLetters(bool scopeChanged);
    void showSubject();
    void showScope();
    void recheck();
    void showFidelity();
    void showDryRun();
    void updateButtons();

    [[nodiscard]] bool pushes() const;
    [[nodiscard]] bool isComplete() const; //!< the fields make a plan
    [[nodiscard]] qsizetype unrefused() const;
    [[nodiscard]] Reason forbids(const DeadLetter &letter) const;

    ReviewDialog *m_dialog;
    PreflightPanel *m_preflight;
    QCheckBox *m_keep;
    QPointer<Session> m_session;
    SavedPlan m_given; //!< all candidates, and what no field shows
    bool m_isFromFile;
    std::optional<PlanScope> m_scope;
    quint64 m_scopeRequest = 0; //!< number of the latest
    bool m_isScopeStale = true;
    PlannedLetters m_letters; //!< of the plan
    std::optional<Change> m_change; //!< nothing: it is being typed, or invalid
    QString m_changeError;
    QString m_obstacle;

    SaveFixForm *m_fix = nullptr; //!< null unless a fix is reviewed
    StepList *m_steps = nullptr;
    PlainLabel *m_decrypted = nullptr;
    SamplesView *m_samples = nullptr;
    PlainLabel *m_same = nullptr;
    QCheckBox *m_onlyFirst = nullptr;
    SentBeforeForm *m_sentBefore = nullptr;
    AdvancedForm *m_advanced = nullptr;
    QPushButton *m_markPassed = nullptr;
    QPushButton *m_save = nullptr;
};

} // namespace dlo
