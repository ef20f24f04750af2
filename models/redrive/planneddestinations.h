// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/broker.h"
#include "brokers/progress/destinationcopies.h"
#include "redrive/redriveplan.h"

namespace dlo {

//! The queues that \a plan sends to, with what its dead letters say about each. Works on a worker. GUI thread.
QCoro::Task<std::vector<DestinationCopies>> plannedDestinations(Broker *broker,
                                                                std::shared_ptr<const RedrivePlan> plan);

} // namespace dlo
