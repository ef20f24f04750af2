// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/changetexts.h"

#include "base/core/displaytime.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QLocale>

namespace dlo::changetexts {

namespace {
struct Tr
{
    Q_DECLARE_TR_FUNCTIONS(Tr)
};

QString formatTime(EpochMs time, EpochMs now, QLocale::FormatType dayFormat)
{
    const QDate date = DisplayTime::at(time).date();
    const QDate today = DisplayTime::at(now).date();
    if (date == today)
        return DisplayTime::minute(time);
    if (date < today && date.daysTo(today) < 7)
        return QLocale().dayName(date.dayOfWeek(), dayFormat) + u' ' + DisplayTime::minute(time);
    return QLocale().toString(date,
                              qAbs(date.daysTo(today)) < 300 ? Tr::tr("d MMM", "a date format")
                                                             : Tr::tr("d MMM yyyy", "a date format"));
}
} // namespace

QString shortTime(EpochMs time, EpochMs now)
{
    return formatTime(time, now, QLocale::ShortFormat);
}

QString longTime(EpochMs time, EpochMs now)
{
    return formatTime(time, now, QLocale::LongFormat);
}

QString since(EpochMs time, EpochMs now)
{
    return Tr::tr("since %1").arg(longTime(time, now));
}

QString figure(const QueueChange &change)
{
    if (change.arrived > 0)
        return u'+' + QLocale().toString(*change.arrived);
    if (change.depthChange.value_or(0) < 0)
        return u'−' + QLocale().toString(-*change.depthChange);
    return {};
}

QString label(const CauseChange &cause)
{
    switch (cause.kind) {
    case CauseChange::Kind::New:
        return cause.hasEnded ? Tr::tr("New, ended") : Tr::tr("New");
    case CauseChange::Kind::CameBack:
        return Tr::tr("Came back");
    case CauseChange::Kind::Known:
        break;
    }
    return cause.hasEnded && cause.arrived > 0 ? Tr::tr("Ended") : QString();
}

} // namespace dlo::changetexts
