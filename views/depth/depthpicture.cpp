// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/depth/depthpicture.h"

#include "views/depth/depthchartview.h"

#include <QBuffer>
#include <QSvgGenerator>

namespace dlo {

DepthPicture::DepthPicture(DepthChartView &view, const QList<DepthTooltip::Row> &legend, const QString &title)
    : m_view(view)
    , m_legend(legend)
    , m_title(title)
    , m_row(view.fontMetrics().height() + 4)
    , m_size(view.viewport()->size() + QSize(2, int(legend.size()) + 3) * m_row)
{ }

QImage DepthPicture::image(qreal scale) const
{
    QImage image((QSizeF(m_size) * scale).toSize(), QImage::Format_RGB32);
    image.setDevicePixelRatio(scale);
    QPainter painter(&image);
    paint(painter);
    return image;
}

QByteArray DepthPicture::svg() const
{
    QByteArray bytes;
    QBuffer buffer(&bytes);
    QSvgGenerator generator(QSvgGenerator::SvgVersion::Svg11); // which has clipping
    generator.setOutputDevice(&buffer);
    generator.setSize(m_size);
    generator.setViewBox(QRect(QPoint(), m_size));
    generator.setResolution(m_view.logicalDpiX());
    generator.setTitle(m_title);
    QPainter painter(&generator);
    paint(painter);
    painter.end();
    return bytes;
}

void DepthPicture::paint(QPainter &painter) const
{
    const QPalette &palette = m_view.palette();
    const QRectF chart = m_view.viewport()->rect();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.fillRect(QRect(QPoint(), m_size), palette.base());
    m_view.scene()->render(&painter, chart.translated(m_row, 2 * m_row), chart);
    painter.setFont(m_view.font());
    QRectF line(m_row, m_row / 2.0, chart.width(), m_row);
    DepthTooltip::Row{m_title}.paint(painter, palette, line);
    line.moveTop(2 * m_row + chart.height());
    for (const DepthTooltip::Row &row : m_legend) {
        row.paint(painter, palette, line);
        line.translate(0, m_row);
    }
}

} // namespace dlo
