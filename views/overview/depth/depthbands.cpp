// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/depth/depthbands.h"

#include "monitoring/depth/causecolours.h"
#include "views/common/colours.h"

#include <QAreaSeries>
#include <QChart>
#include <QLineSeries>

#include <algorithm>
#include <limits>
#include <numeric>
#include <ranges>

namespace dlo {

namespace {

constexpr double edgeTolerance = 0.4; //!< in pixels
constexpr double minRunWidth = 3; //!< so that a single sample is visible
constexpr double maxSmoothTravel = 20'000; //!< pixels up and down, of all edges
constexpr double noisyColumnWidth = 3; //!< filling time grows with the square of the spikes that cross a row of pixels

//! Drops the points that lie within edgeTolerance of a straight line.
QList<QPointF> simplifiedEdge(const QList<QPointF> &edge)
{
    constexpr double unlimited = std::numeric_limits<double>::infinity();
    QList<QPointF> result = edge.mid(0, 1);
    double minSlope = -unlimited;
    double maxSlope = unlimited;
    for (qsizetype i = 1; i < edge.size(); ++i) {
        const auto slope = [&](double offset) {
            return (edge[i].y() + offset - result.last().y()) / std::max(edge[i].x() - result.last().x(), 1e-6);
        };
        if (slope(0) < minSlope || slope(0) > maxSlope) {
            result.append(edge[i - 1]);
            minSlope = -unlimited;
            maxSlope = unlimited;
        }
        minSlope = std::max(minSlope, slope(-edgeTolerance));
        maxSlope = std::min(maxSlope, slope(edgeTolerance));
    }
    if (edge.size() > 1)
        result.append(edge.last());
    return result;
}

double verticalTravel(const QList<QPointF> &edge)
{
    double travel = 0;
    for (qsizetype i = 1; i < edge.size(); ++i)
        travel += std::abs(edge[i].y() - edge[i - 1].y());
    return travel;
}

/*! The upper edge of \a band in pixels. It lies at zero in gaps, and where the band is empty. Of the points in one
    \a column of time, the highest is drawn. */
QList<QPointF> bandEdge(const DepthDrawing &drawing, const DepthPlot &plot, size_t band, EpochMs column)
{
    QList<QPointF> edge;
    const auto add = [&](double x, qint64 depth) {
        edge.append({edge.isEmpty() ? x : std::max(x, edge.last().x()), plot.y(double(depth))});
    };
    for (size_t run = 0; run < drawing.depths.size(); ++run) {
        const auto &points = drawing.total.runs[run];
        const auto &depths = drawing.depths[run];
        if (points.back().until < plot.span.from || points.front().at > plot.span.to)
            continue;
        const auto top = [&](size_t i) {
            const auto isEmpty = [&](size_t at) { return at >= depths.size() || depths[at][band - 1] == 0; };
            if (band > 0 && isEmpty(i - 1) && isEmpty(i) && isEmpty(i + 1))
                return qint64(0);
            return points[i].most - std::reduce(depths[i].begin() + band, depths[i].end());
        };
        const auto after = [&](EpochMs time) {
            return size_t(std::ranges::upper_bound(points, time, {}, &DepthPoint::at) - points.begin());
        };
        const size_t first = std::max<size_t>(after(plot.span.from), 1) - 1;
        const size_t last = std::min(after(plot.span.to), points.size() - 1);
        const double right = plot.x(points[last].until);
        const double left = std::min(plot.x(points[first].at), std::min(right, plot.area.right()) - minRunWidth);
        add(left, 0);
        add(left, top(first));
        for (size_t i = first; i <= last; ++i) {
            if (plot.x(points[i].until) - plot.x(points[i].at) > 2)
                add(plot.x(points[i].at), top(i));
            qint64 highest = top(i);
            while (i + 1 < last && points[i + 1].until / column == points[i].until / column)
                highest = std::max(highest, top(++i));
            add(plot.x(points[i].until), highest);
        }
        add(right, 0);
    }
    return simplifiedEdge(edge);
}

} // namespace

QColor bandColour(int look, const QPalette &palette)
{
    using Table = std::array<QRgb, causecolours::count + 1>;
    static constexpr Table onLight{0x8e939c, 0x196bd5, 0xc88617, 0x5e1c8c, 0x379bdc, 0x5f3c00, 0x824f90, 0x284549};
    static constexpr Table onDark{0x70777e, 0x348df8, 0xe7a129, 0xcac1ff, 0xd8e8ea, 0x86642a, 0xece8a3, 0x218ab5};
    return {(colours::isDark(palette) ? onDark : onLight).at(look < 0 ? 0 : size_t(look % causecolours::count) + 1)};
}

//! A gradient, because a pattern would let the band behind it show through.
QBrush bandBrush(int look, const QPalette &palette)
{
    const QColor colour = bandColour(look, palette);
    const int repeat = look / causecolours::count;
    if (repeat == 0)
        return colour;
    constexpr std::array<QPointF, 4> directions{{{3, 3}, {3, -3}, {4, 0}, {0, 4}}};
    QLinearGradient stripes({}, directions.at(size_t(repeat - 1) % directions.size()));
    const QColor base = palette.color(QPalette::Base);
    stripes.setStops({{0, colour}, {0.69, colour}, {0.7, base}, {1, base}});
    stripes.setSpread(QGradient::RepeatSpread);
    return stripes;
}

DepthBands::DepthBands(QChart *chart)
{
    for (QAreaSeries *&series : m_series | std::views::reverse) {
        series = new QAreaSeries(chart);
        series->setUpperSeries(new QLineSeries(series));
        chart->addSeries(series);
        series->setPen(Qt::NoPen);
        for (QAbstractAxis *axis : chart->axes())
            series->attachAxis(axis);
    }
}

void DepthBands::clear()
{
    for (const QAreaSeries *series : m_series)
        series->upperSeries()->replace(QList<QPointF>());
}

void DepthBands::show(const DepthDrawing &drawing, const DepthPlot &plot, const QPalette &palette)
{
    const auto &causes = drawing.stack.causes();
    const bool hasSpikes
        = plot.pixelsPerMs() > 0 && verticalTravel(bandEdge(drawing, plot, causes.size(), 1)) > maxSmoothTravel;
    const EpochMs column = hasSpikes ? EpochMs(noisyColumnWidth / plot.pixelsPerMs()) + 1 : 1;
    double travel = 0;
    for (size_t band = 0; band < m_series.size(); ++band) {
        const bool isUsed = band <= causes.size() && plot.pixelsPerMs() > 0;
        QList<QPointF> points = isUsed ? bandEdge(drawing, plot, band, column) : QList<QPointF>();
        m_series[band]->setVisible(!points.isEmpty());
        if (points.isEmpty())
            continue;
        travel += verticalTravel(points);
        for (QPointF &point : points)
            point = {double(plot.at(point.x())), (plot.area.bottom() - point.y()) / plot.area.height()};
        m_series[band]->setBrush(bandBrush(band == 0 ? -1 : causes[band - 1].look, palette));
        m_series[band]->upperSeries()->replace(points);
    }
    m_noisy = hasSpikes || travel > maxSmoothTravel;
}

} // namespace dlo
