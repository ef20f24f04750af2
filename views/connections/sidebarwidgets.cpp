// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/sidebarwidgets.h"

#include "views/common/style.h"

#include <QKeyEvent>
#include <QPainter>

namespace dlo {

namespace {

constexpr int sidebarIndent = 14;

void paintSidebarRow(QPainter &painter, const QRect &rect, const QBrush &fill, bool hasRing, const QPalette &palette)
{
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(hasRing ? QPen(colours::primary(palette)) : QPen(Qt::NoPen));
    painter.setBrush(fill);
    painter.drawRoundedRect(QRectF(rect).adjusted(0.5, 0.5, -0.5, -0.5), style::radius, style::radius);
    painter.restore();
}

bool isKeyboardInUse(const QWidget &widget)
{
    return widget.window()->testAttribute(Qt::WA_KeyboardFocusChange);
}

} // namespace

SidebarTree::SidebarTree(QWidget *parent)
    : QTreeView(parent)
{
    setFrameShape(QFrame::NoFrame);
    setHeaderHidden(true);
    setIndentation(sidebarIndent);
    setUniformRowHeights(true);
    viewport()->setBackgroundRole(QPalette::Window);
}

void SidebarTree::setSelectionShown(bool shown)
{
    m_isSelectionShown = shown;
    m_hasReceivedInput = false;
    viewport()->update();
}

void SidebarTree::drawRow(QPainter *painter, const QStyleOptionViewItem &option, const QModelIndex &index) const
{
    const bool isSelected = m_isSelectionShown && selectionModel()->isSelected(index);
    const bool hasRing = hasFocus() && currentIndex().siblingAtColumn(0) == index
        && (isKeyboardInUse(*this) || (!isSelected && m_hasReceivedInput));
    paintSidebarRow(*painter, QRect(0, option.rect.top(), viewport()->width(), option.rect.height()),
                    isSelected ? palette().highlight() : QBrush(), hasRing, palette());
    QStyleOptionViewItem row(option);
    QColor transparent = palette().color(QPalette::Highlight);
    transparent.setAlpha(0);
    row.palette.setColor(QPalette::Highlight, transparent);
    if (!isSelected)
        row.palette.setBrush(QPalette::HighlightedText, palette().text());
    QTreeView::drawRow(painter, row, index);
}

void SidebarTree::drawBranches(QPainter *painter, const QRect &rect, const QModelIndex &index) const
{
    if (!model()->hasChildren(index))
        return;
    const QRect cell = QStyle::alignedRect(layoutDirection(), Qt::AlignTrailing,
                                           {indentation() - style::smallGap, rect.height()}, rect);
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing);
    painter->setPen(QPen(colours::box(palette()), 1.3));
    painter->translate(QRectF(cell).center());
    if (!isExpanded(index))
        painter->rotate(isRightToLeft() ? 90 : -90);
    painter->drawPolyline(QPolygonF({QPointF(-3, -1.5), QPointF(0, 1.5), QPointF(3, -1.5)}));
    painter->restore();
}

void SidebarTree::mousePressEvent(QMouseEvent *event)
{
    m_hasReceivedInput = true;
    viewport()->update();
    QTreeView::mousePressEvent(event);
}

void SidebarTree::keyPressEvent(QKeyEvent *event)
{
    m_hasReceivedInput = true;
    viewport()->update();
    QTreeView::keyPressEvent(event);
}

SidebarButton::SidebarButton(QWidget *parent)
    : QToolButton(parent)
{
    setToolButtonStyle(Qt::ToolButtonTextOnly);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setAttribute(Qt::WA_Hover);
}

QSize SidebarButton::sizeHint() const
{
    return {fontMetrics().size(Qt::TextShowMnemonic, text()).width() + sidebarIndent + style::gap,
            style::rowHeight(font())};
}

void SidebarButton::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    const QBrush unchecked = underMouse() && isEnabled() ? QBrush(colours::neutral(palette()).background) : QBrush();
    paintSidebarRow(painter, rect(), isChecked() ? palette().highlight() : unchecked,
                    hasFocus() && isKeyboardInUse(*this), palette());
    const auto mirrored = [this](const QRect &part) { return QStyle::visualRect(layoutDirection(), rect(), part); };
    icon().paint(&painter, mirrored(QRect(style::smallGap, 0, sidebarIndent - style::smallGap, height())));
    painter.setPen(palette().color(isChecked() ? QPalette::HighlightedText : QPalette::WindowText));
    painter.drawText(mirrored(rect().adjusted(sidebarIndent + style::smallGap, 0, 0, 0)),
                     Qt::AlignLeading | Qt::AlignVCenter | Qt::TextHideMnemonic, text());
}

void SidebarButton::keyPressEvent(QKeyEvent *event)
{
    if (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)
        click();
    else
        QToolButton::keyPressEvent(event);
}

void SidebarButton::nextCheckState()
{
    if (QAction *action = defaultAction())
        action->trigger();
}

} // namespace dlo
