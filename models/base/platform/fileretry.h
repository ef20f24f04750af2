// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <chrono>
#include <functional>

namespace dlo::platform {

/*! Repeats \a isBlocked, an attempt at a file that another program may have open, until it returns false or
    \a patience is over. Windows has no way to wait for that. The GUI thread gives up after 250 ms. */
void retryWhileBlocked(std::chrono::milliseconds patience, const std::function<bool()> &isBlocked);

} // namespace dlo::platform
