// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/redrive/progresspane.h"

#include <QDateTime>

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

void ProgressPane::setConnection(const QString &profileId, const QString &name)
{
    m_connection = profileId;
    m_connectionName = name;
}

} // namespace dlo
