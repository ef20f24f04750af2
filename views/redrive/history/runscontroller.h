// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/plan/runkeeper.h"

#include <QCoroTask>
#include <QObject>
#include <QPointer>

class QWidget;

namespace dlo {

class ConfirmationDialog;
class Journal;
class Session;

//! Resumes or abandons interrupted runs, after a confirmation. GUI thread.
class RunsController : public QObject
{
    Q_OBJECT
public:
    //! Dialogs belong to \a window.
    RunsController(Journal &journal, QWidget *window);

    //! With whose broker interrupted runs can be gone on with. Closes an open question.
    void setSession(Session *session);
    QCoro::Task<void> take(RunRecord run); //!< asks to resume it
    void askToGiveUp(const RunRecord &run);
    //! At the broker of the session, when it was opened; those of which something was done since are not among them.
    [[nodiscard]] int interruptedRuns() const { return m_interrupted; }

Q_SIGNALS:
    //! The person wants to go on: \a rest has been taken over, and is to be begun or left (Journal::leaveRun()).
    void resumeRequested(const dlo::RunKeeper::Rest &rest);
    void failed(const dlo::Error &error);
    void interruptedChanged(); //!< interruptedRuns() is another number

private:
    void setInterrupted(int runs);
    QCoro::Task<void> look(QPointer<Session> session);
    QCoro::Task<void> giveUp(RunRecord run);
    void askToResume(const RunKeeper::Rest &rest);
    QCoro::Task<void> resume(RunKeeper::Rest rest, bool outlastsUnlock);

    Journal &m_journal;
    QWidget *m_window;
    QPointer<Session> m_session;
    QPointer<ConfirmationDialog> m_question;
    int m_interrupted = 0;
    bool m_taking = false;
};

} // namespace dlo
