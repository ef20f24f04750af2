// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/find/dlqreading.h"

#include "base/core/job.h"
#include "triage/find/foreignhits.h"
#include "triage/find/hitlimit.h"
#include "triage/find/hitmatcher.h"
#include "triage/find/hitmerge.h"
#include "session/fileconnection.h"

namespace dlo {

namespace {

//! A read may also report a missing queue while a cluster moves it, so the list of queues decides.
QCoro::Task<bool> isDeletedDlq(Broker *broker, QString queue)
{
    if (!broker || queue.isEmpty() || !broker->info().capabilities.can(Ability::ListQueues))
        co_return false;
    const QStringList names{queue};
    const auto listed = co_await broker->queuesNamed(names);
    co_return listed.has_value() && listed->empty();
}

} // namespace

DlqReading::DlqReading(DlqTarget target, FindQuery query, std::shared_ptr<HitLimit> limit, Journal &journal)
    : m_target(std::move(target))
    , m_query(std::move(query))
    , m_limit(std::move(limit))
    , m_journal(journal)
{ }

DlqReading::~DlqReading()
{
    m_stop.request_stop();
}

void DlqReading::start(const FindSource &source)
{
    m_source = source;
    m_startedAt = QDateTime::currentMSecsSinceEpoch();
    m_limit->release(m_matcher.get());
    const FindHit origin{.connection = source.profile.id,
                         .connectionName = source.profile.name,
                         .broker = source.broker,
                         .readAt = m_startedAt,
                         .isInFile = isFileConnection(source.profile)};
    m_matcher = std::make_shared<HitMatcher>(m_query, MessageDecoder::of(source.client), origin, m_limit);
    m_outcome = {};
    m_gaps.clear();
    m_isSearched = false;
    m_isRunning = true;
    m_stop = {};
    read(m_stop.get_token());
}

void DlqReading::stop(FindGap::Reason reason)
{
    if (!std::exchange(m_isRunning, false))
        return;
    if (!m_isSearched)
        m_gaps = {m_source.gap(reason, m_target.queue)};
    m_stop.request_stop();
}

// The destructor requests the stop, so this object is alive for as long as there is none.
QCoro::Task<> DlqReading::read(std::stop_token stop)
{
    const auto earlierPages = std::ssize(m_pages);
    const auto filter = [matcher = m_matcher, stop](const LetterEntry &letter) {
        return stop.stop_requested() ? DlqScan::Match::No : matcher->test(letter);
    };
    const LetterQuery query{.queue = m_target.queue.isEmpty() ? std::nullopt : std::optional(m_target.queue),
                            .whateverItDoes = m_source.client->acceptsReadRisks(),
                            .range = {.states = StateFilter::All}};
    DlqScan::Request request{.query = query, .ahead = ReadAhead::Allowed, .filter = filter};
    const EpochMs startedAt = QDateTime::currentMSecsSinceEpoch();
    const auto all = std::make_shared<std::vector<LetterEntry>>();
    const bool feedsIndex = m_source.index && m_source.index->wantsMessages(m_target.queue);
    if (feedsIndex)
        request.observer
            = [all](const std::vector<LetterEntry> &page) { all->insert(all->end(), page.begin(), page.end()); };
    const auto scan = std::make_shared<DlqScan>(m_source.client.data(), request);
    // Cancelling ends this coroutine, so the call needs its own reference to the scan.
    const std::stop_callback onStop(stop, [&scan] { std::shared_ptr<DlqScan>(scan)->cancel(); });
    while (true) {
        auto letters = co_await scan->nextEntries();
        if (stop.stop_requested())
            co_return;
        m_outcome = scan->outcome();
        if (!letters)
            break;
        Q_EMIT progressed();
        if (letters->empty())
            continue;
        const MaskRules masks = m_source.masks;
        FindHits hits = co_await onWorker(
            [matcher = m_matcher, page = *std::move(letters), masks] { return matcher->hitsOf(page, masks); });
        if (stop.stop_requested())
            co_return;
        addPage(std::move(hits), masks);
    }
    if (feedsIndex && m_source.index && m_outcome.reachedLastPage())
        m_source.index->addMessages(m_target.queue, std::move(*all), startedAt,
                                    m_outcome.unseen + m_outcome.unreadable == 0);
    if (m_outcome.error && m_outcome.error->kind == ErrorKind::NotFound) {
        const bool isDeleted = co_await isDeletedDlq(m_source.client, m_target.queue);
        if (stop.stop_requested())
            co_return;
        if (isDeleted)
            m_outcome = {.end = DlqScan::End::LastPage, .read = m_outcome.read};
    }
    if (m_outcome.isComplete())
        m_pages.erase(m_pages.begin(), m_pages.begin() + earlierPages);
    recordOutcome();
    if (m_isSearched && !m_pages.empty() && m_source.client
        && m_source.client->info().capabilities.settlement == Settlement::MarkHandled)
        co_await findRedrivesOfOthers(stop);
    if (stop.stop_requested())
        co_return;
    m_isRunning = false;
    Q_EMIT ended();
}

QCoro::Task<> DlqReading::findRedrivesOfOthers(std::stop_token stop)
{
    const MaskRules masks = m_pages.back().masks;
    auto open = co_await onWorker([pages = m_pages] {
        std::vector<FindHit> hits;
        for (const Page &page : pages) {
            for (const auto &hit : *page.hits) {
                if (hit->state == FindState::Open)
                    hits.push_back(*hit);
            }
        }
        return hits;
    });
    if (stop.stop_requested() || open.empty())
        co_return;
    auto redriven = co_await hitsRedrivenByOthers(m_source.client, &m_journal, std::move(open), stop);
    if (stop.stop_requested() || redriven.empty())
        co_return;
    FindHits hits;
    for (FindHit &hit : redriven)
        hits.push_back(std::make_shared<const FindHit>(std::move(hit)));
    addPage(std::move(hits), masks);
}

void DlqReading::addPage(FindHits hits, const MaskRules &masks)
{
    m_pages.push_back({std::make_shared<const FindHits>(std::move(hits)), masks});
    Q_EMIT found(*m_pages.back().hits);
    if (masks != m_source.masks)
        applyMasks();
}

void DlqReading::recordOutcome()
{
    using enum FindGap::Reason;
    const auto &error = m_outcome.error;
    m_isSearched = m_outcome.reachedLastPage() || (error && isReadRisk(*error) && m_target.isCountedEmpty);
    if (!m_isSearched)
        m_gaps.push_back(error && error->kind != ErrorKind::Cancelled ? m_source.gap(*error, m_target.queue)
                                                                      : m_source.gap(NotConnected, m_target.queue));
    const ReadReport &report = m_outcome.report;
    for (const auto &[reason, count] :
         {std::pair(Unseen, m_outcome.unseen), std::pair(Unreadable, m_outcome.unreadable),
          std::pair(Undecodable, m_outcome.untested)}) {
        if (count > 0)
            m_gaps.emplace_back(m_source.gap(reason, m_target.queue, count)).unseenReason = report.unseenReason;
    }
    const RenewalReport &renewals = report.renewals;
    if (report.unreleased.count + report.moved + renewals.renewed + renewals.dropped + renewals.saved > 0
        || renewals.error)
        m_sideEffects.push_back({m_source.profile.name, m_target.queue, report});
}

void DlqReading::setMasks(const MaskRules &masks)
{
    if (std::exchange(m_source.masks, masks) != masks)
        applyMasks();
}

QCoro::Task<> DlqReading::applyMasks()
{
    if (std::exchange(m_isMasking, true))
        co_return;
    const QPointer self(this);
    while (true) {
        const MaskRules masks = m_source.masks;
        const auto stale = std::ranges::find_if(m_pages, [&masks](const Page &page) { return page.masks != masks; });
        if (stale == m_pages.end())
            break;
        const auto before = stale->hits;
        const auto after = co_await onWorker([matcher = m_matcher, before, masks] {
            return std::make_shared<const FindHits>(matcher->withMasks(*before, masks));
        });
        if (!self)
            co_return;
        if (const auto page = std::ranges::find(m_pages, before, &Page::hits); page != m_pages.end())
            *page = {after, masks};
        Q_EMIT found(*after);
    }
    m_isMasking = false;
}

void DlqReading::addTo(MergeInput &input) const
{
    for (const Page &page : m_pages)
        input.listed.push_back(page.hits);
    if (m_matcher)
        input.headerFields += m_matcher->headerFields();
    if (m_outcome.isComplete())
        input.completeReads.insert({m_source.broker, m_target.queue}, m_startedAt);
}

} // namespace dlo
