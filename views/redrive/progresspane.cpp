// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/progresspane.h"

#include <QDateTime>
#include <QDialogButtonBox>
#include <QPushButton>

namespace dlo {

ProgressPane::ProgressPane(QWidget *parent)
    : QWidget(parent)
{
    connect(this, &ProgressPane::progressed, this, [this] {
        if (isOpen())
            m_endedAt = 0;
        else if (m_endedAt == 0)
            m_endedAt = QDateTime::currentMSecsSinceEpoch();
    });
}

QWidget *ProgressPane::buttonRow(const QList<QPushButton *> &actions)
{
    auto *buttons = new QDialogButtonBox(QDialogButtonBox::Close, this);
    for (auto *button : actions)
        buttons->addButton(button, QDialogButtonBox::ActionRole);
    connect(buttons, &QDialogButtonBox::rejected, this, &ProgressPane::closeRequested);
    return buttons;
}

} // namespace dlo
