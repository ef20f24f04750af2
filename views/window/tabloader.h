// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <QObject>

namespace dlo {

class Session;
class WindowLayout;
class Workspace;

/*! Reads into the message list what the tab that is shown needs. A connection's list of all queues waits until the
    Messages tab shows it: that list has no limit, and the index has the causes for the Summary. While a queue's Summary
    is shown, the messages that a background read has found are added, so that the causes match the chart. That happens
    only where reading has no side effects. */
class TabLoader final : public QObject
{
public:
    TabLoader(Workspace &workspace, WindowLayout &layout);

private:
    void follow(Session *session);
    [[nodiscard]] bool isListShown(const Session *session) const;
    void update();
    void catchUp();

    Workspace &m_workspace;
    const WindowLayout &m_layout;
    EpochMs m_handledRead = 0; //!< FailureHistory::readAt
    bool m_isReading = false;
};

} // namespace dlo
