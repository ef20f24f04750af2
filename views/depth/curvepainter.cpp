// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/depth/curvepainter.h"

#include "views/common/colours.h"
#include "views/depth/seriesstyle.h"

#include <QPainter>

#include <algorithm>
#include <cmath>

namespace dlo {

namespace {

constexpr double shortest = 3; //!< a single sample between two gaps would be invisible
//! A line so many times as long as it is wide goes up and down all the time: dashes are not seen in it, and there would
//! be tens of thousands of them.
constexpr double restless = 12;

double xOf(const DepthPoint &point, EpochMs origin, double pixelsPerMs)
{
    return (double(point.at - origin) + double(point.until - point.at) / 2) * pixelsPerMs;
}

//! Those of ascending rectangles that \a from to \a to touches.
template <typename List, typename Place>
auto touched(const List &list, double from, double to, Place place)
{
    const auto first = std::ranges::lower_bound(list, from, {}, [&](const auto &item) { return place(item).right(); });
    const auto last
        = std::ranges::upper_bound(first, list.end(), to, {}, [&](const auto &item) { return place(item).left(); });
    return std::ranges::subrange(first, last);
}

} // namespace

void CurvePainter::layOut(const DepthDrawing &drawing, const DepthPlot &plot, const QPalette &palette)
{
    m_ink = palette.color(QPalette::Text);
    m_redriven = colours::accent(colours::State::Info, palette);
    m_lines.clear();
    for (size_t i = 0; i < drawing.lines.size(); ++i) {
        const auto &from = drawing.lines[i];
        Line line{.pen = seriesPen(from.slot, palette)};
        QColor fill = line.pen.color();
        fill.setAlphaF(drawing.stacked ? 0.4F : 0.14F / std::sqrt(float(drawing.lines.size()))); // fills add up
        line.band = line.pen.color();
        line.band.setAlphaF(0.45F);
        line.fill = fill;
        line.zero = plot.curves().height();
        for (size_t run = 0; run < from.curve.runs.size(); ++run) {
            const auto *beneath = i > 0 ? &drawing.lines[i - 1].curve.runs[run] : nullptr;
            line.runs.push_back(drawing.stacked ? laidOutStacked(from.curve.runs[run], beneath, plot, drawing.origin)
                                                : laidOut(from.curve.runs[run], plot, drawing.origin));
        }
        m_lines.push_back(std::move(line));
    }
    const double scale = plot.pixelsPerMs();
    const auto between = [&](EpochMs from, EpochMs to, double top, double bottom) {
        return QRectF(QPointF(double(from - drawing.origin) * scale, top),
                      QPointF(double(to - drawing.origin) * scale, bottom));
    };
    m_gaps.clear();
    for (const DepthSpan &gap : drawing.gaps)
        m_gaps.push_back(between(gap.from, gap.to, 0, plot.area.height()));
    m_bars.clear();
    const double bottom = plot.area.height();
    const double perLetter = (plot.barsHeight - 4) / double(std::max<qint64>(1, drawing.largestBar));
    for (const DepthBar &bar : plot.barsHeight > 0 ? drawing.bars : std::vector<DepthBar>()) {
        const EpochMs middle = bar.from + (bar.to - bar.from) / 2;
        const auto upTo = [&](qint64 count) { // one that came along meanwhile may be higher
            return bottom - (count > 0 ? std::clamp(double(count) * perLetter, 1.0, plot.barsHeight) : 0);
        };
        m_bars.emplace_back(between(bar.from, middle, upTo(bar.arrived), bottom).adjusted(1, 0, 0, 0),
                            between(middle, bar.to, upTo(bar.redriven), bottom).adjusted(0, 0, -1, 0));
    }
}

//! The line goes through the last depth of each pixel; what was least and most there is a band behind it, so that
//! dashes can still be told apart where there is a point in every pixel.
CurvePainter::Run CurvePainter::laidOut(const std::vector<DepthPoint> &points, const DepthPlot &plot, EpochMs origin)
{
    Run run;
    const double scale = plot.pixelsPerMs();
    const double top = plot.area.top();
    for (size_t i = 0; i < points.size();) {
        const double left = double(points[i].at - origin) * scale;
        const double pixel = std::floor(xOf(points[i], origin, scale));
        DepthPoint sum = points[i];
        double x = 0;
        for (; i < points.size() && std::floor(xOf(points[i], origin, scale)) == pixel; ++i) {
            x = xOf(points[i], origin, scale);
            sum.until = points[i].until;
            sum.least = std::min(sum.least, points[i].least);
            sum.most = std::max(sum.most, points[i].most);
            sum.last = points[i].last;
        }
        run.points.append({x, plot.y(double(sum.last)) - top});
        if (sum.least == sum.most)
            continue;
        const double width = std::max(1.0, double(sum.until - origin) * scale - left);
        const double highest = plot.y(double(sum.most)) - top;
        run.bands.emplace_back(left, highest, width, std::max(1.0, plot.y(double(sum.least)) - top - highest));
    }
    measure(run);
    return run;
}

CurvePainter::Run CurvePainter::laidOutStacked(const std::vector<DepthPoint> &points,
                                               const std::vector<DepthPoint> *beneath, const DepthPlot &plot,
                                               EpochMs origin)
{
    Run run;
    const double scale = plot.pixelsPerMs();
    const double top = plot.area.top();
    for (size_t i = 0; i < points.size();) {
        const double pixel = std::floor(xOf(points[i], origin, scale));
        size_t highest = i;
        for (; i < points.size() && std::floor(xOf(points[i], origin, scale)) == pixel; ++i)
            highest = points[i].most > points[highest].most ? i : highest;
        run.points.append({xOf(points[highest], origin, scale), plot.y(double(points[highest].most)) - top});
        run.below.push_back(plot.y(beneath ? double((*beneath)[highest].most) : 0) - top);
    }
    measure(run);
    run.below.resize(size_t(run.points.size()), run.below.back());
    return run;
}

void CurvePainter::measure(Run &run)
{
    if (run.points.last().x() - run.points.first().x() < shortest)
        run.points.append({run.points.first().x() + shortest, run.points.last().y()});
    run.way.reserve(size_t(run.points.size()));
    double way = 0;
    for (qsizetype i = 0; i < run.points.size(); ++i) {
        if (i > 0)
            way += std::hypot(run.points[i].x() - run.points[i - 1].x(), run.points[i].y() - run.points[i - 1].y());
        run.way.push_back(way);
    }
}

void CurvePainter::paint(QPainter *painter, double from, double to) const
{
    const auto self = [](const QRectF &rect) { return rect; };
    QColor faint = m_ink;
    for (const QRectF &gap : touched(m_gaps, from, to, self)) {
        const QRectF part = gap & QRectF(from, gap.top(), to - from, gap.height());
        faint.setAlphaF(0.04F);
        painter->fillRect(part, faint);
        faint.setAlphaF(0.16F);
        painter->fillRect(part, QBrush(faint, Qt::BDiagPattern));
    }
    paintBars(painter, from, to);
    for (const Line &line : m_lines) {
        const auto first = std::ranges::lower_bound(line.runs, from - shortest, {},
                                                    [](const Run &run) { return run.points.last().x(); });
        for (auto run = first; run != line.runs.end() && run->points.first().x() <= to + shortest; ++run)
            paintRun(painter, line, *run, from, to);
    }
}

void CurvePainter::paintRun(QPainter *painter, const Line &line, const Run &run, double from, double to)
{
    const auto x = [](const QPointF &point) { return point.x(); };
    auto first = std::ranges::lower_bound(run.points, from - shortest, {}, x);
    auto last = std::ranges::upper_bound(first, run.points.end(), to + shortest, {}, x);
    first -= first == run.points.begin() ? 0 : 1;
    last += last == run.points.end() ? 0 : 1;
    const auto index = first - run.points.begin();
    const auto count = last - first;
    painter->setRenderHint(QPainter::Antialiasing, false);
    for (const QRectF &band : touched(run.bands, from, to, [](const QRectF &rect) { return rect; }))
        painter->fillRect(band, line.band);
    const bool isRestless = run.way.back() > restless * (run.points.last().x() - run.points.first().x());
    if (run.below.empty() && !isRestless) {
        QPolygonF area(run.points.mid(index, count));
        area << QPointF(area.last().x(), line.zero) << QPointF(first->x(), line.zero);
        painter->setPen(Qt::NoPen);
        painter->setBrush(line.fill);
        painter->drawPolygon(area);
    }
    painter->setRenderHint(QPainter::Antialiasing);
    if (!run.below.empty()) {
        QPolygonF area(run.points.mid(index, count));
        for (auto i = index + count - 1; i >= index; --i)
            area.append({run.points[i].x(), run.below[size_t(i)]});
        painter->setPen(Qt::NoPen);
        painter->setBrush(line.fill);
        painter->drawPolygon(area);
    }
    QPen pen = line.pen;
    if (isRestless)
        pen.setStyle(Qt::SolidLine);
    else if (pen.style() != Qt::SolidLine)
        pen.setDashOffset(run.way[size_t(index)] / pen.widthF());
    painter->setPen(pen);
    painter->drawPolyline(&*first, int(count));
}

//! Arrivals are full, redrives are hatched.
void CurvePainter::paintBars(QPainter *painter, double from, double to) const
{
    QColor arrived = m_ink;
    arrived.setAlphaF(0.6F);
    painter->save();
    painter->setRenderHint(QPainter::Antialiasing, false);
    const auto whole = [](const auto &pair) { return pair.first | pair.second; };
    for (const auto &[came, sent] : touched(m_bars, from, to, whole)) {
        if (came.height() > 0)
            painter->fillRect(came, arrived);
        if (sent.height() <= 0)
            continue;
        painter->setPen(QPen(m_redriven, 1));
        painter->setBrush(QBrush(m_redriven, Qt::BDiagPattern));
        painter->drawRect(sent.adjusted(0, 0, -1, 0));
    }
    painter->restore();
}

qsizetype CurvePainter::points() const
{
    qsizetype count = 0;
    for (const Line &line : m_lines) {
        for (const Run &run : line.runs)
            count += run.points.size();
    }
    return count;
}

} // namespace dlo
