// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/flatscrollbar.h"

#include "views/common/colours.h"

#include <QPainter>
#include <QStyleOptionSlider>

#include <algorithm>

namespace dlo::flatscrollbar {

QRect partRect(const QStyleOptionSlider &bar, QStyle::SubControl part)
{
    const bool isHorizontal = bar.orientation == Qt::Horizontal;
    const int length = isHorizontal ? bar.rect.width() : bar.rect.height();
    const qint64 total = std::max<qint64>(1, qint64(bar.maximum) - bar.minimum + bar.pageStep);
    const int handle = std::min(length, std::max(2 * extent, int(qint64(length) * bar.pageStep / total)));
    const int start = QStyle::sliderPositionFromValue(bar.minimum, bar.maximum, bar.sliderPosition, length - handle,
                                                      bar.upsideDown);
    const auto stretch = [&](int from, int size) {
        return QStyle::visualRect(bar.direction, bar.rect,
                                  isHorizontal ? QRect(from, 0, size, bar.rect.height())
                                               : QRect(0, from, bar.rect.width(), size));
    };
    switch (part) {
    case QStyle::SC_ScrollBarGroove:
        return stretch(0, length);
    case QStyle::SC_ScrollBarSubPage:
        return stretch(0, start);
    case QStyle::SC_ScrollBarSlider:
        return stretch(start, handle);
    case QStyle::SC_ScrollBarAddPage:
        return stretch(start + handle, length - start - handle);
    default:
        return {};
    }
}

void paint(const QStyleOptionSlider &bar, const QBrush &background, QPainter &painter)
{
    painter.fillRect(bar.rect, background);
    if (bar.minimum == bar.maximum)
        return;
    const bool isActive = bar.state & (QStyle::State_MouseOver | QStyle::State_Sunken);
    const int inset = extent / (isActive ? 4 : 3);
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(isActive ? colours::muted(bar.palette) : colours::box(bar.palette));
    painter.drawRoundedRect(partRect(bar, QStyle::SC_ScrollBarSlider).adjusted(inset, inset, -inset, -inset), inset,
                            inset);
    painter.restore();
}

} // namespace dlo::flatscrollbar
