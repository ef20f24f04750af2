// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/alerts/alerttexts.h"

#include "core/displaytime.h"
#include "masking/displaymask.h"
#include "masking/maskmarker.h"
#include "views/text/visibletext.h"
#include "views/alerts/alertcontext.h"

#include <QDateTime>
#include <QLocale>

#include <algorithm>
#include <limits>

using namespace Qt::StringLiterals;

namespace dlo::alerttexts {

namespace {

// Where translators find the texts of this file.

constexpr qsizetype longestDetail = 300; //!< of an error that is one line of a table

QString number(qint64 value)
{
    return QLocale().toString(value);
}

//! For %n of a translation, which counts in int.
int counted(qint64 value)
{
    return int(std::min<qint64>(value, std::numeric_limits<int>::max()));
}

QString clockTime(EpochMs at)
{
    const bool today = DisplayTime::at(at).date() == DisplayTime::at(QDateTime::currentMSecsSinceEpoch()).date();
    return today ? DisplayTime::minute(at) : DisplayTime::dateAndMinute(at);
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
    return isMasked ? QString(maskmarker::text) : alert.detail;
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
    return ended ? Tr::tr("Recovered %1", "when").arg(clockTime(*alert.endedAt)) : Tr::tr("Firing", "an alert lasts");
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

} // namespace dlo::alerttexts
