// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "core/workerresult.h"

#include <QFuture>
#include <QObject>
#include <QThreadPool>

#include <atomic>
#include <memory>
#include <optional>
#include <utility>

namespace dlo {

/*! Work on a worker of which only the newest counts: starting another cancels the one before, whose result is dropped.
   GUI thread. */
template <typename Result>
class LatestJob
{
public:
    LatestJob() = default;
    ~LatestJob() { cancel(); }
    LatestJob(const LatestJob &) = delete;
    LatestJob &operator=(const LatestJob &) = delete;

    [[nodiscard]] bool isRunning() const { return m_state != nullptr; }
    void cancel()
    {
        if (m_state)
            m_state->cancelled = true;
        m_state = nullptr;
    }

    /*! \a work: std::optional<Result>(const std::atomic_bool &cancelled), on a worker of \a pool; it and what it has
       captured are let go of there, as that may be a million letters. \a done: void(Result), on the thread of
       \a context, which owns this. */
    template <typename Work, typename Done>
    void start(QThreadPool &pool, QObject *context, Work work, Done done)
    {
        cancel();
        const auto state = std::make_shared<State>();
        m_state = state;
        onWorker(&pool, [state, work = std::make_unique<Work>(std::move(work))]() mutable {
            if (!state->cancelled)
                state->result = (*work)(state->cancelled);
            work.reset();
        }).then(context, [this, state, done = std::move(done)] {
            if (state != m_state)
                return; // late
            m_state = nullptr;
            if (state->result)
                done(std::move(*state->result));
        });
    }

private:
    struct State
    {
        std::optional<Result> result = std::nullopt;
        std::atomic_bool cancelled = false;
    };
    std::shared_ptr<State> m_state;
};

} // namespace dlo
