// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/depth/depthspan.h"

#include <QList>
#include <QString>
#include <QTimeZone>

namespace dlo {

//! A labelled moment of a time axis.
struct TimeTick
{
    EpochMs at = 0;
    QString label = {};
    bool isDate = false; //!< the label is a day, not a time of day

    bool operator==(const TimeTick &) const = default;
};

/*! At most about \a most round local times within \a span. The axis is one of UTC: on the nights on which clocks
    change it shows what they show, with the zone's abbreviation where they show a time twice. At midnight the label is
    the day. Weeks begin as the default QLocale says. */
[[nodiscard]] QList<TimeTick> timeTicks(const DepthSpan &span, int most, const QTimeZone &zone);

} // namespace dlo
