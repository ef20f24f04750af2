// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/depth/depthtooltip.h"

#include "views/depth/seriesstyle.h"

using namespace Qt::StringLiterals;

namespace dlo {

QString DepthTooltip::text() const
{
    QStringList parts;
    for (const Row &row : rows)
        parts.append(row.value.isEmpty() ? row.name : u"%1: %2"_s.arg(row.name, row.value));
    return parts.join(u" · "_s);
}

void DepthTooltip::paint(QPainter &painter, const QPalette &palette, const QRectF &area, double x) const
{
    if (rows.isEmpty())
        return;
    constexpr double gap = 6;
    const QFontMetricsF metrics(painter.font());
    const double line = metrics.height() + 1;
    const auto perColumn = std::clamp<qsizetype>(qsizetype((area.height() - gap) / line), 1, rows.size());
    const qsizetype columns = (rows.size() + perColumn - 1) / perColumn;
    double width = 0;
    for (const Row &row : rows)
        width = std::max(width, metrics.horizontalAdvance(row.name + row.value) + line + 4 * gap);
    width = std::min(width, (area.width() / 2 - gap) / double(columns));
    QRectF box(x + gap, area.top(), width * double(columns), line * double(perColumn) + gap);
    if (box.right() > area.right())
        box.moveRight(x - gap);
    painter.setPen(palette.color(QPalette::PlaceholderText));
    painter.setBrush(palette.window());
    painter.drawRect(box);
    painter.setPen(palette.color(QPalette::WindowText));
    for (qsizetype at = 0; at < rows.size(); ++at) {
        const Row &row = rows[at];
        const auto [column, place] = std::div(at, perColumn);
        QRectF cell(box.left() + width * double(column) + gap, box.top() + line * double(place) + gap / 2,
                    width - 2 * gap, line);
        if (row.slot >= 0) {
            painter.fillRect(QRectF(cell.left(), cell.center().y() - 2, line - 4, 4),
                             seriesPen(row.slot, palette).color());
            cell.adjust(line, 0, 0, 0);
        }
        painter.drawText(cell, Qt::AlignRight | Qt::AlignVCenter, row.value);
        painter.drawText(
            cell, Qt::AlignLeft | Qt::AlignVCenter,
            metrics.elidedText(row.name, Qt::ElideMiddle, cell.width() - metrics.horizontalAdvance(row.value) - gap));
    }
}

} // namespace dlo
