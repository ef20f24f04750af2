// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "session/session.h"
#include "views/common/banner.h"

#include <QPointer>

namespace dlo {

class Workspace;

//! The base of a feature's controller: it keeps the feature's actions current for one connection at a time.
class SessionController : public QObject
{
    Q_OBJECT
public:
    using QObject::QObject;

    void setSession(Session *session); //!< null: none

Q_SIGNALS:
    void notified(dlo::Banner::Kind kind, const dlo::sentences::Message &message);

protected:
    void follow(Workspace &workspace); //!< its current connection. Call it last in the constructor.
    virtual void sessionChanged() { } //!< the previous one's signals are disconnected
    virtual void updateUi() { } //!< also when the connection's state, permissions, queues or list change
    [[nodiscard]] QString queue() const; //!< that is listed; empty: all

    QPointer<Session> m_session;
};

} // namespace dlo
