// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/alerts/outagetracker.h"

#include <algorithm>

namespace dlo {

std::vector<AlertRule> OutageTracker::rulesFor(const std::vector<AlertRule> &rules, const QString &connection)
{
    std::vector<AlertRule> found;
    std::ranges::copy_if(rules, std::back_inserter(found), [&](const AlertRule &rule) {
        return rule.onOutage != OutageActions::None && alertrules::monitors(rule, connection);
    });
    return found;
}

OutageTracker::Outcome OutageTracker::restore(const AlertRecord &alert, const std::vector<AlertRule> &rules,
                                              EpochMs now)
{
    Outcome outcome;
    auto &state = m_states[alert.broker];
    if (state.alert) { // written by two programs
        outcome.alerts.ended.push_back(alert);
        outcome.alerts.ended.back().endedAt = std::max(now, alert.at);
    } else {
        state.alert = alert;
        tellDue(state, rulesFor(rules, alert.connection), alert.at, outcome);
    }
    return outcome;
}

OutageTracker::Outcome OutageTracker::take(const std::vector<Observation> &observations,
                                           const std::vector<AlertRule> &rules, EpochMs now)
{
    QSet<QString> observed;
    QSet<QString> working; // through any connection
    for (const auto &each : observations) {
        observed.insert(each.place.broker);
        if (each.isWorking)
            working.insert(each.place.broker);
    }
    Outcome outcome;
    std::erase_if(m_states, [&](const auto &entry) {
        const auto &[broker, state] = entry;
        const bool isClosed = state.lastDown && !observed.contains(broker);
        const bool isUnwanted = state.alert && rulesFor(rules, state.alert->connection).empty();
        if (!working.contains(broker) && !isClosed && !isUnwanted)
            return false;
        if (state.alert) {
            auto &ended = outcome.alerts.ended.emplace_back(*state.alert);
            ended.endedAt = std::max(now, ended.at);
            if (working.contains(broker))
                outcome.alerts.recovered.push_back(ended);
        }
        return true;
    });
    for (const auto &each : observations) {
        if (each.errorCode && !working.contains(each.place.broker))
            takeFailure(each, rulesFor(rules, each.place.connection), now, outcome);
    }
    return outcome;
}

void OutageTracker::takeFailure(const Observation &observation, const std::vector<AlertRule> &rules, EpochMs now,
                                Outcome &outcome)
{
    if (rules.empty())
        return;
    auto &state = m_states[observation.place.broker];
    const auto passed = std::max<EpochMs>(0, now - state.lastDown.value_or(now));
    // After a suspend the network needs a moment, and nobody saw the time before.
    state.downFor = passed > AlertEngine::usualGapLimit ? 0 : state.downFor + passed;
    state.lastDown = now;
    if (!state.alert && state.downFor >= std::chrono::milliseconds(delay).count()) {
        state.alert = AlertRecord{.id = --m_lastId,
                                  .at = now,
                                  .broker = observation.place.broker,
                                  .connection = observation.place.connection,
                                  .connectionName = observation.place.connectionName,
                                  .kind = AlertKind::Unreachable,
                                  .value = state.downFor / 1000,
                                  .limit = delay.count(),
                                  .detail = observation.errorCode.value_or(QString())};
        outcome.alerts.raised.push_back(*state.alert);
    }
    if (state.alert && !state.alert->acknowledgedAt)
        tellDue(state, rules, now, outcome);
}

void OutageTracker::tellDue(State &state, const std::vector<AlertRule> &rules, EpochMs at, Outcome &outcome)
{
    for (const auto &rule : rules) {
        if (!state.alert || state.toldRules.contains(rule.id)
            || (rule.quietHours && rule.quietHours->contain(at, QTimeZone(QTimeZone::LocalTime))))
            continue;
        // The desktop is notified once, for the first rule that asks for it.
        AlertRule actions = rule;
        actions.notify = (rule.notify || rule.onOutage == OutageActions::Desktop) && !state.toldDesktop;
        state.toldDesktop = state.toldDesktop || actions.notify;
        if (rule.onOutage != OutageActions::All)
            actions.command.enabled = actions.webhook.enabled = false;
        state.toldRules.insert(rule.id);
        outcome.tell.emplace_back(actions, *state.alert).second.ruleName = rule.name;
    }
}

void OutageTracker::acknowledge(qint64 id, EpochMs now)
{
    for (auto &[broker, state] : m_states) {
        if (state.alert && state.alert->id == id)
            state.alert->acknowledgedAt = now;
    }
}

void OutageTracker::keptAs(qint64 id, qint64 journalId)
{
    for (auto &[broker, state] : m_states) {
        if (state.alert && state.alert->id == id)
            state.alert->id = journalId;
    }
}

int OutageTracker::unacknowledged() const
{
    return int(std::ranges::count_if(
        m_states, [](const auto &entry) { return entry.second.alert && !entry.second.alert->acknowledgedAt; }));
}

} // namespace dlo
