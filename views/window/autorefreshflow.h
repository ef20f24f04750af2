// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QObject>
#include <QPointer>

class QAction;

namespace dlo {

class Session;
class Workspace;

//! "Refresh automatically": the switch of the AutoRefresh of the connection that is shown, or why there is none.
class AutoRefreshFlow final : public QObject
{
    Q_OBJECT
public:
    AutoRefreshFlow(QAction *action, Workspace &workspace, QObject *parent);

private:
    void follow(Session *session);
    void reflect();

    QAction *m_action;
    QPointer<Session> m_session;
};

} // namespace dlo
