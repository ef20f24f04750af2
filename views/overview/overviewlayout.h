// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QList>
#include <QRect>

namespace dlo {

/*! Where everything of the overview stands and how large its letters are, by the size of the window alone: read from
   three metres it is the share of the screen that counts, not points. Everything is left-to-right; whoever paints
   mirrors it. Pure; what is tested is this, not pixels. */
namespace overviewlayout {

//! What shares are of: the height of a window that is wider than high, and less of one that is not.
[[nodiscard]] int unit(QSize window);

//! The window: a line with the sum of it all, tiles, and a strip of small tiles for what is not connected.
struct Wall
{
    QRect headline = {};
    QList<QRect> tiles = {};
    QList<QRect> closed = {};
};
[[nodiscard]] Wall wall(QSize window, int tiles, int closed);

//! A tile: a band with the name, perhaps a line that says what is wrong, cells for queues, a line for the rest.
struct Tile
{
    QRect band = {};
    QRect notice = {}; //!< empty: there is none
    QList<QRect> cells = {}; //!< as many as fit, at most as many as there are entries
    QRect footer = {};
    QRect body = {}; //!< what lies between band or notice and footer
};
//! \a whole: unit() of the window.
[[nodiscard]] Tile tile(QSize tile, int whole, int entries, bool hasNotice);

//! A queue. Heights of letters in pixels, as in QFont::setPixelSize().
struct Cell
{
    QRect name = {};
    QRect badge = {}; //!< at the end of the name's line
    QRect figure = {};
    QRect arrow = {};
    QRect chart = {}; //!< empty where there is no room
    QRect words = {};
    int namePixels = 0;
    int figurePixels = 0;
    int wordsPixels = 0;
};
//! \a figureWidth: of the figure in figurePixels, see cellFigurePixels().
[[nodiscard]] Cell cell(QSize cell, int figureWidth, bool hasBadge);
[[nodiscard]] int cellFigurePixels(QSize cell);
//! Room for a figure, with its arrow and perhaps a chart beside it.
[[nodiscard]] int cellFigureRoom(QSize cell, bool withChart);

//! For a line of text in a band of that height.
[[nodiscard]] int linePixels(int height);

} // namespace overviewlayout

} // namespace dlo
