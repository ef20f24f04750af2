// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "watch/alertreader.h"

#include "watch/arrivalinputs.h"

#include <QCoroFuture>
#include <QtConcurrentRun>

#include <algorithm>
#include <cstdlib>
#include <utility>

using namespace std::chrono_literals;

namespace dlo {

AlertReader::AlertReader(Session &session, std::function<EpochMs()> clock, QObject *parent)
    : QObject(parent)
    , m_session(session)
    , m_clock(std::move(clock))
    , m_groups(session, m_clock)
{
    m_next.setSingleShot(true);
    m_next.setInterval(m_pace.betweenReadings);
    connect(&m_next, &QTimer::timeout, this, &AlertReader::scanNext);
    connect(&session.depth(), &DepthSampler::sampled, this, &AlertReader::takeDepths);
    connect(&session, &Session::acted, this, &AlertReader::takeAction);
    connect(&m_groups, &GroupDepthCounter::counted, this,
            [this](const DepthPoll &poll, const DepthReading &reading) { Q_EMIT read({takeDepth(poll, reading)}); });
    connect(&m_groups, &GroupDepthCounter::postponed, this, [this](const DepthKey &key, qint64 depth) {
        const Watched &watched = m_watched[key];
        if (depth > 0) // an old zero would end alerts
            Q_EMIT read({{.key = key,
                          .depth = depth,
                          .arrivalsPerMinute = watched.perMinute,
                          .mayBeMoreArrivals = true,
                          .oldest = watched.oldest,
                          .mayBeOlder = watched.mayBeOlder}});
    });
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
    for (Watched &watched : m_watched)
        watched.mayHaveLost = true; // a new rule about age needs more than the newest page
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

bool AlertReader::wants(AlertKind kind, const DepthKey &key) const
{
    return std::ranges::any_of(m_rules, [&](const AlertRule &rule) {
        return rule.kind == kind && alertrules::matches(rule, m_session.profile().id, key.first, key.second);
    });
}

bool AlertReader::isIdle() const
{
    return m_groups.isIdle() && m_queue.empty() && !m_looking && !m_isSummarising;
}

bool AlertReader::lacksGroup(const AlertRule &rule) const
{
    const QueueCatalogue &catalogue = m_session.catalogue();
    if (rule.group.isEmpty() || !m_session.info().capabilities.lettersHaveGroups()
        || !m_session.can(Ability::ListGroups) || catalogue.groupsError() || catalogue.readAt() == 0
        || (catalogue.isReadingGroups() && catalogue.groups().empty()))
        return false;
    const QString &connection = m_session.profile().id;
    for (const auto &[key, watched] : m_watched.asKeyValueRange()) {
        if (watched.depth > 0 && alertrules::matches(rule, connection, key.first, key.second))
            return false;
    }
    return std::ranges::none_of(catalogue.groups(), [&](const ConsumerGroup &group) {
        return alertrules::matches(rule, connection, group.queue, group.name);
    });
}

std::optional<RuleObstacle> AlertReader::obstacle(const AlertRule &rule) const
{
    using enum RuleObstacle::Kind;
    constexpr int toleratedMisses = 2;
    const bool needsDepth = rule.kind == AlertKind::Depth || rule.kind == AlertKind::Arrivals;
    std::optional<RuleObstacle> found;
    bool worksElsewhere = false;
    for (const auto &[key, watched] : m_watched.asKeyValueRange()) {
        if (!alertrules::matches(rule, m_session.profile().id, key.first, key.second))
            continue;
        if (needsDepth && watched.missedDepths > toleratedMisses)
            found = {NoDepth, key.first};
        else if (!needsDepth && watched.isUnreadable && watched.depth != 0)
            found = {Unreadable, key.first};
        else if (rule.kind == AlertKind::Oldest && watched.lacksAge)
            found = {NoAge, key.first};
        else
            worksElsewhere = true;
    }
    if (found)
        found->isPartial = worksElsewhere;
    return found;
}

void AlertReader::Watched::noteDeparture()
{
    oldest.reset();
    lacksAge = false;
    mayHaveLost = true;
    mayHaveNew = true; // a fall can hide arrivals
}

void AlertReader::takeAction(const Verdict &verdict)
{
    for (const OwnRemoval &removal : removalsOf(verdict)) {
        if (const auto watched = m_watched.find(removal.key); watched != m_watched.end()) {
            watched->arrivals.noteRemoved(m_clock(), removal.letters);
            watched->noteDeparture();
        }
    }
}

//! The groups that rules name and the last poll has no depth for, each with the reading of its queue.
std::map<DepthKey, DepthReading> AlertReader::uncountedGroups() const
{
    std::map<DepthKey, DepthReading> groups;
    const auto &readings = m_session.depth().readings();
    for (const AlertRule &rule : m_rules) {
        if (rule.group.isEmpty() || !m_session.info().capabilities.lettersHaveGroups())
            continue;
        for (const DepthReading &reading : readings) {
            if (reading.group.isEmpty() && (rule.queue.isEmpty() || rule.queue == reading.queue))
                groups[{reading.queue, rule.group}] = reading;
        }
    }
    for (const DepthReading &reading : readings) {
        if (reading.depth)
            groups.erase({reading.queue, reading.group});
    }
    return groups;
}

void AlertReader::takeDepths()
{
    const DepthPoll poll = latestPoll(m_session, m_clock());
    const auto uncounted = uncountedGroups();
    std::vector<AlertEngine::Reading> readings;
    QSet<DepthKey> polled;
    for (const DepthReading &reading : m_session.depth().readings()) {
        const DepthKey key{reading.queue, reading.group};
        polled.insert(key);
        // The old value of a skipped queue would distort rates and durations.
        if (!poll.skipped.contains(reading.queue) && !uncounted.contains(key))
            readings.push_back(takeDepth(poll, reading));
    }
    for (const auto &[key, watched] : m_watched.asKeyValueRange()) {
        if (!polled.contains(key) && !uncounted.contains(key)) {
            watched.arrivals.interrupt();
            watched.rate.interrupt();
            watched.missedDepths = 0;
        }
    }
    Q_EMIT read(readings);
    if (m_session.depth().error())
        return;
    m_groups.update(poll, uncounted);
    if (m_isListDue && !m_session.isBusy() && m_session.counts().ofList() == m_session.letters().total())
        takeList();
    if (std::ranges::any_of(m_rules, [this](const AlertRule &rule) { return lacksGroup(rule); }))
        m_session.catalogue().refreshGroups(); // it may have subscribed since
}

AlertEngine::Reading AlertReader::takeDepth(const DepthPoll &poll, const DepthReading &reading)
{
    const DepthKey key{reading.queue, reading.group};
    Watched &watched = m_watched[key];
    AlertEngine::Reading result{.key = key, .depth = reading.depth};
    if (reading.depth) {
        const auto count = poll.countOf(reading);
        const auto arrivals = watched.arrivals.add(count, poll.gapLimit);
        result.depthAge = count.at - count.earliest;
        result.arrivalsPerMinute = watched.rate.add(poll.at, arrivals, poll.gapLimit);
        result.mayBeMoreArrivals = arrivals.mayBeMore;
        if (reading.depth < watched.depth)
            watched.noteDeparture();
        watched.arrived += arrivals.count;
        watched.mayHaveNew = watched.mayHaveNew || arrivals.count > 0 || reading.depth != watched.depth;
        watched.depth = reading.depth;
        watched.missedDepths = 0;
    } else {
        watched.arrivals.interrupt();
        watched.rate.interrupt();
        watched.mayHaveNew = true;
        ++watched.missedDepths;
    }
    watched.perMinute = result.arrivalsPerMinute;
    result.oldest = watched.oldest;
    result.mayBeOlder = watched.mayBeOlder;
    if (watched.mayBeOlder && reading.oldest) { // too many to read, but the broker knows
        result.oldest = reading.oldest;
        result.mayBeOlder = false;
    }
    if (!m_session.canReadFreely()) {
        m_isListDue = std::exchange(watched.mayHaveLost, false) || m_isListDue;
        return result;
    }
    // Others may remove as many as arrive, which no depth shows.
    const bool isOld = std::abs(poll.at - watched.readAt) >= m_pace.longest.count();
    const bool needsAge = isOld || watched.mayHaveLost || (watched.mayHaveNew && !watched.oldest);
    if (reading.depth != 0
        && ((needsAge && wants(AlertKind::Oldest, key))
            || ((isOld || watched.mayHaveNew) && wants(AlertKind::NewSignature, key))))
        wantLook(key);
    return result;
}

//! A list that was just read to its end.
void AlertReader::takeList()
{
    m_isListDue = false;
    const auto &loader = m_session.loader();
    const auto needsMessages
        = [](const AlertRule &rule) { return rule.kind == AlertKind::NewSignature || rule.kind == AlertKind::Oldest; };
    if (loader.state() != LetterLoader::State::Complete || loader.query().range.states != StateFilter::Open
        || std::ranges::none_of(m_rules, needsMessages))
        return;
    m_isSummarising = true;
    const auto work = [letters = m_session.letters().store().snapshot(), decoder = m_session.letters().decoder(),
                       masks = DisplayMask::instance().rules(m_session.profile().id)](const std::atomic_bool &) {
        return std::optional(summarise(*letters, decoder, masks));
    };
    m_summary.start(*QThreadPool::globalInstance(), this, work,
                    [this, covered = loader.query(), whole = loader.tellsAll()](const auto &summary) {
                        m_isSummarising = false;
                        takeSummary(summary, covered, whole);
                    });
}

//! \a whole: nothing of \a covered is missing from the summary.
void AlertReader::takeSummary(const std::map<DepthKey, LetterSummary> &summary, const LetterQuery &covered, bool whole)
{
    std::map<DepthKey, LetterSummary> all;
    if (whole) { // of what there is nothing in the list, there is none
        if (covered.queue)
            all[{*covered.queue, covered.group.value_or(QString())}];
        for (const auto &queue : m_session.queues())
            all[{queue.name, {}}];
        if (m_session.info().capabilities.lettersHaveGroups()) {
            for (const auto &group : m_session.catalogue().groups())
                all[{group.queue, group.name}];
        }
    }
    for (const auto &[key, each] : summary) {
        all[key] = each;
        DisplayMask::instance().addCauses(m_session.profile().id, key.first, each.maskedCauses);
    }
    std::vector<AlertEngine::Reading> readings;
    for (const auto &[key, each] : all) {
        const bool tells
            = (!covered.queue || *covered.queue == key.first) && (!covered.group || *covered.group == key.second);
        if (!tells)
            continue;
        Watched &watched = m_watched[key];
        if (whole || (each.oldest && (!watched.oldest || *each.oldest < *watched.oldest))) {
            watched.oldest = each.oldest;
            watched.mayBeOlder = !whole;
        }
        watched.lacksAge = !watched.oldest && !each.errors.empty();
        watched.isUnreadable = false;
        readings.push_back(
            {.key = key, .oldest = watched.oldest, .mayBeOlder = watched.mayBeOlder, .errors = each.errors});
    }
    Q_EMIT read(readings);
}

void AlertReader::wantLook(const DepthKey &key)
{
    if (!std::ranges::contains(m_queue, key))
        m_queue.push_back(key);
    if (!m_looking && !m_next.isActive())
        m_next.start();
}

void AlertReader::scanNext()
{
    if (m_looking || !m_session.isReady() || !m_session.canReadFreely())
        return;
    const auto due
        = std::ranges::find_if(m_queue, [this](const DepthKey &key) { return m_watched[key].nextRead.hasExpired(); });
    if (due == m_queue.end()) {
        if (!m_queue.empty())
            m_next.start();
        return;
    }
    m_looking = true;
    auto key = std::move(*due);
    m_queue.erase(due);
    look(std::move(key));
}

//! Reads what has arrived, and the rest only for a rule about age.
QCoro::Task<void> AlertReader::look(DepthKey key)
{
    const QPointer self(this);
    const LetterQuery query{.queue = key.first,
                            .group = key.second.isEmpty() ? std::nullopt : std::optional(key.second)};
    const bool needsAge = wants(AlertKind::Oldest, key);
    const qint64 arrived = std::exchange(m_watched[key].arrived, 0);
    m_watched[key].mayHaveNew = m_watched[key].mayHaveLost = false;
    m_watched[key].readAt = m_clock();
    m_watched[key].nextRead = QDeadlineTimer(m_pace.ofAQueue);
    auto reader = m_session.read(query);
    std::vector<DeadLetter> letters;
    bool whole = false;
    for (int pages = 0; pages < mostPages && !reader->atEnd() && (needsAge || std::ssize(letters) <= arrived);
         ++pages) {
        auto page = co_await reader->next();
        if (!self)
            co_return;
        if (!page) {
            Watched &watched = m_watched[key];
            watched.arrived += arrived;
            watched.mayHaveNew = watched.mayHaveLost = true;
            watched.isUnreadable = page.error().kind != ErrorKind::Cancelled;
            co_return endLook(page.error());
        }
        whole = reader->atEnd() && page->tellsAll();
        std::erase_if(page->letters, [&](const DeadLetter &letter) { return !query.matches(letter); });
        std::ranges::move(page->letters, std::back_inserter(letters));
    }
    reader.reset();
    auto future = QtConcurrent::run([letters = std::move(letters), decoder = m_session.letters().decoder(),
                                     masks = DisplayMask::instance().rules(m_session.profile().id)] mutable {
        return summarise(LetterStore::Entry::ofAll(std::move(letters)), decoder, masks);
    });
    const auto summary = co_await qCoro(future).takeResult();
    if (!self)
        co_return;
    if (!whole && needsAge)
        m_watched[key].nextRead = QDeadlineTimer(m_pace.longest); // too many to be read each minute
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
