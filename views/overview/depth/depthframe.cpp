// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/depth/depthframe.h"

#include "base/core/displaytime.h"
#include "views/common/colours.h"

#include <QCategoryAxis>
#include <QChart>
#include <QFontMetricsF>
#include <QLocale>
#include <QPalette>

#include <algorithm>
#include <cmath>
#include <utility>

namespace dlo {

namespace {

using namespace Qt::StringLiterals;

constexpr double labelGap = 6; //!< between label and plot

void clear(QCategoryAxis *axis)
{
    const QStringList labels = axis->categoriesLabels();
    for (const QString &label : labels)
        axis->remove(label);
}

//! With a fixed plot area, Qt Charts keeps showing the old labels until the range changes.
void refreshLabels(QCategoryAxis *axis)
{
    const double max = axis->max();
    axis->setMax(2 * max - axis->min());
    axis->setMax(max);
}

//! The axis takes each label once only.
QString unique(QString label, const QStringList &taken)
{
    while (taken.contains(label))
        label += QChar(0x2060); // word joiner: has no shape
    return label;
}

} // namespace

DepthFrame::DepthFrame(QChart *chart, QObject *parent)
    : QObject(parent)
    , m_chart(chart)
    , m_time(new QCategoryAxis(this))
    , m_depth(new QCategoryAxis(this))
    , m_zone(DisplayTime::timeZone().asBackendZone())
{
    for (QCategoryAxis *axis : {m_time, m_depth}) {
        axis->setLabelsPosition(QCategoryAxis::AxisLabelsPositionOnValue);
        axis->setTruncateLabels(false); // a cut figure is another figure
    }
    m_time->setGridLineVisible(false);
    m_depth->setRange(0, 1);
    chart->addAxis(m_time, Qt::AlignBottom);
    chart->addAxis(m_depth, Qt::AlignLeft);
}

void DepthFrame::setLook(const QPalette &palette, const QFont &font)
{
    for (QCategoryAxis *axis : {m_time, m_depth}) {
        axis->setLabelsColor(colours::muted(palette));
        axis->setLabelsFont(font);
        axis->setGridLineColor(colours::hairline(palette));
        axis->setLineVisible(false);
    }
}

QRectF DepthFrame::area(const QSizeF &size, const DepthAxis &axis, double right) const
{
    const QFontMetricsF metrics(m_time->labelsFont());
    double widest = 0;
    for (const qint64 tick : axis.ticks)
        widest = std::max(widest, metrics.horizontalAdvance(QLocale().toString(tick)));
    // In steps, so that the plot does not change its width with every digit.
    const double step = metrics.horizontalAdvance(u"000"_s);
    const double left = std::ceil(widest / step - 0.05) * step + 2.5 * labelGap;
    const QRectF area(
        QPointF(std::ceil(left), std::ceil(metrics.height() + labelGap)),
        QPointF(std::floor(size.width() - right), std::floor(size.height() - metrics.height() - 2 * labelGap)));
    return area.isValid() ? area : QRectF();
}

int DepthFrame::mostDepths(const QSizeF &size) const
{
    return std::max(2, int(size.height() / (2.2 * QFontMetricsF(m_time->labelsFont()).height())));
}

void DepthFrame::show(const DepthPlot &plot)
{
    if (m_chart->plotArea() != plot.area) {
        m_chart->setPlotArea(plot.area);
        m_shownBars = -1; // Qt Charts moves the axes only when their labels change
        m_ticks.clear();
    }
    showDepths(plot);
    showTimes(plot);
}

void DepthFrame::showDepths(const DepthPlot &plot)
{
    const double share = plot.area.height() > 0 ? plot.barsHeight / plot.area.height() : 0;
    if (plot.axis == m_shown && share == m_shownBars)
        return;
    m_shown = plot.axis;
    m_shownBars = share;
    clear(m_depth);
    m_depth->setStartValue(0);
    QStringList labels;
    for (const qint64 tick : plot.axis.ticks) {
        labels.append(unique(QLocale().toString(tick), labels));
        // A category that ends where it begins would have no label: the first one ends just above 0.
        m_depth->append(labels.last(), std::max(1e-9, share + (1 - share) * plot.axis.position(double(tick))));
    }
    refreshLabels(m_depth);
}

void DepthFrame::showTimes(const DepthPlot &plot)
{
    const DepthSpan &span = plot.span;
    const QFontMetricsF metrics(m_time->labelsFont());
    const double widest = metrics.horizontalAdvance(u"Wed 00 Mmm"_s);
    auto ticks = timeTicks(span, std::max(1, int(plot.area.width() / (1.3 * widest))), m_zone);
    for (TimeTick &tick : ticks) {
        if (tick.isDate)
            tick.label = QLocale().toString(QDateTime::fromMSecsSinceEpoch(tick.at, m_zone).date(), tr("ddd d MMM"));
    }
    ticks.removeIf([&](const TimeTick &tick) { // The edge of the chart would cut its label.
        const double half = metrics.horizontalAdvance(tick.label) / 2;
        return plot.x(tick.at) < half || plot.x(tick.at) + half > plot.area.right() + labelGap;
    });
    if (ticks != m_ticks) {
        m_ticks = std::move(ticks);
        clear(m_time);
        // Before the first label, or that would be where the axis begins.
        m_time->setStartValue(double(span.from - span.length()));
        QStringList labels;
        for (const TimeTick &tick : std::as_const(m_ticks)) {
            labels.append(unique(tick.label, labels));
            m_time->append(labels.last(), double(tick.at));
        }
        if (m_time->max() == double(span.to))
            refreshLabels(m_time);
    }
    m_time->setRange(double(span.from), double(span.to));
}

} // namespace dlo
