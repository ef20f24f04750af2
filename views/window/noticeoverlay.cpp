// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/noticeoverlay.h"

#include "views/common/dialogparts.h"
#include "views/common/style.h"

#include <QAbstractItemView>
#include <QEvent>
#include <QHeaderView>
#include <QScrollBar>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;

namespace dlo {

NoticeOverlay::NoticeOverlay(QBoxLayout &column)
    : QWidget(column.parentWidget())
    , m_column(&column)
{
    setObjectName(u"noticeOverlay"_s);
    setAttribute(Qt::WA_NoMousePropagation);
    innerColumn(this, style::smallGap)->setSizeConstraint(QLayout::SetNoConstraint);
    setUpDelay(m_placing, 0ms, this, &NoticeOverlay::place);
    parentWidget()->installEventFilter(this);
    resize(0, 0);
}

void NoticeOverlay::setColumn(QBoxLayout &column)
{
    m_staysBelow = false;
    if (&column != m_column) {
        setFloating(true);
        parentWidget()->removeEventFilter(this);
        m_column = &column;
        setParent(column.parentWidget());
        parentWidget()->installEventFilter(this);
        resize(0, 0);
        show();
    }
    raise();
    placeSoon();
}

void NoticeOverlay::add(QWidget *notice)
{
    const bool isShown = !notice->isHidden();
    if (auto *frame = qobject_cast<QFrame *>(notice))
        frame->setFrameShape(QFrame::StyledPanel);
    layout()->addWidget(notice);
    notice->setVisible(isShown);
}

void NoticeOverlay::placeSoon()
{
    m_placing.start();
}

bool NoticeOverlay::event(QEvent *event)
{
    if (event->type() == QEvent::LayoutRequest || event->type() == QEvent::Show)
        placeSoon();
    return QWidget::event(event);
}

bool NoticeOverlay::eventFilter(QObject *watched, QEvent *event)
{
    // A viewport repaints whenever what is covered changes.
    const auto type = event->type();
    const bool isAnotherRoom
        = watched == parentWidget() ? type == QEvent::Resize : type == QEvent::Show || type == QEvent::Hide;
    if (height() > 0 && (isAnotherRoom || (m_isFloating && type == QEvent::Paint)))
        placeSoon();
    return QWidget::eventFilter(watched, event);
}

void NoticeOverlay::place()
{
    if (layout()->isEmpty()) {
        m_staysBelow = false;
        setFloating(true);
        return resize(0, 0);
    }
    if (m_staysBelow || !isVisible())
        return;
    const QAbstractItemView *view = watchViews();
    const QWidget &area = view ? *view->viewport() : *parentWidget();
    setFloating(true);
    const QRect rect = rectOver(area);
    if (coversControls(area, rect))
        return setFloating(false);
    m_staysBelow = view && hidesRows(*view, rect);
    if (m_staysBelow)
        return setFloating(false);
    setGeometry(rect);
}

void NoticeOverlay::setFloating(bool floating)
{
    if (std::exchange(m_isFloating, floating) == floating)
        return;
    if (floating)
        m_column->removeWidget(this);
    else
        m_column->addWidget(this);
    m_column->activate();
}

//! Returns the largest visible one, or null.
QAbstractItemView *NoticeOverlay::watchViews()
{
    auto views = parentWidget()->findChildren<QAbstractItemView *>();
    for (const QAbstractItemView *view : std::as_const(views))
        view->viewport()->installEventFilter(this);
    views.removeIf([this](const QAbstractItemView *view) {
        return !view->isVisible() || view->window() != window() || qobject_cast<const QHeaderView *>(view);
    });
    return views.isEmpty() ? nullptr : std::ranges::max(views, {}, &QWidget::height);
}

//! In the parent's coordinates.
QRect NoticeOverlay::rectOver(const QWidget &area) const
{
    QRect rect = QRect(area.mapTo(parentWidget(), QPoint()), area.size()).marginsRemoved(style::paneMargins);
    rect.setTop(rect.bottom() + 1 - (hasHeightForWidth() ? heightForWidth(rect.width()) : sizeHint().height()));
    return rect;
}

bool NoticeOverlay::hidesRows(const QAbstractItemView &view, const QRect &rect) const
{
    const int top = view.viewport()->mapFrom(parentWidget(), rect.topLeft()).y();
    const QScrollBar *bar = view.verticalScrollBar();
    if (bar->value() == bar->maximum() && view.indexAt({0, top}).isValid())
        return true; // scrolling cannot uncover these rows
    const QRect current = view.visualRect(view.currentIndex());
    return current.bottom() >= top && current.top() < view.viewport()->height();
}

//! Or more than half of \a area.
bool NoticeOverlay::coversControls(const QWidget &area, const QRect &rect) const
{
    if (rect.height() > area.height() / 2)
        return true;
    return std::ranges::any_of(parentWidget()->findChildren<QWidget *>(), [&](const QWidget *other) {
        return other->isVisible() && other->focusPolicy() & Qt::TabFocus && other->window() == window()
            && !other->isAncestorOf(&area) && !isAncestorOf(other)
            && rect.intersects({other->mapTo(parentWidget(), QPoint()), other->size()});
    });
}

} // namespace dlo
