// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QObject>

class QWidget;

namespace dlo {

class BulkRedriveController;
class PlanController;
class WindowActions;

//! The commands for the current connection's run, and for plans and messages from files.
class RunActions final : public QObject
{
    Q_OBJECT
public:
    RunActions(const WindowActions &actions, BulkRedriveController &flow, QWidget *window);

private:
    void reflect();

    const WindowActions &m_actions;
    BulkRedriveController &m_flow;
    PlanController *m_plans;
};

} // namespace dlo
