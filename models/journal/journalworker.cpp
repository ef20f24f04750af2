// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "journal/journalworker.h"

#include <QCoreApplication>

#include <utility>

using namespace Qt::StringLiterals;

namespace dlo {

namespace {

//! Callers whose answers are ready. They are resumed even after their journal is destroyed, and those that the event
//! loop no longer reaches stay here until the process ends.
struct AnsweredCalls
{
    QMutex mutex;
    std::vector<std::coroutine_handle<>> waiters;

    static AnsweredCalls &instance()
    {
        static auto *const calls = new AnsweredCalls;
        return *calls;
    }
    static void resumeAll()
    {
        QMutexLocker lock(&instance().mutex);
        const auto ready = std::exchange(instance().waiters, {});
        lock.unlock();
        for (const auto waiter : ready)
            waiter.resume();
    }
};

bool joinsTransaction(JournalAccess access)
{
    return access == JournalAccess::Write || access == JournalAccess::Peek;
}

} // namespace

JournalWorker::JournalWorker(const QString &path)
    : m_file(path)
    , m_thread(u"journal"_s)
{ }

JournalWorker::~JournalWorker()
{
    start();
    m_thread.post([this] { m_file.close(); });
    m_thread.drain();
}

void JournalWorker::Job::await_suspend(std::coroutine_handle<> handle)
{
    waiter = handle;
    {
        const QMutexLocker lock(&worker->m_mutex);
        worker->m_jobs.push_back(this);
    }
    if (!joinsTransaction(access))
        worker->start();
    else if (!std::exchange(worker->m_startIsPosted, true))
        QMetaObject::invokeMethod(&worker->m_context, [self = worker] { self->start(); }, Qt::QueuedConnection);
}

void JournalWorker::start()
{
    m_startIsPosted = false;
    const QMutexLocker lock(&m_mutex);
    if (m_jobs.empty() || std::exchange(m_isWorking, true))
        return;
    m_thread.post([this] {
        for (auto jobs = takeBatch(); !jobs.empty(); jobs = takeBatch())
            run(jobs);
    });
}

//! The next job, with those that may share its transaction.
std::vector<JournalWorker::Job *> JournalWorker::takeBatch()
{
    constexpr std::size_t largestBatch = 256;
    const QMutexLocker lock(&m_mutex);
    std::vector<Job *> jobs;
    while (!m_jobs.empty() && jobs.size() < largestBatch
           && (jobs.empty()
               || (jobs.front()->access == JournalAccess::Write && joinsTransaction(m_jobs.front()->access)))) {
        jobs.push_back(m_jobs.front());
        m_jobs.pop_front();
    }
    m_isWorking = !jobs.empty();
    return jobs;
}

void JournalWorker::run(std::span<Job *const> jobs)
{
    bool hasBegun = false;
    const auto work = [&]() -> Result<void> {
        hasBegun = true;
        for (Job *job : jobs) {
            job->outcome = job->work(m_file);
            if (!job->outcome && job->outcome.error().kind == ErrorKind::Unavailable)
                return job->outcome;
        }
        return {};
    };
    Job &first = *jobs.front();
    auto done = first.access == JournalAccess::Recover ? Result<void>() : m_file.open();
    if (done)
        done = first.access == JournalAccess::Write ? m_file.transact(work) : work();
    if (!done) {
        m_file.noteFailure(done.error());
        // If nothing has run, no job is to blame, and each retry would wait for the same lock again.
        if (hasBegun && jobs.size() > 1) {
            for (Job *const &job : jobs)
                run({&job, 1});
            return;
        }
        for (Job *job : jobs) {
            job->outcome = done;
            for (const qint64 entry : std::as_const(job->entries))
                m_file.lostEntries().insert(entry);
        }
    }
    auto &answered = AnsweredCalls::instance();
    const QMutexLocker lock(&answered.mutex);
    for (Job *job : jobs) {
        job->trouble = m_file.trouble();
        job->idKey = m_file.idKey();
        answered.waiters.push_back(job->waiter);
    }
    QMetaObject::invokeMethod(QCoreApplication::instance(), &AnsweredCalls::resumeAll, Qt::QueuedConnection);
}

} // namespace dlo
