// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "session/blockagewatch.h"

#include "brokers/queueselection.h"
#include "session/session.h"

#include <QElapsedTimer>

#include <algorithm>

using namespace std::chrono_literals;

namespace dlo {

BlockageWatch::BlockageWatch(Session &session)
    : m_session(session)
    , m_job([this] { check(); }, session.scheduler())
{ }

void BlockageWatch::start()
{
    connect(&m_session, &Session::stateChanged, this, &BlockageWatch::followSession, Qt::UniqueConnection);
    followSession();
}

void BlockageWatch::followSession()
{
    if (!m_session.isReady())
        setProbe(nullptr);
    else if (m_broker != m_session.client())
        setProbe(m_session.client()->blockageProbe());
}

void BlockageWatch::setProbe(std::shared_ptr<BlockageProbe> probe)
{
    m_broker = m_session.isReady() ? m_session.client() : nullptr;
    m_probe = std::move(probe);
    m_isChecking = m_isDenied = false;
    if (m_probe)
        m_job.start(1s); // The queues and the first list come first.
    setReport({});
}

bool BlockageWatch::isSupported() const
{
    return m_probe || (m_session.isReady() && m_session.client()->blockageProbe());
}

bool BlockageWatch::isDenied() const
{
    return m_isDenied || !m_session.can(Ability::ListGroups);
}

QCoro::Task<void> BlockageWatch::check()
{
    constexpr std::chrono::milliseconds interval = 30s;
    if (!m_probe || m_isChecking)
        co_return;
    const QPointer self(this);
    const auto probe = m_probe;
    const EpochMs now = m_session.depth().now();
    QElapsedTimer elapsed;
    elapsed.start();
    Result<BlockageReport> report = fail(closedError());
    if (!m_session.isUnreachable() && m_session.can(Ability::ListGroups)) {
        m_isChecking = true;
        report = co_await probe->check(now);
        if (!self || probe != m_probe)
            co_return;
        m_isChecking = false;
    }
    m_isDenied
        = !report && (report.error().kind == ErrorKind::Forbidden || report.error().kind == ErrorKind::RouteMissing);
    m_job.finish(report ? nullptr : &report.error());
    if (!report) {
        m_job.start(m_isDenied ? 10min : m_job.backOff(interval, 2 * interval));
        if (m_isDenied || now - m_checkedAt > BlockageProbe::longestGapMs)
            setReport({});
        co_return;
    }
    // A broker that needs long for a check is asked less often.
    const std::chrono::milliseconds took(elapsed.elapsed());
    m_job.start(report->needsRecheck ? 5s : std::clamp(5 * took, interval, 3 * interval));
    m_checkedAt = now;
    setReport(std::move(*report));
    if (self)
        Q_EMIT checked();
}

void BlockageWatch::setReport(BlockageReport report)
{
    const bool hasChanged = !m_report.blocked.empty() || !report.blocked.empty();
    m_report = std::move(report);
    if (hasChanged)
        Q_EMIT changed();
}

std::vector<Blockage> BlockageWatch::of(const QString &queue, const QString &group) const
{
    std::vector<Blockage> found;
    if (m_report.blocked.empty())
        return found;
    const QSet<QString> queues = queuesFeeding(m_session.queues(), queue);
    std::ranges::copy_if(m_report.blocked, std::back_inserter(found), [&](const Blockage &blockage) {
        return (queue.isEmpty() || queues.contains(blockage.queue)) && (group.isEmpty() || blockage.group == group);
    });
    return found;
}

QCoro::Task<Result<BlockingMessage>> BlockageWatch::message(Blockage blockage, qint64 skip)
{
    const QPointer self(this);
    const auto probe = m_probe;
    if (!probe)
        co_return fail(closedError());
    auto found = co_await probe->message(std::move(blockage), skip);
    if (self && found && !*found && found->error() == NoBlockingMessage::Passed)
        m_job.start(0ms);
    co_return found;
}

} // namespace dlo
