// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/values.h"

#include <QTime>
#include <QTimeZone>

namespace dlo {

/*! Hours of the day in which nobody is to be told, by the clock on the wall: from 22:00 to 06:00 is over midnight. In a
   night in which the clock is changed they begin and end by what the clock then shows: an hour that comes twice is
   quiet twice, and an end within an hour that is left out is at its end. */
struct QuietHours
{
    QTime from = {};
    QTime to = {}; //!< no longer quiet

    bool operator==(const QuietHours &) const = default;
    //! Never for hours that are not valid or of no length.
    [[nodiscard]] bool contain(EpochMs at, const QTimeZone &zone) const;
};

} // namespace dlo
