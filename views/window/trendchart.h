// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/depth/depthplot.h"

#include <QList>
#include <QPointF>
#include <QWidget>

#include <optional>

namespace dlo {

//! A small depth chart with both axes, from the first sample to now. A gap in the samples is a gap in the line.
class TrendChart final : public QWidget
{
    Q_OBJECT
public:
    explicit TrendChart(QWidget *parent);

    //! As in DepthStrip::Summary. Points from more than \a range ms before \a now are left out.
    void setSamples(const QList<QList<QPointF>> &runs, EpochMs now, EpochMs range);
    void setColourSlot(std::optional<int> slot) { m_slot = slot; } //!< see seriesColour()
    [[nodiscard]] const DepthSpan &span() const { return m_span; }
    [[nodiscard]] const DepthAxis &axis() const { return m_axis; }

    QSize sizeHint() const override;

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    [[nodiscard]] DepthPlot plot() const;
    void paintAxes(QPainter &painter, const DepthPlot &plot) const;
    void paintRuns(QPainter &painter, const DepthPlot &plot) const;

    QList<QList<QPointF>> m_runs;
    DepthSpan m_span;
    DepthAxis m_axis;
    std::optional<int> m_slot;
};

} // namespace dlo
