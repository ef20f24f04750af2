// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/depth/depthpoint.h"

#include <QList>
#include <QPolygonF>
#include <QRectF>

class QColor;
class QPainter;

namespace dlo {

/*! A small line without axes. Time runs from left to right, zero is at the bottom and the largest value at the top.
    A gap in the data is a gap in the line. */
struct Sparkline
{
    QList<QPolygonF> lines = {};
    qint64 largest = 0;

    [[nodiscard]] static Sparkline of(const DepthCurve &curve, EpochMs from, EpochMs to, const QRectF &into);
    //! Each point of \a runs is a time in ms and a value. Points outside the period are left out.
    [[nodiscard]] static Sparkline of(const QList<QList<QPointF>> &runs, EpochMs from, EpochMs to, const QRectF &into);

    void paint(QPainter &painter, const QColor &colour) const;
};

} // namespace dlo
