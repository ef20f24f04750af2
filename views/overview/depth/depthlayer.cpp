// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/depth/depthlayer.h"

#include "views/common/colours.h"
#include "views/overview/depth/depthbands.h"
#include "views/overview/depth/depthtexts.h"
#include "views/common/text/visibletext.h"

#include <QCoreApplication>
#include <QFontMetricsF>
#include <QLocale>
#include <QPainter>

#include <algorithm>
#include <cmath>
#include <numeric>
#include <ranges>

namespace dlo {

namespace {

constexpr double reach = 6; //!< of a mark, in pixels to each side
constexpr double markSize = 5;
constexpr double labelPadding = 6;
constexpr double currentDepthWidth = 10;
constexpr double minLabelledWidth = 12; //!< of a stretch

QString thresholdText(qint64 depth, bool aboveAxis)
{
    const QString text = QCoreApplication::translate("dlo::DepthLayer", "Alert > %1").arg(QLocale().toString(depth));
    return aboveAxis ? text + QStringLiteral(" ↑") : text;
}

//! The kinds differ in shape as well as in colour.
QPolygonF markHead(DepthMark::Kind kind)
{
    switch (kind) {
    case DepthMark::Kind::Run:
        return {{-markSize, -markSize}, {markSize, -markSize}, {0, markSize}};
    case DepthMark::Kind::RunFailedAgain:
        return {{-markSize, markSize}, {markSize, markSize}, {0, -markSize}};
    case DepthMark::Kind::Alert:
        break;
    }
    return {{0, -markSize}, {markSize, 0}, {0, markSize}, {-markSize, 0}};
}

} // namespace

DepthLayer::DepthLayer(QGraphicsItem *parent)
    : QGraphicsItem(parent)
{
    setZValue(100); // above the grid
    setAcceptedMouseButtons(Qt::NoButton);
}

void DepthLayer::setAnnotations(const QList<DepthMark> &marks, const QList<DepthThreshold> &thresholds)
{
    prepareGeometryChange();
    m_marks = marks;
    m_thresholds = thresholds;
    std::ranges::stable_sort(m_marks, std::ranges::greater(), &DepthMark::at);
    std::ranges::stable_sort(m_thresholds, std::ranges::greater(), &DepthThreshold::depth);
}

void DepthLayer::setPlot(const DepthPlot &plot)
{
    prepareGeometryChange();
    m_plot = plot;
}

void DepthLayer::setLook(const QPalette &palette, const QFont &font)
{
    prepareGeometryChange();
    m_palette = palette;
    m_font = font;
}

qint64 DepthLayer::largest(const DepthSpan &span) const
{
    const qint64 depth = depthsums::largest(m_drawing->total, span);
    for (const DepthThreshold &threshold : m_thresholds) {
        if (threshold.depth / 3 <= depth) // One far above would flatten the curve.
            return std::max(depth, threshold.depth);
    }
    return depth;
}

const DepthMark *DepthLayer::markAt(double x) const
{
    const DepthMark *nearest = nullptr;
    for (const DepthMark &mark : m_marks) {
        const auto away = [&](const DepthMark &other) { return std::abs(m_plot.x(other.at) - x); };
        if (m_plot.span.contains(mark.at) && away(mark) <= reach && (!nearest || away(mark) < away(*nearest)))
            nearest = &mark;
    }
    return nearest;
}

//! A run is never green: the chart does not know that its messages stayed fixed.
QColor DepthLayer::colourOf(DepthMark::Kind kind, const QPalette &palette)
{
    return colours::accent(kind == DepthMark::Kind::Run ? colours::State::Info : colours::State::Error, palette);
}

double DepthLayer::rightMargin() const
{
    if (m_thresholds.isEmpty())
        return currentDepthWidth;
    const QString widest = thresholdText(m_thresholds.first().depth, true);
    return currentDepthWidth + labelPadding + QFontMetricsF(m_font).horizontalAdvance(widest);
}

QList<DepthLayer::ThresholdLabel> DepthLayer::thresholdLabels() const
{
    const QFontMetricsF metrics(m_font);
    const QRectF area = m_plot.curves();
    QList<ThresholdLabel> labels;
    for (const DepthThreshold &threshold : m_thresholds) {
        const bool above = threshold.depth > m_plot.axis.largest;
        const QString text = thresholdText(threshold.depth, above);
        double top = (above ? area.top() : m_plot.y(double(threshold.depth))) - metrics.height() / 2;
        if (!labels.isEmpty())
            top = std::max(top, labels.last().rect.bottom());
        if (labels.isEmpty() || (labels.last().text != text && top + metrics.height() / 2 <= area.bottom() + 1))
            labels.append({.rect = {area.right() + currentDepthWidth + labelPadding, top,
                                    metrics.horizontalAdvance(text), metrics.height()},
                           .text = text});
        labels.last().rules.append(visible(threshold.text));
    }
    return labels;
}

QString DepthLayer::toolTipAt(const QPointF &point) const
{
    for (const ThresholdLabel &label : thresholdLabels()) {
        if (label.rect.contains(point))
            return label.rules.join(QStringLiteral(", "));
    }
    return {};
}

QRectF DepthLayer::boundingRect() const
{
    const double overhang = markSize + QFontMetricsF(m_font).height();
    return m_plot.area.adjusted(-markSize, -overhang, rightMargin(), overhang);
}

void DepthLayer::paint(QPainter *painter, const QStyleOptionGraphicsItem * /*option*/, QWidget * /*widget*/)
{
    if (m_plot.area.isEmpty())
        return;
    painter->save();
    painter->setFont(m_font);
    painter->setRenderHint(QPainter::Antialiasing, false);
    paintStretches(painter);
    if (m_plot.barsHeight > 0)
        paintBars(painter);
    paintCurrentDepth(painter);
    paintThresholds(painter);
    painter->setRenderHint(QPainter::Antialiasing);
    paintMarks(painter);
    paintOnsets(painter);
    painter->restore();
}

//! A gap is hatched. A stretch that was filled in afterwards has a dashed line above it, so that colours stay true.
void DepthLayer::paintStretches(QPainter *painter) const
{
    painter->setPen(QPen(colours::muted(m_palette), 1, Qt::DashLine));
    for (const DepthStretch &stretch : m_drawing->stretches) {
        const QRectF rect = m_plot.rect(stretch.span);
        if (rect.width() < 0.5)
            continue;
        if (stretch.origin)
            painter->drawLine(QLineF(rect.topLeft(), rect.topRight()).translated(0, 1 - markSize));
        else
            painter->fillRect(rect, QBrush(colours::hairline(m_palette), Qt::BDiagPattern));
    }
}

//! A column to the right of the plot, because the latest change may be much less than a pixel old.
void DepthLayer::paintCurrentDepth(QPainter *painter) const
{
    const DepthPoint *point = depthsums::pointAt(m_drawing->total, m_plot.span.to);
    if (!point || point != &m_drawing->total.runs.back().back())
        return;
    const auto &causes = m_drawing->stack.causes();
    qint64 top = point->most;
    const auto fill = [&](int look) {
        const QRectF column(QPointF(m_plot.area.right(), m_plot.y(double(top))),
                            QPointF(m_plot.area.right() + currentDepthWidth, m_plot.y(0)));
        painter->fillRect(column, bandBrush(look, m_palette));
    };
    for (size_t i = causes.size(); i-- > 0;) {
        fill(causes[i].look);
        top -= m_drawing->depths.back().back()[i];
    }
    fill(-1);
}

//! A dot shows where each cause began, even if its band is too thin to see.
void DepthLayer::paintOnsets(QPainter *painter) const
{
    painter->setPen(QPen(m_palette.base(), 1.5));
    const auto &causes = m_drawing->stack.causes();
    for (size_t i = 0; i < causes.size(); ++i) {
        const DepthPoint *point = depthsums::pointAt(m_drawing->total, causes[i].began());
        if (!point || !m_plot.span.contains(causes[i].began()))
            continue;
        const auto &depths = m_drawing->depthsOf(*point);
        const qint64 below = point->most - std::reduce(depths.begin() + i, depths.end());
        painter->setBrush(bandColour(causes[i].look, m_palette));
        painter->drawEllipse(QPointF(m_plot.x(causes[i].began()), m_plot.y(double(below))), 4, 4);
    }
}

void DepthLayer::paintThresholds(QPainter *painter) const
{
    const QRectF area = m_plot.curves();
    painter->setPen(QPen(colours::accent(colours::State::Error, m_palette), 1, Qt::DashDotLine));
    for (const DepthThreshold &threshold : m_thresholds) {
        const double y = m_plot.y(double(threshold.depth));
        if (threshold.depth <= m_plot.axis.largest)
            painter->drawLine(QPointF(area.left(), y), QPointF(area.right() + currentDepthWidth, y));
    }
    painter->setPen(m_palette.color(QPalette::Text));
    for (const ThresholdLabel &label : thresholdLabels())
        painter->drawText(label.rect, Qt::AlignVCenter | Qt::TextDontClip, label.text);
}

void DepthLayer::paintMarks(QPainter *painter) const
{
    for (const DepthMark &mark : m_marks) {
        if (!m_plot.span.contains(mark.at))
            continue;
        const QColor tone = colourOf(mark.kind, m_palette);
        const double x = m_plot.x(mark.at);
        const double y = m_plot.area.top();
        painter->setPen(QPen(tone, 1, Qt::DotLine));
        painter->drawLine(QPointF(x, y), QPointF(x, m_plot.area.bottom()));
        painter->setPen(Qt::NoPen);
        painter->setBrush(tone);
        painter->drawPolygon(markHead(mark.kind).translated(x, y));
    }
    for (const Label &label : labels()) {
        painter->fillRect(label.rect.adjusted(2, 0, -2, 0), m_palette.base());
        painter->setPen(label.colour);
        painter->drawText(label.rect, Qt::AlignCenter | Qt::TextDontClip, label.text);
    }
}

QList<DepthLayer::Label> DepthLayer::labels() const
{
    const QFontMetricsF metrics(m_font);
    const QRectF &area = m_plot.area;
    const double row = std::ceil(metrics.height());
    QList<Label> result;
    const auto place = [&](const QString &text, const QColor &colour, double x, bool endsAtX) {
        const double width = metrics.horizontalAdvance(text) + 2 * labelPadding;
        x = std::max(area.left() - labelPadding,
                     std::min(endsAtX && x - width >= area.left() ? x - width : x, area.right() - width));
        for (const double top : {-markSize - row, markSize, markSize + row}) {
            const QRectF rect(x, area.top() + top, width, row);
            const qint64 depth
                = depthsums::largest(m_drawing->total, {m_plot.at(rect.left()), m_plot.at(rect.right())});
            const bool hidesCurve = top > 0 && m_plot.y(double(depth)) < rect.bottom();
            if (!hidesCurve
                && std::ranges::none_of(result, [&rect](const Label &other) { return other.rect.intersects(rect); }))
                return result.append({rect, text, colour});
        }
    };
    for (const auto origin : {std::optional(DepthOrigin::Stale), {DepthOrigin::Rebuilt}, {DepthOrigin::Broker}, {}}) {
        QRectF chosen; // The latest stretch, unless an earlier one is much wider.
        for (const DepthStretch &stretch : m_drawing->stretches) {
            if (const QRectF rect = m_plot.rect(stretch.span);
                stretch.origin == origin && rect.width() > chosen.width() / 3)
                chosen = rect;
        }
        if (chosen.width() >= minLabelledWidth)
            place(depthtexts::origin(origin), colours::muted(m_palette), chosen.left() - labelPadding, false);
    }
    const auto isShown = [this](const DepthMark &mark) { return m_plot.span.contains(mark.at); };
    for (const DepthMark &mark : m_marks | std::views::filter(isShown) | std::views::take(4))
        place(metrics.elidedText(visible(mark.text), Qt::ElideRight, area.width() * 0.4),
              mark.kind == DepthMark::Kind::Run ? colours::primary(m_palette) : colours::problem(m_palette),
              m_plot.x(mark.at), true);
    return result;
}

void DepthLayer::paintBars(QPainter *painter) const
{
    const QRectF lane = m_plot.area.adjusted(0, m_plot.curves().height() + 1, 0, 0);
    painter->fillRect(lane.adjusted(0, 0, 1, 1), m_palette.base()); // The area series reach down to here.
    auto bars = m_drawing->bars | std::views::filter([this](const DepthBar &bar) {
                    return bar.to > m_plot.span.from && bar.from < m_plot.span.to;
                });
    qint64 peak = 0;
    for (const DepthBar &bar : bars)
        peak = std::max({peak, bar.arrived, bar.redriven});
    const double room = lane.height() - QFontMetricsF(m_font).height();
    const auto draw = [&](const DepthSpan &span, qint64 count, const QBrush &brush) {
        QRectF rect = m_plot.rect(span);
        if (count <= 0 || rect.width() < 2)
            return;
        rect.setTop(lane.bottom() - std::max(1.0, room * double(count) / double(peak)));
        painter->setPen(brush.color());
        painter->setBrush(brush);
        painter->drawRect(rect.adjusted(0, 0, -2, 0));
    };
    for (const DepthBar &bar : bars) {
        const EpochMs middle = std::midpoint(bar.from, bar.to);
        draw({bar.from, middle}, bar.arrived, colours::muted(m_palette));
        draw({middle, bar.to}, bar.redriven, {colours::primary(m_palette), Qt::BDiagPattern});
    }
    painter->setPen(colours::muted(m_palette));
    painter->drawText(lane, Qt::AlignLeft | Qt::AlignTop,
                      QCoreApplication::translate("dlo::DepthLayer", "Arrived (solid), redriven (hatched) · peak: %1")
                          .arg(QLocale().toString(peak)));
}

} // namespace dlo
