// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "monitoring/alerts/quiethours.h"

#include <QDateTime>

namespace dlo {

bool QuietHours::contain(EpochMs at, const QTimeZone &zone) const
{
    if (!from.isValid() || !to.isValid() || from == to)
        return false;
    const auto clock = QDateTime::fromMSecsSinceEpoch(at, zone).time();
    return from < to ? clock >= from && clock < to : clock >= from || clock < to;
}

} // namespace dlo
