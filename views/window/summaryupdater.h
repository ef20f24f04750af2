// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <QObject>

namespace dlo {

class Session;
class WindowLayout;
class Workspace;

/*! While a queue's Summary is shown, adds the messages that a background read has found to the list, so that the causes
   match the chart. It reads only where that has no side effects. */
class SummaryUpdater final : public QObject
{
public:
    SummaryUpdater(Workspace &workspace, WindowLayout &layout);

private:
    void follow(Session *session);
    void update();

    Workspace &m_workspace;
    const WindowLayout &m_layout;
    EpochMs m_handledRead = 0; //!< FailureHistory::readAt
    bool m_isReading = false;
};

} // namespace dlo
