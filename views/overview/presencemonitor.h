// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QObject>

class QWidget;

namespace dlo {

class ChangeTracker;

//! Reports the user's presence to the ChangeTracker, and decides when the overview should replace the current page.
class PresenceMonitor final : public QObject
{
    Q_OBJECT
public:
    PresenceMonitor(ChangeTracker &changes, QWidget *mainWindow);

    //! Until the user's first input, requests the overview if causes appeared while the program was closed.
    void watchForNewCauses();
    void cancelWatch() { m_watchesCauses = false; } //!< a link or a file has chosen the page
    //! Requests the overview once in each long absence, so that it is there when the user returns. Runs on a timer.
    void checkAbsence();

Q_SIGNALS:
    void overviewRequested(); //!< never while a dialog or menu is open or an action is running

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    void noteActivity();
    void requestOverview();

    ChangeTracker &m_changes;
    QWidget *m_mainWindow;
    bool m_watchesCauses = false;
    bool m_wasPresent = false; //!< since the start or the last long absence
};

} // namespace dlo
