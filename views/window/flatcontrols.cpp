// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/flatcontrols.h"

#include "views/common/style.h"

#include <QPainter>

namespace dlo::flatcontrols {

namespace {

constexpr int focusWidth = 2;

void paintRounded(QPainter &painter, const QRect &rect, const QBrush &fill, const QColor &edge, int edgeWidth = 1)
{
    const double inset = edgeWidth / 2.0;
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(edge, edgeWidth));
    painter.setBrush(fill);
    painter.drawRoundedRect(QRectF(rect).adjusted(inset, inset, -inset, -inset), style::radius - inset,
                            style::radius - inset);
    painter.restore();
}

bool hasKeyboardFocus(const QStyleOption &option)
{
    return option.state.testFlags(QStyle::State_HasFocus | QStyle::State_KeyboardFocusChange);
}

QColor withPointerFeedback(const QColor &fill, const QStyleOption &option)
{
    if (!(option.state & QStyle::State_Enabled) || !(option.state & (QStyle::State_Sunken | QStyle::State_MouseOver)))
        return fill;
    const int step = option.state & QStyle::State_Sunken ? 12 : 5;
    return colours::isDark(option.palette) ? fill.lighter(100 + 3 * step) : fill.darker(100 + step);
}

QColor edgeColour(const QStyleOption &option)
{
    const QColor divider = colours::divider(option.palette);
    if (!(option.state & QStyle::State_Enabled))
        return divider;
    return colours::isDark(option.palette) ? colours::box(option.palette) : divider.darker(112);
}

} // namespace

void paintButton(const QStyleOption &option, QPainter &painter)
{
    const QColor primary = colours::primary(option.palette);
    const bool isChecked = option.state & QStyle::State_On;
    const auto *button = qstyleoption_cast<const QStyleOptionButton *>(&option);
    const bool isDefault = button && button->features & QStyleOptionButton::DefaultButton;
    const bool isMarked
        = option.state & QStyle::State_Enabled && (isChecked || isDefault || option.state & QStyle::State_HasFocus);
    const QColor fill
        = isChecked ? colours::state(colours::State::Info, option.palette).background : option.palette.button().color();
    paintRounded(painter, option.rect, withPointerFeedback(fill, option), isMarked ? primary : edgeColour(option),
                 hasKeyboardFocus(option) ? focusWidth : 1);
}

void paintPrimaryButton(const QStyleOptionButton &button, QPainter &painter)
{
    const QColor fill = withPointerFeedback(colours::primary(button.palette), button);
    const QColor text = button.palette.color(QPalette::Active, QPalette::Base);
    paintRounded(painter, button.rect, fill, fill);
    if (button.state & QStyle::State_HasFocus)
        paintRounded(painter, button.rect.adjusted(2, 2, -2, -2), Qt::NoBrush, text);
    painter.save();
    painter.setPen(text);
    painter.drawText(button.rect, Qt::AlignCenter | Qt::TextShowMnemonic, button.text);
    painter.restore();
}

void paintField(const QStyleOption &option, QPainter &painter)
{
    paintRounded(painter, option.rect, option.palette.base(), edgeColour(option));
    if (option.state & QStyle::State_HasFocus)
        paintRounded(painter, option.rect, Qt::NoBrush, colours::primary(option.palette), focusWidth);
}

void paintFocusRing(const QStyleOption &option, QPainter &painter)
{
    if (option.state & QStyle::State_KeyboardFocusChange)
        paintRounded(painter, option.rect, Qt::NoBrush, colours::primary(option.palette));
}

void paintArrow(const QRect &rect, Qt::ArrowType direction, const QColor &colour, QPainter &painter)
{
    const QPointF centre = QRectF(rect).center();
    const double tip = direction == Qt::UpArrow ? -2 : 2;
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(colour);
    painter.drawPolygon(QPolygonF({QPointF(-3.5, -tip), QPointF(3.5, -tip), QPointF(0, tip)}).translated(centre));
    painter.restore();
}

QSize tabSize(const QStyleOptionTab &tab, const QFont &font)
{
    const QFontMetrics bold(style::font(style::Text::PaneTitle, font));
    return {bold.size(Qt::TextShowMnemonic, tab.text).width() + style::largeGap, style::rowHeight(font)};
}

void paintTab(const QStyleOptionTab &tab, QPainter &painter)
{
    const bool isSelected = tab.state & QStyle::State_Selected;
    painter.save();
    if (isSelected)
        painter.setFont(style::font(style::Text::PaneTitle, painter.font()));
    const QSize size(painter.fontMetrics().size(Qt::TextShowMnemonic, tab.text).width(), tab.rect.height() - 2);
    const QRect label = QStyle::alignedRect(tab.direction, Qt::AlignLeading | Qt::AlignTop, size, tab.rect);
    if (hasKeyboardFocus(tab))
        painter.fillRect(label, tab.palette.highlight());
    painter.setPen(tab.palette.color(hasKeyboardFocus(tab) ? QPalette::HighlightedText : QPalette::WindowText));
    painter.drawText(label, Qt::AlignCenter | Qt::TextShowMnemonic | Qt::TextDontClip, tab.text);
    if (isSelected || tab.state & QStyle::State_MouseOver)
        painter.fillRect(label.left(), label.bottom() - 1, label.width(), hasKeyboardFocus(tab) ? 4 : 2,
                         isSelected ? colours::primary(tab.palette) : colours::divider(tab.palette));
    painter.restore();
}

} // namespace dlo::flatcontrols
