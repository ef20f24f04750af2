// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/moves.h"
#include "views/common/text/sentences.h"

#include <QString>

//! Moves that a broker carries out, in words.
namespace dlo::movetexts {

//! "Under way: 1,200 of about 5,000 moved, 3 left behind".
[[nodiscard]] QString progress(const MoveTask &task);
[[nodiscard]] QString state(const MoveTask &task);
//! Why some were left behind; empty where none was.
[[nodiscard]] QString skipped(const MoveTask &task);

//! Empty while it goes on; with a next step unless all were moved.
[[nodiscard]] sentences::Message ending(const MoveTask &task);

} // namespace dlo::movetexts
