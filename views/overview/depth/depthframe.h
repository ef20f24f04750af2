// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/overview/depth/depthplot.h"
#include "views/overview/depth/timeaxis.h"

#include <QObject>
#include <QTimeZone>

class QCategoryAxis;
class QChart;
class QFont;
class QPalette;

namespace dlo {

//! The axes of the depth chart: gives the plot its place within the chart, and labels it.
class DepthFrame : public QObject
{
    Q_OBJECT
public:
    DepthFrame(QChart *chart, QObject *parent);

    //! Of the time axis. At first that of DisplayTime.
    void setZone(const QTimeZone &zone) { m_zone = zone.asBackendZone(); }
    void setLook(const QPalette &palette, const QFont &font);
    //! Where the plot is when the chart has \a size, with room for the labels of \a axis and at least \a right
    //! pixels to its right.
    [[nodiscard]] QRectF area(const QSizeF &size, const DepthAxis &axis, double right) const;
    //! How many labels of depths fit on top of each other.
    [[nodiscard]] int mostDepths(const QSizeF &size) const;
    void show(const DepthPlot &plot);
    [[nodiscard]] QList<TimeTick> ticks() const { return m_ticks; }

private:
    void showTimes(const DepthPlot &plot);
    void showDepths(const DepthPlot &plot);

    QChart *m_chart;
    QCategoryAxis *m_time;
    QCategoryAxis *m_depth;
    QTimeZone m_zone;
    QList<TimeTick> m_ticks;
    DepthAxis m_shown;
    double m_shownBars = -1;
};

} // namespace dlo
