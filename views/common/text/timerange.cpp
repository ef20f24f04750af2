// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "views/common/text/timerange.h"

#include "base/core/displaytime.h"

#include <QCoreApplication>
#include <QDateTime>

using namespace Qt::StringLiterals;

namespace dlo::sentences {

QString timeRange(EpochMs from, EpochMs to, EpochMs now)
{
    constexpr EpochMs shortTime = EpochMs(5) * 60 * 1000;
    const auto first = DisplayTime::at(from);
    const auto last = DisplayTime::at(to);
    const auto today = DisplayTime::at(now).date();
    const QString time = to - from < shortTime ? u"HH:mm:ss"_s : u"HH:mm"_s;
    const QString full = u"yyyy-MM-dd "_s + time;
    const bool isToday = first.date() == today && last.date() == today;
    return QCoreApplication::translate("sentences", "%1 to %2", "two times")
        .arg(first.toString(isToday ? time : full), last.toString(first.date() == last.date() ? time : full));
}

} // namespace dlo::sentences
