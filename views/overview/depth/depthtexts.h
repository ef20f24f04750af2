// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "monitoring/depth/depthsampler.h"
#include "monitoring/depth/depthtrouble.h"
#include "views/overview/depth/depthdrawing.h"
#include "views/overview/depth/depthtooltip.h"
#include "views/common/text/sentences.h"

//! The chart's texts, all plain. A parameter \c causes has a name for each cause of the drawing. GUI thread.
namespace dlo::depthtexts {

//! "orders › billing, mail"; "All queues" without keys.
[[nodiscard]] QString scope(const QList<DepthKey> &keys);
//! The label of a DepthStretch.
[[nodiscard]] QString origin(std::optional<DepthOrigin> origin);
//! The bands that show within \a span, from top to bottom.
[[nodiscard]] QList<DepthTooltip::Row> legend(const DepthDrawing &drawing, const QStringList &causes,
                                              const DepthSpan &span);
//! The total and the bands at the time \a at.
[[nodiscard]] QList<DepthTooltip::Row> readout(const DepthDrawing &drawing, const QStringList &causes, EpochMs at,
                                               bool withArrivals);
//! For screen readers: when each cause began, which parts of \a span were not recorded, and the keys.
[[nodiscard]] QString description(const DepthDrawing &drawing, const QStringList &causes, const DepthSpan &span);
//! With the day unless it is that of \a now: "09:41:07 CET".
[[nodiscard]] QString moment(EpochMs at, EpochMs now);
//! "5 min", "3 h", "2 d".
[[nodiscard]] QString length(EpochMs length);
//! Why polling fails, or else its interval and requests per day. Empty where a poll is one successful request.
[[nodiscard]] QString polling(const DepthSampler &sampler);
//! What happened to the history file, and what is lost.
[[nodiscard]] sentences::Message trouble(const DepthTrouble &trouble);

} // namespace dlo::depthtexts
