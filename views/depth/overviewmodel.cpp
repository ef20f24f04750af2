// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/depth/overviewmodel.h"

#include "brokers/queueroles.h"
#include "session/fileconnection.h"
#include "session/profilestore.h"
#include "session/workspace.h"
#include "views/common/dialogparts.h"

#include <QDateTime>

#include <algorithm>
#include <functional>
#include <ranges>
#include <tuple>

using namespace std::chrono_literals;

namespace dlo {

namespace {

using ConnectionState = OverviewConnection::State;

//! Since when nothing is known any more, and what was last known of a queue.
struct LastKnown
{
    std::optional<EpochMs> at = std::nullopt;
    std::optional<qint64> depth = std::nullopt;
};

LastKnown lastKnown(const DepthSeries &series)
{
    for (qsizetype i = series.size() - 1; i >= 0; --i) {
        if (const auto &sample = series.at(i); sample.depth)
            return {.at = sample.at, .depth = sample.depth};
    }
    return {};
}

LastKnown lastKnown(Session &session)
{
    LastKnown result;
    for (const DepthKey &key : session.depth().keys()) {
        if (const auto known = lastKnown(*session.depth().series(key.first, key.second)); known.at > result.at)
            result = known;
    }
    return result;
}

//! The longest time without a reading that is nothing to be told of.
EpochMs patience(Session &session)
{
    const auto keys = session.depth().keys();
    return keys.isEmpty() ? DepthSeries::defaultGapLimit
                          : session.depth().series(keys.first().first, keys.first().second)->gapLimit();
}

ConnectionState stateOf(Session *session, const std::optional<EpochMs> &knownAt, EpochMs now)
{
    if (session == nullptr)
        return ConnectionState::Closed;
    switch (session->state()) {
    case Session::State::Closed:
        return ConnectionState::Closed;
    case Session::State::Connecting:
        return ConnectionState::Connecting;
    case Session::State::Failed:
        return ConnectionState::Failed;
    case Session::State::Ready:
        break;
    }
    if (session->isUnreachable())
        return ConnectionState::Unreachable;
    return knownAt && now - *knownAt > patience(*session) ? ConnectionState::Stale : ConnectionState::Fresh;
}

//! What a person in the room should see first has the smallest number.
int rank(const OverviewConnection &connection)
{
    if (connection.state == ConnectionState::Closed)
        return 6;
    if (std::ranges::any_of(connection.entries, &OverviewEntry::isAlerting))
        return 0;
    if (connection.state == ConnectionState::Failed || connection.isOld())
        return 1;
    if (std::ranges::any_of(connection.entries,
                            [](const OverviewEntry &entry) { return entry.direction() == Forecast::Kind::Growing; }))
        return 2;
    if (!connection.entries.empty())
        return 3;
    return connection.state == ConnectionState::Connecting ? 4 : 5;
}

bool comesFirst(const OverviewConnection &one, const OverviewConnection &other)
{
    const auto key = [](const OverviewConnection &connection) {
        // Of two equal ones, production.
        return std::tuple(rank(connection), -connection.forecast.perHour, -connection.total.value_or(-1),
                          -int(connection.profile.environment));
    };
    return key(one) < key(other);
}

//! The newest figure; what was last known where nothing comes any more.
std::optional<qint64> depthOf(const OverviewConnection &connection, Session &session, const DepthKey &key)
{
    if (!connection.isOld())
        return session.counts().of(key.first, key.second);
    const DepthSeries *series = session.depth().series(key.first, key.second);
    return series != nullptr ? lastKnown(*series).depth : std::nullopt;
}

OverviewModel::Runs joined(const OverviewModel::Runs &past, const OverviewModel::Runs &present)
{
    if (past.isEmpty() || present.isEmpty())
        return past.isEmpty() ? present : past;
    OverviewModel::Runs result;
    const qreal begin = present.first().first().x();
    for (QList<QPointF> run : past) {
        run.removeIf([begin](const QPointF &point) { return point.x() >= begin; });
        if (!run.isEmpty())
            result.append(run);
    }
    return result + present;
}

} // namespace

Forecast::Kind OverviewEntry::direction() const
{
    if (forecast.kind != Forecast::Kind::Unknown || !growth)
        return forecast.kind;
    if (*growth == 0)
        return Forecast::Kind::Steady;
    return *growth > 0 ? Forecast::Kind::Growing : Forecast::Kind::Shrinking;
}

double OverviewEntry::perHour() const
{
    constexpr auto windowsAnHour = double(std::chrono::hours(1) / DeadLetterCounts::growthWindow);
    return forecast.kind != Forecast::Kind::Unknown ? forecast.perHour : double(growth.value_or(0)) * windowsAnHour;
}

OverviewModel::OverviewModel(Workspace &workspace, QObject *parent)
    : QObject(parent)
    , m_workspace(workspace)
    , m_clock(&QDateTime::currentMSecsSinceEpoch)
{
    setUpDelay(m_soon, 50ms, this, &OverviewModel::update);
    m_minutes.setInterval(15s); // "3 min ago" is no longer true, and a reading that does not come tells nothing itself
    connect(&m_minutes, &QTimer::timeout, this, &OverviewModel::update);
    connect(&workspace.profiles(), &ProfileStore::changed, &m_soon, qOverload<>(&QTimer::start));
    connect(&workspace, &Workspace::sessionClosing, this, [this](Session *session) {
        session->disconnectFrom(&m_soon);
        m_forecasts.erase(session->profile().id);
        m_expiries.erase(session->profile().id);
        m_past.remove(session->profile().id);
        m_soon.start(); // it is still in the workspace
    });
    workspace.forEachSession(this, &OverviewModel::watch);
}

void OverviewModel::watch(Session *session)
{
    ExpiryWatch &expiry = m_expiries[session->profile().id];
    expiry.setLetters(&session->letters());
    connect(&expiry, &ExpiryWatch::changed, &m_soon, qOverload<>(&QTimer::start));
    connect(session, &Session::stateChanged, &m_soon, qOverload<>(&QTimer::start));
    connect(session, &Session::dataChanged, &m_soon, qOverload<>(&QTimer::start));
    connect(&session->depth(), &DepthSampler::sampled, &m_soon, qOverload<>(&QTimer::start));
    m_soon.start();
}

void OverviewModel::setActive(bool active)
{
    m_active = active;
    if (!active)
        return m_minutes.stop();
    m_minutes.start();
    update();
}

void OverviewModel::setAlerting(const QString &profileId, const QSet<DepthKey> &keys)
{
    m_alerting.insert(profileId, keys);
    m_soon.start();
}

void OverviewModel::setPast(const QString &profileId, const std::vector<DepthCurve> &curves)
{
    auto &past = m_past[profileId];
    past.clear();
    for (const DepthCurve &curve : curves) {
        Runs runs;
        for (const auto &run : curve.runs) {
            QList<QPointF> line;
            for (const DepthPoint &point : run)
                line.append({double(point.until), double(point.last)});
            runs.append(line);
        }
        past.insert(curve.key, runs);
    }
    m_soon.start();
}

void OverviewModel::update()
{
    m_soon.stop();
    if (!m_active)
        return;
    m_connections.clear();
    for (const ConnectionProfile &profile :
         m_workspace.profiles().profiles() | std::views::filter(std::not_fn(isFileConnection)))
        m_connections.push_back(connectionOf(profile));
    std::ranges::stable_sort(m_connections, comesFirst);
    Q_EMIT changed();
}

OverviewConnection OverviewModel::connectionOf(const ConnectionProfile &profile)
{
    OverviewConnection result{.profileId = profile.id, .profile = profile};
    Session *session = m_workspace.session(profile.id);
    if (session == nullptr)
        return result;
    result.knownAt = lastKnown(*session).at;
    result.state = stateOf(session, result.knownAt, m_clock());
    if (result.state == ConnectionState::Closed || result.state == ConnectionState::Failed)
        return result;
    addQueues(result, *session);
    result.forecast = m_forecasts[profile.id].of(session->depth(), {}, m_clock());
    return result;
}

void OverviewModel::addQueues(OverviewConnection &connection, Session &session)
{
    connection.isListed = session.catalogue().readAt() > 0;
    QSet<QString> names;
    for (const Queue &queue : session.queues()) {
        if (!isLiveQueue(session.info().capabilities, session.queues(), queue.name)
            || (queue.isRoleUncertain && (queue.pending > 0 || queue.notPending > 0)))
            names.insert(queue.name);
        else if (queue.isRoleUncertain && !queue.pending)
            connection.mayHaveMoreDlqs = true;
    }
    for (const DepthKey &key : std::as_const(m_alerting[connection.profileId]))
        names.insert(key.first);
    if (session.catalogue().readAt() == 0) { // no list of queues (yet, or for this credential): those heard of
        for (const DepthKey &key : session.depth().keys())
            names.insert(key.first);
    }
    for (const QString &name : std::as_const(names)) {
        OverviewEntry entry = entryOf(connection, session, name);
        qint64 total = connection.total.value_or(0);
        const auto depth = depthOf(connection, session, {name, {}});
        if (depth && !qAddOverflow(total, *depth, &total))
            connection.total = total;
        if (entry.depth == 0 && !entry.isAlerting)
            ++connection.emptyQueues;
        else
            connection.entries.push_back(std::move(entry));
    }
    if (connection.total == 0
        && !std::ranges::all_of(connection.entries, [](const OverviewEntry &entry) { return entry.depth.has_value(); }))
        connection.total.reset();
    std::ranges::sort(connection.entries, isMoreUrgent);
}

OverviewEntry OverviewModel::entryOf(const OverviewConnection &connection, Session &session, const QString &queue)
{
    OverviewEntry entry{.key = {queue, {}}};
    const auto &alerting = m_alerting[connection.profileId];
    for (const DepthKey &key : alerting) {
        if (key.first != queue)
            continue;
        // With alerts for several groups, or for the queue itself, it is about the queue.
        entry.key.second = entry.isAlerting ? QString() : key.second;
        entry.isAlerting = true;
    }
    entry.depth = depthOf(connection, session, entry.key);
    if (!entry.depth && !entry.key.second.isEmpty()) { // not every broker tells of groups
        entry.key.second.clear();
        entry.depth = depthOf(connection, session, entry.key);
    }
    if (connection.isOld())
        return entry;
    entry.growth = session.counts().growth(entry.key.first, entry.key.second);
    entry.forecast = m_forecasts[connection.profileId].of(session.depth(), entry.key, m_clock());
    const auto first = m_expiries[connection.profileId].figures().first;
    if (first && *first > m_clock() && session.loader().query().queue == queue)
        entry.expiresIn = *first - m_clock();
    return entry;
}

const OverviewConnection *OverviewModel::find(const QString &profileId) const
{
    const auto found = std::ranges::find(m_connections, profileId, &OverviewConnection::profileId);
    return found != m_connections.end() ? &*found : nullptr;
}

OverviewModel::Runs OverviewModel::runs(const QString &profileId, const DepthKey &key, int mostPoints) const
{
    Session *session = m_workspace.session(profileId);
    const DepthSeries *series = session != nullptr ? session->depth().series(key.first, key.second) : nullptr;
    const EpochMs to = m_clock();
    return joined(m_past.value(profileId).value(key),
                  series != nullptr ? series->runs(to - chartWindow, to, mostPoints) : Runs());
}

bool OverviewModel::isMoreUrgent(const OverviewEntry &one, const OverviewEntry &other)
{
    const auto key = [](const OverviewEntry &entry) {
        const bool isGrowing = entry.direction() == Forecast::Kind::Growing;
        // What is unknown may be anything, so it stands before what is known to be little.
        return std::tuple(!entry.isAlerting, !isGrowing, isGrowing ? -entry.perHour() : 0.0, -entry.depth.value_or(1),
                          entry.depth.has_value(), entry.key);
    };
    return key(one) < key(other);
}

} // namespace dlo
