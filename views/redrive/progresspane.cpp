// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/progresspane.h"

#include <QDialogButtonBox>
#include <QPushButton>

namespace dlo {

QWidget *ProgressPane::buttonRow(const QList<QPushButton *> &actions)
{
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Close, this);
    for (auto *button : actions) {
        button->setAutoDefault(false);
        buttons->addButton(button, QDialogButtonBox::ActionRole);
    }
    connect(buttons, &QDialogButtonBox::rejected, this, &ProgressPane::closeRequested);
    return buttons;
}

} // namespace dlo
