// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QObject>
#include <QPointer>

#include <functional>

class QMainWindow;

namespace dlo {

class BusyQuestion;
class ClosingController;
class LetterPane;
class Workspace;

//! Asks before the window closes on a run, an action in flight or an edit that cannot be kept as a draft.
class CloseGuard final : public QObject
{
    Q_OBJECT
public:
    CloseGuard(Workspace &workspace, ClosingController &runs, QMainWindow *window);

    //! False: the user is being asked, and the answer may close the window again.
    [[nodiscard]] bool allowsClosing();
    void setLetterPane(LetterPane &letter) { m_letter = &letter; }
    //! \a check tells whether an opened file has notes or fixes that are not saved.
    void setUnsavedIncidentCheck(std::function<bool()> check) { m_hasUnsavedIncident = std::move(check); }

private:
    void askAboutEdits();
    void askWhileBusy();
    [[nodiscard]] QStringList losses() const;

    Workspace &m_workspace;
    LetterPane *m_letter = nullptr;
    ClosingController &m_runs;
    QMainWindow *m_window;
    std::function<bool()> m_hasUnsavedIncident = [] { return false; };
    QPointer<QWidget> m_question;
    QPointer<BusyQuestion> m_busyQuestion;
    bool m_mayClose = false;
    bool m_mayCutShort = false; //!< the next attempt may interrupt an action
};

} // namespace dlo
