// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/depth/depthhistory.h"

#include <QString>

namespace dlo::test {

//! What a made history tells of.
struct MadeDepths
{
    QString broker = QStringLiteral("queen http://broker.example:6632"); //!< as Session::addressKey()
    int queues = 50; //!< "queue-000", "queue-001", …
    EpochMs begin = 1'790'000'000'000; //!< 2026-09-21T14:13:20Z
    EpochMs length = 90 * depthDay;
    EpochMs pace = 10'000;
    bool gaps = true; //!< half an hour of nothing every week, and an unknown depth now and then

    [[nodiscard]] EpochMs end() const { return begin + length; }
};

/*! Writes such a history through DepthHistory with its normal roll-up, as if it had been watched all the time: letters
   come in bursts and are sent back now and then. The same each time. Gives how many samples were kept; negative: it
   could not be written. Takes about a second a million samples. */
[[nodiscard]] qint64 makeDepths(const QString &file, const MadeDepths &what = {});

} // namespace dlo::test
