// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/overview/depth/depthdrawing.h"
#include "views/overview/depth/depthplot.h"

#include <QPalette>

class QAreaSeries;
class QChart;

namespace dlo {

//! The colour for CauseStack::Cause::look, or grey for -1. All differ to people with red-green colour blindness too.
[[nodiscard]] QColor bandColour(int look, const QPalette &palette);
[[nodiscard]] QBrush bandBrush(int look, const QPalette &palette); //!< with its stripes, if it has some

/*! The chart's area series: a grey band at the bottom, and one for each cause. Each area reaches down to zero and lies
    behind the band below it, which needs half the points of two edges and leaves no seams. */
class DepthBands
{
public:
    explicit DepthBands(QChart *chart); //!< which has its axes, and owns the series

    //! Call this before the axes change, or Qt Charts lays out the old points once more.
    void clear();
    //! Gives the series the visible points that make a difference on the screen.
    void show(const DepthDrawing &drawing, const DepthPlot &plot, const QPalette &palette);
    //! Whether the edges are so jagged that antialiasing would be slow.
    [[nodiscard]] bool isNoisy() const { return m_noisy; }

private:
    std::array<QAreaSeries *, CauseStack::maxCauses + 1> m_series = {}; //!< from the bottom
    bool m_noisy = false;
};

} // namespace dlo
