// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "triage/watch/overview.h"
#include "triage/watch/visit.h"
#include "triage/watch/causeoverview.h"
#include "triage/notes/decisionstore.h"

#include <QCoroTask>
#include <QPointer>

namespace dlo {

class AlertWatch;
class ForecastCache;

//! Builds the Overview on request from what the sessions know. It sends nothing to a broker. GUI thread.
class OverviewSource final : public QObject
{
    Q_OBJECT
public:
    static constexpr EpochMs curveLength = EpochMs(7) * 24 * 60 * 60 * 1000;

    explicit OverviewSource(ChangeTracker &changes, QObject *parent = nullptr);

    void setAlerts(AlertWatch &alerts);
    [[nodiscard]] ChangeTracker &changes() const { return m_changes; }
    [[nodiscard]] Overview overview();
    //! causesOf() some \a rows of an overview, and then the saved fixes that none of them uses.
    [[nodiscard]] std::vector<OverviewCause> causes(const std::vector<OverviewRow> &rows) const;
    //! The cached depths of the last week. Loads them if they are missing or old, and then emits curvesChanged().
    [[nodiscard]] DepthCurve curve(const OverviewRow &row);

Q_SIGNALS:
    void changed(); //!< also as time passes
    void curvesChanged();

private:
    struct Curves
    {
        QHash<QString, DepthCurve> byQueue;
        QHash<QString, EpochMs> requestedAt;
        QList<DepthKey> pending;
    };

    void watch(Session *session);
    void scheduleChange();
    [[nodiscard]] std::vector<OverviewRow> queueRows(Session &session, const OverviewRow &connection);
    void describeDeadLetters(OverviewRow &row, Session &session);
    void describePeriod(Overview &overview, const std::vector<const Session *> &sessions) const;
    QCoro::Task<> loadCurves(QString broker);

    ChangeTracker &m_changes;
    Workspace &m_workspace;
    QPointer<AlertWatch> m_alerts;
    ForecastCache *m_forecasts = nullptr; //!< created with the first session
    QHash<QString, Curves> m_curves; //!< by broker
    QHash<QString, DepthSnapshot> m_lastKnown; //!< by profile ID
    QTimer m_changeTimer;
};

} // namespace dlo
