// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/moves.h"
#include "views/common/sessioncontroller.h"

#include <QCoroTask>

class QAction;
class QWidget;

namespace dlo {

class MoveDialog;
class PolicyDialog;
class WindowActions;

//! "Move all by the broker…" and "Redrive policy…", of the queue whose letters are shown: enables the actions or says
//! why not, asks, and has it begun.
class MoveController final : public SessionController
{
    Q_OBJECT
public:
    MoveController(const WindowActions &actions, QWidget *window);

Q_SIGNALS:
    void progressRequested(const QString &queue); //!< of a move that the session watches
    void started(); //!< the broker accepted a redrive, which the run card shows from now on
    void exportRequested(); //!< of all letters in the list, before a move that may lose some

private:
    void sessionChanged() override;
    void updateUi() override;
    void open();
    void openPolicy();
    QCoro::Task<void> move(MoveRequest request);

    QAction *m_move;
    QAction *m_policy;
    QWidget *m_window;
    QPointer<MoveDialog> m_dialog;
    QPointer<PolicyDialog> m_policyDialog;
};

} // namespace dlo
