// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/windowstyle.h"

#include "views/common/colours.h"
#include "views/common/icons.h"
#include "views/common/style.h"
#include "views/common/theme.h"
#include "views/window/flatscrollbar.h"
#include "platform/desktop.h"

#include <QAbstractButton>
#include <QDialogButtonBox>
#include <QDockWidget>
#include <QEvent>
#include <QHeaderView>
#include <QPainter>
#include <QStyleOption>
#include <QTableView>
#include <QTreeView>

#include <algorithm>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

bool isPrimary(const QWidget &button)
{
    const auto *box = qobject_cast<QDialogButtonBox *>(button.parentWidget());
    auto accepting = box ? box->buttons() : QList<QAbstractButton *>();
    accepting.removeIf([box](QAbstractButton *each) { return box->buttonRole(each) != QDialogButtonBox::AcceptRole; });
    const QVariant chosen = button.property(theme::primary);
    return chosen.isValid() ? chosen.toBool() : accepting.size() == 1 && accepting.first() == &button;
}

bool isDockButton(const QWidget *widget)
{
    return qobject_cast<const QAbstractButton *>(widget) && qobject_cast<QDockWidget *>(widget->parentWidget());
}

//! That of the content which \a scrollBar scrolls.
QBrush backgroundBehind(const QWidget *scrollBar, const QPalette &palette)
{
    for (const QWidget *at = scrollBar; at; at = at->parentWidget()) {
        if (const auto *area = qobject_cast<const QAbstractScrollArea *>(at))
            return palette.brush(area->viewport()->backgroundRole());
    }
    return palette.window();
}

void paintPrimaryButton(const QStyleOptionButton &button, QPainter &painter)
{
    const QColor fill = button.palette.color(QPalette::Active, QPalette::Highlight)
                            .darker(button.state & QStyle::State_Sunken ? 150 : 120);
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(button.state & QStyle::State_HasFocus ? button.palette.windowText() : fill, 2));
    painter.setBrush(fill);
    painter.drawRoundedRect(button.rect.adjusted(1, 1, -1, -1), 3, 3);
    painter.setPen(button.palette.color(QPalette::Active, QPalette::HighlightedText));
    painter.drawText(button.rect, Qt::AlignCenter | Qt::TextShowMnemonic, button.text);
    painter.restore();
}

void paintUnderline(QPainter &painter, const QRect &rect, int thickness, const QColor &colour)
{
    painter.fillRect(rect.left(), rect.bottom() + 1 - thickness, rect.width(), thickness, colour);
}

void paintFlatHeader(const QStyleOption &option, QPainter &painter)
{
    const QColor line = colours::divider(option.palette);
    painter.fillRect(option.rect, option.palette.base());
    paintUnderline(painter, option.rect, 1, line);
    const auto *section = qstyleoption_cast<const QStyleOptionHeader *>(&option);
    if (section && section->position != QStyleOptionHeader::End
        && section->position != QStyleOptionHeader::OnlyOneSection) { // where to drag
        const int inset = option.rect.height() / 4;
        painter.fillRect(option.rect.right(), option.rect.top() + inset, 1, option.rect.height() - 2 * inset, line);
    }
}

void paintFlatTab(const QStyleOptionTab &tab, QPainter &painter)
{
    if (tab.state & QStyle::State_Selected)
        paintUnderline(painter, tab.rect, 3, tab.palette.color(QPalette::Active, QPalette::Highlight));
    else
        paintUnderline(painter, tab.rect, tab.state & QStyle::State_MouseOver ? 3 : 1, colours::divider(tab.palette));
}

void paintSeparator(const QStyleOption &option, QPainter &painter)
{
    const QRect &rect = option.rect;
    painter.fillRect(rect.width() > rect.height() ? QRect(rect.left(), rect.center().y(), rect.width(), 1)
                                                  : QRect(rect.center().x(), rect.top(), 1, rect.height()),
                     option.state & QStyle::State_MouseOver ? option.palette.color(QPalette::Highlight)
                                                            : colours::divider(option.palette));
}

void paintDockTitle(const QStyleOptionDockWidget &dock, QRect rect, QPainter &painter)
{
    rect.setLeft(std::max(rect.left(), dock.rect.left() + style::gap));
    painter.save();
    painter.setFont(style::font(style::Text::PaneTitle, painter.font()));
    painter.setPen(dock.palette.color(QPalette::WindowText));
    painter.drawText(rect, Qt::AlignLeading | Qt::AlignVCenter | Qt::TextSingleLine,
                     painter.fontMetrics().elidedText(dock.title, Qt::ElideRight, rect.width()));
    painter.restore();
}

//! Fusion draws outlines in a darker shade of the window colour, which is invisible in a dark palette.
template <typename Option>
Option withOutline(Option option, const QColor &colour)
{
    constexpr int fusionShade = 140;
    option.palette.setBrush(QPalette::Window, colour.lighter(fusionShade));
    return option;
}

QColor fieldEdge(const QStyleOption &option)
{
    return option.state & QStyle::State_Enabled ? colours::box(option.palette) : colours::divider(option.palette);
}

} // namespace

WindowStyle::WindowStyle()
    : QProxyStyle(platform::baseWidgetStyle())
{ }

QIcon WindowStyle::standardIcon(StandardPixmap which, const QStyleOption *option, const QWidget *widget) const
{
    switch (which) {
    case SP_TitleBarCloseButton:
    case SP_LineEditClearButton:
        return lineIcon(u"clear"_s);
    case SP_TitleBarNormalButton:
        return lineIcon(u"float"_s);
    case SP_ArrowUp:
        return lineIcon(u"up"_s);
    case SP_ArrowDown:
        return lineIcon(u"down"_s);
    case SP_MessageBoxWarning:
        return lineIcon(u"warning"_s);
    case SP_MessageBoxQuestion:
        return lineIcon(u"help"_s);
    default:
        return QProxyStyle::standardIcon(which, option, widget);
    }
}

int WindowStyle::styleHint(StyleHint hint, const QStyleOption *option, const QWidget *widget,
                           QStyleHintReturn *data) const
{
    if (hint == SH_DialogButtonBox_ButtonsHaveIcons || hint == SH_EtchDisabledText)
        return 0;
    return QProxyStyle::styleHint(hint, option, widget, data);
}

int WindowStyle::pixelMetric(PixelMetric metric, const QStyleOption *option, const QWidget *widget) const
{
    switch (metric) {
    case PM_FocusFrameHMargin: // item views pad their cells with one pixel more than this
        if (qobject_cast<const QTableView *>(widget))
            return style::cellPadding(widget->font()) - 1;
        break;
    case PM_HeaderMargin:
        if (widget)
            return style::cellPadding(widget->font());
        break;
    case PM_DockWidgetTitleMargin:
    case PM_MenuVMargin:
        return style::smallGap;
    case PM_MenuHMargin:
        return 1; // keeps the highlight off the border
    case PM_LayoutHorizontalSpacing:
        return style::gap;
    case PM_ScrollBarExtent:
        return flatscrollbar::extent;
    case PM_TabBarTabShiftVertical:
        return 0;
    default:
        break;
    }
    return QProxyStyle::pixelMetric(metric, option, widget);
}

QSize WindowStyle::sizeFromContents(ContentsType type, const QStyleOption *option, const QSize &size,
                                    const QWidget *widget) const
{
    const QSize result = QProxyStyle::sizeFromContents(type, option, size, widget);
    if (type == CT_ItemViewItem
        && (qobject_cast<const QTreeView *>(widget) || qobject_cast<const QTableView *>(widget)))
        return result.expandedTo({0, style::rowHeight(widget->font())});
    return result;
}

QRect WindowStyle::subElementRect(SubElement element, const QStyleOption *option, const QWidget *widget) const
{
    const auto *header = qstyleoption_cast<const QStyleOptionHeader *>(option);
    if (!header || (element != SE_HeaderArrow && element != SE_HeaderLabel))
        return QProxyStyle::subElementRect(element, option, widget);
    const QRect &section = option->rect;
    const int padding = pixelMetric(PM_HeaderMargin, option, widget);
    const QRect arrow(section.right() - style::gap - style::smallGap, section.center().y() - style::smallGap,
                      style::gap, style::gap);
    QRect label = section.adjusted(padding, 0, -padding, 0);
    if (header->sortIndicator != QStyleOptionHeader::None)
        label.setRight(arrow.left() - 2);
    return visualRect(option->direction, section, element == SE_HeaderArrow ? arrow : label);
}

//! The base style would place the label and the arrow without asking subElementRect().
void WindowStyle::drawHeader(const QStyleOptionHeaderV2 &header, QPainter *painter, const QWidget *widget) const
{
    paintFlatHeader(header, *painter);
    QStyleOptionHeaderV2 part = header;
    part.palette.setColor(QPalette::ButtonText, colours::muted(header.palette));
    painter->save();
    painter->setClipRect(header.rect, Qt::IntersectClip);
    part.rect = subElementRect(SE_HeaderLabel, &header, widget);
    QProxyStyle::drawControl(CE_HeaderLabel, &part, painter, widget);
    if (header.sortIndicator != QStyleOptionHeader::None) {
        part.rect = subElementRect(SE_HeaderArrow, &header, widget);
        QProxyStyle::drawPrimitive(PE_IndicatorHeaderArrow, &part, painter, widget);
    }
    painter->restore();
}

QRect WindowStyle::subControlRect(ComplexControl control, const QStyleOptionComplex *option, SubControl part,
                                  const QWidget *widget) const
{
    if (const auto *bar = qstyleoption_cast<const QStyleOptionSlider *>(option); bar && control == CC_ScrollBar)
        return flatscrollbar::partRect(*bar, part);
    return QProxyStyle::subControlRect(control, option, part, widget);
}

void WindowStyle::drawControl(ControlElement element, const QStyleOption *option, QPainter *painter,
                              const QWidget *widget) const
{
    switch (element) {
    case CE_PushButton:
        if (const auto *button = qstyleoption_cast<const QStyleOptionButton *>(option);
            button && widget && widget->isEnabled() && isPrimary(*widget))
            return paintPrimaryButton(*button, *painter);
        break;
    case CE_HeaderEmptyArea:
        return paintFlatHeader(*option, *painter);
    case CE_Header:
        if (const auto *header = qstyleoption_cast<const QStyleOptionHeaderV2 *>(option))
            return drawHeader(*header, painter, widget);
        break;
    case CE_TabBarTabShape:
        if (const auto *tab = qstyleoption_cast<const QStyleOptionTab *>(option);
            tab && tab->shape == QTabBar::RoundedNorth)
            return paintFlatTab(*tab, *painter);
        break;
    case CE_DockWidgetTitle:
        if (const auto *dock = qstyleoption_cast<const QStyleOptionDockWidget *>(option))
            return paintDockTitle(*dock, subElementRect(SE_DockWidgetTitleBarText, option, widget), *painter);
        break;
    default:
        break;
    }
    QProxyStyle::drawControl(element, option, painter, widget);
}

void WindowStyle::drawPrimitive(PrimitiveElement element, const QStyleOption *option, QPainter *painter,
                                const QWidget *widget) const
{
    const auto drawOutlined = [&](const auto *typed, const QColor &colour) {
        const auto outlined = withOutline(*typed, colour);
        QProxyStyle::drawPrimitive(element, &outlined, painter, widget);
    };
    const auto *button = qstyleoption_cast<const QStyleOptionButton *>(option);
    const auto *frame = qstyleoption_cast<const QStyleOptionFrame *>(option);
    switch (element) {
    case PE_IndicatorCheckBox:
    case PE_IndicatorRadioButton:
        if (button && colours::isDark(option->palette))
            return drawOutlined(button, colours::box(option->palette));
        break;
    case PE_PanelButtonCommand:
        if (button && colours::isDark(option->palette))
            return drawOutlined(button, fieldEdge(*option));
        break;
    case PE_FrameLineEdit:
        if (frame && colours::isDark(option->palette))
            return drawOutlined(frame, fieldEdge(*option));
        break;
    case PE_Frame:
        if (frame && colours::isDark(option->palette))
            return drawOutlined(frame, colours::divider(option->palette));
        break;
    case PE_FrameTabBarBase:
        if (const auto *base = qstyleoption_cast<const QStyleOptionTabBarBase *>(option);
            base && base->shape == QTabBar::RoundedNorth)
            return paintUnderline(*painter, option->rect, 1, colours::divider(option->palette));
        break;
    case PE_FrameTabWidget: // the line under the tabs
        if (const auto *tabs = qstyleoption_cast<const QStyleOptionTabWidgetFrame *>(option);
            tabs && tabs->shape == QTabBar::RoundedNorth)
            return paintUnderline(*painter, QRect(option->rect.topLeft(), QSize(option->rect.width(), 2)), 1,
                                  colours::divider(option->palette));
        break;
    case PE_IndicatorDockWidgetResizeHandle:
        return paintSeparator(*option, *painter);
    case PE_PanelMenu:
        if (!colours::isDark(option->palette))
            break;
        painter->fillRect(option->rect, colours::box(option->palette));
        return painter->fillRect(option->rect.adjusted(1, 1, -1, -1), option->palette.window());
    default:
        break;
    }
    QProxyStyle::drawPrimitive(element, option, painter, widget);
}

void WindowStyle::drawComplexControl(ComplexControl control, const QStyleOptionComplex *option, QPainter *painter,
                                     const QWidget *widget) const
{
    if (const auto *bar = qstyleoption_cast<const QStyleOptionSlider *>(option); bar && control == CC_ScrollBar)
        return flatscrollbar::paint(*bar, backgroundBehind(widget, bar->palette), *painter);
    if (control == CC_ToolButton && isDockButton(widget)) {
        const auto *dock = static_cast<const QDockWidget *>(widget->parentWidget());
        if (widget->hasFocus()) {
            painter->setPen(option->palette.color(QPalette::Active, QPalette::Highlight));
            painter->drawRect(widget->rect().adjusted(0, 0, -1, -1));
        } else if (!dock->underMouse() && !dock->isFloating()) {
            return;
        }
    }
    if (const auto *spinBox = qstyleoption_cast<const QStyleOptionSpinBox *>(option);
        spinBox && colours::isDark(option->palette)) {
        const auto outlined = withOutline(*spinBox, fieldEdge(*option));
        return QProxyStyle::drawComplexControl(control, &outlined, painter, widget);
    }
    QProxyStyle::drawComplexControl(control, option, painter, widget);
}

//! A palette that was made for another style may hide the selection of a list without the focus among strong stripes.
void WindowStyle::polish(QPalette &palette)
{
    QProxyStyle::polish(palette);
    if (platform::baseWidgetStyle().isEmpty())
        return;
    for (const auto role : {QPalette::Highlight, QPalette::HighlightedText})
        palette.setBrush(QPalette::Inactive, role, palette.brush(QPalette::Active, role));
    const QColor base = palette.color(QPalette::Active, QPalette::Base);
    palette.setColor(QPalette::AlternateBase, base.lightness() > 127 ? base.darker(104) : base.lighter(120));
}

void WindowStyle::polish(QWidget *widget)
{
    QProxyStyle::polish(widget);
    if (qobject_cast<QDockWidget *>(widget))
        widget->installEventFilter(this);
    else if (isDockButton(widget))
        widget->setFocusPolicy(Qt::TabFocus);
}

bool WindowStyle::eventFilter(QObject *watched, QEvent *event)
{
    if (event->type() == QEvent::Enter || event->type() == QEvent::Leave) {
        for (QAbstractButton *button : watched->findChildren<QAbstractButton *>(Qt::FindDirectChildrenOnly))
            button->update();
    }
    return QProxyStyle::eventFilter(watched, event);
}

} // namespace dlo
