// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/find/historyfollower.h"

#include "triage/find/hitlimit.h"
#include "triage/find/hitmerge.h"
#include "journal/journal.h"

namespace dlo {

namespace {

constexpr std::chrono::milliseconds journalChangeDelay{200};
//! Verifications and the actions of other processes come without a signal.
constexpr std::chrono::seconds journalPollInterval{3};

} // namespace

HistoryFollower::HistoryFollower(Journal &journal, FindQuery query, HistorySearch::Options options,
                                 std::shared_ptr<HitLimit> limit)
    : m_journal(journal)
    , m_query(std::move(query))
    , m_options(std::move(options))
    , m_limit(std::move(limit))
{
    m_timer.setSingleShot(true);
    connect(&m_timer, &QTimer::timeout, this, [this] { read(); });
    connect(&journal, &Journal::changed, this, &HistoryFollower::readSoon);
    restart();
}

void HistoryFollower::restart()
{
    m_search = std::make_shared<HistorySearch>(&m_journal, m_query, m_options);
    m_isReading = false;
    m_timer.start(0);
}

void HistoryFollower::follow(const FindHits &listed)
{
    std::vector<FindHit> hits;
    hits.reserve(listed.size());
    for (const auto &hit : listed) {
        hits.push_back(*hit);
        m_followed.insert({hit->broker, hit->key});
    }
    m_search->follow(std::move(hits));
}

void HistoryFollower::retry()
{
    m_isSearched = m_isSearched && !hasLockedEntries();
    if (m_isSearched || std::exchange(m_isRunning, true))
        return;
    readSoon();
}

void HistoryFollower::cancel()
{
    if (!std::exchange(m_isRunning, false))
        return;
    m_isReadDue = false;
    m_timer.stop();
    std::exchange(m_stop, {}).request_stop();
}

void HistoryFollower::readSoon()
{
    m_isReadDue = true;
    if (!m_isReading && (!m_timer.isActive() || m_timer.remainingTimeAsDuration() > journalChangeDelay))
        m_timer.start(journalChangeDelay);
}

QCoro::Task<> HistoryFollower::read()
{
    const std::weak_ptr search = m_search;
    const std::stop_token stop = m_stop.get_token();
    m_isReading = true;
    m_isReadDue = false;
    auto reading = m_search->read([this](HistoryMatches page) { take(std::move(page)); }, stop);
    const auto result = co_await reading;
    if (search.expired()) // This object was restarted or destroyed.
        co_return;
    m_isReading = false;
    if (!m_isSearched && !stop.stop_requested()) {
        m_isRunning = false;
        m_isSearched = result.has_value();
        m_error = result ? std::nullopt : std::optional(result.error());
        Q_EMIT progressed();
    }
    if (m_isReadDue)
        m_timer.start(journalChangeDelay);
    else if (m_isSearched)
        m_timer.start(journalPollInterval);
}

void HistoryFollower::take(HistoryMatches page)
{
    m_coverage = page.coverage;
    m_headerFields += page.headerFields;
    for (const qint64 entry : std::as_const(page.withdrawn))
        m_hits.remove(entry);
    for (FindHit &hit : page.hits) {
        const qint64 entry = hit.action->entry;
        if (m_hits.contains(entry) || m_followed.contains({hit.broker, hit.key}) || m_limit->take(hit.matches, this))
            m_hits.insert(entry, std::make_shared<const FindHit>(std::move(hit)));
        else
            m_search->drop(entry);
    }
    if (!page.hits.empty() || !page.withdrawn.isEmpty())
        Q_EMIT hitsChanged();
}

void HistoryFollower::addTo(FindCoverage &coverage) const
{
    using enum FindGap::Reason;
    coverage.isHistorySearched = m_isSearched;
    coverage.colleagueActions = m_coverage.ofColleagues;
    if (m_isRunning)
        return;
    if (!m_isSearched)
        coverage.gaps.push_back({.reason = m_error ? HistoryFailed : Cancelled, .error = m_error});
    if (hasLockedEntries())
        coverage.gaps.push_back({.reason = HistoryLocked, .messages = m_coverage.locked});
    if (const qint64 count = m_coverage.untested(); count > 0)
        coverage.gaps.push_back({.reason = HistoryWithoutPayloads, .messages = count});
    if (m_coverage.purges + m_coverage.serverSideRedrives > 0)
        coverage.gaps.push_back({.reason = BulkActions});
}

void HistoryFollower::addTo(MergeInput &input) const
{
    input.history = m_hits;
    input.headerFields += m_headerFields;
}

} // namespace dlo
