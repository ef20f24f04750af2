// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/blockageprobe.h"

namespace dlo::queen {

class QueenLink;

//! A check costs one request while no group lags. The groups and queues that do are read in rotation.
[[nodiscard]] std::shared_ptr<BlockageProbe> makeBlockageProbe(QueenLink *link);

} // namespace dlo::queen
