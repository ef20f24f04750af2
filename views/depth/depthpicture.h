// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/depth/depthtooltip.h"

#include <QImage>

namespace dlo {

class DepthChartView;

//! The chart as a picture, with a title and a legend. GUI thread.
class DepthPicture
{
public:
    DepthPicture(DepthChartView &view, const QList<DepthTooltip::Row> &legend, const QString &title);

    [[nodiscard]] QImage image(qreal scale) const;
    [[nodiscard]] QByteArray svg() const;

private:
    void paint(QPainter &painter) const;

    DepthChartView &m_view;
    QList<DepthTooltip::Row> m_legend;
    QString m_title;
    int m_row; //!< the height of a line of text, and the margin
    QSize m_size;
};

} // namespace dlo
