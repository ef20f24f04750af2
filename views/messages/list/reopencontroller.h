// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "messages/list/letterlist.h"
#include "views/common/sessioncontroller.h"

#include <QCoroTask>

class QAction;

namespace dlo {

class LettersPane;
class Workspace;

//! "Reopen messages…" for the selection: enables the action or says why not, asks, reopens and reports. The action is
//! hidden unless the broker has a Reopener.
class ReopenController final : public SessionController
{
    Q_OBJECT
public:
    ReopenController(QAction *action, Workspace &workspace, LettersPane &letters, QWidget *window);

private:
    void updateUi() override;
    [[nodiscard]] QString whyNot() const;
    void ask();
    QCoro::Task<void> reopen(QPointer<Session> session, LetterList letters);

    QAction *m_action;
    LettersPane &m_letters;
    QWidget *m_window;
    bool m_running = false;
};

} // namespace dlo
