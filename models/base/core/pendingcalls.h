// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "base/core/result.h"
#include "base/core/wakeup.h"

#include <QCoroTask>

#include <atomic>
#include <deque>
#include <mutex>

namespace dlo {

//! The pending calls of a transport: carries their results from any thread to the GUI thread, in batches.
class PendingCalls : public std::enable_shared_from_this<PendingCalls>
{
public:
    struct Call
    {
        Wakeup wakeup = {};
        bool isSent = false; //!< guarded by m_mutex
        bool isAnswered = false;
    };
    template <typename T>
    struct CallFor : Call
    {
        Result<T> result = fail(closedError());
    };

    //! Calls \a start(call), which has someone set the result and answer(). GUI thread.
    template <typename T, typename Start>
    static QCoro::Task<Result<T>> await(std::shared_ptr<PendingCalls> calls, Start start)
    {
        if (calls->isClosed())
            co_return fail(closedError());
        const auto call = std::make_shared<CallFor<T>>();
        calls->m_pending.push_back(call);
        start(call);
        co_await call->wakeup;
        if (call->isAnswered)
            co_return std::move(call->result);
        Error cancelled = closedError();
        cancelled.mayHaveHappened = call->isSent;
        co_return fail(cancelled);
    }

    //! Before a write. False: the caller was told that nothing happened, so do not write.
    [[nodiscard]] bool beginWrite(Call &call);
    void answer(std::shared_ptr<Call> call);
    //! Also true once the application exits.
    [[nodiscard]] bool isClosed() const;
    //! Resumes the pending calls with Cancelled. GUI thread.
    void close();
    //! Like close(), but resumes nobody: for the application's exit.
    void stop();
    static void stopAll() { s_isExiting = true; }
    [[nodiscard]] bool isEmpty() const { return m_pending.empty(); } //!< GUI thread

private:
    void deliver();

    std::deque<std::shared_ptr<Call>> m_pending; //!< GUI thread
    std::atomic<bool> m_isClosed = false;
    static inline std::atomic<bool> s_isExiting = false;
    std::mutex m_mutex;
    std::vector<std::shared_ptr<Call>> m_answered;
};

} // namespace dlo
