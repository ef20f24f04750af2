// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/actiongate.h"

#include "views/common/windowactions.h"

namespace dlo {

ActionGate::ActionGate(const QList<QAction *> &actions, QString reason, QObject *parent)
    : QObject(parent)
    , m_group(new QActionGroup(this))
    , m_reason(std::move(reason))
{
    m_group->setExclusive(false);
    for (QAction *action : actions) {
        m_group->addAction(action);
        connect(action, &QAction::changed, this, [this, action] { updateToolTip(action); });
    }
    setOpen(false);
}

void ActionGate::setOpen(bool open)
{
    if (open == m_group->isEnabled())
        return;
    m_group->setEnabled(open);
    for (QAction *action : m_group->actions())
        updateToolTip(action);
}

void ActionGate::updateToolTip(QAction *action) const
{
    if (!m_group->isEnabled() && !action->toolTip().contains(u'\n'))
        action->setToolTip(WindowActions::tr("%1\nUnavailable: %2").arg(action->statusTip(), m_reason));
    else if (m_group->isEnabled() && action->toolTip().endsWith(m_reason))
        WindowActions::describe(action, action->statusTip());
}

} // namespace dlo
