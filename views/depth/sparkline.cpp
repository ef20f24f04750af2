// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/depth/sparkline.h"

#include <algorithm>
#include <ranges>

namespace dlo {

Sparkline Sparkline::of(const DepthSeries &series, EpochMs from, EpochMs to, const QRectF &into)
{
    // Thinning would lose the shape of a short history, and its latest value.
    constexpr int pointsPerPixel = 16;
    return of(series.runs(from, to, pointsPerPixel * int(into.width())), from, to, into);
}

Sparkline Sparkline::of(const QList<QList<QPointF>> &runs, EpochMs from, EpochMs to, const QRectF &into)
{
    Sparkline result;
    if (to <= from || into.width() <= 0 || into.height() <= 0)
        return result;
    const auto isShown
        = [from, to](const QPointF &point) { return point.x() >= qreal(from) && point.x() <= qreal(to); };
    qreal first = qreal(to); // a short history fills the width
    qreal largest = 0;
    for (const auto &run : runs) {
        for (const QPointF &point : run | std::views::filter(isShown)) {
            largest = std::max(largest, point.y());
            first = std::min(first, point.x());
        }
    }
    result.largest = qint64(largest);
    result.bottom = into.bottom();
    const qreal perMs = into.width() / std::max<qreal>(1, qreal(to) - first);
    const qreal perLetter = largest > 0 ? into.height() / largest : 0;
    for (const auto &run : runs) {
        QPolygonF line;
        line.reserve(run.size() + 1);
        for (const QPointF &point : run) {
            if (isShown(point))
                line.append({into.left() + (point.x() - first) * perMs, into.bottom() - point.y() * perLetter});
        }
        if (line.size() == 1) // one sample between two gaps: a short dash, or nobody would see it
            line.append(line.first() + QPointF(runs.size() == 1 ? into.width() : 1, 0));
        if (!line.isEmpty())
            result.lines.append(line);
    }
    return result;
}

} // namespace dlo
