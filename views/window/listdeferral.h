// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QObject>

namespace dlo {

class Session;
class WindowLayout;
class Workspace;

/*! Postpones a connection's list of all queues until the Messages tab shows it. That list has no limit, and the index
    has the causes for the Summary. */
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
};

} // namespace dlo
