// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include <QFutureWatcher>
#include <QtConcurrentRun>

#include <type_traits>
#include <utility>

namespace dlo {

/*! A result that always arrives through the event loop. QFuture::then() calls its continuation at once if the worker
   has already finished, so on a busy machine the result could arrive inside the call that asked for it. */
template <typename T>
class WorkerResult
{
public:
    explicit WorkerResult(QFuture<T> future)
        : m_future(std::move(future))
    { }

    //! Calls \a done with the result, unless \a context is destroyed first. Call it on the thread of \a context.
    template <typename Done>
    void then(QObject *context, Done done) &&
    {
        auto *watcher = new QFutureWatcher<T>(context);
        QObject::connect(watcher, &QFutureWatcherBase::finished, context, [watcher, done = std::move(done)]() mutable {
            watcher->deleteLater();
            if constexpr (std::is_void_v<T>)
                done();
            else
                done(watcher->future().takeResult());
        });
        watcher->setFuture(m_future);
    }

private:
    QFuture<T> m_future;
};

//! QtConcurrent::run() for a caller that continues with WorkerResult::then().
template <typename... Arguments>
[[nodiscard]] auto onWorker(Arguments &&...arguments)
{
    return WorkerResult(QtConcurrent::run(std::forward<Arguments>(arguments)...));
}

} // namespace dlo
