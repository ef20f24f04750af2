// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/capabilities.h"
#include "change/change.h"
#include "plan/savedplan.h"
#include "redrive/redriveplan.h"
#include "views/send/carefuldialog.h"

#include <QMap>
#include <QPointer>
#include <QTimer>

#include <optional>

class QCheckBox;
class QDialogButtonBox;
class QLineEdit;
class QScrollArea;

namespace dlo {

class ChangeForm;

class FidelityView;
class PaceForm;
class PlainLabel;
class PreflightPanel;
class SamplesView;
class SentBeforeForm;
class Session;
struct PlanTotals;
class StartForm;

/*! Before something is done to many dead letters: to how many, where they go, what else is touched, which are left
   alone and why, and how fast. The letters are those of the moment it was opened; what comes later is not taken in.
   objectName "planDialog". */
class PlanDialog : public CarefulDialog
{
    Q_OBJECT
public:
    //! \a letters as the broker listed them.
    PlanDialog(RedriveAction action, FrozenLetters letters, Session *session, QWidget *parent);
    //! The fields are filled in as \a plan says, which has a letter.
    PlanDialog(const SavedPlan &plan, Session *session, QWidget *parent);

    //! As the fields are now.
    [[nodiscard]] SavedPlan plan() const;
    //! The same to be run now: with no side effects but those that are shown.
    [[nodiscard]] SavedPlan confirmedPlan() const;
    [[nodiscard]] std::optional<EpochMs> startsAt() const; //!< nothing: at once
    //! What is to be known of where the plan comes from, above all else. Plain text.
    void setNotice(const QString &text);

Q_SIGNALS:
    void saveRequested();
    void dryRunRequested();
    void exportRequested(); //!< of the selection, instead of running now
    void moveRequested(); //!< the broker's own move of the listed queue, instead of this plan

protected:
    void showEvent(QShowEvent *event) override;

private:
    QWidget *buildMoveOffer();
    struct Looked;
    void describe();
    void showTotals(const Looked &looked);
    void showSameMessage();
    void chooseLetters();
    void buildLayout();
    QWidget *buildBody();
    QWidget *buildDestination();
    void grow();
    void watch();
    [[nodiscard]] bool pushes() const;
    void addFileButtons(QDialogButtonBox *buttons);
    [[nodiscard]] std::optional<Destination> destination() const;
    [[nodiscard]] Reason forbids(const DeadLetter &letter) const;
    void recheck();
    void tryChange();
    void showReport();
    void lookForSentBefore();

    void update();

    RedriveAction m_action;
    FrozenLetters m_all; //!< as they were handed over
    FrozenLetters m_first; //!< the first of each message; empty where that are all
    FrozenLetters m_letters; //!< one of them
    std::vector<DeadLetter> m_unlike; //!< unlikeInFidelity()
    bool m_isDescribed = false; //!< before that it is not known whether two are of one message, or need their order
    bool m_isFromFile = false;
    RedrivePlan::LetterFor m_whole; //!< of letters that are held without payload
    QString m_file; //!< from which that reads
    qint64 m_payloadBytes = 0; //!< of them all
    QString m_name; //!< of the plan
    qsizetype m_sameMessage = 0; //!< letters beyond the first of a message
    QPointer<Session> m_session;
    QString m_account; //!< that the plan is bound to
    IdScheme m_ids = IdScheme::Shared;
    std::optional<Change> m_change; //!< none: what was typed is none
    QString m_changeError;
    bool m_trying = false; //!< a change is being typed
    QTimer m_tryLater;
    ChangeForm *m_form;
    PlainLabel *m_connection;
    PlainLabel *m_notice;
    PlainLabel *m_summary;
    PlainLabel *m_destinations;
    PlainLabel *m_refusals;
    PlainLabel *m_same;
    QCheckBox *m_onlyFirst;
    SentBeforeForm *m_sentBefore;
    SamplesView *m_samples;
    QScrollArea *m_body;
    bool m_isSeen = false;
    PreflightPanel *m_preflight;
    FidelityView *m_fidelity;
    PaceForm *m_pace;
    StartForm *m_start;
    QCheckBox *m_elsewhere;
    QLineEdit *m_queue;
    QLineEdit *m_partition;
    QCheckBox *m_remove;
    QLineEdit *m_reason;
    PlainLabel *m_why;
    QPushButton *m_save = nullptr;
    QPushButton *m_dryRun = nullptr;
    QPushButton *m_confirm;
};

} // namespace dlo
