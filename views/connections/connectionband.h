// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/common/colours.h"

#include <QPointer>
#include <QTimer>
#include <QWidget>

class QAction;
class QLabel;
class QToolButton;

namespace dlo {

class PlainLabel;
class Session;

/*! The coloured line that names the connection, "PRODUCTION · payments · Queen 1.6 · read-only", and says when it was
   last read. During an outage it takes the warning colour, and a label keeps the environment's. objectName
   "connectionBand"; its parts are "bandEnvironment", "bandText", "bandStatus", "bandAlerts" and "bandReadAt". */
class ConnectionBand final : public QWidget
{
    Q_OBJECT
public:
    //! \a unlock and \a lock are offered as buttons.
    ConnectionBand(QAction *unlock, QAction *lock, QWidget *parent = nullptr);

    void setSession(Session *session);
    void addIndicator(QWidget *indicator); //!< before the alerts button; takes ownership and does not show it
    void setFiringAlerts(int count); //!< of all connections; 0 hides the button

Q_SIGNALS:
    void alertsRequested();

protected:
    bool event(QEvent *event) override;

private:
    void reflect();
    void reflectReading();
    [[nodiscard]] QString text() const;
    void reflectStatus();
    void reflectColours();
    [[nodiscard]] QString status() const;

    QPointer<Session> m_session;
    QLabel *m_environment;
    PlainLabel *m_text;
    QLabel *m_status;
    QToolButton *m_alerts;
    QLabel *m_readAt;
    QToolButton *m_unlock;
    QToolButton *m_lock;
    QTimer m_tick; //!< runs while a status is shown
};

} // namespace dlo
