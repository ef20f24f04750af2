// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QFuture>
#include <QObject>
#include <QThreadPool>

#include <atomic>
#include <concepts>
#include <coroutine>
#include <functional>
#include <memory>
#include <optional>
#include <utility>

namespace dlo {

/*! Work that onWorker() has started. A coroutine gets its result with co_await, and then checks that its object still
    exists. Other code calls then(). Both move the result out, so it can be taken once. */
template <typename T = void>
class Job;

template <>
class Job<void>
{
public:
    Job(QThreadPool *pool, std::move_only_function<void()> work);

    [[nodiscard]] bool isFinished() const;
    //! Blocks, so it is for workers only. If the work has not started, the calling thread does it.
    void wait() const;
    /*! Calls \a done through the event loop, even if the work has finished, unless \a context is destroyed first.
        Call it on the thread of \a context. */
    void then(QObject *context, std::move_only_function<void()> done) const;

    [[nodiscard]] bool await_ready() const { return isFinished(); }
    void await_suspend(std::coroutine_handle<> waiting) const;
    void await_resume() const { wait(); }

private:
    std::optional<QFuture<void>> m_future; //!< empty if the work was done at once
};

template <typename T>
class Job
{
public:
    template <typename Work>
    Job(QThreadPool *pool, Work work)
        : m_end(pool, [result = m_result, todo = std::move(work)]() mutable { result->emplace(todo()); })
    { }

    //! For those who share the result, which they read with result().
    [[nodiscard]] const Job<> &end() const { return m_end; }
    [[nodiscard]] const T &result() const { return m_result->value(); }
    //! Blocks, as Job<>::wait() does.
    T take() const
    {
        m_end.wait();
        return *std::move(*m_result);
    }
    template <typename Done>
    void then(QObject *context, Done done) const
    {
        m_end.then(context, [job = *this, receive = std::move(done)]() mutable { receive(job.take()); });
    }

    [[nodiscard]] bool await_ready() const { return m_end.isFinished(); }
    void await_suspend(std::coroutine_handle<> waiting) const { m_end.await_suspend(waiting); }
    T await_resume() const { return take(); }

private:
    std::shared_ptr<std::optional<T>> m_result = std::make_shared<std::optional<T>>();
    Job<> m_end;
};

//! Calls \a work with copies of \a arguments on a thread of \a pool, or at once if that is null.
template <typename Work, typename... Arguments>
[[nodiscard]] auto onWorker(QThreadPool *pool, Work work, Arguments &&...arguments)
{
    return Job<std::remove_cvref_t<std::invoke_result_t<Work &, std::decay_t<Arguments>...>>>(
        pool, [todo = std::move(work), ... values = std::forward<Arguments>(arguments)]() mutable {
            return std::invoke(todo, std::move(values)...);
        });
}

template <typename Work, typename... Arguments>
    requires(!std::is_convertible_v<Work, QThreadPool *>)
[[nodiscard]] auto onWorker(Work work, Arguments &&...arguments)
{
    return onWorker(QThreadPool::globalInstance(), std::move(work), std::forward<Arguments>(arguments)...);
}

//! Above this many bytes a text is read on a worker, so that the window does not stand still.
inline constexpr qsizetype largestOnThisThread = qsizetype(1024) * 1024;

//! The pool for work on this many \a bytes: none if they are \a few, because changing threads would cost more.
[[nodiscard]] QThreadPool *poolFor(qsizetype bytes, qsizetype few = largestOnThisThread);

//! Keeps only the newest job: starting another cancels the one before, whose result is dropped. GUI thread.
template <typename Result>
class LatestJob
{
public:
    LatestJob() = default;
    ~LatestJob() { cancel(); }
    Q_DISABLE_COPY_MOVE(LatestJob)

    [[nodiscard]] bool isRunning() const { return m_cancelled != nullptr; }
    void cancel()
    {
        if (m_cancelled)
            *std::exchange(m_cancelled, nullptr) = true;
    }

    //! \a work is destroyed on the worker, because it may hold a million messages. \a context owns this object.
    void start(QObject *context, std::move_only_function<std::optional<Result>(const std::atomic_bool &cancelled)> work,
               std::move_only_function<void(Result)> done, QThreadPool *pool = QThreadPool::globalInstance())
    {
        cancel();
        m_cancelled = std::make_shared<std::atomic_bool>();
        onWorker(pool, [cancelled = m_cancelled, todo = std::move(work)]() mutable {
            auto once = std::move(todo);
            return *cancelled ? std::optional<Result>() : once(*cancelled);
        }).then(context, [this, own = m_cancelled, receive = std::move(done)](std::optional<Result> result) mutable {
            if (own != m_cancelled)
                return;
            m_cancelled = nullptr;
            if (result)
                receive(*std::move(result));
        });
    }

    //! For \a work that runs to its end once it has started.
    template <std::invocable Work>
    void start(QObject *context, Work work, std::move_only_function<void(Result)> done)
    {
        start(context, [todo = std::move(work)](const std::atomic_bool &) { return todo(); }, std::move(done));
    }

private:
    std::shared_ptr<std::atomic_bool> m_cancelled; //!< of the running job
};

} // namespace dlo
