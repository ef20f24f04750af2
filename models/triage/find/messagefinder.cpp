// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/find/messagefinder.h"

#include "base/core/job.h"
#include "triage/find/dlqscheduler.h"
#include "triage/find/historyfollower.h"
#include "triage/find/hitlimit.h"
#include "triage/find/resultrows.h"

#include <QThreadPool>

namespace dlo {

namespace {

//! Freeing many rows takes too long for the GUI thread.
template <typename Value>
void freeOnWorker(Value value)
{
    if (QThreadPool *pool = QThreadPool::globalInstance())
        pool->start([kept = std::move(value)] { });
}

} // namespace

MessageFinder::MessageFinder(FindQuery query, Journal &journal, Options options, QObject *parent)
    : QObject(parent)
    , m_query(std::move(query))
    , m_publishesPartialResults(options.publishesPartialResults)
    , m_limit(std::make_shared<HitLimit>(m_query, options.maxPartialMatches))
    , m_history(std::make_unique<HistoryFollower>(journal, m_query, std::move(options.history), m_limit))
    , m_dlqs(std::make_unique<DlqScheduler>(m_query, m_limit, journal))
    , m_results(std::make_shared<const FindResults>(FindResults{.isList = m_query.isList()}))
{
    connect(m_dlqs.get(), &DlqScheduler::found, m_history.get(), &HistoryFollower::follow);
    connect(m_dlqs.get(), &DlqScheduler::found, this, &MessageFinder::invalidateRows);
    connect(m_dlqs.get(), &DlqScheduler::progressed, this, &MessageFinder::scheduleUpdate);
    connect(m_dlqs.get(), &DlqScheduler::masksChanged, this, &MessageFinder::restartHistory);
    connect(m_history.get(), &HistoryFollower::hitsChanged, this, &MessageFinder::invalidateRows);
    connect(m_history.get(), &HistoryFollower::progressed, this, &MessageFinder::scheduleUpdate);
    connect(&m_updateTimer, &QTimer::timeout, this, &MessageFinder::update);
    m_updateTimer.setSingleShot(true);
    m_updateTimer.start(0);
}

MessageFinder::~MessageFinder()
{
    MergeInput hits;
    m_dlqs->addTo(hits);
    m_history->addTo(hits);
    m_dlqs.reset();
    m_history.reset();
    freeOnWorker(std::pair(std::move(hits), std::move(m_results)));
}

void MessageFinder::setSource(const FindSource &source)
{
    m_dlqs->setSource(source);
    markRunning();
}

void MessageFinder::confirmReads()
{
    m_dlqs->confirmReads();
    markRunning();
}

void MessageFinder::restartHistory()
{
    m_history->restart();
    MergeInput input;
    m_dlqs->addTo(input);
    for (const auto &page : input.listed)
        m_history->follow(*page);
}

void MessageFinder::retry()
{
    Q_EMIT retrying();
    if (m_history->hasLockedEntries())
        restartHistory();
    m_history->retry();
    m_dlqs->retry();
    markRunning();
}

void MessageFinder::cancel()
{
    m_history->cancel();
    m_dlqs->cancel();
    scheduleUpdate();
}

void MessageFinder::setField(const QString &path)
{
    m_field = path;
    invalidateRows();
}

bool MessageFinder::isReading() const
{
    return m_history->isRunning() || m_dlqs->isRunning();
}

void MessageFinder::markRunning()
{
    if (!isReading())
        return;
    m_coverage.isRunning = true;
    invalidateRows();
    m_updateTimer.start(0);
}

void MessageFinder::invalidateRows()
{
    m_areRowsStale = true;
    scheduleUpdate();
}

void MessageFinder::scheduleUpdate()
{
    // A long result is rebuilt less often, which leaves the workers to the reads.
    constexpr int intervalMs = 100;
    constexpr size_t rowsPerMs = 100;
    m_isUpdateDue = true;
    if (!isReading())
        m_updateTimer.start(0);
    else if (!m_updateTimer.isActive())
        m_updateTimer.start(intervalMs + int(m_results->rows.size() / rowsPerMs));
}

void MessageFinder::update()
{
    if (m_isMerging)
        return;
    m_isUpdateDue = false;
    FindCoverage coverage{.isRunning = isReading()};
    m_dlqs->addTo(coverage);
    m_history->addTo(coverage);
    const bool isCurrent = !m_areRowsStale && m_results->isPending == coverage.isRunning;
    if (isCurrent || (coverage.isRunning && !m_publishesPartialResults))
        return publish(nullptr, std::move(coverage));

    MergeInput input{.query = m_query, .isPending = coverage.isRunning, .field = m_field};
    m_dlqs->addTo(input);
    m_history->addTo(input);
    m_areRowsStale = false;
    m_isMerging = true;
    onWorker([input] {
        return std::make_shared<const FindResults>(buildResults(input));
    }).then(this, [this, coverage](std::shared_ptr<const FindResults> results) {
        m_isMerging = false;
        if (m_isUpdateDue)
            scheduleUpdate();
        // The search may have been continued during the merge, and then has not finished.
        FindCoverage current = coverage;
        current.isRunning |= m_coverage.isRunning && m_areRowsStale;
        publish(std::move(results), std::move(current));
    });
}

void MessageFinder::publish(std::shared_ptr<const FindResults> results, FindCoverage coverage)
{
    auto replaced = results ? std::exchange(m_results, std::move(results)) : nullptr;
    if (m_limit->wasExceeded(m_results->field))
        coverage.gaps.push_back({.reason = FindGap::Reason::TooManyMatches});
    const bool isAnyMissing = m_results->bestRows == 0 || m_results->count(FindState::NotFound) > 0;
    for (FindGap &gap : coverage.gaps)
        gap.mayHideMissing = isAnyMissing && gap.reason >= FindGap::Reason::BulkActions;
    std::ranges::stable_sort(coverage.gaps, {},
                             [](const FindGap &gap) { return std::tie(gap.reason, gap.connectionName, gap.queue); });
    const bool wasRunning = std::exchange(m_coverage, std::move(coverage)).isRunning;
    const QPointer self(this);
    if (replaced) {
        Q_EMIT resultsChanged();
        freeOnWorker(std::move(replaced));
    }
    if (self)
        Q_EMIT coverageChanged();
    if (self && wasRunning && !isRunning())
        Q_EMIT finished();
}

} // namespace dlo
