// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

class QThreadPool;

namespace dlo {

//! Its threads use only the CPU time that nothing else needs, such as loading a long list. GUI thread.
[[nodiscard]] QThreadPool &idlePool();

} // namespace dlo
