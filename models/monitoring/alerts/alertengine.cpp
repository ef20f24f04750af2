// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/alerts/alertengine.h"

#include <algorithm>
#include <cstdlib>
#include <iterator>
#include <utility>

namespace dlo {

namespace {

EpochMs milliseconds(std::chrono::seconds time)
{
    return std::chrono::milliseconds(time).count();
}

//! In the unit of the limit; nothing when it is not known.
std::optional<qint64> valueOf(const AlertRule &rule, const AlertEngine::Reading &reading, EpochMs now)
{
    switch (rule.kind) {
    case AlertKind::Depth:
        return reading.depth.transform(
            [&](qint64 depth) { return depth - (rule.ignoresDecided ? reading.decided : 0); });
    case AlertKind::Arrivals:
        return reading.arrivalsPerMinute;
    case AlertKind::Oldest:
        if (reading.depth == 0)
            return 0;
        return reading.oldest ? std::optional(std::max<qint64>(0, (now - *reading.oldest) / 1000)) : std::nullopt;
    case AlertKind::NewSignature:
    case AlertKind::DiedAgain:
    case AlertKind::Unreachable:
    case AlertKind::Blocked:
        break;
    }
    return std::nullopt;
}

//! Whether the depth of \a reading may date from before \a time. After the clock was set back, only for as long.
bool mayPredate(const AlertEngine::Reading &reading, EpochMs now, EpochMs time)
{
    return std::abs(now - time) < reading.depthAge;
}

} // namespace

AlertEngine::AlertEngine(QTimeZone zone)
    : m_zone(std::move(zone))
{ }

const AlertRule *AlertEngine::rule(const QString &id) const
{
    const auto found = std::ranges::find(m_rules, id, &AlertRule::id);
    return found == m_rules.end() ? nullptr : &*found;
}

AlertEngine::State *AlertEngine::find(const Key &key)
{
    const auto found = m_states.find(key);
    return found == m_states.end() ? nullptr : &found->second;
}

void AlertEngine::end(const Key &key, State &state, EpochMs now, Outcome &outcome)
{
    auto alert = *std::exchange(state.alert, std::nullopt);
    alert.endedAt = std::max(now, alert.at);
    outcome.ended.push_back(std::move(alert));
    m_untold.erase(key);
}

AlertEngine::Outcome AlertEngine::setRules(std::vector<AlertRule> rules, EpochMs now)
{
    const auto old = std::exchange(m_rules, std::move(rules));
    Outcome outcome;
    for (auto at = m_states.begin(); at != m_states.end();) {
        const auto *is = rule(at->first.rule);
        const auto was = std::ranges::find(old, at->first.rule, &AlertRule::id);
        if (is != nullptr && is->enabled && was != old.end() && alertrules::sameQuestion(*is, *was)) {
            ++at;
            continue;
        }
        if (at->second.alert)
            end(at->first, at->second, now, outcome);
        at = m_states.erase(at);
    }
    return outcome;
}

AlertEngine::Outcome AlertEngine::restore(const std::vector<AlertRecord> &records, EpochMs now)
{
    Outcome outcome;
    for (const auto &record : records) {
        if (record.kind == AlertKind::NewSignature)
            m_known[{record.broker, {record.queue, record.group}}].know(record.detail, record.mayHaveSignature);
        const auto *rule = this->rule(record.rule);
        const bool asks = rule != nullptr && rule->enabled && rule->kind == record.kind
            && (!alertrules::hasLimit(record.kind) || rule->limit == record.limit)
            && (record.kind == AlertKind::Blocked
                    ? alertrules::monitors(*rule, record.connection)
                    : alertrules::matches(*rule, record.connection, record.queue, record.group));
        const Key key{record.rule, record.broker, record.queue, record.group};
        if (!asks) {
            if (!record.endedAt) {
                outcome.ended.push_back(record);
                outcome.ended.back().endedAt = std::max(now, record.at);
            }
            continue;
        }
        auto &state = m_states[key];
        const auto quiet = record.endedAt.value_or(record.at);
        state.quietSince = std::max(state.quietSince.value_or(quiet), quiet);
        if (record.endedAt)
            continue;
        if (state.alert) { // two programs have written: the newer one is enough
            auto older = record;
            if (state.alert->at < record.at)
                std::swap(older, *state.alert);
            older.endedAt = std::max(now, older.at);
            outcome.ended.push_back(std::move(older));
            continue;
        }
        state.alert = record;
        // The program may have ended before the quiet hours did: better twice than not at all.
        state.told = !rule->quietHours || !rule->quietHours->contain(record.at, m_zone);
        if (!state.told)
            m_untold.insert(key);
    }
    return outcome;
}

AlertEngine::Outcome AlertEngine::take(const Place &place, EpochMs now, const std::vector<Reading> &readings,
                                       EpochMs gapLimit)
{
    Outcome outcome;
    for (const auto &reading : readings) {
        qint64 news = 0;
        QString last;
        if (reading.errors) {
            auto &known = m_known[{place.broker, reading.key}];
            if (const auto fresh = known.take(*reading.errors); !fresh.empty()) {
                news = qint64(fresh.size());
                last = fresh.front().signature;
            }
        }
        for (const auto &rule : m_rules) {
            if (rule.enabled && rule.kind != AlertKind::Blocked
                && alertrules::matches(rule, place.connection, reading.key.first, reading.key.second))
                look(rule, {place, reading, now, gapLimit}, news, last, outcome);
        }
    }
    tellDue(place.broker, now, outcome);
    return outcome;
}

AlertEngine::Outcome AlertEngine::takeBlockages(const Place &place, EpochMs now, const BlockageReport &report,
                                                const std::function<QSet<QString>(const QString &)> &queuesOf)
{
    Outcome outcome;
    for (const AlertRule &rule : m_rules) {
        if (rule.kind != AlertKind::Blocked || !alertrules::monitors(rule, place.connection))
            continue;
        const QSet<QString> queues = queuesOf(rule.queue);
        std::set<DepthKey> lasting;
        for (const Blockage &blockage : report.undecided)
            lasting.emplace(blockage.queue, blockage.group);
        for (const Blockage &blockage : report.blocked) {
            const Reading reading{.key = {blockage.queue, blockage.group}};
            lasting.insert(reading.key);
            if ((!rule.queue.isEmpty() && !queues.contains(blockage.queue))
                || (!rule.group.isEmpty() && rule.group != blockage.group))
                continue;
            const Key key{rule.id, place.broker, blockage.queue, blockage.group};
            State &state = m_states[key];
            const EpochMs duration = now - blockage.since;
            if (!state.alert && duration >= milliseconds(rule.holdFor) && !isQuiet(rule, state, now))
                raise(rule, key, {place, reading, now, usualGapLimit}, duration / 1000, blockage.partition, outcome);
        }
        for (auto &[key, state] : m_states) {
            if (!state.alert || key.rule != rule.id || key.broker != place.broker
                || lasting.contains({key.queue, key.group}))
                continue;
            end(key, state, now, outcome);
            outcome.recovered.push_back(outcome.ended.back());
            state.quietSince = now;
        }
    }
    tellDue(place.broker, now, outcome);
    return outcome;
}

void AlertEngine::look(const AlertRule &rule, const Seen &seen, qint64 newErrors, const QString &lastError,
                       Outcome &outcome)
{
    const Key key{rule.id, seen.place.broker, seen.reading.key.first, seen.reading.key.second};
    if (alertrules::hasLimit(rule.kind))
        return lookAtLimit(rule, key, seen, outcome);
    const bool ofErrors = rule.kind == AlertKind::NewSignature;
    const auto events = ofErrors ? newErrors : seen.reading.diedAgain;
    if (events > 0) {
        auto &state = m_states[key];
        state.events += events;
        state.lastEvent = ofErrors ? lastError : seen.reading.diedAgainLetter;
    }
    lookAtEvents(rule, key, seen, outcome);
}

void AlertEngine::lookAtLimit(const AlertRule &rule, const Key &key, const Seen &seen, Outcome &outcome)
{
    const auto value = valueOf(rule, seen.reading, seen.now);
    auto *state = find(key);
    const bool atLeast = (rule.kind == AlertKind::Oldest && seen.reading.mayBeOlder && seen.reading.depth != 0)
        || (rule.kind == AlertKind::Arrivals && seen.reading.mayBeMoreArrivals);
    if (!value || ((!state || atLeast) && *value <= rule.limit))
        return;
    if (!state)
        state = &m_states[key];
    // A late count must not undo what a newer one has decided.
    const auto changedAt = state->alert ? state->alert->at : state->quietSince;
    if (rule.kind != AlertKind::Arrivals && changedAt && mayPredate(seen.reading, seen.now, *changedAt))
        return;
    if (state->alert) {
        if (*value <= alertrules::clearLevel(rule)) {
            end(key, *state, seen.now, outcome);
            outcome.recovered.push_back(outcome.ended.back());
            state->quietSince = seen.now;
        }
        return;
    }
    if (*value <= rule.limit) {
        state->held = 0;
        state->lastAbove.reset();
        return;
    }
    const auto passed = state->lastAbove ? std::max<EpochMs>(0, seen.now - *state->lastAbove) : 0;
    state->held = passed > seen.gapLimit ? 0 : state->held + passed;
    state->lastAbove = seen.now;
    if (state->held >= milliseconds(rule.holdFor) && !isQuiet(rule, *state, seen.now))
        raise(rule, key, seen, *value, {}, outcome);
}

void AlertEngine::lookAtEvents(const AlertRule &rule, const Key &key, const Seen &seen, Outcome &outcome)
{
    auto *state = find(key);
    if (!state)
        return;
    if (state->events > 0 && !isQuiet(rule, *state, seen.now)) {
        if (state->alert)
            end(key, *state, seen.now, outcome);
        state->quietSince = seen.now;
        const auto events = std::exchange(state->events, 0);
        raise(rule, key, seen, events, std::exchange(state->lastEvent, {}), outcome);
    } else if (state->alert && seen.reading.depth == 0 && !mayPredate(seen.reading, seen.now, state->alert->at)) {
        end(key, *state, seen.now, outcome);
        outcome.recovered.push_back(outcome.ended.back());
    }
}

bool AlertEngine::isQuiet(const AlertRule &rule, State &state, EpochMs now)
{
    if (!state.quietSince)
        return false;
    state.quietSince = std::min(*state.quietSince, now); // the clock was set back
    return now - *state.quietSince < milliseconds(rule.quietFor);
}

void AlertEngine::raise(const AlertRule &rule, const Key &key, const Seen &seen, qint64 value, const QString &detail,
                        Outcome &outcome)
{
    auto &state = m_states[key];
    state.alert = AlertRecord{.id = --m_lastId,
                              .at = seen.now,
                              .broker = seen.place.broker,
                              .connection = seen.place.connection,
                              .connectionName = seen.place.connectionName,
                              .queue = key.queue,
                              .group = key.group,
                              .rule = rule.id,
                              .ruleName = rule.name,
                              .kind = rule.kind,
                              .value = value,
                              .limit = alertrules::hasLimit(rule.kind) ? rule.limit : 0,
                              .detail = detail};
    state.told = false;
    state.held = 0;
    state.lastAbove.reset();
    m_untold.insert(key);
    outcome.raised.push_back(*state.alert);
}

//! What was raised just now or in quiet hours that are over.
void AlertEngine::tellDue(const QString &broker, EpochMs now, Outcome &outcome)
{
    for (auto at = m_untold.begin(); at != m_untold.end();) {
        const auto *rule = this->rule(at->rule);
        auto *state = find(*at);
        const bool isOpen = rule && state && state->alert;
        if (at->broker != broker || (isOpen && rule->quietHours && rule->quietHours->contain(now, m_zone))) {
            ++at;
            continue;
        }
        if (isOpen && !state->told && !state->alert->acknowledgedAt) {
            state->told = true;
            outcome.tell.push_back(*state->alert);
        }
        at = m_untold.erase(at);
    }
}

AlertEngine::Outcome AlertEngine::acknowledge(qint64 id, EpochMs now)
{
    Outcome outcome;
    for (auto &[key, state] : m_states) {
        if (!state.alert || state.alert->id != id)
            continue;
        state.alert->acknowledgedAt = now;
        if (!alertrules::hasLimit(state.alert->kind) && state.alert->kind != AlertKind::Blocked)
            end(key, state, now, outcome);
        break;
    }
    return outcome;
}

void AlertEngine::keptAs(qint64 id, qint64 journalId)
{
    for (auto &[key, state] : m_states) {
        if (state.alert && state.alert->id == id)
            state.alert->id = journalId;
    }
}

std::vector<AlertRecord> AlertEngine::open() const
{
    std::vector<AlertRecord> open;
    for (const auto &[key, state] : m_states) {
        if (state.alert)
            open.push_back(*state.alert);
    }
    return open;
}

} // namespace dlo
