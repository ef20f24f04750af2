// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/alerts/alertrule.h"

#include "monitoring/alerts/alertcommand.h"
#include "monitoring/alerts/alertwebhook.h"

#include <QUuid>

#include <algorithm>

namespace dlo::alertrules {

using std::chrono::seconds;

bool hasLimit(AlertKind kind)
{
    return kind == AlertKind::Depth || kind == AlertKind::Arrivals || kind == AlertKind::Oldest;
}

qint64 clearLevel(const AlertRule &rule)
{
    return std::min(rule.clearBelow.value_or(rule.limit), rule.limit);
}

bool sameQuestion(const AlertRule &one, const AlertRule &other)
{
    return one.connection == other.connection && one.queue == other.queue && one.group == other.group
        && one.kind == other.kind && one.limit == other.limit && clearLevel(one) == clearLevel(other)
        && one.holdFor == other.holdFor && one.ignoresDecided == other.ignoresDecided;
}

bool matches(const AlertRule &rule, const QString &connection, const QString &queue, const QString &group)
{
    return (rule.connection.isEmpty() || rule.connection == connection) && (rule.queue.isEmpty() || rule.queue == queue)
        && rule.group == group;
}

bool monitors(const AlertRule &rule, const QString &connection)
{
    return rule.enabled && (rule.connection.isEmpty() || rule.connection == connection);
}

std::vector<Fault> faults(const AlertRule &rule)
{
    std::vector<Fault> faults;
    if (rule.name.trimmed().isEmpty() || rule.name.size() > longestName)
        faults.push_back(Fault::Name);
    const auto tooLong = [](const QString &text) { return text.size() > longestPlace; };
    if (tooLong(rule.connection) || tooLong(rule.queue) || tooLong(rule.group))
        faults.push_back(Fault::Place);
    if (rule.limit < 0 || rule.limit > largestLimit)
        faults.push_back(Fault::Limit);
    if (rule.clearBelow && (*rule.clearBelow < 0 || *rule.clearBelow > rule.limit))
        faults.push_back(Fault::ClearBelow);
    if (rule.holdFor < seconds(0) || rule.holdFor > longestHold || rule.quietFor < seconds(0)
        || rule.quietFor > longestQuiet)
        faults.push_back(Fault::Times);
    if (rule.quietHours
        && (!rule.quietHours->from.isValid() || !rule.quietHours->to.isValid()
            || rule.quietHours->from == rule.quietHours->to))
        faults.push_back(Fault::QuietHours);
    if (alertcommand::isTooLarge(rule.command) || (rule.command.enabled && alertcommand::fault(rule.command)))
        faults.push_back(Fault::Command);
    if (alertwebhook::isTooLong(rule.webhook.url) || (rule.webhook.enabled && alertwebhook::fault(rule.webhook)))
        faults.push_back(Fault::Webhook);
    return faults;
}

std::vector<AlertRule> suggested()
{
    const auto make = [](AlertKind kind, qint64 limit) {
        AlertRule rule;
        rule.id = QUuid::createUuid().toString(QUuid::WithoutBraces);
        rule.kind = kind;
        rule.limit = limit;
        rule.onOutage = OutageActions::All;
        return rule;
    };
    auto depth = make(AlertKind::Depth, 100);
    depth.holdFor = seconds(120);
    return {depth, make(AlertKind::NewSignature, 0), make(AlertKind::DiedAgain, 0)};
}

} // namespace dlo::alertrules
