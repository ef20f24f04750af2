// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/wallbutton.h"

#include <QKeyEvent>
#include <QPainter>
#include <QStyle>

namespace dlo {

WallButton::WallButton(QWidget *parent)
    : QPushButton(parent)
{
    setAutoDefault(true); // Enter chooses, as in lists
    setFlat(true);
    setCursor(Qt::PointingHandCursor);
    setFocusPolicy(Qt::StrongFocus);
}

void WallButton::paintFocus(QPainter &painter) const
{
    if (!hasFocus())
        return;
    const int thick = qMax(3, height() / 40);
    painter.setBrush(Qt::NoBrush);
    painter.setPen(QPen(palette().color(QPalette::Highlight), thick, Qt::SolidLine, Qt::SquareCap, Qt::MiterJoin));
    painter.drawRect(QRectF(rect()).adjusted(thick / 2.0, thick / 2.0, -thick / 2.0, -thick / 2.0));
}

QRect WallButton::mirrored(const QRect &rectangle) const
{
    return QStyle::visualRect(layoutDirection(), rect(), rectangle);
}

Qt::Alignment WallButton::atBegin() const
{
    return isRightToLeft() ? Qt::AlignRight : Qt::AlignLeft;
}

Qt::Alignment WallButton::atEnd() const
{
    return isRightToLeft() ? Qt::AlignLeft : Qt::AlignRight;
}

void WallButton::resizeEvent(QResizeEvent *event)
{
    QPushButton::resizeEvent(event);
    layOut();
}

void WallButton::changeEvent(QEvent *event)
{
    QPushButton::changeEvent(event);
    if (event->type() == QEvent::PaletteChange || event->type() == QEvent::FontChange
        || event->type() == QEvent::LayoutDirectionChange) {
        layOut();
        update();
    }
}

void WallButton::keyPressEvent(QKeyEvent *event)
{
    switch (event->key()) {
    case Qt::Key_Left:
    case Qt::Key_Right:
    case Qt::Key_Up:
    case Qt::Key_Down:
        event->ignore(); // a push button would take them for Tab
        return;
    default:
        QPushButton::keyPressEvent(event);
    }
}

} // namespace dlo
