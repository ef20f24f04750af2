// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/depth/forecast.h"

#include <QString>

namespace dlo {

/*! Forecasts in words, rounded to what they are worth: two figures, or one where the interval is wide. Empty where
   nothing is known. Pure functions, GUI thread (they translate). */
namespace forecasttexts {

//! "growing by about 12 an hour, doubles in about 11 min".
[[nodiscard]] QString sentence(const Forecast &forecast);
//! "1 min", "11 min", "40 min", "3 h", "2 days".
[[nodiscard]] QString duration(const Forecast::Span &span);

} // namespace forecasttexts

} // namespace dlo
