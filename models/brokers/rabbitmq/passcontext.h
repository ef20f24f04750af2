// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/rabbitmq/passservices.h"
#include "base/core/wakeup.h"

#include <QObject>

#include <unordered_set>

namespace dlo::rabbitmq {

//! The services of a connection's passes, and the waits that closing it must end. Made by std::make_shared.
class PassContext
{
public:
    explicit PassContext(std::shared_ptr<PassServices> services)
        : m_services(std::move(services))
    { }

    [[nodiscard]] PassServices &services() const { return *m_services; }
    [[nodiscard]] bool isClosed() const { return m_closed; }
    [[nodiscard]] const QObject *owner() const { return &m_timers; } //!< lives as long as the context
    void close();

    //! False if the context was closed. The caller keeps the context alive.
    QCoro::Task<bool> pause(std::chrono::milliseconds duration);

    //! The result of \a work, or Cancelled at once on close(), even while \a work waits for the journal or a worker.
    template <typename T>
    static QCoro::Task<Result<T>> untilClosed(std::shared_ptr<PassContext> context, QCoro::Task<Result<T>> work)
    {
        if (work.isReady())
            co_return co_await std::move(work);
        const auto result = std::make_shared<Result<T>>(fail(closedError()));
        const auto done = std::make_shared<Wakeup>();
        context->m_waits.insert(done);
        deliver(std::move(work), result, done);
        co_await *done;
        context->m_waits.erase(done);
        co_return std::move(*result);
    }

private:
    template <typename T>
    static QCoro::Task<> deliver(QCoro::Task<Result<T>> work, std::shared_ptr<Result<T>> result,
                                 std::shared_ptr<Wakeup> done)
    {
        *result = co_await std::move(work);
        done->open();
    }

    std::shared_ptr<PassServices> m_services;
    std::unordered_set<std::shared_ptr<Wakeup>> m_waits;
    QObject m_timers;
    bool m_closed = false;
};

} // namespace dlo::rabbitmq
