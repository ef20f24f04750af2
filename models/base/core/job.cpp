// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/job.h"

#include <QFutureWatcher>
#include <QtConcurrentRun>

namespace dlo {

Job<void>::Job(QThreadPool *pool, std::move_only_function<void()> work)
{
    if (pool)
        m_future = QtConcurrent::run(pool, [todo = std::move(work)]() mutable { todo(); });
    else
        work();
}

bool Job<void>::isFinished() const
{
    return !m_future || m_future->isFinished();
}

void Job<void>::wait() const
{
    if (auto future = m_future)
        future->waitForFinished();
}

void Job<void>::then(QObject *context, std::move_only_function<void()> done) const
{
    auto *watcher = new QFutureWatcher<void>(context);
    QObject::connect(watcher, &QFutureWatcherBase::finished, watcher, [watcher, receive = std::move(done)]() mutable {
        watcher->deleteLater();
        receive();
    });
    watcher->setFuture(m_future ? *m_future : QtFuture::makeReadyVoidFuture());
}

void Job<void>::await_suspend(std::coroutine_handle<> waiting) const
{
    then(nullptr, [waiting] { waiting.resume(); });
}

QThreadPool *poolFor(qsizetype bytes, qsizetype few)
{
    return bytes > few ? QThreadPool::globalInstance() : nullptr;
}

} // namespace dlo
