// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/alerts/alertengine.h"

#include <QSet>

#include <chrono>
#include <map>

namespace dlo {

/*! Decides when a monitored broker counts as unreachable. There is one alert for each broker, however many rules
   monitor it; each of those rules is notified once, outside its quiet hours. Pure, like AlertEngine. */
class OutageTracker
{
public:
    static constexpr std::chrono::seconds delay{300};

    struct Observation
    {
        AlertEngine::Place place = {};
        std::optional<QString> errorCode = std::nullopt; //!< why it cannot be monitored
        bool isWorking = false; //!< neither this nor an error: still connecting
    };
    struct Outcome
    {
        AlertEngine::Outcome alerts = {}; //!< without \c tell
        std::vector<std::pair<AlertRule, AlertRecord>> tell = {};
    };

    //! The rules that want an alert when \a connection is unreachable.
    [[nodiscard]] static std::vector<AlertRule> rulesFor(const std::vector<AlertRule> &rules,
                                                         const QString &connection);
    //! Continues an open alert from the journal. Rules that were in quiet hours when it began are still due.
    Outcome restore(const AlertRecord &alert, const std::vector<AlertRule> &rules, EpochMs now);
    //! \a observations covers all open connections. The alert of a connection that was closed ends.
    Outcome take(const std::vector<Observation> &observations, const std::vector<AlertRule> &rules, EpochMs now);
    void acknowledge(qint64 id, EpochMs now);
    void keptAs(qint64 id, qint64 journalId);
    [[nodiscard]] int unacknowledged() const;

private:
    struct State
    {
        std::optional<AlertRecord> alert;
        EpochMs downFor = 0;
        std::optional<EpochMs> lastDown; //!< empty: restored, and not seen failing since
        QSet<QString> toldRules;
        bool toldDesktop = false;
    };
    void takeFailure(const Observation &observation, const std::vector<AlertRule> &rules, EpochMs now,
                     Outcome &outcome);
    static void tellDue(State &state, const std::vector<AlertRule> &rules, EpochMs at, Outcome &outcome);

    std::map<QString, State> m_states; //!< by broker
    qint64 m_lastId = -(qint64(1) << 48); //!< far below those of AlertEngine
};

} // namespace dlo
