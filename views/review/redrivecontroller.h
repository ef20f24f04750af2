// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journal.h"
#include "journal/verdict.h"
#include "redrive/redriverequest.h"
#include "views/review/sendplan.h"

#include <QCoroTask>
#include <QDialog>
#include <QObject>
#include <QPointer>

class QSettings;

namespace dlo {

struct CarefulQuestion;
class ConfirmationDialog;
class DecisionStore;
class Session;

/*! From "do it" to the verdict: asks in a dialog (one at a time), lets the redriver work, hands the verdict back. The
   letter given to the redriver is the row as the broker listed it, so that nothing decrypted gets into the journal. */
class RedriveController : public QObject
{
    Q_OBJECT
public:
    //! Dialogs belong to \a window.
    explicit RedriveController(QWidget *window);

    void setSession(Session *session); //!< closes an open dialog
    //! Remembers how comparisons are shown; must outlive this. Without it nothing is remembered.
    void setSettings(QSettings *settings) { m_settings = settings; }
    void setNotes(DecisionStore *notes) { m_notes = notes; } //!< on failure causes, for the review; must outlive it

    void askToSend(const SendPlan &plan, const DeadLetter &row);
    void askToDelete(const DeadLetter &shown, const DeadLetter &row);
    //! Says what finding out does (it may send and remove), then does it.
    void askToResolve(const JournalEntry &entry);
    //! The person's own word on how it ended.
    void askToSettle(const JournalEntry &entry, bool happened);
    [[nodiscard]] bool isAsking() const;

Q_SIGNALS:
    void switchRequested(dlo::RedriveAction other);
    //! \a payload: what is sent by a republish, otherwise null; \a headers: edited ones that go with it.
    void begun(const dlo::LetterKey &letter, const QByteArray &payload,
               const std::optional<std::vector<dlo::Header>> &headers);
    //! \a connection: profile id of the session that was asked.
    void ended(const dlo::Verdict &verdict, const QString &connection);
    void exportRequested(); //!< of the letter, before an action that cannot be undone

private:
    [[nodiscard]] ConfirmationDialog *ask(const CarefulQuestion &question);
    QCoro::Task<> follow(QCoro::Task<Verdict> task, LetterKey letter, QByteArray payload = {},
                         std::optional<std::vector<Header>> headers = std::nullopt);

    QWidget *m_window;
    QPointer<Session> m_session;
    QSettings *m_settings = nullptr;
    DecisionStore *m_notes = nullptr;
    QPointer<QDialog> m_dialog;
};

} // namespace dlo
