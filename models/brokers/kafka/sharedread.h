// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/result.h"
#include "base/core/turns.h"

#include <functional>
#include <vector>

namespace dlo::kafka {

//! Lets overlapping callers share a read that begins after each of them has asked. One runs at a time. GUI thread.
class SharedRead
{
public:
    //! The caller keeps this object alive until the task ends.
    QCoro::Task<Result<void>> run(std::function<QCoro::Task<Result<void>>()> read)
    {
        // Callers resume in the order in which they asked, so that a run sends its records in order.
        const bool isFirst = !m_next;
        if (isFirst)
            m_next = std::make_shared<Round>();
        const auto round = m_next;
        const auto done = round->waiting.emplace_back(std::make_shared<Wakeup>());
        if (isFirst)
            perform(round, std::move(read));
        co_await *done;
        co_return Result<void>(round->result);
    }

private:
    struct Round
    {
        std::vector<std::shared_ptr<Wakeup>> waiting;
        Result<void> result;
    };
    QCoro::Task<> perform(std::shared_ptr<Round> round, std::function<QCoro::Task<Result<void>>()> read)
    {
        const auto turns = m_turns; // the last caller to resume may destroy this object
        co_await Turns::enter(turns);
        m_next.reset();
        round->result = co_await read();
        for (const auto &waiter : round->waiting)
            waiter->open();
        Turns::leave(turns);
    }

    std::shared_ptr<Round> m_next; //!< not begun yet
    std::shared_ptr<Turns> m_turns = std::make_shared<Turns>();
};

} // namespace dlo::kafka
