// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/overview/overviewlayout.h"

#include <algorithm>

namespace dlo::overviewlayout {

namespace {

constexpr double tileAspect = 1.5; //!< width to height that a tile likes best
constexpr double cellAspect = 3.0; //!< of a cell that has all its parts
constexpr double leastAspect = 2.3;
constexpr double figureShare = 0.46; //!< of a cell's height
constexpr double cellsATile = 5.4; //!< so that a figure is at least an eleventh of its tile
constexpr double cellsAWindow = 12;
constexpr double leastChart = 0.6; //!< width, of a cell's height
constexpr double tallestCell = 0.62; //!< of the room for cells: a single one does not fill it

int part(double share, int of)
{
    return int(share * of);
}

//! \a count rectangles in \a columns columns; the last row is as the others.
QList<QRect> grid(const QRect &into, int count, int columns, int gap)
{
    QList<QRect> result;
    const int rows = (count + columns - 1) / columns;
    for (int i = 0; i < count; ++i) {
        const int column = i % columns;
        const int row = i / columns;
        const int left = into.left() + column * (into.width() + gap) / columns;
        const int right = into.left() + (column + 1) * (into.width() + gap) / columns - gap;
        const int top = into.top() + row * (into.height() + gap) / rows;
        const int bottom = into.top() + (row + 1) * (into.height() + gap) / rows - gap;
        result.append(QRect(left, top, right - left, bottom - top));
    }
    return result;
}

int columnsOfTiles(QSize room, int count)
{
    int best = 1;
    double largest = 0;
    for (int columns = 1; columns <= count; ++columns) {
        const int rows = (count + columns - 1) / columns;
        const double size = std::min(room.width() / double(columns) / tileAspect, room.height() / double(rows));
        if (size > largest) {
            largest = size;
            best = columns;
        }
    }
    return best;
}

} // namespace

int unit(QSize window)
{
    return std::max(1, std::min(window.height(), window.width() * 3 / 4));
}

Wall wall(QSize window, int tiles, int closed)
{
    Wall result;
    const int whole = unit(window);
    const int gap = std::max(4, whole / 90);
    const QRect all = QRect(QPoint(), window).adjusted(gap, gap, -gap, -gap);
    result.headline = QRect(all.topLeft(), QSize(all.width(), whole / 14));
    QRect room = all.adjusted(0, result.headline.height() + gap, 0, 0);
    if (closed > 0 && tiles > 0) {
        int columns = std::clamp(all.width() / std::max(1, whole / 2), 1, closed);
        // However many there are, they do not take the room of what is connected.
        while ((closed + columns - 1) / columns > 3)
            ++columns;
        const int rows = (closed + columns - 1) / columns;
        const int height = rows * (whole / 17) + (rows - 1) * gap;
        result.closed
            = grid(QRect(room.left(), room.bottom() + 1 - height, room.width(), height), closed, columns, gap);
        room.adjust(0, 0, 0, -height - gap);
    } else if (closed > 0) {
        result.closed = grid(room, closed, columnsOfTiles(room.size(), closed), gap);
    }
    if (tiles > 0)
        result.tiles = grid(room, tiles, columnsOfTiles(room.size(), tiles), gap);
    return result;
}

Tile tile(QSize size, int whole, int entries, bool hasNotice)
{
    Tile result;
    const int bandHeight = std::clamp(size.height() / 8, whole / 22, std::max(whole / 14, 1));
    const int lineHeight = std::max(whole / 26, size.height() / 16);
    const int padding = std::max(2, whole / 120);
    result.band = QRect(0, 0, size.width(), bandHeight);
    int top = bandHeight;
    if (hasNotice) {
        result.notice = QRect(0, top, size.width(), lineHeight);
        top += lineHeight;
    }
    result.footer
        = QRect(2 * padding, size.height() - lineHeight - padding / 2, size.width() - 4 * padding, lineHeight);
    result.body = QRect(padding, top + padding, size.width() - 2 * padding, result.footer.top() - top - padding);
    const double least = std::max(size.height() / cellsATile, whole / cellsAWindow) + padding; // a gap is part of it
    const int mostRows = std::max(1, int(result.body.height() / least));
    const int mostColumns = std::max(1, int(result.body.width() / (least * cellAspect)));
    int shown = 0;
    int columns = 1;
    double largest = 0;
    for (int wanted = 1; wanted <= mostColumns; ++wanted) {
        const int fit = std::min(entries, wanted * mostRows);
        const int rows = std::max(1, (fit + wanted - 1) / wanted);
        const double height = std::min({double(result.body.height()) / rows, result.body.width() / cellAspect / wanted,
                                        result.body.height() * tallestCell});
        if (fit > shown || (fit == shown && height > largest)) {
            shown = fit;
            columns = wanted;
            largest = height;
        }
    }
    if (shown == 0)
        return result;
    const int rows = (shown + columns - 1) / columns;
    const double tallest = std::min(result.body.width() / leastAspect / columns, result.body.height() * tallestCell);
    const double each = std::clamp(double(result.body.height()) / rows, least, std::max(least, tallest));
    const int height = std::min(result.body.height(), int(each * rows));
    result.cells = grid(QRect(result.body.topLeft(), QSize(result.body.width(), height)), shown, columns, padding);
    return result;
}

int cellFigurePixels(QSize cell)
{
    return std::max(1, std::min(part(figureShare, cell.height()), part(figureShare / 2, cell.width())));
}

int cellFigureRoom(QSize cell, bool withChart)
{
    const int beside = part(0.95, cellFigurePixels(cell)) + part(0.14, cell.height()) + 4;
    return std::max(1, cell.width() - beside - (withChart ? part(0.2 + leastChart, cell.height()) : 0));
}

Cell cell(QSize size, int figureWidth, bool hasBadge)
{
    Cell result;
    const int height = size.height();
    const int padding = part(0.07, height) + 2;
    const int width = size.width() - 2 * padding;
    result.namePixels = std::max(1, part(0.2, height));
    result.wordsPixels = std::max(1, part(0.18, height));
    result.figurePixels = cellFigurePixels(size);
    const int badgeWidth = hasBadge ? std::min(width / 2, 4 * result.wordsPixels) : 0;
    result.name = QRect(padding, part(0.03, height), width - badgeWidth - (hasBadge ? padding : 0), part(0.25, height));
    result.badge = QRect(padding + width - badgeWidth, part(0.05, height), badgeWidth, part(0.25, height));
    const int top = part(0.28, height);
    const int middle = part(0.47, height);
    const int arrowWidth = part(0.7, result.figurePixels);
    result.figure = QRect(padding, top, std::min(figureWidth, width - arrowWidth), middle);
    result.arrow = QRect(result.figure.right() + 1 + part(0.2, result.figurePixels), top, arrowWidth, middle);
    const int chartLeft = result.arrow.right() + 1 + part(0.18, height);
    if (padding + width - chartLeft >= part(leastChart, height))
        result.chart = QRect(chartLeft, part(0.34, height), padding + width - chartLeft, part(0.37, height));
    result.words = QRect(padding, part(0.75, height), width, part(0.23, height));
    return result;
}

int linePixels(int height)
{
    return std::max(1, part(0.55, height));
}

} // namespace dlo::overviewlayout
