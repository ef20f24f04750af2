// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/depth/sparkline.h"

#include <QPainter>

#include <algorithm>
#include <ranges>

namespace dlo {

Sparkline Sparkline::of(const DepthCurve &curve, EpochMs from, EpochMs to, const QRectF &into)
{
    QList<QList<QPointF>> runs;
    for (const auto &run : curve.runs) {
        QList<QPointF> &line = runs.emplace_back();
        for (const DepthPoint &point : run) {
            if (point.most > point.last) // Keeps a peak that came and went within one point.
                line.append({double(point.at), double(point.most)});
            line.append({double(std::max(point.at, std::min(point.until, to))), double(point.last)});
        }
    }
    return of(runs, from, to, into);
}

Sparkline Sparkline::of(const QList<QList<QPointF>> &runs, EpochMs from, EpochMs to, const QRectF &into)
{
    Sparkline result;
    if (to <= from || into.isEmpty())
        return result;
    const auto shown = std::views::filter(
        [from, to](const QPointF &point) { return point.x() >= double(from) && point.x() <= double(to); });
    for (const QPointF &point : runs | std::views::join | shown)
        result.largest = std::max(result.largest, qint64(point.y()));
    const double xScale = into.width() / double(to - from);
    const double yScale = into.height() / double(std::max<qint64>(result.largest, 1));
    for (const auto &run : runs) {
        QPolygonF line;
        for (const QPointF &point : run | shown)
            line.append({into.left() + (point.x() - double(from)) * xScale, into.bottom() - point.y() * yScale});
        if (line.isEmpty())
            continue;
        if (line.last().x() - line.first().x() < 1) // It would be invisible.
            line.prepend(line.first() - QPointF(1, 0));
        result.lines.append(line);
    }
    return result;
}

void Sparkline::paint(QPainter &painter, const QColor &colour) const
{
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(QPen(colour, 1.5, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    for (const QPolygonF &line : lines)
        painter.drawPolyline(line);
    painter.restore();
}

} // namespace dlo
