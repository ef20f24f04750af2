// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/overview/depth/depthtooltip.h"

#include <QImage>

#include <functional>

namespace dlo {

class DepthChartView;

//! Something to be saved as an image. GUI thread.
struct Picture
{
    QWidget *widget = nullptr; //!< gives the resolution
    QSize size = {};
    QString title = {};
    std::function<void(QPainter &)> paint = {};

    [[nodiscard]] QImage image(qreal scale) const;
    [[nodiscard]] QByteArray svg() const;
};

//! The chart with a title and a legend.
[[nodiscard]] Picture depthPicture(DepthChartView &view, const QList<DepthTooltip::Row> &legend, const QString &title);

} // namespace dlo
