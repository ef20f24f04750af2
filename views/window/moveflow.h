// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/moves.h"
#include "views/common/banner.h"

#include <QCoroTask>
#include <QObject>
#include <QPointer>

class QAction;
class QWidget;

namespace dlo {

class MoveDialog;
class PolicyDialog;
class Session;
class WindowActions;

//! "Move all by the broker…" and "Redrive policy…", of the queue whose letters are shown: enables the actions or says
//! why not, asks, and has it begun.
class MoveFlow final : public QObject
{
    Q_OBJECT
public:
    MoveFlow(const WindowActions &actions, QWidget *window);

    void setSession(Session *session); //!< whose letters are shown; null: none

Q_SIGNALS:
    void progressRequested(const QString &queue); //!< of a move that the session watches
    void started(); //!< the broker accepted a redrive, which the run card shows from now on
    void exportRequested(); //!< of all letters in the list, before a move that may lose some
    void told(dlo::Banner::Kind kind, const dlo::sentences::Message &message);

private:
    void reflect();
    void open();
    void openPolicy();
    QCoro::Task<void> move(MoveRequest request);
    [[nodiscard]] QString queue() const;

    QAction *m_move;
    QAction *m_policy;
    QWidget *m_window;
    QPointer<Session> m_session;
    QPointer<MoveDialog> m_dialog;
    QPointer<PolicyDialog> m_policyDialog;
};

} // namespace dlo
