// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/alerts/alertengine.h"
#include "monitoring/depth/depthtally.h"
#include "monitoring/dlq/dlqindex.h"
#include "session/session.h"
#include "triage/watch/arrivalrate.h"
#include "triage/watch/ruleobstacle.h"
#include "triage/watch/changetracker.h"

#include <QHash>
#include <QObject>
#include <QPointer>

#include <functional>
#include <map>
#include <optional>
#include <vector>

namespace dlo {

/*! Collects what the rules need from one open connection: the polled depths, the depths of the groups that they name,
   and the new causes and ages that its DlqIndex finds. GUI thread. */
class AlertReader : public QObject
{
    Q_OBJECT
public:
    AlertReader(Session &session, std::function<EpochMs()> clock, QObject *parent);

    void setDecisions(ChangeTracker *tracker) { m_tracker = tracker; } //!< for AlertRule::ignoresDecided
    void setRules(const std::vector<AlertRule> &rules);
    [[nodiscard]] AlertEngine::Place place() const;
    [[nodiscard]] EpochMs gapLimit() const;
    //! What polls and reads have failed to deliver for \a rule.
    [[nodiscard]] std::optional<RuleObstacle> obstacle(const AlertRule &rule) const;
    //! The rule names a group that the broker does not list, and that has left no dead letters.
    [[nodiscard]] bool lacksGroup(const AlertRule &rule) const;

Q_SIGNALS:
    void read(const std::vector<dlo::AlertEngine::Reading> &readings);

private:
    //! What is known of a queue, or one group of it.
    struct Watched
    {
        std::optional<qint64> depth; //!< the last that was known
        int missedDepths = 0; //!< in a row
        ArrivalCounter arrivals;
        ArrivalRate rate;
        std::optional<qint64> perMinute;
        std::optional<EpochMs> unreadSince; //!< the index has had fewer messages than the depth since then
        bool awaitsCount = false; //!< of a group: the index was behind at the last poll
    };
    void takeDepths();
    [[nodiscard]] AlertEngine::Reading takeDepth(const DepthPoll &poll, const DepthReading &reading);
    [[nodiscard]] std::map<DepthKey, DepthReading> uncountedGroups() const;
    [[nodiscard]] std::optional<AlertEngine::Reading> takeGroup(const DepthPoll &poll, const DepthKey &key);
    void takeAction(const Verdict &verdict);
    void takeHistory(const QString &queue);
    [[nodiscard]] AlertEngine::Reading withAge(AlertEngine::Reading reading) const;
    [[nodiscard]] qint64 decidedOf(const DepthKey &key, qint64 depth);
    [[nodiscard]] bool lacksAge(const DepthKey &key) const;

    Session &m_session;
    QPointer<ChangeTracker> m_tracker;
    std::function<EpochMs()> m_clock;
    std::vector<AlertRule> m_rules; //!< that are on, and may concern this connection
    std::map<DepthKey, DepthReading> m_uncounted; //!< uncountedGroups() of the last poll
    QHash<DepthKey, Watched> m_watched;
};

} // namespace dlo
