// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "brokers/rabbitmq/amqpworker.h"

#include <QCoreApplication>
#include <QThread>
#include <QTimer>

#include <algorithm>

namespace dlo::rabbitmq {

namespace {

//! Keeps each worker alive until its thread has ended. Never destroyed: a thread may be stuck in a DNS lookup at exit.
std::vector<std::shared_ptr<AmqpWorker>> &runningAmqpWorkers()
{
    static auto *const workers = new std::vector<std::shared_ptr<AmqpWorker>>;
    return *workers;
}

} // namespace

AmqpWorker::AmqpWorker(SessionFactory factory)
    : m_factory(std::move(factory))
{ }

void AmqpWorker::post(Job job)
{
    if (m_thread == nullptr)
        start();
    if (!m_watchdog->isActive())
        m_watchdog->start();
    const std::scoped_lock lock(m_mutex);
    m_jobs.push_back(std::move(job));
    if (m_jobs.size() == 1)
        m_control.socket.wake();
}

void AmqpWorker::start()
{
    qRemovePostRoutine(&AmqpWorker::joinAll);
    qAddPostRoutine(&AmqpWorker::joinAll);
    runningAmqpWorkers().push_back(shared_from_this());
    m_thread = QThread::create([this] { run(); });
    m_thread->setObjectName(QStringLiteral("amqp"));
    m_watchdog = new QTimer(m_thread);
    m_watchdog->setInterval(std::chrono::milliseconds(250));
    QObject::connect(m_watchdog, &QTimer::timeout, m_thread, [this] { checkWrite(); });
    QObject::connect(m_thread, &QThread::finished, m_thread, [this] {
        m_watchdog->stop();
        m_thread->setParent(QCoreApplication::instance()); // in case no event loop runs again
        m_thread->deleteLater();
        const auto self = shared_from_this();
        std::erase(runningAmqpWorkers(), self);
    });
    m_thread->start();
}

void AmqpWorker::run()
{
    const auto session = m_factory(m_control);
    while (!m_control.isClosing) {
        std::vector<Job> jobs;
        {
            const std::scoped_lock lock(m_mutex);
            jobs.swap(m_jobs);
        }
        for (const Job &job : jobs) {
            if (!m_control.isClosing)
                job(*session);
        }
        session->serve();
        // A wait for the broker may have consumed the wake-up.
        if (isIdle())
            session->sleep();
    }
    session->finish();
}

bool AmqpWorker::isIdle()
{
    const std::scoped_lock lock(m_mutex);
    return m_jobs.empty() && !m_control.isClosing;
}

void AmqpWorker::checkWrite()
{
    const qint64 deadline = m_control.writeDeadline;
    if (deadline != 0 && deadline < QDeadlineTimer::current().deadline()) {
        m_control.writeTimedOut = true;
        m_control.socket.cut();
    }
    if (m_calls->isEmpty() && !m_control.isClosing)
        m_watchdog->stop();
}

void AmqpWorker::stop()
{
    m_calls->stop();
    {
        const std::scoped_lock lock(m_mutex);
        if (m_control.isClosing.exchange(true))
            return;
        m_jobs.clear();
    }
    if (!m_control.isLoggedIn)
        m_control.socket.cut();
    m_control.socket.wake();
    if (m_watchdog != nullptr)
        m_watchdog->start();
}

void AmqpWorker::close()
{
    const auto self = shared_from_this();
    stop();
    m_calls->close();
}

void AmqpWorker::joinAll()
{
    using namespace std::chrono_literals;
    auto &workers = runningAmqpWorkers();
    for (const auto &worker : workers)
        worker->stop();
    const QDeadlineTimer orderly(2s);
    for (const auto &worker : workers) {
        if (!worker->m_thread->wait(orderly))
            worker->m_control.socket.cut();
    }
    const QDeadlineTimer forced(500ms);
    std::erase_if(workers, [&forced](const std::shared_ptr<AmqpWorker> &worker) {
        if (!worker->m_thread->wait(forced))
            return false;
        delete worker->m_thread;
        return true;
    });
}

} // namespace dlo::rabbitmq
