// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "tour/effortcounter.h"

#include <QApplication>
#include <QKeyEvent>

namespace dlo::tour {

namespace {

bool replacesClick(const QKeyEvent &event)
{
    const int key = event.key();
    if (key == Qt::Key_Control || key == Qt::Key_Shift || key == Qt::Key_Alt || key == Qt::Key_Meta)
        return false;
    const QWidget *focus = QApplication::focusWidget();
    const bool isInText = focus && (focus->inherits("QPlainTextEdit") || focus->inherits("QLineEdit"));
    return !isInText || key == Qt::Key_Return || key == Qt::Key_Enter || key == Qt::Key_Tab;
}

} // namespace

EffortCounter::EffortCounter()
{
    QCoreApplication::instance()->installEventFilter(this);
}

bool EffortCounter::eventFilter(QObject *watched, QEvent *event)
{
    // Input reaches its QWindow once, and may then pass through several widgets.
    const bool isInput = watched->isWindowType();
    const QEvent::Type type = event->type();
    if (type == QEvent::Shortcut || (isInput && type == QEvent::MouseButtonPress)
        || (isInput && type == QEvent::KeyPress && replacesClick(*static_cast<QKeyEvent *>(event))))
        ++m_clicks;
    if (type == QEvent::Show && !event->spontaneous()) {
        const auto *widget = qobject_cast<QWidget *>(watched);
        if (widget && widget->isWindow() && widget->windowType() != Qt::ToolTip)
            ++m_dialogs;
    }
    return false;
}

} // namespace dlo::tour
