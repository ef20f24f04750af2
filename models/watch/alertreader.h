// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "alerts/alertengine.h"
#include "core/latestjob.h"
#include "session/session.h"
#include "watch/arrivalrate.h"
#include "watch/groupdepthcounter.h"
#include "watch/lettersummary.h"
#include "watch/ruleobstacle.h"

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

/*! Collects what the rules need from one open connection: the polled depths, the depths of the groups that they name,
   and the causes and ages in the shown list. For rules about causes or age it also reads a queue or group that has
   changed, at a slow pace. GUI thread; lists are summarised on a worker. */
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
    //! What polls and reads have failed to deliver for \a rule.
    [[nodiscard]] std::optional<RuleObstacle> obstacle(const AlertRule &rule) const;
    //! The rule names a group that the broker does not list, and that has left no dead letters.
    [[nodiscard]] bool lacksGroup(const AlertRule &rule) const;
    [[nodiscard]] bool isIdle() const; //!< no read is waiting or under way

    //! A queue with more pages than this is not read to its end to find its oldest letter.
    static constexpr int mostPages = 20;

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
        std::optional<EpochMs> oldest; //!< until one goes
        bool mayBeOlder = false;
        bool lacksAge = false;
        bool isUnreadable = false;
        // Since its messages were last read:
        qint64 arrived = 0;
        bool mayHaveNew = true;
        bool mayHaveLost = true;
        EpochMs readAt = 0;
        QDeadlineTimer nextRead{0};

        void noteDeparture();
    };
    void takeDepths();
    [[nodiscard]] AlertEngine::Reading takeDepth(const DepthPoll &poll, const DepthReading &reading);
    [[nodiscard]] std::map<DepthKey, DepthReading> uncountedGroups() const;
    void takeAction(const Verdict &verdict);
    void takeList();
    void takeSummary(const std::map<DepthKey, LetterSummary> &summary, const LetterQuery &covered, bool whole);
    [[nodiscard]] bool wants(AlertKind kind, const DepthKey &key) const;
    void wantLook(const DepthKey &key);
    void scanNext();
    QCoro::Task<void> look(DepthKey key);
    void endLook(const std::optional<Error> &error);

    Session &m_session;
    std::function<EpochMs()> m_clock;
    Pace m_pace;
    std::vector<AlertRule> m_rules; //!< that are on, and may concern this connection
    GroupDepthCounter m_groups;
    QHash<DepthKey, Watched> m_watched;
    std::deque<DepthKey> m_queue; //!< to be read
    QTimer m_next;
    LatestJob<std::map<DepthKey, LetterSummary>> m_summary; //!< of the shown list
    int m_failures = 0;
    bool m_looking = false;
    bool m_isSummarising = false;
    bool m_isListDue = false; //!< the shown list may know the oldest message after a departure
};

} // namespace dlo
