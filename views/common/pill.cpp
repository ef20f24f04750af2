// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/pill.h"

#include "views/common/style.h"

#include <QPainter>
#include <QStyle>

namespace dlo::pill {

colours::Pair colours(Tone tone, const QPalette &palette)
{
    switch (tone) {
    case Tone::Neutral:
        return colours::neutral(palette);
    case Tone::Problem:
        return {.background = colours::state(colours::State::Error, palette).background,
                .text = colours::problem(palette)};
    case Tone::Warning:
        return colours::state(colours::State::Warning, palette);
    case Tone::Healthy:
        return colours::state(colours::State::Success, palette);
    }
    return {};
}

QSize size(const QString &text, const QFont &font)
{
    if (text.isEmpty())
        return {0, 0};
    return style::chipSize(text, style::font(style::Text::Caption, font)) + QSize(style::smallGap, 0);
}

QRect paint(QPainter &painter, const QRect &area, const QString &text, const colours::Pair &pair)
{
    if (text.isEmpty() || area.isEmpty())
        return area;
    const Qt::LayoutDirection direction
        = painter.layoutDirection() == Qt::RightToLeft ? Qt::RightToLeft : Qt::LeftToRight;
    const QRect rect = QStyle::alignedRect(direction, Qt::AlignLeading | Qt::AlignVCenter,
                                           size(text, painter.font()).boundedTo(area.size()), area);
    painter.save();
    painter.setFont(style::font(style::Text::Caption, painter.font()));
    style::paintChip(painter, rect, text, pair);
    painter.restore();
    const int used = qMin(area.width(), rect.width() + style::cellPadding(painter.font()));
    return QStyle::visualRect(direction, area, area.adjusted(used, 0, 0, 0));
}

QRect paint(QPainter &painter, const QRect &area, const QString &text, Tone tone, const QPalette &palette)
{
    return paint(painter, area, text, colours(tone, palette));
}

} // namespace dlo::pill
