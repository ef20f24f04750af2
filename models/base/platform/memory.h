// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

namespace dlo::platform {

//! Returns freed memory to the system, where the allocator would keep it. May take a while; any thread.
void releaseFreeMemory();

} // namespace dlo::platform
