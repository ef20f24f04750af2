// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "repeats/queuescanner.h"

#include "journal/repeatmatch.h"
#include "session/session.h"

#include <QDateTime>
#include <QPointer>

#include <algorithm>

using namespace std::chrono_literals;

namespace dlo {

QueueScanner::QueueScanner(Session &session, const ScanIntervals &pace, QObject *parent)
    : QObject(parent)
    , m_session(session)
    , m_intervals(pace)
    , m_plan(pace.betweenScans, pace.settling)
{
    m_clock.start();
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, &QueueScanner::scanNext);
    connect(&session, &Session::stateChanged, this, &QueueScanner::onState);
    connect(&session.depth(), &DepthSampler::sampled, this, &QueueScanner::onDepths);
}

void QueueScanner::onState()
{
    if (m_session.state() == Session::State::Connecting) {
        m_refused = false;
        m_troubleUntil.reset();
    }
    scanNext();
}

void QueueScanner::onDepths()
{
    const QStringList queues = m_plan.queues();
    for (const QString &queue : queues) {
        const DepthSeries *series = m_session.depth().series(queue);
        m_plan.noteDepth(queue, series ? series->last() : std::nullopt, now());
    }
    scanNext();
}

bool QueueScanner::canScan() const
{
    // With separate DLQs, a repeat failure is not in the queue that a scan reads.
    return m_session.isReady() && !m_session.isUnreachable() && m_session.canReadFreely()
        && !m_session.info().capabilities.deadLetterQueues && !m_refused && !m_session.depth().error();
}

//! What is in the way now passes with a sampling or a change of the session's state, which both come here.
void QueueScanner::scanNext()
{
    if (m_isScanning || !canScan() || m_troubleUntil > now())
        return;
    if (const auto what = m_plan.begin(now()))
        scan(*what);
    else if (const auto next = m_plan.nextAt())
        m_timer.start(std::max<ScanSchedule::Time>(*next - now(), 1ms));
}

QCoro::Task<void> QueueScanner::scan(ScanSchedule::Scan what)
{
    const QPointer self(this);
    m_isScanning = true;
    const LetterQuery query{.queue = what.queue};
    std::optional<EpochMs> newest;
    bool isFarEnough = false;
    bool whole = true;
    auto reader = m_session.read(query);
    for (int pages = 0; !isFarEnough && pages < m_intervals.mostPages; ++pages) {
        auto page = co_await reader->next();
        if (!self)
            co_return;
        whole = page.has_value();
        if (!page) {
            noteError(page.error());
            break;
        }
        isFarEnough = reader->atEnd();
        std::erase_if(page->letters, [&](const DeadLetter &letter) { return !query.matches(letter); });
        for (const DeadLetter &letter : page->letters) {
            if (letter.failedAt) {
                newest = std::max(newest, letter.failedAt);
                isFarEnough = isFarEnough || !repeatmatch::failedAfter(*letter.failedAt, what.since);
            }
        }
        Q_EMIT seen(LetterStore::Entry::ofAll(std::move(page->letters)));
        if (!self)
            co_return;
    }
    reader.reset();
    if (whole)
        m_plan.done(what.queue, newest);
    else
        m_plan.failed(what.queue);
    m_isScanning = false;
    scanNext();
}

void QueueScanner::noteError(const Error &error)
{
    m_refused
        = error.kind == ErrorKind::Auth || error.kind == ErrorKind::Forbidden || error.kind == ErrorKind::RouteMissing;
    m_troubleUntil = now() + std::max(m_intervals.trouble, error.retryAfter.value_or(0ms));
}

} // namespace dlo
