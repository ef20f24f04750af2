// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/depth/depthlayer.h"

#include "views/common/colours.h"
#include "views/common/visibletext.h"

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

} // namespace

DepthLayer::DepthLayer(QGraphicsItem *parent)
    : QGraphicsItem(parent)
{
    setZValue(100); // above the grid
    setAcceptedMouseButtons(Qt::NoButton);
}

void DepthLayer::setDrawing(std::shared_ptr<const DepthDrawing> drawing)
{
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

QRectF DepthLayer::boundingRect() const
{
    return m_plot.area.adjusted(0, -2 * markSize, 0, 0);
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
    if (m_drawing->stacked && m_drawing->lines.size() > 1)
        return; // it is one of a single queue
    const QRectF area = m_plot.curves();
    const QFontMetricsF metrics(m_font);
    const QColor tone = colours::accent(colours::State::Error, m_palette);
    for (const DepthThreshold &threshold : m_drawing->thresholds) {
        const bool above = threshold.depth > m_plot.axis.largest;
        const double y = above ? area.top() : m_plot.y(double(threshold.depth));
        painter->setPen(QPen(tone, 1, Qt::DashDotLine));
        if (!above)
            painter->drawLine(QPointF(area.left(), y), QPointF(area.right(), y));
        const QString limit = QLocale().toString(threshold.depth);
        const QString text = metrics.elidedText(visible(threshold.text) + u' ' + (above ? u'↑' + limit : limit),
                                                Qt::ElideMiddle, area.width() / 2);
        const double baseline
            = y - metrics.height() < area.top() ? y + metrics.ascent() + 2 : y - metrics.descent() - 1;
        painter->setPen(m_palette.color(QPalette::Text));
        painter->drawText(QPointF(area.right() - metrics.horizontalAdvance(text) - 4, baseline), text);
    }
}

//! A run is a triangle that points down, an alert a diamond.
void DepthLayer::paintMarks(QPainter *painter) const
{
    painter->setRenderHint(QPainter::Antialiasing);
    for (const DepthMark &mark : m_drawing->marks) {
        if (!m_plot.span.contains(mark.at))
            continue;
        const bool run = mark.kind == DepthMark::Kind::Run;
        const QColor tone = colours::accent(run ? colours::State::Success : colours::State::Error, m_palette);
        const double x = m_plot.x(mark.at);
        const double y = m_plot.area.top();
        painter->setPen(QPen(tone, 1, Qt::DotLine));
        painter->drawLine(QPointF(x, y), QPointF(x, m_plot.area.bottom()));
        painter->setPen(Qt::NoPen);
        painter->setBrush(tone);
        QPolygonF head{{x - markSize, y - markSize}, {x + markSize, y - markSize}, {x, y + markSize}};
        if (!run)
            head = QPolygonF{{x, y - markSize}, {x + markSize, y}, {x, y + markSize}, {x - markSize, y}};
        painter->drawPolygon(head);
    }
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
