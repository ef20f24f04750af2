// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/depth/depthchartview.h"

#include "views/common/plainlabel.h"
#include "views/common/style.h"
#include "views/overview/depth/depthframe.h"
#include "views/overview/depth/depthlayer.h"

#include <QChart>
#include <QGraphicsLayout>
#include <QGuiApplication>
#include <QLegend>
#include <QMouseEvent>
#include <QNativeGestureEvent>
#include <QPainter>
#include <QToolTip>

#include <algorithm>
#include <cmath>
#include <utility>

namespace dlo {

namespace {

constexpr double keySteps = 60; //!< of the pointer, across the plot
constexpr double zoomStep = 1.25;
constexpr double leastBrush = 4; //!< pixels: less is a click

} // namespace

DepthChartView::DepthChartView(QWidget *parent)
    : QChartView(new QChart, parent)
    , m_frame(new DepthFrame(chart(), this))
    , m_layer(new DepthLayer(chart()))
    , m_bands(chart())
{
    setMouseTracking(true);
    setFocusPolicy(Qt::StrongFocus);
    setRubberBand(QChartView::NoRubberBand);
    setInteractive(false); // The series need no hit tests.
    scene()->setItemIndexMethod(QGraphicsScene::NoIndex);
    setFrameShape(QFrame::NoFrame);
    // In part, Qt Charts leaves halves of labels behind that have moved.
    setViewportUpdateMode(QGraphicsView::FullViewportUpdate);
    chart()->setAnimationOptions(QChart::NoAnimation);
    chart()->setBackgroundVisible(false);
    chart()->setMargins({0, 0, 0, 0});
    chart()->layout()->setContentsMargins(0, 0, 0, 0);
    chart()->setPlotAreaBackgroundVisible(false);
    chart()->legend()->hide();
    applyLook();
}

void DepthChartView::show(const Scale &scale)
{
    m_scale = scale;
    const QSizeF size = viewport()->size();
    DepthPlot plot{.span = scale.span};
    const double height = size.height() * (scale.bars ? 0.7 : 0.9);
    plot.axis
        = DepthAxis::of(scale.largest, scale.logarithmic, std::min(9, m_frame->mostDepths({size.width(), height})));
    plot.area = m_frame->area(size, plot.axis, m_layer->rightMargin());
    plot.barsHeight = scale.bars ? std::round(plot.area.height() * 0.25) : 0;
    m_bands.clear();
    m_frame->show(plot);
    m_layer->setPlot(plot);
    m_bands.show(m_layer->drawing(), plot, QGuiApplication::palette());
    setRenderHint(QPainter::Antialiasing, !m_bands.isNoisy());
    viewport()->update();
    if (m_x)
        point(m_x); // another time, or beyond the plot
}

void DepthChartView::setTooltip(DepthTooltip tooltip)
{
    m_tooltip = std::move(tooltip);
    if (m_x)
        viewport()->update();
}

void DepthChartView::applyLook()
{
    const QPalette palette = QGuiApplication::palette();
    // Of the view, not of the chart: that does not always follow when the view grows.
    setBackgroundBrush(palette.color(QPalette::Base));
    const QFont caption = style::font(style::Text::Caption, font());
    m_frame->setLook(palette, caption);
    m_layer->setLook(palette, caption);
    show(m_scale);
}

const DepthPlot &DepthChartView::plot() const
{
    return m_layer->plot();
}

std::optional<EpochMs> DepthChartView::pointedTime() const
{
    return m_x ? std::optional(plot().at(*m_x)) : std::nullopt;
}

const DepthMark *DepthChartView::pointedMark() const
{
    return m_x ? m_layer->markAt(*m_x) : nullptr;
}

std::optional<int> DepthChartView::pointedLook() const
{
    constexpr double reach = 2; // for thin bands
    const DepthDrawing &drawing = m_layer->drawing();
    const DepthPoint *point = m_x && m_y ? depthsums::pointAt(drawing.total, plot().at(*m_x)) : nullptr;
    if (!point || point->most == 0 || *m_y < plot().y(double(point->most)) - reach || *m_y > plot().y(0) + reach)
        return std::nullopt;
    qint64 below = point->most;
    for (size_t band = drawing.stack.causes().size(); band-- > 0;) {
        const qint64 depth = drawing.depthsOf(*point).at(band);
        below -= depth;
        if (depth > 0 && (below == 0 || *m_y <= plot().y(double(below))))
            return drawing.stack.causes()[band].look;
    }
    return -1;
}

std::optional<DepthSpan> DepthChartView::brush() const
{
    if (!m_brush)
        return std::nullopt;
    const auto [from, to] = std::minmax(m_brush->anchor, m_brush->head);
    return DepthSpan{from, to};
}

void DepthChartView::dismissBrush()
{
    setBrush(std::nullopt);
    Q_EMIT brushDismissed();
}

void DepthChartView::setBrush(std::optional<DepthSpan> brush)
{
    m_brush = brush ? std::optional(Brush{brush->from, brush->to}) : std::nullopt;
    viewport()->update();
    Q_EMIT brushChanged();
}

double DepthChartView::inPlot(double x) const
{
    return std::clamp(x, plot().area.left(), std::max(plot().area.left(), plot().area.right()));
}

void DepthChartView::point(std::optional<double> x)
{
    if (x && (plot().area.isEmpty() || *x < plot().area.left() || *x > plot().area.right()))
        x.reset();
    m_x = x;
    viewport()->update();
    Q_EMIT pointedTimeChanged();
}

void DepthChartView::mousePressEvent(QMouseEvent *event)
{
    const bool moves = event->button() == Qt::MiddleButton
        || (event->button() == Qt::LeftButton && event->modifiers().testFlag(Qt::ShiftModifier));
    const double x = event->position().x();
    if (moves) {
        m_drag = Drag::Move;
        viewport()->setCursor(Qt::ClosedHandCursor);
    } else if (event->button() == Qt::LeftButton && inPlot(x) == x) {
        m_drag = Drag::Brush;
    } else {
        return QChartView::mousePressEvent(event);
    }
    m_dragX = x;
    setFocus(Qt::MouseFocusReason);
    event->accept();
}

void DepthChartView::mouseMoveEvent(QMouseEvent *event)
{
    const double x = event->position().x();
    if (m_drag == Drag::Move && plot().pixelsPerMs() > 0) {
        const double by = std::exchange(m_dragX, x) - x;
        Q_EMIT moveRequested(EpochMs(std::llround(by / plot().pixelsPerMs())));
    } else if (m_drag == Drag::Brush && (m_brush || std::abs(x - m_dragX) >= leastBrush)) {
        m_brush = Brush{plot().at(m_dragX), plot().at(inPlot(x))};
        Q_EMIT brushChanged();
    }
    m_y = event->position().y();
    point(x);
    event->accept();
}

void DepthChartView::mouseReleaseEvent(QMouseEvent *event)
{
    const auto drag = std::exchange(m_drag, Drag::None);
    viewport()->unsetCursor();
    if (drag == Drag::Brush && std::abs(event->position().x() - m_dragX) >= leastBrush)
        Q_EMIT brushDragged();
    else if (drag == Drag::Brush && m_brush)
        dismissBrush();
    if (drag == Drag::None)
        return QChartView::mouseReleaseEvent(event);
    event->accept();
}

void DepthChartView::leaveEvent(QEvent *event)
{
    QChartView::leaveEvent(event);
    point(std::nullopt);
}

void DepthChartView::wheelEvent(QWheelEvent *event)
{
    const QPoint turned = event->angleDelta();
    event->accept();
    if (plot().pixelsPerMs() <= 0)
        return;
    const bool sideways = std::abs(turned.x()) > std::abs(turned.y());
    if (sideways || event->modifiers().testFlag(Qt::ShiftModifier)) {
        const double pixels = sideways ? turned.x() : turned.y();
        Q_EMIT moveRequested(EpochMs(std::llround(-pixels / 2 / plot().pixelsPerMs())));
    } else if (turned.y() != 0) {
        const double x = inPlot(event->position().x());
        Q_EMIT zoomRequested(std::pow(zoomStep, -turned.y() / 120.0), plot().at(x));
    }
}

bool DepthChartView::viewportEvent(QEvent *event)
{
    if (event->type() == QEvent::ToolTip) {
        const auto *help = static_cast<QHelpEvent *>(event);
        const QString text = m_layer->toolTipAt(help->pos());
        QToolTip::showText(help->globalPos(), text.isEmpty() ? text : PlainLabel::literalToolTip(text), viewport());
        return true;
    }
    if (event->type() == QEvent::NativeGesture) {
        const auto *gesture = static_cast<QNativeGestureEvent *>(event);
        if (gesture->gestureType() == Qt::ZoomNativeGesture) {
            Q_EMIT zoomRequested(1 / std::clamp(1 + gesture->value(), 0.5, 2.0),
                                 plot().at(inPlot(gesture->position().x())));
            return true;
        }
    }
    return QChartView::viewportEvent(event);
}

void DepthChartView::zoom(double factor)
{
    const QRectF area = plot().area;
    Q_EMIT zoomRequested(factor, plot().at(m_x.value_or(area.center().x())));
}

//! Moves what is pointed at, and with it the end of the selection.
void DepthChartView::step(double by, bool selects)
{
    const QRectF area = plot().area;
    const double before = m_x.value_or(by < 0 ? area.right() : area.left());
    const double after = inPlot(before + by);
    if (selects) {
        const auto anchor = m_brush ? m_brush->anchor : plot().at(before);
        m_brush = Brush{anchor, plot().at(after)};
        Q_EMIT brushChanged();
    }
    m_y.reset();
    point(after);
    Q_EMIT steppedByKey();
}

bool DepthChartView::moveByKey(const QKeyEvent &event)
{
    const bool control = event.modifiers().testFlag(Qt::ControlModifier);
    const EpochMs span = plot().span.length();
    switch (event.key()) {
    case Qt::Key_Left:
    case Qt::Key_Right: {
        const int way = event.key() == Qt::Key_Left ? -1 : 1;
        if (control)
            Q_EMIT moveRequested(way * span / 10);
        else
            step(way * plot().area.width() / keySteps, event.modifiers().testFlag(Qt::ShiftModifier));
        return true;
    }
    case Qt::Key_PageUp:
        Q_EMIT moveRequested(-span * 4 / 5);
        return true;
    case Qt::Key_PageDown:
        Q_EMIT moveRequested(span * 4 / 5);
        return true;
    case Qt::Key_End:
        Q_EMIT nowRequested();
        return true;
    default:
        return false;
    }
}

void DepthChartView::keyPressEvent(QKeyEvent *event)
{
    if (plot().area.isEmpty())
        return QChartView::keyPressEvent(event);
    if (moveByKey(*event))
        return event->accept();
    const bool plain = !event->modifiers().testAnyFlags(Qt::ControlModifier | Qt::AltModifier | Qt::MetaModifier);
    if (plain && (event->key() == Qt::Key_Plus || event->key() == Qt::Key_Equal))
        return zoom(1 / zoomStep);
    if (plain && event->key() == Qt::Key_Minus)
        return zoom(zoomStep);
    if (m_brush && (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)) {
        Q_EMIT brushActivated();
        return;
    }
    if (event->key() == Qt::Key_Escape && (m_brush || m_x)) {
        if (m_brush)
            dismissBrush();
        else
            point(std::nullopt);
        return;
    }
    QChartView::keyPressEvent(event);
}

void DepthChartView::resizeEvent(QResizeEvent *event)
{
    QChartView::resizeEvent(event);
    show(m_scale);
}

void DepthChartView::drawForeground(QPainter *painter, const QRectF &rect)
{
    QChartView::drawForeground(painter, rect);
    const QRectF area = plot().area;
    painter->save();
    if (const auto selected = brush()) {
        const QRectF part = plot().rect(*selected);
        QColor tone = colours::primary(palette());
        painter->setPen(QPen(tone, 1));
        tone.setAlphaF(0.2F);
        if (part.isValid()) {
            painter->setBrush(tone);
            painter->drawRect(part);
        }
    }
    if (m_x) {
        painter->setPen(QPen(palette().color(QPalette::Text), 1, Qt::DotLine));
        painter->drawLine(QPointF(*m_x, area.top()), QPointF(*m_x, area.bottom()));
        painter->setFont(font());
        m_tooltip.paint(*painter, QGuiApplication::palette(), area, *m_x);
    }
    painter->restore();
}

} // namespace dlo
