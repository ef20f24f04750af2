// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QPalette>
#include <QPen>

#include <optional>

class QPainter;

namespace dlo {

struct Sparkline;

/*! The pen of the chart's line number \a index (0..7, and 8 for the sum of all others): a colour that people with any
   kind of colour vision tell apart (after Okabe and Ito, lightened or darkened for the background). */
[[nodiscard]] QPen seriesPen(int index, const QPalette &palette);
//! The colour of that pen; without \a index, the colour of a sum of queues.
[[nodiscard]] QColor seriesColour(std::optional<int> index, const QPalette &palette);
//! With a fill that fades downwards and a dot at the latest value, so that even a flat line looks like a chart.
void paintSparkline(QPainter &painter, const Sparkline &sparkline, const QColor &colour);

} // namespace dlo
