// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "base/core/displaytime.h"

#include <atomic>

namespace dlo {

namespace {
std::atomic displayZone = DisplayTime::Zone::Local;
} // namespace

DisplayTime *DisplayTime::notifier()
{
    static DisplayTime instance;
    return &instance;
}

void DisplayTime::setZone(Zone zone)
{
    if (displayZone.exchange(zone) != zone)
        Q_EMIT notifier()->zoneChanged();
}

DisplayTime::Zone DisplayTime::zone()
{
    return displayZone;
}

QTimeZone DisplayTime::timeZone()
{
    return zone() == Zone::Utc ? QTimeZone::UTC : QTimeZone::LocalTime;
}

QString DisplayTime::zoneName()
{
    // Windows has only names such as "W. Europe Standard Time", which are too long for a column title.
    const QString name = at(QDateTime::currentMSecsSinceEpoch()).timeZoneAbbreviation();
    return name.contains(u' ') ? tr("local", "a time zone") : name;
}

QString DisplayTime::zoneName(const QDateTime &time)
{
    const QString name = time.timeZoneAbbreviation();
    return name.contains(u' ') ? time.toOffsetFromUtc(time.offsetFromUtc()).timeZoneAbbreviation() : name;
}

QDateTime DisplayTime::at(qint64 epochMs)
{
    return QDateTime::fromMSecsSinceEpoch(epochMs, timeZone());
}

QString DisplayTime::dateTime(qint64 epochMs)
{
    return at(epochMs).toString(u"yyyy-MM-dd HH:mm:ss");
}

QString DisplayTime::dateAndMinute(qint64 epochMs)
{
    return at(epochMs).toString(u"yyyy-MM-dd HH:mm");
}

QString DisplayTime::time(qint64 epochMs)
{
    return at(epochMs).toString(u"HH:mm:ss");
}

QString DisplayTime::minute(qint64 epochMs)
{
    return at(epochMs).toString(u"HH:mm");
}

} // namespace dlo
