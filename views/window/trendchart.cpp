// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/window/trendchart.h"

#include "core/displaytime.h"
#include "views/common/style.h"
#include "views/depth/seriesstyle.h"
#include "views/depth/timeaxis.h"

#include <QLocale>
#include <QPainter>

#include <algorithm>

namespace dlo {

TrendChart::TrendChart(QWidget *parent)
    : QWidget(parent)
{
    setObjectName(QStringLiteral("summaryChart"));
    setAccessibleName(tr("DLQ depth"));
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    style::setFont(this, style::Text::Caption);
}

void TrendChart::setSamples(const QList<QList<QPointF>> &runs, EpochMs now, EpochMs range)
{
    m_runs = runs;
    m_span = {.from = now - DepthSpan::least, .to = now};
    double largest = 0;
    for (QList<QPointF> &run : m_runs) {
        run.removeIf([&](const QPointF &point) { return point.x() < double(now - range); });
        for (const QPointF &point : std::as_const(run)) {
            m_span.from = std::min(m_span.from, EpochMs(point.x()));
            largest = std::max(largest, point.y());
        }
    }
    m_runs.removeAll(QList<QPointF>());
    constexpr double deepest = 1e18; // what a qint64 can hold, rounded down
    const auto peak = qint64(std::min(largest, deepest));
    m_axis = DepthAxis::of(peak, false, 4);
    setAccessibleDescription(tr("At most %L1 since %2").arg(peak).arg(DisplayTime::dateAndMinute(m_span.from)));
    update();
}

QSize TrendChart::sizeHint() const
{
    return {20 * fontMetrics().height(), 9 * fontMetrics().height()};
}

DepthPlot TrendChart::plot() const
{
    const int labels = fontMetrics().horizontalAdvance(QLocale().toString(m_axis.largest));
    const int line = fontMetrics().height();
    DepthPlot plot;
    plot.area = rect().adjusted(labels + 2 * style::gap, line, -style::largeGap, -line - style::gap);
    plot.span = m_span;
    plot.axis = m_axis;
    return plot;
}

void TrendChart::paintEvent(QPaintEvent * /*event*/)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(colours::divider(palette()));
    painter.setBrush(palette().base());
    painter.drawRoundedRect(QRectF(rect()).adjusted(0.5, 0.5, -0.5, -0.5), style::radius, style::radius);
    if (const DepthPlot where = plot(); !where.area.isEmpty() && m_span.length() > 0) {
        paintAxes(painter, where);
        paintRuns(painter, where);
    }
}

void TrendChart::paintAxes(QPainter &painter, const DepthPlot &plot) const
{
    const QRectF area = plot.area;
    const double line = fontMetrics().height();
    painter.setRenderHint(QPainter::Antialiasing, false);
    for (const qint64 depth : m_axis.ticks) {
        const double y = plot.y(double(depth));
        painter.setPen(colours::divider(palette()));
        painter.drawLine(QLineF(area.left(), y, area.right(), y));
        painter.setPen(colours::muted(palette()));
        painter.drawText(QRectF(0, y - line / 2, area.left() - style::gap, line),
                         Qt::AlignRight | Qt::AlignAbsolute | Qt::AlignVCenter, QLocale().toString(depth));
    }
    const int mostTicks = std::max(2, int(area.width()) / (11 * fontMetrics().averageCharWidth()));
    for (const TimeTick &tick : timeTicks(m_span, mostTicks, DisplayTime::timeZone())) {
        const double x = plot.x(tick.at);
        const double half = fontMetrics().horizontalAdvance(tick.label) / 2.0 + 1;
        painter.drawLine(QLineF(x, area.bottom(), x, area.bottom() + style::smallGap - 1));
        if (x - half >= 0 && x + half <= width())
            painter.drawText(QRectF(x - half, area.bottom() + style::smallGap, 2 * half, line), Qt::AlignCenter,
                             tick.label);
    }
}

void TrendChart::paintRuns(QPainter &painter, const DepthPlot &plot) const
{
    const QColor colour = seriesColour(m_slot, palette());
    QColor fill = colour;
    fill.setAlphaF(0.15F);
    painter.setRenderHint(QPainter::Antialiasing);
    for (const QList<QPointF> &run : m_runs) {
        QPolygonF line;
        for (const QPointF &point : run)
            line.append({plot.x(std::min(EpochMs(point.x()), m_span.to)), plot.y(point.y())});
        QPolygonF below = line;
        below << QPointF(line.last().x(), plot.y(0)) << QPointF(line.first().x(), plot.y(0));
        painter.setPen(Qt::NoPen);
        painter.setBrush(fill);
        painter.drawPolygon(below);
        painter.setBrush(colour);
        painter.drawEllipse(line.last(), 2.5, 2.5); // a single sample has no line
        painter.setPen(QPen(colour, 2));
        painter.drawPolyline(line);
    }
}

} // namespace dlo
