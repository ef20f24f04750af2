// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/watch/alertreader.h"

#include "messages/diagnosis/cause/causekey.h"
#include "triage/watch/arrivalinputs.h"

#include <algorithm>
#include <utility>
#include <ranges>

namespace dlo {

AlertReader::AlertReader(Session &session, std::function<EpochMs()> clock, QObject *parent)
    : QObject(parent)
    , m_session(session)
    , m_clock(std::move(clock))

{
    connect(&session.depth(), &DepthSampler::sampled, this, &AlertReader::takeDepths);
    connect(&session, &Session::acted, this, &AlertReader::takeAction);
    connect(&session.index(), &DlqIndex::changed, this, &AlertReader::takeHistory);
}

void AlertReader::setRules(const std::vector<AlertRule> &rules)
{
    m_rules.clear();
    std::ranges::copy_if(rules, std::back_inserter(m_rules), [this](const AlertRule &rule) {
        return rule.enabled && (rule.connection.isEmpty() || rule.connection == m_session.profile().id);
    });
    QSet<QString> queues;
    for (const AlertRule &rule : m_rules) {
        if (rule.kind == AlertKind::NewSignature || rule.kind == AlertKind::Oldest || rule.ignoresDecided)
            queues += rule.queue;
    }
    const auto isCounted = [self = QPointer(this)](const QString &queue) {
        return self && std::ranges::contains(self->m_uncounted | std::views::values, queue, &DepthReading::queue);
    };
    m_session.index().setMonitored(
        [queues, isCounted](const QString &queue) {
            return queues.contains(queue) || queues.contains(QString()) || isCounted(queue);
        },
        isCounted);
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
        else if (!needsDepth && m_session.index().state(key.first) == DlqIndex::State::Unreadable && watched.depth != 0)
            found = {Unreadable, key.first};
        else if (rule.kind == AlertKind::Oldest && lacksAge(key))
            found = {NoAge, key.first};
        else
            worksElsewhere = true;
    }
    if (found)
        found->isPartial = worksElsewhere;
    return found;
}

void AlertReader::takeAction(const Verdict &verdict)
{
    for (const OwnRemoval &removal : removalsOf(verdict)) {
        if (const auto watched = m_watched.find(removal.key); watched != m_watched.end())
            watched->arrivals.noteRemoved(m_clock(), removal.letters);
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
    m_uncounted = uncountedGroups();
    const auto &uncounted = m_uncounted;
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
    for (const DepthKey &key : uncounted | std::views::keys) {
        m_watched[key].awaitsCount = false;
        if (const auto reading = takeGroup(poll, key))
            readings.push_back(*reading);
    }
    Q_EMIT read(readings);
    if (m_session.depth().error())
        return;
    if (std::ranges::any_of(m_rules, [this](const AlertRule &rule) { return lacksGroup(rule); }))
        m_session.catalogue().refreshGroups(); // it may have subscribed since
}

//! The depth of a group that the broker does not count, from the index.
std::optional<AlertEngine::Reading> AlertReader::takeGroup(const DepthPoll &poll, const DepthKey &key)
{
    const DlqIndex &index = m_session.index();
    const DepthReading &queue = m_uncounted.at(key);
    Watched &watched = m_watched[key];
    const auto all = index.history({key.first, {}});
    const auto indexed = index.groupCount(key, std::nullopt);
    auto count = index.groupCount(key, queue.depth);
    // In a busy queue, the read has found more than the poll. Those may all be of this group.
    if (!count && watched.awaitsCount && indexed && all->count() > queue.depth && !index.mayHaveShrunk(key.first))
        count = std::max(*indexed - (all->count() - *queue.depth), std::min(*indexed, watched.depth.value_or(0)));
    const DlqIndex::State state = index.state(key.first);
    const bool isImpossible = state == DlqIndex::State::Unreadable || state == DlqIndex::State::NeedsConsent
        || (state == DlqIndex::State::Current && all && !all->isComplete);
    const bool wasAwaited = std::exchange(watched.awaitsCount, !count && !isImpossible);
    if (!watched.awaitsCount)
        return takeDepth(poll, {.queue = key.first, .group = key.second, .depth = count, .isCurrent = queue.isCurrent});
    const qint64 depth = std::min(watched.depth.value_or(0), queue.depth.value_or(watched.depth.value_or(0)));
    if (wasAwaited || depth == 0) // an old zero would end alerts
        return std::nullopt;
    return withAge({.key = key,
                    .depth = depth,
                    .arrivalsPerMinute = watched.perMinute,
                    .mayBeMoreArrivals = true,
                    .decided = decidedOf(key, depth)});
}

AlertEngine::Reading AlertReader::takeDepth(const DepthPoll &poll, const DepthReading &reading)
{
    const DepthKey key{reading.queue, reading.group};
    Watched &watched = m_watched[key];
    AlertEngine::Reading result = withAge({.key = key, .depth = reading.depth});
    if (reading.depth) {
        const auto count = poll.countOf(reading);
        const auto arrivals = watched.arrivals.add(count, poll.gapLimit);
        result.depthAge = count.at - count.earliest;
        result.arrivalsPerMinute = watched.rate.add(poll.at, arrivals, poll.gapLimit);
        result.mayBeMoreArrivals = arrivals.mayBeMore;
        result.decided = decidedOf(key, *reading.depth);
        watched.depth = reading.depth;
        watched.missedDepths = 0;
    } else {
        watched.arrivals.interrupt();
        watched.rate.interrupt();
        ++watched.missedDepths;
    }
    watched.perMinute = result.arrivalsPerMinute;
    if (result.mayBeOlder && reading.oldest) { // too many to read, but the broker knows
        result.oldest = reading.oldest;
        result.mayBeOlder = false;
    }
    return result;
}

AlertEngine::Reading AlertReader::withAge(AlertEngine::Reading reading) const
{
    const DlqIndex &index = m_session.index();
    if (const auto history = index.history(reading.key); history && !index.mayHaveShrunk(reading.key.first)) {
        reading.oldest = history->oldest;
        reading.mayBeOlder = !history->isComplete;
    }
    return reading;
}

//! Arrivals count once the index has found their causes, or has had a minute for that.
qint64 AlertReader::decidedOf(const DepthKey &key, qint64 depth)
{
    constexpr EpochMs longestWait = 60'000;
    if (!m_tracker || std::ranges::none_of(m_rules, &AlertRule::ignoresDecided))
        return 0;
    const DlqIndex &index = m_session.index();
    const DlqIndex::State state = index.state(key.first);
    const bool isFollowed = state == DlqIndex::State::Current || state == DlqIndex::State::Pending;
    if (!isFollowed && index.mayHaveShrunk(key.first)) // the decided ones may be those that have left
        return 0;
    const auto history = index.history(key);
    const qint64 indexed = history ? history->count() : 0;
    const qint64 undecided = indexed - m_tracker->decidedCount(m_session, key);
    const qint64 unread = std::max<qint64>(0, depth - indexed);
    auto &since = m_watched[key].unreadSince;
    const bool hasRead = history && since && history->isComplete && history->readAt > *since;
    since = unread == 0 ? std::nullopt : std::optional(hasRead ? m_clock() : since.value_or(m_clock()));
    const bool isAwaited = isFollowed && since && m_clock() - *since < longestWait;
    return std::max<qint64>(0, depth - undecided - (isAwaited ? 0 : unread));
}

bool AlertReader::lacksAge(const DepthKey &key) const
{
    const auto history = m_session.index().history(key);
    return history && !history->oldest && history->count() > 0 && !m_session.index().mayHaveShrunk(key.first);
}

void AlertReader::takeHistory(const QString &queue)
{
    const auto lastFailure
        = [](const CauseHistory *cause) { return cause->arrivals.empty() ? 0 : cause->arrivals.back(); };
    std::vector<AlertEngine::Reading> readings;
    for (const DepthKey &key : m_uncounted | std::views::keys) {
        if (key.first != queue || !m_watched[key].awaitsCount)
            continue;
        if (const auto reading = takeGroup(latestPoll(m_session, m_clock()), key))
            readings.push_back(*reading);
    }
    for (const DepthKey &key : m_session.index().keys(queue)) {
        if (!key.second.isEmpty() && !m_session.info().capabilities.lettersHaveGroups())
            continue;
        const auto history = m_session.index().history(key);
        std::vector<const CauseHistory *> discovered;
        for (const CauseHistory &cause : history->causes) {
            if (cause.isJustDiscovered)
                discovered.push_back(&cause);
        }
        std::ranges::stable_sort(discovered, std::greater(), lastFailure);
        // An age from before the queue was found empty must not raise its alert again.
        auto &reading = readings.emplace_back(m_watched[key].depth == 0 ? AlertEngine::Reading{.key = key}
                                                                        : withAge({.key = key}));
        reading.errors.emplace();
        for (const CauseHistory *cause : discovered) {
            QStringList names = cause->aliases; // alerts store what they show
            std::ranges::transform(names, names.begin(), CauseKey::unversioned);
            reading.errors->push_back({cause->text, names});
        }
    }
    if (!readings.empty())
        Q_EMIT read(readings);
}

} // namespace dlo
