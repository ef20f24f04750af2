// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/finding.h"
#include "redrive/plan/plandraft.h"

#include <QObject>
#include <QPointer>

class QCheckBox;
class QPushButton;
class QSettings;
class QWidget;

namespace dlo {

class AdvancedForm;
class MessageDiffView;
class PlainLabel;
class PlanCheck;
class PreflightPanel;
class ReviewDialog;
class RememberForm;
class SamplesView;
class Session;
class StepList;
struct SavedFix;
struct SendPlan;

/*! Shows a PlanDraft in a ReviewDialog, and passes the fields back to it. The dialog is named "plan" for a run, and
    "send" or "delete" for a single message. The messages are fixed when it opens. The dialog owns this, and \a window
   is the dialog's parent. */
class PlanReview final : public QObject
{
    Q_OBJECT
public:
    //! With the settings of \a plan, which has at least one message.
    PlanReview(const SavedPlan &plan, Session *session, QWidget *window);
    //! Republishes those of \a similar that \a fix matches.
    PlanReview(const SavedFix &fix, PlannedLetters similar, Session *session, QWidget *window);
    //! \a letters as the broker listed them; at least one.
    PlanReview(const PlanChoices &choices, PlannedLetters letters, Session *session, QWidget *window);
    //! A single action. \a settings remembers how the diff is shown, unless it is null.
    PlanReview(const SendPlan &message, const DeadLetter &listed, QSettings *settings, Session *session,
               QWidget *window);

    [[nodiscard]] ReviewDialog *dialog() const { return m_dialog; }
    [[nodiscard]] Session *session() const;
    [[nodiscard]] RedriveAction action() const { return m_draft.action(); }
    [[nodiscard]] bool isChecking() const; //!< the result of the dry run is still to come
    [[nodiscard]] QString whyNot() const; //!< empty: it may be confirmed now
    void setObstacle(const QString &text); //!< the caller's own reason against confirming; empty: none
    //! As the fields are now.
    [[nodiscard]] PlanDraft draft() const;
    [[nodiscard]] SavedPlan plan() const { return draft().plan(); }
    [[nodiscard]] SavedPlan planToSave() const;
    //! To be carried out now: without the messages that are left out.
    [[nodiscard]] SavedPlan confirmedPlan() const;
    [[nodiscard]] RedriveRequest confirmedRequest() const;
    [[nodiscard]] std::optional<EpochMs> startsAt() const; //!< nothing: immediately
    [[nodiscard]] RememberForm *rememberForm() const { return m_remember; } //!< null for a single action
    //! Stores what is to be remembered, once the run of confirmedPlan() has begun. May be empty.
    [[nodiscard]] std::function<void(qint64 run)> recorder() const;

    void saveAnswers() const; //!< with the connection; done by itself when its own dialog is confirmed

    //! The message that a fix was made on, whose diff is right in any case.
    void setEdited(const LetterKey &letter);
    //! Adds a step that takes \a fields (JSON Pointers) from a CSV file, and opens it with the button for the template.
    void prepareLookup(const QStringList &fields);
    void offerServerRedrive(); //!< see moveRequested()

Q_SIGNALS:
    void changed(); //!< whyNot() or the dry run
    void saveRequested();
    void moveRequested(); //!< a server-side redrive of the listed queue, instead of this plan
    void replacementRequested(const dlo::SavedPlan &plan); //!< to be reviewed instead of this plan

private:
    PlanReview(const QString &name, PlanDraft draft, Session *session, QWidget *window);
    void buildRun(bool offersOtherAction);
    void addChoices();
    void addOptions(bool choosesDestination);
    void start();

    void takeChange();
    void showChange();
    void findScope();
    void takeScope(PlanScope scope, std::vector<DeadLetter> unlike);
    void offerToMarkPassed();
    void markPassed(const ConsumerGroup &group);
    void showLetters(bool scopeChanged);
    void showSubject();
    void showScope();
    void recheck();
    void showFidelity();
    void showDryRun();
    void showSamples(const PlanCheck &check);
    void updateButtons();

    [[nodiscard]] bool isSingle() const { return m_draft.message() != nullptr; }
    [[nodiscard]] bool isComplete() const; //!< the fields make a plan
    [[nodiscard]] qsizetype unrefused() const;
    [[nodiscard]] Reason forbids(const DeadLetter &letter) const;

    ReviewDialog *m_dialog;
    QString m_name;
    PreflightPanel *m_preflight;
    QCheckBox *m_keep;
    QPointer<Session> m_session;
    PlanDraft m_draft; //!< with the scope and the last valid change; draft() adds the other fields
    std::vector<DeadLetter> m_unlike; //!< unlikeInFidelity()
    quint64 m_scopeRequest = 0; //!< number of the latest
    bool m_hasSources = false; //!< see PlanDraft::mayNeedSources()
    size_t m_shownLetters = 0;
    std::vector<Finding> m_unsampled; //!< the harms whose messages are not among the samples
    bool m_hasChange = true; //!< false: it is being typed, or invalid
    QString m_changeError;
    QString m_obstacle;

    // Null where they do not apply.
    AdvancedForm *m_advanced = nullptr;
    PlainLabel *m_hidden = nullptr; //!< the invisible characters in the destination
    PlainLabel *m_same = nullptr;
    QCheckBox *m_onlyFirst = nullptr;
    QCheckBox *m_envelope = nullptr;
    MessageDiffView *m_diff = nullptr;
    SamplesView *m_samples = nullptr;
    StepList *m_steps = nullptr;
    RememberForm *m_remember = nullptr;
    PlainLabel *m_decrypted = nullptr;
    QPushButton *m_markPassed = nullptr;
    QPushButton *m_move = nullptr;
    QPushButton *m_save = nullptr;
};

} // namespace dlo
