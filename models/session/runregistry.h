// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/queueanswers.h"
#include "journal/verdict.h"
#include "redrive/redriveplan.h"
#include "redrive/preflight/preflightcheck.h"

#include <QObject>
#include <QPointer>

namespace dlo {

class PlanCheck;
class Preflight;
class RedriveRunner;
class Session;

//! The runs of a connection. Gives each the session's broker, write lock and list. GUI thread.
class RunRegistry final : public QObject
{
    Q_OBJECT
public:
    explicit RunRegistry(Session &session)
        : m_session(session)
    { }

    //! A run that is not started, for RunLauncher. It belongs to the session and may be deleted once it has ended.
    [[nodiscard]] RedriveRunner *make(RedrivePlan plan);
    //! Not started. Works while the connection is read-only, too.
    [[nodiscard]] Preflight *makePreflight(RedrivePlan plan, QObject *parent) const;
    //! The same with the rule, and the connection's answers as well as those \a given in a review.
    [[nodiscard]] PlanCheck *makeCheck(RedrivePlan plan, QObject *parent, const QueueAnswers &given = {}) const;
    void setWaits(std::function<PreflightContext::WaitSource()> waits)
    {
        m_waits = std::move(waits);
    } //!< for each check
    void setKeySource(RedrivePlan::KeySource keys) { m_keys = std::move(keys); } //!< for the envelopes of both
    [[nodiscard]] const RedrivePlan::KeySource &keySource() const { return m_keys; }

    void forEach(const std::function<void(RedriveRunner &)> &call) const;
    //! Runs that have letters left and were not stopped, including those that are paused or scheduled.
    [[nodiscard]] std::vector<RedriveRunner *> open() const;
    [[nodiscard]] bool isAnyActive() const; //!< sending, or waiting for a response

Q_SIGNALS:
    void acted(const dlo::Verdict &verdict);
    void changed(); //!< the state of a run
    void stopped(); //!< a run was paused, has ended or was deleted

private:
    void onProgress(const RedriveRunner &run, const QList<qsizetype> &rows);
    void onState(RedriveRunner &run);

    Session &m_session;
    std::function<PreflightContext::WaitSource()> m_waits;
    RedrivePlan::KeySource m_keys;
    std::vector<QPointer<RedriveRunner>> m_runs;
};

} // namespace dlo
