// SPDX-FileCopyrightText: The Dead Letter Office authors
// SPDX-License-Identifier: GPL-3.0-or-later

#pragma once

#include "brokers/letterreader.h"
#include "brokers/rabbitmq/queueaccess.h"
#include "brokers/sourceresolver.h"

namespace dlo::rabbitmq {

//! Serves the pages of a queue from a snapshot, and those of a stream by offset. \a lookUp finds live sources.
[[nodiscard]] std::shared_ptr<LetterReader> makeRabbitReader(std::shared_ptr<QueueAccesses> queues, LetterQuery query,
                                                             QueueLookup lookUp);

} // namespace dlo::rabbitmq
