// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/depth/forecast.h"

#include <QHash>

namespace dlo {

class DepthHistory;

/*! Implements DepthKeeper::forecasts(). The last two hours decide; growth that is too slow to show in them is taken
    from the last day. Steady needs two minutes of samples, or two hours if the depth has risen during the last week. */
[[nodiscard]] QHash<DepthKey, Forecast> forecastCurves(DepthHistory &history, const QString &broker,
                                                       const QList<DepthKey> &keys, EpochMs now, EpochMs gapLimit);

} // namespace dlo
