// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/moves.h"
#include "views/common/banner.h"

#include <QCoroTask>
#include <QObject>
#include <QPointer>

class QAction;
class QToolButton;
class QWidget;

namespace dlo {

class MoveDialog;
class MoveProgressDialog;
class PolicyDialog;
class Session;
class WindowActions;

//! "Move all by the broker…" and "Redrive policy…", of the queue whose letters are shown: enables the actions or says
//! why not, asks, has it begun, and shows how far it is.
class MoveFlow final : public QObject
{
    Q_OBJECT
public:
    MoveFlow(const WindowActions &actions, QWidget *window);

    void setSession(Session *session); //!< whose letters are shown; null: none
    //! For the status bar, beside the line of a run: how far the move of the listed queue is. objectName "moveLine".
    [[nodiscard]] QWidget *line() const;

Q_SIGNALS:
    void told(dlo::Banner::Kind kind, const dlo::sentences::Message &message);

private:
    void reflect();
    void open();
    void showProgress(const QString &queue);
    void openPolicy();
    QCoro::Task<void> move(MoveRequest request);
    [[nodiscard]] QString queue() const;

    QAction *m_move;
    QAction *m_policy;
    QWidget *m_window;
    QToolButton *m_line;
    QPointer<Session> m_session;
    QPointer<MoveDialog> m_dialog;
    QPointer<MoveProgressDialog> m_progress;
    QPointer<PolicyDialog> m_policyDialog;
};

} // namespace dlo
