// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "alerts/alertengine.h"
#include "core/latestjob.h"
#include "session/session.h"
#include "watch/arrivalrate.h"
#include "watch/lettersummary.h"
#include "depth/depthtally.h"

#include <QCoroTask>
#include <QDeadlineTimer>
#include <QHash>
#include <QObject>
#include <QTimer>

#include <chrono>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <vector>

namespace dlo {

/*! What the rules want to know of one open connection: the depths that are sampled anyway, what the shown list of dead
   letters tells when it was read, and, only for queues that a rule about errors or age names, the newest letters of a
   queue whose depth has risen, at a slow pace. GUI thread; lists are looked through on a worker. */
class AlertReader : public QObject
{
    Q_OBJECT
public:
    //! Waiting times between readings of letters.
    struct Pace
    {
        std::chrono::milliseconds betweenReadings = std::chrono::seconds(5); //!< of one connection
        std::chrono::milliseconds ofAQueue = std::chrono::seconds(60);
        std::chrono::milliseconds longest = std::chrono::minutes(10); //!< after errors
    };
    AlertReader(Session &session, std::function<EpochMs()> clock, QObject *parent);

    void setPace(const Pace &pace);
    void setRules(const std::vector<AlertRule> &rules);
    [[nodiscard]] AlertEngine::Place place() const;
    [[nodiscard]] EpochMs gapLimit() const;

    //! A queue with more pages than this is not read to its end to find its oldest letter.
    static constexpr int mostPages = 20;

Q_SIGNALS:
    void read(const std::vector<dlo::AlertEngine::Reading> &readings);

private:
    //! What is known of a queue, or one group of it, from letters.
    struct Looked
    {
        std::optional<qint64> depth; //!< when it was last sampled
        std::optional<EpochMs> oldest; //!< until one goes
        bool mayBeOlder = false;
        qint64 arrived = 0; //!< since it is watched
        ArrivalRate arrivals;
    };
    void takeDepths();
    void takeList();
    void takeSummary(const std::map<DepthKey, LetterSummary> &summary, const LetterQuery &covered, bool whole);
    [[nodiscard]] bool wants(AlertKind kind, const QString &queue) const;
    void wantLook(const QString &queue);
    void scanNext();
    QCoro::Task<void> look(QString queue);
    void endLook(const std::optional<Error> &error);

    Session &m_session;
    std::function<EpochMs()> m_clock;
    Pace m_pace;
    std::vector<AlertRule> m_rules; //!< that are on, and may concern this connection
    DepthTally m_tally;
    QHash<DepthKey, Looked> m_looked;
    std::deque<QString> m_queue; //!< to be looked at
    QHash<QString, QDeadlineTimer> m_lookedAt; //!< until when a queue is left alone
    QTimer m_next;
    LatestJob<std::map<DepthKey, LetterSummary>> m_summary; //!< of the shown list
    int m_failures = 0;
    bool m_looking = false;
};

} // namespace dlo
