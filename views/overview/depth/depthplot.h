// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/overview/depth/depthaxis.h"
#include "monitoring/depth/depthspan.h"

#include <QRectF>

#include <cmath>

namespace dlo {

//! Where times and depths lie in the rectangle of a chart. Pure.
struct DepthPlot
{
    QRectF area = {};
    DepthSpan span = {};
    DepthAxis axis = {};
    double barsHeight = 0; //!< beneath the curves, within the area: for arrivals

    [[nodiscard]] double pixelsPerMs() const { return span.length() > 0 ? area.width() / double(span.length()) : 0; }
    [[nodiscard]] double x(EpochMs at) const { return area.left() + double(at - span.from) * pixelsPerMs(); }
    [[nodiscard]] EpochMs at(double x) const
    {
        return pixelsPerMs() > 0 ? span.from + EpochMs(std::llround((x - area.left()) / pixelsPerMs())) : span.from;
    }
    //! The visible part of \a period, at full height.
    [[nodiscard]] QRectF rect(const DepthSpan &period) const
    {
        return QRectF(QPointF(x(period.from), area.top()), QPointF(x(period.to), area.bottom())) & area;
    }
    //! The part of the area in which the curves are.
    [[nodiscard]] QRectF curves() const { return area.adjusted(0, 0, 0, -barsHeight); }
    [[nodiscard]] double y(double depth) const
    {
        const QRectF part = curves();
        return part.bottom() - part.height() * axis.position(depth);
    }

    bool operator==(const DepthPlot &) const = default;
};

} // namespace dlo
