// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "redrive/plan/runkeeper.h"
#include "redrive/redriverunner.h"

namespace dlo {

/*! Starts and resumes runs, for the window and the command line alike: the plan and the run's row are on disk before
    the first request. Belongs to its runner. GUI thread. */
class RunLauncher : public QObject
{
    Q_OBJECT

public:
    //! Makes the runner of a plan, with its broker, lock and keys, not started.
    using MakeRunner = std::function<RedriveRunner *(RedrivePlan)>;

    //! A new run of \a plan, as planAfter() has left it, which launch() starts.
    [[nodiscard]] static RunLauncher *create(const SavedPlan &plan, const MakeRunner &make, Journal &journal,
                                             RunKeeper::Attended attended);
    //! What is left of an interrupted run, as restAfter() has left it, which launch() resumes.
    [[nodiscard]] static RunLauncher *create(const RunKeeper::Rest &rest, const MakeRunner &make, Journal &journal,
                                             RunKeeper::Attended attended);

    //! Called when a new run has its row in the journal, before anything is sent.
    void setRecorder(std::function<void(qint64 run)> record) { m_record = std::move(record); }

    //! \a at: not before that time. After an error (those of RunKeeper::begin()) nothing was sent and the runner is
    //! still Ready. A runner that was cancelled meanwhile is not started. After "payloads-not-read" (see
    //! brokerpayloads.h) the run can be resumed later.
    QCoro::Task<Result<void>> launch(std::optional<EpochMs> at = std::nullopt);
    [[nodiscard]] RedriveRunner &runner() const { return *m_runner; }
    [[nodiscard]] RunKeeper &keeper() const { return *m_keeper; }

private:
    RunLauncher(const SavedPlan &plan, const MakeRunner &make, Journal &journal, RunKeeper::Attended attended);

    RedriveRunner *m_runner = nullptr;
    RunKeeper *m_keeper = nullptr;
    QPointer<Journal> m_journal;
    QString m_folder; //!< of kept plans
    std::optional<SavedPlan> m_unwritten; //!< of a new run
    std::function<void(qint64)> m_record;
};

} // namespace dlo
