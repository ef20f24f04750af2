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
class WindowActions;

//! The server-side redrive of the listed queue: enables its action or says why not, asks, and starts it.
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
    QCoro::Task<void> move(MoveRequest request);

    QAction *m_move;
    QWidget *m_window;
    QPointer<MoveDialog> m_dialog;
};

} // namespace dlo
