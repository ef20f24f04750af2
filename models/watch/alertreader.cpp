// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "watch/alertreader.h"

#include "watch/tallyremoval.h"

#include <QCoroFuture>
#include <QtConcurrentRun>

#include <algorithm>
#include <utility>

using namespace std::chrono_literals;

namespace dlo {

AlertReader::AlertReader(Session &session, std::function<EpochMs()> clock, QObject *parent)
    : QObject(parent)
    , m_session(session)
    , m_clock(std::move(clock))
{
    m_next.setSingleShot(true);
    m_next.setInterval(m_pace.betweenReadings);
    connect(&m_next, &QTimer::timeout, this, &AlertReader::scanNext);
    connect(&session.depth(), &DepthSampler::sampled, this, &AlertReader::takeDepths);
    connect(&session, &Session::acted, this,
            [this](const Verdict &verdict) { tallyRemoval(m_tally, verdict, m_clock()); });
    connect(&session.loader(), &LetterLoader::changed, this, &AlertReader::takeList);
}

void AlertReader::setPace(const Pace &pace)
{
    m_pace = pace;
    m_next.setInterval(pace.betweenReadings);
}

void AlertReader::setRules(const std::vector<AlertRule> &rules)
{
    m_rules.clear();
    std::ranges::copy_if(rules, std::back_inserter(m_rules), [this](const AlertRule &rule) {
        return rule.enabled && (rule.connection.isEmpty() || rule.connection == m_session.profile().id);
    });
    takeList();
}

AlertEngine::Place AlertReader::place() const
{
    return {.broker = m_session.addressKey(),
            .connection = m_session.profile().id,
            .connectionName = m_session.profile().name};
}

//! As the sampler has it: a few readings may fail to come.
EpochMs AlertReader::gapLimit() const
{
    return std::max<EpochMs>(AlertEngine::usualGapLimit, 12 * m_session.depth().interval().count());
}

bool AlertReader::wants(AlertKind kind, const QString &queue) const
{
    return std::ranges::any_of(m_rules, [&](const AlertRule &rule) {
        return rule.kind == kind && (queue.isEmpty() || rule.queue.isEmpty() || rule.queue == queue);
    });
}

void AlertReader::takeDepths()
{
    const auto now = m_clock();
    const DepthSampler &sampler = m_session.depth();
    for (const auto &sample :
         sampler.error() ? m_tally.takeNothing() : m_tally.take(now, sampler.readings(), gapLimit()))
        m_looked[sample.key].arrived += sample.arrived;
    std::vector<AlertEngine::Reading> readings;
    for (const auto &key : m_session.depth().keys()) {
        if (sampler.isCarriedOver(key.first))
            continue; // not polled this time: an old value would distort rates and durations
        const auto depth = m_session.depth().series(key.first, key.second)->last();
        auto &looked = m_looked[key];
        const auto before = std::exchange(looked.depth, depth ? depth : looked.depth);
        if (depth && before && *depth < *before)
            looked.oldest.reset(); // it may be the one that went
        readings.push_back({.key = key,
                            .depth = depth,
                            .arrivalsPerMinute = looked.arrivals.add(
                                now, depth ? std::optional(looked.arrived) : std::nullopt, gapLimit()),
                            .oldest = looked.oldest,
                            .mayBeOlder = looked.mayBeOlder});
        const bool changed = depth && (!before || *depth > *before);
        const bool lost
            = depth && *depth > 0 && (!looked.oldest || looked.mayBeOlder) && wants(AlertKind::Oldest, key.first);
        if ((changed && *depth > 0 && wants(AlertKind::NewSignature, key.first)) || lost)
            wantLook(key.first);
    }
    Q_EMIT read(readings);
}

//! A list that was just read to its end.
void AlertReader::takeList()
{
    const auto &loader = m_session.loader();
    if (loader.state() != LetterLoader::State::Complete || loader.query().range.states != StateFilter::Open
        || !(wants(AlertKind::NewSignature, {}) || wants(AlertKind::Oldest, {})))
        return;
    const auto work = [letters = m_session.letters().store().snapshot(), decoder = m_session.letters().decoder()](
                          const std::atomic_bool &) { return std::optional(summarise(*letters, decoder)); };
    m_summary.start(*QThreadPool::globalInstance(), this, work,
                    [this, covered = loader.query(), whole = loader.tellsAll()](const auto &summary) {
                        takeSummary(summary, covered, whole);
                    });
}

//! \a whole: nothing of \a covered is missing from the summary.
void AlertReader::takeSummary(const std::map<DepthKey, LetterSummary> &summary, const LetterQuery &covered, bool whole)
{
    std::map<DepthKey, LetterSummary> all;
    if (whole) { // of what there is nothing in the list, there is none
        for (const auto &queue : m_session.queues())
            all[{queue.name, {}}];
        if (m_session.info().capabilities.lettersHaveGroups()) {
            for (const auto &group : m_session.catalogue().groups())
                all[{group.queue, group.name}];
        }
    }
    for (const auto &[key, each] : summary)
        all[key] = each;
    std::vector<AlertEngine::Reading> readings;
    for (const auto &[key, each] : all) {
        const bool tells
            = (!covered.queue || *covered.queue == key.first) && (!covered.group || *covered.group == key.second);
        if (!tells)
            continue;
        auto &looked = m_looked[key];
        if (whole || (each.oldest && (!looked.oldest || *each.oldest < *looked.oldest))) {
            looked.oldest = each.oldest;
            looked.mayBeOlder = !whole;
        }
        readings.push_back(
            {.key = key, .oldest = looked.oldest, .mayBeOlder = looked.mayBeOlder, .errors = each.errors});
    }
    Q_EMIT read(readings);
}

void AlertReader::wantLook(const QString &queue)
{
    if (std::ranges::find(m_queue, queue) == m_queue.end())
        m_queue.push_back(queue);
    if (!m_looking && !m_next.isActive())
        m_next.start();
}

void AlertReader::scanNext()
{
    if (m_looking || !m_session.isReady() || !m_session.canReadFreely())
        return;
    const auto due = std::ranges::find_if(
        m_queue, [this](const QString &queue) { return m_lookedAt.value(queue, QDeadlineTimer(0)).hasExpired(); });
    if (due == m_queue.end()) {
        if (!m_queue.empty())
            m_next.start();
        return;
    }
    m_looking = true;
    auto queue = std::move(*due);
    m_queue.erase(due);
    m_lookedAt[queue] = QDeadlineTimer(m_pace.ofAQueue);
    look(std::move(queue));
}

//! The newest page; further ones only where a rule asks for the oldest letter.
QCoro::Task<void> AlertReader::look(QString queue)
{
    const QPointer self(this);
    const LetterQuery query{.queue = queue};
    const int most = wants(AlertKind::Oldest, queue) ? mostPages : 1;
    auto reader = m_session.read(query);
    std::vector<DeadLetter> letters;
    bool whole = false;
    for (int pages = 0; pages < most && !reader->atEnd(); ++pages) {
        auto page = co_await reader->next();
        if (!self)
            co_return;
        if (!page)
            co_return endLook(page.error());
        whole = reader->atEnd() && page->tellsAll();
        std::erase_if(page->letters, [&](const DeadLetter &letter) { return !query.matches(letter); });
        std::ranges::move(page->letters, std::back_inserter(letters));
    }
    reader.reset();
    auto future = QtConcurrent::run([letters = std::move(letters), decoder = m_session.letters().decoder()] mutable {
        return summarise(LetterStore::Entry::ofAll(std::move(letters)), decoder);
    });
    const auto summary = co_await qCoro(future).takeResult();
    if (!self)
        co_return;
    if (!whole && most > 1)
        m_lookedAt[queue] = QDeadlineTimer(m_pace.longest); // too many to be read each minute
    takeSummary(summary, query, whole);
    if (self)
        endLook(std::nullopt);
}

void AlertReader::endLook(const std::optional<Error> &error)
{
    m_looking = false;
    m_failures = error ? m_failures + 1 : 0;
    const auto backedOff = m_pace.betweenReadings * (1 << std::min(m_failures, 10));
    const auto asked = error ? error->retryAfter.value_or(0ms) : 0ms;
    if (!m_queue.empty())
        m_next.start(std::max(std::min<std::chrono::milliseconds>(backedOff, m_pace.longest), asked));
}

} // namespace dlo
