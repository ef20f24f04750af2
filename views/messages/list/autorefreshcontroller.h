// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/common/sessioncontroller.h"

class QAction;

namespace dlo {

class Workspace;

//! "Refresh automatically": the switch of the AutoRefresh of the connection that is shown, or why there is none.
class AutoRefreshController final : public SessionController
{
    Q_OBJECT
public:
    AutoRefreshController(QAction *action, Workspace &workspace, QObject *parent);

private:
    void updateUi() override;

    QAction *m_action;
};

} // namespace dlo
