// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "journal/journal.h"
#include "journal/journalfile.h"
#include "base/storage/serialworker.h"

#include <QMutex>
#include <QPointer>

#include <coroutine>
#include <deque>
#include <functional>
#include <span>

namespace dlo {

enum class JournalAccess : std::uint8_t
{
    Read, //!< in no transaction, and without Journal::changed()
    Peek, //!< a short Read that joins the transaction of the writes before it instead of ending it; may run twice
    Write, //!< in a shared transaction; may run twice, and a refusal is not rolled back
    WriteAlone, //!< the call makes its own transaction
    Recover, //!< also on a file that cannot be opened
};

/*! Runs calls on a journal's file in order, on one thread, with group commit: the writes of one turn of the event loop,
    and those that arrive while the disk is busy, share a transaction. Nothing is answered before it is on disk. If the
    transaction fails, each write is retried alone, so that each has its own answer; if it cannot begin, all fail.
    Call it from the GUI thread. */
class JournalWorker
{
public:
    explicit JournalWorker(const QString &path);
    ~JournalWorker(); //!< waits for all calls
    Q_DISABLE_COPY_MOVE(JournalWorker)

    //! Runs \a call (JournalFile &). Cancelled without a journal. If the file fails, \a entries are lost, see
    //! JournalFile::lostEntries().
    template <typename Call, typename Answer = std::invoke_result_t<Call &, JournalFile &>>
    static QCoro::Task<Answer> ask(QPointer<Journal> journal, JournalAccess access, Call call,
                                   QList<qint64> entries = {})
    {
        if (!journal)
            co_return fail({.kind = ErrorKind::Cancelled, .code = QStringLiteral("stopped")});
        Answer answer;
        Job job{.worker = journal->m_worker.get(), .access = access, .entries = std::move(entries)};
        job.work = [&](JournalFile &file) {
            answer = call(file);
            return answer ? Result<void>() : fail(answer.error());
        };
        co_await job;
        if (journal && job.outcome && access != JournalAccess::Read && access != JournalAccess::Peek)
            Q_EMIT journal->changed();
        if (journal)
            journal->note(job.trouble, job.idKey);
        if (!job.outcome)
            co_return fail(job.outcome.error());
        co_return std::move(answer);
    }

private:
    //! Lives in the frame of the coroutine that awaits it.
    struct Job
    {
        JournalWorker *worker = nullptr;
        JournalAccess access = JournalAccess::Read;
        QList<qint64> entries = {};
        std::function<Result<void>(JournalFile &)> work = {};
        std::coroutine_handle<> waiter = {};
        Result<void> outcome = {};
        std::optional<Error> trouble = std::nullopt;
        Secret idKey = {};

        [[nodiscard]] static bool await_ready() { return false; }
        void await_suspend(std::coroutine_handle<> handle);
        static void await_resume() { }
    };
    void start();
    [[nodiscard]] std::vector<Job *> takeBatch();
    void run(std::span<Job *const> jobs);

    JournalFile m_file; //!< of the worker thread
    QObject m_context;
    bool m_startIsPosted = false;
    QMutex m_mutex; //!< for the next two
    std::deque<Job *> m_jobs;
    bool m_isWorking = false;
    SerialWorker m_thread;
};

//! Calls function(file, arguments...) on the worker of \a journal.
template <JournalAccess access = JournalAccess::Read, typename Function, typename... Arguments>
auto callJournal(Journal *journal, Function function, Arguments... arguments)
{
    return JournalWorker::ask(
        journal, access, [function = std::move(function), ... arguments = std::move(arguments)](JournalFile &file) {
            return std::invoke(function, file, arguments...);
        });
}

} // namespace dlo
