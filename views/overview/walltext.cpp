// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/walltext.h"

#include <QFontMetricsF>
#include <QPainter>

#include <algorithm>

namespace dlo {

WallText WallText::fitted(const QStringList &variants, const QFont &font, const QRect &rect, int pixels,
                          const QColor &colour, Qt::Alignment alignment)
{
    WallText result{.font = font, .rect = rect, .alignment = alignment, .colour = colour};
    result.font.setPixelSize(std::max(1, pixels));
    if (variants.isEmpty() || rect.width() <= 0)
        return result;
    for (const QString &variant : variants) {
        if (QFontMetricsF(result.font).horizontalAdvance(variant) <= rect.width()) {
            result.text = variant;
            return result;
        }
    }
    const int least = std::max(1, pixels * 2 / 3);
    const qreal wide = QFontMetricsF(result.font).horizontalAdvance(variants.last());
    result.font.setPixelSize(std::clamp(int(pixels * rect.width() / wide), least, std::max(1, pixels)));
    const QFontMetricsF metrics(result.font);
    result.text = metrics.horizontalAdvance(variants.last()) <= rect.width()
        ? variants.last()
        : metrics.elidedText(variants.last(), Qt::ElideMiddle, rect.width());
    return result;
}

QPointF WallText::baseline() const
{
    const QFontMetricsF metrics(font);
    const qreal free = rect.width() - metrics.horizontalAdvance(text);
    const qreal shift = (alignment & Qt::AlignRight) ? free : (alignment & Qt::AlignHCenter) ? free / 2 : 0;
    return {rect.left() + shift, rect.top() + (rect.height() + metrics.capHeight()) / 2};
}

void WallText::paint(QPainter &painter) const
{
    if (text.isEmpty())
        return;
    painter.setFont(font);
    painter.setPen(colour);
    painter.drawText(baseline(), text);
}

} // namespace dlo
