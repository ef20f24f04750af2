// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/depth/depthtooltip.h"

#include "views/common/style.h"
#include "views/overview/depth/depthbands.h"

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
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(colours::divider(palette));
    painter.setBrush(palette.base());
    painter.drawRoundedRect(box, style::radius, style::radius);
    for (qsizetype at = 0; at < rows.size(); ++at) {
        const auto [column, place] = std::div(at, perColumn);
        rows[at].paint(painter, palette,
                       {box.left() + width * double(column) + gap, box.top() + line * double(place) + gap / 2,
                        width - 2 * gap, line});
    }
}

void DepthTooltip::Row::paint(QPainter &painter, const QPalette &palette, QRectF cell) const
{
    if (look) {
        painter.fillRect(QRectF(cell.left(), cell.center().y() - 4, 8, 8), bandBrush(*look, palette));
        cell.adjust(14, 0, 0, 0);
    }
    const QFontMetricsF metrics(painter.font());
    painter.setPen(palette.color(QPalette::Text));
    painter.drawText(cell, Qt::AlignRight | Qt::AlignVCenter, value);
    painter.drawText(
        cell, Qt::AlignLeft | Qt::AlignVCenter,
        metrics.elidedText(name, Qt::ElideRight, cell.width() - metrics.horizontalAdvance(value) - style::gap));
}

} // namespace dlo
