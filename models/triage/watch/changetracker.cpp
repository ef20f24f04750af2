// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/watch/changetracker.h"

#include "monitoring/depth/depthkeeper.h"
#include "messages/groups/groupby.h"
#include "monitoring/dlq/dlqindex.h"
#include "triage/notes/decisionstore.h"
#include "session/heldfixes.h"
#include "triage/workspace/workspace.h"
#include "triage/watch/visitstore.h"
#include "triage/decisions/decisionwatch.h"

#include <QDateTime>
#include <QDeadlineTimer>

#include <algorithm>
#include <ranges>

namespace dlo {

namespace {
constexpr EpochMs trackerMinute = 60'000;
constexpr EpochMs trackerDay = trackerMinute * 60 * 24;
constexpr EpochMs lookingTimeout = 5 * trackerMinute;

EpochMs periodLength(ChangeTracker::Period period)
{
    if (period == ChangeTracker::Period::Hour)
        return 60 * trackerMinute;
    return period == ChangeTracker::Period::Week ? 7 * trackerDay : trackerDay;
}

//! Calls \a use with the queue and each point that is a depth, not a lower bound, in order of time.
template <typename Use>
void forEachMeasuredPoint(const Result<std::vector<DepthCurve>> &curves, Use use)
{
    if (!curves)
        return;
    for (const DepthCurve &curve : *curves) {
        for (const DepthPoint &point : curve.runs | std::views::join) {
            if (curve.key.second.isEmpty() && point.origin != DepthOrigin::Rebuilt)
                use(curve.key.first, point);
        }
    }
}
} // namespace

//! The state of one open connection.
class ChangeTracker::Connection final : public QObject
{
public:
    Connection(ChangeTracker &tracker, Session &session);

    [[nodiscard]] QueueChange change(const DepthKey &key);
    [[nodiscard]] Period period() const;
    [[nodiscard]] const DepthSnapshot &baseline() const
    {
        return period() == Period::SinceLastVisit ? *m_visit.baseline : m_periodStart;
    }
    [[nodiscard]] const DecisionWatch &decisions() const { return m_decisions; }
    [[nodiscard]] bool hasCausesFromDowntime() const;
    void resetPeriod();
    void takeSample();

private:
    [[nodiscard]] QueueChange compare(const DepthKey &key, const DepthSnapshot &before) const;
    [[nodiscard]] QueueChange total();
    QCoro::Task<> adoptLastSample();
    QCoro::Task<> loadPeriod();
    void invalidate();

    ChangeTracker &m_tracker;
    Session &m_session;
    Visit m_visit;
    std::optional<DepthSnapshot> m_previousRun; //!< what was last seen before the connection was opened
    std::optional<DepthSnapshot> m_latest;
    DepthSnapshot m_periodStart; //!< the baseline of a fixed period
    struct Low
    {
        qint64 depth = std::numeric_limits<qint64>::max();
        EpochMs at = 0; //!< its first sample

        auto operator<=>(const Low &) const = default;
    };
    void noteDepth(const QString &queue, const Low &sample) { m_lows[queue] = std::min(m_lows[queue], sample); }

    QHash<QString, Low> m_lows; //!< since baseline()
    QHash<QString, EpochMs> m_createdAt; //!< of the queues that were created while the connection was open
    DecisionWatch m_decisions;
    QHash<DepthKey, QueueChange> m_cache;
    EpochMs m_openedAt;
    QDeadlineTimer m_opening{std::chrono::seconds(1)};
    EpochMs m_periodLoadedAt = 0;
    bool m_isAdopting = false;
};

ChangeTracker::Connection::Connection(ChangeTracker &tracker, Session &session)
    : m_tracker(tracker)
    , m_session(session)
    , m_visit(tracker.m_visits->visit(session.profile().id))
    , m_decisions(session, tracker.m_notes)
    , m_openedAt(tracker.now())
{
    if (m_visit.broker != session.addressKey())
        m_visit = {.broker = session.addressKey()};
    connect(&session.depth(), &DepthSampler::sampled, this, &Connection::takeSample);
    connect(&session, &Session::dataChanged, this, [this] {
        if (m_latest && !m_latest->otherQueues) // the queues may be listed after the first poll
            takeSample();
        invalidate();
    });
    connect(&session, &Session::stateChanged, this, &Connection::invalidate);
    connect(&session.index(), &DlqIndex::changed, this, &Connection::invalidate);
    connect(&session.heldFixes(), &HeldFixes::changed, this, &Connection::invalidate);
    connect(&m_decisions, &DecisionWatch::changed, this, &Connection::invalidate);
    connect(&tracker.m_workspace.depths(), &DepthKeeper::pastChanged, this, [this](const QString &broker) {
        if (broker == m_visit.broker && !m_session.canReadFreely()) // The broker's own history may have arrived.
            loadPeriod();
    });
    m_visit.advance({.at = m_openedAt}, !m_visit.baseline);
    resetPeriod();
    if (!m_visit.seen && !session.profile().temporary)
        adoptLastSample();
    takeSample();
}

ChangeTracker::Period ChangeTracker::Connection::period() const
{
    return m_tracker.m_period == Period::SinceLastVisit && !m_visit.baseline ? Period::Day : m_tracker.m_period;
}

//! Without a stored visit, such as after an upgrade, the last recorded depths stand for it.
QCoro::Task<> ChangeTracker::Connection::adoptLastSample()
{
    const QPointer self(this);
    m_isAdopting = true;
    const auto curves = co_await m_tracker.m_workspace.depths().curves(m_visit.broker, {}, m_openedAt - 90 * trackerDay,
                                                                       m_openedAt, 90);
    if (!self)
        co_return;
    DepthSnapshot last;
    forEachMeasuredPoint(curves, [&](const QString &queue, const DepthPoint &point) {
        if (point.origin == DepthOrigin::Observed && point.until < m_openedAt) {
            last.at = std::max(last.at, point.until);
            last.depths.insert(queue, point.last);
        }
    });
    // A new connection joins the others' period if that is longer than the default of a day.
    for (const auto &other : m_tracker.m_connections | std::views::values) {
        if (const auto &start = other->m_visit.baseline;
            last.depths.isEmpty() && start && start->at < m_openedAt - trackerDay)
            last.at = std::max(last.at, start->at);
    }
    if (last.at > 0)
        m_visit.seen = last;
    m_isAdopting = false;
    takeSample();
}

void ChangeTracker::Connection::takeSample()
{
    invalidate();
    const DepthSampler &sampler = m_session.depth();
    if (m_isAdopting || sampler.error() || sampler.sampledAt() == 0
        || m_tracker.now() - sampler.sampledAt() > sampler.gapLimit())
        return;
    DepthSnapshot sample{.at = sampler.sampledAt()};
    for (const DepthReading &reading : sampler.readings()) {
        if (reading.group.isEmpty() && reading.depth)
            sample.depths.insert(reading.queue, *reading.depth);
    }
    if (sample.depths.isEmpty() && !sampler.readings().empty())
        return;

    if (m_session.catalogue().readAt() > 0 && m_session.can(Ability::ListQueues) && !m_session.info().listGap()) {
        sample.otherQueues.emplace();
        for (const Queue &queue : m_session.queues()) {
            if (!sample.depths.contains(queue.name) && !queue.isTemporary)
                sample.otherQueues->insert(queue.name);
        }
        for (const DepthReading &reading : sampler.readings()) {
            if (!sample.depths.contains(reading.queue))
                sample.otherQueues->insert(reading.queue);
        }
    }
    const auto previous = std::exchange(m_latest, sample);
    const bool isFirst = !previous;
    const EpochMs sinceBefore = baseline().at;
    m_visit.advance(sample, isFirst);
    if (isFirst)
        m_previousRun = m_visit.seen;
    if (baseline().at != sinceBefore)
        m_lows.clear();
    for (const auto &[queue, depth] : std::as_const(sample.depths).asKeyValueRange()) {
        if (previous && !previous->depths.contains(queue) && m_session.catalogue().isNew(queue))
            m_createdAt.insert(queue, sample.at);
        noteDepth(queue, {depth, sample.at});
    }
    if (m_tracker.isUserLooking())
        m_visit.seen = std::move(sample);
    if (!m_session.profile().temporary)
        m_tracker.m_visits->set(m_session.profile().id, m_visit);
    if (qAbs(m_tracker.now() - m_periodLoadedAt) >= trackerMinute)
        loadPeriod();
}

void ChangeTracker::Connection::resetPeriod()
{
    m_periodStart = {.at = m_tracker.now() - periodLength(period())};
    m_lows.clear();
    invalidate();
    loadPeriod();
}

QCoro::Task<> ChangeTracker::Connection::loadPeriod()
{
    const Period requested = period();
    if (requested == Period::SinceLastVisit || !m_latest)
        co_return;
    const QPointer self(this);
    DepthKeeper &keeper = m_tracker.m_workspace.depths();
    const EpochMs now = m_periodLoadedAt = m_tracker.now();
    const EpochMs tolerance = periodLength(requested) / 30;
    DepthSnapshot start{.at = now - periodLength(requested)};
    const auto around = co_await keeper.curves(m_visit.broker, {}, start.at - tolerance, start.at + tolerance, 48);
    if (!self)
        co_return;
    const auto during = co_await keeper.curves(m_visit.broker, {}, start.at, now, 24);
    if (!self || requested != period())
        co_return;
    forEachMeasuredPoint(around, [&](const QString &queue, const DepthPoint &point) {
        if (qAbs(point.until - start.at) <= tolerance && (point.until <= start.at || !start.depths.contains(queue)))
            start.depths.insert(queue, point.last);
    });
    m_lows.removeIf([&start](const auto &low) { return low.value().at < start.at; });
    for (const auto &[queue, depth] : std::as_const(m_latest->depths).asKeyValueRange())
        noteDepth(queue, {depth, m_latest->at});
    forEachMeasuredPoint(during, [&](const QString &queue, const DepthPoint &point) {
        if (point.at >= start.at)
            noteDepth(queue, {point.least, point.most == point.least ? point.at : point.until});
    });
    m_periodStart = std::move(start);
    invalidate();
}

void ChangeTracker::Connection::invalidate()
{
    m_cache.clear();
    // Changes are gathered, except while the first picture is awaited.
    using namespace std::chrono_literals;
    if (!m_tracker.m_changeDelay.isActive())
        m_tracker.m_changeDelay.start(m_opening.hasExpired() ? 100ms : 10ms);
}

QueueChange ChangeTracker::Connection::change(const DepthKey &key)
{
    if (!m_cache.contains(key))
        m_cache.insert(key, key.first.isEmpty() ? total() : compare(key, baseline()));
    return m_cache.value(key);
}

QueueChange ChangeTracker::Connection::compare(const DepthKey &key, const DepthSnapshot &before) const
{
    // The first sample settles the baseline. Where there are no samples, failure times have to do.
    const bool awaitsBaseline = m_isAdopting || (!m_latest && m_visit.seen && m_session.depth().sampledAt() == 0);
    const auto depthIn = [&key](const QHash<QString, qint64> &depths) {
        return key.second.isEmpty() && depths.contains(key.first) ? std::optional(depths[key.first]) : std::nullopt;
    };
    const DlqIndex::State state = m_session.index().state(key.first);
    ChangeEvidence evidence{.since = before.at,
                            .now = m_tracker.now(),
                            .depthBefore = key.second.isEmpty() ? before.depthOf(key.first) : std::nullopt,
                            .depth = m_session.counts().of(key.first, key.second),
                            .history = m_session.index().history(key),
                            .isHistoryCurrent = !m_session.isUnreachable()
                                && (state == DlqIndex::State::Current || state == DlqIndex::State::Pending)};
    if (const auto low = m_lows.constFind(key.first); low != m_lows.cend() && key.second.isEmpty()) {
        evidence.lowestDepth = low->depth;
        evidence.emptyAt = low->depth == 0 ? std::optional(low->at) : std::nullopt;
    }
    if (m_createdAt.value(key.first) > before.at)
        evidence.depthBefore = 0;
    if (!evidence.depth && m_latest && m_session.isUnreachable())
        evidence.depth = depthIn(m_latest->depths);
    evidence.notes = m_decisions.notes();
    evidence.queue = key.first;
    evidence.decisions = m_decisions.decisions().value(key.first);
    evidence.verdicts = &m_decisions.verdicts();
    evidence.returned = m_decisions.returned(key.first);
    for (const SavedFix &fix : m_session.heldFixes().fixes()) {
        if (fix.queue == key.first && fix.heldAt)
            evidence.fixesHeldAt.insert(fix.cause, *fix.heldAt);
    }
    if (!awaitsBaseline)
        return queueChange(evidence);
    // The stored causes can be shown already, but not yet as new.
    QueueChange change{.since = before.at, .causes = queueChange(evidence).causes, .isPartial = true};
    for (CauseChange &cause : change.causes)
        std::tie(cause.kind, cause.arrived) = std::pair(CauseChange::Kind::Known, 0);
    return change;
}

QueueChange ChangeTracker::Connection::total()
{
    QueueChange sum{.since = baseline().at,
                    .depthChange = 0,
                    .isPartial = m_session.catalogue().readAt() == 0 || m_session.info().listGap()};
    QHash<QByteArray, size_t> positions;
    for (const Queue &queue : m_session.queues()) {
        if (m_session.info().capabilities.deadLetterQueues && !queue.isDeadLetterQueue())
            continue;
        const QueueChange part = compare({queue.name, {}}, baseline());
        sum.arrived = sum.arrived.value_or(0) + part.arrived.value_or(0);
        sum.depthChange
            = sum.depthChange && part.depthChange ? std::optional(*sum.depthChange + *part.depthChange) : std::nullopt;
        sum.isPartial = sum.isPartial || part.isPartial;
        for (const CauseChange &cause : part.causes) {
            if (!positions.contains(cause.key)) {
                positions.insert(cause.key, sum.causes.size());
                sum.causes.push_back(cause);
                continue;
            }
            CauseChange &merged = sum.causes[positions[cause.key]];
            const CauseChange other = cause.kind > merged.kind ? std::exchange(merged, cause) : cause;
            merged.arrived += other.arrived;
            std::ranges::copy(other.shares, std::back_inserter(merged.shares));
            merged.hasEnded = merged.hasEnded && other.hasEnded;
        }
    }
    if (sum.isPartial && sum.arrived <= 0)
        sum.arrived = sum.depthChange = std::nullopt;
    return sum;
}

bool ChangeTracker::Connection::hasCausesFromDowntime() const
{
    const auto isFromDowntime = [this](const CauseChange &cause) {
        return cause.began <= m_openedAt
            && (cause.kind == CauseChange::Kind::New
                || (cause.kind == CauseChange::Kind::CameBack && cause.began > m_previousRun->at));
    };
    return m_previousRun && std::ranges::any_of(m_latest->depths.keys(), [&](const QString &queue) {
               return std::ranges::any_of(compare({queue, {}}, *m_previousRun).causes, isFromDowntime);
           });
}

ChangeTracker::ChangeTracker(Workspace &workspace, DecisionStore &notes, const QString &file, QObject *parent)
    : QObject(parent)
    , m_workspace(workspace)
    , m_notes(notes)
    , m_clock(&QDateTime::currentMSecsSinceEpoch)
    , m_visits(std::make_unique<VisitStore>(file))
    , m_activeAt(m_visits->lastSeenAt())
{
    m_changeDelay.setSingleShot(true);
    connect(&m_changeDelay, &QTimer::timeout, this, &ChangeTracker::changed);
    connect(&workspace, &Workspace::sessionClosing, this, [this](const Session *session) {
        m_connections.erase(session);
        m_changeDelay.start();
    });
    workspace.forEachSession(this, &ChangeTracker::add);
}

ChangeTracker::~ChangeTracker() = default;

void ChangeTracker::add(Session *session)
{
    m_connections.insert_or_assign(session, std::make_unique<Connection>(*this, *session));
}

ChangeTracker::Connection *ChangeTracker::find(const Session &session) const
{
    const auto found = m_connections.find(&session);
    return found != m_connections.end() ? found->second.get() : nullptr;
}

QueueChange ChangeTracker::change(const Session &session, const DepthKey &key) const
{
    Connection *connection = find(session);
    return connection ? connection->change(key) : QueueChange{.since = now(), .isPartial = true};
}

EpochMs ChangeTracker::since(const Session &session) const
{
    const Connection *connection = find(session);
    return connection ? connection->baseline().at : now();
}

ChangeTracker::Period ChangeTracker::period(const Session &session) const
{
    const Connection *connection = find(session);
    return connection ? connection->period() : m_period;
}

QHash<QByteArray, CauseNote> ChangeTracker::notes(const Session &session, const QString &queue) const
{
    const Connection *connection = find(session);
    return connection ? connection->decisions().notes().ofQueue(queue) : CauseNotes();
}

DecisionsByQueue ChangeTracker::decisions(const Session &session) const
{
    const Connection *connection = find(session);
    return connection ? connection->decisions().decisions() : DecisionsByQueue();
}

qint64 ChangeTracker::decidedCount(const Session &session, const DepthKey &key) const
{
    qint64 count = 0;
    for (const CauseChange &cause : change(session, key).causes)
        count += cause.count(CauseShare::State::Decided) + cause.count(CauseShare::State::Waiting);
    return count;
}

bool ChangeTracker::hasCausesFromDowntime() const
{
    return std::ranges::any_of(m_connections | std::views::values, &Connection::hasCausesFromDowntime);
}

void ChangeTracker::setPeriod(Period period)
{
    if (std::exchange(m_period, period) == period)
        return;
    std::ranges::for_each(m_connections | std::views::values, &Connection::resetPeriod);
    Q_EMIT changed();
}

void ChangeTracker::noteActivity()
{
    const bool wasLooking = isUserLooking();
    m_isShown = true;
    m_activeAt = now();
    if (!wasLooking)
        std::ranges::for_each(m_connections | std::views::values, &Connection::takeSample);
}

void ChangeTracker::noteHidden()
{
    m_isShown = false;
}

bool ChangeTracker::isUserLooking() const
{
    return m_isShown && m_activeAt > now() - lookingTimeout;
}

bool ChangeTracker::isLongAbsence() const
{
    return m_activeAt && now() - *m_activeAt >= Visit::longAbsence;
}

} // namespace dlo
