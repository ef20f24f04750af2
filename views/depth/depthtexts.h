// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "depth/depthkeeper.h"
#include "depth/depthsampler.h"
#include "views/text/sentences.h"
#include "views/depth/depthchoice.h"
#include "views/depth/depthspan.h"

#include <QString>

namespace dlo::depthtexts {

//! What the chart says in words: plain text, names from outside as visible() shows them. GUI thread.

//! "orders › billing", "12 others".
[[nodiscard]] QString name(const DepthSeriesShown &series);
//! "1,234"; "3 to 40" of a stretch of time; "no samples" when null.
[[nodiscard]] QString depth(const DepthPoint *point);
//! The same where there is little room: "3–40", "–".
[[nodiscard]] QString shortDepth(const DepthPoint *point);
//! With the day unless it is that of \a now: "09:41:07 CET".
[[nodiscard]] QString moment(EpochMs at, EpochMs now);
//! "5 min", "3 h", "2 d".
[[nodiscard]] QString length(EpochMs length);
//! The interval and the requests per day. Empty where a poll is a single request.
[[nodiscard]] QString polling(const DepthSampler &sampler);
//! What happened to the history, what was kept where, and what is lost.
[[nodiscard]] sentences::Message trouble(const DepthKeeper::Trouble &trouble);

} // namespace dlo::depthtexts
