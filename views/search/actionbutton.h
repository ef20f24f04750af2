// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/common/dialogparts.h"

#include <QAction>
#include <QPushButton>

namespace dlo {

//! A button with a text of its own that triggers \a action, and follows its state and tooltip.
[[nodiscard]] inline QPushButton *actionButton(QAnyStringView name, const QString &text, QAction *action,
                                               QWidget *parent)
{
    QPushButton *button = plainButton(name, text, parent);
    const auto follow = [button, action] {
        button->setEnabled(action->isEnabled());
        button->setChecked(action->isChecked());
        button->setToolTip(action->toolTip());
    };
    button->setCheckable(action->isCheckable());
    button->setFocusPolicy(Qt::TabFocus); // A click leaves the focus in the results.
    QObject::connect(action, &QAction::changed, button, follow);
    QObject::connect(button, &QPushButton::clicked, action, &QAction::trigger);
    follow();
    return button;
}

} // namespace dlo
