// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/blockage.h"

namespace dlo::blockagetexts {

[[nodiscard]] QString duration(const Blockage &blockage, EpochMs now); //!< "14 min"
[[nodiscard]] QString sentence(const Blockage &blockage, EpochMs now); //!< "Blocked for 14 min in partition berlin"
//! "billing: Blocked for 14 min in partition berlin"
[[nodiscard]] QString withGroup(const Blockage &blockage, EpochMs now);
[[nodiscard]] QString showMessage(); //!< "Show that message"

} // namespace dlo::blockagetexts
