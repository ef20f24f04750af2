// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QStyleOption>

//! WindowStyle's buttons, fields and tabs: flat shapes with rounded corners.
namespace dlo::flatcontrols {

inline constexpr int arrowWidth = 12; //!< that a drop-down arrow adds to a button

void paintButton(const QStyleOption &option, QPainter &painter);
void paintPrimaryButton(const QStyleOptionButton &button, QPainter &painter); //!< including its text
void paintField(const QStyleOption &option, QPainter &painter);
void paintFocusRing(const QStyleOption &option, QPainter &painter);
//! A small triangle in the centre of \a rect. \a direction is up or down.
void paintArrow(const QRect &rect, Qt::ArrowType direction, const QColor &colour, QPainter &painter);

//! Has room for bold text, so that tabs keep their places when another one is selected.
[[nodiscard]] QSize tabSize(const QStyleOptionTab &tab, const QFont &font);
void paintTab(const QStyleOptionTab &tab, QPainter &painter);

} // namespace dlo::flatcontrols
