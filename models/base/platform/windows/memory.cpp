// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/platform/memory.h"

namespace dlo::platform {

void releaseFreeMemory() { }

} // namespace dlo::platform
