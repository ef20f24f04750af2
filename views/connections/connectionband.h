// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/common/colours.h"

#include <QPointer>
#include <QTimer>
#include <QWidget>

class QAction;
class QToolButton;

namespace dlo {

class Badge;
class PlainLabel;
class Session;

/*! The window's top bar: the connection's name and environment, the search box, the state of the connection and its
    buttons, above a stripe in the environment's colour. Every control keeps its place when the state changes. */
class ConnectionBand final : public QWidget
{
    Q_OBJECT
public:
    ConnectionBand(QAction *refresh, QAction *unlock, QAction *lock, QWidget *parent = nullptr);

    void setSession(Session *session);
    void addIndicator(QWidget *indicator); //!< before the alerts button; takes ownership and does not show it
    void setFiringAlerts(int count); //!< of all connections; 0 hides the button
    void setSearch(const QString &summary); //!< shown in the search box; empty: there is none
    void setResultsAction(QAction *action); //!< its button is shown while it is enabled
    [[nodiscard]] QWidget *searchBox() const;

Q_SIGNALS:
    void searchRequested();
    void alertsRequested();

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    void buildLayout();
    void reserveWidths();
    void updateConnection();
    void updateStatus();
    [[nodiscard]] QString details() const;
    [[nodiscard]] QString status() const;

    QPointer<Session> m_session;
    QWidget *m_identity;
    PlainLabel *m_name;
    Badge *m_environment;
    QToolButton *m_search;
    QWidget *m_stateArea;
    PlainLabel *m_details;
    Badge *m_status;
    QToolButton *m_alerts;
    QToolButton *m_unlock;
    QToolButton *m_lock;
    QToolButton *m_refresh;
    bool m_wasOffline = false;
    QTimer m_tick; //!< runs while a status is shown
};

} // namespace dlo
