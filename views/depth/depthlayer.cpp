// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/depth/depthlayer.h"

#include "views/common/colours.h"
#include "views/text/visibletext.h"

#include <QCoreApplication>
#include <QFontMetricsF>
#include <QLocale>
#include <QPainter>

#include <algorithm>
#include <cmath>
#include <utility>

namespace dlo {

namespace {

constexpr double reach = 6; //!< of a mark, in pixels to each side
constexpr double markSize = 5;
constexpr double labelPadding = 6;
constexpr qsizetype mostLaneRows = 2;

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

void DepthLayer::setDrawing(std::shared_ptr<const DepthDrawing> drawing)
{
    prepareGeometryChange();
    m_drawing = drawing;
    m_tiles.setDrawing(std::move(drawing));
    update();
}

void DepthLayer::setPlot(const DepthPlot &plot)
{
    if (plot.area != m_plot.area)
        prepareGeometryChange();
    m_plot = plot;
    update();
}

void DepthLayer::setLook(const QPalette &palette, const QFont &font)
{
    prepareGeometryChange();
    m_palette = palette;
    m_font = font;
    m_tiles.setPalette(palette);
    update();
}

const DepthMark *DepthLayer::markAt(double x) const
{
    if (!m_drawing)
        return nullptr;
    const DepthMark *nearest = nullptr;
    for (const DepthMark &mark : m_drawing->marks) {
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

//! Highest first. None in a stack, because a threshold applies to a single queue.
QList<DepthThreshold> DepthLayer::thresholds() const
{
    if (!m_drawing || (m_drawing->stacked && m_drawing->lines.size() > 1))
        return {};
    QList<DepthThreshold> sorted = m_drawing->thresholds;
    std::ranges::stable_sort(sorted, std::ranges::greater(), &DepthThreshold::depth);
    return sorted;
}

double DepthLayer::laneHeight() const
{
    return m_drawing
        ? double(std::min(m_drawing->marks.size(), mostLaneRows)) * std::ceil(QFontMetricsF(m_font).height())
        : 0;
}

double DepthLayer::labelsWidth() const
{
    const auto all = thresholds();
    return all.isEmpty()
        ? 0
        : QFontMetricsF(m_font).horizontalAdvance(thresholdText(all.first().depth, true)) + 2 * labelPadding;
}

QList<DepthLayer::ThresholdLabel> DepthLayer::thresholdLabels() const
{
    const QFontMetricsF metrics(m_font);
    const QRectF area = m_plot.curves();
    QList<ThresholdLabel> labels;
    for (const DepthThreshold &threshold : thresholds()) {
        const bool above = threshold.depth > m_plot.axis.largest;
        const QString text = thresholdText(threshold.depth, above);
        double top = (above ? area.top() : m_plot.y(double(threshold.depth))) - metrics.height() / 2;
        if (!labels.isEmpty())
            top = std::max(top, labels.last().rect.bottom());
        if (labels.isEmpty() || (labels.last().text != text && top + metrics.height() / 2 <= area.bottom() + 1))
            labels.append(
                {.rect = {area.right() + labelPadding, top, metrics.horizontalAdvance(text), metrics.height()},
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
    const auto isPointedAt = [&](const DepthSpan &gap) { return gap.contains(m_plot.at(point.x())); };
    if (m_drawing && m_plot.area.contains(point) && std::ranges::any_of(m_drawing->gaps, isPointedAt))
        return QCoreApplication::translate("dlo::DepthLayer",
                                           "No data: the connection was closed, or the broker did not respond.");
    return {};
}

QRectF DepthLayer::boundingRect() const
{
    const double overhang = std::max(2 * markSize, QFontMetricsF(m_font).height() / 2);
    return m_plot.area.adjusted(0, -overhang - laneHeight(), std::max(markSize, labelsWidth()), overhang);
}

void DepthLayer::paint(QPainter *painter, const QStyleOptionGraphicsItem * /*option*/, QWidget * /*widget*/)
{
    if (!m_drawing)
        return;
    m_tiles.paint(painter, m_plot, m_sharp);
    painter->save();
    painter->setFont(m_font);
    if (m_plot.barsHeight > 0)
        paintBarsLegend(painter);
    paintThresholds(painter);
    paintMarks(painter);
    painter->restore();
}

void DepthLayer::paintThresholds(QPainter *painter) const
{
    const QRectF area = m_plot.curves();
    painter->setPen(QPen(colours::accent(colours::State::Error, m_palette), 1, Qt::DashDotLine));
    for (const DepthThreshold &threshold : thresholds()) {
        const double y = m_plot.y(double(threshold.depth));
        if (threshold.depth <= m_plot.axis.largest)
            painter->drawLine(QPointF(area.left(), y), QPointF(area.right() + labelPadding / 2, y));
    }
    painter->setPen(m_palette.color(QPalette::Text));
    for (const ThresholdLabel &label : thresholdLabels())
        painter->drawText(label.rect, Qt::AlignVCenter | Qt::TextDontClip, label.text);
}

void DepthLayer::paintMarks(QPainter *painter) const
{
    painter->setRenderHint(QPainter::Antialiasing);
    for (const DepthMark &mark : m_drawing->marks) {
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
    for (const MarkLabel &label : markLabels()) {
        painter->setPen(colourOf(label.kind, m_palette));
        painter->drawLine(QPointF(label.x, label.rect.top() + 2), QPointF(label.x, label.rect.bottom()));
        painter->drawText(label.rect, Qt::AlignCenter | Qt::TextDontClip, label.text);
    }
}

QList<DepthLayer::MarkLabel> DepthLayer::markLabels() const
{
    const QFontMetricsF metrics(m_font);
    const QRectF area = m_plot.curves();
    auto marks = m_drawing ? m_drawing->marks : QList<DepthMark>();
    marks.removeIf([this](const DepthMark &mark) { return !m_plot.span.contains(mark.at); });
    std::ranges::stable_sort(marks, std::ranges::greater(), &DepthMark::at);
    QList<MarkLabel> labels;
    for (const DepthMark &mark : std::as_const(marks)) {
        const QString text = metrics.elidedText(visible(mark.text), Qt::ElideRight, area.width() * 0.4);
        const double x = m_plot.x(mark.at);
        const double row = std::ceil(metrics.height());
        QRectF rect(x, area.top() - markSize - row, metrics.horizontalAdvance(text) + 2 * labelPadding, row);
        if (x - rect.width() >= area.left())
            rect.moveRight(x);
        while (std::ranges::any_of(labels, [&rect](const MarkLabel &other) { return other.rect.intersects(rect); }))
            rect.translate(0, -row);
        if (rect.top() >= area.top() - markSize - laneHeight())
            labels.append({rect, text, mark.kind, x});
    }
    return labels;
}

void DepthLayer::paintBarsLegend(QPainter *painter) const
{
    const QRectF area = m_plot.area;
    const double top = area.bottom() - m_plot.barsHeight;
    QColor line = m_palette.color(QPalette::Text);
    line.setAlphaF(0.35F);
    painter->setPen(line);
    painter->drawLine(QPointF(area.left(), top), QPointF(area.right(), top));
    const QString text
        = QCoreApplication::translate("dlo::DepthLayer", "Arrived (solid), redriven (hatched) · peak: %1")
              .arg(QLocale().toString(m_drawing->largestBar));
    const QFontMetricsF metrics(m_font);
    const QString shown = metrics.elidedText(text, Qt::ElideRight, area.width() - 8);
    const QPointF at(area.left() + 4, top + metrics.ascent() + 2);
    painter->setPen(Qt::NoPen);
    QColor behind = m_palette.color(QPalette::Base);
    behind.setAlphaF(0.7F);
    painter->setBrush(behind);
    painter->drawRect(QRectF(at.x() - 2, top + 1, metrics.horizontalAdvance(shown) + 4, metrics.height() + 1));
    painter->setPen(colours::muted(m_palette));
    painter->drawText(at, shown);
}

} // namespace dlo
