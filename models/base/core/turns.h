// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/wakeup.h"

#include <QCoroTask>

#include <deque>
#include <memory>

namespace dlo {

//! Lets one coroutine at a time through, or a few; the others wait in the order in which they came. GUI thread.
class Turns
{
public:
    Turns() = default;
    explicit Turns(int places)
        : m_free(places)
    { }

    //! Resumes when it is this caller's turn; it must call leave() afterwards.
    [[nodiscard]] static QCoro::Task<> enter(std::shared_ptr<Turns> turns)
    {
        if (turns->m_free > 0) {
            --turns->m_free;
            co_return;
        }
        const auto mine = std::make_shared<Wakeup>();
        turns->m_waiting.push_back(mine);
        co_await *mine;
    }
    //! The next one runs at once, on the caller's stack.
    static void leave(const std::shared_ptr<Turns> &turns)
    {
        if (turns->m_waiting.empty()) {
            ++turns->m_free;
            return;
        }
        const auto next = turns->m_waiting.front();
        turns->m_waiting.pop_front();
        next->open(); // last: whoever runs may let go of the turns
    }

private:
    int m_free = 1;
    std::deque<std::shared_ptr<Wakeup>> m_waiting;
};

} // namespace dlo
