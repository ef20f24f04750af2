// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/common/banner.h"

#include <QTimer>

namespace dlo {

class AlertWatch;
class Session;

//! Says which alert rules are not being evaluated, and offers to connect. objectName "unwatchedNotice".
class UnwatchedNotice final : public Banner
{
    Q_OBJECT
public:
    UnwatchedNotice(AlertWatch &watch, QWidget *parent);

Q_SIGNALS:
    void connectRequested(const QString &connection);

private:
    void follow(Session *session);
    void refreshSoon();
    void refresh();

    AlertWatch &m_watch;
    QAction *m_connect;
    QTimer m_soon;
};

} // namespace dlo
