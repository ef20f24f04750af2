// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "depth/depthpoint.h"
#include "depth/forecastcache.h"
#include "session/session.h"
#include "letters/expirywatch.h"

#include <QObject>
#include <QPointF>
#include <QSet>
#include <QTimer>

#include <functional>
#include <map>

namespace dlo {

class Workspace;

//! A queue with dead letters, or of which it is not known whether it has any.
struct OverviewEntry
{
    DepthKey key = {}; //!< with a group when it is one of its groups that there is an alert for
    std::optional<qint64> depth = std::nullopt; //!< nothing: unknown; as it was last known where the connection is old
    Forecast forecast = {};
    std::optional<qint64> growth = std::nullopt; //!< DeadLetterCounts::growth()
    bool isAlerting = false;
    //! Milliseconds until the broker drops the first letter, within ExpiryWatch::soon. Only letters tell it: known of
    //! the queue whose list is open.
    std::optional<EpochMs> expiresIn = std::nullopt;

    //! By the forecast, or where there is none by the growth; Unknown when there is neither.
    [[nodiscard]] Forecast::Kind direction() const;
    [[nodiscard]] double perHour() const;
    bool operator==(const OverviewEntry &) const = default;
};

//! One connection.
struct OverviewConnection
{
    enum class State : std::uint8_t
    {
        Closed,
        Connecting,
        Failed, //!< never reached
        Unreachable, //!< it was; what is shown is old
        Stale, //!< no new reading for longer than the gap limit, for whatever reason
        Fresh
    };
    QString profileId = {};
    ConnectionProfile profile = {};
    State state = State::Closed;
    std::optional<EpochMs> knownAt = std::nullopt; //!< when a depth was last known
    std::optional<qint64> total = std::nullopt; //!< of all queues whose depth is known; nothing when none is
    Forecast forecast = {}; //!< of the total
    std::vector<OverviewEntry> entries = {}; //!< the most urgent first; queues that are known to be empty have none
    int emptyQueues = 0;
    bool isListed = false; //!< the list of queues was read
    bool mayHaveMoreDlqs = false; //!< discovery is incomplete

    [[nodiscard]] bool isOld() const { return state == State::Unreachable || state == State::Stale; }
    //! Connected, all is known, and there is no dead letter.
    [[nodiscard]] bool isCalm() const
    {
        return state == State::Fresh && entries.empty() && total.has_value() && !mayHaveMoreDlqs;
    }
    bool operator==(const OverviewConnection &) const = default;
};

/*! All connections and their queues by urgency: what has an alert, what grows (the fastest first), what has most. Made
   from what sessions know; asks no broker. While it is not active it works out nothing. GUI thread. */
class OverviewModel final : public QObject
{
    Q_OBJECT
public:
    static constexpr EpochMs chartWindow = EpochMs(2) * 60 * 60 * 1000;
    static constexpr EpochMs leastChartWindow = EpochMs(15) * 60 * 1000;
    using Runs = QList<QList<QPointF>>; //!< time in ms and letters

    explicit OverviewModel(Workspace &workspace, QObject *parent = nullptr);

    //! Looked at or not; at first not.
    void setActive(bool active);
    //! Queues and groups for which there is an alert that nobody has acknowledged.
    void setAlerting(const QString &profileId, const QSet<DepthKey> &keys);
    //! What was kept of a connection from before it was opened, for the charts.
    void setPast(const QString &profileId, const std::vector<DepthCurve> &curves);
    //! Another wall clock, for tests; samplers have their own.
    void setClock(std::function<EpochMs()> clock) { m_clock = std::move(clock); }
    [[nodiscard]] EpochMs now() const { return m_clock(); }

    //! The most urgent first; closed ones last.
    [[nodiscard]] const std::vector<OverviewConnection> &connections() const { return m_connections; }
    [[nodiscard]] const OverviewConnection *find(const QString &profileId) const;
    //! For the chart of a queue or group over chartWindow, at most \a mostPoints.
    [[nodiscard]] Runs runs(const QString &profileId, const DepthKey &key, int mostPoints) const;

    //! Which of two is to be seen first.
    [[nodiscard]] static bool isMoreUrgent(const OverviewEntry &one, const OverviewEntry &other);

Q_SIGNALS:
    void changed(); //!< also when only time has passed, which matters to what is old

private:
    void watch(Session *session);
    void update();
    [[nodiscard]] OverviewConnection connectionOf(const ConnectionProfile &profile);
    void addQueues(OverviewConnection &connection, Session &session);
    [[nodiscard]] OverviewEntry entryOf(const OverviewConnection &connection, Session &session, const QString &queue);

    Workspace &m_workspace;
    std::vector<OverviewConnection> m_connections;
    std::map<QString, ForecastCache> m_forecasts; //!< of open sessions
    std::map<QString, ExpiryWatch> m_expiries; //!< the same
    QHash<QString, QSet<DepthKey>> m_alerting;
    QHash<QString, QHash<DepthKey, Runs>> m_past;
    std::function<EpochMs()> m_clock;
    QTimer m_soon; //!< many signals come together
    QTimer m_minutes;
    bool m_active = false;
};

} // namespace dlo
