// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QPalette>
#include <QPen>

namespace dlo {

/*! The pen of the chart's line number \a index (0..7, and 8 for the sum of all others): a colour that people with any
   kind of colour vision tell apart (after Okabe and Ito, lightened or darkened for the background). */
[[nodiscard]] QPen seriesPen(int index, const QPalette &palette);

} // namespace dlo
