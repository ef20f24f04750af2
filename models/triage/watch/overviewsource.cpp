// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "triage/watch/overviewsource.h"

#include "monitoring/depth/depthkeeper.h"
#include "monitoring/depth/forecastcache.h"
#include "messages/list/expirywatch.h"
#include "session/blockagewatch.h"
#include "session/fileconnection.h"
#include "session/profilestore.h"
#include "triage/workspace/workspace.h"
#include "triage/watch/alertwatch.h"
#include "session/heldfixes.h"
#include "triage/team/activeruns.h"
#include "triage/team/team.h"

#include <algorithm>
#include <ranges>

namespace dlo {

namespace {
constexpr std::chrono::milliseconds overviewDelay{20};
constexpr std::chrono::seconds overviewTick{15};

OverviewRow::State overviewState(Session *session, std::optional<EpochMs> updatedAt, EpochMs now)
{
    using enum OverviewRow::State;
    if (!session || session->state() == Session::State::Closed)
        return Closed;
    if (session->isReady() && session->scheduler()->rejection())
        return LoginRejected;
    if (session->state() == Session::State::Failed || session->isUnreachable())
        return Offline;
    if (!session->isReady())
        return Connecting;
    if (updatedAt)
        return now - *updatedAt > session->depth().gapLimit() ? Stale : Current;
    if (session->catalogue().readAt() > 0)
        return Current;
    return session->error() || session->depth().error() ? Stale : Connecting;
}

using CountedCauses = std::map<std::pair<QByteArray, CauseChange::Kind>, bool>;

void addToTotals(Overview &overview, const OverviewRow &row, CountedCauses &counted)
{
    QSet<QString> groups;
    for (const Blockage &blockage : row.blockages)
        groups.insert(blockage.group);
    overview.blockedGroups += int(groups.size());
    overview.arrived += row.change.arrived.value_or(0);
    for (const CauseChange &cause : row.change.causes) {
        if (cause.kind == CauseChange::Kind::Known || std::exchange(counted[{cause.key, cause.kind}], true))
            continue;
        ++(cause.kind == CauseChange::Kind::New ? overview.newCauses : overview.returnedCauses);
    }
    overview.unknownQueues += row.change.isPartial ? 1 : 0;
}
} // namespace

OverviewSource::OverviewSource(ChangeTracker &changes, QObject *parent)
    : QObject(parent)
    , m_changes(changes)
    , m_workspace(changes.workspace())
{
    connect(&m_changeTimer, &QTimer::timeout, this, [this] {
        m_changeTimer.start(overviewTick);
        Q_EMIT changed();
    });
    connect(&changes, &ChangeTracker::changed, this, &OverviewSource::scheduleChange);
    connect(&changes.noteStore(), &DecisionStore::changed, this, &OverviewSource::scheduleChange);
    connect(&m_workspace.team().activeRuns(), &ActiveRuns::changed, this, &OverviewSource::scheduleChange);
    connect(&m_workspace.profiles(), &ProfileStore::changed, this, &OverviewSource::scheduleChange);
    connect(&m_workspace, &Workspace::sessionClosing, this, [this](Session *session) {
        session->disconnectFrom(this);
        m_curves.remove(session->addressKey());
        m_lastKnown.remove(session->profile().id);
    });
    m_workspace.forEachSession(this, &OverviewSource::watch);
}

void OverviewSource::setAlerts(AlertWatch &alerts)
{
    m_alerts = &alerts;
    connect(&alerts, &AlertWatch::changed, this, &OverviewSource::scheduleChange);
    scheduleChange();
}

void OverviewSource::watch(Session *session)
{
    const auto takeSample = [this, session] {
        if (session->depth().error() || session->depth().sampledAt() == 0)
            return;
        DepthSnapshot &known = m_lastKnown[session->profile().id];
        known.at = session->depth().sampledAt();
        for (const DepthReading &reading : session->depth().readings()) {
            if (reading.group.isEmpty() && reading.depth
                && std::exchange(known.depths[reading.queue], *reading.depth) != reading.depth)
                m_curves[session->addressKey()].requestedAt.remove(reading.queue);
        }
    };
    takeSample();
    connect(&session->depth(), &DepthSampler::sampled, this, takeSample);
    connect(&session->blockages(), &BlockageWatch::changed, this, &OverviewSource::scheduleChange);
    if (m_forecasts)
        return;
    m_forecasts = new ForecastCache(m_workspace.depths(), this);
    connect(m_forecasts, &ForecastCache::changed, this, &OverviewSource::scheduleChange);
    connect(&m_workspace.depths(), &DepthKeeper::pastChanged, this, [this](const QString &broker) {
        m_curves[broker].requestedAt.clear();
        Q_EMIT curvesChanged();
    });
}

void OverviewSource::scheduleChange()
{
    if (m_changeTimer.intervalAsDuration() != overviewDelay)
        m_changeTimer.start(overviewDelay);
}

Overview OverviewSource::overview()
{
    Overview result{.now = m_changes.now(), .period = m_changes.period()};
    const bool hasRealBroker = std::ranges::any_of(m_workspace.sessions(), [](const Session *session) {
        return session->profile().instance.isEmpty() && !isFileConnection(session->profile());
    });
    std::vector<const Session *> counted;
    CountedCauses countedCauses;
    QSet<std::pair<QString, QString>> countedQueues; // Two connections can lead to one broker.
    for (const ConnectionProfile &profile : m_workspace.profiles().profiles()) {
        Session *session = m_workspace.session(profile.id);
        if (isFileConnection(profile) || (profile.temporary && !session))
            continue;
        OverviewRow connection{.profileId = profile.id, .connectionName = profile.name};
        if (m_lastKnown.contains(profile.id))
            connection.updatedAt = m_lastKnown[profile.id].at;
        connection.state = overviewState(session, connection.updatedAt, result.now);
        if (connection.state != OverviewRow::State::Current) {
            ++(connection.state == OverviewRow::State::Connecting ? result.loadingConnections
                                                                  : result.uncheckedConnections);
            result.rows.push_back(connection);
        }
        if (!session || !session->isReady())
            continue;
        result.changedQueues += int(session->index().changedQueues().size());
        const bool counts = profile.instance.isEmpty() || !hasRealBroker;
        if (counts) {
            counted.push_back(session);
            result.checkedConnections += connection.state == OverviewRow::State::Current ? 1 : 0;
            result.unknownQueues += int(std::ranges::count_if(session->queues(), &Queue::isUnexamined));
            result.unknownQueues += session->info().listGap() ? 1 : 0; // at least
        }
        for (OverviewRow &row : queueRows(*session, connection)) {
            if (counts && !countedQueues.contains({session->broker(), row.queue}))
                addToTotals(result, row, countedCauses);
            countedQueues.insert({session->broker(), row.queue});
            result.rows.push_back(std::move(row));
        }
    }
    describePeriod(result, counted);
    std::ranges::stable_sort(result.rows, &OverviewRow::ranksBefore);
    return result;
}

void OverviewSource::describePeriod(Overview &overview, const std::vector<const Session *> &sessions) const
{
    constexpr EpochMs sameVisit = EpochMs(5) * 60 * 1000;
    std::vector<EpochMs> starts;
    for (const Session *session : sessions) {
        if (m_changes.period(*session) == overview.period)
            starts.push_back(m_changes.since(*session));
        else
            overview.firstVisits.append(session->profile().name);
    }
    if (starts.empty()) {
        overview.period = ChangeTracker::Period::Day;
        overview.firstVisits.clear();
    } else if (const auto [first, last] = std::ranges::minmax(starts);
               last - first <= sameVisit && overview.firstVisits.isEmpty()) {
        overview.since = first;
    }
}

std::vector<OverviewRow> OverviewSource::queueRows(Session &session, const OverviewRow &connection)
{
    std::map<QString, OverviewRow> byQueue;
    const auto rowOf
        = [&](const QString &queue) -> OverviewRow & { return byQueue.try_emplace(queue, connection).first->second; };
    QSet<QString> live;
    for (const Queue &queue : session.queues()) {
        if (!session.info().capabilities.deadLetterQueues || queue.isDeadLetterQueue()
            || (queue.isRoleUncertain && (queue.pending > 0 || queue.notPending > 0)))
            rowOf(queue.name);
        else
            live.insert(queue.name);
    }
    if (session.catalogue().readAt() == 0) { // The credential may not be allowed to list queues.
        for (const DepthKey &key : session.depth().keys())
            rowOf(key.first);
        if (const auto indexed = session.index().history({})) { // or the list is still on its way
            for (const QString &queue :
                 indexed->causes | std::views::transform(&CauseHistory::queues) | std::views::join)
                rowOf(queue);
        }
    }
    for (const Blockage &blockage : session.blockages().blockages())
        rowOf(blockage.queue).blockages.push_back(blockage);
    for (const AlertRecord &alert : m_alerts ? m_alerts->alerts() : std::vector<AlertRecord>()) {
        if (alert.connection == connection.profileId && !alert.queue.isEmpty() && !alert.endedAt
            && !alert.acknowledgedAt)
            rowOf(alert.queue).alerts.append(alert.ruleName);
    }

    std::vector<OverviewRow> rows;
    rows.reserve(byQueue.size());
    for (auto &[queue, row] : byQueue) {
        row.queue = queue;
        row.broker = session.broker();
        row.decisions = m_changes.decisions(session).value(queue);
        row.isLiveQueue = live.contains(queue);
        row.alerts.removeDuplicates();
        if (!row.isLiveQueue)
            describeDeadLetters(row, session);
        rows.push_back(std::move(row));
    }
    return rows;
}

void OverviewSource::describeDeadLetters(OverviewRow &row, Session &session)
{
    const DepthKey key(row.queue, {});
    const EpochMs now = m_changes.now();
    const bool isCurrent = row.state == OverviewRow::State::Current;
    const DepthSnapshot known = m_lastKnown.value(row.profileId);
    row.depth
        = !isCurrent && known.depths.contains(row.queue) ? known.depths[row.queue] : session.counts().of(row.queue);
    row.change = m_changes.change(session, key);
    if (row.depth == 0)
        return;
    if (isCurrent)
        row.causes = session.index().state(row.queue);
    if (isCurrent && row.change.arrived > 0)
        row.forecast = m_forecasts->of(session.addressKey(), key, now);

    if (const auto history = session.index().history(key)) {
        row.isPartlyRead = !history->isComplete;
        const auto first = std::ranges::upper_bound(history->expiries, now);
        row.expiring = std::ranges::upper_bound(history->expiries, now + ExpiryWatch::soon) - first;
        row.firstExpiry = row.expiring > 0 ? *first : 0;
        std::ranges::transform(row.change.causes, std::back_inserter(row.notes), &CauseChange::note);
    } else {
        std::ranges::copy_if(m_changes.notes(session, row.queue), std::back_inserter(row.notes),
                             std::not_fn(&CauseNote::isUntied));
    }
    std::erase_if(row.notes, [](const CauseNote &note) { return note.ticket.isEmpty(); });
}

std::vector<OverviewCause> OverviewSource::causes(const std::vector<OverviewRow> &rows) const
{
    const std::vector<SavedFix> saved = m_changes.noteStore().fixes();
    const auto knownFixes = [&](const QString &profileId) {
        const Session *session = m_workspace.session(profileId);
        std::vector<SavedFix> fixes = session ? session->heldFixes().fixes() : std::vector<SavedFix>();
        fixes.insert(fixes.end(), saved.begin(), saved.end());
        return fixes;
    };
    auto found = causesOf(rows, knownFixes, m_workspace.team().activeRuns().all());
    const auto isDecided = [&rows](const SavedFix &fix) {
        return std::ranges::any_of(rows, [&fix](const OverviewRow &row) {
            return row.queue == fix.queue
                && std::ranges::contains(row.decisions | std::views::join, fix.name, &Decision::label);
        });
    };
    for (const SavedFix &fix : saved) {
        if (!std::ranges::contains(found, fix, &OverviewCause::knownFix) && !isDecided(fix))
            found.push_back({.id = fix.name, .knownFix = fix});
    }
    return found;
}

DepthCurve OverviewSource::curve(const OverviewRow &row)
{
    constexpr EpochMs maxAge = 60'000;
    const Session *session = m_workspace.session(row.profileId);
    if (!session || row.queue.isEmpty() || row.isLiveQueue)
        return {};
    const QString broker = session->addressKey();
    Curves &curves = m_curves[broker];
    if (EpochMs &requestedAt = curves.requestedAt[row.queue]; qAbs(m_changes.now() - requestedAt) > maxAge) {
        requestedAt = m_changes.now();
        if (curves.pending.isEmpty()) // One query serves all the rows that are painted together.
            QTimer::singleShot(0, this, [this, broker] { loadCurves(broker); });
        curves.pending.append({row.queue, {}});
    }
    return curves.byQueue.value(row.queue);
}

QCoro::Task<> OverviewSource::loadCurves(QString broker)
{
    constexpr int maxPoints = 170;
    const QPointer self(this);
    const QList<DepthKey> keys = std::exchange(m_curves[broker].pending, {});
    if (keys.isEmpty())
        co_return;
    const EpochMs now = m_changes.now();
    const auto curves = co_await m_workspace.depths().curves(broker, keys, now - curveLength, now, maxPoints);
    if (!self || !curves)
        co_return;
    for (const DepthCurve &curve : *curves)
        m_curves[broker].byQueue.insert(curve.key.first, curve);
    Q_EMIT curvesChanged();
}

} // namespace dlo
