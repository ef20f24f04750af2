// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/progress/consumerprogress.h"
#include "brokers/progress/destinationcopies.h"
#include "brokers/rabbitmq/progresssample.h"

namespace dlo::rabbitmq {

//! What judgeProgress() will say about \a planned if the destination stays as in \a sample. Pure; any thread.
[[nodiscard]] ProgressForecast forecastProgress(const DestinationCopies &planned, const ProgressSample &sample);

} // namespace dlo::rabbitmq
