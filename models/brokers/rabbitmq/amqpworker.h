// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/rabbitmq/amqpconnection.h"
#include "base/core/pendingcalls.h"

#include <QCoroTask>

#include <memory>
#include <mutex>
#include <vector>

class QThread;
class QTimer;

namespace dlo::rabbitmq {

//! The worker's side of AmqpHolder or AmqpPublisher.
class AmqpSession : public AmqpConnection::Listener
{
public:
    //! Does what is due after a batch of calls, or after sleep().
    virtual void serve() = 0;
    //! Until there is something to serve, or the worker is woken.
    virtual void sleep() = 0;
    virtual void finish() = 0;
};

//! Runs an AmqpSession on a thread, and carries calls to it and results back. GUI thread, unless stated otherwise.
class AmqpWorker : public std::enable_shared_from_this<AmqpWorker>
{
public:
    //! Answers one call. Worker thread.
    template <typename T>
    class Reply
    {
    public:
        Reply(AmqpWorker *worker, std::shared_ptr<PendingCalls::CallFor<T>> call)
            : m_worker(worker)
            , m_call(std::move(call))
        { }

        //! Before a write that changes something. False: the caller was told that nothing happened, so do not write.
        [[nodiscard]] bool beginWrite() const { return m_worker->m_calls->beginWrite(*m_call); }
        //! Only the first answer counts.
        void operator()(Result<T> result)
        {
            if (!m_call)
                return;
            m_call->result = std::move(result);
            m_worker->m_calls->answer(std::exchange(m_call, nullptr));
        }

    private:
        AmqpWorker *m_worker;
        std::shared_ptr<PendingCalls::CallFor<T>> m_call;
    };

    using SessionFactory = std::function<std::unique_ptr<AmqpSession>(AmqpControl &)>;
    explicit AmqpWorker(SessionFactory factory);

    //! Runs \a job(Session &, Reply<T>) on the worker, which starts at the first call.
    template <typename T, typename Session, typename Job>
    static QCoro::Task<Result<T>> call(const std::shared_ptr<AmqpWorker> &worker, Job job)
    {
        return PendingCalls::await<T>(worker->m_calls, [worker, job = std::move(job)](const auto &pending) mutable {
            worker->post([job = std::move(job), reply = Reply<T>(worker.get(), pending)](AmqpSession &session) mutable {
                job(static_cast<Session &>(session), std::move(reply));
            });
        });
    }

    void close();

private:
    using Job = std::function<void(AmqpSession &)>;

    void post(Job job);
    void start();
    void run();
    bool isIdle();
    void stop();
    void checkWrite();
    static void joinAll();

    SessionFactory m_factory;
    AmqpControl m_control;
    QThread *m_thread = nullptr;
    QTimer *m_watchdog = nullptr;
    const std::shared_ptr<PendingCalls> m_calls = std::make_shared<PendingCalls>();

    std::mutex m_mutex;
    std::vector<Job> m_jobs;
};

} // namespace dlo::rabbitmq
