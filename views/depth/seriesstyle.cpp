// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/depth/seriesstyle.h"

#include "views/common/colours.h"
#include "views/depth/sparkline.h"

#include <QLinearGradient>
#include <QPainter>

#include <array>

namespace dlo {

QPen seriesPen(int index, const QPalette &palette)
{
    static constexpr std::array<QRgb, 9> onLight{0x0072b2, 0xd55e00, 0x007a5a, 0xc2629c, 0xab8400,
                                                 0x2b2b2b, 0x3d9ad1, 0x5d2f91, 0x858585};
    static constexpr std::array<QRgb, 9> onDark{0x4c9be8, 0xff8c42, 0x2ec4a0, 0xe79ac7, 0xf0e442,
                                                0xf2f2f2, 0xa6e1fa, 0x9d7be8, 0x949494};
    const QColor colour((colours::isDark(palette) ? onDark : onLight)[size_t(index) % onLight.size()]);
    return {colour, 2, Qt::SolidLine, Qt::FlatCap, Qt::RoundJoin};
}

QColor seriesColour(std::optional<int> index, const QPalette &palette)
{
    return index ? seriesPen(*index, palette).color() : colours::accent(colours::State::Info, palette);
}

void paintSparkline(QPainter &painter, const Sparkline &sparkline, const QColor &colour)
{
    if (sparkline.lines.isEmpty())
        return;
    QLinearGradient fade(0, 0, 0, 1);
    fade.setCoordinateMode(QGradient::ObjectMode);
    QColor tint = colour;
    tint.setAlphaF(0.25F);
    fade.setColorAt(0, tint);
    tint.setAlphaF(0);
    fade.setColorAt(1, tint);
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    for (const QPolygonF &line : sparkline.lines) {
        QPolygonF below = line;
        below << QPointF(line.last().x(), sparkline.bottom) << QPointF(line.first().x(), sparkline.bottom);
        painter.setPen(Qt::NoPen);
        painter.setBrush(fade);
        painter.drawPolygon(below);
        painter.setPen(QPen(colour, 1.5));
        painter.drawPolyline(line);
    }
    painter.setPen(Qt::NoPen);
    painter.setBrush(colour);
    painter.drawEllipse(sparkline.lines.last().last(), 2.25, 2.25);
    painter.restore();
}

} // namespace dlo
