// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/pointerhold.h"

#include "views/common/dialogparts.h"

#include <QAbstractScrollArea>
#include <QEvent>

namespace dlo {

PointerHold::PointerHold(QWidget *widget, std::chrono::milliseconds idleTimeout)
    : QObject(widget)
{
    const auto *area = qobject_cast<QAbstractScrollArea *>(widget);
    QWidget *target = area ? area->viewport() : widget;
    target->setMouseTracking(true);
    target->installEventFilter(this);
    setUpDelay(m_idle, idleTimeout, this, [this] { setHeld(false); });
}

bool PointerHold::eventFilter(QObject *watched, QEvent *event)
{
    switch (event->type()) {
    case QEvent::MouseMove: // Enter is also sent when a page opens below a resting pointer.
    case QEvent::Wheel:
        m_idle.start();
        setHeld(true);
        break;
    case QEvent::Leave:
        setHeld(false);
        break;
    case QEvent::Hide: // Queued, because a widget is also hidden while its window is being destroyed.
        QMetaObject::invokeMethod(this, [this] { setHeld(false); }, Qt::QueuedConnection);
        break;
    default:
        break;
    }
    return QObject::eventFilter(watched, event);
}

void PointerHold::setHeld(bool held)
{
    if (std::exchange(m_isHeld, held) != held)
        Q_EMIT heldChanged(held);
}

} // namespace dlo
