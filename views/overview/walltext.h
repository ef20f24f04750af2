// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QColor>
#include <QFont>
#include <QRect>
#include <QStringList>

class QPainter;

namespace dlo {

//! One line of text as it is painted on the overview: plain, and never cut by the edge of its rectangle.
struct WallText
{
    QString text = {};
    QFont font = {};
    QRect rect = {};
    Qt::Alignment alignment = Qt::AlignLeft; //!< left or right as it stands on the screen; vertically always centred
    QColor colour = {};

    /*! The first of \a variants (the longest first) that fits into \a rect in letters of \a pixels; else the last of
       them, down to two thirds of the size, and elided in the middle if even that is too wide. */
    [[nodiscard]] static WallText fitted(const QStringList &variants, const QFont &font, const QRect &rect, int pixels,
                                         const QColor &colour, Qt::Alignment alignment = Qt::AlignLeft);
    void paint(QPainter &painter) const;
    [[nodiscard]] QPointF baseline() const; //!< where it begins: capitals are centred, not the line
};

} // namespace dlo
