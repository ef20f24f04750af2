// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QString>

namespace dlo {
class RedriveRunner;
}

//! What a paced run is waiting for, and why. For the window and the commands.
namespace dlo::pacingtexts {

//! While it is Watching, or paused until its next try.
[[nodiscard]] QString waiting(const RedriveRunner &run);
//! The step that was above the failure limit, and the end of its tries. Empty if there was none.
[[nodiscard]] QString cause(const RedriveRunner &run);
[[nodiscard]] QString slowedDown(const RedriveRunner &run);

} // namespace dlo::pacingtexts
