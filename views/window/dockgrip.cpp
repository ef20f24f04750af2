// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/dockgrip.h"

#include <QDockWidget>
#include <QPainter>

namespace dlo {

DockGrip::DockGrip(QDockWidget *dock)
    : QWidget(dock)
    , m_dock(dock)
{
    setCursor(Qt::OpenHandCursor);
    connect(dock, &QDockWidget::topLevelChanged, this, &QWidget::updateGeometry);
}

QSize DockGrip::sizeHint() const
{
    return {32, m_dock->isFloating() ? fontMetrics().height() + 6 : 5};
}

void DockGrip::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    if (m_dock->isFloating())
        painter.drawText(rect(), Qt::AlignCenter, m_dock->windowTitle());
    else
        painter.fillRect(QRect(width() / 2 - 12, height() / 2, 24, 1), palette().placeholderText());
}

} // namespace dlo
