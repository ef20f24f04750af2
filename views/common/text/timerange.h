// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <QString>

namespace dlo::sentences {

//! "09:40 to 09:55", in the zone of DisplayTime; with the day unless both are of that of \a now, and with seconds
//! when it is short.
[[nodiscard]] QString timeRange(EpochMs from, EpochMs to, EpochMs now);

} // namespace dlo::sentences
