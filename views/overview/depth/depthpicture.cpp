// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/depth/depthpicture.h"

#include "views/overview/depth/depthchartview.h"

#include <QBuffer>
#include <QSvgGenerator>

namespace dlo {

QImage Picture::image(qreal scale) const
{
    QImage image((QSizeF(size) * scale).toSize(), QImage::Format_RGB32);
    image.setDevicePixelRatio(scale);
    QPainter painter(&image);
    paint(painter);
    return image;
}

QByteArray Picture::svg() const
{
    QByteArray bytes;
    QBuffer buffer(&bytes);
    QSvgGenerator generator(QSvgGenerator::SvgVersion::Svg11); // which has clipping
    generator.setOutputDevice(&buffer);
    generator.setSize(size);
    generator.setViewBox(QRect(QPoint(), size));
    generator.setResolution(widget->logicalDpiX());
    generator.setTitle(title);
    QPainter painter(&generator);
    paint(painter);
    painter.end();
    return bytes;
}

Picture depthPicture(DepthChartView &view, const QList<DepthTooltip::Row> &legend, const QString &title)
{
    const int row = view.fontMetrics().height() + 4; // the height of a line of text, and the margin
    const QSize size = view.viewport()->size() + QSize(2, int(legend.size()) + 3) * row;
    const auto paint = [&view, legend, title, row, size](QPainter &painter) {
        const QPalette &palette = view.palette();
        const QRectF chart = view.viewport()->rect();
        painter.setRenderHint(QPainter::Antialiasing);
        painter.fillRect(QRect(QPoint(), size), palette.base());
        view.scene()->render(&painter, chart.translated(row, 2 * row), chart);
        painter.setFont(view.font());
        QRectF line(row, row / 2.0, chart.width(), row);
        DepthTooltip::Row{title}.paint(painter, palette, line);
        line.moveTop(2 * row + chart.height());
        for (const DepthTooltip::Row &entry : legend) {
            entry.paint(painter, palette, line);
            line.translate(0, row);
        }
    };
    return {&view, size, title, paint};
}

} // namespace dlo
