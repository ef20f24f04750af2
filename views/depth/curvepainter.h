// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/depth/depthdrawing.h"
#include "views/depth/depthplot.h"

#include <QBrush>
#include <QPalette>
#include <QPen>
#include <QPolygonF>

class QPainter;

namespace dlo {

/*! Draws what moves along with time: curves, bars and gaps. All is laid out once for a scale, in pixels from the
   drawing's origin and from the top of the plot, so that any stretch of it can be drawn by itself. Dashes follow the
   length of the line from its beginning: pieces that are drawn one by one fit together. */
class CurvePainter
{
public:
    void layOut(const DepthDrawing &drawing, const DepthPlot &plot, const QPalette &palette);
    //! From \a from to \a to, in pixels from the origin; the painter's zero is the origin.
    void paint(QPainter *painter, double from, double to) const;
    [[nodiscard]] qsizetype points() const; //!< laid out in all

private:
    struct Run
    {
        QPolygonF points;
        std::vector<double> way; //!< along the line to each point
        std::vector<QRectF> bands; //!< from the least to the most of what one point stands for
        std::vector<double> below; //!< when stacked: the curve beneath
    };
    struct Line
    {
        QPen pen = {};
        QBrush fill = {};
        double zero = 0; //!< where the fill ends, unless stacked
        QColor band = {};
        std::vector<Run> runs = {};
    };

    [[nodiscard]] static Run laidOut(const std::vector<DepthPoint> &points, const DepthPlot &plot, EpochMs origin);
    [[nodiscard]] static Run laidOutStacked(const std::vector<DepthPoint> &points,
                                            const std::vector<DepthPoint> *beneath, const DepthPlot &plot,
                                            EpochMs origin);
    static void measure(Run &run);
    static void paintRun(QPainter *painter, const Line &line, const Run &run, double from, double to);
    void paintBars(QPainter *painter, double from, double to) const;

    std::vector<Line> m_lines;
    std::vector<std::pair<QRectF, QRectF>> m_bars; //!< arrived, redriven
    std::vector<QRectF> m_gaps;
    QColor m_ink;
    QColor m_redriven;
};

} // namespace dlo
