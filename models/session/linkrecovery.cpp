// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/linkrecovery.h"

#include "redrive/redriverunner.h"
#include "redrive/unfinishedbatch.h"
#include "session/session.h"

namespace dlo {

namespace {

constexpr std::chrono::seconds linkPoll{3};
//! Resolving may read the DLQ, which can count as a delivery. So it is repeated rarely, and then left to the user.
constexpr std::chrono::seconds resolvePause{45};
constexpr int mostResolves = 5;

} // namespace

LinkRecovery::LinkRecovery(Session &session, RedriveRunner &run)
    : QObject(&run)
    , m_session(session)
    , m_run(run)
    , m_hadOutage(session.info().outage() != nullptr)
{
    run.setLinkRestorer([this] { return restore(); });
    m_retry.callOnTimeout(this, &LinkRecovery::retry);
    connect(&run, &RedriveRunner::stateChanged, this, [this] {
        m_failedResolves = 0;
        m_retry.start(linkPoll);
    });
}

void LinkRecovery::retry()
{
    if (m_run.state() != RedriveRunner::State::Paused || m_run.link() != RedriveRunner::Link::Lost
        || m_failedResolves >= mostResolves)
        return m_retry.stop();
    // Repeating a rejected login could lock the account.
    if (m_run.haltReason() != HaltReason::Auth && !m_session.scheduler()->rejection() && m_session.isReady()
        && !m_session.writeLock().isLocked())
        m_run.restoreLink();
}

QCoro::Task<Result<void>> LinkRecovery::restore()
{
    const QPointer<LinkRecovery> self(this);
    if (!m_session.isReady())
        co_return fail(closedError());
    const auto info = co_await m_session.client()->probe();
    if (self && !info)
        m_session.health().noteError(info.error());
    if (!self || !info)
        co_return fail(info.error_or(closedError()));
    // Only one of two tunnels is back.
    if (const Limitation *outage = info->outage();
        outage && !outage->hidesQueues && (!m_hadOutage || !info->capabilities.can(Ability::Push)))
        co_return fail(*outage->cause);
    if (m_session.isUnreachable()) // polling has backed off
        m_session.depth().sampleNow();
    const auto resolved = co_await resolve(&m_session, m_run.run());
    if (self && !resolved && info->capabilities.reading != ReadEffect::None) {
        ++m_failedResolves;
        m_retry.start(resolvePause);
    }
    co_return resolved;
}

QCoro::Task<Result<void>> LinkRecovery::resolve(QPointer<Session> session, qint64 run)
{
    if (!session || !session->isReady())
        co_return fail(closedError());
    UnfinishedBatch batch(session->redriver(), session->journal());
    const auto resolved = co_await batch.resolveRun(run);
    co_return resolved.transform([](const UnfinishedBatch::Summary &) { });
}

} // namespace dlo
