// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/alerts/alertrule.h"
#include "monitoring/alerts/knownerrors.h"
#include "brokers/progress/blockagetracker.h"
#include "monitoring/depth/depthpoint.h"

#include <QSet>
#include <QString>
#include <QTimeZone>

#include <compare>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <vector>

namespace dlo {

/*! Decides when an alert begins and ends. Pure: no timers, no clock, no files; everything it knows it was told, with
   the time. One alert at a time of each rule, broker, queue and group.

   - What is unknown is neither above nor below a limit: an alert stays as it is over a gap. Time that nobody saw (the
     computer slept, the clock was set) does not count for AlertRule::holdFor.
   - A clock that goes backwards makes nothing be told twice and keeps nothing quiet longer than the rule says.
   - A new error and what died again are events: each is an alert of its own that replaces the one before, at most one
     in AlertRule::quietFor, and those in between are told together. Such an alert ends when it is acknowledged, or when
     the queue has no dead letters left.
   - In quiet hours an alert is raised and not told; it is told afterwards if it still lasts. */
class AlertEngine
{
public:
    explicit AlertEngine(QTimeZone zone = QTimeZone(QTimeZone::LocalTime));

    //! Where something was read.
    struct Place
    {
        QString broker = {}; //!< as JournalEntry::broker: two connections to one broker are one
        QString connection = {};
        QString connectionName = {};
    };
    //! What was found of one queue, or one group of it. What was not looked at is left empty.
    struct Reading
    {
        DepthKey key = {};
        std::optional<qint64> depth = std::nullopt;
        EpochMs depthAge = 0; //!< at most. An empty queue ends only the events that are older
        std::optional<qint64> arrivalsPerMinute = std::nullopt;
        bool mayBeMoreArrivals = false; //!< the rate can raise an alert, but end none
        std::optional<EpochMs> oldest = std::nullopt; //!< failed at
        bool mayBeOlder = false; //!< \c oldest is of a part of the list: it can raise an alert, but end none
        std::optional<std::vector<SeenError>> errors = std::nullopt; //!< the new ones, latest first
        qint64 diedAgain = 0; //!< letters that did since the last reading
        QString diedAgainLetter = {}; //!< the last of them
        qint64 decided = 0; //!< of \c depth: see AlertRule::ignoresDecided
    };
    //! The id of a record is a negative number of this engine's until keptAs() gives it another.
    struct Outcome
    {
        std::vector<AlertRecord> raised = {};
        std::vector<AlertRecord> ended = {};
        std::vector<AlertRecord> tell = {}; //!< to the person, now: raised in this call, or in quiet hours before
        std::vector<AlertRecord> recovered = {}; //!< those of \c ended whose condition no longer holds
    };

    //! Alerts of rules that are gone, switched off, or ask something else now, end.
    Outcome setRules(std::vector<AlertRule> rules, EpochMs now);
    [[nodiscard]] const std::vector<AlertRule> &rules() const { return m_rules; }
    [[nodiscard]] const AlertRule *rule(const QString &id) const;
    //! After setRules() of a new start: \a records as the journal kept them, in any order. Those that are open go on,
    //! and were told unless they began in quiet hours; errors that were told are known. Those whose rule does not ask
    //! that any more end.
    Outcome restore(const std::vector<AlertRecord> &records, EpochMs now);
    //! \a gapLimit: readings further apart tell nothing of the time between (ms).
    Outcome take(const Place &place, EpochMs now, const std::vector<Reading> &readings,
                 EpochMs gapLimit = usualGapLimit);
    /*! Raises one alert for each blocked group, and ends those of groups that are neither blocked nor undecided.
        \a queuesOf returns the queues that a rule's queue stands for: a DLQ includes its sources. */
    Outcome takeBlockages(const Place &place, EpochMs now, const BlockageReport &report,
                          const std::function<QSet<QString>(const QString &)> &queuesOf);
    //! It is not told any more. An event ends with it; what has a limit lasts, unrepeated, until it is below.
    Outcome acknowledge(qint64 id, EpochMs now);
    void keptAs(qint64 id, qint64 journalId);
    [[nodiscard]] std::vector<AlertRecord> open() const;

    static constexpr EpochMs usualGapLimit = 120'000;

private:
    struct Key
    {
        QString rule;
        QString broker;
        QString queue;
        QString group;
        std::strong_ordering operator<=>(const Key &) const = default;
    };
    struct State
    {
        std::optional<AlertRecord> alert; //!< open
        bool told = false;
        EpochMs held = 0; //!< how long it was seen above the limit, ms
        std::optional<EpochMs> lastAbove; //!< when it was last seen so
        std::optional<EpochMs> quietSince;
        qint64 events = 0; //!< not yet raised
        QString lastEvent;
    };
    struct Seen
    {
        const Place &place;
        const Reading &reading;
        EpochMs now;
        EpochMs gapLimit;
    };
    void look(const AlertRule &rule, const Seen &seen, qint64 newErrors, const QString &lastError, Outcome &outcome);
    void lookAtLimit(const AlertRule &rule, const Key &key, const Seen &seen, Outcome &outcome);
    void lookAtEvents(const AlertRule &rule, const Key &key, const Seen &seen, Outcome &outcome);
    void raise(const AlertRule &rule, const Key &key, const Seen &seen, qint64 value, const QString &detail,
               Outcome &outcome);
    void end(const Key &key, State &state, EpochMs now, Outcome &outcome);
    void tellDue(const QString &broker, EpochMs now, Outcome &outcome);
    [[nodiscard]] static bool isQuiet(const AlertRule &rule, State &state, EpochMs now);
    [[nodiscard]] State *find(const Key &key);

    QTimeZone m_zone;
    std::vector<AlertRule> m_rules;
    std::map<Key, State> m_states;
    std::set<Key> m_untold;
    std::map<std::pair<QString, DepthKey>, KnownErrors> m_known; //!< by broker
    qint64 m_lastId = 0;
};

} // namespace dlo
