// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QObject>
#include <QSet>

namespace dlo {

class Session;
class WindowLayout;
class Workspace;

/*! Postpones a connection's list of all queues until the queue page shows it. That list has no limit, so a connection
    that is open only for the overview or for alerts must not download it. */
class ListDeferral final : public QObject
{
public:
    ListDeferral(Workspace &workspace, WindowLayout &layout);

private:
    void follow(Session *session);
    [[nodiscard]] bool isShown(const Session *session) const;
    void loadIfShown();

    Workspace &m_workspace;
    const WindowLayout &m_layout;
    QSet<const Session *> m_deferred;
};

} // namespace dlo
