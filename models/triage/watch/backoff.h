// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <algorithm>
#include <utility>

namespace dlo {

//! Exponential back-off, counted in ticks of a timer: due at ticks 1, 3, 7, 15 and so on.
class TickBackOff
{
public:
    //! Call once for each tick. Attempts are at most \a longest ticks apart.
    [[nodiscard]] bool isDue(int longest)
    {
        if (++m_waited < std::min(m_wait, longest))
            return false;
        m_wait = 2 * std::exchange(m_waited, 0);
        return true;
    }

private:
    int m_wait = 1;
    int m_waited = 0;
};

} // namespace dlo
