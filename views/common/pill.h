// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "views/common/colours.h"

#include <QRect>

class QFont;
class QPainter;

//! A short label in small type on a rounded background, such as "New" or "production". The text is plain.
namespace dlo::pill {

enum class Tone : std::uint8_t
{
    Neutral,
    Problem,
    Warning,
    Healthy
};

[[nodiscard]] colours::Pair colours(Tone tone, const QPalette &palette);
//! \a font is that of the surrounding text.
[[nodiscard]] QSize size(const QString &text, const QFont &font);
/*! Paints the pill at the leading edge of \a area, centred vertically and elided if necessary. The painter's font is
    that of the surrounding text. Returns the rest of \a area after a gap, or all of it if \a text is empty. */
QRect paint(QPainter &painter, const QRect &area, const QString &text, const colours::Pair &pair);
QRect paint(QPainter &painter, const QRect &area, const QString &text, Tone tone, const QPalette &palette);

} // namespace dlo::pill
