// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QWidget>

class QProgressBar;
class QPushButton;

namespace dlo {

class LetterActions;
class PlainLabel;

//! The Replay, Republish and Delete buttons, with the reasons why any of them is disabled.
class LetterActionBar : public QWidget
{
    Q_OBJECT
public:
    LetterActionBar(const LetterActions *actions, QWidget *parent);

    void setBusy(bool busy);
    void setLocked(bool locked); //!< offers to unlock

Q_SIGNALS:
    void unlockRequested();

private:
    void updateReasons();

    const LetterActions *m_actions;
    QProgressBar *m_progress;
    PlainLabel *m_reason;
    QPushButton *m_unlock;
};

} // namespace dlo
