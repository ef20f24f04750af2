// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/windowstyle.h"

#include "views/common/colours.h"
#include "views/common/icons.h"
#include "views/common/style.h"
#include "views/common/theme.h"
#include "views/window/flatcontrols.h"
#include "views/window/flatscrollbar.h"

#include <QAbstractButton>
#include <QCommandLinkButton>
#include <QDialog>
#include <QDialogButtonBox>
#include <QDockWidget>
#include <QEvent>
#include <QHeaderView>
#include <QMainWindow>
#include <QPainter>
#include <QPushButton>
#include <QStyleOption>
#include <QTableView>
#include <QToolButton>
#include <QTreeView>
#include <qdrawutil.h>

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

bool showsFocusOnEdge(const QAbstractButton &button)
{
    if (const auto *tool = qobject_cast<const QToolButton *>(&button))
        return !tool->autoRaise();
    const auto *push = qobject_cast<const QPushButton *>(&button);
    return push && !push->isFlat();
}

bool isRowSelectedByMouse(const QStyleOption &option, const QWidget *widget)
{
    const auto *view = qobject_cast<const QAbstractItemView *>(widget);
    return view && view->selectionBehavior() == QAbstractItemView::SelectRows && option.state & QStyle::State_Selected
        && !view->window()->testAttribute(Qt::WA_KeyboardFocusChange);
}

bool hasRowLines(const QWidget *view)
{
    const auto *table = qobject_cast<const QTableView *>(view);
    const auto *tree = qobject_cast<const QTreeView *>(view);
    return (table && !table->showGrid()) || (tree && !tree->isHeaderHidden() && !tree->rootIsDecorated());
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

void paintUnderline(QPainter &painter, const QRect &rect, int thickness, const QColor &colour)
{
    painter.fillRect(rect.left(), rect.bottom() + 1 - thickness, rect.width(), thickness, colour);
}

void paintFlatHeader(const QStyleOption &option, QPainter &painter)
{
    const QColor line = colours::divider(option.palette);
    painter.fillRect(option.rect, option.palette.base());
    paintUnderline(painter, option.rect, 1, colours::hairline(option.palette));
    const auto *section = qstyleoption_cast<const QStyleOptionHeader *>(&option);
    if (section && option.state & QStyle::State_MouseOver) { // Shows where to drag.
        const int inset = option.rect.height() / 4;
        painter.fillRect(option.rect.right(), option.rect.top() + inset, 1, option.rect.height() - 2 * inset, line);
    }
}

void paintMenuBarItem(const QStyleOptionMenuItem &item, QPainter &painter)
{
    const bool isSelected = item.state & QStyle::State_Selected;
    painter.fillRect(item.rect, isSelected ? item.palette.highlight() : item.palette.window());
    painter.save();
    painter.setPen(item.palette.color(isSelected ? QPalette::HighlightedText : QPalette::WindowText));
    painter.drawText(item.rect, Qt::AlignCenter | Qt::TextShowMnemonic, item.text);
    painter.restore();
}

void paintSeparator(const QStyleOption &option, QPainter &painter)
{
    const QRect &rect = option.rect;
    painter.fillRect(rect.width() > rect.height() ? QRect(rect.left(), rect.center().y(), rect.width(), 1)
                                                  : QRect(rect.center().x(), rect.top(), 1, rect.height()),
                     option.state & QStyle::State_MouseOver ? colours::primary(option.palette)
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

/*! Fusion derives focus outlines and progress bars from the selection colour, which is too soft for them. It draws
   other outlines in a darker shade of the window colour, which is invisible in a dark palette. */
template <typename Option>
Option withStrongColours(Option option)
{
    constexpr int fusionShade = 140;
    const QPalette original = option.palette;
    option.palette.setBrush(QPalette::Highlight, colours::primary(original));
    option.palette.setBrush(QPalette::HighlightedText, original.base());
    if (colours::isDark(original))
        option.palette.setBrush(QPalette::Window, colours::box(original).lighter(fusionShade));
    return option;
}

const QStyleOptionTab *asTopTab(const QStyleOption *option)
{
    const auto *tab = qstyleoption_cast<const QStyleOptionTab *>(option);
    return tab && tab->shape == QTabBar::RoundedNorth ? tab : nullptr;
}

//! Tabs have no leading padding, which would put the first one against the edge of a window.
QStyleOptionTab withWindowMargin(QStyleOptionTab tab, const QWidget *bar)
{
    if (bar && bar->mapTo(bar->window(), QPoint()).x() == 0)
        tab.rect.adjust(style::largeGap, 0, 0, 0);
    return tab;
}

bool isInMainWindow(const QWidget *widget)
{
    return widget && qobject_cast<const QMainWindow *>(widget->window());
}

bool hasTextAndMenu(const QStyleOptionToolButton &button)
{
    return button.features & QStyleOptionToolButton::HasMenu
        && !(button.features & QStyleOptionToolButton::MenuButtonPopup)
        && (button.toolButtonStyle != Qt::ToolButtonIconOnly || button.icon.isNull());
}

bool hasFieldFrame(const QStyleOption *option)
{
    const auto *frame = qstyleoption_cast<const QStyleOptionFrame *>(option);
    return frame && frame->lineWidth > 0;
}

//! High-contrast themes use one background everywhere.
bool isHighContrast(const QPalette &palette)
{
    const QColor window = palette.color(QPalette::Window);
    return window == palette.color(QPalette::Base) && window == palette.color(QPalette::Button)
        && colours::contrast(window, palette.color(QPalette::WindowText)) >= 10;
}

} // namespace

WindowStyle::WindowStyle()
    : QProxyStyle(u"Fusion"_s)
{ }

QIcon WindowStyle::standardIcon(StandardPixmap which, const QStyleOption *option, const QWidget *widget) const
{
    switch (which) {
    case SP_TitleBarCloseButton:
    case SP_DockWidgetCloseButton:
    case SP_LineEditClearButton:
        return lineIcon(u"clear"_s);
    case SP_TitleBarNormalButton:
        return lineIcon(u"float"_s);
    case SP_ArrowUp:
        return lineIcon(u"up"_s);
    case SP_CommandLink:
        return lineIcon(u"run"_s);
    case SP_ArrowDown:
    case SP_ToolBarHorizontalExtensionButton:
    case SP_ToolBarVerticalExtensionButton:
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
    case PM_SplitterWidth: // In other windows, a gap separates framed views.
        return isInMainWindow(widget) ? 1 : style::gap;
    case PM_DockWidgetSeparatorExtent:
        return 1; // Qt widens the area that can be dragged.
    case PM_MenuBarHMargin:
        return style::smallGap;
    case PM_TabBarTabHSpace:
        return style::gap;
    case PM_TabBarBaseOverlap:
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
    // Dialogs keep compact controls, so that long forms fit on a laptop's screen.
    const bool isCompact = !widget || qobject_cast<const QDialog *>(widget->window());
    const auto padded = [&](int width) {
        return QSize(result.width() + width,
                     std::max(result.height(), isCompact ? 0 : style::rowHeight(widget->font())));
    };
    switch (type) {
    case CT_ItemViewItem:
        if (qobject_cast<const QTreeView *>(widget) || qobject_cast<const QTableView *>(widget))
            return result.expandedTo({0, style::rowHeight(widget->font())});
        break;
    case CT_PushButton:
        return padded(0).expandedTo({size.width() + (isCompact ? 2 : 3) * style::gap, 0});
    case CT_ComboBox:
        if (const auto *box = qstyleoption_cast<const QStyleOptionComboBox *>(option); box && !box->frame)
            return result + QSize(style::smallGap, 0);
        return padded(style::smallGap);
    case CT_LineEdit:
        return hasFieldFrame(option) ? padded(style::gap) : result;
    case CT_ToolButton:
        if (const auto *button = qstyleoption_cast<const QStyleOptionToolButton *>(option)) {
            const int arrow = hasTextAndMenu(*button) ? flatcontrols::arrowWidth : 0;
            return button->state & State_AutoRaise ? result + QSize(arrow, 0) : padded(arrow + style::gap);
        }
        break;
    case CT_TabBarTab:
        if (const auto *tab = asTopTab(option); tab && widget)
            return flatcontrols::tabSize(*tab, widget->font());
        break;
    case CT_MenuBarItem:
        return result + QSize(0, style::smallGap);
    default:
        break;
    }
    return result;
}

QRect WindowStyle::subElementRect(SubElement element, const QStyleOption *option, const QWidget *widget) const
{
    if (element == SE_LineEditContents && hasFieldFrame(option))
        return QProxyStyle::subElementRect(element, option, widget).adjusted(style::smallGap, 0, -style::smallGap, 0);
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
        // QHeaderView reports an ascending order as SortDown.
        flatcontrols::paintArrow(subElementRect(SE_HeaderArrow, &header, widget).translated(1, 1),
                                 header.sortIndicator == QStyleOptionHeader::SortDown ? Qt::UpArrow : Qt::DownArrow,
                                 colours::muted(header.palette), *painter);
    }
    painter->restore();
}

QRect WindowStyle::subControlRect(ComplexControl control, const QStyleOptionComplex *option, SubControl part,
                                  const QWidget *widget) const
{
    if (const auto *bar = qstyleoption_cast<const QStyleOptionSlider *>(option); bar && control == CC_ScrollBar)
        return flatscrollbar::partRect(*bar, part);
    const QRect rect = QProxyStyle::subControlRect(control, option, part, widget);
    if (control == CC_ComboBox && part == SC_ComboBoxEditField)
        return visualRect(option->direction, rect, rect.adjusted(style::smallGap, 0, 0, 0));
    return rect;
}

void WindowStyle::drawSpinBox(const QStyleOptionSpinBox &box, QPainter *painter, const QWidget *widget) const
{
    flatcontrols::paintField(box, *painter);
    if (box.buttonSymbols == QAbstractSpinBox::NoButtons)
        return;
    const auto drawStep = [&](SubControl part, Qt::ArrowType arrow, QAbstractSpinBox::StepEnabledFlag step) {
        const bool isEnabled = box.state & State_Enabled && box.stepEnabled.testFlag(step);
        flatcontrols::paintArrow(subControlRect(CC_SpinBox, &box, part, widget), arrow,
                                 box.palette.color(isEnabled ? QPalette::Active : QPalette::Disabled, QPalette::Text),
                                 *painter);
    };
    drawStep(SC_SpinBoxUp, Qt::UpArrow, QAbstractSpinBox::StepUpEnabled);
    drawStep(SC_SpinBoxDown, Qt::DownArrow, QAbstractSpinBox::StepDownEnabled);
}

//! Fusion would put the arrow in the bottom corner.
void WindowStyle::drawMenuButton(QStyleOptionToolButton button, QPainter *painter, const QWidget *widget) const
{
    if (!(button.state & State_AutoRaise) || button.state & (State_MouseOver | State_Sunken | State_HasFocus))
        flatcontrols::paintButton(button, *painter);
    const QRect inner = button.rect.adjusted(style::smallGap, 0, -style::smallGap, 0);
    const QRect arrow
        = alignedRect(button.direction, Qt::AlignTrailing, {flatcontrols::arrowWidth, inner.height()}, inner);
    flatcontrols::paintArrow(arrow, Qt::DownArrow, button.palette.color(QPalette::ButtonText), *painter);
    button.rect = visualRect(button.direction, inner, inner.adjusted(0, 0, -flatcontrols::arrowWidth, 0));
    QProxyStyle::drawControl(CE_ToolButtonLabel, &button, painter, widget);
}

void WindowStyle::drawControl(ControlElement element, const QStyleOption *option, QPainter *painter,
                              const QWidget *widget) const
{
    switch (element) {
    case CE_PushButton:
        if (qobject_cast<const QCommandLinkButton *>(widget)) // It paints its own texts.
            return flatcontrols::paintButton(*option, *painter);
        if (const auto *button = qstyleoption_cast<const QStyleOptionButton *>(option);
            button && widget && widget->isEnabled() && isPrimary(*widget))
            return flatcontrols::paintPrimaryButton(*button, *painter);
        break;
    case CE_HeaderEmptyArea:
        return paintFlatHeader(*option, *painter);
    case CE_Header:
        if (const auto *header = qstyleoption_cast<const QStyleOptionHeaderV2 *>(option))
            return drawHeader(*header, painter, widget);
        break;
    case CE_TabBarTab:
        if (const auto *tab = asTopTab(option))
            return flatcontrols::paintTab(withWindowMargin(*tab, widget), *painter);
        break;
    case CE_MenuBarItem:
        if (const auto *item = qstyleoption_cast<const QStyleOptionMenuItem *>(option))
            return paintMenuBarItem(*item, *painter);
        break;
    case CE_MenuBarEmptyArea:
    case CE_ToolBar:
        return painter->fillRect(option->rect, option->palette.window());
    case CE_Splitter:
        if (isInMainWindow(widget) || option->state & State_MouseOver)
            paintSeparator(*option, *painter);
        return;
    case CE_ProgressBar:
        if (const auto *bar = qstyleoption_cast<const QStyleOptionProgressBar *>(option)) {
            const auto strong = withStrongColours(*bar);
            return QProxyStyle::drawControl(element, &strong, painter, widget);
        }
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
    switch (element) {
    case PE_IndicatorCheckBox:
    case PE_IndicatorRadioButton:
        if (const auto *button = qstyleoption_cast<const QStyleOptionButton *>(option)) {
            const auto strong = withStrongColours(*button);
            return QProxyStyle::drawPrimitive(element, &strong, painter, widget);
        }
        break;
    case PE_PanelButtonCommand:
        return flatcontrols::paintButton(*option, *painter);
    case PE_PanelLineEdit:
        if (hasFieldFrame(option))
            return flatcontrols::paintField(*option, *painter);
        break;
    case PE_FrameFocusRect:
        if (const auto *button = qobject_cast<const QAbstractButton *>(widget); button && showsFocusOnEdge(*button))
            return;
        if (isRowSelectedByMouse(*option, widget))
            return;
        return flatcontrols::paintFocusRing(*option, *painter);
    case PE_IndicatorArrowDown:
        if (qobject_cast<const QPushButton *>(widget))
            return flatcontrols::paintArrow(option->rect, Qt::DownArrow, option->palette.buttonText().color(),
                                            *painter);
        break;
    case PE_Frame:
        return qDrawPlainRect(painter, option->rect, colours::divider(option->palette));
    case PE_FrameTabBarBase:
    case PE_FrameTabWidget:
        return;
    case PE_PanelScrollAreaCorner:
        return painter->fillRect(option->rect, backgroundBehind(widget, option->palette));
    case PE_PanelStatusBar:
        return painter->fillRect(QRect(option->rect.topLeft(), QSize(option->rect.width(), 1)),
                                 colours::divider(option->palette));
    case PE_PanelItemViewRow:
        QProxyStyle::drawPrimitive(element, option, painter, widget);
        if (hasRowLines(widget))
            paintUnderline(*painter, option->rect, 1, colours::hairline(option->palette));
        return;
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
    if (control == CC_ToolButton && isDockButton(widget) && widget->hasFocus()) {
        painter->setPen(colours::primary(option->palette));
        painter->drawRect(widget->rect().adjusted(0, 0, -1, -1));
    }
    if (const auto *button = qstyleoption_cast<const QStyleOptionToolButton *>(option);
        button && hasTextAndMenu(*button))
        return drawMenuButton(*button, painter, widget);
    if (const auto *box = qstyleoption_cast<const QStyleOptionSpinBox *>(option); box && box->frame)
        return drawSpinBox(*box, painter, widget);
    if (const auto *box = qstyleoption_cast<const QStyleOptionComboBox *>(option)) {
        if (box->editable)
            flatcontrols::paintField(*box, *painter);
        else if (box->frame || box->state & (State_MouseOver | State_HasFocus))
            flatcontrols::paintButton(*box, *painter);
        return flatcontrols::paintArrow(subControlRect(control, box, SC_ComboBoxArrow, widget), Qt::DownArrow,
                                        box->palette.color(QPalette::ButtonText), *painter);
    }
    QProxyStyle::drawComplexControl(control, option, painter, widget);
}

//! The desktop's palette selects the light or the dark theme. A high-contrast palette is kept.
void WindowStyle::polish(QPalette &palette)
{
    if (isHighContrast(palette))
        palette.setColor(QPalette::PlaceholderText, colours::muted(palette));
    else
        palette = colours::isDark(palette) ? theme::darkPalette() : theme::lightPalette();
}

void WindowStyle::polish(QWidget *widget)
{
    QProxyStyle::polish(widget);
    if (qobject_cast<QHeaderView *>(widget))
        widget->setAttribute(Qt::WA_Hover);
    else if (isDockButton(widget))
        widget->setFocusPolicy(Qt::TabFocus);
}

} // namespace dlo
