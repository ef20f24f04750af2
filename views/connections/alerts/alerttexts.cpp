// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/connections/alerts/alerttexts.h"

#include "base/core/displaytime.h"
#include "payload/masking/displaymask.h"
#include "views/common/text/plantexts.h"
#include "views/common/text/visibletext.h"
#include "monitoring/alerts/alertcommand.h"
#include "monitoring/alerts/alertwebhook.h"
#include "brokers/progress/blockagetracker.h"
#include "triage/watch/ruleobstacle.h"
#include "base/core/errorcode.h"

#include <QDateTime>
#include <QLocale>

#include <algorithm>
#include <limits>
#include <QCoreApplication>

using namespace Qt::StringLiterals;

namespace dlo::alerttexts {

//! The translation context of this namespace.
struct Tr
{
    Q_DECLARE_TR_FUNCTIONS(Tr)
};

namespace {

constexpr qsizetype longestDetail = 300; //!< of an error that is one line of a table

using plantexts::number;

//! For %n of a translation, which counts in int.
int counted(qint64 value)
{
    return int(std::min<qint64>(value, std::numeric_limits<int>::max()));
}

QString subject(const AlertRule &rule)
{
    const auto queue = visible(rule.queue);
    const auto group = visible(rule.group);
    if (rule.queue.isEmpty())
        return rule.group.isEmpty() ? Tr::tr("any queue") : Tr::tr("consumer group “%1” of any queue").arg(group);
    return rule.group.isEmpty() ? Tr::tr("“%1”", "name of a queue").arg(queue)
                                : Tr::tr("consumer group “%1” of “%2”", "group, queue").arg(group, queue);
}

QString ofCommand(std::optional<alertcommand::Fault> fault)
{
    using Fault = alertcommand::Fault;
    switch (fault.value_or(Fault::TooLarge)) {
    case Fault::NoProgram:
        return Tr::tr("Enter a program.");
    case Fault::RelativePath:
        return Tr::tr("Enter the program's absolute path or only its name.");
    case Fault::BatchFile:
        return Tr::tr("Batch files interpret their arguments as commands. Choose another program.");
    case Fault::PlaceholderFirst:
        return Tr::tr("An argument must not start with a name from the broker, which could be read as an option. Add a "
                      "prefix, as in queue={queue}.");
    case Fault::PlaceholderInShell:
        return Tr::tr("A name from the broker could be run as a command here. Use the environment variables DLO_QUEUE, "
                      "DLO_GROUP, DLO_CONNECTION and DLO_RULE in the script instead.");
    case Fault::TooLarge:
        break;
    }
    return Tr::tr("There are too many arguments, or they are too long.");
}

QString ofWebhook(std::optional<alertwebhook::Fault> fault)
{
    using Fault = alertwebhook::Fault;
    switch (fault.value_or(Fault::NotAnAddress)) {
    case Fault::NotAnAddress:
        break;
    case Fault::NotSecure:
        return Tr::tr("Use HTTPS. HTTP is allowed only for this computer.");
    case Fault::UserOrFragment:
        return Tr::tr("The URL must not contain a user name, password or #. Use the Authorization field for a login.");
    case Fault::RoutingKey:
        return Tr::tr("Enter the 32-character integration key of an Events API v2 integration.");
    case Fault::Authorization:
        return Tr::tr("The Authorization header can contain only printable ASCII characters.");
    }
    return Tr::tr("Enter a URL that starts with https://.");
}

QString why(const QString &code, const QString &detail)
{
    switch (errorCodeOf(code)) {
    case ErrorCode::CommandRefused:
    case ErrorCode::WebhookRefused:
        return Tr::tr("The rule's settings are not allowed. Open the rule for details.");
    case ErrorCode::CommandStart:
        return Tr::tr("Could not start the program: %1").arg(visible(detail));
    case ErrorCode::CommandTime:
        return Tr::tr("The program timed out after 30 seconds and was terminated.");
    case ErrorCode::CommandCrash:
        return Tr::tr("The program crashed.");
    case ErrorCode::CommandExit:
        return Tr::tr("The program exited with code %1.").arg(visible(detail));
    case ErrorCode::CommandMany:
    case ErrorCode::WebhookMany:
        return Tr::tr("Too many alert actions are already running.");
    case ErrorCode::WebhookKeychain:
        return Tr::tr("Its URL could not be read from the keychain. Alerts are sent once the keychain is unlocked.");
    case ErrorCode::WebhookStatus:
        return Tr::tr("The server responded with status %1.").arg(visible(detail));
    default:
        return Tr::tr("No response: %1").arg(visible(detail.isEmpty() ? code : detail));
    }
}

} // namespace

QString place(const QString &queue, const QString &group)
{
    return group.isEmpty() ? visible(queue)
                           : Tr::tr("%1 / %2", "queue / group").arg(visible(queue), sentences::groupName(group));
}

QString duration(qint64 seconds)
{
    constexpr qint64 minute = 60;
    constexpr qint64 hour = 60 * minute;
    constexpr qint64 day = 24 * hour;
    if (seconds >= 2 * day && seconds % day == 0)
        return Tr::tr("%Ln day(s)", nullptr, counted(seconds / day));
    if (seconds >= hour && (seconds % hour == 0 || seconds >= 10 * hour))
        return Tr::tr("%Ln hour(s)", nullptr, counted(seconds / hour));
    if (seconds >= minute && (seconds % minute == 0 || seconds >= 10 * minute))
        return Tr::tr("%Ln minute(s)", nullptr, counted(seconds / minute));
    return Tr::tr("%Ln second(s)", nullptr, counted(seconds));
}

QString shownDetail(const AlertRecord &alert)
{
    const bool isMasked = alert.kind == AlertKind::NewSignature && !DisplayMask::activeFor(alert.connection).isEmpty();
    return isMasked ? DisplayMask::instance().maskedCause(alert.connection, alert.queue, alert.detail) : alert.detail;
}

QString what(const AlertRecord &alert)
{
    const auto detail = visible(shownDetail(alert).left(longestDetail));
    switch (alert.kind) {
    case AlertKind::Depth:
        return Tr::tr("DLQ depth %1 exceeds %2").arg(number(alert.value), number(alert.limit));
    case AlertKind::Arrivals:
        return Tr::tr("Arrival rate %1/min exceeds %2/min").arg(number(alert.value), number(alert.limit));
    case AlertKind::Oldest:
        return Tr::tr("Oldest message is %1 old (threshold: %2)", "durations")
            .arg(duration(alert.value), duration(alert.limit));
    case AlertKind::NewSignature:
        return alert.value > 1 ? Tr::tr("%1 new failure causes, including: %2").arg(number(alert.value), detail)
                               : Tr::tr("New failure cause: %1").arg(detail);
    case AlertKind::Blocked:
        return Tr::tr("Blocked since %1 in partition %2")
            .arg(DisplayTime::dateAndMinute(alert.at - EpochMs(counted(alert.value)) * 1000), detail);
    case AlertKind::Unreachable: {
        const auto text = Tr::tr("Cannot connect or sign in for %1", "duration").arg(duration(alert.value / 60 * 60));
        return detail.isEmpty() ? text : u"%1 (%2)"_s.arg(text, detail);
    }
    case AlertKind::DiedAgain:
        break;
    }
    return alert.value > 1 ? Tr::tr("%1 redriven messages failed again").arg(number(alert.value))
                           : Tr::tr("Redriven message failed again: %1", "id of a letter").arg(detail);
}

QString state(const AlertRecord &alert)
{
    const bool ended = alert.endedAt.has_value();
    if (alert.acknowledgedAt) {
        const auto who = alert.acknowledgedBy.isEmpty() ? Tr::tr("you") : visible(alert.acknowledgedBy);
        const auto seen
            = ended ? Tr::tr("Recovered, acknowledged by %1").arg(who) : Tr::tr("Acknowledged by %1").arg(who);
        return alert.note.isEmpty() ? seen
                                    : Tr::tr("%1: %2", "state, note").arg(seen, visible(alert.note.simplified()));
    }
    return ended ? Tr::tr("Recovered %1", "when").arg(sentences::minuteOrDate(*alert.endedAt))
                 : Tr::tr("Firing", "an alert lasts");
}

QString sentence(const AlertRule &rule, const QString &connection)
{
    const auto who = connection.isEmpty()
        ? subject(rule)
        : Tr::tr("%1 on %2", "queue, connection").arg(subject(rule), visible(connection));
    const auto limit = number(rule.limit);
    const auto hold = duration(rule.holdFor.count());
    const bool holds = rule.holdFor.count() > 0;
    switch (rule.kind) {
    case AlertKind::Depth:
        return holds ? Tr::tr("Alert when the DLQ depth of %1 exceeds %2 for %3.").arg(who, limit, hold)
                     : Tr::tr("Alert when the DLQ depth of %1 exceeds %2.").arg(who, limit);
    case AlertKind::Arrivals:
        return holds
            ? Tr::tr("Alert when the DLQ arrival rate of %1 exceeds %2 per minute for %3.").arg(who, limit, hold)
            : Tr::tr("Alert when the DLQ arrival rate of %1 exceeds %2 per minute.").arg(who, limit);
    case AlertKind::Oldest:
        return Tr::tr("Alert when a dead letter in %1 is older than %2.").arg(who, duration(rule.limit));
    case AlertKind::NewSignature:
        return Tr::tr("Alert when a new failure cause appears in %1.").arg(who);
    case AlertKind::Blocked:
        return Tr::tr("Alert when a consumer in %1 is blocked for %2.")
            .arg(who, duration(std::max<qint64>(rule.holdFor.count(), blockedAfterMs / 1000)));
    case AlertKind::DiedAgain:
    case AlertKind::Unreachable:
        break;
    }
    return Tr::tr("Alert when a message redriven from here fails again in %1.").arg(who);
}

QString usualName(const AlertRule &rule)
{
    switch (rule.kind) {
    case AlertKind::Depth:
        return Tr::tr("Depth over %1").arg(number(rule.limit));
    case AlertKind::Arrivals:
        return Tr::tr("More than %1 a minute").arg(number(rule.limit));
    case AlertKind::Oldest:
        return Tr::tr("Older than %1").arg(duration(rule.limit));
    case AlertKind::NewSignature:
        return Tr::tr("New failure cause");
    case AlertKind::Blocked:
        return Tr::tr("Blocked consumer");
    case AlertKind::DiedAgain:
    case AlertKind::Unreachable:
        break;
    }
    return Tr::tr("Failed again");
}

sentences::Message notification(const AlertRecord &alert, bool test)
{
    if (alert.kind == AlertKind::Unreachable)
        return {Tr::tr("%1 is not being monitored", "connection").arg(visible(alert.connectionName)), what(alert)};
    const auto queue = place(alert.queue, alert.group);
    const auto where = alert.connectionName.isEmpty()
        ? queue
        : Tr::tr("%1 on %2", "queue, connection").arg(queue, visible(alert.connectionName));
    const auto title = Tr::tr("%1: %2", "name of a rule, what it is about").arg(visible(alert.ruleName), where);
    return {test ? Tr::tr("Test: %1").arg(title) : title, what(alert)};
}

QString fault(const AlertRule &rule, alertrules::Fault fault)
{
    using alertrules::Fault;
    switch (fault) {
    case Fault::Name:
        return Tr::tr("Enter a name of up to %1 characters.").arg(alertrules::longestName);
    case Fault::Place:
        return Tr::tr("The name is too long.");
    case Fault::Limit:
        return Tr::tr("The threshold is out of range.");
    case Fault::ClearBelow:
        return Tr::tr("The recovery threshold must not exceed the threshold.");
    case Fault::Times:
        return Tr::tr("The duration is too long.");
    case Fault::QuietHours:
        return Tr::tr("Quiet hours must start and end at different times.");
    case Fault::Command:
        return ofCommand(alertcommand::fault(rule.command));
    case Fault::Webhook:
        break;
    }
    return ofWebhook(alertwebhook::fault(rule.webhook));
}

QString obstacle(const AlertRule &rule, const RuleObstacle &obstacle)
{
    using enum RuleObstacle::Kind;
    const auto queue = visible(obstacle.queue);
    const auto where = obstacle.queue.isEmpty() ? Tr::tr("Any queue") : place(obstacle.queue, rule.group);
    switch (obstacle.kind) {
    case NoConnection:
        return Tr::tr("This rule cannot fire: its connection was removed or is a file. Choose another connection.");
    case NoBlockages:
        return Tr::tr("This rule cannot fire: this broker does not show blocked consumers. Choose another condition.");
    case GroupsDenied:
        return Tr::tr("Not evaluated, because the consumer groups cannot be read. Check the connection’s permissions.");
    case NoQueue:
        return Tr::tr("This rule cannot fire: there is no queue “%1”. Check the name.").arg(queue);
    case NotDeadLetter:
        return Tr::tr("This rule cannot fire: “%1” is not a DLQ. Name its DLQ, or mark it under Redrive → Queue "
                      "settings.")
            .arg(queue);
    case NoGroups:
        return Tr::tr("This rule cannot fire: this broker’s dead letters have no consumer group. Clear the group.");
    case NoGroup:
        return Tr::tr("This rule cannot fire: there is no consumer group “%1”. Check the name.")
            .arg(visible(rule.group));
    case OnlyWhenLoaded:
        return Tr::tr(
            "If reading is audited or counts as a delivery, this may go unnoticed until you load the messages.");
    case NoDepth:
        return Tr::tr("%1: not evaluated, because the depth is unknown. Open the queue to see why.").arg(where);
    case Unreadable:
        return Tr::tr("%1: not evaluated, because the messages cannot be read. Open the queue to see why.").arg(where);
    case NoAge:
        return Tr::tr("%1: not evaluated, because a message has no failure time or send time. Use a depth rule.")
            .arg(where);
    }
    return {};
}

sentences::Message failure(const AlertRecord &alert, const QString &code, const QString &detail)
{
    const bool isCommand = code.startsWith("command"_L1);
    const auto rule = visible(alert.ruleName);
    return {isCommand ? Tr::tr("The command for rule “%1” failed.").arg(rule)
                      : Tr::tr("The webhook for rule “%1” failed.").arg(rule),
            why(code, detail)};
}

sentences::Message ofError(const Error &error)
{
    if (const auto known = sentences::ofAlertRules(error))
        return *known;
    return {Tr::tr("Alerts cannot be saved: the journal is unavailable."), Tr::tr("They are shown until you quit.")};
}

} // namespace dlo::alerttexts
