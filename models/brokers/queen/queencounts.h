// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/queen/queenencryption.h"
#include "brokers/queen/queenlink.h"

#include <vector>

// The request sequences behind the Broker calls that list and count. Each ends with Cancelled when its link is closed.
namespace dlo::queen {

//! Also records in \a encryption the settings that the list tells.
QCoro::Task<Result<std::vector<Queue>>> fetchQueues(QueenLink *link, QueueEncryption *encryption);
QCoro::Task<Result<std::vector<ConsumerGroup>>> fetchGroups(QueenLink *link);
QCoro::Task<Result<std::vector<DepthReading>>> fetchDepth(QueenLink *link);

} // namespace dlo::queen
