// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "plan/savedplan.h"
#include "views/redrive/planscope.h"
#include "views/send/confirmationdialog.h"

#include <QPointer>
#include <QTimer>

#include <optional>

class QCheckBox;
class QLineEdit;
class QScrollArea;
class QVBoxLayout;

namespace dlo {

class AdvancedForm;
class ChangeForm;
class DryRunView;
class FixForm;
class MaskNotice;
class PlainLabel;
class PreflightPanel;
class SamplesView;
class SavedFixes;
class SentBeforeForm;
class Session;
struct SavedFix;

/*! The review sheet of every bulk action: the change, sample diffs, the result of an automatic dry run and the side
   effects. Its messages are fixed when it opens. objectName "planDialog". */
class PlanDialog : public ConfirmationDialog
{
    Q_OBJECT
public:
    //! \a letters as the broker listed them; at least one.
    PlanDialog(RedriveAction action, PlannedLetters letters, Session *session, QWidget *parent);
    //! With the settings of \a plan, which has at least one message.
    PlanDialog(const SavedPlan &plan, Session *session, QWidget *parent);
    //! Republishes those of \a similar that \a fix matches, and offers to save the fix in \a store.
    PlanDialog(const SavedFix &fix, PlannedLetters similar, SavedFixes &store, Session *session, QWidget *parent);

    //! As the fields are now.
    [[nodiscard]] SavedPlan plan() const;
    //! The same, to be run now: with no side effects but those that are shown.
    [[nodiscard]] SavedPlan confirmedPlan() const;
    [[nodiscard]] std::optional<EpochMs> startsAt() const; //!< nothing: immediately
    //! What the user must know about where the messages come from. Plain text.
    void setNotice(const QString &text);

    //! The message that a fix was made on, whose diff is right in any case.
    void setEdited(const LetterKey &letter);

Q_SIGNALS:
    void saveRequested();
    void moveRequested(); //!< a server-side redrive of the listed queue, instead of this plan
    void replacementRequested(const dlo::SavedPlan &plan); //!< to be reviewed instead of this plan

protected:
    void showEvent(QShowEvent *event) override;

private:
    void buildLayout(FixForm *fix);
    void buildBody(QVBoxLayout *column);
    QWidget *buildMoveOffer();
    QWidget *buildButtons();
    void connectFields();
    void grow();

    void takeChange();
    void markChange();
    void updateForm();
    void findScope();
    void takeScope(const PlanScope &scope);
    void takeDefaults();
    void offerToMarkPassed();
    void markPassed(const ConsumerGroup &group);
    void leaveOut(const QSet<quint32> &rows);
    void keepOrderFor(const QString &destination);
    void chooseLetters(bool scopeChanged);
    void showScope();
    void recheck();
    void showFidelity();
    void showDryRun();
    void updateButtons();

    [[nodiscard]] bool pushes() const;
    [[nodiscard]] bool isComplete() const; //!< the fields make a plan
    [[nodiscard]] QString whyNot(qsizetype processed) const;
    [[nodiscard]] Reason forbids(const DeadLetter &letter) const;

    QPointer<Session> m_session;
    SavedPlan m_given; //!< all candidates, and what no field shows
    bool m_isFromFile = false;
    std::optional<PlanScope> m_scope;
    quint64 m_scopeRequest = 0; //!< number of the latest
    bool m_isScopeStale = true;
    PlannedLetters m_letters; //!< of the plan
    std::optional<Change> m_change; //!< nothing: it is being typed, or invalid
    QString m_changeError;
    QTimer m_typing;

    PlainLabel *m_headline = nullptr;
    QScrollArea *m_body = nullptr;
    PlainLabel *m_notice = nullptr;
    FixForm *m_fix = nullptr; //!< null unless a fix is reviewed
    ChangeForm *m_form = nullptr;
    MaskNotice *m_formMasked = nullptr;
    bool m_isFormWanted = false;
    PlainLabel *m_decrypted = nullptr;
    QLineEdit *m_reason = nullptr;
    SamplesView *m_samples = nullptr;
    PlainLabel *m_same = nullptr;
    QCheckBox *m_onlyFirst = nullptr;
    SentBeforeForm *m_sentBefore = nullptr;
    QCheckBox *m_keep = nullptr;
    AdvancedForm *m_advanced = nullptr;
    DryRunView *m_dryRun = nullptr;
    PlainLabel *m_lost = nullptr;
    PreflightPanel *m_preflight = nullptr;
    PlainLabel *m_why = nullptr;
    QPushButton *m_markPassed = nullptr;
    QPushButton *m_save = nullptr;
    QPushButton *m_confirm = nullptr;
};

} // namespace dlo
